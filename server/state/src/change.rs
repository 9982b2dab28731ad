//! Decides what counts as a status change: everything except counters, ages, the resource version,
//! evidence and proofs of agreement.
//!
//! The structs are destructured exhaustively, so that a new field can't be overlooked.

use menagerie_model::{
    EnsembleStatus, Member,
    ensemble::{
        finding::Finding,
        member::{Mntr, Observation, Srvr},
        status::KubeEvent,
    },
};

/// Returns whether two statuses of an ensemble differ by more than counters, ages or the resource
/// version.
pub fn differs(before: &EnsembleStatus, after: &EnsembleStatus) -> bool {
    let EnsembleStatus {
        name,
        uid,
        resource_version: _,
        driver,
        scaling,
        chain,
        deployer,
        evidence,
        health,
        since,
        maintenance,
        findings,
        explanations: _,
        agreeing: _,
        quorum,
        weights,
        quorum_bar,
        leader,
        members,
        spare_volumes,
        replicas,
        version,
        image,
        clients: _,
        znodes: _,
        data_size: _,
        lag: _,
        client_endpoint,
        tenant,
        changed_at: _,
        seen_at: _,
        events,
    } = before;
    (name, uid, driver, scaling, chain, evidence)
        != (&after.name, &after.uid, &after.driver, &after.scaling, &after.chain, &after.evidence)
        || (health, since, maintenance, quorum)
            != (&after.health, &after.since, &after.maintenance, &after.quorum)
        || (weights, quorum_bar, leader, replicas)
            != (&after.weights, &after.quorum_bar, &after.leader, &after.replicas)
        || (version, image, client_endpoint, spare_volumes)
            != (&after.version, &after.image, &after.client_endpoint, &after.spare_volumes)
        || (deployer, tenant) != (&after.deployer, &after.tenant)
        || any_differs(findings, &after.findings, finding_differs)
        || any_differs(members, &after.members, member_differs)
        || any_differs(events, &after.events, |before, after| event_differs(before, after))
}

/// Returns whether the ensemble's row in a list differs, ignoring counters.
pub fn differs_in_lists(before: &EnsembleStatus, after: &EnsembleStatus) -> bool {
    before.health != after.health
        || before.since != after.since
        || before.maintenance != after.maintenance
        || before.quorum_bar.voters.len() != after.quorum_bar.voters.len()
        || before.quorum_bar.needed != after.quorum_bar.needed
        || before.fault_tolerance() != after.fault_tolerance()
        || before.driver != after.driver
        || before.version != after.version
}

fn any_differs<T>(before: &[T], after: &[T], differs: fn(&T, &T) -> bool) -> bool {
    before.len() != after.len() || before.iter().zip(after).any(|(a, b)| differs(a, b))
}

fn member_differs(before: &Member, after: &Member) -> bool {
    let Member {
        myid,
        pod,
        peer_type,
        state,
        since,
        voter_state,
        behind: _,
        srvr,
        mntr,
        facts,
        volume,
        storage,
        diagnostics: _,
    } = before;
    (myid, pod, peer_type, state, since, voter_state)
        != (
            &after.myid,
            &after.pod,
            &after.peer_type,
            &after.state,
            &after.since,
            &after.voter_state,
        )
        || (facts, volume, storage) != (&after.facts, &after.volume, &after.storage)
        || observation_differs(srvr.as_ref(), after.srvr.as_ref(), srvr_differs)
        || observation_differs(mntr.as_deref(), after.mntr.as_deref(), mntr_differs)
}

fn observation_differs<T>(
    before: Option<&Observation<T>>,
    after: Option<&Observation<T>>,
    differs: fn(&T, &T) -> bool,
) -> bool {
    match (before, after) {
        // Ignore the source, because a member isn't always polled on the same port.
        (Some(a), Some(b)) => differs(&a.value, &b.value),
        (None, None) => false,
        _ => true,
    }
}

fn srvr_differs(before: &Srvr, after: &Srvr) -> bool {
    before.version != after.version || before.zxid.epoch() != after.zxid.epoch()
}

fn mntr_differs(before: &Mntr, after: &Mntr) -> bool {
    before.peer_state != after.peer_state
        || before.quorum_size != after.quorum_size
        || before.synced_voters != after.synced_voters
        || before.synced_non_voting != after.synced_non_voting
        || before.digest_mismatches != after.digest_mismatches
}

fn event_differs(before: &KubeEvent, after: &KubeEvent) -> bool {
    before.warning != after.warning
        || before.reason != after.reason
        || before.message != after.message
        || before.object != after.object
}

/// Compares two findings, ignoring their counters.
fn finding_differs(before: &Finding, after: &Finding) -> bool {
    match (before, after) {
        (Finding::HeapPressure { heap_mb: a, .. }, Finding::HeapPressure { heap_mb: b, .. }) => {
            a != b
        }
        (Finding::MemberLags { myid: a, .. }, Finding::MemberLags { myid: b, .. }) => a != b,
        _ => before != after,
    }
}
