//! Finds series of changes: the writes of one session that follow each other closely, as those of a
//! recursive delete do.
//!
//! A point within such a series restores a subtree that is half changed.

use std::{
    collections::{HashMap, HashSet},
    hash::Hash,
};

use menagerie_datadir::{Change, Lifetime, SessionId, Transaction};
use menagerie_model::{
    Timestamp, Zxid,
    actions::restore::LastWrite,
    backups::past::{ChangeKind, ChangeSeries},
    ensemble::client::format_session_id,
    znodes::{ZnodePath, is_sequential},
};

use crate::{Error, Keys, Open, Until, replay::hash, segment::read_transactions};

/// A longer pause ends a series.
const MAX_PAUSE_MS: i64 = 2_000;
/// How many deletions a list has, and how many of the latest series.
const MAX_LISTED: usize = 10;
/// Beyond this many, series that have ended are dropped.
const MIN_SWEPT_SERIES: usize = 1_024;
/// Beyond this many, the deletion of an ephemeral znode can be taken for a change.
const MAX_EPHEMERALS: usize = 1 << 20;

/// One series, as far as it has been read.
struct Series {
    found: ChangeSeries,
    /// Its deletions outside of queues.
    named_deletes: u64,
    first_path: u64,
    has_several_paths: bool,
    /// The last transaction before the deletions that the series ends with, if it ends with any.
    before_deletions: Option<Zxid>,
}

impl Series {
    fn begin(session: SessionId, before: Zxid, at: Timestamp, path: &str) -> Self {
        let found = ChangeSeries {
            session: format_session_id(session.0.cast_signed()),
            path: ZnodePath::parse(path).unwrap_or_else(|_| ZnodePath::root()),
            before,
            began_at: at,
            ended_at: at,
            changes: 0,
            deletes: 0,
        };
        Self {
            found,
            named_deletes: 0,
            first_path: hash(path),
            has_several_paths: false,
            before_deletions: None,
        }
    }

    fn has_ended(&self, now: Timestamp) -> bool {
        now.ms() - self.found.ended_at.ms() > MAX_PAUSE_MS
    }
}

/// Follows the series of each session below each root of type `K`.
struct SeriesFinder<K> {
    open: HashMap<(SessionId, K), Series>,
    /// The hashes of their paths. Locks and registrations come and go all the time, and no restore
    /// keeps them.
    ephemerals: HashSet<u64>,
    sweep_at: usize,
    /// Changes of other kinds are passed over.
    only: Option<ChangeKind>,
}

impl<K: Eq + Hash> SeriesFinder<K> {
    fn new() -> Self {
        Self {
            open: HashMap::new(),
            ephemerals: HashSet::new(),
            sweep_at: MIN_SWEPT_SERIES,
            only: None,
        }
    }

    /// Adds the changes to the paths that have a root. Passes each series that they begin or extend
    /// to `visit`.
    fn add(
        &mut self,
        transaction: &Transaction,
        previous: Zxid,
        root_of: impl Fn(&str) -> Option<K>,
        mut visit: impl FnMut(&Series),
    ) {
        let at = Timestamp::from_ms(transaction.time_ms);
        for change in &transaction.changes {
            let Some((path, kind)) = self.lasting_path(change).zip(kind_of(change)) else {
                continue;
            };
            // Session 0 is the server, which removes containers and TTL znodes.
            if transaction.session.0 == 0 || self.only.is_some_and(|only| only != kind) {
                continue;
            }
            let Some(root) = root_of(path) else { continue };
            let begin = || Series::begin(transaction.session, previous, at, path);
            let series = self.open.entry((transaction.session, root)).or_insert_with(begin);
            if series.has_ended(at) {
                *series = begin();
            }
            series.found.ended_at = at;
            series.found.changes += 1;
            while !series.found.path.contains_str(path)
                && let Some(parent) = series.found.path.parent()
            {
                series.found.path = parent;
            }
            let is_deletion = kind == ChangeKind::Delete;
            series.found.deletes += u64::from(is_deletion);
            series.named_deletes += u64::from(is_deletion && !path.split('/').any(is_sequential));
            if is_deletion {
                series.before_deletions.get_or_insert(previous);
            } else {
                series.before_deletions = None;
            }
            series.has_several_paths |= series.first_path != hash(path);
            visit(series);
        }
        if self.open.len() >= self.sweep_at {
            self.open.retain(|_, series| !series.has_ended(at));
            self.sweep_at = MIN_SWEPT_SERIES.max(2 * self.open.len());
        }
    }

    /// Returns the path that a change writes, unless its znode is known to be ephemeral.
    fn lasting_path<'a>(&mut self, change: &'a Change) -> Option<&'a str> {
        match change {
            Change::Create { path, lifetime: Lifetime::Ephemeral(_), .. } => {
                if self.ephemerals.len() < MAX_EPHEMERALS {
                    self.ephemerals.insert(hash(path.as_str()));
                }
                None
            }
            Change::CloseSession { ephemerals } => {
                for path in ephemerals.iter().flatten() {
                    self.ephemerals.remove(&hash(path.as_str()));
                }
                None
            }
            Change::Create { path, .. } => Some(path),
            Change::Delete { path } => {
                let was_ephemeral = self.ephemerals.remove(&hash(path.as_str()));
                if was_ephemeral { None } else { Some(path) }
            }
            Change::SetData { path, .. } | Change::SetAcl { path, .. } => {
                let is_ephemeral = self.ephemerals.contains(&hash(path.as_str()));
                if is_ephemeral { None } else { Some(path) }
            }
            _ => None,
        }
    }
}

pub const fn kind_of(change: &Change) -> Option<ChangeKind> {
    match change {
        Change::Delete { .. } | Change::CloseSession { .. } => Some(ChangeKind::Delete),
        Change::Create { .. } => Some(ChangeKind::Create),
        Change::SetData { .. } => Some(ChangeKind::Data),
        Change::SetAcl { .. } => Some(ChangeKind::Acl),
        _ => None,
    }
}

/// Lists the series at and below one znode: the largest deletions, and then the latest others. No
/// number of heartbeats, or of a queue's deletes, displaces an accident.
pub struct SeriesList<'a> {
    root: &'a ZnodePath,
    finder: SeriesFinder<()>,
    /// Follows all changes, if the other doesn't.
    unfiltered: Option<SeriesFinder<()>>,
    deletions: Vec<(u64, ChangeSeries)>,
    latest: Vec<ChangeSeries>,
}

impl<'a> SeriesList<'a> {
    /// With a `kind`, the series have only such changes.
    pub fn new(root: &'a ZnodePath, kind: Option<ChangeKind>) -> Self {
        let finder = SeriesFinder { only: kind, ..SeriesFinder::new() };
        let unfiltered = kind.map(|_| SeriesFinder::new());
        Self { root, finder, unfiltered, deletions: Vec::new(), latest: Vec::new() }
    }

    /// Takes the next transaction, and the zxid before it.
    pub fn add(&mut self, previous: Zxid, transaction: &Transaction) {
        let Self { root, finder, unfiltered, deletions, latest } = self;
        let subtree = |path: &str| root.contains_str(path).then_some(());
        if let Some(unfiltered) = unfiltered {
            unfiltered.add(transaction, previous, subtree, |_| {});
        }
        finder.add(transaction, previous, subtree, |Series { found, named_deletes, .. }| {
            if found.deletes > 0 {
                deletions.retain(|(_, listed)| listed.before != found.before);
                let weight = (*named_deletes, found.deletes);
                let rank =
                    deletions.partition_point(|(named, other)| (*named, other.deletes) > weight);
                deletions.insert(rank, (*named_deletes, found.clone()));
                deletions.truncate(MAX_LISTED);
            }
            latest.retain(|listed| listed.before != found.before);
            latest.insert(0, found.clone());
            latest.truncate(MAX_LISTED);
        });
    }

    /// Returns the last transaction before the deletions that a session has just made.
    pub(crate) fn before_deletions(&self, session: SessionId) -> Option<Zxid> {
        self.unfiltered.as_ref().unwrap_or(&self.finder).open.get(&(session, ()))?.before_deletions
    }

    pub fn finish(mut self) -> Vec<ChangeSeries> {
        let mut all: Vec<ChangeSeries> =
            self.deletions.into_iter().map(|(_, series)| series).collect();
        self.latest.retain(|series| !all.contains(series));
        all.extend(self.latest);
        all
    }
}

/// The transactions on both sides of a point.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Surroundings {
    /// The last one that the point keeps, if the segments have it.
    pub last: Option<LastWrite>,
    /// Of the series that the point divides, the one with the most deletions, and then changes.
    pub divided: Option<ChangeSeries>,
    /// Whether that series may have begun before the first segment.
    pub may_begin_earlier: bool,
    /// Whether a transaction after the point has a time before it, because a leader's clock went
    /// back.
    pub has_earlier_times: bool,
}

/// Reads consecutive segments around a point. The first file may be the backup that they follow.
pub fn read_surroundings(
    segments: &[Open<'_>],
    keys: &Keys,
    until: Until,
) -> Result<Surroundings, Error> {
    let mut surroundings = Surroundings::default();
    let mut finder = SeriesFinder::new();
    let mut reached = Zxid(0);
    let mut first_at = None;
    let mut cut: Option<Zxid> = None;
    let mut visit = |after: Zxid, transaction: Transaction| {
        let previous = reached.max(after);
        if transaction.zxid <= previous {
            return;
        }
        reached = transaction.zxid;
        let at = Timestamp::from_ms(transaction.time_ms);
        first_at.get_or_insert(at);
        let is_left_out = until.leaves_out(transaction.zxid, at);
        match cut {
            None if is_left_out => cut = Some(previous),
            None => surroundings.last = Some(LastWrite { zxid: transaction.zxid, at: Some(at) }),
            Some(_) => surroundings.has_earlier_times |= !is_left_out,
        }
        finder.add(&transaction, previous, top_level, |series| {
            let Series { found: series, has_several_paths, .. } = series;
            let is_divided = *has_several_paths && cut.is_some_and(|cut| series.before < cut);
            let is_heaviest =
                surroundings.divided.as_ref().is_none_or(|other| outweighs(series, other));
            if is_divided && is_heaviest {
                surroundings.divided = Some(series.clone());
            }
        });
    };
    for open in segments {
        read_transactions(open, keys, &mut visit)?;
    }
    surroundings.may_begin_earlier = surroundings
        .divided
        .as_ref()
        .zip(first_at)
        .is_some_and(|(series, first)| series.began_at.ms() - first.ms() <= MAX_PAUSE_MS);
    Ok(surroundings)
}

/// Returns the session that has deleted the most znodes at and below `root`, with their number.
/// Those of queues and locks don't count.
pub fn find_main_deleter(
    segments: &[Open<'_>],
    keys: &Keys,
    root: &ZnodePath,
) -> Result<Option<(SessionId, u64)>, Error> {
    let mut deletes: HashMap<SessionId, u64> = HashMap::new();
    for open in segments {
        read_transactions(open, keys, |_, transaction| {
            for change in &transaction.changes {
                if let Change::Delete { path } = change
                    && transaction.session.0 != 0
                    && root.contains_str(path)
                    && !path.split('/').any(is_sequential)
                {
                    *deletes.entry(transaction.session).or_default() += 1;
                }
            }
        })?;
    }
    Ok(deletes.into_iter().max_by_key(|(_, count)| *count))
}

fn top_level(path: &str) -> Option<u64> {
    path.split('/').nth(1).map(hash)
}

fn outweighs(series: &ChangeSeries, other: &ChangeSeries) -> bool {
    (series.deletes, series.changes) > (other.deletes, other.changes)
}
