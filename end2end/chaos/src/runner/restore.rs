//! Sets the scene for restores and recoveries, and tells which acknowledged writes they may and
//! must undo.

use std::{ops::Range, time::Duration};

use tokio::time::{Instant, sleep};

use super::{Action, Runner};
use crate::{ChaosResult, clock::Timestamp};

const SHIPPING_TIMEOUT: Duration = Duration::from_secs(120);
const QUORUM_TIMEOUT: Duration = Duration::from_secs(60);
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// The writes around a restore's second, by their numbers.
pub struct PendingRestore {
    /// Earlier writes were sent before that second, and must stay.
    first_doubtful: u32,
    /// These were sent after it, and before the request.
    undone: Range<u32>,
    earlier_switch: String,
}

impl Runner {
    /// Picks a second, and waits until the shipped logs cover it. For a recovery, then destroys a
    /// majority of the volumes.
    pub async fn prepare_restore(&mut self, action: Action) -> ChaosResult<Option<PendingRestore>> {
        if !matches!(action, Action::Restore | Action::Recover) {
            return Ok(None);
        }
        let deadline = Instant::now() + SHIPPING_TIMEOUT;
        let (first_doubtful, first_undone) = loop {
            let Some(clients) = &self.clients else { return Ok(None) };
            let first_doubtful = clients.position();
            self.restore_time = Timestamp((Timestamp::now().0 / 1_000 + 1) * 1_000);
            sleep(self.restore_time.since(Timestamp::now())).await;
            let first_undone = clients.position() + 1;
            if self.wait_until_covered(deadline).await {
                break (first_doubtful, first_undone);
            }
            if Instant::now() > deadline {
                return Err("the shipped logs cover no recent second".into());
            }
        };
        if action == Action::Recover {
            self.destroy_majority(first_doubtful).await?;
            return Ok(None);
        }
        let undone = first_undone..self.clients.as_ref().map_or(0, |clients| clients.position());
        Ok(Some(PendingRestore {
            first_doubtful,
            undone,
            earlier_switch: self.last_switch().await,
        }))
    }

    /// Returns `false` if the period of shipped logs has begun after `restore_time`, or at the
    /// deadline.
    async fn wait_until_covered(&self, deadline: Instant) -> bool {
        while Instant::now() < deadline {
            let ranges = self
                .harness
                .rest
                .get(&format!("{}/restore-ranges", self.path()))
                .await
                .unwrap_or_default();
            let time = |key: &str| Timestamp::parse(ranges["items"][0][key].as_str()?);
            if let Some((from, _)) =
                time("from").zip(time("until")).filter(|(_, until)| *until >= self.restore_time)
            {
                return from <= self.restore_time;
            }
            sleep(POLL_INTERVAL).await;
        }
        false
    }

    async fn destroy_majority(&self, first_doubtful: u32) -> ChaosResult {
        let harness = &self.harness;
        let namespace = &self.namespace;
        let _quiet = harness.fault_gate.pause_faults().await;
        let voters = harness.monitor.with(|timeline| timeline.voters(namespace, Timestamp::now()));
        let pods = &voters[..voters.len().min(voters.len() / 2 + 1)];
        let claims: Vec<String> = pods.iter().map(|pod| format!("data-{pod}")).collect();
        harness.log.record(
            self.label,
            format!("DISASTER: the volumes of {} are destroyed", pods.join(", ")),
        );
        harness
            .node
            .kubectl(&format!("delete pvc -n {namespace} {} --wait=false", claims.join(" ")))?;
        harness
            .node
            .kubectl(&format!("delete pod -n {namespace} {} --wait=false", pods.join(" ")))?;
        let deadline = Instant::now() + QUORUM_TIMEOUT;
        let plan = format!("{}/recover?dryRun=true", self.path());
        let is_possible = async || {
            harness
                .rest
                .post(&plan, &serde_json::json!({}), "")
                .await
                .is_ok_and(|plan| plan["verdict"] != "blocked")
        };
        while !is_possible().await && Instant::now() < deadline {
            sleep(POLL_INTERVAL).await;
        }
        self.clients.iter().for_each(|clients| clients.forget_from(first_doubtful));
        Ok(())
    }

    /// Returns the writes that must be gone. The ConfigMap tells whether the members have switched,
    /// whatever the operation says.
    pub async fn finish_restore(&self, restore: &PendingRestore) -> Range<u32> {
        if self.last_switch().await == restore.earlier_switch {
            return 0..0;
        }
        self.clients.iter().for_each(|clients| clients.forget_from(restore.first_doubtful));
        restore.undone.clone()
    }

    pub async fn check_undone(&self, undone: Range<u32>) {
        if undone.is_empty() {
            return;
        }
        let Some(clients) = self.clients.as_ref() else { return };
        let count = undone.len();
        match clients.missing_writes(undone).await {
            Ok(missing) if missing.len() == count => {}
            Ok(missing) => self.harness.log.violation(
                self.label,
                self.number,
                format!("a restore has kept {} later writes", count - missing.len()),
            ),
            Err(error) => self
                .harness
                .log
                .print(self.label, format!("could not verify the undone writes: {error}")),
        }
    }

    async fn last_switch(&self) -> String {
        let command = format!(
            "get configmap -n {} zk-start --ignore-not-found -o jsonpath={{.data.restored}}",
            self.namespace
        );
        loop {
            // The API server may be down for a fault.
            if let Ok(id) = self.harness.node.kubectl(&command) {
                return id;
            }
            sleep(POLL_INTERVAL).await;
        }
    }
}
