//! Plans and records the creation of a tenant, a change of its quota, and its deletion.

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_kubernetes::WriteError;
use menagerie_model::{
    EnsembleName, Uid, Verb,
    access::Scope,
    error::AppError,
    requests::direct_change::Effect,
    tenants::{
        TenantBlocker, TenantChange, TenantQuota, TenantStage, is_tenant_user, tenants_root,
    },
    znodes::{Acl, ZnodePath},
};
use menagerie_store::{AuditIntent, NewTenant, StoredSharing, TenantRefusal, TenantUpdate};
use menagerie_view::{
    requests::page::Submitted,
    tenants::{
        NewTenantForm, NewTenantPage, TenantAction, TenantChangeForm, TenantPlan, TenantRow,
    },
};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};
use uuid::Uuid;

use super::{TenantService, blocked, logins, sharing::ensure_acls_hold};
use crate::{
    admission::direct::Handling,
    audit::audited::Change,
    input::validate_reason,
    znodes::{invalid, is_client_znode},
};

/// How long a request waits for its change, which then goes on in the background.
const FINISH_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(40);

impl TenantService {
    pub async fn get_new_tenant_page(
        &self,
        cx: &RequestContext,
        form: &NewTenantForm,
    ) -> Result<NewTenantPage> {
        cx.authorize_somewhere(Verb::Create)?;
        let plan = if form.review {
            Some(Box::pin(self.plan_creation(cx, form)).await.map_err(|error| error.kind))
        } else {
            None
        };
        Ok(NewTenantPage { offers: self.list_offers(cx).await?, plan, now: self.clock.now() })
    }

    pub async fn plan_creation(
        &self,
        cx: &RequestContext,
        form: &NewTenantForm,
    ) -> Result<TenantPlan> {
        cx.authorize_somewhere(Verb::Create)?;
        let host = form.host().map_err(invalid)?;
        let name = form.tenant_name(&host.cluster).map_err(invalid)?;
        cx.authorize(Verb::Create, &name)?;
        let stored = self.sharing_for(&name, &host).await?;
        let quota = form.quota(stored.sharing.default_quota).map_err(invalid)?;
        self.plan_change(
            cx,
            &name,
            TenantChange::Create {
                host,
                host_uid: stored.host_uid,
                path: form.chroot().map_err(invalid)?,
                quota,
            },
        )
        .await
    }

    pub async fn plan_form(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        action: TenantAction,
        form: &TenantChangeForm,
    ) -> Result<TenantPlan> {
        cx.authorize(
            if action == TenantAction::Resize { Verb::Scale } else { Verb::Delete },
            name,
        )?;
        let tenant = self.get_tenant(cx, name)?.tenant;
        let change = match action {
            TenantAction::Resize => {
                TenantChange::Resize { quota: form.quota(tenant.quota).map_err(invalid)? }
            }
            TenantAction::Delete => {
                TenantChange::Delete { left_to: form.keep_znodes.then_some(tenant.host) }
            }
            TenantAction::Close => {
                return Err(Error::new(
                    AppError::BadRequest,
                    "could not plan a change of znodes as one of a tenant",
                ));
            }
        };
        self.plan_change(cx, name, change).await
    }

    /// Makes a change that the caller has just planned, or files a request if the policies ask for
    /// one.
    ///
    /// Returns the tenant as it is after a few seconds at most, or `None` once it is deleted.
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

    /// Fails unless the caller could make this change now, as far as it doesn't depend on policies.
    pub(crate) async fn plan_change(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        change: TenantChange,
    ) -> Result<TenantPlan> {
        cx.authorize(change.verb(), name)?;
        if let Some(host) = change.administered_host() {
            cx.authorize_grant(&Scope::Ensemble(host.clone()))?;
        }
        let policy = self.policies.decide_tenant(name, &change).await?;
        if let TenantChange::Create { host, host_uid, path, quota } = &change {
            let chroot = match path {
                Some(path) => path.clone(),
                None => logins::next_chroot(&self.sharing_for(name, host).await?, name),
            };
            let (host, host_uid, quota) = (host.clone(), host_uid.clone(), *quota);
            let plan = TenantPlan {
                name: name.clone(),
                change,
                host,
                chroot,
                quota,
                used: None,
                isolation: Vec::new(),
                connected: None,
                is_orphan: false,
                policy,
            };
            return self.check_creation(plan, &host_uid).await;
        }
        let TenantRow { tenant, used, .. } = self.get_tenant(cx, name)?;
        let mut plan = TenantPlan {
            name: name.clone(),
            change,
            host: tenant.host.clone(),
            chroot: tenant.chroot.clone(),
            quota: tenant.quota,
            used,
            isolation: Vec::new(),
            connected: None,
            is_orphan: self.lookup.host_of(name).is_none(),
            policy,
        };
        match plan.change {
            TenantChange::Resize { .. } if tenant.stage != TenantStage::Ready => {
                return Err(blocked(TenantBlocker::WrongStage));
            }
            TenantChange::Resize { quota } => {
                self.check_resize(&plan, quota).await?;
                plan.quota = quota;
            }
            TenantChange::Delete { ref left_to }
                if tenant.stage == TenantStage::Ready && !plan.is_orphan =>
            {
                let tree = Box::pin(self.znodes.open_shared_tree(&plan.host)).await?;
                if left_to.is_none() {
                    self.ensure_savable(&tree, &tenant).await?;
                } else if Box::pin(tree.is_open_to_any_login(&tenant.chroot)).await? {
                    return Err(blocked(TenantBlocker::KeepsOpenZnodes));
                }
            }
            TenantChange::Delete { .. } | TenantChange::Create { .. } => {}
        }
        if matches!(plan.change, TenantChange::Delete { .. }) {
            plan.connected = Some(self.clients.list_connected(cx, name).await);
        }
        Ok(plan)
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

    async fn check_creation(&self, plan: TenantPlan, host_uid: &Uid) -> Result<TenantPlan> {
        let stored = self.sharing_for(&plan.name, &plan.host).await?;
        if stored.host_uid != *host_uid || self.is_losing_data(&plan.host) {
            return Err(blocked(TenantBlocker::NotShared));
        }
        ensure_acls_hold(&*self.lookup.status_of(&plan.host)?)?;
        if !plan.quota.fits(stored.sharing.max_quota) {
            return Err(blocked(TenantBlocker::AboveMaximum { max: stored.sharing.max_quota }));
        }
        if self.lookup.tenant_of(&plan.name).is_some() {
            return Err(blocked(TenantBlocker::NameTaken));
        }
        let overlaps =
            |other: &ZnodePath| other.contains(&plan.chroot) || plan.chroot.contains(other);
        let is_reserved = !is_client_znode(&plan.chroot) || plan.chroot.contains(&tenants_root());
        if is_reserved || self.rows_on(host_uid).iter().any(|row| overlaps(&row.tenant.chroot)) {
            return Err(blocked(TenantBlocker::PathTaken));
        }
        if logins::ready(&stored, &self.security_of(&plan.host)).is_empty() {
            return Err(blocked(TenantBlocker::NoSpareLogin));
        }
        let (tree, ()) = tokio::try_join!(
            Box::pin(self.znodes.open_shared_tree(&plan.host)),
            self.check_secret(&plan.name)
        )?;
        let may_exist = plan.change.administered_host().is_some();
        let acl = tree.acl(&plan.chroot).await?;
        let exists = acl.is_some();
        if (exists && !may_exist) || !tree.can_have_quota(&plan.chroot, plan.quota).await? {
            return Err(blocked(TenantBlocker::PathTaken));
        }
        if acl.is_some_and(|acl| self.names_deleted_login(&stored, &acl)) {
            return Err(blocked(TenantBlocker::EarlierLogin));
        }
        let used = if exists { tree.measure(&plan.chroot, self.clock.now()).await? } else { None };
        ensure_room(used, plan.quota)?;
        let isolation =
            self.check_isolation(&*self.lookup.status_of(&plan.host)?, &tree, &plan.chroot).await?;
        Ok(TenantPlan { used, isolation, ..plan })
    }

    async fn check_secret(&self, name: &EnsembleName) -> Result<()> {
        let Err(error) = self.lookup.cluster(&name.cluster)?.check_tenant_secret(name).await else {
            return Ok(());
        };
        let kind = match &error {
            WriteError::Conflict { .. } => {
                AppError::TenantBlocked { blocker: TenantBlocker::SecretTaken }
            }
            WriteError::NotFound { .. } => {
                AppError::TenantBlocked { blocker: TenantBlocker::NoNamespace }
            }
            WriteError::Unreachable { .. } => {
                AppError::ClusterUnreachable { cluster: name.cluster.clone() }
            }
            WriteError::FieldConflict { .. } | WriteError::Refused { .. } => {
                AppError::KubernetesRefused { message: error.to_string() }
            }
        };
        Err(Error::new(kind, format!("could not create the Secret of `{name}`")).with_source(error))
    }

    /// A tenant can always shrink towards terms that have become stricter.
    async fn check_resize(&self, plan: &TenantPlan, quota: TenantQuota) -> Result<()> {
        if !quota.fits(plan.quota) {
            self.lookup.host_of(&plan.name).ok_or_else(|| blocked(TenantBlocker::NotShared))?;
            let max = self.sharing_for(&plan.name, &plan.host).await?.sharing.max_quota;
            if !quota.fits(TenantQuota {
                znodes: max.znodes.max(plan.quota.znodes),
                bytes: max.bytes.max(plan.quota.bytes),
            }) {
                return Err(blocked(TenantBlocker::AboveMaximum { max }));
            }
        }
        ensure_room(plan.used, quota)
    }

    /// Returns whether an ACL names a deleted tenant whose login still works. That knows the path,
    /// and reaches what is left open there.
    fn names_deleted_login(&self, stored: &StoredSharing, acl: &[Acl]) -> bool {
        let security = self.security_of(&stored.host);
        let tenants = self.rows_on(&stored.host_uid);
        let logins = acl.iter().filter(|entry| entry.scheme == "sasl" && is_tenant_user(&entry.id));
        let mut deleted =
            logins.filter(|entry| tenants.iter().all(|row| !row.tenant.is_named_by(entry)));
        deleted.any(|entry| security.all().any(|security| security.users.contains_key(&entry.id)))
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

fn ensure_room(used: Option<TenantQuota>, quota: TenantQuota) -> Result<()> {
    match used {
        Some(used) if !used.fits(quota) => Err(blocked(TenantBlocker::BelowUsage { used })),
        _ => Ok(()),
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
