//! Reads pod values from the object that declares them, and builds the patch that changes them.

pub(super) mod patch;
pub(crate) mod read;

use json_patch::merge;
use menagerie_model::actions::pod_template::{
    PodChange, PodKey, PodObject, PodTemplateSource, PodValues, ReadOnlyReason,
};
use serde_json::Value;

use super::{
    opensaola::OpenSaola, pravega::Pravega, stackable::Stackable,
    stateful_set::pod_template::OwnTemplate,
};

/// The way in which one kind of object declares its members' pods.
pub(crate) trait PodFormat {
    /// Converts the object's `spec` to a standard pod template, so that one parser reads every
    /// format, and pods too.
    fn template(&self, object: &PodObject, spec: &Value) -> Value;

    /// Builds a patch for `body` with only the changed fields.
    fn patch(&self, object: &PodObject, body: &Value, changes: &[PodChange]) -> Value;

    /// Returns the values that the object's `spec` declares outside of the template.
    fn declared(&self, _spec: &Value) -> PodValues {
        PodValues::new()
    }

    /// Returns the same values, as a pod with this `spec` has them.
    fn running(&self, _spec: &Value) -> PodValues {
        PodValues::new()
    }

    /// Returns the fields whose declared value a form can't show.
    fn read_only(&self, _spec: &Value) -> Vec<(PodKey, ReadOnlyReason)> {
        Vec::new()
    }
}

pub(crate) fn pod_format(source: PodTemplateSource) -> &'static dyn PodFormat {
    match source {
        PodTemplateSource::StatefulSet => &OwnTemplate,
        PodTemplateSource::Pravega => &Pravega,
        PodTemplateSource::OpenSaola => &OpenSaola,
        PodTemplateSource::Stackable => &Stackable,
    }
}

/// Builds a strategic merge patch for a StatefulSet, or a JSON merge patch for a custom resource.
pub(crate) fn pod_template_patch(object: &PodObject, body: &Value, changes: &[PodChange]) -> Value {
    pod_format(object.source).patch(object, body, changes)
}

/// Returns the pod values that an object with this `spec` declares.
pub(crate) fn declared_values(object: &PodObject, spec: &Value) -> PodValues {
    let format = pod_format(object.source);
    let mut values = read::values(object, &format.template(object, spec));
    values.extend(format.declared(spec));
    values
}

/// Applies pod template changes to the body of a new object.
pub(crate) fn apply_pod_changes(
    mut body: Value,
    object: &PodObject,
    changes: &[PodChange],
) -> Value {
    // A new object has no constraint to remove.
    let is_removal = |change: &&PodChange| {
        change.key == PodKey::ZoneSpread && change.after.as_deref() == Some("off")
    };
    let changes: Vec<PodChange> =
        changes.iter().filter(|change| !is_removal(change)).cloned().collect();
    if changes.is_empty() {
        return body;
    }
    let mut patch = pod_template_patch(object, &body, &changes);
    // These are meant to be merged by name, but a merge patch would replace whole lists with them.
    if object.source == PodTemplateSource::StatefulSet {
        let pod = &mut body["spec"]["template"]["spec"];
        let mut server = take_field(patch.pointer_mut("/spec/template/spec"), "containers")
            .get_mut(0)
            .map(Value::take)
            .unwrap_or_default();
        append(
            &mut pod["volumes"],
            take_field(patch.pointer_mut("/spec/template/spec"), "volumes"),
        );
        for list in ["env", "volumeMounts"] {
            append(&mut pod["containers"][0][list], take_field(Some(&mut server), list));
        }
        if server.is_object() {
            merge(&mut pod["containers"][0], &server);
        }
    }
    merge(&mut body, &patch);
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
