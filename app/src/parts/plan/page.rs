//! The plan page for actions that need only a reason and, for some, the ensemble's name as confirmation.

use leptos::prelude::*;
use menagerie_model::{EnsembleName, action::ActionKind, error::AppError, plan::Plan};
use menagerie_routes as routes;
use menagerie_routes::Address;

use super::{super::PageTitle, PlanAsk, PlanView};
use crate::{
    i18n::words,
    server_fns,
    state::{use_ensemble_name, use_returned},
    ui::Loaded,
};

/// Renders the page. `url` builds the page's own URL, which the form also posts to. With `confirm_name`, the user must type the ensemble's
/// name.
pub fn plan_page<F>(
    deed: ActionKind,
    here: fn(&EnsembleName) -> Address,
    typed: bool,
    make: impl Fn(EnsembleName) -> F + Send + Sync + 'static,
) -> impl IntoView
where
    F: Future<Output = Result<Plan, AppError>> + Send + 'static,
{
    let name = use_ensemble_name();
    let returned = use_returned();
    let reason = RwSignal::new(returned.read_untracked().reason.clone());
    let plan = server_fns::ask(move || name.get(), make);
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let here = here(&plan.ensemble);
        let typed = typed.then(|| plan.ensemble.name.clone());
        let ask = PlanAsk { action: here.clone(), again: here, back: routes::ensemble(&plan.ensemble), typed, hidden: vec![] };
        view! { <PlanView plan ask returned=returned.get_untracked() reason replan/> }
    };
    let title = move || format!("{} {}", (words().plan.title_of)(deed), name.get().name);
    view! {
        <PageTitle text=title/>
        <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/>
    }
}
