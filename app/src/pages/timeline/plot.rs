//! A plot over the page's time range. The cursor follows the pointer, and a click selects its time. Keyboard users have the time field for
//! that.

use leptos::{ev::MouseEvent, prelude::*, web_sys::Element};
use menagerie_model::timestamp::DAY;

use super::Shown;

/// The plot. `paths` holds pairs of CSS class and SVG path data.
#[component]
pub(super) fn Plot(shown: Shown, label: String, paths: Vec<(&'static str, String)>) -> impl IntoView {
    let (points, at) = shown.page.with_value(|page| (page.series.points, page.then.as_ref().map(|then| then.at)));
    let chosen = shown.page.with_value(|page| page.series.point(at?));
    let upright = |point: Option<usize>| point.map(|point| format!("M{point}.5 0V100"));
    let follow = move |event: MouseEvent| {
        let width = event_target::<Element>(&event).client_width().max(1) as usize;
        shown.cursor.set(Some((event.offset_x().max(0) as usize * points / width).min(points - 1)));
    };
    let href = move || shown.link(shown.cursor.get().map(|point| shown.page.with_value(|page| page.series.at(point))).or(at));
    view! {
        <a class="plot" tabindex="-1" href=href on:mousemove=follow on:mouseleave=move |_| shown.cursor.set(None)>
            <svg role="img" aria-label=label viewBox=format!("0 0 {points} 100") preserveAspectRatio="none">
                {paths.into_iter().map(|(class, data)| view! { <path class=class d=data/> }).collect_view()}
                <path class="chosen" d=upright(chosen)/>
                <path class="cursor" d=move || upright(shown.cursor.get())/>
            </svg>
        </a>
    }
}

/// The time labels below a plot, which divide it into equal intervals.
#[component]
pub(super) fn Axis(shown: Shown, pieces: usize) -> impl IntoView {
    let label = |piece| {
        shown.page.with_value(|page| {
            let (series, span) = (&page.series, page.series.span());
            let part = if span.start.plus_ms(DAY) < span.end { 0..10 } else { 11..16 };
            view! { <span>{series.at(series.points * piece / pieces).rfc3339().get(part).map(str::to_owned)}</span> }
        })
    };
    view! { <div class="axis">{(0..=pieces).map(label).collect_view()}</div> }
}
