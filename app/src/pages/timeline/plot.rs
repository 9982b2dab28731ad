//! A plot over the page's time range. The cursor follows the pointer, and a click selects its time. Keyboard users have the time field for
//! that.

use leptos::{ev::MouseEvent, prelude::*, web_sys::Element};
use menagerie_model::timestamp::DAY;

use super::PageState;

/// The plot. `paths` holds pairs of CSS class and SVG path data.
#[component]
pub(super) fn Plot(timeline: PageState, label: String, paths: Vec<(&'static str, String)>) -> impl IntoView {
    let (points, at) = timeline.page.with_value(|page| (page.series.points, page.selected.as_ref().map(|snapshot| snapshot.at)));
    let selected = timeline.page.with_value(|page| page.series.point(at?));
    let vertical_line = |point: Option<usize>| point.map(|point| format!("M{point}.5 0V100"));
    let move_cursor = move |event: MouseEvent| {
        let width = event_target::<Element>(&event).client_width().max(1) as usize;
        timeline.cursor.set(Some((event.offset_x().max(0) as usize * points / width).min(points - 1)));
    };
    let href = move || timeline.url_at(timeline.cursor.get().map(|point| timeline.page.with_value(|page| page.series.at(point))).or(at));
    view! {
        <a class="plot" tabindex="-1" href=href on:mousemove=move_cursor on:mouseleave=move |_| timeline.cursor.set(None)>
            <svg role="img" aria-label=label viewBox=format!("0 0 {points} 100") preserveAspectRatio="none">
                {paths.into_iter().map(|(class, data)| view! { <path class=class d=data/> }).collect_view()}
                <path class="chosen" d=vertical_line(selected)/>
                <path class="cursor" d=move || vertical_line(timeline.cursor.get())/>
            </svg>
        </a>
    }
}

/// The time labels below a plot, which divide it into equal intervals.
#[component]
pub(super) fn Axis(timeline: PageState, intervals: usize) -> impl IntoView {
    let label = |tick| {
        timeline.page.with_value(|page| {
            let series = &page.series;
            let span = page.series.span();
            let part = if span.start.plus_ms(DAY) < span.end { 0..10 } else { 11..16 };
            view! { <span>{series.at(series.points * tick / intervals).rfc3339().get(part).map(str::to_owned)}</span> }
        })
    };
    view! { <div class="axis">{(0..=intervals).map(label).collect_view()}</div> }
}
