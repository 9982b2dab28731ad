//! Totals a sample. Does no I/O.

use std::cmp::Reverse;

use menagerie_model::{
    IntoEnumIterator, Timestamp,
    znodes::{
        Stat, ZnodePath,
        usage::{Branch, HighCounter, Measure, PACKET_LIMIT, Usage, WideParent},
    },
};

use super::sample::{SampledZnode, Sampler};

/// The number of branches reported per measure, and the number of wide parents and of high counters
/// reported.
const MAX_BRANCHES: usize = 30;
const MAX_WIDE_PARENTS: usize = 5;
const MAX_COUNTERS: usize = 5;
/// The overhead of a `getChildren` reply: the header with the list's length, and each name's length
/// prefix.
const LIST_HEADER_BYTES: u64 = 20;
const NAME_PREFIX_BYTES: u64 = 4;

pub struct Tally {
    total: Sum,
    branches: Vec<Sum>,
    wide: Vec<WideParent>,
    counters: Vec<HighCounter>,
    znodes_read: u64,
    pub is_partial: bool,
}

/// The running total of a subtree.
pub struct Sum {
    root: SampledZnode,
    children: u64,
    bytes: f64,
    znodes: f64,
    is_estimate: bool,
}

impl Tally {
    pub fn new(root: &ZnodePath, stat: &Stat) -> Self {
        Self {
            total: Sum::new(&SampledZnode::root(root), stat),
            branches: Vec::new(),
            wide: Vec::new(),
            counters: Vec::from_iter(HighCounter::new(root, stat)),
            znodes_read: 1,
            is_partial: false,
        }
    }

    /// Counts a znode, and returns it with its branch set.
    pub fn count(&mut self, mut znode: SampledZnode, stat: &Stat) -> SampledZnode {
        self.znodes_read += 1;
        self.total.add(&znode, stat);
        if let Some(counter) = HighCounter::new(&znode.path, stat) {
            self.counters.push(counter);
            self.counters.sort_by_key(|counter| Reverse(counter.highest()));
            self.counters.truncate(MAX_COUNTERS);
        }
        match znode.branch {
            Some(branch) => self.branches[branch].add(&znode, stat),
            None => {
                znode.branch = Some(self.branches.len());
                self.branches.push(Sum::new(&znode, stat));
            }
        }
        znode
    }

    /// Records a parent as wide if its child list exceeds half the packet limit.
    pub fn record_listing(&mut self, sampler: &Sampler) {
        let list_bytes =
            LIST_HEADER_BYTES + sampler.children * NAME_PREFIX_BYTES + sampler.name_bytes;
        if list_bytes > PACKET_LIMIT / 2 {
            self.wide.push(WideParent {
                path: sampler.parent.path.clone(),
                children: sampler.children,
                list_bytes,
            });
        }
    }

    pub fn into_usage(mut self, at: Timestamp) -> Usage {
        let mut remaining: Vec<Branch> = self.branches.into_iter().map(Sum::into_branch).collect();
        let mut branches = Vec::new();
        remaining.sort_by(|a, b| a.path.cmp(&b.path));
        for measure in Measure::iter() {
            remaining.sort_by_key(|branch| Reverse(measure.value(branch)));
            branches.extend(remaining.drain(..MAX_BRANCHES.min(remaining.len())));
        }
        branches.sort_by_key(|branch| Reverse(branch.bytes));
        self.wide.sort_by_key(|wide| Reverse(wide.list_bytes));
        self.wide.truncate(MAX_WIDE_PARENTS);
        Usage {
            total: self.total.into_branch(),
            branches,
            wide: self.wide,
            counters: self.counters,
            read: self.znodes_read,
            is_partial: self.is_partial,
            at,
        }
    }
}

impl Sum {
    pub fn new(root: &SampledZnode, stat: &Stat) -> Self {
        let mut sum = Self {
            root: root.clone(),
            children: stat.num_children.unsigned_abs().into(),
            bytes: 0.0,
            znodes: 0.0,
            is_estimate: false,
        };
        sum.add(root, stat);
        sum
    }

    pub fn add(&mut self, znode: &SampledZnode, stat: &Stat) {
        let weight = znode.weight / self.root.weight;
        self.znodes += weight;
        self.bytes += weight * (znode.path.as_str().len() as f64 + f64::from(stat.data_length));
        self.is_estimate |= weight > 1.0;
    }

    pub fn into_branch(self) -> Branch {
        let Self { root, children, bytes, znodes, is_estimate } = self;
        Branch {
            path: root.path,
            bytes: bytes.round() as u64,
            znodes: znodes.round() as u64,
            children,
            is_estimate,
        }
    }
}
