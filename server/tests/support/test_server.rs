//! A complete in-process server on its own port, with a browser-like client.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use argon2::{Argon2, Params, PasswordHasher};
use menagerie_core::{
    clock::Clock,
    config::{
        ClusterConfig, Config, DEFAULT_DATABASE_CONNECTIONS, FirstAdminConfig,
        MIN_DATABASE_CONNECTIONS, Route,
    },
    tls::http_client,
};
use menagerie_model::EnsembleStatus;
use reqwest::{Client, ClientBuilder, Response, StatusCode, cookie::Jar, redirect::Policy};
use server::Server;
use tokio::net::TcpListener;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use super::{kube, members::Members, postgres::TestDatabase};

pub const PASSWORD: &str = "correct horse battery staple";

/// The namespace of OpenSaola's packages in the test cluster.
pub const PACKAGE_NAMESPACE: &str = "middleware-operator";

/// A running server. It stops when dropped.
pub struct TestServer {
    pub app: Server,
    pub url: String,
    pub client: Client,
    pub jar: Arc<Jar>,
    stop: CancellationToken,
}

impl Drop for TestServer {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

/// Returns a client builder with a read timeout, so that a stalled response fails the test and
/// names the URL. Streams send something every 15 s.
pub fn client_builder() -> ClientBuilder {
    http_client().read_timeout(Duration::from_secs(90))
}

/// Returns the test cluster, accessed with Menagerie's service account.
pub fn test_cluster() -> ClusterConfig {
    ClusterConfig {
        kubeconfig: Some(kube::server_kubeconfig()),
        route: Route::Auto,
        opensaola_namespace: PACKAGE_NAMESPACE.into(),
        ..ClusterConfig::named("test".into())
    }
}

/// Returns the test cluster, limited to a namespace without ensembles.
pub fn empty_namespace() -> ClusterConfig {
    ClusterConfig { namespace: Some("default".into()), ..test_cluster() }
}

/// Returns the test cluster, limited to the namespace of the shared ensemble.
pub async fn shared_namespace() -> ClusterConfig {
    ClusterConfig { namespace: Some(Members::shared().await.namespace.clone()), ..test_cluster() }
}

/// Returns a configuration for tests, with short waits.
pub fn config(database_url: &str, clusters: Vec<ClusterConfig>) -> Config {
    Config {
        listen: SocketAddr::from(([127, 0, 0, 1], 0)),
        metrics_listen: None,
        public_url: None,
        database_url: database_url.into(),
        // Each connection starts a Postgres process with cold caches, which costs more than the
        // queries of most tests.
        database_connections: MIN_DATABASE_CONNECTIONS,
        site_root: None,
        clusters,
        local_addresses: Vec::new(),
        first_admin: Some(FirstAdminConfig {
            name: "admin".into(),
            password_file: None,
            password: Some(PASSWORD.into()),
        }),
        oidc: None,
        session: menagerie_core::config::SessionConfig {
            secure_cookie: false,
            ..Default::default()
        },
        probe: menagerie_core::config::ProbeConfig {
            survey_interval_s: 0,
            canary_interval_s: 0,
            ..Default::default()
        },
        operation: menagerie_core::config::OperationConfig {
            steady_s: 2,
            watch_s: 3,
            ..Default::default()
        },
        versions: vec![menagerie_model::actions::create::VersionOffer {
            version: "3.9.7".into(),
            image: "docker.io/local/zookeeper:3.9.7".into(),
            driver: Default::default(),
        }],
        limits: menagerie_core::config::LimitsConfig {
            per_second: 1_000,
            burst: 10_000,
            ..Default::default()
        },
        encryption_key_file: None,
        encryption_key: Some("a key for tests, as long as it must be".into()),
        znodes: menagerie_core::config::ZnodesConfig {
            secret: vec![menagerie_model::znodes::ZnodePath::parse("/secrets").unwrap()],
            measure_daily: false,
        },
        backup: Default::default(),
        history: menagerie_core::config::HistoryConfig { enabled: false },
        alerts: menagerie_core::config::AlertsConfig { enabled: false, receivers: Vec::new() },
        mail: None,
        prometheus: Vec::new(),
        log: Default::default(),
    }
}

/// Starts a server for the test cluster and signs in as its administrator.
pub async fn signed_in() -> (TestServer, TestDatabase) {
    signed_in_to(test_cluster()).await
}

/// Starts a server for this cluster configuration and signs in as its administrator.
///
/// Prefer this, with a namespace, to [`signed_in`]: a server that watches all namespaces also polls
/// the ensembles of every other test.
pub async fn signed_in_to(cluster: ClusterConfig) -> (TestServer, TestDatabase) {
    signed_in_with(vec![cluster], MIN_DATABASE_CONNECTIONS).await
}

/// Works like [`signed_in_to`], with the production pool. Tests of races need it, because a small
/// pool would queue their transactions.
pub async fn signed_in_with_full_pool(cluster: ClusterConfig) -> (TestServer, TestDatabase) {
    signed_in_with(vec![cluster], DEFAULT_DATABASE_CONNECTIONS).await
}

async fn signed_in_with(
    clusters: Vec<ClusterConfig>,
    database_connections: u32,
) -> (TestServer, TestDatabase) {
    let database = TestDatabase::new().await;
    database
        .store
        .ensure_first_admin("admin", &cheap_password_hash(), Clock.now())
        .await
        .expect("an administrator");
    let server =
        TestServer::start(Config { database_connections, ..config(&database.url(), clusters) })
            .await;
    server.sign_in().await;
    (server, database)
}

/// Hashes [`PASSWORD`] at the lowest cost, which a sign-in reads from the hash. Tests that call
/// [`TestServer::start`] directly get the production cost.
fn cheap_password_hash() -> String {
    let params = Params::new(Params::MIN_M_COST, Params::MIN_T_COST, Params::MIN_P_COST, None)
        .expect("valid costs");
    Argon2::from(params).hash_password(PASSWORD.as_bytes()).expect("a hash").to_string()
}

/// Waits until the server sees the shared ensemble serving, and returns its REST path.
pub async fn shared_ensemble_path(server: &TestServer) -> String {
    let shared = Members::shared().await;
    // Its objects are discovered before its members first respond, and znodes are only read through
    // a member that has responded.
    let is_serving = |status: &Arc<EnsembleStatus>| {
        status.name.namespace == shared.namespace && status.leader.is_some()
    };
    server
        .wait_until("the shared ensemble is serving", async || {
            server.app.services.state.statuses.statuses().iter().any(is_serving)
        })
        .await;
    format!("/ensembles/test/{}/zk", shared.namespace)
}

impl TestServer {
    /// Starts a server and waits until it has synced its clusters.
    pub async fn start(config: Config) -> Self {
        // The log is shown if the test fails. The first server of a process installs the
        // subscriber.
        let _ = tracing_subscriber::fmt()
            .with_max_level(tracing::Level::WARN)
            .with_ansi(false)
            .with_test_writer()
            .try_init();
        let stop = CancellationToken::new();
        let tasks = TaskTracker::new();
        let stall_timeout = Duration::from_secs(config.limits.stalled_s.into());
        let listener = TcpListener::bind(config.listen).await.expect("a free port");
        let app = server::build(config, &tasks, &stop).expect("the server starts");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        tokio::spawn(menagerie_middleware::serve(
            listener,
            app.router.clone(),
            stall_timeout,
            stop.clone(),
        ));
        let jar = Arc::new(Jar::default());
        let client = client_builder()
            .cookie_provider(jar.clone())
            .redirect(Policy::none())
            .build()
            .expect("a client");
        let started = Self { app, url, client, jar, stop };
        started
            .wait_until("the server is ready", async || {
                started.get("/readyz").await.status() == StatusCode::OK
            })
            .await;
        started
    }

    /// Shuts the server down, so that it leaves the operations to other replicas.
    pub fn stop(&self) {
        self.stop.cancel();
    }

    /// Sends a GET request with the client's cookies.
    pub async fn get(&self, path: &str) -> Response {
        self.client.get(format!("{}{path}", self.url)).send().await.expect("a response")
    }

    /// Posts a form as a same-origin page would.
    pub async fn post(&self, path: &str, form: &[(&str, &str)]) -> Response {
        self.client
            .post(format!("{}{path}", self.url))
            .header("sec-fetch-site", "same-origin")
            .form(form)
            .send()
            .await
            .expect("a response")
    }

    /// Signs in as the first administrator.
    pub async fn sign_in(&self) {
        // The account is created after the server is ready, and an earlier attempt would be counted
        // and audited as a failure.
        self.wait_until("there is an account", async || {
            self.app.services.store.has_accounts().await.unwrap_or(false)
        })
        .await;
        let post_login = || async {
            self.post("/login", &[("name", "admin"), ("password", PASSWORD), ("next", "/")]).await
        };
        self.wait_until("the first sign-in works", async || {
            post_login().await.headers().get("location").is_some_and(|to| to == "/")
        })
        .await;
    }

    /// Returns the `Location` header, or an empty string.
    pub fn location(response: &Response) -> String {
        response
            .headers()
            .get("location")
            .and_then(|to| to.to_str().ok())
            .unwrap_or_default()
            .to_owned()
    }

    /// Polls until the condition holds, for at most a minute.
    pub async fn wait_until(&self, description: &str, mut condition: impl AsyncFnMut() -> bool) {
        for _ in 0..600 {
            if condition().await {
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("gave up waiting until {description}");
    }
}
