//! A change whose plan names a loss starts only with the plan's fingerprint.

use k8s_openapi::api::apps::v1::StatefulSet;
use kube::Api;
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Route},
};
use serde_json::json;

use crate::support::{
    kube::{TestNamespace, spec},
    shell::Shell,
    test_server::{signed_in_to, test_cluster},
    users::api_client,
};

#[tokio::test(flavor = "multi_thread")]
async fn possible_downgrade_of_kept_data_starts_only_with_the_fingerprint() {
    let env = TestNamespace::new(Route::Auto).await;
    let name = env.name("zk");
    env.cluster.apply_bundle(&name, &spec(1), Clock.now(), false).await.unwrap();
    let (server, _database) =
        signed_in_to(ClusterConfig { namespace: Some(env.namespace.clone()), ..test_cluster() })
            .await;
    let statuses = &server.app.services.state.statuses;
    let has_volume = || {
        statuses
            .find(&name)
            .is_some_and(|row| row.status.members.iter().any(|member| member.volume.is_some()))
    };
    server.wait_until("the member has a volume", async || has_volume()).await;
    // Menagerie doesn't record this deletion, so the version of the data is unknown.
    Api::<StatefulSet>::namespaced(env.client.clone(), &env.namespace)
        .delete("zk", &Default::default())
        .await
        .unwrap();
    env.cluster.delete_auxiliary(&name, false).await.unwrap();

    let operator = api_client(&server, "operator", "*").await;
    let body = json!({
        "cluster": "test",
        "namespace": env.namespace,
        "name": "zk",
        "members": 1,
        "version": "3.9.7",
        "takeOver": true,
        "reason": "a test",
    });
    let plan = async || operator.post("/ensembles?dryRun=true", &body).await.1;
    server
        .wait_until("the volumes can be taken over", async || plan().await["verdict"] == "warned")
        .await;
    let planned = plan().await;
    assert_eq!(planned["losses"].as_array().map(Vec::len), Some(1), "{planned}");

    let (status, problem) = operator.post("/ensembles", &body).await;
    assert_eq!((status, problem["kind"].as_str()), (409, Some("blocked")), "{problem}");
    assert!(problem["detail"].as_str().unwrap().contains("may be a downgrade"), "{problem}");
    let shell = Shell::new(&server.url, &operator.secret);
    let create = [
        "create",
        &name.to_string(),
        "3.9.7",
        "--members",
        "1",
        "takeOver=true",
        "--reason",
        "a test",
    ];
    let (code, refusal) = shell.run(&create).await;
    assert_eq!((code, refusal.contains("may be a downgrade")), (3, true), "{refusal}");
    assert_eq!(operator.get("/operations").await.1["items"], json!([]));

    let (code, output) = shell
        .run(&[&create[..], &["--plan", refusal.split_whitespace().next_back().unwrap()]].concat())
        .await;
    assert_eq!(code, 0, "{output}");
    env.remove().await;
}
