//! The fleet's Kubernetes objects: fake nodes, namespaces, and a StatefulSet and headless Service
//! per ensemble. KWOK simulates the kubelet.

use std::{fmt::Debug, path::Path, time::Duration};

use futures::{StreamExt, TryStreamExt, stream};
use k8s_openapi::api::{
    apps::v1::StatefulSet,
    core::v1::{Namespace, Node, Service},
};
use kube::{
    Api, Client, Config,
    api::{ListParams, PostParams},
    config::{KubeConfigOptions, Kubeconfig},
};
use serde::{Serialize, de::DeserializeOwned};
use serde_json::{Value, json};

use crate::{
    BenchResult, BoxError,
    fleet::{ADMIN_PORT, CLIENT_PORT, Ensemble},
};

const NODES: u16 = 50;
/// The annotation from which the KWOK stage in `pods.yaml` derives a pod's IP address.
const NETWORK_ANNOTATION: &str = "bench.menagerie.dev/network";
const CONCURRENCY: usize = 16;

/// Builds a client for the local cluster.
pub async fn client(kubeconfig: &Path) -> BenchResult<Client> {
    let config = Config::from_custom_kubeconfig(
        Kubeconfig::read_from(kubeconfig)?,
        &KubeConfigOptions::default(),
    )
    .await?;
    Ok(Client::try_from(config)?)
}

/// Creates any missing objects and waits until every pod is running.
pub async fn create(kubeconfig: &Path) -> BenchResult {
    let client = client(kubeconfig).await?;
    let nodes = Api::<Node>::all(client.clone());
    let namespaces = Api::<Namespace>::all(client.clone());
    for i in 0..NODES {
        ensure(&nodes, node(i)).await?;
        ensure(&namespaces, json!({ "metadata": { "name": Ensemble(i).namespace() } })).await?;
    }
    let create_ensemble = |ensemble: Ensemble| {
        let client = client.clone();
        async move {
            let namespace = ensemble.namespace();
            ensure(&Api::<Service>::namespaced(client.clone(), &namespace), service(ensemble))
                .await?;
            ensure(&Api::<StatefulSet>::namespaced(client, &namespace), stateful_set(ensemble))
                .await
        }
    };
    stream::iter(Ensemble::all())
        .map(create_ensemble)
        .buffer_unordered(CONCURRENCY)
        .try_collect::<Vec<()>>()
        .await?;
    wait_for_pods(&Api::all(client)).await
}

async fn ensure<K>(api: &Api<K>, object: Value) -> BenchResult
where
    K: Clone + DeserializeOwned + Serialize + Debug,
{
    match api.create(&PostParams::default(), &serde_json::from_value(object)?).await {
        Ok(_) => Ok(()),
        Err(kube::Error::Api(status)) if status.code == 409 => Ok(()),
        Err(error) => Err(error.into()),
    }
}

async fn wait_for_pods(sets: &Api<StatefulSet>) -> BenchResult {
    for _ in 0..300 {
        let ready: i32 = sets
            .list(&ListParams::default().labels("instance"))
            .await?
            .iter()
            .filter_map(|s| s.status.as_ref()?.ready_replicas)
            .sum();
        println!("{ready} pods are ready");
        if ready >= Ensemble::all().map(|ensemble| i32::from(ensemble.size())).sum() {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_secs(3)).await;
    }
    Err(BoxError::from("timed out waiting for all pods to be ready"))
}

fn node(i: u16) -> Value {
    json!({
        "metadata": {
            "name": format!("fake-{i:02}"),
            "annotations": { "kwok.x-k8s.io/node": "fake" },
            "labels": { "type": "kwok" },
        },
        "spec": {
            "taints": [{ "key": "kwok.x-k8s.io/node", "value": "fake", "effect": "NoSchedule" }],
        },
    })
}

fn service(ensemble: Ensemble) -> Value {
    let ports = json!([{ "name": "client", "port": CLIENT_PORT }]);
    json!({
        "metadata": { "name": ensemble.name() },
        "spec": {
            "clusterIP": "None",
            "selector": { "instance": ensemble.name() },
            "ports": ports,
        },
    })
}

fn stateful_set(ensemble: Ensemble) -> Value {
    let name = ensemble.name();
    let labels = json!({ "app": "zookeeper", "instance": name });
    let ports = json!([
        { "name": "client", "containerPort": CLIENT_PORT },
        { "name": "admin", "containerPort": ADMIN_PORT },
    ]);
    let image = format!("docker.io/library/zookeeper:{}", ensemble.version());
    let pod = json!({
        "nodeSelector": { "type": "kwok" },
        "tolerations": [{ "key": "kwok.x-k8s.io/node", "operator": "Exists" }],
        "containers": [{ "name": "zookeeper", "image": image, "ports": ports }],
    });
    json!({
        "metadata": { "name": name, "labels": labels },
        "spec": {
            "serviceName": name,
            "replicas": ensemble.size(),
            "podManagementPolicy": "Parallel",
            "selector": { "matchLabels": { "instance": name } },
            "template": {
                "metadata": {
                    "labels": labels,
                    "annotations": { NETWORK_ANNOTATION: ensemble.network() },
                },
                "spec": pod,
            },
        },
    })
}
