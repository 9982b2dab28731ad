//! Installs Menagerie from its real image in the cluster that it manages, both with the Helm chart
//! and with Kustomize.

mod by_manual;

use menagerie_core::tls::http_client;
use reqwest::redirect::Policy;
use serde_json::json;

use crate::support::{
    ensemble::TestEnsemble,
    installed::{
        MENAGERIE_IMAGE, POSTGRES_IMAGE, PortForward, VERSIONS, helm, import_images, kubectl,
        run_checked,
    },
    node,
    operations::wait_until,
    shell::Shell,
    test_server::{PASSWORD, test_cluster},
    users::ApiClient,
};

/// Signs in with the link from the log, through a port-forward, as the chart's notes describe.
async fn sign_in_first_admin(namespace: &str) {
    let logs =
        || kubectl(namespace, &["logs", "-l", "app.kubernetes.io/name=menagerie", "--tail", "-1"]);
    let parse_secret = |logs: String| {
        logs.split("/login?first=").nth(1).map(|rest| rest.split('"').next().unwrap().to_owned())
    };
    let secret = parse_secret(logs()).expect("a link for the first administrator");
    let forward = PortForward::start(namespace, "service/panel-menagerie");
    let browser = http_client().redirect(Policy::none()).build().unwrap();
    let form = [("first", secret.as_str()), ("name", "mei"), ("password", PASSWORD)];
    let mut login = None;
    wait_until("the new Postgres responds in time", 3, async || {
        let response = browser
            .post(format!("{}/login", forward.url))
            .header("sec-fetch-site", "same-origin")
            .form(&form)
            .send()
            .await
            .unwrap();
        !login.insert(response).headers()["location"].to_str().unwrap().contains("cannot_record")
    })
    .await;
    let login = login.unwrap();
    assert_eq!(login.headers()["location"], "/", "{login:?}");
    // Browsers send a secure cookie to localhost even without TLS, but this client doesn't.
    let cookie =
        login.headers()["set-cookie"].to_str().unwrap().split(';').next().unwrap().to_owned();
    let fleet = browser.get(&forward.url).header("cookie", cookie).send().await.unwrap();
    assert_eq!(fleet.status(), 200, "the administrator sees the fleet");
}

fn service_address(namespace: &str, service: &str) -> String {
    kubectl(namespace, &["get", "service", service, "--output", "jsonpath={.spec.clusterIP}"])
}

/// Creates a token with the command in the release's pod. Returns the URL of the release's Service,
/// and the token.
fn create_admin_token(namespace: &str) -> (String, String) {
    let token = kubectl(
        namespace,
        &[
            "exec",
            "deployment/panel-menagerie",
            "--",
            "/menagerie",
            "token",
            "create",
            "ci",
            "--role",
            "admin",
        ],
    );
    (format!("http://{}", service_address(namespace, "panel-menagerie")), token.trim().to_owned())
}

#[tokio::test(flavor = "multi_thread")]
async fn operation_and_waiting_command_outlast_a_chart_upgrade() {
    let ensemble = TestEnsemble::plain(&test_cluster(), 3).await;
    let namespace = ensemble.namespace.as_str();
    tokio::task::block_in_place(import_images);
    let image = format!("image.repository={MENAGERIE_IMAGE}");
    let postgres = format!("postgres.image={POSTGRES_IMAGE}");
    let scope = format!("cluster.namespace={namespace}");
    let settings = [
        "settings.operation.steady_s=4",
        "settings.operation.watch_s=2",
        "postgres.enabled=true",
        "cluster.name=test",
    ];
    let install = |verb: &str, version: &str| {
        let tag = format!("image.tag={version}");
        tokio::task::block_in_place(|| {
            helm(verb, namespace, &[&settings[..], &[&image, &postgres, &scope, &tag]].concat())
        })
    };
    install("install", VERSIONS[0]);
    sign_in_first_admin(namespace).await;

    let (url, token) = create_admin_token(namespace);
    let ci = ApiClient::new(&url, &token);
    let path = format!("/ensembles/test/{namespace}/zk");
    wait_until("the ensemble is healthy", 120, async || {
        ci.get(&path).await.1["health"] == "serves"
    })
    .await;

    let shell = Shell::new(&url, &token);
    let restart = shell.spawn(&[
        "restart",
        &format!("test/{namespace}/zk"),
        "--reason",
        "a test wants it",
        "--wait",
        "--reconnect=300",
    ]);
    wait_until("the restart has started", 60, async || {
        !ci.get(&path).await.1["operations"].as_array().unwrap().is_empty()
    })
    .await;
    install("upgrade", VERSIONS[1]);
    assert_eq!(restart.wait().await, 0, "the operation continued after the upgrade");
    install_with_kustomize(&ensemble).await;
}

/// Runs `kubectl apply -k` with a custom namespace, next to the Helm release and on the same
/// database.
async fn install_with_kustomize(ensemble: &TestEnsemble) {
    let namespace = ensemble.namespace.as_str();
    let url = kubectl(
        namespace,
        &[
            "get",
            "secret",
            "panel-menagerie-postgres",
            "--output",
            "go-template={{.data.url | base64decode}}",
        ],
    );
    kubectl(
        namespace,
        &[
            "create",
            "secret",
            "generic",
            "menagerie-database",
            "--from-literal",
            &format!("url={url}"),
        ],
    );
    let state_dir = concat!(env!("CARGO_MANIFEST_DIR"), "/../.local");
    let folder = tempfile::Builder::new().prefix("kustomize-").tempdir_in(state_dir).unwrap();
    // Prefix the names, because the other tests' roles already have the default ones.
    let kustomization = json!({
        "namespace": namespace,
        "namePrefix": format!("{namespace}-"),
        "resources": ["../../deploy/kubernetes"],
        "images": [{"name": "menagerie", "newName": MENAGERIE_IMAGE, "newTag": VERSIONS[1]}],
        "replicas": [{"name": "menagerie", "count": 1}],
    });
    std::fs::write(folder.path().join("kustomization.yaml"), kustomization.to_string()).unwrap();
    let kustomize = |verb: &str| {
        run_checked(
            node::script("kubectl").args([verb, "-k"]).arg(folder.path()).arg("--wait=false"),
        )
    };
    kustomize("apply");
    kubectl(
        namespace,
        &["rollout", "status", &format!("deployment/{namespace}-menagerie"), "--timeout", "3m"],
    );
    kustomize("delete");
}
