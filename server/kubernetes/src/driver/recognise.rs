//! Decides whether a workload runs ZooKeeper, and keeps the evidence to show to users.
//!
//! Two strong signals are required, and a medium one counts half. The label
//! `menagerie.dev/zookeeper` overrides the score. Applications that only connect to ZooKeeper show
//! none of the signals. A workload with half the required score is a candidate, whose pod is probed
//! elsewhere.
//!
//! # Invariants
//!
//! - Every workload that runs a ZooKeeper server is recognised, and no other.

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{Container as KubeContainer, EnvVar},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use menagerie_model::{ensemble::status::Evidence, kubernetes::selector::Labels};

use crate::mark::IS_ZOOKEEPER;

const MIN_SCORE: u8 = 4;
/// The lowest score that is worth a probe.
const MIN_CANDIDATE_SCORE: u8 = 2;

/// Labels that charts and operators use for ZooKeeper.
const LABELS: [(&str, &[&str]); 5] = [
    ("app.kubernetes.io/name", &["zookeeper", "zk"]),
    ("app.kubernetes.io/component", &["zookeeper", "zk"]),
    ("app", &["zookeeper", "zk", "cp-zookeeper"]),
    ("component", &["zookeeper", "zk"]),
    ("kind", &["ZookeeperMember"]),
];
/// Words that mark an image or container as something other than a server, even with ZooKeeper in
/// its name.
const NON_SERVER_WORDS: [&str; 8] =
    ["exporter", "operator", "navigator", "browser", "ui", "proxy", "backup", "client"];
/// Environment variables that server start scripts read. Client variables such as
/// `KAFKA_ZOOKEEPER_CONNECT` don't belong here.
const VARIABLES: [&str; 7] = [
    "ZOO_SERVERS",
    "ZOO_MY_ID",
    "ZOO_4LW_COMMANDS_WHITELIST",
    "ZOO_SERVER_ID",
    "ZOOKEEPER_SERVERS",
    "ZOOKEEPER_CLIENT_PORT",
    "ZOOKEEPER_SERVER_ID",
];
/// Commands that start a server. Pruning keeps the arguments that contain one.
pub(crate) const COMMANDS: [&str; 5] =
    ["zkServer.sh", "start-zookeeper", "zookeeperStart.sh", "zookeeper_run.sh", "pulsar zookeeper"];
const CLIENT_PORT: i32 = 2181;
/// Stackable's client port with TLS.
const SECURE_PORT: i32 = 2282;

/// The container that runs the server.
pub type Container = KubeContainer;

/// The evidence, and the container with the highest score.
pub type Recognition<'a> = (Vec<Evidence>, Option<&'a Container>);

/// Returns the evidence and the ZooKeeper container, or `None` if the evidence is insufficient.
pub fn recognise(set: &StatefulSet) -> Option<Recognition<'_>> {
    filter_recognised(&set.metadata, inspect_stateful_set(set))
}

/// Like `recognise`, for a pod that doesn't belong to a StatefulSet.
pub fn recognise_pod<'a>(pod: &ObjectMeta, containers: &'a [Container]) -> Option<Recognition<'a>> {
    filter_recognised(pod, inspect(pod, None, containers))
}

/// Returns the evidence if it suggests ZooKeeper but is insufficient.
///
/// Returns `None` if a user has set the override label, or if the only evidence is a label, which
/// tools for ZooKeeper carry too.
pub fn candidate_evidence(set: &StatefulSet) -> Option<Recognition<'_>> {
    filter_candidate(&set.metadata, inspect_stateful_set(set))
}

/// Like `candidate_evidence`, for a pod that doesn't belong to a StatefulSet.
pub fn pod_candidate_evidence<'a>(
    pod: &ObjectMeta,
    containers: &'a [Container],
) -> Option<Recognition<'a>> {
    filter_candidate(pod, inspect(pod, None, containers))
}

fn filter_candidate<'a>(
    meta: &ObjectMeta,
    (evidence, container): Recognition<'a>,
) -> Option<Recognition<'a>> {
    let is_inconclusive = override_label(meta).is_none()
        && (MIN_CANDIDATE_SCORE..MIN_SCORE).contains(&score(&evidence));
    let may_serve = container.is_some_and(|container| !container_evidence(container).is_empty());
    if !is_inconclusive || !may_serve {
        return None;
    }
    Some((evidence, container))
}

/// Returns whether a user has labelled the StatefulSet as not ZooKeeper.
pub fn is_opted_out(set: &StatefulSet) -> bool {
    override_label(&set.metadata) == Some("false")
}

fn inspect_stateful_set(set: &StatefulSet) -> Recognition<'_> {
    let template = set.spec.as_ref().map(|spec| &spec.template);
    let containers =
        template.and_then(|template| template.spec.as_ref()).map_or(&[][..], |pod| &pod.containers);
    inspect(&set.metadata, template.and_then(|template| template.metadata.as_ref()), containers)
}

fn filter_recognised<'a>(
    meta: &ObjectMeta,
    (mut evidence, container): Recognition<'a>,
) -> Option<Recognition<'a>> {
    match override_label(meta) {
        Some("false") => None,
        Some("true") => {
            evidence.insert(0, strong(format!("label {IS_ZOOKEEPER}=true")));
            Some((evidence, container))
        }
        _ if score(&evidence) >= MIN_SCORE => Some((evidence, container)),
        _ => None,
    }
}

fn inspect<'a>(
    meta: &ObjectMeta,
    template: Option<&ObjectMeta>,
    containers: &'a [Container],
) -> Recognition<'a> {
    let (container, mut evidence) = containers
        .iter()
        .map(|container| (Some(container), container_evidence(container)))
        .max_by_key(|(_, evidence)| score(evidence))
        .unwrap_or_default();
    evidence.extend(label_evidence(
        meta.labels.iter().chain(template.and_then(|template| template.labels.as_ref())),
    ));
    evidence.extend(owner_evidence(meta));
    evidence.sort_by_key(|item| !item.strong);
    (evidence, container)
}

fn score(evidence: &[Evidence]) -> u8 {
    evidence.iter().map(|item| if item.strong { 2 } else { 1 }).sum()
}

fn container_evidence(container: &Container) -> Vec<Evidence> {
    let image = container
        .image
        .as_deref()
        .and_then(|image| image_evidence(image, has_only_other_ports(container)));
    let name = is_named(&container.name, "zookeeper")
        .then(|| medium(format!("container {}", container.name)));
    let ports = port_evidence(container);
    let names = container.env.iter().flatten().map(|EnvVar { name, .. }| name.as_str());
    let variable = names
        .filter(|name| VARIABLES.contains(name))
        .min()
        .map(|name| medium(format!("env {name}")));
    let args = || container.command.iter().chain(&container.args).flatten();
    let command = COMMANDS
        .iter()
        .find(|c| args().any(|text| text.contains(**c)))
        .map(|c| medium(format!("command {c}")));
    [image, ports, variable, command, name].into_iter().flatten().collect()
}

/// Matches the last segment of the image's path, without tag or digest. A container that declares
/// only non-ZooKeeper ports never matches.
fn image_evidence(image: &str, has_only_other_ports: bool) -> Option<Evidence> {
    let last = image.split('@').next().unwrap_or_default().rsplit('/').next().unwrap_or_default();
    let name = last.split(':').next().unwrap_or_default();
    if has_only_other_ports {
        None
    } else if is_named(name, "zookeeper") {
        Some(strong(format!("image {image}")))
    } else if words(name).any(|word| word.eq_ignore_ascii_case("zk")) && is_named(name, "zk") {
        Some(medium(format!("image {image}")))
    } else {
        None
    }
}

fn is_named(name: &str, server: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains(server) && !words(&name).any(|word| NON_SERVER_WORDS.contains(&word))
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(['-', '_', '.'])
}

fn has_port(container: &Container, number: i32) -> bool {
    container.ports.iter().flatten().any(|port| port.container_port == number)
}

fn has_only_other_ports(container: &Container) -> bool {
    let has_ports = container.ports.as_ref().is_some_and(|ports| !ports.is_empty());
    has_ports
        && ![CLIENT_PORT, SECURE_PORT, 2888, 3888]
            .into_iter()
            .any(|number| has_port(container, number))
}

/// Scores the ports. Peer ports plus a client port are strong evidence, since no client has them. A
/// client port alone is medium.
fn port_evidence(container: &Container) -> Option<Evidence> {
    let has_client_port = has_port(container, CLIENT_PORT) || has_port(container, SECURE_PORT);
    let has_peer_ports = has_port(container, 2888) && has_port(container, 3888);
    if !has_client_port {
        None
    } else if has_peer_ports {
        Some(strong("ports 2181, 2888, 3888".into()))
    } else {
        Some(medium("port 2181".into()))
    }
}

fn label_evidence<'a>(labels: impl Iterator<Item = &'a Labels>) -> Option<Evidence> {
    for labels in labels {
        for (key, values) in LABELS {
            if let Some(value) = labels.get(key)
                && values.contains(&value.as_str())
            {
                return Some(strong(format!("label {key}={value}")));
            }
        }
    }
    None
}

/// Returns evidence if the controller is an operator's ZooKeeper resource.
fn owner_evidence(meta: &ObjectMeta) -> Option<Evidence> {
    let mut owners = meta.owner_references.iter().flatten();
    let owner = owners.find(|owner| {
        owner.controller == Some(true) && owner.kind.to_ascii_lowercase().contains("zookeeper")
    })?;
    Some(strong(format!("owner {} {}", owner.kind, owner.name)))
}

fn override_label(meta: &ObjectMeta) -> Option<&str> {
    meta.labels.as_ref()?.get(IS_ZOOKEEPER).map(String::as_str)
}

fn strong(fact: String) -> Evidence {
    Evidence { strong: true, fact }
}

fn medium(fact: String) -> Evidence {
    Evidence { strong: false, fact }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn start_commands_survive_pruning() {
        use crate::prune::Watched;

        for command in COMMANDS {
            let pod = serde_json::json!({
                "containers": [{"name": "main", "command": ["sh", "-c", command]}],
            });
            let set = serde_json::json!({
                "metadata": {},
                "spec": {"selector": {}, "template": {"spec": pod}},
            });
            let set = serde_json::from_value::<StatefulSet>(set).unwrap().pruned();
            assert_eq!(inspect_stateful_set(&set).0, [medium(format!("command {command}"))]);
        }
    }
}
