//! Writes znodes. Related writes are sent as one transaction if they fit, and otherwise as several
//! in sequence.

mod clear;
mod verify;

use std::{iter::once, sync::Arc, time::Duration};

use futures::future::join_all;
use menagerie_model::{
    Zxid,
    znodes::{Acl, ZnodePath, change::ZnodeMode},
};
use serde::{Deserialize, Serialize};
use tokio::time::timeout;
use zookeeper_client::{
    Acls, Client, CreateMode, CreateOptions, Error, MultiWriteError, MultiWriteResult,
};

use super::{ReadError, base64_text, convert, map_error};
use crate::{relay::to_wire, session::Session};

pub use self::clear::SkippedDelete;

const WRITE_TIMEOUT: Duration = Duration::from_secs(15);
/// The limits of one transaction, even if the ensemble accepts more.
pub const MAX_TRANSACTION_BYTES: usize = 900_000;
pub const MAX_TRANSACTION_WRITES: usize = 1_000;
const MAX_ACLS_IN_FLIGHT: usize = 32;
/// The overhead of each write in a transaction compared with a separate request, and the overhead
/// of the transaction itself.
const PER_WRITE_BYTES: usize = 1;
const PER_TRANSACTION_BYTES: usize = 17;

/// A write. It carries the expected version, so that it never overwrites a change that hasn't been
/// read.
///
/// A recreated znode starts at version 0 again, so a write also carries the `czxid`. ZooKeeper
/// can't check that; it is compared just before sending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Write {
    /// Creates a znode.
    Create {
        path: ZnodePath,
        #[serde(with = "base64_text")]
        data: Option<Vec<u8>>,
        acl: Vec<Acl>,
        mode: ZnodeMode,
        ttl_s: Option<u32>,
        /// The sequence counter that the znode should have once its children exist.
        /// [`Session::write`] ignores it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        sequence: Option<u32>,
        /// The version to raise the znode to afterwards. [`Session::write`] ignores it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        final_version: Option<i32>,
    },
    /// Replaces the data.
    Set {
        path: ZnodePath,
        #[serde(with = "base64_text")]
        data: Option<Vec<u8>>,
        version: i32,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        czxid: Option<Zxid>,
        /// The version to raise the znode to afterwards. [`Session::write`] ignores it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        final_version: Option<i32>,
    },
    /// Replaces the ACL. `version` is the ACL version.
    Acl {
        path: ZnodePath,
        /// Shared by all znodes of a subtree.
        acl: Arc<[Acl]>,
        version: i32,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        czxid: Option<Zxid>,
    },
    /// Deletes a znode.
    Delete {
        path: ZnodePath,
        version: i32,
        #[serde(default, skip_serializing_if = "Option::is_none")]
        czxid: Option<Zxid>,
    },
}

impl Write {
    /// Creates a persistent znode, without a sequence counter or a version to reach.
    pub const fn create(path: ZnodePath, data: Option<Vec<u8>>, acl: Vec<Acl>) -> Self {
        Self::Create {
            path,
            data,
            acl,
            mode: ZnodeMode::Persistent,
            ttl_s: None,
            sequence: None,
            final_version: None,
        }
    }

    pub const fn path(&self) -> &ZnodePath {
        match self {
            Write::Create { path, .. }
            | Write::Set { path, .. }
            | Write::Acl { path, .. }
            | Write::Delete { path, .. } => path,
        }
    }

    /// Returns the data that this write sets, unless that is null.
    pub fn data(&self) -> Option<&[u8]> {
        match self {
            Write::Create { data, .. } | Write::Set { data, .. } => data.as_deref(),
            Write::Acl { .. } | Write::Delete { .. } => None,
        }
    }

    /// Spares [`Session::write`] the comparison, for a caller that has just made it.
    pub const fn forget_czxid(&mut self) {
        if let Write::Set { czxid, .. } | Write::Acl { czxid, .. } | Write::Delete { czxid, .. } =
            self
        {
            *czxid = None;
        }
    }

    /// Has the znode raised to at least this version after the write.
    pub fn raise_final_version(&mut self, version: i32) {
        if let Write::Create { final_version, .. } | Write::Set { final_version, .. } = self {
            *final_version = (*final_version).max(Some(version));
        }
    }

    /// Returns the ACL that this write sets, if any.
    pub fn acl(&self) -> Option<&[Acl]> {
        match self {
            Write::Create { acl, .. } => Some(acl),
            Write::Acl { acl, .. } => Some(acl),
            Write::Set { .. } | Write::Delete { .. } => None,
        }
    }

    /// Returns the expected `czxid` of the target znode.
    pub const fn czxid(&self) -> Option<Zxid> {
        match self {
            Write::Create { .. } => None,
            Write::Set { czxid, .. } | Write::Acl { czxid, .. } | Write::Delete { czxid, .. } => {
                *czxid
            }
        }
    }

    /// Returns the version to raise the znode to after this write.
    pub const fn final_version(&self) -> Option<i32> {
        match self {
            Write::Create { final_version, .. } | Write::Set { final_version, .. } => {
                *final_version
            }
            Write::Acl { .. } | Write::Delete { .. } => None,
        }
    }

    /// Returns the request's size, as a server counts it against `jute.maxbuffer`.
    pub fn bytes(&self) -> usize {
        // Each string and list has a 4-byte length prefix, and each ACL entry has 4 bytes of
        // permissions.
        let data_bytes = |data: &Option<Vec<u8>>| 4 + data.as_ref().map_or(0, Vec::len);
        let acl_bytes = |acl: &[Acl]| {
            4 + acl.iter().map(|entry| 12 + entry.scheme.len() + entry.id.len()).sum::<usize>()
        };
        let body = match self {
            Write::Create { data, acl, ttl_s, .. } => {
                data_bytes(data) + acl_bytes(acl) + ttl_s.map_or(0, |_| 8)
            }
            Write::Set { data, .. } => data_bytes(data),
            Write::Acl { acl, .. } => acl_bytes(acl),
            Write::Delete { .. } => 0,
        };
        // The header, the path, and the version or the flags.
        8 + 4 + self.path().as_str().len() + body + 4
    }

    /// Returns the size of the largest transaction that these writes should be sent in.
    pub fn transaction_bytes(writes: &[Write]) -> usize {
        MAX_TRANSACTION_BYTES.min(
            PER_TRANSACTION_BYTES
                + writes.iter().map(|write| write.bytes() + PER_WRITE_BYTES).sum::<usize>(),
        )
    }
}

/// The result of a [`Write::Create`].
#[derive(Clone, Debug)]
pub struct Created {
    /// The path, including the number of a sequential znode.
    pub path: ZnodePath,
    /// `None` if the server didn't report it (ZOOKEEPER-4026), or the response was lost.
    pub czxid: Option<Zxid>,
}

/// A failed write. Its whole transaction failed with it, and no later write was sent.
#[derive(Debug, thiserror::Error)]
#[error("could not write znode {path}, after {done} writes")]
pub struct WriteError {
    /// The path of the first write that failed.
    pub path: ZnodePath,
    /// The number of writes applied before the failure.
    pub done: usize,
    /// The number of writes in the failed transaction, or 0 if it wasn't sent.
    pub sent: usize,
    #[source]
    pub cause: Error,
}

impl WriteError {
    /// Returns whether the server has answered, so that the write certainly wasn't applied.
    pub fn is_refusal(&self) -> bool {
        !matches!(map_error(self.cause.clone()), ReadError::NoResponse(_))
    }
}

impl Session {
    /// Applies writes in order, and appends each new znode to `created`.
    ///
    /// Fails with [`Error::BadVersion`] if a znode has been recreated.
    pub async fn write(
        &self,
        writes: &[Write],
        created: &mut Vec<Created>,
    ) -> Result<(), WriteError> {
        let mut done = 0;
        let has_create = writes.iter().any(|write| matches!(write, Write::Create { .. }));
        let batches = if self.lacks_create2 && has_create {
            writes.chunks(1).collect()
        } else {
            split_batches(writes, self.request_limit.accepted_bytes())
        };
        for batch in batches {
            let to_error = |sent: usize, (index, cause): (usize, Error)| WriteError {
                path: batch[index].path().clone(),
                done,
                sent,
                cause,
            };
            let checked = timeout(WRITE_TIMEOUT, check_czxids(&self.client, batch))
                .await
                .unwrap_or(Err((0, Error::Timeout)));
            checked.map_err(|failure| to_error(0, failure))?;
            let sent = match batch {
                [write] => timeout(WRITE_TIMEOUT, write_one(&self.client, write))
                    .await
                    .unwrap_or(Err(Error::Timeout))
                    .map_err(|cause| (0, cause)),
                multiple => timeout(WRITE_TIMEOUT, write_transaction(&self.client, multiple))
                    .await
                    .unwrap_or(Err((0, Error::Timeout))),
            };
            created.extend(sent.map_err(|failure| to_error(batch.len(), failure))?);
            done += batch.len();
        }
        Ok(())
    }

    /// Applies ACL writes of different znodes, several at a time. No transaction takes them.
    ///
    /// Those in flight with a failed one may still succeed, so the index of each that has is added
    /// to `applied`. A lost response outranks a refusal, because its outcome is unknown.
    pub async fn write_acls(
        &self,
        writes: &[Write],
        applied: &mut Vec<usize>,
    ) -> Result<(), WriteError> {
        for (round, writes) in writes.chunks(MAX_ACLS_IN_FLIGHT).enumerate() {
            let requests: Vec<_> = writes
                .chunks(1)
                .map(|write| async move { self.write(write, &mut Vec::new()).await })
                .collect();
            let mut errors = Vec::new();
            let results = join_all(requests).await;
            for (result, index) in results.into_iter().zip(round * MAX_ACLS_IN_FLIGHT..) {
                match result {
                    Ok(()) => applied.push(index),
                    Err(error) => errors.push(WriteError { done: index, ..error }),
                }
            }
            errors.into_iter().min_by_key(WriteError::is_refusal).map_or(Ok(()), Err)?;
        }
        Ok(())
    }

    /// Returns whether the servers know the scheme of an entry, by creating and deleting a znode
    /// with it in one transaction.
    pub async fn accepts_acl(&self, entry: &Acl) -> Result<bool, ReadError> {
        if self.lacks_create2 {
            // The real writes will tell.
            return Ok(true);
        }
        let path = ZnodePath::root().child(&format!("menagerie-{:08x}", rand::random::<u32>()));
        let create = Write::create(path.clone(), None, vec![entry.clone()]);
        let writes = [create, Write::Delete { path, version: 0, czxid: None }];
        let result = timeout(WRITE_TIMEOUT, write_transaction(&self.client, &writes))
            .await
            .map_err(|_| ReadError::NoResponse(None))?;
        // Ignore other errors, because the real writes will hit them too.
        Ok(!matches!(result, Err((_, Error::InvalidAcl))))
    }

    /// Waits until this session's member has everything that the leader has committed.
    pub async fn sync(&self) -> Result<(), ReadError> {
        timeout(WRITE_TIMEOUT, self.client.sync("/"))
            .await
            .map_err(|_| ReadError::NoResponse(None))?
            .map_err(map_error)
    }
}

/// Checks that no target znode has been deleted or recreated. Fails with the index of the first
/// affected write.
async fn check_czxids(client: &Client, writes: &[Write]) -> Result<(), (usize, Error)> {
    if writes.iter().all(|write| write.czxid().is_none()) {
        return Ok(());
    }
    // A follower may lag. The server answers the reads after the sync.
    let synced = client.sync("/");
    let mut requests = Vec::new();
    for (index, write) in writes.iter().enumerate() {
        requests.extend(
            write.czxid().map(|czxid| (index, czxid, client.check_stat(write.path().as_str()))),
        );
    }
    synced.await.map_err(|cause| (0, cause))?;
    for (index, czxid, response) in requests {
        match response.await.map_err(|cause| (index, cause))? {
            Some(stat) if convert::stat(&stat).czxid == czxid => {}
            Some(_) => return Err((index, Error::BadVersion)),
            None => return Err((index, Error::NoNode)),
        }
    }
    Ok(())
}

fn to_created(path: ZnodePath, stat: &zookeeper_client::Stat) -> Created {
    Created { path, czxid: (!stat.is_invalid()).then(|| convert::stat(stat).czxid) }
}

async fn write_one(client: &Client, write: &Write) -> Result<Vec<Created>, Error> {
    match write {
        Write::Create { path, data, acl, mode, ttl_s, .. } => {
            let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
            let (stat, number) = client
                .create(
                    path.as_str(),
                    to_wire(data.as_deref()),
                    &create_options(&acl, *mode, *ttl_s),
                )
                .await?;
            let numbered = if *mode == ZnodeMode::Sequential {
                ZnodePath::parse(&format!("{path}{number}")).ok()
            } else {
                None
            };
            return Ok(vec![to_created(numbered.unwrap_or_else(|| path.clone()), &stat)]);
        }
        Write::Set { path, data, version, .. } => {
            client.set_data(path.as_str(), to_wire(data.as_deref()), Some(*version)).await?;
        }
        Write::Acl { path, acl, version, .. } => {
            let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
            client.set_acl(path.as_str(), &acl, Some(*version)).await?;
        }
        Write::Delete { path, version, .. } => client.delete(path.as_str(), Some(*version)).await?,
    }
    Ok(Vec::new())
}

async fn write_transaction(
    client: &Client,
    writes: &[Write],
) -> Result<Vec<Created>, (usize, Error)> {
    let mut writer = client.new_multi_writer();
    for (index, write) in writes.iter().enumerate() {
        let added = match write {
            Write::Create { path, data, acl, mode, ttl_s, .. } => {
                let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
                writer.add_create(
                    path.as_str(),
                    to_wire(data.as_deref()),
                    &create_options(&acl, *mode, *ttl_s),
                )
            }
            Write::Set { path, data, version, .. } => {
                writer.add_set_data(path.as_str(), to_wire(data.as_deref()), Some(*version))
            }
            Write::Delete { path, version, .. } => writer.add_delete(path.as_str(), Some(*version)),
            // Unreachable: `split_batches` puts each ACL write in a batch of its own.
            Write::Acl { .. } => Err(Error::Unimplemented),
        };
        added.map_err(|cause| (index, cause))?;
    }
    let results = writer.commit().await.map_err(|error| match error {
        MultiWriteError::OperationFailed { index, source } => (index, source),
        MultiWriteError::RequestFailed { source } => (0, source),
    })?;
    let creations = writes.iter().zip(results).filter_map(|(write, result)| match result {
        MultiWriteResult::Create { stat, .. } => Some(to_created(write.path().clone(), &stat)),
        _ => None,
    });
    Ok(creations.collect())
}

fn create_options(
    acl: &[zookeeper_client::Acl],
    mode: ZnodeMode,
    ttl_s: Option<u32>,
) -> CreateOptions<'_> {
    let mode = match mode {
        ZnodeMode::Persistent => CreateMode::Persistent,
        ZnodeMode::Sequential => CreateMode::PersistentSequential,
        ZnodeMode::Container => CreateMode::Container,
    };
    let options = mode.with_acls(Acls::new(acl));
    match ttl_s {
        Some(seconds) => options.with_ttl(Duration::from_secs(seconds.into())),
        None => options,
    }
}

/// Splits writes into batches of one request each. An ACL write gets its own, because ZooKeeper
/// doesn't allow it in a transaction.
fn split_batches(writes: &[Write], accepted_bytes: usize) -> Vec<&[Write]> {
    let max_bytes = accepted_bytes.min(MAX_TRANSACTION_BYTES) - PER_TRANSACTION_BYTES;
    let mut starts = Vec::new();
    let mut start = 0;
    let mut bytes = 0;
    let is_acl = |write: &Write| matches!(write, Write::Acl { .. });
    for (index, write) in writes.iter().enumerate() {
        let is_full = bytes + write.bytes() + PER_WRITE_BYTES > max_bytes
            || index - start == MAX_TRANSACTION_WRITES;
        let is_acl_boundary = is_acl(write) || index > start && is_acl(&writes[index - 1]);
        if index > start && (is_full || is_acl_boundary) {
            starts.push(start);
            start = index;
            bytes = 0;
        }
        bytes += write.bytes() + PER_WRITE_BYTES;
    }
    starts.push(start);
    let ends = starts.iter().copied().skip(1).chain(once(writes.len()));
    starts
        .iter()
        .zip(ends)
        .map(|(start, end)| &writes[*start..end])
        .filter(|batch| !batch.is_empty())
        .collect()
}

#[cfg(test)]
mod tests;
