//! Runs a restore or a recovery: holds the members, saves their data, puts the backup's files
//! beside it, and switches them all at once.
//!
//! # Invariants
//!
//! - An operation that ends before the switch lets the members start with their earlier data.
//! - The members switch only to files that the ensemble's own image has loaded, with its settings.
//! - A lost member's claim is deleted only once the store has the data that the plan has promised.
//! - The earlier data is removed only after it was saved, and after the restored tree was found
//!   equal to the backup.

mod hold;

use std::time::Duration;

use futures::future::join_all;
use menagerie_core::error::Error;
use menagerie_model::{
    MyId, Zxid,
    actions::{
        intent::Intent,
        replace::LostMember,
        restore::{RestoreFact, RestoreStep},
    },
    operations::{Condition, ControlRequest, DataWatermark, FailureReason, StepRecord, StepState},
    plan::{GuardFact, Step},
};
use menagerie_planner::restore::{check_settings, promised_write};
use tokio::time::timeout;
use tracing::warn;

use self::hold::{ask_held, await_held, hold, replace_lost};
use super::{
    conditions::check,
    guard,
    halt::Halt,
    run::Run,
    services::{RestoreMember, Staged},
    snapshot::Snapshot,
};

/// For steps that only read, or that start over.
const ATTEMPTS: u8 = 3;
const RETRY_DELAY: Duration = Duration::from_secs(5);
/// A pod on an unreachable node never responds.
const EXEC_TIMEOUT: Duration = Duration::from_secs(15);

pub(super) async fn run_step(run: &mut Run<'_>, step: &RestoreStep) -> Result<(), Halt> {
    match step {
        RestoreStep::Verify => verify(run).await,
        RestoreStep::Hold { lost } => hold(run, lost).await,
        RestoreStep::Switch => switch(run).await,
        RestoreStep::Save | RestoreStep::Stage { .. } | RestoreStep::Compare => {
            for _ in 1..ATTEMPTS {
                match move_data(run, step).await {
                    Err(Halt::Failed(FailureReason::RestoreFailed { reason, .. })) => {
                        warn!(
                            operation.id = %run.id,
                            error = reason,
                            "will repeat a step of the restore"
                        );
                        run.sleep(RETRY_DELAY).await?;
                    }
                    result => return result,
                }
            }
            move_data(run, step).await
        }
    }
}

async fn move_data(run: &mut Run<'_>, step: &RestoreStep) -> Result<(), Halt> {
    run.renew_deadline();
    match step {
        RestoreStep::Stage { voters } => stage(run, voters).await,
        RestoreStep::Save => save(run).await,
        _ => compare(run).await,
    }
}

/// Lets held members go on after a failure or an abort. Returns `halt`, with whether they had
/// already switched.
pub(super) async fn release_members(run: &mut Run<'_>, mut halt: Halt) -> Halt {
    let has_held = find_step(run, |step| matches!(step, RestoreStep::Hold { .. }))
        .is_some_and(|record| record.started_at.is_some());
    if !has_held
        || !matches!(halt, Halt::Failed(_) | Halt::Aborted)
        || matches!(halt, Halt::Failed(FailureReason::EnsembleGone))
    {
        return halt;
    }
    run.renew_deadline();
    match release(run).await {
        Ok(is_switched) => {
            if let Halt::Failed(FailureReason::RestoreFailed { has_switched, .. }) = &mut halt {
                *has_switched = is_switched;
            }
            halt
        }
        // Pausing keeps the operation open, and the next engine tries again.
        Err(Halt::Failed(reason)) if reason != FailureReason::EnsembleGone => Halt::Blocked(reason),
        Err(halt) => halt,
    }
}

async fn release(run: &mut Run<'_>) -> Result<bool, Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    let is_switched = loop {
        match cluster.release_members(&name, restore_id(run)).await {
            Ok(is_switched) => break is_switched,
            Err(error) => run.wait_to_rewrite_template(error).await?,
        }
    };
    if !is_switched {
        // They only take space.
        join_all(members(run).iter().map(|member| timeout(EXEC_TIMEOUT, member.files.discard())))
            .await;
    }
    recreate_held_pods(run).await?;
    Ok(is_switched)
}

/// The time of the request, which every engine knows, and which grows from one restore to the next.
const fn restore_id(run: &Run<'_>) -> i64 {
    run.requested_at.ms()
}

fn members(run: &Run<'_>) -> Vec<RestoreMember> {
    run.services.restore_members(&run.name, restore_id(run))
}

fn find_step<'a>(
    run: &'a Run<'_>,
    is_wanted: impl Fn(&RestoreStep) -> bool,
) -> Option<&'a StepRecord> {
    run.progress
        .steps
        .iter()
        .find(|record| matches!(&record.step, Step::Restore(step) if is_wanted(step)))
}

fn failed(reason: String) -> Halt {
    Halt::Failed(FailureReason::RestoreFailed { reason, has_switched: false })
}

fn refused(fact: RestoreFact) -> Halt {
    Halt::Failed(FailureReason::GuardFailed { fact: GuardFact::Restore(fact) })
}

async fn record(
    run: &mut Run<'_>,
    condition: Condition,
    met: bool,
    evidence: impl Into<String>,
) -> Result<(), Halt> {
    run.save_checks(vec![check(condition, met, evidence.into(), run.clock.now())]).await
}

/// Waits for work that grows with the data, so the step's timeout doesn't apply.
async fn supervise<T>(
    run: &mut Run<'_>,
    condition: Condition,
    work: impl Future<Output = Result<T, Error>>,
) -> Result<T, Halt> {
    record(run, condition, false, "").await?;
    let after_s = run.backup_timeout_s;
    match run.until_interrupted(timeout(Duration::from_secs(after_s.into()), work)).await? {
        Ok(result) => result.map_err(|error| failed(error.chain())),
        Err(_) => Err(Halt::Failed(FailureReason::TimedOut { condition, after_s })),
    }
}

async fn verify(run: &mut Run<'_>) -> Result<(), Halt> {
    guard::ensure_allowed(run).await?;
    let services = run.services;
    let name = run.name.clone();
    let intent = run.plan.intent.clone();
    let (evidence, contents) =
        supervise(run, Condition::BackupVerified, services.verify_restore(&name, &intent)).await?;
    // The plan knew only the backup, and not what the logs add to it.
    if matches!(intent, Intent::Restore { .. }) {
        let settings = services.own_settings(&name).await.map_err(|error| failed(error.chain()))?;
        check_settings(&contents, &settings).map_or(Ok(()), |fact| Err(refused(fact)))?;
    }
    record(run, Condition::BackupVerified, true, evidence).await
}

/// Returns the members that the user has given up.
fn lost_members(run: &Run<'_>) -> Vec<LostMember> {
    let lost = run.progress.steps.iter().filter_map(|record| match &record.step {
        Step::Restore(RestoreStep::Hold { lost }) => Some(lost),
        _ => None,
    });
    lost.flatten().cloned().collect()
}

async fn save(run: &mut Run<'_>) -> Result<(), Halt> {
    let lost = lost_members(run);
    let members = await_held(run, &lost, false).await?;
    let services = run.services;
    let name = run.name.clone();
    let saved =
        supervise(run, Condition::DataSaved, services.save_before_restore(&name, &members)).await?;
    record(run, Condition::DataSaved, saved.is_complete, saved.evidence).await
}

async fn stage(run: &mut Run<'_>, voters: &[MyId]) -> Result<(), Halt> {
    let lost = lost_members(run);
    let mut members = await_held(run, &lost, false).await?;
    let services = run.services;
    let name = run.name.clone();
    if matches!(run.plan.intent, Intent::Recover { .. }) {
        let promised = promised_write(&run.plan);
        supervise(run, Condition::FilesStaged, services.check_recovery_source(&name, promised))
            .await?;
    }
    if !lost.is_empty() {
        // Their claims are deleted only for files that ZooKeeper accepts.
        if let Some(survivor) = members.first() {
            stage_on(run, std::slice::from_ref(survivor), voters).await?;
        }
        members = replace_lost(run, lost).await?;
    }
    if !voters.iter().all(|voter| members.iter().any(|member| member.myid == *voter)) {
        return Err(run.conflict());
    }
    let (zxid, evidence) = stage_on(run, &members, voters).await?;
    // A later leader with a lower zxid has the earlier data.
    run.progress.steps[run.step_index].watermark = Some(DataWatermark { zxid, znodes: 0 });
    record(run, Condition::FilesStaged, true, evidence).await
}

/// Returns the last zxid in the files, and evidence that ZooKeeper has loaded them.
async fn stage_on(
    run: &mut Run<'_>,
    members: &[RestoreMember],
    voters: &[MyId],
) -> Result<(Zxid, String), Halt> {
    let services = run.services;
    let name = run.name.clone();
    let intent = run.plan.intent.clone();
    match supervise(
        run,
        Condition::FilesStaged,
        services.stage_restore(&name, &intent, members, voters),
    )
    .await?
    {
        Staged::Loaded { pod, zxid, znodes } => Ok((
            zxid,
            format!("{0} of {0}, zxid {zxid}; {pod} loads {znodes} znodes", members.len()),
        )),
        Staged::Refused(fact) => Err(refused(fact)),
    }
}

async fn switch(run: &mut Run<'_>) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let name = run.name.clone();
    loop {
        // This is the last moment at which an abort keeps the earlier data, unless an earlier
        // attempt has switched after all.
        if run.save().await? == Some(ControlRequest::Abort) && !release(run).await? {
            return Err(Halt::Aborted);
        }
        // The next transactions don't continue the shipped ones.
        if let Err(error) = run.store.close_log_chain(&run.plan.uid).await {
            warn!(operation.id = %run.id, %error, "could not stop shipping the logs of `{name}`");
            run.sleep(RETRY_DELAY).await?;
            continue;
        }
        match cluster.switch_members(&name, restore_id(run)).await {
            Ok(()) => break,
            Err(error) => run.wait_to_rewrite_template(error).await?,
        }
    }
    record(run, Condition::FilesSwitched, true, "").await?;
    recreate_held_pods(run).await
}

/// A running pod sees a changed ConfigMap only after a minute or two, but a new one at once.
async fn recreate_held_pods(run: &mut Run<'_>) -> Result<(), Halt> {
    let cluster = run.cluster()?;
    let Some(snapshot) = Snapshot::take(run.state, &run.name, run.clock) else { return Ok(()) };
    let answers = ask_held(&members(run)).await;
    for member in snapshot
        .status
        .desired_members()
        .filter(|member| answers.get(&member.myid) == Some(&Some(true)))
    {
        let Some(facts) = &member.facts else { continue };
        if let Err(error) =
            cluster.delete_pod(&run.name.namespace, &member.pod, &facts.uid, false).await
        {
            warn!(
                operation.id = %run.id,
                %error,
                "could not recreate {}, so it starts later",
                member.pod
            );
        }
    }
    Ok(())
}

async fn compare(run: &mut Run<'_>) -> Result<(), Halt> {
    let staged = find_step(run, |step| matches!(step, RestoreStep::Stage { .. }))
        .and_then(|record| record.watermark);
    let staged = staged.ok_or_else(|| failed("the restored zxid wasn't recorded".into()))?.zxid;
    run.await_snapshot().await?;
    let members = members(run);
    let services = run.services;
    let name = run.name.clone();
    let intent = run.plan.intent.clone();
    let evidence = supervise(
        run,
        Condition::TreeEqual,
        services.compare_restore(&name, &intent, &members, staged),
    )
    .await?;
    record(run, Condition::TreeEqual, true, evidence).await?;
    let is_saved = |record: &StepRecord| {
        record.state == StepState::Done && record.checks.iter().all(|check| check.met)
    };
    if find_step(run, |step| *step == RestoreStep::Save).is_some_and(is_saved) {
        for member in &members {
            if let Err(error) = member.files.remove_earlier_data().await {
                warn!(
                    operation.id = %run.id,
                    %error,
                    "could not remove the earlier data of member {}",
                    member.myid
                );
            }
        }
    }
    // A failure is logged and shown with the backups, and doesn't make the restore less complete.
    run.until_interrupted(services.back_up_after_restore(&name)).await.map(drop)
}
