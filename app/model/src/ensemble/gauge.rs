//! The member metrics that users alert on. This is their single source for alerts, forecasts and
//! `/metrics`.

use serde::Serialize;
use strum::EnumIter;

use crate::{Member, MemberState, Timestamp, ensemble::heap, timestamp::DAY};

/// A member metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq, EnumIter)]
pub enum Gauge {
    Serving,
    ResponseAge,
    Latency,
    Outstanding,
    PendingSyncs,
    Lag,
    Connections,
    ConnectionLimit,
    FileDescriptors,
    Heap,
    Epoch,
    Volume,
    Cpu,
    Memory,
    VolumeLeft,
    CertificateLeft,
    ClockOffset,
    /// This and the following are of the whole ensemble. Only the leader has them.
    EphemeralPaths,
    ChildList,
    Counter,
    Quota,
    Refusals,
    HeapLeft,
}

/// The unit in which a gauge is displayed and entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Unit {
    Count,
    Percent,
    Milliseconds,
    Seconds,
    Days,
}

impl Unit {
    /// Converts a value to its Prometheus base unit: seconds or a ratio.
    pub fn to_base_unit(self, value: f64) -> f64 {
        match self {
            Self::Count | Self::Seconds => value,
            Self::Percent => value / 100.0,
            Self::Milliseconds => value / 1_000.0,
            Self::Days => value * 86_400.0,
        }
    }
}

impl Gauge {
    pub const fn unit(self) -> Unit {
        match self {
            Self::Serving
            | Self::Outstanding
            | Self::PendingSyncs
            | Self::Lag
            | Self::Connections
            | Self::Refusals => Unit::Count,
            Self::EphemeralPaths | Self::ChildList | Self::Counter | Self::Quota => Unit::Percent,
            Self::ConnectionLimit
            | Self::FileDescriptors
            | Self::Heap
            | Self::Epoch
            | Self::Volume
            | Self::Cpu
            | Self::Memory => Unit::Percent,
            Self::Latency => Unit::Milliseconds,
            Self::ResponseAge | Self::ClockOffset => Unit::Seconds,
            Self::VolumeLeft | Self::CertificateLeft | Self::HeapLeft => Unit::Days,
        }
    }

    pub const fn is_lower_worse(self) -> bool {
        matches!(self, Self::VolumeLeft | Self::CertificateLeft | Self::HeapLeft)
    }

    /// Returns whether the value comes from Prometheus.
    pub const fn needs_prometheus(self) -> bool {
        matches!(self, Self::Volume | Self::Cpu | Self::Memory | Self::VolumeLeft)
    }

    /// Returns the member's current value, if known.
    pub fn read(self, member: &Member, now: Timestamp) -> Option<f64> {
        let srvr = member.current_srvr().map(|observed| &observed.value);
        let diagnostics = &member.diagnostics;
        let mntr = srvr.and(member.mntr.as_ref()).map(|observed| &observed.value);
        Some(match self {
            Self::Serving
                if matches!(member.state, MemberState::Unknown | MemberState::Stopped) =>
            {
                return None;
            }
            Self::Serving => u8::from(member.state.is_serving()).into(),
            Self::ResponseAge => member.srvr.as_ref()?.at.seconds_until(now) as f64,
            Self::Latency => mntr?.load.latency? as f64 / 10.0,
            Self::Outstanding => srvr?.outstanding as f64,
            Self::PendingSyncs => mntr?.load.pending_syncs? as f64,
            Self::Lag => srvr.and(member.behind)?.into(),
            Self::Connections => member.clients()?.into(),
            Self::ConnectionLimit => percent(
                diagnostics.connections?.busiest.min(member.clients()?).into(),
                diagnostics.connections?.limit.into(),
            )?,
            Self::FileDescriptors => percent(mntr?.open_fds?, mntr?.load.max_fds?)?,
            Self::Heap => percent(
                heap::tree_size(mntr?.data_size?, srvr?.znodes),
                u64::from(diagnostics.heap_mb?) << 20,
            )?,
            Self::Epoch if member.state == MemberState::Leader => srvr?.zxid.used_percent().into(),
            Self::Epoch => return None,
            Self::Volume => diagnostics.usage.volume? * 100.0,
            Self::Cpu => diagnostics.usage.cpu? * 100.0,
            Self::Memory => diagnostics.usage.memory? * 100.0,
            Self::VolumeLeft => diagnostics.usage.growth?.days_until_full(),
            Self::CertificateLeft => {
                let certificate =
                    diagnostics.certificate.filter(|certificate| certificate.is_overdue(now))?;
                (certificate.until.ms() - now.ms()) as f64 / DAY as f64
            }
            Self::ClockOffset => diagnostics.clock_offset_s?.unsigned_abs().into(),
            Self::EphemeralPaths => diagnostics.clients.ephemeral_paths?.into(),
            Self::ChildList => diagnostics.clients.child_list?.into(),
            Self::Counter => diagnostics.clients.counter?.into(),
            Self::Quota => diagnostics.clients.quota?.into(),
            Self::Refusals => diagnostics.clients.refusals?.into(),
            Self::HeapLeft => diagnostics.clients.heap_left?.into(),
        })
    }

    /// Returns the member with the worst value, and that value.
    pub fn worst<'a>(
        self,
        members: impl IntoIterator<Item = &'a Member>,
        now: Timestamp,
    ) -> Option<(&'a Member, f64)> {
        let mut worst = None;
        for member in members {
            let Some(value) = self.read(member, now) else { continue };
            if worst.is_none_or(|(_, worst)| self.is_worse(value, worst)) {
                worst = Some((member, value));
            }
        }
        worst
    }

    /// Rounds a value for display. Rounds towards worse, so that a value past its limit never
    /// appears equal to it.
    pub fn round(self, value: f64) -> u32 {
        let rounded = if self.is_lower_worse() { value.floor() } else { value.ceil() };
        rounded as u32
    }

    /// Returns whether `value` is worse than `limit`.
    pub fn is_worse(self, value: f64, limit: f64) -> bool {
        if self.is_lower_worse() { value < limit } else { value > limit }
    }
}

fn percent(part: u64, total: u64) -> Option<f64> {
    (total > 0).then(|| part as f64 * 100.0 / total as f64)
}
