//! Diagnoses from a server's log why it isn't serving. The patterns are lines that real servers logged just before exiting, or repeatedly
//! while they couldn't join.
//!
//! Only recognised values are extracted, because the rest of a log can contain anything.

mod entries;
mod json;
mod known;
mod secrets;

use menagerie_core::observed::{CrashLog, UnreachablePeer};
use menagerie_model::ServerFault;

pub use self::{
    entries::EntryParser,
    known::{classify, is_from_probe},
    secrets::{MASK, mask_secrets},
};

/// Messages that identify the root cause, wherever they appear in the log.
const CAUSES: [(&str, ServerFault); 11] = [
    ("No space left on device", ServerFault::DiskFull { volumes: Vec::new() }),
    ("Disk quota exceeded", ServerFault::DiskFull { volumes: Vec::new() }),
    ("OutOfMemoryError: Java heap space", ServerFault::HeapExhausted),
    ("The current epoch, ", ServerFault::EpochOutdated),
    ("No snapshot found, but there are log entries", ServerFault::DataBroken),
    (" is less than accepted epoch, ", ServerFault::EpochAhead),
    ("myid file is missing", ServerFault::IdMissing),
    ("IllegalArgumentException: serverid ", ServerFault::IdMissing),
    ("server with our own ID", ServerFault::IdTaken),
    ("Unable to start AdminServer", ServerFault::AdminPortTaken),
    ("CertificateExpiredException", ServerFault::CertificateExpired),
];
/// Generic failure messages, used only if no root cause is found.
const SYMPTOMS: [(&str, ServerFault); 3] = [
    ("Unable to access datadir", ServerFault::DataForbidden),
    ("Unable to load database on disk", ServerFault::DataBroken),
    ("Invalid config, exiting abnormally", ServerFault::ConfigInvalid),
];
/// The maximum length of a host name or address, including the port.
const MAX_ADDRESS_LEN: usize = 300;

/// Extracts the fault and the unreachable peers from the tail of a log. The newest line of each kind wins.
pub fn diagnose(log: &str) -> CrashLog {
    let log = &json::flatten(log);
    let find_fault = |table: &[(&str, ServerFault)]| {
        let match_line = |line: &str| table.iter().find(|(pattern, _)| line.contains(pattern)).map(|(_, fault)| fault.clone());
        log.lines().rev().find_map(match_line)
    };
    let fault = log
        .lines()
        .rev()
        .find_map(parse_unlisted_id)
        .or_else(|| find_fault(&CAUSES))
        .or_else(|| log.lines().rev().find_map(parse_too_large))
        .or_else(|| find_bind_failure(log))
        .or_else(|| find_fault(&SYMPTOMS));
    let mut unreachable: Vec<UnreachablePeer> = Vec::new();
    for peer in log.lines().rev().filter_map(parse_unreachable_peer) {
        if !unreachable.iter().any(|known| known.myid == peer.myid) {
            unreachable.push(peer);
        }
    }
    unreachable.sort_by_key(|peer| peer.myid);
    CrashLog { fault, unreachable }
}

fn parse_unlisted_id(line: &str) -> Option<ServerFault> {
    let (id, _) = line.split_once("My id ")?.1.split_once(" not in the peer list")?;
    Some(id).filter(|id| is_number(id)).map(|id| ServerFault::IdUnlisted { id: id.to_owned() })
}

/// Detects an oversized transaction. A client's oversized request is logged as "Len error" instead.
fn parse_too_large(line: &str) -> Option<ServerFault> {
    let bytes = line.split_once("Unreasonable length = ")?.1.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
    Some(ServerFault::TransactionTooLarge { bytes })
}

/// Detects a failure to bind. A server listens on the address that its server list gives for its ID, and that name might not resolve, or
/// might resolve to another pod.
fn find_bind_failure(log: &str) -> Option<ServerFault> {
    let lines: Vec<&str> = log.lines().collect();
    let is_failure = |line: &str| line.contains("Cannot assign requested address") || line.contains("SocketException: Unresolved address");
    let pair = lines.windows(2).rev().find(|window| is_failure(window[1]))?;
    Some(match pair[0].split_once("while listening to address ").and_then(|(_, address)| parse_address(address)) {
        Some((host, None, _)) => ServerFault::HostsUnknown { hosts: vec![host] },
        Some((host, Some(ip), port)) => {
            ServerFault::CannotListen { address: Some(format!("{}:{port}", if host.is_empty() { ip } else { host })) }
        }
        None => ServerFault::CannotListen { address: None },
    })
}

/// Parses a line such as `Cannot open channel to 2 at election address zk-1.zk/10.0.0.7:3888`.
fn parse_unreachable_peer(line: &str) -> Option<UnreachablePeer> {
    let (myid, address) = line.split_once("Cannot open ")?.1.split_once("channel to ")?.1.split_once(" at election address ")?;
    let (host, address, _) = parse_address(address)?;
    let host = if host.is_empty() { address.clone()? } else { host };
    Some(UnreachablePeer { myid: myid.parse().ok()?, host, address })
}

/// Parses a Java socket address into host, IP address and port: `zk-1.zk/10.0.0.7:3888` or `/10.0.0.7:3888`. An unresolved name appears as
/// `zk-1.zk/<unresolved>:3888`, or as `zk-1.zk:3888` in older versions.
fn parse_address(text: &str) -> Option<(String, Option<String>, String)> {
    let token = text.split_whitespace().next().filter(|word| word.len() <= MAX_ADDRESS_LEN)?;
    let (host_and_ip, port) = token.rsplit_once(':').filter(|(_, port)| is_number(port))?;
    let (host, address) = host_and_ip.split_once('/').map_or((host_and_ip, None), |(host, address)| (host, Some(address)));
    let address = address.map(|address| address.trim_matches(['[', ']'])).filter(|address| *address != "<unresolved>");
    let is_valid = |text: &str| text.chars().all(|char| char.is_ascii_alphanumeric() || "-._:%".contains(char));
    (is_valid(host) && address.is_none_or(is_valid)).then(|| (host.to_owned(), address.map(str::to_owned), port.to_owned()))
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.len() <= 20 && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use rand::{Rng as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    /// Logs of ZooKeeper 3.9.4 servers, each with the named fault injected.
    const SAMPLES: [(&str, &str); 17] = [
        ("admin-port-taken", include_str!("fixtures/log/admin-port-taken.txt")),
        ("certificate-expired", include_str!("fixtures/log/certificate-expired.txt")),
        ("config-invalid", include_str!("fixtures/log/config-invalid.txt")),
        ("data-broken", include_str!("fixtures/log/data-broken.txt")),
        ("data-forbidden", include_str!("fixtures/log/data-forbidden.txt")),
        ("disk-full", include_str!("fixtures/log/disk-full.txt")),
        ("epoch-ahead", include_str!("fixtures/log/epoch-ahead.txt")),
        ("epoch-outdated", include_str!("fixtures/log/epoch-outdated.txt")),
        ("heap-exhausted", include_str!("fixtures/log/heap-exhausted.txt")),
        ("id-missing", include_str!("fixtures/log/id-missing.txt")),
        ("id-no-number", include_str!("fixtures/log/id-no-number.txt")),
        ("id-of-another", include_str!("fixtures/log/id-of-another.txt")),
        ("id-taken", include_str!("fixtures/log/id-taken.txt")),
        ("id-unlisted", include_str!("fixtures/log/id-unlisted.txt")),
        ("others-away", include_str!("fixtures/log/others-away.txt")),
        ("own-name-unknown", include_str!("fixtures/log/own-name-unknown.txt")),
        ("transaction-too-large", include_str!("fixtures/log/transaction-too-large.txt")),
    ];

    fn expected(name: &str) -> Option<ServerFault> {
        Some(match name {
            "admin-port-taken" => ServerFault::AdminPortTaken,
            "certificate-expired" => ServerFault::CertificateExpired,
            "config-invalid" => ServerFault::ConfigInvalid,
            "data-broken" => ServerFault::DataBroken,
            "data-forbidden" => ServerFault::DataForbidden,
            "disk-full" => ServerFault::DiskFull { volumes: vec![] },
            "epoch-ahead" => ServerFault::EpochAhead,
            "epoch-outdated" => ServerFault::EpochOutdated,
            "heap-exhausted" => ServerFault::HeapExhausted,
            "id-missing" | "id-no-number" => ServerFault::IdMissing,
            "own-name-unknown" => ServerFault::HostsUnknown { hosts: vec!["zk-0.zk.invalid".into()] },
            "transaction-too-large" => ServerFault::TransactionTooLarge { bytes: 3_060_048 },
            "id-of-another" => ServerFault::CannotListen { address: Some("203.0.113.9:22311".into()) },
            "id-taken" => ServerFault::IdTaken,
            "id-unlisted" => ServerFault::IdUnlisted { id: "4".into() },
            _ => return None,
        })
    }

    #[test]
    fn diagnose_finds_fault_in_real_logs() {
        for (name, log) in SAMPLES {
            assert_eq!(diagnose(log).fault, expected(name), "{name}");
        }
    }

    #[test]
    fn unreachable_peers_include_attempted_address() {
        let peers = diagnose(SAMPLES[14].1).unreachable;
        let local_peer = |myid| UnreachablePeer { myid, host: "127.0.0.1".into(), address: Some("127.0.0.1".into()) };
        assert_eq!(peers, [local_peer(2), local_peer(3)]);
        let parse = |address: &str| diagnose(&format!("WARN - Cannot open channel to 2 at election address {address}")).unreachable.pop();
        let peer =
            |host: &str, address: Option<&str>| Some(UnreachablePeer { myid: 2, host: host.into(), address: address.map(str::to_owned) });
        assert_eq!(parse("zk-1.zk/10.0.0.7:3888"), peer("zk-1.zk", Some("10.0.0.7")));
        assert_eq!(parse("zk-1.zk/[fd00:0:0:0:0:0:0:7]:3888"), peer("zk-1.zk", Some("fd00:0:0:0:0:0:0:7")));
        assert_eq!(parse("zk-1.zk/<unresolved>:3888"), peer("zk-1.zk", None));
        assert_eq!(parse("zk-1.zk:3888"), peer("zk-1.zk", None));
        assert_eq!(parse("<b>zk</b>:3888"), None);
    }

    #[test]
    fn random_text_yields_only_valid_hosts() {
        let mut rng = StdRng::seed_from_u64(17);
        let fragments =
            ["My id ", " not in the peer list", "Cannot open channel to ", " at election address ", "\n", "/", ":", "3888", "x", "é", "4"];
        for _ in 0..20_000 {
            let text: String = (0..rng.random_range(0..12)).map(|_| fragments[rng.random_range(0..fragments.len())]).collect();
            let crash_log = diagnose(&text);
            assert!(crash_log.unreachable.iter().all(|peer| peer.host.is_ascii() && peer.host.len() <= MAX_ADDRESS_LEN), "{text:?}");
        }
    }
}
