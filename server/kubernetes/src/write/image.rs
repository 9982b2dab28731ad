//! Sets the members' image in a Menagerie-managed StatefulSet or a pravega resource, with the resource version as a precondition. Unrelated
//! fields are left unchanged.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    ensemble::driver::{DriverKind, Layout},
    kubernetes::image::split,
};
use serde_json::{Value, json};

use super::{WriteError, within};
use crate::{Cluster, mark};

/// The name of the ZooKeeper container in Menagerie's bundle.
const CONTAINER: &str = "zookeeper";
/// The update strategy that leaves pod replacement to Menagerie, since Kubernetes can't restart followers first and the leader last. A
/// `partition` wouldn't work: a deleted pod below it comes back with the old template.
const ON_DELETE: &str = "OnDelete";

/// The object that declares an ensemble's image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImagePlace {
    /// The StatefulSet with this name.
    StatefulSet(String),
    /// The pravega `ZookeeperCluster` with this name.
    Pravega(String),
}

/// The state of an image change, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeenImage {
    pub uid: String,
    pub resource_version: String,
    /// Whether the object already has the change.
    pub is_written: bool,
}

impl ImagePlace {
    /// Returns `None` if Menagerie can't change this ensemble's image.
    pub fn of(observed: &ObservedEnsemble) -> Option<Self> {
        match (observed.driver, observed.layout, &observed.size) {
            (DriverKind::Pravega, _, Some(size)) => Some(ImagePlace::Pravega(size.name.clone())),
            (DriverKind::StatefulSet, Layout::Menagerie, _) => observed.stateful_set.clone().map(ImagePlace::StatefulSet),
            _ => None,
        }
    }

    /// Formats the kind and name for display.
    pub fn object(&self) -> String {
        match self {
            ImagePlace::StatefulSet(name) => format!("StatefulSet {name}"),
            ImagePlace::Pravega(name) => format!("ZookeeperCluster {name}"),
        }
    }
}

impl Cluster {
    /// Checks whether the object already declares `image`. Returns `None` if it doesn't exist.
    pub async fn image_at(&self, namespace: &str, place: &ImagePlace, image: &str) -> Result<Option<SeenImage>, WriteError> {
        let seen = |meta: kube::core::ObjectMeta, is_written| SeenImage {
            uid: meta.uid.unwrap_or_default(),
            resource_version: meta.resource_version.unwrap_or_default(),
            is_written,
        };
        match place {
            ImagePlace::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                let found = within(place.object(), sets.get_opt(name)).await?;
                Ok(found.map(|set| {
                    let is_written = runs(&set, image);
                    seen(set.metadata, is_written)
                }))
            }
            ImagePlace::Pravega(name) => {
                let found = within(place.object(), self.owners_api(namespace, DriverKind::Pravega).get_opt(name)).await?;
                Ok(found.map(|object| {
                    let is_written = tells(&object.data, image);
                    seen(object.metadata, is_written)
                }))
            }
        }
    }

    /// Sets the image if the resource version still matches.
    pub async fn set_image(
        &self,
        namespace: &str,
        place: &ImagePlace,
        (image, version): (&str, &str),
        seen: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        match place {
            ImagePlace::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                let patch = of_stateful_set(image, version, seen);
                // A strategic merge patch matches the container by name. A plain merge patch would replace the entire list.
                within(place.object(), sets.patch_metadata(name, &params, &Patch::Strategic(&patch))).await.map(|_| ())
            }
            ImagePlace::Pravega(name) => {
                let patch = of_pravega(image, seen);
                let api = self.owners_api(namespace, DriverKind::Pravega);
                within(place.object(), api.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
            }
        }
    }
}

fn of_stateful_set(image: &str, version: &str, seen: &str) -> Value {
    json!({
        "metadata": {"resourceVersion": seen, "labels": {"app.kubernetes.io/version": version}},
        "spec": {
            // The API server rejects `OnDelete` while `rollingUpdate` is set.
            "updateStrategy": {"type": ON_DELETE, "rollingUpdate": null},
            "template": {"spec": {"containers": [{"name": CONTAINER, "image": image}]}},
        },
    })
}

fn of_pravega(image: &str, seen: &str) -> Value {
    let (repository, tag) = split(image);
    json!({"metadata": {"resourceVersion": seen}, "spec": {"image": {"repository": repository, "tag": tag}}})
}

fn runs(set: &StatefulSet, image: &str) -> bool {
    let Some(spec) = &set.spec else { return false };
    let strategy = spec.update_strategy.as_ref().and_then(|strategy| strategy.type_.as_deref());
    let containers = spec.template.spec.iter().flat_map(|pod| &pod.containers);
    let named = containers.filter(|container| container.name == CONTAINER).any(|container| container.image.as_deref() == Some(image));
    named && strategy == Some(ON_DELETE)
}

fn tells(object: &Value, image: &str) -> bool {
    let told = &object["spec"]["image"];
    let (repository, tag) = split(image);
    told["repository"] == repository && told["tag"] == tag
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stateful_set_patch_sets_image_and_on_delete() {
        let patch = of_stateful_set("zookeeper:3.9.4", "3.9.4", "7");
        assert_eq!(patch["spec"]["updateStrategy"], json!({"type": "OnDelete", "rollingUpdate": null}));
        assert_eq!(patch["spec"]["template"]["spec"]["containers"], json!([{"name": "zookeeper", "image": "zookeeper:3.9.4"}]));
        assert_eq!(patch["metadata"], json!({"resourceVersion": "7", "labels": {"app.kubernetes.io/version": "3.9.4"}}));
    }

    #[test]
    fn written_check_requires_image_and_strategy() {
        let set = |image: &str, strategy: &str| -> StatefulSet {
            let containers = json!([{"name": "agent", "image": "agent:1"}, {"name": "zookeeper", "image": image}]);
            serde_json::from_value(json!({"spec": {
                "selector": {}, "serviceName": "x", "updateStrategy": {"type": strategy}, "template": {"spec": {"containers": containers}},
            }}))
            .unwrap()
        };
        assert!(runs(&set("zookeeper:3.9.4", "OnDelete"), "zookeeper:3.9.4"));
        assert!(!runs(&set("zookeeper:3.9.4", "RollingUpdate"), "zookeeper:3.9.4"));
        assert!(!runs(&set("zookeeper:3.8.4", "OnDelete"), "zookeeper:3.9.4"));
    }

    #[test]
    fn pravega_patch_sets_repository_and_tag() {
        let patch = of_pravega("registry:5000/zookeeper:3.9.4", "7");
        assert_eq!(patch["spec"], json!({"image": {"repository": "registry:5000/zookeeper", "tag": "3.9.4"}}));
        assert!(tells(&patch, "registry:5000/zookeeper:3.9.4") && !tells(&patch, "registry:5000/zookeeper:3.8.4"));
    }
}
