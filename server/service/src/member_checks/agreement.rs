//! Compares the data of an ensemble's serving members, by their digests or their trees, and records
//! the result in the fleet state.
//!
//! Digests are cheap and see through ACLs, but need the AdminServer and a busy ensemble. Trees can
//! be compared on any release. Both are tried at once.
//!
//! # Invariants
//!
//! - A result counts only if its members have served throughout, under one leader.

use std::{pin::pin, sync::Arc, time::Duration};

use futures::future::try_join_all;
use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{MemberRoute, PodPort};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Member, MyId, Zxid, ensemble::agreement::Comparison,
};
use menagerie_state::agreement::{Baseline, FinishedComparison};
use menagerie_zookeeper::{
    admin_server,
    digest::{self, DigestLog},
    znodes::{TreeComparison, compare_trees},
};
use tokio::{
    sync::Semaphore,
    time::{Instant, sleep, timeout},
};
use tracing::{debug, warn};

use super::MemberCheckService;
use crate::boxed;

const TREE_TIMEOUT: Duration = Duration::from_secs(600);
const DIGEST_TIMEOUT: Duration = Duration::from_secs(2);
const DIGEST_INTERVAL: Duration = Duration::from_secs(1);
const POLL_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// How long a plan waits for a comparison, and for how long it relies on the last one.
const BRIEF_TIMEOUT: Duration = Duration::from_secs(5);
const RECENT_MS: i64 = 15_000;
const PARALLEL_BRIEF_COMPARISONS: usize = 2;

/// Limits the comparisons that requests start, because each walks the tree of every member.
pub struct ComparisonSlots(Semaphore);

impl Default for ComparisonSlots {
    fn default() -> Self {
        Self(Semaphore::new(PARALLEL_BRIEF_COMPARISONS))
    }
}

/// The members' digests, and the comparison of their trees. Each is `None` if it couldn't be read.
struct Results {
    digests: Option<Vec<i64>>,
    trees: Option<TreeComparison>,
}

/// The baseline from which a comparison holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Since {
    /// The start of this comparison.
    Trees,
    /// The start of the first comparison that had no result, because the digests were awaited from
    /// then on.
    Digests,
}

impl Results {
    /// Chooses the evidence. `reached` is the leader's zxid after the reads.
    fn judge(self, members: &[MyId], reached: Zxid) -> (Comparison, Since) {
        let by_trees = |trees: &TreeComparison, is_complete| Comparison {
            groups: group(members, &trees.classes),
            is_complete,
        };
        // Whole trees overrule the digests, which also depend on each server's charset.
        if let Some(trees) = &self.trees
            && trees.is_complete
            && trees.highest_zxid <= reached
        {
            return (by_trees(trees, true), Since::Trees);
        }
        match (&self.trees, &self.digests) {
            (Some(trees), Some(digests)) if !covers(digests, &trees.classes) => {
                (by_trees(trees, false), Since::Trees)
            }
            (_, Some(digests)) => {
                (Comparison { groups: group(members, digests), is_complete: true }, Since::Digests)
            }
            (Some(trees), None) => (by_trees(trees, false), Since::Digests),
            // Members that weren't read don't count as compared, so no hint about them is
            // withdrawn.
            (None, None) => (Comparison { groups: Vec::new(), is_complete: false }, Since::Digests),
        }
    }
}

impl MemberCheckService {
    /// Compares the serving members. Fails if there is no leader, or if one of them stops serving
    /// meanwhile.
    #[boxed]
    pub async fn compare_members(&self, name: &EnsembleName) -> Result<()> {
        let (status, begin) = self.poll_baseline(name).await?;
        let members: Vec<&Member> =
            status.members.iter().filter(|member| is_comparable(member)).collect();
        if members.len() < 2 {
            return Ok(());
        }
        let evidence = self.state.evidence_of(name, &status.uid);
        let unsettled_since = evidence
            .unsettled_since
            .filter(|since| members.iter().all(|member| since.holds_for(member, begin.zxid)));
        let digests_since = unsettled_since.unwrap_or(begin);
        let results =
            Box::pin(self.read_members(name, &members, digests_since.zxid, begin.zxid)).await;

        let (after, end) = self.poll_baseline(name).await?;
        let has_stayed = |member: &&Member| {
            after
                .members
                .iter()
                .any(|now| now.myid == member.myid && begin.holds_for(now, end.zxid))
        };
        if after.uid != status.uid || !members.iter().all(has_stayed) {
            return Err(comparison_error("one of them has changed its role"));
        }
        if !evidence.difference.is_confirmed
            && let Some(TreeComparison { first_difference: Some(path), .. }) = &results.trees
        {
            warn!(
                ensemble = %name,
                znode.path = path.as_str(),
                "the members' data differs, first at this znode"
            );
        }
        let ids: Vec<MyId> = members.iter().map(|member| member.myid).collect();
        let (comparison, since) = results.judge(&ids, end.zxid);
        let since = if since == Since::Trees { begin } else { digests_since };
        let finished = FinishedComparison { comparison, since, began_at: begin.at };
        self.state.record_comparison(&after, &finished, self.clock.now());
        Ok(())
    }

    /// Like [`Self::compare_members_briefly`], for a request. Gives up if too many others are
    /// waiting for one.
    pub(crate) async fn compare_members_for_plan(&self, name: &EnsembleName) {
        if self.find_due_status(name).is_some()
            && let Ok(_permit) = timeout(BRIEF_TIMEOUT, self.comparison_slots.0.acquire()).await
        {
            self.compare_members_briefly(name).await;
        }
    }

    /// Compares the members for a caller that can't wait long, unless that was just tried. Without
    /// a result, what was known stays.
    #[boxed]
    pub async fn compare_members_briefly(&self, name: &EnsembleName) {
        let Some(status) = self.find_due_status(name) else { return };
        match timeout(BRIEF_TIMEOUT, self.compare_members(name)).await {
            Ok(Ok(())) => {}
            Ok(Err(error)) => debug!(ensemble = %name, "{}", error.chain()),
            Err(_) => self.state.record_abandoned_comparison(&status, self.clock.now()),
        }
    }

    /// Returns the status of an ensemble that has a leader, unless a recent attempt has covered its
    /// present members.
    fn find_due_status(&self, name: &EnsembleName) -> Option<Arc<EnsembleStatus>> {
        let status = self.state.statuses.find(name)?.status;
        let joined_at = status
            .members
            .iter()
            .filter(|member| is_comparable(member))
            .filter_map(|member| member.since)
            .max();
        let evidence = self.state.evidence_of(name, &status.uid);
        let tried_at = evidence.compared_at.max(evidence.abandoned_at);
        let is_recent = tried_at
            .is_some_and(|at| at.plus_ms(RECENT_MS) > self.clock.now() && Some(at) >= joined_at);
        if status.leader.is_none() || is_recent {
            return None;
        }
        Some(status)
    }

    /// Polls the members now, so that the baseline includes every write that was acknowledged
    /// before the call.
    async fn poll_baseline(&self, name: &EnsembleName) -> Result<(Arc<EnsembleStatus>, Baseline)> {
        let asked_at = Instant::now();
        self.state.poll_requests.request(name);
        loop {
            sleep(POLL_INTERVAL).await;
            let status = self.lookup.status_of(name)?;
            let pods = status
                .members
                .iter()
                .filter(|member| is_comparable(member))
                .map(|member| member.pod.clone());
            if self.state.all_serving_since(name, pods, asked_at) {
                break;
            }
            if asked_at.elapsed() > POLL_TIMEOUT {
                return Err(comparison_error("they don't all respond"));
            }
        }
        let now = self.clock.now();
        self.state.refresh(name, now);
        let status = self.lookup.status_of(name)?;
        let baseline =
            Baseline::of(&status, now).ok_or_else(|| comparison_error("there is no leader"))?;
        Ok((status, baseline))
    }

    /// Walks the trees, and stops early if digests show that all members agree.
    async fn read_members(
        &self,
        name: &EnsembleName,
        members: &[&Member],
        digests_since: Zxid,
        trees_since: Zxid,
    ) -> Results {
        let mut trees = pin!(async {
            let result = self.read_trees(name, members, trees_since).await;
            result.inspect_err(|error| debug!(ensemble = %name, "{}", error.chain())).ok()
        });
        tokio::select! {
            trees = &mut trees => {
                let is_complete = trees.as_ref().is_some_and(|trees| trees.is_complete);
                let logs = if is_complete { None } else { self.read_digests(name, members).await };
                let digests = logs.and_then(|logs| digest::newest_common(&logs, digests_since));
                Results { digests, trees }
            }
            digests = self.await_digests(name, members, trees_since) => {
                let do_all_agree = digests.as_deref().is_some_and(are_all_equal);
                let trees = if do_all_agree { None } else { trees.await };
                Results { digests, trees }
            }
        }
    }

    async fn read_trees(
        &self,
        name: &EnsembleName,
        members: &[&Member],
        since: Zxid,
    ) -> Result<TreeComparison> {
        let failed = || Error::internal("could not compare the members' trees");
        let opening: Vec<_> =
            members.iter().map(|member| self.sessions.member_session(name, &member.pod)).collect();
        let sessions = try_join_all(opening).await.map_err(|error| failed().with_source(error))?;
        let result = timeout(TREE_TIMEOUT, compare_trees(&sessions, since))
            .await
            .map_err(|error| failed().with_source(error))?;
        result.map_err(|error| failed().with_source(error))
    }

    /// Waits until all members have logged a digest after `since`. Returns `None` if one has no
    /// digests to give.
    async fn await_digests(
        &self,
        name: &EnsembleName,
        members: &[&Member],
        since: Zxid,
    ) -> Option<Vec<i64>> {
        loop {
            sleep(DIGEST_INTERVAL).await;
            if let Some(digests) =
                digest::newest_common(&self.read_digests(name, members).await?, since)
            {
                return Some(digests);
            }
        }
    }

    /// Returns `None` if an AdminServer is closed or too old, or digests are off. The trees then
    /// have to decide.
    async fn read_digests(
        &self,
        name: &EnsembleName,
        members: &[&Member],
    ) -> Option<Vec<DigestLog>> {
        let route = self.clusters.route(&name.cluster)?;
        let port = self.state.observed(name)?.admin_port?;
        let mut reads = Vec::new();
        for member in members {
            let ip = member.facts.as_ref()?.ip.clone();
            reads.push(read_digest_log(
                &route,
                PodPort { namespace: name.namespace.clone(), pod: member.pod.clone(), ip, port },
            ));
        }
        let logs = try_join_all(reads)
            .await
            .inspect_err(|error| debug!(ensemble = %name, "{}", error.chain()));
        logs.ok()?.into_iter().collect()
    }
}

/// Returns `None` if the member keeps no digests.
async fn read_digest_log(route: &MemberRoute, target: PodPort) -> Result<Option<DigestLog>> {
    let failed = || Error::internal(format!("could not read the digests of {}", target.pod));
    let stream = route
        .open_stream_within(&target, DIGEST_TIMEOUT)
        .await
        .map_err(|error| failed().with_source(error))?;
    let log = admin_server::digests(stream, DIGEST_TIMEOUT)
        .await
        .map_err(|error| failed().with_source(error))?;
    Ok(log.filter(|log| !log.is_off()))
}

/// Members that run elsewhere count as serving on the leader's word, but can't be read.
const fn is_comparable(member: &Member) -> bool {
    member.state.is_serving() && member.facts.is_some()
}

/// Groups the members that have equal values.
fn group<T: PartialEq>(members: &[MyId], values: &[T]) -> Vec<Vec<MyId>> {
    let mut groups = Vec::new();
    for (index, value) in values.iter().enumerate() {
        if !values[..index].contains(value) {
            let equal = members.iter().zip(values).filter(|(_, own)| *own == value);
            groups.push(equal.map(|(myid, _)| *myid).collect());
        }
    }
    groups
}

/// Returns whether the digests tell apart all members that the trees do. If not, they are older
/// than a difference.
fn covers(digests: &[i64], classes: &[usize]) -> bool {
    let pairs = || digests.iter().zip(classes);
    pairs().all(|(digest, class)| {
        pairs().all(|(other_digest, other_class)| digest != other_digest || class == other_class)
    })
}

fn are_all_equal(digests: &[i64]) -> bool {
    digests.array_windows().all(|[a, b]| a == b)
}

fn comparison_error(cause: &'static str) -> Error {
    Error::internal("could not compare the members").with_source(cause)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_whole_trees_or_current_digests_give_a_complete_comparison() {
        let trees = |classes: [usize; 3], is_complete, highest| {
            Some(TreeComparison {
                classes: classes.into(),
                is_complete,
                first_difference: None,
                highest_zxid: Zxid(highest),
            })
        };
        let (together, apart) = (vec![vec![1, 2, 3]], vec![vec![1, 2], vec![3]]);
        let cases = [
            (
                "whole trees overrule digests",
                trees([0, 0, 0], true, 9),
                Some([7, 7, 8]),
                &together,
                true,
                Since::Trees,
            ),
            (
                "a stat is ahead of the leader",
                trees([0, 0, 0], true, 10),
                None,
                &together,
                false,
                Since::Digests,
            ),
            (
                "digests see behind an ACL",
                trees([0, 0, 0], false, 9),
                Some([7, 7, 8]),
                &apart,
                true,
                Since::Digests,
            ),
            (
                "digests predate the difference",
                trees([0, 0, 2], false, 9),
                Some([7, 7, 7]),
                &apart,
                false,
                Since::Trees,
            ),
            ("digests alone", None, Some([7, 7, 7]), &together, true, Since::Digests),
            ("nothing was read", None, None, &Vec::new(), false, Since::Digests),
        ];
        for (label, trees, digests, groups, is_complete, since) in cases {
            let judged =
                Results { digests: digests.map(Vec::from), trees }.judge(&[1, 2, 3], Zxid(9));
            assert_eq!(
                judged,
                (Comparison { groups: groups.clone(), is_complete }, since),
                "{label}"
            );
        }
    }
}
