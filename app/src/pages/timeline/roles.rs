//! A lane for each member that shows its role over time.

use leptos::prelude::*;
use menagerie_model::{
    VoterState,
    timeline::series::{Line, Metric, ROLES},
};

use super::{PageState, entries::describe};
use crate::{
    adaptations::reactive,
    components::{MemberName, chart_geometry::bar_path, time_labels},
    i18n::messages,
};

const fn class(role: VoterState) -> &'static str {
    match role {
        VoterState::Stopped => "r-stopped",
        VoterState::Follower => "r-follows",
        VoterState::Leader => "r-leads",
        VoterState::Unknown | VoterState::Planned => "r-unknown",
        VoterState::Lagging => "r-lags",
        VoterState::Syncing => "r-syncs",
        VoterState::Electing => "r-elects",
        VoterState::Down => "r-down",
    }
}

/// Returns each role with the value that stands for it in a line.
fn roles() -> impl Iterator<Item = (u32, VoterState)> {
    (0..).zip(ROLES)
}

#[component]
pub(super) fn Roles(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let lines: Vec<Line> = timeline.page.series.lines_for(Metric::Role).cloned().collect();
    let legend = roles()
        .filter(|(value, _)| lines.iter().any(|line| line.values.contains(&Some(*value))))
        .map(|(_, role)| legend_item(class(role), (text.role)(role)));
    let state = timeline.clone();
    view! {
        <header>
            <h2>{(text.metric)(Metric::Role)}</h2>
            {legend.collect_view()}
            <span class="end dim drag-hint">{text.drag_hint}</span>
        </header>
        <div class="lanes">
            {lines.iter().map(|line| lane(&timeline, line)).collect_view()}
            {time_labels(&timeline.page.window, 4)}
            <p class="cut">{reactive(move || readout(&state))}</p>
        </div>
    }
}

fn lane(timeline: &PageState, line: &Line) -> impl IntoView + use<> {
    let text = &messages().timeline;
    let mut labels = Vec::new();
    let mut paths = Vec::new();
    for (value, role) in roles() {
        if line.values.contains(&Some(value)) {
            labels.push((text.role)(role));
            paths.push((class(role).to_owned(), bar_path(&line.values, value)));
        }
    }
    let pod = timeline
        .page
        .members
        .iter()
        .find(|(_, myid)| *myid == line.myid)
        .map(|(pod, _)| pod.clone())
        .unwrap_or_default();
    view! {
        <MemberName myid=line.myid pod />
        {timeline.plot(labels.join(", "), paths)}
    }
}

/// Returns the time at the cursor, the operation that ran then, and the events that are marked near
/// it.
fn readout(timeline: &PageState) -> Option<String> {
    let page = &timeline.page;
    let cursor = timeline.axis.input.cursor.get()?;
    let near = page
        .marked
        .iter()
        .filter(|(at, _)| page.series.point(*at).is_some_and(|point| point.abs_diff(cursor) <= 1));
    let mut parts = vec![page.window.zone.format(page.series.at(cursor))];
    parts.extend(
        page.operations
            .iter()
            .filter(|row| timeline.band(row).contains(&cursor))
            .map(messages().operation.action),
    );
    parts.extend(near.map(|entry| describe(page, entry).0));
    Some(parts.join(" · "))
}

pub(super) fn legend_item(class: &'static str, label: &'static str) -> impl IntoView {
    view! {
        <span class="key">
            <svg viewBox="0 0 18 14" aria-hidden="true">
                <path class=class d="M0 7H18" />
            </svg>
            {label}
        </span>
    }
}
