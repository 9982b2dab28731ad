//! Takes a move to its next stage when its user asks for that.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb, Zxid,
    audit::AuditAction,
    moves::{Move, MoveBlocker, MoveControl},
    operations::OperationState,
    znodes::Stat,
};
use menagerie_store::{AuditIntent, MoveWrite, StoredMove};
use menagerie_view::moves::MoveStatus;
use serde_json::json;

use super::{MoveService, blocked, with_ends};
use crate::{admission::ensure_open_or_emergency, boxed};

impl MoveService {
    /// Takes the open move out of an ensemble to its next stage. A rehearsal or a copy then runs
    /// with the caller's permissions.
    #[boxed]
    pub async fn control_move(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        control: MoveControl,
    ) -> Result<MoveStatus> {
        cx.authorize(Verb::Admin, source)?;
        let wrong_stage = || blocked(MoveBlocker::WrongStage);
        let mut stored = self
            .store
            .find_move(&self.lookup.status_of(source)?.uid)
            .await?
            .ok_or_else(wrong_stage)?;
        let stage = stored.state.stage_after(control).ok_or_else(wrong_stage)?;
        // Whoever administers the source can always stop its znodes from being copied.
        if control != MoveControl::Cancel {
            cx.authorize(Verb::Admin, &stored.state.target)?;
        }
        if control == MoveControl::Finish {
            Box::pin(self.check_late_writes(&mut stored)).await?;
        }
        stored.state.stage = stage;
        stored.state.failure = None;
        if stage.is_working() {
            return self.start_stage(cx, stored).await;
        }
        // First, so that the operation ends as aborted, and not because it can't save the move.
        if control == MoveControl::Cancel {
            let abort = AuditIntent::new(cx, AuditAction::Abort, self.clock.now())
                .with_ensemble(&stored.state.target);
            for id in stored.operation.iter().chain(&stored.state.operation) {
                self.abort(id, abort.clone()).await?;
            }
        }
        let details = with_ends(json!({ "step": control.into_str() }), &stored.state);
        let intents = self.audit_intents(cx, AuditAction::ControlMove, &stored.state, details);
        if !self.store.end_move(&stored, &intents).await? {
            return Err(wrong_stage());
        }
        Ok(self.to_status(cx, StoredMove { progress: 0, ..stored }))
    }

    /// Starts the operation of a rehearsal or a copy.
    async fn start_stage(&self, cx: &RequestContext, mut stored: StoredMove) -> Result<MoveStatus> {
        self.check_policies_again(&stored.state).await?;
        // A restore may have succeeded after the operation that started it had stopped.
        if let Some(id) = stored.state.operation.take()
            && let Some(restore) = self.store.find_operation(&id).await?
            && restore.row.state == OperationState::Succeeded
            && let Some(own_writes) = &mut stored.state.own_writes
        {
            own_writes.end_restore();
        }
        let planned =
            self.plan_operation(cx, MoveWrite::Continue(stored.clone()), Vec::new(), None);
        let id = self.admission.start_data_operation(cx, planned, &stored.state.reason).await?;
        Ok(self.to_status(cx, StoredMove { operation: Some(id), progress: 0, ..stored }))
    }

    /// Fails if the source has a write that the target lacks, and records that as the move's
    /// failure.
    async fn check_late_writes(&self, stored: &mut StoredMove) -> Result<()> {
        let source = self.open_end(&stored.state.source, &stored.source_uid).await?;
        let target = self.open_end(&stored.state.target, &stored.target_uid).await?;
        let copied = stored.state.source_mark;
        let digest = source.mark().await?.digest_with_counters();
        if copied.is_some_and(|mark| mark.digest == digest) {
            return Ok(());
        }
        let copy_began_at =
            stored.state.copy.map(|copy| copy.ended_at.plus_ms(-copy.duration_ms.cast_signed()));
        let is_late = |stat: &Stat| match copied {
            Some(mark) => stat.mzxid > mark.newest_write,
            // A move that an earlier release has stored has no mark.
            None => copy_began_at.is_none_or(|began_at| stat.mtime >= began_at),
        };
        let target_zxid = stored.target_mark.map_or(Zxid(u64::MAX), |mark| mark.newest_write);
        let znodes = source.find_late_writes(&is_late, &target, target_zxid).await?;
        if znodes.is_empty() {
            return Ok(());
        }
        let error = blocked(MoveBlocker::SourceAhead { znodes });
        stored.state.failure = Some(error.kind.clone().into());
        self.store.save_move(stored).await?;
        Err(error)
    }

    /// An approval covers the whole move. A ban, a freeze or a closed window holds back each of its
    /// copies.
    async fn check_policies_again(&self, state: &Move) -> Result<()> {
        let Some(decision) = self.admission.restore_decision(&state.target).await? else {
            return Ok(());
        };
        let emergency_since = state.is_emergency.then_some(state.began_at);
        let result = decision
            .ensure_allowed()
            .and_then(|()| ensure_open_or_emergency(&decision, emergency_since, self.clock.now()));
        result.map_err(|refusal| {
            Error::new(refusal, format!("could not copy into `{}` now", state.target))
        })
    }
}
