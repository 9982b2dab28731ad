//! The plan review that the action pages share: a summary, the steps with the quorum during each, the writes, the guards and the
//! confirmation form. It also detects changes to the state that the plan is based on.

mod command;
mod confirm;
mod drift;
mod guards;
mod header;
mod page;
mod steps;
mod summary;
mod writes;

use leptos::prelude::*;
use menagerie_model::plan::Plan;
use menagerie_routes::{FormError, Href};

use self::{confirm::Confirm, drift::Drift, guards::Guards, header::Header, steps::PlanSteps, summary::Summary, writes::Writes};
pub use self::{confirm::HiddenFields, page::plan_page, writes::diff_line};
use crate::{state::use_clock, ui::FormErrorNote};

/// The URLs and extra fields of a plan's confirmation form.
#[derive(Clone, Debug)]
pub struct PlanForm {
    /// The URL that the form posts to.
    pub action: Href,
    /// The URL that computes the same plan again.
    pub replan: Href,
    /// The URL that leaves without changing anything.
    pub cancel: Href,
    /// The name that the user must type to confirm, if any: the ensemble's or a pod's.
    pub confirm_name: Option<String>,
    /// Hidden fields to submit along with the plan's own.
    pub hidden: HiddenFields,
}

#[component]
pub fn PlanView(
    plan: Plan,
    plan_form: PlanForm,
    /// The error from the last submission.
    form_error: FormError,
    /// The reason entered so far. It survives replanning.
    reason: RwSignal<String>,
    /// Computes the plan again without navigating.
    replan: Callback<()>,
    /// A choice of alternative plans, shown below the summary.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    use_clock().sync(plan.planned_at);
    let drift = Drift::watch(&plan);
    let is_empty = plan.steps.is_empty();
    let guards = view! { <Guards guards=plan.guards.clone()/> };
    let confirm = view! { <Confirm plan=plan.clone() plan_form=plan_form.clone() reason is_outdated=drift.is_outdated/> };
    let body = if is_empty {
        view! { <div class="stack gap">{guards} {confirm}</div> }.into_any()
    } else {
        view! {
            <div class="cols">
                <div class="stack">
                    <PlanSteps steps=plan.steps.clone()/>
                    <Writes writes=plan.writes.clone() steps=plan.steps.len() as u16/>
                </div>
                <aside class="stack">{guards} {confirm}</aside>
            </div>
        }
        .into_any()
    };
    view! {
        <div class="view plan-page">
            <Header plan=plan.clone() replan_url=plan_form.replan is_outdated=drift.is_outdated replan/>
            <FormErrorNote error=form_error/>
            <Summary plan drift/>
            {children.map(|choice| choice())}
            {body}
        </div>
    }
}
