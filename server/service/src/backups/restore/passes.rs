//! The passes of a restore. Each reads the file again, so that memory doesn't grow with its size.

use std::{collections::BTreeMap, time::Duration};

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleKind, EnsembleName,
    backups::{Backup, BackupBlocker, Restore},
    error::AppError,
    tenants::is_tenant_user,
    znodes::{Acl, ZnodePath},
};
use sha2::{Digest, Sha256};
use tokio::time::Instant;

use super::CheckedRestore;
use crate::{
    backups::{BackupService, file::RecordReader},
    encrypted_files::unreadable,
    znodes::{Record, RestoreTarget, ZnodeService, is_client_znode, substitute_hidden_digests},
};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(1);
/// The maximum number of parents listed as having a lagging sequence counter.
const MAX_LISTED_PARENTS: usize = 20;
/// Schemes that every server knows.
const BUILT_IN_SCHEMES: [&str; 3] = ["world", "digest", "ip"];
const MAX_CHECKED_SCHEMES: usize = 16;

/// Checks the file against the target, creates the znodes, advances their counters and versions,
/// and compares them. Quotas and narrow ACLs come last.
pub(crate) async fn run(
    service: &BackupService,
    cx: &RequestContext,
    name: &EnsembleName,
    reason: &str,
    substitute: &[Acl],
    CheckedRestore { backup, attempts, .. }: &CheckedRestore,
    restore: &mut Restore,
) -> Result<()> {
    let into = restore.into.clone();
    let mut target = RestoreTarget::open(&service.znodes, cx, &into, reason).await?;
    let mut passes = Passes {
        service,
        name,
        backup,
        substitute,
        restore,
        earlier_user: None,
        reported_at: Instant::now(),
    };
    let CheckResult { znodes, needs_login, root } = passes.check(&mut target).await?;
    let has_counters = passes.restore.gaps.has_counters;
    // A client, or a restore that ended before this one began, may have written since the target
    // was found empty.
    if attempts.is_empty() && !service.znodes.is_empty(cx, &into).await? {
        let kind = AppError::BackupBlocked { blocker: BackupBlocker::NotEmpty };
        return Err(Error::new(kind, "the target is no longer empty, so nothing was written"));
    }

    passes.restore.target_uid = Some(service.lookup.status_of(&into)?.uid.clone());
    passes.save_progress().await?;
    if let Err(error) = passes.create(&mut target).await {
        // A restore that wrote nothing must not be resumable: any znodes that the next attempt
        // finds belong to clients.
        if !target.may_have_written() || is_known_empty(&service.znodes, cx, &into).await {
            passes.restore.target_uid = None;
        }
        return Err(error);
    }

    // An earlier attempt may have set final ACLs that deny reads. Reuse its comparison if nothing
    // has been created since.
    let is_compared = |attempt: &Restore| attempt.same + attempt.different == znodes;
    let last_effective =
        attempts.iter().find(|attempt| attempt.written > 0 || is_compared(attempt));
    let is_reusable = needs_login && passes.restore.written == 0;
    match last_effective {
        Some(compared) if is_reusable && is_compared(compared) => {
            passes.restore.same = compared.same;
            passes.restore.different = compared.different;
            passes.restore.gaps = compared.gaps.clone();
        }
        _ => passes.compare(&mut target).await?,
    }

    // A quota within a chroot would replace the tenant's own.
    if !is_chroot(&into) {
        for quota in service.store.backup_quotas(name, backup.at).await? {
            target.set_quota(&quota).await?;
            passes.report_progress().await?;
        }
    }
    if needs_login {
        passes.save_progress().await?;
        let mut file = passes.open().await?;
        while let Some(records) = passes.next(&mut file).await? {
            target.set_final_acls(records, has_counters).await?;
        }
    }
    // The ACL of a chroot names its tenant's user.
    if !is_chroot(name)
        && !is_chroot(&into)
        && let Some(mut root) = root
    {
        let substituted = substitute_hidden_digests(std::slice::from_mut(&mut root), substitute)?;
        if !root.has_hidden_digests() && target.restrict_root(root.acl).await? {
            passes.restore.gaps.substituted += substituted;
        }
    }
    Ok(())
}

async fn is_known_empty(znodes: &ZnodeService, cx: &RequestContext, target: &EnsembleName) -> bool {
    let is_empty = znodes.is_empty(cx, target).await;
    is_empty.ok_or_debug("could not check whether the target of a restore is empty") == Some(true)
}

struct Passes<'a> {
    service: &'a BackupService,
    /// The ensemble that was backed up.
    name: &'a EnsembleName,
    backup: &'a Backup,
    substitute: &'a [Acl],
    restore: &'a mut Restore,
    /// The user of the tenant that was backed up, as the ACL of its chroot names it.
    earlier_user: Option<String>,
    reported_at: Instant,
}

struct CheckResult {
    znodes: u64,
    /// Whether restrictive ACLs require the restore's extra login.
    needs_login: bool,
    root: Option<Record>,
}

impl Passes<'_> {
    /// Finds what would stop the restore halfway, before anything is written.
    async fn check(&mut self, target: &mut RestoreTarget<'_>) -> Result<CheckResult> {
        let mut requirements = Requirements::default();
        let mut file = self.open().await?;
        while let Some(mut records) = self.next_as_stored(&mut file).await? {
            let roots = records.iter().take_while(|record| is_root(record)).count();
            self.restore.gaps.substituted +=
                substitute_hidden_digests(&mut records[roots..], self.substitute)?;
            for record in records {
                requirements.add(record, target)?;
            }
        }
        // The root has a counter as soon as it has had a child.
        let has_counters = requirements.has_counters || requirements.znodes <= 1;
        self.restore.gaps.has_counters = has_counters;
        self.restore.has_ledgers = requirements.has_ledgers;
        if let Some(largest) = requirements.largest {
            target.check_size(largest).await?;
        }
        for (path, entry) in requirements.schemes.values() {
            target.check_scheme(path, entry).await?;
        }
        let needs_login = if has_counters {
            requirements.needs_login
        } else {
            requirements.needs_login_without_counters
        };
        if needs_login {
            target.log_in(hex::encode(requirements.digest.finalize()).into());
        }
        Ok(CheckResult { znodes: requirements.znodes, needs_login, root: requirements.root })
    }

    async fn create(&mut self, target: &mut RestoreTarget<'_>) -> Result<()> {
        let mut file = self.open().await?;
        while let Some(records) = self.next(&mut file).await? {
            self.restore.written += target.create(records, self.restore.gaps.has_counters).await?;
        }
        Ok(())
    }

    async fn compare(&mut self, target: &mut RestoreTarget<'_>) -> Result<()> {
        let mut file = self.open().await?;
        while let Some(records) = self.next(&mut file).await? {
            self.advance_counters(target, &records).await?;
            for record in &records {
                target.raise_version(record).await?;
                self.report_progress().await?;
            }
            let same = target.count_matching(&records).await?;
            self.restore.same += same;
            self.restore.different += records.len() as u64 - same;
        }
        Ok(())
    }

    async fn advance_counters(
        &mut self,
        target: &mut RestoreTarget<'_>,
        records: &[Record],
    ) -> Result<()> {
        for record in records {
            if !target.advance_counter(record).await? {
                let gaps = &mut self.restore.gaps;
                gaps.counters_behind += 1;
                if gaps.parents_behind.len() < MAX_LISTED_PARENTS {
                    gaps.parents_behind.push(record.path.clone());
                }
            }
            self.report_progress().await?;
        }
        Ok(())
    }

    async fn open(&self) -> Result<RecordReader> {
        Ok(RecordReader::new(self.service.backup_content(self.name, self.backup).await?))
    }

    /// Returns the next records as they are to be restored.
    async fn next(&mut self, file: &mut RecordReader) -> Result<Option<Vec<Record>>> {
        let mut records = self.next_as_stored(file).await?;
        substitute_hidden_digests(records.as_deref_mut().unwrap_or_default(), self.substitute)?;
        Ok(records)
    }

    /// Returns the next records without an operator's znodes, which are specific to one ensemble.
    async fn next_as_stored(&mut self, file: &mut RecordReader) -> Result<Option<Vec<Record>>> {
        self.report_progress().await?;
        let Some(mut records) = file.next().await.map_err(unreadable)? else { return Ok(None) };
        records.retain(|record| is_client_znode(&record.path));
        self.replace_tenant_user(&mut records);
        Ok(Some(records))
    }

    /// Gives a tenant what the ACLs granted to the one that was backed up. Each has a user of its
    /// own.
    fn replace_tenant_user(&mut self, records: &mut [Record]) {
        let Some(tenant) = self.service.lookup.tenant_of(&self.restore.into) else { return };
        if let Some(root) = records.first().filter(|record| is_root(record)) {
            let owner = root.acl.iter().rfind(|entry| is_tenant_owner(entry));
            self.earlier_user = owner.map(|entry| entry.id.clone());
        }
        for entry in records.iter_mut().flat_map(|record| &mut record.acl) {
            if entry.scheme == "sasl" && Some(&entry.id) == self.earlier_user.as_ref() {
                entry.id.clone_from(&tenant.user);
            }
        }
    }

    async fn report_progress(&mut self) -> Result<()> {
        if self.reported_at.elapsed() >= PROGRESS_INTERVAL {
            self.save_progress().await
        } else {
            Ok(())
        }
    }

    async fn save_progress(&mut self) -> Result<()> {
        self.restore.at = self.service.clock.now();
        self.service.store.save_restore(self.restore).await?;
        self.reported_at = Instant::now();
        Ok(())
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
            return Err(Error::internal(format!(
                "digests are hidden in the ACL of {}: give a substitute ACL",
                record.path
            )));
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
