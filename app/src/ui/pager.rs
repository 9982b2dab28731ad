//! Pagination controls below a table.

use leptos::prelude::*;

use crate::i18n::words;

/// Renders a summary of the visible rows, and links to the previous and next page if they exist.
#[component]
pub fn Pager(
    #[prop(into)] shown: String,
    previous: Option<String>,
    next: Option<String>,
    #[prop(optional, into)] middle: Option<ViewFn>,
) -> impl IntoView {
    let w = &words().fleet;
    view! {
        <div class="more">
            <span>{shown}</span>
            {middle.map(|middle| middle.run())}
            <span class="row end">
                {previous.map(|href| view! { <a href=href rel="prev">{w.previous}</a> })}
                {next.map(|href| view! { <a href=href rel="next">{w.next}</a> })}
            </span>
        </div>
    }
}
