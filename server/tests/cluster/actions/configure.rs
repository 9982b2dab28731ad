//! Changing the settings of an ensemble that Menagerie created.
//!
//! Settings are written once, then members restart to read them, leader last, while a client keeps
//! writing. Pages and REST both name the field of an invalid value. A deferred change restarts
//! nothing.

use std::time::Duration;

use k8s_openapi::api::core::v1::ConfigMap;
use kube::{
    Api,
    api::{ListParams, Patch, PatchParams},
};
use menagerie_core::tls::http_client;
use menagerie_model::{
    EnsembleName, OperationId,
    actions::{
        intent::Intent,
        settings::{SettingChange, SettingKey, SettingRisk, SettingsFact},
    },
    ensemble::finding::Finding,
    plan::{GuardFact, GuardOutcome, Plan, Step},
};
use menagerie_service::Services;
use menagerie_view::actions::settings::form::{ConfigureForm, SettingInput};
use serde_json::{Value, json};
use zookeeper_client::{Acls, Client, CreateMode, Error};

use crate::support::{
    creation::create,
    ensemble::TestEnsemble,
    operations::{
        admin, assert_succeeded, confirm_with_retry, describe_operation, start_operation,
        wait_for_end, wait_until, wait_until_healthy,
    },
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
    writer::Writer,
};

pub fn settings_form(settings: &[(SettingKey, &str)], later: bool) -> ConfigureForm {
    let to_setting =
        |(key, value): &(SettingKey, &str)| SettingInput { key: *key, value: (*value).to_owned() };
    ConfigureForm { inputs: settings.iter().map(to_setting).collect(), later, review: true }
}

/// Reviews a valid form until nothing blocks its plan.
async fn wait_for_review(services: &Services, name: &EnsembleName, form: &ConfigureForm) -> Plan {
    for _ in 0..300 {
        let page = services
            .actions()
            .get_configure(&admin(), name, form.clone())
            .await
            .expect("the settings are read");
        assert_eq!(page.errors, []);
        let plan = page.plan.expect("a review");
        if plan.blocker().is_none() {
            return plan;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("still blocked");
}

/// Reviews the form and confirms its plan.
pub async fn start_configure(
    services: &Services,
    name: &EnsembleName,
    form: &ConfigureForm,
) -> OperationId {
    let confirm = async |plan: Plan| {
        services
            .operations()
            .request(&admin(), name, form.clone(), "slow disks", Some(&plan.fingerprint))
            .await
    };
    confirm_with_retry(async || wait_for_review(services, name, form).await, confirm)
        .await
        .expect("the plan is not blocked")
}

async fn zoo_cfg(ensemble: &TestEnsemble) -> String {
    let config_maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    config_maps
        .get("zk-start")
        .await
        .expect("the ConfigMap")
        .data
        .unwrap_or_default()
        .remove("zoo.cfg")
        .unwrap_or_default()
}

/// Returns the value that each member reports for a setting.
pub async fn reported_values(ensemble: &TestEnsemble, key: &str) -> Vec<Value> {
    let mut values = Vec::new();
    for pod in ensemble.pods().list(&ListParams::default()).await.expect("the pods") {
        let ip = pod.status.and_then(|status| status.pod_ip).expect("a pod IP");
        let response = http_client()
            .build()
            .unwrap()
            .get(format!("http://{ip}:8080/commands/configuration"))
            .send()
            .await
            .expect("a response");
        let configuration: Value = response.json().await.expect("JSON");
        values.push(configuration[key].clone());
    }
    values
}

#[tokio::test(flavor = "multi_thread")]
async fn configure_restarts_each_member_leader_last() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let text = zoo_cfg(&ensemble).await;
    let writer = Writer::start(&ensemble.client_address().await).await;

    let form =
        settings_form(&[(SettingKey::SyncLimit, "12"), (SettingKey::MaxClientCnxns, "77")], false);
    let plan = wait_for_review(services, &name, &form).await;
    assert_eq!(plan.writes[0].object, format!("ConfigMap {}/zk-start", name.namespace));
    let id = services
        .operations()
        .request(&admin(), &name, form.clone(), "slow disks", Some(&plan.fingerprint))
        .await
        .expect("the request is accepted")
        .started()
        .unwrap();
    let operation = wait_for_end(services, &id, 240).await;
    assert_succeeded(&operation);

    let restarts: Vec<_> = operation
        .steps
        .iter()
        .filter(|record| matches!(record.step, Step::RestartMember { .. }))
        .collect();
    assert_eq!(restarts.len(), 3, "{}", describe_operation(&operation));
    assert!(
        matches!(restarts[2].step, Step::RestartMember { leads: true, .. }),
        "{}",
        describe_operation(&operation)
    );
    assert_eq!(operation.elections, 1, "one election, for the leader");
    assert!(
        ensemble.pod_uids().await.iter().all(|uid| !before.contains(uid)),
        "every pod was replaced"
    );
    let changed = text
        .replace("syncLimit=5", "syncLimit=12")
        .replace("maxClientCnxns=200", "maxClientCnxns=77");
    assert_eq!(zoo_cfg(&ensemble).await, changed, "the rest of zoo.cfg is unchanged");
    assert_eq!(reported_values(&ensemble, "max_client_cnxns").await, vec![json!(77); 3]);
    assert_eq!(writer.sessions(), 1, "the client kept its session");

    let replan = async || {
        services
            .actions()
            .get_configure(&admin(), &name, form.clone())
            .await
            .unwrap()
            .plan
            .expect("a plan")
    };
    let changes_nothing = async || {
        replan().await.blocker()
            == Some(&GuardFact::Settings(SettingsFact::SettingsChanged { count: 0 }))
    };
    wait_until("repeating the change is a no-op", 20, changes_nothing).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn configure_validates_fields_and_can_defer_restart() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    server.sign_in().await;
    assert_succeeded(&create(services, &name, 1).await);
    wait_until_healthy(services, &name).await;
    let before = ensemble.pod_uids().await;
    let text = zoo_cfg(&ensemble).await;
    let page_url = format!("/ensembles/test/{}/zk/configure", name.namespace);

    let redirect = server
        .post(
            &page_url,
            &[("syncLimit", "soon"), ("snapCount", "5000"), ("review", "yes"), ("reason", "CHG-9")],
        )
        .await;
    let redirect = TestServer::location(&redirect);
    assert!(
        redirect.contains("problem=invalid")
            && redirect.contains("snapCount=5000")
            && redirect.contains("reason=CHG-9"),
        "{redirect}"
    );
    let response = server.get(&redirect).await;
    assert_eq!(response.status().as_u16(), 422);
    let response = response.text().await.unwrap();
    assert!(
        response.contains("“soon” is not a whole number.") && response.contains("value=\"5000\""),
        "{response}"
    );

    let ci = api_client(&server, "operator", &format!("test/{}", name.namespace)).await;
    let url = format!("/ensembles/test/{}/zk", name.namespace);
    for (key, value) in [
        ("tickTime", json!(1)),
        ("syncLimit", Value::Null),
        ("4lw.commands.whitelist", json!("srvr")),
    ] {
        let (status, problem) = ci
            .post(&format!("{url}/configure?dryRun=true"), &json!({"settings": {key: value}}))
            .await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(key)), "{problem}");
    }
    let (status, problem) = ci
        .post(&format!("{url}/configure?dryRun=true"), &json!({"settings": {"dataDir": "/tmp"}}))
        .await;
    assert_eq!((status, problem["field"].as_str()), (400, Some("dataDir")), "{problem}");
    let (status, plan) = ci
        .post(&format!("{url}/configure?dryRun=true"), &json!({"settings": {"enforceQuota": true}}))
        .await;
    assert!(status == 200 && plan.to_string().contains("enforceQuota=true"), "{plan}");
    assert_eq!(zoo_cfg(&ensemble).await, text, "nothing was written");

    let (_, settings) = ci.get(&format!("{url}/settings")).await;
    let sync = settings["items"]
        .as_array()
        .unwrap()
        .iter()
        .find(|item| item["key"] == "syncLimit")
        .unwrap();
    assert_eq!(
        (sync["value"].as_str(), sync["unit"].as_str(), sync["changeable"].as_bool()),
        (Some("5"), Some("ticks"), Some(true))
    );

    let form =
        settings_form(&[(SettingKey::SnapCount, "5000"), (SettingKey::MaxClientCnxns, "")], true);
    let plan = wait_for_review(services, &name, &form).await;
    assert!(plan.guards.iter().any(|guard| guard.outcome == GuardOutcome::Warns
        && guard.fact == GuardFact::Settings(SettingsFact::OldUntilRestart)));
    let id = services
        .operations()
        .request(&admin(), &name, form.clone(), "before the next restart", Some(&plan.fingerprint))
        .await
        .unwrap()
        .started()
        .unwrap();
    assert_succeeded(&wait_for_end(services, &id, 60).await);
    assert_eq!(
        zoo_cfg(&ensemble).await,
        format!("{}snapCount=5000\n", text.replace("maxClientCnxns=200\n", ""))
    );
    assert_eq!(ensemble.pod_uids().await, before, "no member was restarted");

    // A finding reports the pending settings until the next restart.
    let is_pending = || {
        let row = services.state.statuses.find(&name).expect("the ensemble is known");
        row.status
            .findings
            .iter()
            .any(|finding| matches!(finding, Finding::SettingsPending { waiting: 1, .. }))
    };
    wait_until("pending settings are reported", 20, async || is_pending()).await;
    let id =
        start_operation(services, &name, Intent::RESTART).await.expect("the request is accepted");
    assert_succeeded(&wait_for_end(services, &id, 120).await);
    wait_until("no settings are pending", 20, async || !is_pending()).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn configure_does_not_overwrite_concurrent_edit() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 1).await);
    wait_until_healthy(services, &name).await;
    let form = settings_form(&[(SettingKey::SyncLimit, "12")], true);
    let plan = wait_for_review(services, &name, &form).await;
    let text = zoo_cfg(&ensemble).await.replace("syncLimit=5", "syncLimit=20");
    let config_maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let manual_edit = Patch::Merge(json!({"data": {"zoo.cfg": text}}));
    config_maps
        .patch("zk-start", &PatchParams::default(), &manual_edit)
        .await
        .expect("the manual edit is applied");

    let error = services
        .operations()
        .request(&admin(), &name, form.clone(), "slow disks", Some(&plan.fingerprint))
        .await
        .unwrap_err();
    assert_eq!(error.kind, menagerie_model::error::AppError::PlanOutdated);
    let new_plan = wait_for_review(services, &name, &form).await;
    let change = SettingChange {
        key: SettingKey::SyncLimit,
        before: Some("20".into()),
        after: Some("12".into()),
    };
    assert_eq!(new_plan.intent, Intent::Configure { changes: vec![change], later: true });
    assert_eq!(zoo_cfg(&ensemble).await, text);
}

/// Replaces the start script with one from before `jute.maxbuffer` was a setting.
async fn downgrade_script(ensemble: &TestEnsemble) {
    let config_maps: Api<ConfigMap> = Api::namespaced(ensemble.client.clone(), &ensemble.namespace);
    let script =
        config_maps.get("zk-start").await.unwrap().data.unwrap().remove("start.sh").unwrap();
    let (before, rest) = script.split_once("# ZooKeeper reads this setting").unwrap();
    let older = format!("{before}exec java {}", &rest[rest.find("\"-Xmx").unwrap()..]);
    config_maps
        .patch(
            "zk-start",
            &PatchParams::default(),
            &Patch::Merge(json!({"data": {"start.sh": older}})),
        )
        .await
        .unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn application_settings_take_effect_on_older_ensemble_and_keep_its_data() {
    let database = TestDatabase::new().await;
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    let services = &server.app.services;
    let name = ensemble.name();
    assert_succeeded(&create(services, &name, 3).await);
    wait_until_healthy(services, &name).await;
    downgrade_script(&ensemble).await;
    let address = ensemble.client_address().await;
    let writer = Writer::start(&address).await;

    let settings = [
        (SettingKey::MinSessionTimeout, "10000"),
        (SettingKey::MaxSessionTimeout, "90000"),
        (SettingKey::EnforceQuota, "true"),
        (SettingKey::ExtendedTypes, "true"),
        (SettingKey::MaxBuffer, "4194304"),
    ];
    assert_succeeded(
        &wait_for_end(
            services,
            &start_configure(services, &name, &settings_form(&settings, false)).await,
            240,
        )
        .await,
    );
    assert_eq!(writer.sessions(), 1, "the client kept its session");

    let connect = async |seconds| {
        Client::connector()
            .with_session_timeout(Duration::from_secs(seconds))
            .connect(&address)
            .await
            .unwrap()
    };
    assert_eq!(connect(5).await.session_timeout(), Duration::from_secs(10));
    let client = connect(600).await;
    assert_eq!(client.session_timeout(), Duration::from_secs(90));
    let persistent = CreateMode::Persistent.with_acls(Acls::anyone_all());
    let large = vec![7; 3_000_000];
    client.create("/large", &large, &persistent).await.unwrap();
    client
        .create("/lease", b"", &persistent.clone().with_ttl(Duration::from_secs(3_600)))
        .await
        .unwrap();
    for (path, data) in [
        ("/limited", ""),
        ("/zookeeper/quota/limited", ""),
        ("/zookeeper/quota/limited/zookeeper_limits", "count=-1,bytes=-1=;countHardLimit=1"),
        ("/zookeeper/quota/limited/zookeeper_stats", "count=0,bytes=0"),
    ] {
        client.create(path, data.as_bytes(), &persistent).await.unwrap();
    }
    assert_eq!(
        client.create("/limited/child", b"", &persistent).await.unwrap_err(),
        Error::QuotaExceeded
    );

    for (key, value, risk) in [
        (SettingKey::MaxBuffer, "", SettingRisk::MaxBufferLowered),
        (SettingKey::ExtendedTypes, "", SettingRisk::TtlZnodesDeleted),
        (
            SettingKey::MaxSessionTimeout,
            "9000",
            SettingRisk::SessionTimeoutsCross { min_ms: 10_000, max_ms: 9_000 },
        ),
    ] {
        let is_blocked = async || {
            let plan = services
                .actions()
                .plan_input(&admin(), &name, settings_form(&[(key, value)], false))
                .await
                .unwrap();
            plan.blocker() == Some(&GuardFact::Setting(risk.clone()))
        };
        wait_until("the change is blocked", 20, is_blocked).await;
    }

    // Each member reads both znodes from its own files.
    let id = start_operation(services, &name, Intent::RESTART).await.unwrap();
    assert_succeeded(&wait_for_end(services, &id, 240).await);
    for pod in ensemble.pods().list(&ListParams::default()).await.unwrap() {
        let member = Client::connect(&format!("{}:2181", pod.status.unwrap().pod_ip.unwrap()))
            .await
            .unwrap();
        assert!(
            member.get_data("/large").await.unwrap().0 == large
                && member.check_stat("/lease").await.unwrap().is_some()
        );
    }
}
