//! The audit log: actor, action, target, time, origin and result of every event, including refusals and failures. All of the page's state
//! is in its URL.

mod days;
mod filters;
mod opened;
mod row;

use leptos::{either::Either, prelude::*};
use menagerie_model::audit::{AuditPage, AuditQuery, Chain};
use menagerie_routes as routes;

use self::{days::Days, filters::Filters, row::Row};
use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::{follow_panel, use_query},
    ui::{Empty, IconName, Loaded, Note, Shape},
};

#[component]
pub fn Audit() -> impl IntoView {
    let w = &words().audit;
    let query = use_query::<AuditQuery>();
    let page = server_fns::ask(move || query.get(), server_fns::list_audit);
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view audit-page">
            <header class="row"><h1>{w.title}</h1></header>
            <Loaded resource=page now=|page: &AuditPage| Some(page.now) view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let w = &words().audit;
    // Links from this page must not verify the chain again.
    let query = AuditQuery { check: String::new(), ..query };
    let chain = page.chain.clone().map(|found| view! { <Checked found/> });
    let (can_check, now) = (page.can_check, page.now);
    let fault = page.fault.clone().map(|field| view! { <Note shape=Shape::Warn what=(w.bad_field)(&field) so=""/> });
    let filtered = AuditQuery { open: String::new(), before: String::new(), ..query.clone() } != AuditQuery::default();
    let table = if page.events.is_empty() {
        let (title, why) = if filtered { (w.nothing, w.nothing_why) } else { (w.empty, w.empty_why) };
        Either::Left(view! { <Empty icon=IconName::Audit title why/> })
    } else {
        Either::Right(view! { <Table page query=query.clone()/> })
    };
    view! {
        {fault}
        {chain}
        <section class="panel" aria-labelledby="events">
            <h2 class="vh" id="events">{w.events}</h2>
            <Filters query=query.clone()/>
            <Days query can_check now/>
            {table}
        </section>
    }
}

/// The result of verifying the hash chain.
#[component]
fn Checked(found: Chain) -> impl IntoView {
    let shape = match found {
        Chain::Whole { .. } => Shape::Ok,
        Chain::Broken { .. } => Shape::Down,
        Chain::TooLong => Shape::Warn,
    };
    let (what, so) = (words().audit.chain)(&found);
    view! { <Note shape what so/> }
}

#[component]
fn Table(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let w = &words().audit;
    let (shown, matched, now) = (page.events.len() as u64, page.matched, page.now);
    let older = page.next_before.map(|before| AuditQuery { before: before.to_string(), open: String::new(), ..query.clone() });
    let older = older.map(|older| view! { <a href=routes::audit(&older).to_string() rel="next">{w.older}</a> });
    let newest = (!query.before.is_empty()).then(|| {
        let first = AuditQuery { before: String::new(), open: String::new(), ..query.clone() };
        view! { <a href=routes::audit(&first).to_string()>{w.newest}</a> }
    });
    let rows = page.events.into_iter().map(|event| view! { <Row event query=query.clone() now/> }).collect_view();
    view! {
        <div class="scroll" tabindex="0" role="group" aria-labelledby="events">
            <table class="tbl aud">
                <caption class="vh">{w.caption}</caption>
                <Columns/>
                <tbody>{rows}</tbody>
            </table>
        </div>
        <p class="more"><span>{(w.shown)(shown, matched.into())}</span>{newest}{older}<span class="end">{w.numbers} " · " {w.utc}</span></p>
    }
}

#[component]
fn Columns() -> impl IntoView {
    let c = &words().audit.column;
    view! {
        <thead>
            <tr>
                <th scope="col" class="n opt">{c.number}</th>
                <th scope="col" aria-sort="descending">{c.time}</th>
                <th scope="col">{c.who}</th>
                <th scope="col">{c.what}</th>
                <th scope="col">{c.on}</th>
                <th scope="col">{c.result}</th>
                <th scope="col" class="opt">{c.reason}</th>
                <th scope="col" class="opt">{c.from}</th>
            </tr>
        </thead>
    }
}
