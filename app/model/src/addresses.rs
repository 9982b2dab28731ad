//! Ensembles that Menagerie knows only by their address, such as those on virtual machines.

use serde::{Deserialize, Serialize};

use crate::EnsembleName;
pub use crate::name::kind::BY_ADDRESS;

pub const MAX_ENSEMBLES: u16 = 1_000;
pub const MAX_ALLOWED_ADDRESSES: u16 = 200;
/// The limit for one connect string.
pub const MAX_HOSTS: u8 = 32;

impl EnsembleName {
    pub fn by_address(group: impl Into<String>, name: impl Into<String>) -> Self {
        Self::new(BY_ADDRESS, group, name)
    }
}

/// Why Menagerie sees less of such an ensemble than it could.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AddressProblem {
    /// The members' host names don't resolve here.
    Unresolved,
    /// The members' addresses aren't on the allowed list.
    NotAllowed,
    /// The configuration gives no address for clients that works from here, and no guess has been
    /// confirmed.
    PortUnknown,
    /// The configuration names the members, but they haven't shared a session with a host of the
    /// connect string.
    Unproven,
    /// Different servers answer at the address.
    LoadBalancer,
    /// The members accept sessions, but don't answer `srvr`.
    CommandsClosed,
    /// No configuration lists the members, and the servers' roles show that the connect string
    /// lacks some.
    ListIncomplete,
    /// The ensemble accepts sessions, but too few members answer polls.
    PartlyVisible,
}

impl AddressProblem {
    /// Returns whether it shows that the ensemble serves, although its health is unknown.
    pub const fn proves_service(self) -> bool {
        matches!(self, Self::ListIncomplete | Self::PartlyVisible)
    }
}

/// Why a connect string or an entry of the allowed list is refused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum AddressError {
    #[error("it names no host")]
    NoHost,
    #[error("it contains `@`, but credentials are added separately")]
    HasLogin,
    #[error("`{0}` is not a host name or an IP address")]
    NotAHost(String),
    #[error("`{0}` is not a port from 1 to 65535")]
    NotAPort(String),
    #[error("the chroot must be one valid znode path, after the last host")]
    BadChroot,
    #[error("it names more than {MAX_HOSTS} hosts")]
    TooManyHosts,
    #[error("`{0}` doesn't resolve")]
    Unresolved(String),
    #[error("`{0}` is not on the allowed list")]
    NotAllowed(String),
    #[error("an entry is a name, `*.` and a domain, an IP address or a subnet")]
    NotAPattern,
    #[error("link-local, multicast and metadata addresses are never allowed")]
    Forbidden,
    #[error("an ensemble has this name already")]
    Exists,
    #[error("it isn't proven to lead to the same tree as before")]
    UnprovenTree,
}
