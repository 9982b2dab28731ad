//! What is learnt about a member now and then, beside the polls. Nothing is said of what is not known.

use crate::Timestamp;

/// All of it.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Survey {
    /// Seconds by which its clock is ahead of Menagerie's, at least.
    pub clock_offset_s: Option<i32>,
    /// Its connections, where it limits them.
    pub crowd: Option<Crowd>,
    /// The certificate that it shows to clients.
    pub certificate: Option<Validity>,
    /// What its pod and its volumes use.
    pub usage: Usage,
    /// The heap that it is started with, in MiB.
    pub heap_mb: Option<u32>,
    /// What it runs with, by its own word.
    pub settings: RunningSettings,
}

/// The values of [`REPORTED_SETTINGS`].
pub type RunningSettings = [Option<u32>; REPORTED_SETTINGS.len()];

/// The settings that a server reports; its AdminServer only the first four. The order is stored.
pub const REPORTED_SETTINGS: [&str; 6] = ["tickTime", "maxClientCnxns", "minSessionTimeout", "maxSessionTimeout", "initLimit", "syncLimit"];

/// Connections against `maxClientCnxns`, which counts for each address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Crowd {
    /// Of all addresses.
    pub all: u32,
    /// Of the address that has the most; as many as `all` where that is far from the limit.
    pub busiest: u32,
    /// Above zero.
    pub limit: u32,
}

/// When a certificate counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Validity {
    /// Its first moment.
    pub from: Timestamp,
    /// Its last.
    pub until: Timestamp,
}

impl Validity {
    /// Whether its last quarter has begun. Issuers renew before that, however short their certificates live.
    pub const fn is_overdue(self, now: Timestamp) -> bool {
        (self.until.ms() - now.ms()) * 4 < self.until.ms() - self.from.ms()
    }
}

/// What Prometheus knows and ZooKeeper does not.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Usage {
    /// Processor time, as a part of what the pod requests.
    pub cpu: Option<f64>,
    /// Its working set, in the same way.
    pub memory: Option<f64>,
    /// The used part of its fullest volume.
    pub volume: Option<f64>,
    /// The volume that will be full first.
    pub filling: Option<Filling>,
}

/// A volume that grows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Filling {
    /// Bytes that are left.
    pub free: u64,
    /// Bytes that it grew by in the last day; above zero.
    pub per_day: u64,
}

impl Filling {
    /// Days until it is full.
    pub fn days(self) -> f64 {
        self.free as f64 / self.per_day as f64
    }
}
