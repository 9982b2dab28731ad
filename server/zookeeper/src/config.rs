//! Parses `/zookeeper/config`: the servers, weights and version of the committed configuration.

mod committed;

use std::collections::BTreeMap;

pub use committed::read_committed;
use menagerie_model::{MyId, Votes, ensemble::member::PeerType};

/// The committed configuration (3.5 on). A standalone server has none.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EnsembleConfig {
    /// Sorted by ID.
    pub servers: Vec<ConfigServer>,
    /// The servers' weights and groups.
    pub votes: Votes,
    /// The version that a reconfig must name.
    pub version: ConfigVersion,
}

/// The zxid of the reconfig that created a configuration. Compared only for equality.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConfigVersion(pub i64);

/// One server of a configuration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigServer {
    pub myid: MyId,
    pub peer_type: PeerType,
    /// The whole line's value: `host:2888:3888:participant;2181`.
    pub address: String,
}

impl EnsembleConfig {
    pub fn voters(&self) -> Vec<MyId> {
        voters(&self.servers).collect()
    }

    /// Returns all server lines after a change, without client addresses. Returns `None` if the
    /// lines would lose weights.
    pub(crate) fn lines_after(
        &self,
        joining: &[String],
        leaving: &[String],
    ) -> Option<Vec<String>> {
        if !self.votes.is_simple_majority() {
            return None;
        }
        let mut lines = Vec::new();
        for server in &self.servers {
            let key = format!("server.{}=", server.myid);
            let is_leaving = leaving.contains(&server.myid.to_string());
            let is_replaced = joining.iter().any(|line| line.starts_with(&key));
            if !is_leaving && !is_replaced {
                lines.push(key + without_client_address(&server.address));
            }
        }
        lines.extend(joining.iter().map(|line| without_client_address(line).to_owned()));
        Some(lines)
    }

    /// Returns the ID and peer host name of each server with this role.
    pub fn hosts(&self, role: PeerType) -> Vec<(MyId, String)> {
        self.servers
            .iter()
            .filter(|server| server.peer_type == role)
            .map(|server| (server.myid, server.host().to_owned()))
            .collect()
    }
}

impl ConfigServer {
    /// Returns the host, without the brackets of an IPv6 address.
    pub fn host(&self) -> &str {
        match self.address.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
            Some((host, _)) => host,
            None => self.address.split(':').next().unwrap_or_default(),
        }
    }

    /// Returns where the server accepts clients, if the line says so. It doesn't if `zoo.cfg` has
    /// `clientPort`.
    pub fn client_address(&self) -> (&str, Option<u16>) {
        let client = self.address.split(';').nth(1).unwrap_or_default();
        let (host, port) = client.rsplit_once(':').unwrap_or(("", client));
        let host = host.trim_matches(['[', ']']);
        let is_wildcard =
            host.is_empty() || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_unspecified());
        let host = if is_wildcard { self.host() } else { host };
        (host, port.parse().ok())
    }
}

/// Parses the znode's data. Returns `None` if it is empty or invalid.
pub fn parse(text: &str) -> Option<EnsembleConfig> {
    let version = text.lines().find_map(|line| line.strip_prefix("version="))?;
    let version = ConfigVersion(i64::from_str_radix(version.trim(), 16).ok()?);
    let mut servers = text
        .lines()
        .filter_map(|line| line.strip_prefix("server."))
        .map(parse_server)
        .collect::<Option<Vec<_>>>()?;
    servers.sort_by_key(|server| server.myid);
    let votes = parse_votes(text, &servers)?;
    Some(EnsembleConfig { servers, votes, version })
}

fn voters(servers: &[ConfigServer]) -> impl Iterator<Item = MyId> {
    servers
        .iter()
        .filter(|server| server.peer_type == PeerType::Participant)
        .map(|server| server.myid)
}

fn without_client_address(line: &str) -> &str {
    line.split(';').next().unwrap_or_default()
}

/// Parses `1=host:2888:3888:participant;0.0.0.0:2181`. The role defaults to participant.
fn parse_server(line: &str) -> Option<ConfigServer> {
    let (myid, address) = line.split_once('=')?;
    let roles = without_client_address(address);
    let peer_type =
        if roles.ends_with(":observer") { PeerType::Observer } else { PeerType::Participant };
    Some(ConfigServer {
        myid: myid.trim().parse().ok()?,
        peer_type,
        address: address.trim().to_owned(),
    })
}

/// Parses `group.1=1:2:3` and `weight.1=5`. Without groups all voters are equal; within groups the
/// default weight is 1.
///
/// Returns `None` unless each voter is in exactly one group, because ZooKeeper refuses to start
/// otherwise.
fn parse_votes(text: &str, servers: &[ConfigServer]) -> Option<Votes> {
    let groups: Vec<Vec<MyId>> = entries(text, "group.")
        .map(|(_, members)| members.split(':').map(|myid| myid.trim().parse().ok()).collect())
        .collect::<Option<_>>()?;
    if groups.is_empty() {
        return Some(Votes::equal(voters(servers)));
    }
    let mut weights: BTreeMap<MyId, u64> = entries(text, "weight.")
        .map(|(myid, weight)| Some((myid.trim().parse().ok()?, weight.trim().parse().ok()?)))
        .collect::<Option<_>>()?;
    for voter in voters(servers) {
        if groups.iter().flatten().filter(|member| **member == voter).count() != 1 {
            return None;
        }
        weights.entry(voter).or_insert(1);
    }
    groups
        .into_iter()
        .map(|group| {
            group
                .into_iter()
                .map(|myid| Some((myid, *weights.get(&myid)?)))
                .collect::<Option<Vec<_>>>()
        })
        .collect::<Option<_>>()
        .map(Votes::weighted)
}

/// Returns the key after the prefix, and the value, of each line with this prefix.
fn entries<'a>(text: &'a str, prefix: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
    text.lines().filter_map(move |line| line.strip_prefix(prefix)?.split_once('='))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whole_list_keeps_the_others_and_drops_client_addresses() {
        let config = parse(
            "server.1=a:2888:3888:participant;2181\nserver.2=b:2888:3888:observer\n\
             server.3=c:2888:3888:observer\nversion=0",
        );
        let lines = config
            .unwrap()
            .lines_after(&["server.2=b:2888:3888:participant".into()], &["3".into()]);
        assert_eq!(
            lines.unwrap(),
            ["server.1=a:2888:3888:participant", "server.2=b:2888:3888:participant"]
        );
    }

    #[test]
    fn parses_servers_and_version() {
        let config = parse(include_str!("fixtures/config.txt")).unwrap();
        assert_eq!(
            (config.voters(), config.version),
            (vec![1, 2, 3], ConfigVersion(0x1_0000_0000))
        );
        assert_eq!(config.servers[0].address, "127.0.0.1:12881:13881:participant;127.0.0.1:21811");
        assert_eq!(config.votes, Votes::equal([1, 2, 3]));
    }

    #[test]
    fn role_defaults_to_participant() {
        let config =
            parse("server.2=b:2888:3888:observer;2181\nserver.1=a:2888:3888;2181\nversion=0")
                .unwrap();
        assert_eq!(config.voters(), [1]);
        assert_eq!(config.servers.len(), 2);
    }

    #[test]
    fn empty_or_invalid_text_is_none() {
        assert_eq!(parse(""), None);
        assert_eq!(parse("server.x=a\nversion=0"), None);
    }

    #[test]
    fn parses_weights_and_groups() {
        let weighted = parse(include_str!("fixtures/config-weighted.txt")).unwrap();
        assert_eq!(weighted.votes, Votes::weighted(vec![vec![(1, 5), (2, 1), (3, 1)]]));
        assert_eq!(weighted.hosts(PeerType::Participant)[2], (3, "dune-2.dune-nodes".to_owned()));
        let grouped = parse(include_str!("fixtures/config-groups.txt")).unwrap();
        assert_eq!(
            grouped.votes,
            Votes::weighted(vec![vec![(1, 1)], vec![(2, 1)], vec![(3, 1), (4, 1), (5, 1)]])
        );
        let default_weight =
            parse("server.1=a:1:2\nserver.2=b:1:2\ngroup.1=1:2\nweight.2=3\nversion=0").unwrap();
        assert_eq!(
            default_weight.votes,
            Votes::weighted(vec![vec![(1, 1), (2, 3)]]),
            "without a weight a voter weighs one"
        );
    }

    #[test]
    fn invalid_groups_are_rejected() {
        let servers = "server.1=a:1:2\nserver.2=b:1:2\nversion=0";
        for groups in
            ["group.1=1", "group.1=1:2\ngroup.2=2", "group.1=1:x", "group.1=1:2\nweight.1=much"]
        {
            assert_eq!(parse(&format!("{servers}\n{groups}")), None, "{groups}");
        }
    }
}
