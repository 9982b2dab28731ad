//! Rendering of a resource's value or error. Pages must work without scripts, so their resources
//! block the initial response.

use leptos::prelude::*;

use super::failure::RenderError;
use crate::{
    adaptations::{erased, suspended},
    server_fns::PageResource,
    state::{use_clock, use_live},
};

/// Renders a resource with `view`. `now` extracts the server time at which the value was produced.
#[component]
pub fn Loaded<T, E, F, V>(
    resource: PageResource<T, E>,
    now: fn(&T) -> Option<menagerie_model::Timestamp>,
    view: F,
) -> impl IntoView
where
    T: Clone + Send + Sync + 'static,
    E: RenderError,
    F: Fn(T) -> V + Clone + Send + Sync + 'static,
    V: IntoView + 'static,
{
    let clock = use_clock();
    suspended(move || {
        let view = view.clone();
        async move {
            match resource.await {
                Ok(value) => {
                    if let Some(now) = now(&value) {
                        clock.sync(now);
                    }
                    reprovide_contexts();
                    erased(view(value))
                }
                Err(error) => error.render().await,
            }
        }
    })
}

/// Provides the language, clock and stream again at the current owner.
///
/// This speeds up tables: a context lookup walks up the owner tree, and a page's rows are many
/// owners deep.
fn reprovide_contexts() {
    #[cfg(feature = "ssr")]
    provide_context(crate::i18n::language());
    provide_context(use_clock());
    provide_context(use_live());
}
