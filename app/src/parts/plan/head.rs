//! A plan's header: its title, its age, and a link that plans again.

use leptos::prelude::*;
use menagerie_model::plan::Plan;
use menagerie_routes::Address;

use crate::{i18n::words, ui::Ago};

#[component]
pub fn Head(plan: Plan, again: Address, changed: Signal<bool>, replan: Callback<()>) -> impl IntoView {
    let w = &words().plan;
    let (before, after) = (w.title)(&plan);
    let name = plan.ensemble;
    let in_place = move |ev: leptos::ev::MouseEvent| {
        ev.prevent_default();
        replan.run(());
    };
    view! {
        <header class="row">
            <h1>{before} " " <span class="dim">{name.namespace} "/"</span>{name.name} " " {after}</h1>
            <span class="tag">{name.cluster}</span>
            <span class="row end">
                <span class="dim">{w.planned} " " <Ago at=plan.planned_at now=plan.planned_at/></span>
                <a class="btn s" class:primary=changed href=again.to_string() on:click=in_place>{w.again}</a>
            </span>
        </header>
    }
}
