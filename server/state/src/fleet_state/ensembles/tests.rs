use menagerie_core::observed::HostNames;
use menagerie_model::{MyId, Votes, ensemble::member::PeerType};

use super::*;
use crate::projection::fixtures::ensemble;

const NAMESPACE: &str = "prod";

fn name(name: &str) -> EnsembleName {
    EnsembleName::new("alpha", NAMESPACE, name)
}

/// Returns a StatefulSet as it is observed before any member has responded.
fn stateful_set(name: &str, members: u16) -> ObservedEnsemble {
    let mut observed = ensemble(name).voters(members).observed();
    observed.stateful_set = Some(name.to_owned());
    observed.uid = format!("uid-{name}").into();
    for member in &mut observed.members {
        member.names = HostNames { host: member.pod.clone(), services: vec![] };
    }
    observed
}

fn observe_all(sets: &[(&str, u16)]) -> Ensembles {
    let mut ensembles = Ensembles::default();
    sets.iter()
        .for_each(|(name, members)| drop(ensembles.observe(stateful_set(name, *members), None)));
    ensembles
}

fn config(voters: &[(MyId, &str)], observers: &[(MyId, &str)]) -> CommittedConfig {
    let hosts = |servers: &[(MyId, &str)]| {
        servers.iter().map(|(myid, host)| (*myid, (*host).to_owned())).collect()
    };
    let votes = Votes::equal(voters.iter().map(|(myid, _)| *myid));
    CommittedConfig {
        at: Timestamp::from_ms(0),
        voters: hosts(voters),
        observers: hosts(observers),
        votes,
    }
}

fn membership(ensembles: &Ensembles) -> Vec<(String, Vec<(MyId, String)>)> {
    let members = |entry: &EnsembleEntry| {
        entry.observed.members.iter().map(|member| (member.myid, member.pod.clone())).collect()
    };
    let mut all: Vec<_> =
        ensembles.by_name.iter().map(|(name, entry)| (name.name.clone(), members(entry))).collect();
    all.sort();
    all
}

fn members(pairs: &[(MyId, &str)]) -> Vec<(MyId, String)> {
    pairs.iter().map(|(myid, pod)| (*myid, (*pod).to_owned())).collect()
}

const THREE: [(MyId, &str); 3] =
    [(1, "fjord-1-0.fjord"), (2, "fjord-2-0.fjord"), (3, "fjord-3-0.fjord")];

#[test]
fn stateful_sets_merge_whichever_reports_the_config() {
    for reporter in ["fjord-1", "fjord-2", "fjord-3"] {
        let mut ensembles =
            observe_all(&[("fjord-3", 1), ("fjord-1", 1), ("fjord-2", 1), ("other", 3)]);
        let changed = ensembles.apply_config(&name(reporter), config(&THREE, &[]));
        let expected = members(&[(1, "fjord-1-0"), (2, "fjord-2-0"), (3, "fjord-3-0")]);
        assert_eq!(membership(&ensembles)[0], ("fjord-1".to_owned(), expected), "{reporter}");
        assert_eq!(
            (membership(&ensembles).len(), ensembles.ensemble_of(&name("fjord-3"))),
            (2, Some(&name("fjord-1")))
        );
        assert!(
            ["fjord-1", "fjord-2", "fjord-3"].iter().all(|part| changed.contains(&name(part))),
            "{changed:?}"
        );
        // Updating a part changes only the merged ensemble.
        assert_eq!(ensembles.observe(stateful_set("fjord-2", 2), None), name("fjord-1"));
        let grown = &membership(&ensembles)[0].1;
        assert_eq!((ensembles.by_name.len(), grown.len()), (2, 4));
        assert_eq!(ensembles.get(&name("fjord-1")).unwrap().observed.replicas, 4);
    }
}

#[test]
fn snapshots_open_survives_update_but_not_recreation() {
    let mut ensembles = observe_all(&[("ours", 3)]);
    Arc::make_mut(&mut ensembles.get_mut(&name("ours")).unwrap().observed).startup.snapshots_open =
        true;
    let is_open_after = |ensembles: &mut Ensembles, observed| {
        ensembles.observe(observed, None);
        ensembles.get(&name("ours")).unwrap().observed.startup.snapshots_open
    };
    assert!(is_open_after(&mut ensembles, stateful_set("ours", 5)));
    assert!(!is_open_after(
        &mut ensembles,
        ObservedEnsemble { uid: "made anew".into(), ..stateful_set("ours", 5) }
    ));
}

#[test]
fn merge_uses_voter_set_name_and_keeps_observer_ids() {
    let mut ensembles = observe_all(&[("indigo-readers", 2), ("indigo", 3)]);
    let voters = [(1, "indigo-0.nodes"), (2, "indigo-1.nodes"), (3, "indigo-2.nodes")];
    let observers =
        [(4, "indigo-readers-0.nodes.prod.svc"), (5, "indigo-readers-1.nodes.prod.svc")];
    ensembles.apply_config(&name("indigo-readers"), config(&voters, &observers));
    let merged = ensembles.get(&name("indigo")).unwrap();
    let roles: Vec<_> =
        merged.observed.members.iter().map(|member| (member.myid, member.peer_type)).collect();
    assert_eq!(
        roles[2..],
        [(3, PeerType::Participant), (4, PeerType::Observer), (5, PeerType::Observer)]
    );
}

#[test]
fn ids_follow_config_and_continue_for_unlisted_pods() {
    let mut ensembles = observe_all(&[("juniper", 4)]);
    ensembles.apply_config(
        &name("juniper"),
        config(
            &[(0, "juniper-0.juniper"), (1, "juniper-1.juniper"), (2, "juniper-2.juniper")],
            &[],
        ),
    );
    let ids: Vec<MyId> = ensembles
        .get(&name("juniper"))
        .unwrap()
        .observed
        .members
        .iter()
        .map(|member| member.myid)
        .collect();
    assert_eq!(ids, [0, 1, 2, 3]);
    ensembles.observe(stateful_set("juniper", 3), None);
    assert_eq!(membership(&ensembles)[0].1[0].0, 0, "an update must not restore the default IDs");
}

#[test]
fn sets_with_different_configs_stay_separate() {
    let mut ensembles = observe_all(&[("a", 1), ("b", 1)]);
    ensembles.apply_config(&name("b"), config(&[(1, "b-0.b")], &[]));
    // `a` lists a member whose own configuration doesn't list `a`.
    ensembles.apply_config(&name("a"), config(&[(1, "a-0.a"), (2, "b-0.b")], &[]));
    assert_eq!(membership(&ensembles).len(), 2);
    // In another namespace a pod of the same name is another pod.
    ensembles.apply_config(&name("a"), config(&[(1, "a-0.a"), (2, "b-0.b.test.svc")], &[]));
    assert_eq!(membership(&ensembles).len(), 2);
}

#[test]
fn removing_a_part_keeps_the_others() {
    let mut ensembles = observe_all(&[("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)]);
    ensembles.apply_config(&name("fjord-2"), config(&THREE, &[]));
    let all: HashSet<EnsembleName> = ["fjord-1", "fjord-2", "fjord-3"].map(name).into();
    assert!(ensembles.missing("alpha", &all).is_empty());
    let remaining: HashSet<EnsembleName> = ["fjord-1", "fjord-2"].map(name).into();
    assert_eq!(ensembles.missing("alpha", &remaining), [name("fjord-3")]);
    let changed = ensembles.remove(&name("fjord-3"));
    assert!(changed.contains(&name("fjord-1")));
    assert_eq!(
        membership(&ensembles).len(),
        2,
        "separate until a member reports the configuration again"
    );
    assert_eq!(ensembles.ensemble_of(&name("fjord-2")), None);
}

#[test]
fn part_removed_from_config_is_split_off() {
    let mut ensembles = observe_all(&[("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)]);
    ensembles.apply_config(&name("fjord-1"), config(&THREE, &[]));
    ensembles.apply_config(&name("fjord-1"), config(&THREE[..2], &[]));
    let names: Vec<String> = membership(&ensembles).into_iter().map(|(name, _)| name).collect();
    assert_eq!(names, ["fjord-1", "fjord-3"]);
}

#[test]
fn stored_config_applies_to_same_uid_until_members_report() {
    let stored = |uid: &str| StoredConfig {
        name: name("fjord-1"),
        uid: uid.into(),
        config: config(&THREE, &[]),
    };
    let sets = [("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)];
    let mut ensembles = observe_all(&sets);
    ensembles.set_stored_configs(vec![stored("uid-of-another")]);
    assert_eq!((ensembles.apply_stored_configs(None), ensembles.by_name.len()), (vec![], 3));

    // Parts that are observed later are merged too.
    let mut ensembles = observe_all(&sets[..2]);
    ensembles.set_stored_configs(vec![stored("uid-fjord-1")]);
    ensembles.apply_stored_configs(None);
    ensembles.observe(stateful_set("fjord-3", 1), None);
    assert_eq!(ensembles.apply_stored_configs(Some("beta")), vec![]);
    ensembles.apply_stored_configs(Some("alpha"));
    assert_eq!(membership(&ensembles).len(), 1);

    let current = CommittedConfig { at: Timestamp::from_ms(9), ..config(&THREE[..1], &[]) };
    ensembles.apply_config(&name("fjord-1"), current);
    assert_eq!(
        (ensembles.apply_stored_configs(None), ensembles.by_name.len()),
        (vec![], 3),
        "the reported configuration wins"
    );
}

#[test]
fn config_of_another_ensemble_is_rejected() {
    let mut ensembles = observe_all(&[("a", 3), ("b", 3)]);
    let b_config = config(&[(1, "b-0.b"), (2, "b-1.b"), (3, "b-2.b")], &[]);
    ensembles.apply_config(&name("a"), b_config.clone());
    let reported = |ensembles: &Ensembles, key: &str| {
        ensembles
            .get(&name(key))
            .map(|entry| (entry.reported.listed_ensemble.clone(), entry.reported.config.is_some()))
    };
    assert_eq!(reported(&ensembles, "a"), Some((Some("b".into()), false)));
    ensembles.apply_config(&name("b"), b_config);
    assert_eq!((reported(&ensembles, "b"), membership(&ensembles).len()), (Some((None, true)), 2));
    ensembles.apply_config(&name("a"), config(&[(1, "a-0.a"), (2, "a-1.a"), (3, "a-2.a")], &[]));
    assert_eq!(reported(&ensembles, "a"), Some((None, true)), "once it is corrected");
    // Unknown host names may be aliases of the ensemble's own members.
    ensembles.apply_config(&name("a"), config(&[(1, "zk1.example.com"), (2, "b-1.b")], &[]));
    assert_eq!(reported(&ensembles, "a"), Some((None, true)));
}
