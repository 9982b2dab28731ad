//! Collects the signs in a container's log. It keeps only lines that it recognises, because the
//! rest of a log can contain anything.

use menagerie_core::observed::{ConnectFailure, Inspection, Peer, Sighting, Sign};
use menagerie_model::{
    ServerFault, Timestamp, Zxid,
    ensemble::{explanation::ClueSource, log::message_of},
};
use time::{OffsetDateTime, format_description::well_known::Rfc3339};

use super::{
    entries::is_trace_line,
    faults::{self, JavaAddress, parse_address},
    json, mask_secrets,
};

const MAX_QUOTE_CHARS: usize = 240;
/// The message and its chain of exceptions, without their stack frames.
const MAX_ENTRY_LINES: usize = 12;
/// The shortest session timeout is usually 4 s.
const LONG_PAUSE_MS: u64 = 3_000;

/// Adds the lines of a log to an inspection.
pub struct LogScanner {
    inspection: Inspection,
    /// The time and the lines of the entry that is being read.
    pending: Option<(Timestamp, Vec<String>)>,
}

impl LogScanner {
    pub const fn new(inspection: Inspection) -> Self {
        Self { inspection, pending: None }
    }

    /// Adds a line that starts with a Kubernetes timestamp.
    pub fn push(&mut self, line: &str) {
        let Some((timestamp, text)) = line.split_once(' ') else { return };
        if is_stack_frame(text) {
            return;
        }
        let Ok(at) = OffsetDateTime::parse(timestamp, &Rfc3339).map(Timestamp::from) else {
            return;
        };
        self.inspection.log_until = self.inspection.log_until.max(Some(at));
        match (json::parse(text), &mut self.pending) {
            // The thread is a field of its own.
            (Some(_), _) if faults::is_from_foreign_thread(text) => {}
            (Some((_, entry)), _) => {
                let lines = entry.lines().filter(|line| !is_stack_frame(line));
                self.begin(at, lines.take(MAX_ENTRY_LINES).map(str::to_owned).collect());
            }
            (None, Some((_, lines))) if is_trace_line(text) => {
                if lines.len() < MAX_ENTRY_LINES {
                    lines.push(text.to_owned());
                }
            }
            (None, _) => self.begin(at, vec![text.to_owned()]),
        }
    }

    pub fn finish(mut self) -> Inspection {
        self.end_entry();
        for sighting in &mut self.inspection.sightings {
            sighting.text = quote(&sighting.text);
        }
        self.inspection
    }

    fn begin(&mut self, at: Timestamp, lines: Vec<String>) {
        self.end_entry();
        self.pending = Some((at, lines));
    }

    fn end_entry(&mut self) {
        let Some((at, lines)) = self.pending.take() else { return };
        let lines: Vec<&str> = lines.iter().map(String::as_str).collect();
        if let Some((sign, text)) = find_sign(&lines) {
            self.inspection.add(Sighting { sign, at, source: ClueSource::Log, text });
        }
    }
}

/// Makes a text fit to be shown as evidence: short, on one line, and with secrets masked.
pub fn quote(text: &str) -> String {
    let line: String = text
        .chars()
        .map(|c| if c.is_control() { ' ' } else { c })
        .filter(|c| !is_bidi_control(*c))
        .collect();
    let masked = mask_secrets(line.trim());
    match masked.char_indices().nth(MAX_QUOTE_CHARS) {
        Some((end, _)) => format!("{}…", &masked[..end]),
        None => masked,
    }
}

const fn is_bidi_control(c: char) -> bool {
    matches!(
        c,
        '\u{61c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
    )
}

pub(super) fn is_stack_frame(line: &str) -> bool {
    line.starts_with("\tat ") || line.starts_with("\t... ")
}

/// The name of a server's main thread ends with its client ports.
const NO_CLIENT_PORT: &str = "(plain=disabled)(secure=disabled)";

fn find_sign(lines: &[&str]) -> Option<(Sign, String)> {
    let (head, trace) = lines.split_first()?;
    if faults::is_from_foreign_thread(head) {
        return None;
    }
    let message = message_of(head);
    if let Some(sign) = parse_progress(message) {
        if sign == Sign::Served && head.contains(NO_CLIENT_PORT) {
            let fault = Sign::Fault { fault: ServerFault::NoClientPort, is_general: false };
            return Some((fault, format!("{NO_CLIENT_PORT} {message}")));
        }
        return Some((sign, message.to_owned()));
    }
    if let Some(found) = faults::find(lines) {
        return Some((
            Sign::Fault { fault: found.fault, is_general: found.is_general },
            message_of(found.line).to_owned(),
        ));
    }
    let exception = trace.first().copied().unwrap_or_default();
    Some((parse_connect_failure(message, exception)?, format!("{message}: {exception}")))
}

/// Parses the lines that tell how far a server has got.
fn parse_progress(message: &str) -> Option<Sign> {
    if let Some(myid) = number_after(message, "; n.sid:") {
        return myid.parse().ok().map(Sign::VoteOf);
    }
    if let Some(zxid) = number_after(message, ", proposed zxid=") {
        return Zxid::parse_hex(zxid).map(Sign::LastZxid);
    }
    if let Some(ms) = number_after(message, "): pause of approximately ") {
        let pause_ms: u64 = ms.trim_end_matches("ms").parse().ok()?;
        return (pause_ms >= LONG_PAUSE_MS).then_some(Sign::LongPause);
    }
    if let Some((_, address)) = message.split_once("election bind port: ") {
        let ip: std::net::IpAddr = parse_address(address)?.ip?.parse().ok()?;
        return ip.is_loopback().then_some(Sign::ElectionPortOnLoopback);
    }
    if message.contains("Unexpected empty data tree") {
        return Some(Sign::EmptyTree);
    }
    let serves = message.contains("Peer state changed: ") && message.ends_with(" - broadcast");
    serves.then_some(Sign::Served)
}

fn number_after<'a>(message: &'a str, label: &str) -> Option<&'a str> {
    let (_, rest) = message.split_once(label)?;
    rest.split(|c: char| !c.is_ascii_alphanumeric()).next()
}

/// Parses `Cannot open channel to 2 at election address zk-1.zk/10.0.0.7:3888`, and a follower's
/// attempts to reach its leader.
fn parse_connect_failure(message: &str, exception: &str) -> Option<Sign> {
    let failure = if exception.contains("Connection refused") {
        ConnectFailure::Refused
    } else if exception.to_ascii_lowercase().contains("connect timed out")
        || exception.contains("NoRouteToHostException")
    {
        ConnectFailure::NoAnswer
    } else {
        ConnectFailure::Other
    };
    if let Some((_, rest)) = message.split_once("remaining init limit") {
        let (_, address) = rest.split_once("connecting to ")?;
        return Some(Sign::LeaderUnreachable(parse_address(address)?.ip?, failure));
    }
    let (_, rest) = message.split_once("Cannot open ")?;
    let (_, rest) = rest.split_once("channel to ")?;
    let (myid, address) = rest.split_once(" at election address ")?;
    let JavaAddress { host, ip: address, .. } = parse_address(address)?;
    let host = if host.is_empty() { address.clone()? } else { host };
    Some(Sign::PeerUnreachable(Peer { myid: myid.parse().ok()?, host, address }, failure))
}

#[cfg(test)]
mod tests {
    use menagerie_model::ServerFault;
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    /// Logs of ZooKeeper 3.9.4 servers, each with the named fault injected.
    const SAMPLES: [(&str, &str); 17] = [
        ("admin-port-taken", include_str!("../fixtures/log/admin-port-taken.txt")),
        ("certificate-expired", include_str!("../fixtures/log/certificate-expired.txt")),
        ("config-invalid", include_str!("../fixtures/log/config-invalid.txt")),
        ("data-broken", include_str!("../fixtures/log/data-broken.txt")),
        ("data-forbidden", include_str!("../fixtures/log/data-forbidden.txt")),
        ("disk-full", include_str!("../fixtures/log/disk-full.txt")),
        ("epoch-ahead", include_str!("../fixtures/log/epoch-ahead.txt")),
        ("epoch-outdated", include_str!("../fixtures/log/epoch-outdated.txt")),
        ("heap-exhausted", include_str!("../fixtures/log/heap-exhausted.txt")),
        ("id-missing", include_str!("../fixtures/log/id-missing.txt")),
        ("id-no-number", include_str!("../fixtures/log/id-no-number.txt")),
        ("id-of-another", include_str!("../fixtures/log/id-of-another.txt")),
        ("id-taken", include_str!("../fixtures/log/id-taken.txt")),
        ("id-unlisted", include_str!("../fixtures/log/id-unlisted.txt")),
        ("others-away", include_str!("../fixtures/log/others-away.txt")),
        ("own-name-unknown", include_str!("../fixtures/log/own-name-unknown.txt")),
        ("transaction-too-large", include_str!("../fixtures/log/transaction-too-large.txt")),
    ];

    fn expected(name: &str) -> Option<ServerFault> {
        Some(match name {
            "admin-port-taken" => ServerFault::AdminPortTaken,
            "certificate-expired" => ServerFault::CertificateExpired,
            "config-invalid" => ServerFault::ConfigInvalid,
            "data-broken" => ServerFault::SnapshotMissing,
            "data-forbidden" => ServerFault::DataForbidden,
            "disk-full" => ServerFault::DiskFull { volumes: vec![] },
            "epoch-ahead" => ServerFault::EpochAhead,
            "epoch-outdated" => ServerFault::EpochOutdated,
            "heap-exhausted" => ServerFault::HeapExhausted,
            "id-missing" | "id-no-number" => ServerFault::IdMissing,
            "own-name-unknown" => {
                ServerFault::HostsUnknown { hosts: vec!["zk-0.zk.invalid".into()] }
            }
            "transaction-too-large" => ServerFault::TransactionTooLarge { bytes: 3_060_048 },
            "id-of-another" => {
                ServerFault::CannotListen { address: Some("203.0.113.9:22311".into()) }
            }
            "id-taken" => ServerFault::IdTaken,
            "id-unlisted" => ServerFault::IdUnlisted { id: "4".into() },
            _ => return None,
        })
    }

    fn scan(log: &str) -> Vec<Sighting> {
        let mut scanner = LogScanner::new(Inspection::default());
        log.lines().for_each(|line| scanner.push(&format!("2026-12-21T09:58:52Z {line}")));
        scanner.finish().sightings
    }

    fn fault(log: &str) -> Option<ServerFault> {
        scan(log).into_iter().find_map(|sighting| {
            if let Sign::Fault { fault, .. } = sighting.sign { Some(fault) } else { None }
        })
    }

    fn peers(log: &str) -> Vec<Peer> {
        let signs = scan(log).into_iter().map(|sighting| sighting.sign);
        signs
            .filter_map(
                |sign| if let Sign::PeerUnreachable(peer, _) = sign { Some(peer) } else { None },
            )
            .collect()
    }

    #[test]
    fn fault_is_found_in_real_logs() {
        for (name, log) in SAMPLES {
            assert_eq!(fault(log), expected(name), "{name}");
        }
    }

    #[test]
    fn leader_without_any_client_port_has_a_fault() {
        let line = |plain| {
            format!(
                "2027-01-10 03:23:37,954 [myid:] - INFO  [QuorumPeer[myid=1](plain={plain})\
                 (secure=disabled):o.a.z.s.q.QuorumPeer@920] - Peer state changed: leading - broadcast"
            )
        };
        assert_eq!(fault(&line("disabled")), Some(ServerFault::NoClientPort));
        assert_eq!(fault(&line("127.77.0.1:2181")), None);
    }

    #[test]
    fn sync_is_recorded_after_the_fault_that_it_may_have_ended() {
        let sightings = scan(&format!(
            "{}\nINFO [QuorumPeer@920] - Peer state changed: following - broadcast",
            SAMPLES[6].1
        ));
        assert!(
            matches!(
                sightings[..],
                [Sighting { sign: Sign::Fault { .. }, .. }, Sighting { sign: Sign::Served, .. }]
            ),
            "{sightings:?}"
        );
    }

    #[test]
    fn text_of_a_client_is_no_fault() {
        assert_eq!(
            fault(
                "INFO [ProcessThread(sid:0 cport:2181)::PrepRequestProcessor@653] - Error Path:/No \
                 space left on device"
            ),
            None
        );
    }

    #[test]
    fn only_a_denied_data_file_is_a_fault() {
        let denied = |path: &str| {
            fault(&format!("java.io.FileNotFoundException: {path} (Permission denied)"))
        };
        assert_eq!(
            [denied("/data/version-2/log.1"), denied("/logs/zookeeper.log")],
            [Some(ServerFault::DataForbidden), None]
        );
    }

    #[test]
    fn length_that_no_client_can_write_means_a_damaged_file() {
        for length in ["1633771873", "-2"] {
            assert_eq!(
                fault(&format!("java.io.IOException: Unreasonable length = {length}")),
                Some(ServerFault::DataBroken)
            );
        }
    }

    #[test]
    fn quote_is_masked_before_it_is_cut() {
        let sightings =
            scan(&format!("Unrecognized option: --password=hunter2\u{202e}{}", "x".repeat(500)));
        assert_eq!(sightings[0].text, "Unrecognized option: --password=[masked]");
        assert_eq!(quote(&"词".repeat(500)).chars().count(), MAX_QUOTE_CHARS + 1);
    }

    #[test]
    fn unreachable_peers_include_attempted_address() {
        let local_peer =
            |myid| Peer { myid, host: "127.0.0.1".into(), address: Some("127.0.0.1".into()) };
        assert_eq!(peers(SAMPLES[14].1), [local_peer(2), local_peer(3)]);
        let parse = |address: &str| {
            peers(&format!("WARN - Cannot open channel to 2 at election address {address}")).pop()
        };
        let peer = |host: &str, address: Option<&str>| {
            Some(Peer { myid: 2, host: host.into(), address: address.map(str::to_owned) })
        };
        assert_eq!(parse("zk-1.zk/10.0.0.7:3888"), peer("zk-1.zk", Some("10.0.0.7")));
        assert_eq!(
            parse("zk-1.zk/[fd00:0:0:0:0:0:0:7]:3888"),
            peer("zk-1.zk", Some("fd00:0:0:0:0:0:0:7"))
        );
        assert_eq!(parse("zk-1.zk/<unresolved>:3888"), peer("zk-1.zk", None));
        assert_eq!(parse("zk-1.zk:3888"), peer("zk-1.zk", None));
        assert_eq!(parse("<b>zk</b>:3888"), None);
    }

    #[test]
    fn random_text_yields_only_valid_hosts_and_short_quotes() {
        let mut rng = StdRng::seed_from_u64(17);
        let fragments = [
            "My id ",
            " not in the peer list",
            "Cannot open channel to ",
            " at election address ",
            "; n.sid:",
            "@1] - ",
            "\n",
            "/",
            ":",
            "3888",
            "x",
            "é",
            "4",
        ];
        for _ in 0..5_000 {
            let text: String = (0..rng.random_range(0..12))
                .map(|_| fragments[rng.random_range(0..fragments.len())])
                .collect();
            assert!(peers(&text).iter().all(|peer| peer.host.is_ascii()), "{text:?}");
            assert!(
                scan(&text)
                    .iter()
                    .all(|sighting| sighting.text.chars().count() <= MAX_QUOTE_CHARS + 1),
                "{text:?}"
            );
        }
    }
}
