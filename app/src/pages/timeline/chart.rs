//! A chart for each metric that the members report, with a line for each member and one for the previous day.

use leptos::prelude::*;
use menagerie_i18n::{time::Span, timeline::quantity};
use menagerie_model::{
    timeline::series::{Metric, Series},
    znodes::escape_invisible,
};

use super::{MARKERS, PageState, roles::legend_item};
use crate::{
    adaptations::{erased, reactive},
    components::{
        MemberName,
        chart_geometry::{axis_max, member_paths, step_path},
        member_class, time_labels,
    },
    i18n::{messages, punctuation},
};

#[component]
pub(super) fn Charts(timeline: PageState) -> impl IntoView {
    let text = &messages().timeline;
    let page = &timeline.page;
    let charts = Metric::charted().filter_map(|metric| chart(&timeline, metric)).collect_view();
    let by_path = [Metric::Reads, Metric::Writes].into_iter().zip(text.path_charts);
    let by_path: Vec<AnyView> = by_path.filter_map(|(metric, name)| path_chart(&timeline, metric, name)).collect();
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
        {(!by_path.is_empty()).then(|| view! { <div class="charts">{by_path}</div> })}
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

/// Renders a line for each of the busiest top-level znodes, and below it their values at the cursor, or their peaks.
fn path_chart(timeline: &PageState, metric: Metric, name: &'static str) -> Option<AnyView> {
    let paths =
        (1..).zip(&timeline.page.paths).map(|(hue, path)| (member_class(hue), escape_invisible(&path.path), path.series.peaks(metric)));
    let lines: Vec<_> = paths.filter(|(.., values)| values.iter().flatten().any(|value| *value > 0)).collect();
    let max = axis_max(lines.iter().flat_map(|(.., values)| values.iter().flatten()).copied().max()?);
    let plot = timeline.plot(name.into(), lines.iter().map(|(hue, _, values)| (format!("series {hue}"), step_path(values, max))).collect());
    let cursor = timeline.axis.input.cursor.clone();
    let is_peak = cursor.clone();
    let caption = reactive(move || is_peak.get().is_none().then_some(messages().timeline.peak));
    let legend = reactive(move || {
        let item = |(hue, path, values): &(&str, String, Vec<Option<u32>>)| {
            let value = cursor.get().map_or_else(|| values.iter().flatten().copied().max(), |point| *values.get(point)?);
            let value = value.map_or_else(|| "–".to_owned(), |value| quantity(metric, value));
            view! { <li><span class=format!("member-name mono {hue}") title=path.clone()>{path.clone()}</span><strong>{value}</strong></li> }
        };
        lines.iter().map(item).collect::<Vec<_>>()
    });
    Some(erased(view! {
        <figure>
            <figcaption><h3>{name}</h3><span class="dim">{caption}</span></figcaption>
            <span class="axis">{quantity(metric, max)}</span>
            {plot}
            {time_labels(&timeline.page.window, 2)}
            <ul class="by-path">{legend}</ul>
        </figure>
    }))
}

/// Renders the highest value at the cursor with its member or, without a cursor, the peak of the whole range.
fn highest(series: &Series, metric: Metric, cursor: Option<usize>) -> Option<impl IntoView + use<>> {
    let points = cursor.map_or(0..series.points, |point| point..point + 1);
    let (value, myid) =
        series.lines_for(metric).filter_map(|line| Some((*line.values.get(points.clone())?.iter().flatten().max()?, line.myid))).max()?;
    let note = if cursor.is_some() { view! { <MemberName myid/> }.into_any() } else { messages().timeline.peak.into_any() };
    Some(view! { <span class="dim">{note}</span><strong>{quantity(metric, value)}</strong> })
}
