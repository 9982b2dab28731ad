//! The alternative to an adoption: Helm deploys a version or settings, and Menagerie restarts the
//! members.

use menagerie_core::tls::http_client;
use menagerie_model::{
    actions::{deployment::DeploymentFact, settings::SettingRisk},
    ensemble::finding::Finding,
    error::AppError,
    plan::Guard,
};
use serde_json::Value;

use super::*;
use crate::{
    actions::configure::{settings_form, start_configure},
    support::{
        interruptions::{finish_with_killed_replicas, wait_for_leader},
        process::ServerProcess,
    },
};

fn upgrade(version: &str) -> Intent {
    Intent::Upgrade { version: version.into(), image: String::new() }
}

fn reason(operation: &Operation) -> &DeploymentFact {
    match &operation.failure {
        Some(FailureReason::GuardFailed { fact: GuardFact::Deployment(fact) }) => fact,
        _ => panic!("{}", describe_operation(operation)),
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn upgrade_waits_for_helm_recovers_from_a_wrong_tag_and_asks_about_other_changes() {
    let fixture = Fixture::from_chart("official-image", &["image.tag=3.8.6"]).await;
    assert_eq!(
        fixture.blocker(upgrade("3.9.7")).await,
        Some(GuardFact::Deployment(DeploymentFact::NeedsOnDelete))
    );
    let deploy = |values| {
        fixture.deploy(
            "official-image",
            &["updateStrategy.type=OnDelete,updateStrategy.rollingUpdate=null", values],
        )
    };
    deploy("image.tag=3.8.6");
    let holder = fixture.hold_session().await;

    let id = fixture.start(upgrade("3.9.7")).await;
    wait_for_state(fixture.services(), &id, 30, |operation| !operation.steps[1].checks.is_empty())
        .await;
    deploy("image.tag=3.9.7-typo");
    assert!(matches!(
        reason(&wait_for_end(fixture.services(), &id, 60).await),
        DeploymentFact::ImageNotPulled { .. }
    ));
    deploy("image.tag=3.8.6");
    fixture.run(upgrade("3.8.6")).await;

    let pods = fixture.ensemble.pod_uids().await;
    deploy("image.tag=3.9.7,heapSize=160");
    let id = fixture.start(upgrade("3.9.7")).await;
    let fields = vec!["spec.containers[zookeeper].env[ZK_SERVER_HEAP].value".into()];
    assert_eq!(
        *reason(&fixture.wait_until_halted(&id).await),
        DeploymentFact::UnplannedChanges { fields }
    );
    assert_eq!(fixture.ensemble.pod_uids().await, pods);
    fixture
        .services()
        .operations()
        .control_operation(&admin(), &id, ControlRequest::Continue)
        .await
        .unwrap();
    assert_succeeded(&wait_for_end(fixture.services(), &id, 200).await);
    holder.assert_nothing_lost().await;
    assert_eq!(
        fixture
            .kubectl(&["get", "pods", "-o", "jsonpath={.items[*].spec.containers[0].image}"])
            .matches(":3.9.7")
            .count(),
        3
    );
}

/// Deploys the chart of the official image with `OnDelete` and this text as its values.
fn deploy_values(namespace: &str, values: &str) {
    let file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(
        &file,
        format!("updateStrategy: {{type: OnDelete, rollingUpdate: null}}\n{values}"),
    )
    .unwrap();
    let mut helm = cluster_client("helm");
    helm.args(["upgrade", "--install", "zk", "-n", namespace, "-f"]).arg(file.path());
    run_checked(helm.arg(repository("server/tests/charts/official-image")));
}

async fn from_values(values: &str) -> Fixture {
    let fixture = Fixture::new().await;
    deploy_values(&fixture.name.namespace, values);
    fixture.wait_until_ready().await;
    fixture
}

/// Starts a change, and returns the values that its plan hands out once it waits for them.
async fn configure(fixture: &Fixture, settings: &[(SettingKey, &str)]) -> (OperationId, String) {
    let id =
        start_configure(fixture.services(), &fixture.name, &settings_form(settings, false)).await;
    let operation = wait_for_state(fixture.services(), &id, 60, |operation| {
        !operation.steps[1].checks.is_empty()
    })
    .await;
    (id, operation.plan.values_to_deploy().unwrap_or_default())
}

/// Asks each member's AdminServer for one field of a command's answer.
async fn reported(ensemble: &TestEnsemble, command: &str, field: &str) -> Vec<Value> {
    let client = http_client().no_proxy().build().unwrap();
    let mut values = Vec::new();
    for pod in ensemble.pods().list(&Default::default()).await.unwrap() {
        let url = format!("http://{}:8080/commands/{command}", pod.status.unwrap().pod_ip.unwrap());
        values.push(
            client.get(url).send().await.unwrap().json::<Value>().await.unwrap()[field].take(),
        );
    }
    values
}

#[tokio::test(flavor = "multi_thread")]
async fn handed_out_settings_reach_every_member_despite_killed_replicas_and_an_election() {
    let fixture = from_values("env: [{name: JVMFLAGS, value: -Djute.maxbuffer=4000000}]").await;
    let holder = fixture.hold_session().await;
    let (id, values) = configure(
        &fixture,
        &[(SettingKey::MaxClientCnxns, "77"), (SettingKey::SnapCount, "2000000")],
    )
    .await;
    let Fixture { server, ensemble, database, .. } = fixture;
    drop(server);
    // Its new pod still has the old settings.
    kubectl(&ensemble.namespace, &["delete", "pod", &wait_for_leader(&ensemble).await]);
    wait_for_leader(&ensemble).await;
    deploy_values(&ensemble.namespace, &values);
    let replica = || ServerProcess::start_with_env(&database.url(), &ensemble.cluster(), &[]);
    finish_with_killed_replicas(&database, &id, replica, async |_| {}).await;

    holder.assert_nothing_lost().await;
    assert_eq!(reported(&ensemble, "configuration", "max_client_cnxns").await, [77; 3]);
    assert_eq!(
        reported(&ensemble, "system_properties", "zookeeper.snapCount").await,
        ["2000000"; 3]
    );
    assert_eq!(reported(&ensemble, "system_properties", "jute.maxbuffer").await, ["4000000"; 3]);
}

#[tokio::test(flavor = "multi_thread")]
async fn wrong_settings_stop_before_or_at_the_first_member_and_a_restart_leads_back() {
    let flags = |flags: &str| format!("env: [{{name: JVMFLAGS, value: {flags}}}]");
    let fixture = from_values(&flags("-Djute.maxbuffer=4000000")).await;
    let (services, namespace) = (fixture.services(), &fixture.name.namespace);
    let holder = fixture.hold_session().await;
    let pods = fixture.ensemble.pod_uids().await;
    let (id, values) = configure(&fixture, &[(SettingKey::EnforceQuota, "true")]).await;
    let control = async |request| {
        services.operations().control_operation(&admin(), &id, request).await.unwrap()
    };

    deploy_values(namespace, &flags("-Dzookeeper.enforceQuota=true"));
    let lowered = Some(FailureReason::GuardFailed {
        fact: GuardFact::Setting(SettingRisk::MaxBufferLowered),
    });
    assert_eq!(fixture.wait_until_halted(&id).await.failure, lowered);
    let status = || services.state.statuses.find(&fixture.name).unwrap().status;
    assert!(status().findings.contains(&Finding::RestartNeeded { waiting: 3 }));

    deploy_values(
        namespace,
        &flags("-Dzookeeper.enforceQuota=true -Djute.maxbuffer=4000000 -XX:+Typo"),
    );
    control(ControlRequest::Continue).await;
    let paused = wait_for_state(services, &id, 60, |operation| {
        operation.failure.is_some() && operation.failure != lowered
    })
    .await;
    assert_eq!(
        *reason(&paused),
        DeploymentFact::UnplannedChanges { fields: vec!["JVMFLAGS".into()] }
    );
    assert_eq!(fixture.ensemble.pod_uids().await, pods);
    control(ControlRequest::Continue).await;
    let has_crashed = async || {
        status()
            .members
            .iter()
            .any(|member| member.facts.as_ref().is_some_and(|facts| facts.restarts > 0))
    };
    wait_until("the first member crashes", 120, has_crashed).await;
    control(ControlRequest::Abort).await;
    wait_for_end(services, &id, 60).await;

    deploy_values(namespace, "");
    let warning = Guard::warns(GuardFact::Setting(SettingRisk::MaxBufferLowered));
    let warns = async || {
        services
            .actions()
            .plan(&admin(), &fixture.name, &Intent::RESTART)
            .await
            .unwrap()
            .guards
            .contains(&warning)
    };
    wait_until("a restart warns of the lost flag", 60, warns).await;
    let unconfirmed = services
        .operations()
        .request(&admin(), &fixture.name, Intent::RESTART, "a test", None)
        .await;
    assert_eq!(unconfirmed.unwrap_err().kind, AppError::Blocked { fact: Box::new(warning.fact) });
    deploy_values(namespace, &values);
    fixture.run(Intent::RESTART).await;
    holder.assert_nothing_lost().await;
    assert_eq!(
        reported(&fixture.ensemble, "system_properties", "zookeeper.enforceQuota").await,
        ["true"; 3]
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn settings_in_a_mounted_file_are_reported_until_the_members_restart() {
    let fixture = Fixture::from_demo("zk-inventory", "inventory").await;
    let services = fixture.services();
    let patch = serde_json::json!({
        "metadata": {"labels": {"kustomize.toolkit.fluxcd.io/name": "apps"}},
        "spec": {"updateStrategy": {"type": "OnDelete", "rollingUpdate": null}},
    });
    fixture.kubectl(&["patch", "statefulset/zk", "-p", &patch.to_string()]);
    let form = settings_form(&[(SettingKey::MaxSessionTimeout, "77000")], true);
    let id = start_configure(services, &fixture.name, &form).await;
    let values = services
        .operations()
        .get_operation(&admin(), &id)
        .await
        .unwrap()
        .operation
        .plan
        .values_to_deploy()
        .unwrap();
    let file = fixture.kubectl(&["get", "configmap/zk-config", "-o", r"jsonpath={.data.zoo\.cfg}"]);
    fixture.kubectl(&[
        "patch",
        "configmap/zk-config",
        "-p",
        &serde_json::json!({"data": {"zoo.cfg": format!("{file}\n{values}")}}).to_string(),
    ]);
    fixture.finish(&id).await;

    let findings = || services.state.statuses.find(&fixture.name).unwrap().status.findings.clone();
    let is_pending =
        || findings().iter().any(|finding| matches!(finding, Finding::SettingsPending { .. }));
    wait_until("the members are reported as waiting", 30, async || is_pending()).await;
    let warning = Guard::warns(DeploymentFact::ConfigMapChanged { name: "zk-config".into() });
    assert!(
        services
            .actions()
            .plan_input(&admin(), &fixture.name, form.clone())
            .await
            .unwrap()
            .guards
            .contains(&warning)
    );
    fixture.run(Intent::RESTART).await;
    assert!(!is_pending());
    let timeouts = reported(&fixture.ensemble, "configuration", "max_session_timeout").await;
    assert!(
        timeouts.len() >= 3 && timeouts.iter().all(|timeout| *timeout == 77_000),
        "{timeouts:?}"
    );
}
