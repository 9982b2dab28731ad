//! The verdict at the top of the overview.

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, ensemble::page::Blocker, plan::GuardFact};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    components::{MemberCards, VerdictPanel},
    i18n::messages,
    ui::{Icon, IconName, Shape, reactive},
};

/// The verdict: the ensemble's state, what it means for the quorum, what is safe to do next, and every member.
#[component]
pub fn Verdict(state: PageState) -> impl IntoView {
    reactive(move || {
        state.with(|page| {
            let verdict = (messages().verdict)(&page.status, page.now);
            let headline = verdict.headline.clone();
            let shape = Shape::for_health(page.status.health, page.status.maintenance);
            let bar = Some(page.status.quorum_bar.clone());
            let members = page.status.members.clone();
            let now = page.now;
            let snapshot = page.clone();
            let explanation = move || view! { <Explanation page=snapshot.clone()/> };
            let footer = move || view! { <MemberCards members=members.clone() now/> };
            view! { <VerdictPanel shape headline bar explanation footer/> }
        })
    })
}

#[component]
fn Explanation(page: EnsemblePage) -> impl IntoView {
    let text = &messages().health;
    let verdict = (messages().verdict)(&page.status, page.now);
    let advice = (!verdict.advice.is_empty()).then(|| view! { <strong>{text.advice}</strong> " " {verdict.advice} " " });
    let avoid = (!verdict.avoid.is_empty()).then(|| view! { <strong>{text.avoid}</strong> " " {verdict.avoid} });
    let blocked = page.blockers().into_iter().map(|(blocker, actions)| match blocker {
        Blocker::Unsupported => (messages().ensemble.unsupported)(&actions),
        Blocker::NotGranted => (messages().ensemble.not_granted)(&actions),
        Blocker::Blocked(fact) => (messages().ensemble.blocked)(&actions, &(messages().plan.guard)(&fact)),
    });
    let blocked: Vec<String> = blocked.collect();
    let not_granted = page.abilities.iter().find_map(|ability| match ability.blocked_by {
        Some(GuardFact::NotGranted { verb }) => Some(verb),
        _ => None,
    });
    let explain_link = not_granted.map(|verb| {
        let href = routes::explain_access(verb, &page.status.name.to_string()).to_string();
        view! { " " <a href=href>{messages().access.permissions.open}</a> }
    });
    let blocked = (!blocked.is_empty())
        .then(|| view! { <p class="blk" id="blocked"><Icon name=IconName::Lock/><span>{blocked.join(" ")}{explain_link}</span></p> });
    view! {
        <p>{verdict.detail}</p>
        <p class="next">{advice} {avoid}</p>
        {blocked}
    }
}
