//! The OIDC page: the provider's status, the roles that its groups grant, and its claims about
//! users. A rule can be previewed before it is enforced.

mod rules;
mod users;

use leptos::{either::Either, prelude::*};
use menagerie_view::access::oidc::{OidcPage, OidcQuery, Provider};

use self::{rules::Rules, users::Users};
use super::users::Tabs;
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{oidc_name, subscribe_layout, use_form_error, use_query},
    ui::{Empty, FormErrorNote, IconName, Loaded, Note, Shape, help_step},
};

#[component]
pub fn Oidc() -> impl IntoView {
    let text = &messages().access;
    let form_error = use_form_error();
    let query = use_query::<OidcQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::get_oidc);
    subscribe_layout();
    view! {
        <PageTitle text=text.oidc_page.title />
        <div class="view access-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {move || view! { <FormErrorNote error=form_error.get() /> }}
            <Loaded
                resource=page
                now=|page: &OidcPage| Some(page.now)
                view=move |page| view! { <Body page q=query.get_untracked().q /> }
            />
        </div>
    }
}

#[component]
fn Body(page: OidcPage, q: String) -> impl IntoView {
    let text = &messages().access.oidc_page;
    let OidcPage { provider, rules, users, matched, scopes, can_manage, now } = page;
    let content = match provider {
        None => Either::Left(view! {
            <Empty icon=IconName::Lock title=text.none detail=text.none_detail>
                {help_step("install/single-sign-on.md")}
            </Empty>
        }),
        Some(provider) => Either::Right(view! {
            <ProviderStatus provider />
            <Rules rules=rules.clone() scopes />
            {can_manage.then(|| view! { <Users users rules matched q now /> })}
        }),
    };
    view! {
        <Tabs active="company" can_admin=true />
        {content}
    }
}

#[component]
fn ProviderStatus(provider: Provider) -> impl IntoView {
    let text = &messages().access.oidc_page;
    let name = oidc_name().unwrap_or_default();
    match provider.failure {
        Some(failure) => Either::Left(
            view! { <Note shape=Shape::Down title=(text.failure)(&name) detail=failure /> },
        ),
        None => {
            let summary = (text.provider)(&name, &provider.issuer, &provider.groups_claim);
            Either::Right(view! { <p class="soft">{summary}</p> })
        }
    }
}
