//! Messages of the fleet page.

pub mod destinations;
pub mod installation;
pub mod objects;
pub mod search;
pub mod what_if;

use menagerie_model::{
    EnsembleName, Health, Timestamp, clusters::ClusterState, operations::OperationRow,
};
use menagerie_view::fleet::{Sort, Tally};

pub struct SavedViewMessages {
    pub title: &'static str,
    pub save: &'static str,
    pub name: &'static str,
    pub shared: &'static str,
    pub saved: &'static str,
    pub none: &'static str,
    pub remove: &'static str,
    /// Marks a view that is shared with all users.
    pub shared_badge: &'static str,
}

pub struct FleetMessages {
    pub views: SavedViewMessages,
    pub title: &'static str,
    /// The fleet's worst problem, as a sentence.
    pub headline: fn(&Tally) -> String,
    pub reading: fn(&[ClusterState]) -> Option<String>,
    /// For example `alpha has not answered since 14:02; 2 ensembles are unknown.`
    pub unreachable: fn(&ClusterState, Timestamp) -> Option<String>,
    pub all: &'static str,
    pub changing: &'static str,
    pub by_health: &'static str,
    pub list: &'static str,
    pub caption: &'static str,
    pub search: &'static str,
    pub search_hint: &'static str,
    pub apply: &'static str,
    pub clear: &'static str,
    pub facet: FacetMessages,
    pub column: fn(Sort) -> &'static str,
    /// Explains a column whose heading is not self-explanatory.
    pub column_hint: fn(Sort) -> Option<&'static str>,
    pub quorum: &'static str,
    pub quorum_hint: &'static str,
    pub driver: &'static str,
    pub operation: &'static str,
    pub attention: fn(u64) -> String,
    /// The heading of the ensembles that are disrupted by an intended change.
    pub maintenance: fn(u64) -> String,
    pub serving: fn(u64) -> String,
    pub stopped: fn(u64) -> String,
    pub rows: fn(u64) -> String,
    /// Takes the number of voters missing for a quorum: `1 more needed`.
    pub voters_needed: fn(u16) -> String,
    pub unknown_margin: &'static str,
    pub running: fn(&OperationRow) -> String,
    pub progress: fn(&OperationRow) -> String,
    pub operations_unknown: &'static str,
    pub range: fn(u64, u64, u64) -> String,
    pub order_frozen: &'static str,
    pub re_sort: &'static str,
    pub bulk_note: &'static str,
    pub change_selected: &'static str,
    pub change_all: &'static str,
    /// The heading of the problems that appeared while the page was open.
    pub new_problems: &'static str,
    pub more_problems: fn(u64) -> String,
    pub new_rows: fn(u64) -> String,
    pub gone: &'static str,
    pub previous: &'static str,
    pub next: &'static str,
    pub empty: &'static str,
    pub empty_detail: fn(u64) -> String,
    pub create_first: &'static str,
    pub create_first_hint: &'static str,
    pub create_first_reason: &'static str,
    pub create_custom: &'static str,
    pub no_role: &'static str,
    pub no_role_detail: &'static str,
    pub request_role: &'static str,
    pub no_clusters: &'static str,
    pub no_clusters_detail: &'static str,
    /// Shown when the list is empty because clusters are unreachable.
    pub no_data: &'static str,
    pub no_match: &'static str,
    /// Takes the total number of ensembles, the search text, and whether other filters are set.
    pub no_match_detail: fn(u32, &str, bool) -> String,
    pub did_you_mean: fn(&EnsembleName) -> String,
    pub clear_filter: &'static str,
}

/// The labels of the filters.
pub struct FacetMessages {
    pub cluster: &'static str,
    pub namespace: &'static str,
    pub driver: &'static str,
    pub version: &'static str,
    pub size: &'static str,
    pub selected: fn(&str, &str) -> String,
    pub any: &'static str,
    pub voters: fn(&str) -> String,
}

/// The worst state in the fleet, with the number of ensembles that are in it.
pub(crate) enum Headline {
    NoQuorumAndAtRisk(u32, u32),
    NoQuorum(u32),
    AtRisk(u32),
    Degraded(u32),
    AllUnknown(u32),
    Unknown(u32),
    Empty,
    AllInMaintenance(u32),
    InMaintenance(u32),
    AllStopped(u32),
    Stopped(u32),
    AllHealthy(u32),
}

impl Headline {
    pub(crate) fn choose(tally: &Tally) -> Self {
        let degraded = tally.count(Health::Degraded);
        let unknown = tally.count(Health::Unknown);
        let maintenance = tally.in_maintenance();
        // As on the tile, this includes those that are fully healthy between two steps.
        let changing = tally.changing.max(maintenance);
        let stopped = tally.count(Health::Stopped);
        match (tally.count(Health::NoQuorum), tally.count(Health::AtRisk)) {
            (0, 0) if degraded > 0 => Self::Degraded(degraded),
            (0, 0) if unknown > 0 && unknown == tally.all => Self::AllUnknown(unknown),
            (0, 0) if unknown > 0 => Self::Unknown(unknown),
            (0, 0) if tally.all == 0 => Self::Empty,
            (0, 0) if maintenance > 0 && changing == tally.all => Self::AllInMaintenance(changing),
            (0, 0) if maintenance > 0 => Self::InMaintenance(changing),
            (0, 0) if stopped == tally.all => Self::AllStopped(stopped),
            (0, 0) if stopped > 0 => Self::Stopped(stopped),
            (0, 0) => Self::AllHealthy(tally.all),
            (0, at_risk) => Self::AtRisk(at_risk),
            (no_quorum, 0) => Self::NoQuorum(no_quorum),
            (no_quorum, at_risk) => Self::NoQuorumAndAtRisk(no_quorum, at_risk),
        }
    }
}

pub(crate) fn count_reachable(clusters: &[ClusterState]) -> u64 {
    clusters.iter().filter(|cluster| cluster.unreachable_since.is_none()).count() as u64
}
