//! Builds the pod template of an adopted StatefulSet. Only the server's container is replaced:
//! labels, placement and sidecars stay.

use k8s_openapi::api::core::v1::{Container, VolumeMount};
use menagerie_model::{
    MyId,
    actions::{
        adoption::{AdoptionFact, ImageFamily, Refusal},
        settings::start_config_map,
    },
};
use serde_json::{Value, json};

use super::{CONFIG_VOLUME, LiveSet, SERVICE_VAR, STATIC_LIST_VAR, source::Source};
use crate::{
    bundle::stateful_set::server_container,
    flags,
    image_config::{
        family,
        pod::{OriginalPod, is_within},
    },
};

pub(super) struct Target<'a> {
    pub image: &'a str,
    pub first_id: MyId,
    pub has_second_round: bool,
    /// Whether the cluster assigns user IDs to pods, as OpenShift does.
    pub assigns_uids: bool,
}

pub(super) fn build(
    live: &LiveSet,
    pod: &OriginalPod,
    source: &mut Source,
    target: &Target,
) -> Result<Value, AdoptionFact> {
    let mut server = server_container(&live.name, target.image, live.replicas(), source.heap_mb);
    list(&mut server["env"]).extend(variables(live, source, target));
    server["ports"] = ports(pod, list(&mut server["ports"]))?.into();
    server["resources"] = json!(pod.server.resources);
    server["securityContext"] = json!(pod.server.security_context);
    let mounts = kept_mounts(pod, source)?;
    server["volumeMounts"] = json!(mounts);
    list(&mut server["volumeMounts"])
        .push(json!({"name": CONFIG_VOLUME, "mountPath": "/config", "readOnly": true}));
    if pod.server.lifecycle.is_some() {
        source.left_behind.push("lifecycle".to_owned());
    }

    // An init container with a restart policy is a sidecar. The others prepared the original
    // image's files.
    let (mut sidecars, init): (Vec<&Container>, Vec<_>) =
        pod.spec.init_containers.iter().flatten().partition(|init| {
            init.restart_policy.is_some() || sets_ownership(source.family, &init.name)
        });
    sidecars.extend(pod.spec.containers.iter().filter(|other| other.name != pod.server.name));
    source.left_behind.extend(init.iter().map(|init| format!("initContainer {}", init.name)));
    source
        .carried_over
        .extend(sidecars.iter().map(|sidecar| format!("container {}", sidecar.name)));
    if let Some(sidecar) =
        sidecars.iter().find(|sidecar| server["name"] == sidecar.name || takes_port(sidecar))
    {
        return Err(Refusal::Unsupported.of(format!("container {}", sidecar.name)));
    }

    // The JSON keeps fields that are newer than the types.
    let mut template = live.spec["template"].clone();
    let spec = &mut template["spec"];
    for key in ["containers", "initContainers"] {
        list(&mut spec[key])
            .retain(|container| sidecars.iter().any(|sidecar| container["name"] == sidecar.name));
    }
    // Its own image is as unavailable as the server's, and it needs only a shell.
    for init in list(&mut spec["initContainers"]).iter_mut().filter(|init| {
        init["name"].as_str().is_some_and(|name| sets_ownership(source.family, name))
    }) {
        init["image"] = json!(target.image);
    }
    list(&mut spec["containers"]).insert(0, server);
    let in_use: Vec<&VolumeMount> = sidecars
        .iter()
        .flat_map(|sidecar| sidecar.volume_mounts.iter().flatten())
        .chain(mounts)
        .collect();
    list(&mut spec["volumes"])
        .retain(|volume| in_use.iter().any(|mount| volume["name"] == mount.name));
    let config = json!({"name": start_config_map(&live.name.name), "defaultMode": 0o444});
    list(&mut spec["volumes"]).push(json!({"name": CONFIG_VOLUME, "configMap": config}));
    if !target.assigns_uids {
        keep_user(spec, source);
    }
    Ok(template)
}

/// Recognises the init container that later members need on storage that ignores `fsGroup`.
fn sets_ownership(family: ImageFamily, container: &str) -> bool {
    family == ImageFamily::Bitnami && container == "volume-permissions"
}

fn takes_port(sidecar: &Container) -> bool {
    sidecar.ports.iter().flatten().any(|port| (8080..=8082).contains(&port.container_port))
}

fn variables(live: &LiveSet, source: &Source, target: &Target) -> Vec<Value> {
    let mut own = vec![
        ("MYID_OFFSET", target.first_id.to_string()),
        (SERVICE_VAR, live.pod_management().service),
        (flags::DATA_DIR_VAR, source.directories.data.clone()),
        (flags::LOG_DIR_VAR, source.directories.log.clone()),
        ("JVMFLAGS", source.jvm_flags.join(" ")),
    ];
    if target.has_second_round {
        own.push((STATIC_LIST_VAR, "yes".to_owned()));
    }
    own.into_iter()
        .map(|(name, value)| json!({"name": name, "value": value}))
        .chain(source.variables.iter().map(|variable| json!(variable)))
        .collect()
}

/// Adds the missing ports to the original ones, whose names Services and monitors refer to.
fn ports(pod: &OriginalPod, needed: &[Value]) -> Result<Vec<Value>, AdoptionFact> {
    let mut ports: Vec<Value> = pod.server.ports.iter().flatten().map(|port| json!(port)).collect();
    for port in needed {
        let has = |key: &str| ports.iter().any(|existing| existing[key] == port[key]);
        let is_for_probe = port["name"] == "alive" || port["name"] == "serving";
        if !has("name") && !has("containerPort") {
            ports.push(port.clone());
        } else if is_for_probe {
            return Err(Refusal::Unsupported.of(format!("containerPort {}", port["containerPort"])));
        }
    }
    Ok(ports)
}

/// Returns all mounts except those that only held the original's scripts and configuration.
fn kept_mounts<'a>(
    pod: &OriginalPod<'a>,
    source: &Source,
) -> Result<Vec<&'a VolumeMount>, AdoptionFact> {
    let config_dir = family::traits(source.family).config_dir;
    let own_config = format!("{}/conf", source.directories.data);
    let mut kept = Vec::new();
    for mount in pod.mounts() {
        let path = &mount.mount_path;
        let is_replaced =
            is_within(path, config_dir) || holds_any(pod, mount, &source.script.files);
        let is_needed = pod.is_claim(mount) || holds_any(pod, mount, &source.needed_files);
        if is_replaced && !is_needed {
            continue;
        }
        if is_within(path, "/config") || is_within(path, &own_config) {
            return Err(Refusal::Unsupported.of(path));
        }
        kept.push(mount);
    }
    Ok(kept)
}

fn holds_any(pod: &OriginalPod, mount: &VolumeMount, files: &[String]) -> bool {
    files.iter().any(|file| pod.mount_at(file) == Some(mount))
}

/// Names the user that the original image would have chosen, because the files on the volumes
/// belong to it.
fn keep_user(spec: &mut Value, source: &Source) {
    let declared = [&spec["containers"][0], &*spec]
        .into_iter()
        .find_map(|owner| owner["securityContext"]["runAsUser"].as_i64());
    let is_chosen_by_image = match source.family {
        // Only the entrypoint drops root.
        ImageFamily::Official => {
            source.script.runs_entrypoint && declared.is_none_or(|user| user == 0)
        }
        ImageFamily::Bitnami | ImageFamily::Confluent => declared.is_none(),
    };
    if !is_chosen_by_image {
        return;
    }
    let user = family::traits(source.family).user;
    spec["containers"][0]["securityContext"]["runAsUser"] = json!(user);
    // The volumes of later members start out as root's.
    if spec["securityContext"]["fsGroup"].is_null() {
        spec["securityContext"]["fsGroup"] = json!(user);
    }
}

/// Returns a JSON array, which replaces a missing one.
fn list(value: &mut Value) -> &mut Vec<Value> {
    match value {
        Value::Array(items) => items,
        other => {
            *other = json!([]);
            list(other)
        }
    }
}
