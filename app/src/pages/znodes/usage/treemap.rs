//! The nested treemap.
//!
//! Tiles are positioned in percentages, so their text keeps its size at any width. Keyboard and
//! screen reader users get the same data from the table, one level at a time.

use leptos::prelude::*;
use menagerie_model::znodes::{
    escape_invisible,
    usage::{Branch, Measure},
};
use menagerie_view::znodes::usage::UsagePage;

use super::{
    branch_url, format_amount, format_change, format_size,
    tiles::{Tile, squarify},
};
use crate::{adaptations::erased, i18n::messages};

/// An aspect ratio between the treemap's shapes on a desktop and on a phone.
const AREA: Tile = Tile { x: 0.0, y: 0.0, width: 1.6, height: 1.0 };
/// The strip that a tile keeps for its own name, and its margin around its children.
const HEADER: f64 = 0.065;
const MARGIN: f64 = 0.008;
/// A tile that is narrower or lower shows no children.
const MIN_NESTING_SIDE: f64 = 0.2;

#[derive(Default)]
struct Label {
    name: String,
    /// The full path.
    title: String,
    size: String,
    growth: Option<String>,
    href: Option<String>,
    has_children: bool,
}

/// Renders nothing if all sizes are zero.
pub fn treemap(page: &UsagePage, by: Measure) -> Option<AnyView> {
    let branches: Vec<_> = page.now.branches.iter().collect();
    let tiles = level(page, by, &page.now.total, &branches, AREA);
    (!tiles.is_empty()).then(|| {
        erased(view! {
            <svg class="treemap" aria-hidden="true">
                {tiles}
            </svg>
        })
    })
}

/// Divides `area` among the known children of `parent`. Each tile is followed by those that are
/// drawn over it.
fn level(
    page: &UsagePage,
    by: Measure,
    parent: &Branch,
    children: &[&Branch],
    area: Tile,
) -> Vec<AnyView> {
    let depth = parent.path.depth().saturating_sub(page.now.total.path.depth());
    let shown: Vec<&Branch> =
        children.iter().copied().filter(|branch| by.value(branch) > 0).collect();
    // A znode's child count isn't the sum of its branches' child counts, so that measure has
    // neither a remainder nor levels.
    let is_additive = by != Measure::Children;
    let rest = by.value(parent).saturating_sub(shown.iter().map(|branch| by.value(branch)).sum());
    let is_complete = children.len() as u64 == parent.children;
    let has_rest = is_additive && rest > 0 && (depth > 0 || !is_complete);
    let sizes: Vec<f64> = shown
        .iter()
        .map(|branch| by.value(branch))
        .chain(has_rest.then_some(rest))
        .map(|size| size as f64)
        .collect();
    let rects = squarify(&sizes, area);
    let mut views = Vec::new();
    for (branch, &rect) in shown.iter().zip(&rects) {
        let can_nest = is_additive && rect.width.min(rect.height) >= MIN_NESTING_SIDE;
        let nested: Vec<_> = page
            .detail
            .nested
            .iter()
            .filter(|child| can_nest && child.path.parent().as_ref() == Some(&branch.path))
            .collect();
        let label = Label {
            name: escape_invisible(branch.path.name()),
            title: escape_invisible(branch.path.as_str()),
            size: format_size(by, branch),
            // Earlier measurements have only the first level.
            growth: format_change(page, by, branch)
                .and_then(|(delta, grew)| (grew && depth == 0).then_some(delta)),
            href: Some(branch_url(&page.ensemble, branch, by)),
            has_children: !nested.is_empty(),
        };
        views.push(tile(rect, depth, label));
        if !nested.is_empty() {
            let inner = Tile {
                x: rect.x + MARGIN,
                y: rect.y + HEADER,
                width: rect.width - 2.0 * MARGIN,
                height: rect.height - HEADER - MARGIN,
            };
            views.extend(level(page, by, branch, &nested, inner));
        }
    }
    // With all children shown, the remainder is the parent's own data, and stays blank.
    if !is_complete && let Some(&rect) = rects.get(shown.len()) {
        let others = messages().znode_usage.others;
        views.push(tile(
            rect,
            depth,
            Label {
                name: others.into(),
                title: others.into(),
                size: format_amount(by, rest),
                ..Label::default()
            },
        ));
    }
    views
}

fn tile(
    rect: Tile,
    depth: usize,
    Label { name, title, size, growth, href, has_children }: Label,
) -> AnyView {
    let [x, y, width, height] = [
        rect.x / AREA.width,
        rect.y / AREA.height,
        rect.width / AREA.width,
        rect.height / AREA.height,
    ]
    .map(|share| format!("{:.3}%", share * 100.0));
    let title = format!("{title}: {size}");
    let class = format!(
        "level-{depth}{}{}",
        if has_children { " parent" } else { "" },
        if growth.is_some() { " grew" } else { "" }
    );
    erased(view! {
        <foreignObject x=x y=y width=width height=height>
            <div class=class>
                <a href=href title=title tabindex="-1">
                    <b class="mono">{name}</b>
                    <span>{size}</span>
                    <em>{growth}</em>
                </a>
            </div>
        </foreignObject>
    })
}
