//! Runs the operation of a rehearsal or a copy.
//!
//! Both can be repeated from their start, which is how they go on after a pause or the death of a
//! replica.

mod restore;
mod target;

use std::{
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_engine::work::{StepError, StepResult, Work};
use menagerie_model::{
    Zxid,
    actions::data::{DataChange, moves::MoveIntent},
    audit::AuditAction,
    error::AppError,
    moves::{
        ComparedZnodes, Move, MoveBlocker, MoveCheck, MoveFact, MoveMethod, MoveStage, OwnWrites,
        SourceMark, TimedCopy, check_counters,
    },
    plan::GuardOutcome,
    requests::Cause,
    znodes::ZnodePath,
};
use menagerie_store::StoredMove;
use tokio::{
    sync::{Mutex, mpsc},
    time::{Instant, sleep},
};
use tracing::info;

use super::{MoveService, blocked};
use crate::{
    boxed,
    znodes::mirror::{Changes, Checksums, Differences, KnownAcls, Mark, Tree},
};

const REPORT_INTERVAL: Duration = Duration::from_millis(250);
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The batches that wait between the comparison and the writer.
const QUEUED_BATCHES: usize = 2;

/// A move that this replica works on.
struct Run<'a> {
    moves: &'a MoveService,
    work: &'a Work,
    cx: RequestContext,
    stored: &'a mut StoredMove,
    progress: &'a AtomicU64,
    /// Held from a write until the move has recorded it. The run isn't stopped meanwhile.
    unrecorded: &'a Mutex<()>,
    /// Whether this run has claimed the target, and hasn't noted its writes yet.
    is_writing: bool,
}

impl MoveService {
    /// Rehearses or copies, as the move's stage says, and records the result in the move.
    #[boxed]
    pub async fn run_step(&self, work: &Work) -> StepResult {
        let wait = || StepError::Wait { delay: POLL_INTERVAL, cause: None };
        let mut stored =
            self.find_running(work).await?.ok_or_else(|| blocked(MoveBlocker::WrongStage))?;
        match stored.state.stage {
            MoveStage::Rehearsing | MoveStage::Copying => {}
            // An earlier engine has recorded the result, and died.
            stage if stage != MoveStage::Cancelled && stored.state.failure.is_none() => {
                return Ok(());
            }
            _ => return Err(blocked(MoveBlocker::WrongStage).into()),
        }
        // A replica that hasn't listed a cluster would take its ensemble for deleted.
        let clusters = [&stored.state.source.cluster, &stored.state.target.cluster];
        if !clusters.iter().all(|name| self.state.is_listed(name)) && !self.is_abandoned(&stored) {
            return Err(wait());
        }
        let Ok(_permit) = self.copies.try_acquire() else { return Err(wait()) };

        let (progress, unrecorded) = (AtomicU64::new(0), Mutex::new(()));
        let total =
            self.state.statuses.find(&stored.state.source).and_then(|row| row.status.znodes);
        let passes = count_passes(&stored.state);
        let copy = Box::pin(self.run_stage(work, &mut stored, &progress, &unrecorded));
        let result = tokio::select! {
            result = copy => Some(result),
            () = report_until_stopped(work, &progress, passes, total, &unrecorded) => None,
        };
        let Some(result) = result else {
            work.stop_if_asked().await;
            return Err(wait());
        };
        if let Ok(copy) = &result {
            work.report(copy.znodes, None);
        }
        record_result(&mut stored.state, &result);
        // The move was cancelled, and the engine has yet to see the abort.
        if !self.store.save_running_move(&work.lease, &stored).await? {
            return Err(wait());
        }
        result.map(drop).map_err(StepError::Failed)
    }

    /// Aborts the restore that an aborted operation has started. The target keeps what was copied.
    #[boxed]
    pub async fn clean_up(&self, work: &Work) -> StepResult {
        let Some(stored) = self.find_running(work).await? else { return Ok(()) };
        if let Some(id) = &stored.state.operation {
            let intent = self.audit.internal_intent(AuditAction::Abort);
            self.abort(id, intent.with_ensemble(&work.ensemble)).await?;
        }
        Ok(())
    }

    /// Returns the move of an operation, unless it has another by now.
    async fn find_running(&self, work: &Work) -> Result<Option<StoredMove>> {
        let Some(DataChange::Move(MoveIntent { source_uid, .. })) =
            work.plan.intent.data().map(|data| &data.change)
        else {
            return Ok(None);
        };
        let stored = self.store.find_move(source_uid).await?;
        Ok(stored.filter(|stored| stored.operation.as_ref() == Some(&work.lease.operation)))
    }

    async fn run_stage(
        &self,
        work: &Work,
        stored: &mut StoredMove,
        progress: &AtomicU64,
        unrecorded: &Mutex<()>,
    ) -> Result<TimedCopy> {
        let mut cx = self.admission.requester_of(work).await?;
        // A restore that waited as a request would later run without the move's checks.
        cx.submit.allow_request = false;
        let mut run =
            Run { moves: self, work, cx, stored, progress, unrecorded, is_writing: false };
        let result = run.copy().await;
        let has_conflict = match result.as_ref().map_err(|error| &error.kind) {
            Err(AppError::MoveBlocked { blocker: MoveBlocker::TargetWritten { znodes } }) => {
                run.own_writes().allow_deletion(znodes);
                true
            }
            Err(AppError::MoveBlocked { blocker: MoveBlocker::TargetDeleted { .. } }) => true,
            _ => false,
        };
        // The user resolves a conflict by changing the target. If its mark were saved, the next
        // copy would refuse that change too.
        if run.is_writing && !has_conflict {
            run.note_own_writes().await.ok_or_warn("could not read what a failed copy has written");
        }
        result
    }
}

/// Returns how often [`Run::copy`] compares the trees at most.
fn count_passes(state: &Move) -> u64 {
    match state.method {
        MoveMethod::Exact => 1,
        MoveMethod::Counters(_) if state.stage == MoveStage::Rehearsing => 4,
        MoveMethod::Counters(_) => 2,
    }
}

/// Gives each of the `passes` an equal share of the count.
///
/// Returns once the operation is to stop, at a moment when the move knows all its writes.
async fn report_until_stopped(
    work: &Work,
    progress: &AtomicU64,
    passes: u64,
    total: Option<u64>,
    unrecorded: &Mutex<()>,
) {
    while !work.is_asked_to_stop() {
        let done = progress.load(Ordering::Relaxed) / passes;
        // The time before the first pass, as of a backup and a restore, says nothing about the pace.
        if done > 0 {
            work.report(done, total);
        }
        sleep(REPORT_INTERVAL).await;
    }
    drop(unrecorded.lock().await);
}

fn record_result(state: &mut Move, result: &Result<TimedCopy>) {
    match result {
        Ok(rehearsal) if state.stage == MoveStage::Rehearsing => {
            state.rehearsal = Some(*rehearsal);
            state.stage = MoveStage::Waiting;
        }
        Ok(copy) => {
            info!(
                ensemble = %state.source,
                into = %state.target,
                copy.znodes,
                copy.duration_ms,
                "copied the znodes of a move"
            );
            state.copy = Some(*copy);
            state.stage = MoveStage::Switching;
        }
        Err(error) if matches!(error.kind, AppError::Forbidden { .. }) => {
            state.fail(Cause::RequesterLostRights)
        }
        Err(error) => state.fail(error.kind.clone().into()),
    }
}

impl Run<'_> {
    /// Copies and compares. A rehearsal takes the same steps, but tolerates a source that changes.
    async fn copy(&mut self) -> Result<TimedCopy> {
        let is_rehearsal = self.stored.state.stage == MoveStage::Rehearsing;
        self.wait_for_operation().await;
        let clients =
            self.moves.clients.list_connected(&self.cx, &self.stored.state.source).await.clients;
        self.stored.state.remember_clients(clients.into_iter().map(|client| client.name));
        // Two untimed passes shorten the stop: the first copies the tree, and the second records
        // which ACLs are equal.
        if is_rehearsal && self.stored.state.method != MoveMethod::Exact {
            let (source, target) = self.open_trees().await?;
            self.catch_up(&source, &target).await?;
            self.catch_up(&source, &target).await?;
            self.note_own_writes().await?;
        }

        let started_at = Instant::now();
        let (mut source, mut target) = self.open_trees().await?;
        let (before, must_compare) = if self.stored.state.method == MoveMethod::Exact {
            let before = source.mark().await?;
            self.restore().await?;
            // The restore has ended the target's sessions.
            (source, target) = self.open_trees().await?;
            (before, true)
        } else {
            let (before, has_written) = self.catch_up(&source, &target).await?;
            // A rehearsal always compares, so that its duration is that of a copy which has
            // something to write.
            (before, has_written || is_rehearsal)
        };
        let mut differences = Differences::default();
        if must_compare {
            let known_acls = KnownAcls::after_pass(self.stored.state.compared);
            let own_writes = self.own_writes().clone();
            differences =
                source.compare(&target, &known_acls, &own_writes, None, self.progress).await?;
            check_deletions(&differences)?;
        }
        let (after, ()) = tokio::try_join!(source.mark(), self.note_own_writes())?;
        if is_rehearsal {
            if let Some(path) = find_lasting_difference(differences, &before, &after) {
                return Err(blocked(MoveBlocker::CannotCopy { path }));
            }
        } else {
            if after.digest != before.digest {
                let has_newer_write = after.newest_write > before.newest_write;
                let path = has_newer_write.then_some(after.newest_path);
                return Err(blocked(MoveBlocker::SourceChanged { path }));
            }
            if let Some(path) = differences.first {
                return Err(blocked(MoveBlocker::TreesDiffer { path }));
            }
            self.stored.state.source_mark = Some(SourceMark {
                newest_write: after.newest_write,
                digest: before.digest_with_counters(),
            });
        }
        let duration_ms = u64::try_from(started_at.elapsed().as_millis()).unwrap_or(u64::MAX);
        Ok(TimedCopy { ended_at: self.moves.clock.now(), duration_ms, znodes: after.znodes })
    }

    /// Writes what the target lacks. Returns the source's mark from before that, and whether
    /// anything differed.
    async fn catch_up(&mut self, source: &Tree, target: &Tree) -> Result<(Mark, bool)> {
        let mut checksums =
            Checksums::new(self.stored.state.compared.map(|compared| compared.source));
        let (before, target_before) =
            tokio::try_join!(source.mark_with(Some(&mut checksums)), self.claim_target(target))?;
        self.check_room(before.counter_log_bytes.saturating_sub(target_before.counter_log_bytes))?;
        let present = before
            .creations
            .zip(target_before.creations)
            .map(|(source, target)| ComparedZnodes { source, target });
        let compared = self
            .stored
            .state
            .compared
            .filter(|earlier| present.is_some_and(|present| earlier.is_continued_by(&present)));
        let known_acls = KnownAcls::since(compared, &self.stored.state.checksums, &checksums);
        let own_writes = self.own_writes().clone();
        let progress = self.progress;
        let (sender, receiver) = mpsc::channel(QUEUED_BATCHES);
        // If the comparison fails, the writer must still record its batch. Otherwise the next copy
        // takes it for a client's writes.
        let (differences, written) = tokio::join!(
            source.compare(target, &known_acls, &own_writes, Some(sender), progress),
            self.write_changes(target, receiver)
        );
        let differences = written.and(differences)?;
        check_deletions(&differences)?;
        if !differences.foreign.is_empty() {
            return Err(blocked(MoveBlocker::TargetWritten { znodes: differences.foreign }));
        }
        // The pass met no client's write that differs from the source, so later passes may replace
        // all that is older than it.
        self.own_writes().extend_to(target_before.newest_write);
        self.own_writes().end_pass(before.creations);
        self.stored.state.compared = present;
        self.stored.state.checksums = checksums.of_all;
        Ok((before, differences.first.is_some()))
    }

    /// Saves the transactions of each batch, so that the next run knows them if this replica dies.
    async fn write_changes(
        &mut self,
        target: &Tree,
        mut batches: mpsc::Receiver<Changes>,
    ) -> Result<()> {
        let (znodes, unrecorded) = (&self.moves.znodes, self.unrecorded);
        while let Some(Changes { writes, counters }) = batches.recv().await {
            let guard = unrecorded.lock().await;
            znodes.write_to_tree(target, &writes, self.own_writes()).await?;
            self.save().await?;
            drop(guard);
            znodes.advance_in_tree(target, &counters).await?;
        }
        Ok(())
    }

    /// Fails if the logs of the counters' steps wouldn't fit on the target's volumes.
    fn check_room(&self, log_bytes: u64) -> Result<()> {
        let state = &self.stored.state;
        let source = self.moves.lookup.status_of(&state.source)?;
        let target = self.moves.lookup.status_of(&state.target)?;
        match check_counters(&source, &target, Some(log_bytes)) {
            MoveCheck {
                outcome: GuardOutcome::Blocks,
                fact: MoveFact::Counters { log_mb: Some(log_mb), free_mb: Some(free_mb) },
            } => Err(blocked(MoveBlocker::CountersTooHigh { log_mb, free_mb })),
            _ => Ok(()),
        }
    }

    async fn open_trees(&self) -> Result<(Tree, Tree)> {
        let StoredMove { state, source_uid, target_uid, .. } = &*self.stored;
        tokio::try_join!(
            self.moves.open_end(&state.source, source_uid),
            self.moves.open_end(&state.target, target_uid)
        )
    }

    fn own_writes(&mut self) -> &mut OwnWrites {
        let until = self.stored.target_mark.map_or(Zxid(0), |mark| mark.newest_write);
        self.stored.state.own_writes.get_or_insert_with(|| OwnWrites::new(until, u64::MAX))
    }

    async fn save(&self) -> Result<()> {
        if self.moves.store.save_running_move(&self.work.lease, self.stored).await? {
            Ok(())
        } else {
            Err(blocked(MoveBlocker::WrongStage))
        }
    }
}

fn check_deletions(differences: &Differences) -> Result<()> {
    if differences.deleted.is_empty() {
        Ok(())
    } else {
        Err(blocked(MoveBlocker::TargetDeleted { znodes: differences.deleted.clone() }))
    }
}

/// Returns a znode that differs after a rehearsal although the source hasn't changed it since
/// `before`, so that the copy would fail too.
fn find_lasting_difference(
    differences: Differences,
    before: &Mark,
    after: &Mark,
) -> Option<ZnodePath> {
    let acl = if after.acl_changes == before.acl_changes { differences.oldest_acl } else { None };
    differences
        .oldest_data
        .into_iter()
        .chain(acl)
        .find(|(zxid, _)| *zxid <= before.newest_write)
        .map(|(_, path)| path)
}
