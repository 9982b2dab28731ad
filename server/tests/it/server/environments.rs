//! Deployment environments: a database owned by another role, TLS with a private CA, and proxies.

use std::{net::SocketAddr, str::FromStr, sync::Arc};

use axum::{
    body::{Body, to_bytes},
    http::Request,
};
use kube::config::Kubeconfig;
use menagerie_core::{config::ClusterConfig, tls::http_client};
use menagerie_store::Store;
use parking_lot::Mutex;
use reqwest::StatusCode;
use secrecy::SecretString;
use sqlx::{Connection, Executor, PgConnection, postgres::PgConnectOptions};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader, copy_bidirectional},
    net::{TcpListener, TcpStream},
};
use tokio_util::{sync::CancellationToken, task::TaskTracker};
use tower::ServiceExt as _;

use crate::support::{
    identity::changed_kubeconfig,
    kube::server_kubeconfig,
    operations::wait_until,
    postgres::TestDatabase,
    postgres_proxy::PostgresProxy,
    process::ServerProcess,
    test_server::{TestServer, config, empty_namespace, test_cluster},
};

/// Checks the setup that `migrations/README.md` describes for a role without ownership.
#[tokio::test(flavor = "multi_thread")]
async fn sign_in_is_audited_without_database_ownership() {
    let database = TestDatabase::without_schema().await;
    let role = "do $$ begin create role menagerie_app login; exception when duplicate_object then \
        null; end $$";
    database.pool.execute(role).await.unwrap();
    database.store.migrate().await.unwrap();
    let url = database.url_for_role("menagerie_app");
    let server = TestServer::start(config(&url, vec![empty_namespace()])).await;
    server.sign_in().await;
    let recorded: i64 =
        sqlx::query_scalar("select count(*) from audit_event where action = 'sign_in'")
            .fetch_one(&database.pool)
            .await
            .unwrap();
    assert_eq!(recorded, 1);
    let mut connection = PgConnection::connect(&url).await.unwrap();
    let error = connection.execute("create table more ()").await.unwrap_err().to_string();
    assert!(error.contains("permission denied"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn postgres_connection_honours_tls_options_in_url() {
    let database = TestDatabase::new().await;
    let options = PgConnectOptions::from_str(&database.url()).unwrap();
    let tls = options.get_socket().unwrap().join("tls");
    let address = std::fs::read_to_string(tls.join("address")).unwrap();
    let name = options.get_database().unwrap();
    let file = |name: &str| tls.join(name).display().to_string();
    let url = |mode: &str, ca: &str| {
        let key = file("menagerie.key");
        let certificate = file("menagerie.crt");
        format!(
            "postgres://menagerie@{}/{name}?sslmode={mode}&sslrootcert={ca}&sslcert={certificate}&sslkey={key}",
            address.trim()
        )
    };
    let connect =
        async |url: String| Store::connect_lazy(&SecretString::from(url)).unwrap().migrate().await;
    let ca = file("ca.crt");
    let wrong_ca = file("menagerie.crt");
    for mode in ["require", "verify-ca", "verify-full"] {
        connect(url(mode, &ca)).await.unwrap_or_else(|error| panic!("{mode}: {error:?}"));
    }
    assert!(connect(url("verify-full", &wrong_ca)).await.is_err(), "connected with the wrong CA");
    assert!(connect(url("disable", &ca)).await.is_err(), "connected without TLS");
}

#[tokio::test(flavor = "multi_thread")]
async fn administrators_see_why_postgres_is_unavailable() {
    let database = TestDatabase::new().await;
    let mut proxy = PostgresProxy::start(&database.url());
    let server = TestServer::start(config(&proxy.url(), vec![])).await;
    server.sign_in().await;
    let page_contains =
        async |text: &str| server.get("/").await.text().await.unwrap().contains(text);
    assert!(!page_contains("could not connect to Postgres").await);
    proxy.cut().await;
    wait_until("the reason is shown", 15, async || {
        page_contains("could not connect to Postgres at ").await
    })
    .await;
    proxy.restore();
    wait_until("the reason is no longer shown", 15, async || {
        !page_contains("could not connect to Postgres").await
    })
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_client_honours_proxy_settings() {
    let database = TestDatabase::new().await;
    let proxy = Proxy::start().await;
    let kubeconfig = changed_kubeconfig(|kubeconfig| {
        kubeconfig.clusters[0].cluster.as_mut().unwrap().proxy_url =
            Some(format!("http://{}", proxy.address));
    });
    let cluster = ClusterConfig { kubeconfig: Some(kubeconfig.path().into()), ..test_cluster() };
    drop(TestServer::start(config(&database.url(), vec![cluster])).await);
    let api_server = Kubeconfig::read_from(server_kubeconfig()).unwrap().clusters[0]
        .cluster
        .clone()
        .unwrap()
        .server
        .unwrap();
    let api_server = api_server.trim_start_matches("https://");
    assert!(
        proxy.targets().iter().all(|target| target == api_server) && !proxy.targets().is_empty(),
        "{:?}",
        proxy.targets()
    );

    let host = api_server.split(':').next().unwrap();
    for (no_proxy, is_proxied) in [("localhost", true), (host, false)] {
        let proxy = Proxy::start().await;
        let variables = [
            ("HTTPS_PROXY", format!("http://{}", proxy.address)),
            ("NO_PROXY", no_proxy.to_owned()),
        ];
        let server = ServerProcess::start_with_env(&database.url(), &test_cluster(), &variables);
        let address = server.address().await;
        let ready = async || {
            http_client()
                .build()
                .unwrap()
                .get(format!("http://{address}/readyz"))
                .send()
                .await
                .is_ok_and(|response| response.status() == StatusCode::OK)
        };
        wait_until("the server is ready", 30, ready).await;
        assert_eq!(
            !proxy.targets().is_empty(),
            is_proxied,
            "NO_PROXY={no_proxy}: {:?}",
            proxy.targets()
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn server_reports_starting_until_accounts_are_loaded() {
    let stop = CancellationToken::new();
    let server = server::build(
        config("postgres:///nowhere?host=/nonexistent", vec![]),
        &TaskTracker::new(),
        &stop,
    )
    .unwrap();
    let get = async |path: &str| {
        let request = Request::get(path)
            .header("authorization", "Bearer mng_somebodys")
            .body(Body::empty())
            .unwrap();
        let response = server.router.clone().oneshot(request).await.unwrap();
        let has_retry_after = response.headers().contains_key("retry-after");
        let body = to_bytes(response.into_body(), 10_000).await.unwrap();
        (has_retry_after, String::from_utf8(body.to_vec()).unwrap())
    };
    let (has_retry_after, problem) = get("/api/v1/ensembles").await;
    assert!(
        has_retry_after && problem.contains("urn:menagerie:starting") && problem.contains("503"),
        "{problem}"
    );
    assert_eq!(get("/readyz").await.1, "reading accounts\n");
    stop.cancel();
}

#[tokio::test(flavor = "multi_thread")]
async fn sign_in_over_http_explains_https_requirement() {
    let database = TestDatabase::new().await;
    let mut config = config(&database.url(), vec![]);
    config.session.secure_cookie = true;
    let server = TestServer::start(config).await;
    let form = [("name", "admin"), ("password", "whatever it is"), ("next", "/audit")];
    let request = server
        .client
        .post(format!("{}/login", server.url))
        .header("host", "10.9.8.7:8080")
        .header("origin", "http://10.9.8.7:8080");
    let response = request.form(&form).send().await.unwrap();
    let location = TestServer::location(&response);
    assert_eq!(location, "/login?next=%2Faudit&problem=sign_in_insecure&name=admin");
    assert!(
        server.get(&location).await.text().await.unwrap().contains("Signing in requires HTTPS.")
    );
}

/// An HTTP `CONNECT` proxy that records the target of each tunnel.
struct Proxy {
    address: SocketAddr,
    targets: Arc<Mutex<Vec<String>>>,
}

impl Proxy {
    /// Starts the proxy. It stops with the test's runtime.
    async fn start() -> Self {
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let address = listener.local_addr().unwrap();
        let targets = Arc::<Mutex<Vec<String>>>::default();
        let shared_targets = targets.clone();
        tokio::spawn(async move {
            while let Ok((client, _)) = listener.accept().await {
                tokio::spawn(tunnel(client, shared_targets.clone()));
            }
        });
        Self { address, targets }
    }

    /// Returns the targets requested so far.
    fn targets(&self) -> Vec<String> {
        self.targets.lock().clone()
    }
}

async fn tunnel(client: TcpStream, targets: Arc<Mutex<Vec<String>>>) -> Option<()> {
    let mut client = BufReader::new(client);
    let mut head = String::new();
    while !head.ends_with("\r\n\r\n") {
        client.read_line(&mut head).await.ok().filter(|read| *read > 0)?;
    }
    let target = head.strip_prefix("CONNECT ")?.split(' ').next()?.to_owned();
    targets.lock().push(target.clone());
    let mut server = TcpStream::connect(target).await.ok()?;
    client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await.ok()?;
    copy_bidirectional(&mut client, &mut server).await.ok().map(drop)
}
