//! The plan of a repair: a change came to nothing, as its first member does not come up by it. Members that serve are not touched. In our own layout the
//! template and the settings by which they serve are put back (`own`). Where pravega's operator carries out an upgrade, it acts on nothing any more once
//! it has said `UpgradeFailed`, so the image is put back, the operator's status is put right, and the pod that cannot start is replaced, which
//! Kubernetes does not do by itself (kubernetes#67250). One that failed only because it took too long goes on.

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

/// Writing the image.
const WRITE_S: u16 = 1;
/// pravega's operator looks at everything every 30 s.
const PASS_S: u16 = 30;
/// What kubelet says of a container that it does not get to run by waiting. Each time that it tries once more an image is `ErrImagePull` for a moment.
const CANNOT_START: [&str; 5] = ["ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "CrashLoopBackOff"];

/// What a repair would do.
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

/// What stands in its way once it has begun: by then nothing may be left that says why it is needed.
pub fn obstacle(s: &Situation<'_>) -> Option<GuardFact> {
    let conditions = if own::is_ours(s) { own::conditions(s) } else { conditions(s) };
    Guard::obstacle(conditions)
}

/// Whether a change has failed, or waits for a pod that cannot start. Such a pod may also be left once its operator has nothing more to say.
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
    // Of one member there is nobody to lead while it is out.
    let leader = guards::one_leader(s).filter(|_| s.voters().count() > 1 || spared.is_empty());
    let all = [guards::managed_by_other(s), may, leader, guards::data_agrees(s), Some(before), guards::no_other_operation(s)];
    all.into_iter().flatten().chain(copies::of_stuck(s)).chain(guards::voters_serve(s, &spared)).collect()
}

/// The image with which it goes on: that of before, or the newest where no pod is kept from starting by it.
fn wanted_image<'a>(s: &Situation<'a>) -> Option<&'a str> {
    let goes_back = s.status.members.iter().any(|member| cannot_start(member) || has_crashed(member));
    s.status.image.as_deref().filter(|_| !goes_back).or_else(|| image_before(s))
}

/// Members that do not serve, whose pods run another image than those that do.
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

/// Between two ends of a server that crashes again and again Kubernetes calls it running.
fn has_crashed(member: &Member) -> bool {
    !member.state.serves() && member.facts.as_ref().is_some_and(|facts| facts.restarts > 0)
}

/// The image of the members that serve, and of none that does not: no request and no memory says it, but what runs.
fn image_before<'a>(s: &Situation<'a>) -> Option<&'a str> {
    let images = |serving: bool| -> BTreeSet<&'a str> {
        let members = s.status.members.iter().filter(move |member| member.state.serves() == serving);
        members.filter_map(|member| member.facts.as_ref()?.image.as_deref()).collect()
    };
    let (serving, others) = (images(true), images(false));
    let mut good = serving.difference(&others);
    // Of one member only its operator's object tells what ran before.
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
