//! A lane for each member that shows its role over time.

use leptos::prelude::*;
use menagerie_model::timeline::series::{Line, Metric, ROLES};

use super::{PageState, entries::describe};
use crate::{
    adaptations::reactive,
    components::{MemberName, chart_geometry::bar_path, time_labels},
    i18n::messages,
};

const CLASSES: [&str; ROLES.len()] =
    ["r-stopped", "r-follows", "r-leads", "r-unknown", "r-lags", "r-syncs", "r-elects", "r-down"];

#[component]
pub(super) fn Roles(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let lines: Vec<Line> = timeline.page.series.lines_for(Metric::Role).cloned().collect();
    let had_role = |line: &Line, role: usize| line.values.contains(&Some(role as u32));
    let legend = (0..ROLES.len())
        .filter(|role| lines.iter().any(|line| had_role(line, *role)))
        .map(|role| legend_item(CLASSES[role], text.roles[role]));
    let lane = |line: &Line| {
        let roles = (0..ROLES.len()).filter(|role| had_role(line, *role));
        let (labels, paths): (Vec<_>, Vec<_>) = roles
            .map(|role| {
                (text.roles[role], (CLASSES[role].to_owned(), bar_path(&line.values, role as u32)))
            })
            .unzip();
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
    };
    let state = timeline.clone();
    view! {
        <header>
            <h2>{text.metric(Metric::Role)}</h2>
            {legend.collect_view()}
            <span class="end dim drag-hint">{text.drag_hint}</span>
        </header>
        <div class="lanes">
            {lines.iter().map(lane).collect_view()} {time_labels(&timeline.page.window, 4)}
            <p class="cut">{reactive(move || readout(&state))}</p>
        </div>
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
