//! Alert receivers on loopback: a recording webhook, and a real Alertmanager, mail server and Prometheus.

use std::{
    net::SocketAddr,
    process::{Child, Stdio},
    sync::{
        Arc, Mutex,
        atomic::{AtomicU16, Ordering},
    },
};

use axum::{
    Router,
    http::{HeaderMap, StatusCode},
    routing::post,
};
use menagerie_core::config::{ReceiverConfig, ReceiverKind};
use serde_json::Value;
use tempfile::TempDir;
use tokio::{net::TcpListener, task::JoinHandle};

use super::{environment::program, operations::until, process::free};

pub const SECRET: &str = "what only the receiver knows";

pub fn receiver(name: &str, kind: ReceiverKind, url: &str) -> ReceiverConfig {
    ReceiverConfig { name: name.into(), kind, url: Some(url.into()), secret: Some(SECRET.into()), ..ReceiverConfig::default() }
}

/// A webhook that records its requests.
pub struct Hook {
    pub url: String,
    /// The HTTP status of its responses.
    pub status: Arc<AtomicU16>,
    heard: Arc<Mutex<Vec<(HeaderMap, String)>>>,
    serving: JoinHandle<()>,
}

impl Hook {
    pub async fn answering(status: u16) -> Self {
        let (status, heard) = (Arc::new(AtomicU16::new(status)), Arc::<Mutex<Vec<_>>>::default());
        let (answer, kept) = (status.clone(), heard.clone());
        let hear = async move |headers: HeaderMap, body: String| {
            kept.lock().unwrap().push((headers, body));
            StatusCode::from_u16(answer.load(Ordering::SeqCst)).unwrap()
        };
        let listener = TcpListener::bind(("127.0.0.1", 0)).await.unwrap();
        let url = format!("http://{}/hooks/hunter2", listener.local_addr().unwrap());
        let serving = tokio::spawn(async { axum::serve(listener, Router::new().route("/hooks/hunter2", post(hear))).await.unwrap() });
        Self { url, status, heard, serving }
    }

    /// Returns the headers and body of every request so far.
    pub fn heard(&self) -> Vec<(HeaderMap, String)> {
        self.heard.lock().unwrap().clone()
    }

    /// Returns the alerts in all requests so far.
    pub fn alerts(&self) -> Vec<Value> {
        self.heard()
            .iter()
            .flat_map(|(_, body)| serde_json::from_str::<Value>(body).unwrap()["alerts"].as_array().unwrap().clone())
            .collect()
    }

    /// Returns the state of each alert, in order of arrival.
    pub fn states(&self) -> Vec<String> {
        self.alerts().iter().map(|alert| alert["state"].as_str().unwrap().to_owned()).collect()
    }
}

impl Drop for Hook {
    fn drop(&mut self) {
        self.serving.abort();
    }
}

/// A third-party server with an HTTP API. It is killed when dropped.
pub struct Tool {
    pub url: String,
    child: Child,
    _files: TempDir,
}

impl Tool {
    pub async fn alertmanager() -> Self {
        let (files, at) = (tempfile::tempdir().unwrap(), free());
        std::fs::write(files.path().join("alertmanager.yml"), "route: {receiver: nobody}\nreceivers: [{name: nobody}]\n").unwrap();
        let flags =
            ["--config.file=alertmanager.yml", "--storage.path=data", "--cluster.listen-address=", &format!("--web.listen-address={at}")];
        Self::start("alertmanager", &flags, files, at, "/-/ready").await
    }

    /// Starts Mailpit on this SMTP address. It accepts the user `menagerie`, whose password is `SECRET` with hyphens for spaces.
    pub async fn mailpit(smtp: SocketAddr) -> Self {
        let (files, at) = (tempfile::tempdir().unwrap(), free());
        std::fs::write(files.path().join("users"), format!("menagerie:{}\n", SECRET.replace(' ', "-"))).unwrap();
        let (http, smtp) = (format!("--listen={at}"), format!("--smtp={smtp}"));
        let flags =
            [&http, &smtp, "--smtp-auth-file=users", "--smtp-auth-allow-insecure", "--smtp-disable-rdns", "--disable-version-check"];
        Self::start("mailpit", &flags, files, at, "/readyz").await
    }

    /// Starts Prometheus with the chart's rules, backfilled with these OpenMetrics samples.
    pub async fn prometheus(samples: &str) -> Self {
        let (files, at) = (tempfile::tempdir().unwrap(), free());
        let rules = concat!(env!("CARGO_MANIFEST_DIR"), "/../deploy/chart/files/rules.yaml");
        std::fs::write(files.path().join("prometheus.yml"), format!("rule_files: [{rules:?}]\n")).unwrap();
        std::fs::write(files.path().join("past"), format!("{samples}# EOF\n")).unwrap();
        let fill = ["tsdb", "create-blocks-from", "openmetrics", "--max-block-duration=720h", "past", "data"];
        let filled = program("promtool").args(fill).current_dir(files.path()).output().unwrap();
        assert!(filled.status.success(), "{filled:?}");
        let flags = [
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--query.lookback-delta=1h",
            &format!("--web.listen-address={at}"),
        ];
        Self::start("prometheus", &flags, files, at, "/-/ready").await
    }

    async fn start(name: &str, flags: &[&str], files: TempDir, at: SocketAddr, ready: &str) -> Self {
        let child = program(name).args(flags).current_dir(files.path()).stdout(Stdio::null()).stderr(Stdio::null()).spawn().unwrap();
        let this = Self { url: format!("http://{at}"), child, _files: files };
        until(name, 120, async || reqwest::get(format!("{}{ready}", this.url)).await.is_ok_and(|answer| answer.status() == 200)).await;
        this
    }

    pub async fn get(&self, path: &str) -> Value {
        reqwest::get(format!("{}{path}", self.url)).await.unwrap().json().await.unwrap()
    }
}

impl Drop for Tool {
    fn drop(&mut self) {
        drop(self.child.kill());
        drop(self.child.wait());
    }
}
