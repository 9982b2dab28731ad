//! The plan for deleting an ensemble, with or without its data. Nothing changes until the user types the ensemble's name and submits the
//! form.

use leptos::prelude::*;
use menagerie_model::plan::{Intent, Plan};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use crate::{
    i18n::words,
    parts::{PageTitle, PlanAsk, PlanView},
    server_fns,
    state::{use_ensemble_name, use_query, use_returned},
    ui::{Loaded, Panel, drawn},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Wanted {
    /// `delete` also deletes the volumes. Any other value keeps them.
    volumes: String,
}

impl Wanted {
    fn volumes(&self) -> bool {
        self.volumes == routes::VOLUMES_TOO
    }
}

#[component]
pub fn Delete() -> impl IntoView {
    let name = use_ensemble_name();
    let wanted = use_query::<Wanted>();
    let body = move || view! { <Planned volumes=wanted.get().volumes()/> };
    view! {
        <PageTitle text=move || format!("{} {}", words().shell.delete, name.get().name)/>
        {drawn(body)}
    }
}

#[component]
fn Planned(volumes: bool) -> impl IntoView {
    let name = use_ensemble_name();
    let returned = use_returned();
    let reason = RwSignal::new(returned.read_untracked().reason.clone());
    let plan = server_fns::ask(move || name.get(), move |name| server_fns::plan_delete(name, volumes));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let fate = if volumes { routes::VOLUMES_TOO } else { "" };
        let ask = PlanAsk {
            action: routes::delete(&plan.ensemble, false),
            again: routes::delete(&plan.ensemble, volumes),
            back: routes::ensemble(&plan.ensemble),
            hidden: vec![("volumes", fate.to_owned())],
            typed: Some(plan.ensemble.name.clone()),
        };
        let choice = view! { <Fate plan=plan.clone()/> };
        view! { <PlanView plan ask returned=returned.get_untracked() reason replan>{choice}</PlanView> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}

/// Links to the two plans: one keeps the volumes, the other deletes them.
#[component]
fn Fate(plan: Plan) -> impl IntoView {
    let w = &words().delete;
    let volumes = matches!(plan.intent, Intent::Delete { volumes: true });
    let name = plan.ensemble;
    let pick = move |too: bool, what: &'static str, so: &'static str| {
        let href = routes::delete(&name, too).to_string();
        view! {
            <a href=href aria-current=(too == volumes).then_some("true")>
                <b>{what}</b>
                <span class="soft small">{so}</span>
            </a>
        }
    };
    view! {
        <Panel id="data" title=w.data note=w.data_note>
            <nav class="body pick" aria-label=w.data>
                {pick(false, w.keep, w.keep_so)}
                {pick(true, w.too, w.too_so)}
            </nav>
        </Panel>
    }
}
