//! A cluster in the navigation: whether its API server is reachable, and its number of ensembles.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    Timestamp,
    fleet::{ClusterState, FleetQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    state::{use_clock, use_live},
    ui::{Mark, Shape, reactive},
};

/// The cluster's latest streamed state. It shows as unknown while the stream is lost.
#[component]
pub fn Cluster(cluster: ClusterState) -> impl IntoView {
    let (live, clock) = (use_live(), use_clock());
    let href = routes::fleet(&FleetQuery { cluster: cluster.name.clone(), ..FleetQuery::default() }).to_string();
    reactive(move || {
        let latest = live.viewer().and_then(|viewer| viewer.clusters.into_iter().find(|other| other.name == cluster.name));
        let state = latest.unwrap_or_else(|| cluster.clone());
        let state = ClusterState { unreachable_since: live.lost_since().or(state.unreachable_since), ..state };
        let status = (messages().shell.cluster)(&state, clock.now(state.unreachable_since.unwrap_or(Timestamp::from_ms(0))));
        let (shape, title) = (shape(&state), status.clone());
        view! {
            <a href=href.clone() title=title>
                <span data-s=shape.key()><Mark shape/></span>
                <span>{state.name}<span class="vh">" " {status}</span></span>
                <span class="count">{thousands(state.ensembles.into())}</span>
            </a>
        }
    })
}

fn shape(state: &ClusterState) -> Shape {
    match (state.unreachable_since, state.ready) {
        (None, true) if !state.forbidden.is_empty() => Shape::Warn,
        (None, true) => Shape::Ok,
        _ => Shape::Unknown,
    }
}
