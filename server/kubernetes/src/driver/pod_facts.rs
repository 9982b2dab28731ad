//! The Kubernetes status of a member's pod, with the most informative reason why it isn't running.
//! This says nothing about whether the member is serving.

use std::sync::Arc;

use k8s_openapi::{
    api::core::v1::ContainerStateTerminated, apimachinery::pkg::apis::meta::v1::Time,
};
use menagerie_model::{
    Timestamp,
    ensemble::{
        member::{PodFacts, UNSCHEDULABLE},
        status::KubeEvent,
    },
};

use crate::pod::{ContainerState, ContainerStatus, Pod, PodStatus};

/// Reasons of events that explain why a container can't be created.
const MOUNT_EVENTS: [&str; 4] =
    ["FailedMount", "FailedAttachVolume", "FailedCreatePodSandBox", "FailedMapVolume"];
/// Waiting reasons that are part of a normal start.
const STARTING_REASONS: [&str; 2] = ["ContainerCreating", "PodInitializing"];

/// Why a pod isn't ready.
struct Reason {
    /// Such as `CrashLoopBackOff`.
    name: String,
    message: Option<String>,
}

/// Summarises a pod's status. `container` names the ZooKeeper container.
pub fn from_pod(pod: &Pod, container: Option<&str>, events: &[Arc<KubeEvent>]) -> PodFacts {
    let status = &pod.status;
    let containers = &status.container_statuses;
    let server =
        containers.iter().find(|c| Some(c.name.as_str()) == container).or(containers.first());
    let ready = !containers.is_empty() && containers.iter().all(|c| c.ready);
    let (reason, message) = if !ready && let Some(reason) = not_ready_reason(pod, status, events) {
        (Some(reason.name), reason.message)
    } else {
        (None, None)
    };
    let pod_started_at = status.start_time.as_ref().map(timestamp);
    let created_at = pod.metadata.creation_timestamp.as_ref().map(timestamp);
    PodFacts {
        uid: pod.metadata.uid.clone().unwrap_or_default().into(),
        phase: status.phase.clone().unwrap_or_else(|| "Unknown".into()),
        ready,
        reason,
        message,
        exit_code: if ready { None } else { server.and_then(exit_code) },
        last_exit_code: server.and_then(exit_code),
        oom_killed_at: server.and_then(oom_killed_at),
        restarts: containers
            .iter()
            .map(|c| u32::try_from(c.restart_count).unwrap_or_default())
            .sum(),
        node: pod.spec.node_name.clone(),
        ip: status.pod_ip.clone().filter(|ip| !ip.is_empty()),
        started_at: server.and_then(started_at).or(pod_started_at),
        pod_since: pod_started_at.or(created_at),
        terminating: pod.metadata.deletion_timestamp.is_some(),
        revision: pod.revision.clone(),
        image: image(pod, container),
        replaced_at: expires_at(pod),
        is_stand_in: false,
    }
}

fn timestamp(time: &Time) -> Timestamp {
    Timestamp::from_ms(time.0.as_millisecond())
}

/// Returns the earliest expiry annotation. Stackable's restarter evicts the pod then, about once a
/// day.
fn expires_at(pod: &Pod) -> Option<Timestamp> {
    let expiries = pod
        .metadata
        .annotations
        .iter()
        .flatten()
        .filter(|(key, _)| key.starts_with("restarter.stackable.tech/expires-at."));
    let times =
        expiries.filter_map(|(_, at)| serde_json::from_value::<Time>(at.as_str().into()).ok());
    times.map(|at| timestamp(&at)).min()
}

/// Picks the most specific cause: a waiting container, scheduling, a failed container, mounting,
/// the pod's reason, then the last termination.
fn not_ready_reason(pod: &Pod, status: &PodStatus, events: &[Arc<KubeEvent>]) -> Option<Reason> {
    let containers = || status.init_container_statuses.iter().chain(&status.container_statuses);
    containers()
        .find_map(waiting_reason)
        .or_else(|| scheduling_reason(status))
        .or_else(|| containers().find_map(failure_reason))
        .or_else(|| mount_reason(pod, events))
        .or_else(|| pod_reason(status))
        .or_else(|| containers().find_map(|c| last_termination(c).map(termination_reason)))
}

fn waiting_reason(container: &ContainerStatus) -> Option<Reason> {
    let waiting = container.state.as_ref()?.waiting.as_ref()?;
    let reason =
        waiting.reason.clone().filter(|reason| !STARTING_REASONS.contains(&reason.as_str()))?;
    // The last termination is more useful than "back-off 20s restarting failed container".
    let message = match last_termination(container) {
        Some(termination) => termination_reason(termination).message,
        None => waiting.message.clone(),
    };
    Some(Reason { name: reason, message })
}

fn failure_reason(container: &ContainerStatus) -> Option<Reason> {
    let termination = container.state.as_ref()?.terminated.as_deref()?;
    (termination.exit_code != 0).then(|| termination_reason(termination))
}

fn pod_reason(status: &PodStatus) -> Option<Reason> {
    let name = status.reason.clone().filter(|reason| !reason.is_empty())?;
    Some(Reason { name, message: status.message.clone() })
}

fn scheduling_reason(status: &PodStatus) -> Option<Reason> {
    let scheduled =
        status.conditions.iter().find(|c| c.type_ == "PodScheduled" && c.status == "False")?;
    Some(Reason {
        name: scheduled.reason.clone().unwrap_or_else(|| UNSCHEDULABLE.into()),
        message: scheduled.message.clone(),
    })
}

fn mount_reason(pod: &Pod, events: &[Arc<KubeEvent>]) -> Option<Reason> {
    let object = format!("Pod {}", pod.metadata.name.as_deref()?);
    let created = pod.metadata.creation_timestamp.as_ref()?.0.as_millisecond();

    let event = events
        .iter()
        .filter(|event| event.object == object && event.at.ms() >= created)
        .find(|event| MOUNT_EVENTS.contains(&event.reason.as_str()))?;
    Some(Reason { name: event.reason.clone(), message: Some(event.message.clone()) })
}

fn last_termination(container: &ContainerStatus) -> Option<&ContainerStateTerminated> {
    container.last_state.as_ref()?.terminated.as_deref()
}

fn exit_code(container: &ContainerStatus) -> Option<i32> {
    let terminated = container.state.as_ref().and_then(|state| state.terminated.as_deref());
    terminated.or_else(|| last_termination(container)).map(|termination| termination.exit_code)
}

fn oom_killed_at(container: &ContainerStatus) -> Option<Timestamp> {
    let termination = container
        .state
        .as_ref()
        .and_then(|state| state.terminated.as_deref())
        .or_else(|| last_termination(container))?;
    if termination.reason.as_deref() != Some("OOMKilled") {
        return None;
    }
    termination.finished_at.as_ref().map(timestamp)
}

/// Returns the reason, such as `OOMKilled` or `Error`, with the exit code and the termination
/// message.
fn termination_reason(termination: &ContainerStateTerminated) -> Reason {
    let reason = termination
        .reason
        .clone()
        .filter(|reason| !reason.is_empty())
        .unwrap_or_else(|| "Error".into());
    let code = format!("exit code {}", termination.exit_code);
    let message = match termination.message.as_deref().map(str::trim) {
        Some(text) if !text.is_empty() => format!("{reason}, {code}: {text}"),
        _ => format!("{reason}, {code}"),
    };
    Reason { name: reason, message: Some(message) }
}

fn started_at(container: &ContainerStatus) -> Option<Timestamp> {
    let ContainerState { running: Some(running), .. } = container.state.as_deref()? else {
        return None;
    };
    running.started_at.as_ref().map(timestamp)
}

fn image(pod: &Pod, container: Option<&str>) -> Option<String> {
    let containers = &pod.spec.containers;
    containers
        .iter()
        .find(|c| Some(c.name.as_str()) == container)
        .or(containers.first())?
        .image
        .clone()
}
