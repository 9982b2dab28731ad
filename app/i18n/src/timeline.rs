//! Messages of an ensemble's timeline.

use menagerie_model::{
    MyId, Timestamp,
    ensemble::{series::Metric, timeline::Event},
};

use super::{
    Messages,
    number::{bytes, decimals, thousands},
};

pub struct TimelineMessages {
    pub title: &'static str,
    pub range: &'static str,
    /// The labels of the time ranges, in the order of `RANGES`.
    pub ranges: [&'static str; 6],
    pub time: &'static str,
    pub submit: &'static str,
    pub now: &'static str,
    pub earlier: &'static str,
    pub later: &'static str,
    pub logs: &'static str,
    /// The names of the metrics, indexed by their discriminant.
    pub metrics: [&'static str; 9],
    /// The labels of a member's roles, indexed by the value of the sample.
    pub roles: [&'static str; 8],
    pub member: fn(MyId) -> String,
    pub peak: &'static str,
    pub highest: &'static str,
    pub others: &'static str,
    pub yesterday: &'static str,
    pub peaks: fn(&str) -> String,
    pub needs_mntr: &'static str,
    pub prometheus_unreachable: &'static str,
    pub no_samples: &'static str,
    pub no_samples_detail: &'static str,
    pub disabled: &'static str,
    pub disabled_advice: &'static str,
    pub unrecorded: &'static str,
    pub likely_causes: &'static str,
    pub likely_causes_note: &'static str,
    pub entries: &'static str,
    pub no_entries: &'static str,
    pub older: &'static str,
    pub event: fn(&Messages, &Event, Timestamp) -> String,
}

impl TimelineMessages {
    /// Returns a metric's display name.
    pub const fn metric(&self, metric: Metric) -> &'static str {
        self.metrics[metric as usize]
    }
}

/// Formats a metric's value with its unit.
pub fn quantity(metric: Metric, value: u32) -> String {
    match metric {
        Metric::Latency | Metric::Fsync => format!("{} ms", decimals(metric.in_base_unit(value))),
        Metric::Bytes | Metric::Heap if value > 0 => bytes(metric.in_base_unit(value) as u64),
        _ => thousands(value.into()),
    }
}
