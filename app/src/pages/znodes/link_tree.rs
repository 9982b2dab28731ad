//! The tree without scripts, and until they have loaded: links, expanded along the selected path,
//! with one page of children per level.

mod level;

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znodes::{Child, ZnodePath},
};
use menagerie_view::znodes::explorer::{ExplorerPage, ZnodeDetail};

use self::level::{ChildPager, Entry};

/// One line of the tree.
enum Line {
    /// A znode.
    Node { depth: usize, path: ZnodePath, children: Option<i32>, ephemeral: bool, open: bool },
    /// The pager for the children listed above it.
    Pager { depth: usize, level: usize },
}

#[component]
pub fn LinkTree(name: EnsembleName, page: ExplorerPage) -> impl IntoView {
    let prefix = page.query.prefix.clone();
    let lines = flatten_tree(&page, &prefix).into_iter().map(|line| match line {
        Line::Node { depth, path, children, ephemeral, open } => {
            let current = path == page.path;
            view! { <Entry name=name.clone() depth path children ephemeral open current /> }
                .into_any()
        }
        Line::Pager { depth, level } => {
            let level = page.levels[level].clone();
            let prefix = if level.path == page.path { prefix.clone() } else { String::new() };
            view! { <ChildPager name=name.clone() depth level prefix /> }.into_any()
        }
    });
    view! { <ul class="rows">{lines.collect_view()}</ul> }
}

fn flatten_tree(page: &ExplorerPage, prefix: &str) -> Vec<Line> {
    let mut lines = Vec::new();
    let total = page.levels.first().map(|level| level.total as i32);
    lines.push(Line::Node {
        depth: 0,
        path: ZnodePath::root(),
        children: total,
        ephemeral: false,
        open: true,
    });
    push_level(page, prefix, 0, &mut lines);
    lines
}

fn push_level(page: &ExplorerPage, prefix: &str, level: usize, lines: &mut Vec<Line>) {
    let Some(parent) = page.levels.get(level) else { return };
    let expanded = page.levels.get(level + 1).map(|next| &next.path);
    let is_on_page = |path: &ZnodePath| {
        parent.children.iter().any(|child| parent.path.child(&child.name) == *path)
    };
    // Show the expanded child even if it is on another page of a long list.
    if let Some(next) = page.levels.get(level + 1)
        && !is_on_page(&next.path)
    {
        let ephemeral = matches!(
            &page.detail,
            ZnodeDetail::Found(znode) if znode.path == next.path && znode.stat.is_ephemeral()
        );
        lines.push(Line::Node {
            depth: level + 1,
            path: next.path.clone(),
            children: Some(next.total as i32),
            ephemeral,
            open: true,
        });
        push_level(page, prefix, level + 1, lines);
    }
    for child in &parent.children {
        let path = parent.path.child(&child.name);
        let open = expanded == Some(&path);
        lines.push(node(level + 1, path, child, open));
        if open {
            push_level(page, prefix, level + 1, lines);
        }
    }
    let is_filtered = parent.path == page.path && !prefix.is_empty();
    if parent.total as usize > parent.children.len() || parent.offset > 0 || is_filtered {
        lines.push(Line::Pager { depth: level + 1, level });
    }
}

const fn node(depth: usize, path: ZnodePath, child: &Child, open: bool) -> Line {
    Line::Node { depth, path, children: child.num_children, ephemeral: child.ephemeral, open }
}
