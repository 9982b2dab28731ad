//! Tests that every state in which a change can end is recoverable without a deletion, as long as the other members have a quorum.

use crate::{
    MyId,
    action::setting::{SettingChange, SettingKey},
    plan::{
        Plan,
        example::{Example, ensemble},
        repair::Before,
    },
};

fn tick(before: &str, after: &str) -> SettingChange {
    SettingChange { key: SettingKey::InitLimit, before: Some(before.into()), after: Some(after.into()) }
}

/// Returns the allowed actions that would bring all desired members back into service.
fn ways(example: &Example) -> Vec<&'static str> {
    let before = || Before { revision: Some("a".into()), settings: vec![tick("1", "30")], ..Before::default() };
    let lost: Vec<MyId> = example.status.members.iter().filter(|member| !member.state.serves()).map(|member| member.myid).collect();
    let plans: [(&str, Plan); 4] = [
        ("repair", example.repair_to(&before())),
        ("restart", example.restart()),
        ("start", example.start()),
        ("replace", example.replace(lost.first().copied().unwrap_or(1))),
    ];
    plans.into_iter().filter(|(_, plan)| plan.obstacle().is_none()).map(|(name, _)| name).collect()
}

#[test]
fn every_interrupted_change_is_recoverable() {
    let states: [(&str, Example, &str); 12] = [
        ("an upgrade or another template stopped at its first member", ensemble(3).by_template("a").tried(2, "b"), "repair"),
        ("the same with five members", ensemble(5).by_template("a").tried(5, "b"), "repair"),
        ("the same with one member", ensemble(1).by_template("a").tried(1, "b"), "repair"),
        ("a second pod was recreated from the new template", ensemble(5).by_template("a").tried(1, "b").tried(2, "b"), "repair"),
        ("settings stopped at their first member", ensemble(3).tried_settings(2, vec![tick("30", "1")]), "repair"),
        ("settings of an earlier release", ensemble(3).tried_settings(2, vec![]), "repair"),
        ("settings with one member", ensemble(1).tried_settings(1, vec![tick("30", "1")]), "repair"),
        ("aborted once the template was written", ensemble(3).by_template("a").by_template_of_others("b"), "restart"),
        ("aborted once the settings were written", ensemble(3), "restart"),
        ("stopped", ensemble(3).stopped(true), "start"),
        (
            "stopped, and the template changed since",
            ensemble(3).by_template("a").noted("a").stopped(true).by_template_of_others("b"),
            "start",
        ),
        ("a member was lost during the change", ensemble(3).by_template("a").down(3), "replace"),
    ];
    for (state, example, way) in states {
        assert!(ways(&example).contains(&way), "{state}: {:?}", ways(&example));
    }
}
