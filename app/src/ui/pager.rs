//! Pagination controls below a table.

use leptos::prelude::*;

use crate::i18n::messages;

/// Renders a summary of the visible rows, and links to the previous and next page if they exist.
#[component]
pub fn Pager(
    #[prop(into)] summary: String,
    previous: Option<String>,
    next: Option<String>,
    #[prop(optional, into)] middle: Option<ViewFn>,
) -> impl IntoView {
    let text = &messages().fleet;
    view! {
        <div class="more">
            <span>{summary}</span>
            {middle.map(|middle| middle.run())}
            <span class="row end">
                {previous
                    .map(|href| {
                        view! {
                            <a href=href rel="prev">
                                {text.previous}
                            </a>
                        }
                    })}
                {next
                    .map(|href| {
                        view! {
                            <a href=href rel="next">
                                {text.next}
                            </a>
                        }
                    })}
            </span>
        </div>
    }
}
