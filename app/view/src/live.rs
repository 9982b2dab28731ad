//! The messages of the event streams.
//!
//! They contain complete rows or views, never diffs, so a lost event only causes delay. Each stream
//! has its own type, so the browser only needs to deserialise what its page shows.

use menagerie_model::{
    EnsembleStatus, Timestamp,
    clusters::ClusterState,
    znodes::{Stat, ZnodePath, ZnodeRowChange},
};
use serde::{Deserialize, Serialize};

use crate::{
    access::viewer::Viewer,
    fleet::{FleetPage, FleetRow, Tally},
};

/// One message of a stream.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LiveEvent<P> {
    /// The server's clock.
    pub now: Timestamp,
    pub update: LiveUpdate<P>,
}

/// The payload of a message.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum LiveUpdate<P> {
    /// The page's data, sent on every connection and on every change.
    Page(Box<P>),
    /// The data shown around every page. All streams send it when it changes.
    Viewer(Box<Viewer>),
    /// The stream's subject no longer exists.
    Gone,
    /// Nothing changed, but the stream is alive.
    Heartbeat,
}

/// An update for a znode page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeUpdate {
    pub status: EnsembleStatus,
    /// The znode on the page.
    pub path: ZnodePath,
    pub state: ZnodeState,
    /// The rows of the tree that have changed since the stream started.
    pub changed: Vec<(ZnodePath, ZnodeRowChange)>,
}

/// The last observed state of a znode.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeState {
    /// No member has reported yet.
    #[default]
    Unknown,
    Exists(Stat),
    Gone,
}

/// An update for the fleet page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FleetUpdate {
    /// The entire requested page.
    Full(Box<FleetPage>),
    /// Rows of that page that changed, and the counts.
    Rows { rows: Vec<FleetRow>, tally: Tally, clusters: Vec<ClusterState>, now: Timestamp },
}
