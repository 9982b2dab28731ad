//! An ensemble whose members can be made to diverge, and a server that watches it.

use std::{
    fs::{self, File},
    io::Read,
    net::SocketAddr,
    os::unix::fs::FileExt,
    path::PathBuf,
    process::Command,
    sync::Arc,
};

use kube::{ResourceExt, api::DeleteParams};
use menagerie_core::{
    config::Config,
    observed::{Mode, ProbeOutcome},
};
use menagerie_model::{
    EnsembleStatus, MyId, actions::intent::Intent, ensemble::finding::Finding, plan::Plan,
};
use menagerie_service::Services;
use serde_json::Value;
use tempfile::TempDir;

use crate::support::{
    ensemble::{EnsembleOptions, TestEnsemble},
    kazoo::kazoo,
    loopback::server_folder,
    members::srvr,
    operations::{admin, wait_until, wait_until_healthy},
    postgres::TestDatabase,
    test_server::{TestServer, config, test_cluster},
};

/// These have the same Adler-32 checksum, so one can replace the other in a transaction log.
pub const ORIGINAL: &str = "mark-777";
pub const ALTERED: &str = "mark-858";
/// The rest of a log is preallocated.
const MAX_LOG_BYTES: u64 = 8 << 20;

pub struct Fixture {
    pub server: TestServer,
    pub ensemble: TestEnsemble,
    pub size: MyId,
    pub backups: TempDir,
    pub database: TestDatabase,
}

impl Fixture {
    pub async fn start(size: MyId, zoo_cfg: &'static str) -> Self {
        let ensemble = TestEnsemble::with_options(
            &test_cluster(),
            size,
            &EnsembleOptions { zoo_cfg, ..Default::default() },
        )
        .await;
        let database = TestDatabase::new().await;
        let backups = tempfile::tempdir().unwrap();
        let server = TestServer::start(server_config(&database, &ensemble, &backups)).await;
        wait_until_healthy(&server.app.services, &ensemble.name()).await;
        Self { server, ensemble, size, backups, database }
    }

    pub async fn restart_server_on(self, database: TestDatabase) -> Self {
        Self { database, ..self }.restart_server().await
    }

    pub async fn restart_server(self) -> Self {
        let Self { server, ensemble, size, backups, database } = self;
        drop(server);
        let server = TestServer::start(server_config(&database, &ensemble, &backups)).await;
        let has_leader = async || {
            server
                .app
                .services
                .lookup()
                .status_of(&ensemble.name())
                .is_ok_and(|status| status.leader.is_some())
        };
        wait_until("the new server sees the leader", 30, has_leader).await;
        Self { server, ensemble, size, backups, database }
    }

    pub fn services(&self) -> &Services {
        &self.server.app.services
    }

    pub fn status(&self) -> Arc<EnsembleStatus> {
        self.services().lookup().status_of(&self.ensemble.name()).unwrap()
    }

    pub fn differences(&self) -> Vec<Finding> {
        self.status()
            .findings
            .iter()
            .filter(|finding| finding.is_data_difference())
            .cloned()
            .collect()
    }

    pub fn others(&self, myid: MyId) -> Vec<MyId> {
        (1..=self.size).filter(|other| *other != myid).collect()
    }

    pub async fn plan_replace(&self, myid: MyId) -> Plan {
        self.services()
            .actions()
            .plan(&admin(), &self.ensemble.name(), &Intent::Replace { myid })
            .await
            .unwrap()
    }

    pub async fn address(&self, myid: MyId) -> Option<SocketAddr> {
        let ip = self.ensemble.pods().get_opt(&pod_name(myid)).await.unwrap()?.status?.pod_ip?;
        Some(SocketAddr::new(ip.parse().unwrap(), 2181))
    }

    /// Runs Python with a client of this one member.
    pub async fn kazoo(&self, myid: MyId, lines: &[&str]) -> Value {
        kazoo(&self.address(myid).await.unwrap().to_string(), "/", lines).await
    }

    /// Asks the member itself.
    pub async fn mode(&self, myid: MyId) -> Option<Mode> {
        if let ProbeOutcome::Serving { mode, .. } = srvr(self.address(myid).await?).await {
            Some(mode)
        } else {
            None
        }
    }

    /// Returns the highest ID in this mode. Among followers, that one wins the next election.
    pub async fn highest(&self, mode: Mode) -> MyId {
        for myid in (1..=self.size).rev() {
            if self.mode(myid).await == Some(mode) {
                return myid;
            }
        }
        panic!("no member is a {mode:?}");
    }

    /// Waits until all members serve again.
    pub async fn restart(&self, myid: MyId) {
        let (pods, name) = (self.ensemble.pods(), pod_name(myid));
        let old_uid = pods.get(&name).await.unwrap().uid();
        pods.delete(&name, &DeleteParams::default()).await.unwrap();
        wait_until("the pod is new", 60, async || {
            pods.get_opt(&name).await.unwrap().is_some_and(|pod| pod.uid() != old_uid)
        })
        .await;
        for myid in 1..=self.size {
            wait_until("all members serve", 60, async || self.mode(myid).await.is_some()).await;
        }
    }

    /// Kills the member's server. The fake kubelet doesn't start it again.
    pub fn kill(&self, myid: MyId) {
        let pid = fs::read_to_string(self.folder(myid).join("pid")).unwrap();
        assert!(Command::new("kill").args(["-9", &pid]).status().unwrap().success());
    }

    /// Alters the last [`ORIGINAL`] in a member's log, and restarts the member so that it replays
    /// that.
    pub async fn diverge(&self, myid: MyId) {
        // A member logs in order, so this session's end follows the transaction into the file.
        self.kazoo(myid, &["zk.create('/logged'); zk.delete('/logged')"]).await;
        let logs = fs::read_dir(self.folder(myid).join("data/log/version-2"))
            .unwrap()
            .map(|entry| entry.unwrap().path());
        let path = logs.max_by_key(|path| path.metadata().unwrap().modified().unwrap()).unwrap();
        let file = File::options().read(true).write(true).open(path).unwrap();
        let mut log = Vec::new();
        (&file).take(MAX_LOG_BYTES).read_to_end(&mut log).unwrap();
        let offset = log
            .windows(ORIGINAL.len())
            .rposition(|bytes| bytes == ORIGINAL.as_bytes())
            .expect("the transaction is in the log");
        file.write_all_at(ALTERED.as_bytes(), offset as u64).unwrap();
        self.restart(myid).await;
    }

    /// Waits until this member is named alone. Fails as soon as another is named, or could be
    /// replaced.
    pub async fn wait_until_named(&self, myid: MyId) {
        let is_named = async || {
            let status = self.status();
            for other in self.others(myid) {
                assert!(
                    !status.findings.contains(&Finding::MemberDiverged { myid: other }),
                    "{:?}",
                    status.findings
                );
                assert_ne!(status.outlier(), Some(other));
            }
            self.differences() == [Finding::MemberDiverged { myid }]
        };
        wait_until("the diverged member is named", 60, is_named).await;
    }

    fn folder(&self, myid: MyId) -> PathBuf {
        server_folder(&self.ensemble.namespace, myid as u8 - 1)
    }
}

pub fn pod_name(myid: MyId) -> String {
    format!("zk-{}", myid - 1)
}

fn server_config(database: &TestDatabase, ensemble: &TestEnsemble, backups: &TempDir) -> Config {
    let mut config = config(&database.url(), vec![ensemble.cluster()]);
    config.backup.folder = Some(backups.path().into());
    config.backup.ensembles = Vec::new();
    config.probe.survey_interval_s = 3_600;
    config.probe.mntr_interval_ms = 2_000;
    config
}
