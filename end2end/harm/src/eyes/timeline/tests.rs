use super::*;

const ZK: (&str, &str) = ("harm-own", "zk-0");

fn at(s: u64) -> At {
    At(s * 1_000)
}

fn seen() -> Timeline {
    let mut seen = Timeline::default();
    seen.pod(at(1), ZK, "a", "", false);
    seen.pod(at(2), ZK, "a", "10.0.0.1", false);
    seen.answered(at(10), ZK.0, ZK.1, "a", true);
    seen
}

#[test]
fn terminating_member_is_down_even_if_it_responds() {
    let mut seen = seen();
    assert!(!seen.known_lost(ZK.0, ZK.1, at(11)));
    seen.pod(at(20), ZK, "a", "10.0.0.1", true);
    seen.answered(at(21), ZK.0, ZK.1, "a", true);
    assert!(!seen.known_lost(ZK.0, ZK.1, at(21)), "the watch delay hasn't passed yet");
    assert!(seen.known_lost(ZK.0, ZK.1, at(22)));
    assert!(seen.served(ZK.0, ZK.1, at(19)) && !seen.served(ZK.0, ZK.1, at(20)));
}

#[test]
fn unresponsive_member_is_down_after_poll_delay() {
    let mut seen = seen();
    seen.answered(at(20), ZK.0, ZK.1, "a", false);
    assert!(!seen.known_lost(ZK.0, ZK.1, at(25)) && seen.known_lost(ZK.0, ZK.1, at(26)));
    seen.answered(at(30), ZK.0, ZK.1, "a", true);
    assert!(!seen.known_lost(ZK.0, ZK.1, at(40)));
}

#[test]
fn recreated_pod_is_tracked_by_uid() {
    let mut seen = seen();
    seen.gone(at(30), ZK.0, ZK.1, "a");
    assert!(seen.present(ZK.0).is_empty());
    seen.pod(at(31), ZK, "b", "10.0.0.2", false);
    seen.answered(at(32), ZK.0, ZK.1, "a", true);
    assert_eq!(seen.present(ZK.0), [("zk-0".into(), "b".into(), "10.0.0.2".into(), State::Out)]);
    assert_eq!((seen.uid(ZK.0, ZK.1, at(30)).unwrap(), seen.uid(ZK.0, ZK.1, at(31)).unwrap()), ("a".into(), "b".into()));
    assert!(seen.known_lost(ZK.0, "zk-9", at(1)), "an unknown pod counts as down");
}

#[test]
fn voters_are_looked_up_by_time() {
    let mut seen = Timeline::default();
    seen.elects(at(1), ZK.0, vec!["zk-0".into()]);
    seen.elects(at(5), ZK.0, vec!["zk-0".into(), "zk-1".into()]);
    assert_eq!((seen.voters(ZK.0, at(0)).len(), seen.voters(ZK.0, at(4)).len(), seen.voters(ZK.0, at(5)).len()), (0, 1, 2));
}
