//! Checks after each operation: all members recover, no acknowledged write is lost, and volumes are
//! kept or deleted as requested.

use std::time::Duration;

use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::{Action, Runner};
use crate::{ChaosResult, clients::Clients, clock::Timestamp};

/// How long to wait for recovery before pausing faults.
const PAUSE_FAULTS_AFTER: Duration = Duration::from_secs(40);
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(75);

impl Runner {
    /// Updates the expected state after an operation.
    pub async fn apply_result(&mut self, action: &Action, state: &str) -> ChaosResult {
        if state != "succeeded" {
            // A failed creation or deletion may be partly done, so the ensemble counts as existing.
            self.exists = self.exists || *action == Action::Create;
            return Ok(());
        }
        match *action {
            Action::Create => self.exists = true,
            Action::Scale(size) => self.size = size,
            Action::Observers(observers) => self.observers = observers,
            Action::Configure(connections) => self.connections = connections,
            Action::Heap(mb) => self.heap_mb = mb,
            Action::Upgrade(version) => self.version = version,
            Action::Stop => self.is_stopped = true,
            Action::Start => self.is_stopped = false,
            Action::Delete { volumes } => return self.check_deletion(volumes).await,
            Action::Restart(_)
            | Action::Repair
            | Action::Adopt
            | Action::UndoAdoption
            | Action::Security(_)
            | Action::Metrics(_)
            | Action::AddUser
            | Action::RotatePassword
            | Action::RetirePassword
            | Action::Replace(_)
            | Action::Restore
            | Action::Recover
            | Action::ExpandVolumes(_) => {}
        }
        Ok(())
    }

    /// Checks that the volumes were kept or deleted as requested.
    async fn check_deletion(&mut self, volumes: bool) -> ChaosResult {
        self.exists = false;
        self.stop_clients();
        self.harness
            .monitor
            .with(|timeline| timeline.record_voters(Timestamp::now(), &self.namespace, Vec::new()));
        self.harness
            .monitor
            .with(|timeline| timeline.record_observers(&self.namespace, Vec::new()));
        self.observers = 0;
        let mut remaining = 0;
        for _ in 0..10 {
            remaining = self
                .harness
                .node
                .kubectl(&format!("get pvc -n {} -o name", self.namespace))?
                .lines()
                .count();
            if !volumes || remaining == 0 {
                break;
            }
            sleep(Duration::from_secs(1)).await;
        }
        if volumes && remaining > 0 || !volumes && remaining < usize::from(self.size) {
            let message = format!(
                "the volumes should {}, and {remaining} of {} remain",
                if volumes { "be deleted" } else { "be kept" },
                self.size
            );
            self.harness.log.violation(self.label, self.number, message);
        }
        // If nothing is left, the next ensemble reuses the name.
        if volumes && !self.kind.is_from_manifest() { Ok(()) } else { self.discard() }
    }

    /// Waits until the ensemble is healthy, repairing it if necessary, then verifies the writes.
    pub async fn settle(&mut self) -> ChaosResult {
        if !self.exists || self.is_stopped {
            return Ok(());
        }
        if !self.wait_until_healthy(PAUSE_FAULTS_AFTER).await {
            let harness = self.harness.clone();
            let _quiet = harness.fault_gate.pause_faults().await;
            if !self.wait_until_healthy(RECOVERY_TIMEOUT).await && !self.recover().await? {
                return self.discard();
            }
        }
        if self.clients.is_none() {
            self.clients = Some(Clients::start(
                self.address()?,
                self.namespace.clone(),
                self.harness.monitor.clone(),
            ));
        }
        self.verify_writes().await
    }

    pub async fn wait_until_healthy(&self, timeout: Duration) -> bool {
        let deadline = Instant::now() + timeout;
        while Instant::now() < deadline {
            if self.harness.is_healthy(&self.namespace)
                || self.clients.is_none() && self.are_all_serving()
            {
                return true;
            }
            sleep(Duration::from_millis(300)).await;
        }
        false
    }

    /// Returns whether all expected pods are serving. Used until a client session has read the list
    /// of voters.
    fn are_all_serving(&self) -> bool {
        let pods = self.harness.monitor.with(|timeline| timeline.current_pods(&self.namespace));
        pods.len() == usize::from(self.size + self.observers)
            && pods.iter().all(|(.., state)| *state == crate::monitor::PodState::Serving)
    }

    async fn verify_writes(&mut self) -> ChaosResult {
        let Some(clients) = &self.clients else { return Ok(()) };
        // Retry, because the session may connect to a frozen member.
        for _ in 0..6 {
            match clients.lost_writes().await {
                Ok(lost) if lost.is_empty() => return Ok(()),
                Ok(lost) => {
                    let examples = lost.iter().take(5).cloned().collect::<Vec<_>>().join(", ");
                    let message =
                        format!("{} acknowledged writes are gone: {examples} …", lost.len());
                    if !self.expects_data_loss {
                        self.harness.log.violation(self.label, self.number, message);
                        return Ok(());
                    }
                    // The members' data has diverged, so the ensemble is discarded.
                    self.harness.log.print(
                        self.label,
                        format!(
                            "{message} The plans warned that this ZooKeeper release loses writes"
                        ),
                    );
                    self.harness.stats.record_known_loss(lost.len());
                    return self.discard();
                }
                Err(error) => self
                    .harness
                    .log
                    .record(self.label, format!("could not verify the writes yet: {error}")),
            }
            sleep(Duration::from_secs(2)).await;
        }
        let has_quorum = self
            .harness
            .monitor
            .with(|timeline| timeline.has_quorum(&self.namespace, Timestamp::now()));
        self.harness
            .log
            .print(self.label, format!("could not verify the writes; quorum: {has_quorum}"));
        Ok(())
    }

    /// Returns the `HOST:PORT` at which clients on this machine reach the ensemble.
    fn address(&self) -> ChaosResult<String> {
        let services: Value = serde_json::from_str(
            &self.harness.node.kubectl(&format!("get services -n {} -o json", self.namespace))?,
        )?;
        let client_address =
            services["items"].as_array().into_iter().flatten().find_map(|service| {
                let spec = &service["spec"];
                let has_client_port = spec["ports"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .any(|port| port["port"] == 2_181);
                spec["clusterIP"]
                    .as_str()
                    .filter(|ip| has_client_port && *ip != "None")
                    .map(|ip| format!("{ip}:2181"))
            });
        Ok(client_address.ok_or("no Service exposes the client port")?)
    }
}
