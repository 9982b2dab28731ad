//! Type erasure for views, with less code in the browser.
//!
//! Leptos generates synchronous and asynchronous hydration code for each erased view, and the
//! browser would download both. Only the router ever waits, and it does so before rendering.

use leptos::prelude::*;

/// Erases the type of a view. Use it instead of `into_any` for large views.
#[cfg(feature = "ssr")]
pub fn erased(view: impl IntoView + 'static) -> AnyView {
    view.into_any()
}

/// Erases the type of a view. Use it instead of `into_any` for large views.
#[cfg(not(feature = "ssr"))]
pub fn erased(view: impl IntoView + 'static) -> AnyView {
    browser::SyncHydrate(view).into_any()
}

#[cfg(not(feature = "ssr"))]
mod browser {
    use leptos::{
        attr::{Attribute, any_attribute::AnyAttribute},
        prelude::*,
        tachys::{
            hydration::Cursor,
            view::{Position, PositionState},
        },
    };

    /// A wrapper that forwards everything except `hydrate_async`, whose default implementation
    /// calls `hydrate`.
    pub struct SyncHydrate<V>(pub V);

    impl<V: Render> Render for SyncHydrate<V> {
        type State = V::State;

        fn build(self) -> V::State {
            self.0.build()
        }

        fn rebuild(self, state: &mut V::State) {
            self.0.rebuild(state);
        }
    }

    impl<V: AddAnyAttr> AddAnyAttr for SyncHydrate<V> {
        type Output<A: Attribute> = SyncHydrate<V::Output<A>>;

        fn add_any_attr<A: Attribute>(self, attribute: A) -> Self::Output<A> {
            SyncHydrate(self.0.add_any_attr(attribute))
        }
    }

    impl<V: RenderHtml> RenderHtml for SyncHydrate<V> {
        type AsyncOutput = V::AsyncOutput;
        type Owned = SyncHydrate<V::Owned>;

        const MIN_LENGTH: usize = V::MIN_LENGTH;
        const EXISTS: bool = V::EXISTS;

        fn dry_resolve(&mut self) {
            self.0.dry_resolve();
        }

        fn resolve(self) -> impl Future<Output = V::AsyncOutput> + Send {
            self.0.resolve()
        }

        fn to_html_with_buf(
            self,
            html: &mut String,
            position: &mut Position,
            escape: bool,
            mark_branches: bool,
            extra_attrs: Vec<AnyAttribute>,
        ) {
            self.0.to_html_with_buf(html, position, escape, mark_branches, extra_attrs);
        }

        fn hydrate<const FROM_SERVER: bool>(
            self,
            cursor: &Cursor,
            position: &PositionState,
        ) -> V::State {
            self.0.hydrate::<FROM_SERVER>(cursor, position)
        }

        fn into_owned(self) -> Self::Owned {
            SyncHydrate(self.0.into_owned())
        }
    }
}
