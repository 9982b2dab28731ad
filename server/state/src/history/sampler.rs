//! Samples the metrics of one ensemble into one-minute series. It reads existing probe results and never polls.

use menagerie_model::{
    EnsembleStatus, Member, Timestamp,
    ensemble::{
        member::{Mntr, Observation},
        series::{Metric, ROLES, Series},
    },
    timestamp::MINUTE,
};

/// A buffer for the current minute.
#[derive(Debug, Default)]
pub struct Sampler {
    minute: Option<Series>,
}

impl Sampler {
    /// The interval between points.
    pub const STEP_MS: i64 = 10_000;

    /// Samples `status`, and returns the previous minute once it is complete. Ignores `mntr` responses older than `stale_before`.
    pub fn sample(&mut self, status: &EnsembleStatus, now: Timestamp, stale_before: Timestamp) -> Option<Series> {
        let completed = self.minute.take_if(|minute| !minute.span().contains(&now));
        let minute = self.minute.get_or_insert_with(|| Series::new(now.floor(MINUTE), MINUTE, Self::STEP_MS));
        for member in &status.members {
            let mntr = member.mntr.as_ref().filter(|response| member.current_srvr().is_some() && response.at >= stale_before);
            for metric in Metric::ALL {
                if let Some(value) = metric_value(metric, member, mntr) {
                    minute.record(metric, member.myid, now, u32::try_from(value).unwrap_or(u32::MAX));
                }
            }
        }
        completed
    }

    /// Returns the last, possibly incomplete minute.
    pub fn finish(self) -> Option<Series> {
        self.minute
    }
}

fn metric_value(metric: Metric, member: &Member, mntr: Option<&Observation<Mntr>>) -> Option<u64> {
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
    })
}
