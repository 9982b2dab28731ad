use menagerie_model::{
    MemberState,
    actions::{
        repair::RepairFact,
        settings::{SettingChange, SettingKey},
    },
    ensemble::{finding::Finding, storage::StorageLocation},
    plan::{DiffLine, GuardFact, PlanVerdict},
};

use crate::{
    example::{Example, ensemble, step_labels},
    repair::{RollbackTarget, blocker},
};

fn short_init_limit() -> Vec<SettingChange> {
    vec![SettingChange {
        key: SettingKey::InitLimit,
        before: Some("30".into()),
        after: Some("1".into()),
    }]
}

#[test]
fn repair_restores_template_and_replaces_failed_pod() {
    let plan = ensemble(3).with_revision("a").failing_on_revision(1, "b").repair();
    assert_eq!(step_labels(&plan), ["template a", "replace 1 pods", "await 3"]);
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the down voter causes a warning");
    assert!(
        plan.writes
            .iter()
            .all(|write| !write.object.contains("orders-1") && !write.object.contains("orders-2")),
        "{:?}",
        plan.writes
    );
}

#[test]
fn repair_restores_previous_settings() {
    let revert = SettingChange {
        key: SettingKey::InitLimit,
        before: Some("1".into()),
        after: Some("30".into()),
    };
    let failed = ensemble(3).failing_on_settings(1, short_init_limit());
    assert_eq!(
        step_labels(
            &failed
                .repair_to(&RollbackTarget { settings: vec![revert], ..RollbackTarget::default() })
        ),
        ["1 settings back", "replace 1 pods", "await 3"]
    );
}

#[test]
fn repair_keeps_settings_that_data_may_depend_on() {
    let revert =
        |key, before: &str| SettingChange { key, before: Some(before.into()), after: None };
    let settings = vec![
        revert(SettingKey::ExtendedTypes, "true"),
        revert(SettingKey::MaxBuffer, "4194304"),
        revert(SettingKey::SnapCount, "100"),
    ];
    let plan = ensemble(3)
        .failing_on_settings(1, short_init_limit())
        .repair_to(&RollbackTarget { settings, ..RollbackTarget::default() });
    assert_eq!(step_labels(&plan), ["1 settings back", "replace 1 pods", "await 3"]);
    assert_eq!(plan.writes[0].lines, [DiffLine::Removed("snapCount=100".into())]);
}

#[test]
fn single_member_returns_to_recorded_revision() {
    let single = ensemble(1).with_revision("a").failing_on_revision(1, "b");
    assert_eq!(step_labels(&single.repair()), ["template a", "replace 1 pods", "await 1"]);
    assert_eq!(single.repair().blocker(), None);
    let unknown = single.repair_to(&RollbackTarget::default());
    assert_eq!(
        unknown.blocker(),
        Some(&GuardFact::Repair(RepairFact::PreviousTemplate { revision: None }))
    );
}

#[test]
fn failed_pods_are_replaced_together() {
    let mut lost =
        ensemble(3).with_revision("a").failing_on_revision(1, "b").failing_on_revision(2, "b");
    lost.status.leader = None;
    assert_eq!(
        (lost.repair().blocker(), step_labels(&lost.repair())[1].as_str()),
        (None, "replace 2 pods")
    );
}

#[test]
fn difference_blocks_repair_only_while_a_leader_could_clear_it() {
    let mut failed = ensemble(3)
        .with_revision("a")
        .failing_on_revision(2, "b")
        .with_finding(Finding::MemberDiverged { myid: 3 });
    assert_eq!(failed.repair().blocker(), Some(&GuardFact::DataDiffers { myid: 3 }));
    failed = failed.failing_on_revision(1, "b");
    assert_eq!(failed.repair().blocker(), None);
}

#[test]
fn repair_requires_failed_change() {
    let has_nothing_to_repair = |example: Example| {
        example.repair().blocker().cloned() == Some(GuardFact::Repair(RepairFact::NothingToRepair))
    };
    assert!(has_nothing_to_repair(ensemble(3).with_revision("a")));
    assert!(
        has_nothing_to_repair(ensemble(3).with_revision("a").down(2)),
        "a pod that is down for another reason"
    );
    assert!(
        has_nothing_to_repair(ensemble(1).with_revision("b").with_recorded_revision("b").down(1)),
        "a down member whose revision is verified"
    );
    let mut starting = ensemble(3).with_revision("a").failing_on_revision(1, "b");
    starting.status.members[0].state = MemberState::Starting;
    assert!(has_nothing_to_repair(starting), "a member that is still starting");
}

#[test]
fn reverted_template_only_needs_pod_replacement() {
    let reverted =
        ensemble(3).with_revision("a").failing_on_revision(1, "b").with_newest_revision("a");
    assert_eq!(step_labels(&reverted.repair()), ["replace 1 pods", "await 3"]);
}

#[test]
fn running_repair_needs_no_symptom() {
    assert_eq!(blocker(&ensemble(3).with_revision("a").down(2).context()), None);
}

#[test]
fn deleting_volume_requires_quorum_of_others() {
    let deleting = StorageLocation::Claim { claim: "data-orders-0".into(), deleting: true };
    let blocks = |example: Example| {
        matches!(
            example.with_storage(1, &deleting).repair().blocker(),
            Some(GuardFact::DataAtRisk(_))
        )
    };
    assert!(!blocks(ensemble(3).with_revision("a").failing_on_revision(1, "b")));
    assert!(blocks(ensemble(1).with_revision("a").failing_on_revision(1, "b")));
    assert!(blocks(
        ensemble(3).with_revision("a").failing_on_revision(1, "b").failing_on_revision(2, "b")
    ));
}

#[test]
fn unavailable_image_means_never_ran() {
    for (reason, expected) in
        [("ImagePullBackOff", true), ("ErrImageNeverPull", true), ("CrashLoopBackOff", false)]
    {
        let mut example = ensemble(1).with_revision("a").down(1);
        example.status.members[0].facts_mut().unwrap().reason = Some(reason.into());
        assert_eq!(super::never_ran(&example.context()), expected, "{reason}");
    }
}
