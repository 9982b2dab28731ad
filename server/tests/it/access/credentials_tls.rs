//! Ensembles that use TLS for clients, on their only port or next to a plaintext one. Reads use
//! certificates, and failures report the reason.

use serde_json::{Value, json};
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Permission};

use crate::support::{
    authority::Authority,
    ensemble::{EnsembleOptions, TestEnsemble},
    members::connector,
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
    users::{ApiClient, api_client},
};

/// Clients must have a certificate, unless `ssl.clientAuth` says otherwise.
const SETTINGS: &str = "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
    ssl.keyStore.location=/conf/server.pem\nssl.trustStore.location=/conf/authority.pem\n";

async fn tls_ensemble(authority: &Authority, port: u16) -> TestEnsemble {
    let files = vec![
        ("server.pem", authority.issue("zookeeper")),
        ("authority.pem", authority.certificate.clone()),
    ];
    let options = EnsembleOptions {
        zoo_cfg: SETTINGS,
        secure_port: Some(port),
        files,
        ..EnsembleOptions::default()
    };
    TestEnsemble::with_options(&test_cluster(), 1, &options).await
}

async fn start_server(
    database: &TestDatabase,
    ensemble: &TestEnsemble,
) -> (TestServer, ApiClient, String) {
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    let admin = api_client(&server, "admin", "*").await;
    (server, admin, format!("/ensembles/test/{}/zk", ensemble.namespace))
}

async fn add_certificates(admin: &ApiClient, certificates: &str) {
    let credential = json!({
        "kind": "tls",
        "name": "panel",
        "certificates": certificates,
        "scope": "*",
        "usedFor": "znode_read",
    });
    let (status, body) = admin.post("/credentials", &credential).await;
    assert_eq!(status, 201, "{body}");
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_only_ensemble_explains_certificate_errors() {
    let database = TestDatabase::new().await;
    let authority = Authority::new();
    let ensemble = tls_ensemble(&authority, 2181).await;
    let (server, admin, url) = start_server(&database, &ensemble).await;
    let read = async || {
        let (status, body) = admin.get(&format!("{url}/znode?path=/")).await;
        (
            status,
            body["detail"].as_str().unwrap_or_default().to_owned()
                + body["title"].as_str().unwrap_or_default(),
        )
    };
    let assert_denied = async |expected: &str| {
        let (status, message) = read().await;
        assert!(status == 403 && message.contains(expected), "{status} {message}, not {expected}");
    };
    assert_denied("accepts only TLS").await;
    add_certificates(&admin, &Authority::new().certificate).await;
    assert_denied("not signed by a CA that Menagerie trusts").await;
    add_certificates(&admin, &authority.certificate).await;
    assert_denied("rejects Menagerie's client certificate").await;
    add_certificates(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    assert_eq!(read().await.0, 200);
    let page = server.get(&format!("{url}/znodes")).await.text().await.unwrap();
    assert!(page.contains("via zk-0, as panel"), "{page}");
    let overview = server.get(&url).await.text().await.unwrap();
    assert!(overview.contains("zookeeper.client.secure"), "Connect must use TLS: {overview}");
    let listed =
        admin.get("/credentials").await.1.to_string() + &admin.get("/audit").await.1.to_string();
    assert!(listed.contains("add_credential") && !listed.contains("BEGIN"), "{listed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn client_certificate_satisfies_x509_acl() {
    let database = TestDatabase::new().await;
    let authority = Authority::new();
    let ensemble = tls_ensemble(&authority, 2281).await;
    let (_server, admin, url) = start_server(&database, &ensemble).await;
    let acl = [Acl::new(Permission::ALL, AuthId::new("x509", "CN=panel"))];
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    client
        .create("/guarded", b"a secret plan", &CreateMode::Persistent.with_acls(Acls::new(&acl)))
        .await
        .unwrap();
    let read = async || {
        let (status, body) = admin.get(&format!("{url}/znode?path=/guarded")).await;
        (status, body["data"]["text"].clone())
    };
    assert_eq!(read().await, (403, Value::Null));
    // A JVM's first handshake can outlast Menagerie's time limit on a busy machine. The session
    // would then fall back to plaintext.
    authority.shake_hands(&ensemble.client_address().await.replace(":2181", ":2281"));
    add_certificates(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    assert_eq!(read().await, (200, json!("a secret plan")));
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_only_ensemble_is_unknown_without_certificate() {
    let database = TestDatabase::new().await;
    let authority = Authority::new();
    let files = vec![
        ("server.pem", authority.issue("zookeeper")),
        ("authority.pem", authority.certificate.clone()),
    ];
    let zoo_cfg = format!("{SETTINGS}admin.enableServer=false\n").leak();
    let options = EnsembleOptions {
        zoo_cfg,
        secure_port: Some(9_443),
        has_no_plain_port: true,
        files,
        ..EnsembleOptions::default()
    };
    let ensemble = TestEnsemble::with_options(&test_cluster(), 1, &options).await;
    let server = TestServer::start(config(&database.url(), vec![ensemble.cluster()])).await;
    server.sign_in().await;
    let admin = api_client(&server, "admin", "*").await;
    let url = format!("/ensembles/test/{}/zk", ensemble.namespace);

    wait_until("the missing certificate is reported", 180, async || {
        let ensemble = admin.get(&url).await.1;
        ensemble["health"] == "unknown" && ensemble.to_string().contains("Polling over TLS fails")
    })
    .await;
    add_certificates(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    wait_until_healthy(&server.app.services, &ensemble.name()).await;
    assert_eq!(admin.get(&format!("{url}/znode?path=/")).await.0, 200);
}
