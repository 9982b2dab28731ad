//! Member faults, including changes that users make with kubectl, bypassing Menagerie.
//!
//! Only one is active at a time across all ensembles, and only where all other members are serving.

use std::time::Duration;

use serde_json::json;
use tokio::time::{Instant, sleep};

use super::{choose_victim, wait_until_steady};
use crate::{
    ChaosResult, harness::Harness, monitor::PodState, node::signal_pod, rng::Rng, runner::Kind,
};

#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// A user deletes the pod.
    Deleted,
    /// The pod's processes are suspended.
    Frozen,
    /// All traffic to and from the pod is dropped.
    Partitioned,
    /// The pod's processes run only a fifth of the time.
    Slow,
    /// The node is drained one pod at a time, as disruption budgets allow.
    Drained,
    /// A user scales the StatefulSet down by one.
    ScaledByHand,
    RestartedByHand,
    /// The PersistentVolumeClaim is deleted along with the pod.
    VolumeLost,
}

const FAULTS: [(u8, Fault); 8] = [
    (5, Fault::Deleted),
    (4, Fault::Frozen),
    (4, Fault::Partitioned),
    (3, Fault::Slow),
    (3, Fault::Drained),
    (1, Fault::ScaledByHand),
    (2, Fault::RestartedByHand),
    (1, Fault::VolumeLost),
];

const STEADY_TIMEOUT: Duration = Duration::from_secs(30);

/// Injects one random fault and waits until it is over.
pub async fn inject(harness: &Harness, rng: &mut Rng) -> ChaosResult {
    // Losing a member while an API request is stalled would be two faults at once.
    let Ok(_guard) = harness.fault_lock.try_lock() else { return Ok(()) };
    let fault = rng.choose_weighted(&FAULTS).unwrap_or(Fault::Deleted);
    let duration = rng.seconds(2.0, 15.0);
    let Some((namespace, ensemble)) = choose_victim(harness, rng) else { return Ok(()) };
    let members = harness.monitor.with(|timeline| timeline.current_pods(&namespace));
    let (name, uid, ip, _) = &members[rng.below(members.len())];
    harness.stats.record_fault(&format!("member {fault:?}"));
    harness.log.record(ensemble, format!("FAULT {fault:?}: {name}, {duration:.1?}"));
    match fault {
        Fault::Deleted => harness
            .node
            .kubectl(&format!("delete pod -n {namespace} {name} --wait=false"))
            .map(drop)?,
        Fault::Frozen => {
            signal_pod(uid, "-STOP")?;
            sleep(duration).await;
            signal_pod(uid, "-CONT")?;
        }
        Fault::Partitioned => {
            let partition = harness.node.partition(ip)?;
            sleep(duration).await;
            drop(partition);
        }
        Fault::Slow => {
            let deadline = Instant::now() + duration;
            while Instant::now() < deadline {
                signal_pod(uid, "-STOP")?;
                sleep(Duration::from_millis(400)).await;
                signal_pod(uid, "-CONT")?;
                sleep(Duration::from_millis(100)).await;
            }
        }
        Fault::Drained => drain(harness, &namespace, &members).await?,
        Fault::ScaledByHand => scale(harness, &namespace, ensemble, members.len()).await?,
        Fault::RestartedByHand => harness
            .node
            .kubectl(&format!("rollout restart -n {namespace} statefulset/zk"))
            .map(drop)?,
        Fault::VolumeLost => lose_volume(harness, &namespace, ensemble, name)?,
    }
    harness.log.record(ensemble, format!("FAULT {fault:?} is over"));
    Ok(())
}

/// Evicts the pods one at a time.
///
/// Disruption budgets count Ready pods, which may not be serving. So, like a careful administrator,
/// this also waits for the members.
async fn drain(
    harness: &Harness,
    namespace: &str,
    members: &[(String, String, String, PodState)],
) -> ChaosResult {
    for (name, ..) in members {
        if !wait_until_steady(harness, namespace, STEADY_TIMEOUT).await {
            return Ok(());
        }
        let eviction = json!({
            "apiVersion": "policy/v1",
            "kind": "Eviction",
            "metadata": { "name": name, "namespace": namespace },
        });
        let path = format!("create --raw /api/v1/namespaces/{namespace}/pods/{name}/eviction -f -");
        if let Err(error) = harness.node.kubectl_with_input(&path, &eviction.to_string()) {
            harness
                .log
                .record(harness.activity(namespace).ensemble, format!("eviction refused: {error}"));
        }
        sleep(Duration::from_secs(1)).await;
    }
    Ok(())
}

/// Scales the StatefulSet down by one. Scales it back up if it is one that Menagerie can't scale.
async fn scale(harness: &Harness, namespace: &str, ensemble: &str, members: usize) -> ChaosResult {
    let scale_to = |members: usize| {
        harness.node.kubectl(&format!("scale -n {namespace} statefulset/zk --replicas={members}"))
    };
    scale_to(members - 1)?;
    if is_kind(ensemble, Kind::Others) || is_kind(ensemble, Kind::Helm) {
        sleep(Duration::from_secs(10)).await;
        scale_to(members)?;
    }
    Ok(())
}

/// Deletes a member's volume and pod, so that it comes back empty and must sync from the others.
///
/// Skips operator-managed ensembles, because operators identify members by the files on the volume.
fn lose_volume(harness: &Harness, namespace: &str, ensemble: &str, pod: &str) -> ChaosResult {
    if is_kind(ensemble, Kind::Pravega) || is_kind(ensemble, Kind::Saola) {
        return Ok(());
    }
    harness.node.kubectl(&format!("delete pvc -n {namespace} data-{pod} --wait=false"))?;
    harness.node.kubectl(&format!("delete pod -n {namespace} {pod} --wait=false")).map(drop)
}

/// Returns whether a label, such as `own` or `own2`, belongs to an ensemble of this kind.
fn is_kind(label: &str, kind: Kind) -> bool {
    label.trim_end_matches(|c: char| c.is_ascii_digit()) == kind.name()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbered_label_keeps_its_kind() {
        assert_eq!(
            ["own", "own2", "own10", "others2"].map(|label| is_kind(label, Kind::Own)),
            [true, true, true, false]
        );
    }
}
