//! Restores a backup. The target must be empty, so that a restore destroys no data and can be
//! rehearsed at any time.
//!
//! # Invariants
//!
//! - A restore brings back everything in the backup, including ACLs.
//! - One restore runs on a target at a time, because its operation locks the whole tree.
//! - The substitute ACL is in no stored plan, and is erased when the operation ends.

mod passes;

use std::time::Duration;

use futures::future::join_all;
use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, Timestamp, Verb,
    access::Scope,
    actions::data::{
        DataChange, DataFact, DataIntent, DataStep,
        restores::{BackupFact, BackupIntent, BackupStep},
    },
    audit::AuditAction,
    backups::{Backup, BackupBlocker, Restore},
    error::AppError,
    plan::Guard,
    requests::direct_change::Effect,
    self_service::policy::PolicyDecision,
    znodes::{Acl, ZnodePath},
};
use menagerie_planner::restore::MAX_ZNODES_WHEN_EMPTY;
use menagerie_store::{BeginOptions, NewRestore};
use menagerie_view::{backups::page::RestoreForm, requests::page::Submitted};
use serde_json::{Value, json};
use tokio::time::timeout;

use self::passes::Payload;
use super::{BackupService, blocked};
use crate::{
    admission::{
        direct::Handling,
        operation::{DataPlan, PlannedOperation, Purpose},
    },
    audit::audited::Change,
    boxed,
    input::validate_reason,
    znodes::parse_substitute_acl,
};

/// The number of candidate targets at which the page tests authentication, each within
/// `SIGN_IN_TIMEOUT`.
const MAX_TRIED_TARGETS: usize = 16;
const SIGN_IN_TIMEOUT: Duration = Duration::from_secs(2);

/// A restore whose target is empty, or holds an unfinished restore of the same backup.
pub(crate) struct CheckedRestore {
    source: EnsembleName,
    backup: Backup,
    target: EnsembleName,
    /// The failed restores that this one resumes, newest first.
    attempts: Vec<Restore>,
}

impl BackupService {
    /// Lists the latest restores of an ensemble's backups, omitting targets that are hidden from
    /// the caller.
    #[boxed]
    pub async fn list_restores(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Vec<Restore>> {
        cx.authorize(Verb::View, name)?;
        let rights = cx.rights();
        let since = self.lookup.visible_since(&rights, name);
        let mut restores = self.store.restores(name).await?;
        restores
            .retain(|restore| rights.may(Verb::View, &restore.into) && restore.backup_at >= since);
        Ok(restores)
    }

    /// Starts a restore, or files a request if the target's policies ask for one. Repeating a
    /// failed or aborted restore resumes it.
    #[boxed]
    pub async fn restore_backup(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &RestoreForm,
    ) -> Result<Submitted<Restore>> {
        cx.authorize(Verb::Admin, name)?;
        let backup = self.find_backup(cx, name, &form.at).await?;
        if form.at.is_empty()
            && Backup::last_before_emptied(&self.visible_backups(cx, name).await?).is_some()
        {
            return Err(blocked(BackupBlocker::NewestIsEmpty));
        }
        let backup_at = backup.at;
        let Ok(Scope::Ensemble(target)) = form.into.trim().parse() else {
            return Err(blocked(BackupBlocker::NoTarget));
        };
        cx.authorize(Verb::Admin, &target)?;
        let reason = validate_reason(&form.reason)?;
        let substitute = parse_substitute_acl(&form.acl)?;
        if backup.hidden_digests > 0 && substitute.is_empty() {
            return Err(blocked(BackupBlocker::NeedsAcl));
        }
        let restore = self.check_restore(cx, name, backup, target.clone()).await?;
        let decision = self.admission.restore_decision(&target).await?;
        let change = Change {
            action: AuditAction::RestoreBackup,
            reason,
            ensemble: Some(&target),
            details: audit_details(name, backup_at),
        };
        match self.admission.admit_change(cx, &change, decision.as_ref()).await? {
            Handling::Run => {
                let planned = self.plan_restore(restore, substitute, decision, Purpose::Start)?;
                let id = self.admission.start_data_operation(cx, planned, reason).await?;
                let started = self.store.find_restore(name, &id).await?;
                started
                    .map(Submitted::Started)
                    .ok_or_else(|| Error::internal("could not find the restore that has started"))
            }
            Handling::Request => {
                let effect = Effect::Restore { source: name.clone(), backup_at };
                self.admission
                    .request_effect(
                        cx,
                        &target,
                        effect,
                        decision.as_ref(),
                        reason,
                        Some(self.admission.encode_payload(&substitute)?),
                    )
                    .await
            }
        }
    }

    /// Checks that the backup of a request still exists, and that its target is still empty.
    pub(crate) async fn check_requested_restore(
        &self,
        cx: &RequestContext,
        source: &EnsembleName,
        backup_at: Timestamp,
        target: &EnsembleName,
    ) -> Result<CheckedRestore> {
        let backup = self.find_backup(cx, source, &backup_at.rfc3339()).await?;
        self.check_restore(cx, source, backup, target.clone()).await.map_err(|error| {
            match error.kind {
                // The target is known to exist, so the request can wait for it.
                AppError::BackupBlocked { blocker: BackupBlocker::NoTarget } => Error::new(
                    AppError::EnsembleUnreachable { name: target.clone() },
                    "could not start a restore",
                )
                .with_source(error),
                _ => error,
            }
        })
    }

    async fn check_restore(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        backup: Backup,
        target: EnsembleName,
    ) -> Result<CheckedRestore> {
        let is_empty = self.znodes.is_empty(cx, &target).await.map_err(|error| {
            let blocker = if requires_sign_in(&error) {
                BackupBlocker::NeedsCredential
            } else {
                BackupBlocker::NoTarget
            };
            blocked(blocker).with_source(error)
        })?;
        if self.store.is_restoring_into(&target).await? {
            return Err(blocked(BackupBlocker::Running));
        }
        let mut earlier = self.store.restores(name).await?;
        earlier.retain(|earlier| earlier.into == target);
        let is_continued = |earlier: &Restore| {
            !is_empty && is_unfinished(earlier) && earlier.backup_at == backup.at
        };
        let attempts: Vec<Restore> = earlier.into_iter().take_while(is_continued).collect();
        if !is_empty && self.resumable_targets(&attempts).await?.is_empty() {
            return Err(blocked(BackupBlocker::NotEmpty));
        }
        Ok(CheckedRestore { source: name.clone(), backup, target, attempts })
    }

    /// Plans the operation of a restore. A freeze that begins after its start doesn't stop it.
    pub(crate) fn plan_restore(
        &self,
        checked: CheckedRestore,
        substitute: Vec<Acl>,
        policy: Option<PolicyDecision>,
        purpose: Purpose,
    ) -> Result<PlannedOperation> {
        let CheckedRestore { source, backup, target, attempts } = checked;
        let backup_at = backup.at;
        let mut facts = vec![
            BackupFact::Source { source: source.clone(), backup_at },
            BackupFact::Size { znodes: backup.znodes },
            BackupFact::Target { is_continued: !attempts.is_empty() },
        ];
        if purpose == Purpose::Review && !substitute.is_empty() {
            let entries = substitute.clone().into_iter().map(|entry| entry.masked().to_string());
            facts.push(BackupFact::SubstituteAcl { entries: entries.collect() });
        }
        let change = DataChange::Restore(BackupIntent { source: source.clone(), backup_at });
        let lock = self.admission.tree_lock(&target, vec![ZnodePath::root()]);
        let uid = self.lookup.status_of(&target)?.uid.clone();
        let steps =
            [BackupStep::Check, BackupStep::Create, BackupStep::Compare, BackupStep::Finish];
        let plan = self.admission.plan_data(DataPlan {
            ensemble: target,
            uid,
            intent: DataIntent { change, lock },
            steps: steps.map(DataStep::Restore).into(),
            guards: facts.into_iter().map(|fact| Guard::passes(DataFact::Restore(fact))).collect(),
            policy,
        });
        let attempts = attempts.iter().map(|attempt| attempt.number).collect();
        let payload = self.admission.encode_payload(&Payload::new(substitute, attempts))?;
        let details = audit_details(&source, backup_at);
        let restore = NewRestore { source, backup_at, denied: backup.denied, payload };
        let options = BeginOptions { restore: Some(Box::new(restore)), ..BeginOptions::default() };
        Ok(PlannedOperation { plan, details, options })
    }

    /// Returns the targets of the restores that can resume. Such a restore failed, was the last to
    /// write to its target, and the target hasn't been recreated since.
    async fn resumable_targets<'a>(
        &self,
        restores: &'a [Restore],
    ) -> Result<Vec<&'a EnsembleName>> {
        let targets: Vec<String> = restores
            .iter()
            .filter(|restore| is_unfinished(restore))
            .map(|restore| restore.into.to_string())
            .collect();
        if targets.is_empty() {
            return Ok(Vec::new());
        }
        let last = self.store.last_restores_into(&targets).await?;
        Ok(restores
            .iter()
            .filter(|restore| is_unfinished(restore) && last.contains(&restore.number))
            .filter(|restore| {
                self.lookup.belongs_to_current(
                    &restore.into,
                    restore.target_uid.as_ref(),
                    restore.at,
                )
            })
            .map(|restore| &restore.into)
            .collect())
    }

    /// Returns the targets to offer: ensembles that look empty or hold an unfinished restore,
    /// unless they refuse Menagerie.
    pub(super) async fn restore_targets(
        &self,
        cx: &RequestContext,
        restores: &[Restore],
    ) -> Result<Vec<String>> {
        let rights = cx.rights();
        let resumable = self.resumable_targets(restores).await?;
        let mut all = self.state.statuses.statuses();
        all.retain(|status| {
            status.znodes.is_some_and(|znodes| znodes <= MAX_ZNODES_WHEN_EMPTY)
                || resumable.contains(&&status.name)
        });
        all.retain(|status| rights.may(Verb::Admin, &status.name));
        let mut names: Vec<EnsembleName> = all.iter().map(|status| status.name.clone()).collect();
        names.sort_by_cached_key(ToString::to_string);
        let mut probes = Vec::new();
        for (index, name) in names.iter().enumerate() {
            probes.push(async move {
                index < MAX_TRIED_TARGETS && self.refuses_sign_in(cx, name).await
            });
        }
        let refusals = join_all(probes).await;
        Ok(names
            .iter()
            .zip(refusals)
            .filter(|(_, is_refused)| !is_refused)
            .map(|(name, _)| name.to_string())
            .collect())
    }

    async fn refuses_sign_in(&self, cx: &RequestContext, name: &EnsembleName) -> bool {
        matches!(
            timeout(SIGN_IN_TIMEOUT, self.znodes.is_empty(cx, name)).await,
            Ok(Err(error)) if requires_sign_in(&error)
        )
    }
}

fn audit_details(source: &EnsembleName, backup_at: Timestamp) -> Value {
    json!({ "of": source.to_string(), "backup": backup_at.rfc3339() })
}

fn requires_sign_in(error: &Error) -> bool {
    matches!(error.kind, AppError::EnsembleRefuses { .. })
}

fn is_unfinished(restore: &Restore) -> bool {
    restore.state.failure_reason().is_some()
}
