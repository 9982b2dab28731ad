//! A plan's header: its title, its age, and a link that plans again.

use leptos::prelude::*;
use menagerie_model::plan::Plan;
use menagerie_routes::Href;

use crate::{i18n::messages, ui::Ago};

#[component]
pub fn Header(plan: Plan, replan_url: Href, is_outdated: Signal<bool>, replan: Callback<()>) -> impl IntoView {
    let text = &messages().plan;
    let (prefix, suffix) = (text.title)(&plan);
    let name = plan.ensemble;
    let on_replan = move |ev: leptos::ev::MouseEvent| {
        ev.prevent_default();
        replan.run(());
    };
    view! {
        <header class="row">
            <h1>{prefix} " " <span class="dim">{name.namespace} "/"</span>{name.name} " " {suffix}</h1>
            <span class="tag">{name.cluster}</span>
            <span class="row end">
                <span class="dim">{text.planned} " " <Ago at=plan.planned_at now=plan.planned_at/></span>
                <a class="btn s" class:primary=is_outdated href=replan_url.to_string() on:click=on_replan>{text.refresh}</a>
            </span>
        </header>
    }
}
