//! ZooKeeper objects that the fleet doesn't list: leftover volumes and hidden StatefulSets.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    action::create::CreateForm,
    ensemble::driver::DriverKind,
    fleet::{
        object_deed::ObjectDeed,
        objects::{HiddenRow, KeptRow, ObjectsPage},
    },
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::PageTitle,
    server_fns,
    state::follow_panel,
    ui::{Ago, Loaded, Panel},
};

#[component]
pub fn Objects() -> impl IntoView {
    let w = &words().objects;
    let page = server_fns::ask(|| (), |()| server_fns::list_objects());
    follow_panel();
    view! {
        <PageTitle text=w.title/>
        <div class="view objects-page">
            <header class="row"><h1>{w.title}</h1><span class="dim">{w.note}</span></header>
            <Loaded resource=page now=|page: &ObjectsPage| Some(page.now) view=|page| view! { <Body page/> }/>
        </div>
    }
}

#[component]
fn Body(page: ObjectsPage) -> impl IntoView {
    let w = &words().objects;
    let now = page.now;
    let kept: Vec<_> = page.kept.into_iter().map(|row| kept(row, now)).collect();
    let hidden: Vec<_> = page.hidden.into_iter().map(hidden).collect();
    let empty = |is_empty: bool, said: &'static str| is_empty.then(|| view! { <p class="body soft">{said}</p> });
    view! {
        <Panel id="kept" title=w.kept note=w.kept_note>
            {empty(kept.is_empty(), w.no_kept)}
            <ul class="others">{kept}</ul>
        </Panel>
        <Panel id="hidden" title=w.hidden note=w.hidden_note>
            {empty(hidden.is_empty(), w.no_hidden)}
            <ul class="others">{hidden}</ul>
        </Panel>
    }
}

fn kept(row: KeptRow, now: Timestamp) -> impl IntoView {
    let w = &words().objects;
    let KeptRow { kept, can_reuse, can_remove } = row;
    let form = CreateForm {
        driver: if kept.by_operator { DriverKind::Pravega.key().into() } else { DriverKind::StatefulSet.key().into() },
        cluster: kept.ensemble.cluster.clone(),
        namespace: kept.ensemble.namespace.clone(),
        name: kept.ensemble.name.clone(),
        members: kept.members().map(|members| members.to_string()).unwrap_or_default(),
        storage: kept.volumes.first().and_then(|volume| volume.size.clone()).unwrap_or_else(|| CreateForm::default().storage),
        kept: "yes".into(),
        ..CreateForm::default()
    };
    let reuse = can_reuse.then(|| view! { <a class="btn s" href=routes::create(&form).to_string()>{w.reuse}</a> });
    let remove = routes::object(&kept.ensemble, ObjectDeed::Remove).to_string();
    let remove = can_remove.then(|| view! { <a class="btn s" href=remove>{(w.word)(ObjectDeed::Remove)}</a> });
    let made = kept.made.map(|at| view! { <span class="soft">{w.made} " " <Ago at now/></span> });
    view! {
        <li>
            <div><strong>{kept.ensemble.to_string()}</strong> <p class="soft">{(w.volumes_are)(&kept)} " " {made}</p></div>
            <div class="row">{reuse}{remove}</div>
        </li>
    }
}

fn hidden(row: HiddenRow) -> impl IntoView {
    let w = &words().objects;
    let show = routes::object(&row.name, ObjectDeed::Show).to_string();
    let show = row.can_show.then(|| view! { <a class="btn s" href=show>{(w.word)(ObjectDeed::Show)}</a> });
    view! {
        <li>
            <div>
                <strong>{row.name.to_string()}</strong>
                <p class="soft">{(w.because)(row.is_labelled)} " " <span class="mono">{row.image}</span></p>
            </div>
            <div class="row">{show}</div>
        </li>
    }
}
