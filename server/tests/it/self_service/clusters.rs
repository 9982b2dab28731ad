//! Clusters that are added in the console. The tests add their own API server under a second name.

use std::path::Path;

use base64::{Engine, engine::general_purpose::STANDARD};
use kube::config::Kubeconfig;
use menagerie_kubernetes::clusters::added::{ManifestRoles, access_manifest};
use menagerie_model::EnsembleName;
use secrecy::ExposeSecret;
use serde_json::{Value, json};

use crate::support::{
    authority::Authority,
    ensemble::TestEnsemble,
    environment::cluster_client,
    form::PageForm,
    identity::Identity,
    kube::server_kubeconfig,
    shell::Shell,
    test_server::{
        TestServer, config, empty_namespace, shared_namespace, signed_in_to, test_cluster,
    },
    users::{ApiClient, api_client, status_and_json},
};

const PATH: &str = "/cluster-connections/gamma";

/// Returns the request body for the server, authority and token of a kubeconfig.
fn connection(kubeconfig: &Path, namespace: &str) -> Value {
    let mut config = Kubeconfig::read_from(kubeconfig).unwrap();
    let cluster = config.clusters.remove(0).cluster.unwrap();
    let read_file =
        || STANDARD.encode(std::fs::read(cluster.certificate_authority.as_ref().unwrap()).unwrap());
    let authority = cluster.certificate_authority_data.clone().unwrap_or_else(read_file);
    let token = config.auth_infos.remove(0).auth_info.unwrap().token.unwrap();
    json!({
        "server": cluster.server,
        "certificateAuthority": authority,
        "token": token.expose_secret(),
        "namespace": namespace,
    })
}

fn with(body: &Value, fields: &Value) -> Value {
    let mut body = body.clone();
    body.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
    body
}

async fn save(client: &ApiClient, body: &Value) -> (u16, Value) {
    status_and_json(client.request("PUT", PATH).json(body).send().await.unwrap()).await
}

#[tokio::test(flavor = "multi_thread")]
async fn every_replica_follows_an_added_and_removed_cluster() {
    let (server, database) = signed_in_to(empty_namespace()).await;
    let other = TestServer::start(config(&database.url(), vec![empty_namespace()])).await;
    let admin = api_client(&server, "admin", "*").await;
    let namespace = shared_namespace().await.namespace.unwrap();
    let body = connection(&server_kubeconfig(), &namespace);
    let has_ensembles = |replica: &TestServer| {
        replica.app.services.state.names().iter().any(|name: &EnsembleName| name.cluster == "gamma")
    };

    let field = |key: &'static str| (key, body[key].as_str().unwrap());
    let form = [
        ("name", "gamma"),
        field("server"),
        field("certificateAuthority"),
        field("token"),
        field("namespace"),
    ];
    assert_eq!(TestServer::location(&server.post("/clusters", &form).await), "/clusters");
    server
        .wait_until("both replicas show its ensemble", async || {
            has_ensembles(&server) && has_ensembles(&other)
        })
        .await;
    let (status, saved) = save(&admin, &body).await;
    assert_eq!(status, 200, "{saved}");
    assert_eq!(save(&admin, &saved).await, (200, saved.clone()));
    let audit = admin.get("/audit?action=set_cluster").await.1;
    assert_eq!(audit["items"].as_array().unwrap().len(), 1, "saving it unchanged records nothing");
    let row: String = sqlx::query_scalar("select c::text from cluster_connection c")
        .fetch_one(&database.pool)
        .await
        .unwrap();
    let page = server.get("/clusters?edit=gamma").await.text().await.unwrap();
    for text in
        [audit.to_string(), row, page, admin.get("/cluster-connections").await.1.to_string()]
    {
        assert!(text.contains("gamma") && !text.contains(body["token"].as_str().unwrap()));
    }

    let tomorrow = server.app.services.clock.now().plus_ms(86_400_000).rfc3339();
    let new = json!({
        "cluster": "gamma",
        "namespace": namespace,
        "name": "later",
        "members": 1,
        "version": "3.9.7",
        "reason": "a new service",
    });
    server
        .wait_until("the cluster is listed", async || server.app.services.state.is_listed("gamma"))
        .await;
    let (status, request) = admin.post(&format!("/ensembles?startAt={tomorrow}"), &new).await;
    assert_eq!(status, 202, "{request}");
    let shell = Shell::new(&server.url, &admin.secret);
    assert!(shell.run(&["clusters", "remove", "gamma"]).await.1.contains("approved request"));
    assert!(shell.run(&["clusters", "remove", "test"]).await.1.contains("configuration file"));

    admin
        .post(
            &format!("/requests/{}/withdraw", request["id"].as_str().unwrap()),
            &json!({"reason": "not needed"}),
        )
        .await;
    assert_eq!(
        admin.request("DELETE", &format!("{PATH}?dryRun=true")).send().await.unwrap().status(),
        400
    );
    assert_eq!(shell.run(&["clusters", "remove", "gamma"]).await.0, 0);
    server
        .wait_until("both replicas have dropped its ensemble", async || {
            !has_ensembles(&server) && !has_ensembles(&other)
        })
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn command_prints_manifest_and_adds_cluster() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let shell = Shell::new(&server.url, &api_client(&server, "admin", "*").await.secret);
    let manifest =
        access_manifest(&ManifestRoles { is_read_only: true, ..ManifestRoles::default() });
    assert_eq!(shell.run(&["clusters", "manifest", "--read-only"]).await, (0, manifest));
    let limited = [
        "clusters",
        "manifest",
        "--secrets-in",
        "default",
        "--platform-actions-in",
        "",
        "--files-in",
        "*",
    ];
    assert_eq!(shell.run(&limited).await, (0, access_manifest(&limited_roles(false))));
    let (code, message) = shell.run(&["clusters", "manifest", "--secrets-in", "Orders"]).await;
    assert!(code != 0 && message.contains("secretsIn"), "{message}");

    let body = connection(&server_kubeconfig(), "default");
    let address = body["server"].as_str().unwrap();
    let folder = tempfile::tempdir().unwrap();
    let [authority, token] = ["certificateAuthority", "token"].map(|key| {
        let path = folder.path().join(key);
        std::fs::write(&path, format!("{}\n", body[key].as_str().unwrap())).unwrap();
        path.display().to_string()
    });
    let set = [
        "clusters",
        "set",
        "gamma",
        address,
        "--ca-file",
        &authority,
        "--cluster-token-file",
        &token,
        "--namespace",
        "default",
    ];
    let (code, output) = shell.run(&set).await;
    assert_eq!(code, 0, "{output}");
    let (_, list) = shell.run(&["clusters", "list"]).await;
    assert!(
        list.lines()
            .any(|line| line.split_whitespace().eq(["gamma", "console", address, "default"])),
        "{list}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn refused_connection_names_field_and_cause() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let team = TestEnsemble::empty_namespace(&test_cluster()).await;
    let without_roles = Identity::new(&team.client, &team.namespace).await;
    let valid = connection(&server_kubeconfig(), &team.namespace);
    assert_eq!(save(&admin, &valid).await.0, 200);
    let address = valid["server"].as_str().unwrap();
    let stranger = Authority::new();

    for (change, field, cause) in [
        (json!({"server": address.replace("https", "http")}), "server", "https URL"),
        (json!({"certificateAuthority": "ca.crt"}), "certificateAuthority", "file name"),
        (
            json!({"certificateAuthority": stranger.certificate}),
            "certificateAuthority",
            "another issuer",
        ),
        (json!({"token": "expired"}), "token", "refuses it"),
        (connection(without_roles.kubeconfig.path(), &team.namespace), "token", "statefulsets"),
        (json!({"token": "", "server": format!("{address}/other")}), "token", "Enter it again"),
        (
            json!({"token": "", "certificateAuthority": stranger.certificate}),
            "token",
            "Enter it again",
        ),
    ] {
        let (status, problem) = save(&admin, &with(&valid, &change)).await;
        assert_eq!((status, problem["field"].as_str()), (422, Some(field)), "{cause}: {problem}");
        assert!(problem.to_string().contains(cause), "{cause}: {problem}");
    }

    let with_key = stranger.issue("leaf").replace('\n', "\r\n");
    let form = [
        ("name", "delta"),
        ("server", address),
        ("certificateAuthority", &with_key),
        ("token", "sesame"),
    ];
    let location = TestServer::location(&server.post("/clusters", &form).await);
    assert!(!location.contains("sesame") && !location.contains("PRIVATE"), "{location}");
    let page = server.get(&location).await.text().await.unwrap();
    assert!(
        page.contains("value=\"delta\"")
            && page.contains("another issuer")
            && location.contains("CERTIFICATE"),
        "{page}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn undecryptable_token_is_reported_until_it_is_entered_again() {
    let (server, database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    let body = connection(&server_kubeconfig(), "default");
    let insert = sqlx::query(
        "insert into cluster_connection values ('gamma', $1, '', 'default', 'under another key')",
    );
    insert.bind(body["server"].as_str()).execute(&database.pool).await.unwrap();
    let find = || server.app.services.clusters.find("gamma");
    server
        .wait_until("the cause is shown", async || {
            find().is_some_and(|cluster| cluster.state().no_access.is_some())
        })
        .await;
    assert_eq!(server.get("/readyz").await.status(), 200);

    // An operation holds its cluster like this.
    let held = find().unwrap();
    assert_eq!(save(&admin, &body).await.0, 200);
    server.wait_until("the same watches use the new token", async || held.state().ready).await;
}

fn limited_roles(is_read_only: bool) -> ManifestRoles {
    let [secrets, platform_actions, files] = ["default", "", "*"].map(|text| text.parse().unwrap());
    ManifestRoles { is_read_only, secrets, platform_actions, files }
}

#[test]
fn api_server_accepts_the_manifests() {
    for is_read_only in [true, false] {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(&file, access_manifest(&limited_roles(is_read_only))).unwrap();
        let output = cluster_client("kubectl")
            .args(["apply", "--dry-run=server", "-f"])
            .arg(file.path())
            .output()
            .unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        assert_eq!(
            String::from_utf8_lossy(&output.stdout).contains("menagerie-act"),
            !is_read_only
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn form_keeps_a_namespace_that_was_changed_meanwhile() {
    let (server, _database) = signed_in_to(empty_namespace()).await;
    let admin = api_client(&server, "admin", "*").await;
    assert!(save(&admin, &connection(&server_kubeconfig(), "default")).await.0 < 300);
    let form = PageForm::open(&server, "/clusters?edit=gamma", "server").await;
    let theirs = connection(&server_kubeconfig(), "kube-public");
    assert_eq!(save(&admin, &theirs).await.0, 200);
    form.save(&server, &[("token", theirs["token"].as_str().unwrap())]).await;
    assert_eq!(
        PageForm::open(&server, "/clusters?edit=gamma", "server").await.value("namespace"),
        "kube-public"
    );
}
