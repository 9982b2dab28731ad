//! The fleet table, with its row groups and footer.

use leptos::prelude::*;
use menagerie_model::Health;
use menagerie_routes as routes;
use menagerie_view::fleet::{FleetQuery, FleetRow, PAGE_ROWS, Sort};

use super::{
    row::RowView,
    state::{PageState, Row},
};
use crate::{
    adaptations::reactive,
    i18n::{messages, punctuation},
    ui::Pager,
};

#[component]
pub fn Table(
    state: PageState,
    query: FleetQuery,
    page: u32,
    is_selectable: bool,
    refetch: Callback<()>,
) -> impl IntoView {
    let text = &messages().fleet;
    let groups = group_rows(&state, &query).into_iter().map(|(title, rows)| {
        let title = title.map(|title| {
            view! {
                <tr class="group">
                    <th scope="rowgroup" colspan="12">
                        {title}
                    </th>
                </tr>
            }
        });
        let rows = rows
            .into_iter()
            .map(|row| view! { <RowView row summary=state.summary is_selectable /> })
            .collect_view();
        view! { <tbody>{title}{rows}</tbody> }
    });
    view! {
        <table class="tbl fleet">
            <caption class="vh">{text.caption}</caption>
            <Columns query=query.clone() />
            {groups.collect_view()}
        </table>
        {is_selectable
            .then(|| selection_form(state.rows.iter().map(|(name, _)| name.to_string()).collect()))}
        <Footer state=state.clone() query page refetch />
    }
}

/// The form that the rows' checkboxes belong to. Only the browser holds the selection.
fn selection_form(all: Vec<String>) -> impl IntoView {
    let text = &messages().fleet;
    view! {
        <form
            id="selection"
            class="row selection"
            method="get"
            action=routes::bulk_of(&[]).to_string()
        >
            <span class="dim small">{text.bulk_note}</span>
            <button class="btn s">{text.change_selected}</button>
            <a class="btn s plain" href=routes::bulk_of(&all).to_string()>
                {text.change_all}
            </a>
        </form>
    }
}

/// Splits the rows into titled groups when sorting by health. Any other order has a single untitled
/// group.
fn group_rows(state: &PageState, query: &FleetQuery) -> Vec<(Option<String>, Vec<Row>)> {
    let text = &messages().fleet;
    if Sort::from_key(&query.sort) != Sort::Health {
        return vec![(None, state.rows.iter().map(|(_, row)| *row).collect())];
    }
    let rows_where = |predicate: fn(&FleetRow) -> bool| {
        let rows = state.rows.iter().map(|(_, row)| *row);
        rows.filter(|row| row.row.with_untracked(predicate)).collect::<Vec<_>>()
    };
    let mut groups = vec![
        (text.attention, rows_where(FleetRow::needs_attention)),
        (text.maintenance, rows_where(|row| row.maintenance.is_some())),
        (text.serving, rows_where(|row| row.health == Health::Healthy)),
        (text.stopped, rows_where(|row| row.health == Health::Stopped)),
    ];
    if query.dir == "desc" {
        groups.reverse();
    }
    groups
        .into_iter()
        .filter(|(_, rows)| !rows.is_empty())
        .map(|(title, rows)| (Some(title(rows.len() as u64)), rows))
        .collect()
}

#[component]
fn Columns(query: FleetQuery) -> impl IntoView {
    let text = &messages().fleet;
    let sort_header =
        |sort: Sort, class: &'static str| view! { <SortHeader sort class query=query.clone() /> };
    view! {
        <thead>
            <tr>
                {sort_header(Sort::Health, "")} {sort_header(Sort::Name, "")} <th scope="col">
                    <abbr title=text.quorum_hint>{text.quorum}</abbr>
                </th> {sort_header(Sort::Survives, "n opt")} {sort_header(Sort::Lag, "n opt")}
                {sort_header(Sort::Cluster, "opt")} <th scope="col" class="opt o1">
                    {text.driver}
                </th> {sort_header(Sort::Version, "opt o1")} {sort_header(Sort::Znodes, "n opt o2")}
                {sort_header(Sort::Clients, "n opt o2")} {sort_header(Sort::Since, "n opt o3")}
                <th scope="col" class="opt">
                    {text.operation}
                </th>
            </tr>
        </thead>
    }
}

#[component]
fn SortHeader(sort: Sort, class: &'static str, query: FleetQuery) -> impl IntoView {
    let text = &messages().fleet;
    let is_current = Sort::from_key(&query.sort) == sort;
    let default_dir = if sort.is_descending() { "desc" } else { "asc" };
    let dir = if query.dir.is_empty() { default_dir } else { query.dir.as_str() };
    let reversed = if dir == "asc" { "desc" } else { "asc" };
    let next_dir = if is_current { reversed } else { default_dir };
    let (sort_key, dir_key) = if sort == Sort::Health && next_dir == "asc" {
        ("", "")
    } else {
        (sort.into_str(), next_dir)
    };
    let target = FleetQuery {
        sort: sort_key.into(),
        dir: dir_key.into(),
        page: String::new(),
        ..query.clone()
    };
    // The health column measures severity, so worst first is announced as descending.
    let is_descending = (dir == "desc") != (sort == Sort::Health);
    let order = if is_descending { "descending" } else { "ascending" };
    let aria = is_current.then_some(order);
    view! {
        <th scope="col" class=class aria-sort=aria>
            <a href=routes::fleet(&target).to_string() title=(text.column_hint)(sort)>
                {(text.column)(sort)}
            </a>
        </th>
    }
}

#[component]
fn Footer(state: PageState, query: FleetQuery, page: u32, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().fleet;
    let new_rows = state.new_rows;
    let count = state.rows.len() as u32;
    let matched = state.summary.with_untracked(|summary| summary.matched);
    let offset = (page.saturating_sub(1)) * PAGE_ROWS;
    let page_url = |page: u32| {
        routes::fleet(&FleetQuery { page: page.to_string(), ..query.clone() }).to_string()
    };
    let previous = (page > 1).then(|| page_url(page - 1));
    let next = (offset + count < matched).then(|| page_url(page + 1));
    let current_url = routes::fleet(&query).to_string();
    let middle = move || {
        let note = reactive(move || match new_rows.get() {
            0 => text.order_frozen.to_owned(),
            n => (text.new_rows)(n.into()),
        });
        let sort = move |ev: leptos::ev::MouseEvent| {
            ev.prevent_default();
            refetch.run(());
        };
        view! {
            <span>
                {note} {punctuation().space} <a href=current_url.clone() on:click=sort>
                    {text.re_sort}
                </a>
            </span>
        }
    };
    view! {
        <Pager
            summary=(text.range)((offset + 1).into(), (offset + count).into(), matched.into())
            previous
            next
            middle
        />
    }
}
