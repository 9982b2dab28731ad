//! Ensembles whose health has worsened since the page loaded. The bar overlays the page, so the content doesn't shift.

use leptos::prelude::*;
use menagerie_routes as routes;

use super::shown::Shown;
use crate::{
    i18n::words,
    ui::{Age, Badge, Shape, drawn},
};

/// Ensembles beyond this number are only counted.
const NAMED: usize = 3;

/// The bar. Renders nothing until an ensemble's health worsens.
#[component]
pub fn Alarm(shown: Shown, again: Callback<()>) -> impl IntoView {
    let w = &words().fleet;
    let (broken, head) = (shown.broken, shown.head);
    let made = head.with_untracked(|head| head.now);
    drawn(move || {
        let rows = broken.get();
        let others = rows.len().saturating_sub(NAMED);
        (!rows.is_empty()).then(|| {
            let lines = rows.iter().rev().take(NAMED).map(|row| {
                view! {
                    <li class="row">
                        <Badge shape=Shape::of(row.health, row.underway) word=words().health.of(row.health, row.underway)/>
                        <a href=routes::ensemble(&row.name).to_string()>{row.name.namespace.clone()} "/" {row.name.name.clone()}</a>
                        <span class="dim"><Age at=row.since now=made/></span>
                    </li>
                }
            });
            view! {
                <section class="alarm float" aria-label=w.broke>
                    <ul class="plain">{lines.collect_view()}</ul>
                    {(others > 0).then(|| view! { <span class="soft">{(w.broke_too)(others as u64)}</span> })}
                    <span class="row end">
                        <button type="button" class="btn s" on:click=move |_| again.run(())>{w.sort_again}</button>
                        <button type="button" class="btn plain s" on:click=move |_| broken.set(Vec::new())>{words().shell.close}</button>
                    </span>
                </section>
            }
        })
    })
}
