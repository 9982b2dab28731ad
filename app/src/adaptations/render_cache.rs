//! A server-side cache of the fleet's rendered rows, shared by all users who see the same data.
//!
//! A table of 100 rows has thousands of elements, and each is built as a value before it is
//! written. That is most of the cost of a page.

use std::{collections::BTreeMap, sync::Arc};

use leptos::{prelude::RenderHtml, tachys::html::InertElement};
use parking_lot::Mutex;

/// HTML fragments by key, each with the data that it was rendered from.
pub struct RenderCache<K, S> {
    entries: Mutex<BTreeMap<K, (S, Arc<str>)>>,
    capacity: usize,
}

impl<K: Ord, S: Eq> RenderCache<K, S> {
    /// Creates a cache that is cleared when it would exceed `capacity` entries.
    pub const fn with_capacity(capacity: usize) -> Self {
        Self { entries: Mutex::new(BTreeMap::new()), capacity }
    }

    /// Returns the cached HTML if its data is unchanged, and renders it otherwise. Concurrent
    /// callers may both render, so neither has to wait.
    fn get_or_render(&self, key: K, data: S, render: impl FnOnce(&S) -> String) -> Arc<str> {
        if let Some(html) = self.with_entries(|entries| {
            entries
                .get(&key)
                .filter(|(cached_data, _)| *cached_data == data)
                .map(|(_, html)| html.clone())
        }) {
            return html;
        }
        let html: Arc<str> = render(&data).into();
        self.with_entries(|entries| {
            if entries.len() >= self.capacity && !entries.contains_key(&key) {
                entries.clear();
            }
            entries.insert(key, (data, html.clone()));
        });
        html
    }

    fn with_entries<T>(&self, f: impl FnOnce(&mut BTreeMap<K, (S, Arc<str>)>) -> T) -> T {
        f(&mut self.entries.lock())
    }
}

/// Renders the view to HTML, or takes it from the cache.
///
/// The view must await nothing, and be a single element if it is hydrated. Equal `key` and `data`
/// must produce equal HTML, so together they have to cover every input, including the language.
pub fn render_cached<K: Ord, S: Eq, V: RenderHtml>(
    cache: &'static RenderCache<K, S>,
    key: K,
    data: S,
    view: impl FnOnce(&S) -> V,
) -> InertElement {
    InertElement::new(cache.get_or_render(key, data, |data| view(data).to_html()).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cache_renders_again_only_when_data_changes() {
        let cache = RenderCache::with_capacity(8);
        let get = |data: u8, html: &str| {
            cache.get_or_render("orders", data, |_| html.to_owned()).to_string()
        };
        assert_eq!(get(1, "first"), "first");
        assert_eq!(get(1, "again"), "first");
        assert_eq!(get(2, "changed"), "changed");
        assert_eq!(get(1, "back"), "back");
    }

    #[test]
    fn cache_size_is_bounded() {
        let cache = RenderCache::with_capacity(8);
        for key in 0..24 {
            assert_eq!(&*cache.get_or_render(key, (), |()| key.to_string()), key.to_string());
        }
        assert!(cache.with_entries(|entries| entries.len()) <= 8);
    }
}
