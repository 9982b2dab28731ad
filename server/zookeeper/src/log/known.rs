//! Recognises well-known log messages.

use menagerie_model::ensemble::log::KnownLine;

const LINES: [(&str, KnownLine); 8] = [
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
pub fn known(text: &str) -> Option<KnownLine> {
    let line = || LINES.iter().find(|(words, _)| text.contains(words)).map(|(_, known)| known.clone());
    super::read(text).fault.map(KnownLine::Fault).or_else(line)
}

/// Returns whether a health check caused the entry. That applies to most lines of a healthy server.
pub fn is_of_probe(text: &str) -> bool {
    let command = text.split_once("Processing ").and_then(|(_, rest)| rest.split_once(" command from "));
    let is_of_tcp_probe = text.contains("it probably closed the socket") && text.lines().any(|line| line.ends_with("session = 0x0"));
    let is_of_admin_server = text.contains(" running stat") && text.contains("SrvrCommand");
    is_of_tcp_probe || is_of_admin_server || matches!(command, Some(("ruok" | "srvr" | "mntr" | "stat" | "isro", _)))
}
