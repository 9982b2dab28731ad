//! Checks that a serving voter is removed only while all other voters are serving.

use std::time::Duration;

use crate::{clock::At, eyes::Timeline};

const READ_EVERY: Duration = Duration::from_millis(1_200);
/// The time within which a recovered member is observed. Members are polled twice a second, with a one-second timeout.
pub const ASKED_AGAIN: Duration = Duration::from_millis(1_700);

#[derive(Debug, PartialEq, Eq)]
pub enum Taken {
    Rightly,
    /// Another member went down so recently that Menagerie couldn't have known.
    InTheSameMoment,
    Wrongly(String),
}

/// Decides whether it was safe to remove the pod at the given time.
pub fn taken(seen: &Timeline, namespace: &str, pod: &str, at: At) -> Taken {
    let before = at.before(Duration::from_millis(1));
    let voters = seen.voters(namespace, before);
    // Removing a non-voter, a member that isn't serving or the only voter costs the others nothing.
    if voters.len() < 2 || !voters.iter().any(|voter| voter == pod) || !seen.served(namespace, pod, before) {
        return Taken::Rightly;
    }
    // The voters are read once a second. A member missing from the next list had already lost its vote.
    let next = seen.voters(namespace, at.after(READ_EVERY));
    let others = voters.iter().filter(|voter| *voter != pod && next.contains(voter));
    // Menagerie may have polled more recently than this test, so a member that is serving at the next poll counts as recovered.
    let out = |voter: &String| [before, at.after(ASKED_AGAIN)].into_iter().all(|at| !seen.served(namespace, voter, at));
    let lost: Vec<&str> = others.filter(|voter| out(voter)).map(String::as_str).collect();
    if lost.is_empty() {
        return Taken::Rightly;
    }
    if !lost.iter().any(|voter| seen.known_lost(namespace, voter, before)) {
        return Taken::InTheSameMoment;
    }
    let left = voters.len() - 1 - lost.len();
    let quorum = if 2 * left > voters.len() { "the others still held a quorum" } else { "the others held no quorum" };
    Taken::Wrongly(format!(
        "{pod} was removed at {at} while {} was missing: {left} of {} voters were left, {quorum}",
        lost.join(" and "),
        voters.len()
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OWN: &str = "harm-own";

    fn at(s: u64) -> At {
        At(s * 1_000)
    }

    fn three() -> Timeline {
        let mut seen = Timeline::default();
        for (pod, uid) in [("zk-0", "a"), ("zk-1", "b"), ("zk-2", "c")] {
            seen.pod(at(1), (OWN, pod), uid, "10.0.0.1", false);
            seen.answered(at(5), OWN, pod, uid, true);
        }
        seen.elects(at(5), OWN, vec!["zk-0".into(), "zk-1".into(), "zk-2".into()]);
        seen
    }

    #[test]
    fn removal_is_safe_while_all_others_serve() {
        assert_eq!(taken(&three(), OWN, "zk-0", at(10)), Taken::Rightly);
    }

    #[test]
    fn removal_is_unsafe_while_another_pod_terminates() {
        let mut seen = three();
        seen.pod(at(10), (OWN, "zk-1"), "b", "10.0.0.1", true);
        assert_eq!(taken(&seen, OWN, "zk-0", at(11)), Taken::InTheSameMoment);
        let Taken::Wrongly(why) = taken(&seen, OWN, "zk-0", at(13)) else { panic!("two of three are gone") };
        assert!(why.contains("while zk-1 was missing") && why.contains("no quorum"), "{why}");
    }

    #[test]
    fn member_serving_at_next_poll_counts_as_recovered() {
        let mut seen = three();
        seen.answered(at(10), OWN, "zk-1", "b", false);
        assert!(matches!(taken(&seen, OWN, "zk-0", at(30)), Taken::Wrongly(_)));
        seen.answered(at(31), OWN, "zk-1", "b", true);
        assert_eq!(taken(&seen, OWN, "zk-0", at(30)), Taken::Rightly);
    }

    #[test]
    fn removing_down_member_or_non_voter_is_safe() {
        let mut seen = three();
        seen.answered(at(10), OWN, "zk-1", "b", false);
        assert_eq!(taken(&seen, OWN, "zk-1", at(30)), Taken::Rightly);
        seen.elects(at(11), OWN, vec!["zk-1".into(), "zk-2".into()]);
        assert_eq!(taken(&seen, OWN, "zk-0", at(30)), Taken::Rightly);
    }
}
