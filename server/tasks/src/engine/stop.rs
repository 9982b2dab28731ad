//! Stops or starts a whole ensemble with a single write, made only over the state that the plan saw.
//!
//! Then waits for the pods and, after a stop, verifies every claim. Waiting for the members to serve again is a separate step (`create`).

use menagerie_kubernetes::{LiveStopState, StopCommand, StopTarget, WriteError};
use menagerie_model::{
    ensemble::member::Volume,
    operations::{Check, Condition, FailureReason},
};

use super::{conditions::check, data_loss, guard, halt::Halt, last_known_good, run::Run, snapshot::Snapshot};

/// The limit on write attempts. Frequent status updates cause conflicts that are unrelated to the replica count.
const MAX_ATTEMPTS: usize = 8;

/// Stops all members, and waits until their pods are gone while their claims remain.
pub(super) async fn stop_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    last_known_good::record(run).await?;
    data_loss::record_watermark(run, None).await?;
    let command = StopCommand::Stop { members, at: run.services.clock.now(), by: run.requested_by.clone() };
    // Members beyond the planned number wouldn't be started again. Fewer means that some were removed outside Menagerie.
    write(run, &command, |current| current.is_stopped, |current| current.replicas.is_none_or(|replicas| replicas <= members)).await?;
    run.wait_until(0, |snapshot| vec![command_written(snapshot, true), pods_gone(snapshot), volumes_retained(snapshot, members)]).await
}

/// Starts as many members as there were before the stop.
pub(super) async fn start_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    data_loss::load_stop_watermark(run).await?;
    let command = StopCommand::Start { members };
    let is_done = |current: &LiveStopState| !current.is_stopped && current.replicas.is_none_or(|replicas| replicas == members);
    write(run, &command, is_done, |current| current.is_stopped).await?;
    run.wait_until(0, |snapshot| vec![command_written(snapshot, false)]).await
}

fn command_written(snapshot: &Snapshot, stopped: bool) -> Check {
    let met = snapshot.observed.stopped.is_some() == stopped;
    check(Condition::RunStateWritten, met, format!("{} wanted", snapshot.observed.replicas), snapshot.at)
}

pub(super) fn pods_gone(snapshot: &Snapshot) -> Check {
    let remaining: Vec<&str> =
        snapshot.status.members.iter().filter(|member| member.facts.is_some()).map(|member| member.pod.as_str()).collect();
    check(Condition::PodsGone, remaining.is_empty() && snapshot.status.replicas == 0, remaining.join(", "), snapshot.at)
}

fn volumes_retained(snapshot: &Snapshot, members: u16) -> Check {
    let is_retained = |volume: &Volume| !volume.deleting;
    let retained = snapshot.status.members.iter().filter(|member| member.volume.as_ref().is_some_and(is_retained)).count();
    check(Condition::VolumesRetained, retained == usize::from(members), format!("{retained} of {members}"), snapshot.at)
}

/// Rechecks the guards and writes the command, unless `is_done` holds. A state that is neither done nor as planned is a conflicting change.
pub(super) async fn write(
    run: &mut Run<'_>,
    command: &StopCommand,
    is_done: impl Fn(&LiveStopState) -> bool,
    is_as_planned: impl Fn(&LiveStopState) -> bool,
) -> Result<(), Halt> {
    let target = find_target(run).await?;
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    let conflict = || Halt::Failed(FailureReason::Conflict { object: target.title() });
    // Nothing may keep a trial from stopping its member again.
    let mut guards_passed = matches!(command, StopCommand::Trial { is_running: false, .. });
    for _ in 0..MAX_ATTEMPTS {
        let current = read(run, &target).await?;
        if current.uid != run.plan.uid {
            return Err(Halt::Failed(FailureReason::EnsembleGone));
        }
        if is_done(&current) {
            return Ok(());
        }
        if !is_as_planned(&current) {
            return Err(conflict());
        }
        if !guards_passed {
            guard::ensure_allowed(run).await?;
            guards_passed = true;
            continue;
        }
        match cluster.set_stop_state(&namespace, &target, command, &current.resource_version, false).await {
            Ok(()) => return Ok(()),
            // Read the object again: the conflict matters only if the replica count changed.
            Err(WriteError::Conflict { .. }) => run.tick().await?,
            Err(error) => run.wait_to_retry(error).await?,
        }
    }
    Err(conflict())
}

async fn find_target(run: &mut Run<'_>) -> Result<StopTarget, Halt> {
    loop {
        if let Some(snapshot) = run.snapshot().await? {
            return StopTarget::from_ensemble(&snapshot.observed).ok_or(Halt::Failed(FailureReason::EnsembleGone));
        }
        run.check_deadline(Condition::RunStateWritten)?;
        run.tick().await?;
    }
}

async fn read(run: &mut Run<'_>, target: &StopTarget) -> Result<LiveStopState, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.fetch_stop_state(&namespace, target)).await?.ok_or(Halt::Failed(FailureReason::EnsembleGone))
}
