use menagerie_core::observed::{Mode, ObservedMember};
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::{DriverKind, Layout},
        member::{PeerType, PodFacts},
    },
};

use super::*;

const PACE: Duration = Duration::from_secs(2);

/// Builds an ensemble of running pods with these UIDs.
fn pods(name: &str, uids: &[&str]) -> Arc<ObservedEnsemble> {
    let member = |(ordinal, uid): (usize, &&str)| ObservedMember {
        myid: ordinal as u8 + 1,
        ordinal: ordinal as u16,
        pod: format!("{name}-{ordinal}"),
        wanted: true,
        peer_type: PeerType::Participant,
        facts: Some(PodFacts { uid: (*uid).into(), phase: "Running".into(), ready: true, ..PodFacts::default() }),
        volume: None,
        mounts: Default::default(),
        names: Default::default(),
    };
    Arc::new(ObservedEnsemble {
        beside: vec![],
        name: EnsembleName::new("alpha", "prod", name),
        uid: "sts".into(),
        resource_version: "1".into(),
        created_at: None,
        labels: Default::default(),
        driver: DriverKind::StatefulSet,
        layout: Layout::Other,
        chain: vec![],
        stateful_set: None,
        size: None,
        caught_up: true,
        troubles: vec![],
        default_opens: None,
        evidence: vec![],
        replicas: uids.len() as u16,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        served: Default::default(),
        update_strategy: String::new(),
        rollout_hold: None,
        membership: Default::default(),
        idle_finalizer: None,
        image: None,
        client_port: 2181,
        admin_port: None,
        startup: Default::default(),
        client_endpoint: None,
        shared_services: vec![],
        members: uids.iter().enumerate().map(member).collect(),
        asks: Default::default(),
        spare_volumes: vec![],
        volumes_go_by: None,
        volumes_go_with_members: None,
        stopped: None,
        formed: None,
        super_secret: None,
        events: vec![],
        seen_at: Timestamp::from_ms(0),
    })
}

fn turns() -> Turns {
    Turns::new(&ProbeConfig::default())
}

fn follow(turns: &mut Turns, ensembles: &[Arc<ObservedEnsemble>], now: Instant) -> Vec<Visit> {
    turns.follow(ensembles, &HashSet::new(), now);
    turns.due(now)
}

fn report(visit: Visit, mode: Option<Mode>) -> Report {
    Report { told_conf: visit.conf, visit, mode, was_routine: false, requests: 3 }
}

#[test]
fn new_member_is_polled_at_once_without_overlap() {
    let (mut turns, now) = (turns(), Instant::now());
    let orders = [pods("orders", &["a", "b"])];
    assert_eq!(follow(&mut turns, &orders, now).len(), 2);
    assert!(follow(&mut turns, &orders, now + PACE * 5).is_empty());
}

#[test]
fn mntr_follows_first_response_and_role_change() {
    let (mut turns, now) = (turns(), Instant::now());
    let orders = [pods("orders", &["a"])];
    let first = follow(&mut turns, &orders, now).remove(0);
    assert!(first.srvr && !first.mntr);
    turns.finish(report(first, Some(Mode::Follower)), PACE, now);
    let second = follow(&mut turns, &orders, now).remove(0);
    assert!(second.mntr && !second.srvr);
    turns.finish(report(second, None), PACE, now);
    let third = follow(&mut turns, &orders, now + PACE * 2).remove(0);
    assert!(third.srvr && !third.mntr);
    turns.finish(report(third, Some(Mode::Leader)), PACE, now + PACE * 2);
    assert!(follow(&mut turns, &orders, now + PACE * 2).remove(0).leads);
}

#[test]
fn changed_pod_is_polled_right_after_running_poll() {
    let (mut turns, now) = (turns(), Instant::now());
    let visit = follow(&mut turns, &[pods("orders", &["a"])], now).remove(0);
    let changed = [pods("orders", &["b"])];
    assert!(follow(&mut turns, &changed, now).is_empty());
    turns.finish(report(visit, None), PACE, now);
    assert_eq!(follow(&mut turns, &changed, now).remove(0).uid, "b");
}

#[test]
fn unresponsive_member_gets_one_early_retry() {
    let (mut turns, mut now, orders) = (turns(), Instant::now(), [pods("orders", &["a"])]);
    for mode in [Some(Mode::Follower), None] {
        now += PACE * 2;
        let visit = follow(&mut turns, &orders, now).remove(0);
        turns.finish(report(visit, mode), PACE, now);
    }
    let again = follow(&mut turns, &orders, now + PACE / 2).remove(0);
    turns.finish(report(again, None), PACE, now + PACE / 2);
    assert!(follow(&mut turns, &orders, now + PACE).is_empty());
}

#[test]
fn poll_request_makes_member_due() {
    let (mut turns, now) = (turns(), Instant::now());
    let orders = pods("orders", &["a"]);
    let visit = follow(&mut turns, std::slice::from_ref(&orders), now).remove(0);
    turns.finish(report(visit, None), PACE, now);
    assert!(follow(&mut turns, std::slice::from_ref(&orders), now).is_empty());
    turns.follow(std::slice::from_ref(&orders), &HashSet::from([orders.name.clone()]), now);
    assert_eq!(turns.due(now).len(), 1);
}

#[test]
fn late_report_of_removed_ensemble_is_dropped() {
    let (mut turns, now) = (turns(), Instant::now());
    let visit = follow(&mut turns, &[pods("orders", &["a"])], now).remove(0);
    assert!(follow(&mut turns, &[], now).is_empty());
    turns.finish(report(visit, None), PACE, now);
    assert!(turns.ensembles.is_empty());
}

#[test]
fn removing_one_ensemble_keeps_the_other() {
    let (mut turns, now) = (turns(), Instant::now());
    let (orders, search) = (pods("orders", &["a"]), pods("search", &["b"]));
    assert_eq!(follow(&mut turns, &[orders, search.clone()], now).len(), 2);
    assert!(follow(&mut turns, std::slice::from_ref(&search), now).is_empty());
    assert_eq!(turns.ensembles.keys().collect::<Vec<_>>(), [&search.name]);
}

#[test]
fn poll_requests_respect_budget_without_starving() {
    let (mut turns, began, orders) = (turns(), Instant::now(), [pods("orders", &["a"])]);
    let mut visits = Vec::new();
    for now in (0..6_000).map(|tick| began + Duration::from_millis(10 * tick)) {
        turns.follow(&orders, &HashSet::from([orders[0].name.clone()]), now);
        for visit in turns.due(now) {
            visits.push(now);
            turns.finish(report(visit, Some(Mode::Leader)), PACE, now);
        }
    }
    assert!(3 * visits.len() as u32 <= ProbeConfig::default().budget(1).ever, "{} polls", visits.len());
    assert!(visits.len() >= 100 && visits.windows(2).all(|pair| pair[1] - pair[0] < Duration::from_secs(1)));
}

#[test]
fn conf_is_requested_once_per_server_start() {
    let (mut turns, mut now, mut orders) = (turns(), Instant::now(), [pods("orders", &["a"])]);
    for _ in 0..2 {
        let mut asked = 0;
        for _ in 0..30 {
            now += PACE * 2;
            let visit = follow(&mut turns, &orders, now).remove(0);
            asked += usize::from(visit.conf);
            turns.finish(report(visit, Some(Mode::Follower)), PACE, now);
        }
        assert_eq!(asked, 1);
        Arc::make_mut(&mut orders[0]).members[0].facts.as_mut().unwrap().restarts += 1;
    }
}

/// Sets up two members in a fleet of 4,000. Their last polls were routine and ended at the returned time.
fn calm_in_a_large_fleet() -> (Turns, [Arc<ObservedEnsemble>; 2], Instant) {
    let mut others = pods("others", &["x"]);
    Arc::make_mut(&mut others).members = vec![ObservedMember { facts: None, ..others.members[0].clone() }; 3_998];
    let (mut turns, fleet, mut now) = (turns(), [pods("orders", &["a", "b"]), others], Instant::now());
    for was_routine in [false, false, true] {
        now += PACE * 2;
        for visit in follow(&mut turns, &fleet, now) {
            turns.finish(Report { was_routine, ..report(visit, Some(Mode::Follower)) }, PACE, now);
        }
    }
    (turns, fleet, now)
}

#[test]
fn slack_stays_within_one_timeline_point() {
    let (mut turns, fleet, now) = calm_in_a_large_fleet();
    assert!(follow(&mut turns, &fleet, now + Duration::from_secs(7)).is_empty());
    assert_eq!(follow(&mut turns, &fleet, now + Duration::from_secs(9)).len(), 2);
}

#[test]
fn page_view_or_member_change_clears_slack() {
    let (mut turns, fleet, now) = calm_in_a_large_fleet();
    let later = now + PACE * 3;
    turns.attend(&fleet[0].name, later);
    let visits = follow(&mut turns, &fleet, later);
    assert_eq!(visits.iter().map(|visit| visit.due_at).collect::<Vec<_>>(), [later; 2], "they are due, and not late");

    let (mut turns, [_, others], now) = calm_in_a_large_fleet();
    assert!(follow(&mut turns, &[pods("orders", &["a", "b"]), others.clone()], now + PACE * 2).is_empty(), "they were only read again");
    assert_eq!(follow(&mut turns, &[pods("orders", &["a", "c"]), others], now + PACE * 2).len(), 2);

    let (mut turns, fleet, now) = calm_in_a_large_fleet();
    let now = now + PACE * 5;
    let mut visits = follow(&mut turns, &fleet, now);
    turns.finish(Report { was_routine: true, ..report(visits.remove(0), Some(Mode::Follower)) }, PACE, now);
    turns.finish(report(visits.remove(0), None), PACE, now);
    assert_eq!(follow(&mut turns, &fleet, now + PACE * 2).len(), 2);
}
