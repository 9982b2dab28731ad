//! A real ensemble: a StatefulSet in its own namespace. The super-user's password is `secret`.

use std::{fs, net::SocketAddr, time::Duration};

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{Namespace, Pod, PodStatus, Service},
};
use kube::{
    Api, Client, Config,
    api::{DeleteParams, PostParams},
    config::{KubeConfigOptions, Kubeconfig},
};
use menagerie_core::{config::ClusterConfig, observed::ProbeOutcome};
use menagerie_zookeeper::four_letter;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use tokio::{net::TcpStream, time::sleep};

use super::{
    environment::{self, kubeconfig},
    kubelet::Kubelet,
    loopback,
    test_server::test_cluster,
};

const SRVR_TIMEOUT: Duration = Duration::from_secs(2);

/// The image's default, in ticks of two seconds.
const IMAGE_SYNC_LIMIT: u8 = 2;
/// On a busy machine a follower can lag for more than four seconds, and an election would fail
/// every test that is running.
const SHARED_SYNC_LIMIT: u8 = 15;
/// The shared ensemble holds the large znodes of all tests, and its last 500 transactions.
const MAX_HEAP_MB: u16 = 512;

/// `DigestAuthenticationProvider.generateDigest("super:secret")`.
const SUPER_DIGEST: &str = "super:lK75jTNcA+U9vtVEw5vB51mj/w4=";

/// A running ensemble.
pub struct Members {
    pub namespace: String,
    pub addresses: Vec<SocketAddr>,
    kubelet: Option<Kubelet>,
}

/// Returns a Kubernetes client for the test cluster.
pub async fn kube_client() -> Client {
    let config = Kubeconfig::read_from(kubeconfig()).unwrap();
    Client::try_from(
        Config::from_custom_kubeconfig(config, &KubeConfigOptions::default()).await.unwrap(),
    )
    .unwrap()
}

/// Deletes a namespace from `drop`, where the test's runtime may be shutting down.
pub fn delete_namespace_blocking(namespace: &str) {
    let delete = async {
        Api::<Namespace>::all(kube_client().await).delete(namespace, &DeleteParams::default()).await
    };
    let runtime =
        tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
    std::thread::scope(|scope| drop(scope.spawn(move || drop(runtime.block_on(delete))).join()));
}

impl Members {
    /// Starts `count` members and waits until all are serving.
    pub async fn start(name: &str, count: u16, version: &str) -> Self {
        Self::with_sync_limit(name, count, version, IMAGE_SYNC_LIMIT).await
    }

    async fn with_sync_limit(name: &str, count: u16, version: &str, sync_limit: u8) -> Self {
        let client = kube_client().await;
        let namespace = format!("it-{name}-{:08x}", rand::random::<u32>());
        create::<Namespace>(&Api::all(client.clone()), json!({"metadata": {"name": namespace}}))
            .await;
        create::<Service>(&Api::namespaced(client.clone(), &namespace), headless_service()).await;
        create::<StatefulSet>(
            &Api::namespaced(client.clone(), &namespace),
            stateful_set(&namespace, count, version, sync_limit),
        )
        .await;
        let kubelet =
            Kubelet::start_if_needed(&namespace, Some(zoo_cfg(&namespace, count, sync_limit)));
        Self::wait_until_serving(namespace, count, kubelet).await
    }

    async fn wait_until_serving(namespace: String, count: u16, kubelet: Option<Kubelet>) -> Self {
        let pods = Api::namespaced(kube_client().await, &namespace);
        let mut addresses = Vec::new();
        for ordinal in 0..count {
            addresses.push(wait_for_member(&pods, &format!("zk-{ordinal}")).await);
        }
        Self { namespace, addresses, kubelet }
    }

    /// Returns the three-member ensemble that all test processes share. The first caller starts it,
    /// and no test stops it.
    pub async fn shared() -> &'static Self {
        static SHARED: tokio::sync::OnceCell<Members> = tokio::sync::OnceCell::const_new();
        SHARED.get_or_init(Self::find_or_start_shared).await
    }

    async fn find_or_start_shared() -> Self {
        let _lock = environment::lock("shared-members").await;
        let record = kubeconfig().with_file_name("shared-members");
        if let Ok(namespace) = fs::read_to_string(&record) {
            return Self::wait_until_serving(namespace, 3, None).await;
        }
        let members = Self::with_sync_limit("shared", 3, "3.9.7", SHARED_SYNC_LIMIT).await;
        fs::write(record, &members.namespace).unwrap();
        members
    }

    /// Returns the test cluster, limited to this ensemble's namespace.
    pub fn cluster(&self) -> ClusterConfig {
        ClusterConfig { namespace: Some(self.namespace.clone()), ..test_cluster() }
    }

    /// Deletes the ensemble.
    pub async fn remove(self) {
        if self.kubelet.is_none() {
            let _ = Api::<Namespace>::all(kube_client().await)
                .delete(&self.namespace, &DeleteParams::default())
                .await;
        }
    }

    /// Returns each member's response to `srvr`.
    pub async fn srvr_all(&self) -> Vec<ProbeOutcome> {
        let mut responses = Vec::new();
        for address in &self.addresses {
            responses.push(srvr(*address).await);
        }
        responses
    }
}

/// Returns a connector whose session timeout is long enough for a busy machine.
pub fn connector() -> zookeeper_client::Connector {
    zookeeper_client::Client::connector().with_session_timeout(Duration::from_secs(60))
}

/// Returns a member's response to `srvr`.
pub async fn srvr(address: SocketAddr) -> ProbeOutcome {
    let stream = match tokio::time::timeout(SRVR_TIMEOUT, TcpStream::connect(address)).await {
        Ok(Ok(stream)) => stream,
        Ok(Err(_)) => return ProbeOutcome::Refused,
        Err(_) => return ProbeOutcome::TimedOut,
    };
    four_letter::srvr(stream, SRVR_TIMEOUT).await.unwrap_or_else(|error| error.to_outcome())
}

async fn create<T>(api: &Api<T>, object: Value)
where
    T: kube::Resource + Clone + DeserializeOwned + serde::Serialize + std::fmt::Debug,
{
    api.create(&PostParams::default(), &serde_json::from_value(object).unwrap()).await.unwrap();
}

async fn wait_for_member(pods: &Api<Pod>, name: &str) -> SocketAddr {
    for _ in 0..600 {
        let status = pods.get_opt(name).await.unwrap().and_then(|pod| pod.status);
        let is_ready = |status: &PodStatus| {
            status.container_statuses.iter().flatten().any(|container| container.ready)
        };
        let ip = status.filter(is_ready).and_then(|status| status.pod_ip);
        if let Some(ip) = ip {
            let address = SocketAddr::new(ip.parse().unwrap(), 2181);
            if matches!(srvr(address).await, ProbeOutcome::Serving { .. }) {
                return address;
            }
        }
        sleep(Duration::from_millis(200)).await;
    }
    panic!("{name} did not serve within two minutes");
}

fn headless_service() -> Value {
    json!({
        "metadata": {"name": "zk-headless"},
        "spec": {
            "clusterIP": "None",
            "publishNotReadyAddresses": true,
            "selector": {"app": "zk"},
            "ports": [{"name": "client", "port": 2181}],
        },
    })
}

fn server_lines(namespace: &str, count: u16) -> Vec<String> {
    (0..count)
        .map(|n| {
            format!(
                "server.{}=zk-{n}.zk-headless.{namespace}.svc.cluster.local:2888:3888;2181",
                n + 1
            )
        })
        .collect()
}

/// Returns the `zoo.cfg` that the image's entrypoint generates from the variables in
/// `stateful_set`.
fn zoo_cfg(namespace: &str, count: u16, sync_limit: u8) -> String {
    format!(
        "dataDir=/data\ndataLogDir=/data/log\ntickTime=2000\ninitLimit=5\nsyncLimit={sync_limit}\n\
         maxClientCnxns=60\nstandaloneEnabled={}\n4lw.commands.whitelist=srvr,mntr\n\
         reconfigEnabled=true\n{}",
        count == 1,
        server_lines(namespace, count).join("\n")
    )
}

fn stateful_set(namespace: &str, count: u16, version: &str, sync_limit: u8) -> Value {
    let servers = server_lines(namespace, count).join(" ");
    let script = format!(
        "export ZOO_MY_ID=$((${{HOSTNAME##*-}} + 1)) ZOO_SERVERS='{servers}'; exec \
         /docker-entrypoint.sh zkServer.sh start-foreground"
    );
    let mounts: Vec<_> = [json!({"name": "data", "mountPath": "/data"})]
        .into_iter()
        .chain(loopback::data_mount(namespace))
        .collect();
    let standalone = if count == 1 { "true" } else { "false" };
    json!({
        "metadata": {"name": "zk"},
        "spec": {
            "serviceName": "zk-headless",
            "replicas": count,
            "podManagementPolicy": "Parallel",
            "selector": {"matchLabels": {"app": "zk"}},
            "template": {
                "metadata": {"labels": {"app": "zk"}},
                "spec": {
                    "terminationGracePeriodSeconds": 5,
                    "containers": [{
                        "name": "zookeeper",
                        "image": format!("docker.io/local/zookeeper:{version}"),
                        "command": ["bash", "-c", script],
                        "env": [
                            {"name": "ZOO_STANDALONE_ENABLED", "value": standalone},
                            {"name": "ZOO_4LW_COMMANDS_WHITELIST", "value": "srvr,mntr"},
                            {"name": "ZOO_SYNC_LIMIT", "value": sync_limit.to_string()},
                            {"name": "ZOO_DATA_LOG_DIR", "value": "/data/log"},
                            {"name": "ZOO_CFG_EXTRA", "value": "reconfigEnabled=true"},
                            {"name": "ZK_SERVER_HEAP", "value": MAX_HEAP_MB.to_string()},
                            {
                                "name": "SERVER_JVMFLAGS",
                                "value": format!(
                                    "-Dzookeeper.DigestAuthenticationProvider.superDigest={SUPER_DIGEST} -Xmx{MAX_HEAP_MB}m",
                                ),
                            },
                        ],
                        "resources": {"requests": {"cpu": "10m", "memory": "64Mi"}},
                        "volumeMounts": mounts,
                    }],
                },
            },
            "volumeClaimTemplates": [{
                "metadata": {"name": "data"},
                "spec": {
                    "accessModes": ["ReadWriteOnce"],
                    "resources": {"requests": {"storage": "100Mi"}},
                },
            }],
        },
    })
}
