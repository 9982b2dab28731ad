//! Plans the creation of a tenant, a change of its quota, and its deletion. Writes nothing.

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::WriteError;
use menagerie_model::{
    EnsembleName, Uid, Verb,
    access::Scope,
    error::AppError,
    tenants::{
        TenantBlocker, TenantChange, TenantQuota, TenantStage, is_tenant_user, tenants_root,
    },
    znodes::{Acl, ZnodePath},
};
use menagerie_store::StoredSharing;
use menagerie_view::tenants::{
    NewTenantForm, NewTenantPage, TenantAction, TenantChangeForm, TenantPlan, TenantRow,
};

use crate::{
    boxed,
    tenants::{TenantService, blocked, logins, sharing::ensure_acls_hold},
    znodes::{invalid, is_client_znode},
};

impl TenantService {
    #[boxed]
    pub async fn get_new_tenant_page(
        &self,
        cx: &RequestContext,
        form: &NewTenantForm,
    ) -> Result<NewTenantPage> {
        cx.authorize_somewhere(Verb::Create)?;
        let plan = if form.review {
            Some(self.plan_creation(cx, form).await.map_err(|error| error.kind))
        } else {
            None
        };
        Ok(NewTenantPage { offers: self.list_offers(cx).await?, plan, now: self.clock.now() })
    }

    #[boxed]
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

    #[boxed]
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
                } else if tree.is_open_to_any_login(&tenant.chroot).await? {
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
}

fn ensure_room(used: Option<TenantQuota>, quota: TenantQuota) -> Result<()> {
    match used {
        Some(used) if !used.fits(quota) => Err(blocked(TenantBlocker::BelowUsage { used })),
        _ => Ok(()),
    }
}
