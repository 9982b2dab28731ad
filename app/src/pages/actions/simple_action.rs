//! The plan page of every action without parameters. Nothing changes until the user submits the
//! form.

use leptos::prelude::*;
use menagerie_model::{actions::ActionKind, plan::Plan};
use menagerie_routes as routes;

use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_path},
};

#[component]
pub fn SimpleActionPlan() -> impl IntoView {
    // Each action has its own route, so the router builds a new page when the action changes.
    let action = use_path().with_untracked(|path| {
        path.trim_end_matches('/').rsplit('/').next().and_then(ActionKind::from_segment)
    });
    action.map(|action| erased(page(action)))
}

fn page(action: ActionKind) -> impl IntoView {
    let name = use_ensemble_name();
    let plan = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::plan_simple_action(name, action),
    );
    let parts = move |plan: &Plan| {
        (PlanForm::new(plan, routes::action(&plan.ensemble, action), Vec::new()), None)
    };
    let title = move || format!("{} {}", (messages().plan.action_title)(action), name.get().name);
    view! {
        <PageTitle text=title />
        {plan_page(plan, parts)}
    }
}
