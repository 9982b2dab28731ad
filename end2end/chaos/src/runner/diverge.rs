//! Makes one member's data differ, and checks that Menagerie replaces that member and no other.

use std::time::Duration;

use tokio::time::{Instant, sleep};
use zookeeper_client::{Acls, Client, CreateMode};

use super::{Action, Runner};
use crate::ChaosResult;

/// These have the same Adler-32 checksum, so one can replace the other in a transaction log.
const ORIGINAL: &str = "mark-777";
const ALTERED: &str = "mark-858";
const TIMEOUT: Duration = Duration::from_secs(90);

/// A znode whose value differs on one member.
pub struct Divergence {
    path: String,
}

impl Runner {
    /// Alters a value in the log of the member that `action` replaces, and restarts it. Returns
    /// `None` for other actions.
    pub async fn prepare_divergence(&self, action: Action) -> ChaosResult<Option<Divergence>> {
        let Action::Replace(myid) = action else { return Ok(None) };
        let _quiet = self.harness.fault_gate.pause_faults().await;
        if self.size < 3 || !self.wait_until_healthy(TIMEOUT).await {
            return Ok(None);
        }
        let path = format!("/diverged-{}", self.number);
        let pod = format!("zk-{}", myid - 1);
        self.connect_to(&pod)
            .await?
            .create(
                &path,
                ORIGINAL.as_bytes(),
                &CreateMode::Persistent.with_acls(Acls::anyone_all()),
            )
            .await?;
        // BusyBox's grep prints no offsets. The value is a string of its own, because binary
        // lengths surround it.
        let script = format!(
            "sleep 1
             log=$(ls -t $(find /data -path '*/version-2/log.*') | head -n 1)
             offset=$(head -c 16000000 \"$log\" | strings -t d | awk '$2 == \"{ORIGINAL}\" {{ print $1 }}' | tail -n 1)
             [ -z \"$offset\" ] || printf {ALTERED} | dd of=\"$log\" bs=1 seek=\"$offset\" conv=notrunc"
        );
        self.harness
            .node
            .kubectl_with_input(&format!("exec -i -n {} {pod} -- sh", self.namespace), &script)?;
        self.harness.node.kubectl(&format!("delete pod -n {} {pod}", self.namespace))?;
        // A snapshot or a full sync may have made the altered transaction irrelevant.
        if !self.wait_until_healthy(TIMEOUT).await
            || self.read_on(&pod, &path).await? != ALTERED.as_bytes()
        {
            self.harness.stats.record_fault("member Diverged, without effect");
            return Ok(None);
        }
        self.harness.stats.record_fault("member Diverged");
        self.harness.log.record(self.label, format!("FAULT Diverged: {pod}"));
        self.check_offers(myid).await;
        Ok(Some(Divergence { path }))
    }

    /// Waits until the diverged member can be replaced. No other may be in the meantime.
    async fn check_offers(&self, diverged: usize) {
        let deadline = Instant::now() + TIMEOUT;
        while Instant::now() < deadline {
            for myid in (1..=usize::from(self.size)).filter(|myid| *myid != diverged) {
                if self.may_replace(myid).await {
                    self.harness.log.violation(
                        self.label,
                        self.number,
                        format!("member {diverged} has diverged, and {myid} can be replaced"),
                    );
                    return;
                }
            }
            if self.may_replace(diverged).await {
                return;
            }
            sleep(Duration::from_secs(2)).await;
        }
        self.harness.log.violation(
            self.label,
            self.number,
            format!("member {diverged} has diverged, and can't be replaced"),
        );
    }

    async fn may_replace(&self, myid: usize) -> bool {
        let action = Action::Replace(myid);
        let plan = self
            .harness
            .rest
            .post(&format!("{}?dryRun=true", action.path(self)), &action.body(self), "")
            .await;
        plan.is_ok_and(|plan| plan["verdict"] != "blocked")
    }

    /// Checks that every member has the original value. If the replacement didn't succeed, the
    /// ensemble is discarded.
    pub async fn finish_divergence(
        &mut self,
        divergence: &Divergence,
        is_replaced: bool,
    ) -> ChaosResult {
        let harness = self.harness.clone();
        let _quiet = harness.fault_gate.pause_faults().await;
        if !is_replaced || !self.wait_until_healthy(TIMEOUT).await {
            self.exists = false;
            return self.discard();
        }
        for (pod, ..) in harness.monitor.with(|timeline| timeline.current_pods(&self.namespace)) {
            if self.read_on(&pod, &divergence.path).await? != ORIGINAL.as_bytes() {
                harness.log.violation(
                    self.label,
                    self.number,
                    format!("{pod} has diverged data after the replacement"),
                );
            }
        }
        Ok(())
    }

    async fn read_on(&self, pod: &str, path: &str) -> ChaosResult<Vec<u8>> {
        Ok(self.connect_to(pod).await?.get_data(path).await?.0)
    }

    async fn connect_to(&self, pod: &str) -> ChaosResult<Client> {
        let pods = self.harness.monitor.with(|timeline| timeline.current_pods(&self.namespace));
        let (_, _, ip, _) =
            pods.into_iter().find(|(name, ..)| name == pod).ok_or("the pod is gone")?;
        Ok(Client::connector().with_fail_eagerly().connect(&format!("{ip}:2181")).await?)
    }
}
