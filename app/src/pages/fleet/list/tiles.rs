//! Tiles that count ensembles by health. Each one links to the matching filter.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{Health, IntoEnumIterator};
use menagerie_routes as routes;
use menagerie_view::fleet::{FleetQuery, Tally};

use super::state::Summary;
use crate::{
    adaptations::reactive,
    i18n::messages,
    ui::{Badge, Mark, Shape},
};

#[component]
pub fn Tiles(summary: Memo<Summary>, query: FleetQuery) -> impl IntoView {
    reactive(move || tiles(&summary.get().tally, &query))
}

fn tiles(tally: &Tally, query: &FleetQuery) -> impl IntoView + use<> {
    let text = &messages().fleet;
    let unfiltered = FleetQuery {
        health: String::new(),
        operation: String::new(),
        page: String::new(),
        ..query.clone()
    };
    let is_unfiltered = query.health.is_empty() && query.operation.is_empty();
    let healths = Health::iter().map(|health| {
        let href =
            routes::fleet(&FleetQuery { health: health.into_str().into(), ..unfiltered.clone() })
                .to_string();
        let shape = Shape::from(health);
        let count = tally.count(health);
        let current = (query.health == health.into_str()).then_some("true");
        view! {
            <a
                class="tile"
                class:zero=count == 0
                data-s=shape.into_str()
                href=href
                aria-current=current
            >
                <b>{thousands(count.into())}</b>
                <Badge shape label=(messages().health.label)(health) />
            </a>
        }
    });
    let changing = routes::fleet(&FleetQuery { operation: "running".into(), ..unfiltered.clone() })
        .to_string();
    view! {
        <nav class="tiles" aria-label=text.by_health>
            <a
                class="tile all"
                href=routes::fleet(&unfiltered).to_string()
                aria-current=is_unfiltered.then_some("true")
            >
                <b>{thousands(tally.all.into())}</b>
                <span>{text.all}</span>
            </a>
            {healths.collect_view()}
            <a
                class="tile"
                class:zero=tally.changing == 0
                data-s="busy"
                href=changing
                aria-current=(query.operation == "running").then_some("true")
            >
                <b>{thousands(tally.changing.into())}</b>
                <span class="state" data-s="busy">
                    <Mark shape=Shape::Busy />
                    {text.changing}
                </span>
            </a>
        </nav>
    }
}
