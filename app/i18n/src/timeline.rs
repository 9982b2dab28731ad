//! Messages of an ensemble's timeline.

use menagerie_model::{
    MyId, Timestamp, VoterState,
    timeline::Marker,
    timeline::{Event, series::Metric},
};

use super::{
    Messages,
    number::{bytes, decimals, rate, thousands},
};
use crate::Explained;

pub struct TimelineMessages {
    pub title: &'static str,
    pub range: &'static str,
    /// The label of a preset range of this many milliseconds.
    pub preset: fn(i64) -> String,
    pub move_back: &'static str,
    pub move_forward: &'static str,
    pub zoom_in: &'static str,
    pub zoom_out: &'static str,
    pub drag_hint: &'static str,
    pub custom_range: &'static str,
    pub from: &'static str,
    pub to: &'static str,
    pub set_range: &'static str,
    pub zone: &'static str,
    pub set_zone: &'static str,
    pub browser_zone: fn(&str) -> String,
    pub invalid_range: Explained,
    pub invalid_zone: Explained,
    pub time: fn(&str) -> String,
    pub submit: &'static str,
    pub now: &'static str,
    pub earlier: &'static str,
    pub later: &'static str,
    pub logs: &'static str,
    pub metric: fn(Metric) -> &'static str,
    pub role: fn(VoterState) -> &'static str,
    pub member: fn(MyId) -> String,
    pub about_member: fn(MyId, &str) -> String,
    pub peak: &'static str,
    pub yesterday: &'static str,
    pub operation: &'static str,
    pub enlarge: &'static str,
    pub marker: fn(Marker) -> &'static str,
    pub marked_since: fn(&str) -> String,
    pub last_hour: &'static str,
    pub all_charts: &'static str,
    pub charts_unavailable: &'static str,
    pub peaks: fn(&str) -> String,
    pub needs_mntr: &'static str,
    pub path_charts: PathChartTitles,
    pub prometheus_unreachable: &'static str,
    pub no_samples: &'static str,
    pub no_samples_detail: &'static str,
    pub disabled: &'static str,
    pub disabled_advice: &'static str,
    pub unrecorded: &'static str,
    pub likely_causes: &'static str,
    pub likely_causes_note: &'static str,
    pub entries: &'static str,
    pub entry_count: fn(usize) -> String,
    pub ongoing: &'static str,
    pub began_earlier: &'static str,
    /// Takes an incident's worst health, and how long that lasted.
    pub worst_for: fn(&str, &str) -> String,
    pub zoom_to_incident: &'static str,
    pub incident_logs: &'static str,
    pub no_entries: &'static str,
    pub newest: &'static str,
    pub older: &'static str,
    pub event: fn(&Messages, &Event, Timestamp) -> String,
}

/// The charts of the top-level znodes.
pub struct PathChartTitles {
    pub reads: &'static str,
    pub writes: &'static str,
}

/// Formats a metric's value with its unit.
pub fn quantity(metric: Metric, value: u32) -> String {
    match metric {
        Metric::Latency | Metric::Fsync | Metric::Canary => {
            format!("{} ms", decimals(metric.in_base_unit(value)))
        }
        Metric::Bytes | Metric::Heap if value > 0 => bytes(metric.in_base_unit(value) as u64),
        Metric::Reads | Metric::Writes | Metric::NewSessions | Metric::ExpiredSessions => {
            rate(metric.in_base_unit(value))
        }
        Metric::WrittenBytes => format!("{}/s", bytes(value.into())),
        _ => thousands(value.into()),
    }
}
