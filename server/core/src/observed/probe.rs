//! What the polls of one member have shown.

use std::{collections::HashMap, sync::Arc};

use menagerie_model::{
    Timestamp, Uid, Zxid,
    ensemble::{
        diagnostics::{Diagnostics, RunningSettings},
        member::{Mntr, Observation, Source, Srvr},
    },
    timestamp::MINUTE,
};
use tokio::time::Instant;

use super::{DigestMismatches, Directories, Inspection, SettledCount, canary, path_rates};

/// The mode reported by `srvr`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mode {
    Leader,
    Follower,
    Observer,
    Standalone,
    ReadOnly,
}

/// The outcome of one `srvr`.
#[derive(Clone, Debug, PartialEq)]
pub enum ProbeOutcome {
    Serving {
        mode: Mode,
        srvr: Srvr,
    },
    /// "This ZooKeeper instance is not currently serving requests".
    NotServing,
    /// The port refused the connection.
    Refused,
    /// No complete response arrived in time, whether or not the connection was established.
    TimedOut,
    /// No pod address, no route, or a refused port-forward. Holds the cause, for the log and a
    /// tooltip.
    NoRoute(String),
}

impl ProbeOutcome {
    const fn mode_and_epoch(&self) -> Option<(Mode, u32)> {
        let Self::Serving { mode, srvr } = self else { return None };
        Some((*mode, srvr.zxid.epoch()))
    }
}

const ZXID_HISTORY_MS: i64 = 30_000;

/// A server's effective configuration. It only changes when the server restarts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunningConfig {
    pub directories: Directories,
    pub settings: RunningSettings,
}

/// Probe state by pod name. Boxed because each entry takes almost a kilobyte, and a map of five
/// allocates eight slots.
pub type Probes = HashMap<String, Box<ProbeState>>;

/// The accumulated probe results of one member.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ProbeState {
    /// The UID of the polled pod. Results from an earlier pod don't apply to its replacement.
    pub pod_uid: Option<Uid>,
    /// How long an outcome counts as current: four poll intervals.
    pub max_age_ms: i64,
    /// The latest outcome and its time.
    pub last: Option<(Timestamp, ProbeOutcome)>,
    /// Whether the member was serving at the last poll, or has missed only one poll since.
    pub is_presumed_serving: bool,
    /// When the member last reported that it wasn't serving. Cleared when it serves again.
    pub not_serving_at: Option<Timestamp>,
    /// The mode last reported while serving.
    pub mode: Option<Mode>,
    /// The last response while serving. Retained when the member stops responding.
    pub srvr: Option<Observation<Srvr>>,
    pub mntr: Option<Arc<Observation<Mntr>>>,
    pub mismatches: Option<DigestMismatches>,
    /// The znode count when the member was last idle.
    pub settled_count: Option<SettledCount>,
    /// The number of voters that the member reports, and since when.
    pub quorum_size: Option<(u16, Timestamp)>,
    /// When the member last served with a quorum.
    pub served_at: Option<Timestamp>,
    /// Since when it has served without a break.
    pub serving_since: Option<Timestamp>,
    /// When it last served after having done so for [`Self::RECOVERY_MS`].
    pub recovered_at: Option<Timestamp>,
    /// How often it has stopped serving since.
    pub dropouts: u8,
    /// When the port last refused a connection. Cleared when the member serves again.
    pub refused_at: Option<Timestamp>,
    /// When a poll last timed out after the member had served.
    pub stalled_at: Option<Timestamp>,
    pub slow_fsync: Option<SlowFsync>,
    /// Only members that are or were unwell have one.
    pub inspection: Option<Box<Inspection>>,
    /// The configuration that the member reports.
    pub conf: Option<RunningConfig>,
    /// When the member last reported on its client port that it was serving.
    pub client_port_served_at: Option<Timestamp>,
    /// When the member's AdminServer last failed to respond.
    pub admin_failed_at: Option<Timestamp>,
    /// Since when the client port has accepted connections without responding.
    pub unresponsive_since: Option<Timestamp>,
    /// Whether the client port only accepts TLS; `None` until tested.
    pub tls_only: Option<bool>,
    /// The TLS client port, if the ensemble's regular client port is closed.
    pub tls_port: Option<u16>,
    /// When a poll over TLS last failed, and why.
    pub tls_failure: Option<(Timestamp, String)>,
    /// Recent zxids, oldest first. Lag is measured against the leader's zxid of a few seconds
    /// earlier, never against a single sample.
    pub zxid_history: Vec<(Timestamp, Zxid)>,
    /// When the request for `srvr` was sent, on the monotonic clock.
    pub polled_at: Option<Instant>,
    /// Facts gathered outside the regular polls.
    pub diagnostics: Diagnostics,
    pub canary: canary::CanaryState,
    pub paths: path_rates::PathRates,
}

impl ProbeState {
    /// A member that has served for this long is past a fault that recurs after each start or
    /// election.
    pub const RECOVERY_MS: i64 = 20_000;

    /// Records a poll outcome. Discards the state of an earlier pod with the same name.
    pub fn record_srvr(
        &mut self,
        pod_uid: &Uid,
        max_age_ms: i64,
        at: Timestamp,
        outcome: ProbeOutcome,
        from: Source,
    ) {
        self.bind_to_pod(pod_uid);
        self.max_age_ms = max_age_ms;
        self.track_service(&outcome, at);
        if let ProbeOutcome::Serving { mode, srvr } = &outcome {
            self.mode = Some(*mode);
            self.not_serving_at = None;
            self.refused_at = None;
            if *mode != Mode::ReadOnly {
                self.served_at = Some(at);
            }
            self.follow_counters(srvr, at);
            self.zxid_history.retain(|(seen_at, _)| seen_at.plus_ms(ZXID_HISTORY_MS) >= at);
            self.zxid_history.push((at, srvr.zxid));
            self.srvr = Some(Observation { value: srvr.clone(), at, from });
        }
        match outcome {
            ProbeOutcome::NotServing => self.not_serving_at = Some(at),
            ProbeOutcome::Refused => self.refused_at = Some(at),
            ProbeOutcome::TimedOut if self.served_at.is_some() => self.stalled_at = Some(at),
            _ => {}
        }
        self.is_presumed_serving = match outcome {
            ProbeOutcome::Serving { .. } => true,
            ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_) => {
                matches!(self.last, Some((_, ProbeOutcome::Serving { .. })))
            }
            ProbeOutcome::NotServing | ProbeOutcome::Refused => false,
        };
        self.unresponsive_since = if outcome == ProbeOutcome::TimedOut {
            self.unresponsive_since.or(Some(at))
        } else {
            None
        };
        self.last = Some((at, outcome));
    }

    fn track_service(&mut self, outcome: &ProbeOutcome, at: Timestamp) {
        match outcome {
            ProbeOutcome::Serving { mode: Mode::ReadOnly, .. }
            | ProbeOutcome::NotServing
            | ProbeOutcome::Refused => {
                self.dropouts =
                    self.dropouts.saturating_add(self.serving_since.take().is_some().into());
            }
            ProbeOutcome::Serving { .. } => {
                if self.serving_since.get_or_insert(at).plus_ms(Self::RECOVERY_MS) <= at {
                    self.recovered_at = Some(at);
                    self.dropouts = 0;
                }
            }
            ProbeOutcome::TimedOut | ProbeOutcome::NoRoute(_) => {}
        }
    }

    fn follow_counters(&mut self, srvr: &Srvr, at: Timestamp) {
        let reading = (srvr.zxid, srvr.znodes);
        let is_repeated = self
            .srvr
            .as_ref()
            .is_some_and(|previous| (previous.value.zxid, previous.value.znodes) == reading);
        if is_repeated
            && self.settled_count.is_none_or(|settled| (settled.zxid, settled.znodes) != reading)
        {
            let unchanged_since = self
                .settled_count
                .filter(|settled| settled.znodes == srvr.znodes)
                .map_or(at, |settled| settled.unchanged_since);
            self.settled_count = Some(SettledCount {
                zxid: srvr.zxid,
                znodes: srvr.znodes,
                first_seen_at: at,
                unchanged_since,
            });
        }
        if let Some(mismatches) = &mut self.mismatches {
            mismatches.follow(srvr.zxid);
        }
    }

    /// Returns whether the same pod is still serving in the same mode and epoch.
    pub fn is_unchanged(&self, pod_uid: &Uid, outcome: &ProbeOutcome) -> bool {
        let previous = self.last.as_ref().and_then(|(_, outcome)| outcome.mode_and_epoch());
        self.pod_uid.as_deref() == Some(pod_uid)
            && previous.is_some()
            && previous == outcome.mode_and_epoch()
    }

    pub fn record_mntr(&mut self, mut mntr: Observation<Mntr>) {
        self.paths.update(std::mem::take(&mut mntr.value.paths), mntr.at);
        mntr.value.load.activity =
            mntr.value.load.activity.map(|total| self.canary.leave_out(total));
        if let Some(earlier) = &self.mntr {
            mntr.value.load = mntr
                .value
                .load
                .with_means_since(earlier.value.load, mntr.at.ms() - earlier.at.ms());
        }
        if let Some(mean_ms) = mntr
            .value
            .load
            .fsync
            .map(|tenths| tenths / 10)
            .filter(|ms| *ms >= SlowFsync::THRESHOLD_MS)
        {
            let is_repeated = self.slow_fsync.is_some_and(|earlier| earlier.is_recent(mntr.at));
            self.slow_fsync = Some(SlowFsync { at: mntr.at, mean_ms, is_repeated });
        }
        let zxid = self.srvr.as_ref().map_or(Zxid(0), |srvr| srvr.value.zxid);
        self.mismatches = mntr
            .value
            .digest_mismatches
            .map(|count| DigestMismatches::update(self.mismatches, count, zxid, mntr.at));
        self.quorum_size = match (mntr.value.quorum_size, self.quorum_size) {
            (None | Some(0), _) => None,
            (Some(size), Some((earlier, since))) if earlier == size => Some((size, since)),
            (Some(size), _) => Some((size, mntr.at)),
        };
        self.mntr = Some(Arc::new(mntr));
    }

    /// Resets the state if it belongs to another pod with the same name.
    pub fn bind_to_pod(&mut self, pod_uid: &Uid) {
        if self.pod_uid.as_deref() != Some(pod_uid) {
            *self = Self {
                pod_uid: Some(pod_uid.to_owned()),
                max_age_ms: self.max_age_ms,
                ..Self::default()
            };
        }
    }
}

/// A mean time of `fsync` above ZooKeeper's own threshold for a warning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlowFsync {
    pub at: Timestamp,
    pub mean_ms: u64,
    /// Whether it was slow shortly before, too.
    pub is_repeated: bool,
}

impl SlowFsync {
    const THRESHOLD_MS: u64 = 1_000;

    /// Returns whether it still counts. A server without writes shows nothing about its disk.
    pub fn is_recent(self, now: Timestamp) -> bool {
        self.at.plus_ms(MINUTE) > now
    }
}
