//! The member metrics that users alert on. This is their single source for alerts, forecasts and `/metrics`.

use crate::{Member, MemberState, Timestamp, ensemble::heap, timestamp::DAY};

/// A member metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Gauge {
    Serving,
    AnswerAge,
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
}

/// The unit in which a gauge is displayed and entered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    Count,
    Percent,
    Milliseconds,
    Seconds,
    Days,
}

impl Unit {
    /// Converts a value to its Prometheus base unit: seconds or a ratio.
    pub fn in_base(self, value: f64) -> f64 {
        match self {
            Self::Count | Self::Seconds => value,
            Self::Percent => value / 100.0,
            Self::Milliseconds => value / 1_000.0,
            Self::Days => value * 86_400.0,
        }
    }
}

impl Gauge {
    pub const ALL: [Self; 17] = [
        Self::Serving,
        Self::AnswerAge,
        Self::Latency,
        Self::Outstanding,
        Self::PendingSyncs,
        Self::Lag,
        Self::Connections,
        Self::ConnectionLimit,
        Self::FileDescriptors,
        Self::Heap,
        Self::Epoch,
        Self::Volume,
        Self::Cpu,
        Self::Memory,
        Self::VolumeLeft,
        Self::CertificateLeft,
        Self::ClockOffset,
    ];

    pub const fn unit(self) -> Unit {
        match self {
            Self::Serving | Self::Outstanding | Self::PendingSyncs | Self::Lag | Self::Connections => Unit::Count,
            Self::ConnectionLimit | Self::FileDescriptors | Self::Heap | Self::Epoch | Self::Volume | Self::Cpu | Self::Memory => {
                Unit::Percent
            }
            Self::Latency => Unit::Milliseconds,
            Self::AnswerAge | Self::ClockOffset => Unit::Seconds,
            Self::VolumeLeft | Self::CertificateLeft => Unit::Days,
        }
    }

    pub const fn runs_out(self) -> bool {
        matches!(self, Self::VolumeLeft | Self::CertificateLeft)
    }

    /// Returns whether the value comes from Prometheus.
    pub const fn needs_prometheus(self) -> bool {
        matches!(self, Self::Volume | Self::Cpu | Self::Memory | Self::VolumeLeft)
    }

    /// Returns the member's current value, if known.
    pub fn read(self, member: &Member, now: Timestamp) -> Option<f64> {
        let (srvr, survey) = (member.fresh().map(|seen| &seen.value), &member.survey);
        let mntr = srvr.and(member.mntr.as_ref()).map(|seen| &seen.value);
        let percent = |part: u64, whole: u64| (whole > 0).then(|| part as f64 * 100.0 / whole as f64);
        Some(match self {
            Self::Serving if matches!(member.state, MemberState::Unknown | MemberState::Stopped) => return None,
            Self::Serving => u8::from(member.state.serves()).into(),
            Self::AnswerAge => member.srvr.as_ref()?.at.seconds_until(now) as f64,
            Self::Latency => mntr?.load.latency? as f64 / 10.0,
            Self::Outstanding => srvr?.outstanding as f64,
            Self::PendingSyncs => mntr?.load.pending_syncs? as f64,
            Self::Lag => srvr.and(member.behind)?.into(),
            Self::Connections => member.clients()?.into(),
            Self::ConnectionLimit => percent(survey.crowd?.busiest.min(member.clients()?).into(), survey.crowd?.limit.into())?,
            Self::FileDescriptors => percent(mntr?.open_fds?, mntr?.load.most_fds?)?,
            Self::Heap => percent(heap::tree_size(mntr?.data_size?, srvr?.znodes), u64::from(survey.heap_mb?) << 20)?,
            Self::Epoch => srvr.filter(|_| member.state == MemberState::Leader)?.zxid.used_percent().into(),
            Self::Volume => survey.usage.volume? * 100.0,
            Self::Cpu => survey.usage.cpu? * 100.0,
            Self::Memory => survey.usage.memory? * 100.0,
            Self::VolumeLeft => survey.usage.filling?.days(),
            Self::CertificateLeft => (survey.certificate.filter(|one| one.is_overdue(now))?.until.ms() - now.ms()) as f64 / DAY as f64,
            Self::ClockOffset => survey.clock_offset_s?.unsigned_abs().into(),
        })
    }

    /// Returns the member with the worst value, and that value.
    pub fn worst<'a>(self, members: impl IntoIterator<Item = &'a Member>, now: Timestamp) -> Option<(&'a Member, f64)> {
        let values = members.into_iter().filter_map(|member| Some((member, self.read(member, now)?)));
        values.reduce(|worst, next| if self.is_beyond(next.1, worst.1) { next } else { worst })
    }

    /// Rounds a value for display. Rounds towards worse, so that a value past its limit never appears equal to it.
    pub fn whole(self, value: f64) -> u32 {
        (if self.runs_out() { value.floor() } else { value.ceil() }) as u32
    }

    /// Returns whether `value` is worse than `limit`.
    pub fn is_beyond(self, value: f64, limit: f64) -> bool {
        if self.runs_out() { value < limit } else { value > limit }
    }
}
