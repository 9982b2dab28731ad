//! A chart for each metric that the members report, with lines for the highest value, each member and the previous day.

use leptos::prelude::*;
use menagerie_i18n::{time::Span, timeline::quantity};
use menagerie_model::ensemble::{
    series::{Metric, Series},
    timeline::TimelinePage,
};

use super::{
    Shown,
    geometry::{steps, top},
    plot::{Axis, Plot},
    roles::key,
};
use crate::i18n::words;

#[component]
pub(super) fn Charts(shown: Shown) -> impl IntoView {
    let w = &words().timeline;
    shown.page.with_value(|page| {
        let charts = Metric::charted().filter_map(|metric| chart(shown, page, metric)).collect_view();
        let has = |metric| page.series.of(metric).next().is_some();
        let lacks = (has(Metric::Znodes) && !has(Metric::Latency)).then_some(w.needs_mntr);
        view! {
            <div class="charts">{charts}</div>
            <p class="more">
                {key("highest", w.highest)}
                {key("member", w.others)}
                {(!page.yesterday.is_empty()).then(|| key("yesterday", w.yesterday))}
                <span>{(w.peaks)(&(words().time.span)(Span::of(page.series.step_ms / 1_000)))} " " {lacks}</span>
            </p>
        }
    })
}

fn chart(shown: Shown, page: &TimelinePage, metric: Metric) -> Option<impl IntoView + use<>> {
    let name = words().timeline.metric(metric);
    let peaks = page.series.peaks(metric);
    let yesterday = page.yesterday.iter().find(|(of, _)| *of == metric).map_or(&[][..], |(_, values)| values);
    let top = top(yesterday.iter().flatten().copied().fold(*peaks.iter().flatten().max()?, u32::max));
    let mut paths = vec![("yesterday", steps(yesterday, top))];
    paths.extend(page.series.of(metric).map(|line| ("member", steps(&line.values, top))));
    paths.push(("highest", steps(&peaks, top)));
    let said = move || shown.page.with_value(|page| highest(&page.series, metric, shown.cursor.get()));
    Some(view! {
        <figure>
            <figcaption><h3>{name}</h3>{said}</figcaption>
            <span class="axis">{quantity(metric, top)}</span>
            <Plot shown label=name.into() paths/>
            <Axis shown pieces=2/>
        </figure>
    })
}

/// Renders the highest value at the cursor with its member or, without a cursor, the peak of the whole range.
fn highest(series: &Series, metric: Metric, cursor: Option<usize>) -> Option<impl IntoView + use<>> {
    let w = &words().timeline;
    let points = cursor.map_or(0..series.points, |point| point..point + 1);
    let (value, myid) =
        series.of(metric).filter_map(|line| Some((*line.values[points.clone()].iter().flatten().max()?, line.myid))).max()?;
    let note = cursor.map_or_else(|| w.peak.into(), |_| (w.member)(myid));
    Some(view! { <span class="dim">{note}</span><strong>{quantity(metric, value)}</strong> })
}
