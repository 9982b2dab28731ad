//! Turns the znodes of two trees, in walk order, into the changes that make the target equal to the source.

use std::mem;

use menagerie_model::znodes::{ZnodePath, change::ZnodeMode};
use menagerie_zookeeper::znodes::{Counter, Write};

use crate::znodes::Record;

/// The limits of one batch of changes.
const MAX_CHANGES: usize = 2_000;
const MAX_BYTES: usize = 2 << 20;
/// The version with which ZooKeeper applies a write to any version.
const ANY_VERSION: i32 = -1;

/// Writes in order, and the counters to advance after them.
#[derive(Debug, Default)]
pub struct Changes {
    pub writes: Vec<Write>,
    pub counters: Vec<Counter>,
}

/// A znode whose descendants are still to come.
enum Ancestor {
    /// Each child that is created takes one off `missing_steps`.
    Kept {
        counter: Counter,
        missing_steps: u32,
    },
    Surplus(ZnodePath),
}

impl Ancestor {
    const fn path(&self) -> &ZnodePath {
        match self {
            Self::Kept { counter, .. } => &counter.parent,
            Self::Surplus(path) => path,
        }
    }
}

#[derive(Default)]
pub struct Diff {
    pub first_difference: Option<ZnodePath>,
    ancestors: Vec<Ancestor>,
    changes: Changes,
    bytes: usize,
}

impl Diff {
    /// Takes the next path, with its znode in each tree that has it.
    pub fn add(&mut self, source: Option<Record>, target: Option<Record>) {
        let Some(path) = source.as_ref().or(target.as_ref()).map(|record| record.path.clone()) else { return };
        while self.ancestors.last().is_some_and(|ancestor| !ancestor.path().contains(&path)) {
            self.close_ancestor();
        }
        let parent = path.parent();
        let kept_parent = match self.ancestors.last_mut() {
            Some(Ancestor::Kept { counter, missing_steps }) if Some(&counter.parent) == parent.as_ref() => Some(missing_steps),
            _ => None,
        };
        // A source that is in use can lose a parent between two reads.
        let is_orphan = parent.is_some() && kept_parent.is_none();
        let source = if is_orphan { None } else { source };
        match (source, target) {
            (Some(source), Some(target)) => self.update(source, &target),
            (Some(source), None) => {
                if let Some(missing_steps) = kept_parent {
                    *missing_steps = missing_steps.saturating_sub(1);
                }
                self.keep(&source, 0);
                self.push(Write::Create {
                    path,
                    data: source.data,
                    acl: source.acl,
                    mode: ZnodeMode::Persistent,
                    ttl_s: None,
                    sequence: None,
                });
            }
            (None, target) => {
                self.first_difference.get_or_insert_with(|| path.clone());
                self.ancestors.extend(target.map(|_| Ancestor::Surplus(path)));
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
        self.changes.writes.len() + self.changes.counters.len() >= MAX_CHANGES || self.bytes >= MAX_BYTES
    }

    pub fn take_changes(&mut self) -> Changes {
        self.bytes = 0;
        mem::take(&mut self.changes)
    }

    fn update(&mut self, source: Record, target: &Record) {
        self.keep(&source, target.sequence);
        if source.data != target.data {
            self.push(Write::Set { path: source.path.clone(), data: source.data, version: ANY_VERSION, czxid: None });
        }
        if source.acl != target.acl {
            self.push(Write::Acl { path: source.path, acl: source.acl.into(), version: ANY_VERSION, czxid: None });
        }
    }

    fn keep(&mut self, source: &Record, target_sequence: u32) {
        let counter = Counter { parent: source.path.clone(), next: source.sequence };
        self.ancestors.push(Ancestor::Kept { counter, missing_steps: source.sequence.saturating_sub(target_sequence) });
    }

    fn close_ancestor(&mut self) {
        match self.ancestors.pop() {
            Some(Ancestor::Surplus(path)) => self.push(Write::Delete { path, version: ANY_VERSION, czxid: None }),
            Some(Ancestor::Kept { counter, missing_steps: 1.. }) => {
                self.first_difference.get_or_insert_with(|| counter.parent.clone());
                self.bytes += counter.parent.as_str().len();
                self.changes.counters.push(counter);
            }
            Some(Ancestor::Kept { .. }) | None => {}
        }
    }

    fn push(&mut self, write: Write) {
        self.first_difference.get_or_insert_with(|| write.path().clone());
        self.bytes += write.bytes();
        self.changes.writes.push(write);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A znode's data and sequence counter in one tree.
    type Side = Option<(&'static str, u32)>;

    fn changes(rows: &[(&str, Side, Side)]) -> Vec<String> {
        let mut diff = Diff::default();
        for (path, source, target) in rows {
            let record = |(data, sequence): (&str, u32)| Record {
                sequence,
                ..Record::new(ZnodePath::parse(path).unwrap(), data.into(), Some(false), Vec::new())
            };
            diff.add(source.map(record), target.map(record));
        }
        diff.finish();
        let Changes { writes, counters } = diff.take_changes();
        let writes = writes.iter().map(|write| match write {
            Write::Create { path, .. } => format!("create {path}"),
            Write::Delete { path, .. } => format!("delete {path}"),
            other => format!("set {}", other.path()),
        });
        writes.chain(counters.iter().map(|counter| format!("advance {} to {}", counter.parent, counter.next))).collect()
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
        assert_eq!(changes(&rows), ["create /new", "create /new/child", "delete /old/child", "delete /old", "set /older"]);
    }

    #[test]
    fn counter_is_advanced_only_if_its_children_leave_it_behind() {
        let rows = [("/", Some(("", 1)), Some(("", 5))), ("/queue", Some(("", 9)), Some(("", 7))), ("/queue/item", LEAF, None)];
        assert_eq!(changes(&rows), ["create /queue/item", "advance /queue to 9"]);
    }

    #[test]
    fn child_of_a_parent_that_vanished_is_not_created() {
        assert_eq!(changes(&[("/", LEAF, LEAF), ("/gone/child", LEAF, None), ("/gone/child/deep", LEAF, None)]), [""; 0]);
    }
}
