//! An ensemble's history: roles and metrics over time, events, and its state at any chosen time.

mod chart;
mod entries;
mod plot;
mod roles;
mod snapshot;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    ensemble::timeline::{RANGES, TimelinePage, TimelineQuery},
};
use menagerie_routes as routes;

use self::{chart::Charts, entries::EntryList, roles::Roles, snapshot::SnapshotView};
use crate::{
    components::{EnsembleHeading, PageTitle},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_interval, use_query},
    ui::{Empty, IconName, Loaded, Note, Panel, Shape, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(15);

/// The state that this page's components share.
#[derive(Clone, Copy)]
struct PageState {
    page: StoredValue<TimelinePage>,
    range: StoredValue<String>,
    /// The index of the point under the pointer, shared by all charts.
    cursor: RwSignal<Option<usize>>,
}

impl PageState {
    /// Returns this page's URL for another time.
    fn url_at(self, at: Option<Timestamp>) -> String {
        let query =
            TimelineQuery { range: self.range.get_value(), at: at.map(Timestamp::rfc3339).unwrap_or_default(), before: String::new() };
        self.page.with_value(|page| routes::timeline(&page.ensemble, &query).to_string())
    }
}

#[component]
pub fn Timeline() -> impl IntoView {
    let text = &messages().timeline;
    let name = use_ensemble_name();
    let query = use_query::<TimelineQuery>();
    let page = server_fns::page_resource(move || (name.get(), query.get()), |(name, query)| server_fns::get_timeline(name, query));
    subscribe_layout();
    use_interval(POLL_INTERVAL, move || {
        let is_in_use = matches!(document().query_selector(".past :is(a:hover, :focus-visible)"), Ok(Some(_)));
        if !is_in_use && query.with_untracked(|query| query.at.is_empty() && query.before.is_empty()) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=text.title/>
        <div class="view timeline-page">
            <EnsembleHeading title=text.title name/>
            {reactive(move || view! { <Controls name=name.get() query=query.get()/> })}
            <Loaded resource=page now=|page: &TimelinePage| Some(page.now) view=move |page| view! { <Body page query=query.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: TimelinePage, query: TimelineQuery) -> impl IntoView {
    let text = &messages().timeline;
    let timeline =
        PageState { page: StoredValue::new(page.clone()), range: StoredValue::new(query.range.clone()), cursor: RwSignal::new(None) };
    let older = page.entries.older.map(|before| {
        let href = routes::timeline(&page.ensemble, &TimelineQuery { before: before.rfc3339(), ..query });
        view! { <p class="more"><a href=format!("{href}#entries")>{text.older}</a></p> }
    });
    let charts = match page.series.lines.is_empty() {
        true => view! { <Empty icon=IconName::Info title=text.no_samples detail=text.no_samples_detail/> }.into_any(),
        false => view! { <Roles timeline/><Charts timeline/> }.into_any(),
    };
    view! {
        <div class="stack gap past">
            {(!page.is_recording).then(|| view! { <Note shape=Shape::Stopped title=text.disabled detail=text.disabled_advice/> })}
            {page.prometheus_failed.then(|| view! { <Note shape=Shape::Unknown title=text.prometheus_unreachable detail=""/> })}
            {page.selected.map(|snapshot| view! { <SnapshotView timeline snapshot/> })}
            <section class="panel">{charts}</section>
            <Panel id="entries" title=text.entries><EntryList timeline entries=page.entries.items/>{older}</Panel>
        </div>
    }
}

/// Controls that select the range and a point in time.
#[component]
fn Controls(name: EnsembleName, query: TimelineQuery) -> impl IntoView {
    let text = &messages().timeline;
    let link = |range: &str, at: &str| {
        routes::timeline(&name, &TimelineQuery { range: range.into(), at: at.into(), before: String::new() }).to_string()
    };
    let selected = if query.range.is_empty() { RANGES[0].0 } else { &query.range };
    let range = |((key, _), label): ((&str, i64), &'static str)| {
        view! { <a class="btn" href=link(key, &query.at) aria-current=(key == selected).then_some("true")>{label}</a> }
    };
    let ranges = RANGES.into_iter().zip(text.ranges).map(range).collect_view();
    let now = (!query.at.is_empty()).then(|| view! { <a class="btn" href=link(&query.range, "")>{text.now}</a> });
    view! {
        <form class="row" method="get" action=link("", "")>
            <nav class="join" aria-label=text.range>{ranges}</nav>
            <input type="hidden" name="range" value=query.range.clone()/>
            <span class="row end">
                <label class="soft" for="at">{text.time}</label>
                <input class="in" type="datetime-local" id="at" name="at" value=query.at.get(.."2026-12-25T03:10".len()).map(str::to_owned)/>
                <button class="btn">{text.submit}</button>
                {now}
            </span>
        </form>
    }
}
