//! The known addresses of an ensemble outside Kubernetes.

use std::{
    collections::HashMap,
    net::{IpAddr, SocketAddr},
};

use menagerie_model::{Timestamp, Votes, addresses::AddressProblem};

/// A client port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Endpoint {
    /// Names it to users, and stands in for the name of a member's pod.
    pub label: String,
    /// The name that its certificate must have.
    pub host: String,
    pub port: u16,
    /// An address that the allowed list admits, or the reason why there is none.
    pub ip: Result<IpAddr, AddressProblem>,
}

impl Endpoint {
    pub fn address(&self) -> Option<SocketAddr> {
        self.ip.ok().map(|ip| SocketAddr::new(ip, self.port))
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Addresses {
    pub uses_tls: bool,
    /// The voters in the committed configuration. Without one, the members are the servers in the
    /// connect string.
    pub votes: Option<Votes>,
    pub members: Vec<Endpoint>,
    /// The addresses in the connect string, without the strays. They take sessions when no member
    /// is known to.
    pub entry_points: Vec<Endpoint>,
    /// The hosts of the connect string that aren't known to lead to a member.
    pub strays: Vec<String>,
    /// When each label last accepted a session, unless it has failed to since. Only checked while
    /// polls leave something unknown.
    pub accepted_at: HashMap<String, Timestamp>,
}

impl Addresses {
    /// Returns the members, then the entry points. Many are both.
    pub fn endpoints(&self) -> impl Iterator<Item = &Endpoint> {
        self.members.iter().chain(&self.entry_points)
    }

    pub fn member(&self, label: &str) -> Option<&Endpoint> {
        self.members.iter().find(|endpoint| endpoint.label == label)
    }
}
