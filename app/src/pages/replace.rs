//! The page that replaces a lost member: the choice of member, then the plan. Its data will be deleted, so nothing changes until the user
//! types its pod's name and submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    MyId,
    action::ActionKind,
    plan::{Plan, Step},
};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::choice::MemberChoice;
use crate::{
    i18n::words,
    parts::{PageTitle, PlanAsk, PlanView},
    server_fns,
    state::{use_ensemble_name, use_query, use_returned},
    ui::{Loaded, drawn},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct Wanted {
    member: String,
}

#[component]
pub fn Replace() -> impl IntoView {
    let name = use_ensemble_name();
    let wanted = use_query::<Wanted>();
    let body = move || match wanted.get().member.trim().parse::<MyId>() {
        Ok(myid) => Either::Left(view! { <Planned myid/> }),
        Err(_) => Either::Right(view! { <MemberChoice/> }),
    };
    view! {
        <PageTitle text=move || format!("{} {}", (words().plan.title_of)(ActionKind::Replace), name.get().name)/>
        {drawn(body)}
    }
}

#[component]
fn Planned(myid: MyId) -> impl IntoView {
    let name = use_ensemble_name();
    let returned = use_returned();
    let reason = RwSignal::new(returned.read_untracked().reason.clone());
    let plan = server_fns::ask(move || name.get(), move |name| server_fns::plan_replace(name, myid));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let ask = PlanAsk {
            action: routes::replace(&plan.ensemble, None),
            again: routes::replace(&plan.ensemble, Some(myid)),
            back: routes::ensemble(&plan.ensemble),
            typed: pod(&plan),
            hidden: vec![("member", myid.to_string())],
        };
        view! { <PlanView plan ask returned=returned.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}

fn pod(plan: &Plan) -> Option<String> {
    plan.steps.iter().find_map(|planned| match &planned.step {
        Step::ReplaceMember { lost } => Some(lost.pod.clone()),
        _ => None,
    })
}
