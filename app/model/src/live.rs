//! The messages of the event streams.
//!
//! They contain complete rows or views, never diffs, so a lost event only causes delay. Each stream has its own type, so the browser only
//! needs to deserialise what its page shows.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleStatus, Timestamp, Viewer,
    fleet::{ClusterState, FleetPage, FleetRow, Tally},
    znode::{Stat, ZnodePath},
};

/// One message of a stream.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LiveEvent<P> {
    /// The server's clock.
    pub now: Timestamp,
    pub news: News<P>,
}

/// The payload of a message.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum News<P> {
    /// The page's data, sent on every connection and on every change.
    Page(Box<P>),
    /// The data shown around every page. All streams send it when it changes.
    Viewer(Box<Viewer>),
    /// The stream's subject no longer exists.
    Gone,
    /// Nothing changed, but the stream is alive.
    Beat,
}

/// An update for a znode page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeNews {
    pub status: EnsembleStatus,
    /// The znode on the page.
    pub path: ZnodePath,
    pub now: ZnodeNow,
    /// The rows of the tree that have changed since the stream started.
    pub moved: Vec<(ZnodePath, Moved)>,
}

/// A change to a znode that is shown in the tree.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Moved {
    /// The data was written.
    Changed,
    /// The znode was deleted.
    Gone,
}

/// The last observed state of a znode.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeNow {
    /// No member has reported yet.
    #[default]
    Unknown,
    There(Stat),
    Gone,
}

/// An update for the fleet page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FleetNews {
    /// The entire requested page.
    Whole(Box<FleetPage>),
    /// Rows of that page that changed, and the counts.
    Rows { rows: Vec<FleetRow>, tally: Tally, clusters: Vec<ClusterState>, now: Timestamp },
}
