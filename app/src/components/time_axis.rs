//! Plots over a page's time range. They share a cursor, and dragging across one zooms in. The
//! keyboard has the time bar for that.

use std::sync::Arc;

use leptos::{
    ev::{MouseEvent, PointerEvent},
    prelude::*,
    web_sys::Element,
};
use leptos_router::{NavigateOptions, hooks::use_navigate};
use menagerie_model::Timestamp;
use menagerie_routes::Href;
use menagerie_view::timeline::range::{TimeQuery, TimeWindow};

use super::chart_geometry::band_path;
use crate::i18n::messages;

/// A shorter movement is a click.
const MIN_DRAG_PX: i32 = 5;

/// A horizontal position in a plot.
#[derive(Clone, Copy)]
struct Position {
    /// The index of the series' point.
    point: usize,
    x_px: i32,
}

/// The state that outlives a refresh of the page's data. Its signals are reference-counted, because
/// listeners can outlive their owner.
#[derive(Clone, Default)]
pub struct TimeInput {
    /// The index of the point under the pointer.
    pub cursor: ArcRwSignal<Option<usize>>,
    /// Where a drag began.
    anchor: ArcRwSignal<Option<Position>>,
    /// The time zones that the browser knows, its own first. Empty until the user opens their menu.
    pub(super) zones: ArcRwSignal<Vec<String>>,
}

impl TimeInput {
    pub fn is_dragging(&self) -> bool {
        self.anchor.get_untracked().is_some()
    }

    /// Returns whether a refresh would disturb a drag, an open menu or an element that matches
    /// `selector`.
    pub fn is_in_use(&self, selector: &str) -> bool {
        self.is_dragging()
            || matches!(
                document().query_selector(&format!(".facet[open], {selector}")),
                Ok(Some(_))
            )
    }
}

/// A page's time range.
#[derive(Clone)]
pub struct TimeAxis {
    pub window: Arc<TimeWindow>,
    /// The page with its filters, but without a range.
    pub page: Href,
    pub input: TimeInput,
}

impl TimeAxis {
    /// Returns the page's URL for another range.
    pub fn url(&self, time: &TimeQuery) -> String {
        self.page.clone().during(time).to_string()
    }
}

/// Renders a time in the window's zone.
pub fn zoned_time(window: &TimeWindow, at: Timestamp) -> AnyView {
    view! {
        <time datetime=at.rfc3339() title=window.zone.format(at)>
            {window.format(at)}
        </time>
    }
    .into_any()
}

/// The plot. `paths` holds pairs of CSS class and SVG path data. If `is_selectable`, a click
/// selects its time.
#[component]
pub fn Plot(
    axis: TimeAxis,
    label: String,
    paths: Vec<(String, String)>,
    #[prop(default = true)] is_selectable: bool,
) -> impl IntoView {
    let series = axis.window.series();
    let points = series.points;
    let selected = axis.window.at.and_then(|at| series.point(at)).map(vertical_line);

    let input = axis.input.clone();
    let press = move |event: PointerEvent| {
        if event.button() == 0 {
            // Without the capture, a drag merely ends at the plot's edge.
            let _ = event_target::<Element>(&event).set_pointer_capture(event.pointer_id());
            input.anchor.set(Some(locate(&event, points)));
        }
    };
    let input = axis.input.clone();
    let hover = move |event: PointerEvent| input.cursor.set(Some(locate(&event, points).point));
    let input = axis.input.clone();
    let leave = move |_: PointerEvent| {
        input.anchor.set(None);
        input.cursor.set(None);
    };
    let input = axis.input.clone();
    let cursor = move || {
        let point = input.cursor.get()?;
        Some(match input.anchor.get() {
            Some(start) => band_path(start.point.min(point)..start.point.max(point) + 1),
            None => vertical_line(point),
        })
    };
    let navigate = use_navigate();
    let release = move |event: PointerEvent| {
        let Some(start) = axis.input.anchor.get_untracked() else { return };
        axis.input.anchor.set(None);
        axis.input.cursor.set(None);
        let end = locate(&event, points);
        if (end.x_px - start.x_px).abs() >= MIN_DRAG_PX {
            let from = series.at(start.point.min(end.point));
            let to = series.at(start.point.max(end.point) + 1);
            let range = axis.window.between(from, to);
            navigate(
                &axis.url(&range),
                NavigateOptions { scroll: false, ..NavigateOptions::default() },
            );
        } else if is_selectable {
            let selection = axis.window.select(series.at(end.point));
            navigate(&axis.url(&selection), NavigateOptions::default());
        }
    };
    view! {
        <div
            class="plot"
            on:pointerdown=press
            on:pointermove=hover
            on:pointerup=release
            on:pointerleave=leave
        >
            <svg
                role="img"
                aria-label=label
                viewBox=format!("0 0 {points} 100")
                preserveAspectRatio="none"
            >
                {paths
                    .into_iter()
                    .map(|(class, data)| view! { <path class=class d=data /> })
                    .collect_view()}
                <path class="chosen" d=selected />
                <path class="cursor" d=cursor />
            </svg>
        </div>
    }
}

/// Returns the pointer's position in a plot of `points` points.
fn locate(event: &MouseEvent, points: usize) -> Position {
    let width = event_target::<Element>(event).client_width().max(1) as usize;
    let x_px = event.offset_x();
    let point = x_px.max(0) as usize * points / width;
    Position { point: point.min(points - 1), x_px }
}

/// Builds a path across the whole height of a plot.
pub fn vertical_line(point: usize) -> String {
    format!("M{point}.5 0V100")
}

/// Renders the time labels below a plot, which divide it into equal intervals.
pub fn time_labels(window: &TimeWindow, intervals: i64) -> AnyView {
    let span = window.series().span();
    let label = |tick: i64| {
        let at = span.start.plus_ms((span.end.ms() - span.start.ms()) * tick / intervals);
        view! { <span>{window.format_tick(at)}</span> }
    };
    view! { <div class="axis">{(0..=intervals).map(label).collect_view()}</div> }.into_any()
}

/// The time that a row of a page covers.
pub struct Period {
    /// The CSS class of its bar.
    pub class: &'static str,
    pub from: Timestamp,
    pub to: Timestamp,
}

/// A low plot for pages without charts, with a period for each row of the page.
#[component]
pub fn TimeStrip(axis: TimeAxis, label: &'static str, periods: Vec<Period>) -> impl IntoView {
    let paths: Vec<_> = ["p-info", "p-warn", "p-down"]
        .into_iter()
        .map(|class| (class.to_owned(), period_path(&axis.window, &periods, class)))
        .collect();
    let labels = time_labels(&axis.window, 4);
    view! {
        <div class="time-strip">
            <p class="axis">
                <span>{label}</span>
                <span class="drag-hint">{messages().timeline.drag_hint}</span>
            </p>
            <Plot axis label=label.to_owned() paths is_selectable=false />
            {labels}
        </div>
    }
}

/// Builds a bar across the points that the periods of this class cover.
fn period_path(window: &TimeWindow, periods: &[Period], class: &str) -> String {
    let series = window.series();
    let own: Vec<_> = periods.iter().filter(|period| period.class == class).collect();
    let mut path = String::new();
    for point in 0..series.points {
        let (start, end) = (series.at(point), series.at(point + 1));
        if own.iter().any(|period| period.from < end && start <= period.to) {
            path += &format!("M{point} 50h1");
        }
    }
    path
}
