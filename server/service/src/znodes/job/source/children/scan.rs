//! Finds the children of a znode that a filter selects, in order of name.

use std::{cmp::Reverse, collections::BinaryHeap};

use menagerie_model::{
    Timestamp, Zxid,
    znodes::change::ClearFilter,
    znodes::{Stat, ZnodePath},
};
use menagerie_zookeeper::{
    name_list::NameRange,
    session::Session,
    znodes::{ReadError, Step, Walk, WalkEntry},
};
use regex::Regex;

use crate::{boxed, znodes::job::source::deletions::without_data};

/// The limits up to which a child with everything below it is held in memory.
const MAX_BRANCH_ZNODES: usize = 5_000;
const MAX_BRANCH_PATH_BYTES: usize = 16 << 20;
/// Further data of a branch is read again for its undo.
const MAX_HELD_BYTES: usize = 1 << 20;
/// The number of stats after which the search for the newest children gives way to the ensemble's
/// own clients.
const STATS_PER_ROUND: usize = 2_048;
/// After this many descendants of a child that stays, listing the parent again is likely to cost
/// less than reading on.
const MAX_IGNORED_ZNODES: usize = 10_000;

/// A filter, resolved against the children and the time of one moment.
pub struct Selector<'a> {
    filter: &'a ClearFilter,
    names: NamePattern,
    kept: Kept,
    /// Children that were created after this transaction stay.
    newest: Option<Zxid>,
    written_before: Option<Timestamp>,
}

impl<'a> Selector<'a> {
    /// Reads the stats of all children whose names match, if the filter keeps the newest.
    #[boxed]
    pub async fn new(
        session: &Session,
        parent: &ZnodePath,
        filter: &'a ClearFilter,
        newest: Option<Zxid>,
        now: Timestamp,
    ) -> Result<Self, ReadError> {
        Ok(Self {
            filter,
            names: NamePattern::new(filter),
            kept: Kept::find(session, parent, filter, newest).await?,
            newest,
            written_before: filter
                .older_than_s
                .map(|seconds| now.plus_ms(-1_000 * i64::from(seconds))),
        })
    }

    pub fn selects_child(&self, child: &WalkEntry) -> bool {
        let is_new = self.newest.is_some_and(|newest| child.stat.czxid > newest);
        let has_forbidden_children = self.filter.no_children && child.stat.num_children > 0;
        !is_new
            && !has_forbidden_children
            && self.names.matches(child.path.name())
            && !self.kept.contains(child.stat.czxid, &child.path)
    }

    /// Returns whether this znode lets the child that contains it be deleted.
    pub fn allows(&self, stat: &Stat) -> bool {
        let has_forbidden_data = self.filter.no_data && stat.data_length > 0;
        !stat.is_ephemeral()
            && !has_forbidden_data
            && self.written_before.is_none_or(|time| stat.mtime < time)
    }
}

enum NamePattern {
    Any,
    Glob(Regex),
    /// The pattern is too large to compile.
    Nothing,
}

impl NamePattern {
    fn new(filter: &ClearFilter) -> Self {
        let Some(pattern) = &filter.name_pattern else { return Self::Any };
        let escaped = regex::escape(pattern).replace(r"\*", ".*").replace(r"\?", ".");
        Regex::new(&format!("(?s)^{escaped}$")).map_or(Self::Nothing, Self::Glob)
    }

    fn matches(&self, name: &str) -> bool {
        match self {
            Self::Any => true,
            Self::Glob(regex) => regex.is_match(name),
            Self::Nothing => false,
        }
    }
}

/// The children that stay because they are the newest. Those of one transaction are ordered by
/// name.
pub enum Kept {
    Nothing,
    /// This child, and all that were created after it.
    From {
        czxid: Zxid,
        name: String,
    },
    /// There are fewer than the filter keeps.
    All,
}

impl Kept {
    /// Ephemeral and unreadable children don't count towards the number to keep, nor do those
    /// created after `created_until`.
    #[boxed]
    pub async fn find(
        session: &Session,
        parent: &ZnodePath,
        filter: &ClearFilter,
        created_until: Option<Zxid>,
    ) -> Result<Self, ReadError> {
        let count = usize::from(filter.keep_newest);
        if count == 0 {
            return Ok(Self::Nothing);
        }
        let pattern = NamePattern::new(filter);
        let mut newest = BinaryHeap::new();
        let mut range = Some(NameRange::default());
        while let Some(next) = range {
            let names = session.names(parent, next).await?;
            for start in (0..names.len()).step_by(STATS_PER_ROUND) {
                let matching = names
                    .range(start..start + STATS_PER_ROUND)
                    .filter(|name| pattern.matches(name));
                let paths: Vec<ZnodePath> = matching.map(|name| parent.child(name)).collect();
                session.pause_if_busy().await?;
                for (path, result) in paths.iter().zip(session.stats_in_bulk(&paths).await?) {
                    if let Some(stat) = result.ok().filter(|stat| {
                        !stat.is_ephemeral() && created_until.is_none_or(|last| stat.czxid <= last)
                    }) {
                        newest.push(Reverse((stat.czxid, path.name().to_owned())));
                    }
                    if newest.len() > count {
                        newest.pop();
                    }
                }
            }
            range = names.rest().cloned();
        }
        let has_enough = newest.len() == count;
        Ok(match newest.pop() {
            Some(Reverse((czxid, name))) if has_enough => Self::From { czxid, name },
            _ => Self::All,
        })
    }

    pub fn contains(&self, child_czxid: Zxid, child: &ZnodePath) -> bool {
        match self {
            Self::Nothing => false,
            Self::From { czxid, name } => (child_czxid, child.name()) >= (*czxid, name.as_str()),
            Self::All => true,
        }
    }
}

/// A child with everything below it.
#[derive(Default)]
pub struct Branch {
    /// Whether it is too large to hold. It then has no znodes.
    pub is_large: bool,
    /// Parents first.
    pub znodes: Vec<WalkEntry>,
    path_bytes: usize,
    pub data_bytes: usize,
}

impl Branch {
    /// Returns `None` if the step keeps the branch from being deleted.
    fn with(mut self, step: Step, selector: &Selector<'_>) -> Option<Self> {
        let Step::Found(znode) = step else { return None };
        if !selector.allows(&znode.stat) {
            return None;
        }
        if self.is_large
            || self.znodes.len() >= MAX_BRANCH_ZNODES
            || self.path_bytes >= MAX_BRANCH_PATH_BYTES
        {
            return Some(Self { is_large: true, ..Self::default() });
        }
        self.path_bytes += znode.path.as_str().len();
        self.data_bytes += znode.bytes().len();
        self.znodes.push(if self.data_bytes > MAX_HELD_BYTES {
            without_data(znode)
        } else {
            znode
        });
        Some(self)
    }
}

pub struct Child {
    pub path: ZnodePath,
    /// `None` if the child stays.
    pub branch: Option<Branch>,
}

pub enum Scanned {
    Child(Child),
    /// A large child is still being checked. The caller gets a turn, to mind its time limit.
    Unfinished,
    End,
}

pub struct Scan<'a> {
    session: &'a Session,
    parent: &'a ZnodePath,
    pub selector: Selector<'a>,
    walk: Walk,
    next_child: Option<Step>,
    unfinished: Option<Child>,
}

impl<'a> Scan<'a> {
    /// Begins after the child of this name, or with the first if it is empty.
    #[boxed]
    pub async fn start(
        session: &'a Session,
        parent: &'a ZnodePath,
        selector: Selector<'a>,
        after: &str,
    ) -> Result<Self, ReadError> {
        let mut walk = Walk::children_after(session, parent, after).await?;
        let next_child = walk.next(session).await?;
        Ok(Self { session, parent, selector, walk, next_child, unfinished: None })
    }

    fn begin_child(&mut self) -> Option<Child> {
        let child = self.next_child.take()?;
        let path = child.path().clone();
        let is_selected =
            matches!(&child, Step::Found(znode) if self.selector.selects_child(znode));
        let branch = if is_selected { Branch::default().with(child, &self.selector) } else { None };
        Some(Child { path, branch })
    }

    #[boxed]
    pub async fn next(&mut self) -> Result<Scanned, ReadError> {
        let child = self.unfinished.take().or_else(|| self.begin_child());
        let Some(Child { path, mut branch }) = child else { return Ok(Scanned::End) };
        let mut checked = 0;
        let mut ignored = 0;
        while let Some(step) = self.walk.next(self.session).await? {
            if step.path().depth() == path.depth() {
                self.next_child = Some(step);
                break;
            }
            // A child may have got children of its own since its stat was read.
            branch = if self.selector.filter.no_children {
                None
            } else {
                branch.and_then(|branch| branch.with(step, &self.selector))
            };
            checked += 1;
            if checked == MAX_BRANCH_ZNODES && branch.is_some() {
                self.unfinished = Some(Child { path, branch });
                return Ok(Scanned::Unfinished);
            }
            ignored += usize::from(branch.is_none());
            if ignored == MAX_IGNORED_ZNODES {
                self.walk = Walk::children_after(self.session, self.parent, path.name()).await?;
            }
        }
        Ok(Scanned::Child(Child { path, branch }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pattern_covers_the_whole_name_and_has_only_two_wildcards() {
        for (pattern, name, matches) in [
            ("run-*", "run-7", true),
            ("run-*", "rerun-7", false),
            ("run-?", "run-é", true),
            ("run-?", "run-10", false),
            ("a.b", "axb", false),
            ("[a]+", "[a]+", true),
            (r"a\*", r"a\b", true),
            (r"a\*", "a.", false),
            ("Run", "run", false),
        ] {
            let filter =
                ClearFilter { name_pattern: Some(pattern.into()), ..ClearFilter::default() };
            assert_eq!(NamePattern::new(&filter).matches(name), matches, "{pattern} {name}");
        }
    }
}
