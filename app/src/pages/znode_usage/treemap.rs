//! The treemap. Tiles are positioned in percentages, so their text keeps its size at any width. Keyboard and screen reader users get the
//! same data from the table.

use leptos::prelude::*;
use menagerie_model::znode::{escape_invisible, usage::Measure, usage_page::UsagePage};

use super::{
    branch_url, format_amount, format_change, format_size,
    tiles::{Tile, squarify},
};
use crate::i18n::messages;

/// An aspect ratio between the treemap's shapes on a desktop and on a phone.
const AREA: Tile = Tile { x: 0.0, y: 0.0, width: 1.6, height: 1.0 };

struct Label {
    name: String,
    size: String,
    growth: Option<String>,
    href: Option<String>,
}

/// The treemap. Renders nothing if all sizes are zero.
#[component]
pub fn Treemap(page: UsagePage, by: Measure) -> impl IntoView {
    let branches = page.now.branches.iter().map(|branch| {
        let growth = format_change(&page, by, branch).and_then(|(delta, grew)| grew.then_some(delta));
        (
            by.value(branch),
            Label {
                name: escape_invisible(branch.path.name()),
                size: format_size(by, branch),
                growth,
                href: Some(branch_url(&page.ensemble, branch, by)),
            },
        )
    });
    // A znode's child count isn't the sum of its branches' child counts, so that measure has no remainder.
    let rest = (!page.now.has_all_branches() && by != Measure::Children).then(|| {
        let rest = by.value(&page.now.total).saturating_sub(page.now.branches.iter().map(|branch| by.value(branch)).sum());
        (rest, Label { name: messages().znode_usage.others.into(), size: format_amount(by, rest), growth: None, href: None })
    });
    let (sizes, labels): (Vec<f64>, Vec<Label>) =
        branches.chain(rest).filter(|(size, _)| *size > 0).map(|(size, label)| (size as f64, label)).unzip();
    let views = squarify(&sizes, AREA).into_iter().zip(labels).map(|(rect, label)| tile(rect, label)).collect_view();
    (!sizes.is_empty()).then(|| view! { <svg class="treemap" aria-hidden="true">{views}</svg> })
}

fn tile(rect: Tile, Label { name, size, growth, href }: Label) -> impl IntoView {
    let [x, y, width, height] = [rect.x / AREA.width, rect.y / AREA.height, rect.width / AREA.width, rect.height / AREA.height]
        .map(|share| format!("{:.3}%", share * 100.0));
    let (title, class) = (format!("{name}: {size}"), growth.is_some().then_some("grew"));
    view! {
        <foreignObject x=x y=y width=width height=height>
            <div><a href=href title=title class=class tabindex="-1"><b class="mono">{name}</b><span>{size}</span><em>{growth}</em></a></div>
        </foreignObject>
    }
}
