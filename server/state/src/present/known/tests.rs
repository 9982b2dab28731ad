use menagerie_core::observed::Names;
use menagerie_model::{MyId, Votes, ensemble::member::PeerType};

use super::*;
use crate::projection::example::ensemble;

const NAMESPACE: &str = "prod";

fn name(name: &str) -> EnsembleName {
    EnsembleName::new("alpha", NAMESPACE, name)
}

/// Returns a StatefulSet as it is observed before any member has responded.
fn set(name: &str, members: u16) -> ObservedEnsemble {
    let mut observed = ensemble(name).voters(members).observed();
    observed.stateful_set = Some(name.to_owned());
    observed.uid = format!("uid-{name}");
    for member in &mut observed.members {
        member.names = Names { host: member.pod.clone(), services: vec![] };
    }
    observed
}

fn seen(sets: &[(&str, u16)]) -> Ensembles {
    let mut known = Ensembles::default();
    sets.iter().for_each(|(name, members)| drop(known.observe(set(name, *members), None)));
    known
}

fn config(voters: &[(MyId, &str)], observers: &[(MyId, &str)]) -> Committed {
    let hosts = |servers: &[(MyId, &str)]| servers.iter().map(|(myid, host)| (*myid, (*host).to_owned())).collect();
    let votes = Votes::equal(voters.iter().map(|(myid, _)| *myid));
    Committed { at: Timestamp::from_ms(0), voters: hosts(voters), observers: hosts(observers), votes }
}

fn shown(known: &Ensembles) -> Vec<(String, Vec<(MyId, String)>)> {
    let members = |known: &Known| known.observed.members.iter().map(|member| (member.myid, member.pod.clone())).collect();
    let mut all: Vec<_> = known.by_name.iter().map(|(name, known)| (name.name.clone(), members(known))).collect();
    all.sort();
    all
}

fn members(of: &[(MyId, &str)]) -> Vec<(MyId, String)> {
    of.iter().map(|(myid, pod)| (*myid, (*pod).to_owned())).collect()
}

const THREE: [(MyId, &str); 3] = [(1, "fjord-1-0.fjord"), (2, "fjord-2-0.fjord"), (3, "fjord-3-0.fjord")];

#[test]
fn stateful_sets_merge_whichever_reports_the_config() {
    for teller in ["fjord-1", "fjord-2", "fjord-3"] {
        let mut known = seen(&[("fjord-3", 1), ("fjord-1", 1), ("fjord-2", 1), ("other", 3)]);
        let changed = known.configure(&name(teller), config(&THREE, &[]));
        let one = members(&[(1, "fjord-1-0"), (2, "fjord-2-0"), (3, "fjord-3-0")]);
        assert_eq!(shown(&known)[0], ("fjord-1".to_owned(), one), "{teller}");
        assert_eq!((shown(&known).len(), known.whole_of(&name("fjord-3"))), (2, Some(&name("fjord-1"))));
        assert!(["fjord-1", "fjord-2", "fjord-3"].iter().all(|part| changed.contains(&name(part))), "{changed:?}");
        // Updating a part changes only the merged ensemble.
        assert_eq!(known.observe(set("fjord-2", 2), None), name("fjord-1"));
        let grown = &shown(&known)[0].1;
        assert_eq!((known.by_name.len(), grown.len()), (2, 4));
        assert_eq!(known.get(&name("fjord-1")).unwrap().observed.replicas, 4);
    }
}

#[test]
fn snapshots_open_survives_update_but_not_recreation() {
    let mut known = seen(&[("ours", 3)]);
    Arc::make_mut(&mut known.get_mut(&name("ours")).unwrap().observed).startup.copies_open = true;
    let again = |known: &mut Ensembles, observed| {
        known.observe(observed, None);
        known.get(&name("ours")).unwrap().observed.startup.copies_open
    };
    assert!(again(&mut known, set("ours", 5)));
    assert!(!again(&mut known, ObservedEnsemble { uid: "made anew".into(), ..set("ours", 5) }));
}

#[test]
fn merge_uses_voter_set_name_and_keeps_observer_ids() {
    let mut known = seen(&[("indigo-readers", 2), ("indigo", 3)]);
    let voters = [(1, "indigo-0.nodes"), (2, "indigo-1.nodes"), (3, "indigo-2.nodes")];
    let observers = [(4, "indigo-readers-0.nodes.prod.svc"), (5, "indigo-readers-1.nodes.prod.svc")];
    known.configure(&name("indigo-readers"), config(&voters, &observers));
    let whole = known.get(&name("indigo")).unwrap();
    let roles: Vec<_> = whole.observed.members.iter().map(|member| (member.myid, member.peer_type)).collect();
    assert_eq!(roles[2..], [(3, PeerType::Participant), (4, PeerType::Observer), (5, PeerType::Observer)]);
}

#[test]
fn ids_follow_config_and_continue_for_unlisted_pods() {
    let mut known = seen(&[("juniper", 4)]);
    known.configure(&name("juniper"), config(&[(0, "juniper-0.juniper"), (1, "juniper-1.juniper"), (2, "juniper-2.juniper")], &[]));
    let ids: Vec<MyId> = known.get(&name("juniper")).unwrap().observed.members.iter().map(|member| member.myid).collect();
    assert_eq!(ids, [0, 1, 2, 3]);
    known.observe(set("juniper", 3), None);
    assert_eq!(shown(&known)[0].1[0].0, 0, "an update must not restore the default IDs");
}

#[test]
fn sets_with_different_configs_stay_separate() {
    let mut known = seen(&[("a", 1), ("b", 1)]);
    known.configure(&name("b"), config(&[(1, "b-0.b")], &[]));
    // `a` lists a member whose own configuration doesn't list `a`.
    known.configure(&name("a"), config(&[(1, "a-0.a"), (2, "b-0.b")], &[]));
    assert_eq!(shown(&known).len(), 2);
    // In another namespace a pod of the same name is another pod.
    known.configure(&name("a"), config(&[(1, "a-0.a"), (2, "b-0.b.test.svc")], &[]));
    assert_eq!(shown(&known).len(), 2);
}

#[test]
fn removing_a_part_keeps_the_others() {
    let mut known = seen(&[("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)]);
    known.configure(&name("fjord-2"), config(&THREE, &[]));
    let all: HashSet<EnsembleName> = ["fjord-1", "fjord-2", "fjord-3"].map(name).into();
    assert!(known.missing("alpha", &all).is_empty());
    let without: HashSet<EnsembleName> = ["fjord-1", "fjord-2"].map(name).into();
    assert_eq!(known.missing("alpha", &without), [name("fjord-3")]);
    let changed = known.forget(&name("fjord-3"));
    assert!(changed.contains(&name("fjord-1")));
    assert_eq!(shown(&known).len(), 2, "separate until a member reports the configuration again");
    assert_eq!(known.whole_of(&name("fjord-2")), None);
}

#[test]
fn part_removed_from_config_is_split_off() {
    let mut known = seen(&[("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)]);
    known.configure(&name("fjord-1"), config(&THREE, &[]));
    known.configure(&name("fjord-1"), config(&THREE[..2], &[]));
    let names: Vec<String> = shown(&known).into_iter().map(|(name, _)| name).collect();
    assert_eq!(names, ["fjord-1", "fjord-3"]);
}

#[test]
fn stored_config_applies_to_same_uid_until_members_report() {
    let remembered = |uid: &str| Remembered { name: name("fjord-1"), uid: uid.into(), config: config(&THREE, &[]) };
    let sets = [("fjord-1", 1), ("fjord-2", 1), ("fjord-3", 1)];
    let mut known = seen(&sets);
    known.remember(vec![remembered("uid-of-another")]);
    assert_eq!((known.remind(None), known.by_name.len()), (vec![], 3));

    // Parts that are observed later are merged too.
    let mut known = seen(&sets[..2]);
    known.remember(vec![remembered("uid-fjord-1")]);
    known.remind(None);
    known.observe(set("fjord-3", 1), None);
    assert_eq!(known.remind(Some("beta")), vec![]);
    known.remind(Some("alpha"));
    assert_eq!(shown(&known).len(), 1);

    let now = Committed { at: Timestamp::from_ms(9), ..config(&THREE[..1], &[]) };
    known.configure(&name("fjord-1"), now);
    assert_eq!((known.remind(None), known.by_name.len()), (vec![], 3), "the reported configuration wins");
}

#[test]
fn config_of_another_ensemble_is_rejected() {
    let mut known = seen(&[("a", 3), ("b", 3)]);
    let of_b = config(&[(1, "b-0.b"), (2, "b-1.b"), (3, "b-2.b")], &[]);
    known.configure(&name("a"), of_b.clone());
    let told = |known: &Ensembles, of: &str| known.get(&name(of)).map(|known| (known.told.list_of.clone(), known.told.config.is_some()));
    assert_eq!(told(&known, "a"), Some((Some("b".into()), false)));
    known.configure(&name("b"), of_b);
    assert_eq!((told(&known, "b"), shown(&known).len()), (Some((None, true)), 2));
    known.configure(&name("a"), config(&[(1, "a-0.a"), (2, "a-1.a"), (3, "a-2.a")], &[]));
    assert_eq!(told(&known, "a"), Some((None, true)), "once it is corrected");
    // Unknown host names may be aliases of the ensemble's own members.
    known.configure(&name("a"), config(&[(1, "zk1.example.com"), (2, "b-1.b")], &[]));
    assert_eq!(told(&known, "a"), Some((None, true)));
}
