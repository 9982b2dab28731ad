//! `spec.pod` of a `ZookeeperCluster`. OpenSaola's package passes the same fields through.

use menagerie_model::actions::pod_template::{PodChange, PodKey, PodObject};
use serde_json::{Value, json};

use super::Pravega;
use crate::{
    custom::HEAP_VAR,
    driver::pod_template::{
        PodFormat,
        patch::{anti_affinity, set_entries, tolerations},
        read::CONTAINER,
    },
    merge_patch::{nest, set_path},
};

impl PodFormat for Pravega {
    fn template(&self, _: &PodObject, spec: &Value) -> Value {
        to_template(&spec["pod"], &spec["pod"]["resources"])
    }

    fn patch(&self, object: &PodObject, body: &Value, changes: &[PodChange]) -> Value {
        let mut pod = pod_patch(object, &body["spec"]["pod"], changes);
        for change in changes {
            let after = change.after.as_deref().unwrap_or_default();
            match change.key {
                PodKey::Cpu => set_path(&mut pod, &["resources", "requests", "cpu"], json!(after)),
                PodKey::Memory => {
                    set_path(&mut pod, &["resources", "requests", "memory"], json!(after));
                    set_path(&mut pod, &["resources", "limits", "memory"], json!(after));
                }
                _ => {}
            }
        }
        nest(&["spec", "pod"], pod)
    }
}

/// Converts `spec.pod` to a standard pod template.
pub(in crate::driver) fn to_template(pod: &Value, resources: &Value) -> Value {
    json!({
        "metadata": {"labels": pod["labels"], "annotations": pod["annotations"]},
        "spec": {
            "nodeSelector": pod["nodeSelector"],
            "tolerations": pod["tolerations"],
            "affinity": pod["affinity"],
            "containers": [{"name": CONTAINER, "resources": resources, "env": pod["env"]}],
        },
    })
}

/// Builds the patch for `spec.pod`, without the resources, which OpenSaola keeps elsewhere.
pub(in crate::driver) fn pod_patch(
    object: &PodObject,
    pod: &Value,
    changes: &[PodChange],
) -> Value {
    let mut patch = Value::Null;
    for change in changes {
        let after = change.after.as_deref().unwrap_or_default();
        match change.key {
            PodKey::HeapMb => set_path(&mut patch, &["env"], env_with_heap(pod, after)),
            PodKey::NodeSelector | PodKey::Labels | PodKey::Annotations => {
                set_entries(&mut patch, &[change.key.into_str()], change)
            }
            PodKey::Tolerations => {
                set_path(&mut patch, &["tolerations"], tolerations(object.source, after))
            }
            PodKey::AntiAffinity => {
                set_path(
                    &mut patch,
                    &["affinity", "podAntiAffinity"],
                    anti_affinity(object.source, &json!({"app": object.name}), after),
                );
            }
            _ => {}
        }
    }
    patch
}

/// Returns all environment variables with only the heap size changed, because a merge patch
/// replaces the entire list.
fn env_with_heap(pod: &Value, heap_mb: &str) -> Value {
    let mut env = pod["env"].as_array().cloned().unwrap_or_default();
    let heap = json!({"name": HEAP_VAR, "value": heap_mb});
    match env.iter_mut().find(|variable| variable["name"] == HEAP_VAR) {
        Some(variable) => *variable = heap,
        None => env.push(heap),
    }
    Value::Array(env)
}
