//! The tree as kazoo reads it, and what the changes must make of it.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::support::kazoo::{kazoo, read_tree};

pub const ROOT: &str = "/c";
pub const SOURCE: &str = "/c/t";
pub const COPY: &str = "/c/u";

/// Each branch has 200 leaves. Data is null, empty or binary, and most counters are ahead of the
/// children.
const FILL: &str = "acl = [make_acl('world', 'anyone', all=True)]
acl.append(make_acl('ip', '10.0.0.1', read=True))
zk.create(root, b'top', makepath=True)
for branch in range(branches):
    parent = zk.create(f'{root}/{branch:02}' + 'x' * padding, None, acl=acl)
    for _ in range(branch % 3): zk.delete(zk.create(parent + '/consumed'))
    t = zk.transaction()
    for n in range(200):
        t.create(f'{parent}/{n:03}', bytes([n, branch]) * (n % 5), acl=acl[:1 + n % 2])
    assert not any(isinstance(created, Exception) for created in t.commit())";

const DELETE_LEAVES: &str = "for branch in zk.get_children(root):
    t = zk.transaction()
    for leaf in zk.get_children(f'{root}/{branch}'): t.delete(f'{root}/{branch}/{leaf}')
    t.commit()";

/// Long paths make these 4,000 znodes take several parts of an operation.
pub async fn fill(address: &str) {
    kazoo(address, SOURCE, &["branches, padding = 20, 2_000", FILL]).await;
}

/// Replaces the children of [`ROOT`] by one tree with short paths.
pub async fn replace(address: &str, name: &str, branches: usize) {
    let create = format!("branches, padding = {branches}, 0");
    let earlier =
        kazoo(address, ROOT, &["zk.ensure_path(root)", "result = zk.get_children(root)"]).await;
    for child in earlier.as_array().unwrap() {
        let top = format!("{ROOT}/{}", child.as_str().unwrap());
        kazoo(address, &top, &[DELETE_LEAVES, "zk.delete(root, recursive=True)"]).await;
    }
    let overwrite = format!("zk.set('{ROOT}', root.encode())");
    kazoo(address, &format!("{ROOT}/{name}"), &[&create, FILL, &overwrite]).await;
}

pub async fn wipe(address: &str) {
    kazoo(address, SOURCE, &[DELETE_LEAVES, &format!("zk.delete('{ROOT}', recursive=True)")]).await;
}

/// The znodes at and below [`ROOT`], by path.
#[derive(Clone, Default)]
pub struct Tree(BTreeMap<String, Znode>);

#[derive(Clone, Debug)]
struct Znode {
    base64: Option<String>,
    /// Sorted.
    acl: Vec<String>,
    /// The number of its next sequential child.
    counter: i64,
    acl_version: i64,
    czxid: i64,
    pzxid: i64,
}

impl Znode {
    fn parse(znode: &Value) -> Self {
        let stat = |field: &str| znode["stat"][field].as_i64().unwrap();
        let mut acl: Vec<_> = znode["acl"].as_array().unwrap().iter().map(format_entry).collect();
        acl.sort();
        Self {
            base64: znode["data"].as_str().map(str::to_owned),
            acl,
            counter: (stat("cversion") + stat("numChildren")) / 2,
            acl_version: stat("aversion"),
            czxid: stat("czxid"),
            pzxid: stat("pzxid"),
        }
    }
}

fn format_entry(entry: &Value) -> String {
    let bits = entry[2].as_u64().unwrap();
    let letters = [(4_u64, 'c'), (8, 'd'), (1, 'r'), (2, 'w'), (16, 'a')].into_iter();
    let granted: String = letters.filter(|(bit, _)| bits & bit != 0).map(|(_, c)| c).collect();
    format!("{}:{}:{granted}", entry[0].as_str().unwrap(), entry[1].as_str().unwrap())
}

fn is_within(path: &str, top: &str) -> bool {
    path.strip_prefix(top).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

impl Tree {
    pub async fn read(address: &str) -> Self {
        let znodes = read_tree(address).await.into_iter();
        let own = znodes.filter(|(path, _)| path != "/" && !is_within(path, "/zookeeper"));
        Self(own.map(|(path, znode)| (path, Znode::parse(&znode))).collect())
    }

    /// Describes the first znode whose existence, data, ACL or counter isn't as expected.
    ///
    /// ZooKeeper can't lower a counter. So it may be ahead where a znode of the `earlier` tree has
    /// stayed while its children have changed.
    pub fn find_difference(&self, expected: &Self, earlier: &Self) -> Option<String> {
        self.0.keys().chain(expected.0.keys()).find_map(|path| {
            let (actual, expected) = (self.0.get(path), expected.0.get(path));
            if let (Some(actual), Some(expected)) = (actual, expected) {
                let may_be_ahead = earlier.0.get(path).is_some_and(|earlier| {
                    earlier.czxid == actual.czxid && earlier.pzxid != actual.pzxid
                });
                let has_counter = actual.counter == expected.counter
                    || (may_be_ahead && actual.counter > expected.counter);
                if has_counter && actual.base64 == expected.base64 && actual.acl == expected.acl {
                    return None;
                }
            }
            Some(format!("{} is {actual:?} instead of {expected:?}", path.replace('x', "")))
        })
    }

    pub fn count(&self, top: &str) -> usize {
        self.0.keys().filter(|path| is_within(path, top)).count()
    }

    pub fn acl_version(&self, path: &str) -> i64 {
        self.0[path].acl_version
    }

    pub fn remove(&mut self, top: &str) {
        self.0.retain(|path, _| !is_within(path, top));
    }

    pub fn remove_descendants(&mut self, top: &str) {
        self.0.retain(|path, _| path == top || !is_within(path, top));
    }

    pub fn copy(&mut self, from: &str, to: &str) {
        for (path, znode) in self.0.clone() {
            if is_within(&path, from) {
                self.0.insert(path.replacen(from, to, 1), znode);
            }
        }
    }

    pub fn set_acl(&mut self, top: &str, sorted_acl: &[&str]) {
        for znode in self.subtree_mut(top) {
            znode.acl = sorted_acl.iter().map(|entry| (*entry).to_owned()).collect();
        }
    }

    pub fn overwrite_some(&mut self, top: &str) {
        for znode in self.subtree_mut(top).step_by(3) {
            znode.base64 = Some("bmV3".to_owned());
        }
    }

    fn subtree_mut(&mut self, top: &str) -> impl Iterator<Item = &mut Znode> {
        self.0.iter_mut().filter(move |(path, _)| is_within(path, top)).map(|(_, znode)| znode)
    }

    /// Returns the tree in the format of an export.
    pub fn to_file(&self) -> String {
        let mut file = String::new();
        for (path, znode) in &self.0 {
            let mut line = json!({ "path": path, "acl": znode.acl, "sequence": znode.counter });
            match znode.base64.as_deref() {
                None => line["null"] = json!(true),
                Some("") => line["text"] = json!(""),
                Some(base64) => line["base64"] = json!(base64),
            }
            file += &format!("{line}\n");
        }
        file
    }
}
