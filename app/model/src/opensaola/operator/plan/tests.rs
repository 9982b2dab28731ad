use super::*;
use crate::opensaola::operator::{EnabledPackage, InstalledCrd, Topology};

fn row(name: &str, watches: &[&str]) -> OperatorRow {
    OperatorRow {
        namespace: "middleware-operator".into(),
        name: name.into(),
        package: "zookeeper-1".into(),
        baseline: Topology::Standard.baseline().into(),
        watches: watches.iter().map(|namespace| (*namespace).to_owned()).collect(),
        is_ready: true,
        ..OperatorRow::default()
    }
}

fn facts() -> OperatorFacts {
    OperatorFacts {
        cluster: "alpha".into(),
        enabled: Some(EnabledPackage { name: "zookeeper-1".into(), version: "1".into() }),
        has_baseline: true,
        ..OperatorFacts::default()
    }
}

fn newer() -> OperatorFacts {
    OperatorFacts {
        enabled: Some(EnabledPackage { name: "zookeeper-2".into(), version: "2".into() }),
        ..facts()
    }
}

fn spec() -> OperatorSpec {
    OperatorSpec {
        namespace: "orders".into(),
        name: "zk-operator".into(),
        topology: Topology::HighlyAvailable,
        repository: "saola.local".into(),
        project: "middleware".into(),
        watch: None,
    }
}

fn written_by(package: Option<&str>, writers: &[&str]) -> Option<InstalledCrd> {
    Some(InstalledCrd {
        package: package.map(str::to_owned),
        writers: writers.iter().map(|writer| (*writer).to_owned()).collect(),
    })
}

fn foreign_ensemble() -> Vec<(String, String)> {
    vec![("shop".into(), "zk-cart".into())]
}

fn create_blocker(facts: &OperatorFacts) -> Option<OperatorBlocker> {
    OperatorPlan::create(facts, &spec()).blocker
}

fn action_blocker(
    facts: &OperatorFacts,
    row: &OperatorRow,
    action: OperatorAction,
) -> Option<OperatorBlocker> {
    OperatorPlan::change(facts, row, action, Vec::new(), "7".into()).blocker
}

#[test]
fn create_uses_enabled_package() {
    let plan = OperatorPlan::create(&facts(), &spec());
    assert_eq!(
        (plan.blocker, plan.to.as_str(), plan.observed_version.as_str()),
        (None, "zookeeper-1", "zookeeper-1")
    );
    assert_eq!(plan.writes, [OperatorWrite::Create { object: "orders/zk-operator".into() }]);
    assert_eq!(
        create_blocker(&OperatorFacts { enabled: None, ..facts() }),
        Some(OperatorBlocker::NothingEnabled)
    );
    let baseline = Topology::HighlyAvailable.baseline().to_owned();
    assert_eq!(
        create_blocker(&OperatorFacts { has_baseline: false, ..facts() }),
        Some(OperatorBlocker::NoBaseline { baseline })
    );
}

#[test]
fn name_must_be_unique_across_namespaces() {
    let taken = OperatorFacts { operators: vec![row("zk-operator", &[])], ..facts() };
    assert_eq!(
        create_blocker(&taken),
        Some(OperatorBlocker::SameName { other: "middleware-operator/zk-operator".into() })
    );
    assert_eq!(
        create_blocker(&OperatorFacts { operators: vec![row("zk-other", &[])], ..facts() }),
        None
    );
}

#[test]
fn foreign_crd_is_not_overwritten() {
    let facts_with = |definition: Option<InstalledCrd>,
                      foreign_ensembles: Vec<(String, String)>| {
        OperatorFacts { definition, foreign_ensembles, ..facts() }
    };
    let refused = |writers: &[&str], dependents: &[&str]| {
        let text = |all: &[&str]| all.iter().map(|item| (*item).to_owned()).collect();
        Some(OperatorBlocker::Definition { writers: text(writers), dependents: text(dependents) })
    };
    assert_eq!(create_blocker(&facts_with(None, vec![])), None, "no CRD is installed");
    let enabled_crd = || written_by(Some("zookeeper-1"), &["opensaola"]);
    assert_eq!(
        create_blocker(&facts_with(enabled_crd(), foreign_ensemble())),
        None,
        "rewriting the same CRD changes nothing"
    );
    let created = |package| facts_with(written_by(package, &["manager", "opensaola"]), vec![]);
    assert_eq!(
        create_blocker(&created(Some("zookeeper-1"))),
        None,
        "a second operator can be created"
    );
    assert_eq!(
        create_blocker(&created(None)),
        refused(&[], &[]),
        "manager is a common name, so the label is required"
    );
    let older = || written_by(Some("zookeeper-0"), &["opensaola"]);
    assert_eq!(create_blocker(&facts_with(older(), vec![])), None, "only OpenSaola uses the CRD");
    assert_eq!(
        create_blocker(&facts_with(older(), foreign_ensemble())),
        refused(&[], &["shop/zk-cart"])
    );
    let kubectl = "kubectl-client-side-apply";
    assert_eq!(
        create_blocker(&facts_with(written_by(None, &[kubectl]), vec![])),
        refused(&[kubectl], &[]),
        "foreign but unused"
    );
    let relabelled = written_by(Some("zookeeper-1"), &["opensaola", kubectl]);
    assert_eq!(
        create_blocker(&facts_with(relabelled, foreign_ensemble())),
        refused(&[kubectl], &["shop/zk-cart"]),
        "overwritten later"
    );
    assert_eq!(
        create_blocker(&facts_with(written_by(None, &[]), vec![])),
        refused(&[], &[]),
        "unknown owner"
    );
    let upgrade = OperatorFacts {
        definition: enabled_crd(),
        foreign_ensembles: foreign_ensemble(),
        ..newer()
    };
    assert_eq!(
        action_blocker(&upgrade, &row("zk-operator", &[]), OperatorAction::Upgrade),
        refused(&[], &["shop/zk-cart"]),
        "an upgrade also writes the CRD"
    );
}

#[test]
fn upgrade_restores_overrides() {
    let overrides = vec![FieldOverride { path: "spec.replicas".into(), value: "2".into() }];
    let plan = OperatorPlan::change(
        &newer(),
        &row("zk-operator", &[]),
        OperatorAction::Upgrade,
        overrides.clone(),
        "7".into(),
    );
    let object = || "middleware-operator/zk-operator".to_owned();
    let request = OperatorWrite::RequestUpgrade { object: object(), version: "2".into() };
    let restore_overrides = OperatorWrite::RestoreOverrides { object: object() };
    assert_eq!(
        (plan.writes, plan.overrides, plan.blocker),
        (vec![request.clone(), restore_overrides.clone()], overrides.clone(), None)
    );
    assert_eq!((plan.from.as_str(), plan.to.as_str()), ("zookeeper-1", "zookeeper-2"));
    let plain = OperatorPlan::change(
        &newer(),
        &row("zk-operator", &[]),
        OperatorAction::Upgrade,
        vec![],
        "7".into(),
    );
    assert_eq!(plain.writes, [request], "no overrides to restore");
    let interrupted = OperatorRow { is_unfinished: true, ..row("zk-operator", &[]) };
    let restore = OperatorPlan::change(
        &newer(),
        &interrupted,
        OperatorAction::Restore,
        overrides,
        "7".into(),
    );
    assert_eq!(
        (restore.writes, restore.blocker, restore.to.as_str()),
        (vec![restore_overrides], None, "zookeeper-1")
    );
    let pending = OperatorRow { pending_version: Some("9".into()), ..row("zk-operator", &[]) };
    let restore =
        OperatorPlan::change(&newer(), &pending, OperatorAction::Restore, vec![], "7".into());
    assert_eq!(
        (restore.writes, restore.blocker),
        (vec![OperatorWrite::CancelUpgrade { object: object(), version: "9".into() }], None)
    );
}

#[test]
fn redundant_or_pending_upgrade_is_blocked() {
    let upgrade = |facts: &OperatorFacts, row: &OperatorRow| {
        action_blocker(facts, row, OperatorAction::Upgrade)
    };
    let plain = row("zk-operator", &[]);
    assert_eq!(upgrade(&facts(), &plain), Some(OperatorBlocker::SamePackage));
    assert_eq!(
        upgrade(&OperatorFacts { enabled: None, ..facts() }, &plain),
        Some(OperatorBlocker::NothingEnabled)
    );
    let pending = OperatorRow { pending_version: Some("9".into()), ..plain.clone() };
    assert_eq!(upgrade(&newer(), &pending), Some(OperatorBlocker::Pending { version: "9".into() }));
    let unfinished = OperatorRow { is_unfinished: true, ..plain.clone() };
    assert_eq!(upgrade(&newer(), &unfinished), Some(OperatorBlocker::Unfinished));
    assert_eq!(
        action_blocker(&newer(), &plain, OperatorAction::Restore),
        Some(OperatorBlocker::NothingToRestore)
    );
    let deleting = OperatorRow { is_deleting: true, ..plain.clone() };
    for action in OperatorAction::FOR_EXISTING {
        assert_eq!(
            action_blocker(&newer(), &deleting, action),
            Some(OperatorBlocker::Deleting),
            "{action:?}"
        );
        assert!(!action.applies_to(&deleting, Some("zookeeper-2")), "{action:?}");
    }
    let offered = |row: &OperatorRow, enabled| {
        OperatorAction::FOR_EXISTING.map(|action| action.applies_to(row, enabled))
    };
    assert_eq!(offered(&plain, Some("zookeeper-2")), [false, true, true]);
    assert_eq!(offered(&plain, Some("zookeeper-1")), [false, false, true]);
    assert_eq!(offered(&unfinished, Some("zookeeper-2")), [true, false, true]);
}

#[test]
fn removal_is_blocked_by_dependent_ensembles() {
    let base = || OperatorFacts {
        middlewares: vec![("orders".into(), "zk".into())],
        foreign_ensembles: foreign_ensemble(),
        ..facts()
    };
    let remove = |operators: Vec<OperatorRow>| {
        let row = operators[0].clone();
        action_blocker(&OperatorFacts { operators, ..base() }, &row, OperatorAction::Remove)
    };
    let in_use = |by: &[&str]| {
        Some(OperatorBlocker::InUse { by: by.iter().map(|name| (*name).to_owned()).collect() })
    };
    assert_eq!(remove(vec![row("a", &[])]), in_use(&["orders/zk", "shop/zk-cart"]));
    assert_eq!(remove(vec![row("a", &["orders"])]), in_use(&["orders/zk"]));
    assert_eq!(remove(vec![row("a", &["empty"])]), None);
    assert_eq!(
        remove(vec![row("a", &["orders"]), row("b", &[])]),
        None,
        "the other watches all namespaces"
    );
    assert_eq!(remove(vec![row("a", &[]), row("b", &["shop"])]), in_use(&["orders/zk"]));
    let unready = OperatorRow { is_ready: false, ..row("b", &[]) };
    assert_eq!(
        remove(vec![row("a", &["orders"]), unready]),
        in_use(&["orders/zk"]),
        "an unready operator doesn't count"
    );
    let deleting = OperatorRow { is_deleting: true, ..row("b", &[]) };
    assert_eq!(remove(vec![row("a", &["orders"]), deleting]), in_use(&["orders/zk"]));
}

#[test]
fn watch_list_follows_operator_semantics() {
    use crate::opensaola::operator::parse_watch_namespaces;
    assert_eq!(parse_watch_namespaces("orders, shop"), ["orders", "shop"]);
    assert!(
        parse_watch_namespaces("").is_empty() && parse_watch_namespaces("orders,").is_empty(),
        "an empty entry means all namespaces"
    );
    let base = OperatorFacts {
        middlewares: vec![("orders".into(), "zk".into()), ("shop".into(), "zk".into())],
        ..facts()
    };
    let remove = |operators: Vec<OperatorRow>| {
        let row = operators[0].clone();
        action_blocker(&OperatorFacts { operators, ..base.clone() }, &row, OperatorAction::Remove)
    };
    let in_use = |by: &str| Some(OperatorBlocker::InUse { by: vec![by.to_owned()] });
    assert_eq!(
        remove(vec![row("a", &["orders", "shop"]), row("b", &["cart", "orders"])]),
        in_use("shop/zk")
    );
    assert_eq!(remove(vec![row("a", &["cart", "shop"]), row("b", &["shop", "orders"])]), None);
}

#[test]
fn create_lists_overlapping_operators() {
    let overlaps = |watch: Option<&str>, existing: Vec<OperatorRow>| {
        let spec = OperatorSpec { watch: watch.map(str::to_owned), ..spec() };
        let plan = OperatorPlan::create(&OperatorFacts { operators: existing, ..facts() }, &spec);
        assert_eq!(plan.blocker, None, "an overlap must not block a replacement");
        plan.overlaps
            .into_iter()
            .map(|other| (other.operator, other.namespaces.join(",")))
            .collect::<Vec<_>>()
    };
    let expected =
        |namespaces: &str| vec![("middleware-operator/a".to_owned(), namespaces.to_owned())];
    assert_eq!(overlaps(None, vec![row("a", &[])]), expected(""));
    assert_eq!(overlaps(Some("orders"), vec![row("a", &[])]), expected("orders"));
    assert_eq!(overlaps(None, vec![row("a", &["shop"])]), expected("shop"));
    assert_eq!(
        overlaps(Some("orders,shop"), vec![row("a", &["shop", "cart"]), row("b", &["cart"])]),
        expected("shop")
    );
    assert_eq!(overlaps(None, vec![OperatorRow { is_deleting: true, ..row("a", &[]) }]), []);
}

#[test]
fn operators_in_same_namespace_always_overlap() {
    let spec = OperatorSpec {
        namespace: "middleware-operator".into(),
        watch: Some("lab".into()),
        ..spec()
    };
    let plan = OperatorPlan::create(
        &OperatorFacts { operators: vec![row("a", &["shop"])], ..facts() },
        &spec,
    );
    assert!(
        matches!(plan.overlaps[..], [OperatorOverlap { shares_lock: true, .. }]),
        "{:?}",
        plan.overlaps
    );
}
