//! The response to a form that a page submits in the background.

use serde::{Deserialize, Serialize};

use crate::{
    request::RequestId,
    znode::{ZnodePath, page::ZnodeChangePage},
};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeReply {
    Applied(AppliedReply),
    /// Nothing has changed yet.
    Requested(RequestId),
    /// The error comes as text in the user's language, because the browser can't parse every kind.
    Rejected {
        message: String,
        advice: String,
        /// A new preview, if the znode can still be read.
        page: Option<Box<ZnodeChangePage>>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AppliedReply {
    /// The number by which the change can be undone, if it can.
    pub undo: Option<i64>,
    /// The resulting znode.
    pub path: ZnodePath,
    /// The znode to show next.
    pub next_path: ZnodePath,
    /// Parents whose sequence counters could not be carried over.
    pub counters_behind: Vec<ZnodePath>,
}
