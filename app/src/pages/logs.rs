//! The logs of an ensemble's members, newest first. The browser holds only one page of entries, however long the logs are.

use std::time::Duration;

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleName,
    ensemble::{
        log::{LogEntry, LogLevel},
        log_page::{LogPage, LogQuery},
    },
};
use menagerie_routes as routes;

use crate::{
    components::{EnsembleHeading, LogLine, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_interval, use_query},
    ui::{Empty, IconName, Loaded, Note, Shape, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How far a node's clock may be behind without polling missing its entries.
const OVERLAP_MS: i64 = 60_000;

#[component]
pub fn Logs() -> impl IntoView {
    let text = &messages().logs;
    let name = use_ensemble_name();
    let query = use_query::<LogQuery>();
    let page = server_fns::page_resource(move || (name.get(), query.get()), |(name, query)| server_fns::get_logs(name, query));
    subscribe_layout();
    view! {
        <PageTitle text=text.title/>
        <div class="view logs-page">
            <EnsembleHeading title=text.title name/>
            <Loaded resource=page now=|page: &LogPage| Some(page.read_at) view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: LogPage, query: LogQuery) -> impl IntoView {
    let text = &messages().logs;
    let name = page.ensemble.clone();
    let now = page.read_at;
    let is_newest = query.before.is_empty();
    let filters = view! { <Filters name=name.clone() pods=page.pods.clone() query=query.clone()/> };
    let page = RwSignal::new(page);
    let follow = is_newest.then(|| view! { <Follow page query=query.clone()/> });
    let link = move |before: String, label: &'static str| {
        let href = routes::logs(&name, &LogQuery { before, ..query.clone() }).to_string();
        view! { <a class="btn s" href=href>{label}</a> }
    };
    let newest = (!is_newest).then(|| link(String::new(), text.newest));
    let read_error =
        |(pod, reason): &(String, String)| view! { <Note shape=Shape::Warn title=(text.unreadable)(pod) detail=reason.clone()/> };
    let key = |entry: &LogEntry| (entry.at_ns, entry.myid, entry.text.len(), entry.previous);
    view! {
        {filters}
        {reactive(move || page.with(|page| page.unread.iter().map(read_error).collect_view()))}
        <section class="panel">
            <header><span class="dim">{text.order}</span><span class="row end">{follow}{newest}</span></header>
            <ol class="log"><For each=move || page.with(|page| page.entries.clone()) key let:entry><LogLine entry now/></For></ol>
            {reactive(move || page.with(|page| page.entries.is_empty()).then(|| view! { <Empty icon=IconName::Search title=text.none detail=text.none_detail/> }))}
            {reactive(move || page.with(LogPage::next_cursor).map(|before| view! { <p class="more">{link(before, text.older)}</p> }))}
        </section>
    }
}

/// A toggle that polls for new entries while it is on. It is hidden without scripts.
#[component]
fn Follow(page: RwSignal<LogPage>, query: LogQuery) -> impl IntoView {
    let text = &messages().logs;
    let is_on = RwSignal::new(None);
    let is_polling = RwSignal::new(false);
    let has_failed = RwSignal::new(false);
    Effect::new(move |_| is_on.set(Some(true)));
    use_interval(POLL_INTERVAL, move || {
        if is_on.get_untracked() != Some(true) || is_polling.get_untracked() {
            return;
        }
        is_polling.set(true);
        let (name, since) = page.with_untracked(|page| (page.ensemble.clone(), page.read_at.plus_ms(-OVERLAP_MS).rfc3339()));
        let query = LogQuery { since, ..query.clone() };
        spawn_local(async move {
            let newer = server_fns::get_logs(name, query).await;
            is_polling.try_set(false);
            has_failed.try_set(newer.is_err());
            if let Ok(newer) = newer {
                page.try_update(|page| page.merge(newer));
            }
        });
    });
    let pressed = move || (is_on.get() == Some(true)).to_string();
    let toggle = move |_| is_on.update(|is_on| *is_on = is_on.map(|was_on| !was_on));
    view! {
        <span class="soft" role="status">{move || has_failed.get().then_some(text.stalled)}</span>
        <button class="btn s" hidden=move || is_on.get().is_none() aria-pressed=pressed on:click=toggle>{text.follow}</button>
    }
}

#[component]
fn Filters(name: EnsembleName, pods: Vec<String>, query: LogQuery) -> impl IntoView {
    let text = &messages().logs;
    let option = |value: &str, label: &str, selected: &str| {
        view! { <option value=value.to_owned() selected={value == selected}>{label.to_owned()}</option> }
    };
    let pods = pods.iter().map(|pod| option(pod, pod, &query.pod)).collect_view();
    let levels = LogLevel::ALL.iter().zip(text.levels).map(|(level, label)| option(level.key(), label, &query.level)).collect_view();
    let download_url = routes::logs_file(&name, &query).to_string();
    view! {
        <form class="row" role="search" aria-label=text.title method="get" action=routes::logs(&name, &LogQuery::default()).to_string()>
            <input class="in" type="search" name="text" value=query.text aria-label=text.search placeholder=text.search autocomplete="off" spellcheck="false"/>
            <select class="in" name="pod" aria-label=text.member><option value="">{text.all_members}</option>{pods}</select>
            <select class="in" name="level" aria-label=text.level>{levels}</select>
            <label class="check"><input type="checkbox" name="probes" value="true" checked={query.probes == "true"}/>{text.probes}</label>
            <input type="hidden" name="before" value=query.before/>
            <button class="btn primary">{text.submit}</button>
            <a class="btn" rel="external" download="" href=download_url>{text.download}</a>
        </form>
    }
}
