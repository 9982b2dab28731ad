//! Stops or starts a whole ensemble with a single write, made only over the state that the plan
//! saw.
//!
//! Then waits for the pods and, after a stop, verifies every claim. Waiting for the members to
//! serve again is a separate step (`create`).

use menagerie_kubernetes::{Cluster, LiveStopState, PatchTarget, StopCommand, WriteError};
use menagerie_model::{
    ensemble::member::Volume,
    operations::{Check, Condition, FailureReason},
};

use super::{
    conditions::check,
    data_loss, guard,
    halt::Halt,
    last_known_good,
    run::Run,
    snapshot::Snapshot,
    upgrade::patch_target,
    write::{Found, Write},
};

/// Stops all members, and waits until their pods are gone while their claims remain.
pub(super) async fn stop_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    last_known_good::record(run).await?;
    data_loss::record_watermark(run, None).await?;
    let command = StopCommand::Stop { members, at: run.clock.now(), by: run.requested_by.clone() };
    // Members beyond the planned number wouldn't be started again. Fewer means that some were
    // removed outside Menagerie.
    write(
        run,
        &command,
        |current| current.is_stopped,
        |current| current.replicas.is_none_or(|replicas| replicas <= members),
    )
    .await?;
    run.wait_until(0, |snapshot| {
        vec![
            command_written(snapshot, true),
            pods_gone(snapshot),
            volumes_retained(snapshot, members),
        ]
    })
    .await
}

/// Starts as many members as there were before the stop.
pub(super) async fn start_all(run: &mut Run<'_>, members: u16) -> Result<(), Halt> {
    data_loss::load_stop_watermark(run).await?;
    let command = StopCommand::Start { members };
    let is_done = |current: &LiveStopState| {
        !current.is_stopped && current.replicas.is_none_or(|replicas| replicas == members)
    };
    write(run, &command, is_done, |current| current.is_stopped).await?;
    run.wait_until(0, |snapshot| vec![command_written(snapshot, false)]).await
}

fn command_written(snapshot: &Snapshot, stopped: bool) -> Check {
    let met = snapshot.observed.stopped.is_some() == stopped;
    check(
        Condition::RunStateWritten,
        met,
        format!("{} wanted", snapshot.observed.replicas),
        snapshot.at,
    )
}

pub(super) fn pods_gone(snapshot: &Snapshot) -> Check {
    let remaining: Vec<&str> = snapshot
        .status
        .members
        .iter()
        .filter(|member| member.facts.is_some())
        .map(|member| member.pod.as_str())
        .collect();
    check(
        Condition::PodsGone,
        remaining.is_empty() && snapshot.status.replicas == 0,
        remaining.join(", "),
        snapshot.at,
    )
}

fn volumes_retained(snapshot: &Snapshot, members: u16) -> Check {
    let is_retained = |volume: &Volume| !volume.deleting;
    let retained = snapshot
        .status
        .members
        .iter()
        .filter(|member| member.volume.as_ref().is_some_and(is_retained))
        .count();
    check(
        Condition::VolumesRetained,
        retained == usize::from(members),
        format!("{retained} of {members}"),
        snapshot.at,
    )
}

/// Rechecks the guards and writes the command, unless `is_done` holds. A state that is neither done
/// nor as planned is a conflicting change.
pub(super) async fn write(
    run: &mut Run<'_>,
    command: &StopCommand,
    is_done: impl Fn(&LiveStopState) -> bool + Send + Sync,
    is_as_planned: impl Fn(&LiveStopState) -> bool + Send + Sync,
) -> Result<(), Halt> {
    let target = patch_target(run, Condition::RunStateWritten).await?;
    run.apply(&mut SetStopState { target, command, is_done, is_as_planned }).await
}

struct SetStopState<'a, D, P> {
    target: PatchTarget,
    command: &'a StopCommand,
    is_done: D,
    is_as_planned: P,
}

impl<D, P> Write for SetStopState<'_, D, P>
where
    D: Fn(&LiveStopState) -> bool + Send + Sync,
    P: Fn(&LiveStopState) -> bool + Send + Sync,
{
    type Current = String;

    fn object(&self) -> String {
        self.target.title()
    }

    async fn read(&mut self, run: &mut Run<'_>) -> Result<Found<String>, Halt> {
        let current = read(run, &self.target).await?;
        run.ensure_same_ensemble(&current.uid)?;
        if (self.is_done)(&current) {
            return Ok(Found::Applied);
        }
        Ok(if (self.is_as_planned)(&current) {
            Found::Pending(current.resource_version)
        } else {
            Found::Changed
        })
    }

    async fn guard(&self, run: &mut Run<'_>) -> Result<(), Halt> {
        match self.command {
            // Nothing may keep a trial from stopping its member again.
            StopCommand::Trial { is_running: false, .. } => Ok(()),
            _ => guard::ensure_allowed(run).await,
        }
    }

    async fn patch(
        &self,
        cluster: &Cluster,
        namespace: &str,
        version: String,
    ) -> Result<(), WriteError> {
        cluster.set_stop_state(namespace, &self.target, self.command, &version, false).await
    }
}

async fn read(run: &mut Run<'_>, target: &PatchTarget) -> Result<LiveStopState, Halt> {
    let cluster = run.cluster()?;
    let namespace = run.name.namespace.clone();
    run.with_retry(|| cluster.fetch_stop_state(&namespace, target))
        .await?
        .ok_or(Halt::Failed(FailureReason::EnsembleGone))
}
