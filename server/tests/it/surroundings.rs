//! Deployment environments: a database owned by another role, TLS with a private CA, and proxies.

use std::str::FromStr;

use axum::{
    body::{Body, to_bytes},
    http::Request,
};
use kube::config::Kubeconfig;
use menagerie_core::config::ClusterConfig;
use menagerie_store::Store;
use reqwest::StatusCode;
use secrecy::SecretString;
use sqlx::{Connection, Executor, PgConnection, postgres::PgConnectOptions};
use tokio_util::{sync::CancellationToken, task::TaskTracker};
use tower::ServiceExt as _;

use crate::support::{
    identity::changed_kubeconfig,
    kube::panel_kubeconfig,
    operations::until,
    panel::{TestPanel, config, empty_namespace, test_cluster},
    postgres::TestDatabase,
    process::PanelProcess,
    proxy::Proxy,
    wire::Wire,
};

/// Checks the setup that `migrations/README.md` describes for a role without ownership.
#[tokio::test(flavor = "multi_thread")]
async fn sign_in_is_audited_without_database_ownership() {
    let database = TestDatabase::without_schema().await;
    let role = "do $$ begin create role menagerie_app login; exception when duplicate_object then null; end $$";
    database.pool.execute(role).await.unwrap();
    database.store.migrate().await.unwrap();
    let url = database.url_of("menagerie_app");
    let panel = TestPanel::start(config(&url, vec![empty_namespace()])).await;
    panel.sign_in().await;
    let recorded: i64 =
        sqlx::query_scalar("select count(*) from audit_event where action = 'sign_in'").fetch_one(&database.pool).await.unwrap();
    assert_eq!(recorded, 1);
    let mut connection = PgConnection::connect(&url).await.unwrap();
    let refused = connection.execute("create table more ()").await.unwrap_err().to_string();
    assert!(refused.contains("permission denied"), "{refused}");
}

#[tokio::test(flavor = "multi_thread")]
async fn postgres_connection_honours_tls_options_in_url() {
    let database = TestDatabase::new().await;
    let options = PgConnectOptions::from_str(&database.url()).unwrap();
    let tls = options.get_socket().unwrap().join("tls");
    let address = std::fs::read_to_string(tls.join("address")).unwrap();
    let name = options.get_database().unwrap();
    let file = |name: &str| tls.join(name).display().to_string();
    let url = |mode: &str, authority: &str| {
        let (key, signed) = (file("menagerie.key"), file("menagerie.crt"));
        format!("postgres://menagerie@{}/{name}?sslmode={mode}&sslrootcert={authority}&sslcert={signed}&sslkey={key}", address.trim())
    };
    let reached = async |url: String| Store::connect_lazy(&SecretString::from(url)).unwrap().migrate().await;
    let (authority, another) = (file("ca.crt"), file("menagerie.crt"));
    for mode in ["require", "verify-ca", "verify-full"] {
        reached(url(mode, &authority)).await.unwrap_or_else(|error| panic!("{mode}: {error:?}"));
    }
    assert!(reached(url("verify-full", &another)).await.is_err(), "connected with the wrong CA");
    assert!(reached(url("disable", &authority)).await.is_err(), "connected without TLS");
}

#[tokio::test(flavor = "multi_thread")]
async fn administrators_see_why_postgres_is_unavailable() {
    let database = TestDatabase::new().await;
    let mut wire = Wire::to(&database.url());
    let panel = TestPanel::start(config(&wire.url(), vec![])).await;
    panel.sign_in().await;
    let says = async |words: &str| panel.get("/").await.text().await.unwrap().contains(words);
    assert!(!says("could not connect to Postgres").await);
    wire.cut().await;
    until("the reason is shown", 15, async || says("could not connect to Postgres at ").await).await;
    wire.mend();
    until("the reason is no longer shown", 15, async || !says("could not connect to Postgres").await).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_client_honours_proxy_settings() {
    let database = TestDatabase::new().await;
    let proxy = Proxy::start().await;
    let access = changed_kubeconfig(|access| {
        access.clusters[0].cluster.as_mut().unwrap().proxy_url = Some(format!("http://{}", proxy.address));
    });
    let behind = ClusterConfig { kubeconfig: Some(access.path().into()), ..test_cluster() };
    drop(TestPanel::start(config(&database.url(), vec![behind])).await);
    let there = Kubeconfig::read_from(panel_kubeconfig()).unwrap().clusters[0].cluster.clone().unwrap().server.unwrap();
    let there = there.trim_start_matches("https://");
    assert!(proxy.asked().iter().all(|asked| asked == there) && !proxy.asked().is_empty(), "{:?}", proxy.asked());

    let host = there.split(':').next().unwrap();
    for (except, is_proxied) in [("localhost", true), (host, false)] {
        let proxy = Proxy::start().await;
        let variables = [("HTTPS_PROXY", format!("http://{}", proxy.address)), ("NO_PROXY", except.to_owned())];
        let panel = PanelProcess::start_among(&database.url(), &test_cluster(), &variables);
        let address = panel.address().await;
        let ready = async || reqwest::get(format!("http://{address}/readyz")).await.is_ok_and(|answer| answer.status() == StatusCode::OK);
        until("the server is ready", 30, ready).await;
        assert_eq!(!proxy.asked().is_empty(), is_proxied, "NO_PROXY={except}: {:?}", proxy.asked());
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn server_reports_starting_until_accounts_are_loaded() {
    let stop = CancellationToken::new();
    let panel = server::build(config("postgres:///nowhere?host=/nonexistent", vec![]), &TaskTracker::new(), &stop).unwrap();
    let answered = async |path: &str| {
        let request = Request::get(path).header("authorization", "Bearer mng_somebodys").body(Body::empty()).unwrap();
        let answer = panel.router.clone().oneshot(request).await.unwrap();
        let again = answer.headers().contains_key("retry-after");
        let body = to_bytes(answer.into_body(), 10_000).await.unwrap();
        (again, String::from_utf8(body.to_vec()).unwrap())
    };
    let (again, problem) = answered("/api/v1/ensembles").await;
    assert!(again && problem.contains("urn:menagerie:starting") && problem.contains("503"), "{problem}");
    assert_eq!(answered("/readyz").await.1, "reading accounts\n");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn sign_in_over_http_explains_https_requirement() {
    let database = TestDatabase::new().await;
    let mut config = config(&database.url(), vec![]);
    config.session.secure_cookie = true;
    let panel = TestPanel::start(config).await;
    let form = [("name", "admin"), ("password", "whatever it is"), ("next", "/audit")];
    let asked = panel.client.post(format!("{}/login", panel.url)).header("host", "10.9.8.7:8080").header("origin", "http://10.9.8.7:8080");
    let answer = asked.form(&form).send().await.unwrap();
    let back = TestPanel::leads_to(&answer);
    assert_eq!(back, "/login?next=%2Faudit&problem=sign_in_insecure&name=admin");
    assert!(panel.get(&back).await.text().await.unwrap().contains("Signing in requires HTTPS."));
}
