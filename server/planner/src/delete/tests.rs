use menagerie_model::{
    actions::delete::DeleteFact,
    ensemble::{operator_problem::OperatorProblem, storage::StorageLocation},
    plan::{DiffLine, GuardFact, GuardOutcome, PlanVerdict},
};

use crate::example::{ensemble, step_labels};

#[test]
fn volumes_are_deleted_only_on_request() {
    assert_eq!(step_labels(&ensemble(3).delete(false)), ["end StatefulSet orders", "beside"]);
    let with_data = ensemble(3).spare_claim("data-orders-4").delete(true);
    let steps = [
        "end StatefulSet orders",
        "beside and secret",
        "delete data-orders-0",
        "delete data-orders-1",
        "delete data-orders-2",
        "delete data-orders-4",
    ];
    assert_eq!(step_labels(&with_data), steps);
    assert_eq!(with_data.verdict, PlanVerdict::Warned);
}

#[test]
fn no_voters_remain() {
    let plan = ensemble(3).delete(false);
    assert_eq!(plan.after.voters.len(), 0);
    assert_eq!(plan.now.voters.len(), 3);
}

#[test]
fn foreign_ensemble_deletes_only_top_object() {
    assert_eq!(step_labels(&ensemble(3).third_party().delete(false)), ["end StatefulSet orders"]);
    assert_eq!(
        step_labels(&ensemble(3).run_by_pravega().delete(false)),
        ["end ZookeeperCluster orders"]
    );
}

#[test]
fn broken_ensemble_can_be_deleted() {
    let plan = ensemble(3).down(1).down(2).delete(false);
    assert_eq!(plan.blocker(), None);
    assert_eq!(ensemble(3).unreachable(1).delete(false).blocker(), None);
}

#[test]
fn unrequested_volume_deletion_blocks() {
    let example =
        ensemble(3).run_by_pravega().deleting_volumes_on_delete("ZookeeperCluster orders");
    assert_eq!(
        example.delete(false).blocker(),
        Some(&GuardFact::Delete(DeleteFact::VolumesNotRetained {
            object: "ZookeeperCluster orders".into()
        }))
    );
    assert_eq!(example.delete(true).blocker(), None);
}

#[test]
fn client_count_warns_but_is_not_fingerprinted() {
    let mut few = ensemble(3);
    few.status.clients = Some(12);
    let mut more = ensemble(3);
    more.status.clients = Some(13);
    let few = few.delete(false);
    let more = more.delete(false);
    assert!(few.guards.iter().any(|guard| guard.outcome == GuardOutcome::Warns
        && guard.fact == GuardFact::ClientsConnected { clients: 12 }));
    assert_eq!(
        serde_json::to_string(&few.fingerprint_input()).unwrap(),
        serde_json::to_string(&more.fingerprint_input()).unwrap()
    );
}

#[test]
fn each_blocker_is_reported() {
    let managed = GuardFact::ManagedByOther { kind: "ZookeeperCluster".into(), name: "x".into() };
    assert_eq!(ensemble(3).owned_by("ZookeeperCluster").delete(false).blocker(), Some(&managed));
    assert!(matches!(
        ensemble(3).busy().delete(true).blocker(),
        Some(GuardFact::NoOtherOperation { running: Some(_) })
    ));
}

#[test]
fn missing_package_blocks_deletion() {
    let gone = OperatorProblem::PackageGone {
        object: "Middleware orders".into(),
        package: "zookeeper-1".into(),
    };
    let plan = ensemble(3).run_by_pravega().with_problem(gone.clone()).delete(true);
    assert_eq!(plan.blocker(), Some(&GuardFact::OperatorProblem { problem: gone }));
    let broken = OperatorProblem::NoStatefulSet { object: "Middleware orders".into() };
    assert_eq!(
        ensemble(3).run_by_pravega().with_problem(broken).delete(true).blocker(),
        None,
        "other problems don't block"
    );
}

#[test]
fn orphaned_finalizer_is_removed_first() {
    let plan =
        ensemble(3).run_by_pravega().with_orphaned_finalizer("cleanUpZookeeperPVC").delete(false);
    assert_eq!(
        step_labels(&plan)[..2],
        ["without cleanUpZookeeperPVC", "end ZookeeperCluster orders"]
    );
    assert_eq!(
        plan.writes[0].lines.last(),
        Some(&DiffLine::Removed("    - cleanUpZookeeperPVC".into()))
    );
    assert_eq!(
        step_labels(&ensemble(3).run_by_pravega().delete(false))[0],
        "end ZookeeperCluster orders"
    );
}

#[test]
fn retained_and_spare_volumes_are_not_lost_anyway() {
    let deleting = || ensemble(3).deleting_volumes_on_delete("StatefulSet orders");
    let examples =
        [deleting(), deleting().spare_claim("data-orders-4"), ensemble(3), ensemble(3).busy()];
    assert_eq!(
        examples.map(|example| menagerie_model::plan::loses_volumes_anyway(
            &example.delete(false),
            &example.status
        )),
        [true, false, false, false]
    );
}

#[test]
fn data_in_pods_is_lost_anyway_unless_a_member_has_a_volume() {
    let in_pod = |voters| ensemble(voters).without_volume(1);
    let on_node = ensemble(1).without_volume(1).with_storage(1, &StorageLocation::Node);
    let examples = [in_pod(1), in_pod(3), in_pod(1).spare_claim("data-orders-4"), on_node];
    assert_eq!(
        examples.map(|example| menagerie_model::plan::loses_volumes_anyway(
            &example.delete(false),
            &example.status
        )),
        [true, false, false, false]
    );
}
