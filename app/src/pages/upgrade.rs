//! The page that changes the ZooKeeper version: the choice of version, then the plan. Nothing changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::Plan;
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::choice::VersionChoice;
use crate::{
    i18n::words,
    parts::{PageTitle, PlanAsk, PlanView},
    server_fns,
    state::{use_ensemble_name, use_query, use_returned},
    ui::{Loaded, drawn},
};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct Wanted {
    version: String,
}

#[component]
pub fn Upgrade() -> impl IntoView {
    let name = use_ensemble_name();
    let wanted = use_query::<Wanted>();
    let body = move || match wanted.get().version.trim() {
        "" => Either::Right(view! { <VersionChoice/> }),
        version => Either::Left(view! { <Planned version=version.to_owned()/> }),
    };
    view! {
        <PageTitle text=move || format!("{} {}", words().shell.upgrade, name.get().name)/>
        {drawn(body)}
    }
}

#[component]
fn Planned(version: String) -> impl IntoView {
    let name = use_ensemble_name();
    let returned = use_returned();
    let reason = RwSignal::new(returned.read_untracked().reason.clone());
    let wanted = version.clone();
    let plan = server_fns::ask(move || name.get(), move |name| server_fns::plan_upgrade(name, wanted.clone()));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let ask = PlanAsk {
            typed: None,
            action: routes::upgrade(&plan.ensemble, ""),
            again: routes::upgrade(&plan.ensemble, &version),
            back: routes::ensemble(&plan.ensemble),
            hidden: vec![("version", version.clone())],
        };
        view! { <PlanView plan ask returned=returned.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}
