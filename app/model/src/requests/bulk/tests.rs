use strum::IntoEnumIterator;

use super::{
    ItemState::{Cancelled, Failed, Outdated, Paused, Running, Succeeded, Unchanged, Waiting},
    *,
};
use crate::{
    QuorumBar, Role,
    access::Binding,
    actions::{bulk::BulkError, restart::RestartFact, settings::SettingsFact},
    plan::{Guard, PlanVerdict, PlannedStep, Step},
};

const NOW: Timestamp = Timestamp::from_ms(1_000);

fn plan(index: usize, guards: Vec<Guard>) -> Plan {
    let bar = QuorumBar::new(Vec::new(), Vec::new());
    Plan {
        ensemble: EnsembleName::new("alpha", "orders", format!("zk{index}")),
        intent: Intent::RESTART,
        verdict: PlanVerdict::Allowed,
        guards,
        now: bar.clone(),
        after: bar.clone(),
        steps: vec![PlannedStep { step: Step::Recheck, during: bar, estimate_s: 10 }],
        writes: Vec::new(),
        uid: "uid".into(),
        observed_version: String::new(),
        fingerprint: String::new(),
        planned_at: NOW,
        last: None,
        policy: None,
    }
}

/// Plans one ensemble for each list of guards, two at a time.
fn bulk_plan(guards: Vec<Vec<Guard>>) -> BulkPlan {
    let plans = guards.into_iter().enumerate().map(|(index, guards)| plan(index, guards));
    let items = plans.map(|plan| (plan.ensemble.clone(), plan.into())).collect();
    BulkPlan { action: ActionKind::Restart, concurrency: 2, items, fingerprint: String::new() }
}

fn change(states: &[ItemState]) -> BulkChange {
    let mut change = bulk_plan(vec![Vec::new(); states.len()]).to_change();
    for (item, state) in change.items.iter_mut().zip(states) {
        item.state = *state;
    }
    change
}

#[test]
fn canary_runs_alone_and_failure_stops_the_rest() {
    for (states, expected) in [
        ([Waiting, Waiting, Waiting, Waiting], Some(0)),
        ([Running, Waiting, Waiting, Waiting], None),
        ([Unchanged, Running, Waiting, Waiting], None),
        ([Succeeded, Running, Waiting, Waiting], Some(2)),
        ([Succeeded, Running, Running, Waiting], None),
        ([Succeeded, Running, Succeeded, Waiting], Some(3)),
        ([Succeeded, Paused, Waiting, Waiting], None),
        ([Succeeded, Failed, Waiting, Waiting], None),
        ([Succeeded, Waiting, Outdated, Waiting], None),
    ] {
        assert_eq!(change(&states).next_item(NOW), expected, "{states:?}");
    }
}

#[test]
fn waiting_item_is_passed_unless_it_is_the_canary() {
    for (first, expected) in [(Unchanged, None), (Succeeded, Some(2))] {
        let mut change = change(&[first, Waiting, Waiting]);
        change.items[1].retry_at = Some(NOW.plus_ms(1));
        assert_eq!(change.next_item(NOW), expected);
    }
}

#[test]
fn cancelling_leaves_running_items() {
    let mut change = change(&[Succeeded, Running, Waiting]);
    change.cancel_waiting();
    assert_eq!(
        change.items.iter().map(|item| item.state).collect::<Vec<_>>(),
        [Succeeded, Running, Cancelled]
    );
    assert!(!change.is_finished());
    assert_eq!(change.controls(), []);
}

#[test]
fn approver_of_every_ensemble_can_stop_but_not_resume() {
    for (role, scope, expected) in [
        (Role::Operator, "alpha", [true; 3]),
        (Role::Approver, "alpha", [true, false, true]),
        (Role::Viewer, "alpha", [false; 3]),
        (Role::Admin, "alpha/orders/zk0", [false; 3]),
    ] {
        let rights = Rights::new(vec![Binding { role, scope: scope.parse().unwrap() }]);
        assert_eq!(
            ControlRequest::iter()
                .map(|control| change(&[Running, Waiting]).may_control(&rights, control))
                .collect::<Vec<_>>(),
            expected,
            "{role:?}"
        );
    }
}

#[test]
fn unknown_cause_leaves_change_readable() {
    let mut stored = serde_json::json!(change(&[Outdated]));
    stored["items"][0]["cause"] = "from_a_newer_release".into();
    assert_eq!(serde_json::from_value::<BulkChange>(stored).unwrap(), change(&[Outdated]));
}

#[test]
fn scope_is_narrowest_that_covers_all() {
    for (cluster, namespace, expected) in
        [("alpha", "orders", "alpha/orders"), ("alpha", "search", "alpha"), ("beta", "orders", "*")]
    {
        let mut change = change(&[Waiting, Waiting]);
        change.items[1].ensemble = EnsembleName::new(cluster, namespace, "zk");
        assert_eq!(change.scope().to_string(), expected);
    }
}

#[test]
fn only_healthy_unchanged_ensembles_are_left_out() {
    let same = Guard::blocks(SettingsFact::SettingsChanged { count: 0 });
    let partly = bulk_plan(vec![vec![same.clone()], Vec::new()]);
    assert_eq!((partly.blocker(), partly.to_change().items.len()), (None, 1));
    assert_eq!(bulk_plan(vec![vec![same.clone()]]).blocker(), Some(BulkError::NothingToChange));
    let unhealthy = bulk_plan(vec![Vec::new(), vec![same, Guard::blocks(GuardFact::StateUnknown)]]);
    assert_eq!(
        unhealthy.blocker(),
        Some(BulkError::Blocked { ensemble: Box::new(unhealthy.items[1].0.clone()) })
    );
}

#[test]
fn review_notices_another_ensemble_or_change() {
    let confirmed = plan(0, Vec::new());
    let item = BulkItem::from_plan(&confirmed);
    assert_eq!(
        item.review(Plan { uid: "new".into(), ..confirmed.clone() }).blocker(),
        Some(Cause::EnsembleGone)
    );
    assert_eq!(
        item.review(Plan { intent: Intent::Stop, ..confirmed.clone() }).blocker(),
        Some(Cause::ChangeDiffers)
    );
    assert_eq!(item.review(confirmed).blocker(), None);
}

#[test]
fn warning_is_accepted_per_ensemble() {
    let outage = vec![Guard::warns(RestartFact::SingleMemberOutage)];
    let mut change = bulk_plan(vec![outage.clone(), Vec::new()]).to_change();
    let fresh = bulk_plan(vec![outage; 2]);
    let new = change.new_warnings(&fresh);
    assert_eq!(
        new,
        [(change.items[1].ensemble.clone(), GuardFact::Restart(RestartFact::SingleMemberOutage))]
    );
    change.accept_warnings(&new);
    assert_eq!(change.new_warnings(&fresh), []);
}

#[test]
fn estimate_counts_canary_then_parallel_slots() {
    assert_eq!(
        [1, 2, 3, 4].map(|count| bulk_plan(vec![Vec::new(); count]).estimate_s()),
        [10, 20, 20, 30]
    );
}
