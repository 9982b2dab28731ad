//! The page of an ensemble's timeline.

pub mod incident;
pub mod range;

use menagerie_model::{
    EnsembleName, MyId, Timestamp,
    operations::OperationRow,
    timeline::{
        Entry,
        past::PastState,
        series::{Metric, Series},
    },
};
use serde::{Deserialize, Serialize};

use self::{
    incident::EntryGroup,
    range::{TimeQuery, TimeWindow},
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
    pub prometheus_failed: bool,
    /// The peaks of all members a day earlier, in ranges of up to a day.
    pub yesterday: Vec<(Metric, Vec<Option<u32>>)>,
    pub paths: Vec<PathSeries>,
    /// One page of the events in the range, newest first.
    pub groups: Vec<EntryGroup>,
    /// The cursor for older events, if there might be any.
    pub older: Option<Timestamp>,
    /// The operations that were requested in the range. Charts shade the time of each.
    pub operations: Vec<OperationRow>,
    /// The first event for each marker and point, oldest first. It lacks the changes during an
    /// operation.
    pub marked: Vec<Entry>,
    /// Set if the range has too many events to mark those before this time.
    pub marked_since: Option<Timestamp>,
    /// The pods of present and past members.
    pub members: Vec<(String, MyId)>,
    /// Set if the user selected a time.
    pub selected: Option<PointInTime>,
    pub window: TimeWindow,
}

/// The reads and writes of a top-level znode, while it was among the busiest. Its lines belong to
/// no member.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PathSeries {
    pub path: String,
    pub series: Series,
}

/// The metrics that an ensemble's overview charts.
pub const OVERVIEW_METRICS: [Metric; 6] = [
    Metric::Reads,
    Metric::Writes,
    Metric::Latency,
    Metric::Outstanding,
    Metric::Connections,
    Metric::Znodes,
];
