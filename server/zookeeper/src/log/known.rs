//! Recognises well-known log messages.

use menagerie_model::ensemble::log::KnownLine;

use super::{faults, signs::is_stack_frame};

const PATTERNS: [(&str, KnownLine); 8] = [
    ("Too many connections from ", KnownLine::TooManyConnections),
    ("fsync-ing the write ahead log in ", KnownLine::SlowFsync),
    ("Len error", KnownLine::PacketTooLarge),
    ("Unreasonable length", KnownLine::PacketTooLarge),
    ("Expiring session 0x", KnownLine::SessionExpired),
    (" at election address ", KnownLine::PeerUnreachable),
    (" as it has seen zxid 0x", KnownLine::ClientAhead),
    ("Not sufficient followers synced", KnownLine::MajorityLost),
];

/// Returns the meaning of a log entry, if it is recognised.
pub fn classify(text: &str) -> Option<KnownLine> {
    let line = || {
        PATTERNS.iter().find(|(pattern, _)| text.contains(pattern)).map(|(_, kind)| kind.clone())
    };
    let lines: Vec<&str> = text.lines().filter(|line| !is_stack_frame(line)).collect();
    faults::find(&lines).map(|found| KnownLine::Fault(found.fault)).or_else(line)
}

/// Returns whether a health check caused the entry. That applies to most lines of a healthy server.
pub fn is_from_probe(text: &str) -> bool {
    let command =
        text.split_once("Processing ").and_then(|(_, rest)| rest.split_once(" command from "));
    let is_tcp_probe = text.contains("it probably closed the socket")
        && text.lines().any(|line| line.ends_with("session = 0x0"));
    let is_admin_probe = text.contains(" running stat") && text.contains("SrvrCommand");
    is_tcp_probe
        || is_admin_probe
        || matches!(command, Some(("ruok" | "srvr" | "mntr" | "stat" | "isro", _)))
}
