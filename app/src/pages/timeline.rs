//! An ensemble's history: roles and metrics over time, events, and its state at any chosen time.

mod chart;
mod entries;
mod roles;
mod snapshot;

use std::{ops::Range, sync::Arc, time::Duration};

use leptos::prelude::*;
use menagerie_model::{Timestamp, operations::OperationRow, timeline::Marker};
use menagerie_routes as routes;
use menagerie_view::timeline::{TimelinePage, TimelineQuery, range::TimeQuery};

use self::{
    chart::Charts,
    entries::{Toggled, group_list},
    roles::Roles,
    snapshot::SnapshotView,
};
use crate::{
    adaptations::erased,
    components::{
        PageTitle, Plot, TimeAxis, TimeBar, TimeInput, chart_geometry::band_path, form_target,
        vertical_line,
    },
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_interval, use_query},
    ui::{Empty, IconName, Loaded, Note, Panel, Shape},
};

const POLL_INTERVAL: Duration = Duration::from_secs(15);
const MARKERS: [(Marker, &str); 2] = [(Marker::Change, "e-change"), (Marker::Fault, "e-fault")];
const BAND: &str = "e-operation";

/// The state that this page's components share.
#[derive(Clone)]
struct PageState {
    page: Arc<TimelinePage>,
    axis: TimeAxis,
    /// The names of the enlarged charts. They outlive a refresh.
    enlarged: ArcRwSignal<Vec<&'static str>>,
}

impl PageState {
    /// Returns this page's URL for another time.
    fn url_at(&self, at: Timestamp) -> String {
        self.axis.url(&self.page.window.select(at))
    }

    /// Returns the points during which an operation ran.
    fn band(&self, row: &OperationRow) -> Range<usize> {
        let series = &self.page.series;
        let end = row.ended_at.unwrap_or(self.page.window.now);
        series.point(row.requested_at).unwrap_or(0)
            ..series.point(end).map_or(series.points, |point| point + 1)
    }

    /// Renders a plot, with the operations behind it and the other events marked on it.
    fn plot(&self, label: String, mut paths: Vec<(String, String)>) -> AnyView {
        let bands: String =
            self.page.operations.iter().map(|row| band_path(self.band(row))).collect();
        if !bands.is_empty() {
            paths.insert(0, (BAND.to_owned(), bands));
        }
        for (marker, class) in MARKERS {
            let events =
                self.page.marked.iter().filter(|(_, event)| event.marker() == Some(marker));
            let data: String = events
                .filter_map(|(at, _)| self.page.series.point(*at))
                .map(vertical_line)
                .collect();
            paths.extend((!data.is_empty()).then(|| (class.to_owned(), data)));
        }
        erased(view! { <Plot axis=self.axis.clone() label paths /> })
    }
}

#[component]
pub fn Timeline() -> impl IntoView {
    let text = &messages().timeline;
    let name = use_ensemble_name();
    let query = use_query::<TimelineQuery>();
    let page = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::get_timeline(name, query),
    );
    let input = TimeInput::default();
    let toggled = Toggled::default();
    let enlarged = ArcRwSignal::default();
    let polled_input = input.clone();
    use_interval(POLL_INTERVAL, move || {
        let is_live = query.with_untracked(|query| {
            query.at.is_empty() && query.to.is_empty() && query.before.is_empty()
        });
        if is_live && !polled_input.is_in_use(".past :is(a:hover, .plot:hover, :focus-visible)") {
            page.refetch();
        }
    });
    let body = move |page: TimelinePage| {
        let href = routes::timeline_in(&page.ensemble, &TimeQuery::default());
        let axis =
            TimeAxis { window: Arc::new(page.window.clone()), page: href, input: input.clone() };
        body(
            &PageState { page: Arc::new(page), axis, enlarged: ArcRwSignal::clone(&enlarged) },
            &toggled,
            query.with_untracked(|query| query.before.is_empty()),
        )
    };
    view! {
        <PageTitle text=text.title />
        <div class="view timeline-page">
            <h2 class="vh">{text.title}</h2>
            <Loaded resource=page now=|page: &TimelinePage| Some(page.window.now) view=body />
        </div>
    }
}

fn body(timeline: &PageState, toggled: &Toggled, is_newest: bool) -> AnyView {
    let text = &messages().timeline;
    let page = &timeline.page;
    let link = |before: String, label: &'static str| {
        let href = routes::timeline(
            &page.ensemble,
            &TimelineQuery::new(page.window.query.clone(), before),
        );
        view! { <a href=format!("{href}#entries")>{label}</a> }
    };
    let older = page.older.map(|before| link(before.rfc3339(), text.older));
    let newest = (!is_newest).then(|| link(String::new(), text.newest));
    let pager = (older.is_some() || newest.is_some())
        .then(|| view! { <p class="more">{newest}{older}</p> });
    let charts = match page.series.lines.is_empty() {
        true => {
            let detail = text.no_samples_detail;
            view! { <Empty icon=IconName::Info title=text.no_samples detail /> }.into_any()
        }
        false => view! {
            <Roles timeline=timeline.clone() />
            <Charts timeline=timeline.clone() />
        }
        .into_any(),
    };
    let groups = group_list(timeline, toggled, is_newest && page.window.now <= page.window.to);
    erased(view! {
        <TimeBar axis=timeline.axis.clone() />
        <div class="stack gap past">
            {(!page.is_recording)
                .then(|| {
                    view! {
                        <Note
                            shape=Shape::Stopped
                            title=text.disabled
                            detail=text.disabled_advice
                        />
                    }
                })}
            {page
                .prometheus_failed
                .then(|| {
                    view! {
                        <Note shape=Shape::Unknown title=text.prometheus_unreachable detail="" />
                    }
                })}
            {page
                .selected
                .clone()
                .map(|snapshot| view! { <SnapshotView timeline=timeline.clone() snapshot /> })}
            <section class="panel">{charts}{time_form(&timeline.axis)}</section>
            <Panel id="entries" title=text.entries>
                {groups}
                {pager}
            </Panel>
        </div>
    })
}

/// Renders the form that selects a point in time, as a click on a chart does.
fn time_form(axis: &TimeAxis) -> AnyView {
    let text = &messages().timeline;
    let window = &axis.window;
    let (action, hidden) =
        form_target(&axis.page.clone().during(&window.preset(&window.query.range)));
    let value = window.at.map(|at| window.zone.format_input(at));
    erased(view! {
        <form class="more" method="get" action=action>
            {hidden}
            <label for="at">{(text.time)(window.zone_name())}</label>
            <input
                class="in"
                type="datetime-local"
                step=value.is_some().then_some("1")
                id="at"
                name="at"
                value=value.clone()
            />
            <button class="btn">{text.submit}</button>
        </form>
    })
}
