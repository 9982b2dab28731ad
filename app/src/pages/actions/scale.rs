//! The page that scales an ensemble: the choice of size, then the plan. Nothing changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::{actions::size::needs_typed_name, plan::Plan};
use menagerie_routes as routes;
use menagerie_view::actions::pages::parse_observers;
use serde::{Deserialize, Serialize};

use self::choice::SizeChoice;
use crate::{
    adaptations::reactive,
    components::{PageTitle, PlanForm, PlanView, provide_submit_input},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_query},
    ui::Loaded,
};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct ScaleQuery {
    to: String,
    /// Empty to keep their number.
    observers: String,
}

#[component]
pub fn Scale() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<ScaleQuery>();
    let body = move || {
        let ScaleQuery { to: input, observers } = query.get();
        match (input.trim().parse::<u16>(), parse_observers(&observers)) {
            (Ok(to), Ok(observers)) => Either::Left(view! { <ScalePlan to observers/> }),
            _ => Either::Right(view! { <SizeChoice input/> }),
        }
    };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.scale, name.get().name)/>
        {reactive(body)}
    }
}

#[component]
fn ScalePlan(to: u16, observers: Option<u16>) -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    provide_submit_input();
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_scale(name, to, observers));
    let replan = Callback::new(move |()| plan.refetch());
    let body = move |plan: Plan| {
        let observers = observers.map(|count| count.to_string()).unwrap_or_default();
        let plan_form = PlanForm {
            action: routes::scale(&plan.ensemble, ""),
            replan: routes::scale_with_observers(&plan.ensemble, &to.to_string(), &observers),
            cancel: routes::ensemble(&plan.ensemble),
            confirm_name: needs_typed_name(&plan.now, to).then(|| plan.ensemble.name.clone()),
            hidden: vec![("to", to.to_string()), ("observers", observers)],
        };
        view! { <PlanView plan plan_form form_error=form_error.get_untracked() reason replan/> }
    };
    view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body/> }
}
