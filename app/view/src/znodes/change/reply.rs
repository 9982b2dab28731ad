//! The response to a form that a page submits in the background.

use menagerie_model::{
    OperationId,
    error::AppError,
    requests::RequestId,
    znodes::{ZnodePath, change::ZnodeBlocker},
};
use serde::{Deserialize, Serialize};

use crate::znodes::page::ZnodeChangePage;

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeReply {
    Applied(AppliedReply),
    /// The change goes on as this operation.
    Running(OperationId),
    /// Nothing has changed yet.
    Requested(RequestId),
    /// The error comes as text in the user's language, because the browser can't parse every kind.
    Rejected {
        message: String,
        advice: String,
        cause: RejectionCause,
        /// A new preview, if the znode can still be read.
        page: Option<Box<ZnodeChangePage>>,
    },
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RejectionCause {
    /// The znode or its subtree has changed since the preview.
    Stale,
    /// The znode itself is gone.
    Missing,
    #[default]
    Other,
}

impl RejectionCause {
    /// Classifies the error of a change to the znode at `target`.
    pub fn of(error: &AppError, target: &str) -> Self {
        match error {
            AppError::ZnodeBlocked {
                blocker:
                    ZnodeBlocker::Changed { .. }
                    | ZnodeBlocker::Recreated
                    | ZnodeBlocker::CountChanged { .. },
                ..
            } => Self::Stale,
            AppError::NoZnode { path } if path.as_str() == target => Self::Missing,
            _ => Self::Other,
        }
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn missing_descendant_is_not_a_missing_target() {
        let error = AppError::NoZnode { path: ZnodePath::parse("/a/b").unwrap() };
        assert_eq!(RejectionCause::of(&error, "/a/b"), RejectionCause::Missing);
        assert_eq!(RejectionCause::of(&error, "/a"), RejectionCause::Other);
    }
}
