use std::{collections::HashMap, sync::Arc};

use menagerie_core::observed::Mode;
use menagerie_model::{Cell, Health, Timestamp, Underway, action::ActionKind as A, operation::OperationState as S};

use crate::{
    Present,
    projection::example::{Example, ensemble},
};

fn three() -> Example {
    ensemble("orders").voters(3).leader(2)
}

fn restarts(seen: &Example) -> Option<Underway> {
    seen.underway(Some((A::Restart, S::Running)))
}

#[test]
fn restart_explains_only_one_down_member() {
    let one = three().down(1);
    assert_eq!(one.status().health, Health::AtRisk);
    assert_eq!(one.underway(None), None);
    assert_eq!(restarts(&one), Some(Underway::Restarting));
    let mut drawn = one.status();
    super::note(&mut drawn, restarts(&one));
    assert_eq!((drawn.members[0].cell, drawn.strip.voters.contains(&Cell::Down)), (Cell::Syncing, false), "the member is shown as syncing");
    let two = one.down(3).later(60_000).says(2, Mode::Leader);
    assert_eq!(restarts(&two), None, "{:?}", two.status().findings);
}

#[test]
fn restart_tolerates_brief_election() {
    let election = three().not_serving(1).not_serving(3).down(2);
    assert_eq!(election.status().health, Health::NoQuorum);
    assert_eq!(restarts(&election), Some(Underway::Restarting));
    let stuck = election.later(16_000).not_serving(1).not_serving(3);
    assert_eq!(stuck.status().health, Health::NoQuorum);
    assert_eq!(restarts(&stuck), None);
}

#[test]
fn paused_or_queued_operation_is_not_maintenance() {
    let one = three().down(1);
    for state in [S::Paused, S::Queued] {
        assert_eq!(one.underway(Some((A::Restart, state))), None, "{state:?}");
    }
}

#[test]
fn crash_loop_or_unschedulable_pod_is_not_maintenance() {
    let one = three().refusing(1);
    let wrong = |phase: &str, reason: &str, restarts| {
        one.clone().pod_is(1, |f| (f.phase, f.reason, f.ready, f.restarts) = (phase.into(), Some(reason.into()), false, restarts))
    };
    assert_eq!(restarts(&wrong("Running", "Error", 1)), Some(Underway::Restarting), "the first start may precede DNS");
    assert_eq!(restarts(&wrong("Running", "CrashLoopBackOff", 4)), None);
    assert_eq!(restarts(&wrong("Pending", "Unschedulable", 0)), None);
    assert_eq!(restarts(&wrong("Pending", "ContainerCreating", 0)), Some(Underway::Restarting));
    assert_eq!(restarts(&three().down(1).silent_cluster()), None, "the state of an unreachable cluster is unknown");
}

#[test]
fn creating_ends_after_three_minutes_or_first_quorum() {
    let new = ensemble("orders").voters(3).not_serving(1).not_serving(2).not_serving(3);
    assert_eq!(new.clone().created(30_000).underway(None), Some(Underway::Creating));
    assert_eq!(new.clone().created(200_000).underway(None), None);
    let served = new.created(30_000).configured(&["a", "b", "c"], Default::default());
    assert_eq!(served.underway(None), None);
}

#[test]
fn kubernetes_rollout_is_maintenance_for_three_minutes() {
    let one = three().rolling_out().down(3);
    assert_eq!(one.underway(None), Some(Underway::Restarting));
    assert_eq!(one.later(200_000).says(2, Mode::Leader).says(1, Mode::Follower).underway(None), None);
    assert_eq!(three().underway(Some((A::Restart, S::Running))), None, "a healthy ensemble needs no explanation");
}

#[test]
fn status_table_follows_operation_start_and_end() {
    let (present, now) = (Present::default(), Timestamp::from_ms(0));
    let seen = ensemble("orders").voters(3);
    let operation = seen.operation(A::Create, S::Running);
    let name = operation.ensemble.clone();
    present.observe(seen.observed(), None, now);
    let shown = || present.board.find(&name).unwrap().status.underway;
    assert_eq!(shown(), None);
    let open = Some(Arc::new(HashMap::from([(name.clone(), operation)])));
    present.operations.send_replace(open.clone());
    present.operated(&None, &open, now);
    assert_eq!(shown(), Some(Underway::Creating));
    present.operations.send_replace(None);
    present.operated(&open, &None, now);
    assert_eq!(shown(), None);
}
