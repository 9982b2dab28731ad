//! The OIDC page: the provider's status, the roles that its groups grant, and its claims about users. A rule can be previewed before it is
//! enforced.

mod people;
mod rules;

use leptos::{either::Either, prelude::*};
use menagerie_model::access::{CompanyPage, CompanyQuery, Provider};

use self::{people::People, rules::Rules};
use super::access::Tabs;
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{company, follow_panel, use_query, use_returned},
    ui::{Empty, IconName, Loaded, Note, ReturnedProblem, Shape},
};

#[component]
pub fn Company() -> impl IntoView {
    let w = &words().access;
    let returned = use_returned();
    let query = use_query::<CompanyQuery>();
    let page = server_fns::ask(move || query.get(), server_fns::get_company);
    follow_panel();
    view! {
        <PageTitle text=w.company_page.title/>
        <div class="view access-page">
            <header class="row"><h1>{w.title}</h1></header>
            {move || view! { <ReturnedProblem returned=returned.get()/> }}
            <Loaded resource=page now=|page: &CompanyPage| Some(page.now) view=move |page| view! { <Body page q=query.get_untracked().q/> }/>
        </div>
    }
}

#[component]
fn Body(page: CompanyPage, q: String) -> impl IntoView {
    let w = &words().access.company_page;
    let CompanyPage { provider, rules, people, matched, scopes, can_manage, now } = page;
    let content = match provider {
        None => Either::Left(view! { <Empty icon=IconName::Lock title=w.none why=w.none_why/> }),
        Some(provider) => Either::Right(view! {
            <Status provider/>
            <Rules rules=rules.clone() scopes/>
            {can_manage.then(|| view! { <People people rules matched q now/> })}
        }),
    };
    view! { <Tabs at="company" can_admin=true/> {content} }
}

#[component]
fn Status(provider: Provider) -> impl IntoView {
    let w = &words().access.company_page;
    let name = company().unwrap_or_default();
    match provider.trouble {
        Some(trouble) => Either::Left(view! { <Note shape=Shape::Down what=(w.trouble)(&name) so=trouble/> }),
        None => Either::Right(view! { <p class="soft">{(w.well)(&name, &provider.issuer, &provider.groups_claim)}</p> }),
    }
}
