//! Finds applications that share a pod with ZooKeeper. Sidecars such as exporters and proxies serve
//! only the pod, but a broker has clients of its own.

use k8s_openapi::api::apps::v1::StatefulSet;

use super::Container;

/// Word prefixes that identify a sidecar in a container or image name.
const SIDECAR_PREFIXES: [&str; 22] = [
    "agent",
    "cert",
    "collector",
    "config",
    "envoy",
    "exporter",
    "filebeat",
    "fluent",
    "init",
    "istio",
    "jmx",
    "linkerd",
    "log",
    "metric",
    "monitor",
    "promtail",
    "proxy",
    "reload",
    "sidecar",
    "telegraf",
    "vault",
    "vector",
];

/// Returns the names of the containers that are neither ZooKeeper nor sidecars.
pub(super) fn applications(set: &StatefulSet, server: Option<&Container>) -> Vec<String> {
    let pod = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    let others = pod
        .into_iter()
        .flat_map(|pod| &pod.containers)
        .filter(|container| server.is_none_or(|server| server.name != container.name));
    others
        .filter(|container| !is_sidecar(container))
        .map(|container| container.name.clone())
        .collect()
}

fn is_sidecar(container: &Container) -> bool {
    let image =
        container.image.as_deref().and_then(|image| image.rsplit('/').next()).unwrap_or_default();
    let mut words = container.name.split('-').chain(image.split(['-', '_', ':']));
    words.any(|word| SIDECAR_PREFIXES.iter().any(|prefix| word.starts_with(prefix)))
}
