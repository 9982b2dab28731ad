use super::*;
use crate::{
    EnsembleName,
    package::{ClusterPackages, PackageRow},
};

fn row(name: &str, state: PackageState, users: usize) -> PackageRow {
    let user = |number| EnsembleName::new("alpha", "orders", format!("zk-{number}"));
    let version = name.trim_start_matches("zookeeper-").to_owned();
    PackageRow {
        name: name.into(),
        version,
        state,
        is_retried: state == PackageState::Failed,
        threatens: None,
        replaced: None,
        errors: vec![],
        users: (0..users).map(user).collect(),
        movable: vec![],
        operators: vec![],
        deeds: vec![],
    }
}

fn plan(rows: Vec<PackageRow>, deed: PackageDeed) -> PackagePlan {
    let all = ClusterPackages {
        cluster: "alpha".into(),
        namespace: "middleware-operator".into(),
        is_unread: false,
        can_manage: true,
        lacks: None,
        packages: rows,
        operators: vec![],
        actions: vec![],
    };
    PackagePlan::of(&all, &all.packages[0], deed, "7".into())
}

#[test]
fn action_applies_only_in_its_states() {
    use PackageState::{Disabled, Enabled, Failed, Gone, Installing};
    let states = |deed: PackageDeed| [Enabled, Disabled, Installing, Failed, Gone].map(|state| deed.suits(state));
    assert_eq!(states(PackageDeed::Enable), [false, true, false, false, false]);
    assert_eq!(states(PackageDeed::Disable), [true, false, false, false, false]);
    assert_eq!(states(PackageDeed::Heal), [false, false, false, true, false]);
    assert_eq!(states(PackageDeed::Remove), [true, true, true, true, false]);
    let obstacle = plan(vec![row("zookeeper-1", Enabled, 0)], PackageDeed::Enable).obstacle;
    assert_eq!(obstacle, Some(PackageObstacle::State { state: Enabled }));
}

#[test]
fn used_package_cannot_be_disabled_or_removed() {
    let used = |deed, state| match plan(vec![row("zookeeper-1", state, 1), row("zookeeper-2", PackageState::Disabled, 0)], deed).obstacle {
        Some(PackageObstacle::Used { by }) => by,
        _ => vec![],
    };
    for (deed, state) in [
        (PackageDeed::Disable, PackageState::Enabled),
        (PackageDeed::Remove, PackageState::Enabled),
        (PackageDeed::Remove, PackageState::Disabled),
        (PackageDeed::Remove, PackageState::Failed),
    ] {
        assert_eq!(used(deed, state), ["orders/zk-0"], "{deed:?} {state:?}");
    }
    assert!(used(PackageDeed::Enable, PackageState::Disabled).is_empty(), "users don't block enabling");
    let mut operators = row("zookeeper-1", PackageState::Disabled, 0);
    operators.operators = vec!["middleware-operator/zk-operator".into()];
    let by = vec!["middleware-operator/zk-operator".to_owned()];
    assert_eq!(plan(vec![operators], PackageDeed::Remove).obstacle, Some(PackageObstacle::Used { by }));
}

#[test]
fn heal_replaces_failed_package_with_previous() {
    let failed = || row("zookeeper-1.3.1-9.9.9", PackageState::Failed, 0);
    let disabled = |version: &str, users| row(&format!("zookeeper-{version}"), PackageState::Disabled, users);
    let healed = plan(vec![failed(), disabled("1.3.1-1.0.9", 0), disabled("1.3.1-1.0.10", 0)], PackageDeed::Heal);
    assert_eq!((healed.heir(), healed.obstacle.clone()), (Some("zookeeper-1.3.1-1.0.10"), None));
    assert_eq!(healed.writes[0], PackageWrite::Delete { secret: "zookeeper-1.3.1-9.9.9".into() });
    let healed = plan(vec![failed(), disabled("1.3.1-1.0.0", 2), disabled("1.3.1-1.0.10", 1)], PackageDeed::Heal);
    assert_eq!(healed.heir(), Some("zookeeper-1.3.1-1.0.0"), "the most used package wins if the previous one is unknown");
    let taken = |version: &str, users, replaced| PackageRow { replaced: Some(replaced), ..disabled(version, users) };
    let healed =
        plan(vec![failed(), taken("1.3.1-1.0.0", 2, 40), taken("1.3.1-1.0.1", 0, 41), disabled("1.3.1-1.0.10", 3)], PackageDeed::Heal);
    assert_eq!(healed.heir(), Some("zookeeper-1.3.1-1.0.1"), "the most recently replaced package wins, regardless of users");
    assert_eq!(plan(vec![failed()], PackageDeed::Heal).obstacle, Some(PackageObstacle::NothingElse));
}

#[test]
fn enable_reports_replaced_package() {
    let rows = vec![row("zookeeper-1", PackageState::Disabled, 0), row("zookeeper-2", PackageState::Enabled, 3)];
    let plan = plan(rows, PackageDeed::Enable);
    assert_eq!((plan.replaces.as_deref(), plan.heir(), plan.seen.as_str()), (Some("zookeeper-2"), None, "7"));
}

#[test]
fn failed_install_is_never_left_to_retry() {
    let (failed, good) = (|users| row("zookeeper-9", PackageState::Failed, users), |state| row("zookeeper-1", state, 1));
    let take_back = || PackageWrite::TakeBack { secret: "zookeeper-9".into() };
    let install = || PackageWrite::Annotate { secret: "zookeeper-1".into(), annotation: "middleware.cn/install=true".into() };
    let enable = plan(vec![good(PackageState::Disabled), failed(0)], PackageDeed::Enable);
    assert_eq!((enable.writes, enable.obstacle), (vec![take_back(), install()], None), "the failed install is cancelled first");
    let known = PackageRow { is_retried: false, ..failed(0) };
    assert_eq!(plan(vec![good(PackageState::Disabled), known], PackageDeed::Enable).writes, [install()], "there is no retry to cancel");

    let used = plan(vec![failed(1), good(PackageState::Disabled)], PackageDeed::Heal);
    assert_eq!((used.writes, used.obstacle), (vec![take_back(), install()], None), "a used package keeps its Secret");
    let beside = plan(vec![failed(0), good(PackageState::Enabled)], PackageDeed::Heal);
    let delete = PackageWrite::Delete { secret: "zookeeper-9".into() };
    assert_eq!((beside.writes, beside.obstacle), (vec![delete], None), "the enabled package is untouched");
}
