//! The audit log: actor, action, target, time, origin and result of every event, including refusals and failures. All of the page's state
//! is in its URL.

mod details;
mod filters;
mod row;
mod toolbar;

use leptos::{either::Either, prelude::*};
use menagerie_model::audit::{AuditPage, AuditQuery, ChainStatus};
use menagerie_routes as routes;

use self::{filters::Filters, row::Row, toolbar::Toolbar};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_query},
    ui::{Empty, IconName, Loaded, Note, Shape},
};

#[component]
pub fn Audit() -> impl IntoView {
    let text = &messages().audit;
    let query = use_query::<AuditQuery>();
    let page = server_fns::page_resource(move || query.get(), server_fns::list_audit);
    subscribe_layout();
    view! {
        <PageTitle text=text.title/>
        <div class="view audit-page">
            <header class="row"><h1>{text.title}</h1></header>
            <Loaded resource=page now=|page: &AuditPage| Some(page.now) view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let text = &messages().audit;
    // Links from this page must not verify the chain again.
    let query = AuditQuery { check: String::new(), ..query };
    let chain = page.chain.clone().map(|result| view! { <ChainResult result/> });
    let can_check = page.can_check;
    let now = page.now;
    let error = page.invalid_field.clone().map(|field| view! { <Note shape=Shape::Warn title=(text.invalid_filter)(&field) detail=""/> });
    let is_filtered = AuditQuery { open: String::new(), before: String::new(), ..query.clone() } != AuditQuery::default();
    let table = if page.events.is_empty() {
        let (title, detail) = if is_filtered { (text.no_match, text.no_match_detail) } else { (text.empty, text.empty_detail) };
        Either::Left(view! { <Empty icon=IconName::Audit title detail/> })
    } else {
        Either::Right(view! { <Table page query=query.clone()/> })
    };
    view! {
        {error}
        {chain}
        <section class="panel" aria-labelledby="events">
            <h2 class="vh" id="events">{text.events}</h2>
            <Filters query=query.clone()/>
            <Toolbar query can_check now/>
            {table}
        </section>
    }
}

/// The result of verifying the hash chain.
#[component]
fn ChainResult(result: ChainStatus) -> impl IntoView {
    let shape = match result {
        ChainStatus::Intact { .. } => Shape::Ok,
        ChainStatus::Broken { .. } => Shape::Down,
        ChainStatus::TooLong => Shape::Warn,
    };
    let (title, detail) = (messages().audit.chain)(&result);
    view! { <Note shape title detail/> }
}

#[component]
fn Table(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let text = &messages().audit;
    let count = page.events.len() as u64;
    let matched = page.matched;
    let now = page.now;
    let older = page.next_before.map(|before| AuditQuery { before: before.to_string(), open: String::new(), ..query.clone() });
    let older = older.map(|older| view! { <a href=routes::audit(&older).to_string() rel="next">{text.older}</a> });
    let newest = (!query.before.is_empty()).then(|| {
        let first = AuditQuery { before: String::new(), open: String::new(), ..query.clone() };
        view! { <a href=routes::audit(&first).to_string()>{text.newest}</a> }
    });
    let rows = page.events.into_iter().map(|event| view! { <Row event query=query.clone() now/> }).collect_view();
    view! {
        <div class="scroll" tabindex="0" role="group" aria-labelledby="events">
            <table class="tbl aud">
                <caption class="vh">{text.caption}</caption>
                <Columns/>
                <tbody>{rows}</tbody>
            </table>
        </div>
        <p class="more"><span>{(text.count)(count, matched.into())}</span>{newest}{older}<span class="end">{text.numbering_note} " · " {text.utc}</span></p>
    }
}

#[component]
fn Columns() -> impl IntoView {
    let columns = &messages().audit.column;
    view! {
        <thead>
            <tr>
                <th scope="col" class="n opt">{columns.number}</th>
                <th scope="col" aria-sort="descending">{columns.time}</th>
                <th scope="col">{columns.actor}</th>
                <th scope="col">{columns.action}</th>
                <th scope="col">{columns.target}</th>
                <th scope="col">{columns.result}</th>
                <th scope="col" class="opt">{columns.reason}</th>
                <th scope="col" class="opt">{columns.from}</th>
            </tr>
        </thead>
    }
}
