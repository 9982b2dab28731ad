//! Plans a stop, which scales to zero and retains every volume, so that a start restores the same voters and data.
//!
//! A broken ensemble can be stopped, so member health isn't checked.

use super::{
    DiffLine, Guard, GuardFact, Intent, Plan, Situation, Step,
    copies::{self, Ending},
    guards,
    rehearsal::Rehearsal,
    way_back,
};
use crate::{
    Cell, MyId,
    ensemble::{
        driver::{DriverKind, Layout},
        owner_trouble::OwnerTrouble,
    },
};

/// Time from the write until the last pod is gone. Kubernetes stops all pods at once, and a server exits within half a second.
const GONE_S: u16 = 15;

/// Plans a stop.
pub fn plan(s: &Situation<'_>) -> Plan {
    let mut guards = conditions(s);
    let mut thought = Rehearsal::of(s);
    guards.push(Guard::warns(GuardFact::NobodyServes));
    guards.extend(guards::clients(s));
    if is_ours_to_stop(s) && !s.is_stopped() {
        guards.extend(copies::kept(s, &guards));
        let members = who_comes_back(s);
        thought.all(Step::StopAll { object: object(s), members }, Cell::Stopped, GONE_S);
        thought.writes(in_namespace(s), lines(s, true, members));
    }
    Plan::new(s, Intent::Stop, guards, thought.end())
}

/// Returns the reason why the ensemble can't be stopped, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

/// Returns whether the ensemble can be stopped without losing data.
///
/// Menagerie's own StatefulSets keep the server list on their volumes, and Stackable has `clusterOperation`. The pravega operator can't
/// scale below one, and the behaviour of third-party StatefulSets varies.
pub(super) fn is_ours_to_stop(s: &Situation<'_>) -> bool {
    match s.status.driver {
        DriverKind::StatefulSet => s.status.layout == Layout::Menagerie,
        DriverKind::Stackable => true,
        DriverKind::OpenSaola | DriverKind::Pravega | DriverKind::Foreign => false,
    }
}

/// Blocks a stop or a start that the driver doesn't support.
pub(super) fn has_an_order(s: &Situation<'_>) -> Option<Guard> {
    let elsewhere = !is_ours_to_stop(s) && !s.is_foreign();
    elsewhere.then(|| Guard::blocks(GuardFact::StopElsewhere { driver: s.status.driver }))
}

/// Returns the object to write, as `Kind name`.
pub(super) fn object(s: &Situation<'_>) -> String {
    s.size.map_or_else(|| format!("StatefulSet {}", s.stateful_set), |size| size.object.clone())
}

/// Returns the object to write, as `Kind namespace/name`.
pub(super) fn in_namespace(s: &Situation<'_>) -> String {
    let object = object(s);
    let (kind, name) = object.split_once(' ').unwrap_or((object.as_str(), ""));
    format!("{kind} {}/{name}", s.status.name.namespace)
}

/// Returns the diff for a stop or a start. The size declared in an operator's object doesn't change.
pub(super) fn lines(s: &Situation<'_>, stop: bool, members: u16) -> Vec<DiffLine> {
    let same = |text: &str| DiffLine::Same(text.to_owned());
    let (from, to) = if stop { (s.status.replicas, 0) } else { (0, members) };
    if s.size.is_some() {
        let order = DiffLine::Added(format!("    stopped: {stop}"));
        return vec![same("spec:"), same("  clusterOperation:"), order];
    }
    let note = format!("    menagerie.dev/stopped-members: \"{members}\"");
    let note = if stop { DiffLine::Added(note) } else { DiffLine::Removed(note) };
    let number = [DiffLine::Removed(format!("  replicas: {from}")), DiffLine::Added(format!("  replicas: {to}"))];
    [same("metadata:"), same("  annotations:"), note, same("spec:")].into_iter().chain(number).collect()
}

/// Returns the number of members that a later start restores.
///
/// Scaling down outside Menagerie removes no votes, so the voters beyond the replicas are included, up to the first whose volume is gone.
fn who_comes_back(s: &Situation<'_>) -> u16 {
    let wanted = s.status.replicas;
    if s.size.is_some() {
        return wanted;
    }
    let comes_back = |myid: &u16| {
        let voter = s.voters().find(|voter| u16::from(voter.myid) == *myid);
        voter.is_some_and(|voter| voter.volume.iter().chain(s.spare_volumes_of(voter.myid)).any(|volume| !volume.deleting))
    };
    (wanted + 1..).take_while(comes_back).last().unwrap_or(wanted)
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let stopped = s.is_stopped().then(|| Guard::blocks(GuardFact::IsStopped { stopped: true }));
    let mut guards: Vec<Guard> =
        [guards::managed_by_other(s), has_an_order(s), may, stopped, guards::no_other_operation(s)].into_iter().flatten().collect();
    if is_ours_to_stop(s) && !s.is_stopped() {
        guards.extend(guards::owners_well(s, OwnerTrouble::blocks_stop));
        guards.extend(copies::guards(s, Ending::Stop));
        guards.extend([volumes_go(s), without_a_vote(s)].into_iter().flatten());
        guards.extend(way_back::untried(s));
    }
    guards
}

fn volumes_go(s: &Situation<'_>) -> Option<Guard> {
    s.volumes_go_with_members.map(|object| Guard::blocks(GuardFact::VolumesGoWithMembers { object: object.to_owned() }))
}

/// Blocks if a member has no vote. All members start at once, and one that was joining or leaving would have a different server list.
fn without_a_vote(s: &Situation<'_>) -> Option<Guard> {
    let members: Vec<MyId> = s.status.members.iter().filter(|member| !member.votes()).map(|member| member.myid).collect();
    (!members.is_empty()).then(|| Guard::blocks(GuardFact::MembersWithoutVote { members }))
}

#[cfg(test)]
mod tests;
