//! The sizes of the subtrees under a znode, as a treemap and a table, with their growth and warnings about child lists near the packet
//! limit.

mod map;
mod table;
mod tiles;

use std::cmp::Reverse;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    znode::{
        ZnodePath,
        usage::{Branch, Measure, PACKET_LIMIT, Wide},
        usage_page::{UsagePage, UsageQuery},
        visible,
    },
};
use menagerie_routes as routes;

use self::{map::Treemap, table::Branches};
use crate::{
    i18n::words,
    parts::{EnsembleHeading, PageTitle},
    server_fns,
    state::{follow_panel, use_ensemble_name, use_query},
    ui::{Icon, IconName, Loaded, Note, Shape, drawn},
};

/// The usage page. Switching the measure reuses the same scan.
#[component]
pub fn ZnodeUsage() -> impl IntoView {
    let (name, query) = (use_ensemble_name(), use_query::<UsageQuery>());
    let path = Memo::new(move |_| query.with(|query| ZnodePath::asked(&query.path).to_owned()));
    let page = server_fns::ask(move || (name.get(), path.get()), |(name, path)| server_fns::get_znode_usage(name, path));
    follow_panel();
    let title = move || (words().znode_usage.title)(&visible(&path.get()));
    let body = move |page: UsagePage| drawn(move || view! { <Body page=page.clone() by=query.with(UsageQuery::measure)/> });
    view! {
        <PageTitle text=title/>
        <div class="view usage-page">
            <EnsembleHeading title=title name/>
            <Loaded resource=page now=|_: &UsagePage| None view=body/>
        </div>
    }
}

#[component]
fn Body(mut page: UsagePage, by: Measure) -> impl IntoView {
    let w = &words().znode_usage;
    page.now.branches.sort_by_key(|branch| Reverse(by.of(branch)));
    let (name, path) = (&page.ensemble, &page.now.total.path);
    let measures = Measure::ALL.map(|measure| {
        view! { <a class="btn" href=address(name, path, measure) aria-current=(measure == by).then_some("true")>{(w.measure)(measure)}</a> }
    });
    let up = path.parent().filter(|_| page.can_go_up).map(|parent| address(name, &parent, by));
    view! {
        <div class="row">
            <span class="join" role="group" aria-label=w.by>{measures.collect_view()}</span>
            {up.map(|href| view! { <a class="btn" href=href><Icon name=IconName::Up/>{w.up}</a> })}
            <a class="btn" href=routes::znode(name, path.as_str()).to_string()><Icon name=IconName::Tree/>{w.browse}</a>
        </div>
        {page.now.wide.iter().map(|one| wide(name, one)).collect_view()}
        {page.now.is_partial.then(|| view! { <Note shape=Shape::Unknown what=w.partial so=w.partial_so/> })}
        <Treemap page=page.clone() by/>
        <Branches page=page.clone() by/>
    }
}

fn wide(name: &EnsembleName, wide: &Wide) -> AnyView {
    let w = &words().znode_usage;
    let what = (w.wide)(&visible(wide.path.as_str()), wide.children, wide.list_bytes * 100 / PACKET_LIMIT);
    let href = routes::znode(name, wide.path.as_str()).to_string();
    let act = ViewFn::from(move || view! { <a class="btn s" href=href.clone()>{w.browse}</a> });
    view! { <Note shape=Shape::Warn what so=w.wide_so act/> }.into_any()
}

fn address(name: &EnsembleName, path: &ZnodePath, by: Measure) -> String {
    routes::znode_usage(name, &UsageQuery { path: path.to_string(), by: by.key().into() }).to_string()
}

/// Links a branch to its own usage page, and a leaf to its data.
fn way_into(name: &EnsembleName, branch: &Branch, by: Measure) -> String {
    if branch.children > 0 { address(name, &branch.path, by) } else { routes::znode(name, branch.path.as_str()).to_string() }
}

fn amount(by: Measure, value: u64) -> String {
    if by == Measure::Bytes { (words().znodes.bytes)(value) } else { thousands(value) }
}

fn size(by: Measure, branch: &Branch) -> String {
    format!("{}{}", if branch.is_estimate && by != Measure::Children { "≈ " } else { "" }, amount(by, by.of(branch)))
}

/// Formats a branch's change since the earlier scan, and returns whether it grew. Returns `None` if its earlier size is unknown.
fn change(page: &UsagePage, by: Measure, branch: &Branch) -> Option<(String, bool)> {
    let earlier = page.earlier.as_ref()?.branch(&branch.path)?;
    Some(match (by.of(&earlier), by.of(branch)) {
        _ if earlier.znodes == 0 => (words().znode_usage.new.into(), true),
        (was, is) if was == is => ("0".into(), false),
        (was, is) => (format!("{}{}", if is > was { '+' } else { '−' }, amount(by, is.abs_diff(was))), is > was),
    })
}
