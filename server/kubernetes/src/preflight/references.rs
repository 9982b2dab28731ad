//! Checks that the Secrets, ConfigMaps and claims referenced by a pod template exist, since a pod
//! can't start without them.
//!
//! Optional references are ignored. Only the metadata of Secrets is read.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::{ConfigMap, Container, PodSpec, Secret};
use kube::{
    Api, Resource,
    api::{ApiResource, DynamicObject},
};
use menagerie_model::Permission;

use super::try_request;
use crate::Cluster;

const GET_SECRETS: Permission = Permission::new("get", "", "secrets");
const GET_CONFIG_MAPS: Permission = Permission::new("get", "", "configmaps");

impl Cluster {
    /// Returns the kind and name of each missing object.
    pub(super) async fn missing_references(&self, namespace: &str, pod: &PodSpec) -> Vec<String> {
        let (secrets, maps) = required_references(pod);
        let mut missing = self.find_missing::<Secret>(namespace, &GET_SECRETS, &secrets).await;
        missing.extend(self.find_missing::<ConfigMap>(namespace, &GET_CONFIG_MAPS, &maps).await);
        if self.objects.claims.status().ready {
            let claims =
                pod.volumes.iter().flatten().filter_map(|volume| {
                    Some(&volume.persistent_volume_claim.as_ref()?.claim_name)
                });
            let absent =
                claims.filter(|claim| self.objects.claims.find(namespace, claim).is_none());
            missing.extend(absent.map(|claim| format!("PersistentVolumeClaim {claim}")));
        }
        missing
    }

    pub(super) async fn find_missing<K: Resource<DynamicType = ()>>(
        &self,
        namespace: &str,
        permission: &Permission,
        names: &BTreeSet<String>,
    ) -> Vec<String> {
        if !self.missing_permissions(std::slice::from_ref(permission), namespace).is_empty() {
            return Vec::new();
        }
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), namespace, &ApiResource::erase::<K>(&()));
        let mut absent = Vec::new();
        for name in names {
            let object = format!("{} {name}", K::kind(&()));
            if let Some(None) = try_request(object.clone(), api.get_metadata_opt(name)).await {
                absent.push(object);
            }
        }
        absent
    }
}

/// Returns the names of the required Secrets and ConfigMaps.
pub(crate) fn required_references(pod: &PodSpec) -> (BTreeSet<String>, BTreeSet<String>) {
    let mut secrets = BTreeSet::new();
    let mut maps = BTreeSet::new();
    let mut add = |is_secret: bool, name: Option<&String>, optional: Option<bool>| {
        let names = if is_secret { &mut secrets } else { &mut maps };
        names.extend(name.filter(|name| !name.is_empty() && optional != Some(true)).cloned());
    };
    for container in pod.containers.iter().chain(pod.init_containers.iter().flatten()) {
        visit_env(container, &mut add);
    }
    for volume in pod.volumes.iter().flatten() {
        if let Some(secret) = &volume.secret {
            add(true, secret.secret_name.as_ref(), secret.optional);
        }
        if let Some(map) = &volume.config_map {
            add(false, Some(&map.name), map.optional);
        }
        for source in
            volume.projected.iter().flat_map(|projected| projected.sources.iter().flatten())
        {
            if let Some(secret) = &source.secret {
                add(true, Some(&secret.name), secret.optional);
            }
            if let Some(map) = &source.config_map {
                add(false, Some(&map.name), map.optional);
            }
        }
    }
    (secrets, maps)
}

fn visit_env(container: &Container, add: &mut impl FnMut(bool, Option<&String>, Option<bool>)) {
    for source in container.env.iter().flatten().filter_map(|variable| variable.value_from.as_ref())
    {
        if let Some(secret) = &source.secret_key_ref {
            add(true, Some(&secret.name), secret.optional);
        }
        if let Some(map) = &source.config_map_key_ref {
            add(false, Some(&map.name), map.optional);
        }
    }
    for source in container.env_from.iter().flatten() {
        if let Some(secret) = &source.secret_ref {
            add(true, Some(&secret.name), secret.optional);
        }
        if let Some(map) = &source.config_map_ref {
            add(false, Some(&map.name), map.optional);
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn references_include_all_but_optional_ones() {
        let key = |name: &str| json!({"name": name, "key": "k"});
        let pod: PodSpec = serde_json::from_value(json!({
            "containers": [{
                "name": "zookeeper",
                "env": [
                    {"name": "A", "valueFrom": {"secretKeyRef": key("s-env")}},
                    {"name": "B", "valueFrom": {"configMapKeyRef": key("m-env")}},
                    {
                        "name": "C",
                        "valueFrom": {
                            "secretKeyRef": {"name": "s-optional", "key": "k", "optional": true},
                        },
                    },
                ],
                "envFrom": [
                    {"secretRef": {"name": "s-all"}},
                    {"configMapRef": {"name": "m-optional", "optional": true}},
                ],
            }],
            "initContainers": [{"name": "init", "envFrom": [{"configMapRef": {"name": "m-init"}}]}],
            "volumes": [
                {"name": "a", "secret": {"secretName": "s-volume"}},
                {"name": "b", "configMap": {"name": "m-volume"}},
                {
                    "name": "c",
                    "projected": {
                        "sources": [
                            {"secret": {"name": "s-projected"}},
                            {"configMap": {"name": "m-projected"}},
                        ],
                    },
                },
                {"name": "d", "emptyDir": {}},
            ],
        }))
        .unwrap();
        let (secrets, maps) = required_references(&pod);
        assert_eq!(
            secrets.into_iter().collect::<Vec<_>>(),
            ["s-all", "s-env", "s-projected", "s-volume"]
        );
        assert_eq!(
            maps.into_iter().collect::<Vec<_>>(),
            ["m-env", "m-init", "m-projected", "m-volume"]
        );
    }
}
