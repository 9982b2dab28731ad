//! Controls that select the range and a point in time.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::timeline::{RANGES, TimelineQuery},
};
use menagerie_routes as routes;

use crate::i18n::messages;

#[component]
pub(super) fn Controls(name: EnsembleName, query: TimelineQuery) -> impl IntoView {
    let text = &messages().timeline;
    let link = |range: &str, at: &str| {
        routes::timeline(&name, &TimelineQuery { range: range.into(), at: at.into(), before: String::new() }).to_string()
    };
    let selected = if query.range.is_empty() { RANGES[0].0 } else { &query.range };
    let range = |((key, _), label): ((&str, i64), &'static str)| {
        view! { <a class="btn" href=link(key, &query.at) aria-current=(key == selected).then_some("true")>{label}</a> }
    };
    let ranges = RANGES.into_iter().zip(text.ranges).map(range).collect_view();
    let now = (!query.at.is_empty()).then(|| view! { <a class="btn" href=link(&query.range, "")>{text.now}</a> });
    view! {
        <form class="row" method="get" action=link("", "")>
            <nav class="join" aria-label=text.range>{ranges}</nav>
            <input type="hidden" name="range" value=query.range.clone()/>
            <span class="row end">
                <label class="soft" for="at">{text.time}</label>
                <input class="in" type="datetime-local" id="at" name="at" value=query.at.get(.."2026-12-25T03:10".len()).map(str::to_owned)/>
                <button class="btn">{text.submit}</button>
                {now}
            </span>
        </form>
    }
}
