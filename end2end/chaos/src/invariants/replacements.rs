//! Checks that an operation doesn't replace the same member's pod twice.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::{
    clock::Timestamp,
    monitor::{Actor, ApiWrite, Timeline},
};

/// How long after a manual StatefulSet change the writes of controllers are attributed to it.
const MANUAL_CHANGE_WINDOW: Duration = Duration::from_secs(180);

/// Returns whether a controller made this write because of a manual StatefulSet change, rather than
/// for Menagerie.
pub fn follows_manual_change(writes: &[ApiWrite], write: &ApiWrite) -> bool {
    let is_manual_change = |other: &&ApiWrite| {
        other.actor == Actor::User
            && other.resource.starts_with("statefulsets")
            && other.namespace == write.namespace
    };
    let is_recent =
        |other: &ApiWrite| other.at <= write.at && write.at.since(other.at) < MANUAL_CHANGE_WINDOW;
    matches!(write.actor, Actor::Controller(_))
        && writes.iter().filter(is_manual_change).any(is_recent)
}

/// Returns a message for each pod that was replaced more than `allowed` times in the interval.
/// Ignores removals caused by a user.
pub fn find_repeated_replacements(
    writes: &[ApiWrite],
    timeline: &Timeline,
    namespace: &str,
    (from, to): (Timestamp, Timestamp),
    allowed: usize,
) -> Vec<String> {
    let mut removed = BTreeMap::<&str, BTreeSet<String>>::new();
    let relevant = writes
        .iter()
        .filter(|write| write.namespace == namespace && (from..=to).contains(&write.at));
    for write in relevant.filter(|write| {
        write.removes_pod() && write.actor != Actor::User && !follows_manual_change(writes, write)
    }) {
        // Repeated requests for the same UID count once.
        removed.entry(&write.name).or_default().extend(timeline.uid(
            namespace,
            &write.name,
            write.at,
        ));
    }
    removed
        .into_iter()
        .filter(|(_, uids)| uids.len() > allowed)
        .map(|(pod, uids)| format!("{pod} was replaced {} times", uids.len()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn deletion(s: u64, actor: Actor) -> ApiWrite {
        let verb = "delete".into();
        let resource = "pods".into();
        ApiWrite {
            at: Timestamp(s * 1_000),
            actor,
            verb,
            resource,
            namespace: "chaos-own".into(),
            name: "zk-0".into(),
        }
    }

    #[test]
    fn replacements_are_counted_by_uid() {
        let mut timeline = Timeline::default();
        timeline.record_pod(Timestamp(0), ("chaos-own", "zk-0"), "a", "", false);
        timeline.record_pod(Timestamp(5_000), ("chaos-own", "zk-0"), "b", "", false);
        let check = |writes: &[ApiWrite]| {
            find_repeated_replacements(
                writes,
                &timeline,
                "chaos-own",
                (Timestamp(0), Timestamp(20_000)),
                1,
            )
        };
        assert!(check(&[deletion(1, Actor::Menagerie), deletion(2, Actor::Menagerie)]).is_empty());
        assert!(check(&[deletion(1, Actor::Menagerie), deletion(9, Actor::User)]).is_empty());
        assert_eq!(
            check(&[deletion(1, Actor::Menagerie), deletion(9, Actor::Menagerie)]),
            ["zk-0 was replaced 2 times"]
        );

        let controller = || deletion(9, Actor::Controller("statefulset-controller".into()));
        assert_eq!(check(&[deletion(1, Actor::Menagerie), controller()]).len(), 1);
        let manual_change = ApiWrite {
            resource: "statefulsets".into(),
            name: "zk".into(),
            ..deletion(2, Actor::User)
        };
        assert!(
            check(&[deletion(1, Actor::Menagerie), manual_change, controller()]).is_empty(),
            "a user started the rollout"
        );
    }
}
