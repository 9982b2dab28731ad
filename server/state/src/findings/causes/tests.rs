//! The limits of the rules. `make incidents` shows that they find real causes.

use std::sync::Arc;

use menagerie_core::observed::{ConnectFailure, Peer, ProbeOutcome, Sign};
use menagerie_model::{
    Health, MyId, ServerFault, Zxid,
    ensemble::{
        explanation::{ClueSource, RuledOut, UnknownCause},
        finding::Finding,
        status::KubeEvent,
    },
};

use crate::projection::fixtures::{EnsembleFixture, ZXID, ensemble};

fn three_voters() -> EnsembleFixture {
    let with_ip = |fixture: EnsembleFixture, myid: MyId| {
        fixture.volume_and_ip(myid, &format!("data-orders-{}", myid - 1), &format!("10.0.0.{myid}"))
    };
    (1..=3).fold(ensemble("orders").voters(3).leader(2), with_ip)
}

fn electing(fixture: EnsembleFixture) -> EnsembleFixture {
    fixture.not_serving(1).not_serving(2).not_serving(3)
}

/// No member has served for just over a minute.
fn leaderless() -> EnsembleFixture {
    electing(electing(three_voters()).later(61_000))
}

/// Lets time pass while the third member responds like this, and the others serve.
fn third_responds(fixture: EnsembleFixture, ms: i64, outcome: ProbeOutcome) -> EnsembleFixture {
    fixture.later(ms).leader(2).follower(1).responds(3, outcome)
}

fn all_serve(fixture: EnsembleFixture, after_ms: i64) -> EnsembleFixture {
    fixture.later(after_ms).leader(2).follower(1).follower(3)
}

fn third_out_for(ms: i64) -> EnsembleFixture {
    third_responds(three_voters().not_serving(3), ms, ProbeOutcome::NotServing)
}

const fn logged(fault: ServerFault) -> Sign {
    Sign::Fault { fault, is_general: false }
}

fn unreachable(myid: MyId, host: &str, address: Option<&str>) -> Sign {
    Sign::PeerUnreachable(
        Peer { myid, host: host.into(), address: address.map(str::to_owned) },
        ConnectFailure::Refused,
    )
}

fn faults(fixture: &EnsembleFixture) -> Vec<(Vec<MyId>, ServerFault)> {
    let as_fault = |finding| {
        if let Finding::Faulty { members, fault } = finding { Some((members, fault)) } else { None }
    };
    fixture.status().findings.into_iter().filter_map(as_fault).collect()
}

#[test]
fn shared_down_cause_is_reported_once() {
    let pending_with = |reason: &str, message: &str| {
        let mut fixture = three_voters();
        for myid in 1..=3 {
            fixture = fixture.edit_pod(myid, |facts| {
                facts.phase = "Pending".into();
                facts.ready = false;
                facts.reason = Some(reason.into());
                facts.message = Some(message.into());
                facts.image = Some("bitnami/zookeeper:gone".into());
            });
        }
        fixture.status()
    };
    let registry = "Back-off pulling image \"bitnami/zookeeper:gone\": ErrImagePull: failed to \
        resolve reference: not found";
    let gone = Finding::ImagePullFailed {
        members: vec![1, 2, 3],
        image: "bitnami/zookeeper:gone".into(),
        reason: Some("not found".into()),
    };
    assert_eq!(pending_with("ImagePullBackOff", registry).findings, [gone]);
    let missing =
        Finding::ObjectMissing { members: vec![1, 2, 3], object: "ConfigMap orders".into() };
    let mount = "MountVolume.SetUp failed for volume \"conf\" : configmap \"orders\" not found";
    assert_eq!(pending_with("FailedMount", mount).findings, [missing]);
    let unscheduled = pending_with("Unschedulable", "0/1 nodes are available").findings;
    assert!(
        unscheduled.iter().filter(|finding| matches!(finding, Finding::MemberDown { .. })).count()
            == 3,
        "{unscheduled:?}"
    );
}

#[test]
fn election_without_evidence_has_an_unknown_cause() {
    let unknown = |fixture: &EnsembleFixture| {
        let status = fixture.status();
        assert_eq!(status.findings, [Finding::NoLeader]);
        let explanation = status.explanation_of(&Finding::NoLeader).unwrap().clone();
        assert_eq!(explanation.consequences.len(), 3, "the members wait for the quorum");
        explanation.unknown
    };
    assert_eq!(unknown(&electing(three_voters())), None, "an election");
    let nothing_read = UnknownCause {
        ruled_out: vec![RuledOut::Crash],
        unread: vec![ClueSource::Log, ClueSource::File],
    };
    assert_eq!(unknown(&leaderless()), Some(nothing_read));
    let voting =
        leaderless().logs(1, Sign::VoteOf(2)).logs(2, Sign::VoteOf(3)).logs(3, Sign::VoteOf(1));
    assert_eq!(
        unknown(&voting).unwrap().ruled_out,
        [RuledOut::Crash, RuledOut::KnownError, RuledOut::ElectionPort]
    );
}

#[test]
fn single_member_that_restarts_is_not_blamed_on_its_server_list() {
    let single = ensemble("orders")
        .voters(1)
        .edit_objects(|observed| observed.stateful_set = Some("orders".into()));
    let slow = single.not_serving(1).later(20_000).not_serving(1);
    assert!(!slow.status().findings.iter().any(Finding::is_root_cause));
    let looking = slow.logs(1, unreachable(2, "elsewhere", None)).status();
    assert!(
        matches!(looking.findings[..], [Finding::ServerListTooLong { myid: 1, .. }]),
        "{:?}",
        looking.findings
    );
}

#[test]
fn list_without_its_own_server_is_no_sign_of_a_scale_down() {
    let is_scaled_down = |listed: [MyId; 2]| {
        let single = ensemble("orders")
            .voters(1)
            .edit_objects(|observed| observed.stateful_set = Some("orders".into()));
        let voters = listed.map(|myid| Peer {
            myid,
            host: format!("orders-{}.nodes", myid - 1),
            address: None,
        });
        let findings = single
            .not_serving(1)
            .later(20_000)
            .not_serving(1)
            .logs(1, Sign::Voters(voters.into()))
            .status()
            .findings;
        findings.iter().any(|finding| {
            matches!(finding, Finding::VotersScaledAway { .. } | Finding::ServerListTooLong { .. })
        })
    };
    assert_eq!([[1, 2], [2, 3]].map(is_scaled_down), [true, false]);
}

#[test]
fn fault_has_its_evidence_and_its_consequence_until_the_member_has_recovered() {
    let full = third_out_for(20_000).logs(3, logged(ServerFault::DiskFull { volumes: vec![] }));
    let status = full.status();
    assert_eq!(
        status.findings,
        [Finding::Faulty {
            members: vec![3],
            fault: ServerFault::DiskFull { volumes: vec!["data-orders-2 (10Gi)".into()] }
        }]
    );
    let explanation = status.explanation_of(&status.findings[0]).unwrap();
    assert!(matches!(
        &explanation.clues[..],
        [clue] if (clue.myid, clue.at, clue.source) == (3, full.time(), ClueSource::Log)
    ));
    assert!(matches!(explanation.consequences[..], [Finding::MemberNotServing { myid: 3, .. }]));

    let recovered = all_serve(all_serve(full, 2_000), 20_000);
    assert_eq!(recovered.status().findings, []);
    assert_eq!(
        faults(&third_responds(recovered, 2_000, ProbeOutcome::NotServing)),
        [],
        "it can't explain a later outage"
    );
}

#[test]
fn fault_is_dropped_once_a_running_server_stops_repeating_it() {
    let rejected = third_out_for(20_000).logs(3, logged(ServerFault::SaslRejected));
    assert_eq!(faults(&third_responds(rejected.clone(), 100_000, ProbeOutcome::NotServing)), []);
    assert_eq!(
        faults(&third_responds(rejected, 300_000, ProbeOutcome::Refused)).len(),
        1,
        "a crashed server can't repeat it"
    );
}

#[test]
fn fault_stays_the_cause_while_its_member_serves_for_seconds() {
    for fault in
        [ServerFault::TransactionTooLarge { bytes: 2_401_748 }, ServerFault::FileLimitReached]
    {
        let elected = all_serve(
            third_out_for(20_000).logs(3, logged(fault.clone())).logs(3, Sign::Served),
            2_000,
        );
        let out_again = third_responds(elected.clone(), 4_000, ProbeOutcome::NotServing);
        let named = [(vec![3], fault)];
        assert_eq!(faults(&elected), named);
        assert_eq!(faults(&out_again), named);
        assert_eq!(faults(&all_serve(elected, 25_000)), []);
        assert_eq!(
            faults(&third_responds(out_again, 25_000, ProbeOutcome::NotServing)),
            [],
            "this outage hasn't repeated it"
        );
    }
}

#[test]
fn crash_loop_keeps_its_health_and_its_cause() {
    let single = ensemble("orders")
        .voters(1)
        .edit_pod(1, |facts| (facts.ready, facts.restarts) = (false, 3));
    let mut fixture = single.later(2_000).refusing(1).logs(1, logged(ServerFault::DataBroken));
    for outcome in [
        ProbeOutcome::TimedOut,
        ProbeOutcome::TimedOut,
        ProbeOutcome::Refused,
        ProbeOutcome::NoRoute(String::new()),
    ] {
        fixture = fixture.later(4_000).responds(1, outcome);
        assert_eq!(
            (fixture.status().health, faults(&fixture)),
            (Health::NoQuorum, vec![(vec![1], ServerFault::DataBroken)])
        );
    }
}

#[test]
fn members_without_a_client_port_are_not_called_leaderless() {
    let closed = (1..=3).fold(ensemble("orders").voters(3).later(2_000), |fixture, myid| {
        fixture.refusing(myid).logs(myid, logged(ServerFault::NoClientPort))
    });
    assert_eq!(faults(&closed), [(vec![1, 2, 3], ServerFault::NoClientPort)]);
    assert!(!format!("{:?}", closed.status()).contains("NoLeader"));
}

#[test]
fn exit_code_counts_only_if_it_has_one_meaning() {
    let exited = |code| {
        three_voters()
            .refusing(3)
            .edit_pod(3, |facts| (facts.ready, facts.exit_code) = (false, Some(code)))
    };
    let half_a_minute_after =
        |code| faults(&third_responds(exited(code), 30_000, ProbeOutcome::Refused));
    assert_eq!(faults(&exited(4)), [], "the log hasn't been read yet");
    assert_eq!(half_a_minute_after(4), [(vec![3], ServerFault::AdminPortTaken)]);
    assert_eq!(half_a_minute_after(3), []);
    assert_eq!(half_a_minute_after(14), [], "a name that doesn't resolve yet gives this code, too");
    assert_eq!(
        faults(&third_responds(exited(14), 61_000, ProbeOutcome::Refused)),
        [(vec![3], ServerFault::CannotListen { address: None })]
    );
}

#[test]
fn exit_code_outlasts_the_seconds_in_which_a_pod_without_probes_is_ready() {
    let crashing = third_responds(three_voters().refusing(3), 30_000, ProbeOutcome::Refused);
    let started =
        |ago_ms: i64| {
            let at = crashing.time().plus_ms(-ago_ms);
            faults(&crashing.clone().edit_pod(3, |facts| {
                (facts.last_exit_code, facts.started_at) = (Some(4), Some(at))
            }))
        };
    assert_eq!(
        [started(2_000), started(600_000)],
        [vec![(vec![3], ServerFault::AdminPortTaken)], vec![]]
    );
}

fn with_pod_event(
    fixture: EnsembleFixture,
    reason: &str,
    message: &str,
    ago_ms: i64,
) -> EnsembleFixture {
    let at = fixture.time().plus_ms(-ago_ms);
    let event = KubeEvent {
        warning: true,
        reason: reason.into(),
        message: message.into(),
        object: "Pod orders-0".into(),
        count: 2,
        at,
    };
    fixture.edit_objects(|observed| observed.events = vec![Arc::new(event.clone())])
}

#[test]
fn pods_that_wait_for_an_unready_one_have_its_cause() {
    let waiting = |starts_in_order, failed_ago_ms| {
        let fixture = three_voters()
            .edit_objects(|observed| observed.membership.starts_in_order = starts_in_order)
            .down(2)
            .down(3);
        let started_at = Some(fixture.time());
        let fixture = fixture
            .edit_pod(1, |facts| (facts.ready, facts.started_at) = (false, started_at))
            .not_serving(1);
        with_pod_event(
            fixture.later(55_000).not_serving(1),
            "Unhealthy",
            "Readiness probe failed",
            failed_ago_ms,
        )
    };
    assert_eq!(faults(&waiting(false, 0)), []);
    assert_eq!(
        faults(&waiting(true, 50_000)),
        [],
        "the probe failed only while the server started"
    );
    let fault = ServerFault::AwaitsReadyPod { pod: "orders-0".into() };
    assert_eq!(
        waiting(true, 0).status().findings,
        [Finding::Faulty { members: vec![2, 3], fault }]
    );
    let broken = waiting(true, 0).logs(1, logged(ServerFault::DataBroken)).status();
    assert_eq!(
        broken.findings,
        [Finding::Faulty { members: vec![1], fault: ServerFault::DataBroken }]
    );
}

#[test]
fn kills_by_a_probe_explain_nothing_once_the_member_has_served_for_long() {
    let killed = |ago_ms| {
        let fixture = three_voters().edit_pod(1, |facts| facts.restarts = 2);
        with_pod_event(
            fixture,
            "Killing",
            "Container zookeeper failed liveness probe, will be restarted",
            ago_ms,
        )
    };
    assert_eq!(faults(&killed(20_000)), [(vec![1], ServerFault::KilledByProbe)]);
    for outcome in [ProbeOutcome::Refused, ProbeOutcome::TimedOut, ProbeOutcome::NotServing] {
        assert_eq!(faults(&killed(600_000).later(2_000).responds(1, outcome)), []);
    }
}

#[test]
fn later_epoch_is_harmless_only_without_later_writes() {
    let ahead = || third_out_for(20_000).logs(3, logged(ServerFault::EpochAhead));
    assert_eq!(faults(&ahead()), [(vec![3], ServerFault::EpochAhead)]);
    for (zxid, fault) in
        [(ZXID, ServerFault::EpochNeverBegan), (Zxid(ZXID.0 + 1), ServerFault::EpochAhead)]
    {
        assert_eq!(faults(&ahead().logs(3, Sign::LastZxid(zxid))), [(vec![3], fault)]);
    }
}

#[test]
fn empty_members_are_the_cause_only_if_the_others_are_no_quorum() {
    let one = leaderless().logs(1, Sign::EmptyTree);
    assert_eq!(faults(&one), []);
    let status = one.logs(3, Sign::EmptyTree).status();
    assert_eq!(
        status.findings,
        [Finding::Faulty { members: vec![1, 3], fault: ServerFault::DataLost }]
    );
}

#[test]
fn bad_peer_address_is_reported_after_a_minute() {
    let unresolved =
        |fixture: EnsembleFixture| fixture.logs(3, unreachable(1, "orders-0.nodes", None));
    assert_eq!(faults(&unresolved(electing(electing(three_voters()).later(20_000)))), []);
    assert_eq!(
        faults(&unresolved(leaderless())),
        [(vec![3], ServerFault::HostsUnknown { hosts: vec!["orders-0.nodes".into()] })]
    );
    assert_eq!(
        faults(&electing(unresolved(electing(three_voters())).later(61_000))),
        [],
        "no name resolves in a pod's first seconds"
    );
    let swapped = ServerFault::IdAddressMismatch { address: None };
    assert_eq!(
        faults(&unresolved(leaderless()).logs(1, logged(swapped.clone()))),
        [(vec![1], swapped)]
    );

    let listening_on =
        |host: &str| {
            faults(&leaderless().logs(
                1,
                logged(ServerFault::CannotListen { address: Some(format!("{host}:3888")) }),
            ))
        };
    assert!(matches!(listening_on("orders-0.nodes")[..], [(_, ServerFault::CannotListen { .. })]));
    assert!(matches!(
        listening_on("orders-1.nodes")[..],
        [(_, ServerFault::IdAddressMismatch { .. })]
    ));

    let outdated = ServerFault::AddressOutdated {
        myid: 2,
        host: "orders-1.nodes".into(),
        address: "10.0.0.9".into(),
    };
    assert_eq!(
        faults(&leaderless().logs(3, unreachable(2, "orders-1.nodes", Some("10.0.0.9")))),
        [(vec![3], outdated)]
    );
    let replaced = leaderless();
    let now = replaced.time();
    let replaced = replaced.edit_pod(2, |facts| facts.pod_since = Some(now.plus_ms(-5_000)));
    assert_eq!(
        faults(&replaced.logs(3, unreachable(2, "orders-1.nodes", Some("10.0.0.9")))),
        [],
        "the name has yet to follow the new pod"
    );
    // A Service has its own IP address, and a member without a pod is unreachable at any address.
    assert_eq!(faults(&leaderless().logs(3, unreachable(2, "zoo2", Some("10.0.0.9")))), []);
    assert_eq!(
        faults(&leaderless().down(2).logs(3, unreachable(2, "orders-1.nodes", Some("10.0.0.9")))),
        []
    );
}

#[test]
fn partition_needs_a_failed_connection_to_a_member_that_matters() {
    let cut_from = |myid: MyId| {
        third_out_for(61_000).logs(3, unreachable(myid, "zoo", Some(&format!("10.0.0.{myid}"))))
    };
    assert_eq!(faults(&cut_from(2)), [(vec![3], ServerFault::Partitioned { peers: vec![2] })]);
    assert_eq!(faults(&cut_from(1)), [], "it needs only the leader");
    assert_eq!(
        faults(&cut_from(2).logs(3, Sign::VoteOf(2))),
        [],
        "the connection has worked since"
    );
    let now = cut_from(2).time();
    assert_eq!(
        faults(&cut_from(2).edit_pod(2, |facts| facts.started_at = Some(now))),
        [],
        "the peer wasn't listening yet"
    );
}

#[test]
fn refusal_counts_until_the_pod_was_created() {
    let with_events = |events: &[(&str, &str, i64)]| {
        let fixture = three_voters().down(3).later(30_000).leader(2).follower(1);
        let now = fixture.time();
        let event = |(reason, message, ms): &(&str, &str, i64)| {
            let message = format!("create Pod orders-2 in StatefulSet orders {message}");
            Arc::new(KubeEvent {
                warning: true,
                reason: (*reason).into(),
                message,
                object: "StatefulSet orders".into(),
                count: 1,
                at: now.plus_ms(*ms),
            })
        };
        faults(
            &fixture.edit_objects(|observed| observed.events = events.iter().map(event).collect()),
        )
    };
    let refused = (
        "FailedCreate",
        "failed error: pods \"orders-2\" is forbidden: exceeded quota: pods, requested: pods=1",
        -9_000,
    );
    assert_eq!(
        with_events(&[refused]),
        [(vec![3], ServerFault::QuotaExceeded { quota: "pods".into() })]
    );
    assert_eq!(with_events(&[("SuccessfulCreate", "successful", -1_000), refused]), []);
    assert_eq!(
        with_events(&[(
            "FailedCreate",
            "failed error: pvc data-orders-2 is being deleted",
            -9_000
        )]),
        []
    );
}

#[test]
fn refusal_by_a_peer_that_cannot_listen_is_no_partition() {
    let refused = || {
        let fixture = electing(electing(three_voters()).later(40_000));
        fixture
            .logs(3, unreachable(1, "orders-0.nodes", Some("10.0.0.1")))
            .logs(3, unreachable(2, "orders-1.nodes", Some("10.0.0.2")))
    };
    let started = |fixture: EnsembleFixture| {
        let started_at = Some(fixture.time().plus_ms(-40_000));
        (1..=3).fold(fixture, |fixture, myid| {
            fixture.edit_pod(myid, |facts| facts.started_at = started_at)
        })
    };
    assert_eq!(faults(&started(refused())), [], "the peers' logs may still name their own fault");
    let inspected = || refused().logs(1, Sign::VoteOf(1)).logs(2, Sign::VoteOf(2));
    assert_eq!(
        faults(&started(inspected())),
        [(vec![3], ServerFault::Partitioned { peers: vec![1, 2] })]
    );
    let on_loopback = refused().logs(1, Sign::ElectionPortOnLoopback);
    assert_eq!(faults(&started(on_loopback)), [(vec![1], ServerFault::ElectionPortOnLoopback)]);
    let cannot_listen = || logged(ServerFault::CannotListen { address: None });
    assert_eq!(faults(&started(refused().logs(1, cannot_listen()).logs(2, cannot_listen()))), []);
}
