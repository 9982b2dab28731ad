use super::*;
use crate::{
    action::setting::SettingKey,
    plan::example::{Example, ensemble},
};

fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
    SettingChange { key, before: Some(before.into()), after: Some(after.into()) }
}

fn pending_update(example: &Example) -> Option<LastGoodUpdate> {
    example.context().last_good.pending_update(&example.status)
}

#[test]
fn revision_is_recorded_once_verified() {
    let update = |revision: &str| Some(LastGoodUpdate { revision: Some(revision.into()), settings: false });
    assert_eq!(pending_update(&ensemble(3).with_revision("a")), update("a"));
    assert_eq!(pending_update(&ensemble(3).with_revision("a").with_recorded_revision("a")), None);
    assert_eq!(
        pending_update(&ensemble(3).with_revision("a").with_recorded_revision("a").failing_on_revision(1, "b")),
        None,
        "a failed revision isn't recorded"
    );
    assert_eq!(pending_update(&ensemble(3).with_revision("b").with_recorded_revision("a")), update("b"));
    assert_eq!(pending_update(&ensemble(3).with_revision("a").third_party()), None);
}

#[test]
fn rewritten_setting_keeps_last_good_value() {
    let last_good = LastKnownGood { settings: vec![change(SettingKey::InitLimit, "30", "1")], ..LastKnownGood::default() };
    let twice = last_good.merge_settings(&[change(SettingKey::InitLimit, "1", "2"), change(SettingKey::SyncLimit, "10", "12")]);
    assert_eq!(twice, [change(SettingKey::InitLimit, "30", "2"), change(SettingKey::SyncLimit, "10", "12")]);
    let reverted =
        LastKnownGood { settings: last_good.merge_settings(&[change(SettingKey::InitLimit, "1", "30")]), ..LastKnownGood::default() };
    assert_eq!(reverted.unverified(&[]), [], "a reverted value counts as verified");
}
