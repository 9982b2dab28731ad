//! What a resource brought, or its problem. A page is read without scripts, so its resources block the first answer.

use leptos::prelude::*;

use super::{NotLoaded, Problem, drawn, erased};
use crate::{
    server_fns::Asked,
    state::{bring_near, use_clock},
    words::load_for_pages,
};

/// Shows a resource by `view`. `now` says by whose clock the value was made.
#[component]
pub fn Loaded<T, F, V>(resource: Asked<T>, now: fn(&T) -> Option<crate::model::Timestamp>, view: F) -> impl IntoView
where
    T: Clone + Send + Sync + 'static,
    F: Fn(T) -> V + Clone + Send + Sync + 'static,
    V: IntoView + 'static,
{
    let clock = use_clock();
    let body = move || {
        let view = view.clone();
        Suspend::new(async move {
            match resource.await {
                Ok(value) => {
                    if let Some(now) = now(&value) {
                        clock.align(now);
                    }
                    bring_near();
                    erased(view(value))
                }
                Err(error) if load_for_pages().await => erased(view! { <Problem error/> }),
                Err(_) => erased(NotLoaded()),
            }
        })
    };
    view! { <Transition>{drawn(body)}</Transition> }
}
