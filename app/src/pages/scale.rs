//! The page that scales an ensemble: the choice of size, then the plan. Nothing changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::{Plan, scale::needs_typed_name};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::choice::SizeChoice;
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
    to: String,
}

#[component]
pub fn Scale() -> impl IntoView {
    let name = use_ensemble_name();
    let wanted = use_query::<Wanted>();
    let body = move || {
        let typed = wanted.get().to;
        match typed.trim().parse::<u16>() {
            Ok(to) => Either::Left(view! { <Planned to/> }),
            Err(_) => Either::Right(view! { <SizeChoice typed/> }),
        }
    };
    view! {
        <PageTitle text=move || format!("{} {}", words().shell.scale, name.get().name)/>
        {drawn(body)}
    }
}

#[component]
fn Planned(to: u16) -> impl IntoView {
    let name = use_ensemble_name();
    let returned = use_returned();
    let reason = RwSignal::new(returned.read_untracked().reason.clone());
    let plan = server_fns::ask(move || name.get(), move |name| server_fns::plan_scale(name, to));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let ask = PlanAsk {
            action: routes::scale(&plan.ensemble, ""),
            again: routes::scale(&plan.ensemble, &to.to_string()),
            back: routes::ensemble(&plan.ensemble),
            typed: needs_typed_name(&plan.now, to).then(|| plan.ensemble.name.clone()),
            hidden: vec![("to", to.to_string())],
        };
        view! { <PlanView plan ask returned=returned.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}
