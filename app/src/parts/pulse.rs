//! An ensemble's live health badge and quorum bar, for the header of its subpages.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, EnsemblePage,
    live::{News, ZnodeNews},
    znode::ZnodeQuery,
};
use menagerie_routes as routes;

use super::QuorumStrip;
use crate::{
    i18n::words,
    server_fns,
    state::{follow, use_live},
    ui::{Badge, Shape, awaited},
};

/// The znode that a page shows, and the latest update about it.
#[derive(Clone, Copy)]
pub struct Watched {
    pub query: Memo<ZnodeQuery>,
    /// Fires when the page's data is reloaded, so that changes are tracked from then on.
    pub reread: Trigger,
    pub news: RwSignal<Option<ZnodeNews>>,
}

/// The badge and bar. Renders nothing if the ensemble can't be loaded, because the page itself reports that.
#[component]
pub fn EnsemblePulse(name: EnsembleName, #[prop(optional)] znode: Option<Watched>) -> impl IntoView {
    let page = server_fns::ask(move || name.clone(), server_fns::get_ensemble);
    awaited(move || async move { page.await.ok().map(|page| view! { <Beating page znode/> }).into_any() })
}

#[component]
fn Beating(page: EnsemblePage, znode: Option<Watched>) -> impl IntoView {
    let live = use_live();
    let seen = RwSignal::new(page.status);
    let name = seen.read_untracked().name.clone();
    match znode {
        None => follow(routes::ensemble_events(&name), move |news: News<EnsemblePage>| {
            if let News::Page(page) = news {
                seen.set(page.status);
            }
        }),
        // A page has only one stream, so the znode's stream also carries the ensemble's status.
        Some(Watched { query, reread, news: heard }) => {
            Effect::new(move |_| {
                reread.track();
                heard.set(None);
                follow(routes::znode_events(&name, &query.get()), move |news: News<ZnodeNews>| {
                    if let News::Page(news) = news {
                        seen.set(news.status.clone());
                        heard.set(Some(*news));
                    }
                });
            });
        }
    }
    let shown = Memo::new(move |_| {
        let status = live.lost().map_or_else(|| seen.get(), |since| seen.get().unknown_since(since));
        (status.health, status.underway, status.strip)
    });
    move || {
        let (health, underway, strip) = shown.get();
        view! {
            <span class="row pulse">
                <Badge shape=Shape::of(health, underway) word=words().health.of(health, underway)/>
                <QuorumStrip strip/>
            </span>
        }
    }
}
