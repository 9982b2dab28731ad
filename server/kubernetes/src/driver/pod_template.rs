//! Reads pod values from the object that declares them, and builds the patch that changes them.

pub(super) mod patch;
pub(crate) mod read;

use menagerie_model::actions::pod_template::{PodChange, PodKey, PodObject, PodTemplateSource, PodValues};
use serde_json::Value;

pub(crate) use self::patch::build as pod_template_patch;
pub(crate) use super::opensaola::pod_template as opensaola;

/// Returns the pod values that an object with this `spec` declares.
pub(crate) fn declared_values(object: &PodObject, spec: &Value) -> PodValues {
    let mut values = read::values(object, &read::template(object, spec));
    if object.source == PodTemplateSource::OpenSaola {
        values.extend(opensaola::declared(spec));
    }
    values
}

/// Returns the pod values of a StatefulSet's template, in the terms of the object that declares it.
pub(crate) fn template_values(object: &PodObject, template: &Value) -> PodValues {
    read::values(object, template)
}

/// Applies pod template changes to the body of a new object.
pub(crate) fn apply_pod_changes(mut body: Value, object: &PodObject, changes: &[PodChange]) -> Value {
    // A new object has no constraint to remove.
    let is_removal = |change: &&PodChange| change.key == PodKey::ZoneSpread && change.after.as_deref() == Some("off");
    let changes: Vec<PodChange> = changes.iter().filter(|change| !is_removal(change)).cloned().collect();
    if changes.is_empty() {
        return body;
    }
    let mut patch = patch::build(object, &body, &changes);
    // These are meant to be merged by name, but a merge patch would replace whole lists with them.
    if object.source == PodTemplateSource::StatefulSet {
        let pod = &mut body["spec"]["template"]["spec"];
        let mut server = take_field(patch.pointer_mut("/spec/template/spec"), "containers").get_mut(0).map(Value::take).unwrap_or_default();
        append(&mut pod["volumes"], take_field(patch.pointer_mut("/spec/template/spec"), "volumes"));
        for list in ["env", "volumeMounts"] {
            append(&mut pod["containers"][0][list], take_field(Some(&mut server), list));
        }
        if server.is_object() {
            patch::merge(&mut pod["containers"][0], server);
        }
    }
    patch::merge(&mut body, patch);
    body
}

fn take_field(object: Option<&mut Value>, name: &str) -> Value {
    object.and_then(|object| object.as_object_mut()?.remove(name)).unwrap_or_default()
}

fn append(list: &mut Value, entries: Value) {
    if let (Value::Array(list), Value::Array(entries)) = (list, entries) {
        list.extend(entries);
    }
}

#[cfg(test)]
mod tests;
