//! Totals a sample. Does no I/O.

use std::cmp::Reverse;

use menagerie_model::{
    Timestamp,
    znode::{
        Stat, ZnodePath,
        usage::{Branch, Measure, PACKET_LIMIT, Usage, Wide},
    },
};

use super::sample::{Sampled, Sampler};

/// The number of branches reported per measure, and the number of wide parents reported.
const NAMED: usize = 30;
const WIDE: usize = 5;
/// The overhead of a `getChildren` reply: the header with the list's length, and each name's length prefix.
const HEAD: u64 = 20;
const LENGTH: u64 = 4;

pub struct Tally {
    total: Sum,
    branches: Vec<Sum>,
    wide: Vec<Wide>,
    read: u64,
    pub is_partial: bool,
}

struct Sum {
    top: Sampled,
    children: u64,
    bytes: f64,
    znodes: f64,
    is_estimate: bool,
}

impl Tally {
    pub fn of(root: &ZnodePath, stat: &Stat) -> Self {
        Self { total: Sum::at(&Sampled::root(root), stat), branches: Vec::new(), wide: Vec::new(), read: 1, is_partial: false }
    }

    /// Counts a znode, and returns it with its branch set.
    pub fn count(&mut self, mut znode: Sampled, stat: &Stat) -> Sampled {
        self.read += 1;
        self.total.add(&znode, stat);
        match znode.branch {
            Some(branch) => self.branches[branch].add(&znode, stat),
            None => {
                znode.branch = Some(self.branches.len());
                self.branches.push(Sum::at(&znode, stat));
            }
        }
        znode
    }

    /// Records a parent as wide if its child list exceeds half the packet limit.
    pub fn listed(&mut self, listed: &Sampler) {
        let list_bytes = HEAD + listed.children * LENGTH + listed.name_bytes;
        if list_bytes > PACKET_LIMIT / 2 {
            self.wide.push(Wide { path: listed.parent.path.clone(), children: listed.children, list_bytes });
        }
    }

    pub fn into_usage(mut self, at: Timestamp) -> Usage {
        let (mut others, mut branches): (Vec<Branch>, _) = (self.branches.into_iter().map(Sum::into_branch).collect(), Vec::new());
        others.sort_by(|one, other| one.path.cmp(&other.path));
        for measure in Measure::ALL {
            others.sort_by_key(|branch| Reverse(measure.of(branch)));
            branches.extend(others.drain(..NAMED.min(others.len())));
        }
        branches.sort_by_key(|branch| Reverse(branch.bytes));
        self.wide.sort_by_key(|wide| Reverse(wide.list_bytes));
        self.wide.truncate(WIDE);
        Usage { total: self.total.into_branch(), branches, wide: self.wide, read: self.read, is_partial: self.is_partial, at }
    }
}

impl Sum {
    fn at(top: &Sampled, stat: &Stat) -> Self {
        let mut sum =
            Self { top: top.clone(), children: stat.num_children.unsigned_abs().into(), bytes: 0.0, znodes: 0.0, is_estimate: false };
        sum.add(top, stat);
        sum
    }

    fn add(&mut self, znode: &Sampled, stat: &Stat) {
        let stands_for = znode.weight / self.top.weight;
        self.znodes += stands_for;
        self.bytes += stands_for * (znode.path.as_str().len() as f64 + f64::from(stat.data_length));
        self.is_estimate |= stands_for > 1.0;
    }

    fn into_branch(self) -> Branch {
        let Self { top, children, bytes, znodes, is_estimate } = self;
        Branch { path: top.path, bytes: bytes.round() as u64, znodes: znodes.round() as u64, children, is_estimate }
    }
}
