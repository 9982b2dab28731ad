//! A step's evidence: each condition with its latest values, collapsed to one line once the step is done.

use leptos::{either::Either, prelude::*};
use menagerie_model::operation::{Check, StepRecord, StepState};

use crate::{
    i18n::messages,
    ui::{Icon, IconName, Mark, Shape},
};

/// Renders a finished step's values on one line, which expands to the conditions.
pub fn collapsed_evidence(record: &StepRecord) -> impl IntoView + use<> {
    let figures = record.checks.iter().map(|check| check.evidence.as_str()).filter(|text| !text.is_empty()).collect::<Vec<_>>().join(" · ");
    view! {
        <details class="held">
            <summary>
                <Icon name=IconName::Right/>
                <span class="short">{figures}</span>
                <span class="long">{(messages().operation.conditions_met)(record.checks.len() as u64)}</span>
            </summary>
            {evidence(record)}
        </details>
    }
}

/// Renders each condition with its latest values. A running step is waiting for the first unmet one.
pub fn evidence(record: &StepRecord) -> impl IntoView + use<> {
    let awaited_index = record.checks.iter().position(|check| !check.met).filter(|_| record.state == StepState::Running);
    let items: Vec<_> = record.checks.iter().enumerate().map(|(i, check)| check_item(check, awaited_index == Some(i))).collect();
    view! { <ul class="ticks">{items}</ul> }
}

fn check_item(check: &Check, is_awaited: bool) -> impl IntoView + use<> {
    let shape = match (check.met, is_awaited) {
        (true, _) => Shape::Ok,
        (false, true) => Shape::Busy,
        (false, false) => Shape::Wait,
    };
    let condition = (messages().operation.condition)(check.condition);
    let condition = if is_awaited { Either::Left(view! { <b>{condition}</b> }) } else { Either::Right(condition) };
    view! {
        <li>
            <span data-s=shape.key()><Mark shape spin=is_awaited/></span>
            <span>{condition}</span>
            <span class="v mono" title=check.at.format_utc()>{check.evidence.clone()}</span>
        </li>
    }
}
