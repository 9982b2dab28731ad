use super::*;
use crate::{
    EnsembleName,
    opensaola::{ClusterPackages, PackageRow},
};

fn row(name: &str, state: PackageState, users: usize) -> PackageRow {
    let user = |number| EnsembleName::new("alpha", "orders", format!("zk-{number}"));
    let version = name.trim_start_matches("zookeeper-").to_owned();
    PackageRow {
        name: name.into(),
        version,
        state,
        is_retried: state == PackageState::Failed,
        would_replace: None,
        replaced: None,
        errors: vec![],
        users: (0..users).map(user).collect(),
        movable: vec![],
        operators: vec![],
        actions: vec![],
    }
}

fn plan(rows: Vec<PackageRow>, action: PackageAction) -> PackagePlan {
    let cluster = ClusterPackages {
        cluster: "alpha".into(),
        namespace: "middleware-operator".into(),
        secrets_unreadable: false,
        can_manage: true,
        missing: None,
        packages: rows,
        operators: vec![],
        actions: vec![],
    };
    PackagePlan::new(&cluster, &cluster.packages[0], action, "7".into())
}

#[test]
fn action_applies_only_in_its_states() {
    use PackageState::{Disabled, Enabled, Failed, Gone, Installing};
    let states = |action: PackageAction| {
        [Enabled, Disabled, Installing, Failed, Gone].map(|state| action.applies_to(state))
    };
    assert_eq!(states(PackageAction::Enable), [false, true, false, false, false]);
    assert_eq!(states(PackageAction::Disable), [true, false, false, false, false]);
    assert_eq!(states(PackageAction::Heal), [false, false, false, true, false]);
    assert_eq!(states(PackageAction::Remove), [true, true, true, true, false]);
    let blocker = plan(vec![row("zookeeper-1", Enabled, 0)], PackageAction::Enable).blocker;
    assert_eq!(blocker, Some(PackageBlocker::State { state: Enabled }));
}

#[test]
fn used_package_cannot_be_disabled_or_removed() {
    let used = |action, state| match plan(
        vec![row("zookeeper-1", state, 1), row("zookeeper-2", PackageState::Disabled, 0)],
        action,
    )
    .blocker
    {
        Some(PackageBlocker::Used { by }) => by,
        _ => vec![],
    };
    for (action, state) in [
        (PackageAction::Disable, PackageState::Enabled),
        (PackageAction::Remove, PackageState::Enabled),
        (PackageAction::Remove, PackageState::Disabled),
        (PackageAction::Remove, PackageState::Failed),
    ] {
        assert_eq!(used(action, state), ["orders/zk-0"], "{action:?} {state:?}");
    }
    assert!(
        used(PackageAction::Enable, PackageState::Disabled).is_empty(),
        "users don't block enabling"
    );
    let mut operators = row("zookeeper-1", PackageState::Disabled, 0);
    operators.operators = vec!["middleware-operator/zk-operator".into()];
    let by = vec!["middleware-operator/zk-operator".to_owned()];
    assert_eq!(
        plan(vec![operators], PackageAction::Remove).blocker,
        Some(PackageBlocker::Used { by })
    );
}

#[test]
fn heal_replaces_failed_package_with_previous() {
    let failed = || row("zookeeper-1.3.1-9.9.9", PackageState::Failed, 0);
    let disabled =
        |version: &str, users| row(&format!("zookeeper-{version}"), PackageState::Disabled, users);
    let healed = plan(
        vec![failed(), disabled("1.3.1-1.0.9", 0), disabled("1.3.1-1.0.10", 0)],
        PackageAction::Heal,
    );
    assert_eq!((healed.fallback(), healed.blocker.clone()), (Some("zookeeper-1.3.1-1.0.10"), None));
    assert_eq!(healed.writes[0], PackageWrite::Delete { secret: "zookeeper-1.3.1-9.9.9".into() });
    let healed = plan(
        vec![failed(), disabled("1.3.1-1.0.0", 2), disabled("1.3.1-1.0.10", 1)],
        PackageAction::Heal,
    );
    assert_eq!(
        healed.fallback(),
        Some("zookeeper-1.3.1-1.0.0"),
        "the most used package wins if the previous one is unknown"
    );
    let replaced_at = |version: &str, users, replaced| PackageRow {
        replaced: Some(replaced),
        ..disabled(version, users)
    };
    let healed = plan(
        vec![
            failed(),
            replaced_at("1.3.1-1.0.0", 2, 40),
            replaced_at("1.3.1-1.0.1", 0, 41),
            disabled("1.3.1-1.0.10", 3),
        ],
        PackageAction::Heal,
    );
    assert_eq!(
        healed.fallback(),
        Some("zookeeper-1.3.1-1.0.1"),
        "the most recently replaced package wins, regardless of users"
    );
    assert_eq!(plan(vec![failed()], PackageAction::Heal).blocker, Some(PackageBlocker::NoFallback));
}

#[test]
fn enable_reports_replaced_package() {
    let rows = vec![
        row("zookeeper-1", PackageState::Disabled, 0),
        row("zookeeper-2", PackageState::Enabled, 3),
    ];
    let plan = plan(rows, PackageAction::Enable);
    assert_eq!(
        (plan.replaces.as_deref(), plan.fallback(), plan.resource_version.as_str()),
        (Some("zookeeper-2"), None, "7")
    );
}

#[test]
fn failed_install_is_never_left_to_retry() {
    let failed = |users| row("zookeeper-9", PackageState::Failed, users);
    let good = |state| row("zookeeper-1", state, 1);
    let cancel_install = || PackageWrite::CancelInstall { secret: "zookeeper-9".into() };
    let install = || PackageWrite::Annotate {
        secret: "zookeeper-1".into(),
        annotation: "middleware.cn/install=true".into(),
    };
    let enable = plan(vec![good(PackageState::Disabled), failed(0)], PackageAction::Enable);
    assert_eq!(
        (enable.writes, enable.blocker),
        (vec![cancel_install(), install()], None),
        "the failed install is cancelled first"
    );
    let not_retried = PackageRow { is_retried: false, ..failed(0) };
    assert_eq!(
        plan(vec![good(PackageState::Disabled), not_retried], PackageAction::Enable).writes,
        [install()],
        "there is no retry to cancel"
    );

    let used = plan(vec![failed(1), good(PackageState::Disabled)], PackageAction::Heal);
    assert_eq!(
        (used.writes, used.blocker),
        (vec![cancel_install(), install()], None),
        "a used package keeps its Secret"
    );
    let with_enabled = plan(vec![failed(0), good(PackageState::Enabled)], PackageAction::Heal);
    let delete = PackageWrite::Delete { secret: "zookeeper-9".into() };
    assert_eq!(
        (with_enabled.writes, with_enabled.blocker),
        (vec![delete], None),
        "the enabled package is untouched"
    );
}
