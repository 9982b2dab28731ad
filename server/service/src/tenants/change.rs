//! Records the operations that change tenants. [`plan`] checks them first.

mod plan;

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, OperationId, Uid,
    actions::data::{
        DataChange, DataFact, DataIntent, DataStep, TreeLock,
        tenants::{TenantFact, TenantIntent},
    },
    plan::{Guard, GuardFact, Plan},
    requests::direct_change::Effect,
    tenants::{Tenant, TenantBlocker, TenantChange, TenantStage},
    znodes::ZnodePath,
};
use menagerie_store::{
    BeginOptions, NewTenant, StoredSharing, StoredTenant, SubjectWrite, TenantUpdate, TenantWrite,
};
use menagerie_view::{
    requests::page::Submitted,
    tenants::{TenantPlan, TenantRow},
};
use menagerie_zookeeper::znodes::quota;
use serde_json::{Value, json};
use tokio::time::Instant;
use uuid::Uuid;

use super::{TenantService, blocked, logins};
use crate::{
    admission::{
        direct::Handling,
        operation::{DataPlan, PlannedOperation},
    },
    audit::audited::Change,
    boxed,
    input::validate_reason,
};

/// How long a request waits for its operation, which then goes on in the background.
const FINISH_TIMEOUT: Duration = Duration::from_secs(10);
/// How often it looks whether a step has failed.
const POLL_INTERVAL: Duration = Duration::from_millis(250);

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
        let mut planned = self.plan_operation(&plan).await?;
        hide_client_names(&mut planned.plan);
        let id = self.admission.start_data_operation(cx, planned, reason).await?;
        self.wait_for_change(&id).await;
        Ok(Submitted::Started(
            self.state.statuses.find(&plan.name).and_then(|row| self.find_row(&row.status)),
        ))
    }

    /// Turns a checked change into an operation. Its plan still has the names of the clients.
    pub(crate) async fn plan_operation(&self, plan: &TenantPlan) -> Result<PlannedOperation> {
        let current = self.lookup.tenant_of(&plan.name);
        let update = |update: TenantUpdate| -> Result<(Uid, TenantWrite)> {
            let uid = &current.as_ref().ok_or_else(|| blocked(TenantBlocker::WrongStage))?.uid;
            Ok((uid.clone(), TenantWrite::Update(uid.clone(), update)))
        };
        let (uid, write) = match &plan.change {
            TenantChange::Create { path, .. } => {
                let new = self.new_tenant(plan, path.is_some()).await?;
                (new.uid.clone(), TenantWrite::Create(Box::new(new)))
            }
            TenantChange::Resize { quota } => update(TenantUpdate::Resize(*quota))?,
            TenantChange::Delete { left_to } => {
                update(TenantUpdate::Delete { keeps_znodes: left_to.is_some() })?
            }
        };
        let intent = TenantIntent {
            change: Some(plan.change.clone()),
            earlier_quota: current.as_ref().map(|tenant| tenant.quota),
        };
        let has_host = current.as_ref().is_none_or(|tenant| !self.is_host_gone(tenant));
        let parts = DataPlan {
            ensemble: plan.name.clone(),
            uid,
            steps: to_steps(&intent),
            intent: to_data_intent(intent, &plan.host, has_host.then_some(&plan.chroot)),
            guards: to_guards(plan),
            policy: plan.policy.clone(),
        };
        Ok(PlannedOperation {
            plan: self.admission.plan_data(parts),
            details: audit_details(plan),
            options: to_options(write),
        })
    }

    /// Continues a change in a new operation. Fails while the restore that has ended it is open.
    #[boxed]
    pub async fn resume_change(&self, stored: &StoredTenant) -> Result<()> {
        let tenant = &stored.tenant;
        let change = match tenant.stage {
            TenantStage::Creating => Some(TenantChange::Create {
                host: tenant.host.clone(),
                host_uid: tenant.host_uid.clone(),
                path: stored.adopts.then(|| tenant.chroot.clone()),
                quota: tenant.quota,
            }),
            TenantStage::Ready => None,
            TenantStage::Deleting => Some(TenantChange::Delete {
                left_to: (!stored.owns_znodes).then(|| tenant.host.clone()),
            }),
        };
        self.start_own_change(tenant, change, TenantUpdate::Resume).await
    }

    /// Records an operation in Menagerie's name. It carries out what was admitted earlier, so no
    /// policy applies.
    pub(super) async fn start_own_change(
        &self,
        tenant: &Tenant,
        change: Option<TenantChange>,
        update: TenantUpdate,
    ) -> Result<()> {
        let intent = TenantIntent { change, earlier_quota: None };
        let chroot = (!self.is_host_gone(tenant)).then_some(&tenant.chroot);
        let place = TenantFact::Place { host: tenant.host.clone(), chroot: tenant.chroot.clone() };
        let plan = self.admission.plan_data(DataPlan {
            ensemble: tenant.name.clone(),
            uid: tenant.uid.clone(),
            steps: to_steps(&intent),
            intent: to_data_intent(intent, &tenant.host, chroot),
            guards: vec![Guard::passes(DataFact::Tenant(place))],
            policy: None,
        });
        let action = plan.intent.action().descriptor().audit_action;
        let audit = self.audit.internal_intent(action).with_ensemble(&tenant.name);
        let options = to_options(TenantWrite::Update(tenant.uid.clone(), update));
        self.admission.record_operation(plan, &audit, &options).await.map(drop)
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

    async fn new_tenant(&self, plan: &TenantPlan, adopts: bool) -> Result<NewTenant> {
        let stored = self.sharing_for(&plan.name, &plan.host).await?;
        let users = logins::ready(&stored, &self.security_of(&plan.host));
        Ok(NewTenant {
            name: plan.name.clone(),
            uid: Uuid::now_v7().to_string().into(),
            host_uid: stored.host_uid,
            chroot: plan.chroot.clone(),
            quota: plan.quota,
            adopts,
            users,
            capacity: self.policies.tenant_claim(&plan.name).await?,
        })
    }

    /// Returns once the operation has ended or one of its steps has failed, or after a while.
    async fn wait_for_change(&self, id: &OperationId) {
        let deadline = Instant::now() + FINISH_TIMEOUT;
        while Instant::now() < deadline {
            let waited = self.admission.wait_for_operation(id, Some(POLL_INTERVAL)).await;
            let Some(operation) = waited.ok_or_debug("could not follow the change of a tenant")
            else {
                break;
            };
            let is_stalled = operation.steps.iter().any(|record| record.stall.is_some());
            if is_stalled || operation.failure.is_some() || !operation.row.state.is_open() {
                break;
            }
        }
        self.refresh_tenants().await.ok_or_debug("could not read the tenants");
    }
}

/// Leaves only the number of a tenant's clients in a plan.
pub(crate) fn hide_client_names(plan: &mut Plan) {
    for guard in &mut plan.guards {
        if let GuardFact::Data(DataFact::Tenant(TenantFact::Clients { names, .. })) =
            &mut guard.fact
        {
            names.clear();
        }
    }
}

fn to_steps(intent: &TenantIntent) -> Vec<DataStep> {
    intent.steps().into_iter().map(DataStep::Tenant).collect()
}

/// A resize and a refresh lock only the quota, so that the tenant's imports don't hold them up.
///
/// `chroot` is `None` once the shared ensemble is gone, because another may have its name.
fn to_data_intent(
    intent: TenantIntent,
    host: &EnsembleName,
    chroot: Option<&ZnodePath>,
) -> DataIntent {
    let mut subtrees: Vec<ZnodePath> = chroot.into_iter().map(quota::storage_path).collect();
    if matches!(intent.change, Some(TenantChange::Create { .. } | TenantChange::Delete { .. })) {
        subtrees.extend(chroot.cloned());
    }
    let lock = TreeLock { host: host.clone(), subtrees };
    DataIntent { change: DataChange::Tenant(intent), lock }
}

fn to_options(write: TenantWrite) -> BeginOptions {
    BeginOptions { subject: Some(SubjectWrite::Tenant(Box::new(write))), ..BeginOptions::default() }
}

fn to_guards(plan: &TenantPlan) -> Vec<Guard> {
    let is_deletion = matches!(plan.change, TenantChange::Delete { .. });
    let place = TenantFact::Place { host: plan.host.clone(), chroot: plan.chroot.clone() };
    let mut guards = vec![to_guard(place, false)];
    if !is_deletion {
        guards.push(to_guard(TenantFact::Quota { quota: plan.quota }, false));
    }
    if let Some(used) = plan.used {
        guards.push(to_guard(TenantFact::Used { used }, false));
    }
    if is_deletion && plan.is_orphan {
        guards.push(to_guard(TenantFact::HostGone, true));
    } else if let Some(connected) = &plan.connected {
        let names: Vec<_> = connected.clients.iter().map(|client| client.name.clone()).collect();
        let (count, is_complete) = (names.len() as u64, connected.is_complete);
        let fact = TenantFact::Clients { count, names, is_complete };
        guards.push(to_guard(fact, count > 0 || !is_complete));
    }
    for fact in &plan.isolation {
        let warns = fact.is_protective() != Some(true);
        guards.push(to_guard(TenantFact::Isolation(fact.clone()), warns));
    }
    guards
}

fn to_guard(fact: TenantFact, warns: bool) -> Guard {
    let fact = DataFact::Tenant(fact);
    if warns { Guard::warns(fact) } else { Guard::passes(fact) }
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
