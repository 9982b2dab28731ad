//! Tiles that count ensembles by health. Each one links to the matching filter.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    Health,
    fleet::{FleetQuery, Tally},
};
use menagerie_routes as routes;

use super::shown::Head;
use crate::{
    i18n::words,
    ui::{Badge, Mark, Shape, drawn},
};

#[component]
pub fn Tiles(head: Memo<Head>, query: FleetQuery) -> impl IntoView {
    drawn(move || tiles(&head.get().tally, &query))
}

fn tiles(tally: &Tally, query: &FleetQuery) -> impl IntoView + use<> {
    let w = &words().fleet;
    let plain = FleetQuery { health: String::new(), operation: String::new(), page: String::new(), ..query.clone() };
    let everything = query.health.is_empty() && query.operation.is_empty();
    let healths = Health::ALL.into_iter().map(|health| {
        let href = routes::fleet(&FleetQuery { health: health.key().into(), ..plain.clone() }).to_string();
        let (shape, count) = (Shape::from(health), tally.of(health));
        let current = (query.health == health.key()).then_some("true");
        view! {
            <a class="tile" class:zero=count == 0 data-s=shape.key() href=href aria-current=current>
                <b>{thousands(count.into())}</b>
                <Badge shape word=(words().health.word)(health)/>
            </a>
        }
    });
    let changing = routes::fleet(&FleetQuery { operation: "running".into(), ..plain.clone() }).to_string();
    view! {
        <nav class="tiles" aria-label=w.by_health>
            <a class="tile all" href=routes::fleet(&plain).to_string() aria-current=everything.then_some("true")>
                <b>{thousands(tally.all.into())}</b>
                <span>{w.all}</span>
            </a>
            {healths.collect_view()}
            <a class="tile" class:zero=tally.changing == 0 data-s="busy" href=changing aria-current=(query.operation == "running").then_some("true")>
                <b>{thousands(tally.changing.into())}</b>
                <span class="state" data-s="busy">
                    <Mark shape=Shape::Busy/>
                    {w.changing}
                </span>
            </a>
        </nav>
    }
}
