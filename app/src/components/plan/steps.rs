//! The steps of a plan with the quorum during each.

use leptos::prelude::*;
use menagerie_model::plan::PlannedStep;

use crate::{components::QuorumBarView, i18n::messages, ui::Panel};

#[component]
pub fn PlanSteps(steps: Vec<PlannedStep>) -> impl IntoView {
    let text = &messages().plan;
    let rows = steps.into_iter().map(step_row).collect_view();
    view! {
        <Panel id="steps" title=text.steps note=text.steps_note>
            <ol class="steps">{rows}</ol>
        </Panel>
    }
}

fn step_row(planned: PlannedStep) -> impl IntoView {
    let text = &messages().plan;
    let margin = (text.survives)(&planned.during);
    // Without voters, there is no bar to render.
    let bar = (!planned.during.voters.is_empty()).then(|| view! { <QuorumBarView bar=planned.during.clone()/> });
    view! {
        <li>
            <span class="mk"></span>
            <span class="what">{(text.step)(&planned.step)}</span>
            <span class="sv">
                <span class="t">{(messages().time.duration)(u64::from(planned.estimate_s) * 1000)}</span>
                {bar}
                <b>{margin}</b>
            </span>
            <p class="sub">{(text.step_note)(&planned.step)}</p>
        </li>
    }
}
