//! A chart for each metric that the members report, with a line for each member and one for the
//! previous day.

use leptos::{prelude::*, web_sys::Event};
use menagerie_i18n::{time::Span, timeline::quantity};
use menagerie_model::{
    MyId,
    timeline::series::{Line, Metric},
    znodes::escape_invisible,
};
use menagerie_view::timeline::PathSeries;

use super::{BAND, MARKERS, PageState, roles::legend_item};
use crate::{
    adaptations::{erased, reactive},
    components::{
        MemberName,
        chart_geometry::{axis_max, step_path},
        member_class, time_labels,
    },
    i18n::{messages, punctuation},
    ui::{Icon, IconName},
};

const YESTERDAY: &str = "yesterday";

#[component]
pub(super) fn Charts(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let page = &timeline.page;
    let charts = Metric::charted().filter_map(|metric| chart(&timeline, metric)).collect_view();
    let by_path =
        [(Metric::Reads, text.path_charts.reads), (Metric::Writes, text.path_charts.writes)];
    let by_path: Vec<AnyView> = by_path
        .into_iter()
        .filter_map(|(metric, name)| path_chart(&timeline, metric, name))
        .collect();
    let has_metric = |metric| page.series.lines_for(metric).next().is_some();
    let mntr_hint =
        (has_metric(Metric::Znodes) && !has_metric(Metric::Latency)).then_some(text.needs_mntr);
    let mut members: Vec<MyId> = page.series.lines.iter().map(|line| line.myid).collect();
    members.sort_unstable();
    members.dedup();
    let markers = MARKERS
        .into_iter()
        .filter(|(marker, _)| page.marked.iter().any(|(_, event)| event.marker() == Some(*marker)));
    view! {
        <div class="charts">{charts}</div>
        <p class="more">
            {members.into_iter().map(|myid| view! { <MemberName myid /> }).collect_view()}
            {(!page.yesterday.is_empty()).then(|| legend_item(YESTERDAY, text.yesterday))}
            {(!page.operations.is_empty()).then(|| legend_item(BAND, text.operation))}
            {markers
                .map(|(marker, class)| legend_item(class, (text.marker)(marker)))
                .collect_view()}
            <span>
                {(text
                    .peaks)(&(messages().time.span)(Span::from_secs(page.series.step_ms / 1_000)))}
                {punctuation().space} {mntr_hint}
            </span>
            {page
                .marked_since
                .map(|since| {
                    view! { <span>{(text.marked_since)(&page.window.format(since))}</span> }
                })}
        </p>
        {(!by_path.is_empty()).then(|| view! { <div class="charts">{by_path}</div> })}
    }
}

fn chart(timeline: &PageState, metric: Metric) -> Option<AnyView> {
    let text = &messages().timeline;
    let page = &timeline.page;
    let line = |line: &Line| ChartLine {
        class: member_class(line.myid),
        label: (text.member)(line.myid),
        values: line.values.clone(),
    };
    let mut lines: Vec<ChartLine> = page.series.lines_for(metric).map(line).collect();
    let peak = lines.iter().filter_map(ChartLine::peak).max()?;
    let yesterday = page.yesterday.iter().find(|(other, _)| *other == metric);
    lines.extend(yesterday.map(|(_, values)| ChartLine {
        class: YESTERDAY,
        label: text.yesterday.to_owned(),
        values: values.clone(),
    }));
    Some(figure(timeline, (text.metric)(metric), metric, peak, lines, None))
}

/// Renders a line for each of the busiest top-level znodes, and below it their peaks.
fn path_chart(timeline: &PageState, metric: Metric, name: &'static str) -> Option<AnyView> {
    let line = |(hue, path): (MyId, &PathSeries)| ChartLine {
        class: member_class(hue),
        label: escape_invisible(&path.path),
        values: path.series.peaks(metric),
    };
    let lines: Vec<ChartLine> =
        (1..).zip(&timeline.page.paths).map(line).filter(|line| line.peak() > Some(0)).collect();
    let peak = lines.iter().filter_map(ChartLine::peak).max()?;
    let legend = lines.iter().map(|line| line.row(metric, line.peak())).collect_view();
    Some(figure(
        timeline,
        name,
        metric,
        peak,
        lines,
        Some(erased(view! { <ul class="values">{legend}</ul> })),
    ))
}

struct ChartLine {
    /// Gives it its colour.
    class: &'static str,
    label: String,
    values: Vec<Option<u32>>,
}

impl ChartLine {
    fn peak(&self) -> Option<u32> {
        self.values.iter().flatten().copied().max()
    }

    fn row(&self, metric: Metric, value: Option<u32>) -> AnyView {
        let value = value.map_or_else(|| "–".to_owned(), |value| quantity(metric, value));
        let class = format!("member-name {}", self.class);
        erased(view! {
            <li>
                <span class=class title=self.label.clone()>
                    {self.label.clone()}
                </span>
                <strong>{value}</strong>
            </li>
        })
    }
}

fn figure(
    timeline: &PageState,
    name: &'static str,
    metric: Metric,
    peak: u32,
    lines: Vec<ChartLine>,
    legend: Option<AnyView>,
) -> AnyView {
    let max = axis_max(lines.iter().filter_map(ChartLine::peak).fold(peak, u32::max));
    let paths = lines
        .iter()
        .map(|line| (format!("series {}", line.class), step_path(&line.values, max)))
        .collect();
    let ticks = [max, max / 2, 0].map(|value| view! { <span>{quantity(metric, value)}</span> });
    let state = timeline.clone();
    let tooltip = reactive(move || tooltip(&state, metric, &lines));
    erased(view! {
        <figure>
            <figcaption>
                <h3>{name}</h3>
                <span class="dim">{messages().timeline.peak}</span>
                <strong>{quantity(metric, peak)}</strong>
                {enlarge_switch(timeline, name)}
            </figcaption>
            <div class="graph">
                <div class="ticks-y" aria-hidden="true">
                    {ticks}
                </div>
                <div class="area">{timeline.plot(name.into(), paths)}{tooltip}</div>
                {time_labels(&timeline.page.window, 2)}
            </div>
            {legend}
        </figure>
    })
}

/// Renders the values at the cursor, which all charts share. It keeps to the side that the cursor
/// isn't on.
fn tooltip(timeline: &PageState, metric: Metric, lines: &[ChartLine]) -> Option<AnyView> {
    let page = &timeline.page;
    let point = timeline.axis.input.cursor.get()?;
    let rows = lines
        .iter()
        .map(|line| line.row(metric, line.values.get(point).copied().flatten()))
        .collect_view();
    let class =
        if point * 2 < page.series.points { "float chart-tip at-end" } else { "float chart-tip" };
    Some(erased(view! {
        <div class=class>
            <span class="dim">{page.window.format(page.series.at(point))}</span>
            <ul class="values">{rows}</ul>
        </div>
    }))
}

/// The style sheet enlarges the chart whose box is checked, so that works without scripts.
fn enlarge_switch(timeline: &PageState, name: &'static str) -> AnyView {
    let label = messages().timeline.enlarge;
    let enlarged = timeline.enlarged.clone();
    let is_enlarged = enlarged.with_untracked(|enlarged| enlarged.contains(&name));
    let toggle = move |event: Event| {
        enlarged.update(|enlarged| {
            enlarged.retain(|other| *other != name);
            if event_target_checked(&event) {
                enlarged.push(name);
            }
        });
    };
    erased(view! {
        <label class="enlarge btn plain icon s" title=label>
            <input
                type="checkbox"
                checked=is_enlarged
                aria-label=format!("{label}{}{name}", punctuation().colon)
                on:change=toggle
            />
            <Icon name=IconName::Enlarge />
        </label>
    })
}
