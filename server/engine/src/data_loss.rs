//! Detects data loss across a pod replacement.
//!
//! A watermark is stored before the first pod is removed, so that the next engine has it too. Every
//! later snapshot is compared with it. A leader's zxid never decreases, so a lower one means that
//! writes were lost.
//!
//! # Invariants
//!
//! - An operation fails if the ensemble holds less data than before.

use menagerie_model::{
    Member, MyId, Zxid,
    actions::ActionKind,
    ensemble::member::Srvr,
    operations::{Check, Condition, DataWatermark, FailureReason, OperationState, StepRecord},
};
use tracing::warn;

use super::{
    conditions::{check, is_clearly_fewer},
    guard,
    halt::Halt,
    run::{RETRY_DELAY, Run},
    snapshot::{Snapshot, serving_srvr},
};

/// For this long after a single voter starts serving, no session can have expired, so it has
/// exactly the znodes that were on its disk.
const JUST_RESTARTED_MS: i64 = 3_000;
/// How many recent operations are searched for the last stop. Only failed starts can follow it.
const MAX_OPERATIONS_SEARCHED: u32 = 50;

/// Rechecks the guards before the operation changes anything, and records the watermark.
pub(super) async fn recheck_and_record(run: &mut Run<'_>) -> Result<(), Halt> {
    guard::recheck(run).await?;
    record_watermark(run, None).await
}

/// Records the watermark from the leader and the member about to be removed, unless a previous
/// engine already has.
pub(super) async fn record_watermark(run: &mut Run<'_>, myid: Option<MyId>) -> Result<(), Halt> {
    if run.progress.steps[run.step_index].watermark.is_some() {
        return Ok(());
    }
    if let Some(snapshot) = run.snapshot().await? {
        run.progress.steps[run.step_index].watermark = current_watermark(&snapshot, myid);
        run.save().await?;
    }
    Ok(())
}

/// Loads the watermark from when the ensemble was stopped, to detect data loss after its start.
/// Without one, nothing is compared.
///
/// A failed query is retried. An unreadable record counts as none, because the ensemble could
/// otherwise never be started.
pub(super) async fn load_stop_watermark(run: &mut Run<'_>) -> Result<(), Halt> {
    if run.progress.steps[run.step_index].watermark.is_some() {
        return Ok(());
    }
    run.progress.steps[run.step_index].watermark = loop {
        match watermark_at_stop(run).await {
            Ok(watermark) => break watermark,
            Err(error @ menagerie_store::Error::Unreadable { .. }) => {
                warn!(
                    operation.id = %run.id,
                    %error,
                    "starting `{}` without comparing its data with that before the stop",
                    run.name
                );
                break None;
            }
            Err(error) => {
                warn!(
                    operation.id = %run.id,
                    %error,
                    "could not read the last stop of `{}`",
                    run.name
                )
            }
        }
        run.sleep(RETRY_DELAY).await?;
    };
    run.save().await.map(drop)
}

async fn watermark_at_stop(run: &Run<'_>) -> menagerie_store::Result<Option<DataWatermark>> {
    let store = run.store;
    let newest = store.recent_operations(&run.name, MAX_OPERATIONS_SEARCHED).await?;
    let Some(stop) = newest
        .into_iter()
        .find(|row| row.action == ActionKind::Stop && row.state == OperationState::Succeeded)
    else {
        return Ok(None);
    };
    match store.find_operation(&stop.id).await? {
        Some(stop) if stop.plan.uid == run.plan.uid => Ok(highest_watermark(&stop.steps)),
        _ => Ok(None),
    }
}

fn highest_watermark(steps: &[StepRecord]) -> Option<DataWatermark> {
    steps.iter().filter_map(|record| record.watermark).max_by_key(|watermark| watermark.zxid)
}

/// Checks that the restarted member has reached the watermark.
pub(super) fn data_preserved(snapshot: &Snapshot, member: &Member, before: DataWatermark) -> Check {
    let current = serving_srvr(member);
    let evidence = match current {
        Some(current) => format!("{}, before {}", current.zxid, before.zxid),
        None => "–".to_owned(),
    };
    check(
        Condition::DataRetained,
        current.is_some_and(|current| current.zxid >= before.zxid),
        evidence,
        snapshot.at,
    )
}

/// Returns the zxid of the last write, and the znode count.
///
/// Followers report the last write, but a leader with no write in its epoch reports the zxid of its
/// election. That zxid counts only for a single voter.
fn current_watermark(snapshot: &Snapshot, myid: Option<MyId>) -> Option<DataWatermark> {
    let leader = snapshot.leader().and_then(serving_srvr);
    let member = myid.and_then(|myid| snapshot.member(myid)).and_then(serving_srvr);
    let is_single_voter = snapshot.status.quorum.voters == 1;
    let is_comparable = |srvr: &&Srvr| is_single_voter || srvr.zxid.counter() > 0;
    // Prefer the leader's zxid. Another member's response may be newer, and the leader would then
    // appear to have lost writes.
    let zxid = [leader, member].into_iter().flatten().find(is_comparable).map(|srvr| srvr.zxid);
    let znodes = leader.or(member)?.znodes;
    Some(DataWatermark { zxid: zxid.unwrap_or(Zxid(0)), znodes })
}

impl Run<'_> {
    /// Fails the operation if the ensemble has less data than when the operation began, or when one
    /// of its members was removed.
    pub(super) fn check_data_loss(&self, snapshot: &Snapshot) -> Result<(), Halt> {
        let Some(before) = highest_watermark(&self.progress.steps) else { return Ok(()) };
        match detect_loss(snapshot, before) {
            Some(failure) => Err(Halt::Failed(failure)),
            None => Ok(()),
        }
    }
}

fn detect_loss(snapshot: &Snapshot, before: DataWatermark) -> Option<FailureReason> {
    let leader = snapshot.leader()?;
    let current = serving_srvr(leader)?;
    let has_just_restarted =
        leader.since.is_some_and(|since| since.plus_ms(JUST_RESTARTED_MS) >= snapshot.at);
    let has_fewer_znodes = snapshot.status.quorum.voters == 1
        && has_just_restarted
        && is_clearly_fewer(current.znodes, before.znodes);
    if current.zxid >= before.zxid && !has_fewer_znodes {
        return None;
    }
    let after = DataWatermark { zxid: current.zxid, znodes: current.znodes };
    Some(FailureReason::DataLost { pod: leader.pod.clone(), before, after })
}

#[cfg(test)]
mod tests;
