//! Exported znodes as a folder that people can read, compare and keep in Git: one for each znode, its data in `%data` and its ACL in `%acl`. A `%` in a name is
//! written `%25` and a dot at its beginning `%2E`, so that no znode has the name of one of these files, or of `.git`.

use std::{
    collections::BTreeSet,
    fs,
    io::{self, ErrorKind},
    path::{Path, PathBuf},
};

use app::model::znode::ZnodePath;
use base64::{Engine, engine::general_purpose::STANDARD};
use serde_json::{Value, json};

use super::{super::Failure, export::Export};

const DATA: &str = "%data";
const ACL: &str = "%acl";
/// An empty file that says that empty data is null.
const NULL: &str = "%null";
/// The number of the next sequential child.
const SEQUENCE: &str = "%sequence";

/// Writes an export into a folder, which stands for the znode that it begins with. Znodes of an earlier export that are gone go there, too, once all has come.
pub async fn write(to: &Path, mut export: Export<'_>) -> Result<(), Failure> {
    let failed = |folder: &Path, error| Failure::Failed(format!("could not write {}: {error}", folder.display()));
    let mut gone = BTreeSet::new();
    while let Some((_, znode)) = export.next().await? {
        let path = znode["path"].as_str().unwrap_or_default();
        let names = path.strip_prefix(export.root).unwrap_or(path).split('/').filter(|name| !name.is_empty());
        let folder = names.fold(to.to_owned(), |folder, name| folder.join(escaped(name)));
        gone.remove(&folder);
        gone.extend(write_one(&folder, &znode).and_then(|()| children(&folder)).map_err(|error| failed(&folder, error))?);
    }
    gone.iter().try_for_each(|folder| remove(folder).map_err(|error| failed(folder, error)))
}

fn write_one(folder: &Path, znode: &Value) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    match znode["base64"].as_str() {
        Some(base64) => fs::write(folder.join(DATA), STANDARD.decode(base64).map_err(io::Error::other)?),
        None => fs::write(folder.join(DATA), znode["text"].as_str().unwrap_or_default()),
    }?;
    write_or_remove(&folder.join(NULL), (znode["null"] == true).then(String::new))?;
    write_or_remove(&folder.join(SEQUENCE), znode["sequence"].as_u64().map(|next| format!("{next}\n")))?;
    let acl: Vec<&str> = znode["acl"].as_array().into_iter().flatten().filter_map(Value::as_str).collect();
    fs::write(folder.join(ACL), acl.join("\n") + "\n")
}

fn write_or_remove(file: &Path, text: Option<String>) -> io::Result<()> {
    match text {
        Some(text) => fs::write(file, text),
        None => unless(ErrorKind::NotFound, fs::remove_file(file)),
    }
}

/// Removes what an export wrote there, and nothing else.
fn remove(folder: &Path) -> io::Result<()> {
    if !folder.join(ACL).exists() {
        return Ok(());
    }
    children(folder)?.iter().try_for_each(|child| remove(child))?;
    [DATA, ACL, NULL, SEQUENCE].iter().try_for_each(|name| unless(ErrorKind::NotFound, fs::remove_file(folder.join(name))))?;
    unless(ErrorKind::DirectoryNotEmpty, fs::remove_dir(folder))
}

/// The znodes of a folder, which stands for the root: each before those in it, by name.
pub fn read(from: PathBuf) -> impl Iterator<Item = Result<Value, Failure>> {
    let mut waiting = vec![(from, ZnodePath::root())];
    std::iter::from_fn(move || {
        let (folder, path) = waiting.pop()?;
        let mut read = || {
            for child in children(&folder)?.into_iter().rev() {
                let name = child.file_name().unwrap_or_default().to_string_lossy().replace("%2E", ".").replace("%25", "%");
                waiting.push((child, path.child(&name)));
            }
            let optional = |name| unless(ErrorKind::NotFound, fs::read(folder.join(name)));
            let acl = String::from_utf8_lossy(&optional(ACL)?).into_owned();
            let acl: Vec<&str> = acl.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|entry| !entry.is_empty()).collect();
            let mut znode = json!({ "path": path, "base64": STANDARD.encode(optional(DATA)?), "acl": acl });
            if folder.join(NULL).exists() {
                znode["null"] = true.into();
            }
            if let Some(next) = String::from_utf8_lossy(&optional(SEQUENCE)?).split_whitespace().next() {
                znode["sequence"] = next.parse::<u32>().map_err(|_| io::Error::other(format!("{SEQUENCE} holds no number")))?.into();
            }
            Ok(znode)
        };
        Some(read().map_err(|error: io::Error| Failure::Usage(format!("could not read {}: {error}", folder.display()))))
    })
}

/// The folders in it that may stand for znodes.
fn children(folder: &Path) -> io::Result<BTreeSet<PathBuf>> {
    let mut children = BTreeSet::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() && !entry.file_name().as_encoded_bytes().starts_with(b".") {
            children.insert(entry.path());
        }
    }
    Ok(children)
}

fn escaped(name: &str) -> String {
    let name = name.replace('%', "%25");
    name.strip_prefix('.').map(|rest| format!("%2E{rest}")).unwrap_or(name)
}

fn unless<T: Default>(harmless: ErrorKind, done: io::Result<T>) -> io::Result<T> {
    done.or_else(|error| if error.kind() == harmless { Ok(T::default()) } else { Err(error) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_folder_is_read_parents_first_with_every_name_as_it_was_and_without_gits_own() {
        let folder = tempfile::tempdir().unwrap();
        fs::create_dir_all(folder.path().join(".git/objects")).unwrap();
        for name in [".git", "%2E", "%data", "a"] {
            write_one(&folder.path().join("b").join(escaped(name)), &json!({"text": "1", "acl": ["world:anyone:r"]})).unwrap();
        }
        let read: Vec<Value> = read(folder.path().into()).map(Result::unwrap).collect();
        let paths: Vec<&str> = read.iter().map(|znode| znode["path"].as_str().unwrap()).collect();
        assert_eq!(paths, ["/", "/b", "/b/%2E", "/b/%data", "/b/.git", "/b/a"]);
        assert_eq!((&read[2]["acl"], &read[2]["base64"]), (&json!(["world:anyone:r"]), &json!("MQ==")));
    }
}
