use std::sync::Arc;

use menagerie_core::observed::{Mode, ObservedMember};
use menagerie_model::{
    Timestamp,
    ensemble::{
        driver::{DriverKind, ScalingMethod},
        member::{PeerType, PodFacts},
    },
    kubernetes::update_strategy::UpdateStrategy,
};

use super::*;

const INTERVAL: Duration = Duration::from_secs(2);

/// Builds an ensemble of running pods with these UIDs.
fn ensemble(name: &str, uids: &[&str]) -> Arc<ObservedEnsemble> {
    let member = |(ordinal, uid): (usize, &&str)| ObservedMember {
        myid: ordinal as u16 + 1,
        ordinal: ordinal as u16,
        pod: format!("{name}-{ordinal}"),
        is_desired: true,
        peer_type: PeerType::Participant,
        facts: Some(Arc::new(PodFacts {
            uid: (*uid).into(),
            phase: "Running".into(),
            ready: true,
            ..PodFacts::default()
        })),
        volume: None,
        mounts: Default::default(),
        names: Default::default(),
    };
    Arc::new(ObservedEnsemble {
        colocated: vec![],
        name: EnsembleName::new("alpha", "prod", name),
        uid: "sts".into(),
        resource_version: "1".into(),
        created_at: None,
        labels: Default::default(),
        driver: DriverKind::StatefulSet,
        scaling: ScalingMethod::Other,
        chain: vec![],
        stateful_set: None,
        size: None,
        is_reconciled: true,
        operator_problems: vec![],
        default_password_works: None,
        evidence: vec![],
        replicas: uids.len() as u16,
        updated_replicas: 0,
        rolling_out: false,
        outdated: 0,
        settings_written: None,
        last_known_good: Default::default(),
        update_strategy: UpdateStrategy::default(),
        rollout_blocker: None,
        membership: Default::default(),
        stale_finalizer: None,
        image: None,
        client_port: 2181,
        admin_port: None,
        startup: Default::default(),
        client_endpoint: None,
        shared_services: vec![],
        members: uids.iter().enumerate().map(member).collect(),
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
        seen_at: Timestamp::from_ms(0),
    })
}

fn new_schedule() -> PollSchedule {
    PollSchedule::new(&ProbeConfig::default())
}

fn due_polls(
    schedule: &mut PollSchedule,
    ensembles: &[Arc<ObservedEnsemble>],
    now: Instant,
) -> Vec<Poll> {
    schedule.update(ensembles, &HashSet::new(), now);
    schedule.due(now)
}

fn report(poll: Poll, mode: Option<Mode>) -> Report {
    Report {
        has_conf: poll.conf,
        poll,
        mode,
        was_mntr_costly: false,
        was_routine: false,
        requests: 3,
    }
}

#[test]
fn new_member_is_polled_at_once_without_overlap() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let orders = [ensemble("orders", &["a", "b"])];
    assert_eq!(due_polls(&mut schedule, &orders, now).len(), 2);
    assert!(due_polls(&mut schedule, &orders, now + INTERVAL * 5).is_empty());
}

#[test]
fn mntr_follows_first_response_and_role_change() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let orders = [ensemble("orders", &["a"])];
    let first = due_polls(&mut schedule, &orders, now).remove(0);
    assert!(first.srvr && !first.mntr);
    schedule.finish(report(first, Some(Mode::Follower)), INTERVAL, now);
    let second = due_polls(&mut schedule, &orders, now).remove(0);
    assert!(second.mntr && !second.srvr);
    schedule.finish(report(second, None), INTERVAL, now);
    let third = due_polls(&mut schedule, &orders, now + INTERVAL * 2).remove(0);
    assert!(third.srvr && !third.mntr);
    schedule.finish(report(third, Some(Mode::Leader)), INTERVAL, now + INTERVAL * 2);
    assert!(due_polls(&mut schedule, &orders, now + INTERVAL * 2).remove(0).is_leader);
}

#[test]
fn costly_mntr_is_sent_less_often() {
    for was_mntr_costly in [false, true] {
        let mut schedule = new_schedule();
        let now = Instant::now();
        let orders = [ensemble("orders", &["a"])];
        let first = due_polls(&mut schedule, &orders, now).remove(0);
        schedule.finish(report(first, Some(Mode::Follower)), INTERVAL, now);
        let second = due_polls(&mut schedule, &orders, now).remove(0);
        schedule.finish(Report { was_mntr_costly, ..report(second, None) }, INTERVAL, now);
        let third = due_polls(&mut schedule, &orders, now + Duration::from_secs(20)).remove(0);
        assert_eq!(third.mntr, !was_mntr_costly);
    }
}

#[test]
fn changed_pod_is_polled_right_after_running_poll() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let poll = due_polls(&mut schedule, &[ensemble("orders", &["a"])], now).remove(0);
    let changed = [ensemble("orders", &["b"])];
    assert!(due_polls(&mut schedule, &changed, now).is_empty());
    schedule.finish(report(poll, None), INTERVAL, now);
    assert_eq!(due_polls(&mut schedule, &changed, now).remove(0).uid, "b");
}

#[test]
fn unresponsive_member_gets_one_early_retry() {
    let mut schedule = new_schedule();
    let mut now = Instant::now();
    let orders = [ensemble("orders", &["a"])];
    for mode in [Some(Mode::Follower), None] {
        now += INTERVAL * 2;
        let poll = due_polls(&mut schedule, &orders, now).remove(0);
        schedule.finish(report(poll, mode), INTERVAL, now);
    }
    let retry = due_polls(&mut schedule, &orders, now + INTERVAL / 2).remove(0);
    schedule.finish(report(retry, None), INTERVAL, now + INTERVAL / 2);
    assert!(due_polls(&mut schedule, &orders, now + INTERVAL).is_empty());
}

#[test]
fn poll_request_makes_member_due() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let orders = ensemble("orders", &["a"]);
    let poll = due_polls(&mut schedule, std::slice::from_ref(&orders), now).remove(0);
    schedule.finish(report(poll, None), INTERVAL, now);
    assert!(due_polls(&mut schedule, std::slice::from_ref(&orders), now).is_empty());
    schedule.update(std::slice::from_ref(&orders), &HashSet::from([orders.name.clone()]), now);
    assert_eq!(schedule.due(now).len(), 1);
}

#[test]
fn late_report_of_removed_ensemble_is_dropped() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let poll = due_polls(&mut schedule, &[ensemble("orders", &["a"])], now).remove(0);
    assert!(due_polls(&mut schedule, &[], now).is_empty());
    schedule.finish(report(poll, None), INTERVAL, now);
    assert!(schedule.ensembles.is_empty());
}

#[test]
fn removing_one_ensemble_keeps_the_other() {
    let mut schedule = new_schedule();
    let now = Instant::now();
    let orders = ensemble("orders", &["a"]);
    let search = ensemble("search", &["b"]);
    assert_eq!(due_polls(&mut schedule, &[orders, search.clone()], now).len(), 2);
    assert!(due_polls(&mut schedule, std::slice::from_ref(&search), now).is_empty());
    assert_eq!(schedule.ensembles.keys().collect::<Vec<_>>(), [&search.name]);
}

#[test]
fn poll_requests_respect_budget_without_starving() {
    let mut schedule = new_schedule();
    let start = Instant::now();
    let orders = [ensemble("orders", &["a"])];
    let mut polls = Vec::new();
    for now in (0..6_000).map(|tick| start + Duration::from_millis(10 * tick)) {
        schedule.update(&orders, &HashSet::from([orders[0].name.clone()]), now);
        for poll in schedule.due(now) {
            polls.push(now);
            schedule.finish(report(poll, Some(Mode::Leader)), INTERVAL, now);
        }
    }
    assert!(
        3 * polls.len() as u32 <= ProbeConfig::default().budget(1).max,
        "{} polls",
        polls.len()
    );
    assert!(
        polls.len() >= 100
            && polls.windows(2).all(|pair| pair[1] - pair[0] < Duration::from_secs(1))
    );
}

#[test]
fn conf_is_requested_once_per_server_start() {
    let mut schedule = new_schedule();
    let mut now = Instant::now();
    let mut orders = [ensemble("orders", &["a"])];
    for _ in 0..2 {
        let mut conf_requests = 0;
        for _ in 0..30 {
            now += INTERVAL * 2;
            let poll = due_polls(&mut schedule, &orders, now).remove(0);
            conf_requests += usize::from(poll.conf);
            schedule.finish(report(poll, Some(Mode::Follower)), INTERVAL, now);
        }
        assert_eq!(conf_requests, 1);
        Arc::make_mut(&mut orders[0]).members[0]
            .facts
            .as_mut()
            .map(Arc::make_mut)
            .unwrap()
            .restarts += 1;
    }
}

/// Sets up two members in a fleet of 4,000. Their last polls were routine and ended at the returned
/// time.
fn calm_in_a_large_fleet() -> (PollSchedule, [Arc<ObservedEnsemble>; 2], Instant) {
    let mut others = ensemble("others", &["x"]);
    Arc::make_mut(&mut others).members =
        vec![ObservedMember { facts: None, ..others.members[0].clone() }; 3_998];
    let mut schedule = new_schedule();
    let fleet = [ensemble("orders", &["a", "b"]), others];
    let mut now = Instant::now();
    for was_routine in [false, false, true] {
        now += INTERVAL * 2;
        for poll in due_polls(&mut schedule, &fleet, now) {
            schedule.finish(
                Report { was_routine, ..report(poll, Some(Mode::Follower)) },
                INTERVAL,
                now,
            );
        }
    }
    (schedule, fleet, now)
}

#[test]
fn slack_stays_within_one_timeline_point() {
    let (mut schedule, fleet, now) = calm_in_a_large_fleet();
    assert!(due_polls(&mut schedule, &fleet, now + Duration::from_secs(7)).is_empty());
    assert_eq!(due_polls(&mut schedule, &fleet, now + Duration::from_secs(9)).len(), 2);
}

#[test]
fn page_view_or_member_change_clears_slack() {
    let (mut schedule, fleet, now) = calm_in_a_large_fleet();
    let later = now + INTERVAL * 3;
    schedule.mark_viewed(&fleet[0].name, later);
    let polls = due_polls(&mut schedule, &fleet, later);
    assert_eq!(
        polls.iter().map(|poll| poll.due_at).collect::<Vec<_>>(),
        [later; 2],
        "they are due, and not late"
    );

    let (mut schedule, [_, others], now) = calm_in_a_large_fleet();
    assert!(
        due_polls(
            &mut schedule,
            &[ensemble("orders", &["a", "b"]), others.clone()],
            now + INTERVAL * 2
        )
        .is_empty(),
        "they were only read again"
    );
    assert_eq!(
        due_polls(&mut schedule, &[ensemble("orders", &["a", "c"]), others], now + INTERVAL * 2)
            .len(),
        2
    );

    let (mut schedule, fleet, now) = calm_in_a_large_fleet();
    let now = now + INTERVAL * 5;
    let mut polls = due_polls(&mut schedule, &fleet, now);
    schedule.finish(
        Report { was_routine: true, ..report(polls.remove(0), Some(Mode::Follower)) },
        INTERVAL,
        now,
    );
    schedule.finish(report(polls.remove(0), None), INTERVAL, now);
    assert_eq!(due_polls(&mut schedule, &fleet, now + INTERVAL * 2).len(), 2);
}
