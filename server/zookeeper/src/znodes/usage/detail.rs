//! Finds the large branches below the first level, and the largest znodes. Does no I/O.

use std::collections::BTreeMap;

use menagerie_model::znodes::{
    Stat, ZnodePath,
    usage::{Branch, UsageDetail},
};

use super::{sample::SampledZnode, tally::Sum};

/// The number of levels below the root's children that are totalled.
const NESTED_LEVELS: usize = 3;
/// A branch is reported if it has at least one part in this many. That also bounds the number of
/// branches.
const MIN_SHARE: u64 = 200;
const MAX_LARGEST: usize = 10;

pub struct DetailTally {
    root_depth: usize,
    /// By path.
    nested: BTreeMap<String, Sum>,
    largest: Vec<(ZnodePath, u64)>,
}

impl DetailTally {
    pub fn new(root: &ZnodePath, stat: &Stat) -> Self {
        let mut tally =
            Self { root_depth: root.depth(), nested: BTreeMap::new(), largest: Vec::new() };
        tally.count(&SampledZnode::root(root), stat);
        tally
    }

    /// Counts a znode. Its ancestors must have been counted.
    pub fn count(&mut self, znode: &SampledZnode, stat: &Stat) {
        let path = znode.path.as_str();
        let first_depth = self.root_depth + 2;
        for (end, _) in path.match_indices('/').skip(first_depth).take(NESTED_LEVELS) {
            if let Some(ancestor) = self.nested.get_mut(&path[..end]) {
                ancestor.add(znode, stat);
            }
        }
        if (first_depth..first_depth + NESTED_LEVELS).contains(&znode.path.depth()) {
            self.nested.insert(path.to_owned(), Sum::new(znode, stat));
        }
        let bytes = u64::try_from(stat.data_length).unwrap_or_default();
        let rank = self.largest.partition_point(|(_, other)| *other >= bytes);
        if bytes > 0 && rank < MAX_LARGEST {
            self.largest.insert(rank, (znode.path.clone(), bytes));
            self.largest.truncate(MAX_LARGEST);
        }
    }

    pub fn into_detail(self, total: &Branch) -> UsageDetail {
        let is_notable = |branch: &Branch| {
            branch.bytes >= total.bytes.div_ceil(MIN_SHARE)
                || branch.znodes >= total.znodes.div_ceil(MIN_SHARE)
        };
        UsageDetail {
            nested: self.nested.into_values().map(Sum::into_branch).filter(is_notable).collect(),
            largest: self.largest,
            ..UsageDetail::default()
        }
    }
}

#[cfg(test)]
mod tests {
    use menagerie_model::{Timestamp, zxid::Zxid};

    use super::*;

    fn stat(data_length: i32) -> Stat {
        let at = Timestamp::from_ms(0);
        Stat {
            czxid: Zxid(0),
            mzxid: Zxid(0),
            pzxid: Zxid(0),
            ctime: at,
            mtime: at,
            version: 0,
            cversion: 0,
            aversion: 0,
            ephemeral_owner: None,
            data_length,
            num_children: 0,
        }
    }

    #[test]
    fn nested_branches_total_their_weighted_descendants() {
        let root = ZnodePath::parse("/r").unwrap();
        let mut tally = DetailTally::new(&root, &stat(7));
        for (path, weight, bytes) in
            [("/r/a", 1.0, 0), ("/r/a/b", 1.0, 4), ("/r/a/bb", 1.0, 0), ("/r/a/b/c", 1_000.0, 92)]
        {
            tally.count(
                &SampledZnode { path: ZnodePath::parse(path).unwrap(), weight, branch: None },
                &stat(bytes),
            );
        }
        let detail = tally.into_detail(&Branch {
            path: root,
            bytes: 100_030,
            znodes: 1_004,
            children: 1,
            is_estimate: true,
        });
        let nested: Vec<_> = detail
            .nested
            .iter()
            .map(|branch| (branch.path.as_str(), branch.bytes, branch.znodes))
            .collect();
        assert_eq!(nested, [("/r/a/b", 100_010, 1_001)]);
        let largest: Vec<_> =
            detail.largest.iter().map(|(path, bytes)| (path.as_str(), *bytes)).collect();
        assert_eq!(largest, [("/r/a/b/c", 92), ("/r", 7), ("/r/a/b", 4)]);
    }
}
