//! The plan page of every action without parameters. Nothing changes until the user submits the form.

use leptos::prelude::*;
use menagerie_model::{
    actions::{ActionKind, SimpleAction},
    plan::Plan,
};
use menagerie_routes as routes;

use crate::{
    adaptations::erased,
    components::{PageTitle, PlanForm, PlanView, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_path},
    ui::Loaded,
};

#[component]
pub fn SimpleActionPlan() -> impl IntoView {
    // Each action has its own route, so the router builds a new page when the action changes.
    let action = use_path().with_untracked(|path| path.trim_end_matches('/').rsplit('/').next().and_then(ActionKind::from_segment));
    action.and_then(|action| action.descriptor().simple).map(|action| erased(plan_page(action)))
}

fn plan_page(simple: SimpleAction) -> impl IntoView {
    let action = simple.kind();
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    provide_submit_input();
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_simple_action(name, action));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let url = routes::action(&plan.ensemble, action);
        let confirm_name = simple.needs_typed_name.then(|| plan.ensemble.name.clone());
        let plan_form =
            PlanForm { action: url.clone(), replan: url, cancel: routes::ensemble(&plan.ensemble), confirm_name, hidden: vec![] };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan/> }
    };
    let title = move || format!("{} {}", (messages().plan.action_title)(action), name.get().name);
    view! {
        <PageTitle text=title/>
        <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/>
    }
}
