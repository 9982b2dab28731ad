//! A card for each member, in `myid` order. Unlike the cells of the quorum bar, which are sorted by
//! state, a member's card never moves.

use leptos::{either::Either, prelude::*};
use menagerie_i18n::number::latency;
use menagerie_model::{Member, MemberState, Timestamp, VoterState};

use super::{MemberCell, MemberName};
use crate::{
    i18n::messages,
    ui::{Dash, Number, TimeOfDay},
};

#[component]
pub fn MemberCards(members: Vec<Member>, now: Timestamp) -> impl IntoView {
    let cards =
        members.into_iter().map(|member| view! { <MemberCard member now /> }).collect_view();
    view! {
        <ol class="stalls" aria-label=messages().ensemble.member_cards>
            {cards}
        </ol>
    }
}

/// Returns the colour of a card's border.
const fn tone(member: &Member) -> Option<&'static str> {
    match (member.state, member.voter_state) {
        (_, VoterState::Down) => Some("down"),
        (MemberState::Unknown | MemberState::Stopped, _) => Some("unknown"),
        (_, VoterState::Lagging) => Some("risk"),
        (_, VoterState::Syncing | VoterState::Electing)
        | (MemberState::Starting | MemberState::NotServing | MemberState::ReadOnly, _) => {
            Some("busy")
        }
        _ => None,
    }
}

fn role_label(member: &Member) -> &'static str {
    let text = &messages().health;
    if member.voter_state == VoterState::Lagging { text.lags } else { (text.member)(member.state) }
}

#[component]
fn MemberCard(member: Member, now: Timestamp) -> impl IntoView {
    let text = &messages().ensemble;
    let is_leader = member.voter_state == VoterState::Leader;
    let class = match (is_leader, member.votes()) {
        (true, _) => "stall lead",
        (_, false) => "stall obs",
        _ => "stall",
    };
    let details = if member.state.is_serving() {
        Either::Left(serving_details(&member))
    } else {
        Either::Right(outage_details(&member, now))
    };
    let node = member.facts.as_ref().and_then(|facts| facts.node.clone());
    view! {
        <li class=class data-s=tone(&member)>
            <header>
                <MemberCell cell=member.voter_state votes=member.votes() />
                {role_label(&member)}
            </header>
            <MemberName myid=member.myid />
            <span class="name cut" title=member.pod.clone()>
                {member.pod.clone()}
            </span>
            <dl>
                {details} <dt>{text.node}</dt>
                <dd>{node.map_or(Either::Left(view! { <Dash /> }), Either::Right)}</dd>
            </dl>
        </li>
    }
}

fn serving_details(member: &Member) -> impl IntoView + use<> {
    let text = &messages().ensemble;
    let srvr = member.srvr.as_ref().map(|sample| &sample.value);
    let latency = srvr.map(|s| latency(s.latency_avg_ms));
    view! {
        <dt>{text.behind}</dt>
        <dd>
            <Number value=member.behind.map(u64::from) />
        </dd>
        <dt>
            <abbr title=text.latency_hint>{text.latency}</abbr>
        </dt>
        <dd>{latency.map_or(Either::Left(view! { <Dash /> }), Either::Right)}</dd>
    }
}

fn outage_details(member: &Member, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().ensemble;
    let since = member.since.map(|at| view! { <TimeOfDay at now /> });
    let phase = member.facts.as_deref().map_or(text.no_pod.to_owned(), text.phase);
    view! {
        <dt>{text.since}</dt>
        <dd>{since.map_or(Either::Left(view! { <Dash /> }), Either::Right)}</dd>
        <dt>{text.pod}</dt>
        <dd title=phase.clone()>{phase.clone()}</dd>
    }
}
