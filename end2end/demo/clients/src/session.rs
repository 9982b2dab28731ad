//! The lifecycle of a client, independent of its workload: connect, work, and reconnect after
//! losing the session.

use std::time::Duration;

use futures::future::BoxFuture;
use tokio::time::sleep;
use zookeeper_client::{Client, Error};

/// Kafka and Curator clients usually request 6 to 18 seconds.
const SESSION_TIMEOUT: Duration = Duration::from_secs(9);
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Opens a session with one of the members behind the address.
pub async fn connect(address: &str) -> Result<Client, Error> {
    Client::connector().with_session_timeout(SESSION_TIMEOUT).connect(address).await
}

/// Repeats an attempt until it succeeds.
pub async fn retry<F>(address: &str, attempt: impl Fn() -> F)
where
    F: Future<Output = Result<(), Error>>,
{
    while let Err(error) = attempt().await {
        eprintln!("{address}: {error}; trying again");
        sleep(RETRY_DELAY).await;
    }
}

/// Runs a worker forever: `begin` at the start of each session, then `tick` once per `interval`.
///
/// The client library recovers lost connections. A lost session is replaced by a new one, which
/// recreates its ephemeral znodes.
pub async fn run_worker<W: Worker>(address: String, worker: W, interval: Duration) {
    loop {
        if let Err(error) = run_session(&address, &worker, interval).await {
            eprintln!("{address}: {error}; starting a new session");
        }
        sleep(RETRY_DELAY).await;
    }
}

/// The workload of one session.
pub trait Worker: Send + Sync + 'static {
    /// Creates the session's ephemeral znodes. Called once per session.
    fn begin<'a>(&'a self, client: &'a Client) -> BoxFuture<'a, Result<(), Error>>;
    /// Does a small unit of work. `number` counts the calls in this session.
    fn tick<'a>(&'a self, client: &'a Client, number: u64) -> BoxFuture<'a, Result<(), Error>>;
}

async fn run_session(address: &str, worker: &impl Worker, interval: Duration) -> Result<(), Error> {
    let client = connect(address).await?;
    worker.begin(&client).await?;
    for number in 0_u64.. {
        sleep(interval).await;
        match worker.tick(&client, number).await {
            Err(error) if client.state().is_terminated() => return Err(error),
            // Other errors are transient: the client is switching members, or another session won a
            // race.
            Err(_) | Ok(()) => {}
        }
    }
    Ok(())
}
