//! Moves with counters, from a server outside Kubernetes into an ensemble on loopback. Results are
//! read with kazoo.

mod differences;
mod late_writes;
mod operations;
mod quotas;
mod restored_source;
mod target_writes;
mod versions;
mod volume;

use std::{fs, path::PathBuf};

use serde_json::{Value, json};

use crate::support::{
    ensemble::TestEnsemble,
    kazoo::kazoo,
    loopback::{LoopbackEnsemble, Server, ServerConfig, server_folder},
    machines::{allow, save_address},
    move_target::start_target,
    operations::{wait_until, wait_until_healthy},
    postgres::TestDatabase,
    shell::Shell,
    test_server::{TestServer, config},
    users::{ApiClient, api_client},
};

const SOURCE: &str = "by_address/vm/zk";

/// A standalone server that keeps its address when it starts again.
struct Source {
    addresses: LoopbackEnsemble,
    /// Its `version-2` folder.
    files: PathBuf,
    server: Option<Server>,
}

impl Source {
    fn new() -> Self {
        let name = format!("source-{}", uuid::Uuid::now_v7());
        let mut source = Self {
            addresses: LoopbackEnsemble::new(&name),
            files: server_folder(&name, 0).join("data/version-2"),
            server: None,
        };
        source.start();
        source
    }

    fn start(&mut self) {
        let ip = self.addresses.address(0);
        let zoo_cfg = format!(
            "tickTime=2000\ndataDir=/data\nclientPort=2181\nclientPortAddress={ip}\n\
             4lw.commands.whitelist=*\nadmin.enableServer=false\n"
        );
        let jvm_flags = ["-Dzookeeper.preAllocSize=64", "-Dznode.container.checkIntervalMs=500"]
            .map(str::to_owned)
            .into();
        let config = ServerConfig {
            version: "3.9.7".into(),
            files: [("zoo.cfg".into(), zoo_cfg)].into(),
            jvm_flags,
        };
        self.server = Some(self.addresses.start(0, &config));
    }

    fn address(&self) -> String {
        format!("{}:2181", self.addresses.address(0))
    }
}

impl Drop for Source {
    fn drop(&mut self) {
        self.server = None;
        drop(fs::remove_dir_all(&self.files));
    }
}

struct Fixture {
    server: TestServer,
    admin: ApiClient,
    shell: Shell,
    source: Source,
    target: TestEnsemble,
    database: TestDatabase,
}

impl Fixture {
    /// Starts a source on which these lines of Python have run, and an empty target.
    async fn new(lines: &[&str]) -> Self {
        let source = Source::new();
        let (database, target) = tokio::join!(TestDatabase::new(), start_target());
        let server = TestServer::start(config(&database.url(), vec![target.cluster()])).await;
        server.sign_in().await;
        let admin = api_client(&server, "admin", "*").await;
        wait_until_healthy(&server.app.services, &target.name()).await;
        kazoo(&source.address(), "/", lines).await;
        allow(&admin, &source.addresses.address(0).to_string()).await;
        assert_eq!(
            save_address(&admin, "zk", &json!({"connectString": source.address()})).await.0,
            200
        );
        wait_until("the source serves", 60, async || {
            admin.get(&format!("/ensembles/{SOURCE}")).await.1["health"] == "serves"
        })
        .await;
        Self {
            shell: Shell::new(&server.url, &admin.secret),
            server,
            admin,
            source,
            target,
            database,
        }
    }

    async fn on_source(&self, lines: &[&str]) -> Value {
        kazoo(&self.source.address(), "/", lines).await
    }

    async fn on_target(&self, lines: &[&str]) -> Value {
        kazoo(&self.target.client_address().await, "/", lines).await
    }

    /// Runs `menagerie move STEP`.
    async fn run(&self, step: &str) -> (i32, String) {
        let target = self.target.name().to_string();
        let options: &[&str] = match step {
            "begin" => &["--into", &target, "--with-counters", "--reason", "a test"],
            "check" => &["--into", &target, "--with-counters"],
            _ => &[],
        };
        self.shell.run(&[&["move", step, SOURCE], options].concat()).await
    }

    async fn succeed(&self, step: &str) -> String {
        let (code, output) = self.run(step).await;
        assert_eq!(code, 0, "{step}: {output}");
        output
    }

    async fn assert_fails(&self, step: &str, expected: &str) {
        let (code, output) = self.run(step).await;
        assert!(
            code != 0 && output.contains(expected),
            "{step} should fail with `{expected}`: {code} {output}"
        );
    }

    async fn read_move(&self) -> Value {
        self.admin.get(&format!("/ensembles/{SOURCE}/moves")).await.1["items"][0].take()
    }
}
