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
fn what_the_others_serve_by_is_put_back_and_only_the_one_that_tried_is_replaced() {
    let plan = ensemble(3).by_template("a").tried(1, "b").repair();
    assert_eq!(words(&plan), ["template a", "replace 1 pods", "await 3"]);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert!(plan.writes.iter().all(|write| !write.object.contains("orders-1") && !write.object.contains("orders-2")), "{:?}", plan.writes);
}

#[test]
fn settings_go_back_to_their_values_of_before() {
    let back = SettingChange { key: SettingKey::InitLimit, before: Some("1".into()), after: Some("30".into()) };
    let tried = ensemble(3).tried_settings(1, short());
    assert_eq!(
        words(&tried.repair_to(&Before { settings: vec![back], ..Before::default() })),
        ["1 settings back", "replace 1 pods", "await 3"]
    );
}

#[test]
fn one_member_alone_goes_back_to_what_was_noted() {
    let alone = ensemble(1).by_template("a").tried(1, "b");
    assert_eq!(words(&alone.repair()), ["template a", "replace 1 pods", "await 1"]);
    assert_eq!(alone.repair().obstacle(), None);
    let unknown = alone.repair_to(&Before::default());
    assert_eq!(unknown.obstacle(), Some(&GuardFact::TemplateBefore { revision: None }));
}

#[test]
fn several_that_tried_go_at_once_as_none_of_them_serves() {
    let mut lost = ensemble(3).by_template("a").tried(1, "b").tried(2, "b");
    lost.status.leader = None;
    assert_eq!((lost.repair().obstacle(), words(&lost.repair())[1].as_str()), (None, "replace 2 pods"));
}

#[test]
fn nothing_is_put_back_where_nothing_was_tried() {
    let nothing = |example: Example| example.repair().obstacle().cloned() == Some(GuardFact::NothingToRepair);
    assert!(nothing(ensemble(3).by_template("a")));
    assert!(nothing(ensemble(3).by_template("a").down(2)), "a pod that is down for another reason");
    assert!(nothing(ensemble(1).by_template("b").noted("b").down(1)), "a down member whose revision is verified");
    let mut starts = ensemble(3).by_template("a").tried(1, "b");
    starts.status.members[0].state = MemberState::Starting;
    assert!(nothing(starts), "a member that is still starting");
}

#[test]
fn a_pod_of_a_template_that_is_gone_already_is_only_replaced() {
    let by_hand = ensemble(3).by_template("a").tried(1, "b").by_template_of_others("a");
    assert_eq!(words(&by_hand.repair()), ["replace 1 pods", "await 3"]);
}

#[test]
fn once_it_has_begun_nothing_has_to_say_why() {
    assert_eq!(obstacle(&ensemble(3).by_template("a").down(2).situation()), None);
}

#[test]
fn a_volume_that_goes_with_its_pod_goes_only_while_the_others_hold_a_quorum() {
    let leaving = Place::Claim { claim: "data-orders-0".into(), deleting: true };
    let blocks = |example: Example| matches!(example.keeping(1, &leaving).repair().obstacle(), Some(GuardFact::Copies(_)));
    assert!(!blocks(ensemble(3).by_template("a").tried(1, "b")));
    assert!(blocks(ensemble(1).by_template("a").tried(1, "b")));
    assert!(blocks(ensemble(3).by_template("a").tried(1, "b").tried(2, "b")));
}
