use menagerie_model::{
    actions::{create::fact::CreateFact, upgrade::UpgradeFact},
    ensemble::finding::Finding,
    plan::{DiffLine, GuardOutcome, PlanVerdict},
};

use super::*;
use crate::example::{Example, ensemble, step_labels};

const WRITE_IMAGE: &str = "image docker.io/library/zookeeper:3.9.4";

fn version_guard(plan: &Plan) -> Option<(GuardOutcome, VersionChange)> {
    plan.guards.iter().find_map(|guard| match &guard.fact {
        GuardFact::Upgrade(UpgradeFact::TargetVersion { change, .. }) => {
            Some((guard.outcome, *change))
        }
        _ => None,
    })
}

#[test]
fn image_is_written_before_rolling_restart() {
    let plan = ensemble(3).with_version("3.8.4").led_by(2).upgrade("3.9.4");
    assert_eq!(
        step_labels(&plan),
        ["check", WRITE_IMAGE, "restart 1", "restart 3", "restart 2 leader", "watch"]
    );
    assert_eq!(plan.verdict, PlanVerdict::Warned, "the election causes a warning");
    assert!(plan.writes[0].lines.contains(&DiffLine::Added("    type: OnDelete".into())));
    assert!(plan.steps.iter().all(|planned| planned.during.quorum().has_majority()));
}

#[test]
fn existing_on_delete_strategy_is_not_rewritten() {
    let plan = ensemble(3).with_version("3.8.4").on_delete().upgrade("3.9.4");
    assert!(!format!("{:?}", plan.writes[0]).contains("OnDelete"));
}

#[test]
fn pravega_gets_tag_and_rolls_pods() {
    let plan = ensemble(3).run_by_pravega().with_version("3.8.4").upgrade("3.9.4");
    assert_eq!(step_labels(&plan), ["check", WRITE_IMAGE, "rollout 3.9.4", "watch"]);
    let object = (plan.writes[0].object.as_str(), &plan.writes[0].lines[2..]);
    let lines =
        [DiffLine::Removed("    tag: 3.8.4".into()), DiffLine::Added("    tag: 3.9.4".into())];
    assert_eq!(object, ("ZookeeperCluster prod/orders", &lines[..]));
    assert!(plan.steps.iter().all(|planned| planned.during.quorum().has_majority()));
}

#[test]
fn version_change_determines_outcome() {
    for (from, to, outcome) in [
        ("3.8.4", "3.9.4", GuardOutcome::Passes),
        ("3.9.3", "3.9.4", GuardOutcome::Passes),
        ("3.7.2", "3.9.4", GuardOutcome::Warns),
        ("3.9.4", "3.9.3", GuardOutcome::Warns),
        ("3.9.4", "3.8.4", GuardOutcome::Blocks),
        ("3.4.5", "3.9.4", GuardOutcome::Blocks),
        ("3.9.4", "3.9.4", GuardOutcome::Blocks),
    ] {
        assert_eq!(
            version_guard(&ensemble(3).with_version(from).upgrade(to)).unwrap().0,
            outcome,
            "{from} to {to}"
        );
    }
    assert_eq!(
        version_guard(&ensemble(3).upgrade("3.9.4")),
        Some((GuardOutcome::Warns, VersionChange::Unknown))
    );
}

#[test]
fn unoffered_version_is_blocked() {
    let example = ensemble(3).with_version("3.8.4");
    let plan = plan(
        &example.context(),
        &Target {
            version: "3.9.9".into(),
            image: None,
            image_seen: false,
            has_sasl_in_fips_mode: false,
        },
    );
    assert_eq!(
        plan.blocker(),
        Some(&GuardFact::Upgrade(UpgradeFact::VersionOffered {
            version: "3.9.9".into(),
            offered: false
        }))
    );
    assert!(plan.steps.is_empty());
}

#[test]
fn unseen_image_warns() {
    let example = ensemble(3).with_version("3.8.4");
    let image = "docker.io/library/zookeeper:3.9.4".to_owned();
    let plan = plan(
        &example.context(),
        &Target {
            version: "3.9.4".into(),
            image: Some(image.clone()),
            image_seen: false,
            has_sasl_in_fips_mode: false,
        },
    );
    assert!(plan.guards.contains(&Guard::warns(CreateFact::ImagePull { image })));
}

#[test]
fn each_blocker_is_reported() {
    let upgrading =
        OperatorProblem::Upgrading { object: "ZookeeperCluster orders".into(), to: None };
    let failed = OperatorProblem::UpgradeFailed {
        object: "ZookeeperCluster orders".into(),
        reason: "UpgradeFailed".into(),
    };
    let missing = OperatorProblem::RecordMissing { object: "ZookeeperCluster orders".into() };
    let with_problem =
        |problem: &OperatorProblem| ensemble(3).run_by_pravega().with_problem(problem.clone());
    let fact_for =
        |problem: &OperatorProblem| GuardFact::OperatorProblem { problem: problem.clone() };
    let rollout = Finding::RolloutRunning { updated: 1, replicas: 3 };
    let cases: [(Example, GuardFact); 7] = [
        (
            ensemble(3).third_party(),
            GuardFact::Upgrade(UpgradeFact::UpgradeUnsupported { driver: DriverKind::StatefulSet }),
        ),
        (
            run_by(DriverKind::Stackable),
            GuardFact::Upgrade(UpgradeFact::UpgradeUnsupported { driver: DriverKind::Stackable }),
        ),
        (
            ensemble(3).owned_by("Kafka"),
            GuardFact::ManagedByOther { kind: "Kafka".into(), name: "x".into() },
        ),
        (ensemble(3).with_finding(rollout), GuardFact::NoRollout { running: true }),
        (with_problem(&upgrading), fact_for(&upgrading)),
        (with_problem(&failed), fact_for(&failed)),
        (with_problem(&missing), fact_for(&missing)),
    ];
    for (example, fact) in cases {
        let example = example.with_version("3.8.4");
        assert_eq!(example.upgrade("3.9.4").blocker(), Some(&fact));
        assert_eq!(blocker(&example.context()), Some(fact));
    }
    let lost = ensemble(3).with_version("3.8.4").not_serving(2).upgrade("3.9.4");
    assert!(
        matches!(lost.blocker(), Some(GuardFact::VoterDown { myid: 2, .. })),
        "no down voter is tolerated"
    );
    assert_eq!(blocker(&ensemble(3).context()), None);
}

#[test]
fn rollback_restarts_only_failed_member() {
    let mut partial = ensemble(3).led_by(2).with_revision("3.8.4").failing_on_revision(1, "9.9.9");
    partial.status.version = Some("3.8.4".into());
    let rollback = partial.upgrade("3.8.4");
    assert_eq!(rollback.blocker(), None, "{:?}", rollback.guards);
    assert_eq!(
        step_labels(&rollback),
        ["check", "image docker.io/library/zookeeper:3.8.4", "restart 1", "watch"]
    );
    let forward = partial.upgrade("3.9.4");
    assert_eq!(
        (forward.blocker(), &step_labels(&forward)[2..4]),
        (None, &["restart 1".to_owned(), "restart 3".to_owned()][..]),
        "a newer version also works"
    );
    let reverted = partial.with_newest_revision("3.8.4");
    assert_eq!(
        blocker(&reverted.context()),
        None,
        "allowed after the image is restored but before the pod is"
    );
}

#[test]
fn current_version_is_newest_reported() {
    let partial = ensemble(3)
        .with_version("3.8.4")
        .reporting_version(1, "3.9.4")
        .reporting_version(2, "3.8.4")
        .reporting_version(3, "3.8.4");
    assert_eq!(
        version_guard(&partial.upgrade("3.8.6")),
        Some((GuardOutcome::Blocks, VersionChange::Downgrade)),
        "member 1 has written with 3.9"
    );
    assert_eq!(
        version_guard(&partial.upgrade("3.9.5")),
        Some((GuardOutcome::Passes, VersionChange::Patch))
    );
}

fn run_by(driver: DriverKind) -> Example {
    let mut example = ensemble(3).run_by_pravega();
    example.status.driver = driver;
    example
}

#[test]
fn opensaola_gets_the_version_and_its_operator_replaces_the_pods() {
    let plan = ensemble(3).with_version("3.7.1").run_by_opensaola().upgrade("3.7.2");
    assert_eq!(plan.blocker(), None);
    assert_eq!(
        plan.writes[0].lines.last(),
        Some(&menagerie_model::plan::DiffLine::Added("    version: 3.7.2".into()))
    );
    assert!(matches!(plan.steps[2].step, Step::AwaitRollout { .. }));
}

#[test]
fn upgrade_past_3_9_5_warns_if_sasl_meets_fips_mode() {
    for (from, to, has_sasl_in_fips_mode, expected) in [
        ("3.9.5", "3.9.7", true, true),
        ("3.8.6", "3.9.7", true, true),
        ("3.9.4", "3.9.5", true, false),
        ("3.9.6", "3.9.7", true, false),
        ("3.9.5", "3.9.7", false, false),
    ] {
        let mut example = ensemble(3);
        example.status.version = Some(from.into());
        let target = Target {
            version: to.into(),
            image: Some(format!("zookeeper:{to}")),
            image_seen: true,
            has_sasl_in_fips_mode,
        };
        let warning = GuardFact::Upgrade(UpgradeFact::FipsRefusesSasl { version: to.into() });
        assert_eq!(
            plan(&example.context(), &target).losses().any(|loss| *loss == warning),
            expected,
            "{from} to {to}"
        );
    }
}
