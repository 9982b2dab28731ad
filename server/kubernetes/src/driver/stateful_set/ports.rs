//! Finds the ports of a ZooKeeper container, and the Service that leads to its client port.

use std::{collections::BTreeMap, sync::Arc};

use k8s_openapi::{
    api::{
        apps::v1::StatefulSet,
        core::v1::{ContainerPort, Service},
    },
    apimachinery::pkg::util::intstr::IntOrString,
};

use super::{Container, layout, server_container};

const CLIENT_NAMES: [&str; 6] = ["client", "clients", "tcp-client", "zk-client", "zk", "zookeeper"];
const SECURE_NAMES: [&str; 6] =
    ["secure-client", "client-secure", "client-tls", "tls-client", "client-ssl", "zk-secure"];
/// TLS client ports that charts and operators commonly use.
const SECURE_PORTS: [u16; 4] = [2281, 2282, 2182, 3181];
/// Substrings of the names of ports that may use TLS but don't accept clients.
const OTHER_PORT_WORDS: [&str; 10] =
    ["quorum", "elect", "leader", "follower", "peer", "server", "admin", "metric", "prom", "jmx"];
const ADMIN_NAMES: [&str; 4] = ["admin", "adminserver", "tcp-admin", "admin-server"];
pub(super) const DEFAULT_CLIENT_PORT: u16 = 2181;
/// `admin.serverPort` unless configured otherwise (ZooKeeper 3.5 and later).
const DEFAULT_ADMIN_PORT: u16 = 8080;

fn ports(container: Option<&Container>) -> impl Iterator<Item = &ContainerPort> {
    container.into_iter().flat_map(|c| c.ports.iter().flatten())
}

fn named_port(container: Option<&Container>, names: &[&str]) -> Option<u16> {
    let mut matching = ports(container)
        .filter(|port| port.name.as_deref().is_some_and(|name| names.contains(&name)));
    matching.next().and_then(|port| u16::try_from(port.container_port).ok())
}

fn has_port(container: Option<&Container>, number: u16) -> bool {
    ports(container).any(|port| port.container_port == i32::from(number))
}

fn first_declared(container: Option<&Container>, numbers: &[u16]) -> Option<u16> {
    numbers.iter().copied().find(|number| has_port(container, *number))
}

/// Returns the client port that the container declares, or the default.
pub fn client_port(container: Option<&Container>) -> u16 {
    named_port(container, &CLIENT_NAMES)
        .or_else(|| first_declared(container, &[DEFAULT_CLIENT_PORT, 2282]))
        .unwrap_or(DEFAULT_CLIENT_PORT)
}

/// Returns the TLS client port, if it differs from the main client port.
pub(super) fn secure_port(container: &Container) -> Option<u16> {
    let container = Some(container);
    let port = named_port(container, &SECURE_NAMES)
        .or_else(|| first_declared(container, &SECURE_PORTS))?;
    (port != client_port(container)).then_some(port)
}

/// Returns the ports that may accept TLS clients. If no plaintext client port is declared, any port
/// without another known purpose qualifies.
pub(super) fn tls_candidates(container: &Container, configured: Option<u16>) -> Vec<u16> {
    let declared =
        ports(Some(container)).filter(|port| !port.name.as_deref().is_some_and(has_other_purpose));
    let guessed =
        declared.filter_map(|port| u16::try_from(port.container_port).ok()).chain(SECURE_PORTS);
    let client = client_port(Some(container));
    let mut ports: Vec<u16> = configured.into_iter().chain(secure_port(container)).collect();
    if !has_port(Some(container), client) {
        ports.extend(guessed);
    }
    let mut candidates = Vec::new();
    for port in ports {
        let is_taken =
            [client, 2888, 3888].contains(&port) || admin_port(Some(container)) == Some(port);
        if !is_taken && !candidates.contains(&port) {
            candidates.push(port);
        }
    }
    candidates
}

fn has_other_purpose(port_name: &str) -> bool {
    OTHER_PORT_WORDS.iter().any(|word| port_name.contains(word))
}

pub fn admin_port(container: Option<&Container>) -> Option<u16> {
    let enabled =
        container.and_then(|container| layout::variable(container, "ZOO_ADMINSERVER_ENABLED"));
    if enabled.is_some_and(|value| value == "false" || value == "no") {
        return None;
    }
    Some(named_port(container, &ADMIN_NAMES).unwrap_or(DEFAULT_ADMIN_PORT))
}

/// Returns whether one of the Services targets the client port of the StatefulSet's pods.
pub fn has_client_service(set: &StatefulSet, services: &[Arc<Service>]) -> bool {
    let container = server_container(set);
    client_endpoint(services, container, client_port(container)).is_some()
}

/// Returns the address of the client Service. Prefers a Service with a cluster IP to a headless
/// one, then the shortest name.
pub fn client_endpoint(
    services: &[Arc<Service>],
    container: Option<&Container>,
    client_port: u16,
) -> Option<String> {
    let mut endpoints: BTreeMap<(bool, usize, &str), String> = BTreeMap::new();
    for service in services {
        let (Some(name), Some(namespace)) =
            (service.metadata.name.as_deref(), service.metadata.namespace.as_deref())
        else {
            continue;
        };
        let headless =
            service.spec.as_ref().and_then(|spec| spec.cluster_ip.as_deref()) == Some("None");
        if let Some(port) = service_port(service, container, client_port) {
            endpoints
                .insert((headless, name.len(), name), format!("{name}.{namespace}.svc:{port}"));
        }
    }
    endpoints.into_values().next()
}

/// Returns the Service port that targets the members' client port, by number or by name.
fn service_port(service: &Service, container: Option<&Container>, client_port: u16) -> Option<i32> {
    let client_port = i32::from(client_port);
    let mut service_ports = service.spec.as_ref()?.ports.iter().flatten();
    let found = service_ports.find(|service_port| match &service_port.target_port {
        None => service_port.port == client_port,
        Some(IntOrString::Int(number)) => *number == client_port,
        Some(IntOrString::String(name)) => ports(container)
            .any(|port| port.name.as_ref() == Some(name) && port.container_port == client_port),
    })?;
    Some(found.port)
}
