//! An ensemble that Helm installed is shown with its release, and plans say that Helm can undo
//! them.

use std::process::Command;

use menagerie_core::config::{ClusterConfig, Route};
use menagerie_model::{
    actions::{intent::Intent, settings::SettingRisk},
    plan::{Guard, GuardFact},
};
use serde_json::{Value, json};

use crate::support::{
    ensemble::TestEnsemble,
    environment::{cluster_client, repository},
    installed::{kubectl, run_checked},
    kube::TestNamespace,
    kubelet::Kubelet,
    loopback::data_mount,
    operations::{admin, wait_until, wait_until_healthy},
    test_server::{signed_in_to, test_cluster},
    users::{ApiClient, api_client},
};

/// Returns a Helm command for the release `orders`. It has no pods, because only its StatefulSet
/// matters here.
fn helm(verb: &str, env: &TestNamespace) -> Command {
    let mut command = cluster_client("helm");
    command.args([verb, "orders"]).arg(repository("server/tests/charts/official-image"));
    command.args(["--namespace", &env.namespace, "--set", "replicaCount=0"]);
    command
}

async fn deployed_by(api: &ApiClient, url: &str) -> Value {
    api.get(url).await.1["deployedBy"].take()
}

#[tokio::test(flavor = "multi_thread")]
async fn release_is_named_and_creates_deleted_ensemble_again() {
    let env = TestNamespace::new(Route::Direct).await;
    run_checked(&mut helm("install", &env));
    let (server, _database) =
        signed_in_to(ClusterConfig { namespace: Some(env.namespace.clone()), ..test_cluster() })
            .await;
    let api = api_client(&server, "admin", "*").await;
    let url = format!("/ensembles/test/{}/orders", env.namespace);
    let release = json!({"kind": "helm_release", "namespace": env.namespace, "name": "orders"});
    server
        .wait_until("the release is named", async || deployed_by(&api, &url).await == release)
        .await;

    let overview = server.get(&url).await.text().await.unwrap();
    assert!(
        overview.contains("Helm release")
            && overview.contains("according to labels and annotations"),
        "{overview}"
    );
    let plan = server.get(&format!("{url}/delete")).await.text().await.unwrap();
    assert!(
        plan.contains(&format!("Deployed from Helm release {}/orders.", env.namespace)),
        "{plan}"
    );
    assert!(plan.contains("the next helm upgrade creates it again"), "{plan}");

    kubectl(&env.namespace, &["delete", "statefulset", "orders"]);
    server.wait_until("the ensemble is gone", async || api.get(&url).await.0 == 404).await;
    run_checked(&mut helm("upgrade", &env));
    server
        .wait_until("Helm did what the plan said", async || {
            deployed_by(&api, &url).await == release
        })
        .await;
    env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn rendered_chart_is_named_until_argo_cd_tracks_it() {
    let env = TestNamespace::new(Route::Direct).await;
    env.apply(run_checked(&mut helm("template", &env)).trim_start_matches("---\n")).await;
    let (server, _database) =
        signed_in_to(ClusterConfig { namespace: Some(env.namespace.clone()), ..test_cluster() })
            .await;
    let api = api_client(&server, "viewer", "*").await;
    let url = format!("/ensembles/test/{}/orders", env.namespace);
    let chart = json!({"kind": "helm_chart", "namespace": null, "name": "official-image-0.1.0"});
    server.wait_until("the chart is named", async || deployed_by(&api, &url).await == chart).await;

    let tracking_id =
        format!("argocd.argoproj.io/tracking-id=shop:apps/StatefulSet:{}/orders", env.namespace);
    kubectl(&env.namespace, &["annotate", "statefulset", "orders", &tracking_id]);
    let application = json!({"kind": "argo_application", "namespace": null, "name": "shop"});
    server
        .wait_until("the Application is named", async || {
            deployed_by(&api, &url).await == application
        })
        .await;
    env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn restart_is_blocked_while_the_deployment_would_drop_ttl_znodes() {
    let ensemble = TestEnsemble::empty_namespace(&test_cluster()).await;
    let deploy = |members: u8, flags: &str| {
        let mut command = cluster_client("helm");
        command
            .args(["upgrade", "--install", "zk"])
            .arg(repository("server/tests/charts/official-image"));
        command.args([
            "--namespace",
            &ensemble.namespace,
            "--set",
            &format!("replicaCount={members},updateStrategy.type=OnDelete"),
        ]);
        run_checked(
            command.args(["--set", &format!("env[0].name=SERVER_JVMFLAGS,env[0].value={flags}")]),
        );
    };
    deploy(0, "-Dzookeeper.extendedTypesEnabled=true");
    let container = json!({"name": "zookeeper", "volumeMounts": [data_mount(&ensemble.namespace)]});
    let patch = json!({"spec": {"template": {"spec": {"containers": [container]}}}});
    kubectl(&ensemble.namespace, &["patch", "statefulset", "zk", "--patch", &patch.to_string()]);
    deploy(1, "-Dzookeeper.extendedTypesEnabled=true");
    let zoo_cfg = "dataDir=/data\nstandaloneEnabled=false\ninitLimit=20\nsyncLimit=10\n\
        server.1=zk-0.zk-headless:2888:3888;2181\n";
    let _kubelet = Kubelet::start_if_needed(&ensemble.namespace, Some(zoo_cfg.into()));
    let (server, _database) = signed_in_to(ensemble.cluster()).await;
    let (services, name) = (&server.app.services, ensemble.name());
    wait_until_healthy(services, &name).await;

    deploy(1, "-Dzookeeper.extendedTypesEnabled=false");
    let loss = GuardFact::Setting(SettingRisk::TtlZnodesDeleted);
    let guards =
        async || services.actions().plan(&admin(), &name, &Intent::RESTART).await.unwrap().guards;
    wait_until("the plan names the loss", 60, async || {
        guards().await.iter().any(|guard| guard.fact == loss)
    })
    .await;
    assert!(guards().await.contains(&Guard::blocks(loss)));
}
