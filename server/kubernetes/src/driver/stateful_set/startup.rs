//! Infers start-up settings from the objects: the heap size, and features open to any client. A
//! value stays unknown if configuration that isn't visible could override it.

use menagerie_core::observed::Startup;
use menagerie_model::{
    MyId,
    ensemble::{
        driver::DriverKind,
        finding::SkippedBy,
        security::{Security, SecurityState, TLS_PORT},
    },
    kubernetes::quantity::Quantity,
};

use super::{
    Container, StatefulSetObjects, directories,
    layout::variable,
    ports::{secure_port, tls_candidates},
    server_container,
};
use crate::{
    custom::HEAP_VAR,
    driver::{
        EnsembleObjects, OwnerObject,
        facts::{str_at, value_at},
    },
    flags, mark, security,
};

/// Variables that set the heap in MiB, for ZooKeeper's start script and for Bitnami's.
const HEAP_VARS: [&str; 2] = [HEAP_VAR, "ZOO_HEAP_SIZE"];

pub fn startup(objects: &EnsembleObjects) -> Startup {
    let parts = objects.sets.iter().filter_map(|set| {
        let container = server_container(&set.stateful_set)?;
        Some(if mark::is_managed(&set.stateful_set.metadata) {
            from_managed(set, container)
        } else {
            from_foreign(objects, set, container)
        })
    });
    parts.reduce(Startup::merge).unwrap_or_default()
}

/// Reads a StatefulSet that Menagerie created or adopted.
fn from_managed(set: &StatefulSetObjects, container: &Container) -> Startup {
    let heap_mb = variable(container, flags::HEAP_MB_VAR).and_then(|heap_mb| heap_mb.parse().ok());
    let jvm_flags = variable(container, "JVMFLAGS").unwrap_or_default();
    let mut settings = jvm_flags.split_whitespace().filter_map(flags::parse_setting);
    let skips_acls = settings.any(|setting| setting == (flags::SKIP_ACL, "yes"));
    let security = security_state(set);
    let pods: Vec<&Security> = security.iter().flat_map(|state| state.pods.values()).collect();
    let has_tls = !pods.is_empty() && pods.iter().all(|pod| pod.tls.is_some());
    let refuses_plaintext = pods.iter().any(|pod| !pod.allows_plaintext());
    Startup {
        heap_mb,
        acls_skipped: skips_acls.then_some(SkippedBy::Settings),
        heap_above_limit: above_limit(container, heap_mb),
        secure_port: has_tls.then_some(TLS_PORT),
        tls_candidates: if refuses_plaintext { vec![TLS_PORT] } else { Vec::new() },
        // Menagerie turns FIPS mode off together with its own SASL, and with adopted logins
        // between members.
        has_sasl_in_fips_mode: has_variable(container, "SASL_USERS")
            && !has_variable(container, "QUORUM_USERS"),
        security,
        observers: mark::observers(&set.stateful_set.metadata),
        observer_target: mark::observer_target(&set.stateful_set.metadata),
        ..Startup::default()
    }
}

fn from_foreign(
    objects: &EnsembleObjects,
    set: &StatefulSetObjects,
    container: &Container,
) -> Startup {
    let operator = objects.owners.last().filter(|owner| owner.driver == DriverKind::Pravega);
    let is_official_config = directories::uses_official_config(container);
    let lines =
        if is_official_config { variable(container, flags::EXTRA_CONFIG_VAR) } else { None };
    let flags = flags::JVM_FLAG_VARS
        .iter()
        .chain([&flags::TOOL_OPTIONS_VAR, &flags::KAFKA_OPTIONS_VAR])
        .filter_map(|name| variable(container, name));
    let mut settings: Vec<(String, String)> = flags
        .chain(lines)
        .flat_map(str::split_whitespace)
        .filter_map(flags::parse_setting)
        .map(to_owned_pair)
        .collect();
    settings.extend(operator.map(additional_config).unwrap_or_default());
    let configured_port = settings
        .iter()
        .find(|(key, _)| key == flags::SECURE_PORT)
        .and_then(|(_, port)| port.parse().ok());
    let is_config_known = has_literal_env(container)
        && (is_official_config || operator.is_some_and(|operator| is_upstream(objects, operator)));
    let heap_mb = if has_literal_env(container) { heap_mb(container) } else { None };
    let acls_skipped = match operator {
        Some(operator) if skips_acls(operator) => Some(SkippedBy::Operator),
        None if settings.contains(&to_owned_pair((flags::SKIP_ACL, "yes"))) => {
            Some(SkippedBy::Settings)
        }
        _ => None,
    };
    Startup {
        heap_mb,
        heap_above_limit: above_limit(container, heap_mb),
        acls_skipped,
        snapshots_open: is_config_known
            && !flags::are_snapshots_disabled(
                settings.iter().map(|(key, value)| (key.as_str(), value.as_str())),
            ),
        has_sasl_in_fips_mode: has_sasl(container) && !is_fips_mode_off(container, &settings),
        secure_port: secure_port(container),
        listed_voters: listed_voters(
            container,
            set.stateful_set.metadata.name.as_deref().unwrap_or_default(),
        ),
        tls_candidates: tls_candidates(container, configured_port),
        adoption: mark::adoption(&set.stateful_set.metadata).map(Box::new),
        security: None,
        observers: Vec::new(),
        observer_target: None,
    }
}

/// Returns whether the template names a JAAS file, or the users from which Bitnami's image writes
/// one.
fn has_sasl(container: &Container) -> bool {
    let mut flag_values = container
        .env
        .iter()
        .flatten()
        .filter(|variable| flags::is_flag_var(&variable.name))
        .flat_map(|variable| &variable.value);
    has_variable(container, "ZOO_SERVER_USERS")
        || flag_values.any(|value| value.contains(flags::JAAS_FLAG))
}

fn is_fips_mode_off(container: &Container, settings: &[(String, String)]) -> bool {
    matches!(variable(container, "ZOO_FIPS_MODE"), Some("no" | "false"))
        || settings.contains(&to_owned_pair((flags::FIPS_MODE, "false")))
}

fn has_variable(container: &Container, name: &str) -> bool {
    container.env.iter().flatten().any(|variable| variable.name == name)
}

/// Returns `None` unless the template or a pod has TLS or SASL.
fn security_state(set: &StatefulSetObjects) -> Option<Box<SecurityState>> {
    let mut is_unreadable = false;
    let mut read = |meta| {
        let parsed = security::from_metadata(meta);
        is_unreadable |= parsed.is_none();
        parsed.unwrap_or_default()
    };
    let template = read(set.stateful_set.spec.as_ref()?.template.metadata.as_ref());
    let pods = set
        .pods
        .iter()
        .filter_map(|pod| Some((pod.metadata.name.clone()?, read(Some(&pod.metadata)))))
        .collect();
    let state = SecurityState { template, pods, is_unreadable };
    if !is_unreadable && state.all().all(Security::is_default) {
        return None;
    }
    Some(Box::new(state))
}

fn above_limit(container: &Container, heap_mb: Option<u32>) -> Option<(u32, u32)> {
    let limit = Quantity::parse(&container.resources.as_ref()?.limits.as_ref()?.get("memory")?.0)?;
    let limit_mb = u32::try_from(limit.mib()).ok()?;
    let heap_mb = heap_mb?;
    if limit_mb == 0 || heap_mb < limit_mb {
        return None;
    }
    Some((heap_mb, limit_mb))
}

fn to_owned_pair((key, value): (&str, &str)) -> (String, String) {
    (key.to_owned(), value.to_owned())
}

/// Returns whether every relevant variable has a literal value in the template.
fn has_literal_env(container: &Container) -> bool {
    let mut indirect = container
        .env
        .iter()
        .flatten()
        .filter(|variable| variable.value.is_none())
        .map(|variable| variable.name.as_str());
    container.env_from.iter().flatten().next().is_none()
        && !indirect.any(|name| flags::is_flag_var(name) || HEAP_VARS.contains(&name))
}

/// Returns the heap size if all sources agree. Otherwise the image decides which one wins, so it is
/// unknown.
fn heap_mb(container: &Container) -> Option<u32> {
    let numbers = HEAP_VARS
        .iter()
        .filter_map(|name| variable(container, name))
        .map(|heap_mb| heap_mb.parse().ok());
    let flags = flags::JVM_FLAG_VARS
        .iter()
        .filter_map(|name| variable(container, name))
        .flat_map(str::split_whitespace);
    let mut sizes: Vec<Option<u32>> =
        numbers.chain(flags.filter_map(flags::parse_heap).map(flags::parse_mib)).collect();
    sizes.dedup();
    if let [only] = sizes[..] { only } else { None }
}

/// Returns whether ACL checks are off. The pravega operator (v0.2.15) always writes `skipACL=yes`;
/// the fork takes the value from the resource.
fn skips_acls(operator: &OwnerObject) -> bool {
    // Only the upstream operator reports this condition.
    let is_pravega = operator.body.status["conditions"].as_array().is_some_and(|conditions| {
        conditions.iter().any(|condition| condition["type"] == "PodsReady")
    });
    is_pravega || str_at(&operator.body.spec, &["config", flags::SKIP_ACL]) != Some("no")
}

/// Returns the extra entries that the operator writes to `zoo.cfg`.
fn additional_config(operator: &OwnerObject) -> Vec<(String, String)> {
    let config = value_at(&operator.body.spec, &["config", "additionalConfig"])
        .and_then(|config| config.as_object());
    config
        .into_iter()
        .flatten()
        .filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned())))
        .collect()
}

/// Returns whether this is the upstream operator, whose `zoo.cfg` is known. That of the fork, which
/// OpenSaola uses, isn't.
fn is_upstream(objects: &EnsembleObjects, operator: &OwnerObject) -> bool {
    objects.owners.len() == 1
        && value_at(&operator.body.spec, &["config", flags::SKIP_ACL]).is_none()
}

/// Returns the listed voters; none if one of the servers isn't a pod of this StatefulSet.
fn listed_voters(container: &Container, set: &str) -> Vec<MyId> {
    let list =
        variable(container, "ZOO_SERVERS").or_else(|| variable(container, "ZOOKEEPER_SERVERS"));
    list.and_then(|list| parse_server_list(list, set)).unwrap_or_default()
}

/// Parses the server list variable of the official, Bitnami and Confluent images.
fn parse_server_list(list: &str, set: &str) -> Option<Vec<MyId>> {
    // A semicolon precedes either the next server or a client address, which has fewer colons.
    let servers =
        list.split([' ', '\t', '\n', ',', ';']).filter(|entry| entry.matches(':').count() >= 2);
    let mut voters = Vec::new();
    for (position, entry) in (1..=MyId::MAX).zip(servers) {
        let numbered = entry.strip_prefix("server.").and_then(|rest| rest.split_once('='));
        let (myid, address) = if let Some((myid, address)) = numbered {
            (myid.parse().ok()?, address)
        } else if let Some((address, myid)) = entry.split_once("::") {
            (myid.parse().ok()?, address)
        } else {
            (position, entry)
        };
        if !is_pod_of(set, address) {
            return None;
        }
        if !address.ends_with(":observer") && !voters.contains(&myid) {
            voters.push(myid);
        }
    }
    Some(voters)
}

fn is_pod_of(set: &str, address: &str) -> bool {
    let host = address.split(['.', ':']).next().unwrap_or_default();
    let ordinal = host.strip_prefix(set).and_then(|rest| rest.strip_prefix('-'));
    ordinal.is_some_and(|ordinal| ordinal.parse::<u16>().is_ok())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parse_accepts_common_image_formats() {
        for (list, voters) in [
            (
                "server.1=zk-0.zk:2888:3888;2181 server.2=zk-1.zk:2888:3888;0.0.0.0:2181\n\
                 server.3=zk-2:2888:3888:observer;2181",
                Some(vec![1, 2]),
            ),
            ("zk-0.zk:2888:3888::4 zk-1.zk:2888:3888::5", Some(vec![4, 5])),
            ("zk-0.zk:2888:3888;zk-1.zk:2888:3888", Some(vec![1, 2])),
            ("server.1=zk-0:2888:3888 server.2=other-0:2888:3888", None),
        ] {
            assert_eq!(parse_server_list(list, "zk"), voters, "{list}");
        }
    }
}
