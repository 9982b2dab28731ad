//! Rendering of a resource's value or error. Pages must work without scripts, so their resources block the initial response.

use leptos::prelude::*;

use super::{awaited, erased, failure::Failure};
use crate::{
    server_fns::Asked,
    state::{bring_near, use_clock},
};

/// Renders a resource with `view`. `now` extracts the server time at which the value was produced.
#[component]
pub fn Loaded<T, E, F, V>(resource: Asked<T, E>, now: fn(&T) -> Option<menagerie_model::Timestamp>, view: F) -> impl IntoView
where
    T: Clone + Send + Sync + 'static,
    E: Failure,
    F: Fn(T) -> V + Clone + Send + Sync + 'static,
    V: IntoView + 'static,
{
    let clock = use_clock();
    awaited(move || {
        let view = view.clone();
        async move {
            match resource.await {
                Ok(value) => {
                    if let Some(now) = now(&value) {
                        clock.align(now);
                    }
                    bring_near();
                    erased(view(value))
                }
                Err(error) => error.shown().await,
            }
        }
    })
}
