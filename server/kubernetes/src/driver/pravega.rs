//! Driver for pravega's `ZookeeperCluster` (operator v0.2.15) and HarmonyCloud's fork.
//!
//! The status lags by up to 30 s and can list stopped pods as ready. It is therefore used only for
//! facts with no other source: versions, the operator's metadata znode, and the operator's errors.

pub(super) mod pod_template;
pub(crate) mod restart;
mod unapplied;
pub(crate) mod upgrade_status;

use kube::api::ApiResource;
use menagerie_model::{
    ensemble::{
        driver::{DriverKind, Layer, OwnerSize},
        operator_problem::{OperatorProblem, UnappliedChange},
    },
    kubernetes::image::split,
};
use serde_json::{Value, json};

use super::{
    Driver, EnsembleObjects, OwnerObject,
    evidence::{conditions, layer},
    facts::{
        condition, count_at, desired_replicas, first_finalizer, has_pods, is_condition_true,
        is_true, reason, str_at, title,
    },
};
use crate::custom::{self, Custom, REDACTED_DEFAULT};

/// Below three members, an operator-managed ensemble doesn't recover by itself (pravega#575:
/// scaling from 3 to 2 breaks it).
pub(super) const MIN_MEMBERS: u16 = 3;
pub(super) const MAX_MEMBERS: u16 = 7;

/// The finalizer that makes the operator delete the volumes before the resource is removed.
const PVC_FINALIZER: &str = "cleanUpZookeeperPVC";

pub(super) struct Pravega;

impl Driver for Pravega {
    fn resource(&self) -> ApiResource {
        ApiResource::erase::<Custom<custom::Pravega>>(&())
    }

    fn layer(&self, owner: &OwnerObject) -> Layer {
        let spec = &owner.body.spec;
        let status = &owner.body.status;
        let conditions = conditions(status);
        // Only the fork has a phase. Upstream, the ready count is more informative than the
        // conditions, though it may be 30 s old.
        let summary = str_at(status, &["phase"]).map(str::to_owned).or_else(|| {
            let ready = count_at(status, &["readyReplicas"])?;
            let total = count_at(status, &["replicas"])?;
            Some(format!("{ready} of {total} ready"))
        });
        Layer {
            summary,
            replicas: count_at(spec, &["replicas"]),
            conditions,
            ..layer(owner.kind, &owner.api_version, &owner.metadata)
        }
    }

    fn size(&self, owner: &OwnerObject) -> OwnerSize {
        OwnerSize {
            driver: DriverKind::Pravega,
            object: title(owner),
            name: owner.metadata.name.clone().unwrap_or_default(),
            path: vec!["spec".into(), "replicas".into()],
            declared: count_at(&owner.body.spec, &["replicas"]),
            min: MIN_MEMBERS,
            max: MAX_MEMBERS,
        }
    }

    fn is_reconciled(&self, owner: &OwnerObject) -> bool {
        let status = &owner.body.status;
        let layer = self.layer(owner);
        let ready = ["replicas", "readyReplicas"]
            .iter()
            .all(|key| count_at(status, &[key]) == layer.replicas);
        layer.replicas.is_some()
            && ready
            && is_condition_true(&layer, "PodsReady")
            && !is_condition_true(&layer, "Upgrading")
    }

    fn deletes_volumes(&self, owner: &OwnerObject) -> bool {
        str_at(&owner.body.spec, &["persistence", "reclaimPolicy"]) == Some("Delete")
    }

    /// The operator adds its finalizer for `reclaimPolicy: Delete` and for ephemeral storage, and
    /// ignores it once volumes are retained.
    fn stale_finalizer(&self, owner: &OwnerObject) -> Option<String> {
        let mut finalizers = owner.metadata.finalizers.iter().flatten();
        let pvc_finalizer = finalizers.find(|finalizer| *finalizer == PVC_FINALIZER)?;
        (!is_ephemeral(&owner.body.spec) && !self.deletes_volumes(owner))
            .then(|| pvc_finalizer.clone())
    }

    /// `currentVersion` keeps the old tag until the upgrade has finished.
    fn previous_image(&self, owner: &OwnerObject) -> Option<String> {
        let repository = str_at(&owner.body.spec, &["image", "repository"])?;
        let tag = str_at(&owner.body.status, &["currentVersion"])?;
        str_at(&owner.body.status, &["targetVersion"]).filter(|target| *target != tag)?;
        Some(format!("{repository}:{tag}"))
    }

    fn problems(&self, owner: &OwnerObject, objects: &EnsembleObjects) -> Vec<OperatorProblem> {
        let spec = &owner.body.spec;
        let status = &owner.body.status;
        let layer = self.layer(owner);
        let object = title(owner);
        let mut problems = upgrade_problems(owner, &layer);
        if layer.deleting_since.is_some()
            && has_pods(objects)
            && let Some(finalizer) = first_finalizer(owner)
        {
            problems.push(OperatorProblem::DeletionHangs {
                object: object.clone(),
                finalizer: finalizer.clone(),
            });
        }
        // A reported problem or a missing metadata znode explains an unapplied spec. Without
        // either, the operator isn't running.
        let is_explained = !problems.is_empty() || !is_true(status, &["metaRootCreated"]);
        match (layer.replicas, desired_replicas(objects)) {
            (Some(_), None) => {
                problems.push(OperatorProblem::NoStatefulSet { object: object.clone() })
            }
            (Some(declared), Some(replicas)) if declared != replicas && is_explained => {
                problems.push(OperatorProblem::SizeNotApplied {
                    object: object.clone(),
                    declared,
                    replicas,
                });
            }
            (Some(declared), Some(desired)) if declared != desired && is_ephemeral(spec) => {
                problems.push(OperatorProblem::RecordLost {
                    object: object.clone(),
                    declared,
                    replicas: desired,
                });
            }
            (Some(declared), Some(desired)) if declared != desired => {
                let change = UnappliedChange::Members { declared, replicas: desired };
                problems.push(OperatorProblem::NotReconciled { object: object.clone(), change });
            }
            _ if is_explained => {}
            _ => problems.extend(unapplied::template(owner, objects)),
        }
        let all_ready =
            layer.replicas.is_some() && count_at(status, &["readyReplicas"]) == layer.replicas;
        if !is_true(status, &["metaRootCreated"]) {
            // If all members are ready but the status has neither the metadata znode nor a version,
            // an earlier ensemble's znode is blocking the operator.
            let is_stuck = all_ready
                && !is_condition_true(&layer, "PodsReady")
                && str_at(status, &["currentVersion"]).is_none();
            problems.push(if is_stuck {
                OperatorProblem::RecordConflict { object: object.clone() }
            } else {
                OperatorProblem::RecordMissing { object: object.clone() }
            });
        }
        if is_ephemeral(spec) {
            problems.push(OperatorProblem::EphemeralData { object: object.clone() });
        }
        problems.extend(unapplied::volume_size(owner, objects));
        problems.extend(unapplied::budget(owner, objects));
        problems.extend(unapplied::overridden_settings(owner));
        let annotations = owner.metadata.annotations.as_ref();
        if annotations
            .is_some_and(|annotations| annotations.contains_key("middleware.maintenance.lock"))
        {
            problems.push(OperatorProblem::RestartIgnored { object: object.clone() });
        }
        if str_at(spec, &["sasl", "password"]) == Some(REDACTED_DEFAULT) {
            problems.push(OperatorProblem::DefaultPassword { object, grants_access: None });
        }
        problems
    }

    fn image_patch(&self, _: &Value, image: &str) -> Option<Value> {
        let (repository, tag) = split(image);
        Some(json!({"image": {"repository": repository, "tag": tag}}))
    }
}

/// Reads the `Error` and `Upgrading` conditions. After ten minutes without progress, the operator
/// reports `UpgradeFailed` and stops reconciling, while `Upgrading` stays true.
fn upgrade_problems(owner: &OwnerObject, layer: &Layer) -> Vec<OperatorProblem> {
    let object = title(owner);
    if let Some(error) = condition(layer, "Error").filter(|error| error.status == "True") {
        let failed = error.reason.as_deref() == Some("UpgradeFailed");
        let reason = reason(error);
        return vec![if failed {
            OperatorProblem::UpgradeFailed { object, reason }
        } else {
            OperatorProblem::Failing { object, reason }
        }];
    }
    let to = str_at(&owner.body.status, &["targetVersion"]).map(str::to_owned);
    if is_condition_true(layer, "Upgrading") {
        vec![OperatorProblem::Upgrading { object, to }]
    } else {
        Vec::new()
    }
}

/// Returns whether the data lives in the pods. The operator ignores case, and its own CRD spells
/// the value `Ephemeral`.
fn is_ephemeral(spec: &Value) -> bool {
    str_at(spec, &["storageType"]).is_some_and(|kind| kind.eq_ignore_ascii_case("ephemeral"))
}
