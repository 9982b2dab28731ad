//! Checks that the Secrets, ConfigMaps and claims referenced by a pod template exist, since a pod can't start without them.
//!
//! Optional references are ignored. Only the metadata of Secrets is read.

use std::collections::BTreeSet;

use k8s_openapi::api::core::v1::{ConfigMap, Container, PodSpec, Secret};
use kube::{
    Api, Resource,
    api::{ApiResource, DynamicObject},
};
use menagerie_model::Permission;

use super::answer;
use crate::{Cluster, write::within};

const GET_SECRETS: Permission = Permission::of("get", "", "secrets");
const GET_CONFIG_MAPS: Permission = Permission::of("get", "", "configmaps");

impl Cluster {
    /// Returns the kind and name of each missing object.
    pub(super) async fn missing_of(&self, namespace: &str, pod: &PodSpec) -> Vec<String> {
        let (secrets, maps) = named(pod);
        let mut missing = self.absent::<Secret>(namespace, &GET_SECRETS, &secrets).await;
        missing.extend(self.absent::<ConfigMap>(namespace, &GET_CONFIG_MAPS, &maps).await);
        if self.objects.claims.condition().ready {
            let claims = pod.volumes.iter().flatten().filter_map(|volume| Some(&volume.persistent_volume_claim.as_ref()?.claim_name));
            let absent = claims.filter(|claim| self.objects.claims.find(namespace, claim).is_none());
            missing.extend(absent.map(|claim| format!("PersistentVolumeClaim {claim}")));
        }
        missing
    }

    async fn absent<K: Resource<DynamicType = ()>>(&self, namespace: &str, needs: &Permission, names: &BTreeSet<String>) -> Vec<String> {
        if !self.lacks(std::slice::from_ref(needs), namespace).is_empty() {
            return Vec::new();
        }
        let api: Api<DynamicObject> = Api::namespaced_with(self.client.clone(), namespace, &ApiResource::erase::<K>(&()));
        let mut absent = Vec::new();
        for name in names {
            let object = format!("{} {name}", K::kind(&()));
            if let Some(None) = answer(within(object.clone(), api.get_metadata_opt(name)).await) {
                absent.push(object);
            }
        }
        absent
    }
}

/// Returns the names of the required Secrets and ConfigMaps.
fn named(pod: &PodSpec) -> (BTreeSet<String>, BTreeSet<String>) {
    let (mut secrets, mut maps) = (BTreeSet::new(), BTreeSet::new());
    let mut note = |into: bool, name: Option<&String>, optional: Option<bool>| {
        let names = if into { &mut secrets } else { &mut maps };
        names.extend(name.filter(|name| !name.is_empty() && optional != Some(true)).cloned());
    };
    for container in pod.containers.iter().chain(pod.init_containers.iter().flatten()) {
        variables(container, &mut note);
    }
    for volume in pod.volumes.iter().flatten() {
        if let Some(secret) = &volume.secret {
            note(true, secret.secret_name.as_ref(), secret.optional);
        }
        if let Some(map) = &volume.config_map {
            note(false, Some(&map.name), map.optional);
        }
        for source in volume.projected.iter().flat_map(|projected| projected.sources.iter().flatten()) {
            if let Some(secret) = &source.secret {
                note(true, Some(&secret.name), secret.optional);
            }
            if let Some(map) = &source.config_map {
                note(false, Some(&map.name), map.optional);
            }
        }
    }
    (secrets, maps)
}

fn variables(container: &Container, note: &mut impl FnMut(bool, Option<&String>, Option<bool>)) {
    for source in container.env.iter().flatten().filter_map(|variable| variable.value_from.as_ref()) {
        if let Some(secret) = &source.secret_key_ref {
            note(true, Some(&secret.name), secret.optional);
        }
        if let Some(map) = &source.config_map_key_ref {
            note(false, Some(&map.name), map.optional);
        }
    }
    for source in container.env_from.iter().flatten() {
        if let Some(secret) = &source.secret_ref {
            note(true, Some(&secret.name), secret.optional);
        }
        if let Some(map) = &source.config_map_ref {
            note(false, Some(&map.name), map.optional);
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
            "containers": [{"name": "zookeeper", "env": [
                {"name": "A", "valueFrom": {"secretKeyRef": key("s-env")}},
                {"name": "B", "valueFrom": {"configMapKeyRef": key("m-env")}},
                {"name": "C", "valueFrom": {"secretKeyRef": {"name": "s-optional", "key": "k", "optional": true}}},
            ], "envFrom": [{"secretRef": {"name": "s-all"}}, {"configMapRef": {"name": "m-optional", "optional": true}}]}],
            "initContainers": [{"name": "init", "envFrom": [{"configMapRef": {"name": "m-init"}}]}],
            "volumes": [
                {"name": "a", "secret": {"secretName": "s-volume"}},
                {"name": "b", "configMap": {"name": "m-volume"}},
                {"name": "c", "projected": {"sources": [{"secret": {"name": "s-projected"}}, {"configMap": {"name": "m-projected"}}]}},
                {"name": "d", "emptyDir": {}},
            ],
        }))
        .unwrap();
        let (secrets, maps) = named(&pod);
        assert_eq!(secrets.into_iter().collect::<Vec<_>>(), ["s-all", "s-env", "s-projected", "s-volume"]);
        assert_eq!(maps.into_iter().collect::<Vec<_>>(), ["m-env", "m-init", "m-projected", "m-volume"]);
    }
}
