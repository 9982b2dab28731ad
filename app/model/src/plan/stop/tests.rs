use crate::{
    Cell,
    action::setting::{SettingChange, SettingKey},
    ensemble::{driver::DriverKind, owner_trouble::OwnerTrouble},
    plan::{
        GuardFact, GuardOutcome, PlanVerdict, Untried,
        copies::{Copies, Ending, Perishes},
        example::{ensemble, words},
    },
};

#[test]
fn stop_is_one_step_and_retains_volumes() {
    let plan = ensemble(3).stop();
    assert_eq!(words(&plan), ["stop 3 of StatefulSet orders"]);
    assert_eq!(plan.after.voters, [Cell::Stopped; 3]);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "no member serves afterwards");
    let kept = GuardFact::VolumesKept { claims: ["data-orders-0", "data-orders-1", "data-orders-2"].map(str::to_owned).to_vec() };
    assert!(plan.guards.iter().any(|guard| guard.fact == kept && guard.outcome == GuardOutcome::Passes));
}

#[test]
fn connected_clients_warn() {
    let mut used = ensemble(3);
    used.status.clients = Some(12);
    let said = |fact: &GuardFact| *fact == GuardFact::ClientsConnected { clients: 12 };
    assert!(used.stop().guards.iter().any(|guard| guard.outcome == GuardOutcome::Warns && said(&guard.fact)));
}

#[test]
fn broken_ensemble_can_be_stopped() {
    assert_eq!(ensemble(3).down(1).down(2).stop().obstacle(), None);
    assert_eq!(ensemble(3).unreachable(1).stop().obstacle(), None);
}

#[test]
fn recorded_size_includes_externally_scaled_voters() {
    let plan = ensemble(3).scaled_beside(2).stop();
    assert_eq!((plan.obstacle(), words(&plan)), (None, vec!["stop 3 of StatefulSet orders".to_owned()]));
    assert!(format!("{:?}", plan.writes).contains("replicas: 2"), "{:?}", plan.writes);

    let mut gap = ensemble(5).scaled_beside(3);
    gap.status.spare_volumes.retain(|spare| spare.volume.claim != "data-orders-3");
    assert_eq!(words(&gap.stop()), ["stop 3 of StatefulSet orders"], "the count ends at the first missing volume");
}

#[test]
fn stackable_stop_leaves_replicas_unchanged() {
    let plan = ensemble(3).run_by_stackable().stop();
    assert_eq!((plan.obstacle(), words(&plan)), (None, vec!["stop 3 of ZookeeperCluster orders".to_owned()]));
    assert!(plan.writes.iter().all(|write| !format!("{:?}", write.lines).contains("replicas")), "{:?}", plan.writes);
}

#[test]
fn unsupported_driver_blocks_stop() {
    let elsewhere = |driver| Some(GuardFact::StopElsewhere { driver });
    assert_eq!(ensemble(3).run_by_an_operator().stop().obstacle().cloned(), elsewhere(DriverKind::Pravega));
    assert_eq!(ensemble(3).other_layout().stop().obstacle().cloned(), elsewhere(DriverKind::StatefulSet));
    assert_eq!(ensemble(3).other_layout().stop().steps, []);
}

#[test]
fn data_loss_blocks_stop() {
    let bare = ensemble(3).without_a_volume(2).stop();
    let in_pod = Copies { pods: vec!["orders-1".into()], lie: Perishes::InPods, ending: Ending::Stop, held: false };
    assert_eq!(bare.obstacle(), Some(&GuardFact::Copies(in_pod)));
    let taken = ensemble(3).taking_volumes_with_members("StatefulSet orders").stop();
    assert_eq!(taken.obstacle(), Some(&GuardFact::VolumesGoWithMembers { object: "StatefulSet orders".into() }));
}

#[test]
fn unverified_config_blocks_stop() {
    let never = |what| Some(GuardFact::NeverServed { what });
    assert_eq!(ensemble(3).by_template("a").tried(1, "b").stop().obstacle().cloned(), never(Untried::Template));
    assert_eq!(ensemble(1).by_template("a").tried(1, "b").stop().obstacle().cloned(), never(Untried::Template));
    let short = SettingChange { key: SettingKey::InitLimit, before: Some("30".into()), after: Some("1".into()) };
    assert_eq!(ensemble(3).tried_settings(1, vec![short]).stop().obstacle().cloned(), never(Untried::Settings));
    assert_eq!(ensemble(3).by_template("a").down(1).stop().obstacle(), None, "down for another reason");
    assert_eq!(ensemble(3).by_template("b").noted("a").stop().obstacle(), None, "the newest revision is verified");
}

#[test]
fn each_blocker_is_reported() {
    let stopped = GuardFact::IsStopped { stopped: true };
    assert_eq!(ensemble(3).stopped(true).stop().obstacle(), Some(&stopped));
    let paused = OwnerTrouble::Paused { object: "ZookeeperCluster orders".into() };
    let left_alone = ensemble(3).run_by_stackable().troubled(paused.clone());
    let fact = GuardFact::OwnerTroubled { trouble: paused };
    assert_eq!(left_alone.stop().obstacle(), Some(&fact));
    assert_eq!(left_alone.stopped(true).start().obstacle(), Some(&fact));
    let joining = ensemble(4).without_a_vote(4).stop();
    assert_eq!(joining.obstacle(), Some(&GuardFact::MembersWithoutVote { members: vec![4] }));
    let managed = GuardFact::ManagedByOther { kind: "ZookeeperCluster".into(), name: "x".into() };
    assert_eq!(ensemble(3).owned_by("ZookeeperCluster").stop().obstacle(), Some(&managed));
    assert!(matches!(ensemble(3).busy().stop().obstacle(), Some(GuardFact::NoOtherOperation { running: Some(_) })));
}

#[test]
fn stopped_ensemble_only_allows_start_or_delete() {
    let rests = ensemble(3).stopped(true);
    let stopped = Some(GuardFact::IsStopped { stopped: true });
    for plan in [rests.restart(), rests.scale(5), rests.upgrade("3.9.4"), rests.configure(&[], false)] {
        assert_eq!(plan.obstacle().cloned(), stopped, "{:?}", plan.intent);
    }
    assert_eq!(rests.delete(false).obstacle(), None);
    assert_eq!(rests.start().obstacle(), None);
}
