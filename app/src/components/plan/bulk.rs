//! The plan of a bulk change. Each ensemble shows the checks that need attention; its steps and
//! writes start collapsed.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    plan::{GuardOutcome, Plan},
    requests::bulk::{BulkPlan, ItemPlan},
};
use menagerie_routes as routes;

use super::{describe_plan, guard_row, step_row, write_diff};
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Badge, Icon, IconName, Panel, Shape},
};

#[component]
pub fn BulkPlanView(plan: BulkPlan) -> impl IntoView {
    let text = &messages().bulk;
    let canary = plan.plans().next().map(|plan| plan.ensemble.clone());
    let items = plan
        .items
        .into_iter()
        .map(|(name, item)| item_row(canary.as_ref() == Some(&name), name, item))
        .collect_view();
    view! {
        <Panel id="bulk-plan" title=text.ensembles note=text.in_order>
            <ol class="bulk-items">{items}</ol>
        </Panel>
    }
}

fn item_row(is_canary: bool, name: EnsembleName, item: ItemPlan) -> impl IntoView {
    let text = &messages().bulk;
    let (shape, label, body) = match item {
        ItemPlan::Planned(plan) => {
            (Shape::from(plan.verdict), (text.verdict)(plan.verdict), erased(item_plan(*plan)))
        }
        ItemPlan::Unchanged => {
            (Shape::Stopped, text.left_out, erased(view! { <p class="soft">{text.unchanged}</p> }))
        }
        ItemPlan::Unavailable(cause) => (
            Shape::Down,
            text.unavailable,
            erased(view! { <p>{(messages().request.cause)(&cause)}</p> }),
        ),
    };
    view! {
        <li>
            <div class="row">
                <a href=routes::ensemble(&name).to_string()>{name.to_string()}</a>
                {is_canary.then(|| view! { <span class="tag">{text.canary}</span> })}
                <span class="end">
                    <Badge shape label />
                </span>
            </div>
            {body}
        </li>
    }
}

fn item_plan(plan: Plan) -> impl IntoView {
    let text = &messages().bulk;
    let description = describe_plan(&plan);
    let count = plan.steps.len() as u16;
    let (passed, others): (Vec<_>, Vec<_>) =
        plan.guards.into_iter().partition(|guard| guard.outcome == GuardOutcome::Passes);
    let others = (!others.is_empty()).then(
        || view! { <ul class="guards">{others.into_iter().map(guard_row).collect_view()}</ul> },
    );
    let writes = plan.writes.into_iter().map(|write| write_diff(write, count)).collect_view();
    view! {
        {others}
        <details class="submit-option">
            <summary>
                <Icon name=IconName::Right />
                {text.full_plan}
            </summary>
            <p class="soft">{description}</p>
            <ul class="guards">{passed.into_iter().map(guard_row).collect_view()}</ul>
            <ol class="steps">
                {plan.steps.iter().map(|step| step_row(step, true)).collect_view()}
            </ol>
            <div class="diff" role="group" aria-label=messages().plan.writes tabindex="0">
                {writes}
            </div>
        </details>
    }
}
