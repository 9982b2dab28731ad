//! Where the ensembles outside Kubernetes are, and where Menagerie may look for them.

mod allowed;
mod connect_string;

use menagerie_model::EnsembleName;

pub use self::{
    allowed::{AllowList, AllowedAddress},
    connect_string::{ConnectString, DEFAULT_PORT, HostPort},
};

/// How to reach an ensemble outside Kubernetes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EnsembleAddress {
    pub name: EnsembleName,
    pub connect_string: ConnectString,
    /// Whether the ports in the connect string speak TLS.
    pub uses_tls: bool,
    /// The port of every member's AdminServer, if Menagerie may use that.
    pub admin_port: Option<u16>,
}
