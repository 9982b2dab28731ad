//! The audit log: actor, action, target, time, origin and result of every event, including refusals
//! and failures. All of the page's state is in its URL.

mod filters;
mod row;

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    Timestamp,
    audit::{AuditQuery, ChainStatus},
};
use menagerie_routes as routes;
use menagerie_view::audit::{AuditPage, VERIFY_CHAIN};

use self::{filters::Filters, row::Row};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_frame, use_query},
    ui::{Empty, IconName, Loaded, Note, Shape, clear_filters},
};

#[component]
pub fn Audit() -> impl IntoView {
    view! {
        <header class="row">
            <h1>{messages().audit.title}</h1>
        </header>
        <AuditLog />
    }
}

#[component]
pub fn EnsembleAudit() -> impl IntoView {
    view! {
        <h2 class="page-title">{messages().audit.title}</h2>
        <AuditLog />
    }
}

/// Links to this list, without leaving an ensemble's frame.
fn list_url(query: &AuditQuery) -> routes::Href {
    let name = use_frame().and_then(|frame| frame.name.try_get_untracked());
    match name {
        Some(name) => routes::ensemble_audit(&name, query),
        None => routes::audit(query),
    }
}

#[component]
fn AuditLog() -> impl IntoView {
    let text = &messages().audit;
    let query = use_query::<AuditQuery>();
    let frame = use_frame();
    let scoped = move || match frame {
        Some(frame) => AuditQuery { ensemble: frame.filter(), ..query.get() },
        None => query.get(),
    };
    let page = server_fns::page_resource(scoped, server_fns::list_audit);
    subscribe_layout();
    view! {
        <PageTitle text=text.title />
        <div class="view audit-page">
            <Loaded
                resource=page
                now=|page: &AuditPage| Some(page.now)
                view=move |page| view! { <Body page query=query.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let text = &messages().audit;
    // Links from this page must not verify the chain again.
    let query = AuditQuery { check: String::new(), ..query };
    let chain = page.chain.clone().map(|result| view! { <ChainResult result /> });
    let can_check = page.can_check;
    let now = page.now;
    let error = page.invalid_field.clone().map(
        |field| view! { <Note shape=Shape::Warn title=(text.invalid_filter)(&field) detail="" /> },
    );
    let is_filtered = AuditQuery { open: String::new(), before: String::new(), ..query.clone() }
        != AuditQuery::default();
    let table = if page.events.is_empty() {
        let (title, detail) = if is_filtered {
            (text.no_match, text.no_match_detail)
        } else {
            (text.empty, text.empty_detail)
        };
        Either::Left(view! {
            <Empty icon=IconName::Audit title detail>
                {is_filtered.then(clear_filters)}
            </Empty>
        })
    } else {
        Either::Right(view! { <Table page query=query.clone() /> })
    };
    view! {
        {error}
        {chain}
        <section class="panel" aria-labelledby="events">
            <h2 class="vh" id="events">
                {text.events}
            </h2>
            <Filters query=query.clone() />
            <Toolbar query can_check now />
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
    view! { <Note shape title detail /> }
}

#[component]
fn Table(page: AuditPage, query: AuditQuery) -> impl IntoView {
    let text = &messages().audit;
    let count = page.events.len() as u64;
    let matched = page.matched;
    let now = page.now;
    let older = page.next_before.map(|before| AuditQuery {
        before: before.to_string(),
        open: String::new(),
        ..query.clone()
    });
    let older = older.map(|older| {
        view! {
            <a href=list_url(&older).to_string() rel="next">
                {text.older}
            </a>
        }
    });
    let newest = (!query.before.is_empty()).then(|| {
        let first = AuditQuery { before: String::new(), open: String::new(), ..query.clone() };
        view! { <a href=list_url(&first).to_string()>{text.newest}</a> }
    });
    let rows = page
        .events
        .into_iter()
        .map(|event| view! { <Row event query=query.clone() now /> })
        .collect_view();
    view! {
        <div class="scroll" tabindex="0" role="group" aria-labelledby="events">
            <table class="tbl aud">
                <caption class="vh">{text.caption}</caption>
                <Columns />
                <tbody>{rows}</tbody>
            </table>
        </div>
        <p class="more">
            <span>{(text.count)(count, matched.into())}</span>
            {newest}
            {older}
            <span class="end">{text.numbering_note} " · " {text.utc}</span>
        </p>
    }
}

#[component]
fn Columns() -> impl IntoView {
    let columns = &messages().audit.column;
    view! {
        <thead>
            <tr>
                <th scope="col" class="n opt">
                    {columns.number}
                </th>
                <th scope="col" aria-sort="descending">
                    {columns.time}
                </th>
                <th scope="col">{columns.actor}</th>
                <th scope="col">{columns.action}</th>
                <th scope="col">{columns.target}</th>
                <th scope="col">{columns.result}</th>
                <th scope="col" class="opt">
                    {columns.reason}
                </th>
                <th scope="col" class="opt">
                    {columns.from}
                </th>
            </tr>
        </thead>
    }
}

const DAY_MS: i64 = 86_400_000;

/// Links to date ranges, exports and the verification of the hash chain.
#[component]
fn Toolbar(query: AuditQuery, can_check: bool, now: Timestamp) -> impl IntoView {
    let text = &messages().audit;
    let filter_text = &text.filter;
    let query = AuditQuery { before: String::new(), open: String::new(), ..query };
    let links =
        [(filter_text.today, 0, 0), (filter_text.yesterday, 1, 1), (filter_text.week, 6, 0)].map(
            |(label, first, last)| {
                let days = AuditQuery {
                    since: utc_date(now, first),
                    until: utc_date(now, last),
                    ..query.clone()
                };
                let is_selected = days == query;
                view! {
                    <a
                        class="chip"
                        href=list_url(&days).to_string()
                        aria-current=is_selected.then_some("true")
                    >
                        {label}
                    </a>
                }
            },
        );
    let check = AuditQuery { check: VERIFY_CHAIN.into(), ..query.clone() };
    let check = can_check.then(|| {
        view! {
            <a class="btn plain s" href=list_url(&check).to_string()>
                {text.verify}
            </a>
        }
    });
    let ensemble = match use_frame() {
        Some(frame) => untrack(|| frame.filter()),
        None => query.ensemble.clone(),
    };
    let query = AuditQuery { ensemble, ..query };
    let export_link = |kind, label| {
        view! {
            <a
                class="btn plain s"
                rel="external"
                download=""
                href=routes::audit_export(&query, kind).to_string()
            >
                {label}
            </a>
        }
    };
    view! {
        <div class="filters">
            <nav class="row" aria-label=filter_text.days>
                {links.into_iter().collect_view()}
            </nav>
            <div class="row end">
                <span class="dim">{text.export}</span>
                {export_link("csv", text.csv)}
                {export_link("jsonl", text.json_lines)}
                {check}
            </div>
        </div>
    }
}

/// Returns the UTC date `days_ago` days before `now`.
fn utc_date(now: Timestamp, days_ago: i64) -> String {
    now.plus_ms(-days_ago * DAY_MS).rfc3339().chars().take(10).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn utc_date_counts_days_back() {
        let now = Timestamp::from_ms(1_795_392_000_000);
        assert_eq!(
            [0, 1, 6].map(|days_ago| utc_date(now, days_ago)),
            ["2026-11-23", "2026-11-22", "2026-11-17"]
        );
    }
}
