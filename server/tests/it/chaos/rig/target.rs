//! The target of a move, and the requests that copy into it.

use std::{net::SocketAddr, path::PathBuf};

use menagerie_core::observed::ProbeOutcome;
use rustix::process::Signal;
use serde_json::{Value, json};

use super::{ENSEMBLE, Interruption, Outcome, Request, Rig, get, has_stopped, post, signal};
use crate::support::{
    ensemble::TestEnsemble, loopback::server_folder, members::srvr, move_target::start_target,
    operations::wait_until, users::ApiClient,
};

/// An ensemble of one member, which keeps its address when it starts again.
pub struct Target {
    ensemble: TestEnsemble,
    address: SocketAddr,
}

impl Target {
    pub async fn start() -> Self {
        let ensemble = start_target().await;
        wait_until("the target has an address", 60, async || {
            !ensemble.client_address().await.is_empty()
        })
        .await;
        let address = ensemble.client_address().await.parse().unwrap();
        Self { ensemble, address }
    }

    pub fn connect_string(&self) -> String {
        self.address.to_string()
    }

    /// Continues the table `[backup]` of Menagerie's configuration, and adds the cluster.
    pub(super) fn to_config(&self) -> String {
        let cluster = self.ensemble.cluster();
        format!(
            "ensembles = []
             [[clusters]]
             name = '{}'
             kubeconfig = '{}'
             namespace = '{}'",
            cluster.name,
            cluster.kubeconfig.as_ref().unwrap().display(),
            self.ensemble.namespace
        )
    }

    pub(super) fn pid_file(&self) -> PathBuf {
        server_folder(&self.ensemble.namespace, 0).join("pid")
    }

    /// Also deletes the pod, because the fake kubelet restarts no container.
    pub(super) async fn kill(&self) {
        signal(&self.pid_file(), Signal::KILL);
        self.ensemble.pods().delete("zk-0", &Default::default()).await.unwrap();
    }

    pub(super) async fn wait_until_serving(&self, admin: &ApiClient) {
        let path = format!("/ensembles/{}", self.ensemble.name());
        wait_until("the target serves", 120, async || {
            self.count_znodes().await.is_some() && admin.get(&path).await.1["health"] == "serves"
        })
        .await;
    }

    /// Opens no session, which a copy would take for a client.
    async fn count_znodes(&self) -> Option<u64> {
        match srvr(self.address).await {
            ProbeOutcome::Serving { srvr, .. } => Some(srvr.znodes),
            _ => None,
        }
    }
}

impl Rig {
    pub fn target(&self) -> &Target {
        self.target.as_ref().expect("the rig has a target")
    }

    /// Begins a move with counters, and waits for its rehearsal.
    pub async fn begin_move(&self) {
        let path = format!("{ENSEMBLE}/moves");
        let into = self.target().ensemble.name().to_string();
        let body = json!({ "into": into, "withCounters": true, "reason": "chaos" });
        let (status, mut state) = post(&self.admin, &path, &body).await;
        assert_eq!(status, 201, "{state}");
        wait_until("the rehearsal ends", 120, async || {
            state = get(&self.admin, &path).await["items"][0].take();
            state["stage"] != "rehearsing"
        })
        .await;
        assert!(state["stage"] == "waiting" && state["failure"].is_null(), "{state}");
        // The operation holds its lock for a moment longer.
        let url = self.find_last_operation().await;
        wait_until("its operation ends", 60, async || has_stopped(&get(&self.admin, &url).await))
            .await;
    }

    /// Starts a copy, interrupts it after its first write, and follows it to its end.
    pub async fn copy_move(&mut self, interruption: Option<Interruption>) -> Outcome {
        let request = Request {
            action: "copy_move",
            path: format!("{ENSEMBLE}/moves/copy"),
            body: json!({}),
            write_step: 0,
        };
        let earlier = self.target().count_znodes().await;
        let (status, response) = post(&self.admin, &request.path, &request.body).await;
        assert_eq!(status, 200, "{response}");
        let url = self.find_last_operation().await;
        wait_until("the copy writes or ends", 120, async || {
            self.target().count_znodes().await != earlier
                || has_stopped(&get(&self.admin, &url).await)
        })
        .await;
        self.follow(&request, &url, interruption).await
    }

    pub async fn finish_move(&self) -> (u16, Value) {
        post(&self.admin, &format!("{ENSEMBLE}/moves/finish"), &json!({})).await
    }

    /// Returns the URL of the newest operation.
    async fn find_last_operation(&self) -> String {
        let operations = get(&self.admin, "/operations").await;
        format!("/operations/{}", operations["items"][0]["id"].as_str().unwrap())
    }
}
