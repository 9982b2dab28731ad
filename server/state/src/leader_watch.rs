//! Tracks leaderless periods and elections per ensemble, for the summary of a finished operation.

use std::{
    collections::HashMap,
    sync::{Mutex, MutexGuard, PoisonError},
};

use menagerie_model::{EnsembleName, EnsembleStatus, MyId, Timestamp};

/// The number of gaps, and of elections, retained per ensemble. An operation on the largest ensemble causes fewer.
const KEPT: usize = 64;

/// The leader history of every ensemble.
#[derive(Debug, Default)]
pub struct LeaderWatch {
    ensembles: Mutex<HashMap<EnsembleName, Track>>,
}

/// Leader outages and elections within a period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Leaderless {
    /// The longest gap between two responses from a leader, if the leader was lost or changed in between. It includes the poll interval, so
    /// it is an upper bound.
    pub longest_ms: u64,
    /// The number of leader changes, including re-elections of the same server in a new epoch.
    pub elections: u16,
}

#[derive(Debug, Default)]
struct Track {
    last: Option<Named>,
    lost: bool,
    gaps: Vec<(Timestamp, Timestamp)>,
    elections: Vec<Timestamp>,
}

#[derive(Clone, Copy, Debug)]
struct Named {
    myid: MyId,
    epoch: u32,
    at: Timestamp,
}

impl LeaderWatch {
    /// Records the leader in an ensemble's latest status.
    pub fn note(&self, status: &EnsembleStatus) {
        let named = status.leader.and_then(|index| status.members.get(usize::from(index))).and_then(|member| {
            let seen = member.srvr.as_ref()?;
            Some(Named { myid: member.myid, epoch: seen.value.zxid.epoch(), at: seen.at })
        });
        let mut ensembles = self.lock();
        match ensembles.get_mut(&status.name) {
            Some(track) => track.note(named),
            None => ensembles.entry(status.name.clone()).or_default().note(named),
        }
    }

    /// Returns the statistics from `since` to `now`, including an ongoing gap.
    pub fn since(&self, name: &EnsembleName, since: Timestamp, now: Timestamp) -> Leaderless {
        self.lock().get(name).map(|track| track.since(since, now)).unwrap_or_default()
    }

    pub fn forget(&self, name: &EnsembleName) {
        self.lock().remove(name);
    }

    // Updates don't panic, so lock poisoning can be ignored.
    fn lock(&self) -> MutexGuard<'_, HashMap<EnsembleName, Track>> {
        self.ensembles.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Track {
    fn note(&mut self, named: Option<Named>) {
        let Some(new) = named else {
            self.lost = self.last.is_some();
            return;
        };
        if let Some(last) = self.last {
            let elected = (last.myid, last.epoch) != (new.myid, new.epoch);
            if elected {
                keep(&mut self.elections, new.at);
            }
            // The old leader's cached response may reappear. It predates the loss, so it doesn't end the gap.
            if self.lost && !elected && new.at <= last.at {
                return;
            }
            if elected || self.lost {
                keep(&mut self.gaps, (last.at, new.at));
            }
        }
        self.lost = false;
        self.last = Some(new);
    }

    fn since(&self, since: Timestamp, now: Timestamp) -> Leaderless {
        let lasting = self.last.filter(|_| self.lost).map(|last| (last.at, now));
        let longest = self.gaps.iter().copied().chain(lasting).filter(|(_, to)| *to >= since).map(|(from, to)| to.ms() - from.ms()).max();
        let elections = self.elections.iter().filter(|at| **at >= since).count();
        Leaderless { longest_ms: longest.unwrap_or(0).max(0).unsigned_abs(), elections: elections as u16 }
    }
}

fn keep<T>(list: &mut Vec<T>, item: T) {
    if list.len() == KEPT {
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

    fn leads(myid: MyId, epoch: u32, ms: i64) -> Option<Named> {
        Some(Named { myid, epoch, at: at(ms) })
    }

    fn seen(notes: &[Option<Named>]) -> Track {
        let mut track = Track::default();
        notes.iter().for_each(|named| track.note(*named));
        track
    }

    #[test]
    fn stable_leader_has_no_gap() {
        let track = seen(&[leads(1, 1, 0), leads(1, 1, 2_000), leads(1, 1, 4_000)]);
        assert_eq!(track.since(at(0), at(9_000)), Leaderless::default());
    }

    #[test]
    fn gap_spans_old_and_new_leader_responses() {
        let track = seen(&[leads(1, 1, 2_000), None, None, leads(3, 2, 3_700), leads(3, 2, 5_700)]);
        assert_eq!(track.since(at(0), at(9_000)), Leaderless { longest_ms: 1_700, elections: 1 });
        assert_eq!(track.since(at(4_000), at(9_000)), Leaderless::default());
    }

    #[test]
    fn ongoing_gap_counts_until_now() {
        let track = seen(&[leads(1, 1, 2_000), None]);
        assert_eq!(track.since(at(0), at(9_000)).longest_ms, 7_000);
    }

    #[test]
    fn reelected_leader_counts_as_election() {
        let track = seen(&[leads(1, 1, 2_000), leads(1, 2, 4_000)]);
        assert_eq!(track.since(at(0), at(9_000)), Leaderless { longest_ms: 2_000, elections: 1 });
    }

    #[test]
    fn stale_response_does_not_end_gap() {
        let track = seen(&[leads(1, 1, 2_000), None, leads(1, 1, 2_000)]);
        assert_eq!(track.since(at(0), at(9_000)).longest_ms, 7_000);
    }
}
