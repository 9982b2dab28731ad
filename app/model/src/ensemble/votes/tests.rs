use std::collections::HashMap;

use super::*;

/// Voter 1 has five of seven votes.
fn heavy() -> Votes {
    Votes::weighed(vec![vec![(1, 5), (2, 1), (3, 1)]])
}

/// Five voters in three groups.
fn grouped() -> Votes {
    Votes::weighed(vec![vec![(1, 1)], vec![(2, 1)], vec![(3, 1), (4, 1), (5, 1)]])
}

#[test]
fn equal_voters_are_a_plain_majority() {
    for voters in 1..=9 {
        let all: Vec<MyId> = (1..=voters).collect();
        for there in 0..=usize::from(voters) {
            let votes = Votes::equal(all.clone());
            assert_eq!(votes.hold(&all[..there]), there > usize::from(voters) / 2, "{there} of {voters}");
            let plain = crate::Quorum { voters: voters.into(), serving: there as u16 };
            assert_eq!(votes.survive(&all[..there]), plain.survives(), "{there} of {voters}");
        }
    }
}

#[test]
fn only_dominant_voter_is_critical() {
    let votes = heavy();
    assert!(votes.hold(&[1]) && !votes.hold(&[2, 3]));
    assert_eq!((votes.survive(&[1, 2, 3]), votes.survive(&[2, 3])), (Some(0), None));
    assert_eq!([1, 2, 3].map(|myid| votes.need(&[1, 2, 3], myid)), [true, false, false]);
    assert!(!votes.are_equal());
}

#[test]
fn quorum_needs_majority_in_majority_of_groups() {
    let votes = grouped();
    assert!(votes.hold(&[1, 2]) && !votes.hold(&[3, 4, 5]));
    assert_eq!(votes.survive(&[1, 2, 3, 4, 5]), Some(1));
    assert!(votes.need(&[2, 3, 4, 5], 2), "voter 2 is critical while voter 1 is down");
    assert!(!votes.need(&[2, 3, 4, 5], 5));
}

#[test]
fn zero_weight_is_ignored() {
    let votes = Votes::weighed(vec![vec![(1, 1), (2, 1), (3, 1), (4, 0)], vec![(5, 0)]]);
    assert!(votes.hold(&[1, 2]) && !votes.hold(&[1, 4, 5]));
    assert_eq!(votes.survive(&[1, 2, 3, 4, 5]), Some(1));
    assert!(!Votes::default().hold(&[1]) && !Votes::equal([]).hold(&[]));
}

/// Follows ZooKeeper's `QuorumHierarchical.containsQuorum` step by step, as a reference.
fn contains_quorum(groups: &[Vec<(MyId, u64)>], set: &[MyId]) -> bool {
    let mut server_group = HashMap::new();
    let mut group_weight: HashMap<usize, u64> = HashMap::new();
    for (gid, (sid, weight)) in groups.iter().enumerate().flat_map(|(gid, group)| group.iter().map(move |server| (gid, *server))) {
        server_group.insert(sid, (gid, weight));
        *group_weight.entry(gid).or_default() += weight;
    }
    let counted = groups.len() - group_weight.values().filter(|weight| **weight == 0).count();
    let mut expansion: HashMap<usize, u64> = HashMap::new();
    for (gid, weight) in set.iter().filter_map(|sid| server_group.get(sid)) {
        *expansion.entry(*gid).or_default() += weight;
    }
    !set.is_empty() && expansion.iter().filter(|(gid, weight)| **weight > group_weight[gid] / 2).count() > counted / 2
}

fn subsets(of: &[MyId]) -> impl Iterator<Item = Vec<MyId>> {
    (0..1_u32 << of.len()).map(|bits| of.iter().enumerate().filter(|(i, _)| bits >> i & 1 == 1).map(|(_, myid)| *myid).collect())
}

/// Puts six servers with weights from 0 to 5 in one to three groups, then checks every subset and every combination of failures against the
/// reference.
#[test]
fn quorum_and_tolerance_match_zookeeper() {
    let servers: Vec<MyId> = (1..=6).collect();
    let mut seed = 7_u64;
    let mut next = |below: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % below
    };
    for _ in 0..150 {
        let mut groups = vec![Vec::new(); 1 + next(3) as usize];
        for myid in &servers {
            let group = next(groups.len() as u64) as usize;
            groups[group].push((*myid, next(6)));
        }
        groups.retain(|group: &Vec<_>| !group.is_empty());
        let votes = Votes::weighed(groups.clone());
        for there in subsets(&servers) {
            assert_eq!(votes.hold(&there), contains_quorum(&groups, &there), "{there:?} of {groups:?}");
            let breaks = |lost: &Vec<MyId>| {
                let left: Vec<MyId> = there.iter().copied().filter(|myid| !lost.contains(myid)).collect();
                !contains_quorum(&groups, &left)
            };
            let fewest = subsets(&there).filter(breaks).map(|lost| lost.len() as u16).min();
            assert_eq!(votes.survive(&there), fewest.and_then(|fewest| fewest.checked_sub(1)), "{there:?} of {groups:?}");
        }
    }
}
