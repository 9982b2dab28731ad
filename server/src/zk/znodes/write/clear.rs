//! Deleting many znodes while clients work on them, as the consumers of a queue do.

use futures::future::join_all;
use tokio::time::timeout;
use zookeeper_client::Error;

use super::{LIMIT, Write, WriteError, convert, parts, transaction};
use crate::zk::session::Session;

/// A delete that wasn't made.
#[derive(Clone, Copy, Debug)]
pub struct Missed {
    /// Its index among the writes.
    pub index: usize,
    /// Whether a client deleted the znode. Otherwise it was written, recreated or got a child, and stays.
    pub is_gone: bool,
}

impl Session {
    /// Makes deletes in their order, but passes over znodes that have changed since they were read, and adds those to `missed`.
    pub async fn delete_unchanged(&self, deletes: &[Write], missed: &mut Vec<Missed>) -> Result<(), WriteError> {
        let mut done = 0;
        for part in parts(deletes, self.request_limit.accepted_bytes()) {
            let failed = |sent: usize, cause: Error| WriteError { path: part[0].path().clone(), done, sent, cause };
            let unchanged = timeout(LIMIT, self.find_unchanged(part, done, missed)).await.unwrap_or(Err(Error::Timeout));
            let unchanged = unchanged.map_err(|cause| failed(0, cause))?;
            let deleted = timeout(LIMIT, self.delete(&unchanged, missed)).await.unwrap_or(Err(Error::Timeout));
            deleted.map_err(|cause| failed(part.len(), cause))?;
            done += part.len();
        }
        Ok(())
    }

    /// Returns the deletes whose znodes weren't recreated, each with its index counted from `first`.
    async fn find_unchanged<'a>(
        &self,
        part: &'a [Write],
        first: usize,
        missed: &mut Vec<Missed>,
    ) -> Result<Vec<(usize, &'a Write)>, Error> {
        let synced = self.client.sync("/");
        let asked: Vec<_> = part.iter().map(|delete| self.client.check_stat(delete.path().as_str())).collect();
        synced.await?;
        let mut unchanged = Vec::new();
        for ((index, delete), stat) in (first..).zip(part).zip(join_all(asked).await) {
            match stat? {
                Some(stat) if Some(convert::stat(&stat).czxid) == delete.czxid() => unchanged.push((index, delete)),
                stat => missed.push(Missed { index, is_gone: stat.is_none() }),
            }
        }
        Ok(unchanged)
    }

    /// One transaction is cheapest, but beside a busy consumer it would never succeed.
    async fn delete(&self, deletes: &[(usize, &Write)], missed: &mut Vec<Missed>) -> Result<(), Error> {
        let together: Vec<Write> = deletes.iter().map(|(_, delete)| (*delete).clone()).collect();
        match transaction(&self.client, &together).await {
            Err((_, Error::NoNode | Error::BadVersion | Error::NotEmpty)) => {}
            result => return result.map(drop).map_err(|(_, cause)| cause),
        }
        let mut asked = Vec::new();
        for (index, delete) in deletes {
            if let Write::Delete { path, version, .. } = delete {
                asked.push((*index, self.client.delete(path.as_str(), Some(*version))));
            }
        }
        for (index, answer) in asked {
            match answer.await {
                Ok(()) => {}
                Err(Error::NoNode) => missed.push(Missed { index, is_gone: true }),
                Err(Error::BadVersion | Error::NotEmpty | Error::NoAuth) => missed.push(Missed { index, is_gone: false }),
                Err(cause) => return Err(cause),
            }
        }
        Ok(())
    }
}
