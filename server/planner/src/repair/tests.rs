use menagerie_model::{MemberState, actions::repair::RepairFact, plan::PlanVerdict};

use super::*;
use crate::example::{Example, ensemble, step_labels};

const GOOD_IMAGE: &str = "zookeeper:3.8.4";
const BAD_IMAGE: &str = "zookeeper:3.9.99";

fn object() -> String {
    "ZookeeperCluster orders".into()
}

fn failed() -> OperatorProblem {
    OperatorProblem::UpgradeFailed { object: object(), reason: "UpgradeFailed".into() }
}

/// Builds an ensemble whose member 3 has the new image and can't start.
fn half_upgraded() -> Example {
    let mut example = ensemble(3).run_by_pravega();
    for member in &mut example.status.members {
        if let Some(facts) = member.facts_mut() {
            facts.image = Some(GOOD_IMAGE.into());
        }
    }
    let stuck = &mut example.status.members[2];
    stuck.state = MemberState::Down;
    if let Some(facts) = stuck.facts_mut() {
        facts.image = Some(BAD_IMAGE.into());
        facts.reason = Some("ImagePullBackOff".into());
        facts.ready = false;
    }
    example
}

#[test]
fn image_and_status_are_reset_before_pod_restart() {
    let plan = half_upgraded().with_problem(failed()).repair();
    let steps =
        [&format!("back to {GOOD_IMAGE}"), "clear ZookeeperCluster orders", "restart 3", "await 3"];
    assert_eq!(step_labels(&plan), steps);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert_eq!(plan.writes[0].lines.last(), Some(&DiffLine::Added("    tag: 3.8.4".into())));
}

#[test]
fn running_upgrade_is_repairable_only_when_stuck() {
    let upgrading = || OperatorProblem::Upgrading { object: object(), to: None };
    assert_eq!(half_upgraded().with_problem(upgrading()).repair().blocker(), None);
    let mut starting = half_upgraded().with_problem(upgrading());
    if let Some(facts) = starting.status.members[2].facts_mut() {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(starting.repair().blocker(), Some(&GuardFact::Repair(RepairFact::NothingToRepair)));
}

#[test]
fn each_blocker_is_reported() {
    let healthy = ensemble(3).run_by_pravega();
    assert!(healthy.repair().steps.is_empty() && healthy.repair().verdict == PlanVerdict::Blocked);
    let mut single = half_upgraded().with_problem(failed());
    single.status.members.truncate(3);
    single.status.members.drain(..2);
    assert!(
        single.repair().guards.contains(&Guard::blocks(RepairFact::PreviousImage { image: None })),
        "no member is serving"
    );
    let mut mixed = half_upgraded().with_problem(failed());
    if let Some(facts) = mixed.status.members[1].facts_mut() {
        facts.image = Some("zookeeper:3.7.2".into());
    }
    assert!(
        mixed.repair().guards.contains(&Guard::blocks(RepairFact::PreviousImage { image: None })),
        "the image is ambiguous"
    );
    let two_down = half_upgraded().with_problem(failed()).down(2);
    let down = |guard: &Guard| {
        guard.outcome == GuardOutcome::Blocks
            && matches!(guard.fact, GuardFact::VoterDown { myid: 2, .. })
    };
    assert!(two_down.repair().guards.iter().any(down), "{:?}", two_down.repair().guards);
    assert_eq!(
        half_upgraded().with_problem(failed()).busy().repair().verdict,
        PlanVerdict::Blocked
    );
}

#[test]
fn stuck_pod_is_repairable_without_operator_problem() {
    assert_eq!(half_upgraded().repair().blocker(), None);
}

#[test]
fn timed_out_upgrade_resumes_with_new_image() {
    let mut slow = half_upgraded().with_problem(failed());
    slow.status.image = Some(BAD_IMAGE.into());
    if let Some(facts) = slow.status.members[2].facts_mut() {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(
        step_labels(&slow.repair()),
        [&format!("back to {BAD_IMAGE}"), "clear ZookeeperCluster orders", "await 3"]
    );
}

#[test]
fn failing_image_is_rolled_back_in_any_pod_state() {
    for (reason, restarts) in [
        (Some("ImagePullBackOff"), 0),
        (Some("ErrImagePull"), 0),
        (Some("CrashLoopBackOff"), 2),
        (None, 2),
    ] {
        let mut stuck = half_upgraded().with_problem(failed());
        stuck.status.image = Some(BAD_IMAGE.into());
        if let Some(facts) = stuck.status.members[2].facts_mut() {
            facts.reason = reason.map(str::to_owned);
            facts.restarts = restarts;
        }
        assert_eq!(
            step_labels(&stuck.repair())[0],
            format!("back to {GOOD_IMAGE}"),
            "{reason:?} {restarts}"
        );
    }
}

#[test]
fn single_member_gets_previous_image_from_operator() {
    let mut single = half_upgraded().with_problem(failed());
    single.status.members.drain(..2);
    single.status.leader = None;
    let plan = single.with_previous_image(GOOD_IMAGE).repair();
    assert_eq!(
        (plan.blocker(), step_labels(&plan)[0].clone()),
        (None, format!("back to {GOOD_IMAGE}")),
        "{:?}",
        plan.guards
    );
}

#[test]
fn running_repair_needs_no_symptom() {
    assert_eq!(blocker(&half_upgraded().context()), None);
}

#[test]
fn repair_under_opensaola_overwrites_no_edit_below_the_middleware() {
    let example = half_upgraded().run_by_opensaola().with_problem(failed());
    assert_eq!(example.repair().blocker(), None);
    let problem = OperatorProblem::Drifted {
        object: "ZookeeperCluster orders".into(),
        parent: "Middleware orders".into(),
        fields: Vec::new(),
    };
    assert_eq!(
        example.with_problem(problem.clone()).repair().blocker(),
        Some(&GuardFact::OperatorProblem { problem })
    );
}
