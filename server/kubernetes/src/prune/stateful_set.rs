//! Prunes StatefulSets for the cache.
//!
//! Keeps the fields needed for recognition, layout, storage and scheduling. Environment variables
//! lose their values unless they set members, ports, directories or the heap. An operator's
//! StatefulSet also keeps the pod fields that its custom resource declares, so that drift can be
//! detected.

use k8s_openapi::{
    api::{
        apps::v1::{StatefulSet, StatefulSetSpec, StatefulSetStatus},
        core::v1::{
            Affinity, Container, EnvVar, PersistentVolumeClaim, PersistentVolumeClaimSpec,
            PodAntiAffinity, PodSpec, PodTemplateSpec, Probe, ResourceRequirements,
        },
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};

use super::{Watched, prune_metadata};
use crate::{
    custom::{CustomKind, HEAP_VAR, Pravega},
    driver::COMMANDS,
    flags,
    pod::VolumeKind,
};

/// Variables whose values are cached: members, IDs, ports, directories and the heap. No known image
/// puts secrets in them.
const SAFE_VARS: [&str; 13] = [
    "ZOO_SERVERS",
    "ZOO_MY_ID",
    "MYID_OFFSET",
    "ZOO_ADMINSERVER_ENABLED",
    "ZOOKEEPER_SERVERS",
    "ZOO_DATA_DIR",
    "ZOO_DATA_LOG_DIR",
    flags::HEAP_MB_VAR,
    flags::DATA_DIR_VAR,
    flags::LOG_DIR_VAR,
    "ZOO_HEAP_SIZE",
    "ZOO_FIPS_MODE",
    HEAP_VAR,
];

impl Watched for StatefulSet {
    fn pruned(self) -> Self {
        let template = if is_owned_by_pravega(&self.metadata) {
            prune_operator_template
        } else {
            prune_template
        };
        StatefulSet {
            metadata: prune_metadata(self.metadata),
            spec: self.spec.map(|full| prune_spec(full, template)),
            status: self.status.map(prune_status),
        }
    }
}

/// Returns whether a pravega `ZookeeperCluster` declares the StatefulSet's pod template.
fn is_owned_by_pravega(meta: &ObjectMeta) -> bool {
    let mut owners = meta.owner_references.iter().flatten();
    owners.any(|owner| owner.kind == Pravega::KIND && owner.api_version.starts_with(Pravega::GROUP))
}

fn prune_spec(
    spec: StatefulSetSpec,
    template: fn(PodTemplateSpec) -> PodTemplateSpec,
) -> StatefulSetSpec {
    StatefulSetSpec {
        replicas: spec.replicas,
        min_ready_seconds: spec.min_ready_seconds,
        selector: spec.selector,
        service_name: spec.service_name,
        ordinals: spec.ordinals,
        pod_management_policy: spec.pod_management_policy,
        update_strategy: spec.update_strategy,
        persistent_volume_claim_retention_policy: spec.persistent_volume_claim_retention_policy,
        volume_claim_templates: spec
            .volume_claim_templates
            .map(|claims| claims.into_iter().map(prune_claim_template).collect()),
        template: template(spec.template),
        ..StatefulSetSpec::default()
    }
}

fn prune_template(template: PodTemplateSpec) -> PodTemplateSpec {
    PodTemplateSpec {
        metadata: template.metadata.map(prune_metadata),
        spec: template.spec.map(|pod| PodSpec {
            containers: pod.containers.into_iter().map(prune_container).collect(),
            host_network: pod.host_network,
            termination_grace_period_seconds: pod.termination_grace_period_seconds,
            node_selector: pod.node_selector,
            tolerations: pod.tolerations,
            affinity: pod.affinity.and_then(prune_affinity),
            volumes: pod.volumes.map(|volumes| {
                volumes
                    .into_iter()
                    .filter(|volume| VolumeKind::from_volume(volume) != VolumeKind::ReadOnly)
                    .collect()
            }),
            ..PodSpec::default()
        }),
    }
}

/// Keeps only the required pod anti-affinity.
fn prune_affinity(affinity: Affinity) -> Option<Affinity> {
    let required =
        affinity.pod_anti_affinity?.required_during_scheduling_ignored_during_execution?;
    let pods = PodAntiAffinity {
        required_during_scheduling_ignored_during_execution: Some(required),
        ..PodAntiAffinity::default()
    };
    Some(Affinity { pod_anti_affinity: Some(pods), ..Affinity::default() })
}

/// Like `prune_template`, but keeps every field that a custom resource can declare.
fn prune_operator_template(mut full: PodTemplateSpec) -> PodTemplateSpec {
    let annotations = full.metadata.as_mut().and_then(|meta| meta.annotations.take());
    let pod = full.spec.as_ref();
    let resources: Vec<_> = pod
        .iter()
        .flat_map(|pod| &pod.containers)
        .map(|container| container.resources.clone())
        .collect();
    let affinity = pod.and_then(|pod| pod.affinity.clone());
    let mut pruned = prune_template(full);
    if let Some(meta) = &mut pruned.metadata {
        meta.annotations = annotations;
    }
    if let Some(pod) = &mut pruned.spec {
        pod.affinity = affinity.map(|affinity| Affinity {
            pod_anti_affinity: affinity.pod_anti_affinity,
            ..Affinity::default()
        });
        pod.containers
            .iter_mut()
            .zip(resources)
            .for_each(|(container, resources)| container.resources = resources);
    }
    pruned
}

fn prune_claim_template(claim: PersistentVolumeClaim) -> PersistentVolumeClaim {
    let spec = claim.spec.map(|spec| PersistentVolumeClaimSpec {
        resources: spec.resources,
        ..PersistentVolumeClaimSpec::default()
    });
    PersistentVolumeClaim { metadata: prune_metadata(claim.metadata), spec, status: None }
}

fn prune_container(container: Container) -> Container {
    Container {
        name: container.name,
        image: container.image,
        ports: container.ports,
        resources: container.resources.and_then(prune_resources),
        command: container.command.map(prune_args),
        args: container.args.map(prune_args),
        env: container.env.map(|env| env.into_iter().map(prune_env_var).collect()),
        env_from: container.env_from,
        volume_mounts: container.volume_mounts,
        // Only the probe's presence matters.
        readiness_probe: container.readiness_probe.map(|_| Probe::default()),
        ..Container::default()
    }
}

/// Keeps the CPU and memory requests and the memory limit. As in Kubernetes, a missing request
/// defaults to the limit.
fn prune_resources(resources: ResourceRequirements) -> Option<ResourceRequirements> {
    let mut requests = resources.requests.unwrap_or_default();
    let limits = resources.limits.unwrap_or_default();
    let memory_limit =
        limits.get_key_value("memory").map(|(name, limit)| [(name.clone(), limit.clone())].into());
    for (name, limit) in limits {
        requests.entry(name).or_insert(limit);
    }
    requests.retain(|name, _| name == "cpu" || name == "memory");
    (!requests.is_empty()).then(|| ResourceRequirements {
        requests: Some(requests),
        limits: memory_limit,
        ..ResourceRequirements::default()
    })
}

/// Keeps the arguments that start ZooKeeper or list its members.
fn prune_args(args: Vec<String>) -> Vec<String> {
    args.into_iter()
        .filter(|arg| {
            COMMANDS.iter().any(|command| arg.contains(command)) || arg.contains("server.")
        })
        .collect()
}

fn prune_env_var(variable: EnvVar) -> EnvVar {
    let name = variable.name.as_str();
    let value = match variable.value {
        Some(flags) if flags::is_flag_var(name) => Some(flags::keep_relevant(&flags)),
        value if SAFE_VARS.contains(&name) => value,
        _ => None,
    };
    EnvVar { name: variable.name, value, value_from: None }
}

fn prune_status(status: StatefulSetStatus) -> StatefulSetStatus {
    StatefulSetStatus {
        replicas: status.replicas,
        ready_replicas: status.ready_replicas,
        updated_replicas: status.updated_replicas,
        current_revision: status.current_revision,
        update_revision: status.update_revision,
        observed_generation: status.observed_generation,
        ..StatefulSetStatus::default()
    }
}
