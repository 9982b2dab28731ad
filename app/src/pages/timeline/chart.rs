//! A chart for each metric that the members report, with lines for the highest value, each member and the previous day.

use leptos::prelude::*;
use menagerie_i18n::{time::Span, timeline::quantity};
use menagerie_model::ensemble::{
    series::{Metric, Series},
    timeline::TimelinePage,
};

use super::{
    PageState,
    plot::{Axis, Plot},
    roles::legend_item,
};
use crate::{components::chart_geometry::{axis_max, step_path}, i18n::messages};

#[component]
pub(super) fn Charts(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    timeline.page.with_value(|page| {
        let charts = Metric::charted().filter_map(|metric| chart(timeline, page, metric)).collect_view();
        let has_metric = |metric| page.series.lines_for(metric).next().is_some();
        let mntr_hint = (has_metric(Metric::Znodes) && !has_metric(Metric::Latency)).then_some(text.needs_mntr);
        view! {
            <div class="charts">{charts}</div>
            <p class="more">
                {legend_item("highest", text.highest)}
                {legend_item("member", text.others)}
                {(!page.yesterday.is_empty()).then(|| legend_item("yesterday", text.yesterday))}
                <span>{(text.peaks)(&(messages().time.span)(Span::from_secs(page.series.step_ms / 1_000)))} " " {mntr_hint}</span>
            </p>
        }
    })
}

fn chart(timeline: PageState, page: &TimelinePage, metric: Metric) -> Option<impl IntoView + use<>> {
    let name = messages().timeline.metric(metric);
    let peaks = page.series.peaks(metric);
    let yesterday = page.yesterday.iter().find(|(other, _)| *other == metric).map_or(&[][..], |(_, values)| values);
    let max = axis_max(yesterday.iter().flatten().copied().fold(*peaks.iter().flatten().max()?, u32::max));
    let mut paths = vec![("yesterday", step_path(yesterday, max))];
    paths.extend(page.series.lines_for(metric).map(|line| ("member", step_path(&line.values, max))));
    paths.push(("highest", step_path(&peaks, max)));
    let readout = move || timeline.page.with_value(|page| highest(&page.series, metric, timeline.cursor.get()));
    Some(view! {
        <figure>
            <figcaption><h3>{name}</h3>{readout}</figcaption>
            <span class="axis">{quantity(metric, max)}</span>
            <Plot timeline label=name.into() paths/>
            <Axis timeline intervals=2/>
        </figure>
    })
}

/// Renders the highest value at the cursor with its member or, without a cursor, the peak of the whole range.
fn highest(series: &Series, metric: Metric, cursor: Option<usize>) -> Option<impl IntoView + use<>> {
    let text = &messages().timeline;
    let points = cursor.map_or(0..series.points, |point| point..point + 1);
    let (value, myid) =
        series.lines_for(metric).filter_map(|line| Some((*line.values[points.clone()].iter().flatten().max()?, line.myid))).max()?;
    let note = cursor.map_or_else(|| text.peak.into(), |_| (text.member)(myid));
    Some(view! { <span class="dim">{note}</span><strong>{quantity(metric, value)}</strong> })
}
