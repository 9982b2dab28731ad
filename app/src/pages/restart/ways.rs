//! The restart methods, each with its limitations or the reason why it would have no effect.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    ensemble::driver::DriverKind,
    plan::{RestartBy, restart::RestartWay},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Icon, IconName},
};

/// The choice of method. Renders nothing if there is only one.
#[component]
pub fn Ways(name: EnsembleName, driver: DriverKind, by: RestartBy, ways: Vec<RestartWay>) -> impl IntoView {
    let w = &words().restart;
    let chosen = named(by, driver).0;
    (ways.len() > 1).then(|| {
        let cards = ways.into_iter().map(|way| view! { <Way way driver chosen=by/> }).collect_view();
        view! {
            <details class="command" open=by != RestartBy::Panel>
                <summary><Icon name=IconName::Right/>{w.by} ": " {chosen}</summary>
                <form class="stack" method="get" action=routes::restart(&name).to_string()>
                    <fieldset>
                        <legend class="vh">{w.by}</legend>
                        <div class="pick">{cards}</div>
                    </fieldset>
                    <p class="hint">{w.by_note}</p>
                    <div class="row">
                        <button class="btn">{words().plan.plan_it}</button>
                    </div>
                </form>
            </details>
        }
    })
}

/// Returns a method's name and limitations.
fn named(by: RestartBy, driver: DriverKind) -> (&'static str, &'static str) {
    let w = &words().restart;
    match by {
        RestartBy::Panel => (w.panel, w.panel_so),
        RestartBy::Owner => ((w.owner)(driver), (w.owner_so)(driver)),
        RestartBy::Annotation => (w.annotation, w.annotation_so),
    }
}

#[component]
fn Way(way: RestartWay, driver: DriverKind, chosen: RestartBy) -> impl IntoView {
    let w = &words().restart;
    let (what, limits) = named(way.by, driver);
    let so = way.why_not.as_ref().map_or_else(|| limits.to_owned(), |why| (w.why_not)(why));
    view! {
        <label>
            <b>
                <input type="radio" name="by" value=way.by.key() disabled=way.why_not.is_some() checked=way.by == chosen/>
                {what}
            </b>
            <span class="soft small">{so}</span>
        </label>
    }
}
