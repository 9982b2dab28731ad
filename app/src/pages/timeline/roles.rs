//! A lane for each member that shows its role over time.

use leptos::prelude::*;
use menagerie_model::ensemble::series::{Line, Metric, ROLES};

use super::{
    PageState,
    plot::{Axis, Plot},
};
use crate::{components::chart_geometry::bar_path, i18n::messages};

const CLASSES: [&str; ROLES.len()] = ["r-stopped", "r-follows", "r-leads", "r-unknown", "r-lags", "r-syncs", "r-elects", "r-down"];

#[component]
pub(super) fn Roles(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let lines: Vec<Line> = timeline.page.with_value(|page| page.series.lines_for(Metric::Role).cloned().collect());
    let had_role = |line: &Line, role: usize| line.values.contains(&Some(role as u32));
    let legend = (0..ROLES.len())
        .filter(|role| lines.iter().any(|line| had_role(line, *role)))
        .map(|role| legend_item(CLASSES[role], text.roles[role]));
    let lane = |line: &Line| {
        let roles = (0..ROLES.len()).filter(|role| had_role(line, *role));
        let (labels, paths): (Vec<_>, Vec<_>) =
            roles.map(|role| (text.roles[role], (CLASSES[role], bar_path(&line.values, role as u32)))).unzip();
        view! { <span>{(text.member)(line.myid)}</span><Plot timeline label=labels.join(", ") paths/> }
    };
    let time = move || timeline.cursor.get().map(|point| timeline.page.with_value(|page| page.series.at(point).format_utc()));
    view! {
        <header><h2>{text.metric(Metric::Role)}</h2>{legend.collect_view()}<span class="end dim">{time}</span></header>
        <div class="lanes">{lines.iter().map(lane).collect_view()}<Axis timeline intervals=4/></div>
    }
}

pub(super) fn legend_item(class: &'static str, label: &'static str) -> impl IntoView {
    view! { <span class="key"><svg viewBox="0 0 18 14" aria-hidden="true"><path class=class d="M0 7H18"/></svg>{label}</span> }
}
