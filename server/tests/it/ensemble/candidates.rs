//! Discovery of workloads that only a probe can identify as ZooKeeper.

use k8s_openapi::api::core::v1::Pod;
use kube::api::{Patch, PatchParams, PostParams};
use menagerie_core::config::{ClusterConfig, Route};
use menagerie_model::{Timestamp, timestamp::DAY};
use serde_json::json;
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::TcpListener,
};

use crate::support::{
    kube::TestNamespace,
    postgres::TestDatabase,
    test_server::{TestServer, config, signed_in_to, test_cluster},
};

const NAME: &str = "coordinator";
const SRVR: &str = include_str!("../../../zookeeper/src/fixtures/3.9.4-leader.srvr.txt");

/// A pod whose object is inconclusive, and the ports that it declares.
struct Coordinator {
    client_port: TcpListener,
    /// Without a declared admin port, polls would go to whatever listens on 8080.
    _admin_port: TcpListener,
}

impl Coordinator {
    async fn create(env: &TestNamespace) -> Self {
        let client_port = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let admin_port = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = |name: &str, listener: &TcpListener| {
            json!({
                "name": name,
                "containerPort": listener.local_addr().unwrap().port(),
            })
        };
        let ports = [port("client", &client_port), port("admin", &admin_port)];
        let pod: Pod = serde_json::from_value(json!({
            "metadata": {"name": NAME, "labels": {"app": "zookeeper"}},
            "spec": {
                "containers": [{
                    "name": "zookeeper",
                    "image": "example/coordinator:1",
                    "ports": ports,
                }],
            },
        }))
        .unwrap();
        env.pods().create(&PostParams::default(), &pod).await.unwrap();
        Self { client_port, _admin_port: admin_port }
    }

    /// Responds to every command like a leader, while `condition` is awaited.
    async fn serve_until(&self, condition: impl Future<Output = ()>) {
        let serve = async {
            while let Ok((mut stream, _)) = self.client_port.accept().await {
                if stream.read_exact(&mut [0; 4]).await.is_ok() {
                    drop(stream.write_all(SRVR.as_bytes()).await);
                }
            }
        };
        tokio::select! {
            () = serve => panic!("the port was closed"),
            () = condition => {}
        }
    }
}

async fn set_running(env: &TestNamespace) {
    let running = Patch::Merge(json!({"status": {"phase": "Running", "podIP": "127.0.0.1"}}));
    env.pods().patch_status(NAME, &PatchParams::default(), &running).await.unwrap();
}

fn cluster(env: &TestNamespace) -> ClusterConfig {
    ClusterConfig { namespace: Some(env.namespace.clone()), route: Route::Direct, ..test_cluster() }
}

async fn is_listed(server: &TestServer, env: &TestNamespace) -> bool {
    server.get(&format!("/api/v1/ensembles/test/{}/{NAME}", env.namespace)).await.status() == 200
}

#[tokio::test(flavor = "multi_thread")]
async fn starting_pod_is_listed_once_it_answers_a_retry() {
    let env = TestNamespace::new(Route::Direct).await;
    let pod = Coordinator::create(&env).await;
    let (server, _database) = signed_in_to(cluster(&env)).await;

    set_running(&env).await;
    drop(pod.client_port.accept().await.unwrap());
    assert!(!is_listed(&server, &env).await, "a closed connection is no evidence");

    pod.serve_until(
        server.wait_until("the pod is listed", async || is_listed(&server, &env).await),
    )
    .await;
    env.remove().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn probed_pod_is_listed_by_a_later_replica_while_it_is_down() {
    let env = TestNamespace::new(Route::Direct).await;
    let pod = Coordinator::create(&env).await;
    set_running(&env).await;
    let (first, database) = signed_in_to(cluster(&env)).await;
    let is_saved = async || !database.store.confirmed_workloads("test").await.unwrap().is_empty();
    pod.serve_until(first.wait_until("the probe's result is saved", is_saved)).await;

    // The ports stay bound, but nothing responds any more.
    let second = TestServer::start(config(&database.url(), vec![cluster(&env)])).await;
    second.sign_in().await;
    second.wait_until("the silent pod is listed", async || is_listed(&second, &env).await).await;
    env.remove().await;
}

#[tokio::test]
async fn confirmed_workload_expires_unless_seen_again() {
    let database = TestDatabase::new().await;
    let store = &database.store;
    let day = |number: i64| Timestamp::from_ms(number * DAY);
    store
        .save_confirmed_workloads("alpha", &["deleted".into(), "running".into()].into(), day(0))
        .await
        .unwrap();
    store.save_confirmed_workloads("alpha", &["running".into()].into(), day(29)).await.unwrap();
    store.sweep_confirmed_workloads(day(31)).await.unwrap();
    assert_eq!(store.confirmed_workloads("alpha").await.unwrap(), ["running"]);
    assert_eq!(store.confirmed_workloads("beta").await.unwrap(), [""; 0]);
}
