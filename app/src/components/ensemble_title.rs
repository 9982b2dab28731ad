//! An ensemble's name as a title.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;

/// `namespace/name` with the namespace dimmed. With `link`, it links to the ensemble's page.
#[component]
pub fn EnsembleTitle(name: EnsembleName, #[prop(optional)] link: bool) -> impl IntoView {
    let text = view! {
        <span class="dim">{name.namespace.clone()} "/"</span>
        {name.name.clone()}
    };
    if link {
        view! { <a href=routes::ensemble(&name).to_string()>{text}</a> }.into_any()
    } else {
        text.into_any()
    }
}
