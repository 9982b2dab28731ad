//! Discovery of workloads that only a probe can identify as ZooKeeper.

use k8s_openapi::api::core::v1::Pod;
use kube::api::{Patch, PatchParams, PostParams};
use menagerie_core::config::{ClusterConfig, Route};
use serde_json::json;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpListener,
};

use crate::support::{
    kube::TestNamespace,
    test_server::{signed_in_to, test_cluster},
    users::api_client,
};

const SRVR: &str = include_str!("../../zookeeper/src/fixtures/3.9.4-leader.srvr.txt");

#[tokio::test(flavor = "multi_thread")]
async fn starting_pod_is_listed_once_it_answers_a_retry() {
    let env = TestNamespace::new(Route::Direct).await;
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    // Without a declared admin port, polls would go to whatever listens on 8080.
    let admin = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let port = |name: &str, listener: &TcpListener| json!({"name": name, "containerPort": listener.local_addr().unwrap().port()});
    let ports = [port("client", &listener), port("admin", &admin)];
    let pod: Pod = serde_json::from_value(json!({
        "metadata": {"name": "coordinator", "labels": {"app": "zookeeper"}},
        "spec": {"containers": [{"name": "zookeeper", "image": "example/coordinator:1", "ports": ports}]},
    }))
    .unwrap();
    env.pods().create(&PostParams::default(), &pod).await.unwrap();
    let cluster = ClusterConfig { namespace: Some(env.namespace.clone()), route: Route::Direct, ..test_cluster() };
    let (server, _database) = signed_in_to(cluster).await;
    let viewer = api_client(&server, "viewer", &format!("test/{}", env.namespace)).await;
    let is_listed = async || viewer.get(&format!("/ensembles/test/{}/coordinator", env.namespace)).await.0 == 200;

    let running = Patch::Merge(json!({"status": {"phase": "Running", "podIP": "127.0.0.1"}}));
    env.pods().patch_status("coordinator", &PatchParams::default(), &running).await.unwrap();
    drop(listener.accept().await.unwrap());
    assert!(!is_listed().await, "a closed connection is no evidence");

    let member = tokio::spawn(async move {
        while let Ok((mut stream, _)) = listener.accept().await {
            if stream.read_exact(&mut [0; 4]).await.is_ok() {
                drop(stream.write_all(SRVR.as_bytes()).await);
            }
        }
    });
    server.wait_until("the pod is listed", is_listed).await;
    member.abort();
    env.remove().await;
}
