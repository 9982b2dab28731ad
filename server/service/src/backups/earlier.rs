//! Lists, assigns and deletes the backups of deleted ensembles. All of that takes an administrator
//! of the cluster.

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleKind, EnsembleName, Timestamp, Verb,
    access::Scope,
    audit::AuditAction,
    backups::{
        Backup, BackupBlocker, BackupState,
        exact::{BackupCause, ExactBackup, Ownership},
    },
};
use menagerie_store::{AuditIntent, AuditOutcome, BackupGroup};
use menagerie_view::backups::stored::{EarlierBackups, StoreOverview};
use serde_json::json;

use super::{BackupService, archive_key, blocked};
use crate::{
    boxed,
    input::{time::parse_time, validate_reason},
    lookup::ownership::may_see_deleted,
};

/// The backups of the deleted ensembles of one name.
pub(super) struct Earlier {
    portable: Vec<Backup>,
    exact: Vec<ExactBackup>,
}

impl Earlier {
    /// Leaves out the rows of failed attempts.
    pub fn count(&self) -> u32 {
        let portable =
            self.portable.iter().filter(|backup| backup.state == BackupState::Done).count();
        (portable + self.exact.iter().filter(|backup| backup.is_done()).count()) as u32
    }

    pub fn has_exact(&self) -> bool {
        self.exact.iter().any(ExactBackup::is_done)
    }
}

/// Leaves out uploads, which no ensemble has left.
pub(super) fn select_assigned(exact: &[ExactBackup]) -> Earlier {
    let assigned = exact.iter().filter(|backup| {
        backup.ownership == Ownership::Assigned && backup.cause != BackupCause::Upload
    });
    Earlier { portable: Vec::new(), exact: assigned.cloned().collect() }
}

impl BackupService {
    /// Sums up the backups of deleted ensembles by name, for the clusters that the caller
    /// administers.
    #[boxed]
    pub async fn list_earlier_backups(&self, cx: &RequestContext) -> Result<Vec<EarlierBackups>> {
        let rights = cx.rights();
        if !rights.may_somewhere(Verb::Admin) {
            return Ok(Vec::new());
        }
        let mut all: Vec<EarlierBackups> = Vec::new();
        for BackupGroup { name, ensemble_uid, assigned_uid, count, bytes, newest } in
            self.store.backup_groups().await?
        {
            let is_assigned = assigned_uid
                .is_some_and(|uid| self.lookup.belongs_to_current(&name, Some(&uid), newest));
            let is_current =
                is_assigned || self.lookup.belongs_to_current(&name, ensemble_uid.as_ref(), newest);
            if is_current || !may_see_deleted(&rights, &name) || !self.knows_ensembles_of(&name) {
                continue;
            }
            match all.last_mut().filter(|last| last.name == name) {
                Some(last) => {
                    last.count += count;
                    last.bytes += bytes;
                    last.newest = last.newest.max(newest);
                }
                None => {
                    let is_recreated = self.lookup.status_of(&name).is_ok();
                    let may_still_run = self.may_run_unseen(&name);
                    all.push(EarlierBackups {
                        name,
                        count,
                        bytes,
                        newest,
                        is_recreated,
                        may_still_run,
                    });
                }
            }
        }
        Ok(all)
    }

    /// Returns `None` unless there is a store, and the caller administers a cluster.
    pub(crate) async fn store_overview(
        &self,
        cx: &RequestContext,
    ) -> Result<Option<StoreOverview>> {
        let scopes = cx.rights().scopes(Verb::Admin);
        if self.archive.is_none()
            || !scopes.iter().any(|scope| matches!(scope, Scope::Everything | Scope::Cluster(_)))
        {
            return Ok(None);
        }
        let scans = if scopes.contains(&Scope::Everything) {
            Some(self.list_store_scans(cx).await?)
        } else {
            None
        };
        Ok(Some(StoreOverview { earlier: self.list_earlier_backups(cx).await?, scans }))
    }

    /// Lets the ensemble's users read, and its administrators restore, the exact backups of one
    /// deleted ensemble of its name.
    ///
    /// If there are several, which may have been other teams', `backup` must be the time of a
    /// backup of the right one.
    #[boxed]
    pub async fn assign_earlier_backups(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        backup: &str,
    ) -> Result<()> {
        cx.authorize_grant(&Scope::Cluster(name.cluster.clone()))?;
        let uid = self.lookup.status_of(name)?.uid.clone();
        let earlier = self.find_earlier(cx, name).await?;
        let at = parse_time("backup", backup)?.map(Timestamp::from);
        let mut named = earlier
            .exact
            .iter()
            .filter(|backup| backup.is_done() && at.is_none_or(|at| at == backup.at));
        let earlier_uid =
            named.next().ok_or_else(|| blocked(BackupBlocker::NoBackup))?.ensemble_uid.clone();
        if named.any(|other| other.ensemble_uid != earlier_uid) {
            return Err(blocked(BackupBlocker::SeveralEnsembles));
        }
        let intent =
            AuditIntent::new(cx, AuditAction::AssignBackups, self.clock.now()).with_ensemble(name);
        let number = self
            .store
            .begin_audit(&intent.with_change(None, Some(json!({ "from": earlier_uid, "to": uid }))))
            .await?;
        let service = self.clone();
        let name = name.clone();
        let assign =
            async move { Ok(service.store.assign_exact_backups(&name, &uid, &earlier_uid).await?) };
        self.audit.run_and_record(cx, number, assign, |(), now| AuditOutcome::done(now)).await
    }

    /// Deletes the backups and shipped logs of the deleted ensembles of a name, if `count` is the
    /// number of those backups.
    ///
    /// `are_assigned` chooses those that are assigned to the present ensemble, instead of the
    /// others.
    #[boxed]
    pub async fn delete_earlier_backups(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        are_assigned: bool,
        count: u32,
        reason: &str,
    ) -> Result<()> {
        cx.authorize_within(Verb::Admin, &Scope::Cluster(name.cluster.clone()))?;
        self.archive()?;
        if self.lookup.watches(&name.cluster) && !self.lookup.would_list(name) {
            return Err(blocked(BackupBlocker::ClusterUnlisted));
        }
        // A StatefulSet is briefly missing while an operation recreates it.
        if self.lookup.running_operation(name).is_some()
            || self.store.are_exact_backups_in_use(name).await?
        {
            return Err(blocked(BackupBlocker::InUse));
        }
        let (earlier, ownership) = if are_assigned {
            (
                select_assigned(&self.visible_exact_backups(&cx.rights(), name).await?),
                Ownership::Assigned,
            )
        } else {
            (self.find_earlier(cx, name).await?, Ownership::Earlier)
        };
        match earlier.count() {
            0 => return Err(blocked(BackupBlocker::NoBackup)),
            actual if actual != count => {
                return Err(blocked(BackupBlocker::DeletionUnconfirmed { count: actual }));
            }
            _ => {}
        }
        let intent = AuditIntent::new(cx, AuditAction::DeleteBackups, self.clock.now())
            .with_ensemble(name)
            .with_reason(validate_reason(reason)?);
        let number = self
            .store
            .begin_audit(&intent.with_change(
                Some(json!({ "backups": count, "ownership": ownership.into_str() })),
                None,
            ))
            .await?;
        let service = self.clone();
        let name = name.clone();
        self.audit
            .run_and_record(
                cx,
                number,
                async move { service.remove_earlier(&name, earlier).await },
                |(), now| AuditOutcome::done(now),
            )
            .await
    }

    /// Removes the logs first, so that an interrupted deletion leaves backups by which the rest is
    /// found.
    async fn remove_earlier(&self, name: &EnsembleName, earlier: Earlier) -> Result<()> {
        self.store.record_epoch(name, self.store.highest_epoch(name).await?).await?;
        let all = self.store.exact_backups(name).await?;
        for chain in self.store.log_chains(name).await? {
            let is_removed =
                |backup: &ExactBackup| earlier.exact.iter().any(|removed| removed.at == backup.at);
            let of_chain: Vec<&ExactBackup> =
                all.iter().filter(|backup| backup.ensemble_uid == chain.ensemble_uid).collect();
            // Only some backups of that ensemble may be assigned, and those that stay need the
            // logs.
            if !of_chain.is_empty() && of_chain.into_iter().all(is_removed) {
                self.store.close_log_chain(&chain.ensemble_uid).await?;
                self.store.shorten_log_chain(chain.id, self.clock.now()).await?;
                self.remove_segments(&chain, chain.last_zxid).await?;
                self.store.remove_log_chain(chain.id).await?;
            }
        }
        for backup in &earlier.exact {
            self.remove_exact_backup(name, backup).await?;
        }
        for backup in &earlier.portable {
            self.remove_file(&archive_key(name, backup)).await?;
            self.store.remove_backup(name, backup.at).await?;
        }
        Ok(())
    }

    async fn find_earlier(&self, cx: &RequestContext, name: &EnsembleName) -> Result<Earlier> {
        Ok(self.select_earlier(
            name,
            &self.visible_backups(cx, name).await?,
            &self.visible_exact_backups(&cx.rights(), name).await?,
        ))
    }

    pub(super) fn select_earlier(
        &self,
        name: &EnsembleName,
        portable: &[Backup],
        exact: &[ExactBackup],
    ) -> Earlier {
        let is_known = self.knows_ensembles_of(name);
        let portable =
            portable.iter().filter(|backup| is_known && !self.is_backup_of_current(name, backup));
        let exact =
            exact.iter().filter(|backup| is_known && backup.ownership == Ownership::Earlier);
        Earlier { portable: portable.cloned().collect(), exact: exact.cloned().collect() }
    }

    fn knows_ensembles_of(&self, name: &EnsembleName) -> bool {
        match name.kind() {
            EnsembleKind::Kubernetes => {
                self.clusters.find(&name.cluster).is_none_or(|cluster| !self.is_pending(&cluster))
            }
            EnsembleKind::ByAddress => self.state.is_listed(&name.cluster),
            EnsembleKind::Tenant => self.lookup.are_tenants_listed(&name.cluster),
        }
    }

    /// Until a cluster is listed or has failed to answer, all its ensembles would pass for deleted.
    pub(super) fn is_pending(&self, cluster: &Cluster) -> bool {
        !self.state.is_listed(cluster.name()) && cluster.unreachable_since().is_none()
    }

    /// Returns whether an ensemble could have this name without being listed, so that its absence
    /// doesn't prove a deletion.
    pub(super) fn may_run_unseen(&self, name: &EnsembleName) -> bool {
        let Some(cluster) = self.clusters.find(&name.cluster) else { return true };
        let is_hidden = self.lookup.status_of(name).is_err()
            && cluster.has_stateful_set(&name.namespace, &name.name);
        !self.lookup.would_list(name) || !cluster.watches(&name.namespace) || is_hidden
    }
}
