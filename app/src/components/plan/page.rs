//! The common parts of all pages that confirm a plan.

use leptos::prelude::*;
use menagerie_model::plan::Plan;
use menagerie_routes::{self as routes, FormError, Href};

use super::{HiddenFields, PlanForm, PlanView};
use crate::{
    adaptations::{PageResource, erased},
    components::provide_submit_input,
    state::use_form_error,
    ui::Loaded,
};

/// The state that a page keeps while its plan is computed again.
#[derive(Clone, Copy)]
pub struct Confirming {
    form_error: Memo<FormError>,
    /// The reason entered so far.
    pub(super) reason: RwSignal<String>,
    /// Computes the plan again without navigating.
    pub(super) replan: Callback<()>,
}

impl Confirming {
    /// Returns the error from the last submission.
    pub fn error(self) -> FormError {
        self.form_error.get_untracked()
    }
}

/// Takes the error and the input of the last submission from the URL, for a page whose data has a
/// plan.
pub fn use_confirming<T: 'static>(page: PageResource<T>) -> Confirming {
    let form_error = use_form_error();
    let reason = RwSignal::new(form_error.read_untracked().reason.clone());
    provide_submit_input();
    Confirming { form_error, reason, replan: Callback::new(move |()| page.refetch()) }
}

/// Shows a plan that needs no form before it. `parts` returns how to confirm it, and a choice of
/// other plans if there is one.
pub fn plan_page(
    plan: PageResource<Plan>,
    parts: impl Fn(&Plan) -> (PlanForm, Option<AnyView>) + Clone + Send + Sync + 'static,
) -> AnyView {
    let confirming = use_confirming(plan);
    let body = move |plan: Plan| {
        let (plan_form, choice) = parts(&plan);
        erased(view! {
            <PlanView plan plan_form confirming>
                {choice}
            </PlanView>
        })
    };
    erased(view! { <Loaded resource=plan now=|plan: &Plan| Some(plan.planned_at) view=body /> })
}

impl PlanForm {
    /// Returns the form for an action on an existing ensemble. Cancelling leads to the ensemble.
    pub fn new(plan: &Plan, replan: Href, hidden: HiddenFields) -> Self {
        Self {
            action: routes::action(&plan.ensemble, plan.intent.action()),
            replan,
            cancel: routes::ensemble(&plan.ensemble),
            confirm_name: plan.name_to_type().map(str::to_owned),
            hidden,
        }
    }
}
