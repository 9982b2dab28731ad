//! Tests for scaling through an operator.

use menagerie_model::{
    actions::size::{ScaleFact, StaticListRisk},
    ensemble::operator_problem::OperatorProblem,
    plan::{GuardFact, PlanVerdict},
};

use super::warnings;
use crate::{
    example::{ensemble, step_labels},
    scale::blocker,
};

#[test]
fn operator_scales_one_member_at_a_time() {
    let grown = ensemble(3).run_by_pravega().scale(5);
    assert_eq!(step_labels(&grown), ["check", "grow to 4", "grow to 5", "watch"]);
    assert_eq!(grown.verdict, PlanVerdict::Warned, "{:?}", grown.guards);
    assert_eq!(warnings(&grown), [&GuardFact::Scale(ScaleFact::TemporarilyEven { voters: 4 })]);
    assert_eq!(grown.after.quorum().fault_tolerance(), Some(2));
    assert_eq!(grown.writes[0].object, "ZookeeperCluster prod/orders");
    assert_eq!(
        step_labels(&ensemble(5).run_by_pravega().scale(3)),
        ["check", "shrink to 4", "shrink to 3", "watch"]
    );
}

#[test]
fn one_to_three_is_single_write() {
    assert_eq!(
        step_labels(&ensemble(1).run_by_pravega().scale(3)),
        ["check", "grow to 3", "watch"]
    );
}

#[test]
fn operator_size_below_three_is_blocked() {
    let object = "ZookeeperCluster orders".to_owned();
    let plan = ensemble(3).run_by_pravega().scale(1);
    assert_eq!(
        plan.blocker(),
        Some(&GuardFact::Scale(ScaleFact::OperatorSizeRange {
            object,
            min: 3,
            max: 7,
            fits: false
        }))
    );
}

#[test]
fn orphaned_votes_are_removed_first() {
    // Three members are declared and running, but ZooKeeper still counts five voters.
    let orphaned = || ensemble(5).run_by_pravega().scaled_externally(3).with_declared_size(3);
    let down = orphaned().scale(3);
    assert_eq!(down.blocker(), None, "{:?}", down.guards);
    assert_eq!(step_labels(&down), ["check", "take 4+5", "watch"]);
    assert_eq!((down.after.voters.len(), down.after.observers.len()), (3, 0));
    let up = orphaned().scale(5);
    assert_eq!(up.blocker(), None, "{:?}", up.guards);
    let steps = [
        "check",
        "take 4+5",
        "delete data-orders-3",
        "delete data-orders-4",
        "grow to 4",
        "grow to 5",
        "watch",
    ];
    assert_eq!(step_labels(&up), steps);
    // Blocked while the operator is still scaling.
    assert!(matches!(
        orphaned().with_declared_size(5).scale(3).blocker(),
        Some(GuardFact::VoterDown { .. } | GuardFact::Scale(ScaleFact::SizeUnsettled { .. }))
    ));
}

#[test]
fn short_grace_period_warns_on_scale_down() {
    let with_grace = |grace| ensemble(5).run_by_pravega().with_grace(grace).with_clients(7);
    let field = "spec.pod.terminationGracePeriodSeconds".to_owned();
    let fact = GuardFact::Scale(ScaleFact::GracePeriodTooShort {
        object: "ZookeeperCluster orders".into(),
        field,
        seconds: 30,
    });
    assert!(warnings(&with_grace(30).scale(3)).contains(&&fact));
    for plan in
        [with_grace(30).scale(7), with_grace(90).scale(3), with_grace(30).with_clients(0).scale(3)]
    {
        assert!(
            !warnings(&plan).iter().any(|fact| matches!(
                fact,
                GuardFact::Scale(ScaleFact::GracePeriodTooShort { .. })
            )),
            "{:?}",
            plan.guards
        );
    }
    let opensaola = ensemble(5).run_by_opensaola().with_grace(30).with_clients(7).scale(3);
    assert!(format!("{:?}", opensaola.guards).contains("GracePeriodTooShort"));
}

#[test]
fn static_server_lists_block_scaling() {
    let stackable = |members| ensemble(members).run_by_stackable();
    let cases = [
        (stackable(1), 3, StaticListRisk::FromOne),
        (stackable(3), 5, StaticListRisk::Differing),
        (stackable(5), 3, StaticListRisk::Differing),
        (stackable(3).without_list_reload(), 5, StaticListRisk::NotRead),
    ];
    for (example, to, reason) in cases {
        let fact = GuardFact::Scale(ScaleFact::ListsStatic {
            object: "ZookeeperCluster orders".into(),
            stateful_set: "orders".into(),
            reason,
        });
        assert_eq!(example.scale(to).blocker(), Some(&fact));
        assert_eq!(blocker(&example.context()), Some(fact), "scaling isn't offered");
    }
    assert_eq!(stackable(3).restart().blocker(), None);
}

#[test]
fn missing_record_blocks_scaling_but_not_restart() {
    let problem = OperatorProblem::RecordMissing { object: "ZookeeperCluster orders".into() };
    let ensemble = ensemble(3).run_by_pravega().with_problem(problem.clone());
    assert_eq!(ensemble.scale(5).blocker(), Some(&GuardFact::OperatorProblem { problem }));
    assert_eq!(ensemble.restart().blocker(), None);
}

#[test]
fn running_upgrade_blocks_scaling_and_restart() {
    let problem = OperatorProblem::Upgrading { object: "ZookeeperCluster orders".into(), to: None };
    let ensemble = ensemble(3).run_by_pravega().with_problem(problem.clone());
    assert_eq!(
        ensemble.restart().blocker(),
        Some(&GuardFact::OperatorProblem { problem: problem.clone() })
    );
    assert_eq!(ensemble.scale(5).blocker(), Some(&GuardFact::OperatorProblem { problem }));
}
