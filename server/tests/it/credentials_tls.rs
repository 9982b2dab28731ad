//! Ensembles that use TLS for clients, on their only port or next to a plaintext one. Reads use certificates, and failures report the
//! reason.

use serde_json::{Value, json};
use zookeeper_client::{Acl, Acls, AuthId, CreateMode, Permission};

use crate::support::{
    authority::Authority,
    ensemble::{Shape, TestEnsemble},
    members::connector,
    operations::{serves, until},
    panel::{TestPanel, config, test_cluster},
    people::{Program, program},
    postgres::TestDatabase,
};

/// Clients must have a certificate, unless `ssl.clientAuth` says otherwise.
const SETTINGS: &str = "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory\n\
    ssl.keyStore.location=/conf/server.pem\nssl.trustStore.location=/conf/authority.pem\n";

async fn ensemble(authority: &Authority, port: u16) -> TestEnsemble {
    let files = vec![("server.pem", authority.issue("zookeeper")), ("authority.pem", authority.certificate.clone())];
    let shape = Shape { zoo_cfg: SETTINGS, secure_port: Some(port), files, ..Shape::default() };
    TestEnsemble::shaped(&test_cluster(), 1, &shape).await
}

async fn panel(database: &TestDatabase, ensemble: &TestEnsemble) -> (TestPanel, Program, String) {
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    serves(&panel.panel.services, &ensemble.name()).await;
    let admin = program(&panel, "admin", "*").await;
    (panel, admin, format!("/ensembles/test/{}/zk", ensemble.namespace))
}

async fn add(admin: &Program, certificates: &str) {
    let credential = json!({"kind": "tls", "name": "panel", "certificates": certificates, "scope": "*", "usedFor": "znode_read"});
    let (status, made) = admin.post("/credentials", &credential).await;
    assert_eq!(status, 201, "{made}");
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_only_ensemble_explains_certificate_errors() {
    let (database, authority) = (TestDatabase::new().await, Authority::new());
    let ensemble = ensemble(&authority, 2181).await;
    let (panel, admin, address) = panel(&database, &ensemble).await;
    let read = async || {
        let (status, answer) = admin.get(&format!("{address}/znode?path=/")).await;
        (status, answer["detail"].as_str().unwrap_or_default().to_owned() + answer["title"].as_str().unwrap_or_default())
    };
    let says = async |wanted: &str| {
        let (status, told) = read().await;
        assert!(status == 403 && told.contains(wanted), "{status} {told}, not {wanted}");
    };
    says("accepts only TLS").await;
    add(&admin, &Authority::new().certificate).await;
    says("not signed by a CA that Menagerie trusts").await;
    add(&admin, &authority.certificate).await;
    says("rejects Menagerie's client certificate").await;
    add(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    assert_eq!(read().await.0, 200);
    let page = panel.get(&format!("{address}/znodes")).await.text().await.unwrap();
    assert!(page.contains("via zk-0, as panel"), "{page}");
    let listed = admin.get("/credentials").await.1.to_string() + &admin.get("/audit").await.1.to_string();
    assert!(listed.contains("add_credential") && !listed.contains("BEGIN"), "{listed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn client_certificate_satisfies_x509_acl() {
    let (database, authority) = (TestDatabase::new().await, Authority::new());
    let ensemble = ensemble(&authority, 2281).await;
    let (_panel, admin, address) = panel(&database, &ensemble).await;
    let guard = [Acl::new(Permission::ALL, AuthId::new("x509", "CN=panel"))];
    let client = connector().connect(&ensemble.client_address().await).await.unwrap();
    client.create("/guarded", b"a secret plan", &CreateMode::Persistent.with_acls(Acls::new(&guard))).await.unwrap();
    let read = async || {
        let (status, answer) = admin.get(&format!("{address}/znode?path=/guarded")).await;
        (status, answer["data"]["text"].clone())
    };
    assert_eq!(read().await, (403, Value::Null));
    add(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    assert_eq!(read().await, (200, json!("a secret plan")));
}

#[tokio::test(flavor = "multi_thread")]
async fn tls_only_ensemble_is_unknown_without_certificate() {
    let (database, authority) = (TestDatabase::new().await, Authority::new());
    let files = vec![("server.pem", authority.issue("zookeeper")), ("authority.pem", authority.certificate.clone())];
    let zoo_cfg = format!("{SETTINGS}admin.enableServer=false\n").leak();
    let shape = Shape { zoo_cfg, secure_port: Some(9_443), has_no_plain_port: true, files, ..Shape::default() };
    let ensemble = TestEnsemble::shaped(&test_cluster(), 1, &shape).await;
    let panel = TestPanel::start(config(&database.url(), vec![ensemble.cluster()])).await;
    panel.sign_in().await;
    let admin = program(&panel, "admin", "*").await;
    let address = format!("/ensembles/test/{}/zk", ensemble.namespace);

    until("the missing certificate is reported", 180, async || {
        let ensemble = admin.get(&address).await.1;
        ensemble["health"] == "unknown" && ensemble.to_string().contains("Polling over TLS fails")
    })
    .await;
    add(&admin, &(authority.issue("panel") + &authority.certificate)).await;
    serves(&panel.panel.services, &ensemble.name()).await;
    assert_eq!(admin.get(&format!("{address}/znode?path=/")).await.0, 200);
}
