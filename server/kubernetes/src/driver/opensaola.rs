//! Driver for OpenSaola's `Middleware` (v1.2.0).
//!
//! `state` reports how the last change was processed, not ZooKeeper's health: it stays `Available`
//! while all pods are down, and `phase` keeps its last value forever. The conditions and
//! `observedGeneration` are the useful fields.

mod pod_template;
pub(crate) mod restart;

use kube::api::ApiResource;
use menagerie_model::{
    actions::create::platform::image_parameters,
    ensemble::{
        driver::{DriverKind, Layer, OwnerSize},
        operator_problem::OperatorProblem,
    },
    kubernetes::image::split,
};
use serde_json::{Value, json};

use super::{
    Driver, EnsembleObjects, OwnerObject, drift,
    evidence::{conditions, layer},
    facts::{
        condition, count_at, first_finalizer, has_pods, is_true, reason, str_at, title, value_at,
    },
};
use crate::custom::{self, Custom};

/// The largest odd size that the package's form allows.
const MAX_MEMBERS: u16 = 9;

/// The path of the member count, unless `parameters.replicas` overrides it.
const SIZE_PATH: [&str; 5] = ["spec", "necessary", "resource", "zookeeper", "replicas"];
const SIZE_OVERRIDE_PATH: [&str; 3] = ["spec", "parameters", "replicas"];

pub(super) struct OpenSaola;

impl Driver for OpenSaola {
    fn resource(&self) -> ApiResource {
        ApiResource::erase::<Custom<custom::Middleware>>(&())
    }

    fn layer(&self, owner: &OwnerObject) -> Layer {
        let status = &owner.body.status;
        let observed = value_at(status, &["observedGeneration"]).and_then(Value::as_i64);
        Layer {
            summary: str_at(status, &["state"]).map(str::to_owned),
            replicas: count_at(&owner.body.spec, &size_path(owner)[1..]),
            behind: owner
                .metadata
                .generation
                .is_some_and(|generation| observed.is_none_or(|observed| observed < generation)),
            conditions: conditions(status),
            ..layer(owner.kind, &owner.api_version, &owner.metadata)
        }
    }

    fn size(&self, owner: &OwnerObject) -> OwnerSize {
        let path = size_path(owner);
        OwnerSize {
            driver: DriverKind::OpenSaola,
            object: title(owner),
            name: owner.metadata.name.clone().unwrap_or_default(),
            declared: count_at(&owner.body.spec, &path[1..]),
            path: path.iter().map(|key| (*key).to_owned()).collect(),
            min: super::pravega::MIN_MEMBERS,
            max: MAX_MEMBERS,
        }
    }

    fn is_reconciled(&self, owner: &OwnerObject) -> bool {
        !self.layer(owner).behind && str_at(&owner.body.status, &["state"]) == Some("Available")
    }

    fn deletes_volumes(&self, owner: &OwnerObject) -> bool {
        str_at(&owner.body.spec, &["parameters", "persistence", "reclaimPolicy"]) == Some("Delete")
    }

    fn problems(&self, owner: &OwnerObject, objects: &EnsembleObjects) -> Vec<OperatorProblem> {
        let status = &owner.body.status;
        let layer = self.layer(owner);
        let object = title(owner);
        let mut problems = Vec::new();
        if let Some(reason) = refusal(&layer, status) {
            problems.push(OperatorProblem::Refused { object: object.clone(), reason });
        } else if layer.behind {
            problems.push(OperatorProblem::NotObserved { object: object.clone() });
        }
        if objects.owners.len() == 1 && objects.sets.is_empty() {
            problems.push(OperatorProblem::NoStatefulSet { object: object.clone() });
        }
        if layer.deleting_since.is_some()
            && !has_pods(objects)
            && let Some(finalizer) = first_finalizer(owner)
        {
            problems.push(OperatorProblem::DeletionHangs {
                object: object.clone(),
                finalizer: finalizer.clone(),
            });
        }
        if let Some(package) = &objects.related.missing_package {
            problems.push(OperatorProblem::PackageGone {
                object: object.clone(),
                package: package.clone(),
            });
        }
        if is_true(&owner.body.spec, &["parameters", "triggerRollingRestart"]) {
            problems.push(OperatorProblem::RestartsAtEveryChange { object: object.clone() });
        }
        // Parent and child are expected to differ until the latest change has propagated.
        if problems.is_empty() && self.is_reconciled(owner) {
            problems.extend(child_drift(owner, objects));
        }
        problems.extend(stuck_update(owner, &layer, object));
        problems
    }

    /// A value under `parameters` overrides the package's template, so it must follow too.
    fn image_patch(&self, spec: &Value, image: &str) -> Option<Value> {
        let (repository, tag) = split(image);
        let (project, version) = image_parameters(image);
        let overrides = &spec["parameters"];
        let mut patch = json!({"necessary": {"version": version}});
        match project {
            Some(project) if overrides["image"]["repository"].is_null() => {
                patch["necessary"]["repository"] = json!(project)
            }
            _ => patch["parameters"]["image"]["repository"] = json!(repository),
        }
        if !overrides["image"]["tag"].is_null() {
            patch["parameters"]["image"]["tag"] = json!(tag);
        }
        if !overrides["version"].is_null() {
            patch["parameters"]["version"] = json!(version);
        }
        Some(patch)
    }
}

/// Returns why OpenSaola didn't apply the latest change.
fn refusal(layer: &Layer, status: &Value) -> Option<String> {
    for kind in ["Checked", "TemplateParseWithBaseline", "BuildExtraResource", "ApplyCluster"] {
        if let Some(condition) = condition(layer, kind)
            && condition.status == "False"
        {
            return Some(reason(condition));
        }
    }
    if str_at(status, &["state"]) != Some("Unavailable") {
        return None;
    }
    str_at(status, &["reason"]).map(str::to_owned)
}

fn child_drift(owner: &OwnerObject, objects: &EnsembleObjects) -> Option<OperatorProblem> {
    let child = objects.owners.iter().find(|child| {
        child.driver == DriverKind::Pravega && child.metadata.deletion_timestamp.is_none()
    })?;
    let fields = drift::edited_fields(owner, child);
    (!fields.is_empty()).then(|| OperatorProblem::Drifted {
        object: title(child),
        parent: title(owner),
        fields,
    })
}

fn size_path(owner: &OwnerObject) -> &'static [&'static str] {
    if value_at(&owner.body.spec, &SIZE_OVERRIDE_PATH[1..]).is_some() {
        &SIZE_OVERRIDE_PATH
    } else {
        &SIZE_PATH
    }
}

/// Detects a stuck package update.
///
/// OpenSaola removes the annotation when the update is done. If the package is unknown or disabled,
/// the annotation stays, OpenSaola reports `Updating` forever, and it ignores every later change.
fn stuck_update(owner: &OwnerObject, layer: &Layer, object: String) -> Option<OperatorProblem> {
    let version = owner.metadata.annotations.as_ref()?.get("middleware.cn/update")?.clone();
    condition(layer, "Updating")?;
    Some(OperatorProblem::UpdateStuck { object, version })
}
