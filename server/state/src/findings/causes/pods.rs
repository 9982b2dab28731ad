//! Causes that Kubernetes reports in a pod's status or in events.

use menagerie_model::{
    MemberState, MyId, ServerFault, Timestamp,
    ensemble::{
        explanation::{Clue, ClueSource},
        finding::Finding,
        member::{PodFacts, UNSCHEDULABLE},
        status::KubeEvent,
    },
};

use super::{Cause, MemberView, Scene};

/// The controller tries again at once, and a new claim takes seconds to be bound.
const CREATION_MS: i64 = 20_000;
/// A readiness probe that needs no quorum passes once the server has responded for this long.
const READINESS_MS: i64 = 20_000;
/// One restart can be an accident.
const MIN_RESTARTS: u32 = 2;
/// The Kubernetes reasons for an image that can't be pulled.
const IMAGE_PULL_REASONS: [&str; 5] = [
    "ImagePullBackOff",
    "ErrImagePull",
    "InvalidImageName",
    "ErrImageNeverPull",
    "RegistryUnavailable",
];
/// The maximum length of the last clause of a registry error. The full error takes three lines.
const MAX_PULL_ERROR_BYTES: usize = 80;

/// The StatefulSet's controller can't create the pod. It stops at its first failure, so the event
/// may be about another missing pod.
pub fn refused(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let is_desired = |pod: &str| {
        scene
            .observed
            .members
            .iter()
            .any(|other| other.pod == pod && other.is_desired && other.facts.is_none())
    };
    if !member.is_out_for(CREATION_MS, scene.now) || !is_desired(&member.pod) {
        return None;
    }
    let object = format!("StatefulSet {}", member.pod.rsplit_once('-')?.0);
    let events = || scene.observed.events.iter().filter(|event| event.object == object);
    let is_overtaken = |failure: &KubeEvent| {
        events().any(|other| {
            other.reason == "SuccessfulCreate"
                && other.at > failure.at
                && pod_of(other) == pod_of(failure)
        })
    };
    // The controller only waits for a claim that is being deleted, as when a member is replaced.
    let is_refusal = |event: &KubeEvent| {
        event.reason == "FailedCreate" && !event.message.ends_with(" is being deleted")
    };
    let event = events().find(|event| {
        is_refusal(event) && pod_of(event).is_some_and(is_desired) && !is_overtaken(event)
    })?;
    let quota = ["exceeded quota: ", "failed quota: "]
        .into_iter()
        .find_map(|label| event.message.split_once(label)?.1.split([',', ':']).next());
    let fault = quota.map_or(ServerFault::PodRefused, |quota| ServerFault::QuotaExceeded {
        quota: quota.to_owned(),
    });
    Some(Cause::new(
        view,
        fault,
        (pod_of(event) == Some(&member.pod)).then(|| event_clue(member.myid, event)),
    ))
}

/// The StatefulSet starts its pods in order, one that waits for a quorum fails its readiness probe,
/// and there are too few for a quorum.
pub fn awaits_ready_pod(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let MemberView { member: awaited, probe } = scene.awaited_by(view.member.myid)?;
    let is_waiting = awaited.state == MemberState::NotServing
        && !scene.is_explained(awaited.myid)
        && scene.leader.is_none();
    if !is_waiting || scene.is_quorum(|voter| voter.member.facts.is_some()) {
        return None;
    }
    let responds_since = awaited.facts.as_ref()?.started_at.max(probe.refused_at)?;
    let failure = pod_events(scene, &awaited.pod)
        .find(|event| event.reason == "Unhealthy" && event.message.starts_with("Readiness"))?;
    let fault = ServerFault::AwaitsReadyPod { pod: awaited.pod.clone() };
    (failure.at > responds_since.plus_ms(READINESS_MS))
        .then(|| Cause::new(view, fault, [event_clue(awaited.myid, failure)]))
}

/// Parses `create Pod zk-2 in StatefulSet zk failed`.
fn pod_of(event: &KubeEvent) -> Option<&str> {
    event.message.split_once("Pod ")?.1.split(' ').next()
}

/// The pod waits for an image or an object.
pub fn missing_input(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    if view.member.state != MemberState::Down {
        return None;
    }
    let facts = view.member.facts.as_deref()?;
    let reason = facts.reason.as_deref()?;
    let message = facts.message.as_deref().unwrap_or_default();
    let members = vec![view.member.myid];
    let finding = if IMAGE_PULL_REASONS.contains(&reason) {
        let is_quotable = |detail: &&str| {
            !detail.is_empty() && detail.len() <= MAX_PULL_ERROR_BYTES && !detail.contains('"')
        };
        let reason =
            message.rsplit(": ").next().map(str::trim).filter(is_quotable).map(str::to_owned);
        Finding::ImagePullFailed { members, image: facts.image.clone()?, reason }
    } else {
        Finding::ObjectMissing { members, object: find_missing_object(message)? }
    };
    Some(Cause { finding, clues: vec![status_clue(scene, view, facts)] })
}

fn find_missing_object(message: &str) -> Option<String> {
    let kinds = [
        ("configmap", "ConfigMap"),
        ("secret", "Secret"),
        ("persistentvolumeclaim", "PersistentVolumeClaim"),
    ];
    kinds.into_iter().find_map(|(resource, kind)| {
        let (name, after) = message.split_once(&format!("{resource} \""))?.1.split_once('"')?;
        after.starts_with(" not found").then(|| format!("{kind} {name}"))
    })
}

pub fn unschedulable(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let facts = view
        .member
        .facts
        .as_deref()
        .filter(|facts| facts.reason.as_deref() == Some(UNSCHEDULABLE) && !facts.terminating)?;
    let is_new = facts.pod_since.is_some_and(|since| since.plus_ms(CREATION_MS) > scene.now);
    if is_new || !view.member.is_out_for(CREATION_MS, scene.now) {
        return None;
    }
    let message = facts.message.as_deref()?;
    // The rest says why preemption doesn't help.
    let obstacles = message.split(" preemption: ").next()?;
    let fault = match (
        obstacles.contains("Insufficient "),
        obstacles.contains("PersistentVolume") || obstacles.contains(" volume"),
    ) {
        (true, false) => ServerFault::NodesLackResources,
        (false, true) => ServerFault::VolumeUnavailable,
        _ => ServerFault::NoNodeFits,
    };
    Some(Cause::new(view, fault, [status_clue(scene, view, facts)]))
}

pub fn memory_limit(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let facts = view.member.facts.as_deref()?;
    let at = facts.oom_killed_at.filter(|at| keeps_restarting(scene, view, *at))?;
    let clue = Clue {
        myid: view.member.myid,
        at,
        source: ClueSource::Pod,
        text: format!("OOMKilled, restartCount: {}", facts.restarts),
    };
    Some(Cause::new(view, ServerFault::MemoryLimitReached, [clue]))
}

pub fn killed_by_probe(scene: &Scene<'_>, view: &MemberView<'_>) -> Option<Cause> {
    let member = &view.member;
    let events = || pod_events(scene, &member.pod);
    let kill = events().find(|event| {
        event.reason == "Killing" && event.message.contains(" probe, will be restarted")
    })?;
    let facts = member.facts.as_deref()?;
    // A server that a probe ends has no exit code of its own.
    let has_exited = facts.last_exit_code.is_some_and(|code| (1..128).contains(&code));
    // With a probe that can never pass, the server serves for a while after each restart.
    let is_between_kills =
        kill.count >= MIN_RESTARTS && facts.restarts >= MIN_RESTARTS && scene.is_recent(kill.at);
    let is_of_earlier_pod = facts.pod_since.is_some_and(|since| kill.at < since);
    if has_exited
        || is_of_earlier_pod
        || facts.terminating
        || !is_between_kills && !keeps_restarting(scene, view, kill.at)
    {
        return None;
    }
    let failure = events()
        .find(|event| event.reason == "Unhealthy" && !event.message.starts_with("Readiness"));
    Some(Cause::new(
        view,
        ServerFault::KilledByProbe,
        [kill].into_iter().chain(failure).map(|event| event_clue(member.myid, event)),
    ))
}

/// Returns whether the container was ended at this time, not for the first time, and the member
/// hasn't served since.
fn keeps_restarting(scene: &Scene<'_>, view: &MemberView<'_>, ended_at: Timestamp) -> bool {
    let member = &view.member;
    let has_restarted = member.facts.as_ref().is_some_and(|facts| facts.restarts >= MIN_RESTARTS);
    has_restarted
        && !member.state.is_serving()
        && view.probe.served_at < Some(ended_at)
        && !scene.has_outlived(member, ended_at)
}

/// Returns a pod's events, newest first.
fn pod_events<'a>(
    scene: &Scene<'a>,
    pod: &'a str,
) -> impl Iterator<Item = &'a KubeEvent> + use<'a> {
    scene
        .observed
        .events
        .iter()
        .map(AsRef::as_ref)
        .filter(move |event: &&KubeEvent| event.object.strip_prefix("Pod ") == Some(pod))
}

fn event_clue(myid: MyId, event: &KubeEvent) -> Clue {
    Clue {
        myid,
        at: event.at,
        source: ClueSource::Event,
        text: format!("{}: {}", event.reason, event.message),
    }
}

fn status_clue(scene: &Scene<'_>, view: &MemberView<'_>, facts: &PodFacts) -> Clue {
    let text = [facts.reason.as_deref(), facts.message.as_deref()]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(": ");
    Clue { myid: view.member.myid, at: scene.observed.seen_at, source: ClueSource::Pod, text }
}
