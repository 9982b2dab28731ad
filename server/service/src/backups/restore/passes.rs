//! The steps of a restore. Each reads the file again, so that memory doesn't grow with its size,
//! and goes on from the progress that it has saved.

use std::{collections::BTreeMap, mem};

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_engine::work::{StepError, StepResult, Work};
use menagerie_model::{
    EnsembleKind, EnsembleName, Verb,
    actions::data::{DataChange, restores::BackupStep},
    backups::{Backup, BackupBlocker, Restore},
    error::AppError,
    tenants::is_tenant_user,
    znodes::{Acl, ZnodePath, change::MAX_COUNTER_STEPS, versions::expected_version},
};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::{
    backups::{BackupService, blocked, file::RecordReader},
    boxed,
    encrypted_files::unreadable,
    znodes::{Record, RestoreTarget, is_client_znode, substitute_hidden_digests},
};

/// The maximum number of parents listed as having a lagging sequence counter.
const MAX_LISTED_PARENTS: usize = 20;
/// The maximum total number of steps by which a restore advances sequence counters.
const MAX_RESTORE_STEPS: u32 = 10 * MAX_COUNTER_STEPS;
/// Schemes that every server knows.
const BUILT_IN_SCHEMES: [&str; 3] = ["world", "digest", "ip"];
const MAX_CHECKED_SCHEMES: usize = 16;

/// What the steps keep until the operation ends. A later release may have to read it.
#[derive(Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Payload {
    substitute: Vec<Acl>,
    /// The numbers of the failed restores that this one continues.
    attempts: Vec<i64>,
    /// The records of the file, and those that get the substitute ACL, other than the root.
    znodes: u64,
    substituted: u64,
    root_acl: Option<Vec<Acl>>,
    /// That of the restore's extra login, if restrictive ACLs require one.
    password: Option<String>,
    /// The znodes of the records before this position exist.
    created: u64,
    counter_steps: u32,
}

impl Payload {
    pub(super) fn new(substitute: Vec<Acl>, attempts: Vec<i64>) -> Self {
        Self { substitute, attempts, ..Self::default() }
    }
}

impl BackupService {
    #[boxed]
    pub async fn run_restore_step(&self, work: &Work, step: BackupStep) -> StepResult {
        let result = Box::pin(self.try_restore_step(work, step)).await;
        if matches!(&result, Err(Error { kind: AppError::EnsembleUnreachable { .. }, .. })) {
            self.sessions.close_sessions(&work.ensemble);
        }
        let result = result.map_err(StepError::from);
        if let Err(StepError::Failed(error)) = &result {
            let saved = self.store.save_restore_error(&work.lease.operation, &error.chain()).await;
            saved.ok_or_warn("could not save why a restore has failed");
        }
        result
    }

    async fn try_restore_step(&self, work: &Work, step: BackupStep) -> Result<()> {
        let Some(DataChange::Restore(intent)) = work.plan.intent.data().map(|data| &data.change)
        else {
            return Err(Error::internal("could not find the backup of an operation"));
        };
        self.admission.check_ensemble(work)?;
        let cx = self.admission.requester_of(work).await?;
        let (restore, payload, backups) = tokio::try_join!(
            self.store.find_restore(&intent.source, &work.lease.operation),
            self.store.find_restore_payload(&work.lease.operation),
            self.store.backups(&intent.source)
        )?;
        let (restore, payload) = restore.zip(payload).ok_or_else(lease_lost)?;
        let payload: Payload = self.admission.decode_payload(&payload)?;
        let backup = backups.into_iter().find(|backup| backup.at == intent.backup_at);
        let backup = backup.ok_or_else(|| blocked(BackupBlocker::NoBackup))?;
        let mut target = RestoreTarget::open(&self.znodes, &work.ensemble).await?;
        if let Some(password) = payload.password.clone() {
            target.log_in(password.into()).await?;
        }
        target.sync().await?;
        let source = &intent.source;
        let mut passes = Passes { service: self, work, cx, source, backup, restore, payload };
        match step {
            BackupStep::Check => Box::pin(passes.check(&target)).await,
            BackupStep::Create => Box::pin(passes.create(&mut target)).await,
            BackupStep::Compare => Box::pin(passes.compare(&mut target)).await,
            BackupStep::Finish => Box::pin(passes.finish(&target)).await,
        }
    }
}

struct Passes<'a> {
    service: &'a BackupService,
    work: &'a Work,
    cx: RequestContext,
    /// The ensemble that was backed up.
    source: &'a EnsembleName,
    backup: Backup,
    restore: Restore,
    payload: Payload,
}

impl Passes<'_> {
    /// Finds what would stop the restore halfway, before anything is written.
    async fn check(&mut self, target: &RestoreTarget<'_>) -> Result<()> {
        let mut requirements = Requirements::default();
        let mut substituted = 0;
        let mut file = self.open(0).await?;
        while let Some(mut records) = file.next_as_stored().await? {
            let roots = records.iter().take_while(|record| is_root(record)).count();
            substituted +=
                substitute_hidden_digests(&mut records[roots..], &self.payload.substitute)?;
            for record in records {
                requirements.add(record, target)?;
            }
            self.work.report(requirements.znodes, Some(self.backup.znodes));
        }
        self.work.report(requirements.znodes, Some(requirements.znodes));
        if let Some(largest) = requirements.largest {
            target.check_size(largest).await?;
        }
        for (path, entry) in requirements.schemes.values() {
            target.check_scheme(path, entry).await?;
        }
        // The root has a counter as soon as it has had a child.
        let has_counters = requirements.has_counters || requirements.znodes <= 1;
        let needs_login = if has_counters {
            requirements.needs_login
        } else {
            requirements.needs_login_without_counters
        };
        self.restore.gaps.has_counters = has_counters;
        self.restore.gaps.substituted = substituted;
        self.restore.has_ledgers = requirements.has_ledgers;
        self.payload.znodes = requirements.znodes;
        self.payload.substituted = substituted;
        self.payload.root_acl = requirements.root.map(|root| root.acl);
        self.payload.password = needs_login.then_some(hex::encode(requirements.digest.finalize()));
        self.save().await
    }

    async fn create(&mut self, target: &mut RestoreTarget<'_>) -> Result<()> {
        let (service, work) = (self.service, self.work);
        let is_resumed = self.restore.target_uid.is_some();
        // A client, or a restore that ended before this one began, may have written since the
        // target was found empty.
        if !is_resumed
            && self.payload.attempts.is_empty()
            && !service.znodes.is_empty(&self.cx, &work.ensemble).await?
        {
            let kind = AppError::BackupBlocked { blocker: BackupBlocker::NotEmpty };
            return Err(Error::new(kind, "the target is no longer empty, so nothing was written"));
        }
        self.restore.target_uid = Some(work.plan.uid.clone());
        self.save().await?;
        target.may_have_written = is_resumed;
        let Err(error) = self.create_missing(target, is_resumed).await else { return Ok(()) };
        // A restore that wrote nothing must not be resumable: any znodes that the next attempt
        // finds belong to clients.
        if !target.may_have_written || self.is_known_empty().await {
            self.restore.target_uid = None;
            self.payload.created = 0;
        }
        self.save().await?;
        Err(error)
    }

    async fn create_missing(
        &mut self,
        target: &mut RestoreTarget<'_>,
        is_resumed: bool,
    ) -> Result<()> {
        let is_first_attempt = self.payload.attempts.is_empty();
        let mut file = self.open(self.payload.created).await?;
        let mut next = file.next(&self.payload.substitute).await?;
        while let Some(records) = next {
            self.check_requester()?;
            let count = records.len() as u64;
            let (created, following) = tokio::join!(
                target.create(records, self.restore.gaps.has_counters),
                file.next(&self.payload.substitute)
            );
            self.restore.written += mem::take(&mut target.created);
            created?;
            self.payload.created += count;
            if is_resumed && is_first_attempt {
                // The interrupted step has created the others, and may not have counted them.
                let roots = u64::from(self.payload.root_acl.is_some());
                self.restore.written = self.payload.created.saturating_sub(roots);
            }
            self.save().await?;
            self.work.report(self.payload.created, Some(self.payload.znodes));
            // An abort before the first write would leave it resumable.
            if target.may_have_written || !is_first_attempt {
                self.work.stop_if_asked().await;
            }
            next = following?;
        }
        Ok(())
    }

    async fn is_known_empty(&self) -> bool {
        let is_empty = self.service.znodes.is_empty(&self.cx, &self.work.ensemble).await;
        is_empty.ok_or_debug("could not check whether the target of a restore is empty")
            == Some(true)
    }

    async fn compare(&mut self, target: &mut RestoreTarget<'_>) -> Result<()> {
        if let Some(compared) = self.find_reusable_comparison().await? {
            self.restore.same = compared.same;
            self.restore.different = compared.different;
            self.restore.gaps = compared.gaps;
            return self.save().await;
        }
        let mut file = self.open(self.restore.same + self.restore.different).await?;
        while let Some(records) = file.next(&self.payload.substitute).await? {
            self.work.stop_if_asked().await;
            let count = records.len() as u64;
            let versions: Vec<_> = records.iter().filter_map(needed_version).collect();
            for (path, version) in versions {
                self.pass().await?;
                target.raise_version(&path, version).await?;
            }
            let compared = target.compare(records).await?;
            for (counter, steps) in compared.counters {
                let left = MAX_RESTORE_STEPS.saturating_sub(self.payload.counter_steps);
                if steps <= left.min(MAX_COUNTER_STEPS) {
                    self.pass().await?;
                    self.payload.counter_steps += steps;
                    if target.advance_counter(&counter, steps).await? {
                        continue;
                    }
                }
                let gaps = &mut self.restore.gaps;
                gaps.counters_behind += 1;
                if gaps.parents_behind.len() < MAX_LISTED_PARENTS {
                    gaps.parents_behind.push(counter.parent);
                }
            }
            self.restore.same += compared.same;
            self.restore.different += count - compared.same;
            self.save().await?;
            self.work.report(self.restore.same + self.restore.different, Some(self.payload.znodes));
        }
        Ok(())
    }

    /// An earlier attempt may have set final ACLs that deny reads. Its comparison holds if nothing
    /// has been created since.
    async fn find_reusable_comparison(&self) -> Result<Option<Restore>> {
        if self.payload.password.is_none() || self.restore.written > 0 {
            return Ok(None);
        }
        let mut attempts = self.service.store.restores(self.source).await?;
        attempts.retain(|attempt| self.payload.attempts.contains(&attempt.number));
        let is_compared =
            |attempt: &Restore| attempt.same + attempt.different == self.payload.znodes;
        let last_effective =
            attempts.into_iter().find(|attempt| attempt.written > 0 || is_compared(attempt));
        Ok(last_effective.filter(is_compared))
    }

    /// Sets the quotas and the narrow ACLs, which could have refused the earlier writes.
    async fn finish(&mut self, target: &RestoreTarget<'_>) -> Result<()> {
        let is_into_chroot = is_chroot(&self.work.ensemble);
        // A quota within a chroot would replace the tenant's own.
        if !is_into_chroot {
            for quota in self.service.store.backup_quotas(self.source, self.backup.at).await? {
                self.pass().await?;
                target.set_quota(&quota).await?;
            }
        }
        if self.payload.password.is_some() {
            let mut file = self.open(0).await?;
            let mut done = 0;
            while let Some(records) = file.next(&self.payload.substitute).await? {
                self.pass().await?;
                done += records.len() as u64;
                target.set_final_acls(records, self.restore.gaps.has_counters).await?;
                self.work.report(done, Some(self.payload.znodes));
            }
        }
        // The ACL of a chroot names its tenant's user.
        if !is_chroot(self.source)
            && !is_into_chroot
            && let Some(acl) = self.payload.root_acl.clone()
        {
            let mut root = Record::new(ZnodePath::root(), Vec::new(), None, acl);
            let substituted = substitute_hidden_digests(
                std::slice::from_mut(&mut root),
                &self.payload.substitute,
            )?;
            self.pass().await?;
            if !root.has_hidden_digests() && target.restrict_root(root.acl).await? {
                self.restore.gaps.substituted = self.payload.substituted + substituted;
            }
        }
        self.save().await
    }

    /// Opens the file at the record with this position.
    async fn open(&self, position: u64) -> Result<File> {
        let content = self.service.backup_content(self.source, &self.backup).await?;
        let tenant = self.service.lookup.tenant_of(&self.work.ensemble);
        Ok(File {
            reader: RecordReader::new(content),
            to_skip: position as usize,
            user: tenant.map(|tenant| tenant.user.clone()),
            earlier_user: None,
        })
    }

    /// Stops here if asked, and fails if the restore may no longer write.
    async fn pass(&self) -> Result<()> {
        self.work.stop_if_asked().await;
        self.check_requester()?;
        let is_held = self.service.store.holds_lease(&self.work.lease).await?;
        if is_held { Ok(()) } else { Err(lease_lost()) }
    }

    fn check_requester(&self) -> Result<()> {
        self.service.admission.check_ensemble(self.work)?;
        self.cx.authorize(Verb::Admin, &self.work.ensemble)
    }

    /// Fails if the operation has been ended.
    async fn save(&mut self) -> Result<()> {
        let service = self.service;
        self.restore.at = service.clock.now();
        let payload = service.admission.encode_payload(&self.payload)?;
        let is_held = service.store.save_restore(&self.work.lease, &self.restore, &payload).await?;
        if is_held { Ok(()) } else { Err(lease_lost()) }
    }
}

fn lease_lost() -> Error {
    Error::new(AppError::CannotRecord, "could not continue a restore: its lease is lost")
}

/// Returns the record's own version, or that of its ClickHouse table if it is a replica's. Older
/// backups have only the latter.
fn needed_version(record: &Record) -> Option<(ZnodePath, i32)> {
    let own = record.version.map(|version| (record.path.clone(), version));
    own.or_else(|| expected_version(&record.path, record.data.as_deref()))
        .filter(|(_, version)| *version > 0)
}

/// The records of a backup, for one target.
struct File {
    reader: RecordReader,
    to_skip: usize,
    /// The user of the target, if that is a tenant.
    user: Option<String>,
    /// The user of the tenant that was backed up, as the ACL of its chroot names it.
    earlier_user: Option<String>,
}

impl File {
    /// Returns the next records as they are to be restored.
    async fn next(&mut self, substitute: &[Acl]) -> Result<Option<Vec<Record>>> {
        let mut records = self.next_as_stored().await?;
        substitute_hidden_digests(records.as_deref_mut().unwrap_or_default(), substitute)?;
        Ok(records)
    }

    /// Returns the next records without an operator's znodes, which are specific to one ensemble.
    async fn next_as_stored(&mut self) -> Result<Option<Vec<Record>>> {
        while let Some(mut records) = self.reader.next().await.map_err(unreadable)? {
            records.retain(|record| is_client_znode(&record.path));
            self.replace_tenant_user(&mut records);
            let skipped = self.to_skip.min(records.len());
            self.to_skip -= skipped;
            records.drain(..skipped);
            if !records.is_empty() {
                return Ok(Some(records));
            }
        }
        Ok(None)
    }

    /// Gives a tenant what the ACLs granted to the one that was backed up. Each has a user of its
    /// own.
    fn replace_tenant_user(&mut self, records: &mut [Record]) {
        let Some(user) = &self.user else { return };
        if let Some(root) = records.first().filter(|record| is_root(record)) {
            let owner = root.acl.iter().rfind(|entry| is_tenant_owner(entry));
            self.earlier_user = owner.map(|entry| entry.id.clone());
        }
        for entry in records.iter_mut().flat_map(|record| &mut record.acl) {
            if entry.scheme == "sasl" && Some(&entry.id) == self.earlier_user.as_ref() {
                entry.id.clone_from(user);
            }
        }
    }
}

/// The requirements that a backup file places on its target.
#[derive(Default)]
struct Requirements {
    znodes: u64,
    root: Option<Record>,
    largest: Option<Record>,
    /// An entry of each scheme that needs an authentication provider, with its znode.
    schemes: BTreeMap<String, (ZnodePath, Acl)>,
    has_counters: bool,
    has_ledgers: bool,
    needs_login: bool,
    needs_login_without_counters: bool,
    /// A hash of all data, used as a password that only readers of the whole backup can compute.
    digest: Sha256,
}

impl Requirements {
    fn add(&mut self, record: Record, target: &RestoreTarget<'_>) -> Result<()> {
        self.znodes += 1;
        self.has_counters |= record.sequence > 0;
        if is_root(&record) {
            self.root = Some(record);
            return Ok(());
        }
        if record.has_hidden_digests() {
            let kind = AppError::BackupBlocked { blocker: BackupBlocker::NeedsAcl };
            return Err(Error::new(
                kind,
                format!("digests are hidden in the ACL of {}: give a substitute ACL", record.path),
            ));
        }
        self.has_ledgers |=
            record.path.name() == "LAYOUT" || record.path.name() == "managed-ledgers";
        self.needs_login |= target.needs_login(&record, true);
        self.needs_login_without_counters |= target.needs_login(&record, false);
        self.digest.update(record.path.as_str());
        self.digest.update(record.bytes());
        for entry in
            record.acl.iter().filter(|entry| !BUILT_IN_SCHEMES.contains(&entry.scheme.as_str()))
        {
            if entry.scheme != "auth" && self.schemes.len() < MAX_CHECKED_SCHEMES {
                self.schemes
                    .entry(entry.scheme.clone())
                    .or_insert_with(|| (record.path.clone(), entry.clone()));
            }
        }
        if self.largest.as_ref().is_none_or(|largest| largest.bytes().len() < record.bytes().len())
        {
            self.largest = Some(record);
        }
        Ok(())
    }
}

/// The root exists in every ensemble, so it is never created.
fn is_root(record: &Record) -> bool {
    record.path.depth() == 0
}

fn is_chroot(name: &EnsembleName) -> bool {
    match name.kind() {
        EnsembleKind::Tenant => true,
        EnsembleKind::Kubernetes | EnsembleKind::ByAddress => false,
    }
}

fn is_tenant_owner(entry: &Acl) -> bool {
    entry.scheme == "sasl" && entry.admin && is_tenant_user(&entry.id)
}
