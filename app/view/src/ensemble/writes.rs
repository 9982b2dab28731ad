//! The page of a period's writes: by path, by client and by kind.

use menagerie_model::{
    EnsembleName, Timestamp, VariantArray,
    ensemble::{
        client::KnownClient,
        writes::{LogGap, WriteCount, WriteKind, WrittenPath},
    },
    znodes::ZnodePath,
};
use serde::{Deserialize, Serialize};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct WritesQuery {
    /// A path or a listed pattern. Empty for the root.
    pub path: String,
    /// A time, or an age such as `12h`. Empty for an hour before `to`.
    pub from: String,
    /// The same. Empty for now.
    pub to: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WritesPage {
    pub ensemble: EnsembleName,
    pub path: ZnodePath,
    pub from: Timestamp,
    pub to: Timestamp,
    /// While the logs are being read, the time that the figures have reached.
    pub read_until: Option<Timestamp>,
    pub gaps: Vec<LogGap>,
    /// Whether small paths or sessions were dropped, so that any figure but those of the root may
    /// be too low.
    pub is_cut: bool,
    /// In the order of [`WriteKind`]'s variants.
    pub kinds: [WriteCount; WriteKind::VARIANTS.len()],
    /// Those with the most bytes, first.
    pub children: Vec<WrittenPath>,
    /// Whether there are some that the viewer may not see.
    pub hides_children: bool,
    pub writers: Vec<Writer>,
    pub now: Timestamp,
}

/// The sessions of one workload, or else of one pod or address.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Writer {
    pub source: WriteSource,
    pub count: WriteCount,
    pub sessions: u64,
    /// The one that has written most, in hex, with its client.
    pub main_session: String,
    pub main_client: Option<KnownClient>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum WriteSource {
    /// `namespace/Kind name`, a pod, an address, a user, or `Menagerie`.
    Client(String),
    /// The leader, which deletes empty containers and expired znodes.
    ZooKeeper,
    /// Sessions that Menagerie never saw.
    Unseen,
}

impl WritesPage {
    pub fn total(&self) -> WriteCount {
        self.kinds.into_iter().sum()
    }

    /// Returns the writes to the znode itself, and to the children that aren't listed.
    pub fn other_paths(&self) -> WriteCount {
        self.total() - self.children.iter().map(|child| child.count).sum()
    }

    pub fn other_writers(&self) -> WriteCount {
        self.total() - self.writers.iter().map(|writer| writer.count).sum()
    }

    /// Returns the query for another path in the same period, which needs no logs to be read again.
    pub fn query_for(&self, path: &str) -> WritesQuery {
        WritesQuery { path: path.to_owned(), from: self.from.rfc3339(), to: self.to.rfc3339() }
    }
}
