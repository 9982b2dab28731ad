//! Member faults. Only one is active at a time across all ensembles, and only where all other members are serving.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::{choose_victim, manual};
use crate::{ChaosResult, harness::Harness, node::signal_pod, rng::Rng};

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
        Fault::Deleted => harness.node.kubectl(&format!("delete pod -n {namespace} {name} --wait=false")).map(drop)?,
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
        Fault::Drained => manual::drain(harness, &namespace, &members).await?,
        Fault::ScaledByHand => manual::scale(harness, &namespace, ensemble, members.len()).await?,
        Fault::RestartedByHand => harness.node.kubectl(&format!("rollout restart -n {namespace} statefulset/zk")).map(drop)?,
        Fault::VolumeLost => manual::lose_volume(harness, &namespace, ensemble, name)?,
    }
    harness.log.record(ensemble, format!("FAULT {fault:?} is over"));
    Ok(())
}
