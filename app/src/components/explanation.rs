//! A finding's evidence and consequences, which look the same on every page.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    ensemble::explanation::{Clue, Explanation},
};

use crate::{adaptations::erased, i18n::messages};

/// Renders nothing if there is nothing to explain.
pub fn explanation_list(explanation: &Explanation, now: Timestamp) -> Option<AnyView> {
    let text = &messages().finding;
    let notes =
        text.notes(explanation, now).into_iter().map(|note| erased(view! { <li>{note}</li> }));
    let items: Vec<AnyView> =
        explanation.clues.iter().map(|clue| clue_item(clue, now)).chain(notes).collect();
    (!items.is_empty()).then(|| erased(view! { <ul class="clues">{items}</ul> }))
}

fn clue_item(clue: &Clue, now: Timestamp) -> AnyView {
    let text = &messages().finding;
    let quote = match clue.quote() {
        quote if quote.is_empty() => {
            erased(view! { <span>{(text.explanation.hidden)(clue.source)}</span> })
        }
        quote => erased(view! { <code translate="no">{quote}</code> }),
    };
    erased(view! {
        <li>
            <span class="dim">{(text.explanation.origin)(clue, now)}</span>
            {quote}
        </li>
    })
}
