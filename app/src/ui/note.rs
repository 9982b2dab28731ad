//! Banners and notices, with a status mark, a title and an explanation.

use leptos::prelude::*;

use super::{Mark, Shape};

/// Renders a notice. Screen readers announce failures immediately and everything else politely.
#[component]
pub fn Note(
    shape: Shape,
    #[prop(into)] title: String,
    #[prop(into)] detail: String,
    #[prop(optional, into)] action: Option<ViewFn>,
) -> impl IntoView {
    let role = if shape == Shape::Down { "alert" } else { "status" };
    // A full-width stop has its own space.
    let space = (!title.ends_with('。')).then_some(" ");
    view! {
        <div class="note" data-s=shape.into_str() role=role>
            <Mark shape />
            <div>
                <strong>{title}</strong>
                {space}
                <span class="soft">{detail}</span>
            </div>
            {action.map(|action| view! { <span class="act">{action.run()}</span> })}
        </div>
    }
}
