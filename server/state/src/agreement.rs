//! The evidence on whether an ensemble's members have the same data, and the rules by which it
//! expires.
//!
//! # Invariants
//!
//! - Only a complete comparison proves agreement. A member that doesn't complain may have digests
//!   off, or may be the leader.
//! - A proof ends with an election, and for each member when it stops serving: members diverge when
//!   they load or sync.
//! - Counters that hint at a difference name both sides, until a comparison shows which is right.

use menagerie_core::observed::{MismatchTrend, ProbeState, Split};
use menagerie_model::{
    EnsembleStatus, Member, MyId, Timestamp, Zxid,
    ensemble::data_loss::DataLoss,
    ensemble::{
        agreement::{Comparison, Difference, is_majority},
        explanation::{Clue, ClueSource, Explanation},
        finding::Finding,
    },
};

use crate::projection::MemberView;

/// A moment, and a zxid that was committed by then. A comparison tells how the members' data stood
/// at that zxid or later.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Baseline {
    pub at: Timestamp,
    pub zxid: Zxid,
}

impl Baseline {
    /// Returns the present one, or `None` without a leader.
    pub fn of(status: &EnsembleStatus, now: Timestamp) -> Option<Self> {
        let leader = status.single_leader()?;
        let srvr = status.members.iter().find(|member| member.myid == leader)?.current_srvr()?;
        Some(Self { at: now, zxid: srvr.value.zxid })
    }

    /// Returns whether the member has served without a break since, under the leader that is now at
    /// `leader_zxid`.
    pub fn holds_for(self, member: &Member, leader_zxid: Zxid) -> bool {
        self.zxid.epoch() == leader_zxid.epoch()
            && member.state.is_serving()
            && member.since.is_some_and(|since| since <= self.at)
    }
}

/// A complete comparison.
#[derive(Clone, Debug)]
struct Proof {
    since: Baseline,
    groups: Vec<Vec<MyId>>,
}

/// The results of an ensemble's comparisons, and the data that it has lost.
#[derive(Clone, Debug, Default)]
pub struct DataEvidence {
    pub difference: Difference,
    /// No comparison ends it.
    pub loss: Option<DataLoss>,
    proof: Option<Proof>,
    /// The latest comparison that found a difference.
    pub(crate) split: Option<Split>,
    /// The baseline of the first of the latest incomplete comparisons. Digests from after it may
    /// still settle the question.
    pub unsettled_since: Option<Baseline>,
    /// When the latest comparison began.
    pub compared_at: Option<Timestamp>,
    /// When a comparison was last given up because its caller couldn't wait.
    pub abandoned_at: Option<Timestamp>,
}

impl DataEvidence {
    /// Takes over what another replica, or an earlier process, has stored. Returns `false` if this
    /// one's own evidence is better.
    pub(crate) fn adopt(&mut self, stored: &Difference) -> bool {
        let is_hint = !stored.is_empty() && !stored.is_confirmed;
        if is_hint && (self.difference.is_confirmed || self.compared_at.is_some()) {
            return false;
        }
        let known: Vec<MyId> = self.difference.members().collect();
        if stored.members().any(|myid| !known.contains(&myid)) {
            self.proof = None;
        }
        self.difference = stored.clone();
        true
    }

    /// Takes a comparison into account, unless a later one has overtaken it.
    ///
    /// `are_counters_steady` says that each member has applied transactions without a digest
    /// mismatch.
    pub(crate) fn record(
        &mut self,
        finished: &FinishedComparison,
        voters: &[MyId],
        are_counters_steady: bool,
    ) {
        let FinishedComparison { comparison, since, began_at } = finished;
        if self.compared_at > Some(*began_at) {
            return;
        }
        self.compared_at = Some(*began_at);
        self.difference.update(comparison, voters);
        if comparison.found_difference() || self.difference.is_empty() {
            self.split = comparison
                .found_difference()
                .then(|| Split { began_at: *began_at, groups: comparison.groups.clone() });
        }
        if comparison.is_complete {
            self.proof = Some(Proof { since: *since, groups: comparison.groups.clone() });
            self.unsettled_since = None;
            return;
        }
        self.unsettled_since = Some(*since);
        self.proof.take_if(|proof| proof.groups.iter().any(|group| is_split(group, comparison)));
        // Only counters hinted at it, and they no longer do. Agreement is then unknown again, not
        // proven.
        let covers_all = self
            .difference
            .members()
            .all(|myid| comparison.members().any(|compared| compared == myid));
        if !self.difference.is_confirmed && covers_all && are_counters_steady {
            self.difference = Difference::default();
        }
    }

    /// Returns the majority that is still proven to agree.
    pub(crate) fn agreeing(&self, views: &[MemberView<'_>], leader: Option<usize>) -> Vec<MyId> {
        let Some(proof) = &self.proof else { return Vec::new() };
        let Some(leader) = leader.and_then(|leader| views[leader].fresh()) else {
            return Vec::new();
        };
        let voters = member_ids(views, Member::votes);
        for group in &proof.groups {
            let remaining = member_ids(views, |member| {
                group.contains(&member.myid) && proof.since.holds_for(member, leader.zxid)
            });
            if is_majority(&remaining, &voters) {
                return remaining;
            }
        }
        Vec::new()
    }

    /// Reports the recorded difference, and those that the counters hint at.
    pub(crate) fn findings(&self, views: &[MemberView<'_>], leader: Option<usize>) -> Vec<Finding> {
        if views.len() < 2 {
            return Vec::new();
        }
        let mut difference = self.difference.clone();
        if let Some(leader) = leader.map(|leader| &views[leader]) {
            for view in views {
                let pair = [view.member.myid, leader.member.myid];
                if hint_since(view, leader).is_some_and(|since| !self.accounts_for(pair, since)) {
                    difference.disputed.extend(pair);
                }
            }
        }
        if difference.is_empty() {
            return Vec::new();
        }
        difference.findings(&views.iter().map(|view| view.member.myid).collect::<Vec<_>>())
    }

    /// Returns the evidence for a finding about different data: the last comparison that found it,
    /// and the counters that differ now.
    pub(crate) fn explain(
        &self,
        finding: &Finding,
        views: &[MemberView<'_>],
    ) -> Option<Explanation> {
        let members = finding.differing_members();
        let first = *members.first()?;
        let split = self.split.iter().map(|Split { began_at, groups }| {
            let text =
                groups.iter().map(|group| format_group(group)).collect::<Vec<_>>().join(" ≠ ");
            Clue { myid: first, at: *began_at, source: ClueSource::Comparison, text }
        });
        let counters = views.iter().filter_map(|view| {
            let (at, text) = describe_rising_mismatches(view)
                .or_else(|| describe_differing_count(view, views))?;
            Some(Clue { myid: view.member.myid, at, source: ClueSource::Poll, text })
        });
        Some(Explanation { clues: split.chain(counters).collect(), ..Explanation::default() })
    }

    /// Returns whether a named member explains a hint, or a later comparison has overruled it.
    /// Digests also depend on the server's charset.
    fn accounts_for(&self, pair: [MyId; 2], hinted_since: Timestamp) -> bool {
        if pair.iter().any(|myid| self.difference.diverged.contains(myid)) {
            return true;
        }
        let Some(proof) = &self.proof else { return false };
        proof.since.at >= hinted_since
            && proof.groups.iter().any(|group| pair.iter().all(|myid| group.contains(myid)))
    }
}

/// Returns whether the comparison puts the group's members in different groups.
fn is_split(group: &[MyId], comparison: &Comparison) -> bool {
    let parts = comparison.groups.iter().filter(|now| now.iter().any(|myid| group.contains(myid)));
    parts.count() > 1
}

fn member_ids(views: &[MemberView<'_>], predicate: impl Fn(&Member) -> bool) -> Vec<MyId> {
    views.iter().filter(|view| predicate(&view.member)).map(|view| view.member.myid).collect()
}

fn format_group(group: &[MyId]) -> String {
    group.iter().map(MyId::to_string).collect::<Vec<_>>().join(" = ")
}

/// A comparison, and the time that it speaks for.
#[derive(Clone, Debug)]
pub struct FinishedComparison {
    pub comparison: Comparison,
    pub since: Baseline,
    pub began_at: Timestamp,
}

/// Returns since when counters have hinted that a member's data differs from the leader's. Ignores
/// what they counted before either of the two took its role.
fn hint_since(view: &MemberView<'_>, leader: &MemberView<'_>) -> Option<Timestamp> {
    let (srvr, leader_srvr) = view.fresh().zip(leader.fresh())?;
    if view.member.myid == leader.member.myid || !view.member.state.is_serving() {
        return None;
    }
    let joined_at = view.member.since.max(leader.member.since)?;
    let by_digest = match view.probe.mismatches.map(|mismatches| mismatches.trend) {
        Some(MismatchTrend::Rising { first_seen_at, last_after }) if last_after >= joined_at => {
            Some(first_seen_at)
        }
        _ => None,
    };
    // Releases differ in the znodes that ZooKeeper keeps for itself.
    let counts = if srvr.version == leader_srvr.version {
        view.probe.settled_count.zip(leader.probe.settled_count)
    } else {
        None
    };
    let by_count = counts.and_then(|(own, leaders)| {
        let is_current = own.first_seen_at.min(leaders.first_seen_at) >= joined_at;
        (is_current && own.zxid == leaders.zxid && own.znodes != leaders.znodes)
            .then(|| own.unchanged_since.max(leaders.unchanged_since).max(joined_at))
    });
    by_digest.max(by_count)
}

fn describe_rising_mismatches(view: &MemberView<'_>) -> Option<(Timestamp, String)> {
    let MismatchTrend::Rising { .. } = view.probe.mismatches?.trend else { return None };
    let mntr = view.member.mntr.as_ref()?;
    Some((mntr.at, format!("digest_mismatches_count: {}", mntr.value.digest_mismatches?)))
}

fn describe_differing_count(
    view: &MemberView<'_>,
    views: &[MemberView<'_>],
) -> Option<(Timestamp, String)> {
    let own = view.probe.settled_count?;
    let differs = views
        .iter()
        .filter_map(|other| other.probe.settled_count)
        .any(|other| other.zxid == own.zxid && other.znodes != own.znodes);
    differs.then(|| (own.first_seen_at, format!("Zxid: {}, Node count: {}", own.zxid, own.znodes)))
}

/// Returns whether the member has applied transactions without a digest mismatch, or has no such
/// counter.
pub(crate) fn is_steady(probe: &ProbeState) -> bool {
    probe.mismatches.is_none_or(|mismatches| mismatches.trend == MismatchTrend::Steady)
}

#[cfg(test)]
mod tests;
