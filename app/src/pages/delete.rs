//! The plan for deleting an ensemble, with or without its data. Nothing changes until the user types the ensemble's name and submits the
//! form.

use leptos::prelude::*;
use menagerie_model::plan::{Intent, Plan};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use crate::{
    components::{PageTitle, PlanForm, PlanView, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{Loaded, Panel, reactive},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct DeleteQuery {
    /// `delete` also deletes the volumes. Any other value keeps them.
    volumes: String,
}

impl DeleteQuery {
    fn deletes_volumes(&self) -> bool {
        self.volumes == routes::DELETE_VOLUMES
    }
}

#[component]
pub fn Delete() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<DeleteQuery>();
    let body = move || view! { <DeletePlan volumes=query.get().deletes_volumes()/> };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.delete, name.get().name)/>
        {reactive(body)}
    }
}

#[component]
fn DeletePlan(volumes: bool) -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    provide_submit_input();
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_delete(name, volumes));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let volumes_param = if volumes { routes::DELETE_VOLUMES } else { "" };
        let plan_form = PlanForm {
            action: routes::delete(&plan.ensemble, false),
            replan: routes::delete(&plan.ensemble, volumes),
            cancel: routes::ensemble(&plan.ensemble),
            hidden: vec![("volumes", volumes_param.to_owned())],
            confirm_name: Some(plan.ensemble.name.clone()),
        };
        let choice = view! { <VolumeChoice plan=plan.clone()/> };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan>{choice}</PlanView> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}

/// Links to the two plans: one keeps the volumes, the other deletes them.
#[component]
fn VolumeChoice(plan: Plan) -> impl IntoView {
    let text = &messages().delete;
    let volumes = matches!(plan.intent, Intent::Delete { volumes: true });
    let name = plan.ensemble;
    let choice = move |deletes: bool, title: &'static str, detail: &'static str| {
        let href = routes::delete(&name, deletes).to_string();
        view! {
            <a href=href aria-current=(deletes == volumes).then_some("true")>
                <b>{title}</b>
                <span class="soft small">{detail}</span>
            </a>
        }
    };
    view! {
        <Panel id="data" title=text.data note=text.data_note>
            <nav class="body pick" aria-label=text.data>
                {choice(false, text.keep_volumes, text.keep_volumes_hint)}
                {choice(true, text.delete_volumes, text.delete_volumes_hint)}
            </nav>
        </Panel>
    }
}
