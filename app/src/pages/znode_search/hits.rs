//! The search hits, in tree order.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::{
        escape_invisible,
        search::{FindPage, Hit},
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Ago, Empty, IconName, reactive},
};

#[component]
pub fn Hits(results: RwSignal<FindPage>) -> impl IntoView {
    let text = &messages().znode_search;
    reactive(move || {
        results.with(|page| {
            if page.hits.is_empty() {
                return page
                    .next
                    .is_none()
                    .then(|| view! { <Empty icon=IconName::Search title=text.no_match detail=text.no_match_detail/> })
                    .into_any();
            }
            let rows = page.hits.iter().map(|hit| hit_row(&page.ensemble, hit, page.read_at)).collect_view();
            let [path, excerpt, size, version, changed] = text.columns;
            view! {
                <section class="panel scroll">
                    <table class="tbl">
                        <caption class="vh">{text.caption}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{path}</th>
                                <th scope="col">{excerpt}</th>
                                <th scope="col" class="n">{size}</th>
                                <th scope="col" class="n">{version}</th>
                                <th scope="col" class="n">{changed}</th>
                            </tr>
                        </thead>
                        <tbody>{rows}</tbody>
                    </table>
                </section>
            }
            .into_any()
        })
    })
}

fn hit_row(ensemble: &EnsembleName, hit: &Hit, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().znode_search;
    let href = routes::znode(ensemble, hit.path.as_str()).to_string();
    let excerpt = match hit.excerpt.clone() {
        None => view! { <td class="soft">{text.in_name}</td> }.into_any(),
        Some([before, matched, after]) => view! { <td class="mono soft">{before}<mark>{matched}</mark>{after}</td> }.into_any(),
    };
    view! {
        <tr>
            <th scope="row" class="mono"><a class="go" href=href>{escape_invisible(hit.path.as_str())}</a></th>
            {excerpt}
            <td class="n">{(messages().znodes.bytes)(hit.bytes)}</td>
            <td class="n">{hit.version.to_string()}</td>
            <td class="n soft"><Ago at=hit.changed_at now/></td>
        </tr>
    }
}
