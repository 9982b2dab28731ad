//! Rehearses or copies a move that this replica has claimed.
//!
//! Both can be repeated from their start, so another replica takes over once the claim of a dead one has expired.

use std::{
    sync::atomic::{AtomicU64, Ordering},
    time::Duration,
};

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    OperationId, Verb,
    actions::intent::Intent,
    backups::BackupBlocker,
    error::AppError,
    moves::{ComparedZnodes, MoveBlocker, MoveMethod, MoveStage, TimedCopy},
    operations::OperationState,
    requests::Cause,
};
use menagerie_store::StoredMove;
use menagerie_view::requests::page::Submitted;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use uuid::Uuid;

use super::{MoveService, blocked, to_target_mark};
use crate::{
    claim::renew_until_lost,
    requests::to_cause,
    znodes::mirror::{Mark, Tree},
};

const CLAIM_MS: i64 = 30_000;
const RENEWAL_TIMEOUT: Duration = Duration::from_secs(12);
const POLL_INTERVAL: Duration = Duration::from_secs(1);
const CLIENTS_TIMEOUT: Duration = Duration::from_secs(6);

/// A move that this replica works on.
struct Run<'a> {
    moves: &'a MoveService,
    cx: RequestContext,
    stored: &'a mut StoredMove,
    progress: &'a AtomicU64,
    /// Whether this run has claimed the target, and hasn't noted its writes yet.
    is_writing: bool,
}

impl MoveService {
    /// Claims a move that has a rehearsal or a copy to do, between clusters that this replica knows.
    pub async fn claim_move(&self) -> Result<Option<StoredMove>> {
        let clusters = self.state.listed_clusters();
        let now = self.clock.now();
        Ok(self.store.claim_move(now, now.plus_ms(CLAIM_MS), &clusters).await?)
    }

    /// Does the work of a claimed move, and records its result. Returns early if the move is cancelled or the claim is lost.
    pub async fn run_move(&self, mut stored: StoredMove) -> Result<()> {
        let progress = AtomicU64::new(0);
        let revision = stored.revision;
        let result = tokio::select! {
            result = Box::pin(self.run_stage(&mut stored, &progress)) => result,
            () = self.renew_claim(revision, &progress) => return Ok(()),
        };
        let state = &mut stored.state;
        let was_rehearsal = state.stage == MoveStage::Rehearsing;
        state.stage = MoveStage::Waiting;
        match result {
            Ok(rehearsal) if was_rehearsal => state.rehearsal = Some(rehearsal),
            Ok(copy) => {
                info!(ensemble = %state.source, into = %state.target, copy.znodes, copy.duration_ms, "copied the znodes of a move");
                state.copy = Some(copy);
                state.stage = MoveStage::Switching;
            }
            Err(cause) => {
                // A copy is forgotten as soon as the target is claimed again, so this one is untouched.
                if state.copy.is_some() {
                    state.stage = MoveStage::Switching;
                }
                state.failure = Some(cause);
            }
        }
        self.store.save_move(&stored).await?;
        Ok(())
    }

    async fn run_stage(&self, stored: &mut StoredMove, progress: &AtomicU64) -> Result<TimedCopy, Cause> {
        let cx = self.access().context_for(stored.account, stored.token).await.map_err(to_cause)?;
        let may_move =
            |cx: &RequestContext| [&stored.state.source, &stored.state.target].iter().all(|name| cx.rights().may(Verb::Admin, name));
        let mut cx = cx.filter(may_move).ok_or(Cause::RequesterLostRights)?;
        // A restore that waited as a request would later run without the move's checks.
        cx.submit.allow_request = false;
        let mut run = Run { moves: self, cx, stored, progress, is_writing: false };
        let result = run.copy().await;
        if run.is_writing {
            run.note_own_writes().await.ok_or_warn("could not read what a failed copy has written");
        }
        result
            .inspect_err(|error| warn!(ensemble = %run.stored.state.source, error = error.chain(), "could not copy a move"))
            .map_err(to_cause)
    }

    /// Returns once the claim has ended.
    async fn renew_claim(&self, revision: Uuid, progress: &AtomicU64) {
        let renew = || async {
            let renewal = self.store.renew_move(revision, self.clock.now().plus_ms(CLAIM_MS), progress.load(Ordering::Relaxed));
            renewal.await.ok_or_warn("could not renew the claim of a move")
        };
        renew_until_lost(RENEWAL_TIMEOUT, renew).await;
    }
}

impl Run<'_> {
    /// Copies and compares. A rehearsal takes the same steps, but tolerates a source that changes.
    async fn copy(&mut self) -> Result<TimedCopy> {
        let is_rehearsal = self.stored.state.stage == MoveStage::Rehearsing;
        self.wait_for_operation().await;
        let clients = self.moves.ensembles().list_connected(&self.cx, &self.stored.state.source).await.clients;
        self.stored.state.remember_clients(clients.into_iter().map(|client| client.name));
        // The first pass leaves the stop little to write, and the second few ACLs to read.
        if is_rehearsal && self.stored.state.method != MoveMethod::Exact {
            let (source, target) = self.open_trees().await?;
            // The source may have been restored, which brings back earlier ACLs unnoticed.
            self.stored.state.compared = None;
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
            // A rehearsal times the longer case.
            (before, has_written || is_rehearsal)
        };
        let compared = self.stored.state.compared;
        let difference = if must_compare { source.find_difference(&target, compared, self.progress).await? } else { None };
        let (after, ()) = tokio::try_join!(source.mark(), self.note_own_writes())?;
        if !is_rehearsal {
            if after != before {
                let (zxid, path) = after.newest_write;
                return Err(blocked(MoveBlocker::SourceChanged { path: (zxid > before.newest_write.0).then_some(path) }));
            }
            if let Some(path) = difference {
                return Err(blocked(MoveBlocker::TreesDiffer { path }));
            }
        }
        let duration_ms = u64::try_from(started_at.elapsed().as_millis()).unwrap_or(u64::MAX);
        Ok(TimedCopy { ended_at: self.moves.clock.now(), duration_ms, znodes: after.znodes })
    }

    /// Writes what the target lacks. Returns the source's mark from before that, and whether anything differed.
    async fn catch_up(&mut self, source: &Tree, target: &Tree) -> Result<(Mark, bool)> {
        let (before, target_before) = tokio::try_join!(source.mark(), self.claim_target(target))?;
        let present = before.creations.zip(target_before.creations).map(|(source, target)| ComparedZnodes { source, target });
        let compared = self.stored.state.compared.filter(|earlier| present.is_some_and(|present| earlier.is_continued_by(&present)));
        let has_written = self.moves.znodes().mirror(source, target, compared, self.progress).await?;
        self.stored.state.compared = present;
        Ok((before, has_written))
    }

    /// Fails if one of the ensembles is no longer the one that the move began with.
    async fn open_trees(&self) -> Result<(Tree, Tree)> {
        let StoredMove { state, source_uid, target_uid, .. } = &*self.stored;
        for (name, uid) in [(&state.source, source_uid), (&state.target, target_uid)] {
            if self.moves.status_of(name)?.uid != *uid {
                return Err(Error::new(AppError::NoEnsemble { name: name.clone() }, format!("could not find `{name}` as it was")));
            }
        }
        let znodes = self.moves.znodes();
        tokio::try_join!(Box::pin(znodes.open_tree(&state.source)), Box::pin(znodes.open_tree(&state.target)))
    }

    /// Checks that the target has no clients and only the move's own writes, and records that more of those will follow.
    async fn claim_target(&mut self, target: &Tree) -> Result<Mark> {
        let (mark, is_in_use) = tokio::join!(target.mark(), self.is_target_in_use());
        let mark = mark?;
        let has_changed = self.stored.target_mark.is_some_and(|own| match self.stored.state.method {
            // The target deletes the containers that the restore has left empty. The next restore saves what it replaces.
            MoveMethod::Exact => mark.newest_write.0 > own.newest_write,
            MoveMethod::Counters(_) => to_target_mark(&mark) != own,
        });
        if has_changed {
            return Err(blocked(MoveBlocker::TargetChanged));
        }
        if is_in_use != Some(false) {
            return Err(blocked(MoveBlocker::TargetInUse));
        }
        self.stored.target_mark = None;
        self.stored.state.copy = None;
        self.is_writing = true;
        self.save().await.map(|()| mark)
    }

    /// Records the target as it is now, unless a client has connected, whose writes would then pass for the move's.
    async fn note_own_writes(&mut self) -> Result<()> {
        let target = self.moves.znodes().open_tree(&self.stored.state.target).await?;
        let (mark, is_in_use) = tokio::join!(target.mark(), self.is_target_in_use());
        let mark = to_target_mark(&mark?);
        self.is_writing = false;
        if is_in_use == Some(true) {
            return Err(blocked(MoveBlocker::TargetInUse));
        }
        self.stored.target_mark = Some(mark);
        self.save().await
    }

    /// Returns `None` if that is unknown. Asks again for a while, because a session may be another replica's canary.
    async fn is_target_in_use(&self) -> Option<bool> {
        let target = &self.stored.state.target;
        let deadline = Instant::now() + CLIENTS_TIMEOUT;
        loop {
            let is_in_use = Box::pin(self.moves.ensembles().has_other_clients(target)).await;
            if is_in_use == Some(false) || Instant::now() >= deadline {
                return is_in_use;
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Backs up the source's files, and restores them on the target.
    async fn restore(&mut self) -> Result<()> {
        let source = self.stored.state.source.clone();
        let at = loop {
            match Box::pin(self.moves.backups().back_up_for_move(&source)).await {
                Ok(at) => break at,
                Err(error) if error.kind == (AppError::BackupBlocked { blocker: BackupBlocker::Running }) => sleep(POLL_INTERVAL).await,
                Err(error) => return Err(blocked(MoveBlocker::BackupFailed).with_source(error)),
            }
        };
        // The backup may have taken minutes.
        let (_, target) = self.open_trees().await?;
        self.claim_target(&target).await?;
        let state = &self.stored.state;
        let request =
            self.moves.operations().request(&self.cx, &state.target, Intent::Restore { source, at, zxid: None }, &state.reason, None);
        let Submitted::Started(id) = Box::pin(request).await? else {
            return Err(Error::new(AppError::ApprovalRequired, "could not start the restore of a move"));
        };
        self.stored.state.operation = Some(id.clone());
        self.save().await?;
        match self.wait_for_end(&id).await {
            Some(OperationState::Succeeded) => Ok(()),
            _ => Err(blocked(MoveBlocker::RestoreFailed)),
        }
    }

    /// Waits for the restore that an interrupted run has started, and for any other operation on the target.
    async fn wait_for_operation(&self) {
        let state = &self.stored.state;
        for id in state.operation.iter().chain(&self.moves.running_operation(&state.target)) {
            self.wait_for_end(id).await;
        }
    }

    /// Returns `None` if there is no such operation.
    async fn wait_for_end(&self, id: &OperationId) -> Option<OperationState> {
        loop {
            if let Some(found) = self.moves.store.find_operation(id).await.ok_or_debug("could not read the operation of a move") {
                let row = found?.row;
                if row.ended_at.is_some() {
                    return Some(row.state);
                }
            }
            sleep(POLL_INTERVAL / 2).await;
        }
    }

    async fn save(&self) -> Result<()> {
        if self.moves.store.save_move(self.stored).await? { Ok(()) } else { Err(blocked(MoveBlocker::WrongStage)) }
    }
}
