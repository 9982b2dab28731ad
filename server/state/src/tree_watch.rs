//! Notices that an ensemble serves again without data that it had.
//!
//! # Invariants
//!
//! - The end of sessions is no loss, and neither is what clients delete under one leader.
//! - Only a leader with a quorum is believed, and none while several members accept writes.

use menagerie_model::{
    EnsembleStatus, Health, Member, MyId, Timestamp, Uid,
    ensemble::data_loss::{DataLoss, LastBackup, TreeSample},
    timestamp::MINUTE,
};

/// How long a new leader's count may wait for the `mntr` that tells ephemeral znodes apart.
const MNTR_WAIT_MS: i64 = 60_000;
/// A smaller loss may be a queue or a few containers, unless nothing is left.
const MIN_LOST_ZNODES: u64 = 20;
const FEW_ZNODES: u64 = 5;
/// After a longer time without polls, clients may have deleted what is missing.
const MAX_GAP_MS: i64 = 3 * MINUTE;

/// Follows the polls of one ensemble.
#[derive(Debug, Default)]
pub struct TreeWatch {
    last: Option<TreeSample>,
    /// The server that reported it. `None` for a sample from before this process.
    leader: Option<Server>,
    /// Whether the ensemble was seen out of service since.
    was_down: bool,
}

/// One run of a member's process.
#[derive(Debug, PartialEq, Eq)]
struct Server {
    myid: MyId,
    started: Option<(Uid, Option<Timestamp>)>,
}

impl Server {
    fn of(member: &Member) -> Self {
        let started = member.facts.as_ref().map(|facts| (facts.uid.clone(), facts.started_at));
        Self { myid: member.myid, started }
    }
}

impl TreeWatch {
    pub fn resume(last: TreeSample) -> Self {
        Self { last: Some(last), ..Self::default() }
    }

    pub const fn last(&self) -> Option<TreeSample> {
        self.last
    }

    /// Returns a loss once, with an unknown backup.
    pub fn observe(&mut self, status: &EnsembleStatus) -> Option<DataLoss> {
        self.was_down |= matches!(status.health, Health::NoQuorum | Health::Stopped);
        let leader = believed_leader(status)?;
        let (after, server) = (leader.tree_sample()?, Server::of(leader));
        let mut found = None;
        if let Some(before) = self.last {
            if after.at <= before.at {
                return None;
            }
            let loss = DataLoss { before, after, backup: LastBackup::Unknown };
            let is_new_term = self.was_down
                || after.zxid.epoch() != before.zxid.epoch()
                || self.leader.as_ref().is_some_and(|earlier| *earlier != server);
            let is_watched = self.was_down || after.at < before.at.plus_ms(MAX_GAP_MS);
            if loss.has_older_zxid() {
                // A deposed leader may not have noticed its successor yet.
                if is_reached_by_any(status, &before) {
                    return None;
                }
                found = Some(loss);
            } else if is_new_term && has_collapsed(&before, &after, is_watched) {
                found = Some(loss);
            } else if is_new_term && awaits_mntr(leader, &before, &after) {
                return None;
            }
        }
        *self = Self { last: Some(after), leader: Some(server), was_down: false };
        found
    }
}

fn believed_leader(status: &EnsembleStatus) -> Option<&Member> {
    let has_quorum = match status.health {
        Health::NoQuorum | Health::Stopped => false,
        Health::Unknown => status.is_partly_visible(),
        Health::AtRisk | Health::Degraded | Health::Healthy => true,
    };
    let myid = status.single_leader().filter(|_| has_quorum)?;
    status.members.iter().find(|member| member.myid == myid)
}

fn is_reached_by_any(status: &EnsembleStatus, before: &TreeSample) -> bool {
    let mut samples = status.members.iter().filter_map(Member::tree_sample);
    samples.any(|sample| sample.zxid.has_reached(before.zxid))
}

fn has_collapsed(before: &TreeSample, after: &TreeSample, is_watched: bool) -> bool {
    let after = TreeSample { persistent: before.persistent.and(after.persistent), ..*after };
    let (had, has) = (before.client_znodes(), after.client_znodes());
    // Without `mntr`, the missing znodes may be those of sessions that have ended.
    let factor = if before.persistent.is_some() { 2 } else { 10 };
    let min_lost = if has == 0 { FEW_ZNODES } else { MIN_LOST_ZNODES };
    has * factor <= had && had - has >= min_lost && (is_watched || has <= FEW_ZNODES)
}

/// Clients that have registered again could hide a loss.
fn awaits_mntr(leader: &Member, before: &TreeSample, after: &TreeSample) -> bool {
    before.persistent.is_some()
        && after.persistent.is_none()
        && leader.since.is_some_and(|since| after.at < since.plus_ms(MNTR_WAIT_MS))
}

#[cfg(test)]
mod tests {
    use menagerie_model::{
        Zxid,
        ensemble::member::{Mntr, Source},
    };

    use super::*;
    use crate::fixtures::{EnsembleFixture, ensemble};

    /// A zxid, a count of znodes, and how many of them are ephemeral if `mntr` is allowed.
    type Tree = (u64, u64, Option<u64>);

    fn serving(seconds: i64, (zxid, znodes, ephemerals): Tree) -> EnsembleFixture {
        let mut fixture = ensemble("orders").later(seconds * 1_000).voters(3).leader(1);
        for myid in 1..=3 {
            fixture = fixture
                .edit_pod(myid, |facts| facts.started_at = Some(Timestamp::from_ms(0)))
                .srvr(myid, |srvr| (srvr.zxid, srvr.znodes) = (Zxid(zxid), znodes));
        }
        fixture.mntr(1, Mntr { znodes: Some(znodes), ephemerals, ..Mntr::default() }, Source::Mntr)
    }

    fn watching(tree: Tree) -> TreeWatch {
        let mut watch = TreeWatch::default();
        assert_eq!(watch.observe(&serving(0, tree).status()), None);
        watch
    }

    #[test]
    fn only_an_older_zxid_or_a_collapse_in_a_new_term_is_a_loss() {
        let (first, second) = (0x1_0000_0200, 0x2_0000_0000);
        let full = (first, 405, Some(0));
        for (label, before, after, is_loss) in [
            ("came back empty", full, (0x1_0000_0000, 5, Some(0)), true),
            ("came back from an old volume", full, (first - 1, 405, Some(0)), true),
            ("empty members have won", full, (second, 5, Some(0)), true),
            ("half is gone", full, (second, 205, Some(0)), true),
            ("registrations hide it", full, (second, 500, Some(490)), true),
            ("empty without mntr", (first, 405, None), (second, 7, None), true),
            ("an ordinary election", full, (second, 400, Some(0)), false),
            ("a client has deleted it", full, (first + 400, 5, Some(0)), false),
            ("sessions have ended", (first, 405, Some(390)), (second, 15, Some(0)), false),
            ("maybe sessions", (first, 405, None), (second, 100, None), false),
            ("a few containers", (first, 9, Some(0)), (second, 5, Some(0)), false),
            ("a short queue", (first, 17, Some(0)), (second, 7, Some(0)), false),
            ("mntr has come", (first, 405, None), (second, 405, Some(395)), false),
            ("an epoch without writes", (second, 405, Some(0)), full, false),
        ] {
            let mut watch = watching(before);
            assert_eq!(watch.observe(&serving(2, after).status()).is_some(), is_loss, "{label}");
            assert_eq!(watch.observe(&serving(4, after).status()), None, "{label}, again");
        }
    }

    #[test]
    fn new_leader_is_judged_again_with_its_first_mntr() {
        let mut watch = watching((0x1_0000_0200, 405, Some(0)));
        assert_eq!(watch.observe(&serving(2, (0x2_0000_0200, 500, None)).status()), None);
        let loss = watch.observe(&serving(9, (0x2_0000_0200, 500, Some(490))).status()).unwrap();
        assert_eq!((loss.before.znodes, loss.after.persistent), (405, Some(10)));
    }

    #[test]
    fn after_a_time_without_polls_only_an_empty_tree_has_collapsed() {
        for (znodes, is_loss) in [(105, false), (5, true)] {
            let mut watch = watching((0x1_0000_0200, 5_005, Some(0)));
            let later = serving(3_600, (0x2_0000_0000, znodes, Some(0)));
            assert_eq!(watch.observe(&later.status()).is_some(), is_loss, "{znodes}");
        }
    }

    #[test]
    fn deposed_leader_is_no_loss() {
        let mut watch = watching((0x2_0000_0010, 405, Some(0)));
        let deposed = serving(2, (0x1_0000_0200, 400, Some(0)));
        let status = deposed.srvr(2, |srvr| srvr.zxid = Zxid(0x2_0000_0011)).status();
        assert_eq!(watch.observe(&status), None);
    }

    #[test]
    fn stored_sample_shows_a_loss_from_before_this_process() {
        let mut watch = TreeWatch::resume(watching((0x3_0000_0200, 405, None)).last().unwrap());
        let loss = watch.observe(&serving(3_600, (0x1_0000_0003, 405, None)).status());
        assert!(loss.is_some_and(|loss| loss.has_older_zxid()));
    }
}
