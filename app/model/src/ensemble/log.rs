//! Entries of the members' logs.

use serde::{Deserialize, Serialize};
use strum::{EnumIter, IntoStaticStr};

use crate::{MyId, ServerFault, Timestamp};

/// The severity of a log entry.
#[derive(
    Clone,
    Copy,
    Debug,
    PartialEq,
    Eq,
    PartialOrd,
    Ord,
    Serialize,
    Deserialize,
    IntoStaticStr,
    EnumIter,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum LogLevel {
    /// DEBUG and TRACE.
    Debug,
    /// INFO, and output without a level.
    Info,
    /// WARN.
    Warn,
    /// ERROR and FATAL.
    Error,
}

/// A recognised ZooKeeper log message.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KnownLine {
    /// The reason that the server isn't serving.
    Fault(ServerFault),
    /// An address has reached `maxClientCnxns`.
    TooManyConnections,
    /// The transaction log's disk is slow.
    SlowFsync,
    /// A packet is above `jute.maxbuffer`.
    PacketTooLarge,
    /// A client sent nothing for longer than its session timeout.
    SessionExpired,
    /// Another member's election port is unreachable.
    PeerUnreachable,
    /// A client has seen later transactions than this server has.
    ClientAhead,
    /// The leader resigns for lack of followers.
    MajorityLost,
}

/// A log line with its stack trace, if any.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogEntry {
    /// Unix time in nanoseconds, by the node's clock. Unique per pod.
    pub at_ns: i64,
    pub myid: MyId,
    pub pod: String,
    /// Whether the entry comes from the container before the last restart.
    pub previous: bool,
    pub level: LogLevel,
    /// The original text, with secrets masked.
    pub text: String,
    /// The entry's meaning, if recognised.
    pub known: Option<KnownLine>,
}

impl LogEntry {
    pub const fn at(&self) -> Timestamp {
        Timestamp::from_ms(self.at_ns / 1_000_000)
    }

    /// Returns the key that orders and identifies entries.
    pub fn key(&self) -> (i64, &str) {
        (self.at_ns, &self.pod)
    }

    pub fn message(&self) -> &str {
        message_of(&self.text)
    }
}

/// Returns an entry's text without the prefix of ZooKeeper's usual log layouts: time, level and
/// thread.
pub fn message_of(text: &str) -> &str {
    let first_line = text.lines().next().unwrap_or_default();
    // The last field is `Class@line`.
    let ends_prefix = |index: &usize| {
        first_line[..*index].trim_end_matches(|c: char| c.is_ascii_digit()).ends_with('@')
    };
    first_line
        .match_indices("] - ")
        .map(|(index, _)| index)
        .find(ends_prefix)
        .map_or(text, |index| &text[index + "] - ".len()..])
}
