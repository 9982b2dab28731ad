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
    if !member.is_out_for(CREATION_MS, scene.now) || !is_missing(scene, &member.pod) {
        return None;
    }
    let (stateful_set, _) = member.pod.rsplit_once('-')?;
    let object = format!("StatefulSet {stateful_set}");
    let event = scene.observed.events.iter().find(|event| {
        event.object == object
            && is_refusal(event)
            && pod_of(event).is_some_and(|pod| is_missing(scene, pod))
            && !is_overtaken(scene, event)
    })?;
    let fault = match refusing_quota(&event.message) {
        Some(quota) => ServerFault::QuotaExceeded { quota: quota.to_owned() },
        None => ServerFault::PodRefused,
    };
    let clue = (pod_of(event) == Some(&member.pod)).then(|| event_clue(member.myid, event));
    Some(Cause::new(view, fault, clue))
}

fn is_missing(scene: &Scene<'_>, pod: &str) -> bool {
    let members = &scene.observed.members;
    members.iter().any(|member| member.pod == pod && member.is_desired && member.facts.is_none())
}

/// The controller only waits for a claim that is being deleted, as when a member is replaced.
fn is_refusal(event: &KubeEvent) -> bool {
    event.reason == "FailedCreate" && !event.message.ends_with(" is being deleted")
}

/// Returns whether the controller has created the pod since this failure.
fn is_overtaken(scene: &Scene<'_>, failure: &KubeEvent) -> bool {
    scene.observed.events.iter().any(|event| {
        event.object == failure.object
            && event.reason == "SuccessfulCreate"
            && event.at > failure.at
            && pod_of(event) == pod_of(failure)
    })
}

fn refusing_quota(message: &str) -> Option<&str> {
    let (_, rest) =
        message.split_once("exceeded quota: ").or_else(|| message.split_once("failed quota: "))?;
    rest.split([',', ':']).next()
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
    let (_, rest) = event.message.split_once("Pod ")?;
    rest.split(' ').next()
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
        Finding::ImagePullFailed {
            members,
            image: facts.image.clone()?,
            reason: pull_error(message),
        }
    } else {
        Finding::ObjectMissing { members, object: find_missing_object(message)? }
    };
    Some(Cause { finding, clues: vec![status_clue(scene, view, facts)] })
}

/// Returns the last clause of a registry error, if it can be quoted.
fn pull_error(message: &str) -> Option<String> {
    let detail = message.rsplit(": ").next()?.trim();
    let is_quotable =
        !detail.is_empty() && detail.len() <= MAX_PULL_ERROR_BYTES && !detail.contains('"');
    is_quotable.then(|| detail.to_owned())
}

fn find_missing_object(message: &str) -> Option<String> {
    let kinds = [
        ("configmap", "ConfigMap"),
        ("secret", "Secret"),
        ("persistentvolumeclaim", "PersistentVolumeClaim"),
    ];
    kinds.into_iter().find_map(|(resource, kind)| {
        let (_, rest) = message.split_once(&format!("{resource} \""))?;
        let (name, after) = rest.split_once('"')?;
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
    let lacks_resources = obstacles.contains("Insufficient ");
    let lacks_volume = obstacles.contains("PersistentVolume") || obstacles.contains(" volume");
    let fault = match (lacks_resources, lacks_volume) {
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
    let kill = pod_events(scene, &member.pod).find(|event| {
        event.reason == "Killing" && event.message.contains(" probe, will be restarted")
    })?;
    let facts = member.facts.as_deref()?;
    // A server that a probe ends has no exit code of its own.
    let has_exited = facts.last_exit_code.is_some_and(|code| (1..128).contains(&code));
    // With a probe that can never pass, the server serves for a while after each restart.
    let is_between_kills =
        kill.count >= MIN_RESTARTS && facts.restarts >= MIN_RESTARTS && scene.is_recent(kill.at);
    let is_of_earlier_pod = facts.pod_since.is_some_and(|since| kill.at < since);
    if has_exited || is_of_earlier_pod || facts.terminating {
        return None;
    }
    if !is_between_kills && !keeps_restarting(scene, view, kill.at) {
        return None;
    }
    let failure = pod_events(scene, &member.pod)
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
