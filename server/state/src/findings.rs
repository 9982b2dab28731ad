//! Derives an ensemble's findings: its problems with their evidence, worst first.
//!
//! # Invariants
//!
//! - Each cause is reported once, with its evidence and a remedy.
//! - An operator that doesn't act is reported, with the change that waits for it.
//! - A Service that selects two ensembles is reported.

pub(crate) mod addresses;
mod causes;
pub(crate) mod clients;
mod forecasts;
mod orphaned_voters;
mod risks;
mod rollout;
mod sync;

use std::collections::BTreeMap;

use menagerie_core::observed::{ObservedEnsemble, ReportedConfig};
use menagerie_model::{
    Health, Member, MemberState, MyId, Timestamp, Votes,
    ensemble::{
        driver::DriverKind,
        explanation::Explanation,
        finding::Finding,
        operator_problem::OperatorProblem,
        release::{KnownIssue, ReleaseFlaw},
    },
};

use self::causes::Scene;
use super::{
    agreement::DataEvidence,
    projection::{self, MemberView},
};

/// An election and a sync take seconds. A running pod that hasn't served for this long won't rejoin
/// by itself.
const REJOIN_TIMEOUT_MS: i64 = 60_000;
/// The grace period for differing voter counts. A change reaches all members at once, but their
/// responses are 15 seconds apart.
const MEMBERSHIP_GRACE_MS: i64 = 60_000;
/// The grace period for marking an ensemble as formed, which normally happens within seconds of it
/// serving.
const FORMED_GRACE_MS: i64 = 60_000;

/// The leader of an ensemble, and the votes that elect it.
#[derive(Clone, Copy)]
pub(crate) struct Leadership<'a> {
    /// The leader's index among the members.
    pub leader: Option<usize>,
    /// Whether the members follow a leader that Menagerie can't reach.
    pub has_unseen_leader: bool,
    /// `None` if all votes count the same.
    pub weights: Option<&'a Votes>,
}

/// Returns all findings, worst first, and their explanations.
pub(super) fn collect(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
    evidence: &DataEvidence,
    Leadership { leader, has_unseen_leader, weights }: Leadership<'_>,
    unreachable_since: Option<Timestamp>,
    now: Timestamp,
) -> (Vec<Finding>, Vec<(Finding, Explanation)>) {
    let mut findings: Vec<Finding> = Vec::new();
    // They come first among the warnings, because clients may be failing already.
    let of_clients = if leader.is_some() {
        [clients::check_canary(views, now), clients::check(&reported.clients)].concat()
    } else {
        Vec::new()
    };
    findings.extend(of_clients.iter().map(|(finding, _)| finding.clone()));
    if has_unseen_leader {
        findings.push(Finding::LeaderUnreachable);
    } else {
        findings.extend(check_leadership(views, leader));
    }
    findings.extend(views.iter().filter_map(|view| check_member(view, leader.is_some(), now)));
    if observed.addresses.is_some() {
        for finding in &mut findings {
            addresses::remove_pod_claims(finding, leader.is_some(), now);
        }
    }
    findings.extend(evidence.findings(views, leader));
    findings.extend(evidence.loss.map(|loss| Finding::DataVanished { loss }));
    findings.extend(addresses::check_hosts(observed));
    findings.extend(check_versions(views));
    findings.extend(check_membership(observed, views, reported, now));
    findings.extend(projection::external_voters_finding(views, reported));
    findings.extend(unreachable_since.map(|since| Finding::KubernetesUnreachable { since }));
    findings.extend(check_owners(observed, now));
    findings.extend(check_stopped(observed));
    findings.extend(check_services(observed));
    findings.extend(check_storage(observed, views));
    findings.extend(check_size(views));
    findings.extend(rollout::check(observed, views));
    findings.extend(check_settings(observed));
    findings.extend(check_setup(observed, views, leader, now));
    findings.extend(risks::check_memory(observed, views, now));
    findings.extend(forecasts::check(views, now));
    findings.extend(risks::check(observed, views, reported, leader));
    let scene = Scene {
        observed,
        views,
        leader: leader.map(|index| &views[index].member),
        weights,
        now,
        explained: Vec::new(),
    };
    let mut explanations = causes::explain(scene, &mut findings);
    if !findings.iter().any(Finding::is_root_cause) {
        findings.extend(sync::check(views, leader.is_some(), now));
    }
    explanations.extend(
        findings
            .iter()
            .filter_map(|finding| Some((finding.clone(), evidence.explain(finding, views)?))),
    );
    explanations.extend(of_clients);
    findings.sort_by_key(|finding| (!finding.is_root_cause(), finding.severity()));
    orphaned_voters::add_finding(
        observed,
        views,
        reported,
        leader.is_some(),
        &mut findings,
        &mut explanations,
    );
    findings.sort_by_key(|finding| rank(finding, leader.is_some()));
    (findings, explanations)
}

/// Puts data first. Without a leader, the outage goes before data that has vanished earlier.
const fn rank(finding: &Finding, has_leader: bool) -> u8 {
    match finding {
        Finding::RolloutLosesData { .. } => 0,
        Finding::DataVanished { .. } if has_leader => 1,
        // It is the cause of the members that are missing.
        Finding::VotersScaledAway { .. } => 2,
        _ if finding.is_root_cause()
            || finding.severity().needs_attention() && !finding.is_loss() =>
        {
            3
        }
        Finding::Stopped { .. } => 3,
        Finding::DataVanished { .. } => 4,
        _ => 5,
    }
}

/// Drops the findings that don't apply to this health.
///
/// A stopped ensemble reports only that it is stopped, that its cluster is unreachable, or that it
/// has lost data. An ensemble that can't be polled isn't reported as leaderless.
pub(super) fn filter_by_health(health: Health, mut findings: Vec<Finding>) -> Vec<Finding> {
    if health == Health::Stopped {
        findings.retain(|finding| {
            matches!(
                finding,
                Finding::KubernetesUnreachable { .. }
                    | Finding::Stopped { .. }
                    | Finding::DataVanished { .. }
            )
        });
    }
    if health == Health::Unknown {
        findings.retain(|finding| *finding != Finding::NoLeader);
    }
    findings
}

fn check_leadership(views: &[MemberView<'_>], leader: Option<usize>) -> Option<Finding> {
    let Some(leader) = leader else { return Some(Finding::NoLeader) };
    let leader = &views[leader].member;
    let mut members = vec![leader.myid];
    for view in views {
        // A claim from before the new leader took over is just stale. A later one means a second
        // leader.
        let is_later = view.member.srvr.as_ref().map(|srvr| srvr.at) > leader.since;
        if projection::claims_leadership(view) && view.member.myid != leader.myid && is_later {
            members.push(view.member.myid);
        }
    }
    (members.len() > 1).then_some(Finding::TwoLeaders { members })
}

fn check_member(view: &MemberView<'_>, has_leader: bool, now: Timestamp) -> Option<Finding> {
    let member = &view.member;
    let myid = member.myid;
    let pod = member.pod.clone();
    let votes = member.votes();
    let since = member.since;
    match member.state {
        MemberState::Down => Some(Finding::MemberDown {
            myid,
            pod,
            votes,
            since,
            cause: projection::down_cause(member.facts.as_deref()),
        }),
        MemberState::NotServing | MemberState::Starting | MemberState::ReadOnly
            if has_leader && fails_to_rejoin(member, now) =>
        {
            let ready = member.facts.as_ref().is_some_and(|facts| facts.ready);
            Some(Finding::MemberCannotJoin { myid, pod, votes, since, ready })
        }
        MemberState::NotServing | MemberState::Starting | MemberState::ReadOnly => {
            Some(Finding::MemberNotServing { myid, pod, votes, since })
        }
        // The member runs elsewhere. One finding covers all such members.
        MemberState::Unknown if member.facts.is_none() => None,
        MemberState::Unknown => Some(Finding::MemberUnreachable { myid, pod, since }),
        state if votes && state.is_serving() && !member.keeps_serving() => {
            Some(Finding::MemberLeaving { myid, pod })
        }
        MemberState::Follower if has_leader && !votes => {
            Some(Finding::NotInVotingView { myid, pod })
        }
        MemberState::Leader
        | MemberState::Follower
        | MemberState::Observer
        | MemberState::Standalone
        | MemberState::Stopped => member
            .behind
            .filter(|behind| *behind > 0)
            .map(|behind| Finding::MemberLags { myid, behind }),
    }
}

fn fails_to_rejoin(member: &Member, now: Timestamp) -> bool {
    let Some(facts) = &member.facts else { return false };
    // A new pod gets the whole time, but a container that keeps restarting doesn't.
    let has_had_time = facts.restarts > 1
        || facts.started_at.is_some_and(|at| at.plus_ms(REJOIN_TIMEOUT_MS) < now);
    member.is_out_for(REJOIN_TIMEOUT_MS, now) && has_had_time
}

/// Reports operator problems that have lasted longer than is normal.
fn check_owners(observed: &ObservedEnsemble, now: Timestamp) -> impl Iterator<Item = Finding> {
    let lasting = observed
        .operator_problems
        .iter()
        .filter(move |(problem, since)| since.seconds_until(now) >= problem.grace_period_s());
    lasting.map(|(problem, since)| Finding::Owner {
        problem: problem.clone().with_login_result(observed.default_password_works),
        since: *since,
    })
}

fn check_stopped(observed: &ObservedEnsemble) -> Option<Finding> {
    // A stop that the operator hasn't carried out yet is reported as an operator problem instead.
    if observed.replicas != 0 {
        return None;
    }
    let stopped = observed.stopped.as_ref()?;
    Some(Finding::Stopped {
        members: stopped.members,
        since: stopped.since,
        by: stopped.by.clone(),
    })
}

/// Reports pods that started before the settings were written.
///
/// Kubernetes gives start times in whole seconds. A pod that started in the second of the write may
/// have read either version, and isn't reported.
fn check_settings(observed: &ObservedEnsemble) -> Option<Finding> {
    let since = observed.settings_written?.floor_to_second();
    let started = observed.members.iter().filter_map(|member| member.facts.as_ref()?.started_at);
    let waiting = started.filter(|started| *started < since).count() as u16;
    (waiting > 0).then_some(Finding::SettingsPending { waiting, since })
}

fn check_services(observed: &ObservedEnsemble) -> impl Iterator<Item = Finding> {
    observed.shared_services.iter().map(|(service, with)| Finding::ServiceShared {
        service: service.clone(),
        with: with.clone(),
    })
}

fn check_versions(views: &[MemberView<'_>]) -> Option<Finding> {
    let mut versions: Vec<String> =
        views.iter().filter_map(|view| view.fresh().map(|srvr| srvr.version.clone())).collect();
    versions.sort();
    versions.dedup();
    (versions.len() > 1).then_some(Finding::MixedVersions { versions })
}

fn check_size(views: &[MemberView<'_>]) -> Option<Finding> {
    match views.iter().filter(|view| view.member.votes()).count() as u16 {
        1 => Some(Finding::SingleMember),
        voters if voters > 0 && voters.is_multiple_of(2) => Some(Finding::EvenVoters { voters }),
        _ => None,
    }
}

/// Reports members that disagree about the ensemble's membership, or that list the servers of
/// another ensemble.
fn check_membership(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    reported: &ReportedConfig,
    now: Timestamp,
) -> Vec<Finding> {
    let other =
        reported.listed_ensemble.clone().map(|ensemble| Finding::ForeignServerList { ensemble });
    other.into_iter().chain(check_voter_counts(observed, views, now)).collect()
}

/// Reports members that count different numbers of voters, except during a rollout, which updates
/// their lists one at a time.
fn check_voter_counts(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    now: Timestamp,
) -> Option<Finding> {
    let mut by_count: BTreeMap<u16, Vec<MyId>> = BTreeMap::new();
    for view in views.iter().filter(|view| view.member.votes() && view.fresh().is_some()) {
        let (count, since) = view.probe.quorum_size?;
        if since.plus_ms(MEMBERSHIP_GRACE_MS) >= now {
            return None;
        }
        by_count.entry(count).or_default().push(view.member.myid);
    }
    if by_count.len() <= 1 || observed.rolling_out {
        return None;
    }
    Some(Finding::ListsDiffer { counts: by_count.into_iter().collect() })
}

/// Reports data and volumes that will be lost with their pod. They show no symptoms until a pod is
/// deleted.
fn check_storage(observed: &ObservedEnsemble, views: &[MemberView<'_>]) -> Vec<Finding> {
    let is_only_voter = views.iter().filter(|view| view.member.votes()).count() == 1;
    let mut findings = Vec::new();
    let mut ephemeral = Vec::new();
    for member in views.iter().map(|view| &view.member).filter(|member| member.facts.is_some()) {
        if let Some(claim) = member.storage.deleting_claims().next() {
            findings.push(Finding::VolumeDeleted {
                myid: member.myid,
                pod: member.pod.clone(),
                claim: claim.clone(),
                last: is_only_voter,
            });
        } else if member.storage.is_durable() == Some(false) {
            ephemeral.push(member.myid);
        }
    }
    // If the ensemble's own object declares ephemeral storage, that is already reported.
    let is_declared = observed
        .operator_problems
        .iter()
        .any(|(problem, _)| matches!(problem, OperatorProblem::EphemeralData { .. }));
    if !is_declared && !ephemeral.is_empty() {
        findings.push(Finding::DataInPods { members: ephemeral, last: is_only_voter });
    }
    findings
}

/// Reports a flawed release, and a serving ensemble that isn't marked as formed.
fn check_setup(
    observed: &ObservedEnsemble,
    views: &[MemberView<'_>],
    leader: Option<usize>,
    now: Timestamp,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let Some(leader) = leader.map(|leader| &views[leader]) else { return findings };
    // End of support is less severe, and is reported separately.
    if let Some(srvr) = leader.fresh()
        && let Some(issue) = KnownIssue::for_version(&srvr.version)
        && issue.flaw != ReleaseFlaw::EndOfLife
    {
        let is_packaged = observed.driver == DriverKind::OpenSaola;
        findings.push(Finding::ReleaseFlawed { version: srvr.version.clone(), is_packaged });
    }
    let has_led = leader.member.since.is_some_and(|since| since.plus_ms(FORMED_GRACE_MS) < now);
    if observed.formed == Some(false) && has_led {
        findings.push(Finding::Unprotected);
    }
    findings
}
