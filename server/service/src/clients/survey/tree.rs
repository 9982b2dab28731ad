//! Checks the quotas, and the znodes that a measurement has found near a limit. Measures the tree
//! when it has changed enough.

use std::{cmp::Reverse, collections::HashMap};

use menagerie_core::error::LogError;
use menagerie_model::{
    Timestamp, Zxid,
    ensemble::{
        activity::Signals,
        client_problem::{ClientProblem, ClientReport},
        explanation::Clue,
        heap,
    },
    timestamp::MINUTE,
    znodes::{
        ZnodePath,
        change::{Quota, QuotaLimit},
        usage::{Branch, Outline},
    },
};
use menagerie_state::is_client_finding;
use menagerie_zookeeper::{session::Session, znodes::ReadError};

use super::{MAX_CLUES, MIN_INTERVAL_MS, Scene, suspects::Suspects};

/// How often quotas and suspects are read again while clients write.
const RECHECK_INTERVAL_MS: i64 = MINUTE;
/// For how long after a rejection a quota counts as rejecting.
const REJECTION_MS: i64 = 5 * MINUTE;
/// A tree of up to this many znodes is measured at first sight and after each election. Larger ones
/// wait for the daily measurement.
const MAX_SMALL_TREE: u64 = 20_000;
/// The new znodes, and the transactions, after which any tree is measured.
const MIN_NEW_ZNODES: u64 = 5_000;
const MIN_NEW_TRANSACTIONS: u32 = 50_000_000;

/// The leader's figures whose change is a reason to look again.
#[derive(Clone, Copy, PartialEq)]
struct Progress {
    signals: Signals,
    /// `None` if the leader doesn't count them.
    writes: Option<u64>,
    zxid: Zxid,
    znodes: u64,
}

impl Progress {
    fn read(scene: &Scene<'_>) -> Option<Self> {
        let srvr = &scene.leader.current_srvr()?.value;
        let load = scene.leader_mntr().map(|mntr| mntr.load).unwrap_or_default();
        Some(Self {
            signals: load.signals,
            writes: load.activity.map(|activity| activity.writes),
            zxid: srvr.zxid,
            znodes: srvr.znodes,
        })
    }
}

#[derive(Default)]
pub struct TreeCheck {
    /// The last run, and the last measurement.
    checked: Option<(Timestamp, Progress)>,
    measured: Option<(Timestamp, Progress)>,
    suspects: Suspects,
    has_new_suspects: bool,
    has_quotas: bool,
    /// Whether the last run got no session, as without a credential. Members log each such attempt.
    has_failed: bool,
    /// The leader's count of rejections for each top-level znode, and when it last rose.
    rejections: HashMap<String, (u64, Option<Timestamp>)>,
    /// When a rejection that is reported stops counting.
    rejecting_until: Option<Timestamp>,
    reports: Vec<ClientReport>,
    /// The heap of each large branch at the last measurement. Only kept while the tree grows.
    branches: Vec<(ZnodePath, u64)>,
    growing_branch: Option<Clue>,
}

impl TreeCheck {
    pub fn reports(&self, now: Timestamp) -> impl Iterator<Item = ClientReport> {
        let has_lapsed = self.rejecting_until.is_none_or(|until| until <= now);
        self.reports.iter().cloned().map(move |mut report| {
            if let ClientProblem::Quota { is_rejecting, .. } = &mut report.problem {
                *is_rejecting &= !has_lapsed;
            }
            report
        })
    }

    pub const fn growing_branch(&self) -> Option<&Clue> {
        self.growing_branch.as_ref()
    }

    pub fn add_suspects(&mut self, suspects: Suspects) {
        self.suspects.add(&suspects.wide, &suspects.counters);
        self.has_new_suspects = true;
    }

    pub fn is_due(&self, scene: &Scene<'_>, is_growing: bool) -> bool {
        let Some(current) = Progress::read(scene) else { return false };
        let Some((at, last)) = self.checked else { return true };
        let has_waited = |ms| scene.has_waited(Some(at), ms);
        if self.has_failed {
            return has_waited(scene.interval_ms);
        }
        let is_watching = self.has_quotas || !self.suspects.is_empty();
        let has_quota_news = current.signals.quota_edits != last.signals.quota_edits
            || current.signals.quota_rejections != last.signals.quota_rejections;
        let has_news = has_quota_news
            || self.has_new_suspects
            || self.should_measure(scene, current, is_growing);
        match current.writes {
            _ if has_news => has_waited(MIN_INTERVAL_MS),
            Some(_) => {
                is_watching && current.writes != last.writes && has_waited(RECHECK_INTERVAL_MS)
            }
            None => current.znodes != last.znodes && has_waited(scene.interval_ms),
        }
    }

    fn should_measure(&self, scene: &Scene<'_>, current: Progress, is_growing: bool) -> bool {
        if !scene.service.config.znodes.measure_daily {
            return false;
        }
        let is_small = current.znodes <= MAX_SMALL_TREE;
        let Some((at, last)) = self.measured else { return is_small };
        let is_same_epoch = current.zxid.epoch() == last.zxid.epoch();
        if is_small && !is_same_epoch {
            return true;
        }
        let counted = if is_same_epoch { last.zxid.counter() } else { 0 };
        let transactions = current.zxid.counter().saturating_sub(counted);
        let has_grown = current.znodes >= last.znodes + MIN_NEW_ZNODES.max(last.znodes / 10);
        let has_reason = has_grown || is_growing || transactions >= MIN_NEW_TRANSACTIONS;
        let pause_ms = if is_small && has_grown { MINUTE } else { scene.interval_ms };
        has_reason && scene.has_waited(Some(at), pause_ms)
    }

    /// Returns the tree's outline if it has measured that.
    pub async fn run(
        &mut self,
        scene: &Scene<'_>,
        is_growing: bool,
        needs_outline: bool,
    ) -> Option<Outline> {
        let current = Progress::read(scene)?;
        let should_measure = needs_outline || self.should_measure(scene, current, is_growing);
        // Another leader has counts of its own.
        let last = self
            .checked
            .map(|(_, last)| last)
            .filter(|last| last.zxid.epoch() == current.zxid.epoch());
        if last.is_none() {
            self.rejections.clear();
        }
        let has_rejected = last
            .is_some_and(|last| current.signals.quota_rejections > last.signals.quota_rejections);
        self.checked = Some((scene.now, current));
        if should_measure || self.measured.is_none() {
            self.measured = self.checked;
        }
        self.has_new_suspects = false;
        if current.signals.quota_rejections > 0 {
            self.read_rejections(scene, has_rejected).await;
        }
        // A follower spares the leader.
        let member = scene
            .status
            .members
            .iter()
            .filter(|member| member.state.is_serving())
            .min_by_key(|member| member.myid == scene.leader.myid);
        let session = scene
            .service
            .sessions
            .member_session(scene.name(), &member.unwrap_or(scene.leader).pod)
            .await;
        let result = match session.ok_or_debug("could not open a session to check the tree") {
            Some(session) => self
                .read(scene, &session, should_measure, is_growing)
                .await
                .ok_or_debug("could not check the tree"),
            None => None,
        };
        if result.is_none() && self.has_failed {
            self.reports.clear();
        }
        self.has_failed = result.is_none();
        result?
    }

    async fn read(
        &mut self,
        scene: &Scene<'_>,
        session: &Session,
        should_measure: bool,
        is_growing: bool,
    ) -> Result<Option<Outline>, ReadError> {
        session.sync().await?;
        let mut outline = None;
        if should_measure {
            let (usage, detail) = session.usage(&ZnodePath::root(), scene.now).await?;
            self.suspects.add(&usage.wide, &usage.counters);
            let branches = if is_growing {
                heap_by_branch(usage.branches.iter().chain(&detail.nested))
            } else {
                Vec::new()
            };
            self.growing_branch =
                fastest_growing(&self.branches, &branches).map(|path| scene.znode_clue(path));
            self.branches = branches;
            outline = Some(detail.outline);
        }
        self.suspects = self.suspects.reread(session).await?;
        let quotas = session.quotas().await?;
        self.has_quotas = !quotas.is_empty();
        let last_rejection = self.rejections.values().filter_map(|(_, at)| *at).max();
        self.rejecting_until =
            last_rejection.map(|at| at.plus_ms(REJECTION_MS)).filter(|until| *until > scene.now);
        let mut problems = quota_problems(&quotas, |top| self.is_rejecting(top, scene.now));
        problems.extend(self.suspects.problems());
        self.reports = to_reports(scene, problems);
        Ok(outline)
    }

    fn is_rejecting(&self, top: &str, now: Timestamp) -> bool {
        let last_rejection = self.rejections.get(top).and_then(|(_, at)| *at);
        last_rejection.is_some_and(|at| at.plus_ms(REJECTION_MS) > now)
    }

    /// Notes the top-level znodes whose count has risen. Without `has_rejected`, the counts are
    /// from before the survey began.
    async fn read_rejections(&mut self, scene: &Scene<'_>, has_rejected: bool) {
        let sources = scene.service.client_sources(scene.name());
        let Some(leader) = sources.iter().find(|source| source.pod() == scene.leader.pod) else {
            return;
        };
        let Some(mntr) = leader.counters().await else { return };
        let previous = std::mem::take(&mut self.rejections);
        for path in mntr.paths.into_iter().filter(|path| path.quota_rejections > 0) {
            let (count, at) = previous.get(&path.name).copied().unwrap_or_default();
            let has_risen = path.quota_rejections > count && (has_rejected || count > 0);
            let risen_at = if has_risen { Some(scene.now) } else { at };
            self.rejections.insert(path.name, (path.quota_rejections, risen_at));
        }
    }
}

/// Returns each limit of each quota. Rejections are counted by top-level znode, so one is laid on a
/// limit only if there is no other.
fn quota_problems(
    quotas: &[Quota],
    is_rejecting: impl Fn(&str) -> bool,
) -> Vec<(ClientProblem, &ZnodePath)> {
    let mut candidates: HashMap<&str, usize> = HashMap::new();
    for quota in quotas {
        *candidates.entry(top_level_name(quota)).or_default() +=
            quota.limits.iter().filter(|(kind, limit)| can_reject(quota, **kind, **limit)).count();
    }
    let mut problems = Vec::new();
    for quota in quotas {
        let top = top_level_name(quota);
        for (&kind, &limit) in &quota.limits {
            let is_rejecting =
                can_reject(quota, kind, limit) && candidates[top] == 1 && is_rejecting(top);
            if let Some(used) = usage(quota, kind) {
                let problem = ClientProblem::Quota { kind, used, limit, is_rejecting };
                problems.push((problem, &quota.path));
            }
        }
    }
    problems
}

fn top_level_name(quota: &Quota) -> &str {
    quota.path.as_str().split('/').nth(1).unwrap_or_default()
}

fn usage(quota: &Quota, kind: QuotaLimit) -> Option<u64> {
    if kind.is_bytes() { quota.bytes } else { quota.znodes }
}

fn can_reject(quota: &Quota, kind: QuotaLimit, limit: u64) -> bool {
    let is_hard = matches!(kind, QuotaLimit::HardBytes | QuotaLimit::HardZnodes);
    // A count rejects nothing before it is reached.
    is_hard && (kind.is_bytes() || usage(quota, kind) >= Some(limit))
}

/// Makes one report of each kind, with the figures of the worst znode. Its clues name that first,
/// and then others that are as bad.
fn to_reports(
    scene: &Scene<'_>,
    mut problems: Vec<(ClientProblem, &ZnodePath)>,
) -> Vec<ClientReport> {
    problems.sort_by_key(|(problem, _)| Reverse(severity(problem)));
    let mut reports: Vec<ClientReport> = Vec::new();
    for (problem, path) in problems {
        let clue = scene.znode_clue(path);
        match reports.iter_mut().find(|report| report.problem.kind() == problem.kind()) {
            None => reports.push(ClientReport { problem, clues: vec![clue] }),
            Some(report)
                if is_client_finding(problem)
                    && report.clues.len() < MAX_CLUES
                    && !report.clues.contains(&clue) =>
            {
                report.clues.push(clue)
            }
            Some(_) => {}
        }
    }
    reports
}

/// Returns a key that puts rejecting quotas above all else, and then orders by how full a limit is.
fn severity(problem: &ClientProblem) -> (bool, u64) {
    let is_rejecting = matches!(problem, ClientProblem::Quota { is_rejecting: true, .. });
    let fullness = problem.measure().map_or(0, |(_, percent)| (percent * 1e3) as u64);
    (is_rejecting, fullness)
}

fn heap_by_branch<'a>(branches: impl Iterator<Item = &'a Branch>) -> Vec<(ZnodePath, u64)> {
    branches
        .map(|branch| (branch.path.clone(), heap::tree_size(branch.bytes, branch.znodes)))
        .collect()
}

/// Returns the deepest branch that has most of the growth between two measurements.
fn fastest_growing<'a>(
    before: &[(ZnodePath, u64)],
    after: &'a [(ZnodePath, u64)],
) -> Option<&'a ZnodePath> {
    let mut grown = Vec::new();
    for (path, size) in after {
        if let Some((_, earlier)) = before.iter().find(|(other, _)| other == path)
            && let Some(growth) = size.checked_sub(*earlier)
        {
            grown.push((path, growth));
        }
    }
    let total: u64 =
        grown.iter().filter(|(path, _)| path.depth() == 1).map(|(_, growth)| growth).sum();
    grown
        .into_iter()
        .filter(|(_, growth)| growth * 2 > total && total > 0)
        .max_by_key(|(path, _)| path.depth())
        .map(|(path, _)| path)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn path(text: &str) -> ZnodePath {
        ZnodePath::parse(text).unwrap()
    }

    #[test]
    fn rejection_is_laid_only_on_the_one_limit_that_can_have_caused_it() {
        let quota = |at: &str, kind, used| Quota {
            path: path(at),
            limits: [(kind, 20)].into(),
            version: 0,
            znodes: Some(used),
            bytes: Some(used),
        };
        let full = || quota("/team/a", QuotaLimit::HardZnodes, 20);
        for (other, expected) in [
            (quota("/team/b", QuotaLimit::HardZnodes, 19), [true, false]),
            (quota("/team/b", QuotaLimit::Znodes, 25), [true, false]),
            (quota("/team/b", QuotaLimit::HardBytes, 5), [false, false]),
            (quota("/other", QuotaLimit::HardZnodes, 20), [true, false]),
        ] {
            let quotas = [full(), other];
            let problems = quota_problems(&quotas, |top| top == "team");
            let rejecting: Vec<bool> = problems
                .iter()
                .map(|(problem, _)| {
                    matches!(problem, ClientProblem::Quota { is_rejecting: true, .. })
                })
                .collect();
            assert_eq!(rejecting, expected, "{:?}", quotas[1]);
        }
    }

    #[test]
    fn deepest_branch_with_most_of_the_growth_is_named() {
        let sizes = |sizes: [u64; 4]| -> Vec<_> {
            ["/big", "/app", "/app/queue", "/app/config"].map(path).into_iter().zip(sizes).collect()
        };
        let before = sizes([9_000, 100, 50, 40]);
        assert_eq!(
            fastest_growing(&before, &sizes([9_010, 200, 145, 45])),
            Some(&path("/app/queue"))
        );
        assert_eq!(fastest_growing(&before, &sizes([9_100, 200, 100, 90])), None);
        assert_eq!(fastest_growing(&[], &before), None);
    }
}
