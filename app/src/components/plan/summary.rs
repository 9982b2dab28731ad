//! A plan's summary: its verdict, the impact on clients, and the quorum before and after. If the
//! plan becomes outdated, a notice takes the verdict's place, so the content below doesn't shift.

use leptos::prelude::*;
use menagerie_model::{
    QuorumBar,
    plan::{GuardOutcome, Plan, PlanVerdict},
};

use super::Drift;
use crate::{
    components::QuorumBarView,
    i18n::messages,
    ui::{Mark, Shape},
};

impl From<PlanVerdict> for Shape {
    fn from(verdict: PlanVerdict) -> Self {
        match verdict {
            PlanVerdict::Allowed => Shape::Ok,
            PlanVerdict::Warned => Shape::Warn,
            PlanVerdict::Blocked => Shape::Down,
        }
    }
}

#[component]
pub fn Summary(plan: Plan, drift: Drift) -> impl IntoView {
    let text = &messages().plan;
    let is_outdated = drift.is_outdated;
    let is_new = plan.now.voters.is_empty();
    let verdict_shape = Shape::from(plan.verdict);
    // There is no quorum to show after a deletion.
    let hides_after = plan.steps.is_empty() || plan.after.voters.is_empty();
    let before = plan.now.clone();
    let after = plan.after.clone();
    let current = Memo::new(move |_| {
        drift.latest.with(|current| match current.as_ref() {
            Some(status) => status.quorum_bar.clone(),
            None => before.clone(),
        })
    });
    let shape = move || if is_outdated.get() { Shape::Warn } else { verdict_shape };
    let headline = move || {
        let (title, detail) = if is_outdated.get() {
            (text.changed.to_owned(), describe_drift(drift))
        } else {
            ((text.verdict)(&plan), describe_plan(&plan))
        };
        view! {
            <h2 id="sum">
                <Mark shape=shape() />
                {title}
            </h2>
            <p class="soft">{detail}</p>
        }
    };
    view! {
        <section
            class="panel sum"
            data-s=move || shape().into_str()
            aria-labelledby="sum"
            aria-live="polite"
        >
            <div>{headline}</div>
            <dl class="ba">
                {(!is_new).then(|| view! { {move || labelled_bar(text.now, current.get())} })}
                {(!hides_after).then(|| labelled_bar(text.after, after))}
            </dl>
        </section>
    }
}

pub fn describe_plan(plan: &Plan) -> String {
    let text = &messages().plan;
    let has_failed_check = plan.own_guards().any(|guard| guard.outcome == GuardOutcome::Blocks);
    match (plan.verdict, plan.steps.is_empty()) {
        (PlanVerdict::Blocked, _) if !has_failed_check => text.blocked_by_policy.to_owned(),
        (PlanVerdict::Blocked, true) => text.blocked_empty.to_owned(),
        (PlanVerdict::Blocked, false) => text.blocked_note.to_owned(),
        _ => (text.detail)(plan),
    }
}

/// Describes the ensemble's current state for an outdated plan.
fn describe_drift(drift: Drift) -> String {
    let headline = drift.latest.with(|current| {
        current.as_ref().map(|status| (messages().verdict)(status, status.changed_at).headline)
    });
    (messages().plan.changed_note)(headline.as_deref())
}

fn labelled_bar(name: &'static str, bar: QuorumBar) -> impl IntoView {
    let margin = (messages().plan.survives)(&bar);
    view! {
        <div>
            <dt>{name}</dt>
            <dd>
                <QuorumBarView bar medium=true />
                <span>{margin}</span>
            </dd>
        </div>
    }
}
