//! The pod settings of a role group.

use menagerie_model::actions::{
    create::platform::cpu_limit,
    pod_template::{PodChange, PodKey, PodObject},
};
use serde_json::{Value, json};

use super::Stackable;
use crate::{
    driver::pod_template::{
        PodFormat,
        patch::{anti_affinity, set_entries, tolerations},
        read::CONTAINER,
    },
    merge_patch::{nest, set_path},
};

impl PodFormat for Stackable {
    /// Unset fields fall back to the role, and then to the operator's defaults.
    fn template(&self, object: &PodObject, spec: &Value) -> Value {
        let servers = &spec["servers"];
        let group = &servers["roleGroups"][&object.group];
        let lookup = |path: &str| {
            group.pointer(path).or_else(|| servers.pointer(path)).cloned().unwrap_or_default()
        };
        let cpu = |bound: &str| lookup(&format!("/config/resources/cpu/{bound}"));
        json!({
            "metadata": lookup("/podOverrides/metadata"),
            "spec": {
                "nodeSelector": lookup("/config/affinity/nodeSelector"),
                "tolerations": lookup("/podOverrides/spec/tolerations"),
                "affinity": {"podAntiAffinity": lookup("/config/affinity/podAntiAffinity")},
                "containers": [{
                    "name": CONTAINER,
                    "resources": {
                        "requests": {"cpu": cpu("min")},
                        "limits": {
                            "cpu": cpu("max"),
                            "memory": lookup("/config/resources/memory/limit"),
                        },
                    },
                }],
            },
        })
    }

    fn patch(&self, object: &PodObject, _: &Value, changes: &[PodChange]) -> Value {
        let mut group = Value::Null;
        for change in changes {
            add_change(&mut group, object, change);
        }
        nest(&["spec", "servers", "roleGroups", &object.group], group)
    }
}

fn add_change(group: &mut Value, object: &PodObject, change: &PodChange) {
    let after = change.after.as_deref().unwrap_or_default();
    match change.key {
        PodKey::Cpu => set_path(
            group,
            &["config", "resources", "cpu"],
            json!({"min": after, "max": cpu_limit(after)}),
        ),
        PodKey::Memory => {
            set_path(group, &["config", "resources", "memory", "limit"], json!(after))
        }
        PodKey::NodeSelector => set_entries(group, &["config", "affinity", "nodeSelector"], change),
        PodKey::Labels => set_entries(group, &["podOverrides", "metadata", "labels"], change),
        PodKey::Annotations => {
            set_entries(group, &["podOverrides", "metadata", "annotations"], change)
        }
        PodKey::Tolerations => set_path(
            group,
            &["podOverrides", "spec", "tolerations"],
            tolerations(object.source, after),
        ),
        PodKey::AntiAffinity => {
            let selector = json!({
                "app.kubernetes.io/name": "zookeeper",
                "app.kubernetes.io/instance": object.name,
                "app.kubernetes.io/component": "server",
            });
            set_path(
                group,
                &["config", "affinity", "podAntiAffinity"],
                anti_affinity(object.source, &selector, after),
            );
        }
        // Field validation rejects the others.
        _ => {}
    }
}
