//! The fastest known tree walk: pipelined, unordered multi-reads that discard the data.

use futures::{StreamExt, stream::FuturesUnordered};
use zookeeper_client::{Client, MultiReadResult};

use crate::Outcome;

const UNDER_WAY: usize = 4;
const READS: usize = 200;

enum Read {
    Data(String),
    Children(String),
}

/// Reads every znode with its data, and returns their number.
pub async fn walk(client: &Client, root: &str) -> Outcome<usize> {
    let (mut waiting, mut under_way, mut znodes) = (vec![Read::Data(root.to_owned())], FuturesUnordered::new(), 0);
    loop {
        while under_way.len() < UNDER_WAY && !waiting.is_empty() {
            under_way.push(ask(client, waiting.split_off(waiting.len().saturating_sub(READS))));
        }
        let Some(answers) = under_way.next().await else { return Ok(znodes) };
        for (Read::Data(path) | Read::Children(path), answer) in answers? {
            match answer {
                MultiReadResult::Data { stat, .. } => {
                    znodes += 1;
                    waiting.extend((stat.num_children > 0).then_some(Read::Children(path)));
                }
                MultiReadResult::Children { children } => waiting.extend(children.iter().map(|name| Read::Data(format!("{path}/{name}")))),
                other => return Err(format!("{path}: {other:?}").into()),
            }
        }
    }
}

async fn ask(client: &Client, reads: Vec<Read>) -> Outcome<impl Iterator<Item = (Read, MultiReadResult)>> {
    let mut reader = client.new_multi_reader();
    for read in &reads {
        match read {
            Read::Data(path) => reader.add_get_data(path)?,
            Read::Children(path) => reader.add_get_children(path)?,
        }
    }
    Ok(reads.into_iter().zip(reader.commit().await?))
}
