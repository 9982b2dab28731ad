//! The plan of a stop: no member is wanted any more, and every volume stays, so that a start brings the same voters with the same data back. A
//! broken ensemble can be stopped, so nothing here asks whether its members serve.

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

/// From the order until the last pod is gone (a server ends within half a second; Kubernetes ends all of them at once).
const GONE_S: u16 = 15;

/// What a stop would do.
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

/// What stands in the way of any stop.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

/// Whether there is an order for a stop that keeps the data: our own layout, whose members find their list on their volumes, and Stackable's
/// `clusterOperation`. pravega's number ends at one, and what others made has its own ways.
pub(super) fn is_ours_to_stop(s: &Situation<'_>) -> bool {
    match s.status.driver {
        DriverKind::StatefulSet => s.status.layout == Layout::Menagerie,
        DriverKind::Stackable => true,
        DriverKind::OpenSaola | DriverKind::Pravega | DriverKind::Foreign => false,
    }
}

/// The guard of stop and start alike.
pub(super) fn has_an_order(s: &Situation<'_>) -> Option<Guard> {
    let elsewhere = !is_ours_to_stop(s) && !s.is_foreign();
    elsewhere.then(|| Guard::blocks(GuardFact::StopElsewhere { driver: s.status.driver }))
}

/// The object that is told, for people.
pub(super) fn object(s: &Situation<'_>) -> String {
    s.size.map_or_else(|| format!("StatefulSet {}", s.stateful_set), |size| size.object.clone())
}

/// The same with its namespace.
pub(super) fn in_namespace(s: &Situation<'_>) -> String {
    let object = object(s);
    let (kind, name) = object.split_once(' ').unwrap_or((object.as_str(), ""));
    format!("{kind} {}/{name}", s.status.name.namespace)
}

/// What is written, of either order. The number that an operator's object declares stays as it is.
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

/// How many a start brings back. Whoever wrote a smaller number beside the panel took no votes away: the voters above it come back as well, up to the
/// first whose volume is gone.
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

/// All come back at once: one that was about to join or to leave would do so with a list of its own.
fn without_a_vote(s: &Situation<'_>) -> Option<Guard> {
    let members: Vec<MyId> = s.status.members.iter().filter(|member| !member.votes()).map(|member| member.myid).collect();
    (!members.is_empty()).then(|| Guard::blocks(GuardFact::MembersWithoutVote { members }))
}

#[cfg(test)]
mod tests;
