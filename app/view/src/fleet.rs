//! The fleet page: one row per ensemble, with counts by health. The server filters, sorts and
//! paginates according to the URL.

pub mod findings;
pub mod installation;
pub mod object_action;
pub mod objects;
pub mod search;
pub mod what_if;

use menagerie_model::{
    EnsembleName, Health, Maintenance, QuorumBar, Timestamp, clusters::ClusterState,
    ensemble::driver::DriverKind, operations::OperationRow,
};
use serde::{Deserialize, Serialize};
use strum::{EnumString, IntoStaticStr, VariantArray};

/// Rows on one page.
pub const PAGE_ROWS: u32 = 100;

/// The URL parameters of the fleet page. Every field is optional, so any combination is a valid
/// bookmark.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct FleetQuery {
    /// Part of a name, namespace, pod or node.
    pub q: String,
    /// The key of a health level; empty for all.
    pub health: String,
    /// One cluster's name; empty for all.
    pub cluster: String,
    /// One namespace; empty for all.
    pub namespace: String,
    /// The key of a driver; empty for all.
    pub driver: String,
    /// One version; empty for all.
    pub version: String,
    /// A number of voters; empty for all.
    pub size: String,
    /// `running` for ensembles with a running operation; empty for all.
    pub operation: String,
    /// The key of a [`Sort`] column; empty for health.
    pub sort: String,
    /// `asc` or `desc`; empty for the column's natural order.
    pub dir: String,
    /// Page number from 1; empty for the first.
    pub page: String,
}

/// Columns that the fleet can be sorted by.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, EnumString, IntoStaticStr,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum Sort {
    /// Worst first.
    #[default]
    Health,
    /// By namespace and name.
    Name,
    /// Lowest fault tolerance first.
    Survives,
    /// Largest lag first.
    Lag,
    Cluster,
    Version,
    /// Most znodes first.
    Znodes,
    /// Most clients first.
    Clients,
    /// Newest change first.
    Since,
}

impl Sort {
    /// Returns the column with this key, or `Health` for an unknown key.
    pub fn from_key(key: &str) -> Self {
        key.parse().unwrap_or_default()
    }

    /// Returns whether the column sorts in descending order by default. For health, worst first is
    /// ascending.
    pub const fn is_descending(self) -> bool {
        matches!(self, Sort::Lag | Sort::Znodes | Sort::Clients | Sort::Since | Sort::Version)
    }
}

/// One ensemble in the table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetRow {
    /// Also the key of the row.
    pub name: EnsembleName,
    pub health: Health,
    /// When `health` last changed.
    pub since: Timestamp,
    /// The intended change that explains the reduced health, if any.
    pub maintenance: Option<Maintenance>,
    pub quorum_bar: QuorumBar,
    /// How many more voters can fail. `None` without a quorum or if unknown.
    pub survives: Option<u16>,
    /// Largest lag among the voters.
    pub lag: Option<u32>,
    pub driver: DriverKind,
    /// ZooKeeper's version.
    pub version: Option<String>,
    pub znodes: Option<u64>,
    pub clients: Option<u32>,
    /// The reason that the ensemble needs attention or is stopped, in each language. Rendered on
    /// the server, so that the browser needn't load the messages of all findings.
    pub summary: [String; 2],
    /// The running operation.
    pub operation: Option<OperationRow>,
}

impl FleetRow {
    /// Returns whether the ensemble is unhealthy for a reason other than maintenance.
    pub const fn needs_attention(&self) -> bool {
        self.health.needs_attention() && self.maintenance.is_none()
    }

    /// Marks the row as unknown, because no update has arrived since `since`.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        Self {
            health: Health::Unknown,
            since,
            maintenance: None,
            quorum_bar: self.quorum_bar.into_unknown(),
            survives: None,
            lag: None,
            clients: None,
            summary: Default::default(),
            ..self
        }
    }
}

/// Counts of all ensembles that the viewer can see, before filtering.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tally {
    pub all: u32,
    /// One count per health level, in the order of [`Health`]'s variants. Excludes ensembles in
    /// maintenance.
    pub by_health: [u32; 6],
    /// Ensembles with a running operation or other maintenance.
    pub changing: u32,
}

impl Tally {
    /// Counts every ensemble as unknown.
    pub fn into_unknown(self) -> Self {
        let by_health = std::array::from_fn(|index| {
            if Health::VARIANTS[index] == Health::Unknown { self.all } else { 0 }
        });
        Self { by_health, ..self }
    }

    /// Returns the number of ensembles whose reduced health is due to maintenance.
    pub fn in_maintenance(&self) -> u32 {
        self.all.saturating_sub(self.by_health.iter().sum())
    }

    pub fn count(&self, health: Health) -> u32 {
        Health::VARIANTS.iter().position(|h| *h == health).map_or(0, |i| self.by_health[i])
    }
}

/// A value that can be filtered by, and how many ensembles have it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Choice {
    /// The value in the URL.
    pub value: String,
    pub count: u32,
}

/// Filter values with their counts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Facets {
    pub namespaces: Vec<Choice>,
    /// Driver keys.
    pub drivers: Vec<Choice>,
    pub versions: Vec<Choice>,
    /// Numbers of voters.
    pub sizes: Vec<Choice>,
}

/// One page of the fleet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct FleetPage {
    /// The counts shown on the tiles.
    pub tally: Tally,
    pub clusters: Vec<ClusterState>,
    pub facets: Facets,
    /// The rows of this page, at most [`PAGE_ROWS`].
    pub rows: Vec<FleetRow>,
    /// Rows that match the filter, on all pages.
    pub matched: u32,
    /// This page, from 1.
    pub page: u32,
    /// A name similar to the search text, if nothing matched.
    pub nearest: Option<EnsembleName>,
    /// Whether operations couldn't be read because Postgres is unavailable. The Operation column is
    /// then unknown.
    pub operations_unknown: bool,
    /// Whether the viewer has any role. Without one, the fleet appears empty.
    pub has_role: bool,
    /// Whether the viewer can create ensembles in any scope.
    pub can_create: bool,
    /// Whether the viewer can make a bulk change in any scope.
    pub can_change: bool,
    /// Server time when the page was built.
    pub now: Timestamp,
}
