//! Protects the tenants of a shared ensemble that is deleted, restored or recovered.

use std::collections::HashSet;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    EnsembleName, Uid, Verb,
    access::Scope,
    actions::{ActionKind, intent::Intent, sharing::SharingFact},
    alerts::notice::{Notice, NoticeKind},
    audit::AuditAction,
    backups::BackupState,
    plan::{Guard, Plan, Step},
    self_service::policy::Timing,
    tenants::{Tenant, TenantStage},
};
use menagerie_store::{AuditIntent, AuditedNotice, StoredTenant};
use serde_json::json;

use super::{TenantService, logins};
use crate::{boxed, znodes::chroot::SharedTree};

/// The time to save a small tenant.
const SAVE_S: u16 = 2;

impl TenantService {
    /// Adds to a plan what its ensemble's tenants are owed: their policies, their backups, and
    /// their names.
    pub(crate) async fn protect_tenants(&self, cx: &RequestContext, plan: &mut Plan) -> Result<()> {
        if !matches!(
            plan.intent,
            Intent::Delete { .. } | Intent::Restore { .. } | Intent::Recover { .. }
        ) {
            return Ok(());
        }
        let is_recovery = matches!(plan.intent, Intent::Recover { .. });
        let tenants: Vec<Tenant> = match self.tenants_on(&plan.uid).await {
            // Nothing may hold up a recovery.
            Err(_) if is_recovery => {
                self.rows_on(&plan.uid).into_iter().map(|row| row.tenant).collect()
            }
            stored => stored?.into_iter().map(|stored| stored.tenant).collect(),
        };
        if matches!(plan.intent, Intent::Restore { .. }) {
            self.warn_of_deleted_logins(plan, &tenants).await?;
        }
        if tenants.is_empty() {
            return Ok(());
        }
        let names: Vec<EnsembleName> = tenants.iter().map(|tenant| tenant.name.clone()).collect();
        plan.add_guard(Guard::warns(SharingFact::TenantsAffected { tenants: names.clone() }));
        if is_recovery {
            return Ok(());
        }
        let excused = self.find_unsavable(&plan.ensemble, &tenants).await?;
        let step = Step::SaveTenants {
            excused: excused.clone(),
            locks_out: plan.intent == Intent::Delete { volumes: true },
        };
        plan.prepend_step(
            step,
            u16::try_from(tenants.len()).unwrap_or(u16::MAX).saturating_mul(SAVE_S),
        );
        let forbidding = self.policies.apply_tenant_policies(cx, plan, &names).await?;
        let may_override =
            cx.rights().may_within(Verb::Admin, &Scope::Cluster(plan.ensemble.cluster.clone()));
        for fact in [
            SharingFact::TenantsUnsaved { tenants: excused },
            SharingFact::RestoreForbidden { tenants: forbidding },
        ] {
            if fact.needs_emergency() {
                let guard = if may_override { Guard::warns(fact) } else { Guard::blocks(fact) };
                plan.add_guard(guard);
            }
        }
        Ok(())
    }

    /// Checks that the caller may let a waiting request start at once. It may be waiting for the
    /// window of a tenant.
    pub(crate) async fn authorize_override(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<()> {
        if matches!(intent, Intent::Delete { .. } | Intent::Restore { .. })
            && !self.tenants_on(&self.lookup.status_of(name)?.uid).await?.is_empty()
        {
            cx.authorize_within(Verb::Admin, &Scope::Cluster(name.cluster.clone()))?;
        }
        Ok(())
    }

    /// Returns the audit rows and notices that tell the tenants of an operation. Each names only
    /// its own tenant.
    pub(crate) fn tenant_events(
        &self,
        cx: &RequestContext,
        plan: &Plan,
        reason: &str,
        emergency: Option<&str>,
    ) -> Vec<AuditedNotice> {
        let (at, action) = (self.clock.now(), plan.intent.action().descriptor().audit_action);
        let details = json!({ "shared_ensemble": plan.ensemble.to_string(), "action": action });
        let row = |action, tenant, reason| {
            AuditIntent::new(cx, action, at)
                .with_ensemble(tenant)
                .with_reason(reason)
                .with_change(None, Some(details.clone()))
        };
        let affected = plan.sharing_facts().flat_map(|fact| {
            if let SharingFact::TenantsAffected { tenants } = fact {
                tenants.as_slice()
            } else {
                &[]
            }
        });
        let skips_wait = emergency.is_some()
            && plan.policy.as_ref().is_some_and(|policy| policy.timing() != Timing::Open);
        let mut events = Vec::new();
        for tenant in affected {
            let notice = Notice::without_request(
                NoticeKind::SharedEnsembleChanges,
                at,
                tenant,
                &cx.actor,
                action,
                reason,
            );
            events
                .push(AuditedNotice { audit: row(action, tenant, reason), notices: vec![notice] });
            if skips_wait
                || plan.sharing_facts().any(|fact| fact.overridden_tenants().contains(tenant))
            {
                events.push(AuditedNotice {
                    audit: row(
                        AuditAction::EmergencyOverride,
                        tenant,
                        emergency.unwrap_or_default(),
                    ),
                    notices: Vec::new(),
                });
            }
        }
        events
    }

    /// Saves each tenant, and returns those of `excused` for which that has failed. If it fails for
    /// another, no tenant stays locked out.
    #[boxed]
    pub async fn save_tenants(
        &self,
        host: &EnsembleName,
        excused: &[EnsembleName],
        locks_out: bool,
    ) -> Result<Vec<EnsembleName>> {
        let mut tenants = self.tenants_on(&self.lookup.status_of(host)?.uid).await?;
        // A deletion that has saved its tenant may have deleted a part since.
        tenants.retain(|stored| stored.owns_znodes && !stored.is_saved);
        let names = || tenants.iter().map(|stored| &stored.tenant.name);
        let tree = match self.znodes.open_shared_tree(host).await {
            Err(_) if names().all(|name| excused.contains(name)) => {
                return Ok(names().cloned().collect());
            }
            tree => tree?,
        };
        let mut unsaved = Vec::new();
        for StoredTenant { tenant, .. } in &tenants {
            let result = if locks_out {
                self.freeze_and_save(&tree, tenant).await
            } else {
                self.save(&tree, tenant).await
            };
            if excused.contains(&tenant.name) {
                if result.ok_or_warn("could not save a tenant in an emergency").is_none() {
                    unsaved.push(tenant.name.clone());
                }
            } else if let Err(error) = result {
                thaw_ready_tenants(&tree, &tenants).await;
                return Err(
                    Error::internal(format!("could not save `{}`", tenant.name)).with_source(error)
                );
            }
        }
        Ok(unsaved)
    }

    /// Returns whether an operation is deleting or replacing the znodes of a shared ensemble.
    pub(super) fn is_losing_data(&self, host: &EnsembleName) -> bool {
        let action = self
            .open_operations
            .borrow()
            .as_ref()
            .and_then(|open| open.get(host).map(|row| row.action));
        matches!(action, Some(ActionKind::Delete | ActionKind::Restore | ActionKind::Recover))
    }

    /// Reads Postgres, because this replica's fleet may lack the newest tenant.
    async fn tenants_on(&self, host_uid: &Uid) -> Result<Vec<StoredTenant>> {
        let mut tenants = self.store.tenants(None).await?;
        tenants.retain(|stored| stored.tenant.host_uid == *host_uid);
        Ok(tenants)
    }

    async fn find_unsavable(
        &self,
        host: &EnsembleName,
        tenants: &[Tenant],
    ) -> Result<Vec<EnsembleName>> {
        let tree = Box::pin(self.znodes.open_shared_tree(host))
            .await
            .ok_or_debug("could not read a shared ensemble");
        let mut unsavable = Vec::new();
        for tenant in tenants {
            // Otherwise storage that is configured, but broken, would leave no way to go on.
            let newest =
                self.store.backups(&tenant.name).await?.into_iter().max_by_key(|backup| backup.at);
            let has_failed = newest.is_some_and(|backup| {
                backup.at >= tenant.created_at.floor_to_second()
                    && matches!(backup.state, BackupState::Failed { .. })
            });
            let is_savable = match &tree {
                Some(tree) if !has_failed => self
                    .ensure_savable(tree, tenant)
                    .await
                    .ok_or_debug("a tenant can't be saved")
                    .is_some(),
                _ => false,
            };
            if !is_savable {
                unsavable.push(tenant.name.clone());
            }
        }
        Ok(unsavable)
    }

    async fn warn_of_deleted_logins(&self, plan: &mut Plan, tenants: &[Tenant]) -> Result<()> {
        let Some(stored) = self.store.sharings(Some(&plan.uid)).await?.pop() else { return Ok(()) };
        let in_use: HashSet<&str> = tenants.iter().map(|tenant| tenant.user.as_str()).collect();
        let logins = logins::refill(&stored, &self.security_of(&plan.ensemble), &in_use)
            .unwrap_or_default()
            .remove_users;
        if !logins.is_empty() {
            plan.add_guard(Guard::warns(SharingFact::DeletedLoginsReturn { logins }));
        }
        Ok(())
    }
}

/// A tenant that is being deleted may be frozen for its own last backup.
async fn thaw_ready_tenants(tree: &SharedTree, tenants: &[StoredTenant]) {
    for StoredTenant { tenant, .. } in tenants {
        if tenant.stage != TenantStage::Deleting {
            tree.thaw(&tenant.chroot)
                .await
                .ok_or_warn("could not let the clients of a tenant back in");
        }
    }
}
