//! The plan page for actions that need only a reason and, for some, the ensemble's name as confirmation.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, action::ActionKind, error::AppError, plan::Plan};
use menagerie_routes as routes;
use menagerie_routes::Href;

use super::{super::PageTitle, PlanForm, PlanView};
use crate::{
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error},
    ui::Loaded,
};

/// Renders the page. `url` builds the page's own URL, which the form also posts to. With `confirm_name`, the user must type the ensemble's
/// name.
pub fn plan_page<F>(
    action: ActionKind,
    url: fn(&EnsembleName) -> Href,
    confirm_name: bool,
    fetch_plan: impl Fn(EnsembleName) -> F + Send + Sync + 'static,
) -> impl IntoView
where
    F: Future<Output = Result<Plan, AppError>> + Send + 'static,
{
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    let plan = server_fns::page_resource(move || name.get(), fetch_plan);
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let url = url(&plan.ensemble);
        let confirm_name = confirm_name.then(|| plan.ensemble.name.clone());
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
