//! Plans changes without writing anything: runs the pure planner on the latest status, then a
//! Kubernetes dry run of the first write.

mod abilities;
mod admission;
mod adopt;
mod authorize;
mod deployed;
mod dry_run;
mod expand_volumes;
mod inputs;
mod preflight;
mod remedies;
mod restore;
mod security;
mod upgrade;

use std::time::Duration;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
    observed::ObservedEnsemble,
};
use menagerie_kubernetes::restart_permissions;
use menagerie_model::{
    EnsembleName, EnsembleStatus, MyId, OperationId, Permission,
    actions::{ActionKind, intent::Intent, restart::RestartBy},
    ensemble::driver::DriverKind,
    error::AppError,
    plan::{self, GuardFact, Plan, PlanVerdict},
    self_service::policy::PolicyDecision,
};
use menagerie_planner::{
    self as planner,
    context::{Pace, PlanContext},
};
use menagerie_view::actions::pages::RestartPage;
use tokio::time::timeout;

use self::inputs::PlanInputs;
use super::ActionService;
use crate::{OpenOperations, admission::operation::with_fingerprint, boxed, lookup::require_pods};

pub(super) use dry_run::dry_run_guard;

const CACHE_SYNC_TIMEOUT: Duration = Duration::from_secs(5);

impl ActionService {
    /// Plans a change to an existing ensemble. For a creation, see [`ActionService::get_create`].
    #[boxed]
    pub async fn plan(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        intent: &Intent,
    ) -> Result<Plan> {
        self.authorize_intent(cx, name, intent)?;
        require_pods(name)?;
        self.sync_ended_operation(name).await;
        let inputs = self.fetch_plan_inputs(cx, name, intent).await?;
        let mut plan = self.compute_plan(name, intent, &inputs)?;
        self.policies.apply_policies(&mut plan).await?;
        if plan.verdict != PlanVerdict::Blocked
            && !plan.policy.as_ref().is_some_and(PolicyDecision::is_unavailable)
        {
            Box::pin(self.tenants.protect_tenants(cx, &mut plan)).await?;
        }
        if plan.verdict != PlanVerdict::Blocked {
            self.add_preflight(&mut plan, inputs).await;
            Box::pin(self.add_last_run(cx, &mut plan)).await?;
            self.dry_run(&mut plan).await?;
        }
        if plan.verdict != PlanVerdict::Blocked {
            Box::pin(self.admission_guards(&plan))
                .await
                .into_iter()
                .for_each(|guard| plan.add_guard(guard));
        }
        // Only informative, so the plan neither fails without Postgres nor waits for it twice.
        if !plan.policy.as_ref().is_some_and(PolicyDecision::is_unavailable)
            && !matches!(intent, Intent::RestartMember { .. })
        {
            plan.last = self
                .store
                .last_successful_run(name, intent.action())
                .await
                .ok_or_warn("could not read the duration of the last run")
                .flatten();
        }
        Ok(with_fingerprint(plan))
    }

    /// Plans a restart of one member, or of all with the given method. Only the latter has other
    /// methods to list.
    #[boxed]
    pub async fn get_restart(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        by: RestartBy,
        member: Option<MyId>,
    ) -> Result<RestartPage> {
        let plan = self.plan(cx, name, &Intent::restart(by, member)).await?;
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let methods = if member.is_some() {
            Vec::new()
        } else {
            planner::restart::methods(&self.plan_context(&status, &observed, None, &[]))
        };
        Ok(RestartPage { driver: status.driver, plan, methods })
    }

    /// Runs the pure planner on the in-memory state and the fetched inputs.
    fn compute_plan(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        inputs: &PlanInputs,
    ) -> Result<Plan> {
        let (status, observed) = self.lookup.ensemble_state(name)?;
        let running = self.lookup.running_operation(name);
        let missing = self.missing_for_intent(name, intent, status.driver);
        let context = self.plan_context(&status, &observed, running.as_ref(), &missing);
        match intent {
            Intent::Data(_) => Err(Error::internal("could not plan a data operation as an action")),
            Intent::Restart { by } => Ok(planner::restart::plan(&context, *by)),
            Intent::RestartMember { myid } => Ok(planner::restart::member::plan(&context, *myid)),
            Intent::Upgrade { version, .. } => Ok(planner::upgrade::plan(
                &context,
                &self.upgrade_target(&status, version, inputs.has_sasl_in_fips_mode),
            )),
            Intent::Scale { to } => Ok(planner::scale::plan(&context, *to)),
            Intent::ScaleWithObservers { to, observers } => {
                Ok(planner::scale::plan_with_observers(&context, *to, *observers))
            }
            Intent::Stop => Ok(planner::stop::plan(&context)),
            Intent::Adopt => Ok(planner::adopt::plan(&context, &inputs.adoption)),
            Intent::UndoAdoption => Ok(planner::adopt::plan_undo(&context, &inputs.adoption)),
            Intent::Security(change) => {
                Ok(planner::security::plan(&context, change, &inputs.security))
            }
            Intent::Start => Ok(planner::start::plan(&context, &inputs.rollback.settings)),
            Intent::Restore { source, at, zxid } => Ok(planner::restore::plan(
                &context,
                source,
                *at,
                *zxid,
                self.backups.is_enabled(),
                &inputs.restore,
            )),
            Intent::Recover { lost } => Ok(planner::restore::plan_recovery(
                &context,
                lost,
                self.backups.is_enabled(),
                &inputs.restore,
            )),
            Intent::Repair => Ok(planner::repair::plan(&context, &inputs.rollback)),
            Intent::Replace { myid } => {
                Ok(planner::replace::plan(&context, *myid, &inputs.resources))
            }
            Intent::ExpandVolumes { volume, storage } => Ok(planner::expand_volumes::plan(
                &context,
                *volume,
                storage,
                &self.member_claims(&status),
                &inputs.expansion,
            )),
            Intent::Delete { volumes } => Ok(planner::delete::plan(&context, *volumes)),
            Intent::Configure { changes, later } => Ok(match &inputs.deployed {
                Some(deployed) => {
                    planner::configure::deployed::plan(&context, changes, *later, deployed)
                }
                None => planner::outage::plan(
                    &context,
                    planner::configure::plan(&context, changes, *later),
                    None,
                ),
            }),
            Intent::PodTemplate { changes } => {
                let nodes = self.lookup.nodes(&name.cluster);
                Ok(planner::outage::plan(
                    &context,
                    planner::pod_template::plan(&context, changes, nodes.as_deref()),
                    nodes.as_deref(),
                ))
            }
            Intent::Create(_) => Err(Error::new(
                AppError::BadRequest,
                "could not plan a creation on an ensemble that exists",
            )),
        }
    }

    /// Returns what blocks a running operation, ignoring its own lock on the ensemble.
    pub fn blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
    ) -> Option<GuardFact> {
        let missing = self.missing_for_intent(&status.name, intent, status.driver);
        self.intent_blocker(&self.plan_context(status, observed, None, &missing), intent)
    }

    /// Like [`Self::blocker`], for a step of a change while no member serves.
    pub fn outage_blocker(
        &self,
        status: &EnsembleStatus,
        observed: &ObservedEnsemble,
        intent: &Intent,
        step: &plan::Step,
    ) -> Option<GuardFact> {
        let missing = self.missing_for_intent(&status.name, intent, status.driver);
        planner::outage::step_blocker(&self.plan_context(status, observed, None, &missing), step)
    }

    fn intent_blocker(&self, context: &PlanContext<'_>, intent: &Intent) -> Option<GuardFact> {
        match intent {
            Intent::Data(_) => None,
            Intent::Restart { by } => planner::restart::plan(context, *by).blocker().cloned(),
            Intent::RestartMember { myid } => {
                planner::restart::member::plan(context, *myid).blocker().cloned()
            }
            Intent::Upgrade { .. } => planner::upgrade::blocker(context),
            Intent::Scale { to } | Intent::ScaleWithObservers { to, .. } => {
                planner::scale::blocker_for_size(context, *to)
            }
            Intent::Stop => planner::stop::blocker(context),
            Intent::Adopt => planner::adopt::blocker(context),
            Intent::UndoAdoption => planner::adopt::undo_blocker(context),
            Intent::Security(_) => planner::security::blocker(context),
            Intent::Start => planner::start::blocker(context),
            Intent::Restore { .. } => planner::restore::blocker(context, self.backups.is_enabled()),
            Intent::Recover { .. } => {
                planner::restore::recovery_blocker(context, self.backups.is_enabled())
            }
            Intent::Repair => planner::repair::blocker(context),
            Intent::Replace { myid } => planner::replace::blocker(context, *myid),
            Intent::ExpandVolumes { .. } => {
                planner::expand_volumes::blocker(context, &self.member_claims(context.status))
            }
            Intent::Delete { volumes } => {
                planner::delete::plan(context, *volumes).blocker().cloned()
            }
            Intent::Configure { changes, later } => {
                planner::configure::plan(context, changes, *later).blocker().cloned()
            }
            Intent::PodTemplate { changes } => planner::pod_template::plan(
                context,
                changes,
                self.lookup.nodes(&context.status.name.cluster).as_deref(),
            )
            .blocker()
            .cloned(),
            Intent::Create(_) => None,
        }
    }

    /// Returns the engine's configured waiting and observation times.
    pub(super) fn pace(&self) -> Pace {
        Pace { steady_s: self.config.operation.steady_s, watch_s: self.config.operation.watch_s }
    }

    /// Returns the Kubernetes permissions that an action needs and that Menagerie is known to lack.
    pub(crate) fn missing_permissions(
        &self,
        name: &EnsembleName,
        action: ActionKind,
        driver: DriverKind,
    ) -> Vec<Permission> {
        self.clusters
            .find(&name.cluster)
            .map(|cluster| cluster.missing_for_action(action, driver, &name.namespace))
            .unwrap_or_default()
    }

    /// Like [`Self::missing_permissions`], but accounts for the restart method.
    fn missing_for_intent(
        &self,
        name: &EnsembleName,
        intent: &Intent,
        driver: DriverKind,
    ) -> Vec<Permission> {
        match intent {
            Intent::Restart { by: by @ (RestartBy::Owner | RestartBy::Annotation) } => {
                let cluster = self.clusters.find(&name.cluster);
                cluster
                    .map(|cluster| {
                        cluster
                            .missing_permissions(restart_permissions(*by, driver), &name.namespace)
                    })
                    .unwrap_or_default()
            }
            intent => self.missing_permissions(name, intent.action(), driver),
        }
    }

    pub(super) fn plan_context<'a>(
        &self,
        status: &'a EnsembleStatus,
        observed: &'a ObservedEnsemble,
        running: Option<&'a OperationId>,
        missing: &'a [Permission],
    ) -> PlanContext<'a> {
        PlanContext {
            status,
            stateful_set: observed.stateful_set.as_deref().unwrap_or(&status.name.name),
            requirements: &observed.requirements,
            colocated: &observed.colocated,
            size: observed.size.as_ref(),
            problems: &observed.operator_problems,
            deletes_volumes_on_delete: observed.volumes_deleted_by.as_deref(),
            deletes_volumes_on_scale: observed.volumes_deleted_on_scale_by.as_deref(),
            orphaned_finalizer: observed.stale_finalizer.as_deref(),
            stopped: observed.stopped.as_ref(),
            last_good: &observed.last_known_good,
            adoption: observed.startup.adoption.as_deref(),
            security: observed.startup.security.as_deref(),
            observers: &observed.startup.observers,
            observer_target: observed.startup.observer_target,
            update_strategy: &observed.update_strategy,
            rollout_blocker: observed.rollout_blocker.as_ref(),
            membership: observed.membership,
            can_reconfig: observed.super_secret.is_some(),
            running,
            missing,
            pace: self.pace(),
            now: self.clock.now(),
        }
    }

    /// Waits until a finished operation has left the cache, so that it no longer blocks its
    /// ensemble.
    ///
    /// The cache lags Postgres by up to a second. An API client may see its operation end and plan
    /// the next one within that time.
    async fn sync_ended_operation(&self, name: &EnsembleName) {
        let Some(id) = self.lookup.running_operation(name) else { return };
        let newest = self
            .store
            .recent_operations(name, 1)
            .await
            .ok_or_warn("could not read the last operation")
            .unwrap_or_default();
        if newest.iter().any(|row| row.id == id && row.ended_at.is_some()) {
            self.operations_wake.notify_waiters();
            let is_cleared = |open: &OpenOperations| {
                open.as_ref().and_then(|open| open.get(name)).is_none_or(|row| row.id != id)
            };
            drop(
                timeout(CACHE_SYNC_TIMEOUT, self.open_operations.subscribe().wait_for(is_cleared))
                    .await,
            );
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A script may confirm a plan after an upgrade that it was shown before.
    #[test]
    fn fingerprint_matches_released_build() {
        let released: Plan =
            serde_json::from_str(&std::fs::read_to_string("../tests/golden/plan.json").unwrap())
                .unwrap();
        assert_eq!(
            with_fingerprint(Plan { fingerprint: String::new(), ..released.clone() }).fingerprint,
            released.fingerprint
        );
    }
}
