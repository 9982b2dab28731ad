use super::*;
use crate::{
    action::setting::SettingKey,
    plan::example::{Example, ensemble},
};

fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
    SettingChange { key, before: Some(before.into()), after: Some(after.into()) }
}

fn news(example: &Example) -> Option<News> {
    example.situation().served.news(&example.status)
}

#[test]
fn revision_is_recorded_once_verified() {
    let told = |revision: &str| Some(News { revision: Some(revision.into()), settings: false });
    assert_eq!(news(&ensemble(3).by_template("a")), told("a"));
    assert_eq!(news(&ensemble(3).by_template("a").noted("a")), None);
    assert_eq!(news(&ensemble(3).by_template("a").noted("a").tried(1, "b")), None, "a failed revision isn't recorded");
    assert_eq!(news(&ensemble(3).by_template("b").noted("a")), told("b"));
    assert_eq!(news(&ensemble(3).by_template("a").other_layout()), None);
}

#[test]
fn rewritten_setting_keeps_last_good_value() {
    let served = Served { settings: vec![change(SettingKey::InitLimit, "30", "1")], ..Served::default() };
    let twice = served.waiting_with(&[change(SettingKey::InitLimit, "1", "2"), change(SettingKey::SyncLimit, "10", "12")]);
    assert_eq!(twice, [change(SettingKey::InitLimit, "30", "2"), change(SettingKey::SyncLimit, "10", "12")]);
    let back = Served { settings: served.waiting_with(&[change(SettingKey::InitLimit, "1", "30")]), ..Served::default() };
    assert_eq!(back.untried(&[]), [], "a reverted value counts as verified");
}
