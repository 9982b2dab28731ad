//! The page that changes the ZooKeeper version: the choice of version, then the plan. Nothing
//! changes until the user submits the form.

mod choice;

use leptos::{either::Either, prelude::*};
use menagerie_model::plan::Plan;
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use self::choice::VersionChoice;
use crate::{
    adaptations::reactive,
    components::{PageTitle, PlanForm, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
};

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
struct UpgradeQuery {
    version: String,
}

#[component]
pub fn Upgrade() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<UpgradeQuery>();
    let body = move || match query.get().version.trim() {
        "" => Either::Right(view! { <VersionChoice /> }),
        version => Either::Left(view! { <UpgradePlan version=version.to_owned() /> }),
    };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.upgrade, name.get().name) />
        {reactive(body)}
    }
}

#[component]
fn UpgradePlan(version: String) -> impl IntoView {
    let name = use_ensemble_name();
    let target = version.clone();
    let plan = server_fns::page_resource(
        move || name.get(),
        move |name| server_fns::plan_upgrade(name, target.clone()),
    );
    let parts = move |plan: &Plan| {
        let plan_form = PlanForm::new(
            plan,
            routes::upgrade(&plan.ensemble, &version),
            vec![("version", version.clone())],
        );
        (plan_form, None)
    };
    plan_page(plan, parts)
}
