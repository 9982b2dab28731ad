//! ZooKeeper clients that write continuously, one znode per write, and record which writes were acknowledged.

mod ledger;
mod members;

use std::{sync::Arc, time::Duration};

use ledger::{Ledger, path};
use tokio::{
    task::JoinHandle,
    time::{sleep, timeout},
};
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error};

use crate::{Outcome, clock::At, eyes::Eyes};

const ROOT: &str = "/harm";
const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
const SESSION: Duration = Duration::from_secs(6);
/// A slower write counts as unacknowledged, even if it is applied later.
const PATIENCE: Duration = Duration::from_secs(2);
const EVERY: Duration = Duration::from_millis(70);

/// The clients of one ensemble. They stop when dropped.
pub struct Clients {
    address: String,
    ledger: Arc<Ledger>,
    task: JoinHandle<()>,
}

impl Clients {
    /// Starts writing to the ensemble in `namespace`. `address` is its `HOST:PORT`.
    pub fn begin(address: String, namespace: String, eyes: Eyes) -> Self {
        let ledger = Arc::new(Ledger::default());
        let task = tokio::spawn({
            let (address, ledger) = (address.clone(), ledger.clone());
            async move {
                loop {
                    // Start a new session, whatever ended the last one.
                    drop(session(&address, &namespace, &ledger, &eyes).await);
                    sleep(EVERY).await;
                }
            }
        });
        Self { address, ledger, task }
    }

    pub fn accepted(&self) -> u64 {
        self.ledger.accepted()
    }

    /// Returns the longest period without an acknowledged write that overlaps this interval.
    pub fn stalls(&self, from: At, to: At) -> Duration {
        self.ledger.longest_stall(from, to)
    }

    /// Returns the paths of acknowledged writes that no longer exist. Uses a new session that has synced with the leader.
    pub async fn lost(&self) -> Outcome<Vec<String>> {
        let acknowledged = self.ledger.acknowledged();
        let look = async {
            let client = connect(&self.address).await?;
            client.sync("/").await?;
            let mut lost = Vec::new();
            for (bucket, numbers) in acknowledged {
                let there = match client.list_children(&path(bucket)).await {
                    Err(Error::NoNode) => Vec::new(),
                    answer => answer?,
                };
                let there: std::collections::HashSet<u32> = there.iter().filter_map(|name| name.parse().ok()).collect();
                lost.extend(
                    numbers.into_iter().filter(|number| !there.contains(number)).map(|number| format!("{}/{number}", path(bucket))),
                );
            }
            Ok::<_, Error>(lost)
        };
        Ok(timeout(Duration::from_secs(30), look).await??)
    }
}

impl Drop for Clients {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn connect(address: &str) -> Result<Client, Error> {
    let connecting = Client::connector().with_session_timeout(SESSION).connect(address);
    timeout(SESSION, connecting).await.map_err(|_| Error::Timeout)?
}

/// Writes until the session ends, and records the voters on every tenth write.
async fn session(address: &str, namespace: &str, ledger: &Ledger, eyes: &Eyes) -> Result<(), Error> {
    let client = connect(address).await?;
    for turn in 0_u32.. {
        if turn.is_multiple_of(10)
            && let Ok(Ok((configuration, _))) = timeout(PATIENCE, client.get_config()).await
        {
            let voters = members::voters(&String::from_utf8_lossy(&configuration));
            eyes.with(|seen| seen.elects(At::now(), namespace, voters));
        }
        let (bucket, number) = ledger.next();
        let znode = format!("{}/{number}", path(bucket));
        let write = client.create(&znode, b"", &PERSISTENT);
        match timeout(PATIENCE, write).await {
            Ok(Ok(_)) => ledger.accept(At::now(), bucket, number),
            Ok(Err(Error::NoNode)) => drop(timeout(PATIENCE, client.mkdir(&path(bucket), &PERSISTENT)).await),
            Ok(Err(error)) if client.state().is_terminated() => return Err(error),
            // The client is switching members, so the result of this write is unknown.
            Ok(Err(_)) | Err(_) => {}
        }
        sleep(EVERY).await;
    }
    Ok(())
}
