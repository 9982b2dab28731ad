//! Verifies a point by replaying it, and describes its tree.

use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
    hash::{DefaultHasher, Hash, Hasher},
};

use menagerie_datadir::{Change, DataDigest, Lifetime, LogFile, Overlay, Retained, SessionId, SnapshotReader, TreeDigest, Znode};
use menagerie_model::{
    Timestamp, Zxid,
    backup::exact::{Application, Contents},
};

use crate::{
    Error, Point, RemoteFile, Volume,
    point::{Logged, MAX_CHANGES_MIB},
    volume::RangeReader,
};

/// The memory for changed znodes. Beyond it, the files are read once for each part of the paths.
const MAX_OVERLAY_BYTES: usize = MAX_CHANGES_MIB << 20;
/// The same for a backup alone, whose logs begin at its snapshot.
const MAX_BACKUP_OVERLAY_BYTES: usize = 32 << 20;
/// Ends the splitting if the memory is taken by something that it doesn't divide.
const MAX_PARTITION_BITS: u32 = 12;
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
    /// About the size of an uncompressed snapshot of the tree.
    pub snapshot_bytes: u64,
    /// The sizes of the snapshot, and about those of the logs, that [`Point::unpack`] hands out.
    pub unpacked_snapshot_bytes: u64,
    pub unpacked_log_bytes: u64,
    /// Whether the tree has the digest that ZooKeeper recorded. `None` if there is none to compare with.
    pub matches_digest: Option<bool>,
    pub contents: Contents,
    /// A hash of the paths, data, ACLs and stats. It is comparable only within one process.
    pub fingerprint: u64,
}

/// A znode's data, reduced to what a summary needs.
#[derive(Hash)]
struct Checksum {
    digest: DataDigest,
    /// `None` for null.
    bytes: Option<usize>,
}

impl Retained for Checksum {
    fn new(path: &str, data: Option<Vec<u8>>) -> Self {
        Self { digest: DataDigest::new(path, data.as_deref()), bytes: data.map(|data| data.len()) }
    }
}

/// The paths whose hash ends in `value`.
#[derive(Clone, Copy)]
struct Partition {
    bits: u32,
    value: u64,
}

impl Partition {
    fn contains(self, path: &str) -> bool {
        self.bits == 0 || hash(path) & ((1 << self.bits) - 1) == self.value
    }

    /// Keeps one half, and returns the other.
    const fn split(&mut self) -> Self {
        self.bits += 1;
        Self { bits: self.bits, value: self.value | 1 << (self.bits - 1) }
    }
}

/// The sessions that the logs open or close.
#[derive(Default)]
struct SessionChanges(HashMap<SessionId, SessionChange>);

#[derive(Clone, Copy, PartialEq, Eq)]
enum SessionChange {
    Opened { is_after_backup: bool },
    Closed,
}

impl SessionChanges {
    fn apply(&mut self, logged: &Logged<'_>) {
        let session = logged.transaction.session;
        match logged.transaction.changes.first() {
            Some(Change::CreateSession { .. }) => {
                self.0.entry(session).or_insert(SessionChange::Opened { is_after_backup: logged.is_after_backup });
            }
            // The snapshot can't have it, so nothing needs to remember it.
            Some(Change::CloseSession { .. }) if self.0.get(&session) == Some(&SessionChange::Opened { is_after_backup: true }) => {
                self.0.remove(&session);
            }
            Some(Change::CloseSession { .. }) => drop(self.0.insert(session, SessionChange::Closed)),
            _ => {}
        }
    }

    fn still_open(&self, in_snapshot: Vec<SessionId>) -> BTreeSet<SessionId> {
        in_snapshot.into_iter().chain(self.0.keys().copied()).filter(|id| self.0.get(id) != Some(&SessionChange::Closed)).collect()
    }
}

impl Point<'_> {
    /// Reads and checks every file, and replays the logs.
    pub fn summarize(&self) -> Result<Summary, Error> {
        self.summarize_within(MAX_OVERLAY_BYTES, |_, _| Ok(())).map(|(summary, _)| summary)
    }

    /// Works like [`Self::summarize`] in less memory, which many changed znodes pay for with more passes over the files.
    pub fn summarize_backup(&self) -> Result<Summary, Error> {
        self.summarize_within(MAX_BACKUP_OVERLAY_BYTES, |_, _| Ok(())).map(|(summary, _)| summary)
    }

    /// Appends transactions in a new epoch that delete all ephemeral znodes and close all sessions. Returns the summary before them.
    ///
    /// Otherwise a client would keep its session across a restore, with locks and caches from a future that no longer exists.
    /// `choose_epoch` gets the point's own. The new one must be later than any that the ensemble has seen, so that no zxid is used
    /// twice and no old member can win an election.
    pub fn close_sessions(&mut self, choose_epoch: impl FnOnce(u32) -> u32, at: Timestamp) -> Result<Summary, Error> {
        self.appended = None;
        let mut ephemerals: BTreeMap<SessionId, BTreeSet<String>> = BTreeMap::new();
        let mut bytes = 0;
        let (summary, open) = self.summarize_within(MAX_OVERLAY_BYTES, |session, path| {
            ephemerals.entry(session).or_default().insert(path.to_owned());
            bytes += 2 * (path.len() + 64);
            if bytes > MAX_CHANGES_MIB << 20 { Err(Error::TooLarge(MAX_CHANGES_MIB)) } else { Ok(()) }
        })?;
        // No client has session 0. Closing it begins the epoch even if there is no other.
        for session in open.into_iter().chain([SessionId(0)]) {
            ephemerals.entry(session).or_default();
        }
        let mut zxid = Zxid(u64::from(choose_epoch(summary.zxid.epoch())) << 32);
        let mut log = LogFile::new(Zxid(zxid.0 + 1));
        let mut next = || {
            zxid.0 += 1;
            zxid
        };
        for (session, paths) in ephemerals {
            paths.iter().for_each(|path| log.push_delete(next(), at.ms(), session, path));
            log.push_close_session(next(), at.ms(), session);
        }
        self.appended = Some(log);
        Ok(summary)
    }

    /// Also returns the open sessions, and visits the ephemeral znodes.
    pub(crate) fn summarize_within(
        &self,
        max_bytes: usize,
        mut visit_ephemeral: impl FnMut(SessionId, &str) -> Result<(), Error> + Send,
    ) -> Result<(Summary, BTreeSet<SessionId>), Error> {
        let mut totals = Totals::default();
        let mut owners = BTreeSet::new();
        let mut partition = Partition { bits: 0, value: 0 };
        let mut remaining = Vec::new();
        loop {
            let mut overlay = Overlay::<Checksum>::default();
            let mut sessions = SessionChanges::default();
            let mut unpacked_log_bytes = 0;
            let reached = self.read_logs(|logged| {
                sessions.apply(&logged);
                totals.add_record(&logged);
                unpacked_log_bytes += logged.record.len() as u64;
                logged.apply(&mut overlay, |path| partition.contains(path));
                while overlay.bytes() > max_bytes {
                    overlay.retain(|path| partition.contains(path));
                    if overlay.bytes() > max_bytes / 4 * 3 {
                        if partition.bits == MAX_PARTITION_BITS {
                            return Err(Error::TooLarge(max_bytes >> 20));
                        }
                        remaining.push(partition.split());
                        overlay.retain(|path| partition.contains(path));
                    }
                }
                Ok(())
            })?;
            let keeps = |path: &str| partition.contains(path);
            let snapshot = self.read_tree(overlay, reached.zxid, keeps, |path, znode| {
                totals.add(path, &znode);
                let Lifetime::Ephemeral(session) = znode.stat.lifetime else { return Ok(()) };
                owners.insert(session);
                visit_ephemeral(session, path)
            })?;
            if let Some(next) = remaining.pop() {
                partition = next;
                continue;
            }
            let open = sessions.still_open(snapshot.sessions);
            let recorded = reached.digest.or(snapshot.digest.filter(|(zxid, _)| *zxid == reached.zxid).map(|(_, digest)| digest));
            // If the logs don't list the znodes of closed sessions, those are still here, and explain another digest.
            let matches_digest = recorded.map(|digest| totals.digest.matches(digest)).filter(|matches| *matches || owners.is_subset(&open));
            let Totals { znodes, snapshot_bytes, contents, fingerprint, .. } = totals;
            return Ok((
                Summary {
                    zxid: reached.zxid,
                    at: reached.at,
                    znodes,
                    snapshot_bytes,
                    unpacked_snapshot_bytes: snapshot.bytes,
                    unpacked_log_bytes,
                    matches_digest,
                    contents,
                    fingerprint,
                },
                open,
            ));
        }
    }
}

/// Returns the number of znodes in a member's snapshot, and their [`Summary::fingerprint`].
pub fn fingerprint_snapshot(volume: &mut dyn Volume, file: &RemoteFile) -> Result<(u64, u64), Error> {
    let damaged = |error| Error::in_file(file.name(), error);
    let mut totals = Totals::default();
    for item in SnapshotReader::new(RangeReader::whole(volume, file)).map_err(damaged)? {
        let (path, Znode { data, acl, stat }) = item.map_err(damaged)?;
        totals.add(&path, &Znode { data: Checksum::new(&path, data), acl, stat });
    }
    Ok((totals.znodes, totals.fingerprint))
}

#[derive(Default)]
struct Totals {
    znodes: u64,
    snapshot_bytes: u64,
    digest: TreeDigest,
    fingerprint: u64,
    contents: Contents,
}

impl Totals {
    fn add(&mut self, path: &str, znode: &Znode<Checksum>) {
        self.znodes += 1;
        self.snapshot_bytes += (FIELD_BYTES + path.len() + znode.data.bytes.unwrap_or(0)) as u64;
        self.digest.add(path, znode.data.digest, &znode.stat);
        // Each server writes its own configuration there, and counts what quotas cover.
        let is_recounted = path.starts_with("/zookeeper/quota/") && path.ends_with("/zookeeper_stats");
        if path != "/zookeeper/config" {
            let data = (!is_recounted).then_some(&znode.data);
            self.fingerprint = self.fingerprint.wrapping_add(hash(&(path, data, &znode.acl, &znode.stat)));
        }
        let contents = &mut self.contents;
        contents.has_ttl |= matches!(znode.stat.lifetime, Lifetime::Ttl { .. });
        contents.max_buffer = contents.max_buffer.max(znode.data.bytes.unwrap_or(0) as u64);
        contents.applications.extend(Application::from_path(path));
        for entry in znode.acl.iter().flat_map(|acl| acl.iter()) {
            if !Contents::BUILT_IN_SCHEMES.contains(&entry.scheme.as_str()) && contents.schemes.len() < MAX_SCHEMES {
                contents.schemes.insert(entry.scheme.chars().take(32).collect());
            }
        }
    }

    fn add_record(&mut self, logged: &Logged<'_>) {
        // A server reads records of up to twice its `jute.maxbuffer`.
        self.contents.max_buffer = self.contents.max_buffer.max(logged.record.len().div_ceil(2) as u64);
    }
}

fn hash(value: &(impl Hash + ?Sized)) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}
