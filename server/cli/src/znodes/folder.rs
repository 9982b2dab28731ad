//! Stores an export as a folder tree that can be read, diffed and kept in Git.
//!
//! Each znode is a folder, with its data in `%data` and its ACL in `%acl`. In names, `%` is escaped
//! as `%25` and a leading dot as `%2E`, so that no znode collides with these files or `.git`. In a
//! folder that isn't an export, each file is imported as a znode.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
    str::FromStr,
};

use base64::{Engine, engine::general_purpose::STANDARD};
use menagerie_core::text::decode;
use menagerie_model::znodes::{ZnodePath, change::MAX_DATA_BYTES};
use menagerie_wire::ZnodeRecord;

use super::{super::Failure, export::Export};

const DATA: &str = "%data";
const ACL: &str = "%acl";
/// An empty marker file: the data is null rather than empty.
const NULL: &str = "%null";
/// The number of the next sequential child.
const SEQUENCE: &str = "%sequence";
/// The version, if an application depends on it.
const VERSION: &str = "%version";
/// An empty marker file in the export's root, from its start to its end.
const INCOMPLETE: &str = "%incomplete";

/// Writes an export into `to`, which represents its root. Znodes left over from an earlier export
/// are removed once the export is complete.
pub(crate) async fn write(to: &Path, mut export: Export<'_>) -> Result<(), Failure> {
    let write_error = |folder: &Path, error| {
        Failure::Failed(format!("could not write {}: {error}", folder.display()))
    };
    fs::create_dir_all(to)
        .and_then(|()| fs::write(to.join(INCOMPLETE), ""))
        .map_err(|error| write_error(to, error))?;
    let mut stale = BTreeSet::new();
    while let Some(znode) = export.next().await? {
        let path = znode.path.as_str();
        let names = path
            .strip_prefix(export.root)
            .unwrap_or(path)
            .split('/')
            .filter(|name| !name.is_empty());
        let folder = names.fold(to.to_owned(), |folder, name| folder.join(escape(name)));
        // If the folder exists but wasn't listed, it belongs to another znode whose name the file
        // system treats as equal.
        if !stale.remove(&folder) && folder != to && folder.exists() {
            let advice = "this file system can't distinguish its name from another in that folder. \
                Remove the other, or export to a file";
            return Err(write_error(&folder, io::Error::other(advice)));
        }
        stale.extend(
            write_znode(&folder, &znode)
                .and_then(|()| subfolders(&folder))
                .map_err(|error| write_error(&folder, error))?,
        );
    }
    stale
        .iter()
        .try_for_each(|folder| remove(folder).map_err(|error| write_error(folder, error)))?;
    fs::remove_file(to.join(INCOMPLETE)).map_err(|error| write_error(to, error))
}

fn write_znode(folder: &Path, znode: &ZnodeRecord) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    match &znode.base64 {
        Some(base64) => {
            fs::write(folder.join(DATA), STANDARD.decode(base64).map_err(io::Error::other)?)
        }
        None => fs::write(folder.join(DATA), znode.text.as_deref().unwrap_or_default()),
    }?;
    write_or_remove(&folder.join(NULL), (znode.null == Some(true)).then(String::new))?;
    write_or_remove(
        &folder.join(SEQUENCE),
        (znode.sequence > 0).then(|| format!("{}\n", znode.sequence)),
    )?;
    write_or_remove(&folder.join(VERSION), znode.version.map(|version| format!("{version}\n")))?;
    fs::write(folder.join(ACL), znode.acl.join("\n") + "\n")
}

fn write_or_remove(file: &Path, text: Option<String>) -> io::Result<()> {
    match text {
        Some(text) => fs::write(file, text),
        None => ignore_error(ErrorKind::NotFound, fs::remove_file(file)),
    }
}

/// Removes only the files and folders that an export wrote.
fn remove(folder: &Path) -> io::Result<()> {
    if !folder.join(ACL).exists() {
        return Ok(());
    }
    subfolders(folder)?.iter().try_for_each(|child| remove(child))?;
    [DATA, ACL, NULL, SEQUENCE, VERSION].iter().try_for_each(|name| {
        ignore_error(ErrorKind::NotFound, fs::remove_file(folder.join(name)))
    })?;
    ignore_error(ErrorKind::DirectoryNotEmpty, fs::remove_dir(folder))
}

/// Reads the znodes in `from`, which represents the root: parents first, siblings by name. Calls
/// `on_skip` for each skipped entry.
pub fn read(
    from: PathBuf,
    on_skip: fn(String),
) -> impl Iterator<Item = Result<ZnodeRecord, Failure>> {
    let mut pending = vec![(from, ZnodePath::root())];
    std::iter::from_fn(move || {
        let (entry, path) = pending.pop()?;
        let mut read = || {
            if is_incomplete(&entry, path == ZnodePath::root())? {
                return Err(io::Error::other(format!(
                    "the export ends early: export it again, or delete {INCOMPLETE} to import this \
                     part"
                )));
            }
            if !entry.is_dir() {
                return Ok(new_record(&path, &read_data(&entry)?));
            }
            let children = list_znodes(&entry, on_skip)?;
            if path == ZnodePath::root() && children.is_empty() && !is_exported(&entry) {
                return Err(io::Error::other("the folder has no znodes"));
            }
            pending
                .extend(children.into_iter().rev().map(|(name, child)| (child, path.child(&name))));
            read_folder(&entry, &path)
        };
        Some(read().map_err(|error: io::Error| {
            Failure::Usage(format!("could not read {}: {error}", entry.display()))
        }))
    })
}

/// The folder to import may also be a part of an export, so for the root, those above it count too.
fn is_incomplete(folder: &Path, is_root: bool) -> io::Result<bool> {
    let has_marker = |folder: &Path| folder.join(INCOMPLETE).is_file();
    Ok(if is_root {
        folder.canonicalize()?.ancestors().any(has_marker)
    } else {
        has_marker(folder)
    })
}

fn is_exported(folder: &Path) -> bool {
    folder.join(ACL).exists() || folder.join(DATA).exists()
}

/// Returns the entries that represent znodes, keyed by znode name.
fn list_znodes(folder: &Path, on_skip: fn(String)) -> io::Result<BTreeMap<String, PathBuf>> {
    let mut znodes = BTreeMap::new();
    let is_exported = is_exported(folder);
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let location = entry.path();
        let name = entry
            .file_name()
            .into_string()
            .map_err(|name| io::Error::other(format!("the name {name:?} isn't UTF-8")))?;
        let name = match name.as_str() {
            DATA | ACL | NULL | SEQUENCE | VERSION => continue,
            hidden if hidden.starts_with('.') => Err("it is hidden"),
            _ if entry.file_type()?.is_dir() && !is_exported && !self::is_exported(&location) => {
                Ok(name)
            }
            _ if entry.file_type()?.is_dir() => Ok(name.replace("%2E", ".").replace("%25", "%")),
            _ if is_exported => Err("in an exported folder, only folders are znodes"),
            _ if location.is_file() => Ok(name),
            _ => {
                return Err(io::Error::other(format!(
                    "{name} is neither a folder, a file, nor a link to a file"
                )));
            }
        };
        match name {
            Err(reason) => on_skip(format!("{}: {reason}", location.display())),
            Ok(name) if znodes.contains_key(&name) => {
                return Err(io::Error::other(format!("two entries map to the znode {name}")));
            }
            Ok(name) => {
                ZnodePath::parse(&format!("/{name}")).map_err(|_| {
                    io::Error::other(format!("{name:?} can't be the name of a znode"))
                })?;
                znodes.insert(name, location);
            }
        }
    }
    Ok(znodes)
}

fn read_folder(folder: &Path, path: &ZnodePath) -> io::Result<ZnodeRecord> {
    let read_optional = |name| ignore_error(ErrorKind::NotFound, read_data(&folder.join(name)));
    let acl = io::read_to_string(decode(read_optional(ACL)?.as_slice()))
        .map_err(|_| io::Error::other(format!("{ACL} isn't UTF-8")))?;
    let acl =
        acl.lines().map(str::trim).filter(|entry| !entry.is_empty()).map(String::from).collect();
    let mut znode = ZnodeRecord { acl, ..new_record(path, &read_optional(DATA)?) };
    if folder.join(NULL).exists() {
        znode.null = Some(true);
    } else if !folder.join(DATA).exists() {
        znode.keep_data = true;
    }
    znode.sequence = read_number(folder, SEQUENCE)?.unwrap_or(0);
    znode.version = read_number(folder, VERSION)?;
    Ok(znode)
}

/// Returns `None` if the file is missing or empty.
fn read_number<T: FromStr>(folder: &Path, name: &str) -> io::Result<Option<T>> {
    let bytes = ignore_error(ErrorKind::NotFound, read_data(&folder.join(name)))?;
    let number = String::from_utf8_lossy(&bytes).split_whitespace().next().map(str::parse);
    number.transpose().map_err(|_| io::Error::other(format!("{name} doesn't contain a number")))
}

fn new_record(path: &ZnodePath, data: &[u8]) -> ZnodeRecord {
    ZnodeRecord {
        path: path.as_str().into(),
        base64: Some(STANDARD.encode(data)),
        ..ZnodeRecord::default()
    }
}

fn read_data(file: &Path) -> io::Result<Vec<u8>> {
    if fs::metadata(file)?.len() > MAX_DATA_BYTES as u64 {
        return Err(io::Error::other(format!(
            "it has more than {MAX_DATA_BYTES} bytes, the most that can be imported as one znode"
        )));
    }
    fs::read(file)
}

/// Lists the subfolders that aren't hidden.
fn subfolders(folder: &Path) -> io::Result<BTreeSet<PathBuf>> {
    let mut children = BTreeSet::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() && !entry.file_name().as_encoded_bytes().starts_with(b".") {
            children.insert(entry.path());
        }
    }
    Ok(children)
}

fn escape(name: &str) -> String {
    let name = name.replace('%', "%25");
    name.strip_prefix('.').map(|rest| format!("%2E{rest}")).unwrap_or(name)
}

fn ignore_error<T: Default>(kind: ErrorKind, result: io::Result<T>) -> io::Result<T> {
    match result {
        Err(error) if error.kind() == kind => Ok(T::default()),
        result => result,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn plain_folder_names_are_not_unescaped() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir(folder.path().join("v1%2E0%25")).unwrap();
        let paths: Vec<String> =
            read(folder.path().into(), drop).map(|znode| znode.unwrap().path).collect();
        assert_eq!(paths, ["/", "/v1%2E0%25"]);
    }

    #[test]
    fn read_unescapes_names_and_skips_git_folder() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir_all(folder.path().join(".git/objects")).unwrap();
        let znode = ZnodeRecord {
            text: Some("1".into()),
            acl: vec!["world:anyone:r".into()],
            ..ZnodeRecord::default()
        };
        for name in [".git", "%2E", "%data", "a"] {
            write_znode(&folder.path().join("b").join(escape(name)), &znode).unwrap();
        }
        let read: Vec<ZnodeRecord> = read(folder.path().into(), drop).map(Result::unwrap).collect();
        let paths: Vec<&str> = read.iter().map(|znode| znode.path.as_str()).collect();
        assert_eq!(paths, ["/", "/b", "/b/%2E", "/b/%data", "/b/.git", "/b/a"]);
        assert_eq!(read[2].acl, ["world:anyone:r"]);
        assert_eq!(read[2].base64.as_deref(), Some("MQ=="));
    }
}
