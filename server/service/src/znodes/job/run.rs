//! The steps of a job's operation. Each keeps its progress with the spool, and goes on from there.

use std::collections::BTreeSet;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_engine::work::{StepResult, Work};
use menagerie_model::{
    Verb, Zxid,
    actions::data::{DataChange, znodes::ZnodeStep},
    error::AppError,
    znodes::{
        ZnodePath,
        change::{MAX_COUNTER_STEPS, NoUndo, ZnodeBlocker},
    },
};
use menagerie_store::PartKind;
use menagerie_zookeeper::{
    session::Session,
    znodes::{Counter, MAX_TRANSACTION_BYTES, Write},
};
use serde::{Deserialize, Serialize};
use uuid::Uuid;

use super::{
    Job, Selection, Totals,
    change::{Batch, Change, Condition, Finishing, PlannedWrite, UndoEntry},
    interim_acl,
    reader::Reader,
    spool::{PartWriter, Target, lease_lost, pack, unreadable},
    writer::{Fate, Writer},
};
use crate::{
    boxed,
    znodes::{
        ZnodeAccessError, ZnodeService,
        change::{blocked, is_child},
        counters,
    },
};

/// How far a job has got. Its undo needs it for 30 days, so a later release must read it.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Progress {
    pub is_prepared: bool,
    pub totals: Totals,
    /// The number of writes, and of the parts of each list.
    pub writes: u64,
    pub write_parts: u32,
    pub undo_parts: u32,
    finishing_parts: u32,
    /// The parts of a clean-up that delete from large children, and are written like any delete.
    large_parts: BTreeSet<u32>,
    /// The audit number, once the job is listed among the changes of its znodes.
    pub number: Option<i64>,
    pub applied_parts: u32,
    /// The writes before this position are settled: applied, or listed as skipped.
    pub applied: u64,
    /// Those from `applied` up to this position may have been applied.
    pub sent: u64,
    /// The refusal that has ended the job among its writes.
    refusal: Option<AppError>,
    /// No znode that the settled writes have created has a higher `czxid`. `None` if unknown.
    pub newest_created: Option<Zxid>,
    last_deleted: Option<ZnodePath>,
    finished_parts: u32,
    /// What is left of the job once its selection has expired.
    pub result_path: Option<ZnodePath>,
    pub moved: Option<Moved>,
    pub undo_verbs: Vec<(Verb, ZnodePath)>,
    pub is_privileged: bool,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct Moved {
    pub from: ZnodePath,
    pub to: ZnodePath,
}

/// A job during one of its steps.
struct Run<'a> {
    service: &'a ZnodeService,
    work: &'a Work,
    cx: &'a RequestContext,
    job: &'a Job,
    session: &'a Session,
    target: Target<'a>,
    progress: Progress,
}

impl ZnodeService {
    #[boxed]
    pub async fn run_step(&self, work: &Work, step: ZnodeStep) -> StepResult {
        let Some(DataChange::Znodes(intent)) = work.plan.intent.data().map(|data| &data.change)
        else {
            return Err(Error::internal("could not find the znodes of an operation").into());
        };
        self.admission.check_ensemble(work)?;
        let cx = self.admission.requester_of(work).await?;
        let (spool, job) = self.load_job(&work.ensemble, &intent.job).await?;
        let session = self.job_session(&cx, &work.ensemble, &job).await?;
        let uses_store = self.may_use_store(&work.ensemble);
        let mut run = Run {
            service: self,
            work,
            cx: &cx,
            job: &job,
            session: &session,
            target: Target { service: self, spool, uses_store, lease: Some(&work.lease) },
            progress: self.job_progress(spool).await?,
        };
        let result = match step {
            ZnodeStep::Prepare => Box::pin(run.prepare()).await,
            ZnodeStep::Write => Box::pin(run.write()).await,
            ZnodeStep::Finish => Box::pin(run.finish()).await,
        };
        if matches!(&result, Err(Error { kind: AppError::EnsembleUnreachable { .. }, .. })) {
            self.sessions.close_sessions(&work.ensemble);
        }
        Ok(result?)
    }

    pub(super) async fn job_progress(&self, spool: Uuid) -> Result<Progress> {
        let stored = self.store.find_spool(spool).await?.ok_or_else(unreadable)?;
        serde_json::from_value(stored.state).map_err(|error| unreadable().with_source(error))
    }
}

/// The three lists that a job stores before its first write.
struct Lists<'a> {
    writes: PartWriter<'a, PlannedWrite>,
    undo: PartWriter<'a, UndoEntry>,
    finishing: PartWriter<'a, Finishing>,
    count: u64,
    has_deletes: bool,
    large_parts: BTreeSet<u32>,
}

impl<'a> Run<'a> {
    async fn prepare(&mut self) -> Result<()> {
        if self.progress.is_prepared {
            return Ok(());
        }
        self.remove_parts().await?;
        // An incident may have hit the store too, and must not keep anyone from cleaning up.
        self.target.uses_store = self.target.uses_store && self.service.is_store_working().await;
        // Deletes have no data, so they stay in Postgres.
        let writes_data =
            self.cleared().is_none() && !matches!(self.job.selection, Selection::Delete { .. });
        let mut lists = Lists {
            writes: PartWriter::new(
                Target { uses_store: self.target.uses_store && writes_data, ..self.target },
                PartKind::Writes,
            ),
            undo: PartWriter::new(self.target, PartKind::Undo),
            finishing: PartWriter::new(
                Target { uses_store: false, ..self.target },
                PartKind::Finishing,
            ),
            count: 0,
            has_deletes: false,
            large_parts: BTreeSet::new(),
        };
        let mut reader =
            Reader::open(self.service, self.cx, &self.work.ensemble, self.job, self.session)
                .await?;
        reader.has_store = self.target.uses_store;
        while let Some(batch) = reader.next().await? {
            self.job.check_undo(&reader.reading.totals)?;
            self.store_batch(batch, &mut lists).await?;
            self.work.report(reader.reading.totals.read, reader.reading.totals.expected);
        }
        let mut totals = reader.reading.totals;
        self.job.check_totals(&totals)?;
        self.work.report(totals.read, Some(totals.read));
        lists.writes.flush().await?;
        lists.undo.flush().await?;
        lists.finishing.flush().await?;
        if lists.undo.parts == 0 && totals.deleted > 0 {
            totals.no_undo.get_or_insert(NoUndo::Ephemeral);
        }
        // The last step names those that really stay behind.
        totals.counters_behind.clear();
        self.progress = Progress {
            is_prepared: true,
            writes: lists.count,
            write_parts: lists.writes.parts,
            undo_parts: lists.undo.parts,
            finishing_parts: lists.finishing.parts,
            large_parts: lists.large_parts,
            newest_created: Some(Zxid(0)),
            result_path: Some(self.job.result_path().clone()),
            moved: match &self.job.selection {
                Selection::Move { to, .. } => {
                    Some(Moved { from: self.job.path.clone(), to: to.clone() })
                }
                _ => None,
            },
            undo_verbs: undo_verbs(self.job, &totals),
            is_privileged: self.job.is_privileged,
            totals,
            ..Progress::default()
        };
        self.save().await
    }

    /// Removes what an interrupted attempt has stored.
    async fn remove_parts(&self) -> Result<()> {
        for part in self.service.store.parts_of(self.target.spool, &self.work.lease).await? {
            if self
                .service
                .remove_part(&part)
                .await
                .ok_or_warn("could not remove an unused file")
                .is_none()
            {
                self.service.store.delete_part(&part).await?;
            }
        }
        Ok(())
    }

    async fn store_batch(&self, batch: Batch, lists: &mut Lists<'a>) -> Result<()> {
        let mut finishing: Vec<Finishing> = Vec::new();
        if batch.is_large_branch != lists.large_parts.contains(&lists.writes.parts) {
            lists.writes.flush().await?;
        }
        for Change { planned, undo } in batch.changes {
            let write = &planned.write;
            if self.deletes_moved(write) && !lists.has_deletes {
                lists.has_deletes = true;
                lists.writes.flush().await?;
            }
            if let Some(reversal) = undo {
                let bytes = reversal.write.bytes();
                lists.undo.push(UndoEntry { index: lists.count, reversal }, bytes);
                lists.undo.flush_if_full().await?;
            }
            finishing.extend(counters::from_writes(std::slice::from_ref(write)).map(to_finishing));
            finishing.extend(
                write
                    .final_version()
                    .map(|version| Finishing::Version { path: write.path().clone(), version }),
            );
            if write.data().is_some()
                && (self.service.is_secret(write.path()) || self.has_secret_source(write))
            {
                lists.writes.mark_secret(write.path());
            }
            if batch.is_large_branch {
                lists.large_parts.insert(lists.writes.parts);
            }
            // Any other child stays or goes as a whole, so it is never divided among parts.
            let may_end_part = batch.is_large_branch
                || self.cleared().is_none_or(|parent| is_child(parent, write));
            let bytes = write.bytes();
            lists.writes.push(planned, bytes);
            lists.count += 1;
            if may_end_part {
                lists.writes.flush_if_full().await?;
            }
        }
        finishing.extend(batch.counters.into_iter().map(to_finishing));
        finishing.extend(
            batch.versions.into_iter().map(|(path, version)| Finishing::Version { path, version }),
        );
        finishing
            .extend(batch.final_acls.into_iter().map(|(path, acl)| Finishing::Acl { path, acl }));
        for item in finishing {
            let bytes = item.bytes();
            lists.finishing.push(item, bytes);
        }
        lists.finishing.flush_if_full().await
    }

    /// Returns whether the write belongs to the second half of a move, or of its undo.
    const fn deletes_moved(&self, write: &Write) -> bool {
        matches!(
            (&self.job.selection, write),
            (Selection::Move { .. } | Selection::Undo { is_move: true, .. }, Write::Delete { .. })
        )
    }

    /// Returns whether the write copies a secret znode.
    fn has_secret_source(&self, write: &Write) -> bool {
        let (Selection::Copy { to, .. } | Selection::Move { to, .. }) = &self.job.selection else {
            return false;
        };
        write
            .path()
            .rebase(to, &self.job.path)
            .is_some_and(|source| self.service.is_secret(&source))
    }

    async fn write(&mut self) -> Result<()> {
        if let Some(kind) = self.progress.refusal.clone() {
            return Err(Error::new(kind, "could not change the znodes"));
        }
        if self.progress.number.is_none() {
            let undo = (self.progress.totals.no_undo.is_none() && self.progress.undo_parts > 0)
                .then_some(self.target.spool);
            let listed = self.service.store.list_operation_as_change(
                &self.work.lease.operation,
                &self.work.plan.uid,
                self.job.result_path(),
                undo,
            );
            self.progress.number = Some(listed.await?);
            self.save().await?;
        }
        let limit = self
            .service
            .learn_limit(&self.work.ensemble, self.session, MAX_TRANSACTION_BYTES)
            .await;
        limit.map_err(|error| self.to_error(error))?;
        let mut next = self.read_writes(self.progress.applied_parts).await?;
        while let Some(writes) = next {
            self.work.report(self.progress.applied, Some(self.progress.writes));
            self.work.stop_if_asked().await;
            self.check_requester()?;
            // The copy must be whole before its source goes, because the move may stop in between.
            if writes.first().is_some_and(|planned| self.deletes_moved(&planned.write)) {
                self.carry_over().await?;
            }
            let is_resumed = self.progress.sent > self.progress.applied;
            self.progress.sent = self.progress.applied + writes.len() as u64;
            // This also shows that the operation hasn't been ended.
            self.save().await?;
            let is_large = self.progress.large_parts.contains(&self.progress.applied_parts);
            let cleared = if is_large { None } else { self.cleared() };
            let mut writer = Writer::new(self.session, writes, is_resumed, cleared);
            writer.last_deleted.clone_from(&self.progress.last_deleted);
            let (applied, following) =
                tokio::join!(writer.apply(), self.read_writes(self.progress.applied_parts + 1));
            let refusal = applied.map_err(|error| self.to_error(error))?;
            self.settle(&writer, refusal).await?;
            next = following?;
        }
        self.work.report(self.progress.applied, Some(self.progress.writes));
        Ok(())
    }

    async fn read_writes(&self, part: u32) -> Result<Option<Vec<PlannedWrite>>> {
        if part >= self.progress.write_parts {
            return Ok(None);
        }
        self.service.read_part(self.target.spool, PartKind::Writes, part).await.map(Some)
    }

    /// Records the fate of a part's writes. Fails with the refusal that has stopped them.
    async fn settle(&mut self, writer: &Writer<'_>, refusal: Option<Error>) -> Result<()> {
        let newest = writer.newest_created().await.map_err(|error| self.to_error(error))?;
        let first = self.progress.applied;
        let mut skipped = Vec::new();
        for ((planned, fate), index) in writer.writes.iter().zip(&writer.fates).zip(first..) {
            if *fate != Fate::Applied {
                skipped.push(index);
                discount(&mut self.progress.totals, planned, *fate, self.job);
            }
        }
        let in_database = Target { uses_store: false, ..self.target };
        // An empty list replaces that of an attempt which didn't get to save its progress.
        if !skipped.is_empty() || writer.is_resumed {
            in_database
                .put(PartKind::Skipped, self.progress.applied_parts, pack(&skipped)?)
                .await?;
        }
        let progress = &mut self.progress;
        progress.newest_created =
            progress.newest_created.zip(newest).map(|(earlier, newest)| earlier.max(newest));
        progress.last_deleted.clone_from(&writer.last_deleted);
        progress.applied_parts += 1;
        progress.applied = progress.sent;
        let Some(refusal) = refusal else { return self.save().await };
        let done = progress.sent
            - writer.fates.iter().filter(|fate| **fate == Fate::Pending).count() as u64;
        self.work.report(done, Some(progress.writes));
        let refusal = with_progress(refusal, done, progress.writes, &self.job.path);
        progress.refusal = Some(refusal.kind.clone());
        self.save().await?;
        Err(refusal)
    }

    async fn finish(&mut self) -> Result<()> {
        let carried = self.carry_over().await;
        if matches!(&carried, Err(error) if !matches!(error.kind, AppError::ZnodeBlocked { .. })) {
            return carried;
        }
        if let (Selection::Undo { number: undone, .. }, Some(number)) =
            (&self.job.selection, self.progress.number)
        {
            self.service.store.mark_znode_change_undone(*undone, number).await?;
        }
        if let Selection::Import { .. } = self.job.selection
            && let Some(upload) = self.job.source_spool()
        {
            self.service.store.expire_spool(upload, self.service.clock.now()).await?;
        }
        carried
    }

    /// Advances the counters, raises the versions and sets the final ACLs. Goes on after a version
    /// that stays behind, and then fails with it.
    async fn carry_over(&mut self) -> Result<()> {
        let mut behind = None;
        while self.progress.finished_parts < self.progress.finishing_parts {
            let part = self
                .service
                .read_part(self.target.spool, PartKind::Finishing, self.progress.finished_parts)
                .await?;
            self.check_requester()?;
            let (mut counters, mut acls) = (Vec::new(), Vec::new());
            for item in part {
                match item {
                    Finishing::Counter { parent, next } => counters.push(Counter { parent, next }),
                    Finishing::Acl { path, acl } => acls.push((path, acl)),
                    Finishing::Version { path, version } => {
                        self.pass().await?;
                        let raised = counters::raise_version(self.session, &path, version).await;
                        behind = behind.or(raised.map_err(|error| self.to_error(error.into()))?);
                    }
                }
            }
            self.advance_counters(counters).await?;
            for (path, acl) in acls {
                self.pass().await?;
                let ended = interim_acl::end(self.session, path, acl).await;
                ended.map_err(|error| self.to_error(error))?;
            }
            self.progress.finished_parts += 1;
            if behind.is_none() {
                self.save().await?;
            }
        }
        behind.map_or(Ok(()), Err)
    }

    async fn advance_counters(&mut self, counters: Vec<Counter>) -> Result<()> {
        let behind = counters::find_behind(self.session, &counters).await;
        for (counter, steps) in behind.map_err(|error| self.to_error(error.into()))? {
            self.pass().await?;
            let advanced = if steps <= MAX_COUNTER_STEPS {
                self.service.advance(&self.work.ensemble, self.session, &counter, steps).await
            } else {
                Ok(false)
            };
            if !advanced.map_err(|error| self.to_error(error))? {
                self.progress.totals.add_counter_behind(counter.parent);
            }
        }
        Ok(())
    }

    /// Stops here if asked, and fails if the operation has been ended.
    async fn pass(&self) -> Result<()> {
        self.work.stop_if_asked().await;
        if self.service.store.holds_lease(&self.work.lease).await? {
            Ok(())
        } else {
            Err(lease_lost())
        }
    }

    fn check_requester(&self) -> Result<()> {
        self.service.admission.check_ensemble(self.work)?;
        self.job.authorize(self.cx, &self.work.ensemble)
    }

    fn cleared(&self) -> Option<&'a ZnodePath> {
        matches!(self.job.selection, Selection::Clear { .. }).then_some(&self.job.path)
    }

    async fn save(&self) -> Result<()> {
        self.target.save_state(&self.progress).await
    }

    fn to_error(&self, error: ZnodeAccessError) -> Error {
        error.into_error(&self.work.ensemble, &self.job.path)
    }
}

fn to_finishing(Counter { parent, next }: Counter) -> Finishing {
    Finishing::Counter { parent, next }
}

/// Returns the verbs that take back a job with these totals.
fn undo_verbs(job: &Job, totals: &Totals) -> Vec<(Verb, ZnodePath)> {
    let mut verbs = Vec::new();
    for (verb, path) in job.written() {
        if *verb == Verb::ZnodeWrite && totals.created > 0 {
            verbs.push((Verb::ZnodeDelete, path.clone()));
        }
        if *verb == Verb::ZnodeDelete || totals.changed > 0 {
            verbs.push((Verb::ZnodeWrite, path.clone()));
        }
    }
    verbs
}

/// Takes a write that wasn't applied out of the totals.
fn discount(
    totals: &mut Totals,
    PlannedWrite { write, condition }: &PlannedWrite,
    fate: Fate,
    job: &Job,
) {
    match write {
        Write::Create { .. } => totals.created -= 1,
        Write::Set { .. } | Write::Acl { .. } => totals.changed -= 1,
        Write::Delete { .. } => totals.deleted -= 1,
    }
    match (condition, fate) {
        (Some(Condition::IfMissing), Fate::Unneeded) => totals.same += 1,
        (Some(Condition::IfMissing), Fate::Left) => totals.add_conflict(write.path().clone()),
        _ => {}
    }
    if let Some(cleared) = &mut totals.cleared
        && is_child(&job.path, write)
    {
        cleared.deleted -= 1;
        cleared.skipped += u64::from(fate == Fate::Left);
    }
}

/// Adds to a refusal how far the job got, unless it has changed nothing.
fn with_progress(refusal: Error, done: u64, all: u64, top: &ZnodePath) -> Error {
    let (path, denied) = match &refusal.kind {
        _ if done == 0 => return refusal,
        AppError::ZnodeBlocked { path, blocker: ZnodeBlocker::Partial { denied, .. } } => {
            (path, *denied)
        }
        AppError::ZnodeDenied { path, permission } => (path, Some(*permission)),
        AppError::ZnodeBlocked { path, .. } | AppError::NoZnode { path } => (path, None),
        _ => (top, None),
    };
    blocked(path, ZnodeBlocker::Partial { done, all, denied }).with_source(refusal)
}
