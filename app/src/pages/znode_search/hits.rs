//! The search hits, in tree order.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Timestamp,
    znode::{
        search::{FindPage, Hit},
        visible,
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Ago, Empty, IconName, drawn},
};

#[component]
pub fn Hits(found: RwSignal<FindPage>) -> impl IntoView {
    let w = &words().znode_search;
    drawn(move || {
        found.with(|page| {
            if page.hits.is_empty() {
                return page.next.is_none().then(|| view! { <Empty icon=IconName::Search title=w.nothing why=w.nothing_why/> }).into_any();
            }
            let rows = page.hits.iter().map(|hit| row(&page.ensemble, hit, page.read_at)).collect_view();
            let [path, within, size, version, changed] = w.columns;
            view! {
                <section class="panel scroll">
                    <table class="tbl">
                        <caption class="vh">{w.caption}</caption>
                        <thead>
                            <tr>
                                <th scope="col">{path}</th>
                                <th scope="col">{within}</th>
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

fn row(ensemble: &EnsembleName, hit: &Hit, now: Timestamp) -> impl IntoView + use<> {
    let w = &words().znode_search;
    let href = routes::znode(ensemble, hit.path.as_str()).to_string();
    let within = match hit.excerpt.clone() {
        None => view! { <td class="soft">{w.in_name}</td> }.into_any(),
        Some([before, text, after]) => view! { <td class="mono soft">{before}<mark>{text}</mark>{after}</td> }.into_any(),
    };
    view! {
        <tr>
            <th scope="row" class="mono"><a class="go" href=href>{visible(hit.path.as_str())}</a></th>
            {within}
            <td class="n">{(words().znodes.bytes)(hit.bytes)}</td>
            <td class="n">{hit.version.to_string()}</td>
            <td class="n soft"><Ago at=hit.changed_at now/></td>
        </tr>
    }
}
