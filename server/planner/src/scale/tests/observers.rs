use menagerie_model::{
    access::Scope,
    actions::{intent::Intent, size::ScaleFact, stop::StopFact},
    self_service::policy::{CheckResult, EnsembleSize, Policy, PolicyAction, ProposedChange, Rule},
};

use super::*;
use crate::scale::plan_with_observers;

fn scale(example: &Example, to: u16, observers: u16) -> Plan {
    plan_with_observers(&example.context(), to, observers)
}

fn three_and_two() -> Example {
    ensemble(5).with_observers(&[4, 5])
}

#[test]
fn observers_are_appointed_once_synced_and_released_before_they_stop() {
    let added = scale(&ensemble(3), 3, 2);
    assert_eq!(step_labels(&added), ["check", "start 4", "start 5", "observers [4, 5]", "watch"]);
    assert_eq!((added.after.voters.len(), added.after.observers.len()), (3, 2));
    assert_eq!(
        step_labels(&scale(&three_and_two(), 3, 1)),
        ["check", "observers [4]", "stop 5", "delete data-orders-4", "watch"]
    );
}

#[test]
fn scaling_the_voters_keeps_the_number_of_observers() {
    let grown = three_and_two().scale(5);
    assert_eq!(grown.intent, Intent::ScaleWithObservers { to: 5, observers: 2 });
    let steps = [
        "check",
        "observers []",
        "start 4",
        "start 5",
        "start 6",
        "start 7",
        "give 4+5",
        "observers [6, 7]",
        "watch",
    ];
    assert_eq!(step_labels(&grown), steps);
    let steps = [
        "check",
        "observers []",
        "take 3+2",
        "observers [2]",
        "stop 4",
        "delete data-orders-3",
        "stop 3",
        "delete data-orders-2",
        "watch",
    ];
    assert_eq!(step_labels(&ensemble(4).with_observers(&[4]).scale(1)), steps);
}

#[test]
fn interrupted_change_is_finished_and_a_finished_one_is_refused() {
    assert_eq!(
        three_and_two().scale(3).blocker(),
        Some(&GuardFact::Scale(ScaleFact::TargetSize { to: 3, error: Some(SizeError::Same) }))
    );
    let follows = three_and_two().update_members(
        |member| member.myid == 5,
        |member| member.state = menagerie_model::MemberState::Follower,
    );
    assert_eq!(step_labels(&follows.scale(3)), ["check", "observers [4, 5]", "watch"]);
    assert_eq!(
        step_labels(&three_and_two().with_replicas(4).scale(3)),
        ["check", "start 5", "watch"]
    );
}

#[test]
fn observers_need_an_own_ensemble_with_room() {
    assert_eq!(
        scale(&ensemble(3).run_by_pravega(), 3, 1).blocker(),
        Some(&GuardFact::Scale(ScaleFact::ObserversUnsupported))
    );
    for observers in [7, u16::MAX] {
        let plan = scale(&ensemble(3), 3, observers);
        assert_eq!(
            (plan.blocker(), plan.steps.len()),
            (Some(&GuardFact::Scale(ScaleFact::TooManyMembers { limit: 9 })), 0)
        );
    }
    assert_eq!(scale(&ensemble(3), 5, 0).intent, Intent::Scale { to: 5 });
}

#[test]
fn observers_stop_with_the_others_but_their_volumes_make_no_majority() {
    assert_eq!(three_and_two().stop().blocker(), None);
    assert!(step_labels(&three_and_two().stopped(true).start()).contains(&"await 3".to_owned()));
    let without_two = three_and_two()
        .update_members(|member| member.myid <= 2, |member| member.volume = None)
        .stopped(true);
    assert_eq!(
        without_two.start().blocker(),
        Some(&GuardFact::Stop(StopFact::VolumesMissing { members: vec![1, 2] }))
    );
}

#[test]
fn interrupted_move_remembers_the_number_of_observers() {
    let released = ensemble(5).observer(4).observer(5);
    let cx = crate::context::PlanContext { observer_target: Some(2), ..released.context() };
    assert_eq!(
        step_labels(&crate::scale::plan(&cx, 3)),
        ["check", "start 4", "start 5", "observers [4, 5]", "watch"]
    );
    assert!(
        step_labels(&plan_with_observers(&cx, 5, 0)).contains(&"observers []".to_owned()),
        "another number ends the target"
    );
}

#[test]
fn promoting_observers_meets_the_rule_for_custom_sizes() {
    let policy = Policy {
        rules: [(PolicyAction::CustomSize, Rule::Forbidden)].into(),
        ..Policy::new(Scope::Everything)
    };
    for (voters, is_refused) in [(5, true), (3, false)] {
        let plan = scale(&three_and_two(), voters, 0);
        let checks =
            policy.evaluate(&ProposedChange::from_plan(&plan, EnsembleSize::new(5, None, None)));
        assert_eq!(
            checks.into_iter().any(|check| check.result == CheckResult::Refuses),
            is_refused,
            "{voters}"
        );
    }
}
