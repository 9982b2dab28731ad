//! The open branches of the tree, as numbered lines.
//!
//! A branch knows how many children it has, but holds only one window of them. That is enough,
//! because the children that are on screen are always adjacent. So time and memory depend on the
//! number of open branches, not on the number of children.

#[cfg(test)]
mod tests;

use std::ops::Range;

use menagerie_model::znodes::{Child, ZnodePath};
use menagerie_view::znodes::{ChildrenPage, explorer::WindowQuery};

/// The tree. Line 0 is the root, which is always open.
pub struct Outline {
    root: Branch,
}

/// An open znode.
#[derive(Default)]
struct Branch {
    name: String,
    /// The index among its siblings. It is an estimate while it is outside the parent's window.
    index: u32,
    /// The number of children, including the line that says that they are unlisted.
    total: u32,
    /// The index of the window's first child.
    offset: u32,
    window: Vec<Entry>,
    /// If set, the window holds at most the child that the user reached by its path.
    is_unlisted: bool,
    /// The open children. Both their names and their indexes ascend strictly.
    open: Vec<Branch>,
}

struct Entry {
    child: Child,
    is_changed: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Line {
    /// `None` for the root.
    pub parent: Option<ZnodePath>,
    pub index: u32,
    pub siblings: u32,
    pub content: Content,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    Znode(Node),
    /// A child outside the window.
    Pending,
    /// Stands for children that can't be listed.
    Unlisted,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Node {
    pub path: ZnodePath,
    pub children: Option<i32>,
    pub is_ephemeral: bool,
    pub is_open: bool,
    /// Whether its data was written while it was in the window.
    pub is_changed: bool,
}

impl Node {
    /// A znode whose stat is unknown may have children.
    pub fn is_parent(&self) -> bool {
        self.children != Some(0)
    }
}

impl Line {
    pub const fn node(&self) -> Option<&Node> {
        if let Content::Znode(node) = &self.content { Some(node) } else { None }
    }

    pub fn path(&self) -> Option<ZnodePath> {
        self.node().map(|node| node.path.clone())
    }
}

impl Outline {
    pub fn new(levels: &[ChildrenPage]) -> Self {
        let mut outline = Self { root: Branch { total: 1, ..Branch::default() } };
        outline.reveal(levels);
        outline
    }

    pub fn height(&self) -> u32 {
        1 + self.root.height()
    }

    pub fn lines(&self, range: Range<u32>) -> Vec<Line> {
        let mut lines = Vec::new();
        if range.contains(&0) {
            let children = (!self.root.is_unlisted).then_some(self.root.total as i32);
            let root = Node {
                path: ZnodePath::root(),
                children,
                is_ephemeral: false,
                is_open: true,
                is_changed: false,
            };
            lines.push(Line { parent: None, index: 0, siblings: 1, content: Content::Znode(root) });
        }
        self.root.push_lines(&ZnodePath::root(), 1, &range, &mut lines);
        lines
    }

    pub fn line(&self, number: u32) -> Option<Line> {
        self.lines(number..number + 1).pop()
    }

    /// Returns the number of a znode's line, if it is open or in a window.
    pub fn line_of(&self, path: &ZnodePath) -> Option<u32> {
        let mut number = 0;
        let mut next = Some(&self.root);
        for name in segments(path) {
            let branch = next?;
            next = branch.open_child(name);
            let index = next.map(|open| open.index).or_else(|| branch.index_of(name))?;
            number += 1
                + index
                + branch
                    .open
                    .iter()
                    .take_while(|open| open.index < index)
                    .map(Branch::height)
                    .sum::<u32>();
        }
        Some(number)
    }

    /// Returns false if a znode is known to be deleted, or is in a closed branch.
    pub fn may_show(&self, path: &ZnodePath) -> bool {
        path.parent().is_none_or(|parent| {
            self.branch(&parent).is_some_and(|branch| !branch.lacks(path.name()))
        })
    }

    /// Returns whether a znode is open and has children outside its window.
    pub fn is_partial(&self, path: &ZnodePath) -> bool {
        self.branch(path).is_some_and(|branch| {
            !branch.is_unlisted && branch.window.len() < branch.total as usize
        })
    }

    /// Returns the children in a branch's window.
    pub fn children(&self, path: &ZnodePath) -> Vec<ZnodePath> {
        self.branch(path)
            .map(|branch| branch.window.iter().map(|entry| path.child(&entry.child.name)).collect())
            .unwrap_or_default()
    }

    /// Finds the first known name with a prefix, from a line on and then from the top. Ignores the
    /// case of ASCII letters.
    pub fn search(&self, prefix: &str, from: u32) -> Option<ZnodePath> {
        let mut matches = Vec::new();
        self.root.push_matches(&ZnodePath::root(), prefix, &mut matches);
        matches.into_iter().min_by_key(|path| self.line_of(path).map(|line| (line < from, line)))
    }

    /// Opens a znode. Its children are pending until [`Self::update`].
    pub fn expand(&mut self, path: &ZnodePath) {
        let Some(parent) = path.parent().and_then(|parent| self.branch_mut(&parent)) else {
            return;
        };
        if parent.open_child(path.name()).is_some() {
            return;
        }
        let Some(index) = parent.index_of(path.name()) else { return };
        let total = parent
            .entry(index)
            .and_then(|entry| entry.child.num_children)
            .map_or(1, i32::unsigned_abs);
        let at = parent.open.partition_point(|open| open.index < index);
        parent
            .open
            .insert(at, Branch { name: path.name().to_owned(), index, total, ..Branch::default() });
    }

    /// Opens a znode with its children, unless it has none or is open already.
    pub fn expand_with(&mut self, level: &ChildrenPage) {
        if level.total > 0 && self.branch(&level.path).is_none() {
            self.expand(&level.path);
            self.update(level);
        }
    }

    /// Closes a znode and forgets what is below it. For the root, closes all its children.
    pub fn collapse(&mut self, path: &ZnodePath) {
        let Some(parent) = path.parent() else { return self.root.open.clear() };
        if let Some(parent) = self.branch_mut(&parent) {
            parent.open.retain(|open| open.name != path.name());
        }
    }

    /// Opens the levels along a path.
    pub fn reveal(&mut self, levels: &[ChildrenPage]) {
        for level in levels {
            let name = level.path.name();
            let parent = level.path.parent().and_then(|parent| self.branch_mut(&parent));
            if let Some(parent) =
                parent.filter(|parent| parent.is_unlisted && parent.index_of(name).is_none())
            {
                let child = Child {
                    name: name.to_owned(),
                    num_children: None,
                    version: None,
                    ephemeral: false,
                };
                parent.window = vec![Entry { child, is_changed: false }];
                parent.open.clear();
                parent.total = 2;
            }
            self.expand(&level.path);
            self.update(level);
        }
    }

    /// Replaces the window of a branch, if it is still open.
    pub fn update(&mut self, level: &ChildrenPage) {
        if let Some(branch) = self.branch_mut(&level.path) {
            branch.update(level);
        }
    }

    /// Removes a znode's mark as changed.
    pub fn mark_seen(&mut self, path: &ZnodePath) {
        let parent = path.parent().and_then(|parent| self.branch_mut(&parent));
        if let Some(entry) = parent.and_then(|parent| {
            parent.window.iter_mut().find(|entry| entry.child.name == path.name())
        }) {
            entry.is_changed = false;
        }
    }

    /// Returns the windows that cover some lines: of all their branches, or only of those with
    /// pending lines.
    pub fn windows(&self, range: Range<u32>, only_pending: bool) -> Vec<WindowQuery> {
        let lines = self.lines(range);
        let mut windows: Vec<WindowQuery> = Vec::new();
        for line in lines.iter().filter(|line| !only_pending || line.content == Content::Pending) {
            let own =
                line.node().filter(|node| node.is_open && node.is_parent()).map(|node| &node.path);
            for path in line.parent.iter().chain(own) {
                if windows.iter().all(|window| window.path != path.as_str()) {
                    let children =
                        || lines.iter().filter(|line| line.parent.as_ref() == Some(path));
                    let index = children().next().map_or(0, |line| line.index);
                    // The first child's neighbour is its parent, which stays in place.
                    let name = if index == 0 {
                        ""
                    } else {
                        children().find_map(Line::node).map_or("", |node| node.path.name())
                    };
                    windows.push(WindowQuery {
                        path: path.to_string(),
                        name: name.to_owned(),
                        index,
                    });
                }
            }
        }
        windows
    }

    fn branch(&self, path: &ZnodePath) -> Option<&Branch> {
        segments(path).try_fold(&self.root, |branch, name| branch.open_child(name))
    }

    fn branch_mut(&mut self, path: &ZnodePath) -> Option<&mut Branch> {
        segments(path).try_fold(&mut self.root, |branch, name| {
            branch.open.iter_mut().find(|open| open.name == name)
        })
    }
}

fn segments(path: &ZnodePath) -> impl Iterator<Item = &str> {
    path.as_str().split('/').filter(|name| !name.is_empty())
}

impl Branch {
    /// Returns the number of lines below the branch's own.
    fn height(&self) -> u32 {
        self.total + self.open.iter().map(Self::height).sum::<u32>()
    }

    fn window_end(&self) -> u32 {
        self.offset + self.window.len() as u32
    }

    fn open_child(&self, name: &str) -> Option<&Self> {
        self.open.iter().find(|open| open.name == name)
    }

    fn locate(&self, name: &str) -> Result<usize, usize> {
        self.window.binary_search_by(|entry| entry.child.name.as_str().cmp(name))
    }

    fn index_of(&self, name: &str) -> Option<u32> {
        self.locate(name).ok().map(|at| self.offset + at as u32)
    }

    fn entry(&self, index: u32) -> Option<&Entry> {
        self.window.get(index.checked_sub(self.offset)? as usize)
    }

    /// Returns whether the window proves that there is no such child.
    fn lacks(&self, name: &str) -> bool {
        self.locate(name).is_err_and(|at| {
            (at > 0 || self.offset == 0)
                && (at < self.window.len() || self.window_end() == self.total)
        })
    }

    fn update(&mut self, level: &ChildrenPage) {
        if !level.is_listed {
            if !self.is_unlisted {
                *self = Self {
                    name: self.name.clone(),
                    index: self.index,
                    total: 1,
                    is_unlisted: true,
                    ..Self::default()
                };
            }
            return;
        }
        let entry = |child: &Child| {
            let old = self.locate(&child.name).ok().map(|at| &self.window[at]);
            Entry {
                child: child.clone(),
                is_changed: old
                    .is_some_and(|old| old.is_changed || old.child.version != child.version),
            }
        };
        self.window = level.children.iter().map(entry).collect();
        self.offset = level.offset;
        self.total = level.total;
        self.is_unlisted = false;
        self.place_open_children();
    }

    /// Gives each open child its index in the window, or a free one on its side of the window.
    /// Closes those that are gone.
    fn place_open_children(&mut self) {
        let mut open = std::mem::take(&mut self.open);
        open.retain(|child| !self.lacks(&child.name));
        let possible = |child: &Self| match self.locate(&child.name) {
            Ok(at) => self.offset + at as u32..self.offset + at as u32 + 1,
            Err(0) => 0..self.offset,
            Err(_) => self.window_end()..self.total,
        };
        let ranges: Vec<Range<u32>> = open.iter().map(possible).collect();
        let mut free = 0;
        for (at, (mut child, range)) in open.into_iter().zip(&ranges).enumerate() {
            let competitors =
                ranges[at..].iter().take_while(|other| *other == range).count() as u32;
            child.index =
                child.index.min(range.end.saturating_sub(competitors)).max(range.start).max(free);
            if child.index < range.end {
                free = child.index + 1;
                self.open.push(child);
            }
        }
    }

    /// Appends the lines in `range`. `number` is that of the first child's line.
    fn push_lines(
        &self,
        path: &ZnodePath,
        mut number: u32,
        range: &Range<u32>,
        lines: &mut Vec<Line>,
    ) {
        let mut start = 0;
        // Each run of children ends with an open one, except for the last run.
        for open in self.open.iter().map(Some).chain([None]) {
            let end = open.map_or(self.total, |open| open.index + 1);
            for shown in number.max(range.start)..(number + end - start).min(range.end) {
                let index = start + shown - number;
                let content = match self.entry(index) {
                    Some(Entry { child, is_changed }) => Content::Znode(Node {
                        path: path.child(&child.name),
                        children: child.num_children,
                        is_ephemeral: child.ephemeral,
                        is_open: open.is_some_and(|open| open.index == index),
                        is_changed: *is_changed,
                    }),
                    None if self.is_unlisted => Content::Unlisted,
                    None => Content::Pending,
                };
                lines.push(Line {
                    parent: Some(path.clone()),
                    index,
                    siblings: self.total,
                    content,
                });
            }
            number += end - start;
            start = end;
            if number >= range.end {
                return;
            }
            let Some(open) = open else { return };
            open.push_lines(&path.child(&open.name), number, range, lines);
            number += open.height();
        }
    }

    fn push_matches(&self, path: &ZnodePath, prefix: &str, matches: &mut Vec<ZnodePath>) {
        for Entry { child, .. } in &self.window {
            if child
                .name
                .get(..prefix.len())
                .is_some_and(|start| start.eq_ignore_ascii_case(prefix))
            {
                matches.push(path.child(&child.name));
            }
        }
        for open in &self.open {
            open.push_matches(&path.child(&open.name), prefix, matches);
        }
    }
}
