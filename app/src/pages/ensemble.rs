//! The ensemble page: the verdict first, then its evidence. It updates live.

mod about;
mod actions;
mod chain;
mod crash_log;
mod events;
mod findings;
mod header;
mod members;
mod operations;
mod spare_volumes;
mod tabs;
mod verdict;

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, Health, live::LiveUpdate, operation::page::OperationQuery};
use menagerie_routes as routes;

use self::{
    about::About, actions::Actions, chain::OwnerChain, crash_log::CrashLog, events::Events, findings::Findings, header::Header,
    members::Members, operations::Operations, spare_volumes::SpareVolumes, tabs::Tabs, verdict::Verdict,
};
use crate::{
    components::{Forbidden, PageTitle},
    i18n::messages,
    server_fns,
    state::{Announcer, remember, subscribe, use_announcer, use_ensemble_name, use_live},
    ui::{Loaded, Note, Shape},
};

/// The state that this page's components show: the latest update, marked as unknown while the stream is lost.
type PageState = Signal<EnsemblePage>;

#[component]
pub fn Ensemble() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_ensemble);
    view! {
        <PageTitle text=move || name.with(|n| format!("{}/{}", n.namespace, n.name))/>
        <Loaded resource=page now=|page: &EnsemblePage| Some(page.now) view=|page| view! { <Body page/> }/>
    }
}

#[component]
fn Body(page: EnsemblePage) -> impl IntoView {
    let (live, announcer) = (use_live(), use_announcer());
    let stream = routes::ensemble_events(&page.status.name);
    let name = page.status.name.clone();
    Effect::new(move |_| remember(&name));
    let (latest, is_gone) = (RwSignal::new(page), RwSignal::new(false));
    subscribe(stream, move |update: LiveUpdate<EnsemblePage>| match update {
        LiveUpdate::Page(page) => {
            announce(&latest.read_untracked(), &page, announcer);
            is_gone.set(false);
            latest.set(*page);
        }
        LiveUpdate::Gone => is_gone.set(true),
        _ => {}
    });
    let state = Memo::new(move |_| live.lost_since().map_or_else(|| latest.get(), |since| latest.get().unknown_since(since)));
    let state = Signal::from(state);
    let name = latest.with_untracked(|page| page.status.name.to_string());
    let operations = routes::operations(&OperationQuery { ensemble: name, ..OperationQuery::default() }).to_string();
    let (cluster, forbidden) =
        (latest.with_untracked(|page| page.status.name.cluster.clone()), Memo::new(move |_| latest.with(|page| page.forbidden.clone())));
    view! {
        <div class="view ensemble-page" class:over=move || is_gone.get()>
            {move || {
                let operations = operations.clone();
                let action = ViewFn::from(move || view! { <a class="btn s" href=operations.clone()>{messages().ensemble.operations}</a> });
                is_gone.get().then(|| view! { <Note shape=Shape::Unknown title=messages().shell.gone detail="" action/> })
            }}
            {move || view! { <Forbidden cluster=cluster.clone() missing=forbidden.get()/> }}
            <Header state/>
            <Verdict state/>
            <Tabs state/>
            <Findings state/>
            <CrashLog state/>
            <Members state/>
            <SpareVolumes state/>
            <div class="two">
                <div class="stack gap">
                    <Events state/>
                    <Operations state/>
                    <Actions state/>
                </div>
                <div class="stack gap">
                    <OwnerChain state/>
                    <About state/>
                </div>
            </div>
        </div>
    }
}

fn announce(before: &EnsemblePage, after: &EnsemblePage, announcer: Announcer) {
    let (text, status) = (messages(), &after.status);
    if (before.status.health, before.status.maintenance) == (status.health, status.maintenance) {
        return;
    }
    let name = format!("{}/{}", status.name.namespace, status.name.name);
    match status.health {
        Health::NoQuorum if status.maintenance.is_none() => announcer.alert((text.health.announce_lost)(&name)),
        _ => announcer.announce((text.health.announce)(&name, &(text.verdict)(status, after.now).headline)),
    }
}
