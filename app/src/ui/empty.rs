//! The empty state of a list or page.

use leptos::prelude::*;
use menagerie_routes::{self as routes, Href};

use super::{Icon, IconName};
use crate::{adaptations::erased, i18n::messages, state::use_path};

/// Explains why there is nothing to show. The children are buttons or links for the next step.
#[component]
pub fn Empty(
    icon: IconName,
    #[prop(into)] title: String,
    #[prop(into)] detail: String,
    #[prop(optional)] children: Option<Children>,
) -> impl IntoView {
    view! {
        <div class="void">
            <Icon name=icon />
            <h2>{title}</h2>
            <p>{detail}</p>
            {children.map(|children| view! { <div class="row">{children()}</div> })}
        </div>
    }
}

pub fn next_step(href: &Href, label: &'static str) -> AnyView {
    erased(view! {
        <a class="btn" href=href.to_string()>
            {label}
        </a>
    })
}

/// Links to a page of the manual.
pub fn help_step(target: &str) -> AnyView {
    next_step(&routes::help_page(target), messages().shell.help)
}

/// Links to the current page without its filters.
pub fn clear_filters() -> AnyView {
    next_step(&routes::from_path(&use_path().get_untracked()), messages().fleet.clear_filter)
}
