use menagerie_model::{
    Votes,
    actions::{delete::DeleteFact, restart::RestartBy},
    ensemble::{
        member::{Observation, Source, Srvr},
        operator_problem::OperatorProblem,
    },
    plan::{GuardOutcome, Plan},
    timestamp::Timestamp,
    zxid::Zxid,
};

use super::*;
use crate::example::{Example, ensemble};

const CLAIM: &str = "data-orders-0";

/// Returns each storage location: a claim, a claim being deleted, a share, the node, the pod, and
/// unknown.
fn locations() -> [StorageLocation; 6] {
    let claim = |deleting| StorageLocation::Claim { claim: CLAIM.into(), deleting };
    [
        claim(false),
        claim(true),
        StorageLocation::External,
        StorageLocation::Node,
        StorageLocation::Pod,
        StorageLocation::Unknown,
    ]
}

/// Builds an ensemble whose members have all responded and store their data in `location`.
fn stored_in(voters: u16, location: &StorageLocation) -> Example {
    let srvr = Srvr {
        version: String::new(),
        zxid: Zxid(1),
        latency_avg_ms: 0.0,
        latency_max_ms: 0.0,
        connections: 0,
        outstanding: 0,
        znodes: 5,
    };
    let mut example =
        (1..=voters).fold(ensemble(voters), |example, myid| example.with_storage(myid, location));
    for member in &mut example.status.members {
        member.srvr = Some(Observation {
            value: srvr.clone(),
            at: Timestamp::from_ms(0),
            from: Source::Srvr,
        });
    }
    example
}

/// Returns the worst outcome of the data loss guards as a letter, or `-` if there are none.
fn outcome(plan: &Plan) -> char {
    let guards = plan.guards.iter().filter(|guard| matches!(guard.fact, GuardFact::DataAtRisk(_)));
    match guards.map(|guard| guard.outcome).min() {
        Some(GuardOutcome::Blocks) => 'B',
        Some(GuardOutcome::Warns) => 'w',
        Some(GuardOutcome::Passes) => 'p',
        None => '-',
    }
}

#[test]
fn restart_spares_volatile_voter_that_is_a_quorum_alone() {
    for (weight, expected) in [(2, 'w'), (3, 'B')] {
        let mut example = stored_in(3, &StorageLocation::Pod);
        example.status.weights = Some(Votes::weighted(vec![vec![(1, weight), (2, 1), (3, 1)]]));
        assert_eq!(outcome(&example.restart()), expected, "{weight}");
    }
}

#[test]
fn no_action_destroys_last_copy() {
    type Case = (&'static str, fn(&Example) -> Plan, &'static str, &'static str);
    let cases: [Case; 10] = [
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
    for (name, action, expected_one, expected_three) in cases {
        let table = |voters| -> String {
            locations()
                .iter()
                .map(|location| outcome(&action(&stored_in(voters, location))))
                .collect()
        };
        assert_eq!(
            (table(1).as_str(), table(3).as_str()),
            (expected_one, expected_three),
            "{name}"
        );
    }
}

#[test]
fn ephemeral_rollout_needs_quorum_aware_operator() {
    let table = |with_owner: fn(Example) -> Example, action: fn(&Example) -> Plan| -> String {
        locations()
            .iter()
            .map(|location| outcome(&action(&with_owner(stored_in(3, location)))))
            .collect()
    };
    assert_eq!(table(Example::run_by_pravega, |e| e.pod_template(&[])), "-w-wwp");
    assert_eq!(table(Example::run_by_pravega, |e| e.upgrade("3.9.4")), "-w-wwp");
    assert_eq!(table(Example::run_by_pravega, |e| e.restart_by(RestartBy::Owner)), "-B-BBw");
    assert_eq!(table(Example::run_by_stackable, |e| e.pod_template(&[])), "-B-BBw");
}

#[test]
fn deleting_declared_ephemeral_data_only_warns() {
    let declared = || {
        stored_in(3, &StorageLocation::Pod).run_by_pravega().with_problem(
            OperatorProblem::EphemeralData { object: "ZookeeperCluster orders".into() },
        )
    };
    assert_eq!(
        (outcome(&declared().delete(false)), outcome(&declared().restart_by(RestartBy::Owner))),
        ('w', 'B')
    );
}

#[test]
fn scale_down_must_retain_durable_copy() {
    let [durable, deleting, ..] = locations();
    assert_eq!(outcome(&ensemble(3).scale(1)), '-');
    assert_eq!(outcome(&stored_in(3, &durable).with_storage(1, &deleting).scale(1)), 'B');
    assert_eq!(
        outcome(&stored_in(3, &durable).with_storage(1, &StorageLocation::Pod).scale(1)),
        'B'
    );
    assert_eq!(
        outcome(&stored_in(3, &StorageLocation::Pod).scale(1)),
        '-',
        "no durable copy existed before"
    );
    assert_eq!(
        outcome(&stored_in(5, &durable).with_storage(1, &deleting).scale(3)),
        '-',
        "two others stay"
    );
}

#[test]
fn pending_or_stopped_members_risk_no_data() {
    let mut pending = stored_in(1, &StorageLocation::Pod);
    pending.status.members[0].facts_mut().unwrap().phase = "Pending".into();
    assert_eq!(outcome(&pending.delete(false)), '-');
    assert_eq!(outcome(&stored_in(3, &StorageLocation::Unknown).stopped(true).delete(false)), '-');
}

#[test]
fn lost_data_is_not_reported_as_retained() {
    let reports_retained = |example: Example| {
        example.delete(false).guards.into_iter().any(|guard| {
            matches!(guard.fact, GuardFact::Delete(DeleteFact::VolumesRetained { .. }))
        })
    };
    let [durable, deleting, ..] = locations();
    assert!(reports_retained(stored_in(3, &durable)));
    assert!(
        !reports_retained(stored_in(3, &StorageLocation::Pod)),
        "the retained claims hold no data"
    );
    assert!(!reports_retained(stored_in(1, &deleting)));
}

#[test]
fn deleting_volumes_share_one_guard() {
    let [_, deleting, ..] = locations();
    let plan = stored_in(3, &deleting).stop();
    let claims = vec![CLAIM.to_owned(); 3];
    let pods = ["orders-0", "orders-1", "orders-2"].map(str::to_owned).to_vec();
    let at_risk = DataAtRisk {
        pods,
        storage: VolatileStorage::OnDeletedVolumes { claims },
        termination: Termination::Stop,
        is_replicated: false,
    };
    assert_eq!(plan.blocker(), Some(&GuardFact::DataAtRisk(at_risk)));
}
