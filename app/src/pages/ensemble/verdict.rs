//! The verdict: the ensemble's state, what it means for the quorum, what is safe to do next, and every member.

use leptos::prelude::*;
use menagerie_model::{EnsemblePage, ensemble::page::Obstacle, plan::GuardFact};
use menagerie_routes as routes;

use super::Shown;
use crate::{
    i18n::words,
    parts::{Stalls, VerdictPanel},
    ui::{Icon, IconName, Shape, drawn},
};

#[component]
pub fn Verdict(shown: Shown) -> impl IntoView {
    drawn(move || {
        shown.with(|page| {
            let said = (words().verdict)(&page.status, page.now);
            let (headline, shape, strip) =
                (said.headline.clone(), Shape::of(page.status.health, page.status.underway), Some(page.status.strip.clone()));
            let (members, now) = (page.status.members.clone(), page.now);
            let sentences = page.clone();
            let say = move || view! { <Sentences page=sentences.clone()/> };
            let below = move || view! { <Stalls members=members.clone() now/> };
            view! { <VerdictPanel shape headline strip say below/> }
        })
    })
}

#[component]
fn Sentences(page: EnsemblePage) -> impl IntoView {
    let w = &words().health;
    let said = (words().verdict)(&page.status, page.now);
    let safe = (!said.safe.is_empty()).then(|| view! { <strong>{w.safe}</strong> " " {said.safe} " " });
    let not_safe = (!said.not_safe.is_empty()).then(|| view! { <strong>{w.not_safe}</strong> " " {said.not_safe} });
    let blocked = page.obstacles().into_iter().map(|(obstacle, actions)| match obstacle {
        Obstacle::Unsupported => (words().ensemble.unsupported)(&actions),
        Obstacle::NotGranted => (words().ensemble.not_granted)(&actions),
        Obstacle::Blocked(fact) => (words().ensemble.blocked)(&actions, &(words().plan.guard)(&fact)),
    });
    let blocked: Vec<String> = blocked.collect();
    let not_granted = page.abilities.iter().find_map(|ability| match ability.blocked_by {
        Some(GuardFact::NotGranted { verb }) => Some(verb),
        _ => None,
    });
    let why = not_granted.map(|verb| {
        let href = routes::why(verb, &page.status.name.to_string()).to_string();
        view! { " " <a href=href>{words().access.why.open}</a> }
    });
    let blocked = (!blocked.is_empty())
        .then(|| view! { <p class="blk" id="blocked"><Icon name=IconName::Lock/><span>{blocked.join(" ")}{why}</span></p> });
    view! {
        <p>{said.meaning}</p>
        <p class="next">{safe} {not_safe}</p>
        {blocked}
    }
}
