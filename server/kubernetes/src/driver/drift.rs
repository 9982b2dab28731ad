//! Detects drift between a `Middleware` and its `ZookeeperCluster`, and between that and its
//! StatefulSet.
//!
//! Only fields that are passed down unchanged can be compared. Additions to the child are ignored.

use menagerie_model::{
    IntoEnumIterator,
    actions::{
        create::platform::is_tag_of,
        pod_template::{PodKey, PodObject, PodTemplateSource, PodValues},
    },
    ensemble::operator_problem::DriftedField,
};
use serde_json::Value;

use super::{
    EnsembleObjects, OwnerObject,
    facts::{count_at, str_at, value_at},
    pod_template::{declared_values, read},
};

/// Pod fields that OpenSaola's templates pass down unchanged. Anti-affinity isn't one, because the
/// package sets its own.
const PROPAGATED_KEYS: [PodKey; 6] = [
    PodKey::Cpu,
    PodKey::Memory,
    PodKey::HeapMb,
    PodKey::NodeSelector,
    PodKey::Labels,
    PodKey::Annotations,
];

/// Returns the pod fields that a `ZookeeperCluster` declares and its StatefulSet's template doesn't
/// match.
pub(super) fn unapplied_pod_fields(owner: &OwnerObject, objects: &EnsembleObjects) -> Vec<PodKey> {
    let Some(spec) = objects.sets.first().and_then(|set| set.stateful_set.spec.as_ref()) else {
        return Vec::new();
    };
    let object = pod_object(PodTemplateSource::Pravega, owner);
    let template = serde_json::to_value(&spec.template).unwrap_or_default();
    let declared = declared_values(&object, &owner.body.spec);
    let actual = read::values(&object, &template);
    PodKey::iter()
        .filter(|key| {
            !is_applied(*key, &declared, &actual) || has_leftovers(*key, &declared, &actual)
        })
        .collect()
}

fn has_leftovers(key: PodKey, declared: &PodValues, actual: &PodValues) -> bool {
    // The operator replaces these fields entirely, so removed entries must be gone too.
    matches!(key, PodKey::NodeSelector | PodKey::Tolerations) && !is_applied(key, actual, declared)
}

/// Returns the fields in which a `ZookeeperCluster` differs from its `Middleware`.
pub(super) fn edited_fields(parent: &OwnerObject, child: &OwnerObject) -> Vec<DriftedField> {
    let declared = &parent.body.spec;
    let actual = &child.body.spec;
    [size_drift(declared, actual), tag_drift(declared, actual)]
        .into_iter()
        .flatten()
        .chain(settings_drift(declared, actual))
        .chain(pod_drift(parent, child))
        .collect()
}

fn size_drift(declared: &Value, actual: &Value) -> Option<DriftedField> {
    let overriding = count_at(declared, &["parameters", "replicas"]);
    let members = overriding
        .or_else(|| count_at(declared, &["necessary", "resource", "zookeeper", "replicas"]))?;
    let replicas = count_at(actual, &["replicas"]).filter(|replicas| *replicas != members)?;
    Some(edited_field("replicas", members, replicas))
}

/// Compares the image tag with the version. The package chooses the tag, but it always starts with
/// the version.
fn tag_drift(declared: &Value, actual: &Value) -> Option<DriftedField> {
    let version = str_at(declared, &["necessary", "version"])?;
    let tag = str_at(actual, &["image", "tag"]).filter(|tag| !is_tag_of(tag, version))?;
    Some(edited_field("image.tag", version, tag))
}

/// Compares the settings. A missing one isn't drift, because the child's schema drops unknown
/// settings.
fn settings_drift(declared: &Value, actual: &Value) -> Vec<DriftedField> {
    let config = value_at(declared, &["parameters", "config"])
        .and_then(Value::as_object)
        .into_iter()
        .flatten();
    config
        .filter_map(|(key, declared)| {
            let value = value_at(actual, &["config", key]).and_then(read::text)?;
            let declared = read::text(declared).filter(|declared| *declared != value)?;
            Some(edited_field(&format!("config.{key}"), declared, value))
        })
        .collect()
}

fn pod_drift(parent: &OwnerObject, child: &OwnerObject) -> Vec<DriftedField> {
    let declared =
        declared_values(&pod_object(PodTemplateSource::OpenSaola, parent), &parent.body.spec);
    let actual = declared_values(&pod_object(PodTemplateSource::Pravega, child), &child.body.spec);
    // Resources under `parameters` override those under `necessary`.
    let has_override = value_at(&parent.body.spec, &["parameters", "pod", "resources"]).is_some();
    let mut fields = Vec::new();
    for key in PROPAGATED_KEYS {
        let is_overridden = has_override && matches!(key, PodKey::Cpu | PodKey::Memory);
        if !is_overridden && !is_applied(key, &declared, &actual) {
            fields.push(edited_field(
                key.into_str(),
                display(&declared, key),
                display(&actual, key),
            ));
        }
    }
    fields
}

fn display(values: &PodValues, key: PodKey) -> String {
    values.get(&key).map_or("–", String::as_str).replace('\n', " ")
}

fn is_applied(key: PodKey, declared: &PodValues, actual: &PodValues) -> bool {
    key.is_satisfied(declared.get(&key).map(String::as_str), actual.get(&key).map(String::as_str))
}

fn pod_object(source: PodTemplateSource, owner: &OwnerObject) -> PodObject {
    PodObject {
        source,
        name: owner.metadata.name.clone().unwrap_or_default(),
        group: String::new(),
    }
}

fn edited_field(field: &str, declared: impl ToString, actual: impl ToString) -> DriftedField {
    DriftedField {
        field: field.to_owned(),
        declared: declared.to_string(),
        actual: actual.to_string(),
    }
}
