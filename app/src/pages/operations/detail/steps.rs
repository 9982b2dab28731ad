//! The operation's steps. Finished steps show their evidence, the running step the conditions that
//! it waits for, and pending steps what they will do.

use leptos::{
    either::{Either, EitherOf3, EitherOf4},
    prelude::*,
};
use menagerie_model::{
    Timestamp,
    operations::{Check, StepRecord, StepState},
    plan::Step,
};
use menagerie_view::operations::OperationPage;

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::{messages, punctuation},
    ui::{Elapsed, Icon, IconName, Mark, Panel, Shape},
};

#[component]
pub fn Steps(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    let note = move || {
        reactive(move || {
            state.with(|page| (text.steps_done)(page.operation.row.done, page.operation.row.steps))
        })
    };
    let rows = reactive(move || state.with(rows));
    view! {
        <Panel id="steps" title=text.steps end=move || view! { <span class="dim">{note()}</span> }>
            <ol class="steps">{rows}</ol>
        </Panel>
    }
}

fn rows(page: &OperationPage) -> Vec<impl IntoView + use<>> {
    let estimate =
        |i: usize| page.operation.plan.steps.get(i).map_or(0, |planned| planned.estimate_s);
    page.operation
        .steps
        .iter()
        .enumerate()
        .map(|(i, record)| row(record, estimate(i), page.now))
        .collect()
}

fn row(record: &StepRecord, estimate_s: u16, now: Timestamp) -> impl IntoView + use<> {
    let tone = match record.state {
        StepState::Done => Some("ok"),
        StepState::Running => Some("busy"),
        StepState::Failed => Some("down"),
        StepState::Waiting | StepState::Skipped => None,
    };
    let is_data = matches!(record.step, Step::Data(_));
    let detail = match (record.state, record.current_count()) {
        (_, Some(count)) => EitherOf3::A((messages().operation.count)(count)),
        (state, None) if is_data || state == StepState::Waiting => EitherOf3::A(step_note(record)),
        (StepState::Done, None) if record.checks.iter().all(|check| check.met) => {
            EitherOf3::B(collapsed_evidence(record))
        }
        _ => EitherOf3::C(evidence(record)),
    };
    view! {
        <li data-s=tone>
            <span class="mk">{state_icon(record.state)}</span>
            <span class="what">
                {(messages().plan.step)(&record.step)}
                <span class="vh">
                    {punctuation().comma} {(messages().operation.step_state)(record)}
                </span>
            </span>
            <span class="t">{duration(record, estimate_s, now)}</span>
            <div class="sub">{detail}</div>
        </li>
    }
}

/// Says what a step will do, or is doing.
fn step_note(record: &StepRecord) -> String {
    match record.state {
        StepState::Waiting | StepState::Running => (messages().plan.step_note)(&record.step),
        StepState::Done | StepState::Failed | StepState::Skipped => String::new(),
    }
}

fn state_icon(state: StepState) -> impl IntoView {
    match state {
        StepState::Done => EitherOf4::A(view! { <Icon name=IconName::Check /> }),
        StepState::Running => EitherOf4::B(view! { <Icon name=IconName::Ops spin=true /> }),
        StepState::Failed => EitherOf4::C(view! { <Icon name=IconName::Cross /> }),
        StepState::Waiting | StepState::Skipped => EitherOf4::D(()),
    }
}

fn duration(record: &StepRecord, estimate_s: u16, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().time;
    let is_data = matches!(record.step, Step::Data(_));
    // A step of a data operation has an estimate only if an earlier run was measured.
    let measured = (is_data && estimate_s > 0).then(|| (text.about)(u64::from(estimate_s) * 1000));
    match (record.state, record.started_at, record.ended_at) {
        (StepState::Skipped, _, _) => EitherOf3::A(messages().operation.skipped.to_owned()),
        (_, Some(from), Some(to)) => {
            EitherOf3::A((text.duration)((to.ms() - from.ms()).max(0) as u64))
        }
        // Its time stands still during a pause.
        (StepState::Waiting, ..) if is_data => EitherOf3::A(measured.unwrap_or_default()),
        (_, Some(from), None) => {
            let expected = measured.map(|measured| format!(" / {measured}"));
            EitherOf3::B(view! { <Elapsed from now /> {expected} })
        }
        _ => EitherOf3::C((text.about)(u64::from(estimate_s) * 1000)),
    }
}

/// Renders a finished step's result as a sentence, which expands to the conditions.
fn collapsed_evidence(record: &StepRecord) -> impl IntoView + use<> {
    let took_ms = record
        .started_at
        .zip(record.ended_at)
        .map_or(0, |(from, to)| (to.ms() - from.ms()).max(0) as u64);
    let result =
        (messages().operation.step_result)(&record.step, &(messages().time.duration)(took_ms));
    view! {
        <details class="held">
            <summary>
                <Icon name=IconName::Right />
                <span>{result}</span>
            </summary>
            {evidence(record)}
        </details>
    }
}

/// Renders each condition with its latest values. A running step is waiting for the first unmet
/// one.
fn evidence(record: &StepRecord) -> impl IntoView + use<> {
    let awaited_index = if record.state == StepState::Running {
        record.checks.iter().position(|check| !check.met)
    } else {
        None
    };
    let items: Vec<_> = record
        .checks
        .iter()
        .enumerate()
        .map(|(i, check)| check_item(check, awaited_index == Some(i)))
        .collect();
    view! { <ul class="ticks">{items}</ul> }
}

fn check_item(check: &Check, is_awaited: bool) -> impl IntoView + use<> {
    let shape = match (check.met, is_awaited) {
        (true, _) => Shape::Ok,
        (false, true) => Shape::Busy,
        (false, false) => Shape::Wait,
    };
    let condition = (messages().operation.condition)(check.condition);
    let condition = if is_awaited {
        Either::Left(view! { <b>{condition}</b> })
    } else {
        Either::Right(condition)
    };
    view! {
        <li>
            <span data-s=shape.into_str()>
                <Mark shape spin=is_awaited />
            </span>
            <span>{condition}</span>
            <span class="v mono" title=check.at.format_utc()>
                {check.evidence.clone()}
            </span>
        </li>
    }
}
