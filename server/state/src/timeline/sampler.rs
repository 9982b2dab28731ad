//! Samples the metrics of one ensemble into one-minute series. It reads existing probe results and
//! never polls.

use menagerie_model::{
    EnsembleStatus, IntoEnumIterator, Member, MemberState, MyId, Timestamp, VariantArray,
    ensemble::member::{Mntr, Observation},
    timeline::series::{Metric, ROLES, Series},
    timestamp::MINUTE,
};

const POINTS: usize = (MINUTE / Sampler::STEP_MS) as usize;

/// A buffer for the current minute.
#[derive(Debug, Default)]
pub struct Sampler {
    /// The start of the minute, once there is a sample.
    from: Option<Timestamp>,
    members: Vec<MemberPeaks>,
}

/// One member's peaks by metric and point. A [`Series`] would take three times the memory, in one
/// allocation per line.
#[derive(Debug)]
struct MemberPeaks {
    myid: MyId,
    peaks: [[u32; POINTS]; Metric::VARIANTS.len()],
    is_measured: [[bool; POINTS]; Metric::VARIANTS.len()],
}

impl Sampler {
    /// The interval between points.
    pub const STEP_MS: i64 = 10_000;

    /// Samples `status`, and returns the previous minute once it is complete. Ignores `mntr`
    /// responses older than `stale_before`.
    pub fn sample(
        &mut self,
        status: &EnsembleStatus,
        now: Timestamp,
        stale_before: Timestamp,
    ) -> Option<Series> {
        let from = now.floor(MINUTE);
        let completed = self
            .from
            .replace(from)
            .filter(|previous| *previous != from)
            .map(|previous| self.take_series(previous));
        let point = ((now.ms() - from.ms()) / Self::STEP_MS) as usize;
        self.members.reserve_exact(status.members.len().saturating_sub(self.members.len()));
        for member in &status.members {
            let mntr = member
                .mntr
                .as_deref()
                .filter(|response| member.current_srvr().is_some() && response.at >= stale_before);
            let recorded = self.member(member.myid);
            for (index, metric) in Metric::iter().enumerate() {
                if let Some(value) = metric_value(metric, member, mntr) {
                    recorded.peaks[index][point] =
                        recorded.peaks[index][point].max(u32::try_from(value).unwrap_or(u32::MAX));
                    recorded.is_measured[index][point] = true;
                }
            }
        }
        completed
    }

    /// Returns the last, possibly incomplete minute.
    pub fn finish(mut self) -> Option<Series> {
        Some(self.take_series(self.from?))
    }

    fn member(&mut self, myid: MyId) -> &mut MemberPeaks {
        let index =
            self.members.iter().position(|member| member.myid == myid).unwrap_or_else(|| {
                self.members.push(MemberPeaks {
                    myid,
                    peaks: Default::default(),
                    is_measured: Default::default(),
                });
                self.members.len() - 1
            });
        &mut self.members[index]
    }

    fn take_series(&mut self, from: Timestamp) -> Series {
        let mut series = Series::new(from, MINUTE, Self::STEP_MS);
        for member in self.members.drain(..) {
            for (index, metric) in Metric::iter().enumerate() {
                for point in (0..POINTS).filter(|point| member.is_measured[index][*point]) {
                    series.record(
                        metric,
                        member.myid,
                        series.at(point),
                        member.peaks[index][point],
                    );
                }
            }
        }
        series
    }
}

fn metric_value(metric: Metric, member: &Member, mntr: Option<&Observation<Mntr>>) -> Option<u64> {
    // Every member reports these for the whole ensemble.
    let on_leader = if matches!(member.state, MemberState::Leader | MemberState::Standalone) {
        mntr
    } else {
        None
    };
    Some(match metric {
        Metric::Role => ROLES.iter().position(|role| *role == member.voter_state)? as u64,
        Metric::Latency => mntr?.value.load.latency?,
        Metric::Outstanding => member.current_srvr()?.value.outstanding,
        Metric::Lag => member.current_srvr().and(member.behind)?.into(),
        Metric::Connections => member.clients()?.into(),
        Metric::Znodes => member.current_srvr()?.value.znodes,
        Metric::Bytes => mntr?.value.data_size?.div_ceil(1_000),
        Metric::Fsync => mntr?.value.load.fsync?,
        Metric::Heap => mntr?.value.load.heap?.div_ceil(1_000_000),
        Metric::Reads => to_two_digits(mntr?.value.load.rates?.reads),
        Metric::Writes => to_two_digits(on_leader?.value.load.rates?.writes),
        Metric::WrittenBytes => {
            to_two_digits(on_leader?.value.load.rates?.written_bytes.div_ceil(10))
        }
        Metric::Watches => mntr?.value.watches?,
        Metric::Ephemerals => on_leader?.value.ephemerals?,
        Metric::NewSessions => to_two_digits(mntr?.value.load.rates?.connects),
        Metric::ExpiredSessions => to_two_digits(on_leader?.value.load.rates?.expiries),
        Metric::Canary => {
            to_two_digits(member.current_srvr().and(member.diagnostics.canary_latency)?.into())
        }
    })
}

/// Rounds to two significant digits. The others are noise, which would take most of the history's
/// space.
pub(super) fn to_two_digits(value: u64) -> u64 {
    let step = 10_u64.pow(value.checked_ilog10().unwrap_or(0).saturating_sub(1));
    value.saturating_add(step / 2) / step * step
}
