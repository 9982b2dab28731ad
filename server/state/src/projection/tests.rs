use menagerie_core::observed::{Mode, ProbeOutcome, Startup};
use menagerie_model::{
    Health, VoterState, Votes, Zxid,
    ensemble::{
        finding::{DownCause, Finding},
        member::{Mntr, Source},
        security::SecurityState,
    },
};
use menagerie_view::actions::security::form::SecurityForm;

use super::{
    fixtures::{EnsembleFixture, ZXID, ensemble},
    *,
};

fn three_voters() -> EnsembleFixture {
    ensemble("orders").voters(3).leader(2)
}

fn states(fixture: &EnsembleFixture) -> Vec<MemberState> {
    fixture.status().members.iter().map(|m| m.state).collect()
}

#[test]
fn health_follows_quorum_arithmetic() {
    let cases: Vec<(&str, EnsembleFixture, Health, Option<u16>)> = vec![
        ("three of three serve", three_voters(), Health::Healthy, Some(1)),
        ("two of three", three_voters().down(3), Health::AtRisk, Some(0)),
        ("the leader is gone", three_voters().down(2), Health::NoQuorum, Some(0)),
        ("four of five", ensemble("o").voters(5).leader(1).down(5), Health::Degraded, Some(1)),
        (
            "three of five",
            ensemble("o").voters(5).leader(1).down(5).down(4),
            Health::AtRisk,
            Some(0),
        ),
        (
            "two of five",
            ensemble("o").voters(5).leader(1).down(5).down(4).down(3),
            Health::NoQuorum,
            None,
        ),
        (
            "a single member",
            ensemble("o").voters(1).mode(1, Mode::Standalone),
            Health::Healthy,
            Some(0),
        ),
        ("a quorum of one", ensemble("o").voters(1).leader(1), Health::Healthy, Some(0)),
        ("both of two", ensemble("o").voters(2).leader(1), Health::Healthy, Some(0)),
        ("one of two", ensemble("o").voters(2).leader(1).down(2), Health::NoQuorum, None),
        ("scaled to zero", three_voters().stopped(), Health::Stopped, Some(1)),
        (
            "all are unreachable",
            three_voters().unreachable(1).unreachable(2).unreachable(3),
            Health::Unknown,
            None,
        ),
        (
            "the majority is unreachable",
            three_voters().unreachable(1).unreachable(3),
            Health::Unknown,
            None,
        ),
        ("one is unreachable, two serve", three_voters().unreachable(1), Health::AtRisk, Some(0)),
        (
            "all look for a leader",
            three_voters().not_serving(1).not_serving(2).not_serving(3),
            Health::NoQuorum,
            None,
        ),
    ];
    for (case, fixture, health, survives) in cases {
        let status = fixture.status();
        assert_eq!(
            (status.health, status.quorum.fault_tolerance()),
            (health, survives),
            "{case}: {status:#?}"
        );
    }
}

#[test]
fn stopped_ensemble_is_not_reported_as_no_quorum() {
    let stopped = three_voters().stopped().down(1).down(2).down(3).status();
    assert_eq!((stopped.health, stopped.quorum.voters), (Health::Stopped, 3));
    assert_eq!(
        stopped.findings,
        [Finding::Stopped { members: 3, since: None, by: Some("mei".into()) }]
    );
    assert_eq!(stopped.quorum_bar.voters, [VoterState::Stopped; 3]);
    // Without the stop marker, the same missing pods are an outage.
    let lost = three_voters().stopped().without_stop_marker().down(1).down(2).down(3);
    assert_eq!(lost.status().health, Health::NoQuorum);
}

#[test]
fn ready_pod_refusing_connections_is_down() {
    let status = three_voters().refusing(3).status();
    assert_eq!(status.members[2].state, MemberState::Down);
    assert!(status.members[2].facts.as_ref().unwrap().ready);
    assert!(matches!(
        &status.findings[0],
        Finding::MemberDown { myid: 3, cause: DownCause::ConnectionRefused, .. }
    ));
}

#[test]
fn voting_view_overrides_replica_count() {
    let joining = ensemble("orders").voters(4).leader(2).voting_view(&[1, 2, 3]).status();
    assert_eq!(
        (joining.quorum.voters, joining.quorum_bar.observers.len(), joining.health),
        (3, 1, Health::Degraded)
    );
    assert_eq!(joining.findings, [Finding::NotInVotingView { myid: 4, pod: "orders-3".into() }]);
}

#[test]
fn voter_without_pod_still_counts() {
    let status = ensemble("orders").voters(2).leader(2).voting_view(&[1, 2, 3]).status();
    assert_eq!(
        (status.quorum.voters, status.quorum.serving, status.health),
        (3, 2, Health::AtRisk)
    );
    assert!(
        matches!(&status.findings[0], Finding::MemberDown { myid: 3, pod, .. } if pod == "orders-2")
    );
}

#[test]
fn voter_count_falls_back_to_quorum_size_then_replicas() {
    let four = ensemble("orders").voters(4).leader(2).without_admin_server();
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
    let late = three_voters().later(60_000);
    assert_eq!(states(&late), [MemberState::Unknown; 3]);
    let status = late.status();
    assert_eq!((status.health, status.clients, status.znodes), (Health::Unknown, None, None));
    assert_eq!(status.members[0].srvr.as_ref().unwrap().value.znodes, 400);
}

#[test]
fn late_polls_raise_no_alarm() {
    let late = three_voters().later(45_000).mode(1, Mode::Follower);
    assert_eq!(late.status().health, Health::Healthy);
    assert_eq!(
        states(&late.clone().edit_pod(3, |facts| facts.ready = false))[2],
        MemberState::Unknown
    );
    let missed = late.responds(3, ProbeOutcome::TimedOut);
    assert_eq!(missed.status().health, Health::Healthy);
    assert_eq!(states(&missed.responds(3, ProbeOutcome::TimedOut))[2], MemberState::Unknown);
    assert_eq!(
        states(&three_voters().refusing(3).later(45_000))[2],
        MemberState::Unknown,
        "a superseded response must not count as serving"
    );
}

#[test]
fn ready_pod_may_miss_one_poll() {
    let missed = three_voters().later(2_000).responds(3, ProbeOutcome::TimedOut);
    assert_eq!(states(&missed)[2], MemberState::Follower);
    let terminating = missed.edit_pod(3, |facts| facts.terminating = true);
    assert_eq!(states(&terminating)[2], MemberState::Unknown);
}

#[test]
fn responses_of_replaced_pod_are_ignored() {
    let replaced = three_voters().edit_pod(3, |facts| {
        facts.uid = "another".into();
        facts.started_at = Some(Timestamp::from_ms(1_795_442_536_000));
    });
    assert_eq!(states(&replaced)[2], MemberState::Starting);
    assert!(replaced.status().members[2].srvr.is_none());
}

#[test]
fn down_cause_comes_from_pod_status() {
    let cause = |fixture: EnsembleFixture| match fixture.status().findings.remove(0) {
        Finding::MemberDown { cause, .. } => cause,
        other => panic!("{other:?}"),
    };
    assert_eq!(cause(three_voters().down(3)), DownCause::PodMissing);
    let pending = three_voters()
        .edit_pod(3, |f| (f.phase, f.reason) = ("Pending".into(), Some("Unschedulable".into())));
    assert_eq!(
        cause(pending),
        DownCause::PodPending { reason: Some("Unschedulable".into()), message: None }
    );
    let crashing = three_voters()
        .refusing(3)
        .edit_pod(3, |f| (f.reason, f.restarts) = (Some("CrashLoopBackOff".into()), 7));
    assert_eq!(
        cause(crashing),
        DownCause::Crashing { reason: "CrashLoopBackOff".into(), message: None, restarts: 7 }
    );
}

#[test]
fn lag_counts_only_after_grace_period() {
    let ahead = |fixture: EnsembleFixture| fixture.srvr(2, |srvr| srvr.zxid = Zxid(ZXID.0 + 900));
    let within_grace = ahead(three_voters()).past_zxid(2, 6_000, ZXID).status();
    assert_eq!((within_grace.lag, within_grace.health), (Some(0), Health::Healthy));
    let behind = ahead(three_voters()).past_zxid(2, 6_000, Zxid(ZXID.0 + 400)).status();
    assert_eq!(
        (behind.lag, behind.health, behind.members[0].voter_state),
        (Some(400), Health::Degraded, VoterState::Lagging)
    );
    assert!(behind.findings.contains(&Finding::MemberLags { myid: 1, behind: 400 }));
}

#[test]
fn lag_is_not_computed_across_epochs() {
    let status = three_voters()
        .srvr(2, |srvr| srvr.zxid = Zxid(0x3_0000_0000))
        .past_zxid(2, 6_000, Zxid(0x3_0000_0000))
        .status();
    assert_eq!(
        (status.members[0].behind, status.lag, status.health),
        (None, Some(0), Health::Healthy)
    );
}

#[test]
fn two_leaders_finding_needs_repeated_claim() {
    let both = three_voters().later(500).leader(1).srvr(1, |srvr| srvr.zxid = Zxid(0x3_0000_0000));
    let first = both.status();
    assert_eq!((first.leader, first.health), (Some(0), Health::Healthy));
    let repeated = both
        .later(2_000)
        .leader(2)
        .leader(1)
        .srvr(1, |srvr| srvr.zxid = Zxid(0x3_0000_0000))
        .status();
    assert_eq!(repeated.findings[0], Finding::TwoLeaders { members: vec![1, 2] });
    assert_eq!(repeated.health, Health::AtRisk);
}

#[test]
fn non_serving_member_shows_as_electing_or_syncing() {
    let voter_states = |fixture: EnsembleFixture| {
        fixture.status().members.iter().map(|m| m.voter_state).collect::<Vec<_>>()
    };
    assert_eq!(
        voter_states(three_voters().not_serving(3)),
        [VoterState::Follower, VoterState::Leader, VoterState::Syncing]
    );
    assert_eq!(
        voter_states(three_voters().not_serving(3).not_serving(2).not_serving(1)),
        [VoterState::Electing; 3]
    );
}

#[test]
fn observers_do_not_count_towards_quorum() {
    let status = ensemble("orders").voters(4).leader(1).observer(4).down(2).status();
    assert_eq!((status.quorum.voters, status.health), (3, Health::AtRisk));
    assert_eq!(status.quorum_bar.observers, [VoterState::Follower]);
}

#[test]
fn since_is_stable_while_health_is_unchanged() {
    let start = three_voters().status().since;
    let later =
        three_voters().later(2_000).leader(2).mode(1, Mode::Follower).mode(3, Mode::Follower);
    assert_eq!((later.status().since, later.status().changed_at), (start, start));
    let at_risk = later.later(1_000).down(3).status();
    assert_eq!(
        (at_risk.health, at_risk.since.ms() - start.ms(), at_risk.changed_at),
        (Health::AtRisk, 3_000, at_risk.since)
    );
    assert_eq!(at_risk.members[2].since, Some(at_risk.since));
    assert_eq!(at_risk.members[0].since, Some(start));
}

#[test]
fn counters_do_not_update_changed_at() {
    let later = three_voters()
        .later(1_000)
        .leader(2)
        .srvr(2, |srvr| (srvr.zxid, srvr.connections) = (Zxid(ZXID.0 + 1), 9));
    assert_eq!(
        later.status().changed_at.ms() + 1_000,
        later.status().members[1].srvr.as_ref().unwrap().at.ms()
    );
    let fresh = later.rolling_out().status();
    assert_eq!(fresh.changed_at, fresh.members[1].srvr.as_ref().unwrap().at);
}

#[test]
fn on_delete_strategy_reports_restart_needed() {
    let status = three_voters().awaiting_restart(2).status();
    assert_eq!(
        (status.health, &status.findings[..]),
        (Health::Healthy, &[Finding::RestartNeeded { waiting: 2 }][..])
    );
    assert_eq!(three_voters().awaiting_restart(0).rolling_out().status().findings, []);
}

#[test]
fn members_older_than_settings_await_restart() {
    let pending = |waiting| Finding::SettingsPending {
        waiting,
        since: three_voters().settings_written().status().since,
    };
    assert_eq!(three_voters().settings_written().status().findings, [pending(3)]);
    let since = three_voters().status().since;
    let restarted = |fixture: EnsembleFixture, myid| {
        fixture.edit_pod(myid, |facts| facts.started_at = Some(since))
    };
    assert_eq!(restarted(three_voters().settings_written(), 1).status().findings, [pending(2)]);
    assert_eq!(
        restarted(restarted(restarted(three_voters().settings_written(), 1), 2), 3)
            .status()
            .findings,
        []
    );
}

#[test]
fn unprotected_ensemble_is_reported_after_a_minute() {
    let poll = |fixture: EnsembleFixture| {
        fixture.mode(1, Mode::Follower).leader(2).mode(3, Mode::Follower)
    };
    assert_eq!(three_voters().not_marked_formed().status().findings, []);
    let status = poll(three_voters().not_marked_formed().later(61_000)).status();
    assert_eq!((status.health, status.findings), (Health::Healthy, vec![Finding::Unprotected]));
    assert_eq!(poll(three_voters().later(61_000)).status().findings, []);
}

#[test]
fn flawed_vulnerable_and_ended_releases_are_reported() {
    let findings_for = |version: &str| {
        (1..=3)
            .fold(three_voters(), |fixture, myid| {
                fixture.srvr(myid, |srvr| srvr.version = version.into())
            })
            .status()
            .findings
    };
    let flawed =
        |version: &str| Finding::ReleaseFlawed { version: version.into(), is_packaged: false };
    let vulnerable =
        |version: &str| Finding::ReleaseVulnerable { version: version.into(), is_packaged: false };
    assert_eq!(findings_for("3.9.3"), [flawed("3.9.3"), vulnerable("3.9.3")]);
    assert_eq!(findings_for("3.9.4"), [vulnerable("3.9.4")]);
    assert_eq!(findings_for("3.9.7"), []);
    let ended =
        |version: &str| Finding::ReleaseUnsupported { version: version.into(), is_packaged: false };
    assert_eq!(
        findings_for("3.7.2"),
        [flawed("3.7.2"), ended("3.7.2")],
        "data loss is listed first"
    );
    assert_eq!(findings_for("3.6.3"), [ended("3.6.3")]);
}

#[test]
fn packaged_release_is_not_advised_to_upgrade() {
    let fixture = (1..=3).fold(three_voters().packaged(), |fixture, myid| {
        fixture.srvr(myid, |srvr| srvr.version = "3.7.2".into())
    });
    let advice: Vec<_> =
        fixture.status().findings.iter().map(menagerie_i18n::ENGLISH.finding.advice).collect();
    assert_eq!(advice.len(), 2);
    assert!(
        advice.iter().all(|advice| advice.contains("package") && !advice.contains("upgrade")),
        "{advice:?}"
    );
}

#[test]
fn shared_service_is_reported() {
    let status = three_voters().service_shared("zk", "zk-b").status();
    let shared = Finding::ServiceShared { service: "zk".into(), with: "zk-b".into() };
    assert_eq!((status.health, status.findings), (Health::Degraded, vec![shared]));
}

#[test]
fn client_count_excludes_probe_connections() {
    assert_eq!(three_voters().status().clients, Some(12));
    assert_eq!(three_voters().down(1).status().clients, Some(8));
}

#[test]
fn unreachable_cluster_keeps_members_serving() {
    let status = three_voters().unreachable_cluster().status();
    assert_eq!(status.health, Health::Healthy);
    assert!(matches!(status.findings[..], [Finding::KubernetesUnreachable { .. }]));
}

#[test]
fn single_even_and_mixed_version_ensembles_get_warnings() {
    assert_eq!(ensemble("o").voters(1).leader(1).status().findings, [Finding::SingleMember]);
    assert_eq!(
        ensemble("o").voters(4).leader(1).status().findings,
        [Finding::EvenVoters { voters: 4 }]
    );
    let mixed = three_voters().srvr(1, |srvr| srvr.version = "3.8.4".into()).status();
    assert_eq!(
        mixed.findings,
        [Finding::MixedVersions { versions: vec!["3.8.4".into(), "3.9.7".into()] }]
    );
}

#[test]
fn surplus_pod_in_voting_view_counts() {
    let status =
        ensemble("orders").voters(3).surplus_pod(4).leader(1).voting_view(&[1, 2, 3, 4]).status();
    assert_eq!((status.quorum.voters, status.quorum.serving), (4, 4));
}

#[test]
fn version_falls_back_to_image_tag() {
    let status = three_voters().unreachable(1).unreachable(2).unreachable(3).status();
    assert_eq!(status.version.as_deref(), Some("3.9.4"));
}

#[test]
fn rejoin_attempts_do_not_reset_since() {
    let poll_others = |fixture: EnsembleFixture| fixture.leader(2).mode(1, Mode::Follower);
    let refused = poll_others(poll_others(three_voters().later(1_000)).not_serving(3).later(2_000))
        .refusing(3);
    assert_eq!(
        refused.status().members[2].state,
        MemberState::NotServing,
        "the port is closed between attempts"
    );
    assert!(matches!(refused.status().findings[..], [Finding::MemberNotServing { myid: 3, .. }]));

    let lost_at = refused.status().members[2].since;
    let unresponsive = poll_others(refused.later(40_000)).responds(3, ProbeOutcome::TimedOut);
    assert_eq!(unresponsive.status().members[2].state, MemberState::Unknown);
    let prolonged = poll_others(unresponsive.later(30_000)).not_serving(3).status();
    let expected = Finding::MemberCannotJoin {
        myid: 3,
        pod: "orders-2".into(),
        votes: true,
        since: lost_at,
        ready: true,
    };
    assert_eq!(prolonged.findings, [expected]);
}

#[test]
fn joined_member_is_not_mistaken_for_electing() {
    let joined = || {
        three_voters()
            .not_serving(3)
            .later(2_000)
            .leader(2)
            .mode(1, Mode::Follower)
            .mode(3, Mode::Follower)
            .later(2_000)
    };
    assert_eq!(
        joined().responds(3, ProbeOutcome::TimedOut).status().members[2].state,
        MemberState::Follower,
        "it missed one poll"
    );
    assert_eq!(joined().refusing(3).status().members[2].state, MemberState::Down);
}

const LOCAL_HOSTS: [&str; 5] =
    ["orders-0.nodes", "orders-1.nodes", "orders-2.nodes", "orders-3.nodes", "orders-4.nodes"];

/// Gives voter 1 five of seven votes.
fn weighted_votes() -> Votes {
    Votes::weighted(vec![vec![(1, 5), (2, 1), (3, 1)]])
}

#[test]
fn weighted_voter_can_hold_quorum_alone() {
    let weighted =
        || ensemble("orders").voters(3).committed_config(&LOCAL_HOSTS[..3], weighted_votes());
    let healthy = weighted().leader(2).status();
    assert_eq!(
        (healthy.health, healthy.fault_tolerance(), healthy.critical_voters()),
        (Health::Healthy, Some(0), vec![1])
    );
    assert_eq!(
        (healthy.quorum.voters, healthy.quorum.serving, healthy.quorum_bar.fault_tolerance()),
        (3, 3, Some(0))
    );
    let single = weighted().leader(1).down(2).down(3).status();
    assert_eq!(
        (single.health, single.fault_tolerance()),
        (Health::AtRisk, Some(0)),
        "one of three voters holds the quorum"
    );
    let without_heavy = weighted().leader(2).down(1).status();
    assert_eq!(
        (
            without_heavy.health,
            without_heavy.fault_tolerance(),
            without_heavy.quorum_bar.fault_tolerance()
        ),
        (Health::NoQuorum, None, None),
        "two of three voters hold no quorum"
    );
}

#[test]
fn newer_voting_view_overrides_committed_config() {
    let grown = ensemble("orders")
        .voters(3)
        .leader(1)
        .committed_config(&LOCAL_HOSTS[..3], weighted_votes())
        .voting_view(&[1, 2, 3, 4]);
    assert_eq!(grown.clone().status().quorum.voters, 3, "a view that isn't newer is ignored");
    let newer_view = grown.backdate_config(1).status();
    assert_eq!((newer_view.quorum.voters, newer_view.weights), (4, None));
}

#[test]
fn unknown_voters_count_as_down() {
    let three = ensemble("orders").voters(3).leader(2).without_admin_server().quorum_size(2, 5);
    let status = three.clone().status();
    assert_eq!(
        (status.quorum.voters, status.quorum.serving, status.health),
        (5, 3, Health::AtRisk)
    );
    assert_eq!(three.down(3).status().health, Health::NoQuorum);
}

#[test]
fn replicas_below_voter_count_are_reported() {
    let scaled_down = ensemble("orders")
        .voters(1)
        .committed_config(&LOCAL_HOSTS[..3], Votes::equal([1, 2, 3]))
        .not_serving(1);
    let status = scaled_down.status();
    assert_eq!((status.quorum.voters, status.health), (3, Health::NoQuorum));
    assert_eq!(
        status.findings,
        [Finding::VotersScaledAway { voters: 3, desired: 1, object: "StatefulSet orders".into() }]
    );
    assert_eq!(status.scaled_below_quorum(), Some((3, "StatefulSet orders")));
    let by_view = ensemble("orders").voters(1).voting_view(&[1, 2, 3]).not_serving(1).status();
    assert_eq!(by_view.quorum.voters, 3, "the view outlives the pod that reported it");
    assert_eq!(by_view.scaled_below_quorum(), None, "a view doesn't identify the voters' pods");
}

#[test]
fn terminating_member_does_not_count_as_serving() {
    let terminating =
        |fixture: EnsembleFixture, myid| fixture.edit_pod(myid, |facts| facts.terminating = true);
    let one = terminating(three_voters(), 3).status();
    assert_eq!(
        (one.members[2].state, one.members[2].voter_state),
        (MemberState::Follower, VoterState::Syncing)
    );
    assert_eq!(
        (one.quorum.serving, one.quorum_bar.quorum().serving, one.health),
        (2, 2, Health::AtRisk)
    );
    let two = terminating(terminating(three_voters(), 3), 1).status();
    assert_eq!(
        (two.quorum.serving, two.health, two.fault_tolerance()),
        (1, Health::AtRisk, Some(0)),
        "the quorum isn't lost yet"
    );
}

#[test]
fn external_leader_is_not_reported_as_no_quorum() {
    let hosts = ["orders-0.nodes", "orders-1.nodes", "far-0.nodes", "far-1.nodes", "far-2.nodes"];
    let status =
        ensemble("orders").voters(2).committed_config(&hosts, Votes::equal(1..=5)).status();
    assert_eq!((status.health, status.quorum.voters), (Health::Unknown, 5));
    assert!(
        status.findings.contains(&Finding::LeaderUnreachable)
            && !status.findings.contains(&Finding::NoLeader),
        "{:?}",
        status.findings
    );
    assert_eq!(
        (status.members[2].pod.as_str(), status.members[2].state),
        ("far-0", MemberState::Unknown)
    );
    assert!(!status.findings.iter().any(|finding| matches!(
        finding,
        Finding::VotersScaledAway { .. } | Finding::MemberDown { .. }
    )));
}

#[test]
fn persistent_followers_imply_unseen_leader() {
    let poll = |fixture: EnsembleFixture| {
        fixture.mode(1, Mode::Follower).not_serving(2).mode(3, Mode::Follower)
    };
    let first = poll(three_voters());
    assert_eq!(first.status().health, Health::NoQuorum, "an election looks the same");
    let later = poll(poll(poll(first.later(15_000)).later(15_000)).later(1_000));
    assert_eq!(later.status().health, Health::Unknown);
    assert!(later.status().findings.contains(&Finding::LeaderUnreachable));
    let lost = poll(later.later(2_000)).not_serving(1).not_serving(3);
    assert_eq!(lost.status().health, Health::NoQuorum);
}

#[test]
fn external_voter_state_comes_from_leader() {
    let hosts =
        ["orders-0.nodes", "orders-1.nodes", "orders-2.nodes", "far-0.nodes", "far-1.nodes"];
    let local =
        || ensemble("orders").voters(3).leader(2).committed_config(&hosts, Votes::equal(1..=5));
    let synced_mntr = |synced| Mntr { synced_voters: Some(synced), ..Mntr::default() };
    let external = |in_sync| Finding::ExternalMembers {
        members: vec![4, 5],
        hosts: vec![hosts[3].into(), hosts[4].into()],
        in_sync,
    };
    let healthy = local().mntr(2, synced_mntr(4), Source::Mntr);
    assert_eq!(
        (healthy.status().health, healthy.status().fault_tolerance()),
        (Health::Healthy, Some(2))
    );
    assert_eq!(healthy.status().findings, [external(true)]);
    assert_eq!(
        healthy.clone().later(5_000).status().members[4].since,
        healthy.status().members[4].since
    );
    let one_lost = local().mntr(2, synced_mntr(3), Source::Mntr).status();
    assert_eq!(
        (one_lost.health, one_lost.quorum.serving, one_lost.findings.contains(&external(false))),
        (Health::AtRisk, 3, true)
    );
}

#[test]
fn differing_voter_counts_are_reported_after_a_minute() {
    let size = |size| Mntr { quorum_size: Some(size), ..Mntr::default() };
    let poll = |fixture: EnsembleFixture| {
        let served = fixture.mode(1, Mode::Follower).leader(2).mode(3, Mode::Follower);
        served.mntr(1, size(3), Source::Mntr).mntr(2, size(3), Source::Mntr).mntr(
            3,
            size(5),
            Source::Mntr,
        )
    };
    let first = poll(three_voters());
    assert_eq!(first.status().findings, [], "a change may still be propagating");
    let later = poll(first.later(61_000)).status();
    assert_eq!(
        later.findings,
        [Finding::ListsDiffer { counts: vec![(3, vec![1, 2]), (5, vec![3])] }]
    );
    assert_eq!(later.health, Health::Degraded);
}

#[test]
fn voters_from_env_count_after_unobserved_scale_down() {
    let startup = Startup { listed_voters: vec![1, 2, 3, 4, 5], ..Default::default() };
    let status = ensemble("orders")
        .voters(2)
        .voting_view(&[])
        .startup(startup)
        .not_serving(1)
        .not_serving(2)
        .status();
    assert_eq!(status.quorum.voters, 5);
    assert!(
        matches!(status.findings[0], Finding::VotersScaledAway { voters: 5, desired: 2, .. }),
        "{:?}",
        status.findings
    );
}

#[test]
fn oom_kill_is_reported_for_a_day() {
    let kinds = |age_ms: i64| {
        let fixture = ensemble("orders").voters(3).leader(1);
        let at = fixture.status().since.plus_ms(-age_ms);
        let fixture = fixture.edit_pod(1, |pod| pod.oom_killed_at = Some(at));
        fixture.status().findings.iter().map(Finding::kind).collect::<Vec<_>>()
    };
    assert!(kinds(60_000).contains(&"oom_killed"));
    assert!(!kinds(90_000_000).contains(&"oom_killed"));
}

#[test]
fn client_endpoint_is_the_tls_service_once_plaintext_is_closed() {
    let form = SecurityForm { tls: "menagerie".into(), ..SecurityForm::default() };
    let endpoint = |allows_plaintext| {
        let mut template = form.to_change().unwrap().apply_to(&Security::default()).unwrap();
        template.tls.as_mut().unwrap().allows_plaintext = allows_plaintext;
        let security = Some(Box::new(SecurityState {
            template,
            pods: Default::default(),
            is_unreadable: false,
        }));
        three_voters().startup(Startup { security, ..Startup::default() }).status().client_endpoint
    };
    assert_eq!(endpoint(true), three_voters().status().client_endpoint);
    assert_eq!(endpoint(false).as_deref(), Some("orders-tls.prod.svc:2281"));
}
