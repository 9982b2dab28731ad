//! Writes a backup into an ensemble, one batch at a time.
//!
//! A znode's ACL may prevent Menagerie from creating its children or reading it back. Such a znode
//! is created with an extra entry for a login that only this restore has, and gets its original ACL
//! at the end.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, CredentialId, Scheme, Scope},
    audit::AuditAction,
    error::AppError,
    znodes::{
        Acl, ZnodePath,
        change::{MAX_COUNTER_STEPS, ZnodeBlocker},
        versions::{expected_version, replicas_beside},
    },
};
use menagerie_store::SavedQuota;
use menagerie_zookeeper::{
    identity::Identity,
    session::Session,
    znodes::{ReadError, ReadOutcome, Write, quota},
};
use secrecy::SecretString;
use serde_json::json;

use crate::{
    boxed,
    sessions::{BACKUP_ROLES, Login, global_rights},
    znodes::{
        Record, ZnodeAccessError, ZnodeService,
        change::{ChangeRecord, quota_writes},
        join_limited, versions,
    },
};

const RESTORE_USER: &str = "menagerie-restore";
/// The maximum total number of steps by which a restore advances sequence counters.
const MAX_RESTORE_STEPS: u32 = 10 * MAX_COUNTER_STEPS;

pub struct RestoreTarget<'a> {
    service: &'a ZnodeService,
    cx: &'a RequestContext,
    name: &'a EnsembleName,
    reason: &'a str,
    /// The ZooKeeper identity of the stored credentials.
    identity: Arc<Identity>,
    login: Option<Login>,
    steps_left: u32,
    may_have_written: bool,
}

impl<'a> RestoreTarget<'a> {
    /// Connects with the credentials used for backups.
    #[boxed]
    pub async fn open(
        service: &'a ZnodeService,
        cx: &'a RequestContext,
        name: &'a EnsembleName,
        reason: &'a str,
    ) -> Result<Self> {
        let mut target = Self {
            service,
            cx,
            name,
            reason,
            identity: Arc::default(),
            login: None,
            steps_left: MAX_RESTORE_STEPS,
            may_have_written: false,
        };
        target.identity = target.session().await?.identity;
        Ok(target)
    }

    /// Returns whether the record's ACL is too restrictive to restore without the extra login.
    /// Without counters, any znode may be a parent.
    pub fn needs_login(&self, record: &Record, has_counters: bool) -> bool {
        let is_granted =
            |permission: fn(&Acl) -> bool| self.identity.is_granted(&record.acl, permission);
        let is_parent = record.sequence > 0 || !has_counters;
        let may_need_version = record.version.is_some() || replicas_beside(&record.path).is_some();
        let manages_children = is_granted(|entry| entry.create) && is_granted(|entry| entry.delete);
        !is_granted(|entry| entry.read)
            || (is_parent && !manages_children)
            || (may_need_version && !is_granted(|entry| entry.write))
    }

    /// Adds the restore's own login. A retried restore must use the same password to finish the
    /// first attempt's work.
    pub fn log_in(&mut self, password: SecretString) {
        let id = CredentialId(format!("restore-{}", uuid::Uuid::now_v7()));
        let credential = Credential {
            id,
            scope: Scope::Ensemble(self.name.clone()),
            scheme: Scheme::Digest,
            user: RESTORE_USER.into(),
            verb: Verb::Admin,
        };
        self.login = Some((credential, password));
    }

    /// Fails if the record exceeds the ensemble's `jute.maxbuffer`.
    #[boxed]
    pub async fn check_size(&self, record: Record) -> Result<()> {
        self.service
            .check_sizes(self.name, &self.session().await?, &[to_create_write(record)])
            .await
            .map_err(|error| self.map_error(error))
    }

    /// Fails if the servers don't know the entry's scheme.
    #[boxed]
    pub async fn check_scheme(&self, path: &ZnodePath, entry: &Acl) -> Result<()> {
        if self.session().await?.accepts_acl(entry).await.map_err(|error| self.map_error(error))? {
            return Ok(());
        }
        Err(Error::internal(format!(
            "the ensemble rejects `{}` ACLs, which {path} has: set an authProvider for them first",
            entry.scheme
        )))
    }

    /// Creates the znodes that are missing, and returns how many.
    #[boxed]
    pub async fn create(&mut self, records: Vec<Record>, has_counters: bool) -> Result<u64> {
        let session = self.session().await?;
        let is_missing = self
            .check_each(&session, &records, |_, response| matches!(response, ReadOutcome::NotFound))
            .await?;
        let mut writes = Vec::new();
        for (mut record, _) in
            records.into_iter().zip(is_missing).filter(|(_, is_missing)| *is_missing)
        {
            if self.needs_login(&record, has_counters) {
                // The server replaces `auth` by the IDs of the session, whichever digest algorithm
                // it uses.
                record.acl.push(Acl {
                    scheme: "auth".into(),
                    id: String::new(),
                    read: true,
                    write: true,
                    create: true,
                    delete: true,
                    admin: true,
                });
            }
            writes.push(to_create_write(record));
        }
        let created = writes.len() as u64;
        let result = self.write(session, writes, "created").await;
        self.may_have_written |= match &result {
            Ok(()) => created > 0,
            Err(error) => !is_refusal(error),
        };
        result.map(|()| created)
    }

    /// Returns whether a znode was created, or a create request has an unknown outcome.
    pub const fn may_have_written(&self) -> bool {
        self.may_have_written
    }

    /// Advances a record's counter if it is behind. Returns whether it has caught up.
    #[boxed]
    pub async fn advance_counter(&mut self, record: &Record) -> Result<bool> {
        let Some(counter) = record.counter() else { return Ok(true) };
        // Limit the steps per parent, so that progress is reported often.
        let granted = self.steps_left.min(MAX_COUNTER_STEPS);
        let mut left = granted;
        let behind = self
            .service
            .advance_counters(self.name, &self.session().await?, &[counter], &mut left)
            .await;
        self.steps_left -= granted - left;
        Ok(behind.is_empty())
    }

    /// Raises the record's own version, or that of its ClickHouse table if it is a replica's. Older
    /// backups have only the latter.
    #[boxed]
    pub async fn raise_version(&self, record: &Record) -> Result<()> {
        let own = record.version.map(|version| (record.path.clone(), version));
        let Some((path, version @ 1..)) =
            own.or_else(|| expected_version(&record.path, record.data.as_deref()))
        else {
            return Ok(());
        };
        versions::raise(&self.session().await?, &path, version).await
    }

    /// Returns how many znodes have the same data as their records.
    #[boxed]
    pub async fn count_matching(&self, records: &[Record]) -> Result<u64> {
        let is_same = |record: &Record, response| {
            matches!(
                response,
                ReadOutcome::Data(data, _) if record.has_data(data.as_deref())
            )
        };
        let same = self.check_each(&self.session().await?, records, is_same).await?;
        Ok(same.into_iter().filter(|is_same| *is_same).count() as u64)
    }

    /// Sets the original ACL on the znodes that still admit the restore's login.
    #[boxed]
    pub async fn set_final_acls(&self, mut records: Vec<Record>, has_counters: bool) -> Result<()> {
        records.retain(|record| self.needs_login(record, has_counters));
        let session = self.session().await?;
        let requests: Vec<_> =
            records.iter().map(|record| admits_login(&session, &record.path)).collect();
        let is_open = join_limited(requests).await.map_err(|error| self.map_error(error))?;
        let open = records.into_iter().zip(is_open).filter(|(_, is_open)| *is_open);
        let writes = open
            .map(|(Record { path, acl, .. }, _)| Write::Acl {
                path,
                acl: acl.into(),
                version: 0,
                czxid: None,
            })
            .collect();
        self.write(session, writes, "acls").await
    }

    /// Sets a quota, unless its znode is missing.
    #[boxed]
    pub async fn set_quota(&self, saved: &SavedQuota) -> Result<()> {
        let session = self.session().await?;
        match session.stat(&saved.path).await {
            Err(ReadError::NoNode) => return Ok(()),
            Ok(_) | Err(ReadError::NoAuth) => {}
            Err(error) => return Err(self.map_error(error)),
        }
        let limits = quota::parse(saved.limits.as_bytes());
        let writes = quota_writes(&session, &saved.path, &limits, None)
            .await
            .map_err(|error| self.map_error(error))?;
        self.write(session, writes, "quota").await
    }

    /// Gives the root this ACL, unless it has been restricted already: a restore must not open it.
    /// Returns whether it was changed.
    #[boxed]
    pub async fn restrict_root(&self, acl: Vec<Acl>) -> Result<bool> {
        let session = self.session().await?;
        let path = ZnodePath::root();
        let (current, stat) =
            session.acl_and_stat(&path).await.map_err(|error| self.map_error(error))?;
        if is_open_to_anyone(&acl) || !is_open_to_anyone(&current) {
            return Ok(false);
        }
        self.write(
            session,
            vec![Write::Acl { path, acl: acl.into(), version: stat.aversion, czxid: None }],
            "acls",
        )
        .await
        .map(|()| true)
    }

    async fn check_each(
        &self,
        session: &Session,
        records: &[Record],
        predicate: fn(&Record, ReadOutcome) -> bool,
    ) -> Result<Vec<bool>> {
        let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
        session
            .read_each(&paths, |index, response| Ok(predicate(&records[index], response)))
            .await
            .map_err(|error| self.map_error(error))
    }

    async fn write(&self, session: Session, writes: Vec<Write>, count_key: &str) -> Result<()> {
        let Some(path) = writes.first().map(|write| write.path().clone()) else { return Ok(()) };
        let details = json!({ "znode": path, count_key: writes.len() });
        let audit = ChangeRecord {
            action: AuditAction::ImportZnodes,
            reason: self.reason,
            path,
            details,
            undoes: None,
            counters: Vec::new(),
            needs_undo: false,
            clears: None,
        };
        self.service.write_audited(self.cx, self.name, session, writes, audit).await.map(drop)
    }

    /// Returns the session, checking the admin permission on every call.
    async fn session(&self) -> Result<Session> {
        self.cx.authorize(Verb::Admin, self.name)?;
        self.service.lookup.status_of(self.name)?;
        self.service
            .sessions
            .session_with_login(
                &global_rights(BACKUP_ROLES),
                self.name,
                &ZnodePath::root(),
                self.login.as_ref(),
            )
            .await
            .map_err(|error| self.map_error(error))
    }

    fn map_error(&self, error: impl Into<ZnodeAccessError>) -> Error {
        error.into().into_error(self.name, &ZnodePath::root())
    }
}

/// Returns whether a write that failed with this error is known to have changed nothing.
const fn is_refusal(error: &Error) -> bool {
    match error.kind {
        AppError::ZnodeBlocked { blocker, .. } => {
            !matches!(blocker, ZnodeBlocker::Partial { .. } | ZnodeBlocker::Unknown)
        }
        AppError::ZnodeDenied { .. }
        | AppError::NoZnode { .. }
        | AppError::Invalid { .. }
        | AppError::EnsembleUnreachable { .. } => true,
        _ => false,
    }
}

fn is_open_to_anyone(acl: &[Acl]) -> bool {
    acl.iter().any(|entry| entry.to_string() == "world:anyone:cdrwa")
}

fn to_create_write(Record { path, data, acl, .. }: Record) -> Write {
    Write::create(path, data, acl)
}

async fn admits_login(session: &Session, path: &ZnodePath) -> Result<bool, ReadError> {
    match session.acl(path).await {
        Ok(acl) => Ok(acl.iter().any(|entry| {
            entry.scheme == "digest" && entry.id.split(':').next() == Some(RESTORE_USER)
        })),
        Err(ReadError::NoAuth | ReadError::NoNode) => Ok(false),
        Err(error) => Err(error),
    }
}
