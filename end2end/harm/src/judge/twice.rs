//! Checks that an operation doesn't replace the same member's pod twice.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use crate::{
    clock::At,
    eyes::{Act, Timeline, Who},
};

/// How long after a manual StatefulSet change the writes of controllers are attributed to it.
const BY_HAND: Duration = Duration::from_secs(180);

/// Returns whether a controller made this write because of a manual StatefulSet change, rather than for Menagerie.
pub fn follows_somebody(acts: &[Act], act: &Act) -> bool {
    let changed =
        |other: &&Act| other.who == Who::Somebody && other.resource.starts_with("statefulsets") && other.namespace == act.namespace;
    let before = |other: &Act| other.at <= act.at && act.at.since(other.at) < BY_HAND;
    matches!(act.who, Who::Controller(_)) && acts.iter().filter(changed).any(before)
}

/// Returns a message for each pod that was replaced more than `allowed` times in the interval. Ignores removals caused by a user.
pub fn replaced_twice(acts: &[Act], seen: &Timeline, namespace: &str, (from, to): (At, At), allowed: usize) -> Vec<String> {
    let mut ended = BTreeMap::<&str, BTreeSet<String>>::new();
    let here = acts.iter().filter(|act| act.namespace == namespace && (from..=to).contains(&act.at));
    for act in here.filter(|act| act.ends_pod() && act.who != Who::Somebody && !follows_somebody(acts, act)) {
        // Repeated requests for the same UID count once.
        ended.entry(&act.name).or_default().extend(seen.uid(namespace, &act.name, act.at));
    }
    ended
        .into_iter()
        .filter(|(_, uids)| uids.len() > allowed)
        .map(|(pod, uids)| format!("{pod} was replaced {} times", uids.len()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn deleted(s: u64, who: Who) -> Act {
        let (verb, resource) = ("delete".into(), "pods".into());
        Act { at: At(s * 1_000), who, verb, resource, namespace: "harm-own".into(), name: "zk-0".into() }
    }

    #[test]
    fn replacements_are_counted_by_uid() {
        let mut seen = Timeline::default();
        seen.pod(At(0), ("harm-own", "zk-0"), "a", "", false);
        seen.pod(At(5_000), ("harm-own", "zk-0"), "b", "", false);
        let told = |acts: &[Act]| replaced_twice(acts, &seen, "harm-own", (At(0), At(20_000)), 1);
        assert!(told(&[deleted(1, Who::Panel), deleted(2, Who::Panel)]).is_empty());
        assert!(told(&[deleted(1, Who::Panel), deleted(9, Who::Somebody)]).is_empty());
        assert_eq!(told(&[deleted(1, Who::Panel), deleted(9, Who::Panel)]), ["zk-0 was replaced 2 times"]);

        let controller = || deleted(9, Who::Controller("statefulset-controller".into()));
        assert_eq!(told(&[deleted(1, Who::Panel), controller()]).len(), 1);
        let by_hand = Act { resource: "statefulsets".into(), name: "zk".into(), ..deleted(2, Who::Somebody) };
        assert!(told(&[deleted(1, Who::Panel), by_hand, controller()]).is_empty(), "a user started the rollout");
    }
}
