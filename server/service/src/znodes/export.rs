//! Exports a tree in batches with a single walk. The export survives a member restart.

use std::time::Duration;

use backon::{ConstantBuilder, Retryable};
use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    EnsembleKind, EnsembleName, Role, Verb,
    access::Rights,
    znodes::{Acl, ZnodePath},
};
use menagerie_store::SavedQuota;
use menagerie_zookeeper::{
    session::Session,
    znodes::{Step, Walk, quota},
};
use tokio::time::timeout;

use super::{
    ZnodeAccessError, ZnodeService,
    batch::{Batch, ExportLines, Record, read_batch},
    is_digest_hidden, parse_cursor, parse_path,
};
use crate::{
    boxed,
    sessions::{BACKUP_ROLES, global_rights},
};

/// Five attempts for each batch.
const READ_BACKOFF: ConstantBuilder =
    ConstantBuilder::new().with_max_times(4).with_delay(Duration::from_secs(3));
/// How long a page waits for a trial of its export.
const CHECK_TIMEOUT: Duration = Duration::from_secs(15);
const MAX_SAVED_QUOTAS: usize = 20_000;

/// The quotas for a backup.
#[derive(Default)]
pub(crate) struct Quotas {
    pub saved: Vec<SavedQuota>,
    /// The branches of the quota tree that an ACL hides, and the quotas beyond the limit.
    pub missing: u64,
}

/// An export in progress.
pub struct Export {
    name: EnsembleName,
    root: ZnodePath,
    /// Set if one particular member is exported.
    member: Option<Session>,
    walk: Option<Walk>,
    last: Option<ZnodePath>,
    has_ended: bool,
    lines: ExportLines,
}

impl ZnodeService {
    /// Starts an export at `from`, or resumes one after the path `after`.
    #[boxed]
    pub async fn export_znodes(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        from: &str,
        after: &str,
    ) -> Result<Export> {
        let root = parse_path(from)?;
        cx.authorize_at(Verb::ZnodeRead, name, &root)?;
        self.lookup.status_of(name)?;
        let last = if after.is_empty() { None } else { Some(parse_cursor(after)?) };
        // A mistyped path must not look like an empty tree.
        self.require_session(cx, name, &root)
            .await?
            .stat(&root)
            .await
            .map_err(|error| ZnodeAccessError::from(error).into_error(name, &root))?;
        Ok(Export {
            root,
            lines: ExportLines::new(last.is_some()),
            last,
            ..Export::new(name.clone())
        })
    }

    /// Reads an export for a limited time, and returns what stops it. A browser shows no reason for
    /// a download that breaks off.
    #[boxed]
    pub async fn check_export(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        from: &str,
    ) -> Result<()> {
        let mut export = self.export_znodes(cx, name, from, "").await?;
        let read_all = async {
            while export.next(self, cx).await?.is_some() {}
            Ok(())
        };
        timeout(CHECK_TIMEOUT, read_all).await.unwrap_or(Ok(()))
    }
}

impl Export {
    /// Starts an export of the entire ensemble.
    pub(crate) fn new(name: EnsembleName) -> Self {
        Self {
            name,
            root: ZnodePath::root(),
            member: None,
            walk: None,
            last: None,
            has_ended: false,
            lines: ExportLines::default(),
        }
    }

    /// Starts an export of all that the member of this session has.
    pub(crate) fn of_member(name: EnsembleName, session: Session) -> Self {
        Self { member: Some(session), ..Self::new(name) }
    }

    /// Returns the next znodes, or `None` at the end.
    ///
    /// Checks the read permission on every call. Digests are masked unless the user could change
    /// them.
    #[boxed]
    pub async fn next(
        &mut self,
        service: &ZnodeService,
        cx: &RequestContext,
    ) -> Result<Option<Vec<Record>>> {
        cx.authorize_at(Verb::ZnodeRead, &self.name, &self.root)?;
        let Some(batch) = self.next_batch(service, &cx.rights()).await? else { return Ok(None) };
        match batch.denied.into_iter().next() {
            Some(path) => Err(ZnodeAccessError::Denied(path).into_error(&self.name, &self.root)),
            None => Ok(Some(batch.records)),
        }
    }

    /// Like [`Self::next`], but returns one or more lines of the export's file.
    #[boxed]
    pub async fn next_lines(
        &mut self,
        service: &ZnodeService,
        cx: &RequestContext,
    ) -> Result<Option<String>> {
        while let Some(records) = self.next(service, cx).await? {
            let text: String =
                records.into_iter().filter_map(|record| self.lines.push(record)).collect();
            if !text.is_empty() {
                return Ok(Some(text));
            }
        }
        Ok(self.lines.finish())
    }

    /// Returns the next batch of a backup, using all available credentials. A tenant's editors can
    /// read its backups, so those use only theirs.
    pub(crate) async fn next_backup_batch(
        &mut self,
        service: &ZnodeService,
    ) -> Result<Option<Batch>> {
        let roles = match self.name.kind() {
            EnsembleKind::Tenant => &[Role::Editor],
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress => BACKUP_ROLES,
        };
        self.next_batch(service, &global_rights(roles)).await
    }

    /// Reads the quotas for a backup. A tenant has only its own, which is no part of its data.
    pub(crate) async fn read_quotas(&self, service: &ZnodeService) -> Result<Quotas> {
        match self.name.kind() {
            EnsembleKind::Tenant => Ok(Quotas::default()),
            EnsembleKind::Kubernetes | EnsembleKind::ByAddress => {
                self.read_with_retry(|| self.walk_quotas(service)).await
            }
        }
    }

    async fn walk_quotas(&self, service: &ZnodeService) -> Result<Quotas, ZnodeAccessError> {
        let session = service
            .sessions
            .session_for(&global_rights(BACKUP_ROLES), &self.name, &self.root)
            .await?;
        let mut walk = Walk::new(&quota::storage_path(&self.root));
        let mut quotas = Quotas::default();
        while let Some(step) = walk.next(&session).await? {
            let Step::Found(record) = step else {
                quotas.missing += 1;
                continue;
            };
            if !quota::is_limits_record(&record.path) {
                continue;
            }
            let limits = quota::parse(record.bytes());
            match quota::target_path(&record.path) {
                _ if limits.is_empty() => {}
                Some(path) if quotas.saved.len() < MAX_SAVED_QUOTAS => {
                    quotas.saved.push(SavedQuota {
                        path,
                        limits: String::from_utf8_lossy(&quota::encode(&limits)).into_owned(),
                    });
                }
                _ => quotas.missing += 1,
            }
        }
        Ok(quotas)
    }

    async fn next_batch(
        &mut self,
        service: &ZnodeService,
        rights: &Rights,
    ) -> Result<Option<Batch>> {
        if self.has_ended {
            return Ok(None);
        }
        let mut walk = self.walk.take();
        let (batch, walk) =
            self.read_with_retry(|| self.read(service, rights, walk.take())).await?;
        self.walk = if batch.is_truncated { None } else { Some(walk) };
        self.has_ended = batch.next.is_none();
        self.last.clone_from(&batch.next);
        Ok(Some(batch))
    }

    async fn read_with_retry<T, F: Future<Output = Result<T, ZnodeAccessError>>>(
        &self,
        read: impl FnMut() -> F,
    ) -> Result<T> {
        read.retry(READ_BACKOFF).await.map_err(|error| error.into_error(&self.name, &self.root))
    }

    /// Reads one batch. Without a walk it resumes after the last znode returned, so a batch that
    /// has failed is read again.
    async fn read(
        &self,
        service: &ZnodeService,
        rights: &Rights,
        walk: Option<Walk>,
    ) -> Result<(Batch, Walk), ZnodeAccessError> {
        let session = match &self.member {
            Some(session) => session.clone(),
            None => service.sessions.session_for(rights, &self.name, &self.root).await?,
        };
        let mut walk = match walk {
            Some(walk) => walk,
            None => Walk::resume(&session, &self.root, self.last.as_ref()).await?,
        };
        let may_write = rights.may_at(Verb::ZnodeWrite, &self.name, &self.root);
        let shared_users = service.sessions.users_of_wider_credentials(rights, &self.name);
        let is_hidden = |entry: &Acl| is_digest_hidden(entry, may_write, &shared_users);
        let batch = read_batch(&session, &mut walk, &is_hidden).await?;
        Ok((batch, walk))
    }
}
