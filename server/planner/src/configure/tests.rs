use menagerie_model::{
    actions::{
        restart::RestartFact,
        settings::{SettingChange, SettingKey, SettingRisk, SettingsFact},
    },
    ensemble::{
        driver::{DriverKind, LayerCondition},
        operator_problem::{OperatorProblem, UnappliedChange},
    },
    plan::{DiffLine, Guard, GuardFact, GuardOutcome, Plan, PlanVerdict},
};

use crate::example::{ensemble, step_labels};

fn change(key: SettingKey, before: &str, after: &str) -> SettingChange {
    let text = |value: &str| (!value.is_empty()).then(|| value.to_owned());
    SettingChange { key, before: text(before), after: text(after) }
}

fn sync_limit_change() -> Vec<SettingChange> {
    vec![change(SettingKey::SyncLimit, "10", "12")]
}

fn warnings(plan: &Plan) -> Vec<&GuardFact> {
    plan.guards
        .iter()
        .filter(|guard| guard.outcome == GuardOutcome::Warns)
        .map(|guard| &guard.fact)
        .collect()
}

#[test]
fn settings_are_written_before_rolling_restart() {
    let plan = ensemble(3).led_by(2).configure(&sync_limit_change(), false);
    assert_eq!(
        step_labels(&plan),
        [
            "check",
            "settings in ConfigMap orders-start",
            "restart 1",
            "restart 3",
            "restart 2 leader",
            "watch"
        ]
    );
    assert_eq!(warnings(&plan), [&GuardFact::Restart(RestartFact::WritesPause { seconds: 2 })]);
    let lines = [DiffLine::Removed("syncLimit=10".into()), DiffLine::Added("syncLimit=12".into())];
    assert_eq!(
        (plan.writes[0].object.as_str(), plan.writes[0].step),
        ("ConfigMap prod/orders-start", 1)
    );
    assert_eq!(plan.writes[0].lines, lines);
}

#[test]
fn deferred_restart_only_writes_and_warns() {
    let plan = ensemble(3).configure(&sync_limit_change(), true);
    assert_eq!(step_labels(&plan), ["check", "settings in ConfigMap orders-start"]);
    assert_eq!(warnings(&plan), [&GuardFact::Settings(SettingsFact::OldUntilRestart)]);
}

#[test]
fn operator_settings_are_written_to_spec() {
    let plan =
        ensemble(3).run_by_pravega().configure(&[change(SettingKey::SnapCount, "5000", "")], true);
    assert_eq!(step_labels(&plan), ["check", "settings in ZookeeperCluster orders"]);
    let lines = [
        DiffLine::Removed("spec.config.snapCount: 5000".into()),
        DiffLine::Added("spec.config.snapCount: 10000".into()),
    ];
    assert_eq!(plan.writes[0].lines, lines);
}

#[test]
fn tick_time_change_warns() {
    let plan = ensemble(3).configure(&[change(SettingKey::TickTime, "2000", "3000")], true);
    assert!(warnings(&plan).contains(&&GuardFact::Settings(SettingsFact::TickTimeChanges)));
}

#[test]
fn setting_overridden_by_operator_is_blocked() {
    let blocker_for = |by_pravega: bool, to: &str| {
        let mut ensemble = ensemble(3).run_by_opensaola();
        let condition = LayerCondition {
            kind: "PodsReady".into(),
            status: "True".into(),
            reason: None,
            message: None,
        };
        ensemble.status.chain[1].conditions = if by_pravega { vec![condition] } else { vec![] };
        ensemble.configure(&[change(SettingKey::SkipAcl, "", to)], true).blocker().cloned()
    };
    let overridden = GuardFact::Settings(SettingsFact::SettingOverridden {
        object: "ZookeeperCluster orders".into(),
        key: SettingKey::SkipAcl,
    });
    assert_eq!(
        (blocker_for(true, "no"), blocker_for(true, "yes"), blocker_for(false, "no")),
        (Some(overridden), None, None)
    );
}

#[test]
fn each_blocker_is_reported() {
    let unmanaged =
        |driver| GuardFact::Settings(SettingsFact::SettingsSource { driver, object: None });
    let empty = ensemble(3).configure(&[], false);
    assert_eq!(empty.verdict, PlanVerdict::Blocked);
    assert_eq!(
        empty.blocker(),
        Some(&GuardFact::Settings(SettingsFact::SettingsChanged { count: 0 }))
    );
    assert_eq!(empty.steps, []);
    assert_eq!(
        ensemble(3).third_party().configure(&sync_limit_change(), false).blocker(),
        Some(&unmanaged(DriverKind::StatefulSet))
    );
    assert_eq!(
        ensemble(3).owned_by("Kafka").configure(&sync_limit_change(), true).blocker(),
        Some(&unmanaged(DriverKind::Foreign))
    );
    assert!(matches!(
        ensemble(3).down(2).configure(&sync_limit_change(), false).blocker(),
        Some(GuardFact::VoterDown { myid: 2, .. })
    ));
    assert!(matches!(
        ensemble(3).busy().configure(&sync_limit_change(), true).blocker(),
        Some(GuardFact::NoOtherOperation { running: Some(_) })
    ));
}

#[test]
fn failed_settings_can_be_changed() {
    let short = vec![change(SettingKey::InitLimit, "30", "1")];
    let failed = ensemble(3).led_by(2).failing_on_settings(1, short.clone());
    let rollback = failed.configure(&[change(SettingKey::InitLimit, "1", "30")], false);
    assert_eq!(rollback.blocker(), None, "{:?}", rollback.guards);
    assert_eq!(step_labels(&rollback)[2], "restart 1", "the down member restarts first");
    let legacy = ensemble(3).led_by(2).failing_on_settings(1, vec![]);
    assert_eq!(
        legacy.configure(&sync_limit_change(), false).blocker(),
        None,
        "an earlier release recorded no values"
    );
    let two_down = ensemble(5).led_by(3).failing_on_settings(1, short).down(2);
    let plan = two_down.configure(&sync_limit_change(), false);
    assert!(matches!(plan.blocker(), Some(GuardFact::VoterDown { .. })), "{:?}", plan.guards);
}

#[test]
fn fingerprint_depends_on_values() {
    let fingerprint = |changes: &[SettingChange], later| {
        serde_json::to_string(&ensemble(3).configure(changes, later).fingerprint_input()).unwrap()
    };
    let base = fingerprint(&sync_limit_change(), false);
    assert_ne!(fingerprint(&sync_limit_change(), true), base);
    assert_ne!(fingerprint(&[change(SettingKey::SyncLimit, "10", "13")], false), base);
    assert_ne!(
        fingerprint(&[change(SettingKey::SyncLimit, "11", "12")], false),
        base,
        "changed concurrently"
    );
}

#[test]
fn operator_problems_block_settings() {
    let object = || "Middleware orders".to_owned();
    let change = UnappliedChange::Members { declared: 5, replicas: 3 };
    let blocking = [
        OperatorProblem::NotReconciled { object: object(), change },
        OperatorProblem::UpdateStuck { object: object(), version: "7".into() },
        OperatorProblem::PackageGone { object: object(), package: "zookeeper-1".into() },
        OperatorProblem::RestartsAtEveryChange { object: object() },
        OperatorProblem::Drifted {
            object: "ZookeeperCluster orders".into(),
            parent: object(),
            fields: vec![],
        },
    ];
    for problem in blocking {
        let example = ensemble(3).run_by_pravega().with_problem(problem.clone());
        let fact = GuardFact::OperatorProblem { problem };
        assert_eq!(example.configure(&sync_limit_change(), true).blocker(), Some(&fact));
        assert_eq!(example.scale(5).blocker(), Some(&fact), "scaling is blocked too");
    }
    let object = "ZookeeperCluster orders".into();
    let harmless = OperatorProblem::SettingsOverridden { object, keys: vec!["tickTime".into()] };
    assert_eq!(
        ensemble(3)
            .run_by_pravega()
            .with_problem(harmless)
            .configure(&sync_limit_change(), true)
            .blocker(),
        None
    );
}

/// Returns the risks in the plan for a change. An empty value is an unset one.
fn risks(key: SettingKey, before: &str, after: &str) -> Vec<Guard> {
    let value = |text: &str| (!text.is_empty()).then(|| text.to_owned());
    let plan = ensemble(3)
        .configure(&[SettingChange { key, before: value(before), after: value(after) }], false);
    plan.guards.into_iter().filter(|guard| matches!(guard.fact, GuardFact::Setting(_))).collect()
}

#[test]
fn max_buffer_can_be_raised_but_not_lowered() {
    let key = SettingKey::MaxBuffer;
    let raised = || vec![Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key }))];
    let lowered = || vec![Guard::blocks(GuardFact::Setting(SettingRisk::MaxBufferLowered))];
    for (before, after, expected) in [
        ("", "4194304", raised()),
        ("0x200000", "4194304", raised()),
        ("8M", "4194304", raised()),
        ("8388608", "4194304", lowered()),
        ("4194304", "", lowered()),
        ("0x9fffff", "4194304", lowered()),
        ("", "1048575", vec![]),
    ] {
        assert_eq!(risks(key, before, after), expected, "{before} to {after}");
    }
}

#[test]
fn extended_types_can_be_turned_on_but_not_off() {
    let key = SettingKey::ExtendedTypes;
    assert_eq!(
        risks(key, "", "true"),
        [Guard::warns(GuardFact::Setting(SettingRisk::NeedsAllMembers { key }))]
    );
    for (before, after) in [("true", "false"), ("true", ""), ("TRUE", "false")] {
        assert_eq!(
            risks(key, before, after),
            [Guard::blocks(GuardFact::Setting(SettingRisk::TtlZnodesDeleted))],
            "{before}"
        );
    }
    for (before, after) in [("", "false"), ("false", ""), ("True", "true")] {
        assert_eq!(risks(key, before, after), [], "{before}");
    }
}
