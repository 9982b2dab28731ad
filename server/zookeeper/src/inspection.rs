//! Parses what `inspect.sh` of the Kubernetes adapter reports about a server's process,
//! configuration, files and sockets.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};

use menagerie_core::observed::{Peer, Sighting, Sign};
use menagerie_model::{Timestamp, ensemble::explanation::ClueSource};

use crate::log::quote;

/// The state of a listening socket in `/proc/net/tcp`.
const LISTEN: &str = "0A";
/// Linux has then waited at least three seconds for an acknowledgement.
const MIN_RETRANSMITS: u32 = 4;
/// Of the scheduler's periods of 100 ms, how many must have been seen, and how many in a hundred
/// throttled.
const MIN_PERIODS: u64 = 10;
const MIN_THROTTLED_PERCENT: u64 = 75;

/// Returns the signs in a report. Each line is a key and a value.
pub fn parse(report: &str, at: Timestamp) -> Vec<Sighting> {
    let Some(config) = values(report, "config").next() else { return Vec::new() };
    let data = values(report, "data").next().unwrap_or_default();
    let servers: Vec<Server<'_>> = values(report, "server").filter_map(parse_server).collect();
    let voters: Vec<&Server<'_>> = servers.iter().filter(|server| server.votes).collect();
    let lines: Vec<&str> = voters.iter().map(|server| server.line).collect();
    let listed = if lines.is_empty() { "no server.N".into() } else { lines.join(" ") };

    let mut signs = vec![(
        Sign::Voters(voters.iter().map(|server| server.peer.clone()).collect()),
        format!("{config}: {listed}"),
    )];
    if let Some(state) = values(report, "state").find(|state| state.starts_with('T')) {
        signs.push((Sign::Suspended, format!("/proc/PID/status: State: {state}")));
    }
    if let Some(epoch) = values(report, "acceptedEpoch").find_map(|epoch| epoch.parse().ok()) {
        signs
            .push((Sign::AcceptedEpoch(epoch), format!("{data}/version-2/acceptedEpoch: {epoch}")));
    }
    if let Some(count) = values(report, "files").find_map(|count| count.parse().ok()) {
        signs.push((
            Sign::DataFiles(count),
            format!("{data}/version-2: {count} snapshots and logs"),
        ));
    }
    if let Some((blocks, block_bytes)) = values(report, "free").find_map(parse_pair) {
        let mib = blocks.saturating_mul(block_bytes) >> 20;
        signs.push((Sign::FreeMib(mib), format!("{data}: {mib} MiB free")));
    }
    signs.extend(values(report, "socket").filter_map(|row| parse_socket(row, &servers)));
    signs.extend(parse_throttling(
        &values(report, "cpu").filter_map(parse_pair).collect::<Vec<_>>(),
    ));
    signs
        .into_iter()
        .map(|(sign, text)| Sighting { sign, at, source: ClueSource::File, text: quote(&text) })
        .collect()
}

/// Returns the values of the lines with this key.
fn values<'a>(report: &'a str, key: &str) -> impl Iterator<Item = &'a str> {
    report.lines().filter_map(move |line| line.strip_prefix(key)?.strip_prefix(' ').map(str::trim))
}

struct Server<'a> {
    line: &'a str,
    peer: Peer,
    election_port: Option<u16>,
    votes: bool,
}

/// Parses `server.1=zk-0.zk:2888:3888:participant;2181`.
fn parse_server(line: &str) -> Option<Server<'_>> {
    let (myid, addresses) = line.strip_prefix("server.")?.split_once('=')?;
    let quorum = addresses.split(';').next()?.trim();
    let first =
        quorum.split('|').next()?.trim_end_matches(":participant").trim_end_matches(":observer");
    let mut parts = first.rsplitn(3, ':');
    let election_port = parts.next()?.parse().ok();
    let peer =
        Peer { myid: myid.trim().parse().ok()?, host: parts.last()?.to_owned(), address: None };
    Some(Server { line, peer, election_port, votes: !quorum.ends_with(":observer") })
}

fn parse_pair(text: &str) -> Option<(u64, u64)> {
    let (first, second) = text.split_once(' ')?;
    Some((first.parse().ok()?, second.parse().ok()?))
}

/// Parses a row of `/proc/net/tcp` or `tcp6`.
fn parse_socket(row: &str, servers: &[Server<'_>]) -> Option<(Sign, String)> {
    let fields: Vec<&str> = row.split_whitespace().collect();
    let [_, local, remote, state, _, _, retransmits, ..] = fields[..] else { return None };
    if state == LISTEN {
        let local = parse_socket_address(local)?;
        let is_election_port =
            servers.iter().any(|server| server.election_port == Some(local.port()));
        return (is_election_port && local.ip().is_loopback())
            .then(|| (Sign::ElectionPortOnLoopback, format!("/proc/net/tcp: LISTEN {local}")));
    }
    let remote = parse_socket_address(remote)?;
    let count =
        u32::from_str_radix(retransmits, 16).ok().filter(|count| *count >= MIN_RETRANSMITS)?;
    Some((
        Sign::Retransmits(remote.ip().to_string()),
        format!("/proc/net/tcp: {count} retransmissions to {remote} without an acknowledgement"),
    ))
}

/// Parses `0100007F:0F30`. The kernel prints each four bytes of the address as a number, and the
/// supported machines are little-endian.
fn parse_socket_address(text: &str) -> Option<SocketAddr> {
    let (address, port) = text.split_once(':')?;
    let mut bytes = Vec::new();
    for digits in address.as_bytes().chunks(8) {
        let word = u32::from_str_radix(str::from_utf8(digits).ok()?, 16).ok()?;
        bytes.extend(word.to_le_bytes());
    }
    let ip = match <[u8; 4]>::try_from(&bytes[..]) {
        Ok(bytes) => IpAddr::V4(Ipv4Addr::from(bytes)),
        Err(_) => Ipv6Addr::from(<[u8; 16]>::try_from(&bytes[..]).ok()?).to_canonical(),
    };
    Some(SocketAddr::new(ip, u16::from_str_radix(port, 16).ok()?))
}

/// Compares two readings of `nr_periods` and `nr_throttled`.
fn parse_throttling(readings: &[(u64, u64)]) -> Option<(Sign, String)> {
    let [(periods_before, throttled_before), (periods, throttled)] = *readings else { return None };
    let periods = periods.checked_sub(periods_before)?;
    let throttled = throttled.checked_sub(throttled_before)?;
    let is_throttled =
        periods >= MIN_PERIODS && throttled.saturating_mul(100) / periods >= MIN_THROTTLED_PERCENT;
    is_throttled.then(|| {
        (Sign::Throttled, format!("cpu.stat: throttled in {throttled} of {periods} periods"))
    })
}

#[cfg(test)]
mod tests {
    use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

    use super::*;

    fn signs(report: &str) -> Vec<Sign> {
        parse(&format!("config /conf/zoo.cfg\n{report}"), Timestamp::from_ms(0))
            .into_iter()
            .map(|sighting| sighting.sign)
            .collect()
    }

    #[test]
    fn only_voters_are_listed() {
        let report = "server server.1=[fd00::7]:2888:3888:participant;0.0.0.0:2181\nserver \
            server.2=zk-1:2888:3888:observer;2181";
        assert_eq!(
            signs(report),
            [Sign::Voters(vec![Peer { myid: 1, host: "[fd00::7]".into(), address: None }])]
        );
    }

    #[test]
    fn sockets_give_signs_only_for_loopback_and_lasting_retransmissions() {
        let mapped = "0000000000000000FFFF0000";
        for (row, expected) in [
            (
                "0100007F:0F30 00000000:0000 0A 0:0 0:0 00000000".to_owned(),
                Some(Sign::ElectionPortOnLoopback),
            ),
            ("0100007F:1F90 00000000:0000 0A 0:0 0:0 00000000".to_owned(), None),
            ("00000000:0F30 00000000:0000 0A 0:0 0:0 00000000".to_owned(), None),
            (
                format!("{mapped}0600000A:9000 {mapped}0700000A:0F30 01 0:0 0:0 00000006"),
                Some(Sign::Retransmits("10.0.0.7".into())),
            ),
            ("0600000A:9000 0700000A:0F30 01 0:0 0:0 00000001".to_owned(), None),
        ] {
            assert_eq!(
                signs(&format!("server server.1=zk-0:2888:3888\nsocket 0: {row}")).get(1),
                expected.as_ref(),
                "{row}"
            );
        }
    }

    #[test]
    fn throttling_is_judged_between_two_readings() {
        for (report, expected) in [
            ("cpu 900 900\ncpu 920 901", false),
            ("cpu 900 0\ncpu 920 19", true),
            ("cpu 0 0\ncpu 2 2", false),
        ] {
            assert_eq!(signs(report).contains(&Sign::Throttled), expected, "{report}");
        }
    }

    #[test]
    fn random_reports_give_one_line_quotes() {
        let mut rng = StdRng::seed_from_u64(71);
        let fragments = [
            "\nserver server.",
            "\nsocket 0: ",
            "\ncpu ",
            "\nfree ",
            "=",
            ":",
            " ",
            "0A",
            "1",
            "0100007F",
            "é",
            "18446744073709551615",
        ];
        for _ in 0..2_000 {
            let report: String = (0..rng.random_range(0..24))
                .map(|_| fragments[rng.random_range(0..fragments.len())])
                .collect();
            let sightings = parse(&format!("config /zoo.cfg\n{report}"), Timestamp::from_ms(0));
            assert!(
                !sightings.is_empty()
                    && sightings.iter().all(|sighting| !sighting.text.contains('\n')),
                "{report:?}"
            );
        }
    }
}
