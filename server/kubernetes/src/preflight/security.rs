//! Checks a pod template against the Pod Security level that its namespace enforces.
//!
//! A violation makes Kubernetes reject new pods, even while existing ones run. Only rules common to
//! all versions of the standards are checked.

use std::collections::BTreeMap;

use k8s_openapi::api::core::v1::{
    Capabilities, Container, PodSpec, SeccompProfile, SecurityContext, Volume,
};
use serde_json::Value;

const LEVEL_LABEL: &str = "pod-security.kubernetes.io/enforce";
const VERSION_LABEL: &str = "pod-security.kubernetes.io/enforce-version";

/// Capabilities that a container may add at the `baseline` level.
const BASELINE_CAPABILITIES: [&str; 13] = [
    "AUDIT_WRITE",
    "CHOWN",
    "DAC_OVERRIDE",
    "FOWNER",
    "FSETID",
    "KILL",
    "MKNOD",
    "NET_BIND_SERVICE",
    "SETFCAP",
    "SETGID",
    "SETPCAP",
    "SETUID",
    "SYS_CHROOT",
];
/// Volume kinds allowed at the `restricted` level.
const RESTRICTED_VOLUME_KINDS: [&str; 8] = [
    "configMap",
    "csi",
    "downwardAPI",
    "emptyDir",
    "ephemeral",
    "persistentVolumeClaim",
    "projected",
    "secret",
];

/// Returns the enforced level and the fields that violate it. Returns `None` if no level is
/// enforced, or if it is pinned to an earlier version.
pub(super) fn violations(
    labels: &BTreeMap<String, String>,
    pod: &PodSpec,
) -> Option<(String, Vec<String>)> {
    let level = labels.get(LEVEL_LABEL)?;
    if labels.get(VERSION_LABEL).is_some_and(|version| version != "latest") {
        return None;
    }
    let fields = match level.as_str() {
        "baseline" => baseline_violations(pod),
        "restricted" => {
            baseline_violations(pod).into_iter().chain(restricted_violations(pod)).collect()
        }
        _ => return None,
    };
    Some((level.clone(), fields))
}

pub(super) fn is_restricted(labels: &BTreeMap<String, String>) -> bool {
    labels.get(LEVEL_LABEL).is_some_and(|level| level == "restricted")
}

fn containers(pod: &PodSpec) -> impl Iterator<Item = (&Container, SecurityContext)> {
    let all = pod.init_containers.iter().flatten().chain(&pod.containers);
    all.map(|container| (container, container.security_context.clone().unwrap_or_default()))
}

fn baseline_violations(pod: &PodSpec) -> Vec<String> {
    let host =
        [("hostNetwork", pod.host_network), ("hostPID", pod.host_pid), ("hostIPC", pod.host_ipc)];
    let mut fields: Vec<String> = host
        .into_iter()
        .filter(|(_, set)| *set == Some(true))
        .map(|(field, _)| field.to_owned())
        .collect();
    fields.extend(
        pod.volumes
            .iter()
            .flatten()
            .filter(|volume| volume.host_path.is_some())
            .map(|volume| format!("volumes[{}].hostPath", volume.name)),
    );
    for (container, context) in containers(pod) {
        let field = |field: &str| format!("containers[{}].{field}", container.name);
        if context.privileged == Some(true) {
            fields.push(field("securityContext.privileged"));
        }
        if container.ports.iter().flatten().any(|port| port.host_port.is_some_and(|port| port > 0))
        {
            fields.push(field("ports.hostPort"));
        }
        if added_capabilities(context.capabilities.as_ref())
            .any(|added| !BASELINE_CAPABILITIES.contains(&added.as_str()))
        {
            fields.push(field("securityContext.capabilities.add"));
        }
    }
    fields
}

fn restricted_violations(pod: &PodSpec) -> Vec<String> {
    let pod_context = pod.security_context.clone().unwrap_or_default();
    let mut fields: Vec<String> = pod
        .volumes
        .iter()
        .flatten()
        .filter(|volume| !is_allowed_volume(volume))
        .map(|volume| format!("volumes[{}]", volume.name))
        .collect();
    for (container, context) in containers(pod) {
        let drops_all = context
            .capabilities
            .as_ref()
            .is_some_and(|all| all.drop.iter().flatten().any(|dropped| dropped == "ALL"));
        let profile = context.seccomp_profile.as_ref().or(pod_context.seccomp_profile.as_ref());
        let is_root = context.run_as_user.or(pod_context.run_as_user) == Some(0);
        for (field, complies) in [
            ("allowPrivilegeEscalation", context.allow_privilege_escalation == Some(false)),
            ("runAsNonRoot", context.run_as_non_root.or(pod_context.run_as_non_root) == Some(true)),
            ("runAsUser", !is_root),
            ("seccompProfile", profile.is_some_and(is_confined)),
            ("capabilities.drop", drops_all),
            (
                "capabilities.add",
                added_capabilities(context.capabilities.as_ref())
                    .all(|added| added == "NET_BIND_SERVICE"),
            ),
        ] {
            if !complies {
                fields.push(format!("containers[{}].securityContext.{field}", container.name));
            }
        }
    }
    fields
}

fn added_capabilities(capabilities: Option<&Capabilities>) -> impl Iterator<Item = &String> {
    capabilities.into_iter().flat_map(|capabilities| capabilities.add.iter().flatten())
}

fn is_confined(profile: &SeccompProfile) -> bool {
    matches!(profile.type_.as_str(), "RuntimeDefault" | "Localhost")
}

/// Checks the volume's kind, which is its only field besides `name`.
fn is_allowed_volume(volume: &Volume) -> bool {
    let value = serde_json::to_value(volume).unwrap_or_default();
    let kinds = value
        .as_object()
        .into_iter()
        .flat_map(|fields| fields.iter())
        .filter(|(key, value)| *key != "name" && **value != Value::Null);
    kinds.map(|(kind, _)| kind).all(|kind| RESTRICTED_VOLUME_KINDS.contains(&kind.as_str()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn fields(level: &str, pod: Value) -> Option<Vec<String>> {
        let labels = BTreeMap::from([(LEVEL_LABEL.to_owned(), level.to_owned())]);
        violations(&labels, &serde_json::from_value(pod).unwrap()).map(|(_, fields)| fields)
    }

    #[test]
    fn violations_depend_on_enforced_level() {
        let plain = json!({"containers": [{"name": "zookeeper"}]});
        assert_eq!(fields("privileged", plain.clone()), None);
        assert_eq!(fields("baseline", plain.clone()), Some(vec![]));
        let missing =
            ["allowPrivilegeEscalation", "runAsNonRoot", "seccompProfile", "capabilities.drop"];
        let missing: Vec<String> = missing
            .iter()
            .map(|field| format!("containers[zookeeper].securityContext.{field}"))
            .collect();
        assert_eq!(fields("restricted", plain), Some(missing));
        let safe = json!({
            "securityContext": {
                "runAsNonRoot": true,
                "runAsUser": 1000,
                "seccompProfile": {"type": "RuntimeDefault"},
            },
            "containers": [{
                "name": "zookeeper",
                "securityContext": {
                    "allowPrivilegeEscalation": false,
                    "capabilities": {"drop": ["ALL"]},
                },
            }],
            "volumes": [{"name": "config", "configMap": {"name": "zk"}}],
        });
        assert_eq!(fields("restricted", safe), Some(vec![]));
        let host = json!({
            "hostNetwork": true,
            "containers": [],
            "volumes": [{"name": "data", "hostPath": {"path": "/x"}}],
        });
        assert_eq!(
            fields("baseline", host),
            Some(vec!["hostNetwork".into(), "volumes[data].hostPath".into()])
        );
    }

    #[test]
    fn pinned_standard_version_is_not_checked() {
        let labels = BTreeMap::from([
            (LEVEL_LABEL.to_owned(), "restricted".to_owned()),
            (VERSION_LABEL.to_owned(), "v1.20".to_owned()),
        ]);
        assert_eq!(violations(&labels, &PodSpec::default()), None);
    }
}
