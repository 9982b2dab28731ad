//! Infers start-up settings from the objects: the heap size, and features open to any client. A value stays unknown if configuration that
//! isn't visible could override it.

use menagerie_core::observed::Startup;
use menagerie_model::{
    ensemble::{driver::DriverKind, finding::SkippedBy},
    kubernetes::quantity::Quantity,
};

use super::{Container, GatheredSet, directories, layout::variable, secure_port, server, server_list, tls_candidates};
use crate::{
    custom::HEAP,
    driver::{
        Gathered, OwnerObject,
        facts::{at, text},
    },
    flags, mark,
};

/// Variables that set the heap in MiB, for ZooKeeper's start script and for Bitnami's.
const HEAPS: [&str; 2] = [HEAP, "ZOO_HEAP_SIZE"];

pub fn startup(gathered: &Gathered) -> Startup {
    let of = |set: &GatheredSet| Some(of_set(gathered, set, server(&set.stateful_set)?));
    gathered.sets.iter().filter_map(of).reduce(Startup::with).unwrap_or_default()
}

fn of_set(gathered: &Gathered, set: &GatheredSet, container: &Container) -> Startup {
    if mark::is_ours(&set.stateful_set.metadata) {
        let heap_mb = variable(container, flags::OUR_HEAP).and_then(|heap_mb| heap_mb.parse().ok());
        return Startup { heap_mb, heap_above_limit: above_limit(container, heap_mb), ..Startup::default() };
    }
    let operator = gathered.owners.last().filter(|owner| owner.driver == DriverKind::Pravega);
    let by_image = directories::are_settings_of_the_image(container);
    let lines = variable(container, flags::LINES).filter(|_| by_image);
    let flags = flags::OF_THE_HEAP.iter().chain([&flags::FIRST]).filter_map(|name| variable(container, name));
    let mut told: Vec<(String, String)> =
        flags.chain(lines).flat_map(str::split_whitespace).filter_map(flags::setting).map(owned).collect();
    told.extend(operator.map(added).unwrap_or_default());
    let configured_port = told.iter().find(|(key, _)| key == flags::SECURE_PORT).and_then(|(_, port)| port.parse().ok());
    let is_seen = is_plain(container) && (by_image || operator.is_some_and(|operator| is_upstream(gathered, operator)));
    let heap_mb = heap_mb(container).filter(|_| is_plain(container));
    Startup {
        heap_mb,
        heap_above_limit: above_limit(container, heap_mb),
        acls_skipped: match operator {
            Some(operator) => skips(operator).then_some(SkippedBy::Operator),
            None => told.contains(&owned((flags::SKIP_ACL, "yes"))).then_some(SkippedBy::Settings),
        },
        copies_open: is_seen && !flags::are_copies_off(told.iter().map(|(key, value)| (key.as_str(), value.as_str()))),
        secure_port: secure_port(container),
        listed_voters: server_list::voters(container, set.stateful_set.metadata.name.as_deref().unwrap_or_default()),
        tls_candidates: tls_candidates(container, configured_port),
    }
}

fn above_limit(container: &Container, heap_mb: Option<u32>) -> Option<(u32, u32)> {
    let limit = Quantity::parse(&container.resources.as_ref()?.limits.as_ref()?.get("memory")?.0)?;
    heap_mb.zip(u32::try_from(limit.mib()).ok()).filter(|(heap_mb, limit_mb)| *limit_mb > 0 && heap_mb >= limit_mb)
}

fn owned((key, value): (&str, &str)) -> (String, String) {
    (key.to_owned(), value.to_owned())
}

/// Returns whether every relevant variable has a literal value in the template.
fn is_plain(container: &Container) -> bool {
    let mut elsewhere = container.env.iter().flatten().filter(|variable| variable.value.is_none()).map(|variable| variable.name.as_str());
    container.env_from.iter().flatten().next().is_none() && !elsewhere.any(|name| flags::is_read(name) || HEAPS.contains(&name))
}

/// Returns the heap size if all sources agree. Otherwise the image decides which one wins, so it is unknown.
fn heap_mb(container: &Container) -> Option<u32> {
    let numbers = HEAPS.iter().filter_map(|name| variable(container, name)).map(|heap_mb| heap_mb.parse().ok());
    let flags = flags::OF_THE_HEAP.iter().filter_map(|name| variable(container, name)).flat_map(str::split_whitespace);
    let mut told: Vec<Option<u32>> = numbers.chain(flags.filter_map(flags::heap).map(mebibytes)).collect();
    told.dedup();
    if let [only] = told[..] { only } else { None }
}

/// Converts `512m`, `2g`, `524288k` or a number of bytes to MiB.
fn mebibytes(amount: &str) -> Option<u32> {
    let number = amount.trim_end_matches(|unit: char| unit.is_ascii_alphabetic());
    let bytes = match amount[number.len()..].to_ascii_lowercase().as_str() {
        "" => 1,
        "k" => 1 << 10,
        "m" => 1 << 20,
        "g" => 1 << 30,
        _ => return None,
    };
    u32::try_from(number.parse::<u64>().ok()?.checked_mul(bytes)? >> 20).ok()
}

/// Returns whether ACL checks are off. The pravega operator (v0.2.15) always writes `skipACL=yes`; the fork takes the value from the
/// resource.
fn skips(operator: &OwnerObject) -> bool {
    // Only the upstream operator reports this condition.
    let is_pravegas = operator.body.status["conditions"].as_array().is_some_and(|all| all.iter().any(|one| one["type"] == "PodsReady"));
    is_pravegas || text(&operator.body.spec, &["config", flags::SKIP_ACL]) != Some("no")
}

/// Returns the extra entries that the operator writes to `zoo.cfg`.
fn added(operator: &OwnerObject) -> Vec<(String, String)> {
    let added = at(&operator.body.spec, &["config", "additionalConfig"]).and_then(|added| added.as_object());
    added.into_iter().flatten().filter_map(|(key, value)| Some((key.clone(), value.as_str()?.to_owned()))).collect()
}

/// Returns whether this is the upstream operator, whose `zoo.cfg` is known. That of the fork, which OpenSaola uses, isn't.
fn is_upstream(gathered: &Gathered, operator: &OwnerObject) -> bool {
    gathered.owners.len() == 1 && at(&operator.body.spec, &["config", flags::SKIP_ACL]).is_none()
}
