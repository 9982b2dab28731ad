//! A paginated search of a subtree. Each page has the cursor for the next, so the search stops when
//! the client stops requesting pages.

use menagerie_model::{EnsembleName, Timestamp, znodes::ZnodePath};
use serde::{Deserialize, Serialize};

/// The query parameters of the search page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct FindQuery {
    /// The subtree to search. Empty for the root.
    pub path: String,
    /// The text to find in names or data, ignoring case.
    pub text: String,
    /// The path after which to continue. Empty for the first page.
    pub after: String,
}

/// One page of search results.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct FindPage {
    pub ensemble: EnsembleName,
    /// The root of the searched subtree.
    pub path: ZnodePath,
    /// The matches, in tree order.
    pub hits: Vec<Hit>,
    /// The number of znodes read.
    pub read: u64,
    /// The number of znodes hidden by ACLs.
    pub denied: u64,
    /// The number of znodes in the subtree, or `None` if the servers can't count them.
    pub total: Option<u64>,
    /// Whether the search slowed down because the ensemble was busy.
    pub throttled: bool,
    /// The cursor for the next page, or `None` at the end.
    pub next: Option<ZnodePath>,
    pub read_at: Timestamp,
}

/// A matching znode.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Hit {
    pub path: ZnodePath,
    /// The data before the match, the match, and the data after it. `None` if the name matched.
    pub excerpt: Option<[String; 3]>,
    /// The size of its data.
    pub bytes: u64,
    /// The version of its data.
    pub version: i32,
    pub ephemeral: bool,
    /// When its data last changed.
    pub changed_at: Timestamp,
}

impl FindPage {
    /// Merges the following page into this one.
    pub fn append(&mut self, next: Self) {
        self.hits.extend(next.hits);
        self.read += next.read;
        self.denied += next.denied;
        self.total = next.total.or(self.total);
        self.throttled = next.throttled;
        self.next = next.next;
        self.read_at = next.read_at;
    }
}
