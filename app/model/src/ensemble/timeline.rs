//! What happened to an ensemble, beside its numbers of that time.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Health, MemberState, MyId, Timestamp, Underway,
    alert::{AlertEvent, Rule},
    ensemble::{
        finding::Finding,
        past::PastState,
        series::{Metric, Series},
        status::KubeEvent,
    },
    operation::OperationRow,
    timestamp::{DAY, HOUR},
};

/// The ranges that can be asked for; the first is the usual one.
pub const RANGES: [(&str, i64); 6] = [("1h", HOUR), ("6h", 6 * HOUR), ("24h", DAY), ("7d", 7 * DAY), ("30d", 30 * DAY), ("1y", 365 * DAY)];

/// What the address asks for.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TimelineQuery {
    /// One of [`RANGES`].
    pub range: String,
    /// The time to go back to, which the range then surrounds.
    pub at: String,
    /// Entries before this time.
    pub before: String,
}

/// Something that happened. `Health`, `Kubernetes` and `Alert` are stored as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// Recording began, or went on after a break in which something changed.
    Recording { resumed: bool },
    /// The verdict changed.
    Health { health: Health, underway: Option<Underway> },
    /// Something happened to a member.
    Member { pod: String, what: MemberEvent },
    /// Another number of members is wanted.
    Size { from: u16, to: u16 },
    /// The pod template changed, with its image where that is a new one.
    Template { image: Option<String> },
    /// Menagerie wrote settings.
    Settings,
    /// A finding appeared.
    Found(Finding),
    /// The last finding of this kind went.
    Resolved(String),
    /// Kubernetes told of something.
    Kubernetes(KubeEvent),
    /// An operation was asked for.
    Operation(OperationRow),
    /// Something happened to an alert; a mute may be of every rule.
    Alert { rule: Option<Rule>, what: AlertEvent },
    /// A number rose far above what it had been.
    Spike { myid: MyId, metric: Metric, from: u32, to: u32 },
    /// A stored row, or a part of one, that this version can't read.
    Unreadable,
}

impl Event {
    /// Entries are kept to the second. Within one, an alert follows what caused it, and a message follows its alert.
    pub fn place_in_second(&self) -> u8 {
        let Self::Alert { what, .. } = self else { return 0 };
        match what {
            AlertEvent::Fired => 1,
            AlertEvent::Sent { is_resolved: false, .. } => 2,
            AlertEvent::Acknowledged { .. } | AlertEvent::Muted { .. } => 3,
            AlertEvent::Unmuted { .. } => 4,
            AlertEvent::Resolved => 5,
            AlertEvent::Sent { is_resolved: true, .. } | AlertEvent::NotSent { .. } => 6,
        }
    }
}

/// What happened to a member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemberEvent {
    /// It is new.
    Added,
    /// It is no member any more.
    Removed,
    /// It got its vote, or lost it.
    Votes(bool),
    /// Its pod was deleted.
    PodDeleted,
    /// It has a new pod, on this node.
    PodCreated(Option<String>),
    /// Its container was restarted, after it had ended with this code.
    Restarted(Option<i32>),
    /// From one state to another.
    Role(MemberState, MemberState),
    /// From one version to another.
    Version(String, String),
    /// It runs with another value of a setting, whoever changed it.
    Setting {
        /// As in `zoo.cfg`.
        key: String,
        /// Before.
        from: u32,
        /// Now.
        to: u32,
    },
}

/// An event with its time.
pub type Entry = (Timestamp, Event);

/// A piece of the timeline.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entries {
    /// Newest first.
    pub items: Vec<Entry>,
    /// There may be more before this time.
    pub older: Option<Timestamp>,
}

/// The time that was gone back to.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Then {
    /// When.
    pub at: Timestamp,
    /// How the ensemble was; nothing where that was not recorded.
    pub state: Option<PastState>,
    /// The peaks of that minute, as one point.
    pub numbers: Series,
    /// What changed in the hour before, the likeliest cause first.
    pub suspects: Vec<Entry>,
}

/// The page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelinePage {
    /// The ensemble.
    pub ensemble: EnsembleName,
    /// Whether history is being kept.
    pub is_recording: bool,
    /// Whether the roles permit reading its logs.
    pub can_read_logs: bool,
    /// Its numbers.
    pub series: Series,
    /// Whether the configured Prometheus was asked for gaps in them, and failed.
    pub lacks_prometheus: bool,
    /// The peaks of all members a day earlier, in ranges of up to a day.
    pub yesterday: Vec<(Metric, Vec<Option<u32>>)>,
    /// What happened in the range.
    pub entries: Entries,
    /// Where a time was chosen.
    pub then: Option<Then>,
    /// When it was read.
    pub now: Timestamp,
}
