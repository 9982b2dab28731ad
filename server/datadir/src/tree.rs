//! A server's znodes and sessions in memory, and the replay of transactions on them.

use std::collections::{BTreeMap, BTreeSet};

use menagerie_model::Zxid;

use crate::{
    Change, DataDigest, Lifetime, SessionId, Stat, Transaction, TreeDigest, Znode, parent_of,
};

/// An estimate of what a znode costs beside its path, data and ACL.
const OVERHEAD_BYTES: usize = 256;

/// The znodes by path, and the open sessions.
///
/// The counts in `/zookeeper/quota/…/zookeeper_stats` aren't kept current: no transaction has them,
/// and a server recounts them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tree {
    znodes: BTreeMap<String, Znode>,
    /// The timeouts in milliseconds.
    pub sessions: BTreeMap<SessionId, i32>,
    ephemerals: BTreeMap<SessionId, BTreeSet<String>>,
    bytes: u64,
}

impl Tree {
    /// Returns the znodes. Parents sort before their children.
    pub const fn znodes(&self) -> &BTreeMap<String, Znode> {
        &self.znodes
    }

    pub fn into_znodes(self) -> BTreeMap<String, Znode> {
        self.znodes
    }

    /// Returns an estimate of the memory in use.
    pub const fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Adds or replaces a znode, and leaves its parent alone.
    pub fn insert(&mut self, path: String, znode: Znode) {
        self.remove(&path);
        self.bytes += size(&path, &znode);
        if let Lifetime::Ephemeral(session) = znode.stat.lifetime {
            self.ephemerals.entry(session).or_default().insert(path.clone());
        }
        self.znodes.insert(path, znode);
    }

    fn remove(&mut self, path: &str) {
        let Some(znode) = self.znodes.remove(path) else { return };
        self.bytes -= size(path, &znode);
        if let Lifetime::Ephemeral(session) = znode.stat.lifetime
            && let Some(paths) = self.ephemerals.get_mut(&session)
        {
            paths.remove(path);
            if paths.is_empty() {
                self.ephemerals.remove(&session);
            }
        }
    }

    /// Applies the next transaction.
    ///
    /// Parts of a snapshot are ahead of it, so a znode may exist already, or be gone. Each change
    /// therefore sets values instead of advancing them, and the tree is exact once the replay has
    /// passed the snapshot's newest zxid.
    pub fn apply(&mut self, transaction: Transaction) {
        let Transaction { zxid, time_ms, session, changes, .. } = transaction;
        for change in changes {
            match change {
                Change::Create { path, data, acl, lifetime, parent_created_children } => {
                    let stat = Stat::created(zxid, time_ms, lifetime);
                    self.create(
                        path,
                        Znode { data, acl: Some(acl), stat },
                        parent_created_children,
                    );
                }
                Change::Delete { path } => self.delete(&path, zxid),
                Change::SetData { path, data, version } => self.update(&path, |znode| {
                    znode.data = data;
                    znode.stat = Stat { mzxid: zxid, mtime_ms: time_ms, version, ..znode.stat };
                }),
                Change::SetAcl { path, acl, aversion } => self.update(&path, |znode| {
                    znode.acl = Some(acl);
                    znode.stat.aversion = aversion;
                }),
                Change::CreateSession { timeout_ms } => {
                    self.sessions.insert(session, timeout_ms);
                }
                Change::CloseSession { ephemerals } => {
                    self.sessions.remove(&session);
                    for path in ephemerals
                        .into_iter()
                        .flatten()
                        .chain(self.ephemerals.remove(&session).unwrap_or_default())
                    {
                        self.delete(&path, zxid);
                    }
                }
                Change::Check { .. } | Change::Refused { .. } => {}
            }
        }
    }

    fn create(&mut self, path: String, znode: Znode, parent_created_children: i32) {
        // Without its parent, a later transaction deletes both.
        let Some(parent) = self.znodes.get_mut(parent_of(&path)) else { return };
        // A server also stops counting once the number has overflowed.
        if parent_created_children > parent.stat.created_children {
            parent.stat.created_children = parent_created_children;
            parent.stat.pzxid = znode.stat.czxid;
        }
        self.insert(path, znode);
    }

    fn delete(&mut self, path: &str, zxid: Zxid) {
        if let Some(parent) = self.znodes.get_mut(parent_of(path)) {
            parent.stat.pzxid = parent.stat.pzxid.max(zxid);
        }
        self.remove(path);
    }

    fn update(&mut self, path: &str, change: impl FnOnce(&mut Znode)) {
        let Some(znode) = self.znodes.get_mut(path) else { return };
        self.bytes -= size(path, znode);
        change(znode);
        self.bytes += size(path, znode);
    }

    /// Returns whether a server with this tree would compute this digest.
    pub fn has_digest(&self, digest: u64) -> bool {
        let mut own = TreeDigest::default();
        for (path, znode) in &self.znodes {
            own.add(path, DataDigest::new(path, znode.data.as_deref()), &znode.stat);
        }
        own.matches(digest)
    }
}

fn size(path: &str, znode: &Znode) -> u64 {
    let acl_bytes = znode.acl.as_ref().map_or(0, |acl| acl.as_bytes().len());
    (OVERHEAD_BYTES + path.len() + znode.data.as_ref().map_or(0, Vec::len) + acl_bytes) as u64
}
