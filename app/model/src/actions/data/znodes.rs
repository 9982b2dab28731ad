//! Changes to znodes that take more than one transaction.

use serde::{Deserialize, Serialize};

use super::DataAction;
use crate::{
    EnsembleName,
    access::{Rights, Verb},
    znodes::{
        ZnodePath,
        change::{ClearFilter, NoUndo},
    },
};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ZnodeIntent {
    pub action: DataAction,
    /// The ID of the stored selection, which never changes. It is kept apart, because it may hold
    /// digests.
    pub job: String,
    /// The znode that the user selected. `None` for those who may not read it.
    pub path: Option<ZnodePath>,
    /// The verbs that the change needs, each with the subtree in which it is needed.
    pub verbs: Vec<(Verb, ZnodePath)>,
}

impl ZnodeIntent {
    pub(super) fn is_permitted(&self, rights: &Rights, ensemble: &EnsembleName) -> bool {
        self.is_readable(rights, ensemble)
            && self.verbs.iter().all(|(verb, path)| rights.may_at(*verb, ensemble, path))
    }

    pub(super) fn is_readable(&self, rights: &Rights, ensemble: &EnsembleName) -> bool {
        let mut paths = self.path.iter().chain(self.verbs.iter().map(|(_, path)| path));
        self.path.is_some() && paths.all(|path| rights.may_at(Verb::ZnodeRead, ensemble, path))
    }

    pub(super) fn hide_paths(&mut self) {
        self.path = None;
        self.verbs.clear();
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeStep {
    /// Read the selection, check it, and store its writes with their undo. Nothing changes yet.
    Prepare,
    /// Apply the stored writes.
    Write,
    /// Advance sequence counters and versions.
    Finish,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ZnodeFact {
    /// The destination of a copy or a move.
    Destination { path: ZnodePath },
    /// The new ACL, with its digests masked.
    Acl { entries: Vec<String> },
    /// The conditions for the children that are deleted.
    Filter(ClearFilter),
    /// The znodes that would change now. With `is_partial` the time ran out, and there are more.
    Counts { created: u64, changed: u64, deleted: u64, is_partial: bool },
    /// The first of them.
    First { paths: Vec<ZnodePath> },
    /// An undo is kept, or why none is.
    Undo { missing: Option<NoUndo> },
}
