use super::*;

const ZK: (&str, &str) = ("chaos-own", "zk-0");

fn at(s: u64) -> Timestamp {
    Timestamp(s * 1_000)
}

fn serving_member() -> Timeline {
    let mut timeline = Timeline::default();
    timeline.record_pod(at(1), ZK, "a", "", false);
    timeline.record_pod(at(2), ZK, "a", "10.0.0.1", false);
    timeline.record_poll(at(10), ZK.0, ZK.1, "a", true);
    timeline
}

#[test]
fn terminating_member_is_down_even_if_it_responds() {
    let mut timeline = serving_member();
    assert!(!timeline.was_known_down(ZK.0, ZK.1, at(11)));
    timeline.record_pod(at(20), ZK, "a", "10.0.0.1", true);
    timeline.record_poll(at(21), ZK.0, ZK.1, "a", true);
    assert!(!timeline.was_known_down(ZK.0, ZK.1, at(21)), "the watch delay hasn't passed yet");
    assert!(timeline.was_known_down(ZK.0, ZK.1, at(22)));
    assert!(timeline.was_serving(ZK.0, ZK.1, at(19)) && !timeline.was_serving(ZK.0, ZK.1, at(20)));
}

#[test]
fn unresponsive_member_is_down_after_poll_delay() {
    let mut timeline = serving_member();
    timeline.record_poll(at(20), ZK.0, ZK.1, "a", false);
    assert!(
        !timeline.was_known_down(ZK.0, ZK.1, at(25)) && timeline.was_known_down(ZK.0, ZK.1, at(26))
    );
    timeline.record_poll(at(30), ZK.0, ZK.1, "a", true);
    assert!(!timeline.was_known_down(ZK.0, ZK.1, at(40)));
}

#[test]
fn recreated_pod_is_tracked_by_uid() {
    let mut timeline = serving_member();
    timeline.record_deletion(at(30), ZK.0, ZK.1, "a");
    assert!(timeline.current_pods(ZK.0).is_empty());
    timeline.record_pod(at(31), ZK, "b", "10.0.0.2", false);
    timeline.record_poll(at(32), ZK.0, ZK.1, "a", true);
    assert_eq!(
        timeline.current_pods(ZK.0),
        [("zk-0".into(), "b".into(), "10.0.0.2".into(), PodState::NotServing)]
    );
    assert_eq!(
        (timeline.uid(ZK.0, ZK.1, at(30)).unwrap(), timeline.uid(ZK.0, ZK.1, at(31)).unwrap()),
        ("a".into(), "b".into())
    );
    assert!(timeline.was_known_down(ZK.0, "zk-9", at(1)), "an unknown pod counts as down");
}

#[test]
fn voters_are_looked_up_by_time() {
    let mut timeline = Timeline::default();
    timeline.record_voters(at(1), ZK.0, vec!["zk-0".into()]);
    timeline.record_voters(at(5), ZK.0, vec!["zk-0".into(), "zk-1".into()]);
    assert_eq!(
        (
            timeline.voters(ZK.0, at(0)).len(),
            timeline.voters(ZK.0, at(4)).len(),
            timeline.voters(ZK.0, at(5)).len()
        ),
        (0, 1, 2)
    );
}
