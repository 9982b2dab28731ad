//! The sortable table of the selected znode's children. Its order, page and filter are in the URL.

use leptos::{ev::SubmitEvent, html, prelude::*};
use menagerie_i18n::Explained;
use menagerie_model::{
    IntoEnumIterator, Timestamp,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_view::znodes::{
    ZnodeQuery,
    explorer::{ChildColumn, ChildOrder, ChildRow, ChildTable, TABLE_PAGE_SIZE, TableState},
};

use super::{dom::find, explorer::Explorer};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{Ago, Dash, Note, Shape},
};

#[component]
pub fn ChildrenTable(explorer: Explorer, path: ZnodePath, now: Timestamp) -> impl IntoView {
    // Once shown it stays, so that the filter doesn't vanish while it is typed into.
    let is_shown = Memo::new(move |was_shown: Option<&bool>| {
        was_shown == Some(&true)
            || explorer.query.with(|query| !query.prefix.is_empty())
            || explorer.table.with(|table| table.as_ref().is_some_and(|table| table.total > 0))
    });
    reactive(move || {
        is_shown.get().then(|| view! { <TablePanel explorer path=path.clone() now /> })
    })
}

#[component]
fn TablePanel(explorer: Explorer, path: ZnodePath, now: Timestamp) -> impl IntoView {
    let text = &messages().znodes;
    let first = explorer.query.get_untracked();
    let field = NodeRef::<html::Input>::new();
    let filter = move |event: SubmitEvent| {
        event.prevent_default();
        let prefix = field.get_untracked().map(|field| field.value()).unwrap_or_default();
        explorer.go_to(&ZnodeQuery {
            prefix,
            offset: String::new(),
            ..explorer.query.get_untracked()
        });
    };
    // Back and Forward change the filter too.
    Effect::new(move |previous: Option<String>| {
        let prefix = explorer.query.get().prefix;
        if let Some(field) = field.get_untracked()
            && previous == Some(field.value())
        {
            field.set_value(&prefix);
        }
        prefix
    });
    let content =
        reactive(move || explorer.table.get().map(|table| content(explorer, &path, table, now)));
    view! {
        <section class="panel children" aria-labelledby="children">
            <header>
                <h2 id="children">{text.children}</h2>
                <form class="row end" method="get" on:submit=filter>
                    <input type="hidden" name="path" value=first.path />
                    <input type="hidden" name="sort" value=first.sort />
                    <input
                        class="in"
                        name="prefix"
                        value=first.prefix
                        aria-label=text.filter
                        placeholder=text.filter
                        autocomplete="off"
                        spellcheck="false"
                        node_ref=field
                    />
                </form>
            </header>
            {content}
        </section>
    }
}

fn content(explorer: Explorer, parent: &ZnodePath, table: ChildTable, now: Timestamp) -> AnyView {
    let text = &messages().znodes;
    let query = explorer.query.get();
    let ChildTable { rows, total, offset, state } = table;
    if rows.is_empty() {
        let reason = match state {
            TableState::Unlisted => text.unlisted.to_owned(),
            _ if query.prefix.is_empty() => text.no_children.to_owned(),
            _ => (text.no_match)(&query.prefix),
        };
        return erased(view! { <p class="body soft">{reason}</p> });
    }
    let is_unsorted = state == TableState::Unsorted;
    let order = if is_unsorted { ChildOrder::default() } else { ChildOrder::from_key(&query.sort) };
    let heading = |column: ChildColumn| {
        let href = explorer.url(&ZnodeQuery {
            sort: order.toggled(column).key(),
            offset: String::new(),
            ..query.clone()
        });
        let direction = if column != order.column {
            None
        } else if order.is_descending {
            Some("descending")
        } else {
            Some("ascending")
        };
        let class =
            if matches!(column, ChildColumn::Size | ChildColumn::Version) { "n" } else { "" };
        view! {
            <th scope="col" class=class aria-sort=direction>
                <a href=href data-noscroll="">
                    {(text.column)(column)}
                </a>
            </th>
        }
    };
    let headings = ChildColumn::iter().map(heading).collect_view();
    let page_link = |offset: u32, label: fn(u64) -> String| {
        let href = explorer.url(&ZnodeQuery {
            offset: offset.to_string(),
            sort: order.key(),
            ..query.clone()
        });
        view! {
            <a class="btn s" href=href data-noscroll="">
                {label(TABLE_PAGE_SIZE.into())}
            </a>
        }
    };
    let end = offset + rows.len() as u32;
    let previous =
        (offset > 0).then(|| page_link(offset.saturating_sub(TABLE_PAGE_SIZE), text.previous));
    let next = (end < total).then(|| page_link(end, text.next));
    let Explained { title, detail } = text.unsorted;
    let warning = is_unsorted.then(|| {
        view! {
            <div class="body">
                <Note shape=Shape::Warn title detail />
            </div>
        }
    });
    let sorted_at = if let TableState::SortedAt(at) = state { Some(at) } else { None };
    let age = sorted_at.map(|at| {
        view! {
            <span>
                {text.sorted}" "<Ago at now=at />" · "
                <a href=explorer.url(&query) data-noscroll="" on:click=move |_| explorer.load()>
                    {text.sort_again}
                </a>
            </span>
        }
    });
    let rows = rows.into_iter().map(|child| row(explorer, parent, child, now)).collect_view();
    erased(view! {
        {warning}
        <div class="scroll">
            <table class="tbl" aria-labelledby="children">
                <thead>
                    <tr>{headings}</tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </div>
        <div class="more">
            <span>{(text.range)((offset + 1).into(), end.into(), total.into())}</span>
            {age}
            <span class="row end">{previous}{next}</span>
        </div>
    })
}

fn row(explorer: Explorer, parent: &ZnodePath, child: ChildRow, now: Timestamp) -> AnyView {
    let text = &messages().znodes;
    let href = explorer.url_of(&parent.child(&child.name));
    let cells = match child.stat {
        None => erased(view! {
            <td class="dim" colspan="4">
                {text.unreadable}
            </td>
        }),
        Some(stat) => {
            let dash = || erased(view! { <Dash /> });
            let modified = if stat.mtime.ms() == 0 {
                dash()
            } else {
                erased(view! { <Ago at=stat.mtime now /> })
            };
            erased(view! {
                <td class="n">{(text.bytes)(stat.data_length.unsigned_abs().into())}</td>
                <td class="n">{stat.version.to_string()}</td>
                <td>{modified}</td>
                <td class="mono">{stat.ephemeral_owner.map_or_else(dash, erased)}</td>
            })
        }
    };
    erased(view! {
        <tr>
            <th scope="row" class="mono">
                <a href=href data-noscroll="">
                    {escape_invisible(&child.name)}
                </a>
            </th>
            {cells}
        </tr>
    })
}

/// Returns whether the pointer or the focus is on a row. On a touch screen, `:hover` lasts until
/// the next tap elsewhere.
pub fn is_in_use() -> bool {
    find(".zn .children tbody:is(:hover, :focus-within)").is_some()
}

/// Updates the values of the rows that are shown, without moving any. New rows are appended while
/// there is room.
pub fn hold_rows(mut shown: ChildTable, latest: ChildTable) -> ChildTable {
    // A row that is missing from one page of several may only have moved to another.
    if latest.rows.len() == latest.total as usize {
        shown.rows.iter_mut().for_each(|row| row.stat = None);
    }
    for row in latest.rows {
        match shown.rows.iter().position(|shown| shown.name == row.name) {
            Some(index) => shown.rows[index] = row,
            None if shown.rows.len() < TABLE_PAGE_SIZE as usize => shown.rows.push(row),
            None => {}
        }
    }
    shown.total = latest.total.max(shown.offset + shown.rows.len() as u32);
    shown
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(names: &[&str]) -> ChildTable {
        let rows =
            names.iter().map(|name| ChildRow { name: (*name).to_owned(), stat: None }).collect();
        ChildTable { rows, total: names.len() as u32, offset: 0, state: TableState::Live }
    }

    #[test]
    fn held_rows_keep_their_places() {
        assert_eq!(
            hold_rows(table(&["b", "c", "d"]), table(&["a", "d", "c"])),
            table(&["b", "c", "d", "a"])
        );
    }
}
