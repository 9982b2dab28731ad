//! Stores an export as a folder tree that can be read, diffed and kept in Git.
//!
//! Each znode is a folder, with its data in `%data` and its ACL in `%acl`. In names, `%` is escaped
//! as `%25` and a leading dot as `%2E`, so that no znode collides with these files or `.git`. In a
//! folder that isn't an export, each file is imported as a znode.

use std::{
    collections::BTreeMap,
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
    let mut stale = Stale::default();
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
        if folder != to && !stale.remove(&folder) && folder.exists() {
            let advice = "this file system can't distinguish its name from another in that folder. \
                Remove the other, or export to a file";
            return Err(write_error(&folder, io::Error::other(advice)));
        }
        let names = write_znode(&folder, &znode)
            .and_then(|()| subfolders(&folder))
            .map_err(|error| write_error(&folder, error))?;
        stale.insert(folder, names);
    }
    for folder in stale.folders() {
        remove(&folder).map_err(|error| write_error(&folder, error))?;
    }
    fs::remove_file(to.join(INCOMPLETE)).map_err(|error| write_error(to, error))
}

/// Names in one buffer, because a folder can have millions.
#[derive(Default)]
struct Names {
    /// Each name, then its file's name if that differs. Both end with a slash.
    text: String,
    starts: Vec<usize>,
}

impl Names {
    fn push(&mut self, name: &str, file_name: &str) {
        self.starts.push(self.text.len());
        self.text.extend([name, "/", if file_name == name { "" } else { file_name }, "/"]);
    }

    fn sort(&mut self) {
        let text = self.text.as_str();
        self.starts.sort_unstable_by_key(|start| name_at(text, *start));
    }

    fn count(&self) -> usize {
        self.starts.len()
    }

    fn name(&self, index: usize) -> &str {
        name_at(&self.text, self.starts[index])
    }

    fn file_name(&self, index: usize) -> &str {
        let name = self.name(index);
        let file_name = name_at(&self.text, self.starts[index] + name.len() + 1);
        if file_name.is_empty() { name } else { file_name }
    }

    /// Returns the index of a name, once they are sorted.
    fn find(&self, name: &str) -> Option<usize> {
        self.starts.binary_search_by(|start| name_at(&self.text, *start).cmp(name)).ok()
    }
}

fn name_at(text: &str, start: usize) -> &str {
    text[start..].split('/').next().unwrap_or_default()
}

/// The folders of an earlier export that this one hasn't written yet, by their parent.
#[derive(Default)]
struct Stale(BTreeMap<PathBuf, StaleChildren>);

struct StaleChildren {
    names: Names,
    is_stale: Vec<bool>,
    stale_count: usize,
}

impl Stale {
    fn insert(&mut self, parent: PathBuf, names: Names) {
        let stale_count = names.count();
        if stale_count > 0 {
            let is_stale = vec![true; stale_count];
            self.0.insert(parent, StaleChildren { names, is_stale, stale_count });
        }
    }

    /// Returns whether the folder was stale.
    fn remove(&mut self, folder: &Path) -> bool {
        let Some(parent) = folder.parent() else { return false };
        let Some(children) = self.0.get_mut(parent) else { return false };
        let index = folder.file_name().and_then(|name| children.names.find(name.to_str()?));
        let Some(index) = index.filter(|index| children.is_stale[*index]) else { return false };
        children.is_stale[index] = false;
        children.stale_count -= 1;
        if children.stale_count == 0 {
            self.0.remove(parent);
        }
        true
    }

    fn folders(&self) -> impl Iterator<Item = PathBuf> {
        self.0.iter().flat_map(|(parent, children)| {
            (0..children.names.count())
                .filter(move |index| children.is_stale[*index])
                .map(move |index| parent.join(children.names.name(index)))
        })
    }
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
    let children = subfolders(folder)?;
    (0..children.count()).try_for_each(|index| remove(&folder.join(children.name(index))))?;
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
    let mut root = Some((from, ZnodePath::root()));
    let mut parents = Vec::new();
    std::iter::from_fn(move || {
        let (entry, path) = root.take().or_else(|| next_child(&mut parents))?;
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
            if path == ZnodePath::root() && children.count() == 0 && !is_exported(&entry) {
                return Err(io::Error::other("the folder has no znodes"));
            }
            if children.count() > 0 {
                let folder = entry.clone();
                parents.push(Parent { folder, path: path.clone(), children, next: 0 });
            }
            read_folder(&entry, &path)
        };
        Some(read().map_err(|error: io::Error| {
            Failure::Usage(format!("could not read {}: {error}", entry.display()))
        }))
    })
}

/// A folder with children that haven't been read yet.
struct Parent {
    folder: PathBuf,
    path: ZnodePath,
    children: Names,
    next: usize,
}

fn next_child(parents: &mut Vec<Parent>) -> Option<(PathBuf, ZnodePath)> {
    let parent = parents.last_mut()?;
    let entry = parent.folder.join(parent.children.file_name(parent.next));
    let path = parent.path.child(parent.children.name(parent.next));
    parent.next += 1;
    if parent.next == parent.children.count() {
        parents.pop();
    }
    Some((entry, path))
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

/// Returns the entries that represent znodes, sorted by znode name.
fn list_znodes(folder: &Path, on_skip: fn(String)) -> io::Result<Names> {
    let mut znodes = Names::default();
    let is_exported = is_exported(folder);
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let location = entry.path();
        let file_name = entry
            .file_name()
            .into_string()
            .map_err(|name| io::Error::other(format!("the name {name:?} isn't UTF-8")))?;
        let name = match file_name.as_str() {
            DATA | ACL | NULL | SEQUENCE | VERSION => continue,
            hidden if hidden.starts_with('.') => Err("it is hidden"),
            _ if entry.file_type()?.is_dir() && !is_exported && !self::is_exported(&location) => {
                Ok(file_name.clone())
            }
            _ if entry.file_type()?.is_dir() => {
                Ok(file_name.replace("%2E", ".").replace("%25", "%"))
            }
            _ if is_exported => Err("in an exported folder, only folders are znodes"),
            _ if location.is_file() => Ok(file_name.clone()),
            _ => {
                return Err(io::Error::other(format!(
                    "{file_name} is neither a folder, a file, nor a link to a file"
                )));
            }
        };
        match name {
            Err(reason) => on_skip(format!("{}: {reason}", location.display())),
            Ok(name) => {
                ZnodePath::parse(&format!("/{name}")).map_err(|_| {
                    io::Error::other(format!("{name:?} can't be the name of a znode"))
                })?;
                znodes.push(&name, &file_name);
            }
        }
    }
    znodes.sort();
    let repeated = (1..znodes.count()).find(|index| znodes.name(*index) == znodes.name(index - 1));
    if let Some(index) = repeated {
        let name = znodes.name(index);
        return Err(io::Error::other(format!("two entries map to the znode {name}")));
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

/// Lists the subfolders whose names an export could have written, sorted.
fn subfolders(folder: &Path) -> io::Result<Names> {
    let mut children = Names::default();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        let file_name = entry.file_name();
        if entry.file_type()?.is_dir()
            && let Some(name) = file_name.to_str()
            && !name.starts_with('.')
        {
            children.push(name, name);
        }
    }
    children.sort();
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
    fn stale_keeps_only_the_folders_that_were_not_written() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["b", "a-b", "a", ".git"] {
            fs::create_dir(folder.path().join(name)).unwrap();
        }
        let mut stale = Stale::default();
        stale.insert(folder.path().into(), subfolders(folder.path()).unwrap());
        let removed = ["a", "a", "c", "b"].map(|name| stale.remove(&folder.path().join(name)));
        assert_eq!(removed, [true, false, false, true]);
        assert_eq!(stale.folders().collect::<Vec<_>>(), [folder.path().join("a-b")]);
    }

    #[test]
    fn read_refuses_two_entries_for_one_znode() {
        let folder = tempfile::tempdir().unwrap();
        for name in ["", "a.b", "a%2Eb"] {
            write_znode(&folder.path().join(name), &ZnodeRecord::default()).unwrap();
        }
        assert!(read(folder.path().into(), drop).next().unwrap().is_err());
    }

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
