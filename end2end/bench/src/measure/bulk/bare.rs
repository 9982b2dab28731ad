//! The least that a client has to ask of ZooKeeper: pipelined transactions and multi-reads, and one
//! request for each ACL.

use std::{collections::VecDeque, net::SocketAddr, time::Duration};

use futures::{
    StreamExt,
    future::{try_join, try_join_all},
    stream::FuturesUnordered,
};
use zookeeper_client::{
    Acl, Acls, AuthId, Client, CreateMode, MultiReadResult, MultiWriter, Permission,
};

use super::tree::{ROOT, Record};
use crate::{BenchResult, znodes::BATCH_SIZE};

const MAX_IN_FLIGHT: usize = 4;
const READ_BATCH_SIZE: usize = 250;
/// The permissions that the trees use.
const PERMISSIONS: [(&str, Permission); 2] = [("r", Permission::READ), ("cdrwa", Permission::ALL)];

pub async fn connect(address: SocketAddr) -> BenchResult<Client> {
    let address = address.to_string();
    Ok(Client::connector().with_session_timeout(Duration::from_secs(40)).connect(&address).await?)
}

/// Creates a tree, whose parents come first, at `top`.
pub async fn create(client: &Client, tree: &[Record], top: &str) -> BenchResult {
    write(client, tree.chunks(BATCH_SIZE), |writer, batch| {
        for record in batch {
            let acl: Vec<Acl> =
                record.acl.iter().map(|entry| parse_entry(entry)).collect::<BenchResult<_>>()?;
            let options = CreateMode::Persistent.with_acls(Acls::new(&acl));
            writer.add_create(&record.path_in(top), record.text.as_bytes(), &options)?;
        }
        Ok(())
    })
    .await
}

/// Deletes a tree, whose parents come first, at `top`.
pub async fn delete(client: &Client, tree: &[Record], top: &str) -> BenchResult {
    write(client, tree.rchunks(BATCH_SIZE), |writer, batch| {
        for record in batch.iter().rev() {
            writer.add_delete(&record.path_in(top), None)?;
        }
        Ok(())
    })
    .await
}

/// Sends one transaction for each batch. `commit` sends at once, so they stay in order.
async fn write<'a>(
    client: &Client,
    batches: impl Iterator<Item = &'a [Record]>,
    add: impl Fn(&mut MultiWriter<'_>, &[Record]) -> BenchResult,
) -> BenchResult {
    let mut in_flight = VecDeque::new();
    for batch in batches {
        let mut writer = client.new_multi_writer();
        add(&mut writer, batch)?;
        in_flight.push_back(writer.commit());
        if in_flight.len() >= MAX_IN_FLIGHT
            && let Some(oldest) = in_flight.pop_front()
        {
            oldest.await?;
        }
    }
    try_join_all(in_flight).await?;
    Ok(())
}

/// Reads the tree at `top`, parents first.
pub async fn read(client: &Client, top: &str) -> BenchResult<Vec<Record>> {
    let mut pending = vec![top.to_owned()];
    let mut in_flight = FuturesUnordered::new();
    let mut tree = Vec::new();
    loop {
        while in_flight.len() < MAX_IN_FLIGHT && !pending.is_empty() {
            let paths = pending.split_off(pending.len().saturating_sub(READ_BATCH_SIZE));
            in_flight.push(read_batch(client, paths));
        }
        let Some(batch) = in_flight.next().await else { return Ok(tree) };
        for (record, children) in batch? {
            pending.extend(children.iter().map(|name| format!("{}/{name}", record.path)));
            tree.push(Record { path: record.path.replacen(top, ROOT, 1), ..record });
        }
    }
}

/// Returns each znode with the names of its children.
async fn read_batch(
    client: &Client,
    paths: Vec<String>,
) -> BenchResult<Vec<(Record, Vec<String>)>> {
    let mut reader = client.new_multi_reader();
    for path in &paths {
        reader.add_get_data(path)?;
        reader.add_get_children(path)?;
    }
    let acls = try_join_all(paths.iter().map(|path| client.get_acl(path)));
    let (results, acls) = try_join(reader.commit(), acls).await?;
    let mut results = results.into_iter();
    let mut znodes = Vec::new();
    for (path, (acl, _)) in paths.into_iter().zip(acls) {
        let Some(MultiReadResult::Data { data, .. }) = results.next() else {
            return Err(format!("could not read {path}").into());
        };
        let Some(MultiReadResult::Children { children }) = results.next() else {
            return Err(format!("could not list {path}").into());
        };
        let acl = acl.iter().map(format_entry).collect();
        znodes.push((Record { path, text: String::from_utf8(data)?, acl }, children));
    }
    Ok(znodes)
}

fn parse_entry(entry: &str) -> BenchResult<Acl> {
    let (scheme, rest) = entry.split_once(':').ok_or("an ACL entry has no scheme")?;
    let (id, letters) = rest.rsplit_once(':').ok_or("an ACL entry has no permissions")?;
    let known = PERMISSIONS.iter().find(|(known, _)| *known == letters);
    Ok(Acl::new(known.ok_or("unexpected permissions")?.1, AuthId::new(scheme, id)))
}

fn format_entry(entry: &Acl) -> String {
    let known = PERMISSIONS.iter().find(|(_, known)| *known == entry.permission());
    format!("{}:{}:{}", entry.scheme(), entry.id(), known.map_or("?", |(letters, _)| *letters))
}
