//! The logs of an ensemble's members, newest first. The browser holds only one page of entries,
//! however long the logs are.

use std::{sync::Arc, time::Duration};

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleName, IntoEnumIterator, MyId,
    ensemble::log::{LogEntry, LogLevel},
};
use menagerie_routes as routes;
use menagerie_view::{
    ensemble::logs::{LogPage, LogQuery, LogsInRange},
    timeline::range::{MAX_SPAN_MS, TimeQuery, TimeWindow},
};

use crate::{
    adaptations::reactive,
    components::{
        LogLine, PageTitle, Period, TimeAxis, TimeBar, TimeInput, TimeStrip, form_target,
        zoned_time,
    },
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_interval, use_query},
    ui::{Empty, IconName, Loaded, Note, Shape, clear_filters},
};

const POLL_INTERVAL: Duration = Duration::from_secs(2);
/// How far a node's clock may be behind without polling missing its entries.
const OVERLAP_MS: i64 = 60_000;

#[component]
pub fn Logs() -> impl IntoView {
    let text = &messages().logs;
    let name = use_ensemble_name();
    let query = use_query::<LogQuery>();
    let time = use_query::<TimeQuery>();
    let logs = server_fns::page_resource(
        move || (name.get(), query.get(), time.get()),
        |(name, query, time)| server_fns::get_logs_in_range(name, query, time),
    );
    view! {
        <PageTitle text=text.title />
        <div class="view logs-page">
            <h2 class="vh">{text.title}</h2>
            <Loaded
                resource=logs
                now=|logs: &LogsInRange| Some(logs.window.now)
                view=move |logs| view! { <Body logs query=query.get_untracked() /> }
            />
        </div>
    }
}

#[component]
fn Body(logs: LogsInRange, query: LogQuery) -> impl IntoView {
    let text = &messages().logs;
    let LogsInRange { page, members, window } = logs;
    let name = page.ensemble.clone();
    let now = page.read_at;
    let is_newest = query.before.is_empty();
    let query = LogQuery { since: String::new(), before: String::new(), ..query };
    let window = Arc::new(window);
    let axis = TimeAxis {
        window: window.clone(),
        page: routes::logs(&name, &query),
        input: TimeInput::default(),
    };
    let bar = view! { <TimeBar axis=axis.clone() /> };
    let filters =
        view! { <Filters name=name.clone() members query=query.clone() window=window.clone() /> };
    let page = RwSignal::new(page);
    let follow = (is_newest && window.is_live())
        .then(|| view! { <Follow page query=query.clone() input=axis.input.clone() /> });
    let newest = (!is_newest).then(|| {
        view! {
            <a class="btn s" href=axis.url(&window.query)>
                {text.newest}
            </a>
        }
    });
    let wider =
        (window.span_ms() < MAX_SPAN_MS).then(|| (axis.url(&window.preset("1y")), text.widen));
    let time = window.query.clone();
    let more = reactive(move || {
        let older = page
            .with(LogPage::next_cursor)
            .map(|before| routes::logs(&name, &LogQuery { before, ..query.clone() }).during(&time));
        let link = older.map(|href| (href.to_string(), text.older)).or_else(|| wider.clone());
        link.map(|(href, label)| {
            view! {
                <p class="more">
                    <a class="btn s" href=href>
                        {label}
                    </a>
                </p>
            }
        })
    });
    let read_error = |(pod, reason): &(String, String)| {
        let title = (text.unreadable)(pod);
        view! { <Note shape=Shape::Warn title detail=reason.clone() /> }
    };
    let key = |entry: &LogEntry| (entry.at_ns, entry.myid, entry.text.len(), entry.previous);
    let line = move |entry: LogEntry| {
        let time = zoned_time(&window, entry.at());
        view! { <LogLine entry now time /> }
    };
    view! {
        {bar}
        {reactive(move || page.with(|page| strip(&axis, page)))}
        {filters}
        {reactive(move || page.with(|page| page.unread.iter().map(read_error).collect_view()))}
        <section class="panel">
            <header>
                <span class="dim">{text.order}</span>
                <span class="row end">{follow}{newest}</span>
            </header>
            <ol class="log">
                <For each=move || page.with(|page| page.entries.clone()) key children=line />
            </ol>
            {reactive(move || {
                page.with(|page| page.entries.is_empty())
                    .then(|| {
                        view! {
                            <Empty icon=IconName::Search title=text.none detail=text.none_detail>
                                {clear_filters()}
                            </Empty>
                        }
                    })
            })}
            {more}
        </section>
    }
}

/// Plots the times of the listed entries. The plot grows with a log that is being followed.
fn strip(axis: &TimeAxis, page: &LogPage) -> AnyView {
    let mut axis = axis.clone();
    if axis.window.is_live() && axis.window.to < page.read_at {
        Arc::make_mut(&mut axis.window).to = page.read_at;
    }
    let periods: Vec<_> = page.entries.iter().map(entry_period).collect();
    view! { <TimeStrip axis label=messages().logs.listed periods /> }.into_any()
}

fn entry_period(entry: &LogEntry) -> Period {
    let class = match entry.level {
        LogLevel::Error => "p-down",
        LogLevel::Warn => "p-warn",
        LogLevel::Info | LogLevel::Debug => "p-info",
    };
    Period { class, from: entry.at(), to: entry.at() }
}

/// A toggle that polls for new entries while it is on. It is hidden without scripts.
#[component]
fn Follow(page: RwSignal<LogPage>, query: LogQuery, input: TimeInput) -> impl IntoView {
    let text = &messages().logs;
    let is_on = RwSignal::new(None);
    let is_polling = RwSignal::new(false);
    let has_failed = RwSignal::new(false);
    Effect::new(move |_| is_on.set(Some(true)));
    use_interval(POLL_INTERVAL, move || {
        if is_on.get_untracked() != Some(true) || is_polling.get_untracked() || input.is_dragging()
        {
            return;
        }
        is_polling.set(true);
        let (name, since) = page.with_untracked(|page| {
            (page.ensemble.clone(), page.read_at.plus_ms(-OVERLAP_MS).rfc3339())
        });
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
        <span class="soft" role="status">
            {move || has_failed.get().then_some(text.stalled)}
        </span>
        <button
            class="btn s"
            hidden=move || is_on.get().is_none()
            aria-pressed=pressed
            on:click=toggle
        >
            {text.follow}
        </button>
    }
}

#[component]
fn Filters(
    name: EnsembleName,
    members: Vec<(String, MyId)>,
    query: LogQuery,
    window: Arc<TimeWindow>,
) -> impl IntoView {
    let text = &messages().logs;
    let pods = members
        .iter()
        .map(|(pod, myid)| {
            select_option(pod, &(messages().timeline.about_member)(*myid, pod), &query.pod)
        })
        .collect_view();
    let levels = LogLevel::iter()
        .map(|level| select_option(level.into_str(), (text.level_option)(level), &query.level))
        .collect_view();
    let download_url = routes::logs_file(&name, &query.within(&window)).to_string();
    let (action, hidden) = form_target(&routes::logs_in(&name, &window.query));
    view! {
        <form class="row" role="search" aria-label=text.title method="get" action=action>
            <input
                class="in"
                type="search"
                name="text"
                value=query.text
                aria-label=text.search
                placeholder=text.search
                autocomplete="off"
                spellcheck="false"
            />
            <select class="in" name="pod" aria-label=text.member>
                <option value="">{text.all_members}</option>
                {pods}
            </select>
            <select class="in" name="level" aria-label=text.level>
                {levels}
            </select>
            <label class="check">
                <input
                    type="checkbox"
                    name="probes"
                    value="true"
                    checked={query.probes == "true"}
                />
                {text.probes}
            </label>
            {hidden}
            <button class="btn primary">{text.submit}</button>
            <a class="btn" rel="external" download="" href=download_url>
                {text.download}
            </a>
        </form>
    }
}

fn select_option(value: &str, label: &str, selected: &str) -> impl IntoView + use<> {
    view! {
        <option value=value.to_owned() selected={value == selected}>
            {label.to_owned()}
        </option>
    }
}
