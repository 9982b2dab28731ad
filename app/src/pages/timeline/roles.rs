//! A lane for each member that shows its role over time.

use leptos::prelude::*;
use menagerie_model::ensemble::series::{Line, Metric, ROLES};

use super::{
    Shown,
    geometry::bars,
    plot::{Axis, Plot},
};
use crate::i18n::words;

const CLASSES: [&str; ROLES.len()] = ["r-stopped", "r-follows", "r-leads", "r-unknown", "r-lags", "r-syncs", "r-elects", "r-down"];

#[component]
pub(super) fn Roles(shown: Shown) -> impl IntoView {
    let w = &words().timeline;
    let lines: Vec<Line> = shown.page.with_value(|page| page.series.of(Metric::Role).cloned().collect());
    let had = |line: &Line, role: usize| line.values.contains(&Some(role as u32));
    let legend = (0..ROLES.len()).filter(|role| lines.iter().any(|line| had(line, *role))).map(|role| key(CLASSES[role], w.roles[role]));
    let lane = |line: &Line| {
        let roles = (0..ROLES.len()).filter(|role| had(line, *role));
        let (said, paths): (Vec<_>, Vec<_>) = roles.map(|role| (w.roles[role], (CLASSES[role], bars(&line.values, role as u32)))).unzip();
        view! { <span>{(w.member)(line.myid)}</span><Plot shown label=said.join(", ") paths/> }
    };
    let time = move || shown.cursor.get().map(|point| shown.page.with_value(|page| page.series.at(point).exact()));
    view! {
        <header><h2>{w.metric(Metric::Role)}</h2>{legend.collect_view()}<span class="end dim">{time}</span></header>
        <div class="lanes">{lines.iter().map(lane).collect_view()}<Axis shown pieces=4/></div>
    }
}

pub(super) fn key(class: &'static str, label: &'static str) -> impl IntoView {
    view! { <span class="key"><svg viewBox="0 0 18 14" aria-hidden="true"><path class=class d="M0 7H18"/></svg>{label}</span> }
}
