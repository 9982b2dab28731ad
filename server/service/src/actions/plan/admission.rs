//! Adds the checks of whether the namespace admits the pods that a plan creates.

use menagerie_kubernetes::PodsChange;
use menagerie_model::{
    EnsembleStatus,
    actions::intent::Intent,
    plan::{
        Guard, Plan, Step,
        admission::{AdmissionFact, guard},
    },
};

use crate::actions::ActionService;

impl ActionService {
    /// Returns no guard if the plan only recreates pods as they are.
    pub(crate) async fn admission_guards(&self, plan: &Plan) -> Vec<Guard> {
        let name = &plan.ensemble;
        let Some(cluster) = self.clusters.find(&name.cluster) else { return Vec::new() };
        if let Intent::Create(spec) = &plan.intent {
            return cluster.check_new_pods(name, spec).await.unwrap_or_else(unchecked);
        }
        let Ok(status) = self.lookup.status_of(name) else { return Vec::new() };
        match pods_change(plan, &status) {
            Some(change) if status.is_native() => cluster
                .check_changed_pods(&name.namespace, &self.state.stateful_set(name), &change)
                .await
                .unwrap_or_else(unchecked),
            Some(_) => unchecked(),
            None => Vec::new(),
        }
    }
}

fn unchecked() -> Vec<Guard> {
    [AdmissionFact::QuotasUnchecked, AdmissionFact::PodUnchecked].map(guard).into()
}

fn pods_change<'a>(plan: &'a Plan, status: &EnsembleStatus) -> Option<PodsChange<'a>> {
    // The last member that starts has the highest ordinal.
    plan.steps.iter().rev().find_map(|planned| match (&planned.step, &plan.intent) {
        (Step::WritePodTemplate { object }, Intent::PodTemplate { changes }) => {
            Some(PodsChange::Template(object, changes))
        }
        (Step::WriteImage { image, .. }, _) => Some(PodsChange::Image(image)),
        (Step::StartMember { myid, .. }, _) => Some(PodsChange::Replicas(status.position(*myid))),
        (Step::GrowByOwner { members, .. }, _) => Some(PodsChange::Replicas(*members)),
        _ => None,
    })
}
