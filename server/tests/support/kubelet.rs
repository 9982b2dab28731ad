//! Fakes the scheduler, the volume provisioner and the kubelet for one namespace, on a control
//! plane that has no node.
//!
//! The real StatefulSet controller creates the pods. This module binds each one, runs its server as
//! a process and reports its status. It doesn't read the pod's command, and offers no logs, `exec`
//! or port-forward: tests of those belong in `tests/cluster`.

use std::{
    collections::{BTreeMap, HashMap, hash_map::Entry},
    net::Ipv4Addr,
    pin::pin,
    thread,
    time::Duration,
};

use futures::StreamExt;
use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{ConfigMap, Event, PersistentVolumeClaim, Pod, Service},
};
use kube::{
    Api, Client, Resource, ResourceExt,
    api::{
        ApiResource, DeleteParams, DynamicObject, ListParams, Patch, PatchParams, PostParams,
        Preconditions,
    },
    runtime::{WatchStreamExt, watcher},
};
use menagerie_core::clock::Clock;
use serde_json::{Value, json};
use tokio::{net::TcpStream, time::sleep};
use tokio_util::{sync::CancellationToken, task::AbortOnDropHandle};

use super::{
    environment::Tier,
    loopback::{LoopbackEnsemble, Server, ServerConfig},
    members,
};

/// The node in `end2end/services/objects.yaml`.
const NODE: &str = "loopback";

/// Runs the pods of a namespace. Dropping it stops the servers and removes the ensemble.
///
/// The namespace can stay. Deleting it would cost the API server over a hundred requests.
pub struct Kubelet {
    stop: CancellationToken,
    thread: Option<thread::JoinHandle<()>>,
}

impl Kubelet {
    /// Starts a fake kubelet, unless the tests run on a node that has a real one.
    ///
    /// Servers get the files of their pod's ConfigMap. `zoo_cfg` is for pods without one, whose
    /// image would write that file.
    pub fn start_if_needed(namespace: &str, zoo_cfg: Option<String>) -> Option<Self> {
        if crate::TIER == Tier::Node {
            return None;
        }
        let namespace = namespace.to_owned();
        let stop = CancellationToken::new();
        let stopped = stop.clone();
        // Use a separate runtime, because the test's may be blocked or gone when the pods have to
        // be removed.
        let thread = thread::spawn(move || {
            tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(
                async {
                    let runner = PodRunner {
                        client: members::kube_client().await,
                        ensemble: LoopbackEnsemble::new(&namespace),
                        namespace,
                        zoo_cfg,
                    };
                    stopped.run_until_cancelled(runner.run()).await;
                    runner.remove_ensemble().await;
                },
            );
        });
        Some(Self { stop, thread: Some(thread) })
    }
}

impl Drop for Kubelet {
    fn drop(&mut self) {
        self.stop.cancel();
        drop(self.thread.take().map(thread::JoinHandle::join));
    }
}

struct PodRunner {
    client: Client,
    namespace: String,
    ensemble: LoopbackEnsemble,
    zoo_cfg: Option<String>,
}

struct RunningPod {
    _server: Server,
    _readiness_probe: AbortOnDropHandle<()>,
}

impl PodRunner {
    fn pods(&self) -> Api<Pod> {
        Api::namespaced(self.client.clone(), &self.namespace)
    }

    async fn run(&self) {
        let mut running = HashMap::new();
        let mut events = pin!(watcher(self.pods(), watcher::Config::default()).default_backoff());
        while let Some(event) = events.next().await {
            match event {
                Ok(watcher::Event::Delete(pod)) => drop(running.remove(&pod.uid())),
                Ok(watcher::Event::Apply(pod) | watcher::Event::InitApply(pod)) => {
                    if pod.metadata.deletion_timestamp.is_some() {
                        if running.remove(&pod.uid()).is_some() {
                            self.report_killing(&pod).await;
                        }
                        self.confirm_deletion(&pod).await;
                    } else if let Entry::Vacant(entry) = running.entry(pod.uid()) {
                        match self.start(&pod).await {
                            Ok(started) => _ = entry.insert(started),
                            Err(error) => {
                                eprintln!("could not start pod {}: {error}", pod.name_any())
                            }
                        }
                    }
                }
                _ => {}
            }
        }
    }

    async fn start(&self, pod: &Pod) -> kube::Result<RunningPod> {
        let name = pod.name_any();
        let ordinal = name
            .rsplit('-')
            .next()
            .and_then(|ordinal| ordinal.parse().ok())
            .expect("a pod of a StatefulSet");
        let binding = json!({
            "apiVersion": "v1",
            "kind": "Binding",
            "metadata": {"name": name},
            "target": {"kind": "Node", "name": NODE},
        });
        self.pods()
            .create_subresource::<_, Value>("binding", &name, &PostParams::default(), &binding)
            .await?;
        let claim = self.bind_claim(&format!("data-{name}")).await?;
        self.ensemble.mount_claim(ordinal, &claim.uid().unwrap_or_default());
        let server = self.ensemble.start(ordinal, &self.server_config(pod).await?);
        let probe = report_status(self.pods(), pod.clone(), self.ensemble.address(ordinal));
        Ok(RunningPod {
            _server: server,
            _readiness_probe: AbortOnDropHandle::new(tokio::spawn(probe)),
        })
    }

    async fn server_config(&self, pod: &Pod) -> kube::Result<ServerConfig> {
        let spec = pod.spec.clone().unwrap_or_default();
        let mut files =
            BTreeMap::from_iter(self.zoo_cfg.clone().map(|text| ("zoo.cfg".to_owned(), text)));
        let maps: Api<ConfigMap> = Api::namespaced(self.client.clone(), &self.namespace);
        for source in spec.volumes.into_iter().flatten().filter_map(|volume| volume.config_map) {
            files.extend(maps.get(&source.name).await?.data.unwrap_or_default());
        }
        let container = &spec.containers[0];
        let (_, version) = container
            .image
            .as_deref()
            .and_then(|image| image.rsplit_once(':'))
            .expect("an image with a tag");
        let flags =
            container.env.iter().flatten().filter(|variable| variable.name == "SERVER_JVMFLAGS");
        let flags =
            flags.filter_map(|variable| variable.value.as_deref()).flat_map(str::split_whitespace);
        Ok(ServerConfig {
            version: version.into(),
            files,
            jvm_flags: flags.map(str::to_owned).collect(),
        })
    }

    async fn bind_claim(&self, name: &str) -> kube::Result<PersistentVolumeClaim> {
        let claims: Api<PersistentVolumeClaim> =
            Api::namespaced(self.client.clone(), &self.namespace);
        let spec = claims.get(name).await?.spec.unwrap_or_default();
        let capacity = spec.resources.and_then(|resources| resources.requests);
        let status = json!({
            "status": {"phase": "Bound", "accessModes": spec.access_modes, "capacity": capacity},
        });
        claims.patch_status(name, &PatchParams::default(), &Patch::Merge(status)).await
    }

    /// Records the event that a kubelet records when it stops a container.
    async fn report_killing(&self, pod: &Pod) {
        let event = json!({
            "metadata": {"generateName": format!("{}.", pod.name_any())},
            "involvedObject": pod.object_ref(&()),
            "source": {"component": "kubelet"},
            "type": "Normal",
            "reason": "Killing",
            "message": "Stopping container zookeeper",
            "count": 1,
            "firstTimestamp": now(),
            "lastTimestamp": now(),
        });
        let events: Api<Event> = Api::namespaced(self.client.clone(), &self.namespace);
        if let Err(error) =
            events.create(&PostParams::default(), &serde_json::from_value(event).unwrap()).await
        {
            eprintln!("could not record that pod {} stops: {error}", pod.name_any());
        }
    }

    /// Removes a terminating pod. Errors are ignored, because it may already be gone or replaced.
    async fn confirm_deletion(&self, pod: &Pod) {
        let params = DeleteParams::default()
            .grace_period(0)
            .preconditions(Preconditions { uid: pod.uid(), resource_version: None });
        drop(self.pods().delete(&pod.name_any(), &params).await);
    }

    /// Deletes without a grace period, because no kubelet is left to confirm that the pods have
    /// stopped.
    async fn remove_ensemble(&self) {
        let params = DeleteParams::default().grace_period(0);
        let kinds = [
            ApiResource::erase::<StatefulSet>(&()),
            ApiResource::erase::<Pod>(&()),
            ApiResource::erase::<PersistentVolumeClaim>(&()),
            ApiResource::erase::<Service>(&()),
        ];
        for kind in kinds {
            let objects =
                Api::<DynamicObject>::namespaced_with(self.client.clone(), &self.namespace, &kind);
            drop(objects.delete_collection(&params, &ListParams::default()).await);
        }
    }
}

/// Reports a pod as running, and as ready once its client port is open.
async fn report_status(pods: Api<Pod>, pod: Pod, address: Ipv4Addr) {
    let started = now();
    let container = &pod.spec.as_ref().expect("a pod has a spec").containers[0];
    let report = async |is_ready: bool| {
        let ready = if is_ready { "True" } else { "False" };
        let condition = |kind: &str, status: &str| {
            json!({
                "type": kind,
                "status": status,
                "lastTransitionTime": now(),
            })
        };
        let status = json!({
            "phase": "Running",
            "hostIP": "127.0.0.1",
            "podIP": address,
            "podIPs": [{"ip": address}],
            "startTime": started,
            "conditions": [
                condition("PodScheduled", "True"),
                condition("Initialized", "True"),
                condition("ContainersReady", ready),
                condition("Ready", ready),
            ],
            "containerStatuses": [{
                "name": container.name,
                "image": container.image,
                "imageID": "",
                "restartCount": 0,
                "started": true,
                "ready": is_ready,
                "state": {"running": {"startedAt": started}},
                "resources": container.resources,
            }],
        });
        let patch = Patch::Merge(json!({"metadata": {"uid": pod.uid()}, "status": status}));
        if let Err(error) =
            pods.patch_status(&pod.name_any(), &PatchParams::default(), &patch).await
        {
            eprintln!("could not report the status of pod {}: {error}", pod.name_any());
        }
    };
    report(false).await;
    let ports = || {
        container.ports.iter().flatten().filter_map(|port| u16::try_from(port.container_port).ok())
    };
    let client_port = if ports().any(|port| port == 2181) {
        2181
    } else {
        ports().find(|port| ![2888, 3888].contains(port)).unwrap_or(2181)
    };
    while TcpStream::connect((address, client_port)).await.is_err() {
        sleep(Duration::from_millis(100)).await;
    }
    report(true).await;
}

fn now() -> String {
    jiff::Timestamp::from_second(Clock.now().ms() / 1_000).unwrap().to_string()
}
