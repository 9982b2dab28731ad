//! Repairing an ensemble that Menagerie created, after a change failed at its first member.
//!
//! The other members keep serving, no operation spreads the failed change, and a single repair restores the last known good configuration.

use kube::api::ListParams;
use menagerie_core::config::Config;
use menagerie_model::{
    EnsembleName,
    action::{
        ActionKind,
        setting::{ConfigureForm, SettingKey, TypedSetting},
    },
    operation::{Operation, OperationState},
    plan::{GuardFact, Intent, Untried},
    znode::ZnodeQuery,
};
use menagerie_service::Services;

use crate::{
    operation_upgrade::{NOWHERE, aged, panel_config, to, versions},
    support::{
        ensemble::{NAME, TestEnsemble},
        made::create,
        node::Refused,
        operations::{admin, ask, ended, serves, story, succeeded, until},
        panel::{TestPanel, config, test_cluster},
        postgres::TestDatabase,
        writer::Writer,
    },
};

async fn obstacle(services: &Services, name: &EnsembleName, intent: &Intent) -> Option<GuardFact> {
    services.plan(&admin(), name, intent).await.expect("a plan").obstacle().cloned()
}

/// Runs the repair that the failed operation's page offers, and asserts that it replaces only the failed member's pod.
async fn led_back(services: &Services, ensemble: &TestEnsemble, failed: &Operation, touched: usize) -> Operation {
    let name = ensemble.name();
    let way_out = async || services.get_operation(&admin(), &failed.row.id).await.unwrap().way_out;
    until("the page offers a repair", 30, async || way_out().await == Some(ActionKind::Repair)).await;
    let before = ensemble.pod_uids().await;
    let id = ask(services, &name, Intent::Repair).await.expect("the plan only warns");
    let operation = ended(services, &id, 180).await;
    succeeded(&operation);
    let after = ensemble.pod_uids().await;
    let other = |index: &usize| before[*index] != after[*index];
    assert_eq!((0..before.len()).filter(other).collect::<Vec<_>>(), [touched], "serving members were not touched\n{}", story(&operation));
    serves(services, &name).await;
    assert_eq!(obstacle(services, &name, &Intent::Repair).await, Some(GuardFact::NothingToRepair));
    assert_eq!(obstacle(services, &name, &Intent::Stop).await, None);
    operation
}

async fn kept(services: &Services, name: &EnsembleName) -> u64 {
    let query = ZnodeQuery { path: "/written".into(), ..ZnodeQuery::default() };
    let page = services.get_znode(&admin(), name, &query).await.expect("the znode still exists");
    u64::try_from(page.stat.version).expect("a number of writes")
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_restores_image_after_failed_upgrade() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let panel = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    let (services, name) = (&panel.panel.services, ensemble.name());
    aged(services, &name).await;
    let writer = Writer::start(&ensemble.client_address().await).await;
    assert_eq!(obstacle(services, &name, &Intent::Repair).await, Some(GuardFact::NothingToRepair));

    let id = ask(services, &name, to(NOWHERE)).await.expect("the plan only warns");
    let failed = ended(services, &id, 180).await;
    assert_eq!(failed.row.state, OperationState::Failed, "{}", story(&failed));
    let never = GuardFact::NeverServed { what: Untried::Template };
    until("a stop is blocked", 30, async || obstacle(services, &name, &Intent::Stop).await.as_ref() == Some(&never)).await;
    let refused = services.request(&admin(), &name, Intent::Stop, "why not", None).await.unwrap_err();
    assert!(format!("{:?}", refused.kind).contains("Unverified"), "{refused:?}");
    let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
    let bad = |pod: &k8s_openapi::api::core::v1::Pod| {
        pod.spec.as_ref().unwrap().containers[0].image.as_deref() == Some("127.0.0.1:1/zookeeper:no-such")
    };
    let tried = pods.iter().position(bad).expect("a pod with the bad image");

    led_back(services, &ensemble, &failed, tried).await;
    assert_eq!(versions(services, &name), ["3.8.6"; 3]);
    let set = ensemble.stateful_sets().get(NAME).await.unwrap();
    assert_eq!(set.metadata.labels.unwrap()["app.kubernetes.io/version"], "3.8.6");
    let accepted = writer.accepted();
    drop(writer);
    assert!(kept(services, &name).await >= accepted, "every write is kept");

    let id = ask(services, &name, to("3.9.4")).await.expect("the plan is not blocked");
    succeeded(&ended(services, &id, 300).await);
    assert_eq!(versions(services, &name), ["3.9.4"; 3], "a valid image still reaches every member");
}

fn impatient(url: &str, ensemble: &TestEnsemble) -> Config {
    let mut config = config(url, vec![ensemble.cluster()]);
    config.operation.step_timeout_s = 45;
    config
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_restores_settings_after_failed_change() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::nowhere(&test_cluster()).await;
    let name = ensemble.name();
    let patient = TestPanel::start(panel_config(&database.url(), &ensemble)).await;
    succeeded(&create(&patient.panel.services, &name, 3).await);
    drop(patient);
    let panel = TestPanel::start(impatient(&database.url(), &ensemble)).await;
    let services = &panel.panel.services;
    serves(services, &name).await;
    let before = ensemble.pod_uids().await;

    let typed = vec![TypedSetting { key: SettingKey::InitLimit, value: "5".into() }];
    let form = ConfigureForm { typed, later: String::new(), review: "yes".into() };
    let id = services.request_configure(&admin(), &name, &form, "a test wants it", None).await.expect("the plan is not blocked");
    // Simulate the effect of a low `initLimit` on a large data set: isolate the member, so that it cannot sync.
    let mut cut = Vec::new();
    let mut tried = None;
    let begun = async || {
        let pods = ensemble.pods().list(&ListParams::default()).await.unwrap().items;
        let new = pods.iter().enumerate().find(|(_, pod)| !before.contains(pod.metadata.uid.as_ref().unwrap()));
        let Some((index, ip)) = new.and_then(|(index, pod)| Some((index, pod.status.as_ref()?.pod_ip.clone()?))) else { return false };
        tried = Some(index);
        cut.extend([2888, 3888].map(|port| Refused::to(&ip, port)));
        true
    };
    until("the first member restarts", 60, begun).await;
    let failed = ended(services, &id, 180).await;
    assert_ne!(failed.row.state, OperationState::Succeeded, "{}", story(&failed));
    if failed.row.state.open() {
        panic!("the operation still locks the ensemble: {}", story(&failed));
    }

    led_back(services, &ensemble, &failed, tried.expect("a member")).await;
    drop(cut);
    let page = services.get_settings(&admin(), &name).await.expect("the settings");
    let init = page.settings.iter().find(|setting| setting.key == SettingKey::InitLimit).and_then(|setting| setting.value.clone());
    assert_eq!(init.as_deref(), Some("30"));
    let notes = ensemble.stateful_sets().get(NAME).await.unwrap().metadata.annotations.unwrap_or_default();
    assert!(!notes.contains_key("menagerie.dev/settings-before"), "{notes:?}");
}
