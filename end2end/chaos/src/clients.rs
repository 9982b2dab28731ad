//! ZooKeeper clients that write continuously, one znode per write, and record which writes were
//! acknowledged.

mod ledger;

use std::{collections::BTreeMap, ops::Range, sync::Arc, time::Duration};

use ledger::{Ledger, bucket_path};
use tokio::{
    task::JoinHandle,
    time::{sleep, timeout},
};
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error};

use crate::{ChaosResult, clock::Timestamp, monitor::Monitor};

const ROOT: &str = "/chaos";
const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
const SESSION_TIMEOUT: Duration = Duration::from_secs(6);
/// A slower write counts as unacknowledged, even if it is applied later.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(2);
const WRITE_INTERVAL: Duration = Duration::from_millis(70);

/// The clients of one ensemble. They stop when dropped.
pub struct Clients {
    address: String,
    ledger: Arc<Ledger>,
    task: JoinHandle<()>,
}

impl Clients {
    /// Starts writing to the ensemble in `namespace`. `address` is its `HOST:PORT`.
    pub fn start(address: String, namespace: String, monitor: Monitor) -> Self {
        let ledger = Arc::new(Ledger::default());
        let task = tokio::spawn({
            let address = address.clone();
            let ledger = ledger.clone();
            async move {
                loop {
                    // Start a new session, whatever ended the last one.
                    drop(run_session(&address, &namespace, &ledger, &monitor).await);
                    sleep(WRITE_INTERVAL).await;
                }
            }
        });
        Self { address, ledger, task }
    }

    pub fn accepted(&self) -> u64 {
        self.ledger.accepted()
    }

    /// Returns the longest period without an acknowledged write that overlaps this interval.
    pub fn longest_stall(&self, from: Timestamp, to: Timestamp) -> Duration {
        self.ledger.longest_stall(from, to)
    }

    /// Returns the paths of acknowledged writes that no longer exist. Uses a new session that has
    /// synced with the leader.
    pub async fn lost_writes(&self) -> ChaosResult<Vec<String>> {
        self.find_missing(self.ledger.acknowledged()).await
    }

    /// Returns the paths of those writes that don't exist, acknowledged or not.
    pub async fn missing_writes(&self, numbers: Range<u32>) -> ChaosResult<Vec<String>> {
        self.find_missing(ledger::by_bucket(numbers)).await
    }

    /// Returns the number of the last write that was sent.
    pub fn position(&self) -> u32 {
        self.ledger.position()
    }

    /// Stops expecting the writes so far from this number on.
    pub fn forget_from(&self, first: u32) {
        self.ledger.forget_from(first);
    }

    async fn find_missing(&self, expected: BTreeMap<u32, Vec<u32>>) -> ChaosResult<Vec<String>> {
        let check = async {
            let client = connect(&self.address).await?;
            client.sync("/").await?;
            let mut lost = Vec::new();
            for (bucket, numbers) in expected {
                let existing = match client.list_children(&bucket_path(bucket)).await {
                    Err(Error::NoNode) => Vec::new(),
                    result => result?,
                };
                let existing: std::collections::HashSet<u32> =
                    existing.iter().filter_map(|name| name.parse().ok()).collect();
                lost.extend(
                    numbers
                        .into_iter()
                        .filter(|number| !existing.contains(number))
                        .map(|number| format!("{}/{number}", bucket_path(bucket))),
                );
            }
            Ok::<_, Error>(lost)
        };
        Ok(timeout(Duration::from_secs(30), check).await??)
    }
}

impl Drop for Clients {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn connect(address: &str) -> Result<Client, Error> {
    let connecting = Client::connector().with_session_timeout(SESSION_TIMEOUT).connect(address);
    timeout(SESSION_TIMEOUT, connecting).await.map_err(|_| Error::Timeout)?
}

/// Writes until the session ends, and records the voters on every tenth write.
async fn run_session(
    address: &str,
    namespace: &str,
    ledger: &Ledger,
    monitor: &Monitor,
) -> Result<(), Error> {
    let client = connect(address).await?;
    for iteration in 0_u32.. {
        if iteration.is_multiple_of(10)
            && let Ok(Ok((configuration, _))) = timeout(REQUEST_TIMEOUT, client.get_config()).await
        {
            let [voters, observers] = parse_servers(&String::from_utf8_lossy(&configuration));
            monitor.with(|timeline| {
                timeline.record_voters(Timestamp::now(), namespace, voters);
                timeline.record_observers(namespace, observers);
            });
        }
        let (bucket, number) = ledger.next();
        let znode = format!("{}/{number}", bucket_path(bucket));
        let write = client.create(&znode, b"", &PERSISTENT);
        match timeout(REQUEST_TIMEOUT, write).await {
            Ok(Ok(_)) => ledger.record_ack(Timestamp::now(), bucket, number),
            Ok(Err(Error::NoNode)) => drop(
                timeout(REQUEST_TIMEOUT, client.mkdir(&bucket_path(bucket), &PERSISTENT)).await,
            ),
            Ok(Err(error)) if client.state().is_terminated() => return Err(error),
            // The client is switching members, so the result of this write is unknown.
            Ok(Err(_)) | Err(_) => {}
        }
        sleep(WRITE_INTERVAL).await;
    }
    Ok(())
}

/// Returns the pod names of the voters and of the observers in the text of `/zookeeper/config`.
fn parse_servers(configuration: &str) -> [Vec<String>; 2] {
    let servers =
        configuration.lines().filter_map(|line| line.strip_prefix("server.")?.split_once('='));
    [false, true].map(|observes| {
        let in_role =
            servers.clone().filter(|(_, server)| server.contains(":observer") == observes);
        in_role
            .filter_map(|(_, server)| Some(server.split(['.', ':']).next()?.to_owned()))
            .collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_are_parsed_as_pod_names() {
        let text = "server.1=zk-0.zk-headless.chaos-own.svc.cluster.local:2888:3888:participant;0.0.0.0:2181\nserver.2=zk-1.zk-headless:2888:3888:participant;2181\nserver.3=zk-2.zk-headless:2888:3888:observer;2181\nversion=100000000";
        assert_eq!(parse_servers(text), [vec!["zk-0", "zk-1"], vec!["zk-2"]]);
        assert!(parse_servers("").iter().all(Vec::is_empty));
    }
}
