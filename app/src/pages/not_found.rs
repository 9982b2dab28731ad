//! The 404 page.

use leptos::prelude::*;
use menagerie_model::fleet::FleetQuery;
use menagerie_routes as routes;

use crate::{i18n::words, layout::Brand, parts::PageTitle};

/// The message and a link to the fleet. It needs no sign-in.
#[component]
pub fn NotFound() -> impl IntoView {
    let w = &words().shell;
    view! {
        <PageTitle text=w.not_found/>
        <main class="login">
            <section class="card panel">
                <Brand/>
                <h1>{w.not_found}</h1>
                <p class="soft">{w.not_found_why}</p>
                <a class="btn" href=routes::fleet(&FleetQuery::default()).to_string()>{w.to_fleet}</a>
            </section>
        </main>
    }
}
