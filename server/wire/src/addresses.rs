//! Ensembles outside Kubernetes, and the addresses at which they may be.

use menagerie_view::addresses::AddressRow;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

/// How Menagerie reaches an ensemble outside Kubernetes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(example = json!({"ensemble": "by_address/billing/zk", "group": "billing", "name": "zk",
    "connectString": "zk1.example:2181,zk2.example:2181", "tls": false, "adminPort": null}))]
pub struct Address {
    /// Its full name, which all other endpoints take.
    pub ensemble: String,
    pub group: String,
    pub name: String,
    /// In the form that ZooKeeper's client reads.
    pub connect_string: String,
    pub tls: bool,
    pub admin_port: Option<u16>,
    /// Present in the response to a change that leaves the undo, backups, bookmarks and credentials
    /// with the earlier tree.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub new_tree: bool,
}

impl From<AddressRow> for Address {
    fn from(row: AddressRow) -> Self {
        Self {
            ensemble: row.name.to_string(),
            group: row.name.namespace,
            name: row.name.name,
            connect_string: row.connect_string,
            tls: row.uses_tls,
            admin_port: row.admin_port,
            new_tree: row.is_new_tree,
        }
    }
}

/// The address to save.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields, rename_all = "camelCase")]
#[schema(example = json!({"connectString": "zk1.example,zk2.example"}))]
pub struct SaveAddress {
    /// Up to 32 hosts, each with an optional port, and an optional chroot.
    pub connect_string: String,
    /// Whether these ports speak TLS. Sessions then need a credential of the kind `tls`.
    #[serde(default)]
    pub tls: bool,
    /// The port of every member's AdminServer. Without it, that isn't used.
    pub admin_port: Option<u16>,
    /// Whether a changed address leads to the same tree, so that its undo, backups, bookmarks and
    /// credentials follow. Needed where Menagerie can't prove that either way.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub same_tree: Option<bool>,
}

/// An entry of the list of addresses at which Menagerie may contact servers outside Kubernetes.
#[derive(Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(example = json!({"pattern": "10.0.0.0/24"}))]
pub struct AllowedAddress {
    /// A name, `*.` and a domain, or an IP address, each with an optional port; or a subnet.
    /// Without a port, all are allowed.
    pub pattern: String,
}

impl From<String> for AllowedAddress {
    fn from(pattern: String) -> Self {
        Self { pattern }
    }
}
