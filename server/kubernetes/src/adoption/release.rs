//! Checks that Helm, Argo CD or Flux won't delete an ensemble after its adoption.

use k8s_openapi::{
    api::{
        core::v1::{ConfigMap, Secret, Service, ServiceAccount},
        networking::v1::NetworkPolicy,
        policy::v1::PodDisruptionBudget,
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use kube::{
    Api, ResourceExt,
    api::{ApiResource, DynamicObject},
};
use menagerie_model::{
    actions::adoption::{AdoptionFact, RELEASED_ANNOTATION},
    ensemble::deployer::DeployerKind,
};

use super::LiveSet;
use crate::{
    Cluster, MANAGE_NETWORK_POLICY, WriteError, deployer, mark,
    selectors::{budget_covers, service_selects},
    write::with_timeout,
};

const RESOURCE_POLICY: &str = "helm.sh/resource-policy";

impl Cluster {
    /// Returns `None` if the StatefulSet has no deployer.
    ///
    /// Helm acts only when it is run, so its promise to keep the objects suffices. The other tools
    /// would revert the template by themselves, and their marks stay behind when they let go, so a
    /// person must confirm that they have.
    pub(super) async fn check_released(
        &self,
        live: &LiveSet,
    ) -> Result<Option<AdoptionFact>, WriteError> {
        let Some(deployer) = deployer::recognize("StatefulSet", &live.set.metadata) else {
            return Ok(None);
        };
        let mut objects = Vec::new();
        if live.set.annotations().get(RELEASED_ANNOTATION).is_none_or(|value| value != "true") {
            let is_at_risk = |meta: &ObjectMeta| {
                deployer.kind != DeployerKind::HelmRelease || !is_kept_by_helm(meta)
            };
            if is_at_risk(&live.set.metadata) {
                objects.push(live.title());
            }
            for (resource, name) in self.dependencies(live) {
                let title = format!("{} {name}", resource.kind);
                let api: Api<DynamicObject> =
                    Api::namespaced_with(self.client.clone(), &live.name.namespace, &resource);
                let Some(object) = with_timeout(title.clone(), api.get_metadata_opt(&name)).await?
                else {
                    continue;
                };
                if deployer::recognize(&resource.kind, &object.metadata).as_ref() == Some(&deployer)
                    && is_at_risk(&object.metadata)
                {
                    objects.push(title);
                }
            }
        }
        Ok(Some(if objects.is_empty() {
            AdoptionFact::Released { deployer }
        } else {
            AdoptionFact::NotReleased { deployer, objects }
        }))
    }

    /// Lists what the pods and their clients need, including what only the way back does.
    fn dependencies(&self, live: &LiveSet) -> Vec<(ApiResource, String)> {
        let services = self.objects.services.in_namespace(&live.name.namespace);
        let services = services
            .iter()
            .filter(|service| service_selects(service, &live.set))
            .map(|service| service.name_any());
        let (secrets, maps) = live.references();
        let account =
            live.spec["template"]["spec"]["serviceAccountName"].as_str().map(str::to_owned);
        let budgets = self.objects.budgets.in_namespace(&live.name.namespace);
        let budgets = budgets
            .iter()
            .filter(|budget| budget_covers(budget, &live.set))
            .map(|budget| budget.name_any());
        // Menagerie can't list policies. Charts name theirs after the StatefulSet.
        let policy = self
            .has_permissions(MANAGE_NETWORK_POLICY, &live.name.namespace)
            .then(|| live.name.name.clone());
        let kinds = [
            (
                ApiResource::erase::<Service>(&()),
                services
                    .chain([live.pod_management().service])
                    .filter(|name| !name.is_empty())
                    .collect(),
            ),
            (ApiResource::erase::<Secret>(&()), secrets),
            (ApiResource::erase::<ConfigMap>(&()), maps),
            (ApiResource::erase::<ServiceAccount>(&()), account.into_iter().collect()),
            (ApiResource::erase::<PodDisruptionBudget>(&()), budgets.collect()),
            (ApiResource::erase::<NetworkPolicy>(&()), policy.into_iter().collect()),
        ];
        kinds
            .into_iter()
            .flat_map(|(resource, names)| {
                names.into_iter().map(move |name| (resource.clone(), name))
            })
            .collect()
    }
}

/// `helm uninstall` reads the annotation from its stored release, so one that was added by hand
/// protects nothing. Menagerie is its manager on a StatefulSet that it has recreated.
fn is_kept_by_helm(meta: &ObjectMeta) -> bool {
    let policy = meta.annotations.as_ref().and_then(|annotations| annotations.get(RESOURCE_POLICY));
    if policy.is_none_or(|policy| policy != "keep") {
        return false;
    }
    let entries = meta
        .managed_fields
        .iter()
        .flatten()
        .filter(|entry| entry.manager.as_deref().is_some_and(is_helm));
    let mut fields = entries.filter_map(|entry| entry.fields_v1.as_ref());
    fields.any(|fields| {
        fields.0["f:metadata"]["f:annotations"].get(format!("f:{RESOURCE_POLICY}")).is_some()
    })
}

fn is_helm(manager: &str) -> bool {
    manager.to_ascii_lowercase().contains("helm") || manager == mark::MANAGER
}
