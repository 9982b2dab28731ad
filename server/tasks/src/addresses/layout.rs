//! Decides where each member of an ensemble outside Kubernetes is polled. Performs no I/O.
//!
//! The configuration says which members there are. The connect string often reaches them by other
//! names or ports, as with Docker Compose, a port-forward or a load balancer. An address from the
//! configuration counts only with a proof, because a copied data folder names the members of its
//! original.

use std::{
    collections::{BTreeSet, HashMap},
    net::{IpAddr, SocketAddr},
    sync::Arc,
};

use menagerie_core::{
    addresses::{AllowList, DEFAULT_PORT, HostPort},
    observed::{Addresses, Endpoint, ObservedEnsemble, ObservedMember},
};
use menagerie_model::{
    MyId, Timestamp,
    addresses::AddressProblem,
    ensemble::{
        driver::DriverKind,
        member::{PeerType, PodFacts},
    },
};
use menagerie_store::StoredAddress;
use menagerie_zookeeper::config::{ConfigServer, EnsembleConfig};

const MAX_ENTRY_POINTS: usize = 255;

/// Which server has opened the sessions at an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Identity {
    /// The last byte of its ID, which is all that a session has.
    Server(u8),
    Several,
}

/// All that the layout depends on.
pub struct Survey<'a> {
    pub hosts: &'a [HostPort],
    pub uses_tls: bool,
    pub allowed: &'a AllowList,
    /// The addresses of the hosts in the connect string and in the configuration.
    pub resolved: &'a HashMap<String, Vec<IpAddr>>,
    pub config: Option<&'a EnsembleConfig>,
    /// By the label of an entry point or a guess.
    pub identities: &'a HashMap<String, Identity>,
    /// The servers that have shared a session with an entry point.
    pub proven: &'a BTreeSet<SocketAddr>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct PlacedMember {
    pub myid: MyId,
    pub peer_type: PeerType,
    pub endpoint: Endpoint,
}

impl Survey<'_> {
    /// Returns an endpoint for each address in the connect string. A name may have several.
    pub fn entry_points(&self) -> Vec<Endpoint> {
        let mut endpoints: Vec<Endpoint> = Vec::new();
        for HostPort { host, port } in self.hosts {
            let ips = self.ips(host);
            let found = match ips {
                [] | [_] => vec![self.endpoint(host, ips.first().copied(), *port)],
                _ => ips
                    .iter()
                    .map(|ip| Endpoint {
                        label: HostPort { host: ip.to_string(), port: *port }.to_string(),
                        ..self.endpoint(host, Some(*ip), *port)
                    })
                    .collect(),
            };
            for endpoint in found {
                let is_alias = endpoints.iter().any(|other| {
                    other.label == endpoint.label
                        || (other.ip.is_ok() && other.address() == endpoint.address())
                });
                if !is_alias && endpoints.len() < MAX_ENTRY_POINTS {
                    endpoints.push(endpoint);
                }
            }
        }
        endpoints
    }

    /// Returns whether the configuration shows which server is at this entry point.
    pub fn is_listed(&self, entry: &Endpoint) -> bool {
        self.servers().iter().any(|server| self.is_at(server, entry))
    }

    pub fn members(&self) -> Vec<PlacedMember> {
        let entries = self.entry_points();
        if self.servers().is_empty() {
            return self.number(entries);
        }
        let mut members: Vec<PlacedMember> = Vec::new();
        for server in self.servers() {
            let mut endpoint = self.place(server, &entries);
            // One server must not be counted twice.
            if members.iter().any(|other| other.endpoint.label == endpoint.label) {
                endpoint = self.unusable(server, AddressProblem::PortUnknown);
            }
            members.push(PlacedMember { myid: server.myid, peer_type: server.peer_type, endpoint });
        }
        members
    }

    /// Returns the hosts of the connect string that aren't known to lead to a member, if others
    /// are. Otherwise they are probably load balancers.
    fn strays(&self, members: &[PlacedMember]) -> Vec<&HostPort> {
        let entries = self.entry_points();
        let lacks_address = members.iter().any(|member| member.endpoint.ip.is_err());
        let leads_to_member = |entry: &Endpoint| {
            let is_at_entry = |endpoint: &Endpoint| {
                endpoint.label == entry.label
                    || (entry.ip.is_ok() && endpoint.address() == entry.address())
            };
            // A silent host may be the way to a member that has none yet.
            let identity = self.identities.get(&entry.label);
            identity.map_or(lacks_address, |identity| *identity == Identity::Several)
                || self.is_listed(entry)
                || members.iter().any(|member| is_at_entry(&member.endpoint))
        };
        let is_stray = |host: &&HostPort| {
            !entries.iter().filter(|entry| self.is_entry_of(host, entry)).any(leads_to_member)
        };
        let strays: Vec<_> = self.hosts.iter().filter(is_stray).collect();
        if strays.len() < self.hosts.len() { strays } else { Vec::new() }
    }

    fn is_entry_of(&self, HostPort { host, port }: &HostPort, entry: &Endpoint) -> bool {
        let has_its_ip = entry.ip.is_ok_and(|ip| self.ips(host).contains(&ip));
        entry.port == *port && (entry.host == *host || has_its_ip)
    }

    fn place(&self, server: &ConfigServer, entries: &[Endpoint]) -> Endpoint {
        if let Some(entry) = entries.iter().find(|entry| self.is_at(server, entry)) {
            return entry.clone();
        }
        let own = self.own_endpoint(server);
        let leading_there = entries
            .iter()
            .find(|entry| self.has_answered_at(server, entry) && !self.is_listed(entry));
        match leading_there {
            // A single address may be a load balancer that keeps a client on one server.
            Some(entry) if entries.len() > 1 || own.ip.is_err() => entry.clone(),
            _ => own,
        }
    }

    /// Returns the addresses that may be those of members that the connect string doesn't name.
    /// Each needs a proof.
    pub fn unnamed(&self) -> Vec<Endpoint> {
        self.unnamed_among(self.servers().iter())
    }

    /// Returns those of them that have a proof, but may belong to another member. A session must
    /// show which one answers.
    pub fn guesses(&self) -> Vec<Endpoint> {
        let mut guesses =
            self.unnamed_among(self.servers().iter().filter(|server| !self.is_certain(server)));
        guesses.retain(|guess| self.is_proven(guess));
        guesses
    }

    pub fn is_proven(&self, endpoint: &Endpoint) -> bool {
        endpoint.address().is_some_and(|address| self.proven.contains(&address))
    }

    fn unnamed_among<'s>(&self, servers: impl Iterator<Item = &'s ConfigServer>) -> Vec<Endpoint> {
        let entries = self.entry_points();
        let unnamed =
            servers.filter(|server| !entries.iter().any(|entry| self.is_at(server, entry)));
        let mut endpoints = Vec::new();
        for candidate in unnamed.flat_map(|server| self.candidates(server)) {
            if candidate.ip.is_ok()
                && !entries.contains(&candidate)
                && !endpoints.contains(&candidate)
            {
                endpoints.push(candidate);
            }
        }
        endpoints
    }

    /// A wrong guess would refuse connections, and the member would pass for down.
    fn own_endpoint(&self, server: &ConfigServer) -> Endpoint {
        let candidates = self.candidates(server);
        let is_confirmed = |candidate: &&Endpoint| {
            // Only entry points and proven guesses have an identity.
            self.has_answered_at(server, candidate)
                || (self.is_certain(server) && self.is_proven(candidate))
        };
        if let Some(confirmed) = candidates.iter().find(is_confirmed) {
            return confirmed.clone();
        }
        let unconfirmed = if self.is_certain(server) {
            AddressProblem::Unproven
        } else {
            AddressProblem::PortUnknown
        };
        let problem = candidates.iter().try_fold(unconfirmed, |_, candidate| candidate.ip.err());
        match candidates.into_iter().next() {
            Some(endpoint) if self.is_certain(server) => {
                Endpoint { ip: Err(problem.unwrap_or(unconfirmed)), ..endpoint }
            }
            _ => self.unusable(server, problem.unwrap_or(unconfirmed)),
        }
    }

    /// Returns whether the sessions at an endpoint can only be this server's.
    fn has_answered_at(&self, server: &ConfigServer, endpoint: &Endpoint) -> bool {
        let Some(Identity::Server(byte)) = self.identities.get(&endpoint.label) else {
            return false;
        };
        self.servers()
            .iter()
            .map(|other| other.myid)
            .filter(|myid| myid % 256 == MyId::from(*byte))
            .eq([server.myid])
    }

    /// Returns whether the configuration gives a whole address. One on loopback may be on another
    /// machine than this one.
    fn is_certain(&self, server: &ConfigServer) -> bool {
        let (host, port) = self.client_address(server);
        port.is_some() && !self.ips(host).iter().any(IpAddr::is_loopback)
    }

    /// Without a port in the configuration, tries the first of the connect string and the default.
    fn candidates(&self, server: &ConfigServer) -> Vec<Endpoint> {
        let (host, port) = self.client_address(server);
        let mut ports = match (port, self.hosts.first()) {
            (Some(port), _) => vec![port],
            (None, Some(first)) => vec![first.port, DEFAULT_PORT],
            (None, None) => vec![DEFAULT_PORT],
        };
        ports.dedup();
        ports
            .into_iter()
            .map(|port| self.endpoint(host, self.ips(host).first().copied(), port))
            .collect()
    }

    fn unusable(&self, server: &ConfigServer, problem: AddressProblem) -> Endpoint {
        let (host, _) = server.client_address();
        Endpoint {
            label: format!("{host} ({})", server.myid),
            host: host.to_owned(),
            port: DEFAULT_PORT,
            ip: Err(problem),
        }
    }

    fn is_at(&self, server: &ConfigServer, entry: &Endpoint) -> bool {
        let (host, port) = self.client_address(server);
        let is_same_host = match entry.ip {
            Ok(ip) => self.ips(host).contains(&ip),
            Err(_) => entry.host == host,
        };
        if !is_same_host {
            return false;
        }
        match port {
            Some(port) => port == entry.port,
            None => !self.shares_host(server),
        }
    }

    /// The configuration names only the plaintext port.
    fn client_address<'s>(&self, server: &'s ConfigServer) -> (&'s str, Option<u16>) {
        let (host, port) = server.client_address();
        (host, if self.uses_tls { None } else { port })
    }

    fn shares_host(&self, server: &ConfigServer) -> bool {
        let ips = self.server_ips(server);
        let mut others = self.servers().iter().filter(|other| other.myid != server.myid);
        others.any(|other| self.server_ips(other).iter().any(|ip| ips.contains(ip)))
    }

    fn server_ips(&self, server: &ConfigServer) -> &[IpAddr] {
        let (host, _) = server.client_address();
        self.ips(host)
    }

    fn is_allowed_everywhere(&self, members: &[PlacedMember], port: u16) -> bool {
        members.iter().all(|PlacedMember { endpoint, .. }| match endpoint.ip {
            Ok(ip) => self.allowed.admits(&endpoint.host.to_ascii_lowercase(), ip, port),
            Err(_) => true,
        })
    }

    /// Takes the entry points for the members. Those whose ID is unknown or taken get the lowest
    /// free ones.
    fn number(&self, entries: Vec<Endpoint>) -> Vec<PlacedMember> {
        let mut ids: Vec<Option<MyId>> = Vec::new();
        for entry in &entries {
            ids.push(match self.identities.get(&entry.label) {
                Some(&Identity::Server(byte @ 1..)) if !ids.contains(&Some(byte.into())) => {
                    Some(byte.into())
                }
                _ => None,
            });
        }
        let mut free = (1..=MyId::MAX).filter(|myid| !ids.contains(&Some(*myid)));
        let mut members = Vec::new();
        for (mut endpoint, myid) in entries.into_iter().zip(&ids) {
            if self.identities.get(&endpoint.label) == Some(&Identity::Several) {
                endpoint.ip = Err(AddressProblem::LoadBalancer);
            }
            members.extend(myid.or_else(|| free.next()).map(|myid| PlacedMember {
                myid,
                peer_type: PeerType::Participant,
                endpoint,
            }));
        }
        members
    }

    fn endpoint(&self, host: &str, ip: Option<IpAddr>, port: u16) -> Endpoint {
        let ip = match ip {
            Some(ip) if self.allowed.admits(&host.to_ascii_lowercase(), ip, port) => Ok(ip),
            Some(_) => Err(AddressProblem::NotAllowed),
            None => Err(AddressProblem::Unresolved),
        };
        Endpoint {
            label: HostPort { host: host.to_owned(), port }.to_string(),
            host: host.to_owned(),
            port,
            ip,
        }
    }

    fn ips(&self, host: &str) -> &[IpAddr] {
        self.resolved.get(host).map_or(&[], Vec::as_slice)
    }

    fn servers(&self) -> &[ConfigServer] {
        self.config.map_or(&[], |config| &config.servers)
    }
}

/// Describes the ensemble in the terms of the fleet state.
pub fn to_observed(
    stored: &StoredAddress,
    survey: &Survey<'_>,
    accepted_at: HashMap<String, Timestamp>,
    now: Timestamp,
) -> ObservedEnsemble {
    let members = survey.members();
    let strays = survey.strays(&members);
    // A session there could reach another tree.
    let mut entry_points = survey.entry_points();
    entry_points.retain(|entry| !strays.iter().any(|stray| survey.is_entry_of(stray, entry)));
    ObservedEnsemble {
        created_at: Some(stored.created_at),
        replicas: members.len() as u16,
        client_port: survey.hosts.first().map_or(0, |first| first.port),
        admin_port: stored
            .address
            .admin_port
            .filter(|port| survey.is_allowed_everywhere(&members, *port)),
        client_endpoint: Some(stored.address.connect_string.to_string()),
        members: (0..)
            .zip(&members)
            .map(|(ordinal, member)| to_member(stored, ordinal, member))
            .collect(),
        addresses: Some(Arc::new(Addresses {
            uses_tls: survey.uses_tls,
            votes: survey.config.map(|config| config.votes.clone()),
            strays: strays.iter().map(ToString::to_string).collect(),
            members: members.into_iter().map(|member| member.endpoint).collect(),
            entry_points,
            accepted_at,
        })),
        ..ObservedEnsemble::new(
            stored.address.name.clone(),
            stored.uid.clone(),
            DriverKind::Address,
            now,
        )
    }
}

fn to_member(stored: &StoredAddress, ordinal: u16, member: &PlacedMember) -> ObservedMember {
    let Endpoint { label, ip, .. } = &member.endpoint;
    let facts = PodFacts {
        uid: format!("{}/{}", stored.uid, member.myid).into(),
        phase: "Running".into(),
        // Otherwise its last response would stay valid for a minute.
        ready: ip.is_ok(),
        ip: ip.ok().map(|ip| ip.to_string()),
        is_stand_in: true,
        ..PodFacts::default()
    };
    ObservedMember {
        myid: member.myid,
        ordinal,
        pod: label.clone(),
        is_desired: true,
        peer_type: member.peer_type,
        facts: Some(Arc::new(facts)),
        volume: None,
        mounts: Default::default(),
        names: Default::default(),
    }
}

#[cfg(test)]
mod tests {
    use menagerie_core::addresses::ConnectString;
    use menagerie_zookeeper::config;

    use super::*;

    /// Returns each member as `ID label`, followed by its problem if it has one.
    fn members(connect: &str, servers: &[&str], identities: &[(&str, Identity)]) -> Vec<String> {
        let ip = |last: u8| IpAddr::from([10, 0, 0, last]);
        let names = [
            ("a", vec![ip(1)]),
            ("b", vec![ip(2)]),
            ("c", vec![ip(3)]),
            ("all", vec![ip(1), ip(2), ip(3)]),
            ("lb", vec![ip(9)]),
            ("far", vec![ip(200)]),
        ];
        let lines: String =
            (1..).zip(servers).map(|(myid, line)| format!("server.{myid}={line}\n")).collect();
        let config =
            if servers.is_empty() { None } else { config::parse(&format!("{lines}version=0")) };
        let survey = Survey {
            hosts: &connect.parse::<ConnectString>().unwrap().hosts,
            uses_tls: false,
            allowed: &AllowList::Only(vec!["10.0.0.0/25".parse().unwrap()]),
            resolved: &names.into_iter().map(|(name, ips)| (name.to_owned(), ips)).collect(),
            config: config.as_ref(),
            identities: &identities
                .iter()
                .map(|(label, identity)| ((*label).to_owned(), *identity))
                .collect(),
            proven: &[SocketAddr::new(ip(3), 2190)].into(),
        };
        let describe = |PlacedMember { myid, endpoint, .. }| {
            format!(
                "{myid} {}{}",
                endpoint.label,
                endpoint.ip.err().map_or_else(String::new, |problem| format!(" {problem:?}"))
            )
        };
        survey.members().into_iter().map(describe).collect()
    }

    const THREE: [&str; 3] = [
        "a:2888:3888:participant",
        "b:2888:3888:participant",
        "c:2888:3888:participant;0.0.0.0:2190",
    ];

    #[test]
    fn configuration_supplies_the_other_members() {
        assert_eq!(
            members("b:2182", &THREE, &[("a:2182", Identity::Server(1))]),
            ["1 a:2182", "2 b:2182", "3 c:2190"]
        );
    }

    #[test]
    fn guessed_port_counts_only_if_that_server_answers_there() {
        for identities in [&[][..], &[("a:2182", Identity::Server(7))]] {
            assert_eq!(
                members("b:2182", &THREE, identities),
                ["1 a (1) PortUnknown", "2 b:2182", "3 c:2190"]
            );
        }
    }

    #[test]
    fn member_without_a_proof_is_not_used() {
        let servers = ["a:2888:3888;2181", "b:2888:3888;2181", THREE[2]];
        assert_eq!(members("b", &servers, &[]), ["1 a:2181 Unproven", "2 b:2181", "3 c:2190"]);
        assert_eq!(
            members("lb", &servers[..1], &[("lb:2181", Identity::Server(1))]),
            ["1 lb:2181"]
        );
    }

    #[test]
    fn load_balancer_is_no_member() {
        for identity in [Identity::Several, Identity::Server(2)] {
            let identities = [
                ("lb:1", identity),
                ("a:2181", Identity::Server(1)),
                ("b:2181", Identity::Server(2)),
            ];
            assert_eq!(members("lb:1", &THREE, &identities), ["1 a:2181", "2 b:2181", "3 c:2190"]);
        }
        assert_eq!(
            members("lb", &[], &[("lb:2181", Identity::Several)]),
            ["1 lb:2181 LoadBalancer"]
        );
    }

    #[test]
    fn mapped_ports_are_matched_by_the_server_that_answers() {
        let inside = ["zoo1:2888:3888;2181", "zoo2:2888:3888;2181", "far:2888:3888;2181"];
        let identities = [("lb:1", Identity::Server(2)), ("lb:2", Identity::Server(1))];
        assert_eq!(
            members("lb:1,lb:2", &inside, &identities),
            ["1 lb:2", "2 lb:1", "3 far:2181 NotAllowed"]
        );
        assert_eq!(
            members("lb:1", &inside, &identities),
            ["1 zoo1:2181 Unresolved", "2 lb:1", "3 far:2181 NotAllowed"]
        );
    }

    #[test]
    fn shared_host_is_matched_by_the_server_that_answers() {
        let shared = ["a:2888:3888", "a:2889:3889"];
        assert_eq!(
            members("a:2182", &shared, &[("a:2182", Identity::Server(2))]),
            ["1 a (1) PortUnknown", "2 a:2182"]
        );
    }

    #[test]
    fn name_with_several_addresses_gives_a_member_each_and_aliases_none() {
        let identities = [("10.0.0.3:2181", Identity::Server(1))];
        assert_eq!(
            members("all,a", &[], &identities),
            ["2 10.0.0.1:2181", "3 10.0.0.2:2181", "1 10.0.0.3:2181"]
        );
    }
}
