//! Faults of members. One at a time in all ensembles, and only where all others serve.

use std::time::Duration;

use tokio::time::{Instant, sleep};

use super::{people, victim};
use crate::{Outcome, dice::Dice, node::signal_pod, site::Site};

#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// Its pod is deleted by somebody.
    Deleted,
    /// Its processes stand still.
    Held,
    /// Nothing reaches it, and it reaches nobody.
    CutOff,
    /// It runs a fifth of the time.
    Slow,
    /// Its node is drained, pod by pod, as budgets allow.
    Drained,
    /// Somebody takes one member away by number.
    ScaledByHand,
    RestartedByHand,
    /// Its claim is deleted with its pod.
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

/// One fault, from its beginning to its end.
pub async fn strike(site: &Site, dice: &mut Dice) -> Outcome {
    // Beside a request that is held on its way another loss would be two faults at once.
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
