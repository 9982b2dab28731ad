//! The page that scales an ensemble: the choice of size, then the plan. Nothing changes until the
//! user submits the form.

mod choice;

use leptos::{either::EitherOf3, prelude::*};
use menagerie_model::{EnsembleName, plan::Plan};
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
            (Ok(to), Ok(observers)) => EitherOf3::A(view! { <ScalePlan to observers /> }),
            (_, Ok(Some(observers))) if input.is_empty() => {
                EitherOf3::B(view! { <ObserverPlan observers /> })
            }
            _ => EitherOf3::C(view! { <SizeChoice input /> }),
        }
    };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.scale, name.get().name) />
        {reactive(body)}
    }
}

/// The plan that changes only the observers. The voters are counted now, because others may have
/// scaled since the form was opened.
#[component]
fn ObserverPlan(observers: u16) -> impl IntoView {
    let name = use_ensemble_name();
    let plan = server_fns::page_resource(
        move || name.get(),
        move |name: EnsembleName| async move {
            let voters = server_fns::get_ensemble_summary(name.clone()).await?.status.quorum.voters;
            server_fns::plan_scale(name, voters, Some(observers)).await
        },
    );
    plan_page(plan, move |plan: &Plan| {
        (scale_form(plan, plan.intent.target_voters().unwrap_or_default(), Some(observers)), None)
    })
}

#[component]
fn ScalePlan(to: u16, observers: Option<u16>) -> impl IntoView {
    let name = use_ensemble_name();
    let plan = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::plan_scale(name, to, observers),
    );
    plan_page(plan, move |plan: &Plan| (scale_form(plan, to, observers), None))
}

fn scale_form(plan: &Plan, to: u16, observers: Option<u16>) -> PlanForm {
    let observers = observers.map(|count| count.to_string()).unwrap_or_default();
    let url = routes::scale_with_observers(&plan.ensemble, &to.to_string(), &observers);
    PlanForm::new(plan, url, vec![("to", to.to_string()), ("observers", observers)])
}
