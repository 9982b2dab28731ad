//! Records the creation of a tenant, a change of its quota, and its deletion. [`plan`] checks them
//! first.

mod plan;

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, Uid,
    requests::direct_change::Effect,
    tenants::{TenantBlocker, TenantChange},
};
use menagerie_store::{AuditIntent, NewTenant, StoredSharing, TenantRefusal, TenantUpdate};
use menagerie_view::{
    requests::page::Submitted,
    tenants::{TenantPlan, TenantRow},
};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};
use uuid::Uuid;

use super::{TenantService, blocked, logins};
use crate::{admission::direct::Handling, audit::audited::Change, boxed, input::validate_reason};

/// How long a request waits for its change, which then goes on in the background.
const FINISH_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(40);

impl TenantService {
    /// Makes a change that the caller has just planned, or files a request if the policies ask for
    /// one.
    ///
    /// Returns the tenant as it is after a few seconds at most, or `None` once it is deleted.
    #[boxed]
    pub async fn submit_change(
        &self,
        cx: &RequestContext,
        plan: TenantPlan,
        reason: &str,
    ) -> Result<Submitted<Option<TenantRow>>> {
        let reason = validate_reason(reason)?;
        let change = Change {
            action: (&plan.change).into(),
            reason,
            ensemble: Some(&plan.name),
            details: audit_details(&plan),
        };
        if self.admission.admit_change(cx, &change, plan.policy.as_ref()).await?
            == Handling::Request
        {
            return self
                .admission
                .request_effect(
                    cx,
                    &plan.name,
                    Effect::Tenant(plan.change),
                    plan.policy.as_ref(),
                    reason,
                    None,
                )
                .await;
        }
        self.start_change(cx, &plan, reason).await?;
        Ok(Submitted::Started(
            self.state.statuses.find(&plan.name).and_then(|row| self.find_row(&row.status)),
        ))
    }

    /// Records a change that the policies have admitted, and waits a while for a replica to make
    /// it.
    pub(crate) async fn start_change(
        &self,
        cx: &RequestContext,
        plan: &TenantPlan,
        reason: &str,
    ) -> Result<()> {
        let current = self.lookup.tenant_of(&plan.name);
        let intent = AuditIntent::new(cx, (&plan.change).into(), self.clock.now())
            .with_ensemble(&plan.name)
            .with_reason(reason)
            .with_change(
                current.as_ref().map(|tenant| json!({ "quota": tenant.quota })),
                Some(audit_details(plan)),
            );
        let update = match &plan.change {
            TenantChange::Create { path, .. } => {
                let uid = self.record_creation(plan, path.is_some(), &intent).await?;
                self.wait_for_change(&uid).await;
                return Ok(());
            }
            TenantChange::Resize { quota } => TenantUpdate::Resize(*quota),
            TenantChange::Delete { left_to } => {
                TenantUpdate::Delete { keeps_znodes: left_to.is_some() }
            }
        };
        let uid = &current.ok_or_else(|| blocked(TenantBlocker::WrongStage))?.uid;
        if !self.store.update_tenant(uid, update, &intent).await? {
            return Err(blocked(TenantBlocker::WrongStage));
        }
        self.wait_for_change(uid).await;
        Ok(())
    }

    /// The error is the same whether the ensemble exists or not.
    async fn sharing_for(
        &self,
        tenant: &EnsembleName,
        host: &EnsembleName,
    ) -> Result<StoredSharing> {
        let stored = match self.state.observed(host) {
            Some(observed) => self.store.sharings(Some(&observed.uid)).await?.pop(),
            None => None,
        };
        stored
            .filter(|stored| stored.sharing.admits(tenant))
            .ok_or_else(|| blocked(TenantBlocker::NotShared))
    }

    async fn record_creation(
        &self,
        plan: &TenantPlan,
        adopts: bool,
        intent: &AuditIntent,
    ) -> Result<Uid> {
        let stored = self.sharing_for(&plan.name, &plan.host).await?;
        let users = logins::ready(&stored, &self.security_of(&plan.host));
        let capacity = self.policies.tenant_claim(&plan.name).await?;
        let uid = Uuid::now_v7().to_string().into();
        let new = NewTenant {
            name: &plan.name,
            uid: &uid,
            host_uid: &stored.host_uid,
            chroot: &plan.chroot,
            quota: plan.quota,
            adopts,
            users: &users,
            capacity: capacity.as_ref(),
        };
        match self.store.create_tenant(&new, intent).await? {
            Ok(()) => Ok(uid),
            Err(TenantRefusal::Blocked(blocker)) => Err(blocked(blocker)),
            Err(TenantRefusal::Ceiling(exceeded)) => {
                Err(self.policies.ceiling_error(exceeded).await)
            }
        }
    }

    async fn wait_for_change(&self, uid: &Uid) {
        self.changed.notify_one();
        let deadline = Instant::now() + FINISH_TIMEOUT;
        while Instant::now() < deadline {
            sleep(POLL_INTERVAL).await;
            let stored = self
                .store
                .tenants(Some(uid))
                .await
                .ok_or_debug("could not follow the change of a tenant")
                .unwrap_or_default();
            if stored
                .iter()
                .all(|stored| stored.open_change.is_none() || stored.tenant.failure.is_some())
            {
                break;
            }
        }
        self.refresh_tenants().await.ok_or_debug("could not read the tenants");
    }
}

fn audit_details(plan: &TenantPlan) -> Value {
    let mut details = json!({
        "shared_ensemble": plan.host.to_string(),
        "chroot": plan.chroot,
        "quota": plan.quota,
    });
    match &plan.change {
        TenantChange::Create { .. } => details["existing"] = json!(plan.used),
        TenantChange::Delete { left_to } => details["keeps_znodes"] = left_to.is_some().into(),
        TenantChange::Resize { .. } => {}
    }
    details
}
