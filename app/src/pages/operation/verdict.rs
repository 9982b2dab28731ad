//! The operation's verdict: what it is waiting for or where it stopped, the effect on the quorum, and the members' current state.

use leptos::prelude::*;
use menagerie_model::{
    ensemble::{finding::Finding, operator_problem::OperatorProblem},
    operation::{OperationState, page::OperationPage},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::{MemberCards, VerdictPanel},
    i18n::messages,
    ui::{Shape, reactive},
};

#[component]
pub fn Verdict(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    reactive(move || {
        state.with(|page| {
            let operation = &page.operation;
            let (done, steps) = (operation.row.done.to_string(), operation.row.steps.to_string());
            let meaning = (text.detail)(operation, page.now);
            let quorum = page.status.as_ref().map(|status| (text.quorum_text)(status, operation.row.state.is_open()));
            let stall_note = operator_problem(page).map(text.operator_idle);
            let bar = page.status.as_ref().map(|status| status.quorum_bar.clone());
            let (members, now) = (page.status.as_ref().map(|status| status.members.clone()), page.now);
            let remedy =
                page.recovery.map(|action| (routes::repair(&operation.row.ensemble).to_string(), (messages().plan.action_title)(action)));
            let explanation = move || {
                let quorum = quorum.clone().map(|quorum| view! { <p class="next"><strong>{text.quorum}</strong> " " {quorum}</p> });
                let stall_note = stall_note.clone().map(|stall_note| view! { <p class="next">{stall_note}</p> });
                let remedy = remedy.clone().map(|(href, label)| view! { <p class="next"><a class="btn primary" href=href>{label}</a></p> });
                view! { <p>{meaning.clone()}</p>{stall_note}{quorum}{remedy} }
            };
            let footer = move || {
                let member_list = members.clone().map(|members| view! { <MemberCards members now/> });
                view! { <progress max=steps.clone() value=done.clone() aria-label=text.progress></progress>{member_list} }
            };
            let spin = operation.row.state == OperationState::Running;
            view! { <VerdictPanel shape=Shape::from(operation.row.state) spin headline=(text.headline)(operation) bar explanation footer/> }
        })
    })
}

/// Returns the operator problem that keeps a running operation waiting, if there is one.
fn operator_problem(page: &OperationPage) -> Option<&OperatorProblem> {
    let findings = page.status.as_ref().filter(|_| page.operation.row.state == OperationState::Running)?.findings.iter();
    findings
        .filter_map(|finding| match finding {
            Finding::Owner { problem, .. } => problem.stalled_object().map(|_| problem),
            _ => None,
        })
        .next()
}
