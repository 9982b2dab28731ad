use menagerie_model::{
    actions::{repair::RepairFact, stop::StopFact},
    plan::{Guard, GuardFact, GuardOutcome, PlanVerdict},
};

use crate::example::{ensemble, step_labels};

#[test]
fn start_restores_previous_size() {
    let plan = ensemble(3).stopped(true).start();
    assert_eq!(step_labels(&plan), ["start 3 of StatefulSet orders", "await 3", "watch"]);
    assert_eq!(plan.verdict, PlanVerdict::Allowed, "{:?}", plan.guards);
    assert_eq!((plan.after.quorum().serving, plan.now.quorum().serving), (3, 0));
}

#[test]
fn unrecorded_size_is_inferred_with_warning() {
    let inferred = ensemble(3).stopped(false).start();
    let fact = GuardFact::Stop(StopFact::MembersToStart { members: 3, recorded: false });
    assert!(
        inferred
            .guards
            .iter()
            .any(|guard| guard.outcome == GuardOutcome::Warns && guard.fact == fact)
    );
    let empty = ensemble(0).stopped(false).start();
    assert_eq!(
        empty.blocker(),
        Some(&GuardFact::Stop(StopFact::MembersToStart { members: 0, recorded: false }))
    );
    assert_eq!(empty.steps, []);
}

#[test]
fn start_requires_majority_of_volumes() {
    let one = ensemble(3).without_volume(2).stopped(true).start();
    assert_eq!((one.blocker(), one.verdict), (None, PlanVerdict::Warned));
    let two = ensemble(3).without_volume(1).without_volume(2).stopped(true).start();
    assert_eq!(
        two.blocker(),
        Some(&GuardFact::Stop(StopFact::VolumesMissing { members: vec![1, 2] }))
    );
}

#[test]
fn template_changed_while_stopped_is_rolled_back() {
    let mut changed = ensemble(3).with_revision("a").with_recorded_revision("a").stopped(true);
    assert_eq!(step_labels(&changed.start())[0], "start 3 of StatefulSet orders");
    changed = changed.with_newest_revision("b");
    let plan = changed.start();
    assert_eq!(
        step_labels(&plan),
        ["template a", "start 3 of StatefulSet orders", "await 3", "watch"]
    );
    assert!(plan.guards.contains(&Guard::warns(RepairFact::TemplateRolledBack)));
}

#[test]
fn running_or_busy_ensemble_blocks_start() {
    assert_eq!(ensemble(3).start().blocker(), Some(&GuardFact::IsStopped { stopped: false }));
    assert!(matches!(
        ensemble(3).stopped(true).busy().start().blocker(),
        Some(GuardFact::NoOtherOperation { running: Some(_) })
    ));
}

#[test]
fn stackable_start_leaves_replicas_unchanged() {
    let plan = ensemble(3).run_by_stackable().stopped(true).start();
    assert_eq!(step_labels(&plan), ["start 3 of ZookeeperCluster orders", "await 3", "watch"]);
    assert!(
        plan.writes.iter().all(|write| !format!("{:?}", write.lines).contains("replicas")),
        "{:?}",
        plan.writes
    );
}

#[test]
fn start_is_blocked_without_the_log_claims_whatever_the_ids() {
    let mut example = ensemble(3).stopped(true);
    for member in &mut example.status.members {
        member.myid += 10;
        member.storage.log = menagerie_model::ensemble::storage::StorageLocation::Claim {
            claim: format!("log-{}", member.pod),
            deleting: false,
        };
    }
    assert_eq!(
        example.start().blocker(),
        Some(&GuardFact::Stop(StopFact::VolumesMissing { members: vec![11, 12, 13] }))
    );
}
