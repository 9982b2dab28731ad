//! The findings in the log and the container of a member that is unwell.

use std::mem::discriminant;

use menagerie_model::{
    MyId, ServerFault, Timestamp, Zxid,
    ensemble::explanation::{Clue, ClueSource},
};

/// A server that fails logs its cause and then a general message. Lines this close together belong
/// to one failure.
const SAME_FAILURE_MS: i64 = 5_000;
/// For how long after a server has joined its own name may still fail to resolve.
const SAME_START_MS: i64 = 60_000;

/// The meaning of a log line, or of a file in the container.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sign {
    /// `is_general` marks a message that follows many causes.
    Fault {
        fault: ServerFault,
        is_general: bool,
    },
    /// A connection to a peer's election port failed. That alone is no fault, because the peer may
    /// be down.
    PeerUnreachable(Peer, ConnectFailure),
    /// A connection to the leader's port at this IP address failed.
    LeaderUnreachable(String, ConnectFailure),
    /// Packets to this IP address keep being sent again.
    Retransmits(String),
    /// This member's vote has arrived.
    VoteOf(MyId),
    /// The server has synced with a leader, or has become one.
    Served,
    /// The last write on disk, with which the server enters an election.
    LastZxid(Zxid),
    AcceptedEpoch(u32),
    /// The server found no data, and was told that this isn't a first start.
    EmptyTree,
    /// The number of snapshots and logs.
    DataFiles(u32),
    FreeMib(u64),
    /// The voters in the configuration that the server was started with.
    Voters(Vec<Peer>),
    ElectionPortOnLoopback,
    Suspended,
    LongPause,
    Throttled,
}

/// A server as the server list names it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    pub myid: MyId,
    pub host: String,
    /// `None` if the host didn't resolve, or wasn't looked up.
    pub address: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ConnectFailure {
    Refused,
    /// A timeout, or no route.
    NoAnswer,
    Other,
}

impl Sign {
    /// Returns whether a newer `other` makes this one outdated.
    fn is_replaced_by(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::PeerUnreachable(own, _), Self::PeerUnreachable(other, _)) => {
                own.myid == other.myid
            }
            (Self::PeerUnreachable(own, _), Self::VoteOf(other)) => own.myid == *other,
            (Self::VoteOf(_), Self::VoteOf(_)) | (Self::Retransmits(_), Self::Retransmits(_)) => {
                self == other
            }
            (Self::Fault { fault: ServerFault::NoClientPort, .. }, Self::Served) => true,
            (Self::Fault { .. } | Self::LongPause | Self::ElectionPortOnLoopback, Self::Served) => {
                false
            }
            (_, Self::Served) => true,
            _ => discriminant(self) == discriminant(other),
        }
    }
}

/// A sign with its evidence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sighting {
    pub sign: Sign,
    pub at: Timestamp,
    pub source: ClueSource,
    /// A short quote, with secrets masked.
    pub text: String,
}

impl Sighting {
    pub fn to_clue(&self, myid: MyId) -> Clue {
        Clue { myid, at: self.at, source: self.source, text: self.text.clone() }
    }
}

/// The newest sighting of each kind in one pod. It outlives restarts of the container, so that a
/// crash loop keeps its cause.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inspection {
    pub sightings: Vec<Sighting>,
    /// When the log was last read.
    pub log_read_at: Option<Timestamp>,
    /// The time of the last line that was read, by the node's clock.
    pub log_until: Option<Timestamp>,
    /// The container's restarts at that time.
    pub restarts: u32,
}

impl Inspection {
    /// By how much the node's clock, and a poll that still succeeded, may lag a server's failure.
    pub const CLOCK_SLACK_MS: i64 = 15_000;

    /// Adds a sighting that is at least as new as the others.
    pub fn add(&mut self, new: Sighting) {
        let follows_its_cause = |old: &Sighting| match (&old.sign, &new.sign) {
            // It is logged only once, and a passing fault may follow.
            (Sign::Fault { fault: ServerFault::NoClientPort, .. }, Sign::Fault { fault, .. }) => {
                fault.may_be_transient() && new.at < old.at.plus_ms(SAME_START_MS)
            }
            // That includes the server's last words on standard error, which repeat the message
            // without its exception.
            (Sign::Fault { .. }, Sign::Fault { is_general: true, .. }) => {
                new.at < old.at.plus_ms(SAME_FAILURE_MS)
            }
            _ => false,
        };
        if !self.sightings.iter().any(follows_its_cause) {
            self.sightings
                .retain(|old| old.source != new.source || !old.sign.is_replaced_by(&new.sign));
            self.sightings.push(new);
        }
    }

    /// Replaces what was found in the container. Unlike log lines, that only describes a moment.
    pub fn set_files(&mut self, sightings: Vec<Sighting>) {
        self.sightings.retain(|old| old.source != ClueSource::File);
        sightings.into_iter().for_each(|sighting| self.add(sighting));
    }
}
