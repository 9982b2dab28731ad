use menagerie_core::observed::ProbeState;
use menagerie_model::{
    Health, MemberState, Timestamp,
    ensemble::member::{Load, Mntr, Observation, Source, Timing},
    timeline::{
        Event, MemberEvent,
        series::{Metric, Series},
    },
    timestamp::{HOUR, MINUTE},
};

use super::*;
use crate::projection::fixtures::{EnsembleFixture, ensemble};

const NOON: Timestamp = Timestamp::from_ms(1_795_435_200_000);

fn three_voters() -> EnsembleFixture {
    ensemble("orders").voters(3).leader(2)
}

#[test]
fn recorder_ignores_counters_and_keeps_states_in_order() {
    let mut recorder = Recorder::new(None);
    let mut record = |fixture: EnsembleFixture, ms| {
        recorder.new_state(&fixture.status(), &fixture.observed(), NOON.plus_ms(ms))
    };
    let healthy = record(three_voters(), 0).unwrap();
    assert_eq!(record(three_voters().srvr(1, |srvr| srvr.outstanding = 7), 2_000), None);
    let at_risk = record(three_voters().down(3), -5 * MINUTE).unwrap();
    assert!(at_risk.at > healthy.at);
    let third_member_event = |change| Event::Member { pod: "orders-2".into(), event: change };
    let down = third_member_event(MemberEvent::Role(MemberState::Follower, MemberState::Down));
    assert_eq!(
        events_between(Some(&healthy), &at_risk),
        [
            third_member_event(MemberEvent::PodDeleted),
            down,
            Event::Health { health: Health::AtRisk, maintenance: None }
        ]
    );

    let resume = |last| {
        Recorder::new(Some(last)).new_state(
            &three_voters().status(),
            &three_voters().observed(),
            NOON.plus_ms(HOUR),
        )
    };
    assert_eq!(resume(healthy), None);
    assert_eq!(
        events_between(Some(&at_risk), &resume(at_risk.clone()).unwrap())[0],
        Event::Recording { resumed: true }
    );
}

#[test]
fn restart_between_two_recordings_has_its_exit_code() {
    let mut recorder = Recorder::new(None);
    let mut record = |fixture: EnsembleFixture| {
        recorder.new_state(&fixture.status(), &fixture.observed(), NOON).unwrap()
    };
    let before = record(three_voters());
    let ready_again = record(
        three_voters().edit_pod(3, |facts| (facts.restarts, facts.last_exit_code) = (1, Some(137))),
    );
    let restart =
        Event::Member { pod: "orders-2".into(), event: MemberEvent::Restarted(Some(137)) };
    assert!(events_between(Some(&before), &ready_again).contains(&restart));
}

#[test]
fn since_survives_a_restart_unless_something_has_happened() {
    let broken = || three_voters().not_serving(3);
    let past =
        Recorder::new(None).new_state(&broken().status(), &broken().observed(), NOON).unwrap();
    let began = broken().status().since;
    let restored = |fixture: EnsembleFixture| {
        let mut status = fixture.status();
        status.since = began.plus_ms(HOUR);
        status.members[2].since = Some(status.since);
        restore_since(&mut status, &past);
        (status.since == began, status.members[2].since == Some(began))
    };
    assert_eq!(restored(broken()), (true, true));
    assert_eq!(restored(broken().edit_pod(1, |facts| facts.restarts += 1)), (false, true));
    assert_eq!(
        restored(three_voters().edit_pod(3, |facts| facts.uid = "new".into()).not_serving(3)),
        (false, false)
    );
    assert_eq!(restored(three_voters()), (false, false));
}

#[test]
fn setting_event_requires_both_values() {
    let mut recorder = Recorder::new(None);
    let mut record = |tick_time| {
        let mut status = three_voters().status();
        status.members[0].diagnostics.settings[0] = tick_time;
        recorder.new_state(&status, &three_voters().observed(), NOON)
    };
    let unknown = record(None).unwrap();
    let reported = record(Some(2_000)).unwrap();
    assert_eq!((events_between(Some(&unknown), &reported), record(None)), (vec![], None));
    let change = MemberEvent::Setting { key: "tickTime".into(), from: 2_000, to: 3_000 };
    assert_eq!(
        events_between(Some(&reported), &record(Some(3_000)).unwrap()),
        [Event::Member { pod: "orders-0".into(), event: change }]
    );
}

#[test]
fn sampler_records_interval_latency_with_gaps() {
    let mut sampler = Sampler::default();
    let mut status = three_voters().down(3).status();
    let mut probe = ProbeState::default();
    for (point, (count, ms)) in
        [(1_000, 90_000), (1_100, 90_050), (1_100, 90_050), (5, 5), (6, 45)].into_iter().enumerate()
    {
        let at = NOON.plus_ms(point as i64 * 10_000);
        let load = Load { requests: Some(Timing { count, ms }), ..Load::default() };
        probe.record_mntr(Observation {
            value: Mntr { load, ..Mntr::default() },
            at,
            from: Source::Mntr,
        });
        status.members[0].mntr.clone_from(&probe.mntr);
        assert_eq!(sampler.sample(&status, at, NOON), None);
    }
    sampler.sample(&status, NOON.plus_ms(50_000), NOON.plus_ms(45_000));
    let minute = sampler
        .sample(&status, NOON.plus_ms(-HOUR), NOON)
        .expect("a clock that jumps ends the minute");
    assert_eq!(minute.peaks(Metric::Latency), [None, Some(5), Some(0), None, Some(400), None]);
    assert_eq!(
        minute
            .lines
            .iter()
            .filter(|line| line.myid == 3)
            .map(|line| line.metric)
            .collect::<Vec<_>>(),
        [Metric::Role]
    );
}

#[test]
fn suspects_rank_actions_before_consequences() {
    let ago = |minutes: i64| NOON.plus_ms(-minutes * MINUTE);
    let mut series = Series::new(ago(60), HOUR, MINUTE);
    for (metric, minutes, value) in [
        (Metric::Fsync, 30, 20),
        (Metric::Fsync, 3, 2_000),
        (Metric::Latency, 30, 1),
        (Metric::Latency, 3, 9),
    ] {
        series.record(metric, 1, ago(minutes), value);
    }
    let stopped_serving = Event::Member {
        pod: "orders-0".into(),
        event: MemberEvent::Role(MemberState::Leader, MemberState::NotServing),
    };
    let entries = vec![
        (ago(0), Event::Health { health: Health::AtRisk, maintenance: None }),
        (ago(1), stopped_serving.clone()),
        (ago(2), stopped_serving.clone()),
        (ago(8), Event::Settings),
    ];
    let spike = Event::Spike { myid: 1, metric: Metric::Fsync, from: 20, to: 2_000 };
    assert_eq!(
        rank_suspects(entries, &series, NOON),
        [(ago(8), Event::Settings), (ago(3), spike), (ago(1), stopped_serving)]
    );
}
