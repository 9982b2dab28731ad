//! Computes an ensemble's status from its Kubernetes objects and probe results.
//!
//! The computation is pure: the time, the probe results and the previous status are arguments. A
//! Ready pod isn't assumed to be serving, expired responses are ignored, and unknown values stay
//! unknown.

mod external;
mod lag;
mod leader;
mod member;
pub(crate) mod tenant;
mod totals;
mod voters;

pub(super) use external::finding as external_voters_finding;
pub use leader::LEADER_LOSS_TIMEOUT_S;
pub(super) use leader::claims_leadership;
pub(super) use member::down_cause;
use menagerie_core::observed::{
    Inspection, ObservedEnsemble, ProbeState, Probes, ReportedConfig, Sighting, Sign,
};
use menagerie_model::{
    EnsembleStatus, Health, Member, MemberState, QuorumBar, Timestamp, VoterState,
    ensemble::{
        finding::Finding,
        member::Srvr,
        security::{Security, TLS_PORT, tls_service},
    },
};
pub(super) use totals::QuorumStatus;
pub(super) use voters::{is_pod_of, listed_voters};

use self::voters::Voters;
use super::{agreement::DataEvidence, change, findings, verdict};
use crate::findings::Leadership;

/// A member's status under construction, with the probe results that it is based on.
pub(super) struct MemberView<'a> {
    /// The probe results of the current pod.
    pub probe: &'a ProbeState,
    /// The status computed so far.
    pub member: Member,
}

/// Computes the status of an ensemble.
///
/// `reported` is the configuration according to the members. `previous` supplies the `since`
/// timestamps. `unreachable_since` is set while the cluster's API server is unreachable, which
/// makes the objects stale but not the members' responses.
pub fn project(
    observed: &ObservedEnsemble,
    probes: &Probes,
    reported: &ReportedConfig,
    evidence: &DataEvidence,
    previous: Option<&EnsembleStatus>,
    unreachable_since: Option<Timestamp>,
    now: Timestamp,
) -> EnsembleStatus {
    let empty_probe = ProbeState::default();
    let mut views: Vec<MemberView<'_>> = observed
        .members
        .iter()
        .map(|observed_member| {
            // Without a pod, the last responses are still shown with their age. Those of an earlier
            // pod of the same name are ignored.
            let uid = observed_member.facts.as_ref().map(|facts| facts.uid.as_str());
            let probe = probes
                .get(&observed_member.pod)
                .map(Box::as_ref)
                .filter(|probe| uid.is_none() || probe.pod_uid.as_deref() == uid);
            MemberView {
                probe: probe.unwrap_or(&empty_probe),
                member: member::project(observed_member, probe, observed.startup.heap_mb, now),
            }
        })
        .collect();
    let voters = Voters::new(observed, &views, reported);
    voters.apply(&mut views, observed, reported, &empty_probe);
    let weights = voters.weights;
    views.sort_by_key(|view| view.member.myid);
    let leader = leader::find(&views);
    external::fill(&mut views, leader, now);
    fill_since(&mut views, previous, now);
    lag::fill(&mut views, leader);
    fill_voter_states(&mut views, leader.is_some());
    if let Some(leader) = leader {
        views[leader].member.diagnostics.clients = findings::clients::gauges(&reported.clients);
    }

    let has_unseen_leader = leader::has_unseen_leader(&views, previous, now);
    let leadership = Leadership { leader, has_unseen_leader, weights: weights.as_ref() };
    let (mut findings, explanations) =
        findings::collect(observed, &views, reported, evidence, leadership, unreachable_since, now);
    mark_faulty_as_down(&mut views, &findings);
    let quorum_status = QuorumStatus::new(&views, leadership);
    let is_stopped = observed.stopped.is_some() && observed.replicas == 0;
    let lacks_members =
        findings::addresses::is_list_incomplete(observed, &views, leader, &quorum_status);
    let health = if lacks_members {
        Health::Unknown
    } else {
        verdict::health(is_stopped, &quorum_status, &findings)
    };
    let since = match previous {
        Some(previous) if previous.health == health => previous.since,
        _ => now,
    };
    if health == Health::Unknown {
        findings::addresses::explain_unknown_health(observed, lacks_members, since, &mut findings);
    }
    let mut status = EnsembleStatus {
        name: observed.name.clone(),
        uid: observed.uid.clone(),
        resource_version: observed.resource_version.clone(),
        driver: observed.driver,
        scaling: observed.scaling,
        chain: observed.chain.clone(),
        deployer: observed.deployer.clone(),
        evidence: observed.evidence.clone(),
        health,
        since,
        maintenance: None,
        quorum: quorum_status.quorum,
        quorum_bar: QuorumBar::from_members(
            views.iter().map(|view| &view.member),
            weights.as_ref(),
        ),
        weights,
        leader: leader.map(|index| index as u16),
        spare_volumes: observed.spare_volumes.clone(),
        replicas: observed.replicas,
        version: totals::version(&views, leader, observed.image.as_deref()),
        image: observed.image.clone(),
        clients: totals::clients(&views),
        znodes: totals::leader_or_max(&views, leader, |view| view.fresh().map(|srvr| srvr.znodes)),
        data_size: totals::leader_or_max(&views, leader, |view| {
            view.fresh().and_then(|_| view.member.mntr.as_ref()?.value.data_size)
        }),
        lag: views
            .iter()
            .filter(|view| view.member.votes())
            .filter_map(|view| view.member.behind)
            .max(),
        client_endpoint: client_endpoint(observed),
        tenant: None,
        changed_at: now,
        seen_at: observed.seen_at,
        events: observed.events.clone(),
        findings: findings::filter_by_health(health, findings),
        explanations,
        agreeing: evidence.agreeing(&views, leader),
        members: views.into_iter().map(|view| view.member).collect(),
    };
    if let Some(previous) = previous
        && !change::differs(previous, &status)
    {
        status.changed_at = previous.changed_at;
    }
    status
}

impl MemberView<'_> {
    /// Returns the `srvr` response of a member that is currently serving or read-only.
    pub fn fresh(&self) -> Option<&Srvr> {
        self.member.current_srvr().map(|srvr| &srvr.value)
    }

    /// Returns what inspections have found in the member's pod. What came before it last served
    /// can't explain an outage.
    pub fn sightings(&self) -> impl Iterator<Item = &Sighting> {
        let served_at = if self.member.state.is_serving() { None } else { self.probe.served_at };
        let inspection =
            if self.member.facts.is_some() { self.probe.inspection.as_ref() } else { None };
        let all = inspection.into_iter().flat_map(|inspection| &inspection.sightings);
        all.filter(move |sighting| {
            Some(sighting.at.plus_ms(Inspection::CLOCK_SLACK_MS)) >= served_at
        })
    }

    /// Returns the first sighting from which `extract` gets a value, with that value.
    pub fn find_sign<T>(&self, extract: impl Fn(&Sign) -> Option<T>) -> Option<(&Sighting, T)> {
        self.sightings().find_map(|sighting| Some((sighting, extract(&sighting.sign)?)))
    }
}

/// Returns the address of the TLS Service once Menagerie has begun to close the plaintext port.
fn client_endpoint(observed: &ObservedEnsemble) -> Option<String> {
    let name = &observed.name;
    match &observed.startup.security {
        Some(state) if !state.all().all(Security::allows_plaintext) => {
            Some(format!("{}.{}.svc:{TLS_PORT}", tls_service(&name.name), name.namespace))
        }
        _ => observed.client_endpoint.clone(),
    }
}

/// Sets each member's `since`, keeping the previous value while the state is unchanged.
///
/// Starting, not serving, down and unknown count as one state, because a member that can't recover
/// cycles through them. A new pod that is serving resets the time.
fn fill_since(views: &mut [MemberView<'_>], previous: Option<&EnsembleStatus>, now: Timestamp) {
    for MemberView { member, .. } in views {
        let before = previous
            .and_then(|previous| previous.members.iter().find(|other| other.myid == member.myid));
        let since = match before {
            Some(before) if is_same_state(before, member) => before.since,
            _ => None,
        };
        member.since = since.or(Some(now));
    }
}

fn is_same_state(before: &Member, member: &Member) -> bool {
    if is_lost(before.state) && is_lost(member.state) {
        return true;
    }
    let is_same_pod = before.facts.as_ref().map(|facts| &facts.uid)
        == member.facts.as_ref().map(|facts| &facts.uid);
    before.state == member.state && (is_same_pod || !member.state.is_serving())
}

const fn is_lost(state: MemberState) -> bool {
    matches!(
        state,
        MemberState::Down | MemberState::NotServing | MemberState::Starting | MemberState::Unknown
    )
}

fn fill_voter_states(views: &mut [MemberView<'_>], has_leader: bool) {
    for MemberView { member, .. } in views {
        member.voter_state = member::voter_state(member, has_leader);
    }
}

/// Shows members with a lasting fault as down. They aren't recovering, whatever their pods are
/// doing at the moment.
fn mark_faulty_as_down(views: &mut [MemberView<'_>], findings: &[Finding]) {
    for MemberView { member, .. } in views.iter_mut().filter(|view| !view.member.state.is_serving())
    {
        let has_lasting_fault = findings.iter().any(|finding| match finding {
            Finding::Faulty { members, fault } => {
                !fault.may_be_transient() && members.contains(&member.myid)
            }
            _ => false,
        });
        if has_lasting_fault {
            member.voter_state = VoterState::Down;
        }
    }
}

#[cfg(any(test, feature = "fixtures"))]
pub mod fixtures;
#[cfg(test)]
mod tests;
