//! Shows tenants, and keeps them in the fleet. [`change`] plans and records the operations that
//! change them, and [`provision`] runs their steps.
//!
//! # Invariants
//!
//! - A team needs no role on the shared ensemble, and gets nothing from it that depends on its
//!   neighbours.
//! - No login serves two tenants, and creating a tenant restarts nothing.
//! - A deletion deletes only znodes that were the tenant's, and only after it has saved their last
//!   write.
//! - The deletion or restore of a shared ensemble meets each tenant's policies, and saves it first.
//!   Only an emergency skips that.
//! - No tenant is stuck. A change resumes after a restore, and a deletion replaces any other.

mod change;
mod check;
mod host;
mod isolation;
mod logins;
mod progress;
mod provision;
mod save;
mod sharing;

use std::{collections::HashSet, sync::Arc};

use menagerie_core::{
    clock::Clock,
    config::Config,
    context::RequestContext,
    error::{Error, Result},
    observed::ObservedEnsemble,
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Uid, Verb,
    access::Scope,
    ensemble::driver::DriverKind,
    error::AppError,
    tenants::{Tenant, TenantBlocker, TenantQuota},
    znodes::ZnodePath,
};
use menagerie_state::{FleetState, OpenOperations};
use menagerie_store::{Store, StoredTenant};
use menagerie_view::tenants::{TenantAction, TenantChangeForm, TenantPage, TenantRow};
use tokio::sync::{Mutex, Notify, watch};
use typed_builder::TypedBuilder;

use crate::{
    admission::AdmissionService,
    audit::AuditService,
    backups::BackupService,
    boxed,
    clients::ClientService,
    lookup::{Lookup, require_tenant},
    self_service::PolicyService,
    sessions::SessionService,
    znodes::ZnodeService,
};

pub(crate) use self::change::hide_client_names;
pub use self::check::TenantCheck;

/// Manages tenants, and the ensembles that they share.
#[derive(TypedBuilder)]
pub struct TenantService {
    config: Arc<Config>,
    clock: Clock,
    store: Store,
    state: Arc<FleetState>,
    open_operations: watch::Sender<OpenOperations>,
    lookup: Arc<Lookup>,
    audit: Arc<AuditService>,
    sessions: Arc<SessionService>,
    policies: Arc<PolicyService>,
    admission: Arc<AdmissionService>,
    clients: Arc<ClientService>,
    znodes: Arc<ZnodeService>,
    backups: Arc<BackupService>,
    #[builder(default, setter(skip))]
    changed: Notify,
    /// The tenants that are in the fleet. The lock keeps an older list from replacing a newer one.
    #[builder(default, setter(skip))]
    shown: Mutex<Vec<Arc<Tenant>>>,
}

impl TenantService {
    pub fn list_tenants(&self, cx: &RequestContext) -> Vec<TenantRow> {
        let rights = cx.rights();
        let mut statuses = self.state.statuses.statuses();
        statuses.retain(|status| status.tenant.is_some() && rights.may(Verb::View, &status.name));
        statuses.iter().filter_map(|status| self.find_row(status)).collect()
    }

    pub fn get_tenant(&self, cx: &RequestContext, name: &EnsembleName) -> Result<TenantRow> {
        cx.authorize(Verb::View, name)?;
        let status = self.lookup.status_of(name)?;
        Ok(self.to_row(&status, require_tenant(&status)?))
    }

    /// Loads a tenant's settings, with the plan of the change that the form has.
    #[boxed]
    pub async fn get_tenant_page(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        form: &TenantChangeForm,
    ) -> Result<TenantPage> {
        let row = self.get_tenant(cx, name)?;
        let stored = self.store.sharings(Some(&row.tenant.host_uid)).await?.pop();
        let (plan, closing) = match form.action {
            Some(TenantAction::Close) => {
                (None, Some(self.znodes.plan_closing(cx, name).await.map_err(|error| error.kind)))
            }
            Some(action) => (
                Some(self.plan_form(cx, name, action, form).await.map_err(|error| error.kind)),
                None,
            ),
            None => (None, None),
        };
        let has_host = self.lookup.host_of(name).is_some();
        Ok(TenantPage {
            max_quota: if has_host { stored.map(|stored| stored.sharing.max_quota) } else { None },
            can_resize: cx.rights().may(Verb::Scale, name),
            can_delete: cx.rights().may(Verb::Delete, name),
            can_close: cx.rights().may_at(Verb::ZnodeWrite, name, &ZnodePath::root()),
            administers_host: has_host
                && cx.rights().may_within(Verb::Admin, &Scope::Ensemble(row.tenant.host.clone())),
            row,
            plan,
            closing,
            now: self.clock.now(),
        })
    }

    /// Brings the fleet's tenants up to date, and returns those with an interrupted change. Without
    /// Postgres, only their health changes.
    #[boxed]
    pub async fn refresh_tenants(&self) -> Result<Vec<StoredTenant>> {
        let mut shown = self.shown.lock().await;
        let clusters: HashSet<String> = self.state.listed_clusters().into_iter().collect();
        let mut stored = match self.store.tenants(None).await {
            Ok(stored) => stored,
            Err(error) => {
                shown.iter().for_each(|tenant| self.state.refresh(&tenant.name, self.clock.now()));
                return Err(error.into());
            }
        };
        stored.retain(|stored| clusters.contains(&stored.tenant.name.cluster));
        let now = self.clock.now();
        let uids: HashSet<&Uid> = stored.iter().map(|stored| &stored.tenant.uid).collect();
        for gone in shown.iter().filter(|tenant| !uids.contains(&tenant.uid)) {
            self.state.remove(&gone.name, now);
            self.sessions.close_sessions(&gone.name);
        }
        *shown = stored.iter().map(|stored| Arc::new(stored.tenant.clone())).collect();
        for tenant in shown.iter() {
            self.state.observe(self.to_observed(tenant), None, now);
        }
        self.lookup.set_tenants_listed(clusters);
        stored.retain(|stored| stored.is_interrupted);
        Ok(stored)
    }

    /// Completes when this replica has recorded the progress of a change.
    #[boxed]
    pub async fn changed(&self) {
        self.changed.notified().await;
    }

    /// Lists the tenants of a shared ensemble. The caller must have authorized that.
    pub(crate) fn rows_on(&self, host_uid: &Uid) -> Vec<TenantRow> {
        self.lookup.tenants_on(host_uid).iter().filter_map(|status| self.find_row(status)).collect()
    }

    fn to_observed(&self, tenant: &Arc<Tenant>) -> ObservedEnsemble {
        let mut observed = ObservedEnsemble::new(
            tenant.name.clone(),
            tenant.uid.clone(),
            DriverKind::Tenant,
            tenant.created_at,
        );
        observed.created_at = Some(tenant.created_at);
        observed.tenant = Some(tenant.clone());
        observed.startup.acls_skipped =
            self.observed_host(tenant).and_then(|host| host.startup.acls_skipped);
        observed
    }

    fn find_row(&self, status: &EnsembleStatus) -> Option<TenantRow> {
        Some(self.to_row(status, status.tenant.as_ref()?))
    }

    fn to_row(&self, status: &EnsembleStatus, tenant: &Tenant) -> TenantRow {
        let passwords = self.observed_host(tenant).and_then(|host| {
            host.startup.security.as_ref()?.template.users.get(&tenant.user).cloned()
        });
        TenantRow {
            tenant: tenant.clone(),
            health: status.health,
            used: status
                .znodes
                .zip(status.data_size)
                .map(|(znodes, bytes)| TenantQuota { znodes, bytes }),
            connect_string: status.client_endpoint.clone(),
            is_rotating: passwords.is_some_and(|passwords| passwords.other.is_some()),
        }
    }

    /// Returns `None` if the shared ensemble is gone, even if another has its name.
    fn observed_host(&self, tenant: &Tenant) -> Option<Arc<ObservedEnsemble>> {
        self.state.observed(&tenant.host).filter(|host| host.uid == tenant.host_uid)
    }
}

fn blocked(blocker: TenantBlocker) -> Error {
    let message = format!("could not change a tenant: {blocker:?}");
    Error::new(AppError::TenantBlocked { blocker }, message)
}
