//! Upgrading ZooKeeper in an ensemble that Menagerie created. The image is written once, then
//! members restart one by one, leader last, while a client keeps writing.

use menagerie_core::config::Config;
use menagerie_model::{
    EnsembleName, MyId,
    actions::{
        create::VersionOffer,
        intent::Intent,
        upgrade::{UpgradeFact, VersionChange},
    },
    ensemble::{driver::DriverKind, finding::Finding},
    error::AppError,
    operations::{Condition, FailureReason, OperationState},
    plan::{GuardFact, Step},
};
use menagerie_service::Services;
use menagerie_view::actions::create::CreateForm;

use crate::support::{
    ensemble::{NAME, TestEnsemble},
    operations::{
        admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_until,
        wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    writer::Writer,
};

/// A version whose image is on no node and in no registry.
pub const UNPULLABLE_VERSION: &str = "3.9.99";

pub fn upgrade_to(version: &str) -> Intent {
    Intent::Upgrade { version: version.into(), image: String::new() }
}

pub fn server_config(url: &str, ensemble: &TestEnsemble) -> Config {
    let offer = |version: &str, image: String| VersionOffer {
        version: version.into(),
        image,
        driver: DriverKind::StatefulSet,
    };
    let mut config = config(url, vec![ensemble.cluster()]);
    config.versions.push(offer("3.8.6", "docker.io/local/zookeeper:3.8.6".into()));
    config.versions.push(offer(UNPULLABLE_VERSION, "127.0.0.1:1/zookeeper:no-such".into()));
    config
}

/// Creates a three-member ensemble on 3.8.6 and waits until it is healthy.
pub async fn create_on_old_version(services: &Services, name: &EnsembleName) {
    let form = CreateForm {
        cluster: name.cluster.clone(),
        namespace: name.namespace.clone(),
        name: name.name.clone(),
        members: "3".into(),
        version: "3.8.6".into(),
        cpu: "20m".into(),
        memory: "256Mi".into(),
        heap_mb: "96".into(),
        storage: "100Mi".into(),
        review: true,
        ..CreateForm::default()
    };
    let knows_namespace = async || {
        let offer =
            services.actions().get_create(&admin(), CreateForm::default()).await.unwrap().offer;
        offer.clusters.iter().any(|cluster| cluster.namespaces.contains(&name.namespace))
    };
    wait_until("the namespace is known", 10, knows_namespace).await;
    let plan = services
        .actions()
        .get_create(&admin(), form.clone())
        .await
        .unwrap()
        .plan
        .expect("a review");
    let id = services
        .operations()
        .request_create(&admin(), &form, "a new service", Some(&plan.fingerprint))
        .await
        .expect("the plan is not blocked")
        .started()
        .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 180).await);
    wait_until_healthy(services, name).await;
}

pub fn versions(services: &Services, name: &EnsembleName) -> Vec<String> {
    let status = services.state.statuses.find(name).expect("the ensemble is known").status;
    status
        .members
        .iter()
        .filter_map(|member| member.srvr.as_ref().map(|srvr| srvr.value.version.clone()))
        .collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_reaches_every_member_leader_last() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create_on_old_version(services, &name).await;
    assert_eq!(versions(services, &name), ["3.8.6"; 3]);
    let before = ensemble.pod_uids().await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let id = start_operation(services, &name, upgrade_to("3.9.7"))
        .await
        .expect("the plan is not blocked");
    let operation = wait_for_end(services, &id, 300).await;
    assert_succeeded(&operation);
    let restarts: Vec<(MyId, bool)> =
        operation.steps.iter().filter_map(|record| restart_target(&record.step)).collect();
    assert_eq!((restarts.len(), restarts[2].1), (3, true), "{}", describe_operation(&operation));
    for record in operation.steps.iter().filter(|record| restart_target(&record.step).is_some()) {
        let version_check = record
            .checks
            .iter()
            .find(|check| check.condition == Condition::VersionReported)
            .expect("a version check");
        assert_eq!(version_check.evidence, "3.9.7");
    }
    assert_eq!(
        operation.elections,
        1,
        "one election, for the leader: {}",
        describe_operation(&operation)
    );
    assert_eq!(versions(services, &name), ["3.9.7"; 3]);
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    writer.assert_undisturbed();
    println!("{} writes accepted, longest stall {:?}", writer.accepted(), writer.longest_stall());

    let set = ensemble.stateful_sets().get(NAME).await.unwrap();
    let strategy = set.spec.unwrap().update_strategy.unwrap();
    assert_eq!((strategy.type_.as_deref(), strategy.rolling_update), (Some("OnDelete"), None));
    assert_eq!(set.metadata.labels.unwrap()["app.kubernetes.io/version"], "3.9.7");
    let findings =
        services.state.statuses.find(&name).expect("the ensemble is known").status.findings.clone();
    let is_template_finding = |finding: &Finding| {
        matches!(finding, Finding::RolloutRunning { .. } | Finding::RestartNeeded { .. })
    };
    assert!(!findings.iter().any(is_template_finding), "{findings:?}");

    let downgrade = services.actions().plan(&admin(), &name, &upgrade_to("3.8.6")).await.unwrap();
    assert!(
        matches!(
            downgrade.blocker(),
            Some(GuardFact::Upgrade(UpgradeFact::TargetVersion {
                change: VersionChange::Downgrade,
                ..
            }))
        ),
        "{:?}",
        downgrade.guards
    );
    let error = services
        .operations()
        .request(&admin(), &name, upgrade_to("3.8.6"), "why not", Some(&downgrade.fingerprint))
        .await
        .unwrap_err()
        .kind;
    assert!(matches!(error, AppError::Blocked { .. }), "{error:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn unpullable_image_fails_upgrade_at_first_member() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create_on_old_version(services, &name).await;

    let id = start_operation(services, &name, upgrade_to(UNPULLABLE_VERSION))
        .await
        .expect("the plan only warns");
    let operation = wait_for_end(services, &id, 180).await;
    assert_eq!(operation.row.state, OperationState::Failed, "{}", describe_operation(&operation));
    let first = operation
        .steps
        .iter()
        .find_map(|record| restart_target(&record.step))
        .expect("a member was restarted");
    match operation.failure.expect("a failure reason") {
        FailureReason::ImageNotPulled { pod, reason, .. } => {
            assert_eq!(
                (pod, reason.as_str()),
                (format!("{NAME}-{}", first.0 - 1), "ImagePullBackOff")
            );
        }
        other => panic!("{other:?}"),
    }
    let needs_restart = async || {
        let status = services.state.statuses.find(&name).expect("the ensemble is known").status;
        status.quorum.serving == 2
            && status
                .findings
                .iter()
                .any(|finding| matches!(finding, Finding::RestartNeeded { waiting: 2 }))
    };
    wait_until("two members serve and wait for a restart", 30, needs_restart).await;
}

fn restart_target(step: &Step) -> Option<(MyId, bool)> {
    match step {
        Step::RestartMember { myid, leads: is_leader, .. } => Some((*myid, *is_leader)),
        _ => None,
    }
}
