//! The plan that rebuilds an ensemble without a quorum. No volume is given up until the user
//! chooses so.

use leptos::prelude::*;
use menagerie_model::{
    MyId,
    actions::{ActionKind, intent::Intent, restore::RestoreFact},
    plan::{GuardFact, Plan},
};
use menagerie_routes as routes;
use menagerie_view::actions::restore::RecoverQuery;

use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
};

const ACTION: ActionKind = ActionKind::Recover;

#[component]
pub fn Recover() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<RecoverQuery>();
    let plan = server_fns::page_resource(
        move || (name.get(), query.get()),
        |(name, query)| server_fns::plan_recover(name, query),
    );
    let parts = move |plan: &Plan| {
        let lost =
            if let Intent::Recover { lost } = &plan.intent { lost.clone() } else { Vec::new() };
        let query = RecoverQuery::new(&lost);
        let choices = choices(plan, &lost);
        let plan_form = PlanForm::new(
            plan,
            routes::recover(&plan.ensemble, &query),
            vec![("lost", query.lost)],
        );
        (plan_form, choices)
    };
    view! {
        <PageTitle text=move || {
            format!("{} {}", (messages().plan.action_title)(ACTION), name.get().name)
        } />
        {plan_page(plan, parts)}
    }
}

/// Links to the plan that gives up the unavailable members too, and to the one that gives up none.
fn choices(plan: &Plan, lost: &[MyId]) -> Option<AnyView> {
    let text = &messages().exact_backups;
    let unavailable = plan.guards.iter().filter_map(|guard| match &guard.fact {
        GuardFact::Restore(RestoreFact::MemberUnavailable { myid, pod }) => {
            Some((*myid, pod.as_str()))
        }
        _ => None,
    });
    let (ids, pods): (Vec<MyId>, Vec<&str>) = unavailable.unzip();
    let link = |ids: &[MyId], label: String| {
        view! {
            <a
                class="btn"
                href=routes::recover(&plan.ensemble, &RecoverQuery::new(ids)).to_string()
            >
                {label}
            </a>
        }
    };
    let give_up =
        (!ids.is_empty()).then(|| link(&[lost, &ids].concat(), (text.give_up)(&pods.join(", "))));
    let keep = (!lost.is_empty()).then(|| link(&[], text.keep_volumes.to_owned()));
    (give_up.is_some() || keep.is_some())
        .then(|| erased(view! { <div class="row">{give_up}{keep}</div> }))
}
