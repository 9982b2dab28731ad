//! Parses the response to `srvr`, the only four-letter word that every server from 3.4 to 3.9 allows by default. Does no I/O.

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
pub struct NotSrvr(pub String);

/// Parses a response. Ignores unknown lines, which later versions may add.
pub fn parse(text: &str) -> Result<Reply, NotSrvr> {
    match refusal::read(text) {
        Some(Refusal::NotServing) => return Ok(Reply::NotServing),
        Some(Refusal::NotWhitelisted) => return Ok(Reply::NotWhitelisted),
        None => {}
    }
    serving(text).ok_or_else(|| NotSrvr(text.chars().take(80).collect()))
}

/// Returns whether the text has every line that [`parse`] needs. Doesn't wait for the leader's trailing `Proposal sizes` line.
pub fn complete(text: &str) -> bool {
    let counted = text.rsplit_once("\nNode count: ").is_some_and(|(_, rest)| rest.contains('\n'));
    counted || refusal::complete(text)
}

fn serving(text: &str) -> Option<Reply> {
    let field = |name: &str| text.lines().find_map(|line| line.strip_prefix(name)).map(str::trim);
    let (_, latency_avg_ms, latency_max_ms) = latency(field("Latency min/avg/max:")?)?;
    let srvr = Srvr {
        version: version(field("Zookeeper version:")?),
        zxid: Zxid::parse_hex(field("Zxid:")?)?,
        latency_avg_ms,
        latency_max_ms,
        connections: field("Connections:")?.parse().ok()?,
        outstanding: field("Outstanding:")?.parse().ok()?,
        znodes: field("Node count:")?.parse().ok()?,
    };
    Some(Reply::Serving(mode(field("Mode:")?)?, srvr))
}

/// Parses the value of `Mode:`, or of the AdminServer's `server_state`.
pub fn mode(word: &str) -> Option<Mode> {
    match word {
        "leader" => Some(Mode::Leader),
        "follower" => Some(Mode::Follower),
        "observer" => Some(Mode::Observer),
        "standalone" => Some(Mode::Standalone),
        "read-only" => Some(Mode::ReadOnly),
        _ => None,
    }
}

/// Extracts the version number. Releases write `3.9.4-<commit>, built on …`, and Debian writes `3.8.0-${mvngit.commit.id}, built on …`.
pub fn version(text: &str) -> String {
    text.split(['-', ',', ' ']).next().unwrap_or_default().to_owned()
}

/// Parses `min/avg/max`. All are integers before 3.5; since then the average has a fraction.
fn latency(text: &str) -> Option<(f64, f64, f64)> {
    let mut parts = text.split('/').map(|part| part.trim().parse::<f64>().ok().filter(|ms| ms.is_finite()));
    Some((parts.next()??, parts.next()??, parts.next()??))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> (Mode, Srvr) {
        match parse(text).unwrap() {
            Reply::Serving(mode, srvr) => (mode, srvr),
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn debian_version_parses() {
        let (mode, srvr) = read(include_str!("fixtures/3.8.0-leader.srvr.txt"));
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
            let (read, srvr) = read(text);
            assert_eq!((read, srvr.version.as_str()), (mode, if mode == Mode::Leader { "3.9.4" } else { srvr.version.as_str() }));
            assert!(complete(text));
        }
    }

    #[test]
    fn integer_latencies_of_3_4_parse() {
        let text = "Zookeeper version: 3.4.14-4c25d480e66aadd371de8bd2fd8da255ac140bcf, built on 03/06/2019 16:18 GMT\nLatency min/avg/max: 0/1/15\nReceived: 1\nSent: 0\nConnections: 1\nOutstanding: 0\nZxid: 0x0\nMode: standalone\nNode count: 4\n";
        let (_, srvr) = read(text);
        assert_eq!((srvr.version.as_str(), srvr.latency_avg_ms), ("3.4.14", 1.0));
    }

    #[test]
    fn leaderless_server_is_not_serving() {
        let text = include_str!("fixtures/no-quorum-ex-leader.srvr.txt");
        assert_eq!(parse(text), Ok(Reply::NotServing));
        assert!(complete(text));
    }

    #[test]
    fn whitelist_refusal_is_recognised() {
        let text = "srvr is not executed because it is not in the whitelist.\n";
        assert_eq!(parse(text), Ok(Reply::NotWhitelisted));
        assert!(complete(text));
    }

    #[test]
    fn truncated_response_is_incomplete_and_invalid() {
        let whole = include_str!("fixtures/3.9.4-follower.srvr.txt");
        let cuts = (0..whole.len()).filter(|end| whole.is_char_boundary(*end)).map(|end| &whole[..end]);
        assert!(cuts.clone().all(|part| !complete(part)));
        assert!(parse(&whole[..whole.len() / 2]).is_err());
        assert!(parse("HTTP/1.1 400 Bad Request\r\n").is_err());
        assert!(parse("").is_err());
    }

    #[test]
    fn leader_response_is_complete_before_proposal_sizes() {
        let whole = include_str!("fixtures/3.9.4-leader.srvr.txt");
        let cut = whole.find("Proposal sizes").unwrap();
        assert!(complete(&whole[..cut]));
        assert!(parse(&whole[..cut]).is_ok());
    }
}
