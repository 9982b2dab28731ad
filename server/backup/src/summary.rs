//! Verifies a point by replaying it, and describes its tree.

use menagerie_datadir::{
    DataDigest, Lifetime, Retained, SnapshotReader, StoredAcl, TreeDigest, Znode,
};
use menagerie_model::{
    Timestamp, Zxid,
    backups::exact::{Application, Contents},
};

use crate::{
    Error, Point, RemoteFile, Volume,
    acl_checksum::AclChecksum,
    point::MAX_CHANGES_MIB,
    replay::{Replayed, UnlistedDeletes, Visitor, hash},
    volume::RangeReader,
};

/// The memory for changed znodes. Beyond it, the files are read once for each part of the paths.
pub const MAX_OVERLAY_BYTES: usize = MAX_CHANGES_MIB << 20;
/// The same for a backup alone, whose logs begin at its snapshot.
const MAX_BACKUP_OVERLAY_BYTES: usize = 32 << 20;
const MAX_SCHEMES: usize = 8;
/// A znode's two lengths, the ID of its ACL and its stat in a snapshot.
const FIELD_BYTES: usize = 76;

/// A verified point.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    /// The last transaction, and its time unless only the snapshot has it.
    pub zxid: Zxid,
    pub at: Option<Timestamp>,
    pub znodes: u64,
    /// About the size of an uncompressed snapshot of the tree, without its ACLs.
    pub snapshot_bytes: u64,
    /// The znodes whose ACL is in neither the snapshot nor the logs (ZOOKEEPER-4846). They count as
    /// [closed](StoredAcl::closed).
    pub unknown_acls: u64,
    /// Whether the tree has the digest that ZooKeeper recorded. `None` if there is none to compare
    /// with.
    pub matches_digest: Option<bool>,
    pub contents: Contents,
    /// A hash of the paths, data, ACLs and stats. It is comparable only within one process.
    pub fingerprint: u64,
}

/// A znode's data, reduced to what a summary needs.
#[derive(Hash)]
pub struct Checksum {
    digest: DataDigest,
    /// `None` for null.
    bytes: Option<usize>,
}

impl Retained for Checksum {
    fn new(path: &str, data: Option<Vec<u8>>) -> Self {
        Self { digest: DataDigest::new(path, data.as_deref()), bytes: data.map(|data| data.len()) }
    }
}

impl Point<'_> {
    /// Reads and checks every file, and replays the logs.
    pub fn summarize(&self) -> Result<Summary, Error> {
        self.summarize_within::<()>(MAX_OVERLAY_BYTES).map(|(summary, ..)| summary)
    }

    /// Works like [`Self::summarize`] in less memory, which many changed znodes pay for with more
    /// passes over the files.
    pub fn summarize_backup(&self) -> Result<Summary, Error> {
        self.summarize_within::<()>(MAX_BACKUP_OVERLAY_BYTES).map(|(summary, ..)| summary)
    }

    /// Also returns a `V` that has seen the same znodes.
    pub(crate) fn summarize_within<V: Visitor<()> + Default>(
        &self,
        max_bytes: usize,
    ) -> Result<(Summary, Replayed, V), Error> {
        let mut visitors = (Totals::default(), V::default());
        let mut replayed = self.replay(max_bytes, &UnlistedDeletes::new(), &mut visitors)?;
        if !replayed.unlisted_deletes.is_empty() {
            visitors = Default::default();
            replayed = self.replay(max_bytes, &replayed.unlisted_deletes, &mut visitors)?;
        }
        let (totals, other) = visitors;
        // If a session ended while the snapshot was written, and its znodes weren't listed, no file
        // tells their parent's `pzxid`.
        let matches_digest = match replayed.digest {
            Some(logged) if totals.digest.matches(logged) => Some(true),
            Some(_) if !replayed.has_unlisted_ends => Some(false),
            _ => None,
        };
        let summary = Summary {
            zxid: replayed.reached.zxid,
            at: replayed.reached.at,
            znodes: totals.znodes,
            snapshot_bytes: totals.snapshot_bytes,
            unknown_acls: totals.unknown_acls,
            matches_digest,
            contents: totals.contents,
            fingerprint: totals.fingerprint,
        };
        Ok((summary, replayed, other))
    }
}

/// Returns the number of znodes in a member's snapshot, and their [`Summary::fingerprint`].
pub fn fingerprint_snapshot(
    volume: &mut dyn Volume,
    file: &RemoteFile,
) -> Result<(u64, u64), Error> {
    let damaged = |error| Error::in_file(file.name(), error);
    let mut totals = Totals::default();
    for item in
        SnapshotReader::with_acls(RangeReader::whole(volume, file), MAX_OVERLAY_BYTES, |_| {})
            .map_err(damaged)?
    {
        let (path, Znode { data, acl, stat }) = item.map_err(damaged)?;
        totals.add(&path, &Znode { data: Checksum::new(&path, data), acl, stat });
    }
    Ok((totals.znodes, totals.fingerprint))
}

impl Visitor<()> for () {
    fn znode(&mut self, _: &str, _: Znode<(), AclChecksum>) -> Result<(), Error> {
        Ok(())
    }
}

impl<V: Visitor<()>> Visitor<Checksum> for (Totals, V) {
    fn acl(&mut self, acl: &StoredAcl) {
        let (totals, _) = self;
        totals.add_schemes(acl);
    }

    fn znode(&mut self, path: &str, znode: Znode<Checksum, AclChecksum>) -> Result<(), Error> {
        let (totals, other) = self;
        totals.add(path, &znode);
        other.znode(path, Znode { data: (), acl: znode.acl, stat: znode.stat })
    }
}

#[derive(Default)]
struct Totals {
    znodes: u64,
    snapshot_bytes: u64,
    unknown_acls: u64,
    digest: TreeDigest,
    fingerprint: u64,
    contents: Contents,
}

impl Totals {
    fn add(&mut self, path: &str, znode: &Znode<Checksum, AclChecksum>) {
        self.znodes += 1;
        self.snapshot_bytes += (FIELD_BYTES + path.len() + znode.data.bytes.unwrap_or(0)) as u64;
        self.unknown_acls += u64::from(znode.acl.is_none());
        self.digest.add(path, znode.data.digest, &znode.stat);
        // Each server writes its own configuration there, and counts what quotas cover.
        let is_recounted =
            path.starts_with("/zookeeper/quota/") && path.ends_with("/zookeeper_stats");
        if path != "/zookeeper/config" {
            let data = (!is_recounted).then_some(&znode.data);
            self.fingerprint = self.fingerprint.wrapping_add(hash(&(
                path,
                data,
                AclChecksum::or_closed(znode.acl),
                &znode.stat,
            )));
        }
        let contents = &mut self.contents;
        if let Lifetime::Ttl { .. } = znode.stat.lifetime {
            contents.has_ttl = true;
            contents.ttl_znodes += 1;
        }
        contents.max_buffer = contents.max_buffer.max(znode.data.bytes.unwrap_or(0) as u64);
        contents.applications.extend(Application::from_path(path));
    }

    fn add_schemes(&mut self, acl: &StoredAcl) {
        let schemes = &mut self.contents.schemes;
        for entry in acl.entries() {
            if !Contents::BUILT_IN_SCHEMES.contains(&entry.scheme.as_str())
                && schemes.len() < MAX_SCHEMES
            {
                schemes.insert(entry.scheme.chars().take(32).collect());
            }
        }
    }
}
