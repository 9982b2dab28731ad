//! Checks that the pods which a plan deletes can be recreated. Runs once for the plan, and again in the engine before each pod.

use menagerie_core::observed::ObservedEnsemble;
use menagerie_kubernetes::{Hand, Leaving};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member,
    action::pod_template::PodKey,
    ensemble::driver::DriverKind,
    plan,
    plan::{DiffLine, Guard, GuardFact, Intent, Plan, Step, Write, before::Before},
};

use crate::Services;

impl Services {
    /// Adds guards for whatever would stop the pods from being recreated, and diffs for how they will change.
    pub(super) async fn look_before(&self, plan: &mut Plan) {
        let Ok((status, observed)) = self.known(&plan.ensemble) else { return };
        if let Some(lost) = self.chroots_lost(&observed, &plan.intent).await {
            plan.guard(lost);
        }
        if let Some(held) = self.held_elsewhere(&plan.ensemble).await {
            plan.guard(held);
        }
        let pods = leaving(plan, &status);
        self.warn_of_lost_sizes(plan, &observed, &pods).await;
        let Some(before) = self.before(&observed, &plan.intent, &pods).await else { return };
        for guard in plan::before::guards(&before) {
            plan.guard(guard);
        }
        for pod in before.pods {
            let lines = pod.change.map(|change| change.lines).unwrap_or_default();
            tell(plan, &pod.pod, lines);
        }
    }

    /// Warns where new claims or pods fall back to the sizes in the StatefulSet's templates.
    async fn warn_of_lost_sizes(&self, plan: &mut Plan, observed: &ObservedEnsemble, restarted: &[String]) {
        let Some(cluster) = self.clusters.find(&observed.name.cluster) else { return };
        let set_with_new_claims = plan.steps.iter().find_map(|planned| match &planned.step {
            Step::ReplaceMember { lost } => lost.pod.rsplit_once('-').map(|(set, _)| set.to_owned()),
            Step::StartMember { .. } | Step::GrowByOwner { .. } => Some(self.stateful_set(&observed.name)),
            _ => None,
        });
        if let Some(set) = set_with_new_claims {
            for fact in cluster.expanded_volumes(observed, &set).await {
                plan.guard(Guard::warns(fact));
            }
        }
        let sets_resources = matches!(&plan.intent, Intent::PodTemplate { changes }
            if changes.iter().any(|change| matches!(change.key, PodKey::Cpu | PodKey::Memory)));
        if sets_resources {
            return;
        }
        let pods = cluster.resized_pods(&observed.name.namespace, restarted).await;
        if !pods.is_empty() {
            plan.guard(Guard::warns(GuardFact::PodsResized { pods }));
        }
    }

    /// Warns about the Stackable chroots whose data a deletion destroys.
    async fn chroots_lost(&self, observed: &ObservedEnsemble, intent: &Intent) -> Option<Guard> {
        let cluster = self.clusters.find(&observed.name.cluster)?;
        let size = observed.size.as_ref().filter(|size| size.driver == DriverKind::Stackable)?;
        if !matches!(intent, Intent::Delete { .. }) {
            return None;
        }
        let objects = cluster.chroots(&observed.name.namespace, &size.name).await;
        (!objects.is_empty()).then(|| Guard::warns(GuardFact::ChrootsLost { objects }))
    }

    /// Blocks the plan if the ensemble's Lease has another holder. An unreadable Lease doesn't block it.
    async fn held_elsewhere(&self, name: &EnsembleName) -> Option<Guard> {
        let cluster = self.clusters.find(&name.cluster)?;
        match cluster.hand(&name.namespace, &self.stateful_set(name), self.clock.now()).await {
            Ok(Hand::Others { holder, .. }) => Some(Guard::blocks(GuardFact::HeldElsewhere { holder })),
            _ => None,
        }
    }

    /// Returns what would stop one pod from being recreated. Call this just before deleting it.
    pub async fn keeps_away(&self, observed: &ObservedEnsemble, intent: &Intent, pod: &str) -> Option<GuardFact> {
        let before = self.before(observed, intent, &[pod.to_owned()]).await?;
        Guard::obstacle(plan::before::guards(&before))
    }

    async fn before(&self, observed: &ObservedEnsemble, intent: &Intent, pods: &[String]) -> Option<Before> {
        let cluster = self.clusters.find(&observed.name.cluster).filter(|_| !pods.is_empty())?;
        let asks = match intent {
            Intent::PodTemplate { changes } => observed.asks.clone().with(changes),
            _ => observed.asks.clone(),
        };
        Some(cluster.before(&Leaving { observed, pods, asks: &asks, as_it_is: !writes_template(intent) }).await)
    }
}

/// Returns whether the plan itself defines the new pods, in which case its other guards cover them.
const fn writes_template(intent: &Intent) -> bool {
    matches!(intent, Intent::Upgrade { .. } | Intent::PodTemplate { .. } | Intent::Repair)
}

/// Returns the pods to be replaced, in order: those that Menagerie deletes or, if the owner replaces them, all from the highest ordinal
/// down.
fn leaving(plan: &Plan, status: &EnsembleStatus) -> Vec<String> {
    let deleted = |step: &Step| if let Step::RestartMember { pod, .. } = step { Some(pod.clone()) } else { None };
    let pods: Vec<String> = plan.steps.iter().filter_map(|planned| deleted(&planned.step)).collect();
    let by_others = |step: &Step| matches!(step, Step::TriggerRestart { .. } | Step::AwaitPods { .. } | Step::AwaitRollout { .. });
    if pods.is_empty() && plan.steps.iter().any(|planned| by_others(&planned.step)) {
        // A member that fails to start goes first, or the others would wait for it.
        let first = plan::restart::first(plan);
        let mut all: Vec<&Member> = status.members.iter().rev().filter(|member| member.facts.is_some()).collect();
        all.sort_by_key(|member| Some(member.myid) != first);
        return all.into_iter().map(|member| member.pod.clone()).collect();
    }
    pods
}

/// Adds diff lines to the pod's existing write, if any, so that writes stay in step order.
fn tell(plan: &mut Plan, pod: &str, lines: Vec<DiffLine>) {
    let object = format!("Pod {}/{pod}", plan.ensemble.namespace);
    match plan.writes.iter_mut().find(|write| write.object == object) {
        Some(write) => write.lines.extend(lines),
        None if !lines.is_empty() => plan.writes.push(Write { object, step: 0, lines }),
        None => {}
    }
}
