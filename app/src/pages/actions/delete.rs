//! The plan for deleting an ensemble, with or without its data. Nothing changes until the user
//! types the ensemble's name and submits the form.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    actions::intent::Intent,
    error::AppError,
    plan::{Plan, loses_volumes_anyway},
};
use menagerie_routes as routes;
use serde::{Deserialize, Serialize};

use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, PlanForm, plan_page},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::Panel,
};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
struct DeleteQuery {
    /// `delete` also deletes the volumes. Any other value keeps them.
    volumes: String,
    /// Set after a rejected confirmation, whose choice must stay.
    problem: String,
}

impl DeleteQuery {
    /// Returns whether to delete the volumes, or `None` if the user hasn't chosen yet.
    fn choice(&self) -> Option<bool> {
        (!self.volumes.is_empty() || !self.problem.is_empty())
            .then(|| self.volumes == routes::DELETE_VOLUMES)
    }
}

/// Plans the user's choice. Without one, the volumes are kept unless all of them are set to go with
/// the ensemble.
async fn plan_choice(name: EnsembleName, choice: Option<bool>) -> Result<Plan, AppError> {
    let plan = server_fns::plan_delete(name.clone(), choice.unwrap_or_default()).await?;
    if choice.is_none()
        && plan.blocker().is_some()
        && loses_volumes_anyway(
            &plan,
            &server_fns::get_ensemble_summary(name.clone()).await?.status,
        )
    {
        return server_fns::plan_delete(name, true).await;
    }
    Ok(plan)
}

#[component]
pub fn Delete() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<DeleteQuery>();
    let body = move || view! { <DeletePlan choice=query.get().choice() /> };
    view! {
        <PageTitle text=move || format!("{} {}", messages().shell.delete, name.get().name) />
        {reactive(body)}
    }
}

#[component]
fn DeletePlan(choice: Option<bool>) -> impl IntoView {
    let name = use_ensemble_name();
    let plan = server_fns::page_resource(move || name.get(), move |name| plan_choice(name, choice));
    let parts = move |plan: &Plan| {
        let volumes = matches!(plan.intent, Intent::Delete { volumes: true });
        let is_forced = volumes && choice.is_none();
        let volumes_param = if volumes { routes::DELETE_VOLUMES } else { "" };
        let plan_form = PlanForm::new(
            plan,
            routes::delete_choice(&plan.ensemble, volumes),
            vec![("volumes", volumes_param.to_owned())],
        );
        let choice = view! { <VolumeChoice plan=plan.clone() is_forced /> };
        (plan_form, Some(erased(choice)))
    };
    plan_page(plan, parts)
}

/// Links to the two plans: one keeps the volumes, the other deletes them.
#[component]
fn VolumeChoice(plan: Plan, is_forced: bool) -> impl IntoView {
    let text = &messages().delete;
    let volumes = matches!(plan.intent, Intent::Delete { volumes: true });
    let name = plan.ensemble;
    let choice = move |deletes: bool, title: &'static str, detail: &'static str| {
        let href = routes::delete_choice(&name, deletes).to_string();
        view! {
            <a href=href aria-current=(deletes == volumes).then_some("true")>
                <b>{title}</b>
                <span class="soft small">{detail}</span>
            </a>
        }
    };
    view! {
        <Panel id="data" title=text.data note=text.data_note>
            <nav class="body pick" aria-label=text.data>
                {choice(
                    false,
                    text.keep_volumes,
                    if is_forced { text.cannot_keep_hint } else { text.keep_volumes_hint },
                )}
                {choice(true, text.delete_volumes, text.delete_volumes_hint)}
            </nav>
        </Panel>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn choice_survives_links_and_rejected_confirmations() {
        let name = EnsembleName::new("alpha", "orders", "zk");
        let choice = |url: String| {
            routes::parse_query::<DeleteQuery>(url.split_once('?').unwrap_or_default().1).choice()
        };
        assert_eq!(choice(routes::delete(&name, false).to_string()), None);
        for volumes in [false, true] {
            assert_eq!(choice(routes::delete_choice(&name, volumes).to_string()), Some(volumes));
            assert_eq!(
                choice(routes::delete(&name, volumes).with_problem(&AppError::PlanOutdated, "x")),
                Some(volumes)
            );
        }
    }
}
