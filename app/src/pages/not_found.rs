//! The 404 page.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::fleet::FleetQuery;

use crate::{components::PageTitle, i18n::messages, layout::Brand};

/// The message and a link to the fleet. It needs no sign-in.
#[component]
pub fn NotFound() -> impl IntoView {
    let text = &messages().shell;
    view! {
        <PageTitle text=text.not_found />
        <main class="login">
            <section class="card panel">
                <Brand />
                <h1>{text.not_found}</h1>
                <p class="soft">{text.not_found_detail}</p>
                <a class="btn" href=routes::fleet(&FleetQuery::default()).to_string()>
                    {text.to_fleet}
                </a>
            </section>
        </main>
    }
}
