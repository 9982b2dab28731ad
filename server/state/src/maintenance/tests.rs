use std::{collections::HashMap, sync::Arc};

use menagerie_core::observed::Mode;
use menagerie_model::{
    Health, Maintenance, Timestamp, VoterState, actions::ActionKind, operations::OperationState,
};

use crate::{
    FleetState,
    projection::fixtures::{EnsembleFixture, ensemble},
};

fn three_voters() -> EnsembleFixture {
    ensemble("orders").voters(3).leader(2)
}

fn during_restart(fixture: &EnsembleFixture) -> Option<Maintenance> {
    fixture.maintenance(Some((ActionKind::Restart, OperationState::Running)))
}

#[test]
fn restart_explains_only_one_down_member() {
    let one_down = three_voters().down(1);
    assert_eq!(one_down.status().health, Health::AtRisk);
    assert_eq!(one_down.maintenance(None), None);
    assert_eq!(during_restart(&one_down), Some(Maintenance::Restarting));
    let mut status = one_down.status();
    super::apply(&mut status, during_restart(&one_down));
    assert_eq!(
        (status.members[0].voter_state, status.quorum_bar.voters.contains(&VoterState::Down)),
        (VoterState::Syncing, false),
        "the member is shown as syncing"
    );
    let two_down = one_down.down(3).later(60_000).mode(2, Mode::Leader);
    assert_eq!(during_restart(&two_down), None, "{:?}", two_down.status().findings);
}

#[test]
fn restart_tolerates_brief_election() {
    let election = three_voters().not_serving(1).not_serving(3).down(2);
    assert_eq!(election.status().health, Health::NoQuorum);
    assert_eq!(during_restart(&election), Some(Maintenance::Restarting));
    let stuck = election.later(16_000).not_serving(1).not_serving(3);
    assert_eq!(stuck.status().health, Health::NoQuorum);
    assert_eq!(during_restart(&stuck), None);
}

#[test]
fn paused_or_queued_operation_is_not_maintenance() {
    let one_down = three_voters().down(1);
    for state in [OperationState::Paused, OperationState::Queued] {
        assert_eq!(one_down.maintenance(Some((ActionKind::Restart, state))), None, "{state:?}");
    }
}

#[test]
fn crash_loop_or_unschedulable_pod_is_not_maintenance() {
    let one_down = three_voters().refusing(1);
    let with_pod = |phase: &str, reason: &str, restarts| {
        one_down.clone().edit_pod(1, |f| {
            (f.phase, f.reason, f.ready, f.restarts) =
                (phase.into(), Some(reason.into()), false, restarts)
        })
    };
    assert_eq!(
        during_restart(&with_pod("Running", "Error", 1)),
        Some(Maintenance::Restarting),
        "the first start may precede DNS"
    );
    assert_eq!(during_restart(&with_pod("Running", "CrashLoopBackOff", 4)), None);
    assert_eq!(during_restart(&with_pod("Pending", "Unschedulable", 0)), None);
    assert_eq!(
        during_restart(&with_pod("Pending", "ContainerCreating", 0)),
        Some(Maintenance::Restarting)
    );
    assert_eq!(
        during_restart(&three_voters().down(1).unreachable_cluster()),
        None,
        "the state of an unreachable cluster is unknown"
    );
}

#[test]
fn creating_ends_after_three_minutes_or_first_quorum() {
    let new = ensemble("orders").voters(3).not_serving(1).not_serving(2).not_serving(3);
    assert_eq!(new.clone().created_ago(30_000).maintenance(None), Some(Maintenance::Creating));
    assert_eq!(new.clone().created_ago(200_000).maintenance(None), None);
    let served = new.created_ago(30_000).committed_config(&["a", "b", "c"], Default::default());
    assert_eq!(served.maintenance(None), None);
}

#[test]
fn kubernetes_rollout_is_maintenance_for_three_minutes() {
    let one_down = three_voters().rolling_out().down(3);
    assert_eq!(one_down.maintenance(None), Some(Maintenance::Restarting));
    assert_eq!(
        one_down.later(200_000).mode(2, Mode::Leader).mode(1, Mode::Follower).maintenance(None),
        None
    );
    assert_eq!(
        three_voters().maintenance(Some((ActionKind::Restart, OperationState::Running))),
        None,
        "a healthy ensemble needs no explanation"
    );
}

#[test]
fn status_table_follows_operation_start_and_end() {
    let state = FleetState::default();
    let now = Timestamp::from_ms(0);
    let fixture = ensemble("orders").voters(3);
    let operation = fixture.operation(ActionKind::Create, OperationState::Running);
    let name = operation.ensemble.clone();
    state.observe(fixture.observed(), None, now);
    let maintenance = || state.statuses.find(&name).unwrap().status.maintenance;
    assert_eq!(maintenance(), None);
    let open = Some(Arc::new(HashMap::from([(name.clone(), operation)])));
    state.operations.send_replace(open.clone());
    state.on_operations_changed(&None, &open, now);
    assert_eq!(maintenance(), Some(Maintenance::Creating));
    state.operations.send_replace(None);
    state.on_operations_changed(&open, &None, now);
    assert_eq!(maintenance(), None);
}
