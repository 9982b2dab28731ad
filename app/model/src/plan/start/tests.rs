use crate::plan::{
    Guard, GuardFact, GuardOutcome, PlanVerdict,
    example::{ensemble, words},
};

#[test]
fn start_restores_previous_size() {
    let plan = ensemble(3).stopped(true).start();
    assert_eq!(words(&plan), ["start 3 of StatefulSet orders", "await 3", "watch"]);
    assert_eq!(plan.verdict, PlanVerdict::Allowed, "{:?}", plan.guards);
    assert_eq!((plan.after.quorum().serving, plan.now.quorum().serving), (3, 0));
}

#[test]
fn unrecorded_size_is_inferred_with_warning() {
    let counted = ensemble(3).stopped(false).start();
    let fact = GuardFact::ComeBack { members: 3, noted: false };
    assert!(counted.guards.iter().any(|guard| guard.outcome == GuardOutcome::Warns && guard.fact == fact));
    let nobody = ensemble(0).stopped(false).start();
    assert_eq!(nobody.obstacle(), Some(&GuardFact::ComeBack { members: 0, noted: false }));
    assert_eq!(nobody.steps, []);
}

#[test]
fn start_requires_majority_of_volumes() {
    let one = ensemble(3).without_a_volume(2).stopped(true).start();
    assert_eq!((one.obstacle(), one.verdict), (None, PlanVerdict::Warned));
    let two = ensemble(3).without_a_volume(1).without_a_volume(2).stopped(true).start();
    assert_eq!(two.obstacle(), Some(&GuardFact::VolumesMissing { members: vec![1, 2] }));
}

#[test]
fn template_changed_while_stopped_is_rolled_back() {
    let mut changed = ensemble(3).by_template("a").noted("a").stopped(true);
    assert_eq!(words(&changed.start())[0], "start 3 of StatefulSet orders");
    changed = changed.by_template_of_others("b");
    let plan = changed.start();
    assert_eq!(words(&plan), ["template a", "start 3 of StatefulSet orders", "await 3", "watch"]);
    assert!(plan.guards.contains(&Guard::warns(GuardFact::TemplateReturns)));
}

#[test]
fn running_or_busy_ensemble_blocks_start() {
    assert_eq!(ensemble(3).start().obstacle(), Some(&GuardFact::IsStopped { stopped: false }));
    assert!(matches!(ensemble(3).stopped(true).busy().start().obstacle(), Some(GuardFact::NoOtherOperation { running: Some(_) })));
}

#[test]
fn stackable_start_leaves_replicas_unchanged() {
    let plan = ensemble(3).run_by_stackable().stopped(true).start();
    assert_eq!(words(&plan), ["start 3 of ZookeeperCluster orders", "await 3", "watch"]);
    assert!(plan.writes.iter().all(|write| !format!("{:?}", write.lines).contains("replicas")), "{:?}", plan.writes);
}
