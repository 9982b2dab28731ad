//! An ensemble's live health badge and quorum bar, for the header of its subpages.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, EnsemblePage,
    live::{LiveUpdate, ZnodeUpdate},
    znode::ZnodeQuery,
};
use menagerie_routes as routes;

use super::QuorumBarView;
use crate::{
    i18n::messages,
    server_fns,
    state::{subscribe, use_live},
    ui::{Badge, Shape, suspended},
};

/// The znode that a page shows, and the latest update about it.
#[derive(Clone, Copy)]
pub struct WatchedZnode {
    pub query: Memo<ZnodeQuery>,
    /// Fires when the page's data is reloaded, so that changes are tracked from then on.
    pub reloaded: Trigger,
    pub latest: RwSignal<Option<ZnodeUpdate>>,
}

/// The badge and bar. Renders nothing if the ensemble can't be loaded, because the page itself reports that.
#[component]
pub fn LiveHealth(name: EnsembleName, #[prop(optional)] znode: Option<WatchedZnode>) -> impl IntoView {
    let page = server_fns::page_resource(move || name.clone(), server_fns::get_ensemble);
    suspended(move || async move { page.await.ok().map(|page| view! { <Body page znode/> }).into_any() })
}

#[component]
fn Body(page: EnsemblePage, znode: Option<WatchedZnode>) -> impl IntoView {
    let live = use_live();
    let last_status = RwSignal::new(page.status);
    let name = last_status.read_untracked().name.clone();
    match znode {
        None => subscribe(routes::ensemble_events(&name), move |update: LiveUpdate<EnsemblePage>| {
            if let LiveUpdate::Page(page) = update {
                last_status.set(page.status);
            }
        }),
        // A page has only one stream, so the znode's stream also carries the ensemble's status.
        Some(WatchedZnode { query, reloaded, latest }) => {
            Effect::new(move |_| {
                reloaded.track();
                latest.set(None);
                subscribe(routes::znode_events(&name, &query.get()), move |update: LiveUpdate<ZnodeUpdate>| {
                    if let LiveUpdate::Page(update) = update {
                        last_status.set(update.status.clone());
                        latest.set(Some(*update));
                    }
                });
            });
        }
    }
    let current = Memo::new(move |_| {
        let status = live.lost_since().map_or_else(|| last_status.get(), |since| last_status.get().unknown_since(since));
        (status.health, status.maintenance, status.quorum_bar)
    });
    move || {
        let (health, maintenance, bar) = current.get();
        view! {
            <span class="row pulse">
                <Badge shape=Shape::for_health(health, maintenance) label=messages().health.status_label(health, maintenance)/>
                <QuorumBarView bar/>
            </span>
        }
    }
}
