//! The plan of a change of the pod template: one object is written, and then every pod is replaced. In our own layout the panel does that itself,
//! the leader last; where an operator runs the ensemble, it does, the highest number first, whoever leads.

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

/// Writing the template until its controller has seen it.
const WRITE_S: u16 = 2;
/// An operator's status follows its StatefulSet every 30 s (pravega, measured: 31 s for three members).
const OPERATOR_S: u16 = 30;

/// What a change of the pod template would do. `nodes` are those of the cluster, where they are seen.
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

/// What stands in the way of any change of the pod template.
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

/// A heap that is lowered has to hold the data as before. One that is smaller than the data alone never does; a raised one is never worse.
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

/// Voters that do not serve, and that another template may bring back, as after one that no node can take. In our own layout that is the only one that
/// is out: taking it away costs nothing, and the others are not touched before it serves. Where whoever runs the ensemble replaces the pods, all that are
/// out are spared as long as that costs no more: by order Kubernetes takes nobody while any is out.
fn template_heals(s: &Situation<'_>, object: Option<&PodObject>) -> Vec<MyId> {
    let lost: Vec<&Member> = s.voters().filter(|voter| !voter.state.serves()).collect();
    let has_pod = |voter: &&Member| voter.facts.is_some();
    let is_wanted = |voter: &&Member| u16::from(voter.myid) <= s.status.replicas;
    let are_spared = match object.map(|object| object.home) {
        // Nobody waits for one that is wanted no more, and no template brings it back.
        Some(PodHome::Pravega | PodHome::OpenSaola) if s.leader().is_some() => {
            let is_awaited = lost.iter().filter(|voter| is_wanted(voter)).any(has_pod);
            is_awaited || !lost.iter().any(is_wanted) && survives(s, |voter| voter.state.serves())
        }
        Some(PodHome::Stackable) if s.leader().is_some() => lost.iter().all(has_pod) && bears_the_next(s),
        _ => way_back::only_lost(s).is_some(),
    };
    lost.iter().filter(|_| are_spared).map(|voter| voter.myid).collect()
}

/// Whether one more can be lost of these.
fn survives(s: &Situation<'_>, there: impl Fn(&Member) -> bool) -> bool {
    let there: Vec<MyId> = s.voters().filter(|voter| there(voter)).map(|voter| voter.myid).collect();
    s.status.votes().survive(&there) > Some(0)
}

/// Where it starts pods in parallel, as for Stackable, Kubernetes begins with the highest, and then takes the next one away, whoever else is down.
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
        // Drawn is the member of the highest number, with which the operator begins; the others follow in the same step.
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
