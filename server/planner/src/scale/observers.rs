//! The steps that turn members without a vote into observers, and back.
//!
//! Every change of role passes through that state, because ZooKeeper doesn't count an observer
//! towards the quorum of a configuration in which it would vote.

use menagerie_model::{
    MemberState, MyId,
    actions::size::{MAX_SIZE, ScaleFact},
    ensemble::driver::ScalingMethod,
    plan::{DiffLine, Guard, Step},
};

use super::{
    super::{context::PlanContext, simulation::QuorumSimulation},
    find_member,
};

/// Time for the `reconfig`, and for the members to reconnect in their new role.
const ROLE_CHANGE_S: u16 = 3;

/// Returns the guard that refuses this number of observers, if any.
pub(super) fn check(cx: &PlanContext<'_>, voters: u16, observers: u16) -> Option<Guard> {
    match observers {
        0 => None,
        _ if cx.status.scaling != ScalingMethod::Menagerie => {
            Some(Guard::blocks(ScaleFact::ObserversUnsupported))
        }
        _ => (voters.saturating_add(observers) > MAX_SIZE)
            .then(|| Guard::blocks(ScaleFact::TooManyMembers { limit: MAX_SIZE })),
    }
}

/// Returns the members that follow the voters.
pub(super) fn ids(cx: &PlanContext<'_>, voters: u16, observers: u16) -> Vec<MyId> {
    (1..=observers.min(MAX_SIZE))
        .map_while(|offset| cx.status.id_at(voters.checked_add(offset)?))
        .collect()
}

/// Returns whether all are recorded as observers, and none still follows after an interrupted step.
pub(super) fn are_appointed(cx: &PlanContext<'_>, wanted: &[MyId]) -> bool {
    let follows = |myid: MyId| {
        find_member(cx, myid).is_some_and(|member| member.state == MemberState::Follower)
    };
    wanted.iter().all(|myid| cx.observers.contains(myid) && !follows(*myid))
}

/// Ends the role of the observers that will vote or leave. Returns the others.
pub(super) fn release(
    sim: &mut QuorumSimulation,
    cx: &PlanContext<'_>,
    wanted: &[MyId],
) -> Vec<MyId> {
    let (kept, released): (Vec<MyId>, Vec<MyId>) =
        cx.observers.iter().partition(|myid| wanted.contains(myid));
    if !released.is_empty() {
        sim.push(Step::SetObservers { myids: kept.clone() }, ROLE_CHANGE_S);
        sim.record_write(
            "reconfig".into(),
            released.iter().map(|myid| DiffLine::Removed(line(*myid))).collect(),
        );
    }
    kept
}

pub(super) fn appoint(sim: &mut QuorumSimulation, cx: &PlanContext<'_>, wanted: &[MyId]) {
    let new: Vec<DiffLine> = wanted
        .iter()
        .filter(|myid| !are_appointed(cx, &[**myid]))
        .map(|myid| DiffLine::Added(line(*myid)))
        .collect();
    // The step also clears the target of an unfinished scaling.
    if !new.is_empty() || cx.observer_target.is_some() {
        sim.push(Step::SetObservers { myids: wanted.to_vec() }, ROLE_CHANGE_S);
    }
    if !new.is_empty() {
        sim.record_write("reconfig".into(), new);
    }
}

fn line(myid: MyId) -> String {
    format!("server.{myid} observer")
}
