//! Parses the response to `srvr`, the only four-letter word that every server from 3.4 to 3.9
//! allows by default. Does no I/O.

use menagerie_core::observed::Mode;
use menagerie_model::{Zxid, ensemble::member::Srvr};

use super::refusal::{self, Refusal};

/// A server's response to `srvr`.
#[derive(Clone, Debug, PartialEq)]
pub enum Reply {
    /// The server is serving, though possibly only reads (`Mode: read-only`).
    Serving(Mode, Srvr),
    /// The server has no leader, or hasn't synced with it yet.
    NotServing,
    /// `srvr` was removed from the whitelist.
    NotWhitelisted,
}

/// The error for text that isn't a ZooKeeper response.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("invalid response to srvr: {0:?}")]
pub struct ParseSrvrError(pub String);

/// Parses a response. Ignores unknown lines, which later versions may add.
pub fn parse(text: &str) -> Result<Reply, ParseSrvrError> {
    match refusal::parse(text) {
        Some(Refusal::NotServing) => return Ok(Reply::NotServing),
        Some(Refusal::NotWhitelisted) => return Ok(Reply::NotWhitelisted),
        None => {}
    }
    parse_serving(text).ok_or_else(|| ParseSrvrError(text.chars().take(80).collect()))
}

/// Returns whether the text has every line that [`parse`] needs. Doesn't wait for the leader's
/// trailing `Proposal sizes` line.
pub fn is_complete(text: &str) -> bool {
    let has_node_count =
        text.rsplit_once("\nNode count: ").is_some_and(|(_, rest)| rest.contains('\n'));
    has_node_count || refusal::is_complete(text)
}

fn parse_serving(text: &str) -> Option<Reply> {
    let field = |name: &str| text.lines().find_map(|line| line.strip_prefix(name)).map(str::trim);
    let (_, latency_avg_ms, latency_max_ms) = parse_latency(field("Latency min/avg/max:")?)?;
    let srvr = Srvr {
        version: parse_version(field("Zookeeper version:")?),
        zxid: Zxid::parse_hex(field("Zxid:")?)?,
        latency_avg_ms,
        latency_max_ms,
        connections: field("Connections:")?.parse().ok()?,
        outstanding: field("Outstanding:")?.parse().ok()?,
        znodes: field("Node count:")?.parse().ok()?,
    };
    Some(Reply::Serving(parse_mode(field("Mode:")?)?, srvr))
}

/// Parses the value of `Mode:`, or of the AdminServer's `server_state`.
pub fn parse_mode(text: &str) -> Option<Mode> {
    match text {
        "leader" => Some(Mode::Leader),
        "follower" => Some(Mode::Follower),
        "observer" => Some(Mode::Observer),
        "standalone" => Some(Mode::Standalone),
        "read-only" => Some(Mode::ReadOnly),
        _ => None,
    }
}

/// Extracts the version number. Releases write `3.9.4-<commit>, built on …`, and Debian writes
/// `3.8.0-${mvngit.commit.id}, built on …`.
pub fn parse_version(text: &str) -> String {
    text.split(['-', ',', ' ']).next().unwrap_or_default().to_owned()
}

/// Parses `min/avg/max`. All are integers before 3.5; since then the average has a fraction.
fn parse_latency(text: &str) -> Option<(f64, f64, f64)> {
    let mut parts =
        text.split('/').map(|part| part.trim().parse::<f64>().ok().filter(|ms| ms.is_finite()));
    Some((parts.next()??, parts.next()??, parts.next()??))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse_stats(text: &str) -> (Mode, Srvr) {
        match parse(text).unwrap() {
            Reply::Serving(mode, srvr) => (mode, srvr),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn debian_version_parses() {
        let (mode, srvr) = parse_stats(include_str!("fixtures/3.8.0-leader.srvr.txt"));
        assert_eq!(mode, Mode::Leader);
        assert_eq!(srvr.version, "3.8.0");
        assert_eq!(
            (srvr.zxid, srvr.latency_avg_ms, srvr.latency_max_ms, srvr.connections, srvr.znodes),
            (Zxid(0x4_0000_015d), 6.4316, 48.0, 2, 200_021)
        );
    }

    #[test]
    fn every_mode_parses() {
        let cases = [
            (include_str!("fixtures/3.9.4-leader.srvr.txt"), Mode::Leader),
            (include_str!("fixtures/3.9.4-follower.srvr.txt"), Mode::Follower),
            (include_str!("fixtures/observer-self.srvr.txt"), Mode::Observer),
            (include_str!("fixtures/standalone.srvr.txt"), Mode::Standalone),
            (include_str!("fixtures/read-only.srvr.txt"), Mode::ReadOnly),
        ];
        for (text, mode) in cases {
            let (parsed_mode, srvr) = parse_stats(text);
            assert_eq!((parsed_mode, srvr.version.as_str()), (mode, "3.9.4"));
            assert!(is_complete(text));
        }
    }

    #[test]
    fn integer_latencies_of_3_4_parse() {
        let text = "Zookeeper version: 3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on \
            03/06/2019 16:18 GMT\nLatency min/avg/max: 0/1/15\nReceived: 1\nSent: 0\nConnections: \
            1\nOutstanding: 0\nZxid: 0x0\nMode: standalone\nNode count: 4\n";
        let (_, srvr) = parse_stats(text);
        assert_eq!((srvr.version.as_str(), srvr.latency_avg_ms), ("3.4.14", 1.0));
    }

    #[test]
    fn leaderless_server_is_not_serving() {
        let text = include_str!("fixtures/no-quorum-ex-leader.srvr.txt");
        assert_eq!(parse(text), Ok(Reply::NotServing));
        assert!(is_complete(text));
    }

    #[test]
    fn whitelist_refusal_is_recognised() {
        let text = "srvr is not executed because it is not in the whitelist.\n";
        assert_eq!(parse(text), Ok(Reply::NotWhitelisted));
        assert!(is_complete(text));
    }

    #[test]
    fn truncated_response_is_incomplete_and_invalid() {
        let response = include_str!("fixtures/3.9.4-follower.srvr.txt");
        let prefixes = (0..response.len())
            .filter(|end| response.is_char_boundary(*end))
            .map(|end| &response[..end]);
        assert!(prefixes.clone().all(|part| !is_complete(part)));
        assert!(parse(&response[..response.len() / 2]).is_err());
        assert!(parse("HTTP/1.1 400 Bad Request\r\n").is_err());
        assert!(parse("").is_err());
    }

    #[test]
    fn leader_response_is_complete_before_proposal_sizes() {
        let response = include_str!("fixtures/3.9.4-leader.srvr.txt");
        let cut = response.find("Proposal sizes").unwrap();
        assert!(is_complete(&response[..cut]));
        assert!(parse(&response[..cut]).is_ok());
    }
}
