use crate::{
    MemberState,
    action::setting::{SettingChange, SettingKey},
    ensemble::storage::Place,
    plan::{
        GuardFact, PlanVerdict,
        example::{Example, ensemble, words},
        repair::{Before, obstacle},
    },
};

fn short() -> Vec<SettingChange> {
    vec![SettingChange { key: SettingKey::InitLimit, before: Some("30".into()), after: Some("1".into()) }]
}

#[test]
fn repair_restores_template_and_replaces_failed_pod() {
    let plan = ensemble(3).by_template("a").tried(1, "b").repair();
    assert_eq!(words(&plan), ["template a", "replace 1 pods", "await 3"]);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert!(plan.writes.iter().all(|write| !write.object.contains("orders-1") && !write.object.contains("orders-2")), "{:?}", plan.writes);
}

#[test]
fn repair_restores_previous_settings() {
    let back = SettingChange { key: SettingKey::InitLimit, before: Some("1".into()), after: Some("30".into()) };
    let tried = ensemble(3).tried_settings(1, short());
    assert_eq!(
        words(&tried.repair_to(&Before { settings: vec![back], ..Before::default() })),
        ["1 settings back", "replace 1 pods", "await 3"]
    );
}

#[test]
fn single_member_returns_to_recorded_revision() {
    let alone = ensemble(1).by_template("a").tried(1, "b");
    assert_eq!(words(&alone.repair()), ["template a", "replace 1 pods", "await 1"]);
    assert_eq!(alone.repair().obstacle(), None);
    let unknown = alone.repair_to(&Before::default());
    assert_eq!(unknown.obstacle(), Some(&GuardFact::TemplateBefore { revision: None }));
}

#[test]
fn failed_pods_are_replaced_together() {
    let mut lost = ensemble(3).by_template("a").tried(1, "b").tried(2, "b");
    lost.status.leader = None;
    assert_eq!((lost.repair().obstacle(), words(&lost.repair())[1].as_str()), (None, "replace 2 pods"));
}

#[test]
fn repair_requires_failed_change() {
    let nothing = |example: Example| example.repair().obstacle().cloned() == Some(GuardFact::NothingToRepair);
    assert!(nothing(ensemble(3).by_template("a")));
    assert!(nothing(ensemble(3).by_template("a").down(2)), "a pod that is down for another reason");
    assert!(nothing(ensemble(1).by_template("b").noted("b").down(1)), "a down member whose revision is verified");
    let mut starts = ensemble(3).by_template("a").tried(1, "b");
    starts.status.members[0].state = MemberState::Starting;
    assert!(nothing(starts), "a member that is still starting");
}

#[test]
fn reverted_template_only_needs_pod_replacement() {
    let by_hand = ensemble(3).by_template("a").tried(1, "b").by_template_of_others("a");
    assert_eq!(words(&by_hand.repair()), ["replace 1 pods", "await 3"]);
}

#[test]
fn running_repair_needs_no_symptom() {
    assert_eq!(obstacle(&ensemble(3).by_template("a").down(2).situation()), None);
}

#[test]
fn deleting_volume_requires_quorum_of_others() {
    let leaving = Place::Claim { claim: "data-orders-0".into(), deleting: true };
    let blocks = |example: Example| matches!(example.keeping(1, &leaving).repair().obstacle(), Some(GuardFact::Copies(_)));
    assert!(!blocks(ensemble(3).by_template("a").tried(1, "b")));
    assert!(blocks(ensemble(1).by_template("a").tried(1, "b")));
    assert!(blocks(ensemble(3).by_template("a").tried(1, "b").tried(2, "b")));
}
