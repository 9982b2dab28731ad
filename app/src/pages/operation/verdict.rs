//! The operation's verdict: what it is waiting for or where it stopped, the effect on the quorum, and the members' current state.

use leptos::prelude::*;
use menagerie_model::{
    ensemble::{finding::Finding, owner_trouble::OwnerTrouble},
    operation::{OperationState, page::OperationPage},
};
use menagerie_routes as routes;

use super::Shown;
use crate::{
    i18n::words,
    parts::{Stalls, VerdictPanel},
    ui::{Shape, drawn},
};

#[component]
pub fn Verdict(shown: Shown) -> impl IntoView {
    let w = &words().operation;
    drawn(move || {
        shown.with(|page| {
            let operation = &page.operation;
            let (done, steps) = (operation.row.done.to_string(), operation.row.steps.to_string());
            let meaning = (w.meaning)(operation, page.now);
            let quorum = page.status.as_ref().map(|status| (w.quorum_is)(status, operation.row.state.open()));
            let idle = idle(page).map(w.idle);
            let strip = page.status.as_ref().map(|status| status.strip.clone());
            let (members, now) = (page.status.as_ref().map(|status| status.members.clone()), page.now);
            let way_out = page.way_out.map(|action| (routes::repair(&operation.row.ensemble).to_string(), (words().plan.title_of)(action)));
            let say = move || {
                let quorum = quorum.clone().map(|quorum| view! { <p class="next"><strong>{w.quorum}</strong> " " {quorum}</p> });
                let idle = idle.clone().map(|idle| view! { <p class="next">{idle}</p> });
                let way_out = way_out.clone().map(|(href, said)| view! { <p class="next"><a class="btn primary" href=href>{said}</a></p> });
                view! { <p>{meaning.clone()}</p>{idle}{quorum}{way_out} }
            };
            let below = move || {
                let stalls = members.clone().map(|members| view! { <Stalls members now/> });
                view! { <progress max=steps.clone() value=done.clone() aria-label=w.progress></progress>{stalls} }
            };
            let spin = operation.row.state == OperationState::Running;
            view! { <VerdictPanel shape=Shape::from(operation.row.state) spin headline=(w.headline)(operation) strip say below/> }
        })
    })
}

/// Returns the operator problem that keeps a running operation waiting, if there is one.
fn idle(page: &OperationPage) -> Option<&OwnerTrouble> {
    let findings = page.status.as_ref().filter(|_| page.operation.row.state == OperationState::Running)?.findings.iter();
    findings
        .filter_map(|finding| match finding {
            Finding::Owner { trouble, .. } => trouble.waits_in_vain().map(|_| trouble),
            _ => None,
        })
        .next()
}
