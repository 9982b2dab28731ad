//! Sets the members' image in a Menagerie-managed StatefulSet, a pravega resource or a `Middleware`, with the resource version as a
//! precondition. Unrelated fields are left unchanged.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{
    Api,
    api::{Patch, PatchParams},
};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    actions::create::platform::image_parameters,
    ensemble::driver::{DriverKind, ScalingMethod},
    kubernetes::image::{may_stand_for, split},
};
use serde_json::{Value, json};

use super::{WriteError, patch_params, with_timeout};
use crate::{Cluster, mark};

/// The name of the ZooKeeper container in Menagerie's bundle.
const CONTAINER: &str = "zookeeper";
/// The update strategy that leaves pod replacement to Menagerie, since Kubernetes can't restart followers first and the leader last. A
/// `partition` wouldn't work: a deleted pod below it comes back with the old template.
const ON_DELETE: &str = "OnDelete";

/// The object that declares an ensemble's image.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImageTarget {
    /// The StatefulSet with this name.
    StatefulSet(String),
    /// The pravega `ZookeeperCluster` with this name.
    Pravega(String),
    /// The OpenSaola `Middleware` with this name.
    Middleware(String),
}

/// The state of an image change, just fetched from the API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LiveImage {
    pub uid: String,
    pub resource_version: String,
    /// Whether the object already has the change, as admission would have stored it.
    pub is_written: bool,
    /// The image in the StatefulSet's template. `None` for an operator's resource.
    pub template_image: Option<String>,
}

impl ImageTarget {
    /// Returns `None` if Menagerie can't change this ensemble's image.
    pub fn from_ensemble(observed: &ObservedEnsemble) -> Option<Self> {
        match (observed.driver, observed.scaling, &observed.size) {
            (DriverKind::Pravega, _, Some(size)) => Some(ImageTarget::Pravega(size.name.clone())),
            (DriverKind::OpenSaola, _, Some(size)) => Some(ImageTarget::Middleware(size.name.clone())),
            (DriverKind::StatefulSet, ScalingMethod::Menagerie, _) => observed.stateful_set.clone().map(ImageTarget::StatefulSet),
            _ => None,
        }
    }

    /// Formats the kind and name for display.
    pub fn title(&self) -> String {
        match self {
            ImageTarget::StatefulSet(name) => format!("StatefulSet {name}"),
            ImageTarget::Pravega(name) => format!("ZookeeperCluster {name}"),
            ImageTarget::Middleware(name) => format!("Middleware {name}"),
        }
    }
}

impl Cluster {
    /// Checks whether the object already declares `image`. Returns `None` if it doesn't exist.
    pub async fn fetch_image(&self, namespace: &str, target: &ImageTarget, image: &str) -> Result<Option<LiveImage>, WriteError> {
        let to_live = |meta: kube::core::ObjectMeta, is_written| LiveImage {
            uid: self.ensemble_uid(&meta.uid.unwrap_or_default()),
            resource_version: meta.resource_version.unwrap_or_default(),
            is_written,
            template_image: None,
        };
        match target {
            ImageTarget::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                let Some(set) = with_timeout(target.title(), sets.get_opt(name)).await? else { return Ok(None) };
                let current = template_image(&set).map(str::to_owned);
                let mut is_written = stateful_set_has_image(&set, image);
                if !is_written && current.as_deref().is_some_and(|current| may_stand_for(current, image)) {
                    // Only the API server knows whether it would make the current image of this one.
                    let patch = Patch::Strategic(image_patch(image));
                    let admitted = with_timeout(target.title(), sets.patch(name, &patch_params(true), &patch)).await?;
                    is_written = template_image(&admitted).is_some_and(|admitted| stateful_set_has_image(&set, admitted));
                }
                Ok(Some(LiveImage { template_image: current, ..to_live(set.metadata, is_written) }))
            }
            ImageTarget::Middleware(name) => {
                let live = with_timeout(target.title(), self.owners_api(namespace, DriverKind::OpenSaola).get_opt(name)).await?;
                Ok(live.map(|object| {
                    let spec = &object.data["spec"];
                    let is_written = contains(spec, &middleware_patch(spec, image));
                    to_live(object.metadata, is_written)
                }))
            }
            ImageTarget::Pravega(name) => {
                let live = with_timeout(target.title(), self.owners_api(namespace, DriverKind::Pravega).get_opt(name)).await?;
                Ok(live.map(|object| {
                    let is_written = pravega_has_image(&object.data, image);
                    to_live(object.metadata, is_written)
                }))
            }
        }
    }

    /// Sets the image if the resource version still matches.
    pub async fn set_image(
        &self,
        namespace: &str,
        target: &ImageTarget,
        (image, version): (&str, &str),
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        let params = PatchParams { dry_run, field_manager: Some(mark::MANAGER.into()), ..PatchParams::default() };
        match target {
            ImageTarget::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                let patch = stateful_set_patch(image, version, resource_version);
                // A strategic merge patch matches the container by name. A plain merge patch would replace the entire list.
                with_timeout(target.title(), sets.patch_metadata(name, &params, &Patch::Strategic(&patch))).await.map(|_| ())
            }
            ImageTarget::Middleware(name) => {
                let api = self.owners_api(namespace, DriverKind::OpenSaola);
                let live = with_timeout(target.title(), api.get(name)).await?;
                let patch = json!({"metadata": {"resourceVersion": resource_version}, "spec": middleware_patch(&live.data["spec"], image)});
                with_timeout(target.title(), api.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
            }
            ImageTarget::Pravega(name) => {
                let patch = pravega_patch(image, resource_version);
                let api = self.owners_api(namespace, DriverKind::Pravega);
                with_timeout(target.title(), api.patch_metadata(name, &params, &Patch::Merge(&patch))).await.map(|_| ())
            }
        }
    }
}

fn stateful_set_patch(image: &str, version: &str, resource_version: &str) -> Value {
    let mut patch = image_patch(image);
    patch["metadata"] = json!({"resourceVersion": resource_version, "labels": {"app.kubernetes.io/version": version}});
    patch
}

/// Builds the strategic merge patch that gives a StatefulSet an image.
pub(crate) fn image_patch(image: &str) -> Value {
    json!({"spec": {
        // The API server rejects `OnDelete` while `rollingUpdate` is set.
        "updateStrategy": {"type": ON_DELETE, "rollingUpdate": null},
        "template": {"spec": {"containers": [{"name": CONTAINER, "image": image}]}},
    }})
}

fn pravega_patch(image: &str, resource_version: &str) -> Value {
    let (repository, tag) = split(image);
    json!({"metadata": {"resourceVersion": resource_version}, "spec": {"image": {"repository": repository, "tag": tag}}})
}

/// Builds the patch for a `Middleware`'s spec. A value under `parameters` overrides the package's template, so it must follow too.
fn middleware_patch(spec: &Value, image: &str) -> Value {
    let (repository, tag) = split(image);
    let (project, version) = image_parameters(image);
    let overrides = &spec["parameters"];
    let mut patch = json!({"necessary": {"version": version}});
    match project {
        Some(project) if overrides["image"]["repository"].is_null() => patch["necessary"]["repository"] = json!(project),
        _ => patch["parameters"]["image"]["repository"] = json!(repository),
    }
    if !overrides["image"]["tag"].is_null() {
        patch["parameters"]["image"]["tag"] = json!(tag);
    }
    if !overrides["version"].is_null() {
        patch["parameters"]["version"] = json!(version);
    }
    patch
}

/// Returns whether a merge patch would leave the value unchanged.
fn contains(value: &Value, patch: &Value) -> bool {
    patch.as_object().map_or_else(|| value == patch, |fields| fields.iter().all(|(key, field)| contains(&value[key], field)))
}

fn template_image(set: &StatefulSet) -> Option<&str> {
    set.spec.as_ref()?.template.spec.as_ref()?.containers.iter().find(|container| container.name == CONTAINER)?.image.as_deref()
}

fn stateful_set_has_image(set: &StatefulSet, image: &str) -> bool {
    let strategy = set.spec.as_ref().and_then(|spec| spec.update_strategy.as_ref()?.type_.as_deref());
    template_image(set) == Some(image) && strategy == Some(ON_DELETE)
}

fn pravega_has_image(object: &Value, image: &str) -> bool {
    let declared = &object["spec"]["image"];
    let (repository, tag) = split(image);
    declared["repository"] == repository && declared["tag"] == tag
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stateful_set_patch_sets_image_and_on_delete() {
        let patch = stateful_set_patch("zookeeper:3.9.4", "3.9.4", "7");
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
        assert!(stateful_set_has_image(&set("zookeeper:3.9.4", "OnDelete"), "zookeeper:3.9.4"));
        assert!(!stateful_set_has_image(&set("zookeeper:3.9.4", "RollingUpdate"), "zookeeper:3.9.4"));
        assert!(!stateful_set_has_image(&set("zookeeper:3.8.4", "OnDelete"), "zookeeper:3.9.4"));
    }

    #[test]
    fn middleware_patch_also_updates_an_overriding_tag() {
        let image = "registry:443/middleware/zookeeper:3.7.1-2";
        let mut spec = json!({"necessary": {"version": "3.7.1", "repository": "registry:443/middleware"}});
        assert_eq!(middleware_patch(&spec, image), spec);
        spec["parameters"] = json!({"image": {"tag": "3.7.1-hotfix"}});
        let patch = middleware_patch(&spec, image);
        assert_eq!((&patch["parameters"], contains(&spec, &patch)), (&json!({"image": {"tag": "3.7.1-2"}}), false));
    }

    #[test]
    fn pravega_patch_sets_repository_and_tag() {
        let patch = pravega_patch("registry:5000/zookeeper:3.9.4", "7");
        assert_eq!(patch["spec"], json!({"image": {"repository": "registry:5000/zookeeper", "tag": "3.9.4"}}));
        assert!(pravega_has_image(&patch, "registry:5000/zookeeper:3.9.4") && !pravega_has_image(&patch, "registry:5000/zookeeper:3.8.4"));
    }
}
