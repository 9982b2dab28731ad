//! A new ensemble on the volumes of a deleted one.

use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Route},
};
use menagerie_model::actions::{
    create::{CreateSpec, VersionOffer},
    intent::Intent,
    settings::{SettingChange, SettingKey},
};
use serde_json::json;

use crate::support::{
    form::{PageForm, find_link},
    kube::{TestNamespace, spec},
    operations::{assert_succeeded, start_operation, wait_for_end},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn takeover_starts_as_the_deleted_ensemble_ran_and_refuses_an_older_release() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk");
    let offer = |version: &str| VersionOffer {
        version: version.into(),
        image: format!("docker.io/local/zookeeper:{version}"),
        driver: Default::default(),
    };
    let VersionOffer { version, image, .. } = offer("3.9.4");
    let settings = vec![SettingChange {
        key: SettingKey::MaxBuffer,
        before: None,
        after: Some("4194304".into()),
    }];
    env.cluster
        .apply_bundle(
            &name,
            &CreateSpec { version, image, settings, ..spec(1) },
            Clock.now(),
            false,
        )
        .await
        .unwrap();
    let database = TestDatabase::new().await;
    let mut config = config(
        &database.url(),
        vec![ClusterConfig { namespace: Some(env.namespace.clone()), ..test_cluster() }],
    );
    config.versions = ["3.9.7", "3.9.4", "3.7.2"].map(offer).into();
    let server = TestServer::start(config).await;
    server.sign_in().await;
    let services = &server.app.services;
    let has_volume = || {
        services
            .state
            .statuses
            .find(&name)
            .is_some_and(|row| row.status.members.iter().any(|member| member.volume.is_some()))
    };
    server.wait_until("the member has a volume", async || has_volume()).await;
    let deletion =
        start_operation(services, &name, Intent::Delete { volumes: false }).await.unwrap();
    assert_succeeded(&wait_for_end(services, &deletion, 60).await);

    let objects = async || server.get("/objects").await.text().await.unwrap();
    server
        .wait_until("the volumes are offered", async || objects().await.contains("kept=yes"))
        .await;
    let form = PageForm::open(&server, &find_link(&objects().await, "kept=yes"), "version").await;
    assert_eq!(
        ["version", "cpu", "memory", "heap_mb"].map(|field| form.value(field)),
        ["3.9.4", "20m", "256Mi", "96"]
    );

    let operator = api_client(&server, "operator", "*").await;
    let plan = async |version: &str| {
        let body = json!({
            "cluster": "test",
            "namespace": env.namespace,
            "name": "zk",
            "members": 1,
            "version": version,
            "takeOver": true,
        });
        operator.post("/ensembles?dryRun=true", &body).await.1
    };
    let older = plan("3.7.2").await;
    let mut blockers =
        older["guards"].as_array().unwrap().iter().filter(|guard| guard["outcome"] == "blocks");
    assert!(blockers.any(|guard| guard.to_string().contains("From 3.9.4 to 3.7.2")), "{older}");
    let newer = plan("3.9.7").await.to_string();
    assert!(newer.contains("jute.maxbuffer=4194304"), "{newer}");
    assert!(
        newer.contains("name: JAVA_TOOL_OPTIONS") && newer.contains("value: -Dfile.encoding=UTF-8"),
        "{newer}"
    );
    env.remove().await;
}
