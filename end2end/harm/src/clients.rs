//! Who uses an ensemble: sessions that write all the time, each write a znode of its own, and that keep what was acknowledged.

mod ledger;
mod members;

use std::{sync::Arc, time::Duration};

use tokio::{
    task::JoinHandle,
    time::{sleep, timeout},
};
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error};

use crate::{Outcome, clock::At, eyes::Eyes};
use ledger::{Ledger, path};

const ROOT: &str = "/harm";
const PERSISTENT: CreateOptions<'_> = CreateMode::Persistent.with_acls(Acls::anyone_all());
const SESSION: Duration = Duration::from_secs(6);
/// A write that takes longer counts as not acknowledged, whatever becomes of it.
const PATIENCE: Duration = Duration::from_secs(2);
const EVERY: Duration = Duration::from_millis(70);

/// The clients of one ensemble; they leave when dropped.
pub struct Clients {
    address: String,
    ledger: Arc<Ledger>,
    task: JoinHandle<()>,
}

impl Clients {
    /// Clients of the ensemble in that namespace, behind that `HOST:PORT`.
    pub fn begin(address: String, namespace: String, eyes: Eyes) -> Self {
        let ledger = Arc::new(Ledger::default());
        let task = tokio::spawn({
            let (address, ledger) = (address.clone(), ledger.clone());
            async move {
                loop {
                    // Whatever ended the session, another one follows.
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

    /// Times in which nothing was accepted.
    pub fn stalls(&self, from: At, to: At) -> Duration {
        self.ledger.longest_stall(from, to)
    }

    /// Acknowledged writes that are not there any more, by a session of its own that has caught up with the leader.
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

/// One session's life.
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
            // Between two members: nobody knows whether that one was written.
            Ok(Err(_)) | Err(_) => {}
        }
        sleep(EVERY).await;
    }
    Ok(())
}
