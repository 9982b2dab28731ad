//! The plan for a restart, with a choice of method. Nothing changes until the user submits the form.

mod methods;

use leptos::prelude::*;
use menagerie_model::{action::forms::RestartPage, plan::RestartBy};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::methods::MethodChoice;
use crate::{
    components::{PageTitle, PlanForm, PlanView},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::{Loaded, reactive},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct RestartQuery {
    /// The restart method. If it is empty, Menagerie restarts the members itself.
    by: String,
}

#[component]
pub fn Restart() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<RestartQuery>();
    let body = move || view! { <RestartPlan by=RestartBy::from_key(&query.get().by).unwrap_or_default()/> };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.restart, name.get().name)/>
        {reactive(body)}
    }
}

#[component]
fn RestartPlan(by: RestartBy) -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    let page = server_fns::page_resource(move || name.get(), move |name| server_fns::get_restart(name, by));
    let replan = Callback::new(move |()| page.refetch());
    let body = move |RestartPage { driver, plan, methods }: RestartPage| {
        let plan_form = PlanForm {
            action: routes::restart(&plan.ensemble),
            replan: routes::restart_by(&plan.ensemble, by),
            cancel: routes::ensemble(&plan.ensemble),
            confirm_name: None,
            hidden: vec![("by", by.key().to_owned())],
        };
        let choice = view! { <MethodChoice name=plan.ensemble.clone() driver by methods/> };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan>{choice}</PlanView> }
    };
    view! { <Loaded resource=page now=|page: &RestartPage| Some(page.plan.planned_at) view=body/> }
}
