//! A team's use of one resource against its ceiling.

use leptos::prelude::*;
use menagerie_i18n::self_service::team::amount;
use menagerie_model::self_service::capacity::Resource;
use menagerie_view::self_service::team::Team;

use crate::{
    i18n::messages,
    ui::{Badge, Shape},
};

/// Renders the figures, with a bar if there is a ceiling.
pub fn gauge(team: &Team, resource: Resource) -> AnyView {
    let text = &messages().team;
    let used = team.usage.used.get(resource);
    let reserved = team.usage.reserved.get(resource);
    let limit = team.ceilings.get(resource);
    let ceiling = match limit {
        Some(limit) => (text.of_ceiling)(&amount(resource, limit)),
        None => text.no_ceiling.to_owned(),
    };
    let bar = limit.map(|limit| {
        let percent = (u128::from(used) * 100)
            .checked_div(limit.into())
            .map_or(100, |percent| percent.min(100));
        view! {
            <meter
                max="100"
                high="80"
                optimum="0"
                value=percent.to_string()
                aria-label=(text.resource)(resource)
            ></meter>
        }
    });
    let over = limit
        .is_some_and(|limit| used > limit)
        .then(|| view! { <Badge shape=Shape::Warn label=text.over_ceiling /> });
    let reserved = (reserved > 0).then(|| {
        let label = (text.reserved_amount)(&amount(resource, reserved));
        view! { <span class="dim small">{label}</span> }
    });
    view! {
        <div class="use">
            <span>
                <b>{amount(resource, used)}</b>
                " "
                <span class="dim">{ceiling}</span>
            </span>
            {bar}
            {over}
            {reserved}
        </div>
    }
    .into_any()
}
