//! The plan review that the action pages share: a summary, the steps with the quorum during each, the writes, the guards and the
//! confirmation form. It also detects changes to the state that the plan is based on.

mod command;
mod confirm;
mod ground;
mod guards;
mod head;
mod page;
mod steps;
mod summary;
mod writes;

use leptos::prelude::*;
use menagerie_model::plan::Plan;
use menagerie_routes::{Address, Returned};

use self::{confirm::Confirm, ground::Ground, guards::Guards, head::Head, steps::PlanSteps, summary::Summary, writes::Writes};
pub use self::{confirm::Hidden, page::plan_page, writes::diff_line};
use crate::{state::use_clock, ui::ReturnedProblem};

/// The URLs and extra fields of a plan's confirmation form.
#[derive(Clone, Debug)]
pub struct PlanAsk {
    /// The URL that the form posts to.
    pub action: Address,
    /// The URL that computes the same plan again.
    pub again: Address,
    /// The URL that leaves without changing anything.
    pub back: Address,
    /// The name that the user must type to confirm, if any: the ensemble's or a pod's.
    pub typed: Option<String>,
    /// Hidden fields to submit along with the plan's own.
    pub hidden: Hidden,
}

#[component]
pub fn PlanView(
    plan: Plan,
    ask: PlanAsk,
    /// The error from the last submission.
    returned: Returned,
    /// The reason entered so far. It survives replanning.
    reason: RwSignal<String>,
    /// Computes the plan again without navigating.
    replan: Callback<()>,
    /// A choice of alternative plans, shown below the summary.
    #[prop(optional)]
    children: Option<Children>,
) -> impl IntoView {
    use_clock().align(plan.planned_at);
    let ground = Ground::under(&plan);
    let empty = plan.steps.is_empty();
    let guards = view! { <Guards guards=plan.guards.clone()/> };
    let confirm = view! { <Confirm plan=plan.clone() ask=ask.clone() reason changed=ground.changed/> };
    let body = if empty {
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
            <Head plan=plan.clone() again=ask.again changed=ground.changed replan/>
            <ReturnedProblem returned/>
            <Summary plan ground/>
            {children.map(|choice| choice())}
            {body}
        </div>
    }
}
