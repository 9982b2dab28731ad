//! Installs Menagerie from its real image in the cluster that it manages, both with the Helm chart and with Kustomize.

use std::time::Duration;

use reqwest::{Client, redirect::Policy};
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    installed::{Forwarded, PANEL, POSTGRES, VERSIONS, helm, import_images, kubectl, said},
    node,
    operations::until,
    panel::{PASSWORD, test_cluster},
    people::Program,
    shell::Shell,
};

/// Signs in with the link from the log, through a port-forward, as the chart's notes describe.
async fn first_administrator(namespace: &str) {
    let logs = || kubectl(namespace, &["logs", "-l", "app.kubernetes.io/name=menagerie", "--tail", "-1"]);
    let link = |logs: String| logs.split("/login?first=").nth(1).map(|rest| rest.split('"').next().unwrap().to_owned());
    let secret = link(logs()).expect("a link for the first administrator");
    let door = Forwarded::to(namespace, "service/panel-menagerie");
    let person = Client::builder().redirect(Policy::none()).build().unwrap();
    let form = [("first", secret.as_str()), ("name", "mei"), ("password", PASSWORD)];
    let mut signed_in = None;
    until("the new Postgres responds in time", 3, async || {
        let answer = person.post(format!("{}/login", door.url)).header("sec-fetch-site", "same-origin").form(&form).send().await.unwrap();
        !signed_in.insert(answer).headers()["location"].to_str().unwrap().contains("cannot_record")
    })
    .await;
    let signed_in = signed_in.unwrap();
    assert_eq!(signed_in.headers()["location"], "/", "{signed_in:?}");
    // Browsers send a secure cookie to localhost even without TLS, but this client doesn't.
    let cookie = signed_in.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap().to_owned();
    let fleet = person.get(&door.url).header("cookie", cookie).send().await.unwrap();
    assert_eq!(fleet.status(), 200, "the administrator sees the fleet");
}

/// Sends a request every 50 ms, each on a new connection, like API clients of a load balancer. Returns the first failure.
async fn ask_on(url: String, token: String, path: String) -> String {
    loop {
        let answer = Program::with(&url, &token).ask("GET", &path).send().await;
        if !answer.as_ref().is_ok_and(|answer| answer.status() == 200) {
            return format!("{answer:?}");
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn chart_upgrade_during_operation_loses_no_request() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let namespace = ensemble.namespace.as_str();
    tokio::task::block_in_place(import_images);
    let image = format!("image.repository={PANEL}");
    let (postgres, only) = (format!("postgres.image={POSTGRES}"), format!("cluster.namespace={namespace}"));
    let quick = ["settings.operation.steady_s=4", "settings.operation.watch_s=2", "postgres.enabled=true", "cluster.name=test"];
    let install = |verb: &str, version: &str| {
        let tag = format!("image.tag={version}");
        tokio::task::block_in_place(|| helm(verb, namespace, &[&quick[..], &[&image, &postgres, &only, &tag]].concat()))
    };
    install("install", VERSIONS[0]);
    first_administrator(namespace).await;

    let create = ["exec", "deployment/panel-menagerie", "--", "/menagerie", "token", "create", "ci", "--role", "admin"];
    let token = kubectl(namespace, &create);
    let address = kubectl(namespace, &["get", "service", "panel-menagerie", "--output", "jsonpath={.spec.clusterIP}"]);
    let url = format!("http://{address}");
    let ci = Program::with(&url, token.trim());
    let path = format!("/ensembles/test/{namespace}/zk");
    until("the ensemble is healthy", 120, async || ci.get(&path).await.1["health"] == "serves").await;

    let asking = tokio::spawn(ask_on(url.clone(), token.trim().to_owned(), path.clone()));
    let shell = Shell::new(&url, token.trim());
    let restart = shell.follow(&["restart", &format!("test/{namespace}/zk"), "--reason", "a test wants it", "--wait"]);
    until("the restart has started", 60, async || !ci.get(&path).await.1["operations"].as_array().unwrap().is_empty()).await;
    install("upgrade", VERSIONS[1]);
    assert_eq!(restart.ended().await, 0, "the operation continued after the upgrade");
    assert!(!asking.is_finished(), "{:?}", asking.await);
    asking.abort();
    without_helm(&ensemble).await;
}

/// Runs `kubectl apply -k` with a custom namespace, next to the Helm release and on the same database.
async fn without_helm(ensemble: &TestEnsemble) {
    let namespace = ensemble.namespace.as_str();
    let url = kubectl(namespace, &["get", "secret", "panel-menagerie-postgres", "--output", "go-template={{.data.url | base64decode}}"]);
    kubectl(namespace, &["create", "secret", "generic", "menagerie-database", "--from-literal", &format!("url={url}")]);
    let state = concat!(env!("CARGO_MANIFEST_DIR"), "/../.local");
    let folder = tempfile::Builder::new().prefix("kustomize-").tempdir_in(state).unwrap();
    // Prefix the names, because the other tests' roles already have the default ones.
    let own = json!({
        "namespace": namespace, "namePrefix": format!("{namespace}-"), "resources": ["../../deploy/kubernetes"],
        "images": [{"name": "menagerie", "newName": PANEL, "newTag": VERSIONS[1]}], "replicas": [{"name": "menagerie", "count": 1}],
    });
    std::fs::write(folder.path().join("kustomization.yaml"), own.to_string()).unwrap();
    let kustomize = |verb: &str| said(node::script("kubectl").args([verb, "-k"]).arg(folder.path()).arg("--wait=false"));
    kustomize("apply");
    kubectl(namespace, &["rollout", "status", &format!("deployment/{namespace}-menagerie"), "--timeout", "3m"]);
    kustomize("delete");
}
