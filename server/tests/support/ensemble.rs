//! A plain StatefulSet that Menagerie didn't create, in a namespace of its own. It is removed when
//! dropped.

use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Namespace, PersistentVolumeClaim, Pod, Service},
    policy::v1::PodDisruptionBudget,
};
use kube::{
    Api, Client, Config,
    api::PostParams,
    config::{KubeConfigOptions, Kubeconfig},
};
use menagerie_core::config::ClusterConfig;
use menagerie_model::EnsembleName;
use serde_json::{Value, json};

use super::{
    environment::Tier, kubelet::Kubelet, loopback, members, node, operations::wait_until,
    test_server::test_cluster,
};

/// The name of every test ensemble. Their namespaces tell them apart.
pub const NAME: &str = "zk";

/// A namespace, and an ensemble in it.
pub struct TestEnsemble {
    pub client: Client,
    pub namespace: String,
    kubelet: Option<Kubelet>,
    /// Whether a later run needs a namespace of the same name.
    has_fixed_name: bool,
}

/// Options for a test ensemble.
#[derive(Default)]
pub struct EnsembleOptions {
    /// Extra lines for `zoo.cfg`.
    pub zoo_cfg: &'static str,
    /// The servers' `jaas.conf`.
    pub jaas: &'static str,
    /// The servers' `jute.maxbuffer`.
    pub max_buffer: Option<u32>,
    /// Further flags of the servers' JVM.
    pub jvm_flags: &'static str,
    /// A larger heap than the usual 160 MB. Only servers without a kubelet get it.
    pub heap_mb: Option<u32>,
    /// The TLS client port. If it is 2181, there is no plaintext port.
    pub secure_port: Option<u16>,
    /// Whether `secure_port` is the only client port, with a name that doesn't hint at TLS.
    pub has_no_plain_port: bool,
    /// Extra files next to `zoo.cfg`.
    pub files: Vec<(&'static str, String)>,
    /// Whether the transaction log has a volume of its own, as in the Docker image. Only on a node.
    pub has_log_volume: bool,
    /// Whether the claims' StorageClass allows expansion.
    pub has_expandable_volumes: bool,
    /// Whether a PodDisruptionBudget allows only one unavailable pod.
    pub has_disruption_budget: bool,
    /// How long a server keeps serving after its pod starts terminating.
    pub pre_stop_delay_s: u16,
}

/// Returns an administrator's client for the test node. Its kubeconfig is next to Menagerie's.
pub async fn kube_client(cluster: &ClusterConfig) -> Client {
    let file = cluster.kubeconfig.as_ref().expect("a kubeconfig").with_file_name("kubeconfig");
    let kubeconfig = Kubeconfig::read_from(file).expect("the test node's kubeconfig can be read");
    let config = Config::from_custom_kubeconfig(kubeconfig, &KubeConfigOptions::default())
        .await
        .expect("a context");
    Client::try_from(config).expect("a client")
}

impl TestEnsemble {
    /// Creates a namespace without an ensemble.
    pub async fn empty_namespace(cluster: &ClusterConfig) -> Self {
        Self::in_namespace(
            &format!("it-{}", &uuid::Uuid::new_v4().simple().to_string()[..12]),
            cluster,
        )
        .await
    }

    /// Creates the namespace. One of that name from an earlier run may still be terminating.
    async fn in_namespace(namespace: &str, cluster: &ClusterConfig) -> Self {
        let client = kube_client(cluster).await;
        let namespaces = Api::<Namespace>::all(client.clone());
        wait_until("the namespace's name is free", 30, async || {
            namespaces.get_opt(namespace).await.expect("a response").is_none()
        })
        .await;
        namespaces
            .create(&PostParams::default(), &object(json!({"metadata": {"name": namespace}})))
            .await
            .expect("a namespace");
        Self { client, namespace: namespace.into(), kubelet: None, has_fixed_name: false }
    }

    /// Works like [`Self::plain`], in a namespace with this name.
    pub async fn plain_in(namespace: &str, cluster: &ClusterConfig, members: u16) -> Self {
        let mut ensemble = Self::in_namespace(namespace, cluster).await;
        ensemble.has_fixed_name = true;
        ensemble.add_ensemble(members, &EnsembleOptions::default()).await
    }

    /// Creates an ensemble with a static server list and no `reconfig`.
    pub async fn plain(cluster: &ClusterConfig, members: u16) -> Self {
        Self::with_options(cluster, members, &EnsembleOptions::default()).await
    }

    /// Works like [`Self::plain`], with options.
    pub async fn with_options(
        cluster: &ClusterConfig,
        members: u16,
        options: &EnsembleOptions,
    ) -> Self {
        Self::empty_namespace(cluster).await.add_ensemble(members, options).await
    }

    async fn add_ensemble(mut self, members: u16, options: &EnsembleOptions) -> Self {
        let labels =
            json!({"app.kubernetes.io/name": "zookeeper", "app.kubernetes.io/instance": NAME});
        let meta = |name: &str| json!({"name": name, "labels": labels});
        let settings = zoo_cfg(members, options.secure_port) + options.zoo_cfg;
        let settings = if options.has_no_plain_port {
            settings.replace(";2181", "").replace("clientPort=2181\n", "")
        } else {
            settings
        };
        let settings = if options.has_log_volume {
            settings.replace("=/data/log", "=/datalog")
        } else {
            settings
        };
        let mut files =
            json!({"zoo.cfg": settings, "start.sh": START_SCRIPT, "jaas.conf": options.jaas});
        for (name, text) in &options.files {
            files[name] = json!(text);
        }
        self.create::<ConfigMap>(json!({"metadata": meta("zk-config"), "data": files})).await;
        let ports = json!([
            {"name": "client", "port": 2181},
            {"name": "follower", "port": 2888},
            {"name": "election", "port": 3888},
        ]);
        let headless = json!({
            "clusterIP": "None",
            "publishNotReadyAddresses": true,
            "selector": labels,
            "ports": ports,
        });
        self.create::<Service>(json!({"metadata": meta("zk-headless"), "spec": headless})).await;
        let clients = json!({"selector": labels, "ports": [{"name": "client", "port": 2181}]});
        self.create::<Service>(json!({"metadata": meta("zk-client"), "spec": clients})).await;
        if options.has_disruption_budget {
            let spec = json!({"maxUnavailable": 1, "selector": {"matchLabels": labels}});
            self.create::<PodDisruptionBudget>(
                json!({"metadata": meta("zk-budget"), "spec": spec}),
            )
            .await;
        }
        let mut set = stateful_set(&labels, members);
        if options.has_expandable_volumes {
            set["volumeClaimTemplates"][0]["spec"]["storageClassName"] =
                json!(self.expandable_class().await);
        }
        let pod = &mut set["template"]["spec"];
        pod["terminationGracePeriodSeconds"] = json!(options.pre_stop_delay_s + 10);
        pod["containers"][0]["volumeMounts"]
            .as_array_mut()
            .expect("mounts")
            .extend(loopback::data_mount(&self.namespace));
        if let Some(port) = options.secure_port.filter(|port| *port != CLIENT_PORT) {
            let ports = pod["containers"][0]["ports"].as_array_mut().expect("ports");
            ports.retain(|port| !options.has_no_plain_port || port["containerPort"] != CLIENT_PORT);
            ports.push(json!({
                "name": if options.has_no_plain_port { "apps" } else { "secure-client" },
                "containerPort": port,
            }));
        }
        let jvm_flags = [
            (!options.jaas.is_empty())
                .then(|| "-Djava.security.auth.login.config=/conf/jaas.conf".to_owned()),
            options.heap_mb.map(|megabytes| format!("-Xmx{megabytes}m")),
            options.max_buffer.map(|bytes| format!("-Djute.maxbuffer={bytes}")),
            (!options.jvm_flags.is_empty()).then(|| options.jvm_flags.to_owned()),
        ];
        let jvm_flags = jvm_flags.into_iter().flatten().collect::<Vec<_>>().join(" ");
        if !jvm_flags.is_empty() {
            pod["containers"][0]["env"]
                .as_array_mut()
                .expect("variables")
                .push(json!({"name": "SERVER_JVMFLAGS", "value": jvm_flags}));
        }
        if options.pre_stop_delay_s > 0 {
            let wait = ["sleep".to_owned(), options.pre_stop_delay_s.to_string()];
            pod["containers"][0]["lifecycle"] = json!({"preStop": {"exec": {"command": wait}}});
        }
        if options.has_log_volume {
            pod["containers"][0]["volumeMounts"]
                .as_array_mut()
                .expect("mounts")
                .push(json!({"name": "log", "mountPath": "/datalog"}));
            let claims = set["volumeClaimTemplates"].as_array_mut().expect("claims");
            claims.push(json!({"metadata": {"name": "log"}, "spec": claims[0]["spec"]}));
        }
        self.create::<StatefulSet>(json!({"metadata": meta(NAME), "spec": set})).await;
        self.kubelet = Kubelet::start_if_needed(&self.namespace, None);
        self
    }

    /// Returns a cluster configuration limited to this namespace, so that other tests' ensembles
    /// add no load.
    pub fn cluster(&self) -> ClusterConfig {
        ClusterConfig { namespace: Some(self.namespace.clone()), ..test_cluster() }
    }

    /// Returns the ensemble's full name in a cluster called `test`.
    pub fn name(&self) -> EnsembleName {
        EnsembleName::new("test", self.namespace.clone(), NAME)
    }

    pub fn pods(&self) -> Api<Pod> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    pub fn stateful_sets(&self) -> Api<StatefulSet> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    pub fn claims(&self) -> Api<PersistentVolumeClaim> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// Returns the pods' UIDs, ordered by pod name.
    pub async fn pod_uids(&self) -> Vec<String> {
        let pods = self.pods().list(&kube::api::ListParams::default()).await.expect("the pods");
        pods.items.into_iter().filter_map(|pod| pod.metadata.uid).collect()
    }

    /// Returns a connect string that works from this machine: the client Service, or the pods on
    /// loopback, where Services aren't routed.
    pub async fn client_address(&self) -> String {
        if crate::TIER == Tier::Loopback {
            let pods = self.pods().list(&kube::api::ListParams::default()).await.expect("the pods");
            let addresses = pods
                .into_iter()
                .filter_map(|pod| Some(format!("{}:{CLIENT_PORT}", pod.status?.pod_ip?)));
            return addresses.collect::<Vec<_>>().join(",");
        }
        let services: Api<Service> = Api::namespaced(self.client.clone(), &self.namespace);
        let listed =
            services.list(&kube::api::ListParams::default()).await.expect("the services").items;
        let specs = listed.into_iter().filter_map(|service| service.spec);
        let mut clients =
            specs.filter(|spec| spec.ports.iter().flatten().any(|port| port.port == 2181));
        let ip = clients
            .find_map(|spec| spec.cluster_ip.filter(|ip| ip != "None"))
            .expect("a client Service");
        format!("{ip}:2181")
    }

    async fn create<K>(&self, value: Value)
    where
        K: kube::Resource<DynamicType = (), Scope = k8s_openapi::NamespaceResourceScope>
            + Clone
            + serde::Serialize
            + serde::de::DeserializeOwned
            + std::fmt::Debug,
    {
        let api: Api<K> = Api::namespaced(self.client.clone(), &self.namespace);
        api.create(&PostParams::default(), &object(value))
            .await
            .expect("an object of the test's ensemble");
    }
}

impl Drop for TestEnsemble {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let logs =
                if crate::TIER == Tier::Node { node::pod_diagnostics } else { loopback::log_tails };
            eprintln!("{}", logs(&self.namespace));
        }
        if self.kubelet.is_none() || self.has_fixed_name {
            members::delete_namespace_blocking(&self.namespace);
        }
    }
}

fn object<T: serde::de::DeserializeOwned>(value: Value) -> T {
    serde_json::from_value(value).expect("an object that Kubernetes understands")
}

/// The start script, which avoids the usual causes of a slow election.
///
/// - A server that starts before its own name resolves can win an election, but can't bind the
///   leader's port.
/// - Java caches an address for 30 s and a failed lookup for 10 s. A member that came back with a
///   new address would be excluded for that long, because a server with a higher ID connects back
///   by name.
/// - By default, a follower gives a new leader only half a second to start listening.
const START_SCRIPT: &str = r#"set -e
mkdir -p /data/log
echo $((${HOSTNAME##*-} + 1)) >/data/myid
for _ in {1..60}; do (: >"/dev/udp/$HOSTNAME.zk-headless/3888") 2>/dev/null && break; sleep 0.5; done
export SERVER_JVMFLAGS="-Dsun.net.inetaddr.ttl=2 -Dsun.net.inetaddr.negative.ttl=1 -Dzookeeper.leaderConnectDelayDuringRetryMs=1000 $SERVER_JVMFLAGS"
exec zkServer.sh start-foreground
"#;

const CLIENT_PORT: u16 = 2181;

/// A follower that has cached the leader's old address waits there for
/// `connectToLearnerMasterLimit`. That defaults to `initLimit`, which is as long as a client's
/// session.
fn zoo_cfg(members: u16, secure_port: Option<u16>) -> String {
    let client_port =
        if secure_port == Some(CLIENT_PORT) { String::new() } else { format!(";{CLIENT_PORT}") };
    let servers: String = (0..members)
        .map(|i| format!("server.{}=zk-{i}.zk-headless:2888:3888{client_port}\n", i + 1))
        .collect();
    let secure = secure_port.map(|port| format!("secureClientPort={port}\n")).unwrap_or_default();
    format!(
        "tickTime=2000\ninitLimit=20\nsyncLimit=10\ndataDir=/data\ndataLogDir=/data/log\n\
         4lw.commands.whitelist=srvr,mntr,ruok\nstandaloneEnabled=false\nmaxClientCnxns=0\n\
         electionPortBindRetry=20\nconnectToLearnerMasterLimit=4\n{secure}{servers}"
    )
}

fn stateful_set(labels: &Value, members: u16) -> Value {
    let container = json!({
        "name": "zookeeper",
        "image": "docker.io/local/zookeeper:3.9.7",
        "imagePullPolicy": "IfNotPresent",
        "command": ["bash", "/conf/start.sh"],
        "env": [{"name": "ZK_SERVER_HEAP", "value": "96"}],
        "ports": [
            {"name": "client", "containerPort": 2181},
            {"name": "follower", "containerPort": 2888},
            {"name": "election", "containerPort": 3888},
        ],
        "readinessProbe": {"tcpSocket": {"port": "client"}, "periodSeconds": 1},
        "resources": {"requests": {"cpu": "10m", "memory": "96Mi"}},
        "volumeMounts": [
            {"name": "data", "mountPath": "/data"},
            {"name": "config", "mountPath": "/conf"},
        ],
    });
    json!({
        "serviceName": "zk-headless",
        "replicas": members,
        "podManagementPolicy": "Parallel",
        "selector": {"matchLabels": labels},
        "template": {
            "metadata": {"labels": labels},
            "spec": {
                "containers": [container],
                "volumes": [{"name": "config", "configMap": {"name": "zk-config"}}],
            },
        },
        "volumeClaimTemplates": [{
            "metadata": {"name": "data"},
            "spec": {
                "accessModes": ["ReadWriteOnce"],
                "resources": {"requests": {"storage": "100Mi"}},
            },
        }],
    })
}
