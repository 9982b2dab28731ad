//! The tabs of the access pages.

use leptos::prelude::*;
use menagerie_routes as routes;
use menagerie_view::access::{account::UsersQuery, credential::CredentialForm, oidc::OidcQuery};

use crate::{i18n::messages, state::oidc_name};

/// The tab bar. Only administrators see the tabs for users, OIDC and credentials.
#[component]
pub fn Tabs(active: &'static str, can_admin: bool) -> impl IntoView {
    let text = &messages().access;
    let tab = |key: &'static str, href: String, label: &'static str| {
        view! {
            <a href=href aria-current=(key == active).then_some("page")>
                {label}
            </a>
        }
    };
    let oidc = (can_admin && oidc_name().is_some())
        .then(|| tab("company", routes::oidc(&OidcQuery::default()).to_string(), text.oidc));
    let credentials = can_admin.then(|| {
        tab(
            "credentials",
            routes::credentials(&CredentialForm::default()).to_string(),
            text.credentials,
        )
    });
    let users = can_admin
        .then(|| tab("people", routes::users(&UsersQuery::default()).to_string(), text.users));
    view! {
        <nav class="tabs" aria-label=text.sections>
            {users}
            {tab("tokens", routes::tokens().to_string(), text.tokens)}
            {oidc}
            {credentials}
            {tab("roles", routes::own_roles().to_string(), messages().roles.title)}
            {tab("you", routes::sessions().to_string(), text.profile)}
        </nav>
    }
}
