//! Driver for Stackable's `ZookeeperCluster`, based on its documented schema (26.7). It hasn't been
//! run against the real operator.
//!
//! An ensemble has one StatefulSet per role group.

use serde_json::{Value, json};
mod pod_template;

use kube::api::ApiResource;
use menagerie_model::ensemble::{
    driver::{DriverKind, Layer, OwnerSize},
    operator_problem::{OperatorProblem, UnappliedChange},
};

use super::{
    Driver, EnsembleObjects, OwnerObject,
    evidence::{conditions, layer},
    facts::{
        condition, count_at, desired_replicas, first_finalizer, has_pods, is_true, title, value_at,
    },
};
use crate::custom::{self, Custom};

pub(super) struct Stackable;

impl Driver for Stackable {
    fn resource(&self) -> ApiResource {
        ApiResource::erase::<Custom<custom::Stackable>>(&())
    }

    fn layer(&self, owner: &OwnerObject) -> Layer {
        let conditions = conditions(&owner.body.status);
        let layer = Layer {
            conditions,
            replicas: declared_replicas(owner),
            ..layer(owner.kind, &owner.api_version, &owner.metadata)
        };
        // Conditions that explain an inactive operator take precedence over availability.
        let kinds = ["Stopped", "ReconciliationPaused", "Available"];
        let summary = kinds
            .iter()
            .find(|kind| super::facts::is_condition_true(&layer, kind))
            .map(|kind| (*kind).to_owned());
        let not_available = condition(&layer, "Available").map(|_| "not Available".to_owned());
        Layer { summary: summary.or(not_available), ..layer }
    }

    /// Only an ensemble with a single role group can be scaled. With several, the user would have
    /// to choose one.
    fn size(&self, owner: &OwnerObject) -> OwnerSize {
        let groups: Vec<_> = role_groups(owner).collect();
        let (group, declared) = match groups[..] {
            [(name, only)] => (name.clone(), count_at(only, &["replicas"])),
            _ => (String::new(), None),
        };
        OwnerSize {
            driver: DriverKind::Stackable,
            object: title(owner),
            name: owner.metadata.name.clone().unwrap_or_default(),
            path: ["spec", "servers", "roleGroups", &group, "replicas"].map(str::to_owned).to_vec(),
            declared,
            min: super::pravega::MIN_MEMBERS,
            max: super::pravega::MAX_MEMBERS,
        }
    }

    fn is_reconciled(&self, owner: &OwnerObject) -> bool {
        super::facts::is_condition_true(&self.layer(owner), "Available")
    }

    /// The volumes are StatefulSet claims, which are retained.
    fn deletes_volumes(&self, _: &OwnerObject) -> bool {
        false
    }

    fn is_stopped(&self, owner: &OwnerObject) -> bool {
        is_true(&owner.body.spec, &["clusterOperation", "stopped"])
    }

    fn problems(&self, owner: &OwnerObject, objects: &EnsembleObjects) -> Vec<OperatorProblem> {
        let spec = &owner.body.spec;
        let layer = self.layer(owner);
        let object = title(owner);
        let mut problems = Vec::new();
        let stopped = self.is_stopped(owner);
        let paused = is_true(spec, &["clusterOperation", "reconciliationPaused"]);
        if stopped {
            problems.push(OperatorProblem::Stopped { object: object.clone() });
        }
        if paused {
            problems.push(OperatorProblem::Paused { object: object.clone() });
        }
        let declared = if stopped { Some(0) } else { layer.replicas };
        match (declared, desired_replicas(objects)) {
            _ if paused => {}
            (Some(1..), None) => {
                problems.push(OperatorProblem::NoStatefulSet { object: object.clone() })
            }
            (Some(declared), Some(desired)) if declared != desired => {
                let change = UnappliedChange::Members { declared, replicas: desired };
                problems.push(OperatorProblem::NotReconciled { object: object.clone(), change });
            }
            _ => {}
        }
        if layer.deleting_since.is_some()
            && has_pods(objects)
            && let Some(finalizer) = first_finalizer(owner)
        {
            problems.push(OperatorProblem::DeletionHangs { object, finalizer: finalizer.clone() });
        }
        problems
    }

    fn image_patch(&self, _: &Value, _: &str) -> Option<Value> {
        None
    }

    fn stop_patch(&self, is_stopped: bool) -> Option<Value> {
        Some(json!({"clusterOperation": {"stopped": is_stopped}}))
    }
}

fn role_groups(owner: &OwnerObject) -> impl Iterator<Item = (&String, &Value)> {
    value_at(&owner.body.spec, &["servers", "roleGroups"])
        .and_then(Value::as_object)
        .into_iter()
        .flatten()
}

/// Sums the replicas of all role groups. Returns `None` if one of them is left to an autoscaler.
fn declared_replicas(owner: &OwnerObject) -> Option<u16> {
    role_groups(owner)
        .map(|(_, group)| count_at(group, &["replicas"]))
        .try_fold(0_u16, |sum, replicas| Some(sum.saturating_add(replicas?)))
}
