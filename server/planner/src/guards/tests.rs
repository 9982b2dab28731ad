use menagerie_model::{
    actions::{
        delete::DeleteFact,
        restart::{RestartBy, RestartFact, TriggerBlocker},
        settings::{SettingChange, SettingKey},
        size::ScaleFact,
    },
    ensemble::{
        deployer::{Deployer, DeployerKind},
        driver::RolloutBlocker,
        operator_problem::OperatorProblem,
    },
    plan::{Guard, GuardFact, GuardOutcome, PlanVerdict},
};

use crate::example::{Example, ensemble};

#[test]
fn unfinished_operator_scaling_blocks_changes() {
    let settled = || ensemble(5).run_by_pravega();
    let cases: [(Example, (u16, u16, u16)); 5] = [
        // Five are declared, but the StatefulSet still has three replicas.
        (ensemble(3).run_by_pravega().with_declared_size(5), (5, 3, 3)),
        // Three are declared, but five still exist.
        (settled().with_declared_size(3), (3, 5, 5)),
        // All pods exist, but one has no vote yet.
        (settled().observer(5), (5, 5, 4)),
        // The first member of a new ensemble of three is the only voter.
        (ensemble(3).run_by_pravega().observer(2).observer(3), (3, 3, 1)),
        // A pod beyond the replicas hasn't terminated yet.
        (settled().with_declared_size(4).with_replicas(4), (4, 4, 5)),
    ];
    for (example, (declared, replicas, voters)) in cases {
        let object = "ZookeeperCluster orders".to_owned();
        let fact =
            GuardFact::Scale(ScaleFact::SizeUnsettled { object, declared, replicas, voters });
        let change =
            [SettingChange { key: SettingKey::TickTime, before: None, after: Some("3000".into()) }];
        let plans = [
            example.restart(),
            example.restart_by(RestartBy::Owner),
            example.scale(7),
            example.upgrade("3.9.4"),
            example.configure(&change, false),
            example.configure(&change, true),
        ];
        for plan in plans {
            assert_eq!(plan.verdict, PlanVerdict::Blocked);
            assert!(
                plan.guards
                    .iter()
                    .any(|guard| guard.outcome == GuardOutcome::Blocks && guard.fact == fact),
                "{:?} {:?}",
                plan.intent,
                plan.guards
            );
        }
    }
    for plan in [settled().restart(), settled().restart_by(RestartBy::Owner), settled().scale(7)] {
        assert_eq!(plan.blocker(), None);
    }
    assert_eq!(
        ensemble(5).observer(5).restart().blocker(),
        None,
        "without an operator, an observer doesn't block"
    );
}

#[test]
fn missing_operator_record_blocks_scaling() {
    let missing = OperatorProblem::RecordMissing { object: "ZookeeperCluster orders".into() };
    let example = ensemble(3).run_by_pravega().with_problem(missing.clone());
    assert_eq!(
        example.scale(5).blocker(),
        Some(&GuardFact::OperatorProblem { problem: missing.clone() })
    );
    assert_eq!(example.restart().blocker(), None, "pods are deleted without the operator");
    assert_eq!(
        example.restart_by(RestartBy::Owner).blocker(),
        Some(&GuardFact::OperatorProblem { problem: missing })
    );
}

#[test]
fn parent_object_blocks_changes_but_not_restart() {
    let with_parent = || ensemble(3).run_by_pravega().with_parent("SolrCloud");
    let managed = GuardFact::ManagedByOther { kind: "SolrCloud".into(), name: "umber".into() };
    let change =
        [SettingChange { key: SettingKey::TickTime, before: None, after: Some("3000".into()) }];
    for plan in [
        with_parent().scale(5),
        with_parent().upgrade("3.9.4"),
        with_parent().configure(&change, false),
        with_parent().delete(false),
    ] {
        assert_eq!(
            (plan.verdict, plan.guards[0].outcome),
            (PlanVerdict::Blocked, GuardOutcome::Blocks)
        );
        assert!(plan.guards.iter().any(|guard| guard.fact == managed), "{:?}", plan.guards);
    }
    assert_ne!(with_parent().restart().verdict, PlanVerdict::Blocked);
}

#[test]
fn deployer_warns_of_changes_but_not_of_restart() {
    let deployer =
        Deployer { kind: DeployerKind::ArgoApplication, namespace: None, name: "orders".into() };
    let deployed = || ensemble(3).run_by_pravega().deployed_by(deployer.clone());
    let change =
        [SettingChange { key: SettingKey::SyncLimit, before: None, after: Some("5".into()) }];
    for (plan, is_deletion) in [
        (deployed().scale(5), false),
        (deployed().configure(&change, false), false),
        (deployed().delete(false), true),
    ] {
        assert_eq!(plan.verdict, PlanVerdict::Warned, "{:?}", plan.guards);
        assert!(
            plan.guards.contains(&Guard::warns(GuardFact::DeployedBy {
                deployer: deployer.clone(),
                is_deletion
            })),
            "{:?}",
            plan.guards
        );
    }
    assert_eq!(deployed().restart(), ensemble(3).run_by_pravega().restart());
}

#[test]
fn several_stateful_sets_only_restart_directly() {
    let several = || ensemble(3).in_stateful_sets(3);
    assert_ne!(several().restart().verdict, PlanVerdict::Blocked);
    let at_once = GuardFact::Restart(RestartFact::NoTrigger {
        reason: TriggerBlocker::Rollout(RolloutBlocker::Parallel { at_once: "3".into() }),
    });
    assert_eq!(several().restart_by(RestartBy::Owner).blocker(), Some(&at_once));
    let objects = ["StatefulSet orders-1", "StatefulSet orders-2", "StatefulSet orders-3"]
        .map(str::to_owned)
        .to_vec();
    assert_eq!(
        several().delete(false).blocker(),
        Some(&GuardFact::Delete(DeleteFact::SeveralObjects { objects }))
    );
    assert_ne!(ensemble(3).in_stateful_sets(1).delete(false).verdict, PlanVerdict::Blocked);
}

#[test]
fn permanent_blocker_precedes_temporary_one() {
    let example = ensemble(3).third_party().down(3);
    let permanent = GuardFact::Scale(ScaleFact::ServerListFormat { understood: false });
    assert_eq!(example.scale(5).blocker(), Some(&permanent));
    assert_eq!(crate::scale::blocker(&example.context()), Some(permanent));
}
