//! What the event stream sends: whole rows and whole views, never differences, so that a lost event costs delay and not truth. Each stream has a type
//! of its own, so that a browser needs to read only what its page shows.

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
    /// What it says.
    pub news: News<P>,
}

/// What a message says.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum News<P> {
    /// What the stream is about, on every connect and whenever it changed.
    Page(Box<P>),
    /// What surrounds every page, whenever it changed; every stream sends it.
    Viewer(Box<Viewer>),
    /// What the stream was about is gone.
    Gone,
    /// Nothing changed; the stream lives.
    Beat,
}

/// What the stream of a znode's page is about.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ZnodeNews {
    /// The ensemble.
    pub status: EnsembleStatus,
    /// The znode on the page.
    pub path: ZnodePath,
    /// How that is now.
    pub now: ZnodeNow,
    /// Rows of its tree to which something has happened since the stream began.
    pub moved: Vec<(ZnodePath, Moved)>,
}

/// What has happened to a znode.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Moved {
    /// Its data was written.
    Changed,
    /// It was deleted.
    Gone,
}

/// A znode as it was last seen.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeNow {
    /// No member has told yet.
    #[default]
    Unknown,
    /// It is there.
    There(Stat),
    /// It is gone.
    Gone,
}

/// What the fleet's stream is about.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FleetNews {
    /// The page as asked for.
    Whole(Box<FleetPage>),
    /// Rows of that page that changed, and the counts.
    Rows { rows: Vec<FleetRow>, tally: Tally, clusters: Vec<ClusterState>, now: Timestamp },
}
