//! Compares the trees of an ensemble's members while its clients keep writing.
//!
//! The members are read at different moments. So each znode is reduced to what no transaction after
//! a given zxid has changed, which is the same on members that agree. If it isn't, the znode is
//! read again until a write in between is ruled out.
//!
//! # Invariants
//!
//! - A difference is reported only if two rounds of reads, each after a `sync`, gave the same
//!   results.
//! - Memory is that of one walk per member.

use futures::future::try_join_all;
use menagerie_model::{
    Timestamp, Zxid,
    znodes::{Stat, ZnodePath, cmp_walk_order},
};

use super::{ReadError, Step, Walk, with_timeout};
use crate::session::Session;

/// Writes change a [`Reading`] a few times at most, unless they keep changing the ACL.
const MAX_ROUNDS: usize = 6;

/// The result of comparing trees.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TreeComparison {
    /// A number for each session. Those with different numbers have different trees.
    pub classes: Vec<usize>,
    /// Whether every znode could be compared.
    pub is_complete: bool,
    pub first_difference: Option<ZnodePath>,
    /// The highest zxid in any stat. If the ensemble hasn't reached it, znodes were wrongly taken
    /// as written meanwhile.
    pub highest_zxid: Zxid,
}

/// A member's znode at one path as it was when the comparison began, as far as that can still be
/// told.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Reading {
    /// The znode is missing, or was created since.
    Absent,
    Denied,
    Present {
        czxid: Zxid,
        ctime: Timestamp,
        owner: Option<String>,
        aversion: i32,
        /// `None` if it was overwritten since.
        value: Option<Value>,
        /// `None` if children were created or deleted since.
        cversion: Option<i32>,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Value {
    mzxid: Zxid,
    mtime: Timestamp,
    version: i32,
    data: Vec<u8>,
}

impl Reading {
    /// `pzxid` isn't compared, because releases before 3.6 let it drift between healthy members
    /// (ZOOKEEPER-3125).
    fn new(stat: Stat, data: Option<Vec<u8>>, since: Zxid) -> Self {
        let Stat {
            czxid,
            mzxid,
            pzxid,
            ctime,
            mtime,
            version,
            cversion,
            aversion,
            ephemeral_owner: owner,
            ..
        } = stat;
        if czxid > since {
            return Self::Absent;
        }
        let value = (mzxid <= since).then(|| Value {
            mzxid,
            mtime,
            version,
            data: data.unwrap_or_default(),
        });
        Self::Present {
            czxid,
            ctime,
            owner,
            aversion,
            value,
            cversion: (pzxid <= since).then_some(cversion),
        }
    }
}

/// Compares the trees as they stood at `since`, which must be committed. Each session must be
/// connected to another member.
pub async fn compare_trees(sessions: &[Session], since: Zxid) -> Result<TreeComparison, ReadError> {
    let mut result = TreeComparison {
        classes: vec![0; sessions.len()],
        is_complete: true,
        first_difference: None,
        highest_zxid: Zxid(0),
    };
    let mut cursors = try_join_all(sessions.iter().map(Cursor::open)).await?;
    while let Some(path) = cursors
        .iter()
        .filter_map(Cursor::path)
        .min_by(|a, b| cmp_walk_order(a.as_str(), b.as_str()))
        .cloned()
    {
        let mut readings = Vec::with_capacity(cursors.len());
        for cursor in &mut cursors {
            readings.push(match cursor.take_at(&path).await? {
                None => Reading::Absent,
                Some(Step::Denied(_)) => Reading::Denied,
                Some(Step::Found(znode)) => {
                    result.highest_zxid =
                        result.highest_zxid.max(znode.stat.mzxid).max(znode.stat.pzxid);
                    Reading::new(znode.stat, znode.data, since)
                }
            });
        }
        if !is_zookeepers_own(&path) {
            result.add(sessions, path, readings, since).await?;
        }
    }
    Ok(result)
}

impl TreeComparison {
    async fn add(
        &mut self,
        sessions: &[Session],
        path: ZnodePath,
        mut readings: Vec<Reading>,
        since: Zxid,
    ) -> Result<(), ReadError> {
        let mut previous = None;
        for round in 0..=MAX_ROUNDS {
            if readings.contains(&Reading::Denied) {
                break;
            }
            let classes = refine(&self.classes, &readings);
            if classes == self.classes {
                return Ok(());
            }
            if previous.as_ref() == Some(&readings) {
                self.classes = classes;
                self.first_difference.get_or_insert(path);
                return Ok(());
            }
            // The walks' own reads don't count as a round, because no `sync` preceded them.
            previous = (round > 0).then_some(readings);
            readings =
                try_join_all(sessions.iter().map(|session| read_after_sync(session, &path, since)))
                    .await?;
        }
        self.is_complete = false;
        Ok(())
    }
}

/// Splits each class by the readings. A class is numbered after its first member.
fn refine(classes: &[usize], readings: &[Reading]) -> Vec<usize> {
    let is_alike = |a: usize, b: usize| classes[a] == classes[b] && readings[a] == readings[b];
    (0..classes.len())
        .map(|member| (0..member).find(|earlier| is_alike(*earlier, member)).unwrap_or(member))
        .collect()
}

async fn read_after_sync(
    session: &Session,
    path: &ZnodePath,
    since: Zxid,
) -> Result<Reading, ReadError> {
    sync(session).await?;
    match session.data_and_stat(path).await {
        Ok((data, stat)) => Ok(Reading::new(stat, data, since)),
        Err(ReadError::NoNode) => Ok(Reading::Absent),
        Err(ReadError::NoAuth) => Ok(Reading::Denied),
        Err(error) => Err(error),
    }
}

/// Waits until the member has applied all that the leader has committed.
async fn sync(session: &Session) -> Result<(), ReadError> {
    with_timeout(session.client.sync("/")).await
}

/// Quota counts and the server list are maintained by each server, and may differ. ZooKeeper's
/// digest leaves them out too.
fn is_zookeepers_own(path: &ZnodePath) -> bool {
    ZnodePath::is_reserved(path.as_str())
}

/// One member's walk, and its next step.
struct Cursor<'a> {
    session: &'a Session,
    walk: Walk,
    next: Option<Step>,
}

impl<'a> Cursor<'a> {
    async fn open(session: &'a Session) -> Result<Self, ReadError> {
        sync(session).await?;
        let mut walk = Walk::new(&ZnodePath::root());
        let next = walk.next(session).await?;
        Ok(Self { session, walk, next })
    }

    fn path(&self) -> Option<&ZnodePath> {
        self.next.as_ref().map(Step::path)
    }

    /// Returns the next step if it is at `path`, and then advances.
    async fn take_at(&mut self, path: &ZnodePath) -> Result<Option<Step>, ReadError> {
        let step = self.next.take_if(|step| step.path() == path);
        if step.is_some() {
            self.next = self.walk.next(self.session).await?;
        }
        Ok(step)
    }
}
