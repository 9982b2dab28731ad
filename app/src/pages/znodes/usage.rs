//! The sizes of the subtrees under a znode, as a treemap and a table, with their growth and
//! warnings about child lists near the packet limit.

mod tiles;
mod treemap;

use std::cmp::Reverse;

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName, IntoEnumIterator,
    znodes::{
        ZnodePath, escape_invisible,
        usage::{Branch, HighCounter, Measure, PACKET_LIMIT, WideParent},
    },
};
use menagerie_routes as routes;
use menagerie_view::znodes::usage::{UsagePage, UsageQuery};

use self::treemap::treemap;
use crate::{
    adaptations::{erased, reactive},
    components::{PageTitle, figures},
    i18n::{messages, punctuation},
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_query},
    ui::{Icon, IconName, Loaded, Note, Panel, Shape},
};

/// The usage page. Switching the measure reuses the same scan.
#[component]
pub fn ZnodeUsage() -> impl IntoView {
    let name = use_ensemble_name();
    let query = use_query::<UsageQuery>();
    let path = Memo::new(move |_| query.with(|query| ZnodePath::or_root(&query.path).to_owned()));
    let page = server_fns::page_resource(
        move || (name.get(), path.get()),
        |(name, path)| server_fns::get_znode_usage(name, path),
    );
    subscribe_layout();
    let title = move || (messages().znode_usage.title)(&escape_invisible(&path.get()));
    let body = move |page: UsagePage| {
        reactive(move || view! { <Body page=page.clone() by=query.with(UsageQuery::measure) /> })
    };
    view! {
        <PageTitle text=title />
        <div class="view usage-page">
            <h2 class="page-title">{title}</h2>
            <div class="panel void counting">
                <p id="counting">{messages().znode_usage.counting}</p>
                <progress aria-labelledby="counting"></progress>
            </div>
            <Loaded resource=page now=|_: &UsagePage| None view=body />
        </div>
    }
}

#[component]
fn Body(mut page: UsagePage, by: Measure) -> impl IntoView {
    let text = &messages().znode_usage;
    page.now.branches.sort_by_key(|branch| Reverse(by.value(branch)));
    page.detail.nested.sort_by_key(|branch| Reverse(by.value(branch)));
    let totals = figures(
        Measure::iter()
            .map(|measure| ((text.measure)(measure), format_size(measure, &page.now.total)))
            .collect::<Vec<_>>(),
    );
    let name = &page.ensemble;
    let path = &page.now.total.path;
    let measures = Measure::iter().map(|measure| {
        view! {
            <a
                class="btn"
                href=usage_url(name, path, measure)
                aria-current=(measure == by).then_some("true")
            >
                {(text.measure)(measure)}
            </a>
        }
    });
    let parent_url = if page.can_go_up {
        path.parent().map(|parent| usage_url(name, &parent, by))
    } else {
        None
    };
    view! {
        <div class="row">
            <span class="join" role="group" aria-label=text.size_by>
                {measures.collect_view()}
            </span>
            {parent_url
                .map(|href| {
                    view! {
                        <a class="btn" href=href>
                            <Icon name=IconName::Up />
                            {text.up}
                        </a>
                    }
                })}
            <a class="btn" href=routes::znode(name, path.as_str()).to_string()>
                <Icon name=IconName::Tree />
                {text.browse}
            </a>
        </div>
        {page.now.wide.iter().map(|znode| wide_znode_note(name, znode)).collect_view()}
        {page.now.counters.iter().map(counter_note).collect_view()}
        {page
            .now
            .is_partial
            .then(|| {
                view! {
                    <Note shape=Shape::Unknown title=text.partial detail=text.partial_detail />
                }
            })}
        {totals}
        {(page.now.total.children == 0)
            .then(|| view! { <p class="panel void">{text.no_children}</p> })}
        {treemap(&page, by)}
        <div class="cols">
            <div class="stack tight">
                <Branches page=page.clone() by />
            </div>
            {largest_znodes(&page)}
        </div>
    }
}

fn counter_note(counter: &HighCounter) -> AnyView {
    let text = &messages().znode_usage;
    let title = (text.high_counter)(
        &escape_invisible(counter.path.as_str()),
        counter.sequence,
        counter.version,
    );
    view! { <Note shape=Shape::Warn title detail=text.high_counter_detail /> }.into_any()
}

fn wide_znode_note(name: &EnsembleName, znode: &WideParent) -> AnyView {
    let text = &messages().znode_usage;
    let title = (text.many_children)(
        &escape_invisible(znode.path.as_str()),
        znode.children,
        znode.list_bytes * 100 / PACKET_LIMIT,
    );
    let href = routes::znode(name, znode.path.as_str()).to_string();
    let action = ViewFn::from(move || {
        view! {
            <a class="btn s" href=href.clone()>
                {text.browse}
            </a>
        }
    });
    view! { <Note shape=Shape::Warn title detail=text.many_children_advice action /> }.into_any()
}

fn usage_url(name: &EnsembleName, path: &ZnodePath, by: Measure) -> String {
    routes::znode_usage(name, &UsageQuery { path: path.to_string(), by: by.into_str().into() })
        .to_string()
}

/// Links a branch to its own usage page, and a leaf to its data.
fn branch_url(name: &EnsembleName, branch: &Branch, by: Measure) -> String {
    if branch.children > 0 {
        usage_url(name, &branch.path, by)
    } else {
        routes::znode(name, branch.path.as_str()).to_string()
    }
}

fn format_amount(by: Measure, value: u64) -> String {
    if by == Measure::Bytes { (messages().znodes.bytes)(value) } else { thousands(value) }
}

fn format_size(by: Measure, branch: &Branch) -> String {
    format!(
        "{}{}",
        if branch.is_estimate && by != Measure::Children { "≈ " } else { "" },
        format_amount(by, by.value(branch))
    )
}

/// Formats a branch's change since the earlier scan, and returns whether it grew. Returns `None` if
/// its earlier size is unknown.
fn format_change(page: &UsagePage, by: Measure, branch: &Branch) -> Option<(String, bool)> {
    let earlier = page.earlier.as_ref()?.branch(&branch.path)?;
    Some(match (by.value(&earlier), by.value(branch)) {
        _ if earlier.znodes == 0 => (messages().znode_usage.new.into(), true),
        (before, after) if before == after => ("0".into(), false),
        (before, after) => (
            format!(
                "{}{}",
                if after > before { '+' } else { '−' },
                format_amount(by, after.abs_diff(before))
            ),
            after > before,
        ),
    })
}

/// The table of branch sizes, with a note on how they were measured.
#[component]
fn Branches(page: UsagePage, by: Measure) -> impl IntoView {
    let text = &messages().znode_usage;
    // Phones show only the selected measure.
    let class = |measure| if measure == by { "n" } else { "n other" };
    let row = |branch: &Branch, name: AnyView| {
        let sizes = Measure::iter()
            .map(|measure| view! { <td class=class(measure)>{format_size(measure, branch)}</td> });
        let (change, grew) =
            format_change(&page, by, branch).unwrap_or_else(|| ("–".into(), false));
        view! {
            <tr>
                <th scope="row">{name}</th>
                {sizes.collect_view()}
                <td class=if grew { "n grew" } else { "n dim" }>{change}</td>
            </tr>
        }
    };
    let link = |branch: &Branch| {
        view! {
            <a class="go mono" href=branch_url(&page.ensemble, branch, by)>
                {escape_invisible(branch.path.name())}
            </a>
        }
        .into_any()
    };
    let headings = Measure::iter().map(|measure| {
        view! {
            <th scope="col" class=class(measure) aria-sort=(measure == by).then_some("descending")>
                {(text.measure)(measure)}
            </th>
        }
    });
    let since = match page.earlier.as_ref() {
        Some(earlier) => (text.since)(&earlier.at.format_utc()),
        None => text.no_baseline.into(),
    };
    let sampled =
        if page.now.total.is_estimate { (text.sampled)(page.now.read) } else { String::new() };
    view! {
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{text.branches}</caption>
                <thead>
                    <tr>
                        <th scope="col">{text.name}</th>
                        {headings.collect_view()}
                        <th scope="col" class="n">
                            {text.change}
                        </th>
                    </tr>
                </thead>
                <tbody>
                    {row(&page.now.total, text.total.into_any())}
                    {page
                        .now
                        .branches
                        .iter()
                        .map(|branch| row(branch, link(branch)))
                        .collect_view()}
                </tbody>
            </table>
        </section>
        <p class="dim">{punctuation().join(&[text.bytes_note, &sampled, &since])}</p>
    }
}

fn largest_znodes(page: &UsagePage) -> Option<AnyView> {
    let text = &messages().znode_usage;
    let rows = page.detail.largest.iter().map(|(path, bytes)| {
        let href = routes::znode(&page.ensemble, path.as_str()).to_string();
        view! {
            <li>
                <a class="mono" href=href>
                    {escape_invisible(path.as_str())}
                </a>
                <span class="nb">{format_amount(Measure::Bytes, *bytes)}</span>
            </li>
        }
    });
    let rows: Vec<_> = rows.collect();
    let note =
        if page.now.total.is_estimate || page.now.is_partial { text.largest_sampled } else { "" };
    (!rows.is_empty()).then(|| {
        erased(view! {
            <Panel id="largest" title=text.largest note>
                <ol class="largest">{rows}</ol>
            </Panel>
        })
    })
}
