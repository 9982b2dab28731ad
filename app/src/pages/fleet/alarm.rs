//! Ensembles whose health has worsened since the page loaded. The bar overlays the page, so the content doesn't shift.

use leptos::prelude::*;
use menagerie_routes as routes;

use super::state::PageState;
use crate::{
    i18n::messages,
    ui::{Age, Badge, Shape, reactive},
};

/// Ensembles beyond this number are only counted.
const MAX_LISTED: usize = 3;

/// The bar. Renders nothing until an ensemble's health worsens.
#[component]
pub fn Alarm(state: PageState, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().fleet;
    let (worsened, summary) = (state.worsened, state.summary);
    let loaded_at = summary.with_untracked(|summary| summary.now);
    reactive(move || {
        let rows = worsened.get();
        let others = rows.len().saturating_sub(MAX_LISTED);
        (!rows.is_empty()).then(|| {
            let lines = rows.iter().rev().take(MAX_LISTED).map(|row| {
                view! {
                    <li class="row">
                        <Badge shape=Shape::for_health(row.health, row.maintenance) label=messages().health.status_label(row.health, row.maintenance)/>
                        <a href=routes::ensemble(&row.name).to_string()>{row.name.namespace.clone()} "/" {row.name.name.clone()}</a>
                        <span class="dim"><Age at=row.since now=loaded_at/></span>
                    </li>
                }
            });
            view! {
                <section class="alarm float" aria-label=text.new_problems>
                    <ul class="plain">{lines.collect_view()}</ul>
                    {(others > 0).then(|| view! { <span class="soft">{(text.more_problems)(others as u64)}</span> })}
                    <span class="row end">
                        <button type="button" class="btn s" on:click=move |_| refetch.run(())>{text.re_sort}</button>
                        <button type="button" class="btn plain s" on:click=move |_| worsened.set(Vec::new())>{messages().shell.close}</button>
                    </span>
                </section>
            }
        })
    })
}
