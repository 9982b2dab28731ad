//! Why a server does not serve, as its own log says it.

use serde::{Deserialize, Serialize};

use crate::MyId;

/// What a server logs before it ends, or again and again while it stays out.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ServerFault {
    /// No space is left where it writes; the volumes with their size, where they are known.
    DiskFull { volumes: Vec<String> },
    /// It may not write into its data directory.
    DataForbidden,
    /// Its snapshots and logs cannot be loaded.
    DataBroken,
    /// Its files say that it is in an earlier epoch than its last transaction.
    EpochOutdated,
    /// It promised to follow no leader of an epoch as early as the present one.
    EpochAhead,
    /// The data does not fit into its heap.
    HeapExhausted,
    /// It has no `myid`, or none that is a number.
    IdMissing,
    /// No server of its list has its id.
    IdUnlisted { id: String },
    /// Another server says that it has the same id.
    IdTaken,
    /// Its list gives its id the address of another server.
    IdOfAnother { address: Option<String> },
    /// It can't bind its election port, and the address isn't known to be another server's.
    CannotListen { address: Option<String> },
    /// A transaction of so many bytes is above its `jute.maxbuffer`.
    TransactionTooLarge { bytes: u32 },
    /// Its settings cannot be read.
    ConfigInvalid,
    /// The AdminServer's port is taken by another program.
    AdminPortTaken,
    /// A certificate between the servers has expired.
    CertificateExpired,
    /// Names of other servers do not resolve.
    HostsUnknown { hosts: Vec<String> },
    /// It looks for another server at an address that it no longer has.
    AddressOutdated { myid: MyId, host: String, address: String },
}

impl ServerFault {
    /// Whether it may pass by itself: names follow their pods after seconds.
    pub const fn may_pass(&self) -> bool {
        matches!(
            self,
            Self::HostsUnknown { .. } | Self::AddressOutdated { .. } | Self::IdOfAnother { .. } | Self::CannotListen { .. } | Self::IdTaken
        )
    }

    /// Whether a new, empty volume ends it.
    pub const fn is_cured_by_replacing(&self) -> bool {
        self.is_of_data() || matches!(self, Self::DiskFull { .. })
    }

    /// Whether the member's own copy of the data is what is wrong, which the others can give it anew.
    pub const fn is_of_data(&self) -> bool {
        matches!(self, Self::DataBroken | Self::EpochOutdated)
    }
}
