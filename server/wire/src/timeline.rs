//! An ensemble's timeline and metric series.

use menagerie_model::timeline::{
    Entry, Event,
    series::{self, Metric},
};
use menagerie_view::timeline::{Entries, PathSeries};
use serde::Serialize;
use utoipa::ToSchema;

use crate::{Time, language::messages};

/// A page of an ensemble's timeline.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"items": [], "older": null}))]
pub struct Timeline {
    /// Newest first.
    pub items: Vec<TimelineEntry>,
    /// Send it as `before` for older entries; null at the end.
    #[schema(value_type = Option<String>, format = DateTime)]
    pub older: Option<Time>,
}

/// An event on the timeline.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "at": "2026-12-25T03:04:11Z",
        "kind": "health",
        "subject": "at_risk",
        "text": "Health: At risk"
    })
)]
pub struct TimelineEntry {
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    /// `recording`, `health`, `member`, `spec`, `found`, `resolved`, `kubernetes`, `operation`,
    /// `alert` or `unreadable`; more may be added.
    #[schema(value_type = String)]
    pub kind: EntryKind,
    /// Depending on `kind`: the new health, the member's pod, the finding's kind, the Kubernetes
    /// object, the operation's ID or the alert's rule.
    pub subject: Option<String>,
    /// A human-readable description.
    pub text: String,
}

/// What an event on the timeline is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryKind {
    Recording,
    Health,
    Member,
    Spec,
    Found,
    Resolved,
    Kubernetes,
    Operation,
    Alert,
    Unreadable,
}

/// Time series of member metrics.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "startsAt": "2026-12-25T03:00:00Z",
        "stepSeconds": 20,
        "lines": [],
        "paths": []
    })
)]
pub struct Series {
    #[schema(value_type = String, format = DateTime)]
    pub starts_at: Time,
    pub step_seconds: i64,
    pub lines: Vec<SeriesLine>,
    /// The five busiest top-level znodes that the caller may read.
    pub paths: Vec<PathLines>,
}

/// The requests per second for a top-level znode and everything below it; null while it wasn't
/// among the five busiest.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"path": "/locks", "reads": [null, 120.0], "writes": [null, 41.0]}))]
pub struct PathLines {
    pub path: String,
    pub reads: Vec<Option<f64>>,
    pub writes: Vec<Option<f64>>,
}

/// One metric of one member.
#[derive(Serialize, ToSchema)]
#[schema(example = json!({"myid": 1, "metric": "latency", "values": [0.4, null, 12.5]}))]
pub struct SeriesLine {
    pub myid: u16,
    /// `latency`, `fsync` and `canary` in milliseconds, `bytes` and `heap` in bytes, `outstanding`,
    /// `lag`, `connections`, `znodes`, `watches`, `ephemerals`, and per second `reads`, `writes`,
    /// `written_bytes`, `new_sessions` and `expired_sessions`.
    #[schema(value_type = String)]
    pub metric: Metric,
    /// One value per step; null if nothing was measured.
    pub values: Vec<Option<f64>>,
}

impl From<Entries> for Timeline {
    fn from(entries: Entries) -> Self {
        Self {
            items: entries.items.into_iter().map(TimelineEntry::from).collect(),
            older: entries.older.map(Time::from),
        }
    }
}

impl From<Entry> for TimelineEntry {
    fn from((at, event): Entry) -> Self {
        let text = (messages().timeline.event)(messages(), &event, at);
        let (kind, subject) = match event {
            Event::Recording { .. } => (EntryKind::Recording, None),
            Event::Health { health, .. } => (EntryKind::Health, Some(health.into_str().into())),
            Event::Member { pod, .. } => (EntryKind::Member, Some(pod)),
            Event::Spike { .. } => (EntryKind::Member, None),
            Event::Size { .. } | Event::Template { .. } | Event::Settings => {
                (EntryKind::Spec, None)
            }
            Event::Found(finding) => (EntryKind::Found, Some(finding.kind().into())),
            Event::Resolved(kind) => (EntryKind::Resolved, Some(kind)),
            Event::Kubernetes(event) => (EntryKind::Kubernetes, Some(event.object)),
            Event::Alert { rule, .. } => (EntryKind::Alert, rule.map(|rule| rule.key().into())),
            Event::Operation(row) => (EntryKind::Operation, Some(row.id.0)),
            Event::Unreadable => (EntryKind::Unreadable, None),
        };
        Self { at: at.into(), kind, subject, text }
    }
}

impl From<PathSeries> for PathLines {
    fn from(PathSeries { path, series }: PathSeries) -> Self {
        let values = |metric: Metric| {
            series
                .peaks(metric)
                .into_iter()
                .map(|value| value.map(|value| metric.in_base_unit(value)))
                .collect()
        };
        Self { path, reads: values(Metric::Reads), writes: values(Metric::Writes) }
    }
}

impl Series {
    pub fn new(series: &series::Series, paths: Vec<PathSeries>) -> Self {
        let line = |line: &series::Line| {
            let values = line
                .values
                .iter()
                .map(|value| value.map(|value| line.metric.in_base_unit(value)))
                .collect();
            SeriesLine { myid: line.myid, metric: line.metric, values }
        };
        let lines =
            Metric::charted().flat_map(|metric| series.lines_for(metric)).map(line).collect();
        Self {
            starts_at: series.from.into(),
            step_seconds: series.step_ms / 1_000,
            lines,
            paths: paths.into_iter().map(PathLines::from).collect(),
        }
    }
}
