//! Banners and notices, with a status mark, a title and an explanation.

use leptos::prelude::*;

use super::{Mark, Shape};

/// Renders a notice. Screen readers announce failures immediately and everything else politely.
#[component]
pub fn Note(
    shape: Shape,
    #[prop(into)] what: String,
    #[prop(into)] so: String,
    #[prop(optional, into)] act: Option<ViewFn>,
) -> impl IntoView {
    let role = if shape == Shape::Down { "alert" } else { "status" };
    view! {
        <div class="note" data-s=shape.key() role=role>
            <Mark shape/>
            <div>
                <strong>{what}</strong>
                " "
                <span class="soft">{so}</span>
            </div>
            {act.map(|act| view! { <span class="act">{act.run()}</span> })}
        </div>
    }
}
