//! Prunes StatefulSets for the cache.
//!
//! Keeps the fields needed for recognition, layout, storage and scheduling. Environment variables lose their values unless they set
//! members, ports, directories or the heap. An operator's StatefulSet also keeps the pod fields that its custom resource declares, so that
//! drift can be detected.

use k8s_openapi::{
    api::{
        apps::v1::{StatefulSet, StatefulSetSpec, StatefulSetStatus},
        core::v1::{
            Affinity, Container, EnvVar, PersistentVolumeClaim, PodAntiAffinity, PodSpec, PodTemplateSpec, Probe, ResourceRequirements,
        },
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};

use super::{Watched, identity};
use crate::{
    custom::{CustomKind, HEAP, Pravega},
    flags,
    pod::VolumeKind,
};

/// Variables whose values are cached: members, IDs, ports, directories and the heap. No known image puts secrets in them.
const READ: [&str; 10] = [
    "ZOO_SERVERS",
    "ZOO_MY_ID",
    "MYID_OFFSET",
    "ZOO_ADMINSERVER_ENABLED",
    "ZOOKEEPER_SERVERS",
    "ZOO_DATA_DIR",
    "ZOO_DATA_LOG_DIR",
    flags::OUR_HEAP,
    "ZOO_HEAP_SIZE",
    HEAP,
];

impl Watched for StatefulSet {
    fn pruned(self) -> Self {
        let template = if is_declared(&self.metadata) { declared } else { template };
        StatefulSet {
            metadata: identity(self.metadata),
            spec: self.spec.map(|whole| spec(whole, template)),
            status: self.status.map(status),
        }
    }
}

/// Returns whether a pravega `ZookeeperCluster` declares the StatefulSet's pod template.
fn is_declared(meta: &ObjectMeta) -> bool {
    let mut owners = meta.owner_references.iter().flatten();
    owners.any(|owner| owner.kind == Pravega::KIND && owner.api_version.starts_with(Pravega::GROUP))
}

fn spec(spec: StatefulSetSpec, template: fn(PodTemplateSpec) -> PodTemplateSpec) -> StatefulSetSpec {
    StatefulSetSpec {
        replicas: spec.replicas,
        min_ready_seconds: spec.min_ready_seconds,
        selector: spec.selector,
        service_name: spec.service_name,
        ordinals: spec.ordinals,
        update_strategy: spec.update_strategy,
        persistent_volume_claim_retention_policy: spec.persistent_volume_claim_retention_policy,
        volume_claim_templates: spec.volume_claim_templates.map(|claims| claims.into_iter().map(name_of_claim).collect()),
        template: template(spec.template),
        ..StatefulSetSpec::default()
    }
}

fn template(template: PodTemplateSpec) -> PodTemplateSpec {
    PodTemplateSpec {
        metadata: template.metadata.map(identity),
        spec: template.spec.map(|pod| PodSpec {
            containers: pod.containers.into_iter().map(container).collect(),
            host_network: pod.host_network,
            termination_grace_period_seconds: pod.termination_grace_period_seconds,
            node_selector: pod.node_selector,
            tolerations: pod.tolerations,
            affinity: pod.affinity.and_then(apart),
            volumes: pod.volumes.map(|volumes| volumes.into_iter().filter(|volume| VolumeKind::of(volume) != VolumeKind::Given).collect()),
            ..PodSpec::default()
        }),
    }
}

/// Keeps only the required pod anti-affinity.
fn apart(affinity: Affinity) -> Option<Affinity> {
    let required = affinity.pod_anti_affinity?.required_during_scheduling_ignored_during_execution?;
    let pods = PodAntiAffinity { required_during_scheduling_ignored_during_execution: Some(required), ..PodAntiAffinity::default() };
    Some(Affinity { pod_anti_affinity: Some(pods), ..Affinity::default() })
}

/// Like `prune_template`, but keeps every field that a custom resource can declare.
fn declared(mut whole: PodTemplateSpec) -> PodTemplateSpec {
    let annotations = whole.metadata.as_mut().and_then(|meta| meta.annotations.take());
    let pod = whole.spec.as_ref();
    let resources: Vec<_> = pod.iter().flat_map(|pod| &pod.containers).map(|container| container.resources.clone()).collect();
    let affinity = pod.and_then(|pod| pod.affinity.clone());
    let mut kept = template(whole);
    if let Some(meta) = &mut kept.metadata {
        meta.annotations = annotations;
    }
    if let Some(pod) = &mut kept.spec {
        pod.affinity = affinity.map(|affinity| Affinity { pod_anti_affinity: affinity.pod_anti_affinity, ..Affinity::default() });
        pod.containers.iter_mut().zip(resources).for_each(|(container, resources)| container.resources = resources);
    }
    kept
}

fn name_of_claim(claim: PersistentVolumeClaim) -> PersistentVolumeClaim {
    PersistentVolumeClaim { metadata: identity(claim.metadata), ..PersistentVolumeClaim::default() }
}

fn container(container: Container) -> Container {
    Container {
        name: container.name,
        image: container.image,
        ports: container.ports,
        resources: container.resources.and_then(requested),
        command: container.command.map(telling),
        args: container.args.map(telling),
        env: container.env.map(|env| env.into_iter().map(variable).collect()),
        env_from: container.env_from,
        volume_mounts: container.volume_mounts,
        // Only the probe's presence matters.
        readiness_probe: container.readiness_probe.map(|_| Probe::default()),
        ..Container::default()
    }
}

/// Keeps the CPU and memory requests and the memory limit. As in Kubernetes, a missing request defaults to the limit.
fn requested(resources: ResourceRequirements) -> Option<ResourceRequirements> {
    let (mut requests, limits) = (resources.requests.unwrap_or_default(), resources.limits.unwrap_or_default());
    let memory_limit = limits.get_key_value("memory").map(|(name, limit)| [(name.clone(), limit.clone())].into());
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
fn telling(words: Vec<String>) -> Vec<String> {
    words
        .into_iter()
        .filter(|word| ["zkServer.sh", "start-zookeeper", "zookeeperStart", "server."].iter().any(|w| word.contains(w)))
        .collect()
}

fn variable(variable: EnvVar) -> EnvVar {
    let name = variable.name.as_str();
    let value = match variable.value {
        Some(flags) if flags::is_read(name) => Some(flags::telling(&flags)),
        value => value.filter(|_| READ.contains(&name)),
    };
    EnvVar { name: variable.name, value, value_from: None }
}

fn status(status: StatefulSetStatus) -> StatefulSetStatus {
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
