//! A namespace per test, with a watched cluster and helpers that query real members.

use std::{path::PathBuf, sync::Arc, time::Duration};

use k8s_openapi::api::core::v1::{ConfigMap, Namespace, Pod};
use kube::{
    Api, Client,
    api::{DeleteParams, DynamicObject, Patch, PatchParams, PostParams},
    core::ApiResource,
};
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Route},
    observed::{Mode, ObservedEnsemble, ProbeOutcome},
};
use menagerie_kubernetes::{Cluster, Clusters, PodPort};
use menagerie_model::{EnsembleName, actions::create::CreateSpec};
use menagerie_zookeeper::{four_letter, reconfig::SuperUser};
use secrecy::SecretString;
use serde_json::json;
use tokio::{
    task::JoinHandle,
    time::{Instant, sleep},
};
use uuid::Uuid;

use super::{environment::kubeconfig, members, test_server::test_cluster};

const IMAGE: &str = "docker.io/local/zookeeper:3.9.7";

/// Returns the kubeconfig of Menagerie's service account, which has the roles in
/// `deploy/kubernetes/`.
pub fn server_kubeconfig() -> PathBuf {
    kubeconfig().with_file_name("panel.kubeconfig")
}

/// Returns a cluster called `test` whose kubeconfig doesn't exist, for tests that need only its
/// name.
///
/// Connecting to a cluster takes over 60 requests, even if the namespace is empty.
pub fn offline_cluster() -> ClusterConfig {
    ClusterConfig {
        kubeconfig: Some(kubeconfig().with_file_name("missing.kubeconfig")),
        ..test_cluster()
    }
}

/// A namespace for one test, and a `Cluster` that watches it.
pub struct TestNamespace {
    pub cluster: Arc<Cluster>,
    pub client: Client,
    pub namespace: String,
    watch_task: JoinHandle<()>,
}

/// Connects to a cluster and watches it until the handle is aborted.
pub async fn watch_cluster(
    kubeconfig: PathBuf,
    route: Route,
    namespace: Option<&str>,
) -> (Arc<Cluster>, JoinHandle<()>) {
    let config = ClusterConfig {
        kubeconfig: Some(kubeconfig),
        route,
        namespace: namespace.map(str::to_owned),
        ..test_cluster()
    };
    let clusters = Clusters::connect(&[config]);
    let cluster = clusters.find("test").unwrap();
    let watch_task = tokio::spawn({
        let cluster = cluster.clone();
        async move { cluster.watch(Clock).await }
    });
    (cluster, watch_task)
}

impl Drop for TestNamespace {
    fn drop(&mut self) {
        self.watch_task.abort();
        // The pods of a failed test would take CPU time from other tests.
        if std::thread::panicking() {
            members::delete_namespace_blocking(&self.namespace);
        }
    }
}

impl TestNamespace {
    /// Creates a namespace and watches only that one.
    pub async fn new(route: Route) -> Self {
        Self::create(route, true).await
    }

    /// Creates a namespace and watches all namespaces.
    pub async fn cluster_wide(route: Route) -> Self {
        Self::create(route, false).await
    }

    async fn create(route: Route, is_namespaced: bool) -> Self {
        let client = members::kube_client().await;
        let namespace = format!("it-{}", &Uuid::now_v7().simple().to_string()[20..]);
        let object: Namespace =
            serde_json::from_value(json!({"metadata": {"name": namespace}})).unwrap();
        Api::all(client.clone()).create(&PostParams::default(), &object).await.unwrap();
        let (cluster, watch_task) =
            watch_cluster(server_kubeconfig(), route, is_namespaced.then_some(&*namespace)).await;
        let this = Self { cluster, client, namespace, watch_task };
        this.wait_for("the initial sync", async || this.cluster.state().ready.then_some(())).await;
        this
    }

    /// Watches the namespace of `other`, with a different route to its pods.
    pub async fn with_route(other: &TestNamespace, route: Route) -> Self {
        let (cluster, watch_task) =
            watch_cluster(server_kubeconfig(), route, Some(&other.namespace)).await;
        let this = Self {
            cluster,
            client: other.client.clone(),
            namespace: other.namespace.clone(),
            watch_task,
        };
        this.wait_for("the initial sync", async || this.cluster.state().ready.then_some(())).await;
        this
    }

    pub fn name(&self, name: &str) -> EnsembleName {
        EnsembleName::new("test", &self.namespace, name)
    }

    /// Applies a fixture's objects with a field manager other than Menagerie's.
    pub async fn apply(&self, yaml: &str) {
        for document in
            yaml.replace("NAMESPACE", &self.namespace).replace("IMAGE", IMAGE).split("\n---\n")
        {
            let object: DynamicObject = serde_saphyr::from_str(document).unwrap();
            let types = object.types.clone().unwrap();
            let (group, version) =
                types.api_version.split_once('/').unwrap_or(("", &types.api_version));
            let plural = format!("{}s", types.kind.to_lowercase());
            let resource = ApiResource::from_gvk_with_plural(
                &kube::core::GroupVersionKind::gvk(group, version, &types.kind),
                &plural,
            );
            let api: Api<DynamicObject> =
                Api::namespaced_with(self.client.clone(), &self.namespace, &resource);
            let name = object.metadata.name.clone().unwrap();
            api.patch(&name, &PatchParams::apply("somebody"), &Patch::Apply(&object))
                .await
                .unwrap();
        }
    }

    /// Deletes the namespace and everything in it.
    pub async fn remove(self) {
        Api::<Namespace>::all(self.client.clone())
            .delete(&self.namespace, &DeleteParams::default())
            .await
            .unwrap();
    }

    pub fn config_maps(&self) -> Api<ConfigMap> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    pub fn pods(&self) -> Api<Pod> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    /// Returns the ensemble from the watch caches.
    pub fn observe(&self, name: &str) -> Option<ObservedEnsemble> {
        self.cluster.observe(&self.namespace, name, Clock.now()).pop()
    }

    /// Returns the ensemble only if every member has a pod.
    pub fn observe_with_pods(&self, name: &str) -> Option<ObservedEnsemble> {
        self.observe(name)
            .filter(|observed| observed.members.iter().all(|member| member.facts.is_some()))
    }

    /// Polls every 100 ms until `poll` returns a value, for at most 180 s.
    ///
    /// Two members that start together may both elect themselves. The one without followers gives
    /// up only after `initLimit`, about a minute.
    pub async fn wait_for<T>(&self, description: &str, poll: impl AsyncFn() -> Option<T>) -> T {
        let deadline = Instant::now() + Duration::from_secs(180);
        loop {
            if let Some(value) = poll().await {
                return value;
            }
            assert!(
                Instant::now() < deadline,
                "timed out waiting for {description} in {}",
                self.namespace
            );
            sleep(Duration::from_millis(100)).await;
        }
    }

    pub fn pod_port(&self, observed: &ObservedEnsemble, ordinal: usize) -> Option<PodPort> {
        let member = observed.members.get(ordinal)?;
        let ip = member.facts.as_ref()?.ip.clone();
        Some(PodPort {
            namespace: self.namespace.clone(),
            pod: member.pod.clone(),
            ip,
            port: observed.client_port,
        })
    }

    /// Returns a member's response to `srvr`.
    pub async fn srvr(&self, observed: &ObservedEnsemble, ordinal: usize) -> Option<ProbeOutcome> {
        let stream = self.cluster.open_stream(&self.pod_port(observed, ordinal)?).await.ok()?;
        four_letter::srvr(stream, Duration::from_secs(2)).await.ok()
    }

    /// Returns the modes of the serving members, ordered by ordinal.
    pub async fn modes(&self, name: &str) -> Vec<Mode> {
        let Some(observed) = self.observe(name) else { return vec![] };
        let mut modes = Vec::new();
        for ordinal in 0..observed.members.len() {
            if let Some(ProbeOutcome::Serving { mode, .. }) = self.srvr(&observed, ordinal).await {
                modes.push(mode);
            }
        }
        modes
    }

    /// Waits until this many members are serving and one of them is the leader.
    pub async fn wait_until_serving(&self, name: &str, members: usize) {
        self.wait_for("all to serve under one leader", async || {
            let modes = self.modes(name).await;
            let leaders = modes.iter().filter(|mode| **mode == Mode::Leader).count();
            (modes.len() == members && leaders == 1).then_some(())
        })
        .await;
    }

    /// Waits until a standalone server serves.
    pub async fn wait_until_standalone(&self, name: &str) {
        self.wait_for("the standalone server to serve", async || {
            (self.modes(name).await == [Mode::Standalone]).then_some(())
        })
        .await;
    }

    /// Opens a super-user session through the production code.
    pub async fn super_user(&self, name: &str) -> SuperUser {
        let observed = self.observe(name).unwrap();
        let password: SecretString = self
            .cluster
            .read_super_secret(&self.namespace, observed.super_secret.as_deref().unwrap())
            .await
            .unwrap();
        let address =
            self.cluster.endpoint(self.pod_port(&observed, 0).unwrap()).await.unwrap().address;
        // A member refuses sessions for a moment after a leader change.
        self.wait_for("a super-user session", async || {
            SuperUser::connect(&[address], &password).await.ok()
        })
        .await
    }
}

/// Returns the spec of a small ensemble.
pub fn spec(members: u16) -> CreateSpec {
    CreateSpec {
        driver: Default::default(),
        members,
        version: "3.9.7".into(),
        image: IMAGE.into(),
        cpu: "20m".into(),
        memory: "256Mi".into(),
        heap_mb: 96,
        storage: "256Mi".into(),
        storage_class: None,
        volumes: Default::default(),
        pods: vec![],
        package: None,
        network_policy: true,
        reuses_volumes: false,
        observers: 0,
        settings: Vec::new(),
        security: Default::default(),
    }
}
