use super::*;
use crate::{
    MemberState,
    plan::{
        PlanVerdict,
        example::{Example, ensemble, words},
    },
};

const GOOD: &str = "zookeeper:3.8.4";
const BAD: &str = "zookeeper:3.9.99";

fn object() -> String {
    "ZookeeperCluster orders".into()
}

fn failed() -> OwnerTrouble {
    OwnerTrouble::UpgradeFailed { object: object(), reason: "UpgradeFailed".into() }
}

/// Builds an ensemble whose member 3 has the new image and can't start.
fn half_upgraded() -> Example {
    let mut example = ensemble(3).run_by_an_operator();
    for member in &mut example.status.members {
        if let Some(facts) = &mut member.facts {
            facts.image = Some(GOOD.into());
        }
    }
    let stuck = &mut example.status.members[2];
    stuck.state = MemberState::Down;
    if let Some(facts) = &mut stuck.facts {
        (facts.image, facts.reason, facts.ready) = (Some(BAD.into()), Some("ImagePullBackOff".into()), false);
    }
    example
}

#[test]
fn image_and_status_are_reset_before_pod_restart() {
    let plan = half_upgraded().troubled(failed()).repair();
    let steps = [&format!("back to {GOOD}"), "clear ZookeeperCluster orders", "restart 3", "await 3"];
    assert_eq!(words(&plan), steps);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert_eq!(plan.writes[0].lines.last(), Some(&DiffLine::Added("    tag: 3.8.4".into())));
}

#[test]
fn running_upgrade_is_repairable_only_when_stuck() {
    let upgrading = || OwnerTrouble::Upgrading { object: object(), to: None };
    assert_eq!(half_upgraded().troubled(upgrading()).repair().obstacle(), None);
    let mut starting = half_upgraded().troubled(upgrading());
    if let Some(facts) = &mut starting.status.members[2].facts {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(starting.repair().obstacle(), Some(&GuardFact::NothingToRepair));
}

#[test]
fn each_blocker_is_reported() {
    let whole = ensemble(3).run_by_an_operator();
    assert!(whole.repair().steps.is_empty() && whole.repair().verdict == PlanVerdict::Blocked);
    let mut alone = half_upgraded().troubled(failed());
    alone.status.members.truncate(3);
    alone.status.members.drain(..2);
    assert!(alone.repair().guards.contains(&Guard::blocks(GuardFact::ImageBefore { image: None })), "no member is serving");
    let mut mixed = half_upgraded().troubled(failed());
    if let Some(facts) = &mut mixed.status.members[1].facts {
        facts.image = Some("zookeeper:3.7.2".into());
    }
    assert!(mixed.repair().guards.contains(&Guard::blocks(GuardFact::ImageBefore { image: None })), "the image is ambiguous");
    let another = half_upgraded().troubled(failed()).down(2);
    let down = |guard: &Guard| guard.outcome == GuardOutcome::Blocks && matches!(guard.fact, GuardFact::VoterDown { myid: 2, .. });
    assert!(another.repair().guards.iter().any(down), "{:?}", another.repair().guards);
    assert_eq!(half_upgraded().troubled(failed()).busy().repair().verdict, PlanVerdict::Blocked);
}

#[test]
fn stuck_pod_is_repairable_without_operator_problem() {
    assert_eq!(half_upgraded().repair().obstacle(), None);
}

#[test]
fn timed_out_upgrade_resumes_with_new_image() {
    let mut slow = half_upgraded().troubled(failed());
    slow.status.image = Some(BAD.into());
    if let Some(facts) = &mut slow.status.members[2].facts {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(words(&slow.repair()), [&format!("back to {BAD}"), "clear ZookeeperCluster orders", "await 3"]);
}

#[test]
fn failing_image_is_rolled_back_in_any_pod_state() {
    for (reason, restarts) in [(Some("ImagePullBackOff"), 0), (Some("ErrImagePull"), 0), (Some("CrashLoopBackOff"), 2), (None, 2)] {
        let mut stuck = half_upgraded().troubled(failed());
        stuck.status.image = Some(BAD.into());
        if let Some(facts) = &mut stuck.status.members[2].facts {
            (facts.reason, facts.restarts) = (reason.map(str::to_owned), restarts);
        }
        assert_eq!(words(&stuck.repair())[0], format!("back to {GOOD}"), "{reason:?} {restarts}");
    }
}

#[test]
fn single_member_gets_previous_image_from_operator() {
    let mut alone = half_upgraded().troubled(failed());
    alone.status.members.drain(..2);
    alone.status.leader = None;
    let told = alone.before(GOOD).repair();
    assert_eq!((told.obstacle(), words(&told)[0].clone()), (None, format!("back to {GOOD}")), "{:?}", told.guards);
}

#[test]
fn running_repair_needs_no_symptom() {
    assert_eq!(obstacle(&half_upgraded().situation()), None);
}
