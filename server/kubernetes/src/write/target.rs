//! The object that declares an ensemble's image and whether it runs, and conditional patches of it.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::{Api, api::Patch};
use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::ensemble::driver::{DriverKind, OwnerSize, ScalingMethod};
use serde_json::{Value, json};

use super::{WriteError, patch_params, with_timeout};
use crate::Cluster;

/// The object that users declare an ensemble with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PatchTarget {
    /// Menagerie's StatefulSet with this name.
    StatefulSet(String),
    /// An operator's topmost custom resource.
    Owner(OwnerSize),
}

impl PatchTarget {
    /// Returns `None` if another tool owns the StatefulSet.
    pub fn from_ensemble(observed: &ObservedEnsemble) -> Option<Self> {
        match (observed.driver, observed.scaling, &observed.size) {
            (_, _, Some(owner)) => Some(PatchTarget::Owner(owner.clone())),
            (DriverKind::StatefulSet, ScalingMethod::Menagerie, None) => {
                observed.stateful_set.clone().map(PatchTarget::StatefulSet)
            }
            _ => None,
        }
    }

    /// Formats the kind and name for display.
    pub fn title(&self) -> String {
        match self {
            PatchTarget::StatefulSet(name) => format!("StatefulSet {name}"),
            PatchTarget::Owner(owner) => owner.object.clone(),
        }
    }

    /// Returns the error for a change that the resource has no field for. No plan gets this far.
    pub(super) fn unsupported(&self) -> WriteError {
        WriteError::Refused {
            object: self.title(),
            message: "the resource has no field for this change".into(),
        }
    }
}

impl Cluster {
    /// Applies a patch if the resource version still matches.
    pub(super) async fn patch_target(
        &self,
        namespace: &str,
        target: &PatchTarget,
        mut patch: Value,
        resource_version: &str,
        dry_run: bool,
    ) -> Result<(), WriteError> {
        patch["metadata"]["resourceVersion"] = json!(resource_version);
        let params = patch_params(dry_run);
        match target {
            PatchTarget::StatefulSet(name) => {
                let sets: Api<StatefulSet> = Api::namespaced(self.client.clone(), namespace);
                // A strategic merge patch matches containers by name. A plain merge patch would
                // replace the entire list.
                with_timeout(
                    target.title(),
                    sets.patch_metadata(name, &params, &Patch::Strategic(patch)),
                )
                .await
                .map(drop)
            }
            PatchTarget::Owner(owner) => {
                let api = self.owners_api(namespace, owner.driver);
                with_timeout(
                    target.title(),
                    api.patch_metadata(&owner.name, &params, &Patch::Merge(patch)),
                )
                .await
                .map(drop)
            }
        }
    }
}

/// Returns whether a merge patch would leave the value unchanged.
pub(super) fn contains(value: &Value, patch: &Value) -> bool {
    patch.as_object().map_or_else(
        || value == patch,
        |fields| fields.iter().all(|(key, field)| contains(&value[key], field)),
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::driver::driver;

    #[test]
    fn middleware_patch_also_updates_an_overriding_tag() {
        let image = "registry:443/middleware/zookeeper:3.7.1-2";
        let image_patch =
            |spec: &Value| driver(DriverKind::OpenSaola).image_patch(spec, image).unwrap();
        let mut spec =
            json!({"necessary": {"version": "3.7.1", "repository": "registry:443/middleware"}});
        assert_eq!(image_patch(&spec), spec);
        spec["parameters"] = json!({"image": {"tag": "3.7.1-hotfix"}});
        let patch = image_patch(&spec);
        assert_eq!(patch["parameters"], json!({"image": {"tag": "3.7.1-2"}}));
        assert!(!contains(&spec, &patch));
    }

    #[test]
    fn pravega_patch_sets_repository_and_tag() {
        let image_patch =
            |image| driver(DriverKind::Pravega).image_patch(&Value::Null, image).unwrap();
        let spec = image_patch("registry:5000/zookeeper:3.9.4");
        assert_eq!(
            spec,
            json!({"image": {"repository": "registry:5000/zookeeper", "tag": "3.9.4"}})
        );
        assert!(contains(&spec, &spec));
        assert!(!contains(&spec, &image_patch("registry:5000/zookeeper:3.8.4")));
    }

    #[test]
    fn stackable_patch_sets_only_stopped_flag() {
        assert_eq!(
            driver(DriverKind::Stackable).stop_patch(false),
            Some(json!({"clusterOperation": {"stopped": false}}))
        );
    }
}
