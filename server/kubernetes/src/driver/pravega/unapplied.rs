//! Fields of a `ZookeeperCluster` that the operator hasn't applied, because it isn't running or
//! never applies them.

use menagerie_model::kubernetes::image::may_stand_for;
use menagerie_model::{
    ensemble::operator_problem::{OperatorProblem, UnappliedChange},
    kubernetes::quantity::Quantity,
};
use serde_json::Value;

use super::super::{
    EnsembleObjects, OwnerObject, drift,
    facts::{count_at, str_at, title, value_at},
    stateful_set,
};

/// `zoo.cfg` keys that the operator writes after `additionalConfig` (v0.2.15,
/// `makeZkConfigString`). The last value wins.
const WRITTEN_BY_OPERATOR: [&str; 25] = [
    "4lw.commands.whitelist",
    "dataDir",
    "standaloneEnabled",
    "reconfigEnabled",
    "skipACL",
    "metricsProvider.className",
    "metricsProvider.httpPort",
    "metricsProvider.exportJvmInfo",
    "initLimit",
    "syncLimit",
    "tickTime",
    "globalOutstandingLimit",
    "preAllocSize",
    "snapCount",
    "commitLogCount",
    "snapSizeLimitInKb",
    "maxCnxns",
    "maxClientCnxns",
    "minSessionTimeout",
    "maxSessionTimeout",
    "autopurge.snapRetainCount",
    "autopurge.purgeInterval",
    "quorumListenOnAllIPs",
    "admin.serverPort",
    "dynamicConfigFile",
];

/// Detects an image or pod fields that haven't reached the pod template. The image is compared only
/// if both repository and tag are declared.
pub(super) fn template(owner: &OwnerObject, objects: &EnsembleObjects) -> Option<OperatorProblem> {
    let change = image(&owner.body.spec, objects).or_else(|| pod_fields(owner, objects))?;
    Some(OperatorProblem::NotReconciled { object: title(owner), change })
}

fn pod_fields(owner: &OwnerObject, objects: &EnsembleObjects) -> Option<UnappliedChange> {
    let fields = drift::unapplied_pod_fields(owner, objects);
    if fields.is_empty() { None } else { Some(UnappliedChange::PodTemplate { fields }) }
}

fn image(spec: &Value, objects: &EnsembleObjects) -> Option<UnappliedChange> {
    let declared =
        format!("{}:{}", str_at(spec, &["image", "repository"])?, str_at(spec, &["image", "tag"])?);
    let actual = objects
        .sets
        .iter()
        .find_map(|set| stateful_set::image(&set.stateful_set))
        .filter(|actual| !may_stand_for(actual, &declared))?;
    Some(UnappliedChange::Image { declared, actual })
}

/// Detects a changed volume size, which reaches neither the StatefulSet nor its claims (observed
/// both through OpenSaola and on the resource itself).
pub(super) fn volume_size(
    owner: &OwnerObject,
    objects: &EnsembleObjects,
) -> Option<OperatorProblem> {
    let declared =
        str_at(&owner.body.spec, &["persistence", "spec", "resources", "requests", "storage"])?;
    let claims = objects.sets.iter().flat_map(|set| &set.claims);
    let sizes = claims.filter_map(|claim| {
        claim
            .spec
            .as_ref()?
            .resources
            .as_ref()?
            .requests
            .as_ref()?
            .get("storage")
            .map(|q| q.0.clone())
    });
    let actual =
        sizes.into_iter().find(|size| Quantity::parse(size) != Quantity::parse(declared))?;
    Some(OperatorProblem::VolumeSizeIgnored { declared: declared.to_owned(), actual })
}

/// Detects an outdated PodDisruptionBudget. The operator creates it once and never updates it.
pub(super) fn budget(owner: &OwnerObject, objects: &EnsembleObjects) -> Option<OperatorProblem> {
    let declared = count_at(&owner.body.spec, &["maxUnavailableReplicas"])?;
    let actual = objects
        .related
        .max_unavailable
        .as_ref()
        .filter(|actual| **actual != declared.to_string())?;
    Some(OperatorProblem::BudgetIgnored { declared, actual: actual.clone() })
}

pub(super) fn overridden_settings(owner: &OwnerObject) -> Option<OperatorProblem> {
    let config = value_at(&owner.body.spec, &["config", "additionalConfig"])?.as_object()?;
    let keys: Vec<String> =
        config.keys().filter(|key| WRITTEN_BY_OPERATOR.contains(&key.as_str())).cloned().collect();
    (!keys.is_empty()).then(|| OperatorProblem::SettingsOverridden { object: title(owner), keys })
}
