//! Reads a job's changes from its source, and applies the checks that all jobs share.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    error::AppError,
    form_field::{Field, FieldError},
    znodes::{
        Acl, AclPermission,
        change::{NoUndo, ZnodeBlocker, ZnodeInputError, ZnodeOwner},
    },
};
use menagerie_zookeeper::{session::Session, znodes::Write};
use tokio::time::Instant;

use super::{
    Job, Selection, Totals,
    change::Batch,
    source::{
        Children, Choice, Counters, Import, OpenAcls, Reading, RecordReader, Source, SubtreeAcl,
        SubtreeCopy, SubtreeDelete, SubtreeMove, Undo,
    },
};
use crate::znodes::{
    ZnodeAccessError, ZnodeService,
    change::{blocked, required_verb},
    closed_parent::find_closed_parent,
    invalid, versions,
};

/// The limit on one undo if Postgres has to hold it. The backup store takes any size.
const MAX_UNDO_BYTES_IN_DATABASE: u64 = 1_000_000_000;
/// How long a preview reads what only the undo needs, at a request for each znode. The job itself
/// reads all of that before its first write.
const UNDO_PREVIEW_TIMEOUT: Duration = Duration::from_secs(5);

pub struct Reader<'a> {
    service: &'a ZnodeService,
    cx: &'a RequestContext,
    name: &'a EnsembleName,
    job: &'a Job,
    source: Box<dyn Source + 'a>,
    pub reading: Reading,
    /// Whether it checks each write against the caller's rights, and against the servers' limits.
    /// The preview of a subtree doesn't know yet what will be written.
    pub checks_writes: bool,
    /// Whether the backup store would hold the undo.
    pub has_store: bool,
}

impl<'a> Reader<'a> {
    pub async fn open(
        service: &'a ZnodeService,
        cx: &'a RequestContext,
        name: &'a EnsembleName,
        job: &'a Job,
        session: &'a Session,
    ) -> Result<Self> {
        let path = &job.path;
        let to_error = |error: ZnodeAccessError| error.into_error(name, path);
        session.sync().await.map_err(|error| to_error(error.into()))?;
        let mut expected = None;
        let source: Box<dyn Source> = match &job.selection {
            Selection::Delete { version, shown } => {
                expected = shown.count;
                Box::new(SubtreeDelete::new(path, *version, *shown))
            }
            Selection::Acl { acl, version, shown } => {
                expected = shown.count;
                Box::new(SubtreeAcl::new(path, acl, *version, *shown))
            }
            Selection::OpenAcls => Box::new(OpenAcls::open(service, name)?),
            Selection::Copy { to, czxid } => {
                let may_copy_digests = cx.rights().may_at(Verb::ZnodeWrite, name, path);
                Box::new(SubtreeCopy::new(path, to, *czxid, may_copy_digests))
            }
            Selection::Move { to, czxid } => Box::new(SubtreeMove::new(path, to, *czxid)),
            Selection::Clear { filter, czxid, newest, limit, after, now } => {
                let choice = Choice { filter, newest: *newest, limit: *limit, after, now: *now };
                Box::new(Children::start(session, path, *czxid, choice).await.map_err(to_error)?)
            }
            Selection::Import { records, choices } => {
                let records = RecordReader::open(service, cx, name, records, choices).await?;
                expected = choices.only.is_none().then_some(records.count);
                Box::new(Import::new(records))
            }
            Selection::Counters { counters } => {
                expected = Some(counters.len() as u64);
                Box::new(Counters::new(counters))
            }
            Selection::Undo { spool, .. } => {
                let undo = Undo::open(service, *spool).await?;
                expected = Some(undo.count());
                Box::new(undo)
            }
        };
        let totals = Totals { expected, ..Totals::default() };
        let reading = Reading { session: session.clone(), totals, reads_undo: true };
        Ok(Self {
            service,
            cx,
            name,
            job,
            source,
            reading,
            checks_writes: true,
            has_store: service.may_use_store(name),
        })
    }

    /// Returns the next changes, or `None` at the end. Once the totals say that no undo is kept,
    /// they have none.
    pub async fn next(&mut self) -> Result<Option<Batch>> {
        let next = self.source.next(&mut self.reading).await;
        let Some(mut batch) = next.map_err(|error| self.to_error(error))? else { return Ok(None) };
        let totals = &mut self.reading.totals;
        for change in &batch.changes {
            match change.planned.write {
                Write::Create { .. } => totals.created += 1,
                Write::Set { .. } | Write::Acl { .. } => totals.changed += 1,
                Write::Delete { .. } => totals.deleted += 1,
            }
            if self.service.is_secret(change.planned.write.path()) {
                totals.no_undo = Some(NoUndo::Secret);
            }
            totals.undo_bytes += change.undo.as_ref().map_or(0, |undo| undo.write.bytes() as u64);
        }
        if totals.undo_bytes > MAX_UNDO_BYTES_IN_DATABASE && !self.has_store {
            totals.no_undo.get_or_insert(NoUndo::TooLarge);
        }
        if totals.no_undo.is_some() {
            self.reading.reads_undo = false;
            batch.changes.iter_mut().for_each(|change| change.undo = None);
        }
        if self.checks_writes {
            self.check_writes(&batch).await?;
        }
        Ok(Some(batch))
    }

    async fn check_writes(&mut self, batch: &Batch) -> Result<()> {
        let Self { service, cx, name, job, .. } = *self;
        let session = &self.reading.session;
        let writes = batch.changes.iter().map(|change| &change.planned.write);
        let rights = cx.rights();
        for write in writes.clone() {
            let (verb, path) = required_verb(write);
            if !rights.may_at(verb, name, &path) {
                cx.authorize_at(verb, name, &path)?;
            }
            if let (Selection::Import { .. }, Write::Create { acl, .. }) = (&job.selection, write)
                && relies_on_password(service, name, session, acl)
            {
                return Err(invalid((Field::Acl, FieldError::Znode(ZnodeInputError::NotADigest))));
            }
        }
        // An undo may hold the only copy of the data, so it goes ahead and reports the version
        // afterwards.
        if !matches!(job.selection, Selection::Undo { .. }) {
            versions::check(writes.clone())?;
            versions::check_expected(&batch.versions)?;
        }
        let largest = writes.max_by_key(|write| write.bytes());
        let checked = service
            .check_sizes(name, session, largest.map(std::slice::from_ref).unwrap_or_default())
            .await;
        checked.map_err(|error| error.into_error(name, &job.path))
    }

    /// Reads the whole selection, or as much as `limit` allows, and keeps only the totals.
    pub async fn survey(mut self, limit: Option<Duration>) -> Result<Totals> {
        let began_at = Instant::now();
        let checks_parents =
            self.checks_writes && matches!(self.job.selection, Selection::Import { .. });
        while let Some(batch) = self.next().await? {
            if checks_parents {
                self.check_parents(&batch).await?;
            }
            self.reading.reads_undo &= began_at.elapsed() < UNDO_PREVIEW_TIMEOUT;
            if limit.is_some_and(|limit| began_at.elapsed() >= limit) {
                self.reading.totals.is_partial = true;
                break;
            }
        }
        Ok(self.reading.totals)
    }

    /// Fails if a parent's ACL seems to refuse a new child. The job itself leaves that decision to
    /// the servers.
    pub async fn check_parents(&mut self, batch: &Batch) -> Result<()> {
        if self.service.are_acls_skipped(self.name) {
            return Ok(());
        }
        let writes: Vec<&Write> =
            batch.changes.iter().map(|change| &change.planned.write).collect();
        let closed = find_closed_parent(&self.reading.session, &writes).await;
        match closed.map_err(|error| self.to_error(error.into()))? {
            Some(path) => {
                let message = format!("could not plan an import below znode {path}");
                Err(Error::new(
                    AppError::ZnodeDenied { path, permission: AclPermission::Create },
                    message,
                ))
            }
            None => Ok(()),
        }
    }

    fn to_error(&self, error: ZnodeAccessError) -> Error {
        error.into_error(self.name, &self.job.path)
    }
}

/// Returns whether an ACL depends on an entry that has a password in place of a digest.
///
/// An export may contain such entries without needing them, left over from a mistake.
fn relies_on_password(
    service: &ZnodeService,
    name: &EnsembleName,
    session: &Session,
    acl: &[Acl],
) -> bool {
    Acl::is_administered_by_password(acl)
        || (acl.iter().any(Acl::has_invalid_digest) && service.locks_out(name, session, acl))
}

impl Job {
    /// Fails if the whole selection holds something that its user hasn't accepted, or nothing to
    /// do.
    pub(super) fn check_totals(&self, totals: &Totals) -> Result<()> {
        let is_copy = matches!(self.selection, Selection::Copy { .. } | Selection::Move { .. });
        if !self.consent.has_typed_name {
            if totals.ephemeral > 0 {
                return Err(blocked(&self.path, ZnodeBlocker::Owned { by: ZnodeOwner::Session }));
            }
            if is_copy && let Some((first, more)) = totals.counters_behind.split_first() {
                return Err(blocked(
                    first,
                    ZnodeBlocker::LosesCounters { more: more.len() as u64 },
                ));
            }
        }
        match (&self.selection, &totals.cleared) {
            (Selection::Clear { .. }, Some(cleared))
                if cleared.deleted == 0 && !totals.is_partial =>
            {
                Err(blocked(&self.path, ZnodeBlocker::NothingToClear { skipped: cleared.skipped }))
            }
            _ => Ok(()),
        }
    }

    /// Returns whether the job is refused unless it has an undo.
    pub(super) const fn needs_undo(&self, totals: &Totals) -> bool {
        let loses_data = match self.selection {
            Selection::Delete { .. } | Selection::Clear { .. } => totals.deleted > totals.ephemeral,
            Selection::Import { .. } | Selection::Acl { .. } => totals.replaced() > 0,
            _ => false,
        };
        self.consent.needs_undo || (loses_data && !self.consent.accepts_loss)
    }

    pub(super) fn check_undo(&self, totals: &Totals) -> Result<()> {
        match totals.no_undo {
            Some(reason) if self.needs_undo(totals) => {
                Err(blocked(self.result_path(), ZnodeBlocker::NoUndo(reason)))
            }
            _ => Ok(()),
        }
    }
}
