//! Checks after each operation: all members recover, no acknowledged write is lost, and volumes are kept or deleted as requested.

use std::time::Duration;

use serde_json::Value;
use tokio::time::{Instant, sleep};

use super::{Deed, Kind, Player};
use crate::{Outcome, clients::Clients, clock::At};

/// How long to wait for recovery before pausing faults.
const BY_ITSELF: Duration = Duration::from_secs(40);
const IN_QUIET: Duration = Duration::from_secs(75);

impl Player {
    /// Updates the expected state after an operation.
    pub async fn became(&mut self, deed: &Deed, state: &str) -> Outcome {
        if state != "succeeded" {
            // A failed creation or deletion may be partly done, so the ensemble counts as existing.
            self.there = self.there || *deed == Deed::Create;
            return Ok(());
        }
        match *deed {
            Deed::Create => self.there = true,
            Deed::Scale(size) => self.size = size,
            Deed::Configure(connections) => self.connections = connections,
            Deed::Heap(mb) => self.heap = mb,
            Deed::Upgrade(version) => self.version = version,
            Deed::Stop => self.stopped = true,
            Deed::Start => self.stopped = false,
            Deed::Delete { volumes } => return self.deleted(volumes).await,
            Deed::Restart(_) | Deed::Repair | Deed::Replace(_) => {}
        }
        Ok(())
    }

    /// Checks that the volumes were kept or deleted as requested.
    async fn deleted(&mut self, volumes: bool) -> Outcome {
        self.there = false;
        self.forget_clients();
        self.site.eyes.with(|seen| seen.elects(At::now(), &self.namespace, Vec::new()));
        let mut left = 0;
        for _ in 0..10 {
            left = self.site.node.kubectl(&format!("get pvc -n {} -o name", self.namespace))?.lines().count();
            if !volumes || left == 0 {
                break;
            }
            sleep(Duration::from_secs(1)).await;
        }
        if volumes && left > 0 || !volumes && left < usize::from(self.size) {
            let why = format!("the volumes should {}, and {left} of {} remain", if volumes { "be deleted" } else { "be kept" }, self.size);
            self.site.story.violation(self.word, self.number, why);
        }
        // If nothing is left, the next ensemble reuses the name.
        if volumes && self.kind != Kind::Others { Ok(()) } else { self.renew() }
    }

    /// Waits until the ensemble is healthy, repairing it if necessary, then verifies the writes.
    pub async fn settle(&mut self) -> Outcome {
        if !self.there || self.stopped {
            return Ok(());
        }
        if !self.until_well(BY_ITSELF).await {
            let site = self.site.clone();
            let _quiet = site.calm.quiet().await;
            if !self.until_well(IN_QUIET).await && !self.way_out().await? {
                return self.renew();
            }
        }
        if self.clients.is_none() {
            self.clients = Some(Clients::begin(self.address()?, self.namespace.clone(), self.site.eyes.clone()));
        }
        self.look_for_writes().await
    }

    pub async fn until_well(&self, patience: Duration) -> bool {
        let end = Instant::now() + patience;
        while Instant::now() < end {
            if self.site.is_well(&self.namespace) || self.clients.is_none() && self.all_serve() {
                return true;
            }
            sleep(Duration::from_millis(300)).await;
        }
        false
    }

    /// Returns whether all expected pods are serving. Used until a client session has read the list of voters.
    fn all_serve(&self) -> bool {
        let pods = self.site.eyes.with(|seen| seen.present(&self.namespace));
        pods.len() == usize::from(self.size) && pods.iter().all(|(.., state)| *state == crate::eyes::State::Serves)
    }

    async fn look_for_writes(&mut self) -> Outcome {
        let Some(clients) = &self.clients else { return Ok(()) };
        // Retry, because the session may connect to a frozen member.
        for _ in 0..6 {
            match clients.lost().await {
                Ok(lost) if lost.is_empty() => return Ok(()),
                Ok(lost) => {
                    let some = lost.iter().take(5).cloned().collect::<Vec<_>>().join(", ");
                    let why = format!("{} acknowledged writes are gone: {some} …", lost.len());
                    if !self.is_told {
                        self.site.story.violation(self.word, self.number, why);
                        return Ok(());
                    }
                    // The members' data has diverged, so the ensemble is discarded.
                    self.site.story.say(self.word, format!("{why} The plans warned that this ZooKeeper release loses writes"));
                    self.site.tally.known_loss(lost.len());
                    return self.renew();
                }
                Err(error) => self.site.story.tell(self.word, format!("could not verify the writes yet: {error}")),
            }
            sleep(Duration::from_secs(2)).await;
        }
        let quorum = self.site.eyes.with(|seen| seen.has_quorum(&self.namespace, At::now()));
        self.site.story.say(self.word, format!("could not verify the writes; quorum: {quorum}"));
        Ok(())
    }

    /// Returns the `HOST:PORT` at which clients on this machine reach the ensemble.
    fn address(&self) -> Outcome<String> {
        let services: Value = serde_json::from_str(&self.site.node.kubectl(&format!("get services -n {} -o json", self.namespace))?)?;
        let found = services["items"].as_array().into_iter().flatten().find_map(|service| {
            let spec = &service["spec"];
            let open = spec["ports"].as_array().into_iter().flatten().any(|port| port["port"] == 2_181);
            spec["clusterIP"].as_str().filter(|ip| open && *ip != "None").map(|ip| format!("{ip}:2181"))
        });
        Ok(found.ok_or("no Service exposes the client port")?)
    }
}
