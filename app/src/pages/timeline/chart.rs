//! A chart for each metric that the members report, with a line for each member and one for the previous day.

use leptos::prelude::*;
use menagerie_i18n::{time::Span, timeline::quantity};
use menagerie_model::timeline::series::{Metric, Series};

use super::{MARKERS, PageState, roles::legend_item};
use crate::{
    adaptations::reactive,
    components::{
        MemberName,
        chart_geometry::{axis_max, member_paths, step_path},
        time_labels,
    },
    i18n::{messages, punctuation},
};

#[component]
pub(super) fn Charts(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let page = &timeline.page;
    let charts = Metric::charted().filter_map(|metric| chart(&timeline, metric)).collect_view();
    let has_metric = |metric| page.series.lines_for(metric).next().is_some();
    let mntr_hint = (has_metric(Metric::Znodes) && !has_metric(Metric::Latency)).then_some(text.needs_mntr);
    let members = (0..=u8::MAX).filter(|myid| page.series.lines.iter().any(|line| line.myid == *myid));
    let markers = MARKERS.into_iter().filter(|(marker, _)| page.marked.iter().any(|(_, event)| event.marker() == Some(*marker)));
    view! {
        <div class="charts">{charts}</div>
        <p class="more">
            {members.map(|myid| view! { <MemberName myid/> }).collect_view()}
            {(!page.yesterday.is_empty()).then(|| legend_item("yesterday", text.yesterday))}
            {markers.map(|(marker, class)| legend_item(class, text.markers[marker as usize])).collect_view()}
            <span>{(text.peaks)(&(messages().time.span)(Span::from_secs(page.series.step_ms / 1_000)))} {punctuation().space} {mntr_hint}</span>
            {page.marked_since.map(|since| view! { <span>{(text.marked_since)(&page.window.format(since))}</span> })}
        </p>
    }
}

fn chart(timeline: &PageState, metric: Metric) -> Option<impl IntoView + use<>> {
    let name = messages().timeline.metric(metric);
    let page = &timeline.page;
    let peak = page.series.peaks(metric).into_iter().flatten().max()?;
    let yesterday = page.yesterday.iter().find(|(other, _)| *other == metric).map_or(&[][..], |(_, values)| values);
    let max = axis_max(yesterday.iter().flatten().copied().fold(peak, u32::max));
    let mut paths = vec![("yesterday".to_owned(), step_path(yesterday, max))];
    paths.extend(member_paths(&page.series, metric, max));
    let state = timeline.clone();
    let readout = reactive(move || highest(&state.page.series, metric, state.axis.input.cursor.get()));
    Some(view! {
        <figure>
            <figcaption><h3>{name}</h3>{readout}</figcaption>
            <span class="axis">{quantity(metric, max)}</span>
            {timeline.plot(name.into(), paths)}
            {time_labels(&page.window, 2)}
        </figure>
    })
}

/// Renders the highest value at the cursor with its member or, without a cursor, the peak of the whole range.
fn highest(series: &Series, metric: Metric, cursor: Option<usize>) -> Option<impl IntoView + use<>> {
    let points = cursor.map_or(0..series.points, |point| point..point + 1);
    let (value, myid) =
        series.lines_for(metric).filter_map(|line| Some((*line.values.get(points.clone())?.iter().flatten().max()?, line.myid))).max()?;
    let note = if cursor.is_some() { view! { <MemberName myid/> }.into_any() } else { messages().timeline.peak.into_any() };
    Some(view! { <span class="dim">{note}</span><strong>{quantity(metric, value)}</strong> })
}
