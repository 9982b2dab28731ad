//! Tracks leaderless periods and elections per ensemble, for the summary of a finished operation.

use std::collections::HashMap;

use menagerie_model::{EnsembleName, EnsembleStatus, MyId, Timestamp};
use parking_lot::Mutex;

/// The number of gaps, and of elections, retained per ensemble. An operation on the largest
/// ensemble causes fewer.
const MAX_HISTORY: usize = 64;

/// The leader history of every ensemble.
#[derive(Debug, Default)]
pub struct LeaderWatch {
    ensembles: Mutex<HashMap<EnsembleName, LeaderHistory>>,
}

/// Leader outages and elections within a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LeaderStats {
    /// The longest gap between two responses from a leader, if the leader was lost or changed in
    /// between. It includes the poll interval, so it is an upper bound.
    pub longest_ms: u64,
    /// The number of leader changes, including re-elections of the same server in a new epoch.
    pub elections: u16,
}

#[derive(Debug, Default)]
struct LeaderHistory {
    last: Option<LeaderSample>,
    is_lost: bool,
    gaps: Vec<(Timestamp, Timestamp)>,
    elections: Vec<Timestamp>,
}

#[derive(Clone, Copy, Debug)]
struct LeaderSample {
    myid: MyId,
    epoch: u32,
    at: Timestamp,
}

impl LeaderWatch {
    /// Records the leader in an ensemble's latest status.
    pub fn record(&self, status: &EnsembleStatus) {
        let sample = status
            .leader
            .and_then(|index| status.members.get(usize::from(index)))
            .and_then(|member| {
                let srvr = member.srvr.as_ref()?;
                Some(LeaderSample {
                    myid: member.myid,
                    epoch: srvr.value.zxid.epoch(),
                    at: srvr.at,
                })
            });
        let mut ensembles = self.ensembles.lock();
        match ensembles.get_mut(&status.name) {
            Some(history) => history.record(sample),
            None => ensembles.entry(status.name.clone()).or_default().record(sample),
        }
    }

    /// Returns the statistics from `since` to `now`, including an ongoing gap.
    pub fn stats_since(
        &self,
        name: &EnsembleName,
        since: Timestamp,
        now: Timestamp,
    ) -> LeaderStats {
        self.ensembles
            .lock()
            .get(name)
            .map(|history| history.stats_since(since, now))
            .unwrap_or_default()
    }

    pub fn remove(&self, name: &EnsembleName) {
        self.ensembles.lock().remove(name);
    }
}

impl LeaderHistory {
    fn record(&mut self, sample: Option<LeaderSample>) {
        let Some(new) = sample else {
            self.is_lost = self.last.is_some();
            return;
        };
        if let Some(last) = self.last {
            let is_new_leader = (last.myid, last.epoch) != (new.myid, new.epoch);
            if is_new_leader {
                push_bounded(&mut self.elections, new.at);
            }
            // The old leader's cached response may reappear. It predates the loss, so it doesn't
            // end the gap.
            if self.is_lost && !is_new_leader && new.at <= last.at {
                return;
            }
            if is_new_leader || self.is_lost {
                push_bounded(&mut self.gaps, (last.at, new.at));
            }
        }
        self.is_lost = false;
        self.last = Some(new);
    }

    fn stats_since(&self, since: Timestamp, now: Timestamp) -> LeaderStats {
        let ongoing = if self.is_lost { self.last.map(|last| (last.at, now)) } else { None };
        let longest = self
            .gaps
            .iter()
            .copied()
            .chain(ongoing)
            .filter(|(_, to)| *to >= since)
            .map(|(from, to)| to.ms() - from.ms())
            .max();
        let elections = self.elections.iter().filter(|at| **at >= since).count();
        LeaderStats {
            longest_ms: longest.unwrap_or(0).max(0).unsigned_abs(),
            elections: elections as u16,
        }
    }
}

fn push_bounded<T>(list: &mut Vec<T>, item: T) {
    if list.len() == MAX_HISTORY {
        list.remove(0);
    }
    list.push(item);
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(ms: i64) -> Timestamp {
        Timestamp::from_ms(ms)
    }

    fn leader(myid: MyId, epoch: u32, ms: i64) -> Option<LeaderSample> {
        Some(LeaderSample { myid, epoch, at: at(ms) })
    }

    fn history_from(samples: &[Option<LeaderSample>]) -> LeaderHistory {
        let mut history = LeaderHistory::default();
        samples.iter().for_each(|sample| history.record(*sample));
        history
    }

    #[test]
    fn stable_leader_has_no_gap() {
        let history = history_from(&[leader(1, 1, 0), leader(1, 1, 2_000), leader(1, 1, 4_000)]);
        assert_eq!(history.stats_since(at(0), at(9_000)), LeaderStats::default());
    }

    #[test]
    fn gap_spans_old_and_new_leader_responses() {
        let history = history_from(&[
            leader(1, 1, 2_000),
            None,
            None,
            leader(3, 2, 3_700),
            leader(3, 2, 5_700),
        ]);
        assert_eq!(
            history.stats_since(at(0), at(9_000)),
            LeaderStats { longest_ms: 1_700, elections: 1 }
        );
        assert_eq!(history.stats_since(at(4_000), at(9_000)), LeaderStats::default());
    }

    #[test]
    fn ongoing_gap_counts_until_now() {
        let history = history_from(&[leader(1, 1, 2_000), None]);
        assert_eq!(history.stats_since(at(0), at(9_000)).longest_ms, 7_000);
    }

    #[test]
    fn reelected_leader_counts_as_election() {
        let history = history_from(&[leader(1, 1, 2_000), leader(1, 2, 4_000)]);
        assert_eq!(
            history.stats_since(at(0), at(9_000)),
            LeaderStats { longest_ms: 2_000, elections: 1 }
        );
    }

    #[test]
    fn stale_response_does_not_end_gap() {
        let history = history_from(&[leader(1, 1, 2_000), None, leader(1, 1, 2_000)]);
        assert_eq!(history.stats_since(at(0), at(9_000)).longest_ms, 7_000);
    }
}
