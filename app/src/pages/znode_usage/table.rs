//! The table of branch sizes, with a note on how they were measured.

use leptos::prelude::*;
use menagerie_model::znode::{
    usage::{Branch, Measure},
    usage_page::UsagePage,
    visible,
};

use super::{change, size, way_into};
use crate::i18n::words;

#[component]
pub fn Branches(page: UsagePage, by: Measure) -> impl IntoView {
    let w = &words().znode_usage;
    // Phones show only the selected measure.
    let class = |measure| if measure == by { "n" } else { "n other" };
    let row = |branch: &Branch, name: AnyView| {
        let sizes = Measure::ALL.map(|measure| view! { <td class=class(measure)>{size(measure, branch)}</td> });
        let (change, grew) = change(&page, by, branch).unwrap_or_else(|| ("–".into(), false));
        view! { <tr><th scope="row">{name}</th>{sizes.collect_view()}<td class=if grew { "n grew" } else { "n dim" }>{change}</td></tr> }
    };
    let link = |branch: &Branch| {
        view! { <a class="go mono" href=way_into(&page.ensemble, branch, by)>{visible(branch.path.name())}</a> }.into_any()
    };
    let heads = Measure::ALL.map(|measure| view! { <th scope="col" class=class(measure) aria-sort=(measure == by).then_some("descending")>{(w.measure)(measure)}</th> });
    let since = page.earlier.as_ref().map_or_else(|| w.no_earlier.into(), |earlier| (w.since)(&earlier.at.exact()));
    let sampled = if page.now.total.is_estimate { (w.sampled)(page.now.read) } else { String::new() };
    view! {
        <p class="dim">{format!("{} {sampled} {since}", w.bytes_are)}</p>
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{w.branches}</caption>
                <thead><tr><th scope="col">{w.name}</th>{heads.collect_view()}<th scope="col" class="n">{w.change}</th></tr></thead>
                <tbody>{row(&page.now.total, w.total.into_any())}{page.now.branches.iter().map(|branch| row(branch, link(branch))).collect_view()}</tbody>
            </table>
        </section>
    }
}
