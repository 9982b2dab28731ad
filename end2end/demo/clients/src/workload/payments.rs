//! Imitates payment workers that use Curator's recipes: leader election, short-lived locks and a
//! queue.

use std::time::Duration;

use futures::{FutureExt, future::BoxFuture};
use zookeeper_client::{Acls, Client, CreateMode, Error};

use crate::{
    session::{Worker, run_worker},
    tree,
};

const WORKERS: usize = 6;
const QUEUE: &str = "/payments/settlement/queue";

pub async fn fill(client: &Client) -> Result<(), Error> {
    tree::ensure_all(
        client,
        &[
            (
                "/payments/config/limits",
                r#"{"currency":"EUR","per_transaction":250000,"per_day":2000000}"#,
            ),
            ("/payments/config/providers", r#"["sepa","card","wallet"]"#),
            ("/payments/config/feature-flags", r#"{"instant_refund":true,"split_payment":false}"#),
            ("/payments/leader", ""),
            ("/payments/workers", ""),
            ("/payments/locks/ledger", ""),
            ("/payments/settlement/last-run", "0"),
            (QUEUE, ""),
        ],
    )
    .await
}

pub fn sessions(address: &str) -> Vec<BoxFuture<'static, ()>> {
    (0..WORKERS)
        .map(|number| {
            run_worker(address.to_owned(), PaymentWorker { number }, Duration::from_secs(5)).boxed()
        })
        .collect()
}

struct PaymentWorker {
    number: usize,
}

impl Worker for PaymentWorker {
    fn begin<'a>(&'a self, client: &'a Client) -> BoxFuture<'a, Result<(), Error>> {
        async move {
            tree::create_ephemeral(
                client,
                &format!("/payments/workers/payments-{}", self.number),
                r#"{"version":"2.14.1"}"#,
            )
            .await
        }
        .boxed()
    }

    fn tick<'a>(&'a self, client: &'a Client, number: u64) -> BoxFuture<'a, Result<(), Error>> {
        async move {
            tree::try_acquire(
                client,
                "/payments/leader/current",
                &format!("payments-{}", self.number),
            )
            .await?;
            let lock = format!("/payments/locks/ledger/payments-{}", self.number);
            tree::create_ephemeral(client, &lock, "").await?;
            // The first two workers are producers, and the others are consumers.
            if self.number < 2 {
                let task = format!(r#"{{"batch":{number},"from":"payments-{}"}}"#, self.number);
                let sequential = CreateMode::PersistentSequential.with_acls(Acls::anyone_all());
                client.create(&format!("{QUEUE}/task-"), task.as_bytes(), &sequential).await?;
            } else {
                drain_one(client).await?;
            }
            tree::write(client, "/payments/settlement/last-run", &number.to_string()).await?;
            client.delete(&lock, None).await
        }
        .boxed()
    }
}

async fn drain_one(client: &Client) -> Result<(), Error> {
    let oldest = client.list_children(QUEUE).await?.into_iter().min();
    match oldest {
        Some(task) => client.delete(&format!("{QUEUE}/{task}"), None).await,
        None => Ok(()),
    }
}
