//! The ensemble page: the verdict first, then its evidence. It updates live.

mod about;
mod actions;
mod chain;
mod events;
mod findings;
mod header;
mod last_lines;
mod members;
mod operations;
mod spare_volumes;
mod tabs;
mod verdict;

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, Health, live::News, operation::page::OperationQuery};
use menagerie_routes as routes;

use self::{
    about::About, actions::Actions, chain::Chain, events::Events, findings::Findings, header::Header, last_lines::LastLines,
    members::Members, operations::Operations, spare_volumes::SpareVolumes, tabs::Tabs, verdict::Verdict,
};
use crate::{
    i18n::words,
    parts::{Forbidden, PageTitle},
    server_fns,
    state::{Announcer, follow, remember, use_announcer, use_ensemble_name, use_live},
    ui::{Loaded, Note, Shape},
};

/// The state that this page's components show: the latest update, marked as unknown while the stream is lost.
type Shown = Signal<EnsemblePage>;

#[component]
pub fn Ensemble() -> impl IntoView {
    let name = use_ensemble_name();
    let page = server_fns::ask(move || name.get(), server_fns::get_ensemble);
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
    let (seen, gone) = (RwSignal::new(page), RwSignal::new(false));
    follow(stream, move |news: News<EnsemblePage>| match news {
        News::Page(page) => {
            announce(&seen.read_untracked(), &page, announcer);
            gone.set(false);
            seen.set(*page);
        }
        News::Gone => gone.set(true),
        _ => {}
    });
    let shown = Memo::new(move |_| live.lost().map_or_else(|| seen.get(), |since| seen.get().unknown_since(since)));
    let shown = Signal::from(shown);
    let name = seen.with_untracked(|page| page.status.name.to_string());
    let operations = routes::operations(&OperationQuery { ensemble: name, ..OperationQuery::default() }).to_string();
    let (cluster, forbidden) =
        (seen.with_untracked(|page| page.status.name.cluster.clone()), Memo::new(move |_| seen.with(|page| page.forbidden.clone())));
    view! {
        <div class="view ensemble-page" class:over=move || gone.get()>
            {move || {
                let operations = operations.clone();
                let act = ViewFn::from(move || view! { <a class="btn s" href=operations.clone()>{words().ensemble.operations}</a> });
                gone.get().then(|| view! { <Note shape=Shape::Unknown what=words().shell.gone so="" act/> })
            }}
            {move || view! { <Forbidden cluster=cluster.clone() missing=forbidden.get()/> }}
            <Header shown/>
            <Verdict shown/>
            <Tabs shown/>
            <Findings shown/>
            <LastLines shown/>
            <Members shown/>
            <SpareVolumes shown/>
            <div class="two">
                <div class="stack gap">
                    <Events shown/>
                    <Operations shown/>
                    <Actions shown/>
                </div>
                <div class="stack gap">
                    <Chain shown/>
                    <About shown/>
                </div>
            </div>
        </div>
    }
}

fn announce(before: &EnsemblePage, after: &EnsemblePage, announcer: Announcer) {
    let (w, status) = (words(), &after.status);
    if (before.status.health, before.status.underway) == (status.health, status.underway) {
        return;
    }
    let name = format!("{}/{}", status.name.namespace, status.name.name);
    match status.health {
        Health::NoQuorum if status.underway.is_none() => announcer.alert((w.health.announce_lost)(&name)),
        _ => announcer.say((w.health.announce)(&name, &(w.verdict)(status, after.now).headline)),
    }
}
