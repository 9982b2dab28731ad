//! Repairing an ensemble that Menagerie created, after a change failed at its first member.
//!
//! The other members keep serving, no operation spreads the failed change, and a single repair
//! restores the last known good configuration.

use kube::api::ListParams;
use menagerie_core::config::Config;
use menagerie_model::{
    EnsembleName,
    access::Scope,
    actions::{
        ActionKind, intent::Intent, last_good::Unverified, repair::RepairFact, settings::SettingKey,
    },
    operations::{Operation, OperationState},
    plan::GuardFact,
    self_service::policy::{Policy, Timing},
    timestamp::DAY,
};
use menagerie_service::Services;
use menagerie_view::{
    actions::settings::form::{ConfigureForm, SettingInput},
    znodes::ZnodeQuery,
};

use crate::{
    actions::upgrade::{
        UNPULLABLE_VERSION, create_on_old_version, server_config, upgrade_to, versions,
    },
    support::{
        creation::create,
        ensemble::{NAME, TestEnsemble},
        node::RejectConnections,
        operations::{
            admin, assert_succeeded, describe_operation, start_operation, wait_for_end, wait_until,
            wait_until_healthy,
        },
        postgres::TestDatabase,
        test_server::{TestServer, config, test_cluster},
        writer::Writer,
    },
};

async fn plan_blocker(
    services: &Services,
    name: &EnsembleName,
    intent: &Intent,
) -> Option<GuardFact> {
    services.actions().plan(&admin(), name, intent).await.expect("a plan").blocker().cloned()
}

/// Freezes the ensemble until tomorrow, and asserts that an ordinary change would have to wait.
pub async fn freeze(services: &Services, name: &EnsembleName) {
    let period = format!("2000-01-01..{}", services.clock.now().plus_ms(DAY).to_datetime().date());
    let policy = Policy {
        freezes: vec![period.parse().unwrap()],
        ..Policy::new(Scope::Ensemble(name.clone()))
    };
    services.self_service().save_policy(&admin(), policy, None, "").await.unwrap();
    let restart = services.actions().plan(&admin(), name, &Intent::RESTART).await.unwrap();
    assert_ne!(restart.policy.unwrap().timing(), Timing::Open);
}

/// Runs the repair that the failed operation's page offers, and asserts that it replaces only the
/// failed member's pod.
async fn repair_and_verify(
    services: &Services,
    ensemble: &TestEnsemble,
    failed: &Operation,
    failed_ordinal: usize,
) -> Operation {
    let name = ensemble.name();
    let recovery = async || {
        services.operations().get_operation(&admin(), &failed.row.id).await.unwrap().recovery
    };
    wait_until("the page offers a repair", 30, async || {
        recovery().await == Some(ActionKind::Repair)
    })
    .await;
    let before = ensemble.pod_uids().await;
    let id = start_operation(services, &name, Intent::Repair).await.expect("the plan only warns");
    let operation = wait_for_end(services, &id, 180).await;
    assert_succeeded(&operation);
    let after = ensemble.pod_uids().await;
    let is_replaced = |index: &usize| before[*index] != after[*index];
    assert_eq!(
        (0..before.len()).filter(is_replaced).collect::<Vec<_>>(),
        [failed_ordinal],
        "serving members were not touched\n{}",
        describe_operation(&operation)
    );
    wait_until_healthy(services, &name).await;
    assert_eq!(
        plan_blocker(services, &name, &Intent::Repair).await,
        Some(GuardFact::Repair(RepairFact::NothingToRepair))
    );
    assert_eq!(plan_blocker(services, &name, &Intent::Stop).await, None);
    operation
}

async fn stored_writes(services: &Services, name: &EnsembleName) -> u64 {
    let query = ZnodeQuery { path: "/written".into(), ..ZnodeQuery::default() };
    let page =
        services.znodes().get_znode(&admin(), name, &query).await.expect("the znode still exists");
    u64::try_from(page.stat.version).expect("a number of writes")
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_restores_image_after_failed_upgrade() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    let name = ensemble.name();
    create_on_old_version(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    assert_eq!(
        plan_blocker(services, &name, &Intent::Repair).await,
        Some(GuardFact::Repair(RepairFact::NothingToRepair))
    );

    let id = start_operation(services, &name, upgrade_to(UNPULLABLE_VERSION))
        .await
        .expect("the plan only warns");
    let failed = wait_for_end(services, &id, 180).await;
    assert_eq!(failed.row.state, OperationState::Failed, "{}", describe_operation(&failed));
    let unverified = GuardFact::Repair(RepairFact::Unverified { part: Unverified::Template });
    wait_until("a stop is blocked", 30, async || {
        plan_blocker(services, &name, &Intent::Stop).await.as_ref() == Some(&unverified)
    })
    .await;
    let error = services
        .operations()
        .request(&admin(), &name, Intent::Stop, "why not", None)
        .await
        .unwrap_err();
    assert!(format!("{:?}", error.kind).contains("Unverified"), "{error:?}");
    let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
    let has_bad_image = |pod: &k8s_openapi::api::core::v1::Pod| {
        pod.spec.as_ref().unwrap().containers[0].image.as_deref()
            == Some("127.0.0.1:1/zookeeper:no-such")
    };
    let failed_ordinal = pods.iter().position(has_bad_image).expect("a pod with the bad image");

    repair_and_verify(services, &ensemble, &failed, failed_ordinal).await;
    assert_eq!(versions(services, &name), ["3.8.6"; 3]);
    let set = ensemble.stateful_sets().get(NAME).await.unwrap();
    assert_eq!(set.metadata.labels.unwrap()["app.kubernetes.io/version"], "3.8.6");
    let accepted = writer.accepted();
    drop(writer);
    assert!(stored_writes(services, &name).await >= accepted, "every write is kept");

    let id = start_operation(services, &name, upgrade_to("3.9.7"))
        .await
        .expect("the plan is not blocked");
    assert_succeeded(&wait_for_end(services, &id, 300).await);
    assert_eq!(versions(services, &name), ["3.9.7"; 3], "a valid image still reaches every member");
}

fn short_timeout_config(url: &str, ensemble: &TestEnsemble) -> Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.operation.step_timeout_s = 45;
    config
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_restores_settings_after_failed_change() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let name = ensemble.name();
    let setup_server = TestServer::start(server_config(&database.url(), &ensemble)).await;
    assert_succeeded(&create(&setup_server.app.services, &name, 3).await);
    drop(setup_server);
    let server = TestServer::start(short_timeout_config(&database.url(), &ensemble)).await;
    let services = &server.app.services;
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;

    let settings = vec![SettingInput { key: SettingKey::InitLimit, value: "5".into() }];
    let form = ConfigureForm { inputs: settings, later: false, review: true };
    let id = services
        .operations()
        .request(&admin(), &name, form.clone(), "a test wants it", None)
        .await
        .expect("the plan is not blocked")
        .started()
        .unwrap();
    // Simulate the effect of a low `initLimit` on a large data set: isolate the member, so that it
    // cannot sync.
    let mut partitions = Vec::new();
    let mut failed_ordinal = None;
    let isolate_new_pod = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let new_pod = pods
            .iter()
            .enumerate()
            .find(|(_, pod)| !before.contains(pod.metadata.uid.as_ref().unwrap()));
        let Some((index, ip)) =
            new_pod.and_then(|(index, pod)| Some((index, pod.status.as_ref()?.pod_ip.clone()?)))
        else {
            return false;
        };
        failed_ordinal = Some(index);
        partitions.extend([2888, 3888].map(|port| RejectConnections::new(&ip, port)));
        true
    };
    wait_until("the first member restarts", 60, isolate_new_pod).await;
    let failed = wait_for_end(services, &id, 180).await;
    assert_ne!(failed.row.state, OperationState::Succeeded, "{}", describe_operation(&failed));
    if failed.row.state.is_open() {
        panic!("the operation still locks the ensemble: {}", describe_operation(&failed));
    }

    // A repair never waits for the end of a freeze.
    freeze(services, &name).await;
    repair_and_verify(services, &ensemble, &failed, failed_ordinal.expect("a member")).await;
    drop(partitions);
    let page = services.actions().get_settings(&admin(), &name).await.expect("the settings");
    let init_limit = page
        .settings
        .iter()
        .find(|setting| setting.key == SettingKey::InitLimit)
        .and_then(|setting| setting.value.clone());
    assert_eq!(init_limit.as_deref(), Some("30"));
    let annotations =
        ensemble.stateful_sets().get(NAME).await.unwrap().metadata.annotations.unwrap_or_default();
    assert!(!annotations.contains_key("menagerie.dev/settings-before"), "{annotations:?}");
}
