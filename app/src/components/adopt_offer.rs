//! The way forward for an action that only Menagerie's own ensembles have.

use leptos::prelude::*;
use menagerie_model::actions::ActionKind;
use menagerie_routes as routes;

use crate::{
    adaptations::{erased, suspended},
    i18n::messages,
    state::use_frame,
};

/// Renders a link to the adoption, if the frame's ensemble can be adopted.
pub fn adopt_offer() -> Option<AnyView> {
    let frame = use_frame()?;
    Some(suspended(move || async move {
        let Ok(loaded) = frame.page.await else { return erased(()) };
        let page = frame.latest.try_get_untracked().flatten().unwrap_or(loaded);
        let href = page
            .can_be_adopted()
            .then(|| routes::action(&page.status.name, ActionKind::Adopt).to_string());
        erased(href.map(|href| {
            view! {
                <a class="btn primary" href=href>
                    {messages().ensemble.adopt_to_change}
                </a>
            }
        }))
    }))
}
