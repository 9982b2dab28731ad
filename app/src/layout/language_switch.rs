//! The language switch. It is a plain form, so it works without scripts.

use leptos::prelude::*;
use menagerie_model::{IntoEnumIterator, Language};
use menagerie_routes as routes;

use crate::i18n::{language, messages};

/// One button per language, labelled in that language.
#[component]
pub fn LanguageSwitch() -> impl IntoView {
    let current = language();
    let buttons = Language::iter().map(|language| {
        let pressed = if language == current { "true" } else { "false" };
        view! {
            <button
                class="btn s"
                name="to"
                value=language.tag()
                lang=language.tag()
                aria-pressed=pressed
            >
                {language.name()}
            </button>
        }
    });
    view! {
        <form method="post" action=routes::language().to_string()>
            <div class="join" role="group" aria-label=messages().shell.language>
                {buttons.collect_view()}
            </div>
        </form>
    }
}
