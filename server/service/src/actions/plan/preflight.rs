//! Checks that the pods which a plan deletes can be recreated. Runs once for the plan, and again in
//! the engine before each pod.

use std::collections::HashSet;

use menagerie_core::{error::LogError, observed::ObservedEnsemble};
use menagerie_kubernetes::{LeaseState, PreflightRequest};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member,
    actions::{
        delete::DeleteFact, intent::Intent, pod_template::PodKey, security::SecurityFact,
        settings::SettingRisk,
    },
    ensemble::driver::DriverKind,
    plan::{
        DiffLine, Guard, GuardFact, Plan, Step, Write,
        preflight::{Preflight, PreflightFact},
    },
};
use menagerie_planner::{preflight, restart};

use super::inputs::PlanInputs;
use crate::{actions::ActionService, boxed};

impl ActionService {
    /// Adds guards for whatever would stop the pods from being recreated, and diffs for how they
    /// will change.
    pub(super) async fn add_preflight(&self, plan: &mut Plan, inputs: PlanInputs) {
        let Ok((status, observed)) = self.lookup.ensemble_state(&plan.ensemble) else { return };
        if let Some(lost) = self.lost_chroots_guard(&observed, &plan.intent).await {
            plan.add_guard(lost);
        }
        if let Intent::Security(change) = &plan.intent
            && let Some(tenant) =
                Box::pin(self.tenants.find_outdated_secret(&observed.uid, &change.retire)).await
        {
            plan.add_guard(Guard::blocks(SecurityFact::TenantSecretOutdated {
                tenant: tenant.to_string(),
            }));
        }
        for guard in Box::pin(self.tenants.isolation_guards(plan, &status)).await {
            plan.add_guard(guard);
        }
        if let Some(guard) = self.lease_guard(&plan.ensemble).await {
            plan.add_guard(guard);
        }
        let pods = pods_to_replace(plan, &status);
        self.warn_of_lost_sizes(plan, &observed, &pods).await;
        if observed.outdated > 0 && !pods.is_empty() {
            self.check_deployed_settings(plan, inputs).await;
        }
        let Some(preflight) = self.run_preflight(&observed, &plan.intent, &pods).await else {
            return;
        };
        for guard in preflight::guards(&preflight) {
            plan.add_guard(guard);
        }
        for pod in preflight.pods {
            let lines = pod.change.map(|change| change.lines).unwrap_or_default();
            add_pod_diff(plan, &pod.pod, lines);
        }
    }

    /// Blocks on a deployed setting that deletes data. The other risks are warnings, because a
    /// restart is how a user takes one on purpose.
    async fn check_deployed_settings(&self, plan: &mut Plan, inputs: PlanInputs) {
        let deployed = match inputs.deployed {
            None => self
                .deployed_inputs(&plan.ensemble, &[])
                .await
                .ok_or_debug("could not read the deployed settings")
                .flatten(),
            read => read,
        };
        let Some(Ok(deployed)) = deployed else { return };
        for fact in deployed.running.blockers(&deployed.template) {
            let deletes_data = fact == GuardFact::Setting(SettingRisk::TtlZnodesDeleted);
            plan.add_guard(if deletes_data { Guard::blocks(fact) } else { Guard::warns(fact) });
        }
    }

    /// Warns where new claims or pods fall back to the sizes in the StatefulSet's templates.
    async fn warn_of_lost_sizes(
        &self,
        plan: &mut Plan,
        observed: &ObservedEnsemble,
        restarted: &[String],
    ) {
        let Some(cluster) = self.clusters.find(&observed.name.cluster) else { return };
        let set_with_new_claims = plan.steps.iter().find_map(|planned| match &planned.step {
            Step::ReplaceMember { lost } => {
                lost.pod.rsplit_once('-').map(|(set, _)| set.to_owned())
            }
            Step::StartMember { .. } | Step::GrowByOwner { .. } => {
                Some(self.state.stateful_set(&observed.name))
            }
            _ => None,
        });
        if let Some(set) = set_with_new_claims {
            for fact in cluster.expanded_volumes(observed, &set).await {
                plan.add_guard(Guard::warns(fact));
            }
        }
        if let Intent::PodTemplate { changes } = &plan.intent
            && changes.iter().any(|change| matches!(change.key, PodKey::Cpu | PodKey::Memory))
        {
            return;
        }
        let pods = cluster.resized_pods(&observed.name.namespace, restarted).await;
        if !pods.is_empty() {
            plan.add_guard(Guard::warns(PreflightFact::PodsResized { pods }));
        }
    }

    /// Warns about the Stackable chroots whose data a deletion destroys.
    async fn lost_chroots_guard(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
    ) -> Option<Guard> {
        if !matches!(intent, Intent::Delete { .. }) {
            return None;
        }
        let size = observed.size.as_ref().filter(|size| size.driver == DriverKind::Stackable)?;
        let objects = self
            .clusters
            .find(&observed.name.cluster)?
            .chroots(&observed.name.namespace, &size.name)
            .await;
        (!objects.is_empty()).then(|| Guard::warns(DeleteFact::ChrootsLost { objects }))
    }

    /// Blocks the plan if the ensemble's Lease has another holder. An unreadable Lease doesn't
    /// block it.
    async fn lease_guard(&self, name: &EnsembleName) -> Option<Guard> {
        let cluster = self.clusters.find(&name.cluster)?;
        match cluster
            .lease_state(&name.namespace, &self.state.stateful_set(name), self.clock.now())
            .await
        {
            Ok(LeaseState::HeldByOther { holder, .. }) => {
                Some(Guard::blocks(GuardFact::LeaseHeldByOther { holder }))
            }
            _ => None,
        }
    }

    /// Returns what would stop one pod from being recreated. Call this just before deleting it.
    #[boxed]
    pub async fn preflight_blocker(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pod: &str,
    ) -> Option<GuardFact> {
        // By now the round has written its template, which is meant to differ from the pod's.
        let has_rounds = intent.action().has_rounds();
        let intent = if has_rounds { &Intent::RESTART } else { intent };
        let mut preflight = self.run_preflight(observed, intent, &[pod.to_owned()]).await?;
        preflight.owns_template |= has_rounds;
        Guard::first_blocker(preflight::guards(&preflight))
    }

    /// Reads what the pods would be recreated from, and what could prevent it.
    #[boxed]
    pub async fn run_preflight(
        &self,
        observed: &ObservedEnsemble,
        intent: &Intent,
        pods: &[String],
    ) -> Option<Preflight> {
        if pods.is_empty() {
            return None;
        }
        let cluster = self.clusters.find(&observed.name.cluster)?;
        let requirements = match intent {
            Intent::PodTemplate { changes } => observed.requirements.clone().with_changes(changes),
            _ => observed.requirements.clone(),
        };
        let request = PreflightRequest {
            observed,
            pods,
            requirements: &requirements,
            uses_current_template: !writes_template(intent),
        };
        Some(cluster.preflight(&request).await)
    }
}

/// Returns whether the plan itself defines the new pods, in which case its other guards cover them.
const fn writes_template(intent: &Intent) -> bool {
    matches!(intent, Intent::Upgrade { .. } | Intent::PodTemplate { .. } | Intent::Repair)
        || intent.action().has_rounds()
}

/// Returns the pods to be replaced, in order: those that Menagerie deletes or, if the owner
/// replaces them, all from the highest ordinal down.
fn pods_to_replace(plan: &Plan, status: &EnsembleStatus) -> Vec<String> {
    let mut seen = HashSet::new();
    let pods: Vec<String> = plan
        .steps
        .iter()
        .flat_map(|planned| deleted_pods(plan, &planned.step))
        .filter(|pod| seen.insert(pod.clone()))
        .collect();
    if pods.is_empty() && plan.steps.iter().any(|planned| is_by_owner(&planned.step)) {
        // A member that fails to start goes first, or the others would wait for it.
        let first = restart::first_member(plan);
        let mut all: Vec<&Member> =
            status.members.iter().rev().filter(|member| member.facts.is_some()).collect();
        all.sort_by_key(|member| Some(member.myid) != first);
        return all.into_iter().map(|member| member.pod.clone()).collect();
    }
    pods
}

fn deleted_pods(plan: &Plan, step: &Step) -> Vec<String> {
    match step {
        Step::RestartMember { pod, .. }
        | Step::TryChange { pod, .. }
        | Step::TrySettings { pod, .. } => vec![pod.clone()],
        Step::ReplacePods { pods } if plan.is_for_outage() => {
            pods.iter().map(|planned| planned.pod.clone()).collect()
        }
        _ => Vec::new(),
    }
}

fn is_by_owner(step: &Step) -> bool {
    matches!(step, Step::TriggerRestart { .. } | Step::AwaitPods { .. } | Step::AwaitRollout { .. })
}

/// Adds diff lines to the pod's existing write, if any, so that writes stay in step order.
fn add_pod_diff(plan: &mut Plan, pod: &str, lines: Vec<DiffLine>) {
    let object = format!("Pod {}/{pod}", plan.ensemble.namespace);
    match plan.writes.iter_mut().find(|write| write.object == object) {
        Some(write) => write.lines.extend(lines),
        None if !lines.is_empty() => plan.writes.push(Write { object, step: 0, lines }),
        None => {}
    }
}
