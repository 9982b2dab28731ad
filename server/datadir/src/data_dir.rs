//! Finds a server's snapshots and logs in a folder, and loads its tree from them.

use std::{
    collections::HashSet,
    fmt,
    fs::{self, File},
    io::{self, Read},
    path::{Path, PathBuf},
};

use menagerie_model::Zxid;

use crate::{
    Error, ErrorKind, LoadError, LogReader, SnapshotReader, Transaction, Tree, compression, log,
    snapshot,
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

/// A tree, and how it came about.
#[derive(Debug)]
pub struct Loaded {
    pub tree: Tree,
    pub snapshot: PathBuf,
    /// The newest transaction in the tree.
    pub zxid: Zxid,
    /// The time of that transaction, if it came from a log.
    pub time_ms: Option<i64>,
    /// Whether the tree has the digest that the leader logged with that transaction. `None` if
    /// there is none.
    pub matches_digest: Option<bool>,
    pub warnings: Vec<Warning>,
}

/// A fault that the loaded tree got around.
#[derive(Debug)]
pub enum Warning {
    /// An older snapshot and more logs were used instead.
    SnapshotSkipped(LoadError),
    /// A log ends within a transaction. The server can't have acknowledged that one, unless it is
    /// the copy that is incomplete.
    LogUnfinished { path: PathBuf, offset: u64 },
}

impl fmt::Display for Warning {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::SnapshotSkipped(error) => write!(f, "used an older snapshot: {error}"),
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

    /// Loads the newest usable snapshot, and replays the logs to their end. The tree may take up to
    /// `max_bytes`.
    ///
    /// The end of a voter's log can hold transactions that the ensemble never committed.
    pub fn load(&self, max_bytes: u64) -> Result<Loaded, LoadError> {
        let [older @ .., (newest_start, newest)] = self.snapshots.as_slice() else {
            return Err(LoadError::NoSnapshot);
        };
        if self.logs.is_empty() {
            return Err(LoadError::NoLogs);
        }
        let damage = match load_snapshot(newest, max_bytes) {
            Ok(base) => return self.replay(base, *newest_start, max_bytes),
            Err(damage @ LoadError::Damaged { .. }) => damage,
            Err(error) => return Err(error),
        };
        // A server that is stopped while it writes a snapshot leaves a damaged one.
        let fallback = older
            .iter()
            .rev()
            .find_map(|(start, path)| Some((load_snapshot(path, max_bytes).ok()?, *start)));
        match fallback.map(|(base, start)| self.replay(base, start, max_bytes)) {
            Some(Ok(mut loaded)) if has_reached(loaded.zxid, *newest_start) => {
                loaded.warnings.push(Warning::SnapshotSkipped(damage));
                Ok(loaded)
            }
            _ => Err(damage),
        }
    }

    /// Applies the transactions after `start`, at which the snapshot was begun.
    fn replay(&self, base: Loaded, start: Zxid, max_bytes: u64) -> Result<Loaded, LoadError> {
        let needed = base.zxid;
        let mut loaded = Loaded { zxid: start, ..base };
        let mut digest = None;
        // A log is named after its first transaction.
        let first = self
            .logs
            .iter()
            .rposition(|(zxid, _)| zxid.0 <= start.0.saturating_add(1))
            .unwrap_or(0);
        for (_, path) in &self.logs[first..] {
            for result in read_log(open(path)?) {
                match result {
                    Ok(transaction) if transaction.zxid <= loaded.zxid => {}
                    Ok(transaction) if follows(loaded.zxid, transaction.zxid) => {
                        loaded.zxid = transaction.zxid;
                        loaded.time_ms = Some(transaction.time_ms);
                        digest = transaction.digest_after(digest);
                        loaded.tree.apply(transaction);
                        check_size(&loaded.tree, max_bytes)?;
                    }
                    Ok(transaction) => {
                        return Err(LoadError::Gap {
                            after: loaded.zxid,
                            before: transaction.zxid,
                        });
                    }
                    // After a crash, a server goes on in a new log.
                    Err(Error { kind: ErrorKind::Truncated, offset }) => {
                        loaded.warnings.push(Warning::LogUnfinished { path: path.clone(), offset });
                    }
                    Err(error) => return Err(LoadError::Damaged { path: path.clone(), error }),
                }
            }
        }
        if !has_reached(loaded.zxid, needed) {
            return Err(LoadError::LogsEndEarly {
                snapshot: loaded.snapshot,
                reached: loaded.zxid,
                needed,
            });
        }
        loaded.matches_digest = digest.map(|digest| loaded.tree.has_digest(digest));
        // Within an epoch the zxids prove that nothing is missing. With other characters, the
        // server's charset may be the cause.
        let spans_epochs = loaded.zxid.epoch() > start.epoch();
        if loaded.matches_digest == Some(false)
            && spans_epochs
            && loaded.tree.znodes().keys().all(|path| path.is_ascii())
        {
            return Err(LoadError::DigestDiffers);
        }
        Ok(loaded)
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

/// Loads a snapshot without logs. Its znodes are from different moments, up to the result's `zxid`.
pub fn load_snapshot(path: &Path, max_bytes: u64) -> Result<Loaded, LoadError> {
    let damaged = |error| LoadError::Damaged { path: path.into(), error };
    let mut reader = SnapshotReader::new(open(path)?).map_err(damaged)?;
    let mut tree = Tree::default();
    tree.sessions.extend(reader.sessions().iter().copied());
    for result in &mut reader {
        let (znode_path, znode) = result.map_err(damaged)?;
        tree.insert(znode_path, znode);
        check_size(&tree, max_bytes)?;
    }
    Ok(Loaded {
        tree,
        snapshot: path.into(),
        zxid: reader.newest_zxid(),
        time_ms: None,
        matches_digest: None,
        warnings: Vec::new(),
    })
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

/// Returns whether `zxid` is as far as `needed`. No transaction has an epoch's first zxid, so the
/// previous epoch reaches that.
pub const fn has_reached(zxid: Zxid, needed: Zxid) -> bool {
    zxid.0 >= needed.0 || needed.counter() == 0 && zxid.epoch() + 1 == needed.epoch()
}

fn open(path: &Path) -> Result<File, LoadError> {
    File::open(path).map_err(|error| LoadError::Open { path: path.into(), error })
}

const fn check_size(tree: &Tree, max_bytes: u64) -> Result<(), LoadError> {
    if tree.bytes() > max_bytes { Err(LoadError::TooLarge { max_bytes }) } else { Ok(()) }
}
