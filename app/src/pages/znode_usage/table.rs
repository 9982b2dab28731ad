//! The table of branch sizes, with a note on how they were measured.

use leptos::prelude::*;
use menagerie_model::znode::{
    escape_invisible,
    usage::{Branch, Measure},
    usage_page::UsagePage,
};

use super::{branch_url, format_change, format_size};
use crate::i18n::messages;

#[component]
pub fn Branches(page: UsagePage, by: Measure) -> impl IntoView {
    let text = &messages().znode_usage;
    // Phones show only the selected measure.
    let class = |measure| if measure == by { "n" } else { "n other" };
    let row = |branch: &Branch, name: AnyView| {
        let sizes = Measure::ALL.map(|measure| view! { <td class=class(measure)>{format_size(measure, branch)}</td> });
        let (change, grew) = format_change(&page, by, branch).unwrap_or_else(|| ("–".into(), false));
        view! { <tr><th scope="row">{name}</th>{sizes.collect_view()}<td class=if grew { "n grew" } else { "n dim" }>{change}</td></tr> }
    };
    let link = |branch: &Branch| {
        view! { <a class="go mono" href=branch_url(&page.ensemble, branch, by)>{escape_invisible(branch.path.name())}</a> }.into_any()
    };
    let headings = Measure::ALL.map(|measure| view! { <th scope="col" class=class(measure) aria-sort=(measure == by).then_some("descending")>{(text.measure)(measure)}</th> });
    let since = page.earlier.as_ref().map_or_else(|| text.no_baseline.into(), |earlier| (text.since)(&earlier.at.format_utc()));
    let sampled = if page.now.total.is_estimate { (text.sampled)(page.now.read) } else { String::new() };
    view! {
        <p class="dim">{format!("{} {sampled} {since}", text.bytes_note)}</p>
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{text.branches}</caption>
                <thead><tr><th scope="col">{text.name}</th>{headings.collect_view()}<th scope="col" class="n">{text.change}</th></tr></thead>
                <tbody>{row(&page.now.total, text.total.into_any())}{page.now.branches.iter().map(|branch| row(branch, link(branch))).collect_view()}</tbody>
            </table>
        </section>
    }
}
