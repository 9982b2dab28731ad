use std::sync::Arc;

use menagerie_core::observed::ObservedEnsemble;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Health, Quorum, QuorumBar, VoterState,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        member::{Mntr, Observation, PeerType, Source, Srvr},
    },
    kubernetes::update_strategy::UpdateStrategy,
};

use super::*;

pub const NOW: Timestamp = Timestamp::from_ms(1_795_442_537_000);

/// Returns a snapshot of three members, led by the first, one second after the last one's pod was
/// replaced.
pub fn snapshot() -> Snapshot {
    let members: Vec<Member> = (1..=3).map(member).collect();
    let status = EnsembleStatus {
        name: EnsembleName::new("alpha", "prod", "orders"),
        uid: "set".into(),
        resource_version: "7".into(),
        driver: DriverKind::StatefulSet,
        scaling: ScalingMethod::Other,
        chain: vec![],
        evidence: vec![],
        health: Health::Healthy,
        since: NOW,
        maintenance: None,
        findings: vec![],
        explanations: Vec::new(),
        agreeing: vec![],
        quorum: Quorum { voters: 3, serving: 3 },
        weights: None,
        quorum_bar: QuorumBar::new(
            vec![VoterState::Leader, VoterState::Follower, VoterState::Follower],
            vec![],
        ),
        leader: Some(0),
        members,
        replicas: 3,
        version: None,
        image: None,
        clients: None,
        znodes: None,
        data_size: None,
        lag: None,
        spare_volumes: vec![],
        deployer: None,
        tenant: None,
        client_endpoint: None,
        changed_at: NOW,
        seen_at: NOW,
        events: vec![],
    };
    Snapshot { observed: Arc::new(observed(&status)), status: Arc::new(status), at: NOW }
}

fn member(myid: MyId) -> Member {
    let srvr = Srvr {
        version: "3.9.4".into(),
        zxid: Zxid(0x2_0000_0100),
        latency_avg_ms: 0.1,
        latency_max_ms: 1.0,
        connections: 1,
        outstanding: 0,
        znodes: 400,
    };
    let counts = Mntr { synced_voters: Some(2), quorum_size: Some(3), ..Mntr::default() };
    Member {
        myid,
        pod: format!("orders-{}", myid - 1),
        peer_type: PeerType::Participant,
        state: if myid == 1 { MemberState::Leader } else { MemberState::Follower },
        since: Some(NOW.plus_ms(-1_000)),
        voter_state: VoterState::Follower,
        behind: None,
        srvr: Some(Observation { value: srvr, at: NOW, from: Source::Srvr }),
        mntr: (myid == 1).then_some(Arc::new(Observation {
            value: counts,
            at: NOW,
            from: Source::Mntr,
        })),
        facts: Some(Arc::new(PodFacts {
            uid: format!("new{myid}").into(),
            phase: "Running".into(),
            ready: true,
            ..PodFacts::default()
        })),
        volume: None,
        storage: Default::default(),
        diagnostics: Default::default(),
    }
}

fn observed(status: &EnsembleStatus) -> ObservedEnsemble {
    ObservedEnsemble {
        colocated: vec![],
        name: status.name.clone(),
        uid: status.uid.clone(),
        resource_version: String::new(),
        created_at: None,
        labels: Default::default(),
        driver: status.driver,
        scaling: status.scaling,
        chain: vec![],
        stateful_set: None,
        size: None,
        is_reconciled: true,
        operator_problems: vec![],
        default_password_works: None,
        evidence: vec![],
        replicas: 3,
        updated_replicas: 3,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        last_known_good: Default::default(),
        update_strategy: UpdateStrategy::RollingUpdate,
        rollout_blocker: None,
        membership: Default::default(),
        stale_finalizer: None,
        image: None,
        client_port: 2181,
        admin_port: None,
        startup: Default::default(),
        client_endpoint: None,
        shared_services: vec![],
        members: vec![],
        requirements: Default::default(),
        spare_volumes: vec![],
        deployer: None,
        volumes_deleted_by: None,
        volumes_deleted_on_scale_by: None,
        stopped: None,
        formed: None,
        super_secret: None,
        addresses: None,
        tenant: None,
        events: vec![],
        seen_at: NOW,
    }
}

pub fn snapshot_with(change: impl FnOnce(&mut EnsembleStatus)) -> Snapshot {
    let mut snapshot = snapshot();
    change(Arc::make_mut(&mut snapshot.status));
    snapshot
}

pub fn srvr(status: &mut EnsembleStatus, index: usize) -> &mut Srvr {
    &mut status.members[index].srvr.as_mut().unwrap().value
}

const TARGET_ZXID: Option<Zxid> = Some(Zxid(0x2_0000_00ff));

const ALL_VOTERS: ExpectedVoters = ExpectedVoters { voters: 3, down: 0 };

/// Returns the unmet conditions for member 3 after its restart.
fn unmet(snapshot: &Snapshot) -> Vec<Condition> {
    restart_checks(snapshot, 3, &"old".into(), TARGET_ZXID, ALL_VOTERS)
        .into_iter()
        .filter(|check| !check.met)
        .map(|check| check.condition)
        .collect()
}

#[test]
fn restarted_member_passes_all_checks() {
    assert_eq!(restart_checks(&snapshot(), 3, &"old".into(), TARGET_ZXID, ALL_VOTERS).len(), 6);
    assert_eq!(unmet(&snapshot()), []);
}

#[test]
fn old_or_unready_pod_fails_pod_check() {
    assert_eq!(
        unmet(&snapshot_with(|s| s.members[2].facts_mut().unwrap().uid = "old".into())),
        [Condition::NewPodReady]
    );
    assert_eq!(
        unmet(&snapshot_with(|s| s.members[2].facts_mut().unwrap().ready = false)),
        [Condition::NewPodReady]
    );
    assert!(unmet(&snapshot_with(|s| s.members[2].facts = None)).contains(&Condition::NewPodReady));
}

#[test]
fn ready_pod_fails_checks_until_serving() {
    let electing = snapshot_with(|s| {
        s.members[2].state = MemberState::NotServing;
        s.quorum.serving = 2;
    });
    let missing = [
        Condition::RespondsToSrvr,
        Condition::SyncedWithLeader,
        Condition::ZxidReached,
        Condition::ZnodeCountEqual,
    ];
    assert_eq!(unmet(&electing), missing);
}

#[test]
fn sync_check_needs_fresh_and_full_leader_count() {
    let counts = |s: &mut EnsembleStatus| {
        s.members[0].mntr.as_mut().map(Arc::make_mut).unwrap().value.synced_voters = Some(1)
    };
    assert_eq!(unmet(&snapshot_with(counts)), [Condition::SyncedWithLeader]);
    let stale_mntr = |s: &mut EnsembleStatus| {
        s.members[0].mntr.as_mut().map(Arc::make_mut).unwrap().at = NOW.plus_ms(-2_000)
    };
    assert_eq!(unmet(&snapshot_with(stale_mntr)), [Condition::SyncedWithLeader]);
}

#[test]
fn voter_down_at_planning_is_not_awaited() {
    let second_down = snapshot_with(|s| {
        s.members[1].state = MemberState::Down;
        s.members[0].mntr.as_mut().map(Arc::make_mut).unwrap().value.synced_voters = Some(1);
        s.quorum.serving = 2;
    });
    assert_eq!(unmet(&second_down), [Condition::SyncedWithLeader]);
    let expected = ExpectedVoters { down: 1, ..ALL_VOTERS };
    assert!(
        restart_checks(&second_down, 3, &"old".into(), TARGET_ZXID, expected)
            .iter()
            .all(|check| check.met)
    );
    assert!(
        voters_serving(&second_down, expected).met && !voters_serving(&second_down, ALL_VOTERS).met
    );
}

#[test]
fn sync_check_falls_back_to_srvr_without_mntr() {
    assert_eq!(unmet(&snapshot_with(|s| s.members[0].mntr = None)), []);
    let one_down = snapshot_with(|s| {
        s.members[0].mntr = None;
        s.quorum.serving = 2;
    });
    assert_eq!(unmet(&one_down), [Condition::SyncedWithLeader]);
}

#[test]
fn zxid_check_rejects_lower_zxid_or_old_epoch() {
    assert_eq!(
        unmet(&snapshot_with(|s| srvr(s, 2).zxid = Zxid(0x2_0000_00fe))),
        [Condition::ZxidReached]
    );
    assert_eq!(
        unmet(&snapshot_with(|s| srvr(s, 2).zxid = Zxid(0x1_0000_ffff))),
        [Condition::ZxidReached]
    );
    let behind = restart_checks(
        &snapshot_with(|s| srvr(s, 2).zxid = Zxid(0x2_0000_00fe)),
        3,
        &"old".into(),
        TARGET_ZXID,
        ALL_VOTERS,
    );
    assert_eq!(behind[3].evidence, "0x2000000fe, 2 behind");
    assert!(
        !restart_checks(&snapshot(), 3, &"old".into(), None, ALL_VOTERS)[3].met,
        "the check needs a target zxid"
    );
}

#[test]
fn zxid_check_accepts_old_epoch_before_first_write() {
    let elected = snapshot_with(|s| srvr(s, 0).zxid = Zxid(0x3_0000_0000));
    assert!(
        restart_checks(&elected, 3, &"old".into(), Some(Zxid(0x3_0000_0000)), ALL_VOTERS)[3].met
    );
}

#[test]
fn leader_check_needs_leader_and_same_voter_count() {
    assert_eq!(unmet(&snapshot_with(|s| s.leader = None))[0], Condition::ZxidReached);
    assert!(unmet(&snapshot_with(|s| s.leader = None)).contains(&Condition::OneLeader));
    assert!(!one_leader(&snapshot(), 5).met);
}

#[test]
fn znode_check_tolerates_writes_but_not_wiped_volume() {
    assert_eq!(unmet(&snapshot_with(|s| srvr(s, 2).znodes = 5)), [Condition::ZnodeCountEqual]);
    assert_eq!(unmet(&snapshot_with(|s| srvr(s, 2).znodes = 410)), []);
}
