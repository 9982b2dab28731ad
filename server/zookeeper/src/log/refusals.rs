//! Recognises the log entries about clients that a server refuses.

use std::net::IpAddr;

use menagerie_model::ensemble::client_problem::Refusal;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RefusedClient {
    pub reason: Refusal,
    pub host: IpAddr,
    /// The attempts that the entry stands for. A server logs some repeated messages only once, with
    /// their number.
    pub attempts: u32,
}

/// Returns the client that an entry says was refused.
pub fn find_refusal(entry: &str) -> Option<RefusedClient> {
    let line = entry.lines().next()?;
    let between = |start: &str, end: &str| Some(line.split_once(start)?.1.split_once(end)?.0);
    let (reason, host) =
        if let Some(address) = between("request for client ", " as it has seen zxid ") {
            (Refusal::LaterZxid, parse_host_with_port(address)?)
        } else if let Some(address) = between("Client ", " failed to SASL authenticate") {
            (Refusal::Login, parse_host_with_port(address)?)
        } else {
            (
                Refusal::TooManyConnections,
                parse_host(between("Too many connections from ", " - max is ")?)?,
            )
        };
    let repeated =
        line.split_once(" times] ").and_then(|(before, _)| before.rsplit_once('[')?.1.parse().ok());
    Some(RefusedClient { reason, host, attempts: repeated.unwrap_or(1) })
}

pub(super) fn parse_host_with_port(text: &str) -> Option<IpAddr> {
    parse_host(text.rsplit_once(':')?.0)
}

/// Parses an address as Java prints it: `/10.0.0.7`, `name/10.0.0.7` or `/[fd00:0:0:0:0:0:0:7%2]`.
pub(super) fn parse_host(text: &str) -> Option<IpAddr> {
    text.rsplit('/').next()?.trim_matches(['[', ']']).split('%').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    const RECORDED: &str = include_str!("../fixtures/log/refusals.log");

    #[test]
    fn recorded_refusals_have_their_reason_and_count() {
        let found: Vec<_> = RECORDED.lines().filter_map(find_refusal).collect();
        assert!(found.iter().all(|refused| refused.host.to_string() == "127.0.0.1"));
        let found: Vec<_> =
            found.iter().map(|refused| (refused.reason, refused.attempts)).collect();
        let too_many = Refusal::TooManyConnections;
        assert_eq!(
            found,
            [
                (Refusal::LaterZxid, 1),
                (Refusal::LaterZxid, 1),
                (Refusal::Login, 1),
                (too_many, 1),
                (too_many, 2)
            ]
        );
    }

    #[test]
    fn ipv6_address_is_normalised() {
        for address in [
            "/[fd00:0:0:0:0:0:0:7]:4000",
            "/fd00:0:0:0:0:0:0:7:4000",
            "api/[fd00:0:0:0:0:0:0:7%2]:4000",
        ] {
            let refused =
                find_refusal(&format!("Client {address} failed to SASL authenticate: {{}}"));
            assert_eq!(refused.unwrap().host.to_string(), "fd00::7", "{address}");
        }
    }

    #[test]
    fn cut_line_names_no_other_address() {
        let mut rng = StdRng::seed_from_u64(74);
        for line in RECORDED.lines().cycle().take(2_000) {
            let start = rng.random_range(0..line.len());
            let part = &line[start..rng.random_range(start..=line.len())];
            assert!(
                find_refusal(part).is_none_or(|refused| refused.host.to_string() == "127.0.0.1"),
                "{part}"
            );
        }
    }
}
