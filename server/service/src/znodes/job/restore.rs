//! Writes a backup into an ensemble, one batch at a time. The target is empty and the backup stays,
//! so the records go from the planner to the writer without a spool or an undo.
//!
//! A znode's ACL may prevent Menagerie from creating its children or reading it back. Such a znode
//! is created with an extra entry for a login that only this restore has, and gets its original ACL
//! at the end.

use std::sync::Arc;

use menagerie_core::error::{Error, Result};
use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, CredentialId, Scheme, Scope},
    error::AppError,
    znodes::{Acl, ZnodePath, change::ZnodeBlocker, versions::replicas_beside},
};
use menagerie_store::SavedQuota;
use menagerie_zookeeper::{
    identity::Identity,
    session::Session,
    znodes::{Counter, MAX_TRANSACTION_BYTES, ReadError, ReadOutcome, Write, quota},
};
use secrecy::SecretString;

use super::{
    Totals,
    change::{Batch, PlannedWrite},
    source::Read,
    write_planner::{Existing, WritePlanner},
    writer::Writer,
};
use crate::{
    boxed,
    sessions::{BACKUP_ROLES, Login, global_rights},
    znodes::{
        Record, ZnodeAccessError, ZnodeService,
        change::{map_refusal, quota_writes},
        comparer::{self, Present, Wanted},
        counters, join_limited,
    },
};

const RESTORE_USER: &str = "menagerie-restore";

/// The target of a restore during one step.
pub struct RestoreTarget<'a> {
    service: &'a ZnodeService,
    name: &'a EnsembleName,
    session: Session,
    /// The ZooKeeper identity of the stored credentials.
    identity: Arc<Identity>,
    planner: WritePlanner,
    /// The znodes that it has created.
    pub created: u64,
    /// Whether a znode was created, or a create request has an unknown outcome.
    pub may_have_written: bool,
}

/// How records compare with their znodes.
pub struct Compared {
    pub same: u64,
    /// The counters that are behind, with the steps that each lacks.
    pub counters: Vec<(Counter, u32)>,
}

impl<'a> RestoreTarget<'a> {
    /// Connects with the credentials used for backups.
    #[boxed]
    pub async fn open(service: &'a ZnodeService, name: &'a EnsembleName) -> Result<Self> {
        let session = connect(service, name, None).await?;
        Ok(Self {
            service,
            name,
            identity: session.identity.clone(),
            session,
            planner: WritePlanner::new(Existing::Keep),
            created: 0,
            may_have_written: false,
        })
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
    #[boxed]
    pub async fn log_in(&mut self, password: SecretString) -> Result<()> {
        let id = CredentialId(format!("restore-{}", uuid::Uuid::now_v7()));
        let credential = Credential {
            id,
            scope: Scope::Ensemble(self.name.clone()),
            scheme: Scheme::Digest,
            user: RESTORE_USER.into(),
            verb: Verb::Admin,
        };
        self.session = connect(self.service, self.name, Some(&(credential, password))).await?;
        Ok(())
    }

    /// Fails if the record exceeds the ensemble's `jute.maxbuffer`.
    #[boxed]
    pub async fn check_size(&self, record: Record) -> Result<()> {
        let Record { path, data, acl, .. } = record;
        self.service
            .check_sizes(self.name, &self.session, &[Write::create(path, data, acl)])
            .await
            .map_err(|error| self.map_error(error))
    }

    /// Fails if the servers don't know the entry's scheme.
    #[boxed]
    pub async fn check_scheme(&self, path: &ZnodePath, entry: &Acl) -> Result<()> {
        if self.session.accepts_acl(entry).await.map_err(|error| self.map_error(error))? {
            return Ok(());
        }
        let kind = AppError::ZnodeBlocked { path: path.clone(), blocker: ZnodeBlocker::BadAcl };
        Err(Error::new(
            kind,
            format!(
                "the ensemble rejects `{}` ACLs, which {path} has: set an authProvider for them \
                 first",
                entry.scheme
            ),
        ))
    }

    /// Creates the znodes that are missing.
    #[boxed]
    pub async fn create(&mut self, mut records: Vec<Record>, has_counters: bool) -> Result<()> {
        // The root exists in every ensemble.
        records.retain(|record| record.path.depth() > 0);
        for record in &mut records {
            if self.needs_login(record, has_counters) {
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
        }
        let limit = self.service.learn_limit(self.name, &self.session, MAX_TRANSACTION_BYTES).await;
        limit.map_err(|error| self.map_error(error))?;
        let is_missing = |outcome: &ReadOutcome| matches!(outcome, ReadOutcome::NotFound);
        let compared = self.compare_readable(records, is_missing).await;
        let (batch, _) = compared.map_err(|error| self.map_error(error))?;
        let mut writes: Vec<PlannedWrite> =
            batch.changes.into_iter().map(|change| change.planned).collect();
        // Versions are raised once all znodes exist.
        writes.retain(|planned| matches!(planned.write, Write::Create { .. }));
        let mut writer = Writer::new(&self.session, writes, false, None);
        let applied = writer.apply().await;
        let created = writer.applied().len() as u64;
        self.created += created;
        self.may_have_written |= created > 0 || applied.is_err();
        applied.map_err(|error| self.map_error(error))?.map_or(Ok(()), Err)
    }

    /// Compares the data and the counters. A znode that can't be read isn't the same.
    #[boxed]
    pub async fn compare(&mut self, records: Vec<Record>) -> Result<Compared> {
        let is_readable = |outcome: &ReadOutcome| !matches!(outcome, ReadOutcome::Denied);
        let compared = self.compare_readable(records, is_readable).await;
        let (batch, same) = compared.map_err(|error| self.map_error(error))?;
        let behind = counters::find_behind(&self.session, &batch.counters).await;
        Ok(Compared { same, counters: behind.map_err(|error| self.map_error(error))? })
    }

    /// Compares all records. If an ACL denies that, as a final one of an earlier attempt may, it
    /// compares only those for whose znodes `keeps` holds.
    async fn compare_readable(
        &mut self,
        records: Vec<Record>,
        keeps: fn(&ReadOutcome) -> bool,
    ) -> Read<(Batch, u64)> {
        match self.compare_all(records.clone()).await {
            Err(ZnodeAccessError::Denied(_) | ZnodeAccessError::Read(ReadError::NoAuth)) => {}
            other => return other,
        }
        // It counts on writes that were dropped with the error.
        self.planner = WritePlanner::new(Existing::Keep);
        let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
        let are_kept = self.session.read_each(&paths, |_, outcome| Ok(keeps(&outcome))).await?;
        let kept: Vec<Record> = records
            .into_iter()
            .zip(are_kept)
            .filter_map(|(record, is_kept)| is_kept.then_some(record))
            .collect();
        self.compare_all(kept).await
    }

    /// Returns what the znodes lack, and how many have the data of their records.
    async fn compare_all(&mut self, records: Vec<Record>) -> Read<(Batch, u64)> {
        let (mut all, mut totals) = (Batch::default(), Totals::default());
        self.planner.add(records);
        while !self.planner.needs_records() {
            let batch = self.planner.next(&self.session, &mut totals).await?;
            all.changes.extend(batch.changes);
            all.counters.extend(batch.counters);
        }
        Ok((all, totals.same))
    }

    /// Returns whether the counter has caught up.
    #[boxed]
    pub async fn advance_counter(&self, counter: &Counter, steps: u32) -> Result<bool> {
        let advanced = self.service.advance(self.name, &self.session, counter, steps).await;
        advanced.map_err(|error| self.map_error(error))
    }

    #[boxed]
    pub async fn raise_version(&self, path: &ZnodePath, version: i32) -> Result<()> {
        let raised = counters::raise_version(&self.session, path, version).await;
        raised.map_err(|error| self.map_error(error))?.map_or(Ok(()), Err)
    }

    /// Waits until the session's server has every write, also those of an interrupted step.
    #[boxed]
    pub async fn sync(&self) -> Result<()> {
        self.session.sync().await.map_err(|error| self.map_error(error))?;
        Ok(())
    }

    /// Sets the original ACL on the znodes that still admit the restore's login.
    #[boxed]
    pub async fn set_final_acls(&self, mut records: Vec<Record>, has_counters: bool) -> Result<()> {
        records.retain(|record| self.needs_login(record, has_counters));
        let requests: Vec<_> =
            records.iter().map(|record| admits_login(&self.session, &record.path)).collect();
        let is_open = join_limited(requests).await.map_err(|error| self.map_error(error))?;
        let open = records.into_iter().zip(is_open).filter(|(_, is_open)| *is_open);
        let writes = open.map(|(record, _)| to_acl_write(record.path, record.acl, 0)).collect();
        self.write(writes).await
    }

    /// Sets a quota, unless its znode is missing.
    #[boxed]
    pub async fn set_quota(&self, saved: &SavedQuota) -> Result<()> {
        match self.session.stat(&saved.path).await {
            Err(ReadError::NoNode) => return Ok(()),
            Ok(_) | Err(ReadError::NoAuth) => {}
            Err(error) => return Err(self.map_error(error)),
        }
        let limits = quota::parse(saved.limits.as_bytes());
        let writes = quota_writes(&self.session, &saved.path, &limits, None)
            .await
            .map_err(|error| self.map_error(error))?;
        let Err(error) = self.session.write(&writes, &mut Vec::new()).await else { return Ok(()) };
        if error.is_refusal() {
            Err(map_refusal(&self.session, &writes, error).await)
        } else {
            Err(self.map_error(ReadError::NoResponse(Some(error.cause))))
        }
    }

    /// Gives the root this ACL, unless it has been restricted already: a restore must not open it.
    /// Returns whether it has the ACL now.
    #[boxed]
    pub async fn restrict_root(&self, acl: Vec<Acl>) -> Result<bool> {
        let path = ZnodePath::root();
        let (current, stat) = match self.session.acl_and_stat(&path).await {
            // An interrupted step may have locked itself out.
            Err(ReadError::NoAuth) => return Ok(false),
            read => read.map_err(|error| self.map_error(error))?,
        };
        if is_open_to_anyone(&acl) || !is_open_to_anyone(&current) {
            let wanted = Wanted { acl: Some(acl.as_slice()), ..Wanted::default() };
            let present =
                Present { acl: Some(current.as_slice()), ..Present::without_acl(None, &stat) };
            return Ok(!comparer::compare(&wanted, &present).has_other_acl);
        }
        self.write(vec![to_acl_write(path, acl, stat.aversion)]).await.map(|()| true)
    }

    async fn write(&self, writes: Vec<Write>) -> Result<()> {
        let mut writer = Writer::unconditional(&self.session, writes);
        writer.apply().await.map_err(|error| self.map_error(error))?.map_or(Ok(()), Err)
    }

    fn map_error(&self, error: impl Into<ZnodeAccessError>) -> Error {
        error.into().into_error(self.name, &ZnodePath::root())
    }
}

async fn connect(
    service: &ZnodeService,
    name: &EnsembleName,
    login: Option<&Login>,
) -> Result<Session> {
    let root = ZnodePath::root();
    service
        .sessions
        .session_with_login(&global_rights(BACKUP_ROLES), name, &root, login)
        .await
        .map_err(|error| ZnodeAccessError::from(error).into_error(name, &root))
}

fn is_open_to_anyone(acl: &[Acl]) -> bool {
    acl.iter().any(|entry| entry.to_string() == "world:anyone:cdrwa")
}

fn to_acl_write(path: ZnodePath, acl: Vec<Acl>, version: i32) -> Write {
    Write::Acl { path, acl: acl.into(), version, czxid: None }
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
