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
    components::{PageTitle, PlanForm, PlanView},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{Loaded, reactive},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct ReplaceQuery {
    member: String,
}

#[component]
pub fn Replace() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<ReplaceQuery>();
    let body = move || match query.get().member.trim().parse::<MyId>() {
        Ok(myid) => Either::Left(view! { <ReplacePlan myid/> }),
        Err(_) => Either::Right(view! { <MemberChoice/> }),
    };
    view! {
        <PageTitle text=move || format!("{} {}", (messages().plan.action_title)(ActionKind::Replace), name.get().name)/>
        {reactive(body)}
    }
}

#[component]
fn ReplacePlan(myid: MyId) -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_replace(name, myid));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let plan_form = PlanForm {
            action: routes::replace(&plan.ensemble, None),
            replan: routes::replace(&plan.ensemble, Some(myid)),
            cancel: routes::ensemble(&plan.ensemble),
            confirm_name: replaced_pod(&plan),
            hidden: vec![("member", myid.to_string())],
        };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}

fn replaced_pod(plan: &Plan) -> Option<String> {
    plan.steps.iter().find_map(|planned| match &planned.step {
        Step::ReplaceMember { lost } => Some(lost.pod.clone()),
        _ => None,
    })
}
