//! What a resource brought, or its problem. A page is read without scripts, so its resources block the first answer.

use leptos::prelude::*;

use super::{awaited, erased, failure::Failure};
use crate::{
    server_fns::Asked,
    state::{bring_near, use_clock},
};

/// Shows a resource by `view`. `now` says by whose clock the value was made.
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
