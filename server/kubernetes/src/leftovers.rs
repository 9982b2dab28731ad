//! Objects left over from an ensemble that Menagerie created, after an aborted deletion or a partly
//! rejected creation. With no StatefulSet they appear on no page, but the name stays taken.

use kube::{Resource, ResourceExt};
use menagerie_model::{EnsembleName, actions::settings::start_config_map};

use super::{Cluster, mark};

/// The label that names the ensemble to which an object belongs.
pub(super) const INSTANCE: &str = "app.kubernetes.io/instance";
/// Member IDs go up to 255.
const MAX_MEMBERS: u16 = 255;

impl Cluster {
    /// Returns the leftovers as `kind/name` arguments for kubectl, claims last. Returns none if the
    /// ensemble exists or any of the objects isn't Menagerie's.
    pub fn leftovers(&self, name: &EnsembleName) -> Vec<String> {
        let namespace = &name.namespace;
        let base = &name.name;
        if !self.is_deleted(namespace, base) {
            return Vec::new();
        }
        let services = [format!("{base}-headless"), format!("{base}-client")];
        let services: Vec<_> = services
            .iter()
            .filter_map(|service| self.objects.services.find(namespace, service))
            .collect();
        let budget = self.objects.budgets.find(namespace, base);
        let claims: Vec<_> = (0..MAX_MEMBERS)
            .filter_map(|ordinal| {
                self.objects.claims.find(namespace, &format!("data-{base}-{ordinal}"))
            })
            .collect();
        let is_managed = services
            .iter()
            .all(|service| mark::is_managed(service.meta()) && belongs_to(&**service, base))
            && budget
                .iter()
                .all(|budget| mark::is_managed(budget.meta()) && belongs_to(&**budget, base))
            && claims.iter().all(|claim| belongs_to(&**claim, base));
        if !is_managed || services.is_empty() && budget.is_none() && claims.is_empty() {
            return Vec::new();
        }
        // These two kinds aren't watched, so assume that the objects exist.
        let unwatched = [
            format!("configmap/{}", start_config_map(base)),
            format!("secret/{}", mark::super_secret(base)),
        ];
        let services = services.iter().map(|service| format!("service/{}", service.name_any()));
        let budget =
            budget.iter().map(|budget| format!("poddisruptionbudget/{}", budget.name_any()));
        let claims =
            claims.iter().map(|claim| format!("persistentvolumeclaim/{}", claim.name_any()));
        services.chain(budget).chain(unwatched).chain(claims).collect()
    }
}

fn belongs_to(object: &impl Resource, ensemble: &str) -> bool {
    object
        .meta()
        .labels
        .as_ref()
        .and_then(|labels| labels.get(INSTANCE))
        .is_some_and(|instance| instance == ensemble)
}
