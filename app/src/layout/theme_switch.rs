//! The theme switch. It needs scripts, so the stylesheet hides it without them.

use leptos::prelude::*;
use menagerie_model::IntoEnumIterator;

use crate::{
    i18n::messages,
    state::{Theme, set_theme, use_theme},
};

/// Buttons for the system, light and dark themes.
#[component]
pub fn ThemeSwitch() -> impl IntoView {
    let text = &messages().shell;
    let selected = use_theme();
    // The signal is disposed if the client disconnects during rendering.
    let is_selected = move |theme| selected.try_get() == Some(theme);
    let buttons = Theme::iter().map(|theme| {
        view! {
            <button
                type="button"
                class="btn s"
                aria-pressed=move || if is_selected(theme) { "true" } else { "false" }
                on:click=move |_| set_theme(selected, theme)
            >
                {theme_name(theme)}
            </button>
        }
    });
    view! {
        <div class="join theme" role="group" aria-label=text.theme>
            {buttons.collect_view()}
        </div>
    }
}

fn theme_name(theme: Theme) -> &'static str {
    let text = &messages().shell;
    match theme {
        Theme::System => text.theme_system,
        Theme::Light => text.theme_light,
        Theme::Dark => text.theme_dark,
    }
}
