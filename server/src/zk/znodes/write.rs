//! Writing znodes. Writes that belong together are sent as one transaction as long as a server takes it; more are sent as several, one after the other.

mod made;

use std::{iter::once, time::Duration};

use app::model::{
    znode::{Acl, ZnodePath},
    znode_change::ZnodeMode,
};
use serde::{Deserialize, Serialize};
use tokio::time::timeout;
use zookeeper_client::{Acls, Client, CreateMode, CreateOptions, Error, MultiWriteError};

use super::{base64_text, convert};
use crate::zk::{null_data::to_wire, session::Session};

/// The time for one transaction.
const LIMIT: Duration = Duration::from_secs(15);
/// A server refuses a request above 1 MiB.
const MOST_BYTES: usize = 900_000;
const MOST_WRITES: usize = 1_000;
/// What a write takes beside its path and data.
const AROUND: usize = 100;

/// One write. Each names the version that it expects, so that it never takes away what nobody has seen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Write {
    /// A new znode.
    Create {
        path: ZnodePath,
        #[serde(with = "base64_text")]
        data: Option<Vec<u8>>,
        acl: Vec<Acl>,
        mode: ZnodeMode,
        ttl_s: Option<u32>,
    },
    /// Other data.
    Set {
        path: ZnodePath,
        #[serde(with = "base64_text")]
        data: Option<Vec<u8>>,
        version: i32,
    },
    /// Another ACL; the version is that of the ACL.
    Acl { path: ZnodePath, acl: Vec<Acl>, version: i32 },
    /// No such znode any more.
    Delete { path: ZnodePath, version: i32 },
}

impl Write {
    /// The znode.
    pub const fn path(&self) -> &ZnodePath {
        match self {
            Write::Create { path, .. } | Write::Set { path, .. } | Write::Acl { path, .. } | Write::Delete { path, .. } => path,
        }
    }

    /// The bytes that it carries.
    pub fn bytes(&self) -> usize {
        let data = if let Write::Create { data, .. } | Write::Set { data, .. } = self { data.as_ref().map_or(0, Vec::len) } else { 0 };
        data + self.path().as_str().len() + AROUND
    }
}

/// A write failed. Those of its transaction were not made, and none after it.
#[derive(Debug, thiserror::Error)]
#[error("could not write znode {path}, after {done} writes")]
pub struct WriteError {
    /// The first that could not be made.
    pub path: ZnodePath,
    /// So many were made before.
    pub done: usize,
    /// So many were sent together with it.
    pub sent: usize,
    /// Why.
    #[source]
    pub cause: Error,
}

impl Session {
    /// Makes writes in their order. Answers the path of the last znode that was created: ZooKeeper may have put a number behind it.
    pub async fn write(&self, writes: &[Write]) -> Result<Option<ZnodePath>, WriteError> {
        let (mut done, mut created) = (0, None);
        for part in parts(writes) {
            let sent = match part {
                [one] => timeout(LIMIT, alone(&self.client, one)).await.unwrap_or(Err(Error::Timeout)).map_err(|cause| (0, cause)),
                together => timeout(LIMIT, transaction(&self.client, together)).await.unwrap_or(Err((0, Error::Timeout))),
            };
            created = sent.map_err(|(at, cause)| WriteError { path: part[at].path().clone(), done, sent: part.len(), cause })?.or(created);
            done += part.len();
        }
        Ok(created)
    }
}

async fn alone(client: &Client, write: &Write) -> Result<Option<ZnodePath>, Error> {
    match write {
        Write::Create { path, data, acl, mode, ttl_s } => {
            let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
            let (_, sequence) = client.create(path.as_str(), to_wire(data.as_deref()), &options(&acl, *mode, *ttl_s)).await?;
            let numbered = *mode == ZnodeMode::Sequential;
            Ok(Some(if numbered { ZnodePath::parse(&format!("{path}{sequence}")).unwrap_or_else(|_| path.clone()) } else { path.clone() }))
        }
        Write::Set { path, data, version } => client.set_data(path.as_str(), to_wire(data.as_deref()), Some(*version)).await.map(|_| None),
        Write::Acl { path, acl, version } => {
            let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
            client.set_acl(path.as_str(), &acl, Some(*version)).await.map(|_| None)
        }
        Write::Delete { path, version } => client.delete(path.as_str(), Some(*version)).await.map(|()| None),
    }
}

async fn transaction(client: &Client, writes: &[Write]) -> Result<Option<ZnodePath>, (usize, Error)> {
    let mut writer = client.new_multi_writer();
    for (index, write) in writes.iter().enumerate() {
        let added = match write {
            Write::Create { path, data, acl, mode, ttl_s } => {
                let acl = acl.iter().map(convert::client_acl).collect::<Vec<_>>();
                writer.add_create(path.as_str(), to_wire(data.as_deref()), &options(&acl, *mode, *ttl_s))
            }
            Write::Set { path, data, version } => writer.add_set_data(path.as_str(), to_wire(data.as_deref()), Some(*version)),
            Write::Delete { path, version } => writer.add_delete(path.as_str(), Some(*version)),
            // They stand alone: see `parts`.
            Write::Acl { .. } => Err(Error::Unimplemented),
        };
        added.map_err(|cause| (index, cause))?;
    }
    writer.commit().await.map(|_| None).map_err(|error| match error {
        MultiWriteError::OperationFailed { index, source } => (index, source),
        MultiWriteError::RequestFailed { source } => (0, source),
    })
}

fn options(acl: &[zookeeper_client::Acl], mode: ZnodeMode, ttl_s: Option<u32>) -> CreateOptions<'_> {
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

/// Writes as they are sent. ZooKeeper takes no ACL into a transaction.
fn parts(writes: &[Write]) -> Vec<&[Write]> {
    let (mut parts, mut from, mut bytes) = (Vec::new(), 0, 0);
    let is_acl = |write: &Write| matches!(write, Write::Acl { .. });
    for (index, write) in writes.iter().enumerate() {
        let is_full = bytes + write.bytes() > MOST_BYTES || index - from == MOST_WRITES;
        let stands_apart = is_acl(write) || index > from && is_acl(&writes[index - 1]);
        if index > from && (is_full || stands_apart) {
            parts.push(from);
            (from, bytes) = (index, 0);
        }
        bytes += write.bytes();
    }
    parts.push(from);
    let ends = parts.iter().copied().skip(1).chain(once(writes.len()));
    parts.iter().zip(ends).map(|(from, end)| &writes[*from..end]).filter(|part| !part.is_empty()).collect()
}

#[cfg(test)]
mod tests;
