//! Plans changes without writing anything: runs the pure planner on the latest status, then a Kubernetes dry run of the first write.

mod abilities;
mod asked;
mod before;
mod dry_run;
mod ended;
mod upgrade;

use std::sync::Arc;

pub(super) use dry_run::judged;
use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
    observed::ObservedEnsemble,
};
use menagerie_kubernetes::{Cluster, needs_of_trigger};
use menagerie_model::{
    EnsembleName, EnsembleStatus, OperationId, Permission, Verb,
    action::{ActionKind, forms::RestartPage},
    ensemble::driver::DriverKind,
    error::AppError,
    kubernetes::node::Node,
    plan,
    plan::{GuardFact, Intent, Pace, Plan, PlanVerdict, RestartBy, Situation, restart::RestartWay},
};
use sha2::{Digest, Sha256};

use self::asked::Asked;
use super::Services;

impl Services {
    /// Plans a change to an existing ensemble. For a creation, see [`Services::get_create`].
    pub async fn plan(&self, cx: &OpContext, name: &EnsembleName, intent: &Intent) -> Result<Plan> {
        cx.authorize(verb(intent.action()), name)?;
        self.forget_ended(name).await;
        let asked = self.asked_for(name, intent).await?;
        let mut plan = self.plan_now(name, intent, &asked)?;
        if plan.verdict != PlanVerdict::Blocked {
            self.look_before(&mut plan).await;
            self.dry_run(&mut plan).await?;
        }
        // Only informative, so the plan doesn't fail without Postgres.
        plan.last = self.store.last_time(name, intent.action()).await.ok().flatten();
        Ok(sealed(plan))
    }

    /// Plans a restart with the given method, and lists the other methods.
    pub async fn get_restart(&self, cx: &OpContext, name: &EnsembleName, by: RestartBy) -> Result<RestartPage> {
        let plan = self.plan(cx, name, &Intent::Restart { by }).await?;
        let (status, observed) = self.known(name)?;
        let ways = RestartWay::all(&self.situation(&status, &observed, None, &[]));
        Ok(RestartPage { driver: status.driver, plan, ways })
    }

    /// Runs the pure planner on the in-memory state and the fetched inputs.
    fn plan_now(&self, name: &EnsembleName, intent: &Intent, asked: &Asked) -> Result<Plan> {
        let (status, observed) = self.known(name)?;
        let running = self.running_on(name);
        let missing = self.missing_for(name, intent, status.driver);
        let situation = self.situation(&status, &observed, running.as_ref(), &missing);
        match intent {
            Intent::Restart { by } => Ok(plan::restart::plan(&situation, *by)),
            Intent::Upgrade { version, .. } => Ok(plan::upgrade::plan(&situation, &self.target(&status, version))),
            Intent::Scale { to } => Ok(plan::scale::plan(&situation, *to)),
            Intent::Stop => Ok(plan::stop::plan(&situation)),
            Intent::Start => Ok(plan::start::plan(&situation)),
            Intent::Repair => Ok(plan::repair::plan(&situation, &asked.before)),
            Intent::Replace { myid } => Ok(plan::replace::plan(&situation, *myid, &asked.remains)),
            Intent::Delete { volumes } => Ok(plan::delete::plan(&situation, *volumes)),
            Intent::Configure { changes, later } => Ok(plan::configure::plan(&situation, changes, *later)),
            Intent::PodTemplate { changes } => Ok(plan::pod_template::plan(&situation, changes, self.nodes(&name.cluster).as_deref())),
            Intent::Create(_) => Err(Error::new(AppError::BadRequest, "could not plan a creation on an ensemble that exists")),
        }
    }

    /// Returns what blocks a running operation, ignoring its own lock on the ensemble.
    pub fn obstacle(&self, status: &EnsembleStatus, observed: &ObservedEnsemble, intent: &Intent) -> Option<GuardFact> {
        let missing = self.missing_for(&status.name, intent, status.driver);
        let situation = self.situation(status, observed, None, &missing);
        match intent {
            Intent::Restart { by } => plan::restart::plan(&situation, *by).obstacle().cloned(),
            Intent::Upgrade { .. } => plan::upgrade::obstacle(&situation),
            Intent::Scale { to } => plan::scale::obstacle_to(&situation, *to),
            Intent::Stop => plan::stop::obstacle(&situation),
            Intent::Start => plan::start::obstacle(&situation),
            Intent::Repair => plan::repair::obstacle(&situation),
            Intent::Replace { myid } => plan::replace::obstacle(&situation, *myid),
            Intent::Delete { volumes } => plan::delete::plan(&situation, *volumes).obstacle().cloned(),
            Intent::Configure { changes, later } => plan::configure::plan(&situation, changes, *later).obstacle().cloned(),
            Intent::PodTemplate { changes } => {
                plan::pod_template::plan(&situation, changes, self.nodes(&status.name.cluster).as_deref()).obstacle().cloned()
            }
            Intent::Create(_) => None,
        }
    }

    /// Returns the StatefulSet after which the pods are named. An operator may name it differently from its custom resource.
    pub fn stateful_set(&self, name: &EnsembleName) -> String {
        let observed = self.present.observed(name);
        observed.and_then(|observed| observed.stateful_set.clone()).unwrap_or_else(|| name.name.clone())
    }

    /// Returns the ensemble's open operation, from the cache.
    pub(super) fn running_on(&self, name: &EnsembleName) -> Option<OperationId> {
        self.open_operations.borrow().as_ref().and_then(|open| open.get(name).map(|row| row.id.clone()))
    }

    /// Returns a cluster's nodes, if Menagerie can read them.
    pub(super) fn nodes(&self, cluster: &str) -> Option<Vec<Node>> {
        self.clusters.find(cluster)?.nodes()
    }

    /// Returns the engine's configured waiting and observation times.
    pub(super) fn pace(&self) -> Pace {
        Pace { steady_s: self.config.operation.steady_s, watch_s: self.config.operation.watch_s }
    }

    /// Returns a cluster, or an error if it is no longer configured.
    pub(super) fn cluster(&self, name: &str) -> Result<&Arc<Cluster>> {
        let none = || Error::new(AppError::ClusterSilent { cluster: name.to_owned() }, format!("could not find cluster `{name}`"));
        self.clusters.find(name).ok_or_else(none)
    }

    /// Returns an ensemble's latest status and objects, or an error if it is unknown.
    pub(super) fn known(&self, name: &EnsembleName) -> Result<(Arc<EnsembleStatus>, Arc<ObservedEnsemble>)> {
        let status = self.status_of(name)?;
        let observed = self.present.observed(name);
        let gone = || Error::new(AppError::NoEnsemble { name: name.clone() }, format!("could not find the objects of ensemble `{name}`"));
        Ok((status, observed.ok_or_else(gone)?))
    }

    /// Returns the Kubernetes permissions that an action needs and that Menagerie is known to lack.
    pub(super) fn missing(&self, name: &EnsembleName, action: ActionKind, driver: DriverKind) -> Vec<Permission> {
        self.clusters.find(&name.cluster).map(|cluster| cluster.missing(action, driver, &name.namespace)).unwrap_or_default()
    }

    /// Like [`Self::missing_permissions`], but accounts for the restart method.
    fn missing_for(&self, name: &EnsembleName, intent: &Intent, driver: DriverKind) -> Vec<Permission> {
        match intent {
            Intent::Restart { by: by @ (RestartBy::Owner | RestartBy::Annotation) } => {
                let cluster = self.clusters.find(&name.cluster);
                cluster.map(|cluster| cluster.lacks(needs_of_trigger(*by, driver), &name.namespace)).unwrap_or_default()
            }
            intent => self.missing(name, intent.action(), driver),
        }
    }

    fn situation<'a>(
        &self,
        status: &'a EnsembleStatus,
        observed: &'a ObservedEnsemble,
        running: Option<&'a OperationId>,
        missing: &'a [Permission],
    ) -> Situation<'a> {
        Situation {
            status,
            stateful_set: observed.stateful_set.as_deref().unwrap_or(&status.name.name),
            asks: &observed.asks,
            beside: &observed.beside,
            size: observed.size.as_ref(),
            troubles: &observed.troubles,
            volumes_go_by: observed.volumes_go_by.as_deref(),
            volumes_go_with_members: observed.volumes_go_with_members.as_deref(),
            idle_finalizer: observed.idle_finalizer.as_deref(),
            stopped: observed.stopped.as_ref(),
            served: &observed.served,
            update_strategy: &observed.update_strategy,
            rollout_hold: observed.rollout_hold.as_ref(),
            membership: observed.membership,
            can_reconfig: observed.super_secret.is_some(),
            running,
            missing,
            pace: self.pace(),
            now: self.clock.now(),
        }
    }
}

pub(super) const fn verb(action: ActionKind) -> Verb {
    match action {
        ActionKind::Create => Verb::Create,
        ActionKind::Scale => Verb::Scale,
        ActionKind::Restart => Verb::Restart,
        ActionKind::Delete => Verb::Delete,
        ActionKind::Upgrade => Verb::Upgrade,
        // Both change how members are started.
        ActionKind::Configure | ActionKind::PodTemplate => Verb::Configure,
        ActionKind::Stop => Verb::Stop,
        ActionKind::Start => Verb::Start,
        // A user who may upgrade may also roll back a failed upgrade.
        ActionKind::Repair => Verb::Upgrade,
        // A user who may remove members with their volumes may also rebuild one.
        ActionKind::Replace => Verb::Scale,
    }
}

/// Sets the fingerprint: a SHA-256 hash of everything in the plan that matters to the user who confirms it.
pub(super) fn sealed(mut plan: Plan) -> Plan {
    let essence = serde_json::to_vec(&plan.essence()).unwrap_or_default();
    plan.fingerprint = hex::encode(Sha256::digest(essence));
    plan
}

#[cfg(test)]
mod tests {
    use super::*;

    /// During a rolling upgrade one version shows a plan and another confirms it.
    #[test]
    fn fingerprint_matches_released_build() {
        let released: Plan = serde_json::from_str(&std::fs::read_to_string("../tests/golden/plan.json").unwrap()).unwrap();
        assert_eq!(sealed(Plan { fingerprint: String::new(), ..released.clone() }).fingerprint, released.fingerprint);
    }
}
