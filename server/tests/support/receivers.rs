//! Alert receivers on loopback: a recording webhook, and a real Alertmanager, mail server and
//! Prometheus.

use std::{
    net::SocketAddr,
    process::{Child, Stdio},
    sync::{
        Arc,
        atomic::{AtomicU16, Ordering},
    },
};

use axum::{
    Router,
    http::{HeaderMap, StatusCode},
    routing::post,
};
use menagerie_core::{
    clock::Clock,
    config::{ReceiverConfig, ReceiverKind},
    tls::http_client,
};
use menagerie_model::{
    alerts::{
        DeliveryError,
        notice::{Notice, NoticeKind},
        receiver::Topic,
    },
    audit::AuditAction,
};
use parking_lot::Mutex;
use serde_json::Value;
use tempfile::TempDir;
use tokio::{net::TcpListener, task::JoinHandle};

use super::{
    authority::Authority,
    environment::program,
    operations::wait_until,
    postgres::TestDatabase,
    process::{ServerProcess, free_address},
    test_server::empty_namespace,
};

pub const SECRET: &str = "what only the receiver knows";

pub fn receiver(name: &str, kind: ReceiverKind, url: &str) -> ReceiverConfig {
    ReceiverConfig {
        name: name.into(),
        kind,
        url: Some(url.into()),
        secret: Some(SECRET.into()),
        ..ReceiverConfig::default()
    }
}

/// Returns a notice about mei's request `r1`, a restart.
pub fn notice(kind: NoticeKind, scope: &str) -> Notice {
    Notice {
        kind,
        at: Clock.now(),
        scope: scope.parse().unwrap(),
        request: Some("r1".into()),
        operation: None,
        actor: "mei".into(),
        action: AuditAction::Restart,
        reason: "CHG-1".into(),
        is_aborted: false,
    }
}

/// Has a server send one notice of an override to these receivers of its file, each a name and TOML
/// keys. Returns their errors.
///
/// The server is a process of its own, because the authority to trust comes from the environment.
pub async fn deliver_override(
    authority: &Authority,
    receivers: &[(&str, String)],
) -> Vec<Option<DeliveryError>> {
    let database = TestDatabase::new().await;
    let cluster = empty_namespace();
    let listen = free_address();
    let mut config = format!(
        "listen = '{listen}'\ndatabase_url = '{}'\nlog = {{ filter = 'error' }}\nclusters = [{{ \
         name = 'test', kubeconfig = '{}', namespace = '{}' }}]\n[alerts]\nenabled = false\n",
        database.url(),
        cluster.kubeconfig.unwrap().display(),
        cluster.namespace.unwrap(),
    );
    for (name, keys) in receivers {
        config += &format!("[[alerts.receivers]]\nname = '{name}'\n{keys}\n");
        database.store.subscribe(name, &[Topic::Requests]).await.unwrap();
    }
    database.store.enqueue_notice(&notice(NoticeKind::Overridden, "test/orders/zk")).await.unwrap();
    let ca_file = tempfile::NamedTempFile::new().unwrap();
    std::fs::write(&ca_file, &authority.certificate).unwrap();
    let _server = ServerProcess::start_prepared(listen, &config, |command| {
        command.env("SSL_CERT_FILE", ca_file.path()).env("NO_PROXY", "127.0.0.1")
    });

    let mut errors = Vec::new();
    for (name, _) in receivers {
        let delivery = async || {
            database
                .store
                .deliveries(None)
                .await
                .unwrap()
                .into_iter()
                .find(|delivery| delivery.receiver == *name)
        };
        wait_until("a delivery is attempted", 60, async || delivery().await.is_some()).await;
        errors.push(delivery().await.unwrap().error);
    }
    errors
}

/// A webhook that records its requests.
pub struct Webhook {
    pub url: String,
    /// The HTTP status of its responses.
    pub status: Arc<AtomicU16>,
    requests: Arc<Mutex<Vec<(HeaderMap, String)>>>,
    task: JoinHandle<()>,
}

impl Webhook {
    pub async fn start(status: u16) -> Self {
        let status = Arc::new(AtomicU16::new(status));
        let requests = Arc::<Mutex<Vec<_>>>::default();
        let shared_status = status.clone();
        let shared_requests = requests.clone();
        let handler = async move |headers: HeaderMap, body: String| {
            shared_requests.lock().push((headers, body));
            StatusCode::from_u16(shared_status.load(Ordering::SeqCst)).unwrap()
        };
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let url = format!("http://{}/hooks/hunter2", listener.local_addr().unwrap());
        let task = tokio::spawn(async {
            axum::serve(listener, Router::new().route("/hooks/hunter2", post(handler)))
                .await
                .unwrap()
        });
        Self { url, status, requests, task }
    }

    /// Returns the headers and body of every request so far.
    pub fn requests(&self) -> Vec<(HeaderMap, String)> {
        self.requests.lock().clone()
    }

    /// Returns the alerts in all requests so far.
    pub fn alerts(&self) -> Vec<Value> {
        self.requests()
            .iter()
            .flat_map(|(_, body)| {
                serde_json::from_str::<Value>(body).unwrap()["alerts"].as_array().unwrap().clone()
            })
            .collect()
    }

    /// Returns the state of each alert, in order of arrival.
    pub fn states(&self) -> Vec<String> {
        self.alerts().iter().map(|alert| alert["state"].as_str().unwrap().to_owned()).collect()
    }
}

impl Drop for Webhook {
    fn drop(&mut self) {
        self.task.abort();
    }
}

/// A third-party server with an HTTP API. It is killed when dropped.
pub struct Tool {
    pub url: String,
    child: Child,
    _folder: TempDir,
}

impl Tool {
    pub async fn alertmanager() -> Self {
        let folder = tempfile::tempdir().unwrap();
        let address = free_address();
        std::fs::write(
            folder.path().join("alertmanager.yml"),
            "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n",
        )
        .unwrap();
        let flags = [
            "--config.file=alertmanager.yml",
            "--storage.path=data",
            "--cluster.listen-address=",
            &format!("--web.listen-address={address}"),
        ];
        Self::start("alertmanager", &flags, folder, address, "/-/ready").await
    }

    /// Starts Mailpit on this SMTP address. It accepts the user `menagerie`, whose password is
    /// `SECRET` with hyphens for spaces.
    pub async fn mailpit(smtp: SocketAddr) -> Self {
        Self::start_mailpit(smtp, tempfile::tempdir().unwrap(), &["--smtp-auth-allow-insecure"])
            .await
    }

    /// Like [`Self::mailpit`], but requires encryption. `mode` is `starttls` or `tls`.
    pub async fn mailpit_with_tls(smtp: SocketAddr, authority: &Authority, mode: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("tls.pem"), authority.issue_for_loopback()).unwrap();
        Self::start_mailpit(
            smtp,
            folder,
            &[
                "--smtp-tls-cert=tls.pem",
                "--smtp-tls-key=tls.pem",
                &format!("--smtp-require-{mode}"),
            ],
        )
        .await
    }

    async fn start_mailpit(smtp: SocketAddr, folder: TempDir, tls_flags: &[&str]) -> Self {
        let address = free_address();
        std::fs::write(
            folder.path().join("users"),
            format!("menagerie:{}\n", SECRET.replace(' ', "-")),
        )
        .unwrap();
        let http = format!("--listen={address}");
        let smtp = format!("--smtp={smtp}");
        let flags = [
            &http,
            &smtp,
            "--smtp-auth-file=users",
            "--smtp-disable-rdns",
            "--disable-version-check",
        ];
        Self::start("mailpit", &[&flags[..], tls_flags].concat(), folder, address, "/readyz").await
    }

    /// Starts Prometheus with the chart's rules, backfilled with these OpenMetrics samples.
    pub async fn prometheus(samples: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let address = free_address();
        let rules = concat!(env!("CARGO_MANIFEST_DIR"), "/../deploy/chart/files/rules.yaml");
        std::fs::write(folder.path().join("prometheus.yml"), format!("rule_files: [{rules:?}]\n"))
            .unwrap();
        std::fs::write(folder.path().join("past"), format!("{samples}# EOF\n")).unwrap();
        let backfill = [
            "tsdb",
            "create-blocks-from",
            "openmetrics",
            "--max-block-duration=720h",
            "past",
            "data",
        ];
        let output =
            program("promtool").args(backfill).current_dir(folder.path()).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let flags = [
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--query.lookback-delta=1h",
            &format!("--web.listen-address={address}"),
        ];
        Self::start("prometheus", &flags, folder, address, "/-/ready").await
    }

    async fn start(
        name: &str,
        flags: &[&str],
        folder: TempDir,
        address: SocketAddr,
        ready_path: &str,
    ) -> Self {
        let child = program(name)
            .args(flags)
            .current_dir(folder.path())
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        let this = Self { url: format!("http://{address}"), child, _folder: folder };
        wait_until(name, 120, async || {
            http_client()
                .build()
                .unwrap()
                .get(format!("{}{ready_path}", this.url))
                .send()
                .await
                .is_ok_and(|response| response.status() == 200)
        })
        .await;
        this
    }

    pub async fn get(&self, path: &str) -> Value {
        http_client()
            .build()
            .unwrap()
            .get(format!("{}{path}", self.url))
            .send()
            .await
            .unwrap()
            .json()
            .await
            .unwrap()
    }
}

impl Drop for Tool {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}
