//! Looks up objects outside an ensemble's ownership chain: its package and its PodDisruptionBudget.

use std::sync::Arc;

use k8s_openapi::{api::apps::v1::StatefulSet, apimachinery::pkg::util::intstr::IntOrString};
use menagerie_model::ensemble::driver::DriverKind;

use crate::{Cluster, driver::RelatedObjects, owners::OwnerObject};

impl Cluster {
    pub(super) fn related_objects(&self, owners: &[OwnerObject], sets: &[Arc<StatefulSet>]) -> RelatedObjects {
        let top = owners.first().filter(|top| top.driver == DriverKind::OpenSaola);
        let meta = sets.first().map(|set| &set.metadata);
        let budget = meta.and_then(|meta| self.objects.budgets.find(meta.namespace.as_deref()?, meta.name.as_deref()?));
        let max = budget.and_then(|budget| budget.spec.as_ref()?.max_unavailable.clone());
        RelatedObjects {
            missing_package: top.and_then(|top| self.missing_package(&top.metadata)),
            max_unavailable: max.map(|max| match max {
                IntOrString::Int(max) => max.to_string(),
                IntOrString::String(max) => max,
            }),
        }
    }
}
