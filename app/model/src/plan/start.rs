//! Plans a start. The size from before the stop is restored, and each member finds the voter list and its data on its own volume.

use super::{DiffLine, Guard, GuardFact, GuardOutcome, Intent, Plan, Situation, Step, guards, rehearsal::Rehearsal, stop};
use crate::{
    Cell, MyId, Quorum,
    ensemble::{owner_trouble::OwnerTrouble, stopped::Stopped},
};

/// Time to write the object.
const WRITE_S: u16 = 1;
/// Time from the write until all members serve under one leader, if the image is present. Their DNS names must resolve again first
/// (measured: 18 to 27 s on two busy cores).
const SERVE_S: u16 = 20;

/// Plans a start.
pub fn plan(s: &Situation<'_>) -> Plan {
    let guards = conditions(s);
    let mut thought = Rehearsal::of(s);
    if let Some(stopped) = s.stopped.filter(|stopped| stopped.members > 0 && stop::is_ours_to_stop(s)) {
        let members = stopped.members;
        if let Some(revision) = earlier(s) {
            let object = format!("StatefulSet {}", s.stateful_set);
            let line = DiffLine::Added(format!("spec.template: as in ControllerRevision {revision}"));
            thought.quiet(Step::PutTemplateBack { object, revision: revision.to_owned() }, WRITE_S);
            thought.writes(stop::in_namespace(s), vec![line]);
        }
        thought.all(Step::StartAll { object: stop::object(s), members }, Cell::Syncing, WRITE_S);
        thought.writes(stop::in_namespace(s), stop::lines(s, false, members));
        thought.serve(Step::AwaitServing { voters: members }, SERVE_S + s.pace.steady_s);
        thought.quiet(Step::Watch { seconds: s.pace.watch_s }, s.pace.watch_s);
    }
    Plan::new(s, Intent::Start, guards, thought.end())
}

/// Returns the reason why the ensemble can't be started, if there is one.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    Guard::obstacle(conditions(s))
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let stopped = GuardFact::IsStopped { stopped: s.is_stopped() };
    let stopped = if s.is_stopped() { Guard::passes(stopped) } else { Guard::blocks(stopped) };
    let mut guards: Vec<Guard> = [guards::managed_by_other(s), stop::has_an_order(s), may, Some(stopped), guards::no_other_operation(s)]
        .into_iter()
        .flatten()
        .collect();
    if let Some(stopped) = s.stopped.filter(|_| stop::is_ours_to_stop(s)) {
        guards.extend(guards::owners_well(s, OwnerTrouble::blocks_stop));
        guards.push(come_back(stopped));
        guards.extend(volumes_missing(s, stopped));
        guards.extend(earlier(s).map(|_| Guard::warns(GuardFact::TemplateReturns)));
    }
    guards
}

/// Returns the last known good revision if the template has changed since the stop. Otherwise all pods would get the unverified one at
/// once.
fn earlier<'a>(s: &Situation<'a>) -> Option<&'a str> {
    s.served.noted.as_deref().filter(|_| s.served.is_template_untried(&s.status.members) && s.size.is_none())
}

/// Checks the number of members to start. Warns if it was inferred from the volumes, because it may differ from the previous size.
fn come_back(stopped: &Stopped) -> Guard {
    let (members, noted) = (stopped.members, stopped.noted);
    let outcome = match (members, noted) {
        (0, _) => GuardOutcome::Blocks,
        (_, true) => GuardOutcome::Passes,
        (_, false) => GuardOutcome::Warns,
    };
    Guard { outcome, fact: GuardFact::ComeBack { members, noted } }
}

/// Warns of members without a volume, which sync from the others.
///
/// Blocks unless a majority has its data, because empty members could outvote the rest.
fn volumes_missing(s: &Situation<'_>, stopped: &Stopped) -> Option<Guard> {
    let has = |myid: &MyId| s.status.members.iter().any(|member| member.myid == *myid && member.volume.is_some());
    let places = s.status.members.iter().map(|member| member.myid).filter(|myid| u16::from(*myid) <= stopped.members);
    let members: Vec<MyId> = places.filter(|myid| !has(myid)).collect();
    let kept = Quorum { voters: stopped.members, serving: stopped.members.saturating_sub(members.len() as u16) };
    let fact = || GuardFact::VolumesMissing { members: members.clone() };
    (!members.is_empty()).then(|| if kept.holds() { Guard::warns(fact()) } else { Guard::blocks(fact()) })
}

#[cfg(test)]
mod tests;
