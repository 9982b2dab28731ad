//! The treemap. Tiles are positioned in percentages, so their text keeps its size at any width. Keyboard and screen reader users get the
//! same data from the table.

use leptos::prelude::*;
use menagerie_model::znode::{usage::Measure, usage_page::UsagePage, visible};

use super::{
    amount, change, size,
    tiles::{Tile, tiles},
    way_into,
};
use crate::i18n::words;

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
        let growth = change(&page, by, branch).and_then(|(said, grew)| grew.then_some(said));
        (
            by.of(branch),
            Label { name: visible(branch.path.name()), size: size(by, branch), growth, href: Some(way_into(&page.ensemble, branch, by)) },
        )
    });
    // A znode's child count isn't the sum of its branches' child counts, so that measure has no remainder.
    let rest = (!page.now.names_all() && by != Measure::Children).then(|| {
        let rest = by.of(&page.now.total).saturating_sub(page.now.branches.iter().map(|branch| by.of(branch)).sum());
        (rest, Label { name: words().znode_usage.rest.into(), size: amount(by, rest), growth: None, href: None })
    });
    let (sizes, labels): (Vec<f64>, Vec<Label>) =
        branches.chain(rest).filter(|(size, _)| *size > 0).map(|(size, label)| (size as f64, label)).unzip();
    let drawn = tiles(&sizes, AREA).into_iter().zip(labels).map(|(at, label)| tile(at, label)).collect_view();
    (!sizes.is_empty()).then(|| view! { <svg class="treemap" aria-hidden="true">{drawn}</svg> })
}

fn tile(at: Tile, Label { name, size, growth, href }: Label) -> impl IntoView {
    let [x, y, width, height] = [at.x / AREA.width, at.y / AREA.height, at.width / AREA.width, at.height / AREA.height]
        .map(|share| format!("{:.3}%", share * 100.0));
    let (title, class) = (format!("{name}: {size}"), growth.is_some().then_some("grew"));
    view! {
        <foreignObject x=x y=y width=width height=height>
            <div><a href=href title=title class=class tabindex="-1"><b class="mono">{name}</b><span>{size}</span><em>{growth}</em></a></div>
        </foreignObject>
    }
}
