//! What members have logged.

use serde::{Deserialize, Serialize};

use crate::{MyId, ServerFault, Timestamp};

/// How serious an entry is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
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

impl LogLevel {
    /// From the least serious on.
    pub const ALL: [Self; 4] = [Self::Debug, Self::Info, Self::Warn, Self::Error];

    /// The word in addresses and answers.
    pub const fn key(self) -> &'static str {
        match self {
            Self::Debug => "debug",
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }
}

/// A line of ZooKeeper whose meaning is known.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KnownLine {
    /// Why the server does not serve.
    Fault(ServerFault),
    /// An address has reached `maxClientCnxns`.
    TooManyConnections,
    /// The transaction log's disk is slow.
    SlowFsync,
    /// A packet is above `jute.maxbuffer`.
    PacketTooLarge,
    /// A client stayed silent beyond its timeout.
    SessionExpired,
    /// The election port of another member does not answer.
    PeerUnreachable,
    /// A client has seen later transactions than this server has.
    ClientAhead,
    /// The leader resigns for lack of followers.
    MajorityLost,
}

/// One line, with the stack trace below it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LogEntry {
    /// Nanoseconds since 1970, by the clock of its node. No two entries of a pod have the same.
    pub at_ns: i64,
    /// The member.
    pub myid: MyId,
    /// Its pod.
    pub pod: String,
    /// Whether the container before the last restart wrote it.
    pub previous: bool,
    /// How serious.
    pub level: LogLevel,
    /// As it was written, with secrets masked.
    pub text: String,
    /// What it means.
    pub known: Option<KnownLine>,
}

impl LogEntry {
    /// When.
    pub const fn at(&self) -> Timestamp {
        Timestamp::from_ms(self.at_ns / 1_000_000)
    }

    /// What orders entries and tells them apart.
    pub fn key(&self) -> (i64, &str) {
        (self.at_ns, &self.pod)
    }

    /// The text without what stands before the message in ZooKeeper's usual layouts: time, level and thread.
    pub fn message(&self) -> &str {
        let head = self.text.lines().next().unwrap_or_default();
        // The last field is `Class@line`.
        let ends_head = |at: &usize| head[..*at].trim_end_matches(|c: char| c.is_ascii_digit()).ends_with('@');
        head.match_indices("] - ").map(|(at, _)| at).find(ends_head).map_or(&self.text, |at| &self.text[at + "] - ".len()..])
    }
}
