use super::*;
use crate::{
    ensemble::{
        member::{Seen, Source, Srvr},
        owner_trouble::OwnerTrouble,
        zxid::Zxid,
    },
    plan::{
        GuardOutcome, Plan, RestartBy,
        example::{Example, ensemble},
    },
    timestamp::Timestamp,
};

const CLAIM: &str = "data-orders-0";

/// Returns each storage location: a claim, a claim being deleted, a share, the node, the pod, and unknown.
fn places() -> [Place; 6] {
    let claim = |deleting| Place::Claim { claim: CLAIM.into(), deleting };
    [claim(false), claim(true), Place::Outside, Place::Node, Place::Pod, Place::Unknown]
}

/// Builds an ensemble whose members have all responded and store their data in `location`.
fn of(voters: u8, place: &Place) -> Example {
    let srvr =
        Srvr { version: String::new(), zxid: Zxid(1), latency_avg_ms: 0.0, latency_max_ms: 0.0, connections: 0, outstanding: 0, znodes: 5 };
    let mut example = (1..=voters).fold(ensemble(voters), |example, myid| example.keeping(myid, place));
    for member in &mut example.status.members {
        member.srvr = Some(Seen { value: srvr.clone(), at: Timestamp::from_ms(0), from: Source::Srvr });
    }
    example
}

/// Returns the worst outcome of the data loss guards as a letter, or `-` if there are none.
fn said(plan: &Plan) -> char {
    let found = plan.guards.iter().filter(|guard| matches!(guard.fact, GuardFact::Copies(_)));
    match found.map(|guard| guard.outcome).min() {
        Some(GuardOutcome::Blocks) => 'B',
        Some(GuardOutcome::Warns) => 'w',
        Some(GuardOutcome::Passes) => 'p',
        None => '-',
    }
}

#[test]
fn no_action_destroys_last_copy() {
    type Deed = (&'static str, fn(&Example) -> Plan, &'static str, &'static str);
    let deeds: [Deed; 10] = [
        ("restart", |e| e.restart(), "-B-BBB", "-w-wwp"),
        ("restart by Kubernetes", |e| e.restart_by(RestartBy::Owner), "-B-BBB", "-B-BBw"),
        ("configure", |e| e.configure(&[], false), "-B-BBB", "-w-wwp"),
        ("configure, restart later", |e| e.configure(&[], true), "------", "------"),
        ("pod template", |e| e.pod_template(&[]), "-B-BBB", "-w-wwp"),
        ("upgrade", |e| e.upgrade("3.9.4"), "-B-BBB", "-w-wwp"),
        ("stop", |e| e.stop(), "-B-BBB", "-B-BBB"),
        ("delete, volumes stay", |e| e.delete(false), "-B-BBB", "-B-BBw"),
        ("delete with the data", |e| e.delete(true), "------", "------"),
        ("scale up", |e| e.scale(5), "------", "------"),
    ];
    for (name, deed, alone, of_three) in deeds {
        let table = |voters| -> String { places().iter().map(|place| said(&deed(&of(voters, place)))).collect() };
        assert_eq!((table(1).as_str(), table(3).as_str()), (alone, of_three), "{name}");
    }
}

#[test]
fn ephemeral_rollout_needs_quorum_aware_operator() {
    let table = |run: fn(Example) -> Example, deed: fn(&Example) -> Plan| -> String {
        places().iter().map(|place| said(&deed(&run(of(3, place))))).collect()
    };
    assert_eq!(table(Example::run_by_an_operator, |e| e.pod_template(&[])), "-w-wwp");
    assert_eq!(table(Example::run_by_an_operator, |e| e.upgrade("3.9.4")), "-w-wwp");
    assert_eq!(table(Example::run_by_an_operator, |e| e.restart_by(RestartBy::Owner)), "-B-BBw");
    assert_eq!(table(Example::run_by_stackable, |e| e.pod_template(&[])), "-B-BBw");
}

#[test]
fn deleting_declared_ephemeral_data_only_warns() {
    let declared =
        || of(3, &Place::Pod).run_by_an_operator().troubled(OwnerTrouble::EphemeralData { object: "ZookeeperCluster orders".into() });
    assert_eq!((said(&declared().delete(false)), said(&declared().restart_by(RestartBy::Owner))), ('w', 'B'));
}

#[test]
fn scale_down_must_retain_durable_copy() {
    let [stays, leaves, ..] = places();
    assert_eq!(said(&ensemble(3).scale(1)), '-');
    assert_eq!(said(&of(3, &stays).keeping(1, &leaves).scale(1)), 'B');
    assert_eq!(said(&of(3, &stays).keeping(1, &Place::Pod).scale(1)), 'B');
    assert_eq!(said(&of(3, &Place::Pod).scale(1)), '-', "no durable copy existed before");
    assert_eq!(said(&of(5, &stays).keeping(1, &leaves).scale(3)), '-', "two others stay");
}

#[test]
fn pending_or_stopped_members_risk_no_data() {
    let mut pending = of(1, &Place::Pod);
    pending.status.members[0].facts.as_mut().unwrap().phase = "Pending".into();
    assert_eq!(said(&pending.delete(false)), '-');
    assert_eq!(said(&of(3, &Place::Unknown).stopped(true).delete(false)), '-');
}

#[test]
fn lost_data_is_not_reported_as_retained() {
    let kept = |example: Example| example.delete(false).guards.into_iter().any(|guard| matches!(guard.fact, GuardFact::VolumesKept { .. }));
    let [stays, leaves, ..] = places();
    assert!(kept(of(3, &stays)));
    assert!(!kept(of(3, &Place::Pod)), "the retained claims hold no data");
    assert!(!kept(of(1, &leaves)));
}

#[test]
fn deleting_volumes_share_one_guard() {
    let [_, leaves, ..] = places();
    let plan = of(3, &leaves).stop();
    let claims = vec![CLAIM.to_owned(); 3];
    let pods = ["orders-0", "orders-1", "orders-2"].map(str::to_owned).to_vec();
    let copies = Copies { pods, lie: Perishes::OnDeletedVolumes { claims }, ending: Ending::Stop, held: false };
    assert_eq!(plan.obstacle(), Some(&GuardFact::Copies(copies)));
}
