//! Makes a delete that is too large for one undo in parts, each recorded as a change with its own
//! undo.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName,
    error::AppError,
    znodes::{
        ZnodePath,
        change::{NoUndo, ZnodeBlocker},
    },
};
use menagerie_zookeeper::{session::Session, znodes::Write};
use tracing::Instrument;

use super::{
    AppliedChange, ChangeRecord, ZnodeAccessError, blocked,
    clear::is_child,
    inverse::{self, Inverse},
};
use crate::znodes::ZnodeService;

/// The first writes of a change, as many as one undo holds.
pub(super) struct Part {
    pub len: usize,
    pub undo: Result<Inverse, NoUndo>,
}

impl Part {
    /// Fails if the record needs an undo that this part lacks.
    pub fn require_undo(&self, record: &ChangeRecord<'_>) -> Result<()> {
        match self.undo {
            // Clients have deleted all children of the batch first, so nothing is lost.
            Err(NoUndo::Ephemeral) if record.clears.is_some() => Ok(()),
            Err(reason) if record.needs_undo => {
                Err(blocked(&record.path, ZnodeBlocker::NoUndo(reason)))
            }
            _ => Ok(()),
        }
    }
}

impl ZnodeService {
    /// Reads the undo of a change's first part. A delete is divided only if every part can be
    /// undone, because children need their parents.
    pub(super) async fn prepare_first_part(
        &self,
        session: &Session,
        writes: &[Write],
    ) -> Result<Part, ZnodeAccessError> {
        let without_undo = |reason| Part { len: writes.len(), undo: Err(reason) };
        if writes.iter().any(|write| self.is_secret(write.path())) {
            return Ok(without_undo(NoUndo::Secret));
        }
        let first = self.prepare_part(session, writes, writes.len()).await?;
        let obstacle = match first.undo {
            Ok(_) => inverse::find_obstacle(session, &writes[first.len..]).await?,
            Err(reason) => Some(reason),
        };
        Ok(obstacle.map_or(first, without_undo))
    }

    /// Reads the undo of at most `max_len` deletes. Other changes can't be divided, and are one
    /// part.
    async fn prepare_part(
        &self,
        session: &Session,
        writes: &[Write],
        max_len: usize,
    ) -> Result<Part, ZnodeAccessError> {
        let is_divisible = writes.iter().all(|write| matches!(write, Write::Delete { .. }));
        let mut len = if is_divisible {
            writes.len().min(max_len).min(inverse::MAX_WRITES)
        } else {
            writes.len()
        };
        loop {
            match inverse::build(session, &writes[..len]).await? {
                Err(NoUndo::TooLarge) if is_divisible && len > 1 => len = len.div_ceil(2),
                Err(NoUndo::Ephemeral) if len < writes.len() => {
                    return Ok(Part { len, undo: Ok(Inverse::default()) });
                }
                undo => return Ok(Part { len, undo }),
            }
        }
    }

    /// Applies deletes part by part, also if the client disconnects. The result has the number of
    /// the last part.
    pub(super) async fn delete_in_parts(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        session: Session,
        deletes: Vec<Write>,
        record: ChangeRecord<'_>,
        first: Part,
    ) -> Result<AppliedChange> {
        let (service, cx, name, reason) =
            (self.clone(), cx.clone(), name.clone(), record.reason.to_owned());
        let ChangeRecord { action, path, details, undoes, counters, needs_undo, clears, .. } =
            record;
        let task = async move {
            let record = ChangeRecord {
                action,
                reason: &reason,
                path,
                details,
                undoes,
                counters,
                needs_undo,
                clears,
            };
            let mut run = Run {
                service: &service,
                cx: &cx,
                name: &name,
                session,
                record,
                done: 0,
                in_flight: 0,
                first_number: None,
                applied: None,
            };
            let result = Box::pin(run.delete(&deletes, first)).await;
            result.map_err(|error| run.with_progress(error, deletes.len()))
        };
        let handle = tokio::spawn(task.in_current_span());
        handle.await.unwrap_or_else(|error| {
            Err(Error::internal("could not finish a delete").with_source(error))
        })
    }
}

/// A delete under way.
struct Run<'a> {
    service: &'a ZnodeService,
    cx: &'a RequestContext,
    name: &'a EnsembleName,
    session: Session,
    record: ChangeRecord<'a>,
    /// The number of deletes that were applied or skipped.
    done: usize,
    /// The number of deletes in the part that was sent last.
    in_flight: usize,
    first_number: Option<i64>,
    applied: Option<AppliedChange>,
}

impl Run<'_> {
    async fn delete(&mut self, deletes: &[Write], mut part: Part) -> Result<AppliedChange> {
        loop {
            let max_len = part.len * 2;
            self.apply(deletes, part).await?;
            if self.done == deletes.len() {
                break;
            }
            let next =
                self.service.prepare_part(&self.session, &deletes[self.done..], max_len).await;
            part = next.map_err(|error| error.into_error(self.name, &self.record.path))?;
            match part.undo {
                Ok(_) => {}
                Err(NoUndo::Ephemeral) => part.undo = Ok(Inverse::default()),
                // A znode has changed since the first part. Without it, the earlier parts couldn't
                // be undone either.
                Err(reason) => {
                    return Err(blocked(&self.record.path, ZnodeBlocker::NoUndo(reason)));
                }
            }
        }
        let Some(applied) = self.applied.take() else {
            let blocker = ZnodeBlocker::CountChanged { count: deletes.len() as u64 };
            return Err(blocked(&self.record.path, blocker));
        };
        Ok(AppliedChange { cleared: self.record.clears.clone(), ..applied })
    }

    /// Applies the next part. A clear keeps each child within one part if it fits, so that it stays
    /// whole if a client changes it.
    async fn apply(&mut self, deletes: &[Write], mut part: Part) -> Result<()> {
        let rest = &deletes[self.done..];
        let mut clears = None;
        if let Some(cleared) = &mut self.record.clears {
            let parent = &self.record.path;
            let branch_len = count_until_child(parent, rest);
            let is_within_branch = self.done > 0 && !is_child(parent, &deletes[self.done - 1]);
            if is_within_branch {
                part.len = part.len.min(branch_len);
            } else if let Some(last_child) =
                rest[..part.len].iter().rposition(|delete| is_child(parent, delete))
            {
                part.len = last_child + 1;
                clears = Some(cleared.clone());
            } else {
                let is_unchanged = self.session.is_branch_unchanged(&rest[..branch_len]).await;
                if !is_unchanged
                    .map_err(|error| ZnodeAccessError::from(error).into_error(self.name, parent))?
                {
                    cleared.deleted -= 1;
                    cleared.skipped += 1;
                    self.done += branch_len;
                    return Ok(());
                }
            }
        }
        let mut details = self.record.details.clone();
        details["part"] = format!("{}-{}", self.done + 1, self.done + part.len).into();
        let undoes = if part.len == rest.len() { self.record.undoes } else { None };
        let record = ChangeRecord {
            path: self.record.path.clone(),
            details,
            undoes,
            counters: Vec::new(),
            clears,
            ..self.record
        };
        let writes = rest[..part.len].to_vec();
        self.in_flight = part.len;
        let applied = self
            .service
            .write_part(
                self.cx,
                self.name,
                self.session.clone(),
                writes,
                record,
                part.undo,
                self.first_number,
            )
            .await?;
        self.done += part.len;
        self.first_number.get_or_insert(applied.number);
        if applied.cleared.is_some() {
            self.record.clears.clone_from(&applied.cleared);
        }
        // It can be undone if any part has deleted something.
        let has_earlier_undo =
            self.applied.as_ref().is_some_and(|earlier| earlier.no_undo.is_none());
        let no_undo = if has_earlier_undo { None } else { applied.no_undo };
        self.applied = Some(AppliedChange { no_undo, ..applied });
        Ok(())
    }

    /// Counts the earlier parts into the failure of a later one, which by itself may say that
    /// nothing was changed.
    fn with_progress(&self, error: Error, all: usize) -> Error {
        let (path, done, denied) = match &error.kind {
            AppError::ZnodeBlocked { blocker: ZnodeBlocker::Unknown, .. } => return error,
            AppError::ZnodeBlocked {
                path,
                blocker: ZnodeBlocker::Partial { done, denied, .. },
            } => (path, *done, *denied),
            _ if self.applied.is_none() && error.kind != AppError::NotRecorded => return error,
            AppError::NotRecorded => (&self.record.path, self.in_flight as u64, None),
            _ => (&self.record.path, 0, None),
        };
        let done = self.done as u64 + done;
        if done == all as u64 {
            return error;
        }
        blocked(path, ZnodeBlocker::Partial { done, all: all as u64, denied }).with_source(error)
    }
}

/// Returns the number of deletes up to and including that of the first child.
fn count_until_child(parent: &ZnodePath, deletes: &[Write]) -> usize {
    deletes
        .iter()
        .position(|delete| is_child(parent, delete))
        .map_or(deletes.len(), |index| index + 1)
}
