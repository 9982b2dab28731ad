//! The page that scales an ensemble: the choice of size, then the plan. Nothing changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::Plan;
use menagerie_routes as routes;
use menagerie_view::actions::{input::ScaleForm, pages::parse_observers};

use self::choice::SizeChoice;
use crate::{
    adaptations::reactive,
    components::{PageTitle, PlanForm, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
};

#[component]
pub fn Scale() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<ScaleForm>();
    let body = move || {
        let ScaleForm { to: input, observers } = query.get();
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
    let plan = server_fns::page_resource(move || name.get(), move |name| server_fns::plan_scale(name, to, observers));
    let parts = move |plan: &Plan| {
        let observers = observers.map(|count| count.to_string()).unwrap_or_default();
        let plan_form = PlanForm::new(
            plan,
            routes::scale_with_observers(&plan.ensemble, &to.to_string(), &observers),
            vec![("to", to.to_string()), ("observers", observers)],
        );
        (plan_form, None)
    };
    plan_page(plan, parts)
}
