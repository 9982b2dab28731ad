//! The page that changes the ZooKeeper version: the choice of version, then the plan. Nothing changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::Plan;
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::choice::VersionChoice;
use crate::{
    adaptations::reactive,
    components::{PageTitle, PlanForm, PlanView, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::Loaded,
};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct UpgradeQuery {
    version: String,
}

#[component]
pub fn Upgrade() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<UpgradeQuery>();
    let body = move || match query.get().version.trim() {
        "" => Either::Right(view! { <VersionChoice/> }),
        version => Either::Left(view! { <UpgradePlan version=version.to_owned()/> }),
    };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.upgrade, name.get().name)/>
        {reactive(body)}
    }
}

#[component]
fn UpgradePlan(version: String) -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    provide_submit_input();
    let target = version.clone();
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_upgrade(name, target.clone()));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let plan_form = PlanForm {
            confirm_name: None,
            action: routes::upgrade(&plan.ensemble, ""),
            replan: routes::upgrade(&plan.ensemble, &version),
            cancel: routes::ensemble(&plan.ensemble),
            hidden: vec![("version", version.clone())],
        };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}
