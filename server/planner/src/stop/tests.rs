use menagerie_model::{
    VoterState,
    actions::{
        delete::DeleteFact,
        last_good::Unverified,
        repair::RepairFact,
        settings::{SettingChange, SettingKey},
        size::ScaleFact,
        stop::StopFact,
    },
    ensemble::{
        driver::DriverKind,
        operator_problem::OperatorProblem,
        storage::{DataAtRisk, Termination, VolatileStorage},
    },
    plan::{GuardFact, GuardOutcome, PlanVerdict},
};

use crate::example::{ensemble, step_labels};

#[test]
fn stop_is_one_step_and_retains_volumes() {
    let plan = ensemble(3).stop();
    assert_eq!(step_labels(&plan), ["stop 3 of StatefulSet orders"]);
    assert_eq!(plan.after.voters, [VoterState::Stopped; 3]);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "no member serves afterwards");
    let retained = GuardFact::Delete(DeleteFact::VolumesRetained {
        claims: ["data-orders-0", "data-orders-1", "data-orders-2"].map(str::to_owned).to_vec(),
    });
    assert!(
        plan.guards
            .iter()
            .any(|guard| guard.fact == retained && guard.outcome == GuardOutcome::Passes)
    );
}

#[test]
fn connected_clients_warn() {
    let mut example = ensemble(3);
    example.status.clients = Some(12);
    let is_client_count = |fact: &GuardFact| *fact == GuardFact::ClientsConnected { clients: 12 };
    assert!(
        example
            .stop()
            .guards
            .iter()
            .any(|guard| guard.outcome == GuardOutcome::Warns && is_client_count(&guard.fact))
    );
}

#[test]
fn broken_ensemble_can_be_stopped() {
    assert_eq!(ensemble(3).down(1).down(2).stop().blocker(), None);
    assert_eq!(ensemble(3).unreachable(1).stop().blocker(), None);
}

#[test]
fn recorded_size_includes_externally_scaled_voters() {
    let plan = ensemble(3).scaled_externally(2).stop();
    assert_eq!(
        (plan.blocker(), step_labels(&plan)),
        (None, vec!["stop 3 of StatefulSet orders".to_owned()])
    );
    assert!(format!("{:?}", plan.writes).contains("replicas: 2"), "{:?}", plan.writes);

    let mut gap = ensemble(5).scaled_externally(3);
    gap.status.spare_volumes.retain(|spare| spare.volume.claim != "data-orders-3");
    assert_eq!(
        step_labels(&gap.stop()),
        ["stop 3 of StatefulSet orders"],
        "the count ends at the first missing volume"
    );
}

#[test]
fn stackable_stop_leaves_replicas_unchanged() {
    let plan = ensemble(3).run_by_stackable().stop();
    assert_eq!(
        (plan.blocker(), step_labels(&plan)),
        (None, vec!["stop 3 of ZookeeperCluster orders".to_owned()])
    );
    assert!(
        plan.writes.iter().all(|write| !format!("{:?}", write.lines).contains("replicas")),
        "{:?}",
        plan.writes
    );
}

#[test]
fn unsupported_driver_blocks_stop() {
    let unsupported = |driver| Some(GuardFact::Stop(StopFact::StopUnsupported { driver }));
    assert_eq!(
        ensemble(3).run_by_pravega().stop().blocker().cloned(),
        unsupported(DriverKind::Pravega)
    );
    assert_eq!(
        ensemble(3).third_party().stop().blocker().cloned(),
        unsupported(DriverKind::StatefulSet)
    );
    assert_eq!(ensemble(3).third_party().stop().steps, []);
}

#[test]
fn data_loss_blocks_stop() {
    let no_volume = ensemble(3).without_volume(2).stop();
    let in_pod = DataAtRisk {
        pods: vec!["orders-1".into()],
        storage: VolatileStorage::InPods,
        termination: Termination::Stop,
        is_replicated: false,
    };
    assert_eq!(no_volume.blocker(), Some(&GuardFact::DataAtRisk(in_pod)));
    let deleting = ensemble(3).deleting_volumes_on_scale("StatefulSet orders").stop();
    assert_eq!(
        deleting.blocker(),
        Some(&GuardFact::Stop(StopFact::VolumesDeletedOnScale {
            object: "StatefulSet orders".into()
        }))
    );
}

#[test]
fn unverified_config_blocks_stop() {
    let unverified = |part| Some(GuardFact::Repair(RepairFact::Unverified { part }));
    assert_eq!(
        ensemble(3).with_revision("a").failing_on_revision(1, "b").stop().blocker().cloned(),
        unverified(Unverified::Template)
    );
    assert_eq!(
        ensemble(1).with_revision("a").failing_on_revision(1, "b").stop().blocker().cloned(),
        unverified(Unverified::Template)
    );
    let short = SettingChange {
        key: SettingKey::InitLimit,
        before: Some("30".into()),
        after: Some("1".into()),
    };
    assert_eq!(
        ensemble(3).failing_on_settings(1, vec![short]).stop().blocker().cloned(),
        unverified(Unverified::Settings)
    );
    assert_eq!(
        ensemble(3).with_revision("a").down(1).stop().blocker(),
        None,
        "down for another reason"
    );
    assert_eq!(
        ensemble(3).with_revision("b").with_recorded_revision("a").stop().blocker(),
        None,
        "the newest revision is verified"
    );
}

#[test]
fn each_blocker_is_reported() {
    let stopped = GuardFact::IsStopped { stopped: true };
    assert_eq!(ensemble(3).stopped(true).stop().blocker(), Some(&stopped));
    let paused = OperatorProblem::Paused { object: "ZookeeperCluster orders".into() };
    let paused_example = ensemble(3).run_by_stackable().with_problem(paused.clone());
    let fact = GuardFact::OperatorProblem { problem: paused };
    assert_eq!(paused_example.stop().blocker(), Some(&fact));
    assert_eq!(paused_example.stopped(true).start().blocker(), Some(&fact));
    let joining = ensemble(4).observer(4).stop();
    assert_eq!(
        joining.blocker(),
        Some(&GuardFact::Scale(ScaleFact::MembersWithoutVote { members: vec![4] }))
    );
    let managed = GuardFact::ManagedByOther { kind: "ZookeeperCluster".into(), name: "x".into() };
    assert_eq!(ensemble(3).owned_by("ZookeeperCluster").stop().blocker(), Some(&managed));
    assert!(matches!(
        ensemble(3).busy().stop().blocker(),
        Some(GuardFact::NoOtherOperation { running: Some(_) })
    ));
}

#[test]
fn stopped_ensemble_only_allows_start_or_delete() {
    let example = ensemble(3).stopped(true);
    let stopped = Some(GuardFact::IsStopped { stopped: true });
    for plan in [
        example.restart(),
        example.scale(5),
        example.upgrade("3.9.4"),
        example.configure(&[], false),
    ] {
        assert_eq!(plan.blocker().cloned(), stopped, "{:?}", plan.intent);
    }
    assert_eq!(example.delete(false).blocker(), None);
    assert_eq!(example.start().blocker(), None);
}
