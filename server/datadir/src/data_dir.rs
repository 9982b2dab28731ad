//! Finds a server's snapshots and logs in a folder, and chooses and checks those that give
//! its last state.

use std::{
    collections::HashSet,
    fmt,
    fs::{self, File},
    io::{self, Read},
    ops::ControlFlow,
    path::{Path, PathBuf},
};

use menagerie_model::Zxid;

use crate::{
    Error, ErrorKind, LoadError, LogReader, SnapshotReader, Transaction, TreeDigest, Znode,
    compression, log, snapshot,
};

const VERSION_FOLDER: &str = "version-2";
/// Reaches `zookeeper/data/version-2` in a copy of a volume.
const MAX_DEPTH: usize = 3;

/// The files of one server, each with the zxid in its name, oldest first.
#[derive(Debug, Default)]
pub struct DataDir {
    snapshots: Vec<(Zxid, PathBuf)>,
    logs: Vec<(Zxid, PathBuf)>,
}

/// The name of one of a server's files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileName {
    /// With the zxid at which it was begun.
    Snapshot(Zxid),
    /// With the zxid of its first transaction.
    Log(Zxid),
}

impl FileName {
    pub fn parse(name: &str) -> Option<Self> {
        let zxid = |hex| u64::from_str_radix(hex, 16).ok().map(Zxid);
        match name.strip_prefix("snapshot.") {
            Some(rest) => {
                let hex = rest.strip_suffix(".gz").or(rest.strip_suffix(".snappy")).unwrap_or(rest);
                zxid(hex).map(Self::Snapshot)
            }
            None => zxid(name.strip_prefix("log.")?).map(Self::Log),
        }
    }
}

/// A snapshot, and the end of the transactions that were read after it.
#[derive(Debug)]
pub struct Replayed {
    pub snapshot: PathBuf,
    /// The newest transaction in the tree.
    pub zxid: Zxid,
    /// The time of that transaction, if it came from a log.
    pub time_ms: Option<i64>,
    pub warnings: Vec<Warning>,
    /// The digest that the leader logged with that transaction.
    digest: Option<u64>,
    spans_epochs: bool,
    is_snapshot_end_known: bool,
}

impl Replayed {
    /// Verifies a snapshot without logs. Its znodes are from different moments, up to `zxid`.
    pub fn from_snapshot(path: &Path) -> Result<Self, LoadError> {
        let mut reader = SnapshotReader::new(open(path)?).map_err(damaged(path))?;
        reader.try_for_each(|znode| znode.map(drop)).map_err(damaged(path))?;
        Ok(Self {
            snapshot: path.into(),
            zxid: reader.newest_zxid(),
            time_ms: None,
            warnings: Vec::new(),
            digest: None,
            spans_epochs: false,
            is_snapshot_end_known: reader.is_end_known(),
        })
    }

    /// Streams the snapshot's znodes as they are, with parents first.
    pub fn read_snapshot(
        &self,
    ) -> Result<impl Iterator<Item = Result<(String, Znode), LoadError>>, LoadError> {
        let path = &self.snapshot;
        let reader = SnapshotReader::new(open(path)?).map_err(damaged(path))?;
        Ok(reader.map(move |znode| znode.map_err(damaged(path))))
    }

    /// Returns whether the resulting tree has the logged digest, or `None` if there is none. Fails
    /// if only the digest could have shown that no transaction is missing.
    pub fn check_digest(&self, tree: &TreeDigest) -> Result<Option<bool>, LoadError> {
        let matches = self.digest.map(|digest| tree.matches(digest));
        // Within an epoch the zxids prove that nothing is missing. With other characters, the
        // server's charset may be the cause.
        if matches == Some(false) && self.spans_epochs && tree.is_ascii() {
            return Err(LoadError::DigestDiffers);
        }
        Ok(matches)
    }
}

/// A fault that a replay got around.
#[derive(Debug)]
pub enum Warning {
    /// An older snapshot and more logs were used instead.
    SnapshotSkipped(LoadError),
    /// A log ends within a transaction. The server can't have acknowledged that one, unless it is
    /// the copy that is incomplete.
    LogUnfinished { path: PathBuf, offset: u64 },
    /// The replay has stopped early, and the snapshot doesn't say when it was finished.
    SnapshotMayBeLater,
}

impl fmt::Display for Warning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SnapshotSkipped(error) => write!(f, "used an older snapshot: {error}"),
            Self::SnapshotMayBeLater => f.write_str(
                "the snapshot doesn't say when it was finished, so it may lack znodes that were \
                 deleted later",
            ),
            Self::LogUnfinished { path, offset } => {
                write!(
                    f,
                    "{} is cut off at byte {offset}: if its copy is incomplete, later writes are \
                     missing",
                    path.display()
                )
            }
        }
    }
}

impl DataDir {
    /// Looks in the folder itself, and up to three levels below it, so that `dataDir` and
    /// `dataLogDir` may differ.
    ///
    /// Returns `None` unless a file has both the name and the first bytes of a snapshot or a log.
    pub fn find(folder: &Path) -> Result<Option<Self>, LoadError> {
        let mut found = Self::default();
        found.search(folder, 0, &mut HashSet::new())?;
        let has_data = found.snapshots.iter().any(|(_, path)| is_snapshot(path))
            || found.logs.iter().any(|(_, path)| has_magic(path, log::MAGIC));
        if !has_data {
            return Ok(None);
        }
        for files in [&mut found.snapshots, &mut found.logs] {
            files.sort();
            let mut folders = files.iter().filter_map(|(_, path)| path.parent());
            if let Some(first) = folders.next()
                && let Some(second) = folders.find(|other| *other != first)
            {
                return Err(LoadError::SeveralServers {
                    first: first.into(),
                    second: second.into(),
                });
            }
        }
        Ok(Some(found))
    }

    fn search(
        &mut self,
        folder: &Path,
        depth: usize,
        visited: &mut HashSet<PathBuf>,
    ) -> Result<(), LoadError> {
        if folder.canonicalize().is_ok_and(|target| !visited.insert(target)) {
            return Ok(());
        }
        let holds_files = depth == 0 || folder.ends_with(VERSION_FOLDER);
        let entries = match fs::read_dir(folder).and_then(Iterator::collect::<io::Result<Vec<_>>>) {
            Ok(entries) => entries,
            Err(error) if holds_files => {
                return Err(LoadError::Open { path: folder.into(), error });
            }
            // Such as `lost+found`.
            Err(_) => return Ok(()),
        };
        for entry in entries {
            let path = entry.path();
            let name = entry.file_name();
            let name = name.to_string_lossy();
            if path.is_dir() {
                // A file system's own snapshots, as in `.snapshot`, hold copies of everything.
                if depth < MAX_DEPTH && !name.starts_with('.') {
                    self.search(&path, depth + 1, visited)?;
                }
            } else {
                // In other folders, the name alone could be that of a rotated text log.
                let counts = |magic| holds_files || has_magic(&path, magic);
                match FileName::parse(&name) {
                    Some(FileName::Snapshot(zxid)) if counts(snapshot::MAGIC) => {
                        self.snapshots.push((zxid, path))
                    }
                    Some(FileName::Log(zxid)) if counts(log::MAGIC) => self.logs.push((zxid, path)),
                    _ => {}
                }
            }
        }
        Ok(())
    }

    /// Returns the snapshots and the logs, each with the zxid in its name, oldest first.
    pub fn files(&self) -> [&[(Zxid, PathBuf)]; 2] {
        [&self.snapshots, &self.logs]
    }

    /// Chooses the newest usable snapshot, and visits the transactions from its start to the end of
    /// the logs.
    ///
    /// The end of a voter's log can hold transactions that the ensemble never committed.
    pub fn replay(
        &self,
        visit: impl FnMut(Transaction) -> io::Result<()>,
    ) -> Result<Replayed, LoadError> {
        let [older @ .., (newest_start, newest)] = self.snapshots.as_slice() else {
            return Err(LoadError::NoSnapshot);
        };
        if self.logs.is_empty() {
            return Err(LoadError::NoLogs);
        }
        let damage = match Replayed::from_snapshot(newest) {
            Ok(base) => return self.read_logs(base, *newest_start, None, visit),
            Err(damage @ LoadError::Damaged { .. }) => damage,
            Err(error) => return Err(error),
        };
        // A server that is stopped while it writes a snapshot leaves a damaged one.
        let fallback = older
            .iter()
            .rev()
            .find_map(|(start, path)| Some((Replayed::from_snapshot(path).ok()?, *start)));
        match fallback.map(|(base, start)| self.read_logs(base, start, None, visit)) {
            Some(Ok(mut replayed)) if replayed.zxid.has_reached(*newest_start) => {
                replayed.warnings.push(Warning::SnapshotSkipped(damage));
                Ok(replayed)
            }
            Some(Err(error @ LoadError::TempFile(_))) => Err(error),
            _ => Err(damage),
        }
    }

    /// Works like [`Self::replay`], but stops after the transaction `until`. Chooses the newest
    /// snapshot that was finished by then.
    pub fn replay_until(
        &self,
        until: Zxid,
        visit: impl FnMut(Transaction) -> io::Result<()>,
    ) -> Result<Replayed, LoadError> {
        for (start, path) in self.snapshots.iter().rev().filter(|(start, _)| *start <= until) {
            let base = match Replayed::from_snapshot(path) {
                Ok(base) if until.has_reached(base.zxid) => base,
                Ok(_) | Err(LoadError::Damaged { .. }) => continue,
                Err(error) => return Err(error),
            };
            let mut replayed = self.read_logs(base, *start, Some(until), visit)?;
            if replayed.zxid != until {
                return Err(LoadError::NoSuchTransaction { until, reached: replayed.zxid });
            }
            if !replayed.is_snapshot_end_known {
                replayed.warnings.push(Warning::SnapshotMayBeLater);
            }
            return Ok(replayed);
        }
        Err(LoadError::TooEarly)
    }

    /// Visits the transactions of all logs, each once and in order, with the one before it. Of the
    /// first, and after a gap, that is only a guess.
    pub fn visit_logs(
        &self,
        mut visit: impl FnMut(Zxid, &Transaction) -> ControlFlow<()>,
    ) -> Result<(), LoadError> {
        let mut reached: Option<Zxid> = None;
        for (_, path) in &self.logs {
            for result in read_log(open(path)?) {
                let transaction = match result {
                    Ok(transaction) if Some(transaction.zxid) > reached => transaction,
                    Ok(_) | Err(Error { kind: ErrorKind::Truncated, .. }) => continue,
                    Err(error) => return Err(damaged(path)(error)),
                };
                let previous = reached.filter(|reached| follows(*reached, transaction.zxid));
                reached = Some(transaction.zxid);
                let guess = Zxid(transaction.zxid.0.saturating_sub(1));
                if visit(previous.unwrap_or(guess), &transaction).is_break() {
                    return Ok(());
                }
            }
        }
        if reached.is_some() { Ok(()) } else { Err(LoadError::NoLogs) }
    }

    /// Returns the last transaction before the first that has this time or a later one.
    pub fn find_zxid_before(&self, time_ms: i64) -> Result<Zxid, LoadError> {
        let mut last = None;
        self.visit_logs(|_, transaction| {
            if transaction.time_ms >= time_ms {
                return ControlFlow::Break(());
            }
            last = Some(transaction.zxid);
            ControlFlow::Continue(())
        })?;
        last.ok_or(LoadError::TooEarly)
    }

    /// Visits the transactions after `start`, at which the snapshot was begun.
    fn read_logs(
        &self,
        base: Replayed,
        start: Zxid,
        until: Option<Zxid>,
        mut visit: impl FnMut(Transaction) -> io::Result<()>,
    ) -> Result<Replayed, LoadError> {
        let needed = base.zxid;
        let mut replayed = Replayed { zxid: start, ..base };
        // A log is named after its first transaction.
        let first = self
            .logs
            .iter()
            .rposition(|(zxid, _)| zxid.0 <= start.0.saturating_add(1))
            .unwrap_or(0);
        'logs: for (_, path) in &self.logs[first..] {
            for result in read_log(open(path)?) {
                match result {
                    _ if until == Some(replayed.zxid) => break 'logs,
                    Ok(transaction) if until.is_some_and(|until| transaction.zxid > until) => {
                        break 'logs;
                    }
                    Ok(transaction) if transaction.zxid <= replayed.zxid => {}
                    Ok(transaction) if follows(replayed.zxid, transaction.zxid) => {
                        replayed.zxid = transaction.zxid;
                        replayed.time_ms = Some(transaction.time_ms);
                        replayed.digest = transaction.digest_after(replayed.digest);
                        visit(transaction).map_err(LoadError::TempFile)?;
                    }
                    Ok(transaction) => {
                        return Err(LoadError::Gap {
                            after: replayed.zxid,
                            before: transaction.zxid,
                        });
                    }
                    // After a crash, a server goes on in a new log.
                    Err(Error { kind: ErrorKind::Truncated, offset }) => {
                        replayed
                            .warnings
                            .push(Warning::LogUnfinished { path: path.clone(), offset });
                    }
                    Err(error) => return Err(damaged(path)(error)),
                }
            }
        }
        if !replayed.zxid.has_reached(needed) {
            return Err(LoadError::LogsEndEarly {
                snapshot: replayed.snapshot,
                reached: replayed.zxid,
                needed,
            });
        }
        replayed.spans_epochs = replayed.zxid.epoch() > start.epoch();
        Ok(replayed)
    }
}

/// Reads a log, with a fault in its header as the only item.
fn read_log(file: File) -> impl Iterator<Item = Result<Transaction, Error>> {
    let (reader, fault) = match LogReader::new(file) {
        Ok(reader) => (Some(reader), None),
        Err(error) => (None, Some(Err(error))),
    };
    reader.into_iter().flatten().chain(fault)
}

/// Returns whether the file begins like a snapshot, whatever its name.
pub fn is_snapshot(path: &Path) -> bool {
    has_magic(path, snapshot::MAGIC)
}

fn has_magic(path: &Path, magic: [u8; 4]) -> bool {
    let mut start = [0; 4];
    // Reading from a pipe would take its first bytes from the next reader.
    if !path.is_file() {
        return false;
    }
    let read = File::open(path)
        .and_then(compression::unpack)
        .and_then(|mut file| file.read_exact(&mut start));
    read.is_ok() && start == magic
}

/// Returns whether no transaction can lie between the two, as far as zxids tell: an epoch may end
/// with any of them.
pub const fn follows(previous: Zxid, next: Zxid) -> bool {
    next.0 - 1 == previous.0 || next.epoch() > previous.epoch() && next.counter() == 1
}

pub(crate) fn open(path: &Path) -> Result<File, LoadError> {
    File::open(path).map_err(|error| LoadError::Open { path: path.into(), error })
}

pub(crate) fn damaged(path: &Path) -> impl Fn(Error) -> LoadError {
    move |error| LoadError::Damaged { path: path.into(), error }
}
