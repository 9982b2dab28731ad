//! A table of the znodes that differ between two trees, with a checkbox for each one that can be copied.

use leptos::prelude::*;
use menagerie_model::znode::{compare::Difference, visible};

use crate::i18n::words;

/// The table. It must be inside a form.
#[component]
pub fn Differences(rows: Vec<Difference>, #[prop(into)] here: String, #[prop(into)] there: String, can_carry: bool) -> impl IntoView {
    let w = &words().znode_compare;
    view! {
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{w.caption}</caption>
                <thead><tr><th scope="col">{w.path}</th><th scope="col" class="n">{here}</th><th scope="col" class="n">{there}</th></tr></thead>
                <tbody>{rows.into_iter().map(|row| differing(row, can_carry)).collect_view()}</tbody>
            </table>
        </section>
    }
}

/// Renders a row. A znode that is missing from the source can't be copied, so it has no checkbox.
fn differing(row: Difference, can_carry: bool) -> impl IntoView {
    let w = &words().znode_compare;
    let size = |bytes: Option<u64>| bytes.map_or_else(|| w.missing.to_owned(), |bytes| (words().znodes.bytes)(bytes));
    let path = if row.below.is_empty() { "/".to_owned() } else { visible(&row.below) };
    let choice = (can_carry && row.here.is_some())
        .then(|| view! { <input type="checkbox" name="on" value=row.below.clone() aria-label=(w.choose)(&path)/>" " });
    view! { <tr><th scope="row" class="mono">{choice}{path}</th><td class="n">{size(row.here)}</td><td class="n">{size(row.there)}</td></tr> }
}
