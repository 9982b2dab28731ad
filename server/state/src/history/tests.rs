use menagerie_core::observed::ProbeMemory;
use menagerie_model::{
    Health, MemberState, Timestamp,
    ensemble::{
        member::{Load, Mntr, Seen, Source, Spent},
        series::{Metric, Series},
        timeline::{Event, MemberEvent},
    },
    timestamp::{HOUR, MINUTE},
};

use super::*;
use crate::ensembles::{Example, ensemble};

const NOON: Timestamp = Timestamp::from_ms(1_795_435_200_000);

fn three() -> Example {
    ensemble("orders").voters(3).leader(2)
}

#[test]
fn recorder_ignores_counters_and_keeps_states_in_order() {
    let mut recorder = Recorder::after(None);
    let mut look = |example: Example, ms| recorder.new_state(&example.status(), &example.observed(), NOON.plus_ms(ms));
    let whole = look(three(), 0).unwrap();
    assert_eq!(look(three().srvr(1, |srvr| srvr.outstanding = 7), 2_000), None);
    let hurt = look(three().down(3), -5 * MINUTE).unwrap();
    assert!(hurt.at > whole.at);
    let of_third = |what| Event::Member { pod: "orders-2".into(), what };
    let down = of_third(MemberEvent::Role(MemberState::Follower, MemberState::Down));
    assert_eq!(
        between(Some(&whole), &hurt),
        [of_third(MemberEvent::PodDeleted), down, Event::Health { health: Health::AtRisk, underway: None }]
    );

    let successor = |last| Recorder::after(Some(last)).new_state(&three().status(), &three().observed(), NOON.plus_ms(HOUR));
    assert_eq!(successor(whole), None);
    assert_eq!(between(Some(&hurt), &successor(hurt.clone()).unwrap())[0], Event::Recording { resumed: true });
}

#[test]
fn setting_event_requires_both_values() {
    let mut recorder = Recorder::after(None);
    let mut look = |tick_time| {
        let mut status = three().status();
        status.members[0].survey.settings[0] = tick_time;
        recorder.new_state(&status, &three().observed(), NOON)
    };
    let (unknown, told) = (look(None).unwrap(), look(Some(2_000)).unwrap());
    assert_eq!((between(Some(&unknown), &told), look(None)), (vec![], None));
    let what = MemberEvent::Setting { key: "tickTime".into(), from: 2_000, to: 3_000 };
    assert_eq!(between(Some(&told), &look(Some(3_000)).unwrap()), [Event::Member { pod: "orders-0".into(), what }]);
}

#[test]
fn sampler_records_interval_latency_with_gaps() {
    let (mut sampler, mut status) = (Sampler::default(), three().down(3).status());
    let mut memory = ProbeMemory::default();
    for (point, (count, ms)) in [(1_000, 90_000), (1_100, 90_050), (1_100, 90_050), (5, 5), (6, 45)].into_iter().enumerate() {
        let (at, load) = (NOON.plus_ms(point as i64 * 10_000), Load { requests: Some(Spent { count, ms }), ..Load::default() });
        memory.told(Seen { value: Mntr { load, ..Mntr::default() }, at, from: Source::Mntr });
        status.members[0].mntr.clone_from(&memory.mntr);
        assert_eq!(sampler.sample(&status, at, NOON), None);
    }
    sampler.sample(&status, NOON.plus_ms(50_000), NOON.plus_ms(45_000));
    let minute = sampler.sample(&status, NOON.plus_ms(-HOUR), NOON).expect("a clock that jumps ends the minute");
    assert_eq!(minute.peaks(Metric::Latency), [None, Some(5), Some(0), None, Some(400), None]);
    assert_eq!(minute.lines.iter().filter(|line| line.myid == 3).map(|line| line.metric).collect::<Vec<_>>(), [Metric::Role]);
}

#[test]
fn suspects_rank_actions_before_consequences() {
    let ago = |minutes: i64| NOON.plus_ms(-minutes * MINUTE);
    let mut numbers = Series::new(ago(60), HOUR, MINUTE);
    for (metric, minutes, value) in [(Metric::Fsync, 30, 20), (Metric::Fsync, 3, 2_000), (Metric::Latency, 30, 1), (Metric::Latency, 3, 9)]
    {
        numbers.note(metric, 1, ago(minutes), value);
    }
    let out = Event::Member { pod: "orders-0".into(), what: MemberEvent::Role(MemberState::Leader, MemberState::NotServing) };
    let entries = vec![
        (ago(0), Event::Health { health: Health::AtRisk, underway: None }),
        (ago(1), out.clone()),
        (ago(2), out.clone()),
        (ago(8), Event::Settings),
    ];
    let spike = Event::Spike { myid: 1, metric: Metric::Fsync, from: 20, to: 2_000 };
    assert_eq!(suspects(entries, &numbers, NOON), [(ago(8), Event::Settings), (ago(3), spike), (ago(1), out)]);
}
