//! Computes an ensemble's status from its Kubernetes objects and probe results.
//!
//! The computation is pure: the time, the probe results and the previous status are arguments. A Ready pod isn't assumed to be serving,
//! expired responses are ignored, and unknown values stay unknown.

mod elsewhere;
mod lag;
mod leader;
mod member;
mod totals;
mod voters;

pub(super) use elsewhere::named as named_elsewhere;
pub(super) use leader::claims;
pub(super) use member::cause;
use menagerie_core::observed::{ObservedEnsemble, ProbeMemory, Probes, Told};
use menagerie_model::{
    Cell, EnsembleStatus, Health, Member, MemberState, Strip, Timestamp,
    ensemble::{finding::Finding, member::Srvr},
};
pub(super) use totals::Standing;
pub(super) use voters::is_pod_of;

use self::voters::Voters;
use super::{change, findings, verdict};

/// A member's status under construction, with the probe results that it is based on.
pub(super) struct Sight<'a> {
    /// The probe results of the current pod.
    pub memory: &'a ProbeMemory,
    /// The status computed so far.
    pub member: Member,
}

/// Computes the status of an ensemble.
///
/// `reported` is the configuration according to the members. `previous` supplies the `since` timestamps. `unreachable_since` is set while
/// the cluster's API server is unreachable, which makes the objects stale but not the members' responses.
pub fn project(
    observed: &ObservedEnsemble,
    probes: &Probes,
    told: &Told,
    previous: Option<&EnsembleStatus>,
    silent_since: Option<Timestamp>,
    now: Timestamp,
) -> EnsembleStatus {
    let nothing = ProbeMemory::default();
    let mut sights: Vec<Sight<'_>> = observed
        .members
        .iter()
        .map(|seen| {
            let memory = probes.get(&seen.pod).map(Box::as_ref);
            Sight { memory: memory.unwrap_or(&nothing), member: member::fold(seen, memory, observed.startup.heap_mb, now) }
        })
        .collect();
    let voters = Voters::of(observed, &sights, told);
    voters.give(&mut sights, observed, told, &nothing);
    let weights = voters.weights;
    sights.sort_by_key(|sight| sight.member.myid);
    let leader = leader::of(&sights);
    elsewhere::fill(&mut sights, leader, now);
    remember(&mut sights, previous, now);
    lag::fill(&mut sights, leader);
    draw(&mut sights, leader.is_some());

    let unseen = leader::is_followed_unseen(&sights, previous, now);
    let findings = findings::of(observed, &sights, told, (leader, unseen), silent_since, now);
    draw_faulty_as_down(&mut sights, &findings);
    let standing = Standing::of(&sights, (leader.is_some(), unseen), weights.as_ref());
    let stopped = observed.stopped.is_some() && observed.replicas == 0;
    let health = verdict::of(stopped, &standing, &findings);
    let since = previous.filter(|p| p.health == health).map_or(now, |p| p.since);
    let mut status = EnsembleStatus {
        name: observed.name.clone(),
        uid: observed.uid.clone(),
        resource_version: observed.resource_version.clone(),
        driver: observed.driver,
        layout: observed.layout,
        chain: observed.chain.clone(),
        evidence: observed.evidence.clone(),
        health,
        since,
        underway: None,
        quorum: standing.quorum,
        strip: Strip::of(sights.iter().map(|sight| &sight.member), weights.as_ref()),
        weights,
        leader: leader.map(|index| index as u16),
        spare_volumes: observed.spare_volumes.clone(),
        replicas: observed.replicas,
        version: totals::version(&sights, leader, observed.image.as_deref()),
        image: observed.image.clone(),
        clients: totals::clients(&sights),
        znodes: totals::told(&sights, leader, |s| s.fresh().map(|srvr| srvr.znodes)),
        data_size: totals::told(&sights, leader, |s| s.fresh().and_then(|_| s.member.mntr.as_ref()?.value.data_size)),
        lag: sights.iter().filter(|s| s.member.votes()).filter_map(|s| s.member.behind).max(),
        client_endpoint: observed.client_endpoint.clone(),
        changed_at: now,
        seen_at: observed.seen_at,
        events: observed.events.clone(),
        findings: findings::bare(health, findings),
        members: sights.into_iter().map(|sight| sight.member).collect(),
    };
    if let Some(previous) = previous.filter(|p| !change::differs(p, &status)) {
        status.changed_at = previous.changed_at;
    }
    status
}

impl Sight<'_> {
    /// Returns the `srvr` response of a member that is currently serving or read-only.
    pub fn fresh(&self) -> Option<&Srvr> {
        self.member.fresh().map(|seen| &seen.value)
    }
}

/// Sets each member's `since`, keeping the previous value while the state is unchanged.
///
/// Starting, not serving, down and unknown count as one state, because a member that can't recover cycles through them. A new pod that is
/// serving resets the time.
fn remember(sights: &mut [Sight<'_>], previous: Option<&EnsembleStatus>, now: Timestamp) {
    for Sight { member, .. } in sights {
        let same_pod = |before: &Member| before.facts.as_ref().map(|f| &f.uid) == member.facts.as_ref().map(|f| &f.uid);
        let before = previous.and_then(|p| p.members.iter().find(|m| m.myid == member.myid));
        let same = |b: &&Member| b.state == member.state && (same_pod(b) || !member.state.serves());
        let kept = before.filter(|b| same(b) || (lost(b.state) && lost(member.state))).and_then(|b| b.since);
        member.since = kept.or(Some(now));
    }
}

const fn lost(state: MemberState) -> bool {
    matches!(state, MemberState::Down | MemberState::NotServing | MemberState::Starting | MemberState::Unknown)
}

fn draw(sights: &mut [Sight<'_>], led: bool) {
    for Sight { member, .. } in sights {
        member.cell = member::cell(member, led);
    }
}

/// Shows members with a lasting fault as down. They aren't recovering, whatever their pods are doing at the moment.
fn draw_faulty_as_down(sights: &mut [Sight<'_>], findings: &[Finding]) {
    for Sight { member, .. } in sights.iter_mut().filter(|sight| !sight.member.state.serves()) {
        let is_its_fault = |finding: &Finding| matches!(finding, Finding::Faulty { members, fault } if !fault.may_pass() && members.contains(&member.myid));
        if findings.iter().any(is_its_fault) {
            member.cell = Cell::Down;
        }
    }
}

pub(super) const fn at_rest(health: Health) -> bool {
    matches!(health, Health::Stopped)
}

#[cfg(any(test, feature = "fixtures"))]
pub mod example;
#[cfg(test)]
mod tests;
