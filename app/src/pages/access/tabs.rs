//! The tabs of the access pages.

use leptos::prelude::*;
use menagerie_model::access::{CompanyQuery, CredentialForm, PeopleQuery};
use menagerie_routes as routes;

use crate::{i18n::words, state::company};

/// The tab bar. Only administrators see the tabs for users, OIDC and credentials.
#[component]
pub fn Tabs(at: &'static str, can_admin: bool) -> impl IntoView {
    let w = &words().access;
    let tab =
        |key: &'static str, href: String, word: &'static str| view! { <a href=href aria-current=(key == at).then_some("page")>{word}</a> };
    let company =
        (can_admin && company().is_some()).then(|| tab("company", routes::company(&CompanyQuery::default()).to_string(), w.company));
    let credentials = can_admin.then(|| tab("credentials", routes::credentials(&CredentialForm::default()).to_string(), w.credentials));
    let people = can_admin.then(|| tab("people", routes::people(&PeopleQuery::default()).to_string(), w.people));
    view! {
        <nav class="tabs" aria-label=w.sections>
            {people}
            {tab("tokens", routes::tokens().to_string(), w.tokens)}
            {company}
            {credentials}
            {tab("you", routes::sessions().to_string(), w.you)}
        </nav>
    }
}
