use std::collections::HashMap;

use super::*;

/// Voter 1 has five of seven votes.
fn heavy() -> Votes {
    Votes::weighted(vec![vec![(1, 5), (2, 1), (3, 1)]])
}

/// Five voters in three groups.
fn grouped() -> Votes {
    Votes::weighted(vec![vec![(1, 1)], vec![(2, 1)], vec![(3, 1), (4, 1), (5, 1)]])
}

#[test]
fn equal_voters_are_a_plain_majority() {
    for voters in 1..=9 {
        let all: Vec<MyId> = (1..=voters).collect();
        for serving in 0..=usize::from(voters) {
            let votes = Votes::equal(all.clone());
            assert_eq!(
                votes.has_quorum(&all[..serving]),
                serving > usize::from(voters) / 2,
                "{serving} of {voters}"
            );
            let majority = crate::Quorum { voters, serving: serving as u16 };
            assert_eq!(
                votes.fault_tolerance(&all[..serving]),
                majority.fault_tolerance(),
                "{serving} of {voters}"
            );
        }
    }
}

#[test]
fn only_dominant_voter_is_critical() {
    let votes = heavy();
    assert!(votes.has_quorum(&[1]) && !votes.has_quorum(&[2, 3]));
    assert_eq!(
        (votes.fault_tolerance(&[1, 2, 3]), votes.fault_tolerance(&[2, 3])),
        (Some(0), None)
    );
    assert_eq!([1, 2, 3].map(|myid| votes.is_critical(&[1, 2, 3], myid)), [true, false, false]);
    assert!(!votes.is_simple_majority());
}

#[test]
fn quorum_needs_majority_in_majority_of_groups() {
    let votes = grouped();
    assert!(votes.has_quorum(&[1, 2]) && !votes.has_quorum(&[3, 4, 5]));
    assert_eq!(votes.fault_tolerance(&[1, 2, 3, 4, 5]), Some(1));
    assert!(votes.is_critical(&[2, 3, 4, 5], 2), "voter 2 is critical while voter 1 is down");
    assert!(!votes.is_critical(&[2, 3, 4, 5], 5));
}

#[test]
fn zero_weight_is_ignored() {
    let votes = Votes::weighted(vec![vec![(1, 1), (2, 1), (3, 1), (4, 0)], vec![(5, 0)]]);
    assert!(votes.has_quorum(&[1, 2]) && !votes.has_quorum(&[1, 4, 5]));
    assert_eq!(votes.fault_tolerance(&[1, 2, 3, 4, 5]), Some(1));
    assert!(!Votes::default().has_quorum(&[1]) && !Votes::equal([]).has_quorum(&[]));
}

/// Follows ZooKeeper's `QuorumHierarchical.containsQuorum` step by step, as a reference.
fn contains_quorum(groups: &[Vec<(MyId, u64)>], set: &[MyId]) -> bool {
    let mut server_group = HashMap::new();
    let mut group_weight: HashMap<usize, u64> = HashMap::new();
    for (gid, (sid, weight)) in groups
        .iter()
        .enumerate()
        .flat_map(|(gid, group)| group.iter().map(move |server| (gid, *server)))
    {
        server_group.insert(sid, (gid, weight));
        *group_weight.entry(gid).or_default() += weight;
    }
    let group_count = groups.len() - group_weight.values().filter(|weight| **weight == 0).count();
    let mut expansion: HashMap<usize, u64> = HashMap::new();
    for (gid, weight) in set.iter().filter_map(|sid| server_group.get(sid)) {
        *expansion.entry(*gid).or_default() += weight;
    }
    !set.is_empty()
        && expansion.iter().filter(|(gid, weight)| **weight > group_weight[gid] / 2).count()
            > group_count / 2
}

fn subsets(servers: &[MyId]) -> impl Iterator<Item = Vec<MyId>> {
    (0..1_u32 << servers.len()).map(|bits| {
        servers
            .iter()
            .enumerate()
            .filter(|(i, _)| bits >> i & 1 == 1)
            .map(|(_, myid)| *myid)
            .collect()
    })
}

/// Puts six servers with weights from 0 to 5 in one to three groups, then checks every subset and
/// every combination of failures against the reference.
#[test]
fn quorum_and_tolerance_match_zookeeper() {
    let servers: Vec<MyId> = (1..=6).collect();
    let mut seed = 7_u64;
    let mut next = |bound: u64| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) % bound
    };
    for _ in 0..150 {
        let mut groups = vec![Vec::new(); 1 + next(3) as usize];
        for myid in &servers {
            let group = next(groups.len() as u64) as usize;
            groups[group].push((*myid, next(6)));
        }
        groups.retain(|group: &Vec<_>| !group.is_empty());
        let votes = Votes::weighted(groups.clone());
        for serving in subsets(&servers) {
            assert_eq!(
                votes.has_quorum(&serving),
                contains_quorum(&groups, &serving),
                "{serving:?} of {groups:?}"
            );
            let breaks = |lost: &Vec<MyId>| {
                let remaining: Vec<MyId> =
                    serving.iter().copied().filter(|myid| !lost.contains(myid)).collect();
                !contains_quorum(&groups, &remaining)
            };
            let fewest = subsets(&serving).filter(breaks).map(|lost| lost.len() as u16).min();
            assert_eq!(
                votes.fault_tolerance(&serving),
                fewest.and_then(|fewest| fewest.checked_sub(1)),
                "{serving:?} of {groups:?}"
            );
        }
    }
}
