//! Writes a backup into an ensemble, one batch at a time.
//!
//! A znode's ACL may prevent Menagerie from creating its children or reading it back. Such a znode is created with an extra entry for a
//! login that only this restore has, and gets its original ACL at the end.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    access::{Credential, CredentialId, Scheme, Scope},
    audit::AuditAction,
    error::AppError,
    znode::{
        Acl, ZnodePath,
        change::{ZnodeMode, ZnodeObstacle},
    },
};
use menagerie_zookeeper::{
    identity::Identity,
    session::Session,
    znodes::{Answer, ReadError, Write},
};
use secrecy::SecretString;
use serde_json::json;

use super::{
    Record, Trouble, answers,
    change::Recorded,
    counters::MAX_STEPS,
    route::{Login, OF_BACKUPS, everywhere},
};
use crate::Services;

const USER: &str = "menagerie-restore";
/// The maximum total number of steps by which a restore advances sequence counters.
const MAX_RESTORE_STEPS: u32 = 10 * MAX_STEPS;

pub struct RestoreTarget<'a> {
    services: &'a Arc<Services>,
    cx: &'a OpContext,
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
    pub async fn open(services: &'a Arc<Services>, cx: &'a OpContext, name: &'a EnsembleName, reason: &'a str) -> Result<Self> {
        let mut target = Self {
            services,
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

    /// Returns whether the record's ACL is too restrictive to restore without the extra login. Without counters, any znode may be a parent.
    pub fn needs_login(&self, record: &Record, has_counters: bool) -> bool {
        let is_granted = |permission: fn(&Acl) -> bool| self.identity.is_granted(&record.acl, permission);
        let is_parent = record.sequence > 0 || !has_counters;
        !is_granted(|entry| entry.read) || (is_parent && !(is_granted(|entry| entry.create) && is_granted(|entry| entry.delete)))
    }

    /// Adds the restore's own login. A retried restore must use the same password to finish the first attempt's work.
    pub fn log_in(&mut self, password: SecretString) {
        let id = CredentialId(format!("restore-{}", uuid::Uuid::now_v7()));
        let credential =
            Credential { id, scope: Scope::Ensemble(self.name.clone()), scheme: Scheme::Digest, user: USER.into(), verb: Verb::Admin };
        self.login = Some((credential, password));
    }

    /// Fails if the record exceeds the ensemble's `jute.maxbuffer`.
    pub async fn check_size(&self, record: Record) -> Result<()> {
        self.services.check_sizes(self.name, &self.session().await?, &[create(record)]).await.map_err(|trouble| self.failed(trouble))
    }

    /// Fails if the servers don't know the entry's scheme.
    pub async fn check_scheme(&self, path: &ZnodePath, entry: &Acl) -> Result<()> {
        if self.session().await?.accepts_acl(entry).await.map_err(|error| self.failed(error))? {
            return Ok(());
        }
        Err(Error::internal(format!("the ensemble rejects `{}` ACLs, which {path} has: set an authProvider for them first", entry.scheme)))
    }

    /// Creates the znodes that are missing, and returns how many.
    pub async fn create(&mut self, records: Vec<Record>, has_counters: bool) -> Result<u64> {
        let session = self.session().await?;
        let is_missing = self.look_at(&session, &records, |_, answer| matches!(answer, Answer::Gone)).await?;
        let mut writes = Vec::new();
        for (mut record, _) in records.into_iter().zip(is_missing).filter(|(_, is_missing)| *is_missing) {
            if self.needs_login(&record, has_counters) {
                // The server replaces `auth` by the IDs of the session, whichever digest algorithm it uses.
                record.acl.push(Acl {
                    scheme: "auth".into(),
                    id: String::new(),
                    read: true,
                    write: false,
                    create: true,
                    delete: true,
                    admin: true,
                });
            }
            writes.push(create(record));
        }
        let created = writes.len() as u64;
        let result = self.write(session, writes, "created").await;
        self.may_have_written |= result.as_ref().map_or_else(|error| !is_refusal(error), |()| created > 0);
        result.map(|()| created)
    }

    /// Returns whether a znode was created, or a create request has an unknown outcome.
    pub const fn may_have_written(&self) -> bool {
        self.may_have_written
    }

    /// Advances a record's counter if it is behind. Returns whether it has caught up.
    pub async fn advance_counter(&mut self, record: &Record) -> Result<bool> {
        let Some(counter) = record.counter() else { return Ok(true) };
        // Limit the steps per parent, so that progress is reported often.
        let granted = self.steps_left.min(MAX_STEPS);
        let mut left = granted;
        let behind = self.services.advance_counters(self.name, &self.session().await?, &[counter], &mut left).await;
        self.steps_left -= granted - left;
        Ok(behind.is_empty())
    }

    /// Returns how many znodes have the same data as their records.
    pub async fn count_same(&self, records: &[Record]) -> Result<u64> {
        let is_same = |record: &Record, answer| matches!(answer, Answer::Data(data, _) if record.has_data(data.as_deref()));
        let same = self.look_at(&self.session().await?, records, is_same).await?;
        Ok(same.into_iter().filter(|is_same| *is_same).count() as u64)
    }

    /// Sets the original ACL on the znodes that still admit the restore's login.
    pub async fn set_final_acls(&self, mut records: Vec<Record>, has_counters: bool) -> Result<()> {
        records.retain(|record| self.needs_login(record, has_counters));
        let session = self.session().await?;
        let asked: Vec<_> = records.iter().map(|record| admits_login(&session, &record.path)).collect();
        let is_open = answers(asked).await.map_err(|error| self.failed(error))?;
        let open = records.into_iter().zip(is_open).filter(|(_, is_open)| *is_open);
        let writes = open.map(|(Record { path, acl, .. }, _)| Write::Acl { path, acl: acl.into(), version: 0, czxid: None }).collect();
        self.write(session, writes, "acls").await
    }

    async fn look_at(&self, session: &Session, records: &[Record], test: fn(&Record, Answer) -> bool) -> Result<Vec<bool>> {
        let paths: Vec<ZnodePath> = records.iter().map(|record| record.path.clone()).collect();
        session.look_at(&paths, |index, answer| Ok(test(&records[index], answer))).await.map_err(|error| self.failed(error))
    }

    async fn write(&self, session: Session, writes: Vec<Write>, counted_as: &str) -> Result<()> {
        let Some(path) = writes.first().map(|write| write.path().clone()) else { return Ok(()) };
        let about = json!({ "znode": path, counted_as: writes.len() });
        let recorded = Recorded {
            action: AuditAction::ImportZnodes,
            reason: self.reason,
            path,
            about,
            undoes: None,
            counters: Vec::new(),
            needs_undo: false,
            clears: None,
        };
        self.services.write(self.cx, self.name, session, writes, recorded).await.map(drop)
    }

    /// Returns the session, checking the admin permission on every call.
    async fn session(&self) -> Result<Session> {
        self.cx.authorize(Verb::Admin, self.name)?;
        self.services.status_of(self.name)?;
        self.services
            .session_also_as(&everywhere(OF_BACKUPS), self.name, &ZnodePath::root(), self.login.as_ref())
            .await
            .map_err(|error| self.failed(error))
    }

    fn failed(&self, trouble: impl Into<Trouble>) -> Error {
        trouble.into().into_error(self.name, &ZnodePath::root())
    }
}

/// Returns whether a write that failed with this error is known to have changed nothing.
const fn is_refusal(error: &Error) -> bool {
    match error.kind {
        AppError::ZnodeBlocked { obstacle, .. } => !matches!(obstacle, ZnodeObstacle::Partly { .. } | ZnodeObstacle::Unknown),
        AppError::ZnodeDenied { .. } | AppError::NoZnode { .. } | AppError::Invalid { .. } | AppError::EnsembleSilent { .. } => true,
        _ => false,
    }
}

fn create(Record { path, data, acl, .. }: Record) -> Write {
    Write::Create { path, data, acl, mode: ZnodeMode::Persistent, ttl_s: None, sequence: None }
}

async fn admits_login(session: &Session, path: &ZnodePath) -> Result<bool, ReadError> {
    match session.acl(path).await {
        Ok(acl) => Ok(acl.iter().any(|entry| entry.scheme == "digest" && entry.id.split(':').next() == Some(USER))),
        Err(ReadError::NoAuth | ReadError::NoNode) => Ok(false),
        Err(error) => Err(error),
    }
}
