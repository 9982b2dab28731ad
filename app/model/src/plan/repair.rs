//! Plans the repair of a failed change, where the first member didn't start with it. Serving members aren't touched.
//!
//! For Menagerie's own StatefulSets, the last known good template and settings are restored (`native`).
//!
//! The pravega operator stops reconciling once it reports `UpgradeFailed`. The repair restores the image, resets the operator's status and
//! replaces the stuck pod, which Kubernetes doesn't do itself (kubernetes#67250). An upgrade that only timed out is resumed.

mod own;

use std::collections::BTreeSet;

pub use own::{Before, wants_settings, wants_template};

use super::{
    DiffLine, Guard, GuardFact, GuardOutcome, Intent, Plan, Situation, Step, copies, guards,
    rehearsal::Rehearsal,
    restart::{ELECTION_S, back_s},
};
use crate::{
    MyId,
    ensemble::{driver::DriverKind, member::Member, owner_trouble::OwnerTrouble},
    kubernetes::image::split,
};

/// Time to write the image.
const WRITE_S: u16 = 1;
/// The pravega operator reconciles every 30 s.
const PASS_S: u16 = 30;
/// The kubelet's reasons for a container that won't start by waiting. `ErrImagePull` appears briefly on every pull retry.
const CANNOT_START: [&str; 5] = ["ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "CrashLoopBackOff"];

/// Plans a repair.
pub fn plan(s: &Situation<'_>, before: &Before) -> Plan {
    if own::is_ours(s) {
        return own::plan(s, before);
    }
    let mut guards = conditions(s);
    if !is_needed(s) {
        guards.push(Guard::blocks(GuardFact::NothingToRepair));
    }
    let mut thought = Rehearsal::of(s);
    if let (Some(image), Some(size), true) = (wanted_image(s), s.size, is_needed(s)) {
        rehearse(&mut thought, s, &size.object, image);
    }
    Plan::new(s, Intent::Repair, guards, thought.end())
}

/// Returns the blocker for a repair in progress. Doesn't check that it is needed, because the symptoms may be gone by then.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    let conditions = if own::is_ours(s) { own::conditions(s) } else { conditions(s) };
    Guard::obstacle(conditions)
}

/// Returns whether a change has failed or is waiting for a pod that can't start. Such a pod can remain after the operator stops reporting a
/// problem.
pub fn is_needed(s: &Situation<'_>) -> bool {
    let has_failed = || s.troubles.iter().any(|(trouble, _)| matches!(trouble, OwnerTrouble::UpgradeFailed { .. }));
    match s.status.driver {
        DriverKind::Pravega => has_failed() || stuck(s).any(cannot_start),
        _ => own::is_ours(s) && own::is_needed(s),
    }
}

fn conditions(s: &Situation<'_>) -> Vec<Guard> {
    let may = guards::panel_may_not(&s.status.name, s.missing);
    let image = wanted_image(s).map(str::to_owned);
    let outcome = if image.is_some() { GuardOutcome::Passes } else { GuardOutcome::Blocks };
    let before = Guard { outcome, fact: GuardFact::ImageBefore { image } };
    let spared: Vec<MyId> = stuck(s).map(|member| member.myid).collect();
    // A single-member ensemble has no leader while that member is down.
    let leader = guards::one_leader(s).filter(|_| s.voters().count() > 1 || spared.is_empty());
    let all = [guards::managed_by_other(s), may, leader, guards::data_agrees(s), Some(before), guards::no_other_operation(s)];
    all.into_iter().flatten().chain(copies::of_stuck(s)).chain(guards::voters_serve(s, &spared)).collect()
}

/// Returns the image to continue with: the newest if no pod fails to start, and otherwise the previous one.
fn wanted_image<'a>(s: &Situation<'a>) -> Option<&'a str> {
    let goes_back = s.status.members.iter().any(|member| cannot_start(member) || has_crashed(member));
    s.status.image.as_deref().filter(|_| !goes_back).or_else(|| image_before(s))
}

/// Returns the non-serving members whose image differs from that of the serving ones.
fn stuck<'a>(s: &Situation<'a>) -> impl Iterator<Item = &'a Member> {
    let before = image_before(s);
    s.status.members.iter().filter(move |member| {
        let image = member.facts.as_ref().and_then(|facts| facts.image.as_deref());
        !member.state.serves() && before.is_some() && image.is_some() && image != before
    })
}

fn cannot_start(member: &Member) -> bool {
    let reason = member.facts.as_ref().and_then(|facts| facts.reason.as_deref());
    reason.is_some_and(|reason| CANNOT_START.contains(&reason))
}

/// Detects a crash loop by its restart count, because Kubernetes reports the container as running between crashes.
fn has_crashed(member: &Member) -> bool {
    !member.state.serves() && member.facts.as_ref().is_some_and(|facts| facts.restarts > 0)
}

/// Returns the one image that only serving members run. It is derived from the pods, not from a request or stored state.
fn image_before<'a>(s: &Situation<'a>) -> Option<&'a str> {
    let images = |serving: bool| -> BTreeSet<&'a str> {
        let members = s.status.members.iter().filter(move |member| member.state.serves() == serving);
        members.filter_map(|member| member.facts.as_ref()?.image.as_deref()).collect()
    };
    let (serving, others) = (images(true), images(false));
    let mut good = serving.difference(&others);
    // With a single member, only the operator's object knows the previous image.
    let told = s.served.image.as_deref().filter(|_| serving.is_empty());
    good.next().copied().filter(|_| good.next().is_none()).or(told)
}

fn rehearse(thought: &mut Rehearsal, s: &Situation<'_>, object: &str, image: &str) {
    let (kind, name) = object.split_once(' ').unwrap_or((object, ""));
    let title = format!("{kind} {}/{name}", s.status.name.namespace);
    let text = |line: &str| DiffLine::Same(line.to_owned());
    thought.quiet(Step::PutImageBack { object: object.to_owned(), image: image.to_owned() }, WRITE_S);
    let (repository, tag) = split(image);
    let image_lines = vec![
        text("spec:"),
        text("  image:"),
        DiffLine::Added(format!("    repository: {repository}")),
        DiffLine::Added(format!("    tag: {tag}")),
    ];
    thought.writes(title.clone(), image_lines);
    thought.quiet(Step::ClearUpgrade { object: object.to_owned(), image: image.to_owned() }, PASS_S);
    let conditions = ["Error", "Upgrading"].map(|kind| DiffLine::Added(format!("    {kind}: \"False\"")));
    let status =
        [text("status:"), text("  conditions:")].into_iter().chain(conditions).chain([DiffLine::Removed("  targetVersion".into())]);
    thought.writes(format!("{title}, status"), status.collect());
    for member in stuck(s) {
        let Some(facts) = member.facts.as_ref().filter(|facts| facts.image.as_deref() != Some(image)) else { continue };
        let step = Step::RestartMember { myid: member.myid, pod: member.pod.clone(), uid: facts.uid.clone(), leads: false };
        thought.restart(step, member.myid, back_s(s) + s.pace.steady_s);
        thought.writes(format!("Pod {}/{}", s.status.name.namespace, member.pod), vec![DiffLine::Removed(format!("uid: {}", facts.uid))]);
    }
    thought.quiet(Step::AwaitServing { voters: s.voters().count() as u16 }, PASS_S + ELECTION_S);
}

#[cfg(test)]
mod tests;
