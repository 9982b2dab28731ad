use menagerie_core::observed::{Answer, LastWords, Mode, Unreached};
use menagerie_model::{
    Cell, MyId, ServerFault, Votes, Zxid,
    ensemble::{
        finding::{DownCause, Finding},
        member::{Mntr, Source},
    },
};

use super::{
    example::{Example, ZXID, ensemble},
    *,
};

fn three() -> Example {
    ensemble("orders").voters(3).leader(2)
}

fn states(example: &Example) -> Vec<MemberState> {
    example.status().members.iter().map(|m| m.state).collect()
}

#[test]
fn health_follows_quorum_arithmetic() {
    let cases: Vec<(&str, Example, Health, Option<u16>)> = vec![
        ("three of three serve", three(), Health::Serves, Some(1)),
        ("two of three", three().down(3), Health::AtRisk, Some(0)),
        ("the leader is gone", three().down(2), Health::NoQuorum, Some(0)),
        ("four of five", ensemble("o").voters(5).leader(1).down(5), Health::Degraded, Some(1)),
        ("three of five", ensemble("o").voters(5).leader(1).down(5).down(4), Health::AtRisk, Some(0)),
        ("two of five", ensemble("o").voters(5).leader(1).down(5).down(4).down(3), Health::NoQuorum, None),
        ("a single member", ensemble("o").voters(1).says(1, Mode::Standalone), Health::Serves, Some(0)),
        ("a quorum of one", ensemble("o").voters(1).leader(1), Health::Serves, Some(0)),
        ("both of two", ensemble("o").voters(2).leader(1), Health::Serves, Some(0)),
        ("one of two", ensemble("o").voters(2).leader(1).down(2), Health::NoQuorum, None),
        ("scaled to zero", three().stopped(), Health::Stopped, Some(1)),
        ("all are unreachable", three().unreachable(1).unreachable(2).unreachable(3), Health::Unknown, None),
        ("the majority is unreachable", three().unreachable(1).unreachable(3), Health::Unknown, None),
        ("one is unreachable, two serve", three().unreachable(1), Health::AtRisk, Some(0)),
        ("all look for a leader", three().not_serving(1).not_serving(2).not_serving(3), Health::NoQuorum, None),
    ];
    for (what, example, health, survives) in cases {
        let status = example.status();
        assert_eq!((status.health, status.quorum.survives()), (health, survives), "{what}: {status:#?}");
    }
}

#[test]
fn stopped_ensemble_is_not_reported_as_no_quorum() {
    let rests = three().stopped().down(1).down(2).down(3).status();
    assert_eq!((rests.health, rests.quorum.voters), (Health::Stopped, 3));
    assert_eq!(rests.findings, [Finding::Stopped { members: 3, since: None, by: Some("mei".into()) }]);
    assert_eq!(rests.strip.voters, [Cell::Stopped; 3]);
    // Without the stop marker, the same missing pods are an outage.
    let lost = three().stopped().unasked().down(1).down(2).down(3);
    assert_eq!(lost.status().health, Health::NoQuorum);
}

#[test]
fn ready_pod_refusing_connections_is_down() {
    let status = three().refusing(3).status();
    assert_eq!(status.members[2].state, MemberState::Down);
    assert!(status.members[2].facts.as_ref().unwrap().ready);
    assert!(matches!(&status.findings[0], Finding::MemberDown { myid: 3, cause: DownCause::ConnectionRefused, .. }));
}

#[test]
fn voting_view_overrides_replica_count() {
    let joining = ensemble("orders").voters(4).leader(2).voting_view(&[1, 2, 3]).status();
    assert_eq!((joining.quorum.voters, joining.strip.observers.len(), joining.health), (3, 1, Health::Degraded));
    assert_eq!(joining.findings, [Finding::NotInVotingView { myid: 4, pod: "orders-3".into() }]);
}

#[test]
fn voter_without_pod_still_counts() {
    let status = ensemble("orders").voters(2).leader(2).voting_view(&[1, 2, 3]).status();
    assert_eq!((status.quorum.voters, status.quorum.serving, status.health), (3, 2, Health::AtRisk));
    assert!(matches!(&status.findings[0], Finding::MemberDown { myid: 3, pod, .. } if pod == "orders-2"));
}

#[test]
fn voter_count_falls_back_to_quorum_size_then_replicas() {
    let four = ensemble("orders").voters(4).leader(2).without_an_admin_server();
    assert_eq!(four.clone().quorum_size(2, 3).status().quorum.voters, 3);
    assert_eq!(four.status().quorum.voters, 4);
}

#[test]
fn leader_loss_keeps_voter_count() {
    let status = ensemble("orders").voters(4).leader(2).voting_view(&[1, 2, 3]).down(2).status();
    assert_eq!(status.quorum.voters, 3);
}

#[test]
fn expired_response_is_kept_but_state_is_unknown() {
    let late = three().later(60_000);
    assert_eq!(states(&late), [MemberState::Unknown; 3]);
    let status = late.status();
    assert_eq!((status.health, status.clients, status.znodes), (Health::Unknown, None, None));
    assert_eq!(status.members[0].srvr.as_ref().unwrap().value.znodes, 400);
}

#[test]
fn late_polls_raise_no_alarm() {
    let late = three().later(45_000).says(1, Mode::Follower);
    assert_eq!(late.status().health, Health::Serves);
    assert_eq!(states(&late.clone().pod_is(3, |facts| facts.ready = false))[2], MemberState::Unknown);
    let missed = late.answers(3, Answer::Silent);
    assert_eq!(missed.status().health, Health::Serves);
    assert_eq!(states(&missed.answers(3, Answer::Silent))[2], MemberState::Unknown);
    assert_eq!(states(&three().refusing(3).later(45_000))[2], MemberState::Unknown, "a superseded response must not count as serving");
}

#[test]
fn ready_pod_may_miss_one_poll() {
    let missed = three().later(2_000).answers(3, Answer::Silent);
    assert_eq!(states(&missed)[2], MemberState::Follower);
    let dying = missed.pod_is(3, |facts| facts.terminating = true);
    assert_eq!(states(&dying)[2], MemberState::Unknown);
}

#[test]
fn responses_of_replaced_pod_are_ignored() {
    let young = three().pod_is(3, |facts| {
        facts.uid = "another".into();
        facts.started_at = Some(Timestamp::from_ms(1_795_442_536_000));
    });
    assert_eq!(states(&young)[2], MemberState::Starting);
    assert!(young.status().members[2].srvr.is_none());
}

#[test]
fn down_cause_comes_from_pod_status() {
    let cause = |example: Example| match example.status().findings.remove(0) {
        Finding::MemberDown { cause, .. } => cause,
        other => panic!("{other:?}"),
    };
    assert_eq!(cause(three().down(3)), DownCause::PodMissing);
    let pending = three().pod_is(3, |f| (f.phase, f.reason) = ("Pending".into(), Some("Unschedulable".into())));
    assert_eq!(cause(pending), DownCause::PodPending { reason: Some("Unschedulable".into()), message: None });
    let crashing = three().refusing(3).pod_is(3, |f| (f.reason, f.restarts) = (Some("CrashLoopBackOff".into()), 7));
    assert_eq!(cause(crashing), DownCause::Crashing { reason: "CrashLoopBackOff".into(), message: None, restarts: 7 });
}

#[test]
fn lag_counts_only_after_grace_period() {
    let ahead = |example: Example| example.srvr(2, |srvr| srvr.zxid = Zxid(ZXID.0 + 900));
    let moment = ahead(three()).stood(2, 6_000, ZXID).status();
    assert_eq!((moment.lag, moment.health), (Some(0), Health::Serves));
    let behind = ahead(three()).stood(2, 6_000, Zxid(ZXID.0 + 400)).status();
    assert_eq!((behind.lag, behind.health, behind.members[0].cell), (Some(400), Health::Degraded, Cell::Lagging));
    assert!(behind.findings.contains(&Finding::MemberLags { myid: 1, behind: 400 }));
}

#[test]
fn lag_is_not_computed_across_epochs() {
    let status = three().srvr(2, |srvr| srvr.zxid = Zxid(0x3_0000_0000)).stood(2, 6_000, Zxid(0x3_0000_0000)).status();
    assert_eq!((status.members[0].behind, status.lag, status.health), (None, Some(0), Health::Serves));
}

#[test]
fn two_leaders_finding_needs_repeated_claim() {
    let both = three().later(500).leader(1).srvr(1, |srvr| srvr.zxid = Zxid(0x3_0000_0000));
    let first = both.status();
    assert_eq!((first.leader, first.health), (Some(0), Health::Serves));
    let again = both.later(2_000).leader(2).leader(1).srvr(1, |srvr| srvr.zxid = Zxid(0x3_0000_0000)).status();
    assert_eq!(again.findings[0], Finding::TwoLeaders { members: vec![1, 2] });
    assert_eq!(again.health, Health::AtRisk);
}

#[test]
fn wiped_member_at_leader_zxid_is_detected() {
    let wiped = three().srvr(3, |srvr| srvr.znodes = 5);
    assert_eq!(wiped.status().health, Health::Serves, "a single response may be inconsistent");
    let status = wiped.stood(3, 2_000, ZXID).stood(2, 2_000, ZXID).status();
    assert_eq!(status.health, Health::AtRisk);
    assert_eq!(status.findings[0], Finding::ZnodeCountDiffers { myid: 3, znodes: 5, leader_znodes: 400 });
}

#[test]
fn non_serving_member_shows_as_electing_or_syncing() {
    let cells = |example: Example| example.status().members.iter().map(|m| m.cell).collect::<Vec<_>>();
    assert_eq!(cells(three().not_serving(3)), [Cell::Follower, Cell::Leader, Cell::Syncing]);
    assert_eq!(cells(three().not_serving(3).not_serving(2).not_serving(1)), [Cell::Electing; 3]);
}

#[test]
fn observers_do_not_count_towards_quorum() {
    let status = ensemble("orders").voters(4).leader(1).observer(4).down(2).status();
    assert_eq!((status.quorum.voters, status.health), (3, Health::AtRisk));
    assert_eq!(status.strip.observers, [Cell::Follower]);
}

#[test]
fn since_is_stable_while_health_is_unchanged() {
    let start = three().status().since;
    let later = three().later(2_000).leader(2).says(1, Mode::Follower).says(3, Mode::Follower);
    assert_eq!((later.status().since, later.status().changed_at), (start, start));
    let fallen = later.later(1_000).down(3).status();
    assert_eq!((fallen.health, fallen.since.ms() - start.ms(), fallen.changed_at), (Health::AtRisk, 3_000, fallen.since));
    assert_eq!(fallen.members[2].since, Some(fallen.since));
    assert_eq!(fallen.members[0].since, Some(start));
}

#[test]
fn counters_do_not_update_changed_at() {
    let later = three().later(1_000).leader(2).srvr(2, |srvr| (srvr.zxid, srvr.connections) = (Zxid(ZXID.0 + 1), 9));
    assert_eq!(later.status().changed_at.ms() + 1_000, later.status().members[1].srvr.as_ref().unwrap().at.ms());
    let fresh = later.rolling_out().status();
    assert_eq!(fresh.changed_at, fresh.members[1].srvr.as_ref().unwrap().at);
}

#[test]
fn on_delete_strategy_reports_restart_needed() {
    let status = three().waits_for_a_restart(2).status();
    assert_eq!((status.health, &status.findings[..]), (Health::Serves, &[Finding::RestartNeeded { waiting: 2 }][..]));
    assert_eq!(three().waits_for_a_restart(0).rolling_out().status().findings, []);
}

#[test]
fn members_older_than_settings_await_restart() {
    let waits = |waiting| Finding::SettingsWait { waiting, since: three().settings_written().status().since };
    assert_eq!(three().settings_written().status().findings, [waits(3)]);
    let since = three().status().since;
    let restarted = |example: Example, myid| example.pod_is(myid, |facts| facts.started_at = Some(since));
    assert_eq!(restarted(three().settings_written(), 1).status().findings, [waits(2)]);
    assert_eq!(restarted(restarted(restarted(three().settings_written(), 1), 2), 3).status().findings, []);
}

#[test]
fn unprotected_ensemble_is_reported_after_a_minute() {
    let again = |example: Example| example.says(1, Mode::Follower).leader(2).says(3, Mode::Follower);
    assert_eq!(three().unnoted().status().findings, []);
    let status = again(three().unnoted().later(61_000)).status();
    assert_eq!((status.health, status.findings), (Health::Serves, vec![Finding::Unprotected]));
    assert_eq!(again(three().later(61_000)).status().findings, []);
}

#[test]
fn flawed_vulnerable_and_ended_releases_are_reported() {
    let on =
        |version: &str| (1..=3).fold(three(), |example, myid| example.srvr(myid, |srvr| srvr.version = version.into())).status().findings;
    let flawed = |version: &str| Finding::ReleaseFlawed { version: version.into(), is_packaged: false };
    let vulnerable = |version: &str| Finding::ReleaseVulnerable { version: version.into(), is_packaged: false };
    assert_eq!(on("3.9.3"), [flawed("3.9.3"), vulnerable("3.9.3")]);
    assert_eq!(on("3.9.4"), [vulnerable("3.9.4")]);
    assert_eq!(on("3.9.7"), []);
    let ended = |version: &str| Finding::ReleaseEnded { version: version.into(), is_packaged: false };
    assert_eq!(on("3.7.2"), [flawed("3.7.2"), ended("3.7.2")], "data loss is listed first");
    assert_eq!(on("3.6.3"), [ended("3.6.3")]);
}

#[test]
fn packaged_release_is_not_advised_to_upgrade() {
    let example = (1..=3).fold(three().packaged(), |example, myid| example.srvr(myid, |srvr| srvr.version = "3.7.2".into()));
    let advice: Vec<_> = example.status().findings.iter().map(menagerie_i18n::ENGLISH.finding.advice).collect();
    assert_eq!(advice.len(), 2);
    assert!(advice.iter().all(|advice| advice.contains("package") && !advice.contains("upgrade")), "{advice:?}");
}

#[test]
fn shared_service_is_reported() {
    let status = three().service_shared("zk", "zk-b").status();
    let shared = Finding::ServiceShared { service: "zk".into(), with: "zk-b".into() };
    assert_eq!((status.health, status.findings), (Health::Degraded, vec![shared]));
}

#[test]
fn client_count_excludes_probe_connections() {
    assert_eq!(three().status().clients, Some(12));
    assert_eq!(three().down(1).status().clients, Some(8));
}

#[test]
fn unreachable_cluster_keeps_members_serving() {
    let status = three().silent_cluster().status();
    assert_eq!(status.health, Health::Serves);
    assert!(matches!(status.findings[..], [Finding::KubernetesSilent { .. }]));
}

#[test]
fn single_even_and_mixed_version_ensembles_get_warnings() {
    assert_eq!(ensemble("o").voters(1).leader(1).status().findings, [Finding::SingleMember]);
    assert_eq!(ensemble("o").voters(4).leader(1).status().findings, [Finding::EvenVoters { voters: 4 }]);
    let mixed = three().srvr(1, |srvr| srvr.version = "3.8.4".into()).status();
    assert_eq!(mixed.findings, [Finding::MixedVersions { versions: vec!["3.8.4".into(), "3.9.7".into()] }]);
}

#[test]
fn surplus_pod_in_voting_view_counts() {
    let status = ensemble("orders").voters(3).beyond(4).leader(1).voting_view(&[1, 2, 3, 4]).status();
    assert_eq!((status.quorum.voters, status.quorum.serving), (4, 4));
}

#[test]
fn version_falls_back_to_image_tag() {
    let status = three().unreachable(1).unreachable(2).unreachable(3).status();
    assert_eq!(status.version.as_deref(), Some("3.9.4"));
}

#[test]
fn rejoin_attempts_do_not_reset_since() {
    let others = |example: Example| example.leader(2).says(1, Mode::Follower);
    let refused = others(others(three().later(1_000)).not_serving(3).later(2_000)).refusing(3);
    assert_eq!(refused.status().members[2].state, MemberState::NotServing, "the port is closed between attempts");
    assert!(matches!(refused.status().findings[..], [Finding::MemberNotServing { myid: 3, .. }]));

    let fell_at = refused.status().members[2].since;
    let silent = others(refused.later(40_000)).answers(3, Answer::Silent);
    assert_eq!(silent.status().members[2].state, MemberState::Unknown);
    let long = others(silent.later(30_000)).not_serving(3).status();
    let expected = Finding::MemberStaysOut { myid: 3, pod: "orders-2".into(), votes: true, since: fell_at, ready: true };
    assert_eq!(long.findings, [expected]);
}

#[test]
fn joined_member_is_not_mistaken_for_electing() {
    let joined = || three().not_serving(3).later(2_000).leader(2).says(1, Mode::Follower).says(3, Mode::Follower).later(2_000);
    assert_eq!(joined().answers(3, Answer::Silent).status().members[2].state, MemberState::Follower, "it missed one poll");
    assert_eq!(joined().refusing(3).status().members[2].state, MemberState::Down);
}

const HERE: [&str; 5] = ["orders-0.nodes", "orders-1.nodes", "orders-2.nodes", "orders-3.nodes", "orders-4.nodes"];

/// Gives voter 1 five of seven votes.
fn heavy() -> Votes {
    Votes::weighed(vec![vec![(1, 5), (2, 1), (3, 1)]])
}

#[test]
fn weighted_voter_can_hold_quorum_alone() {
    let dune = || ensemble("orders").voters(3).configured(&HERE[..3], heavy());
    let whole = dune().leader(2).status();
    assert_eq!((whole.health, whole.survives(), whole.decisive()), (Health::Serves, Some(0), vec![1]));
    assert_eq!((whole.quorum.voters, whole.quorum.serving, whole.strip.survives()), (3, 3, Some(0)));
    let alone = dune().leader(1).down(2).down(3).status();
    assert_eq!((alone.health, alone.survives()), (Health::AtRisk, Some(0)), "one of three voters holds the quorum");
    let without = dune().leader(2).down(1).status();
    assert_eq!(
        (without.health, without.survives(), without.strip.survives()),
        (Health::NoQuorum, None, None),
        "two of three voters hold no quorum"
    );
}

#[test]
fn newer_voting_view_overrides_committed_config() {
    let grown = ensemble("orders").voters(3).leader(1).configured(&HERE[..3], heavy()).voting_view(&[1, 2, 3, 4]);
    assert_eq!(grown.clone().status().quorum.voters, 3, "a view that isn't newer is ignored");
    let told_after = grown.read_before(1).status();
    assert_eq!((told_after.quorum.voters, told_after.weights), (4, None));
}

#[test]
fn unknown_voters_count_as_down() {
    let three = ensemble("orders").voters(3).leader(2).without_an_admin_server().quorum_size(2, 5);
    let status = three.clone().status();
    assert_eq!((status.quorum.voters, status.quorum.serving, status.health), (5, 3, Health::AtRisk));
    assert_eq!(three.down(3).status().health, Health::NoQuorum);
}

#[test]
fn replicas_below_voter_count_are_reported() {
    let lowered = ensemble("orders").voters(1).configured(&HERE[..3], Votes::equal([1, 2, 3])).not_serving(1);
    let status = lowered.status();
    assert_eq!((status.quorum.voters, status.health), (3, Health::NoQuorum));
    assert_eq!(status.findings, [Finding::VotersUnwanted { voters: 3, wanted: 1, object: "StatefulSet orders".into() }]);
    assert_eq!(status.unwanted(), Some((3, "StatefulSet orders")));
    let by_view = ensemble("orders").voters(1).voting_view(&[1, 2, 3]).not_serving(1).status();
    assert_eq!(by_view.quorum.voters, 3, "the view outlives the pod that reported it");
    assert_eq!(by_view.unwanted(), None, "a view doesn't identify the voters' pods");
}

#[test]
fn terminating_member_does_not_count_as_serving() {
    let ending = |example: Example, myid| example.pod_is(myid, |facts| facts.terminating = true);
    let one = ending(three(), 3).status();
    assert_eq!((one.members[2].state, one.members[2].cell), (MemberState::Follower, Cell::Syncing));
    assert_eq!((one.quorum.serving, one.strip.quorum().serving, one.health), (2, 2, Health::AtRisk));
    let two = ending(ending(three(), 3), 1).status();
    assert_eq!((two.quorum.serving, two.health, two.survives()), (1, Health::AtRisk, Some(0)), "the quorum isn't lost yet");
}

#[test]
fn rising_digest_mismatches_put_ensemble_at_risk() {
    assert_eq!(three().digest_mismatches(3, 12).status().findings, [], "it may have caught up long ago");
    let status = three().digest_mismatches(3, 11).digest_mismatches(3, 12).status();
    assert_eq!((status.health, &status.findings[0]), (Health::AtRisk, &Finding::DigestDiffers { myid: 3, transactions: 12 }));
    assert_eq!(three().digest_mismatches(3, 0).status().findings, []);
}

#[test]
fn external_leader_is_not_reported_as_no_quorum() {
    let hosts = ["orders-0.nodes", "orders-1.nodes", "far-0.nodes", "far-1.nodes", "far-2.nodes"];
    let near = ensemble("orders").voters(2).configured(&hosts, Votes::equal(1..=5)).status();
    assert_eq!((near.health, near.quorum.voters), (Health::Unknown, 5));
    assert!(near.findings.contains(&Finding::LeaderUnseen) && !near.findings.contains(&Finding::NoLeader), "{:?}", near.findings);
    assert_eq!((near.members[2].pod.as_str(), near.members[2].state), ("far-0", MemberState::Unknown));
    assert!(!near.findings.iter().any(|finding| matches!(finding, Finding::VotersUnwanted { .. } | Finding::MemberDown { .. })));
}

#[test]
fn persistent_followers_imply_unseen_leader() {
    let refuses = |example: Example| example.says(1, Mode::Follower).not_serving(2).says(3, Mode::Follower);
    let first = refuses(three());
    assert_eq!(first.status().health, Health::NoQuorum, "an election looks the same");
    let later = refuses(refuses(refuses(first.later(15_000)).later(15_000)).later(1_000));
    assert_eq!(later.status().health, Health::Unknown);
    assert!(later.status().findings.contains(&Finding::LeaderUnseen));
    let lost = refuses(later.later(2_000)).not_serving(1).not_serving(3);
    assert_eq!(lost.status().health, Health::NoQuorum);
}

#[test]
fn shared_down_cause_is_reported_once() {
    let waits = |reason: &str, message: &str| {
        let mut example = three();
        for myid in 1..=3 {
            example = example.pod_is(myid, |facts| {
                (facts.phase, facts.ready) = ("Pending".into(), false);
                (facts.reason, facts.message) = (Some(reason.into()), Some(message.into()));
                facts.image = Some("bitnami/zookeeper:gone".into());
            });
        }
        example.status()
    };
    let registry = "Back-off pulling image \"bitnami/zookeeper:gone\": ErrImagePull: failed to resolve reference: not found";
    let gone = Finding::ImageGone { members: vec![1, 2, 3], image: "bitnami/zookeeper:gone".into(), why: Some("not found".into()) };
    assert_eq!(waits("ImagePullBackOff", registry).findings, [gone]);
    let missing = Finding::ObjectMissing { members: vec![1, 2, 3], object: "ConfigMap orders".into() };
    let mount = "MountVolume.SetUp failed for volume \"conf\" : configmap \"orders\" not found";
    assert_eq!(waits("FailedMount", mount).findings, [missing]);
    let unscheduled = waits("Unschedulable", "0/1 nodes are available").findings;
    assert!(unscheduled.iter().filter(|finding| matches!(finding, Finding::MemberDown { .. })).count() == 3, "{unscheduled:?}");
}

#[test]
fn prolonged_election_reports_isolated_members() {
    let electing = three().not_serving(1).not_serving(2).not_serving(3);
    let meets = |status: &EnsembleStatus| !status.findings.iter().any(Finding::is_cause);
    assert!(meets(&electing.status()), "an election");
    let since = electing.status().members[0].since;
    let long = electing.later(61_000).not_serving(1).not_serving(2).not_serving(3).status();
    assert_eq!(long.findings, [Finding::NeverMeet { members: vec![1, 2, 3], since }]);
    let alone = ensemble("orders").voters(1).not_serving(1);
    assert!(meets(&alone.status()), "a start");
}

#[test]
fn fault_from_log_or_exit_code_is_reported_once() {
    let fault = |example: &Example| match &example.status().findings[..] {
        [Finding::Faulty { members, fault }] => Some((members.clone(), fault.clone())),
        _ => None,
    };
    let out = three().placed(3, "data-orders-2", "10.0.0.3").not_serving(3);
    let serve = |example: Example| example.leader(2).says(1, Mode::Follower);
    let says = |fault| LastWords { fault: Some(fault), unreached: vec![] };
    let later = serve(out.later(20_000)).not_serving(3);
    let full = later.clone().logged(3, says(ServerFault::DiskFull { volumes: vec![] }));
    let volumes = vec!["data-orders-2 (10Gi)".to_owned()];
    assert_eq!(fault(&full), Some((vec![3], ServerFault::DiskFull { volumes })));
    assert_eq!(full.status().health, Health::AtRisk);
    let again = serve(full.later(5_000)).says(3, Mode::Follower);
    assert_eq!(again.status().findings, [], "the old log is ignored once the member is serving");
    assert_eq!(fault(&later.logged(3, LastWords::default())), None);
    let ended =
        serve(three()).refusing(3).pod_is(3, |facts| (facts.ready, facts.exit_code, facts.reason) = (false, Some(3), Some("Error".into())));
    assert_eq!(fault(&ended), Some((vec![3], ServerFault::DataForbidden)), "a ZooKeeper-specific exit code needs no log");
    let unbound = ended.pod_is(3, |facts| facts.exit_code = Some(14));
    assert_eq!(fault(&unbound), None, "a name that doesn't resolve yet gives this code, too");
    let unbound = serve(unbound.later(61_000)).refusing(3);
    assert_eq!(fault(&unbound), Some((vec![3], ServerFault::CannotListen { address: None })));
}

#[test]
fn bad_peer_address_is_reported_after_a_minute() {
    let looks_for = |myid: MyId, host: &str, address: Option<&str>| {
        let tried = Unreached { myid, host: host.into(), address: address.map(str::to_owned) };
        LastWords { fault: None, unreached: vec![tried] }
    };
    let out = || three().placed(1, "a", "10.0.0.1").placed(2, "b", "10.0.0.2").not_serving(1).not_serving(2).not_serving(3);
    let long = out().later(61_000).not_serving(1).not_serving(2).not_serving(3);
    let unresolved = |example: Example| example.logged(3, looks_for(1, "orders-0.nodes", None));
    assert!(!unresolved(out().later(20_000).not_serving(1).not_serving(3)).status().findings.iter().any(Finding::is_cause));
    let hosts = vec!["orders-0.nodes".to_owned()];
    let faulty = |members: &[MyId], fault| Finding::Faulty { members: members.to_vec(), fault };
    let found = unresolved(long.clone()).status().findings;
    assert_eq!(found[0], faulty(&[3], ServerFault::HostsUnknown { hosts }));
    let blamed = |example: Example| example.status().findings.iter().flat_map(Finding::faulty).collect::<Vec<_>>();
    let read_early = unresolved(out()).later(61_000).not_serving(1).not_serving(2).not_serving(3);
    assert!(blamed(read_early).is_empty(), "no name resolves in a pod's first seconds");
    let cannot_listen = LastWords { fault: Some(ServerFault::IdOfAnother { address: None }), unreached: vec![] };
    assert_eq!(blamed(unresolved(long.clone()).logged(1, cannot_listen)), [1]);
    let listening_on = |host: &str| {
        let words = LastWords { fault: Some(ServerFault::CannotListen { address: Some(format!("{host}:3888")) }), unreached: vec![] };
        long.clone().logged(1, words).status().findings.remove(0)
    };
    assert!(matches!(listening_on("orders-0.nodes"), Finding::Faulty { fault: ServerFault::CannotListen { .. }, .. }));
    assert!(matches!(listening_on("orders-1.nodes"), Finding::Faulty { fault: ServerFault::IdOfAnother { .. }, .. }));
    let old = long.clone().logged(3, looks_for(2, "orders-1.nodes", Some("10.0.0.9"))).status().findings;
    let (host, address) = ("orders-1.nodes".into(), "10.0.0.9".into());
    assert_eq!(old[0], faulty(&[3], ServerFault::AddressOutdated { myid: 2, host, address }));
    // A Service has its own IP address, and a member without a pod is unreachable at any address.
    assert!(
        !long
            .clone()
            .logged(3, looks_for(2, "zoo2", Some("10.0.0.9")))
            .status()
            .findings
            .iter()
            .any(|finding| !finding.faulty().is_empty())
    );
    assert!(
        !long
            .down(2)
            .logged(3, looks_for(2, "orders-1.nodes", Some("10.0.0.9")))
            .status()
            .findings
            .iter()
            .any(|finding| !finding.faulty().is_empty())
    );
}

#[test]
fn external_voter_state_comes_from_leader() {
    let hosts = ["orders-0.nodes", "orders-1.nodes", "orders-2.nodes", "far-0.nodes", "far-1.nodes"];
    let here = || ensemble("orders").voters(3).leader(2).configured(&hosts, Votes::equal(1..=5));
    let told = |synced| Mntr { synced_voters: Some(synced), ..Mntr::default() };
    let elsewhere = |led| Finding::RunElsewhere { members: vec![4, 5], hosts: vec![hosts[3].into(), hosts[4].into()], led };
    let whole = here().mntr(2, told(4), Source::Mntr);
    assert_eq!((whole.status().health, whole.status().survives()), (Health::Serves, Some(2)));
    assert_eq!(whole.status().findings, [elsewhere(true)]);
    assert_eq!(whole.clone().later(5_000).status().members[4].since, whole.status().members[4].since);
    let one_lost = here().mntr(2, told(3), Source::Mntr).status();
    assert_eq!((one_lost.health, one_lost.quorum.serving, one_lost.findings.contains(&elsewhere(false))), (Health::AtRisk, 3, true));
}

#[test]
fn differing_voter_counts_are_reported_after_a_minute() {
    let size = |size| Mntr { quorum_size: Some(size), ..Mntr::default() };
    let say = |example: Example| {
        let served = example.says(1, Mode::Follower).leader(2).says(3, Mode::Follower);
        served.mntr(1, size(3), Source::Mntr).mntr(2, size(3), Source::Mntr).mntr(3, size(5), Source::Mntr)
    };
    let first = say(three());
    assert_eq!(first.status().findings, [], "a change may still be propagating");
    let later = say(first.later(61_000)).status();
    assert_eq!(later.findings, [Finding::ListsDiffer { counts: vec![(3, vec![1, 2]), (5, vec![3])] }]);
    assert_eq!(later.health, Health::Degraded);
}

#[test]
fn voters_from_env_count_after_unobserved_scale_down() {
    let startup = menagerie_core::observed::Startup { listed_voters: vec![1, 2, 3, 4, 5], ..Default::default() };
    let status = ensemble("orders").voters(2).voting_view(&[]).started(startup).not_serving(1).not_serving(2).status();
    assert_eq!(status.quorum.voters, 5);
    assert!(matches!(status.findings[0], Finding::VotersUnwanted { voters: 5, wanted: 2, .. }), "{:?}", status.findings);
}

#[test]
fn oom_kill_is_reported_for_a_day() {
    let kinds = |age_ms: i64| {
        let example = ensemble("orders").voters(3).leader(1);
        let at = example.status().since.plus_ms(-age_ms);
        let example = example.pod_is(1, |pod| pod.oom_killed_at = Some(at));
        example.status().findings.iter().map(Finding::kind).collect::<Vec<_>>()
    };
    assert!(kinds(60_000).contains(&"oom_killed"));
    assert!(!kinds(90_000_000).contains(&"oom_killed"));
}
