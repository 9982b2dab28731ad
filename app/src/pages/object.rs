//! The confirmation page for removing leftover volumes, hiding a workload that isn't ZooKeeper, or showing a hidden one.

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use menagerie_model::fleet::{
    object_deed::ObjectDeed,
    objects::{ObjectPlan, ObjectQuery},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::{PageTitle, ReasonField},
    server_fns,
    state::use_returned,
    ui::{Loaded, Panel, ReturnedProblem, drawn},
};

#[component]
pub fn Object() -> impl IntoView {
    let params = use_params_map();
    let part = move |key: &str| params.with(|params| params.get(key).unwrap_or_default());
    let query =
        Memo::new(move |_| ObjectQuery { cluster: part("cluster"), namespace: part("namespace"), name: part("name"), deed: part("deed") });
    let plan = server_fns::ask(move || query.get(), server_fns::plan_object);
    let returned = use_returned();
    view! {
        <PageTitle text=move || query.with(title)/>
        <div class="view">
            <header class="row"><h1>{move || query.with(title)}</h1></header>
            {drawn(move || view! { <ReturnedProblem returned=returned.get()/> })}
            <Loaded resource=plan now=|_: &ObjectPlan| None view=|plan| view! { <Planned plan/> }/>
        </div>
    }
}

fn title(query: &ObjectQuery) -> String {
    let deed = ObjectDeed::from_key(&query.deed);
    deed.map_or_else(|| words().shell.not_found.to_owned(), |deed| (words().objects.title_of)(deed, &query.name))
}

#[component]
fn Planned(plan: ObjectPlan) -> impl IntoView {
    let w = &words().objects;
    let objects = plan.objects.iter().map(|object| view! { <li class="mono">{object.clone()}</li> }).collect_view();
    let removes = plan.deed == ObjectDeed::Remove;
    let typed = removes.then(|| {
        view! {
            <div class="field">
                <label for="typed">{(w.typed)(&plan.ensemble.name)}</label>
                <input class="in mono" id="typed" name="typed" required="" autocomplete="off" spellcheck="false"/>
            </div>
        }
    });
    let class = if removes { "btn danger" } else { "btn primary" };
    view! {
        <Panel id="writes" title=w.changes note=plan.ensemble.to_string()>
            <p class="body">{(w.means)(plan.deed)}</p>
            <ul class="body">{objects}</ul>
            <form class="body stack tight" method="post" action=routes::object(&plan.ensemble, plan.deed).to_string()>
                <ReasonField/>
                {typed}
                <div class="row">
                    <button class=class>{(w.word)(plan.deed)}</button>
                    <a class="btn plain" data-key="Escape" href=routes::objects().to_string()>{words().plan.cancel}</a>
                </div>
            </form>
        </Panel>
    }
}
