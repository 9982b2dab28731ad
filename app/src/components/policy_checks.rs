//! The checks that policies add to a change. Each names its rule and whom to ask.

use leptos::prelude::*;
use menagerie_model::self_service::policy::{CheckResult, PolicyCheck, PolicyDecision};

use crate::{
    i18n::{messages, punctuation},
    ui::{Mark, Panel, Shape},
};

/// Lists the checks, strictest first. Renders nothing if no policy covers the change.
#[component]
pub fn PolicyChecks(decision: Option<PolicyDecision>) -> impl IntoView {
    let checks = decision.map(|decision| decision.checks).filter(|checks| !checks.is_empty())?;
    Some(view! {
        <Panel id="policy-checks" title=messages().request.policy>
            <ul class="guards policy-checks">{checks.into_iter().map(check_row).collect_view()}</ul>
        </Panel>
    })
}

fn check_row(check: PolicyCheck) -> impl IntoView {
    let text = &messages().policy;
    let shape = match check.result {
        CheckResult::Refuses => Shape::Down,
        CheckResult::NeedsApproval => Shape::Warn,
        CheckResult::Waits => Shape::Wait,
        CheckResult::Passes => Shape::Ok,
    };
    view! {
        <li>
            <span data-s=shape.into_str()>
                <Mark shape />
            </span>
            <p>
                <b>{(text.check)(&check)}</b>
                {punctuation().space}
                <span class="soft">{(text.check_note)(&check).unwrap_or_default()}</span>
            </p>
        </li>
    }
}
