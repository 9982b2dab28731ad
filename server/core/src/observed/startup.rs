//! How the servers of an ensemble are started, as far as their objects say.

use menagerie_model::{MyId, ensemble::finding::SkippedBy};

/// Nothing is said of what is not known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Startup {
    /// The heap of a server in MiB; of several the smallest.
    pub heap_mb: Option<u32>,
    /// The heap and the memory limit in MiB, of a container whose heap is at least its limit.
    pub heap_above_limit: Option<(u32, u32)>,
    /// Who has them check no ACL, where they are known not to.
    pub acls_skipped: Option<SkippedBy>,
    /// Whether an AdminServer that has the commands `snapshot` and `restore` is known to accept at least one of them.
    pub copies_open: bool,
    /// Their port for clients with TLS, where they have another without.
    pub secure_port: Option<u16>,
    /// Ports that may take clients by TLS if the usual one is closed, the likeliest first.
    pub tls_candidates: Vec<u16>,
    /// The voters that a variable lists, if all of them are pods of its one StatefulSet.
    pub listed_voters: Vec<MyId>,
}

impl Startup {
    /// Of two parts of one ensemble: what is wrong with either is wrong with the whole.
    pub fn with(self, other: Self) -> Self {
        Self {
            heap_mb: self.heap_mb.into_iter().chain(other.heap_mb).min(),
            heap_above_limit: self.heap_above_limit.or(other.heap_above_limit),
            acls_skipped: self.acls_skipped.or(other.acls_skipped),
            copies_open: self.copies_open || other.copies_open,
            secure_port: self.secure_port.or(other.secure_port),
            listed_voters: Vec::new(),
            tls_candidates: if self.tls_candidates.is_empty() { other.tls_candidates } else { self.tls_candidates },
        }
    }
}
