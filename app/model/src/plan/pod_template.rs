//! Plans a pod template change: one object is written, then every pod is replaced.
//!
//! For its own StatefulSets, Menagerie replaces the pods, the leader last. An operator replaces them from the highest ordinal down,
//! regardless of the leader.

use super::{
    DiffLine, Guard, GuardFact, Intent, Plan, Situation, Step,
    copies::{self, Ending},
    guards, placing,
    rehearsal::Rehearsal,
    restart::{self, back_s},
    upgrade::operator_pause,
    way_back,
};
use crate::{
    Member, MyId,
    action::pod_template::{PodChange, PodHome, PodKey, PodObject},
    ensemble::{heap, owner_trouble::OwnerTrouble},
    kubernetes::node::Node,
};

/// Time from writing the template until its controller has observed it.
const WRITE_S: u16 = 2;
/// An operator's status follows its StatefulSet every 30 s (pravega, measured: 31 s for three members).
const OPERATOR_S: u16 = 30;

/// Plans a pod template change. `nodes` are the cluster's nodes, if they can be read.
pub fn plan(s: &Situation<'_>, changes: &[PodChange], nodes: Option<&[Node]>) -> Plan {
    let mut guards = conditions(s);
    let count = changes.len() as u16;
    let changed = GuardFact::PodTemplateChanged { count };
    guards.push(if count == 0 { Guard::blocks(changed) } else { Guard::passes(changed) });
    guards.extend(heap_holds(s, changes));
    guards.extend(placing::of_template(s, changes, nodes));
    let rehearsed = rehearse(s, changes).end();
    Plan::new(s, Intent::PodTemplate { changes: changes.to_vec() }, guards, rehearsed)
}

/// Returns the reason why the pod template can't be changed, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let object = object(s);
    let by_itself = object.as_ref().is_some_and(|object| object.home.rolls_by_itself());
    let spared = template_heals(s, object.as_ref());
    let mut guards = vec![kept(s, object.as_ref())];
    guards.extend(way_back::common(s, &spared));
    guards.extend(guards::owners_well(s, if by_itself { OwnerTrouble::blocks_upgrade } else { OwnerTrouble::blocks_restart }));
    guards.extend(guards::voters_serve(s, &spared));
    let watched = !by_itself || s.status.driver.members_take_their_vote();
    guards.extend(copies::guards(s, if watched { Ending::InTurn } else { Ending::Unwatched }));
    guards.extend(if by_itself { operator_pause(s) } else { restart::writes_pause(s) });
    guards
}

/// Checks that a lowered heap still fits the data, and blocks if the data alone would fill it. Raising the heap is always safe.
fn heap_holds(s: &Situation<'_>, changes: &[PodChange]) -> Option<Guard> {
    let number = |value: &Option<String>| value.as_ref().and_then(|value| value.parse::<u32>().ok());
    let change = changes.iter().find(|change| change.key == PodKey::HeapMb)?;
    let heap_mb = number(&change.after).filter(|after| number(&change.before).is_none_or(|before| *after < before))?;
    let data_mb = heap::crowds(heap::tree_size(s.status.data_size?, s.status.znodes.unwrap_or_default()), heap_mb)?;
    let fact = GuardFact::HeapCrowded { data_mb, heap_mb };
    Some(if data_mb >= heap_mb { Guard::blocks(fact) } else { Guard::warns(fact) })
}

fn object(s: &Situation<'_>) -> Option<PodObject> {
    PodObject::of(s.status, s.stateful_set, s.size)
}

fn kept(s: &Situation<'_>, object: Option<&PodObject>) -> Guard {
    let fact = GuardFact::PodTemplateKept { driver: s.status.driver, object: object.map(PodObject::title) };
    if object.is_some() { Guard::passes(fact) } else { Guard::blocks(fact) }
}

/// Returns the non-serving voters that don't block, because a new template may fix them (an unschedulable pod, for example).
///
/// If Menagerie replaces the pods, only a sole down voter qualifies: deleting it costs nothing, and the others aren't touched until it
/// serves. If the owner replaces them, all down voters qualify as long as the quorum is safe. With ordered pod management, Kubernetes
/// deletes no pod while any is down.
fn template_heals(s: &Situation<'_>, object: Option<&PodObject>) -> Vec<MyId> {
    let lost: Vec<&Member> = s.voters().filter(|voter| !voter.state.serves()).collect();
    let has_pod = |voter: &&Member| voter.facts.is_some();
    let is_wanted = |voter: &&Member| u16::from(voter.myid) <= s.status.replicas;
    let are_spared = match object.map(|object| object.home) {
        // Kubernetes doesn't wait for a member that was scaled away, and no template brings it back.
        Some(PodHome::Pravega | PodHome::OpenSaola) if s.leader().is_some() => {
            let is_awaited = lost.iter().filter(|voter| is_wanted(voter)).any(has_pod);
            is_awaited || !lost.iter().any(is_wanted) && survives(s, |voter| voter.state.serves())
        }
        Some(PodHome::Stackable) if s.leader().is_some() => lost.iter().all(has_pod) && bears_the_next(s),
        _ => way_back::only_lost(s).is_some(),
    };
    lost.iter().filter(|_| are_spared).map(|voter| voter.myid).collect()
}

/// Returns whether the voters that `up` selects keep a quorum after losing one more.
fn survives(s: &Situation<'_>, there: impl Fn(&Member) -> bool) -> bool {
    let there: Vec<MyId> = s.voters().filter(|voter| there(voter)).map(|voter| voter.myid).collect();
    s.status.votes().survive(&there) > Some(0)
}

/// Returns whether the quorum survives a rollout with parallel pod management, which Stackable uses.
///
/// Kubernetes starts with the highest ordinal and then deletes the next pod, even if others are down.
fn bears_the_next(s: &Situation<'_>) -> bool {
    let highest = s.status.members.iter().map(|member| member.myid).max();
    survives(s, |voter| voter.state.serves() || Some(voter.myid) == highest)
}

fn rehearse(s: &Situation<'_>, changes: &[PodChange]) -> Rehearsal {
    let mut thought = Rehearsal::of(s);
    let Some(object) = object(s).filter(|_| !changes.is_empty()) else { return thought };
    thought.quiet(Step::CheckAgain, 1);
    thought.quiet(Step::WritePodTemplate { object: object.clone() }, WRITE_S);
    thought.writes(format!("{} {}/{}", object.home.kind(), s.status.name.namespace, object.name), lines(s, &object, changes));
    if object.home.rolls_by_itself() {
        // Show the highest ordinal as restarting, because the operator starts there. The others follow within the same step.
        let first = s.status.members.iter().map(|member| member.myid).max().unwrap_or(1);
        let about_s = OPERATOR_S.saturating_add((s.status.members.len() as u16).saturating_mul(back_s(s)));
        thought.restart(Step::AwaitPods { object }, first, about_s);
    } else {
        restart::each(&mut thought, s);
    }
    thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
    thought
}

fn lines(s: &Situation<'_>, object: &PodObject, changes: &[PodChange]) -> Vec<DiffLine> {
    let mut lines = Vec::new();
    if !object.home.rolls_by_itself() && s.update_strategy != "OnDelete" {
        lines.push(DiffLine::Removed(format!("updateStrategy.type: {}", s.update_strategy)));
        lines.push(DiffLine::Added("updateStrategy.type: OnDelete".into()));
    }
    for change in changes {
        let path = object.home.path(change.key).unwrap_or_default();
        let (gone, come) = change.lines();
        lines.extend(gone.into_iter().map(|line| DiffLine::Removed(format!("{path}: {line}"))));
        lines.extend(come.into_iter().map(|line| DiffLine::Added(format!("{path}: {line}"))));
    }
    lines
}

#[cfg(test)]
mod tests;
