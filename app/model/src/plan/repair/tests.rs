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
fn the_image_and_the_status_are_put_right_before_the_pod_that_cannot_start_is_replaced() {
    let plan = half_upgraded().troubled(failed()).repair();
    let steps = [&format!("back to {GOOD}"), "clear ZookeeperCluster orders", "restart 3", "await 3"];
    assert_eq!(words(&plan), steps);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert_eq!(plan.writes[0].lines.last(), Some(&DiffLine::Added("    tag: 3.8.4".into())));
}

#[test]
fn an_upgrade_is_stopped_as_soon_as_its_pod_cannot_start_and_not_while_it_only_starts() {
    let upgrading = || OwnerTrouble::Upgrading { object: object(), to: None };
    assert_eq!(half_upgraded().troubled(upgrading()).repair().obstacle(), None);
    let mut starting = half_upgraded().troubled(upgrading());
    if let Some(facts) = &mut starting.status.members[2].facts {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(starting.repair().obstacle(), Some(&GuardFact::NothingToRepair));
}

#[test]
fn each_obstacle_is_named() {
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
fn a_pod_that_is_left_over_is_replaced_although_its_operator_has_nothing_to_say() {
    assert_eq!(half_upgraded().repair().obstacle(), None);
}

#[test]
fn an_upgrade_that_only_took_too_long_goes_on_with_its_image() {
    let mut slow = half_upgraded().troubled(failed());
    slow.status.image = Some(BAD.into());
    if let Some(facts) = &mut slow.status.members[2].facts {
        facts.reason = Some("ContainerCreating".into());
    }
    assert_eq!(words(&slow.repair()), [&format!("back to {BAD}"), "clear ZookeeperCluster orders", "await 3"]);
}

#[test]
fn whatever_kubernetes_says_in_the_moment_an_image_that_does_not_come_up_is_not_gone_on_with() {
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
fn of_one_member_the_operators_object_tells_which_image_ran() {
    let mut alone = half_upgraded().troubled(failed());
    alone.status.members.drain(..2);
    alone.status.leader = None;
    let told = alone.before(GOOD).repair();
    assert_eq!((told.obstacle(), words(&told)[0].clone()), (None, format!("back to {GOOD}")), "{:?}", told.guards);
}

#[test]
fn once_it_has_begun_nothing_has_to_say_why_it_is_needed() {
    assert_eq!(obstacle(&half_upgraded().situation()), None);
}
