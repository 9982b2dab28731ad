//! Decides where console receivers may connect: first by the URL's host, then by the address that
//! it resolves to.

use std::{
    fmt,
    net::{IpAddr, Ipv4Addr, Ipv6Addr},
    num::NonZeroU16,
    str::FromStr,
};

use serde::{Deserialize, Serialize};

use super::ReceiverError;
use crate::name::check_label;

const MAX_NAME_LEN: usize = 253;

/// The class of an IP address, from the least to the most restricted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Network {
    Public,
    /// A company's or a cluster's network.
    Private,
    Loopback,
    /// Link-local, multicast and reserved addresses, and the metadata services of clouds.
    Forbidden,
}

impl Network {
    pub fn of(address: IpAddr) -> Self {
        match address.to_canonical() {
            IpAddr::V4(address) => Self::of_v4(address),
            IpAddr::V6(address) => Self::of_v6(address),
        }
    }

    /// Returns whether no address is more restricted than this class. A client may connect to any
    /// of them.
    pub fn admits(self, addresses: impl IntoIterator<Item = IpAddr>) -> bool {
        addresses.into_iter().all(|address| Self::of(address) <= self)
    }

    fn of_v4(address: Ipv4Addr) -> Self {
        match address.octets() {
            [0 | 224..=255, ..] | [169, 254, ..] | [192, 0, 0, _] => Self::Forbidden,
            // The platform services of Alibaba Cloud and Azure aren't link-local.
            [100, 100, 100, 200] | [168, 63, 129, 16] => Self::Forbidden,
            [127, ..] => Self::Loopback,
            [10, ..]
            | [100, 64..=127, ..]
            | [172, 16..=31, ..]
            | [192, 168, ..]
            | [198, 18..=19, ..] => Self::Private,
            _ => Self::Public,
        }
    }

    fn of_v6(address: Ipv6Addr) -> Self {
        match address.segments() {
            [0, 0, 0, 0, 0, 0, 0, 1] => Self::Loopback,
            // NAT64 leads to the embedded address.
            [0x64, 0xff9b, 0, 0, 0, 0, high, low] => {
                Self::of_v4(Ipv4Addr::from((u32::from(high) << 16) | u32::from(low)))
            }
            // Teredo and 6to4 tunnels, and the metadata services of AWS and Google Cloud.
            [0x2001, 0, ..] | [0x2002, ..] | [0xfd00, 0xec2, ..] | [0xfd20, 0xce, ..] => {
                Self::Forbidden
            }
            [0xfc00..=0xfdff, ..] => Self::Private,
            [0x2000..=0x3fff, ..] => Self::Public,
            _ => Self::Forbidden,
        }
    }
}

/// `hooks.example.com`, `*.example.com` or an IP address, with an optional port. Without one, it
/// matches the default port of a URL's scheme.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct HostPattern {
    host: Host,
    port: Option<NonZeroU16>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Host {
    Name(String),
    Subdomains(String),
    Address(IpAddr),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("a host is a name, `*.` and a domain, or an IP address, optionally followed by `:port`")]
pub struct HostPatternError;

impl HostPattern {
    pub fn port(&self) -> Option<u16> {
        self.port.map(NonZeroU16::get)
    }

    /// Returns the IP address, if the pattern is one.
    pub const fn address(&self) -> Option<IpAddr> {
        if let Host::Address(address) = self.host { Some(address) } else { None }
    }

    /// Returns whether it matches a DNS name in lower case, on whatever port.
    pub fn matches_name(&self, name: &str) -> bool {
        match &self.host {
            Host::Name(own) => own == name,
            Host::Subdomains(domain) => {
                name.strip_suffix(domain.as_str()).is_some_and(|rest| rest.ends_with('.'))
            }
            Host::Address(_) => false,
        }
    }

    fn matches(&self, target: &Self, default_port: u16) -> bool {
        let is_same_host = match &target.host {
            Host::Subdomains(_) => false,
            Host::Name(name) => self.matches_name(name),
            Host::Address(address) => self.address() == Some(*address),
        };
        let port = |pattern: &Self| pattern.port.map_or(default_port, NonZeroU16::get);
        is_same_host && port(self) == port(target)
    }
}

impl FromStr for HostPattern {
    type Err = HostPatternError;

    fn from_str(text: &str) -> Result<Self, HostPatternError> {
        let text = text.trim().to_ascii_lowercase();
        let (host, port) = match text.rsplit_once(':') {
            Some((host, port)) if !text.ends_with(']') => {
                (host, Some(port.parse().map_err(|_| HostPatternError)?))
            }
            _ => (text.as_str(), None),
        };
        Ok(Self { host: parse_host(host).ok_or(HostPatternError)?, port })
    }
}

fn parse_host(text: &str) -> Option<Host> {
    if let Some(rest) = text.strip_prefix('[') {
        return Some(Host::Address(IpAddr::V6(rest.strip_suffix(']')?.parse().ok()?)));
    }
    if let Ok(address) = text.parse() {
        return Some(Host::Address(IpAddr::V4(address)));
    }
    let text = text.strip_suffix('.').unwrap_or(text);
    match text.strip_prefix("*.") {
        Some(domain) => is_dns_name(domain).then(|| Host::Subdomains(domain.into())),
        None => is_dns_name(text).then(|| Host::Name(text.into())),
    }
}

fn is_dns_name(text: &str) -> bool {
    // URLs read a host that ends in a number as an address.
    let ends_in_word = text
        .rsplit('.')
        .next()
        .is_some_and(|label| label.starts_with(|c: char| c.is_ascii_alphabetic()));
    ends_in_word
        && text.len() <= MAX_NAME_LEN
        && text.split('.').all(|label| check_label(label, 63).is_ok())
}

impl fmt::Display for HostPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.host {
            Host::Name(name) => f.write_str(name),
            Host::Subdomains(domain) => write!(f, "*.{domain}"),
            Host::Address(IpAddr::V4(address)) => write!(f, "{address}"),
            Host::Address(IpAddr::V6(address)) => write!(f, "[{address}]"),
        }?;
        self.port.map_or(Ok(()), |port| write!(f, ":{port}"))
    }
}

impl TryFrom<String> for HostPattern {
    type Error = HostPatternError;

    fn try_from(text: String) -> Result<Self, HostPatternError> {
        text.parse()
    }
}

impl From<HostPattern> for String {
    fn from(pattern: HostPattern) -> Self {
        pattern.to_string()
    }
}

/// A host that an administrator has allowed for console receivers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AllowedHost {
    pub pattern: HostPattern,
    /// Whether private addresses and plain HTTP are allowed.
    pub is_internal: bool,
}

impl AllowedHost {
    /// Checks a URL's `host[:port]` against the list, and returns the most restricted network that
    /// it may resolve to.
    pub fn check(allowed: &[Self], host: &str, is_https: bool) -> Result<Network, ReceiverError> {
        let target: HostPattern = host.parse().map_err(|_| ReceiverError::NotAUrl)?;
        let matching = allowed
            .iter()
            .filter(|entry| entry.pattern.matches(&target, if is_https { 443 } else { 80 }));
        let entry = matching
            .max_by_key(|entry| entry.is_internal)
            .ok_or_else(|| ReceiverError::HostNotAllowed { host: host.into() })?;
        if !is_https && !entry.is_internal {
            return Err(ReceiverError::HttpsRequired);
        }
        entry.network()
    }

    /// Returns the most restricted network that this entry opens. Fails if the entry is an address
    /// beyond it.
    ///
    /// Loopback must be listed by address, so that no DNS record leads there.
    pub fn network(&self) -> Result<Network, ReceiverError> {
        let network = match self.pattern.host {
            _ if !self.is_internal => Network::Public,
            Host::Address(_) => Network::Loopback,
            _ => Network::Private,
        };
        match self.pattern.host {
            Host::Address(address) if !network.admits([address]) => {
                Err(ReceiverError::AddressNotAllowed)
            }
            _ => Ok(network),
        }
    }
}

#[cfg(test)]
mod tests;
