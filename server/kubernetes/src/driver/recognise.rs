//! Decides whether a workload runs ZooKeeper, and keeps the evidence to show to users.
//!
//! Two strong signals are required, and a medium one counts half. The label `menagerie.dev/zookeeper` overrides the score. Applications
//! that only connect to ZooKeeper show none of the signals. A workload with half the required score is a candidate, whose pod is probed
//! elsewhere.

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{Container as KubeContainer, EnvVar},
    },
    apimachinery::pkg::apis::meta::v1::ObjectMeta,
};
use menagerie_model::ensemble::status::Evidence;

use crate::mark::IS_ZOOKEEPER;

type Labels = std::collections::BTreeMap<String, String>;

const ENOUGH: u8 = 4;
/// The lowest score that is worth a probe.
const DOUBT: u8 = 2;

/// Labels that charts and operators use for ZooKeeper.
const LABELS: [(&str, &[&str]); 5] = [
    ("app.kubernetes.io/name", &["zookeeper", "zk"]),
    ("app.kubernetes.io/component", &["zookeeper", "zk"]),
    ("app", &["zookeeper", "zk", "cp-zookeeper"]),
    ("component", &["zookeeper", "zk"]),
    ("kind", &["ZookeeperMember"]),
];
/// Words that mark an image or container as something other than a server, even with ZooKeeper in its name.
const NOT_THE_SERVER: [&str; 8] = ["exporter", "operator", "navigator", "browser", "ui", "proxy", "backup", "client"];
/// Environment variables that server start scripts read. Client variables such as `KAFKA_ZOOKEEPER_CONNECT` don't belong here.
const VARIABLES: [&str; 7] = [
    "ZOO_SERVERS",
    "ZOO_MY_ID",
    "ZOO_4LW_COMMANDS_WHITELIST",
    "ZOO_SERVER_ID",
    "ZOOKEEPER_SERVERS",
    "ZOOKEEPER_CLIENT_PORT",
    "ZOOKEEPER_SERVER_ID",
];
const COMMANDS: [&str; 5] = ["zkServer.sh", "start-zookeeper", "zookeeperStart.sh", "zookeeper_run.sh", "pulsar zookeeper"];
const CLIENT_PORT: i32 = 2181;
/// Stackable's client port with TLS.
const SECURE_PORT: i32 = 2282;

/// The container that runs the server.
pub type Container = KubeContainer;

/// The evidence, and the container with the highest score.
pub type Found<'a> = (Vec<Evidence>, Option<&'a Container>);

/// Returns the evidence and the ZooKeeper container, or `None` if the evidence is insufficient.
pub fn recognise(set: &StatefulSet) -> Option<Found<'_>> {
    decided(&set.metadata, of_set(set))
}

/// Like `recognise`, for a pod that doesn't belong to a StatefulSet.
pub fn recognise_pod<'a>(pod: &ObjectMeta, containers: &'a [Container]) -> Option<Found<'a>> {
    decided(pod, found(pod, None, containers))
}

/// Returns the evidence if it suggests ZooKeeper but is insufficient.
///
/// Returns `None` if a user has set the override label, or if the only evidence is a label, which tools for ZooKeeper carry too.
pub fn doubt(set: &StatefulSet) -> Option<Found<'_>> {
    in_doubt(&set.metadata, of_set(set))
}

/// Like `candidate_evidence`, for a pod that doesn't belong to a StatefulSet.
pub fn doubt_pod<'a>(pod: &ObjectMeta, containers: &'a [Container]) -> Option<Found<'a>> {
    in_doubt(pod, found(pod, None, containers))
}

fn in_doubt<'a>(meta: &ObjectMeta, (evidence, container): Found<'a>) -> Option<Found<'a>> {
    let is_in_doubt = opt_in(meta).is_none() && (DOUBT..ENOUGH).contains(&score(&evidence));
    let may_serve = container.is_some_and(|container| !of_container(container).is_empty());
    (is_in_doubt && may_serve).then_some((evidence, container))
}

/// Returns whether a user has labelled the StatefulSet as not ZooKeeper.
pub fn is_refused(set: &StatefulSet) -> bool {
    opt_in(&set.metadata) == Some("false")
}

fn of_set(set: &StatefulSet) -> Found<'_> {
    let template = set.spec.as_ref().map(|spec| &spec.template);
    let containers = template.and_then(|template| template.spec.as_ref()).map_or(&[][..], |pod| &pod.containers);
    found(&set.metadata, template.and_then(|template| template.metadata.as_ref()), containers)
}

fn decided<'a>(meta: &ObjectMeta, (mut evidence, container): Found<'a>) -> Option<Found<'a>> {
    match opt_in(meta) {
        Some("false") => None,
        Some("true") => {
            evidence.insert(0, strong(format!("label {IS_ZOOKEEPER}=true")));
            Some((evidence, container))
        }
        _ => (score(&evidence) >= ENOUGH).then_some((evidence, container)),
    }
}

fn found<'a>(meta: &ObjectMeta, template: Option<&ObjectMeta>, containers: &'a [Container]) -> Found<'a> {
    let (container, mut evidence) = containers
        .iter()
        .map(|container| (Some(container), of_container(container)))
        .max_by_key(|(_, evidence)| score(evidence))
        .unwrap_or_default();
    evidence.extend(label(meta.labels.iter().chain(template.and_then(|template| template.labels.as_ref()))));
    evidence.extend(owner(meta));
    evidence.sort_by_key(|piece| !piece.strong);
    (evidence, container)
}

fn score(evidence: &[Evidence]) -> u8 {
    evidence.iter().map(|piece| if piece.strong { 2 } else { 1 }).sum()
}

fn of_container(container: &Container) -> Vec<Evidence> {
    let image = container.image.as_deref().and_then(|image| of_image(image, listens_elsewhere(container)));
    let name = is_named(&container.name, "zookeeper").then(|| medium(format!("container {}", container.name)));
    let ports = of_ports(container);
    let names = container.env.iter().flatten().map(|EnvVar { name, .. }| name.as_str());
    let variable = names.filter(|name| VARIABLES.contains(name)).min().map(|name| medium(format!("env {name}")));
    let words = || container.command.iter().chain(&container.args).flatten();
    let command = COMMANDS.iter().find(|c| words().any(|w| w.contains(**c))).map(|c| medium(format!("command {c}")));
    [image, ports, variable, command, name].into_iter().flatten().collect()
}

/// Matches the last segment of the image's path, without tag or digest. A container that declares only non-ZooKeeper ports never matches.
fn of_image(image: &str, listens_elsewhere: bool) -> Option<Evidence> {
    let last = image.split('@').next().unwrap_or_default().rsplit('/').next().unwrap_or_default();
    let name = last.split(':').next().unwrap_or_default();
    match () {
        () if listens_elsewhere => None,
        () if is_named(name, "zookeeper") => Some(strong(format!("image {image}"))),
        () if words(name).any(|word| word.eq_ignore_ascii_case("zk")) && is_named(name, "zk") => Some(medium(format!("image {image}"))),
        () => None,
    }
}

fn is_named(name: &str, server: &str) -> bool {
    let name = name.to_ascii_lowercase();
    name.contains(server) && !words(&name).any(|word| NOT_THE_SERVER.contains(&word))
}

fn words(name: &str) -> impl Iterator<Item = &str> {
    name.split(['-', '_', '.'])
}

fn has(container: &Container, number: i32) -> bool {
    container.ports.iter().flatten().any(|port| port.container_port == number)
}

fn listens_elsewhere(container: &Container) -> bool {
    let declares_some = container.ports.as_ref().is_some_and(|ports| !ports.is_empty());
    declares_some && ![CLIENT_PORT, SECURE_PORT, 2888, 3888].into_iter().any(|number| has(container, number))
}

/// Scores the ports. Peer ports plus a client port are strong evidence, since no client has them. A client port alone is medium.
fn of_ports(container: &Container) -> Option<Evidence> {
    let serves = has(container, CLIENT_PORT) || has(container, SECURE_PORT);
    let has_peers = has(container, 2888) && has(container, 3888);
    serves.then(|| if has_peers { strong("ports 2181, 2888, 3888".into()) } else { medium("port 2181".into()) })
}

fn label<'a>(labels: impl Iterator<Item = &'a Labels>) -> Option<Evidence> {
    let mut found = labels.flat_map(|labels| LABELS.iter().filter_map(|(key, words)| Some((*key, labels.get(*key)?, words))));
    let (key, value, _) = found.find(|(_, value, words)| words.contains(&value.as_str()))?;
    Some(strong(format!("label {key}={value}")))
}

/// Returns evidence if the controller is an operator's ZooKeeper resource.
fn owner(meta: &ObjectMeta) -> Option<Evidence> {
    let mut owners = meta.owner_references.iter().flatten();
    let owner = owners.find(|owner| owner.controller == Some(true) && owner.kind.to_ascii_lowercase().contains("zookeeper"))?;
    Some(strong(format!("owner {} {}", owner.kind, owner.name)))
}

fn opt_in(meta: &ObjectMeta) -> Option<&str> {
    meta.labels.as_ref()?.get(IS_ZOOKEEPER).map(String::as_str)
}

fn strong(fact: String) -> Evidence {
    Evidence { strong: true, fact }
}

fn medium(fact: String) -> Evidence {
    Evidence { strong: false, fact }
}
