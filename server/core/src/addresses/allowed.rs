//! The addresses at which Menagerie may contact servers outside Kubernetes.
//!
//! The check takes the IP address that a name has resolved to, and connections go to that address.
//! So DNS can't lead past it.

use std::{fmt, net::IpAddr, str::FromStr};

use ipnet::IpNet;
use menagerie_model::{
    addresses::AddressError,
    alerts::receiver::{HostPattern, Network},
};

/// An entry of the list. Without a port, it allows every port.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AllowedAddress {
    Host(HostPattern),
    Subnet(IpNet),
}

impl AllowedAddress {
    /// Loopback must be listed by address, so that no DNS record leads there.
    fn admits(&self, host: &str, ip: IpAddr, port: u16) -> bool {
        match self {
            Self::Subnet(subnet) => subnet.contains(&ip),
            Self::Host(pattern) => {
                let is_named = pattern.matches_name(host) && Network::Private.admits([ip]);
                (is_named || pattern.address() == Some(ip))
                    && pattern.port().is_none_or(|allowed| allowed == port)
            }
        }
    }
}

impl FromStr for AllowedAddress {
    type Err = AddressError;

    fn from_str(text: &str) -> Result<Self, AddressError> {
        if let Ok(subnet) = text.trim().parse::<IpNet>() {
            return Ok(Self::Subnet(subnet.trunc()));
        }
        let bracketed =
            text.trim().parse::<std::net::Ipv6Addr>().map(|address| format!("[{address}]"));
        let pattern: HostPattern =
            bracketed.as_deref().unwrap_or(text).parse().map_err(|_| AddressError::NotAPattern)?;
        if Network::Loopback.admits(pattern.address()) {
            Ok(Self::Host(pattern))
        } else {
            Err(AddressError::Forbidden)
        }
    }
}

impl fmt::Display for AllowedAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Host(pattern) => pattern.fmt(f),
            Self::Subnet(subnet) => subnet.fmt(f),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AllowList {
    /// For an ensemble that a user has named on their own machine.
    Anywhere,
    Only(Vec<AllowedAddress>),
}

impl AllowList {
    /// Returns whether `host` may be contacted at `ip`. Link-local and metadata addresses never
    /// may.
    pub fn admits(&self, host: &str, ip: IpAddr, port: u16) -> bool {
        let ip = ip.to_canonical();
        Network::Loopback.admits([ip])
            && match self {
                Self::Anywhere => true,
                Self::Only(entries) => entries.iter().any(|entry| entry.admits(host, ip, port)),
            }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_admits_by_name_address_or_subnet() {
        for (entry, host, ip, port, is_admitted) in [
            ("*.zk.example", "a.zk.example", "10.0.0.1", 2181, true),
            ("*.zk.example", "azk.example", "10.0.0.1", 2181, false),
            ("*.zk.example", "a.zk.example", "127.0.0.1", 2181, false),
            ("zk.example:2181", "zk.example", "10.0.0.1", 8080, false),
            ("10.0.0.1", "zk.example", "10.0.0.1", 8080, true),
            ("127.0.0.1", "localhost", "::ffff:127.0.0.1", 2181, true),
            ("::1", "::1", "::1", 2181, true),
            ("10.0.0.7/24", "10.0.0.9", "10.0.0.9", 2181, true),
            ("10.0.0.0/24", "10.0.1.9", "10.0.1.9", 2181, false),
            ("0.0.0.0/0", "169.254.0.1", "169.254.0.1", 2181, false),
        ] {
            let list = AllowList::Only(vec![entry.parse().unwrap()]);
            assert_eq!(
                list.admits(host, ip.parse().unwrap(), port),
                is_admitted,
                "{entry} for {host} at {ip}:{port}"
            );
        }
    }

    #[test]
    fn link_local_entry_is_refused() {
        assert_eq!("169.254.0.1".parse::<AllowedAddress>(), Err(AddressError::Forbidden));
        assert_eq!("zk://a".parse::<AllowedAddress>(), Err(AddressError::NotAPattern));
    }
}
