//! Small charts of an ensemble's last hour. They load after the page, which therefore never waits
//! for Postgres.

use std::time::Duration;

use leptos::{prelude::*, task::spawn_local};
use menagerie_i18n::timeline::quantity;
use menagerie_model::{
    EnsembleName,
    timeline::series::{Metric, Series},
};
use menagerie_routes as routes;
use menagerie_view::timeline::{OVERVIEW_METRICS, range::TimeQuery};

use super::chart_geometry::{axis_max, member_paths};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    server_fns,
    state::use_interval,
};

const POLL_INTERVAL: Duration = Duration::from_secs(30);

#[component]
pub fn OverviewCharts(name: EnsembleName) -> impl IntoView {
    let text = &messages().timeline;
    let href = routes::timeline_in(&name, &TimeQuery::default()).to_string();
    let series = RwSignal::new(None::<Series>);
    let note = RwSignal::new(None::<&'static str>);
    let load = move || {
        let name = name.clone();
        spawn_local(async move {
            let loaded = server_fns::get_overview_series(name).await.ok().flatten();
            note.try_set(loaded.as_ref().map_or(Some(text.charts_unavailable), |series| {
                series.lines.is_empty().then_some(text.no_samples)
            }));
            series.try_set(loaded);
        });
    };
    use_interval(POLL_INTERVAL, load.clone());
    Effect::new(move |_| load());
    erased(view! {
        <section class="panel overview-charts" aria-labelledby="last-hour">
            <header>
                <h2 id="last-hour">{text.last_hour}</h2>
                <span class="dim">{reactive(move || note.get())}</span>
                <a class="end" href=href>
                    {text.all_charts}
                </a>
            </header>
            <div class="charts">
                {reactive(move || {
                    series
                        .with(|series| {
                            OVERVIEW_METRICS
                                .into_iter()
                                .map(|metric| chart(series.as_ref(), metric))
                                .collect_view()
                        })
                })}
            </div>
        </section>
    })
}

/// Renders a chart, which has the same size without data.
fn chart(series: Option<&Series>, metric: Metric) -> AnyView {
    let text = &messages().timeline;
    let peak = series.and_then(|series| series.peaks(metric).into_iter().flatten().max());
    let paths = series
        .zip(peak)
        .map(|(series, peak)| member_paths(series, metric, axis_max(peak)))
        .unwrap_or_default();
    let readout = match peak {
        Some(peak) => format!("{} {}", text.peak, quantity(metric, peak)),
        None => "–".into(),
    };
    let view_box = format!("0 0 {} 100", series.map_or(1, |series| series.points));
    erased(view! {
        <figure>
            <figcaption>
                <span class="cut soft">{(text.metric)(metric)}</span>
                <strong>{readout}</strong>
            </figcaption>
            <div class="plot">
                <svg aria-hidden="true" viewBox=view_box preserveAspectRatio="none">
                    {paths
                        .into_iter()
                        .map(|(class, data)| view! { <path class=class d=data /> })
                        .collect_view()}
                </svg>
            </div>
        </figure>
    })
}
