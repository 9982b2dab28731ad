//! The fastest known tree walk: pipelined, unordered multi-reads that discard the data.

use futures::{StreamExt, stream::FuturesUnordered};
use zookeeper_client::{Client, MultiReadResult};

use crate::BenchResult;

const MAX_IN_FLIGHT: usize = 4;
const BATCH_SIZE: usize = 200;

enum Read {
    Data(String),
    Children(String),
}

/// Reads every znode with its data, and returns their number.
pub async fn walk(client: &Client, root: &str) -> BenchResult<usize> {
    let mut pending = vec![Read::Data(root.to_owned())];
    let mut in_flight = FuturesUnordered::new();
    let mut znodes = 0;
    loop {
        while in_flight.len() < MAX_IN_FLIGHT && !pending.is_empty() {
            in_flight.push(read_batch(client, pending.split_off(pending.len().saturating_sub(BATCH_SIZE))));
        }
        let Some(results) = in_flight.next().await else { return Ok(znodes) };
        for (Read::Data(path) | Read::Children(path), result) in results? {
            match result {
                MultiReadResult::Data { stat, .. } => {
                    znodes += 1;
                    pending.extend((stat.num_children > 0).then_some(Read::Children(path)));
                }
                MultiReadResult::Children { children } => pending.extend(children.iter().map(|name| Read::Data(format!("{path}/{name}")))),
                other => return Err(format!("{path}: {other:?}").into()),
            }
        }
    }
}

async fn read_batch(client: &Client, reads: Vec<Read>) -> BenchResult<impl Iterator<Item = (Read, MultiReadResult)>> {
    let mut reader = client.new_multi_reader();
    for read in &reads {
        match read {
            Read::Data(path) => reader.add_get_data(path)?,
            Read::Children(path) => reader.add_get_children(path)?,
        }
    }
    Ok(reads.into_iter().zip(reader.commit().await?))
}
