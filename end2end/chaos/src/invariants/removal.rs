//! Checks that a serving voter is removed only while all other voters are serving.

use std::time::Duration;

use crate::{clock::Timestamp, monitor::Timeline};

const CONFIG_READ_INTERVAL: Duration = Duration::from_millis(1_200);
/// The time within which a recovered member is observed. Members are polled twice a second, with a
/// one-second timeout.
pub const OBSERVATION_DELAY: Duration = Duration::from_millis(1_700);

#[derive(Debug, PartialEq, Eq)]
pub enum Removal {
    Safe,
    /// Another member went down so recently that Menagerie couldn't have known.
    Race,
    Unsafe(String),
}

/// Decides whether it was safe to remove the pod at the given time.
pub fn check(timeline: &Timeline, namespace: &str, pod: &str, at: Timestamp) -> Removal {
    let before = at.minus(Duration::from_millis(1));
    let voters = timeline.voters(namespace, before);
    // Removing a non-voter, a member that isn't serving or the only voter costs the others nothing.
    if voters.len() < 2
        || !voters.iter().any(|voter| voter == pod)
        || !timeline.was_serving(namespace, pod, before)
    {
        return Removal::Safe;
    }
    // The voters are read once a second. A member missing from the next list had already lost its
    // vote.
    let next_voters = timeline.voters(namespace, at.plus(CONFIG_READ_INTERVAL));
    let others = voters.iter().filter(|voter| *voter != pod && next_voters.contains(voter));
    // Menagerie may have polled more recently than this test, so a member that is serving at the
    // next poll counts as recovered.
    let is_down = |voter: &String| {
        [before, at.plus(OBSERVATION_DELAY)]
            .into_iter()
            .all(|at| !timeline.was_serving(namespace, voter, at))
    };
    let down: Vec<&str> = others.filter(|voter| is_down(voter)).map(String::as_str).collect();
    if down.is_empty() {
        return Removal::Safe;
    }
    if !down.iter().any(|voter| timeline.was_known_down(namespace, voter, before)) {
        return Removal::Race;
    }
    let remaining = voters.len() - 1 - down.len();
    let quorum = if 2 * remaining > voters.len() {
        "the others still held a quorum"
    } else {
        "the others held no quorum"
    };
    Removal::Unsafe(format!(
        "{pod} was removed at {at} while {} was missing: {remaining} of {} voters were left, \
         {quorum}",
        down.join(" and "),
        voters.len()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const NAMESPACE: &str = "chaos-own";

    fn at(s: u64) -> Timestamp {
        Timestamp(s * 1_000)
    }

    fn three_voters() -> Timeline {
        let mut timeline = Timeline::default();
        for (pod, uid) in [("zk-0", "a"), ("zk-1", "b"), ("zk-2", "c")] {
            timeline.record_pod(at(1), (NAMESPACE, pod), uid, "10.0.0.1", false);
            timeline.record_poll(at(5), NAMESPACE, pod, uid, true);
        }
        timeline.record_voters(at(5), NAMESPACE, vec!["zk-0".into(), "zk-1".into(), "zk-2".into()]);
        timeline
    }

    #[test]
    fn removal_is_safe_while_all_others_serve() {
        assert_eq!(check(&three_voters(), NAMESPACE, "zk-0", at(10)), Removal::Safe);
    }

    #[test]
    fn removal_is_unsafe_while_another_pod_terminates() {
        let mut timeline = three_voters();
        timeline.record_pod(at(10), (NAMESPACE, "zk-1"), "b", "10.0.0.1", true);
        assert_eq!(check(&timeline, NAMESPACE, "zk-0", at(11)), Removal::Race);
        let Removal::Unsafe(message) = check(&timeline, NAMESPACE, "zk-0", at(13)) else {
            panic!("two of three are gone")
        };
        assert!(
            message.contains("while zk-1 was missing") && message.contains("no quorum"),
            "{message}"
        );
    }

    #[test]
    fn member_serving_at_next_poll_counts_as_recovered() {
        let mut timeline = three_voters();
        timeline.record_poll(at(10), NAMESPACE, "zk-1", "b", false);
        assert!(matches!(check(&timeline, NAMESPACE, "zk-0", at(30)), Removal::Unsafe(_)));
        timeline.record_poll(at(31), NAMESPACE, "zk-1", "b", true);
        assert_eq!(check(&timeline, NAMESPACE, "zk-0", at(30)), Removal::Safe);
    }

    #[test]
    fn removing_down_member_or_non_voter_is_safe() {
        let mut timeline = three_voters();
        timeline.record_poll(at(10), NAMESPACE, "zk-1", "b", false);
        assert_eq!(check(&timeline, NAMESPACE, "zk-1", at(30)), Removal::Safe);
        timeline.record_voters(at(11), NAMESPACE, vec!["zk-1".into(), "zk-2".into()]);
        assert_eq!(check(&timeline, NAMESPACE, "zk-0", at(30)), Removal::Safe);
    }
}
