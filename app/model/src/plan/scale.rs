//! Plans scaling with `reconfig`.
//!
//! New servers join without a vote, and one `reconfig` promotes them all once they are synced. When scaling down, one `reconfig` removes
//! all votes before any pod stops. Scaling therefore never introduces an even number of voters.
//!
//! If an operator manages the ensemble, the size is written to its object instead.

mod by_owner;
mod healed;
mod route;

pub use by_owner::StaticList;
pub use healed::healed;

use super::{Guard, GuardFact, Intent, Plan, Situation, Step, copies, guards, rehearsal::Rehearsal};
use crate::{
    MyId, Quorum, Strip,
    action::size::{SIZES, SizeFault},
    ensemble::{
        driver::Layout,
        member::{Member, MemberState},
        owner_trouble::OwnerTrouble,
    },
};

/// Time for which writes stop while a removed leader hands over (measured: a new leader within 0.5 s).
const HANDOVER_S: u16 = 1;

/// Plans scaling to `to` voters.
pub fn plan(s: &Situation<'_>, to: u16) -> Plan {
    let fault = SizeFault::of(to).or_else(|| is_settled_at(s, to).then_some(SizeFault::Same));
    let mut guards = conditions(s, to);
    let target = GuardFact::TargetSize { to, fault };
    guards.push(if fault.is_some() { Guard::blocks(target) } else { Guard::passes(target) });
    let mut thought = Rehearsal::of(s);
    guards.extend(owner_sizes(s, to));
    guards.extend(copies::of_size(s, to));
    if fault.is_none() && s.status.layout != Layout::Other {
        thought.quiet(Step::CheckAgain, 1);
        route::take_left_votes(&mut thought, s);
        let stale = route::stale_claims(s, to);
        if !stale.is_empty() {
            guards.push(Guard::warns(GuardFact::StaleVolumes { claims: stale.clone() }));
        }
        route::clear(&mut thought, s, stale);
        match s.size {
            Some(size) => by_owner::route(&mut thought, s, size, to),
            None => {
                route::grow(&mut thought, s, to);
                route::shrink(&mut thought, s, to);
            }
        }
        thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
    }
    let rehearsed = thought.end();
    guards.extend(on_the_way(s, &rehearsed.steps));
    guards.extend(losses(s, &rehearsed.steps, to));
    Plan::new(s, Intent::Scale { to }, guards, rehearsed)
}

/// Returns whether scaling to `to` voters must be confirmed by typing the ensemble's name. An invalid size is left to the plan, which
/// blocks it.
pub fn needs_typed_name(now: &Strip, to: u16) -> bool {
    SizeFault::of(to).is_none() && usize::from(to) < now.voters.len()
}

/// Returns a blocker if every target size is blocked.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    let in_the_way = obstacle_to(s, s.status.replicas)?;
    SIZES.iter().all(|to| obstacle_to(s, *to).is_some()).then_some(in_the_way)
}

/// Returns the blocker for scaling to `to`. Also applies while the operation is running.
pub fn obstacle_to(s: &Situation<'_>, to: u16) -> Option<GuardFact> {
    Guard::obstacle(conditions(s, to))
}

/// Returns the guards that must hold at every step.
fn conditions(s: &Situation<'_>, to: u16) -> Vec<Guard> {
    let mut guards = guards::common(s);
    guards.extend(guards::voters_serve(s, &healed(s.status, to)));
    healed::judge(s, to, &mut guards);
    guards.extend(layout_understood(s));
    guards
}

/// Checks that Menagerie knows how to scale the ensemble.
///
/// A third-party StatefulSet's server lists can't be guessed, and changing only `spec.replicas` has lost data (bitnami/charts#32542).
/// Menagerie's own StatefulSets need the super-user, and members in quorum mode, because a standalone server has no `reconfig`.
fn layout_understood(s: &Situation<'_>) -> Vec<Guard> {
    match s.status.layout {
        Layout::Other => return vec![Guard::blocks(GuardFact::LayoutUnderstood { understood: false })],
        Layout::Operator => {
            let well = guards::owners_well(s, OwnerTrouble::blocks_size);
            return well.into_iter().chain(by_owner::static_lists(s)).collect();
        }
        Layout::Menagerie => {}
    }
    let standalone = s.status.members.iter().any(|member| member.state == MemberState::Standalone);
    let possible = s.can_reconfig && !standalone;
    let fact = GuardFact::ReconfigPossible { possible };
    vec![Guard::passes(GuardFact::LayoutUnderstood { understood: true }), if possible { Guard::passes(fact) } else { Guard::blocks(fact) }]
}

/// Blocks sizes that the operator doesn't support, and warns of a short grace period.
fn owner_sizes(s: &Situation<'_>, to: u16) -> Vec<Guard> {
    let Some(size) = s.size else { return Vec::new() };
    let fits = (size.least..=size.most).contains(&to) && size.declared.is_some();
    let fact = GuardFact::OwnerSizes { object: size.object.clone(), least: size.least, most: size.most, fits };
    let mut guards = vec![if fits { Guard::passes(fact) } else { Guard::blocks(fact) }];
    guards.extend(by_owner::short_grace(s, size, to));
    guards
}

/// Returns whether exactly the first `to` members exist and vote.
fn is_settled_at(s: &Situation<'_>, to: u16) -> bool {
    let mut voters: Vec<u16> = s.voters().map(|voter| u16::from(voter.myid)).collect();
    voters.sort_unstable();
    s.status.replicas == to && voters.iter().copied().eq(1..=to)
}

/// Warns of even voter counts that an operator passes through, and of a leader that loses its vote.
fn on_the_way(s: &Situation<'_>, steps: &[super::PlannedStep]) -> Vec<Guard> {
    let mut even: Vec<u16> = steps.iter().map(|planned| planned.during.voters.len() as u16).filter(|voters| voters % 2 == 0).collect();
    even.sort_unstable();
    even.dedup();
    even.retain(|voters| usize::from(*voters) != s.voters().count());
    let mut guards: Vec<Guard> = even.into_iter().map(|voters| Guard::warns(GuardFact::EvenOnTheWay { voters })).collect();
    if steps.iter().any(|planned| matches!(planned.step, Step::TakeVote { leads: true, .. })) {
        guards.push(Guard::warns(GuardFact::WritesPause { seconds: HANDOVER_S }));
    }
    guards
}

/// Warns of the redundancy and the volumes that scaling down loses.
fn losses(s: &Situation<'_>, steps: &[super::PlannedStep], to: u16) -> Vec<Guard> {
    let survives = |voters: u16| Quorum { voters, serving: voters }.survives().unwrap_or_default();
    let (before, after) = (survives(s.voters().count() as u16), survives(to));
    let mut guards = Vec::new();
    if after < before && steps.len() > 1 {
        guards.push(Guard::warns(GuardFact::RedundancyFalls { from: before, to: after }));
    }
    // Volumes deleted before any member stops are stale ones, which have their own warning.
    let later = steps.iter().skip_while(|planned| !matches!(planned.step, Step::StopMember { .. } | Step::ShrinkByOwner { .. }));
    let claims: Vec<String> =
        later.filter_map(|planned| if let Step::DeleteVolume { claim } = &planned.step { Some(claim.clone()) } else { None }).collect();
    if !claims.is_empty() {
        guards.push(Guard::warns(GuardFact::MemberVolumesDeleted { claims }));
    }
    guards
}

fn member<'a>(s: &Situation<'a>, myid: MyId) -> Option<&'a Member> {
    s.status.members.iter().find(|member| member.myid == myid)
}

#[cfg(test)]
mod tests;
