//! Stops or starts a whole ensemble with a single write, made only over the state that the plan saw.
//!
//! Then waits for the pods and, after a stop, verifies every claim. Waiting for the members to serve again is a separate step (`create`).

use menagerie_kubernetes::{SeenStop, StopOrder, StopPlace, WriteError};
use menagerie_model::{
    ensemble::member::Volume,
    operation::{Check, Condition, Trouble},
};

use super::{conditions::check, guard, halt::Halt, held, look::Look, run::Run, served};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the replica count.
const TRIES: usize = 8;

/// Stops all members, and waits until their pods are gone while their claims remain.
pub(super) async fn stop_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    served::note(run).await?;
    held::note(run, None).await?;
    let order = StopOrder::Stop { members, at: run.services.clock.now(), by: run.asked_by.clone() };
    // Members beyond the planned number wouldn't be started again. Fewer means that some were removed outside Menagerie.
    write(run, &order, |seen| seen.is_stopped, |seen| seen.replicas.is_none_or(|now| now <= members)).await?;
    run.until(0, |look| vec![written(look, true), pods_gone(look), volumes_stay(look, members)]).await
}

/// Starts as many members as there were before the stop.
pub(super) async fn start_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    held::recall(run).await?;
    let order = StopOrder::Start { members };
    let done = |seen: &SeenStop| !seen.is_stopped && seen.replicas.is_none_or(|now| now == members);
    write(run, &order, done, |seen| seen.is_stopped).await?;
    run.until(0, |look| vec![written(look, false)]).await
}

fn written(look: &Look, stopped: bool) -> Check {
    let met = look.observed.stopped.is_some() == stopped;
    check(Condition::OrderWritten, met, format!("{} wanted", look.observed.replicas), look.at)
}

fn pods_gone(look: &Look) -> Check {
    let left: Vec<&str> = look.status.members.iter().filter(|member| member.facts.is_some()).map(|member| member.pod.as_str()).collect();
    check(Condition::PodsGone, left.is_empty() && look.status.replicas == 0, left.join(", "), look.at)
}

fn volumes_stay(look: &Look, members: u16) -> Check {
    let stays = |volume: &Volume| !volume.deleting;
    let there = look.status.members.iter().filter(|member| member.volume.as_ref().is_some_and(stays)).count();
    check(Condition::VolumesStay, there == usize::from(members), format!("{there} of {members}"), look.at)
}

/// Rechecks the guards and writes the request, unless `is_done` holds. A state that is neither done nor as planned is a conflicting change.
async fn write(
    run: &mut Run<'_>,
    order: &StopOrder,
    done: impl Fn(&SeenStop) -> bool,
    as_planned: impl Fn(&SeenStop) -> bool,
) -> Result<(), Halt> {
    let place = place(run).await?;
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    let conflict = || Halt::Failed(Trouble::Conflict { object: place.object() });
    let mut guarded = false;
    for _ in 0..TRIES {
        let seen = read(run, &place).await?;
        if seen.uid != run.plan.uid {
            return Err(Halt::Failed(Trouble::EnsembleGone));
        }
        if done(&seen) {
            return Ok(());
        }
        if !as_planned(&seen) {
            return Err(conflict());
        }
        if !guarded {
            guard::allows(run).await?;
            guarded = true;
            continue;
        }
        match cluster.set_stop(&namespace, &place, order, &seen.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if the replica count changed.
            Err(WriteError::Conflict { .. }) => run.pause().await?,
            Err(error) => run.later(error).await?,
        }
    }
    Err(conflict())
}

async fn place(run: &mut Run<'_>) -> Result<StopPlace, Halt> {
    loop {
        if let Some(look) = run.look().await? {
            return StopPlace::of(&look.observed).ok_or(Halt::Failed(Trouble::EnsembleGone));
        }
        run.in_time(Condition::OrderWritten)?;
        run.pause().await?;
    }
}

async fn read(run: &mut Run<'_>, place: &StopPlace) -> Result<SeenStop, Halt> {
    let (cluster, namespace) = (run.cluster()?, run.name.namespace.clone());
    run.answered(|| cluster.stop_at(&namespace, place)).await?.ok_or(Halt::Failed(Trouble::EnsembleGone))
}
