//! A whole panel in this process, on a port of its own, with a browser-like client.

use std::{net::SocketAddr, sync::Arc, time::Duration};

use argon2::{Argon2, Params, PasswordHasher, password_hash::SaltString};
use menagerie_core::{
    clock::Clock,
    config::{ClusterConfig, Config, FirstAdminConfig, Route},
};
use menagerie_model::EnsembleStatus;
use reqwest::{Client, ClientBuilder, Response, StatusCode, cookie::Jar, redirect::Policy};
use server::{Panel, http};
use tokio::net::TcpListener;
use tokio_util::{sync::CancellationToken, task::TaskTracker};

use super::{kube, members::Members, postgres::TestDatabase};

pub const PASSWORD: &str = "correct horse battery staple";

/// Where packages of the platform are on the test node.
pub const PACKAGES: &str = "middleware-operator";

/// A running panel; it stops when dropped.
pub struct TestPanel {
    pub panel: Panel,
    pub url: String,
    pub client: Client,
    pub jar: Arc<Jar>,
    stop: CancellationToken,
}

impl Drop for TestPanel {
    fn drop(&mut self) {
        self.stop.cancel();
    }
}

/// A client whose test fails, and names the address, where an answer or the next part of one stays away: streams say something every 15 s.
pub fn patient() -> ClientBuilder {
    // No server of a test has a public certificate, and reading the system's roots is slow.
    Client::builder().read_timeout(Duration::from_secs(90)).tls_built_in_root_certs(false)
}

/// The cluster of the test node, as the panel may see it.
pub fn test_cluster() -> ClusterConfig {
    ClusterConfig {
        name: "test".into(),
        kubeconfig: Some(kube::panel_kubeconfig()),
        context: None,
        namespace: None,
        route: Route::Auto,
        opensaola_namespace: PACKAGES.into(),
    }
}

/// Returns the test cluster, limited to a namespace without ensembles.
pub fn empty_namespace() -> ClusterConfig {
    ClusterConfig { namespace: Some("default".into()), ..test_cluster() }
}

/// A configuration for tests: short waits, everything else as shipped.
pub fn config(database_url: &str, clusters: Vec<ClusterConfig>) -> Config {
    Config {
        listen: SocketAddr::from(([127, 0, 0, 1], 0)),
        metrics_listen: None,
        public_url: None,
        database_url: database_url.into(),
        site_root: None,
        clusters,
        first_admin: Some(FirstAdminConfig { name: "admin".into(), password_file: None, password: Some(PASSWORD.into()) }),
        oidc: None,
        session: menagerie_core::config::SessionConfig { secure_cookie: false, ..Default::default() },
        probe: menagerie_core::config::ProbeConfig { survey_interval_s: 0, ..Default::default() },
        operation: menagerie_core::config::OperationConfig { steady_s: 2, watch_s: 3, ..Default::default() },
        versions: vec![menagerie_model::action::create::VersionOffer {
            version: "3.9.4".into(),
            image: "docker.io/local/zookeeper:3.9.4".into(),
            driver: Default::default(),
        }],
        limits: menagerie_core::config::LimitsConfig { per_second: 1_000, burst: 10_000, ..Default::default() },
        encryption_key_file: None,
        encryption_key: Some("a key for tests, as long as it must be".into()),
        znodes: menagerie_core::config::ZnodesConfig {
            secret: vec![menagerie_model::znode::ZnodePath::parse("/secrets").unwrap()],
            measure_daily: false,
        },
        backup: Default::default(),
        history: menagerie_core::config::HistoryConfig { enabled: false },
        alerts: menagerie_core::config::AlertsConfig { enabled: false, receivers: Vec::new() },
        prometheus: Vec::new(),
        log: Default::default(),
    }
}

/// A panel on the test node with its administrator signed in.
pub async fn signed_in() -> (TestPanel, TestDatabase) {
    signed_in_to(test_cluster()).await
}

/// The same for a part of the cluster. Prefer it: a server that watches all namespaces also polls the ensembles of every other test.
pub async fn signed_in_to(cluster: ClusterConfig) -> (TestPanel, TestDatabase) {
    let database = TestDatabase::new().await;
    database.store.ensure_first_admin("admin", &cheap_password_hash(), Clock.now()).await.expect("an administrator");
    let panel = TestPanel::start(config(&database.url(), vec![cluster])).await;
    panel.sign_in().await;
    (panel, database)
}

/// Hashes [`PASSWORD`] at the lowest cost, which a sign-in reads from the hash. Tests that call [`TestPanel::start`] get the server's own.
fn cheap_password_hash() -> String {
    let params = Params::new(Params::MIN_M_COST, Params::MIN_T_COST, Params::MIN_P_COST, None).expect("valid costs");
    let salt = SaltString::encode_b64(&[0; 16]).expect("a valid salt");
    Argon2::from(params).hash_password(PASSWORD.as_bytes(), &salt).expect("a hash").to_string()
}

/// The REST address of the shared ensemble, once the panel has heard it serve.
pub async fn known(panel: &TestPanel) -> String {
    let shared = Members::shared().await;
    // Its objects come before its members' first answers, and znodes are read only through a member that has answered.
    let serves = |status: &Arc<EnsembleStatus>| status.name.namespace == shared.namespace && status.leader.is_some();
    panel.until("an ensemble is known to serve", async || panel.panel.services.present.board.statuses().iter().any(serves)).await;
    format!("/ensembles/test/{}/zk", shared.namespace)
}

impl TestPanel {
    /// Starts a panel and waits until it has read its clusters.
    pub async fn start(config: Config) -> Self {
        let _ = rustls::crypto::ring::default_provider().install_default();
        // Shown if the test fails. The first server of a process sets it up.
        let _ = tracing_subscriber::fmt().with_max_level(tracing::Level::WARN).with_ansi(false).with_test_writer().try_init();
        let (stop, tasks) = (CancellationToken::new(), TaskTracker::new());
        let stalled = Duration::from_secs(config.limits.stalled_s.into());
        let listener = TcpListener::bind(config.listen).await.expect("a free port");
        let panel = server::build(config, &tasks, &stop).expect("the panel starts");
        let url = format!("http://{}", listener.local_addr().expect("an address"));
        let (router, stopped) = (panel.router.clone(), stop.clone());
        tokio::spawn(async move {
            axum::serve(http::listener::patient(listener, stalled), http::make_service(router))
                .with_graceful_shutdown(stopped.cancelled_owned())
                .await
        });
        let jar = Arc::new(Jar::default());
        let client = patient().cookie_provider(jar.clone()).redirect(Policy::none()).build().expect("a client");
        let started = Self { panel, url, client, jar, stop };
        started.until("the panel is ready", async || started.get("/readyz").await.status() == StatusCode::OK).await;
        started
    }

    /// A GET with the client's cookies.
    pub async fn get(&self, path: &str) -> Response {
        self.client.get(format!("{}{path}", self.url)).send().await.expect("an answer")
    }

    /// A form as our own page would send it.
    pub async fn post(&self, path: &str, form: &[(&str, &str)]) -> Response {
        self.client.post(format!("{}{path}", self.url)).header("sec-fetch-site", "same-origin").form(form).send().await.expect("an answer")
    }

    /// Signs in as the first administrator.
    pub async fn sign_in(&self) {
        // The account is created after the server is ready, and an earlier attempt would be counted and audited as a failure.
        self.until("there is an account", async || self.panel.services.store.has_accounts().await.unwrap_or(false)).await;
        let until = || async { self.post("/login", &[("name", "admin"), ("password", PASSWORD), ("next", "/")]).await };
        self.until("the first sign-in works", async || until().await.headers().get("location").is_some_and(|to| to == "/")).await;
    }

    /// Where an answer leads.
    pub fn leads_to(response: &Response) -> String {
        response.headers().get("location").and_then(|to| to.to_str().ok()).unwrap_or_default().to_owned()
    }

    /// Waits for something that comes by itself, at most a minute.
    pub async fn until(&self, what: &str, mut holds: impl AsyncFnMut() -> bool) {
        for _ in 0..600 {
            if holds().await {
                return;
            }
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
        panic!("gave up waiting until {what}");
    }
}
