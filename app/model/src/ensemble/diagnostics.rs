//! Facts about a member that are collected periodically, separately from the polls.

use crate::Timestamp;

/// A member's diagnostics. Unknown values are `None`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Diagnostics {
    /// The minimum number of seconds by which the member's clock is ahead of Menagerie's.
    pub clock_offset_s: Option<i32>,
    /// Only set if the member limits connections.
    pub connections: Option<ConnectionUsage>,
    /// The certificate that the member presents to clients.
    pub certificate: Option<Validity>,
    pub usage: Usage,
    /// When a poll last timed out after the member had served.
    pub stalled_at: Option<Timestamp>,
    /// How often the member has stopped serving since it last served for a while.
    pub dropouts: u8,
    /// The configured heap, in MiB.
    pub heap_mb: Option<u32>,
    /// The effective settings, as reported by the member.
    pub settings: RunningSettings,
    pub clients: ClientGauges,
    /// How long the canary's last session took, in tenths of a millisecond.
    pub canary_latency: Option<u32>,
}

/// The worst values of the [gauges](crate::ensemble::gauge::Gauge) about clients, in their units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct ClientGauges {
    pub ephemeral_paths: Option<f32>,
    pub child_list: Option<f32>,
    pub counter: Option<f32>,
    pub quota: Option<f32>,
    pub refusals: Option<f32>,
    pub heap_left: Option<f32>,
}

/// The values of [`REPORTED_SETTINGS`].
pub type RunningSettings = [Option<u32>; REPORTED_SETTINGS.len()];

/// The settings that a server reports. The AdminServer reports only the first four. Values are
/// stored in this order, so it must not change.
pub const REPORTED_SETTINGS: [&str; 6] = [
    "tickTime",
    "maxClientCnxns",
    "minSessionTimeout",
    "maxSessionTimeout",
    "initLimit",
    "syncLimit",
];

/// Connection counts compared with `maxClientCnxns`, which applies per address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ConnectionUsage {
    /// Connections from all addresses.
    pub total: u32,
    /// Connections from the busiest address. Equals `total` if that is far below the limit.
    pub busiest: u32,
    /// Always greater than zero.
    pub limit: u32,
}

/// The validity period of a certificate, inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    pub from: Timestamp,
    pub until: Timestamp,
}

impl Validity {
    /// Returns whether the last quarter of the period has begun. Issuers renew before then, however
    /// short the lifetime.
    pub const fn is_overdue(self, now: Timestamp) -> bool {
        (self.until.ms() - now.ms()) * 4 < self.until.ms() - self.from.ms()
    }
}

/// Resource usage from Prometheus, which ZooKeeper doesn't report.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Usage {
    /// CPU usage as a fraction of the pod's request.
    pub cpu: Option<f64>,
    /// The working set as a fraction of the pod's request.
    pub memory: Option<f64>,
    /// The used fraction of the fullest volume.
    pub volume: Option<f64>,
    /// The volume that will be full first.
    pub growth: Option<VolumeGrowth>,
}

/// The free space and growth rate of a volume.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VolumeGrowth {
    /// Free bytes.
    pub free: u64,
    /// Bytes added in the last day. Always greater than zero.
    pub per_day: u64,
}

impl VolumeGrowth {
    pub fn days_until_full(self) -> f64 {
        self.free as f64 / self.per_day as f64
    }
}
