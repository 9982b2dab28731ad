//! Visits the whole tree of a point in bounded memory.
//!
//! The znodes that the logs have changed are held while the snapshot streams past. If they don't
//! fit, the files are read once for each range of paths. The ranges go by depth first, so that
//! parents still come before their children.

use std::{
    collections::{BTreeMap, HashMap},
    hash::{DefaultHasher, Hash, Hasher},
    ops::RangeInclusive,
};

use menagerie_datadir::{
    Change, Lifetime, Overlay, Retained, SessionId, StoredAcl, Znode, parent_of,
};
use menagerie_model::Zxid;

use crate::{
    Error, Point,
    acl_checksum::AclChecksum,
    point::{Logged, MAX_CHANGES_MIB, Reached},
};

/// An estimate of what an entry of a map costs beside its path.
pub const ENTRY_BYTES: usize = 64;

/// For each parent, the zxid at which a session's end last removed one of its children without
/// listing it.
///
/// Before 3.6, and without `closeSessionTxn.enabled`, only the tree tells which znodes a session
/// owned. A parent streams past before its children, so one replay finds these, and the next
/// applies them.
pub type UnlistedDeletes = HashMap<String, Zxid>;

/// Receives what a replay reads.
pub trait Visitor<D>: Send {
    /// Gets each ACL of the snapshot and the logs at least once, also those that no znode has any
    /// more.
    fn acl(&mut self, _acl: &StoredAcl) {}

    /// Gets each znode once, after its parent.
    fn znode(&mut self, path: &str, znode: Znode<D, AclChecksum>) -> Result<(), Error>;
}

/// The facts of a point beside its znodes.
pub struct Replayed {
    pub reached: Reached,
    /// The digest that ZooKeeper recorded for that transaction.
    pub digest: Option<u64>,
    /// The open sessions, with their timeouts in milliseconds.
    pub sessions: BTreeMap<SessionId, i32>,
    /// Whether a session ended without a list of its znodes.
    pub has_unlisted_ends: bool,
    pub unlisted_deletes: UnlistedDeletes,
}

impl Point<'_> {
    /// Replays with about `max_bytes` of changed znodes in memory. An error at the end means that
    /// the visited znodes can't be trusted.
    pub(crate) fn replay<D: Retained + Send>(
        &self,
        max_bytes: usize,
        known_deletes: &UnlistedDeletes,
        visitor: &mut impl Visitor<D>,
    ) -> Result<Replayed, Error> {
        let mut finder = UnlistedDeleteFinder::default();
        let mut range = 0..=u64::MAX;
        loop {
            let mut overlay = Overlay::<D, AclChecksum>::default();
            let mut sessions = SessionChanges::default();
            let reached = self.read_logs(|logged| {
                sessions.apply(&logged);
                logged.acls().for_each(|acl| visitor.acl(acl));
                logged.apply(&mut overlay, |path| is_within(&range, path));
                if overlay.bytes() > max_bytes {
                    range = *range.start()
                        ..=last_that_fits(overlay.sizes(), max_bytes / 2).unwrap_or(*range.end());
                    overlay.retain(|path| is_within(&range, path));
                }
                Ok(())
            })?;
            let keeps = |path: &str| is_within(&range, path);
            let snapshot = self.read_tree(
                overlay,
                &reached,
                keeps,
                visitor,
                Visitor::<D>::acl,
                |visitor, path, mut znode| {
                    if let Some(zxid) = sessions.unlisted_end(znode.stat.lifetime) {
                        return finder.add(parent_of(path), zxid);
                    }
                    if let Some(zxid) = known_deletes.get(path) {
                        znode.stat.pzxid = znode.stat.pzxid.max(*zxid);
                    }
                    visitor.znode(path, znode)
                },
            )?;
            if let Some(next) = range.end().checked_add(1) {
                range = next..=u64::MAX;
                continue;
            }
            let in_snapshot =
                snapshot.digest.filter(|(zxid, _)| *zxid == reached.zxid).map(|(_, digest)| digest);
            return Ok(Replayed {
                digest: reached.digest.or(in_snapshot),
                reached,
                has_unlisted_ends: sessions
                    .0
                    .values()
                    .any(|change| matches!(change, SessionChange::Closed { unlisted_at: Some(_) })),
                sessions: sessions.still_open(snapshot.sessions),
                unlisted_deletes: finder.found,
            });
        }
    }
}

/// Orders paths by depth, and those of one depth evenly.
fn rank(path: &str) -> u64 {
    let depth = if path == "/" { 0 } else { path.bytes().filter(|byte| *byte == b'/').count() };
    (depth as u64) << 32 | hash(path) >> 32
}

fn is_within(range: &RangeInclusive<u64>, path: &str) -> bool {
    *range == (0..=u64::MAX) || range.contains(&rank(path))
}

/// Returns the rank at which the paths take more than `max_bytes`, if they do. Its own path stays,
/// so that every pass makes progress.
fn last_that_fits<'a>(
    sizes: impl Iterator<Item = (&'a str, usize)>,
    max_bytes: usize,
) -> Option<u64> {
    let mut ranked: Vec<(u64, usize)> = sizes.map(|(path, bytes)| (rank(path), bytes)).collect();
    ranked.sort_unstable();
    let mut total = 0;
    ranked.into_iter().find_map(|(rank, bytes)| {
        total += bytes;
        (total > max_bytes).then_some(rank)
    })
}

/// Returns a hash that is comparable only within one process.
pub fn hash(value: &(impl Hash + ?Sized)) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

#[derive(Default)]
struct UnlistedDeleteFinder {
    found: UnlistedDeletes,
    bytes: usize,
}

impl UnlistedDeleteFinder {
    fn add(&mut self, parent: &str, zxid: Zxid) -> Result<(), Error> {
        if let Some(last) = self.found.get_mut(parent) {
            *last = zxid.max(*last);
            return Ok(());
        }
        self.found.insert(parent.to_owned(), zxid);
        self.bytes += parent.len() + ENTRY_BYTES;
        if self.bytes > MAX_CHANGES_MIB << 20 {
            Err(Error::TooLarge(MAX_CHANGES_MIB))
        } else {
            Ok(())
        }
    }
}

/// The sessions that the logs open or close.
#[derive(Default)]
struct SessionChanges(HashMap<SessionId, SessionChange>);

#[derive(Clone, Copy)]
enum SessionChange {
    Opened {
        timeout_ms: i32,
        /// Whether it began after the backup, and hasn't created an ephemeral znode. Nothing needs
        /// to remember its end then.
        is_traceless: bool,
        is_after_backup: bool,
    },
    Closed {
        /// The zxid of its end, if that doesn't list its znodes.
        unlisted_at: Option<Zxid>,
    },
}

impl SessionChanges {
    fn apply(&mut self, logged: &Logged) {
        let session = logged.transaction.session;
        for change in &logged.transaction.changes {
            match (change, self.0.get_mut(&session)) {
                (Change::CreateSession { timeout_ms }, None) => {
                    let is_after_backup = logged.is_after_backup;
                    self.0.insert(
                        session,
                        SessionChange::Opened {
                            timeout_ms: *timeout_ms,
                            is_traceless: is_after_backup,
                            is_after_backup,
                        },
                    );
                }
                (
                    Change::Create { lifetime: Lifetime::Ephemeral(_), .. },
                    Some(SessionChange::Opened { is_traceless, .. }),
                ) => {
                    *is_traceless = false;
                }
                // A session can be closed twice, and the first end removed its znodes.
                (Change::CloseSession { .. }, Some(SessionChange::Closed { .. })) => {}
                (
                    Change::CloseSession { .. },
                    Some(SessionChange::Opened { is_traceless: true, .. }),
                )
                | (
                    Change::CloseSession { ephemerals: Some(_) },
                    Some(SessionChange::Opened { is_after_backup: true, .. }),
                ) => {
                    self.0.remove(&session);
                }
                (Change::CloseSession { ephemerals }, _) => {
                    self.0.insert(
                        session,
                        SessionChange::Closed {
                            unlisted_at: ephemerals.is_none().then_some(logged.transaction.zxid),
                        },
                    );
                }
                _ => {}
            }
        }
    }

    /// Returns the zxid of the session's end that removed a znode without listing it.
    fn unlisted_end(&self, lifetime: Lifetime) -> Option<Zxid> {
        let Lifetime::Ephemeral(owner) = lifetime else { return None };
        match self.0.get(&owner)? {
            SessionChange::Closed { unlisted_at } => *unlisted_at,
            SessionChange::Opened { .. } => None,
        }
    }

    fn still_open(self, in_snapshot: Vec<(SessionId, i32)>) -> BTreeMap<SessionId, i32> {
        let mut open = BTreeMap::from_iter(in_snapshot);
        for (session, change) in self.0 {
            match change {
                SessionChange::Opened { timeout_ms, .. } => open.insert(session, timeout_ms),
                SessionChange::Closed { .. } => open.remove(&session),
            };
        }
        open
    }
}
