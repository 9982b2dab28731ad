//! Turns the znodes of two trees, in walk order, into the changes that make the target equal to the
//! source.
//!
//! No change replaces a client's write to the target, or reverts its deletion. Each carries the
//! version that was read, and none follows the first such write.

use std::{mem, ops::Range};

use menagerie_model::{
    Zxid,
    moves::{ListedPaths, OwnWrites},
    znodes::{ZnodePath, versions::MAX_VERSION},
};
use menagerie_zookeeper::znodes::{Counter, Write, quota};

use super::{is_quota, is_quota_root, pairs::Znode};

/// The limits of one batch of changes.
const MAX_CHANGES: usize = 2_000;
const MAX_BYTES: usize = 2 << 20;

/// What a pass has found.
#[derive(Debug, Default)]
pub struct Differences {
    /// The first znode that the target has otherwise, or whose sequence counter is behind there.
    pub first: Option<ZnodePath>,
    /// Of the znodes with other data, the one that the source wrote first, with that zxid.
    pub oldest_data: Option<(Zxid, ZnodePath)>,
    /// Of the znodes with another ACL, the one that the source created first, with that zxid.
    pub oldest_acl: Option<(Zxid, ZnodePath)>,
    /// The znodes of the target that differ, and that a client may have written.
    pub foreign: ListedPaths,
    /// The znodes that an earlier pass has left on the target, and that are missing there.
    pub deleted: ListedPaths,
}

impl Differences {
    const fn has_conflict(&self) -> bool {
        !self.foreign.is_empty() || !self.deleted.is_empty()
    }
}

/// Writes in order, and the counters to advance after them.
#[derive(Debug, Default)]
pub struct Changes {
    pub writes: Vec<Write>,
    pub counters: Vec<Counter>,
}

/// A znode whose descendants are still to come.
enum Ancestor {
    /// Each child that is created takes one off `missing_steps`.
    Kept { counter: Counter, missing_steps: u32 },
    /// Holds its deletion.
    Surplus(Write),
}

impl Ancestor {
    const fn path(&self) -> &ZnodePath {
        match self {
            Self::Kept { counter, .. } => &counter.parent,
            Self::Surplus(delete) => delete.path(),
        }
    }
}

pub struct Diff<'a> {
    pub differences: Differences,
    own_writes: &'a OwnWrites,
    ancestors: Vec<Ancestor>,
    changes: Changes,
    bytes: usize,
}

impl<'a> Diff<'a> {
    pub fn new(own_writes: &'a OwnWrites) -> Self {
        Self {
            differences: Differences::default(),
            own_writes,
            ancestors: Vec::new(),
            changes: Changes::default(),
            bytes: 0,
        }
    }

    /// Takes the next path, with its znode in each tree that has it.
    pub fn add(&mut self, source: Option<Znode>, target: Option<Znode>) {
        let Some(path) = source.as_ref().or(target.as_ref()).map(|znode| znode.path.clone()) else {
            return;
        };
        while self.ancestors.last().is_some_and(|ancestor| !ancestor.path().contains(&path)) {
            self.close_ancestor();
        }
        let parent = path.parent();
        let kept_parent = match self.ancestors.last_mut() {
            Some(Ancestor::Kept { counter, missing_steps })
                if Some(&counter.parent) == parent.as_ref() =>
            {
                Some(missing_steps)
            }
            _ => None,
        };
        // A source that is in use can lose a parent between two reads.
        let is_orphan =
            kept_parent.is_none() && parent.is_some_and(|parent| !is_quota_root(&parent));
        let source = if is_orphan { None } else { source };
        match (source, target) {
            (Some(source), Some(target)) => self.update(source, &target),
            (Some(source), None) => {
                if self.own_writes.expects(&source.path, &source.stat) {
                    self.differences.deleted.push(path);
                }
                if let Some(missing_steps) = kept_parent {
                    *missing_steps = missing_steps.saturating_sub(1);
                }
                self.create(source);
            }
            (None, target) => {
                self.differences.first.get_or_insert(path);
                if let Some(target) = target {
                    self.remove(&target);
                }
            }
        }
    }

    /// Takes the end of both trees.
    pub fn finish(&mut self) {
        while !self.ancestors.is_empty() {
            self.close_ancestor();
        }
    }

    pub const fn has_full_batch(&self) -> bool {
        self.changes.writes.len() + self.changes.counters.len() >= MAX_CHANGES
            || self.bytes >= MAX_BYTES
    }

    pub fn take_changes(&mut self) -> Changes {
        self.bytes = 0;
        mem::take(&mut self.changes)
    }

    fn create(&mut self, source: Znode) {
        self.keep(&source, source.sequence);
        let version = if source.keeps_version && source.stat.version <= MAX_VERSION {
            source.stat.version
        } else {
            0
        };
        let Znode { path, data, acl, .. } = source;
        self.push(Write::create(path.clone(), data.clone(), acl));
        if version > 0 {
            self.set(path, data, 0..version, None);
        }
    }

    fn update(&mut self, source: Znode, target: &Znode) {
        let mismatch = source.compare(target);
        let (has_other_data, has_other_acl) = (mismatch.needs_data_write(), mismatch.has_other_acl);
        if has_other_data {
            keep_oldest(&mut self.differences.oldest_data, source.stat.mzxid, &source.path);
        }
        if has_other_acl {
            keep_oldest(&mut self.differences.oldest_acl, source.stat.czxid, &source.path);
        }
        // Setting an ACL leaves no zxid, so only the one of the creation is known to be the move's.
        let has_own_acl = target.stat.aversion == 0 && self.own_writes.includes(target.stat.czxid);
        if (has_other_data && !self.own_writes.includes(target.stat.mzxid))
            || (has_other_acl && !has_own_acl)
        {
            self.differences.foreign.push(target.path.clone());
        }

        let present = target.stat.version;
        // A version only grows, so a lower one takes a new znode.
        if has_other_data
            && source.keeps_version
            && source.stat.version <= present
            && target.stat.num_children == 0
        {
            self.push(to_delete(target));
            return self.create(source);
        }
        self.keep(&source, mismatch.missing_steps);
        if has_other_data {
            let is_reachable = source.keeps_version
                && source.stat.version > present
                && source.stat.version <= MAX_VERSION;
            let version =
                if is_reachable { source.stat.version } else { present.saturating_add(1) };
            self.set(source.path.clone(), source.data, present..version, Some(target.stat.czxid));
        }
        if has_other_acl {
            self.push(Write::Acl {
                path: source.path,
                acl: source.acl.into(),
                version: target.stat.aversion,
                czxid: None,
            });
        }
    }

    fn remove(&mut self, target: &Znode) {
        // Of a quota's znodes, only its limits say anything.
        let has_content = !is_quota(&target.path) || quota::is_limits_record(&target.path);
        if has_content && !self.own_writes.includes(target.stat.mzxid) {
            self.differences.foreign.push(target.path.clone());
        }
        self.ancestors.push(Ancestor::Surplus(to_delete(target)));
    }

    /// Writes a znode once at each of these versions. Only the last write carries the data.
    fn set(
        &mut self,
        path: ZnodePath,
        data: Option<Vec<u8>>,
        versions: Range<i32>,
        mut czxid: Option<Zxid>,
    ) {
        let last = versions.end - 1;
        for version in versions.start..last {
            self.push(Write::Set {
                path: path.clone(),
                data: Some(Vec::new()),
                version,
                czxid: czxid.take(),
                final_version: None,
            });
        }
        self.push(Write::Set { path, data, version: last, czxid, final_version: None });
    }

    fn keep(&mut self, source: &Znode, missing_steps: u32) {
        let counter = Counter { parent: source.path.clone(), next: source.sequence };
        self.ancestors.push(Ancestor::Kept { counter, missing_steps });
    }

    fn close_ancestor(&mut self) {
        match self.ancestors.pop() {
            Some(Ancestor::Surplus(delete)) => self.push(delete),
            Some(Ancestor::Kept { counter, missing_steps: 1.. }) => {
                self.differences.first.get_or_insert_with(|| counter.parent.clone());
                if !self.differences.has_conflict() {
                    self.bytes += counter.parent.as_str().len();
                    self.changes.counters.push(counter);
                }
            }
            Some(Ancestor::Kept { .. }) | None => {}
        }
    }

    fn push(&mut self, write: Write) {
        self.differences.first.get_or_insert_with(|| write.path().clone());
        if !self.differences.has_conflict() {
            self.bytes += write.bytes();
            self.changes.writes.push(write);
        }
    }
}

fn to_delete(target: &Znode) -> Write {
    Write::Delete {
        path: target.path.clone(),
        version: target.stat.version,
        czxid: Some(target.stat.czxid),
    }
}

fn keep_oldest(oldest: &mut Option<(Zxid, ZnodePath)>, zxid: Zxid, path: &ZnodePath) {
    if oldest.as_ref().is_none_or(|(oldest, _)| zxid < *oldest) {
        *oldest = Some((zxid, path.clone()));
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Timestamp, znodes::Stat};

    use super::*;

    /// A znode's data and sequence counter in one tree. A client wrote the data `theirs`.
    type Side = Option<(&'static str, u32)>;

    fn znode(path: &str, (data, sequence): (&str, u32)) -> Znode {
        let (zxid, at) = (Zxid(if data == "theirs" { 2 } else { 1 }), Timestamp::from_ms(0));
        let stat = Stat {
            czxid: zxid,
            mzxid: zxid,
            pzxid: zxid,
            ctime: at,
            mtime: at,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: None,
            data_length: 0,
            num_children: 0,
        };
        Znode {
            path: ZnodePath::parse(path).unwrap(),
            data: Some(data.into()),
            acl: Vec::new(),
            stat,
            sequence,
            keeps_version: false,
        }
    }

    fn changes(rows: &[(&str, Side, Side)]) -> Vec<String> {
        let own_writes = OwnWrites::new(Zxid(1), 0);
        let mut diff = Diff::new(&own_writes);
        for (path, source, target) in rows {
            diff.add(source.map(|side| znode(path, side)), target.map(|side| znode(path, side)));
        }
        diff.finish();
        let Changes { writes, counters } = diff.take_changes();
        let writes = writes.iter().map(|write| match write {
            Write::Create { path, .. } => format!("create {path}"),
            Write::Delete { path, .. } => format!("delete {path}"),
            other => format!("set {}", other.path()),
        });
        writes
            .chain(
                counters
                    .iter()
                    .map(|counter| format!("advance {} to {}", counter.parent, counter.next)),
            )
            .collect()
    }

    const LEAF: Side = Some(("", 0));

    #[test]
    fn parents_are_created_first_and_deleted_last() {
        let rows = [
            ("/", Some(("", 2)), Some(("", 2))),
            ("/new", Some(("", 1)), None),
            ("/new/child", LEAF, None),
            ("/old", None, LEAF),
            ("/old/child", None, LEAF),
            ("/older", Some(("b", 0)), Some(("a", 0))),
        ];
        assert_eq!(
            changes(&rows),
            ["create /new", "create /new/child", "delete /old/child", "delete /old", "set /older"]
        );
    }

    #[test]
    fn counter_is_advanced_only_if_its_children_leave_it_behind() {
        let rows = [
            ("/", Some(("", 1)), Some(("", 5))),
            ("/queue", Some(("", 9)), Some(("", 7))),
            ("/queue/item", LEAF, None),
        ];
        assert_eq!(changes(&rows), ["create /queue/item", "advance /queue to 9"]);
    }

    #[test]
    fn parent_of_a_clients_znode_is_not_deleted() {
        let rows = [
            ("/", LEAF, LEAF),
            ("/new", LEAF, None),
            ("/old", None, LEAF),
            ("/old/child", None, Some(("theirs", 0))),
        ];
        assert_eq!(changes(&rows), ["create /new"]);
    }

    #[test]
    fn child_of_a_parent_that_vanished_is_not_created() {
        assert_eq!(
            changes(&[
                ("/", LEAF, LEAF),
                ("/gone/child", LEAF, None),
                ("/gone/child/deep", LEAF, None)
            ]),
            [""; 0]
        );
    }
}
