//! The reasons for not serving that can be recognised in a server's log.

use serde::{Deserialize, Serialize};

use crate::MyId;

/// An error that a server logs before it exits, or repeatedly while it fails to join.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(test, derive(strum::EnumCount))]
pub enum ServerFault {
    /// The disk is full. `volumes` lists the volumes with their sizes, if known.
    DiskFull { volumes: Vec<String> },
    /// The server lacks permission to write to its data directory.
    DataForbidden,
    /// The snapshots and transaction logs can't be loaded.
    DataBroken,
    /// The epoch on disk is older than that of the last transaction.
    EpochOutdated,
    /// The server's accepted epoch is newer than the current leader's, so it refuses to follow.
    EpochAhead,
    /// The data doesn't fit in the heap.
    HeapExhausted,
    /// `myid` is missing or not a number.
    IdMissing,
    /// The server list doesn't contain this server's ID.
    IdUnlisted { id: String },
    /// Another server claims the same ID.
    IdTaken,
    /// The server list maps this server's ID to another server's address.
    #[serde(rename = "id_of_another")]
    IdAddressMismatch { address: Option<String> },
    /// The server can't bind its election port, and the address isn't known to be another server's.
    CannotListen { address: Option<String> },
    /// A transaction exceeds `jute.maxbuffer`.
    TransactionTooLarge { bytes: u32 },
    /// The configuration can't be read.
    ConfigInvalid,
    /// Another process is using the AdminServer's port.
    AdminPortTaken,
    /// A quorum TLS certificate has expired.
    CertificateExpired,
    /// The host names of other servers don't resolve.
    HostsUnknown { hosts: Vec<String> },
    /// The server is trying to reach a peer at its former address.
    AddressOutdated { myid: MyId, host: String, address: String },
}

impl ServerFault {
    /// Returns whether the fault might resolve itself, because DNS records lag pods by some seconds.
    pub const fn may_be_transient(&self) -> bool {
        matches!(
            self,
            Self::HostsUnknown { .. }
                | Self::AddressOutdated { .. }
                | Self::IdAddressMismatch { .. }
                | Self::CannotListen { .. }
                | Self::IdTaken
        )
    }

    /// Returns whether a new, empty volume fixes the fault.
    pub const fn is_fixed_by_replacing(&self) -> bool {
        self.is_data_fault() || matches!(self, Self::DiskFull { .. })
    }

    /// Returns whether the member's copy of the data is at fault, which it can resynchronise from the others.
    pub const fn is_data_fault(&self) -> bool {
        matches!(self, Self::DataBroken | Self::EpochOutdated)
    }
}
