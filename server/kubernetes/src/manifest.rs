//! Fetches a full object on demand, since cached objects are pruned. Sensitive values never leave
//! this crate.
//!
//! # Invariants
//!
//! - A manifest has no managed fields.

use k8s_openapi::api::{apps::v1::StatefulSet, core::v1::Pod};
use kube::{
    Api, Resource, ResourceExt,
    api::{ApiResource, DynamicObject, GroupVersionKind},
};
use menagerie_model::{
    Uid,
    kubernetes::object::{ObjectRef, Presence},
};
use serde_json::Value;

use super::{
    Cluster,
    custom::{Custom, Middleware, Pravega, Stackable, redact_secrets},
    mark,
    metrics::MONITORING,
    write::{WriteError, with_timeout},
};

/// The annotation in which `kubectl apply` stores a copy of the entire object.
const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// An object just fetched from the API server.
#[derive(Clone, Debug)]
pub struct LiveObject {
    pub resource_version: String,
    /// The object without passwords, environment variable values or managed fields.
    pub value: Value,
}

impl Cluster {
    /// Looks up the objects for Prometheus that OpenSaola's package creates for the `Middleware`
    /// with this name and UID.
    pub async fn monitoring_objects(
        &self,
        namespace: &str,
        name: &str,
        uid: &Uid,
    ) -> Vec<(ObjectRef, Presence)> {
        let mut objects = Vec::new();
        for resource in monitoring_kinds() {
            let api: Api<DynamicObject> =
                Api::namespaced_with(self.client.clone(), namespace, &resource);
            let presence =
                match with_timeout(format!("{} {name}", resource.kind), api.get_metadata(name))
                    .await
                {
                    Ok(live)
                        if live
                            .owner_references()
                            .iter()
                            .any(|owner| owner.uid == uid.as_str()) =>
                    {
                        Presence::Present
                    }
                    Ok(_) | Err(WriteError::NotFound { .. }) => Presence::Missing,
                    Err(WriteError::Refused { .. }) => Presence::Forbidden,
                    Err(_) => Presence::Unknown,
                };
            objects.push((
                ObjectRef {
                    api_version: resource.api_version,
                    kind: resource.kind,
                    name: name.into(),
                },
                presence,
            ));
        }
        objects
    }

    /// Fetches an object. Returns `None` if it doesn't exist or its kind is unsupported.
    pub async fn manifest(
        &self,
        namespace: &str,
        object: &ObjectRef,
    ) -> Result<Option<LiveObject>, WriteError> {
        let Some(resource) = resource(object) else { return Ok(None) };
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), namespace, &resource);
        let live =
            with_timeout(format!("{} {}", object.kind, object.name), api.get_opt(&object.name))
                .await?;
        Ok(live.map(|live| LiveObject {
            resource_version: live.metadata.resource_version.clone().unwrap_or_default(),
            value: redact(serde_json::to_value(live).unwrap_or_default()),
        }))
    }
}

/// Returns the API group and plural, which name a permission.
pub fn group_and_plural(object: &ObjectRef) -> Option<(String, String)> {
    resource(object).map(|resource| (resource.group, resource.plural))
}

pub(crate) fn resource(object: &ObjectRef) -> Option<ApiResource> {
    let known = [
        kind::<Custom<Middleware>>(),
        kind::<Custom<Pravega>>(),
        kind::<Custom<Stackable>>(),
        kind::<StatefulSet>(),
        kind::<Pod>(),
    ];
    known
        .into_iter()
        .chain(monitoring_kinds())
        .find(|known| known.kind == object.kind && known.api_version == object.api_version)
}

fn monitoring_kinds() -> [ApiResource; 2] {
    ["ServiceMonitor", "PrometheusRule"]
        .map(|kind| ApiResource::from_gvk(&GroupVersionKind::gvk(MONITORING, "v1", kind)))
}

fn kind<K: Resource<DynamicType = ()>>() -> ApiResource {
    ApiResource::erase::<K>(&())
}

fn redact(mut value: Value) -> Value {
    redact_secrets(&mut value);
    if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
        metadata.remove("managedFields");
        if let Some(annotations) = metadata.get_mut("annotations").and_then(Value::as_object_mut) {
            annotations.remove(LAST_APPLIED);
            annotations.remove(mark::ORIGINAL_SPEC);
            annotations.remove(mark::CONVERTED_TEMPLATE);
        }
    }
    value
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn redact_removes_secrets_and_managed_fields() {
        let pod = json!({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {
                "name": "zk-0",
                "managedFields": [{}],
                "annotations": {LAST_APPLIED: "{\"env\": \"secret\"}", "team": "commerce"},
            },
            "spec": {
                "containers": [{
                    "name": "zookeeper",
                    "env": [{"name": "JVMFLAGS", "value": "-Dpassword=secret"}],
                }],
            },
        });
        let text = redact(pod).to_string();
        assert!(!text.contains("secret"), "{text}");
        assert!(
            !text.contains("managedFields")
                && text.contains("commerce")
                && text.contains("JVMFLAGS"),
            "{text}"
        );
    }

    #[test]
    fn kind_lookup_includes_api_group() {
        let object = |api_version: &str, kind: &str| ObjectRef {
            api_version: api_version.into(),
            kind: kind.into(),
            name: "zk".into(),
        };
        assert_eq!(
            group_and_plural(&object("zookeeper.stackable.tech/v1alpha1", "ZookeeperCluster"))
                .unwrap()
                .0,
            "zookeeper.stackable.tech"
        );
        assert_eq!(group_and_plural(&object("v1", "Pod")).unwrap(), (String::new(), "pods".into()));
        assert_eq!(group_and_plural(&object("v1", "Secret")), None);
    }
}
