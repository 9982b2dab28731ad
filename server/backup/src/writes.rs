//! Counts the writes in transaction logs by path, session and kind.
//!
//! # Invariants
//!
//! - The memory is bounded. Beyond the limit, the smallest paths and sessions are counted with
//!   their parent, and the tree says so.
//! - A znode outside the tree's scope leaves no trace in it.

mod log_span;
mod pattern;

use std::{cmp::Reverse, collections::HashMap};

use menagerie_datadir::{Change, SessionId, Transaction};
use menagerie_model::{
    VariantArray,
    ensemble::writes::{WriteCount, WriteKind, WrittenPath},
    znodes::ZnodePath,
};

pub use self::log_span::LogSpan;
use self::pattern::pattern_of;

/// The limit on the estimated size of a tree, and the estimates for its parts.
const MAX_BYTES: usize = 16 << 20;
const NODE_BYTES: usize = 400;
const SESSION_BYTES: usize = 60;
/// Deeper and longer names are counted with their ancestor.
const MAX_DEPTH: usize = 32;
const MAX_NAME_BYTES: usize = 500;
/// Children are grouped once there are more than this, if at least [`MIN_GROUP`] have the same
/// pattern.
const MAX_UNGROUPED: usize = 100;
const MIN_GROUP: usize = 10;
/// About what a log takes for a transaction beside its path and data.
const OVERHEAD_BYTES: u64 = 60;

pub struct WriteTree {
    scope: Vec<ZnodePath>,
    root: Node,
    /// Only grows until the next compaction, which measures it again.
    bytes: usize,
    is_cut: bool,
}

/// The writes at and below one path.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct WriteSummary {
    /// In the order of [`WriteKind`].
    pub kinds: [WriteCount; WriteKind::VARIANTS.len()],
    /// Those with the most bytes, first.
    pub children: Vec<WrittenPath>,
    pub sessions: Vec<(SessionId, WriteCount)>,
    /// Whether small paths or sessions were dropped, so that any figure but those of the whole tree
    /// may be too low.
    pub is_cut: bool,
}

#[derive(Default)]
struct Node {
    /// Includes the descendants.
    kinds: [WriteCount; WriteKind::VARIANTS.len()],
    /// The writes that no child has.
    sessions: HashMap<SessionId, WriteCount>,
    children: HashMap<Box<str>, Box<Node>>,
    /// The number of children that the last grouping has left.
    ungrouped: usize,
    has_groups: bool,
    /// A name, if the node stands for all that fit its pattern.
    example: Option<Box<str>>,
}

impl WriteTree {
    /// Counts only the writes at and below these paths.
    pub fn new(scope: Vec<ZnodePath>) -> Self {
        Self { scope, root: Node::default(), bytes: 0, is_cut: false }
    }

    pub fn add(&mut self, transaction: &Transaction) {
        let session = transaction.session;
        let size = |data: &Option<Vec<u8>>| data.as_ref().map_or(0, Vec::len);
        for change in &transaction.changes {
            match change {
                Change::Create { path, data, .. } => {
                    self.add_write(WriteKind::Create, path, path.len() + size(data), session)
                }
                Change::SetData { path, data, .. } => {
                    self.add_write(WriteKind::SetData, path, path.len() + size(data), session)
                }
                Change::Delete { path } => {
                    self.add_write(WriteKind::Delete, path, path.len(), session)
                }
                Change::SetAcl { path, .. } => {
                    self.add_write(WriteKind::SetAcl, path, path.len(), session)
                }
                Change::CloseSession { ephemerals } => {
                    ephemerals.iter().flatten().for_each(|path| {
                        self.add_write(WriteKind::Delete, path, path.len(), session)
                    });
                }
                Change::Refused { .. } => self.add_write(WriteKind::Failed, "/", 0, session),
                Change::Check { .. } | Change::CreateSession { .. } => {}
            }
        }
    }

    fn add_write(&mut self, kind: WriteKind, path: &str, bytes: usize, session: SessionId) {
        if !self.scope.iter().any(|root| root.contains_str(path)) {
            return;
        }
        let count = WriteCount { bytes: bytes as u64, writes: 1 };
        self.bytes += self.root.add(
            &mut names(path).take(MAX_DEPTH).take_while(|name| name.len() <= MAX_NAME_BYTES),
            kind,
            count,
            session,
        );
        if self.bytes > MAX_BYTES {
            self.compact();
        }
    }

    /// Drops the smaller half of the paths and sessions, until half of the memory is free.
    fn compact(&mut self) {
        loop {
            let mut weights = Vec::new();
            self.bytes = self.root.measure(&mut weights);
            if self.bytes <= MAX_BYTES / 2 {
                return;
            }
            let middle = weights.len() / 2;
            self.root.prune(*weights.select_nth_unstable(middle).1);
            self.is_cut = true;
        }
    }

    /// Returns `None` if the writes to the path, if there are any, were counted with others. A tree
    /// with it as its scope has them.
    pub fn summarize(
        &self,
        path: &str,
        max_children: usize,
        max_sessions: usize,
    ) -> Option<WriteSummary> {
        let mut node = &self.root;
        for (depth, name) in names(path).enumerate() {
            match node.children.get(name) {
                Some(child) => node = child,
                None if self.is_cut || depth >= MAX_DEPTH || name.len() > MAX_NAME_BYTES => {
                    return None;
                }
                None if node.has_groups
                    && node.children.contains_key(pattern_of(name).as_str()) =>
                {
                    return None;
                }
                None => return Some(WriteSummary::default()),
            }
        }
        let mut children: Vec<(&str, &Node)> =
            node.children.iter().map(|(name, child)| (&**name, &**child)).collect();
        children.sort_unstable_by_key(|(name, child)| (Reverse(child.total()), *name));
        let to_row = |(name, child): (&str, &Node)| WrittenPath {
            path: format!("{}/{name}", path.trim_end_matches('/')),
            example: child.example.as_deref().map(str::to_owned),
            count: child.total(),
        };
        let mut sessions = HashMap::new();
        node.collect_sessions(&mut sessions);
        let mut sessions: Vec<(SessionId, WriteCount)> = sessions.into_iter().collect();
        sessions.sort_unstable_by_key(|(session, count)| (Reverse(weight(*count)), *session));
        sessions.truncate(max_sessions);
        let children = children.into_iter().take(max_children).map(to_row).collect();
        Some(WriteSummary { kinds: node.kinds, children, sessions, is_cut: self.is_cut })
    }
}

fn names(path: &str) -> impl Iterator<Item = &str> {
    path.split('/').filter(|name| !name.is_empty())
}

/// Lets many small writes count as much as a few large ones.
const fn weight(count: WriteCount) -> u64 {
    count.bytes + OVERHEAD_BYTES * count.writes
}

impl Node {
    fn total(&self) -> WriteCount {
        self.kinds.into_iter().sum()
    }

    /// Returns the bytes by which the tree has grown.
    fn add<'a>(
        &mut self,
        names: &mut impl Iterator<Item = &'a str>,
        kind: WriteKind,
        count: WriteCount,
        session: SessionId,
    ) -> usize {
        self.kinds[kind as usize] += count;
        let Some(name) = names.next() else {
            let own = self.sessions.entry(session).or_default();
            *own += count;
            return if own.writes == 1 { SESSION_BYTES } else { 0 };
        };
        if let Some(child) = self.children.get_mut(name) {
            return child.add(names, kind, count, session);
        }
        if self.has_groups
            && let Some(group) = self.children.get_mut(pattern_of(name).as_str())
        {
            return group.add(names, kind, count, session);
        }
        let added = NODE_BYTES
            + name.len()
            + self.children.entry(name.into()).or_default().add(names, kind, count, session);
        self.group_if_wide();
        added
    }

    /// Merges the children that share a pattern. One that has a tenth of the writes keeps its name.
    fn group_if_wide(&mut self) {
        if self.children.len() <= MAX_UNGROUPED.max(2 * self.ungrouped) {
            return;
        }
        let limit = weight(self.total()) / 10;
        let mut groups: HashMap<String, Vec<Box<str>>> = HashMap::new();
        for (name, _) in self
            .children
            .iter()
            .filter(|(_, child)| child.example.is_none() && weight(child.total()) <= limit)
        {
            groups.entry(pattern_of(name)).or_default().push(name.clone());
        }
        for (pattern, names) in groups {
            if names.len() < MIN_GROUP
                && self.children.get(pattern.as_str()).is_none_or(|group| group.example.is_none())
            {
                continue;
            }
            let mut group =
                Box::new(Self { example: names.iter().min().cloned(), ..Self::default() });
            for name in names.iter().map(|name| &**name).chain([pattern.as_str()]) {
                if let Some(child) = self.children.remove(name) {
                    group.merge(*child);
                }
            }
            self.children.insert(pattern.into(), group);
            self.has_groups = true;
        }
        self.children.shrink_to_fit();
        self.ungrouped = self.children.len();
    }

    fn merge(&mut self, other: Self) {
        self.kinds.iter_mut().zip(other.kinds).for_each(|(own, count)| *own += count);
        self.has_groups |= other.has_groups;
        self.example = self.example.take().or(other.example);
        for (session, count) in other.sessions {
            *self.sessions.entry(session).or_default() += count;
        }
        for (name, child) in other.children {
            self.children.entry(name).or_default().merge(*child);
        }
        self.group_if_wide();
    }

    /// Returns the estimated size, and adds the weight of each descendant and session.
    fn measure(&self, weights: &mut Vec<u64>) -> usize {
        weights.extend(self.sessions.values().copied().map(weight));
        weights.extend(self.children.values().map(|child| weight(child.total())));
        let children: usize = self
            .children
            .iter()
            .map(|(name, child)| NODE_BYTES + name.len() + child.measure(weights))
            .sum();
        children + SESSION_BYTES * self.sessions.len()
    }

    /// Drops the descendants and sessions that weigh no more than `limit`. The sessions of a
    /// descendant move up first.
    fn prune(&mut self, limit: u64) {
        let sessions = &mut self.sessions;
        self.children.retain(|_, child| {
            let is_kept = weight(child.total()) > limit;
            if is_kept {
                child.prune(limit);
            } else {
                child.collect_sessions(sessions);
            }
            is_kept
        });
        sessions.retain(|_, count| weight(*count) > limit);
        sessions.shrink_to_fit();
        self.children.shrink_to_fit();
        self.ungrouped = self.ungrouped.min(self.children.len());
    }

    fn collect_sessions(&self, sessions: &mut HashMap<SessionId, WriteCount>) {
        for (session, count) in &self.sessions {
            *sessions.entry(*session).or_default() += *count;
        }
        self.children.values().for_each(|child| child.collect_sessions(sessions));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tree(scope: &str) -> WriteTree {
        WriteTree::new(vec![ZnodePath::parse(scope).unwrap()])
    }

    fn rows(tree: &WriteTree, path: &str) -> Vec<(String, u64)> {
        tree.summarize(path, 3, 3)
            .unwrap()
            .children
            .into_iter()
            .map(|row| (row.path, row.count.writes))
            .collect()
    }

    #[test]
    fn unique_names_are_grouped_but_a_heavy_one_stays() {
        let mut tree = tree("/");
        for n in 0..5_000 {
            tree.add_write(WriteKind::SetData, "/jobs/job-17/state", 9_000, SessionId(1));
            tree.add_write(
                WriteKind::Create,
                &format!("/jobs/job-{}/state", 100 + n),
                30,
                SessionId(2),
            );
        }
        assert_eq!(
            rows(&tree, "/jobs"),
            [("/jobs/job-17".to_owned(), 5_000), ("/jobs/job-*".to_owned(), 5_000)]
        );
        assert_eq!(rows(&tree, "/jobs/job-*"), [("/jobs/job-*/state".to_owned(), 5_000)]);
        let group = tree.summarize("/jobs/job-*", 3, 3).unwrap();
        assert_eq!(
            (group.sessions, group.is_cut),
            (vec![(SessionId(2), WriteCount { bytes: 150_000, writes: 5_000 })], false)
        );
        assert_eq!(
            (tree.summarize("/jobs/job-400", 3, 3), tree.summarize("/idle", 3, 3)),
            (None, Some(WriteSummary::default()))
        );
    }

    #[test]
    fn writes_outside_the_scope_leave_no_trace() {
        let mut tree = tree("/team/a");
        for path in ["/team/a/x", "/team/ab", "/team", "/"] {
            tree.add_write(WriteKind::Create, path, 1, SessionId(path.len() as u64));
        }
        assert_eq!(rows(&tree, "/team"), [("/team/a".to_owned(), 1)]);
        assert_eq!(
            tree.summarize("/", 3, 3).unwrap().sessions,
            [(SessionId(9), WriteCount { bytes: 1, writes: 1 })]
        );
    }

    #[test]
    fn names_without_a_pattern_stay_within_the_limit_and_hide_no_late_writer() {
        let mut tree = tree("/");
        let word = |n: u64| {
            n.to_string().bytes().map(|digit| char::from(digit - b'0' + b'k')).collect::<String>()
        };
        for n in 0..150_000 {
            tree.add_write(WriteKind::Create, &format!("/users/{}", word(n)), 20, SessionId(n));
            if n >= 100_000 {
                tree.add_write(WriteKind::SetData, "/users/late", 1_000, SessionId(u64::MAX));
            }
        }
        assert!(tree.root.measure(&mut Vec::new()) <= MAX_BYTES);
        let users = tree.summarize("/users", 1, 1).unwrap();
        assert_eq!(
            (users.kinds.into_iter().sum::<WriteCount>().writes, users.is_cut),
            (200_000, true)
        );
        assert_eq!(
            (users.children[0].path.as_str(), users.sessions[0].0),
            ("/users/late", SessionId(u64::MAX))
        );
    }
}
