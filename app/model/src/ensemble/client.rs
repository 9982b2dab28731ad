//! An ensemble's clients: their sessions, pods and ephemeral znodes.

use serde::{Deserialize, Serialize};

use crate::Timestamp;

/// A pod that a client runs in.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClientPod {
    pub namespace: String,
    pub name: String,
    pub node: Option<String>,
    /// The pod's controller, such as `StatefulSet kafka`.
    pub workload: Option<String>,
    /// Its address may have been another pod's before then. Only known from a lookup.
    #[serde(skip)]
    pub created_at: Option<Timestamp>,
}

/// The client behind a session, as far as Menagerie has seen it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownClient {
    /// Without the port.
    pub address: Option<String>,
    pub pod: Option<ClientPod>,
    /// The names that it has logged in with.
    pub user: Option<String>,
    pub is_own: bool,
}

impl KnownClient {
    /// Returns the most telling name: `Menagerie`, the pod as `namespace/name`, the address, or the
    /// user.
    pub fn name(&self) -> String {
        match &self.pod {
            _ if self.is_own => "Menagerie".to_owned(),
            Some(pod) => format!("{}/{}", pod.namespace, pod.name),
            None => self.address.clone().or_else(|| self.user.clone()).unwrap_or_default(),
        }
    }
}

/// Parses a session ID in hex, as in `0x100000dd60e0000`.
pub fn parse_session_id(text: &str) -> Option<i64> {
    u64::from_str_radix(text.strip_prefix("0x")?, 16).map(u64::cast_signed).ok()
}

pub fn format_session_id(session: i64) -> String {
    format!("{:#x}", session.cast_unsigned())
}
