//! A server-side cache of rendered HTML, shared by all users who see the same data.
//!
//! A table of 100 rows has thousands of elements, and each is built as a value before it is written. That is most of the cost of a page.

#[cfg(not(feature = "ssr"))]
pub use browser::{Kept, kept};
#[cfg(feature = "ssr")]
pub use server::{Kept, kept};

/// The browser caches nothing, because views track their signals.
#[cfg(not(feature = "ssr"))]
mod browser {
    use std::marker::PhantomData;

    /// A placeholder that stores nothing.
    pub struct Kept<K, S>(PhantomData<fn() -> (K, S)>);

    impl<K, S> Kept<K, S> {
        /// Creates the placeholder.
        pub const fn new() -> Self {
            Self(PhantomData)
        }
    }

    /// Renders the view without caching it.
    pub fn kept<K, S, V>(_memory: &'static Kept<K, S>, _key: K, shows: S, view: impl FnOnce(&S) -> V) -> V {
        view(&shows)
    }
}

#[cfg(feature = "ssr")]
mod server {
    use std::{
        collections::BTreeMap,
        sync::{Arc, Mutex, PoisonError},
    };

    use leptos::{prelude::RenderHtml, tachys::html::InertElement};

    /// The cache is cleared when it reaches this size. A page of 100 rows is about 100 kB, and this many are rarely in use at once.
    const MOST: usize = 32;

    /// HTML fragments by key, each with the data that it was rendered from.
    pub struct Kept<K, S>(Mutex<BTreeMap<K, (S, Arc<str>)>>);

    impl<K: Ord, S: Eq> Kept<K, S> {
        /// Creates an empty cache.
        pub const fn new() -> Self {
            Self(Mutex::new(BTreeMap::new()))
        }

        /// Returns the cached HTML if its data is unchanged, and renders it otherwise. Concurrent callers may both render, so neither has
        /// to wait.
        fn text(&self, key: K, shows: S, draw: impl FnOnce(&S) -> String) -> Arc<str> {
            if let Some(text) = self.lock(|texts| texts.get(&key).filter(|(shown, _)| *shown == shows).map(|(_, text)| text.clone())) {
                return text;
            }
            let text: Arc<str> = draw(&shows).into();
            self.lock(|texts| {
                if texts.len() >= MOST {
                    texts.clear();
                }
                texts.insert(key, (shows, text.clone()));
            });
            text
        }

        // A panic can't leave a partial entry, so poisoning is ignored.
        fn lock<T>(&self, look: impl FnOnce(&mut BTreeMap<K, (S, Arc<str>)>) -> T) -> T {
            look(&mut self.0.lock().unwrap_or_else(PoisonError::into_inner))
        }
    }

    /// Renders the view to HTML, or takes it from the cache.
    ///
    /// The view must be a single element that awaits nothing. Equal `key` and `data` must produce equal HTML, so together they have to
    /// cover every input, including the language.
    pub fn kept<K: Ord, S: Eq, V: RenderHtml>(memory: &'static Kept<K, S>, key: K, shows: S, view: impl FnOnce(&S) -> V) -> InertElement {
        InertElement::new(memory.text(key, shows, |shows| view(shows).to_html()).to_string())
    }

    #[cfg(test)]
    mod tests {
        use super::*;

        #[test]
        fn cache_renders_again_only_when_data_changes() {
            let memory = Kept::new();
            let text = |shows: u8, drawn: &str| memory.text("orders", shows, |_| drawn.to_owned()).to_string();
            assert_eq!(text(1, "first"), "first");
            assert_eq!(text(1, "again"), "first");
            assert_eq!(text(2, "changed"), "changed");
            assert_eq!(text(1, "back"), "back");
        }

        #[test]
        fn cache_size_is_bounded() {
            let memory = Kept::new();
            for key in 0..MOST * 3 {
                assert_eq!(&*memory.text(key, (), |()| key.to_string()), key.to_string());
            }
            assert!(memory.lock(|texts| texts.len()) <= MOST);
        }
    }
}
