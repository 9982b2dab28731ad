//! Tests that every state in which a change can end is recoverable without a deletion, as long as
//! the other members have a quorum.

use menagerie_model::{
    MyId,
    actions::{
        last_good::{LastGoodUpdate, LastKnownGood},
        settings::{SettingChange, SettingKey},
    },
    plan::Plan,
};

use crate::{
    example::{Example, ensemble},
    repair::RollbackTarget,
};

fn init_limit(before: &str, after: &str) -> SettingChange {
    SettingChange {
        key: SettingKey::InitLimit,
        before: Some(before.into()),
        after: Some(after.into()),
    }
}

/// Returns the allowed actions that would bring all desired members back into service.
fn recovery_actions(example: &Example) -> Vec<&'static str> {
    let target = || RollbackTarget {
        revision: Some("a".into()),
        settings: vec![init_limit("1", "30")],
        ..RollbackTarget::default()
    };
    let down: Vec<MyId> = example
        .status
        .members
        .iter()
        .filter(|member| !member.state.is_serving())
        .map(|member| member.myid)
        .collect();
    let plans: [(&str, Plan); 4] = [
        ("repair", example.repair_to(&target())),
        ("restart", example.restart()),
        ("start", example.start()),
        ("replace", example.replace(down.first().copied().unwrap_or(1))),
    ];
    plans.into_iter().filter(|(_, plan)| plan.blocker().is_none()).map(|(name, _)| name).collect()
}

#[test]
fn every_interrupted_change_is_recoverable() {
    let states: [(&str, Example, &str); 12] = [
        (
            "an upgrade or another template stopped at its first member",
            ensemble(3).with_revision("a").failing_on_revision(2, "b"),
            "repair",
        ),
        (
            "the same with five members",
            ensemble(5).with_revision("a").failing_on_revision(5, "b"),
            "repair",
        ),
        (
            "the same with one member",
            ensemble(1).with_revision("a").failing_on_revision(1, "b"),
            "repair",
        ),
        (
            "a second pod was recreated from the new template",
            ensemble(5).with_revision("a").failing_on_revision(1, "b").failing_on_revision(2, "b"),
            "repair",
        ),
        (
            "settings stopped at their first member",
            ensemble(3).failing_on_settings(2, vec![init_limit("30", "1")]),
            "repair",
        ),
        ("settings of an earlier release", ensemble(3).failing_on_settings(2, vec![]), "repair"),
        (
            "settings with one member",
            ensemble(1).failing_on_settings(1, vec![init_limit("30", "1")]),
            "repair",
        ),
        (
            "aborted once the template was written",
            ensemble(3).with_revision("a").with_newest_revision("b"),
            "restart",
        ),
        ("aborted once the settings were written", ensemble(3), "restart"),
        ("stopped", ensemble(3).stopped(true), "start"),
        (
            "stopped, and the template changed since",
            ensemble(3)
                .with_revision("a")
                .with_recorded_revision("a")
                .stopped(true)
                .with_newest_revision("b"),
            "start",
        ),
        ("a member was lost during the change", ensemble(3).with_revision("a").down(3), "replace"),
    ];
    for (state, example, action) in states {
        assert!(
            recovery_actions(&example).contains(&action),
            "{state}: {:?}",
            recovery_actions(&example)
        );
    }
}

fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
    SettingChange { key, before: Some(before.into()), after: Some(after.into()) }
}

fn pending_update(example: &Example) -> Option<LastGoodUpdate> {
    example.context().last_good.pending_update(&example.status)
}

#[test]
fn revision_is_recorded_once_verified() {
    let update =
        |revision: &str| Some(LastGoodUpdate { revision: Some(revision.into()), settings: false });
    assert_eq!(pending_update(&ensemble(3).with_revision("a")), update("a"));
    assert_eq!(pending_update(&ensemble(3).with_revision("a").with_recorded_revision("a")), None);
    assert_eq!(
        pending_update(
            &ensemble(3).with_revision("a").with_recorded_revision("a").failing_on_revision(1, "b")
        ),
        None,
        "a failed revision isn't recorded"
    );
    assert_eq!(
        pending_update(&ensemble(3).with_revision("b").with_recorded_revision("a")),
        update("b")
    );
    assert_eq!(pending_update(&ensemble(3).with_revision("a").third_party()), None);
}

#[test]
fn rewritten_setting_keeps_last_good_value() {
    let last_good = LastKnownGood {
        settings: vec![change(SettingKey::InitLimit, "30", "1")],
        ..LastKnownGood::default()
    };
    let twice = last_good.merge_settings(&[
        change(SettingKey::InitLimit, "1", "2"),
        change(SettingKey::SyncLimit, "10", "12"),
    ]);
    assert_eq!(
        twice,
        [change(SettingKey::InitLimit, "30", "2"), change(SettingKey::SyncLimit, "10", "12")]
    );
    let reverted = LastKnownGood {
        settings: last_good.merge_settings(&[change(SettingKey::InitLimit, "1", "30")]),
        ..LastKnownGood::default()
    };
    assert_eq!(reverted.unverified(&[]), [], "a reverted value counts as verified");
}
