//! Compares the data of an ensemble's serving members, by their digests or their trees, and records the result in the fleet state.
//!
//! Digests are cheap and see through ACLs, but need the AdminServer and a busy ensemble. Trees can be compared on any release. Both are
//! tried at once.
//!
//! # Invariants
//!
//! - A result counts only if its members have served throughout, under one leader.

use std::{pin::pin, sync::Arc, time::Duration};

use futures::future::{join_all, try_join_all};
use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::{Cluster, PodPort};
use menagerie_model::{EnsembleName, EnsembleStatus, Member, MyId, Zxid, ensemble::agreement::Comparison};
use menagerie_state::agreement::{Baseline, FinishedComparison};
use menagerie_zookeeper::{
    admin_server,
    digest::{self, DigestLog},
    znodes::{TreeComparison, compare_trees},
};
use tokio::time::{Instant, sleep, timeout};
use tracing::{debug, warn};

use crate::Services;

const TREE_TIMEOUT: Duration = Duration::from_secs(600);
const DIGEST_TIMEOUT: Duration = Duration::from_secs(2);
const DIGEST_INTERVAL: Duration = Duration::from_secs(1);
const POLL_TIMEOUT: Duration = Duration::from_secs(10);
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// How long a plan waits for a comparison, and for how long it relies on the last one.
const BRIEF_TIMEOUT: Duration = Duration::from_secs(5);
const RECENT_MS: i64 = 15_000;

/// What the digests and the trees have shown. Each is `None` if it gave no result.
struct Results {
    digests: Option<Vec<i64>>,
    trees: Option<TreeComparison>,
}

impl Services {
    /// Compares the serving members. Fails if there is no leader, or if one of them stops serving meanwhile.
    pub async fn compare_members(&self, name: &EnsembleName) -> Result<()> {
        let (status, begin) = self.poll_baseline(name).await?;
        let members: Vec<&Member> = status.members.iter().filter(|member| is_comparable(member)).collect();
        if members.len() < 2 {
            return Ok(());
        }
        let evidence = self.state.evidence_of(name, &status.uid);
        let unsettled_since = evidence.unsettled_since.filter(|since| members.iter().all(|member| since.holds_for(member, begin.zxid)));
        let digests_since = unsettled_since.unwrap_or(begin);
        let Results { digests, trees } = Box::pin(self.read_members(name, &members, digests_since.zxid, begin.zxid)).await;

        let (after, end) = self.poll_baseline(name).await?;
        let has_stayed = |member: &&Member| after.members.iter().any(|now| now.myid == member.myid && begin.holds_for(now, end.zxid));
        if after.uid != status.uid || !members.iter().all(has_stayed) {
            return Err(Error::internal("could not compare the members").with_source("one of them has changed its role"));
        }
        let is_new = !evidence.difference.is_confirmed;
        if let Some(path) = trees.as_ref().and_then(|trees| trees.first_difference.as_ref()).filter(|_| is_new) {
            warn!(ensemble = %name, znode.path = path.as_str(), "the members' data differs, first at this znode");
        }
        // Whole trees overrule the digests, which also depend on each server's charset.
        let (groups, is_complete, since) = match (trees, digests) {
            (Some(trees), _) if trees.is_complete && trees.highest_zxid <= end.zxid => (group(&members, &trees.classes), true, begin),
            (trees, Some(digests)) if trees.as_ref().is_none_or(|trees| covers(&digests, &trees.classes)) => {
                (group(&members, &digests), true, digests_since)
            }
            (Some(trees), Some(_)) => (group(&members, &trees.classes), false, begin),
            (Some(trees), None) => (group(&members, &trees.classes), false, digests_since),
            (None, _) => (vec![members.iter().map(|member| member.myid).collect()], false, digests_since),
        };
        let finished = FinishedComparison { comparison: Comparison { groups, is_complete }, since, began_at: begin.at };
        self.state.record_comparison(&after, &finished, self.clock.now());
        Ok(())
    }

    /// Compares the members for a caller that can't wait long, unless that was just done. Without a result, what was known stays.
    pub async fn compare_members_briefly(&self, name: &EnsembleName) {
        let Ok(status) = self.status_of(name) else { return };
        let joined_at = status.members.iter().filter(|member| is_comparable(member)).filter_map(|member| member.since).max();
        let compared_at = self.state.evidence_of(name, &status.uid).compared_at;
        if status.leader.is_none() || compared_at.is_some_and(|at| at.plus_ms(RECENT_MS) > self.clock.now() && Some(at) >= joined_at) {
            return;
        }
        if let Ok(Err(error)) = timeout(BRIEF_TIMEOUT, Box::pin(self.compare_members(name))).await {
            debug!(ensemble = %name, "{}", error.chain());
        }
    }

    /// Polls the members now, so that the baseline includes every write that was acknowledged before the call.
    async fn poll_baseline(&self, name: &EnsembleName) -> Result<(Arc<EnsembleStatus>, Baseline)> {
        let failed = |cause: &'static str| Error::internal("could not compare the members").with_source(cause);
        let asked_at = Instant::now();
        self.state.poll_requests.request(name);
        loop {
            sleep(POLL_INTERVAL).await;
            let status = self.status_of(name)?;
            let pods = status.members.iter().filter(|member| is_comparable(member)).map(|member| member.pod.clone());
            if self.state.all_serving_since(name, pods, asked_at) {
                break;
            }
            if asked_at.elapsed() > POLL_TIMEOUT {
                return Err(failed("they don't all respond"));
            }
        }
        let now = self.clock.now();
        self.state.refresh(name, now);
        let status = self.status_of(name)?;
        let baseline = Baseline::of(&status, now).ok_or_else(|| failed("there is no leader"))?;
        Ok((status, baseline))
    }

    /// Walks the trees, and stops early if digests show that all members agree.
    async fn read_members(&self, name: &EnsembleName, members: &[&Member], digests_since: Zxid, trees_since: Zxid) -> Results {
        let mut trees = pin!(async {
            let result = self.read_trees(name, members, trees_since).await;
            result.inspect_err(|error| debug!(ensemble = %name, "{}", error.chain())).ok()
        });
        tokio::select! {
            trees = &mut trees => {
                let logs = if trees.as_ref().is_some_and(|trees| trees.is_complete) { None } else { self.read_digests(name, members).await };
                Results { digests: logs.and_then(|logs| digest::newest_common(&logs, digests_since)), trees }
            }
            digests = self.await_digests(name, members, trees_since) => {
                let do_all_agree = digests.as_ref().is_some_and(|digests| digests.iter().all(|digest| *digest == digests[0]));
                Results { digests, trees: if do_all_agree { None } else { trees.await } }
            }
        }
    }

    async fn read_trees(&self, name: &EnsembleName, members: &[&Member], since: Zxid) -> Result<TreeComparison> {
        let failed = || Error::internal("could not compare the members' trees");
        let opening: Vec<_> = members.iter().map(|member| self.member_session(name, &member.pod)).collect();
        let sessions = try_join_all(opening).await.map_err(|error| failed().with_source(error))?;
        let result = timeout(TREE_TIMEOUT, compare_trees(&sessions, since)).await.map_err(|error| failed().with_source(error))?;
        result.map_err(|error| failed().with_source(error))
    }

    /// Waits until all members have logged a digest after `since`. Returns `None` if one has no digests to give.
    async fn await_digests(&self, name: &EnsembleName, members: &[&Member], since: Zxid) -> Option<Vec<i64>> {
        loop {
            sleep(DIGEST_INTERVAL).await;
            if let Some(digests) = digest::newest_common(&self.read_digests(name, members).await?, since) {
                return Some(digests);
            }
        }
    }

    /// Returns `None` if an AdminServer is closed or too old, or digests are off. The trees then have to decide.
    async fn read_digests(&self, name: &EnsembleName, members: &[&Member]) -> Option<Vec<DigestLog>> {
        let cluster = self.clusters.find(&name.cluster)?;
        let port = self.state.observed(name)?.admin_port?;
        let mut reads = Vec::new();
        for member in members {
            let ip = member.facts.as_ref()?.ip.clone();
            reads.push(read_digest_log(&cluster, PodPort { namespace: name.namespace.clone(), pod: member.pod.clone(), ip, port }));
        }
        join_all(reads).await.into_iter().collect()
    }
}

async fn read_digest_log(cluster: &Cluster, target: PodPort) -> Option<DigestLog> {
    let stream = timeout(DIGEST_TIMEOUT, cluster.open_stream(&target)).await.ok()?.ok()?;
    admin_server::digests(stream, DIGEST_TIMEOUT).await.ok()?.filter(|log| !log.is_off())
}

/// Members that run elsewhere count as serving on the leader's word, but can't be read.
const fn is_comparable(member: &Member) -> bool {
    member.state.is_serving() && member.facts.is_some()
}

/// Groups the members that have equal values.
fn group<T: PartialEq>(members: &[&Member], values: &[T]) -> Vec<Vec<MyId>> {
    let with = |value: &T| members.iter().zip(values).filter(|(_, own)| *own == value).map(|(member, _)| member.myid).collect();
    values.iter().enumerate().filter(|(index, value)| !values[..*index].contains(value)).map(|(_, value)| with(value)).collect()
}

/// Returns whether the digests tell apart all members that the trees do. If not, they are older than a difference.
fn covers(digests: &[i64], classes: &[usize]) -> bool {
    let pairs = || digests.iter().zip(classes);
    pairs().all(|(digest, class)| pairs().all(|(other_digest, other_class)| digest != other_digest || class == other_class))
}
