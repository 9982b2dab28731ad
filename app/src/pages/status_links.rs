//! The links to an ensemble's status page, and the form that creates one.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    action::create,
    ensemble::status_link::{StatusLink, StatusLinkForm, StatusLinksPage},
};
use menagerie_routes as routes;

use super::access::FreshNote;
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{follow_panel, use_ensemble_name, use_query, use_returned},
    ui::{Field, Loaded, Panel, ReturnedProblem, drawn},
};

#[component]
pub fn StatusLinks() -> impl IntoView {
    let (w, name, returned) = (&words().status, use_ensemble_name(), use_returned());
    let page = server_fns::ask(move || name.get(), server_fns::list_status_links);
    let typed = use_query::<StatusLinkForm>();
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page alerts-page">
            <EnsembleHeading title=w.title name/>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=page now=|_: &StatusLinksPage| None view=move |page| view! { <Body page typed=typed.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: StatusLinksPage, typed: StatusLinkForm) -> impl IntoView {
    let (w, label) = (&words().status, words().problem.field);
    let none = page.links.is_empty().then(|| view! { <p class="more">{w.none}</p> });
    let rows = page.links.into_iter().map(|link| row(&page.ensemble, link)).collect_view();
    view! {
        {page.fresh.map(|fresh| view! { <FreshNote what=(w.fresh)(&fresh.name) how=w.fresh_how secret=fresh.secret/> })}
        <Panel id="links" title=w.links note=w.links_note>
            <ul class="others">{rows}</ul>
            {none}
            <form method="post" action=routes::status_links(&page.ensemble, &StatusLinkForm::default()).to_string() class="body fields">
                <Field name="name" label=label(create::Field::Name) value=typed.name hint=w.name_hint/>
                <Field name="days" label=label(create::Field::Days) value=if typed.days.is_empty() { "90".into() } else { typed.days } hint=w.days_hint/>
                <div class="row"><button class="btn primary">{w.create}</button></div>
            </form>
        </Panel>
    }
}

fn row(ensemble: &EnsembleName, link: StatusLink) -> impl IntoView + use<> {
    let w = &words().status;
    let (action, label) = (routes::revoke_status_link(ensemble, &link.id).to_string(), format!("{} {}", w.revoke, link.name));
    view! {
        <li>
            <div><strong>{link.name}</strong><p class="soft">{(w.link_is)(&link.by, &link.until.exact())}</p></div>
            <form method="post" action=action><button class="btn s" aria-label=label>{w.revoke}</button></form>
        </li>
    }
}
