//! What runs in a server's pod beside it. Exporters, proxies and the like serve the pod alone; a broker that shares it has clients of its own.

use k8s_openapi::api::apps::v1::StatefulSet;

use super::Container;

/// How words begin in the names of containers and images that only look after the pod.
const LOOKS_AFTER: [&str; 22] = [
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

/// Containers that others may need, by name.
pub(super) fn programs(set: &StatefulSet, server: Option<&Container>) -> Vec<String> {
    let pod = set.spec.as_ref().and_then(|spec| spec.template.spec.as_ref());
    let others =
        pod.into_iter().flat_map(|pod| &pod.containers).filter(|container| server.is_none_or(|server| server.name != container.name));
    let looks_after = |container: &&Container| {
        let image = container.image.as_deref().and_then(|image| image.rsplit('/').next()).unwrap_or_default();
        let mut words = container.name.split('-').chain(image.split(['-', '_', ':']));
        words.any(|word| LOOKS_AFTER.iter().any(|beginning| word.starts_with(beginning)))
    };
    others.filter(|container| !looks_after(container)).map(|container| container.name.clone()).collect()
}
