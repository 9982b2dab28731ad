//! The trouble of clients whose ensemble answers its polls: a limit that they approach, a jump of
//! their load, or failing sessions.
//!
//! These are stored, and shown to everyone who can view the ensemble. So paths and clients are
//! named only in their clues.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, VariantArray};

use crate::{
    MyId, Timestamp,
    ensemble::{explanation::Clue, gauge::Gauge},
    znodes::{change::QuotaLimit, usage::PACKET_LIMIT},
};

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, strum::EnumCount)]
#[serde(rename_all = "snake_case")]
pub enum ClientProblem {
    /// Closing one session would log this many bytes of paths in one transaction. Members fail on
    /// one that is too large.
    EphemeralPaths {
        znodes: u64,
        bytes: u64,
        max_buffer: u64,
    },
    /// Listing one parent's children takes this many bytes.
    ChildList {
        children: u64,
        bytes: u64,
    },
    /// The number that a parent's next sequential child gets.
    SequenceEnds {
        value: u32,
    },
    /// The version of a znode's data. Beyond `i32::MAX`, clients see it as negative.
    VersionEnds {
        value: u32,
    },
    Quota {
        kind: QuotaLimit,
        used: u64,
        limit: u64,
        is_rejecting: bool,
    },
    /// The members' logs have at least this many recent attempts of clients that keep being
    /// refused.
    Refused {
        reason: Refusal,
        attempts: u32,
    },
    /// Something has kept growing. At its rate so far, it fills a member's heap within this many
    /// hours.
    Growth {
        of: Growing,
        per_hour: u64,
        hours_left: u32,
    },
    /// A figure of the whole ensemble has risen far above its recent peak.
    Jump {
        of: LoadKind,
        from: u32,
        to: u32,
    },
    /// A large part of the tree was deleted within minutes. The counts leave out queues, locks and
    /// ephemeral znodes, and are estimates for a large tree.
    Deleted {
        znodes: u64,
        of: u64,
        /// When the tree was last seen whole.
        whole_at: Timestamp,
    },
    /// In the last 15 minutes, this many sessions have expired, and `ended` sessions of one client
    /// have gone. At least three of those must be among the expired.
    Expiring {
        expired: u32,
        ended: u32,
        timeout_ms: u32,
        /// Whether the ensemble was healthy throughout.
        was_healthy: bool,
    },
    /// A member answers polls, but the canary's sessions with it keep failing. `None` stands for
    /// every member that answers.
    Unserved {
        member: Option<MyId>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Refusal {
    /// The client has seen a transaction that the member lacks.
    LaterZxid,
    Login,
    /// Its address has reached `maxClientCnxns`.
    TooManyConnections,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Growing {
    Watches,
    Sessions,
    /// The heap that the znodes take, in bytes.
    Tree,
}

/// A figure of the clients' load. All but the watches and the ephemeral znodes are per second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, EnumIter, VariantArray)]
#[serde(rename_all = "snake_case")]
pub enum LoadKind {
    Writes,
    WrittenBytes,
    Reads,
    NewSessions,
    Watches,
    Ephemerals,
}

impl ClientProblem {
    /// Returns the key of its kind of finding.
    pub const fn kind(self) -> &'static str {
        match self {
            Self::EphemeralPaths { .. } => "ephemeral_paths",
            Self::ChildList { .. } => "child_list",
            Self::SequenceEnds { .. } => "sequence_ends",
            Self::VersionEnds { .. } => "version_ends",
            Self::Quota { .. } => "quota",
            Self::Refused { reason: Refusal::LaterZxid, .. } => "client_ahead",
            Self::Refused { reason: Refusal::Login, .. } => "logins_fail",
            Self::Refused { reason: Refusal::TooManyConnections, .. } => "connections_refused",
            Self::Growth { .. } => "keeps_growing",
            Self::Jump { .. } => "load_jump",
            Self::Deleted { .. } => "mass_deletion",
            Self::Expiring { .. } => "sessions_expire",
            Self::Unserved { .. } => "clients_unserved",
        }
    }

    /// Returns the gauge that measures it, and the value. A jump, a deletion or one client's
    /// expiries are no reason for an alert, and failing sessions change the health.
    pub fn measure(self) -> Option<(Gauge, f64)> {
        let percent = |part: u64, whole: u64| part as f64 * 100.0 / whole.max(1) as f64;
        Some(match self {
            Self::EphemeralPaths { bytes, max_buffer, .. } => {
                (Gauge::EphemeralPaths, percent(bytes, max_buffer))
            }
            Self::ChildList { bytes, .. } => (Gauge::ChildList, percent(bytes, PACKET_LIMIT)),
            Self::SequenceEnds { value } | Self::VersionEnds { value } => {
                (Gauge::Counter, percent(value.into(), 1 << 31))
            }
            // A large write is rejected while there is still room for a small one.
            Self::Quota { used, limit, is_rejecting: true, .. } => {
                (Gauge::Quota, percent(used, limit).max(100.0))
            }
            Self::Quota { used, limit, .. } => (Gauge::Quota, percent(used, limit)),
            Self::Refused { attempts, .. } => (Gauge::Refusals, attempts.into()),
            Self::Growth { hours_left, .. } => (Gauge::HeapLeft, f64::from(hours_left) / 24.0),
            Self::Jump { .. }
            | Self::Deleted { .. }
            | Self::Expiring { .. }
            | Self::Unserved { .. } => return None,
        })
    }
}

/// A measurement with its evidence. It becomes a finding once it passes the limit of its alert
/// rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientReport {
    pub problem: ClientProblem,
    pub clues: Vec<Clue>,
}
