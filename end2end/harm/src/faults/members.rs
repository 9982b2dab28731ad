//! Member faults. Only one is active at a time across all ensembles, and only where all other members are serving.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::{people, victim};
use crate::{Outcome, dice::Dice, node::signal_pod, site::Site};

#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// A user deletes the pod.
    Deleted,
    /// The pod's processes are suspended.
    Held,
    /// All traffic to and from the pod is dropped.
    CutOff,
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
    (4, Fault::Held),
    (4, Fault::CutOff),
    (3, Fault::Slow),
    (3, Fault::Drained),
    (1, Fault::ScaledByHand),
    (2, Fault::RestartedByHand),
    (1, Fault::VolumeLost),
];

/// Injects one random fault and waits until it is over.
pub async fn strike(site: &Site, dice: &mut Dice) -> Outcome {
    // Losing a member while an API request is stalled would be two faults at once.
    let Ok(_apart) = site.apart.try_lock() else { return Ok(()) };
    let (fault, for_long) = (dice.among(&FAULTS).unwrap_or(Fault::Deleted), dice.seconds(2.0, 15.0));
    let Some((namespace, ensemble)) = victim(site, dice) else { return Ok(()) };
    let members = site.eyes.with(|seen| seen.present(&namespace));
    let (name, uid, ip, _) = &members[dice.below(members.len())];
    site.tally.fault(&format!("member {fault:?}"));
    site.story.tell(ensemble, format!("FAULT {fault:?}: {name}, {for_long:.1?}"));
    match fault {
        Fault::Deleted => site.node.kubectl(&format!("delete pod -n {namespace} {name} --wait=false")).map(drop)?,
        Fault::Held => {
            signal_pod(uid, "-STOP")?;
            sleep(for_long).await;
            signal_pod(uid, "-CONT")?;
        }
        Fault::CutOff => {
            let cut = site.node.cut_off(ip)?;
            sleep(for_long).await;
            drop(cut);
        }
        Fault::Slow => {
            let end = Instant::now() + for_long;
            while Instant::now() < end {
                signal_pod(uid, "-STOP")?;
                sleep(Duration::from_millis(400)).await;
                signal_pod(uid, "-CONT")?;
                sleep(Duration::from_millis(100)).await;
            }
        }
        Fault::Drained => people::drain(site, &namespace, &members).await?,
        Fault::ScaledByHand => people::scale(site, &namespace, ensemble, members.len()).await?,
        Fault::RestartedByHand => site.node.kubectl(&format!("rollout restart -n {namespace} statefulset/zk")).map(drop)?,
        Fault::VolumeLost => people::lose_volume(site, &namespace, ensemble, name)?,
    }
    site.story.tell(ensemble, format!("FAULT {fault:?} is over"));
    Ok(())
}
