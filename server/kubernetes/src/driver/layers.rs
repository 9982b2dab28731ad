//! Detects drift between a `Middleware` and its `ZookeeperCluster`, and between that and its StatefulSet.
//!
//! Only fields that are passed down unchanged can be compared. Additions to the child are ignored.

use menagerie_model::{
    action::{
        create::platform::is_tag_of,
        pod_template::{PodHome, PodKey, PodObject, PodValues},
    },
    ensemble::owner_trouble::EditedField,
};
use serde_json::Value;

use super::{
    Gathered, OwnerObject,
    facts::{at, count, text},
};
use crate::write::{kept_of_pods, made_of_pods};

/// Pod fields that OpenSaola's templates pass down unchanged. Anti-affinity isn't one, because the package sets its own.
const HANDED_ON: [PodKey; 6] = [PodKey::Cpu, PodKey::Memory, PodKey::HeapMb, PodKey::NodeSelector, PodKey::Labels, PodKey::Annotations];

/// Returns the pod fields that a `ZookeeperCluster` declares and its StatefulSet's template doesn't match.
pub(super) fn unheeded_pods(owner: &OwnerObject, gathered: &Gathered) -> Vec<PodKey> {
    let Some(spec) = gathered.sets.first().and_then(|set| set.stateful_set.spec.as_ref()) else { return Vec::new() };
    let object = object(PodHome::Pravega, owner);
    let template = serde_json::to_value(&spec.template).unwrap_or_default();
    let (declared, has) = (kept_of_pods(&object, &owner.body.spec), made_of_pods(&object, &template));
    // The operator replaces these fields entirely, so removed entries must be gone too.
    let is_left = |key: &PodKey| matches!(key, PodKey::NodeSelector | PodKey::Tolerations) && !follows(*key, &has, &declared);
    PodKey::ALL.into_iter().filter(|key| !follows(*key, &declared, &has) || is_left(key)).collect()
}

/// Returns the fields in which a `ZookeeperCluster` differs from its `Middleware`.
pub(super) fn edited(above: &OwnerObject, beneath: &OwnerObject) -> Vec<EditedField> {
    let (declared, has) = (&above.body.spec, &beneath.body.spec);
    [size(declared, has), tag(declared, has)].into_iter().flatten().chain(settings(declared, has)).chain(pods(above, beneath)).collect()
}

fn size(declared: &Value, has: &Value) -> Option<EditedField> {
    let overriding = count(declared, &["parameters", "replicas"]);
    let members = overriding.or_else(|| count(declared, &["necessary", "resource", "zookeeper", "replicas"]))?;
    let beneath = count(has, &["replicas"]).filter(|beneath| *beneath != members)?;
    Some(field("replicas", members, beneath))
}

/// Compares the image tag with the version. The package chooses the tag, but it always starts with the version.
fn tag(declared: &Value, has: &Value) -> Option<EditedField> {
    let version = text(declared, &["necessary", "version"])?;
    let tag = text(has, &["image", "tag"]).filter(|tag| !is_tag_of(tag, version))?;
    Some(field("image.tag", version, tag))
}

/// Compares the settings. A missing one isn't drift, because the child's schema drops unknown settings.
fn settings(declared: &Value, has: &Value) -> Vec<EditedField> {
    let all = at(declared, &["parameters", "config"]).and_then(Value::as_object).into_iter().flatten();
    let differs = |(key, declared): (&String, &Value)| {
        let beneath = at(has, &["config", key]).and_then(plain)?;
        let declared = plain(declared).filter(|declared| *declared != beneath)?;
        Some(field(&format!("config.{key}"), declared, beneath))
    };
    all.filter_map(differs).collect()
}

fn pods(above: &OwnerObject, beneath: &OwnerObject) -> Vec<EditedField> {
    let declared = kept_of_pods(&object(PodHome::OpenSaola, above), &above.body.spec);
    let has = kept_of_pods(&object(PodHome::Pravega, beneath), &beneath.body.spec);
    // Resources under `parameters` override those under `necessary`.
    let has_own = at(&above.body.spec, &["parameters", "pod", "resources"]).is_some();
    let is_known = |key: &PodKey| !(has_own && matches!(key, PodKey::Cpu | PodKey::Memory));
    let told = |values: &PodValues, key| values.get(&key).map(|value| value.replace('\n', " ")).unwrap_or_else(|| "–".to_owned());
    let differing = HANDED_ON.into_iter().filter(is_known).filter(|key| !follows(*key, &declared, &has));
    differing.map(|key| field(key.key(), told(&declared, key), told(&has, key))).collect()
}

fn follows(key: PodKey, declared: &PodValues, has: &PodValues) -> bool {
    key.is_followed(declared.get(&key).map(String::as_str), has.get(&key).map(String::as_str))
}

fn object(home: PodHome, owner: &OwnerObject) -> PodObject {
    PodObject { home, name: owner.metadata.name.clone().unwrap_or_default(), group: String::new() }
}

/// Formats a number or string. Other types aren't compared.
fn plain(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.is_number().then(|| value.to_string()))
}

fn field(field: &str, declared: impl ToString, has: impl ToString) -> EditedField {
    EditedField { field: field.to_owned(), declared: declared.to_string(), has: has.to_string() }
}
