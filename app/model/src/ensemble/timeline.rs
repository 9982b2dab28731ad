//! An ensemble's timeline: events alongside the metrics of the same period.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleName, Health, Maintenance, MemberState, MyId, Timestamp,
    alert::{AlertEvent, Rule},
    ensemble::{
        finding::Finding,
        incident::EntryGroup,
        past::PastState,
        series::{Metric, Series},
        status::KubeEvent,
    },
    operation::OperationRow,
    time_range::{TimeQuery, TimeWindow},
};

/// The URL parameters of the timeline page: those of [`TimeQuery`], and a cursor.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct TimelineQuery {
    pub range: String,
    pub from: String,
    pub to: String,
    pub tz: String,
    pub at: String,
    /// Entries before this time.
    pub before: String,
}

impl TimelineQuery {
    pub fn new(TimeQuery { range, from, to, tz, at }: TimeQuery, before: String) -> Self {
        Self { range, from, to, tz, at, before }
    }

    pub fn time(&self) -> TimeQuery {
        let Self { range, from, to, tz, at, .. } = self.clone();
        TimeQuery { range, from, to, tz, at }
    }
}

/// The way that charts mark an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Marker {
    Change,
    Fault,
}

/// A timeline event. `Health`, `Kubernetes` and `Alert` are stored as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Event {
    /// Recording started, or resumed after a gap during which something changed.
    Recording {
        resumed: bool,
    },
    /// The verdict changed.
    Health {
        health: Health,
        #[serde(rename = "underway")]
        maintenance: Option<Maintenance>,
    },
    Member {
        pod: String,
        #[serde(rename = "what")]
        event: MemberEvent,
    },
    /// The desired number of members changed.
    Size {
        from: u16,
        to: u16,
    },
    /// The pod template changed. `image` is set if the image changed too.
    Template {
        image: Option<String>,
    },
    /// Menagerie wrote settings.
    Settings,
    /// A finding appeared.
    Found(Finding),
    /// The last finding of this kind was resolved.
    Resolved(String),
    Kubernetes(KubeEvent),
    /// An operation was requested.
    Operation(OperationRow),
    /// An alert event. `rule` is `None` for a mute of all rules.
    Alert {
        rule: Option<Rule>,
        #[serde(rename = "what")]
        event: AlertEvent,
    },
    /// A metric rose far above its previous level.
    Spike {
        myid: MyId,
        metric: Metric,
        from: u32,
        to: u32,
    },
    /// A stored row, or a part of one, that this version can't read.
    Unreadable,
}

impl Event {
    /// Returns the marker, if the event is important enough for one.
    pub fn marker(&self) -> Option<Marker> {
        match self {
            Self::Health { health: Health::NoQuorum | Health::AtRisk | Health::Degraded, maintenance: None }
            | Self::Member { event: MemberEvent::Restarted(_), .. }
            | Self::Alert { event: AlertEvent::Fired, .. } => Some(Marker::Fault),
            Self::Operation(_)
            | Self::Size { .. }
            | Self::Template { .. }
            | Self::Settings
            | Self::Member {
                event: MemberEvent::PodDeleted | MemberEvent::Setting { .. } | MemberEvent::Role(_, MemberState::Leader),
                ..
            } => Some(Marker::Change),
            _ => None,
        }
    }

    /// Returns the sort order within one second, the resolution of stored entries. An alert follows its cause, and a notification follows
    /// its alert.
    pub fn order_in_second(&self) -> u8 {
        let Self::Alert { event, .. } = self else { return 0 };
        match event {
            AlertEvent::Fired => 1,
            AlertEvent::Sent { is_resolved: false, .. } => 2,
            AlertEvent::Acknowledged { .. } | AlertEvent::Muted { .. } => 3,
            AlertEvent::Unmuted { .. } => 4,
            AlertEvent::Resolved => 5,
            AlertEvent::Sent { is_resolved: true, .. } | AlertEvent::NotSent { .. } => 6,
        }
    }
}

/// A change to one member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MemberEvent {
    Added,
    Removed,
    /// The member gained (`true`) or lost its vote.
    Votes(bool),
    PodDeleted,
    /// A new pod was created on this node.
    PodCreated(Option<String>),
    /// The container restarted after exiting with this code.
    Restarted(Option<i32>),
    /// The old and the new state.
    Role(MemberState, MemberState),
    /// The old and the new version.
    Version(String, String),
    /// An effective setting changed, whether through Menagerie or not.
    Setting {
        /// As in `zoo.cfg`.
        key: String,
        from: u32,
        to: u32,
    },
}

/// An event with its time.
pub type Entry = (Timestamp, Event);

/// One page of timeline entries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entries {
    /// Newest first.
    pub items: Vec<Entry>,
    /// The cursor for older entries, if there might be any.
    pub older: Option<Timestamp>,
}

/// The ensemble at a selected time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PointInTime {
    pub at: Timestamp,
    /// `None` if nothing was recorded for that time.
    pub state: Option<PastState>,
    /// The peaks of that minute, as one point.
    #[serde(rename = "numbers")]
    pub metrics: Series,
    /// The changes in the preceding hour, likeliest cause first.
    pub suspects: Vec<Entry>,
}

/// The content of the timeline page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimelinePage {
    pub ensemble: EnsembleName,
    /// Whether history is being recorded.
    pub is_recording: bool,
    pub can_read_logs: bool,
    pub series: Series,
    /// Whether querying the configured Prometheus to fill gaps in `series` failed.
    #[serde(rename = "lacks_prometheus")]
    pub prometheus_failed: bool,
    /// The peaks of all members a day earlier, in ranges of up to a day.
    pub yesterday: Vec<(Metric, Vec<Option<u32>>)>,
    /// One page of the events in the range, newest first.
    pub groups: Vec<EntryGroup>,
    /// The cursor for older events, if there might be any.
    pub older: Option<Timestamp>,
    /// The first event for each marker and point, oldest first.
    pub marked: Vec<Entry>,
    /// Set if the range has too many events to mark those before this time.
    pub marked_since: Option<Timestamp>,
    /// The pods of present and past members.
    pub members: Vec<(String, MyId)>,
    /// Set if the user selected a time.
    #[serde(rename = "then")]
    pub selected: Option<PointInTime>,
    pub window: TimeWindow,
}

/// The metrics that an ensemble's overview charts.
pub const OVERVIEW_METRICS: [Metric; 4] = [Metric::Latency, Metric::Outstanding, Metric::Connections, Metric::Znodes];
