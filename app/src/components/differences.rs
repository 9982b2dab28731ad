//! A table of the znodes that differ between two trees, with a checkbox for each one that can be
//! copied.

use leptos::prelude::*;
use menagerie_model::znodes::escape_invisible;
use menagerie_view::znodes::compare::Difference;

use crate::i18n::messages;

/// The table. It must be inside a form.
#[component]
pub fn Differences(
    rows: Vec<Difference>,
    #[prop(into)] source: String,
    #[prop(into)] target: String,
    can_copy: bool,
    /// The paths whose rows begin ticked.
    #[prop(optional)]
    selected: Vec<String>,
) -> impl IntoView {
    let text = &messages().znode_compare;
    let rows = rows
        .into_iter()
        .map(|row| {
            let is_selected = selected.contains(&row.relative_path);
            difference_row(row, can_copy, is_selected)
        })
        .collect_view();
    view! {
        <section class="panel scroll">
            <table class="tbl">
                <caption class="vh">{text.caption}</caption>
                <thead>
                    <tr>
                        <th scope="col">{text.path}</th>
                        <th scope="col" class="n">
                            {source}
                        </th>
                        <th scope="col" class="n">
                            {target}
                        </th>
                    </tr>
                </thead>
                <tbody>{rows}</tbody>
            </table>
        </section>
    }
}

/// Renders a row. A znode that is missing from the source can't be copied, so it has no checkbox.
fn difference_row(row: Difference, can_copy: bool, is_selected: bool) -> impl IntoView {
    let text = &messages().znode_compare;
    let size = |bytes: Option<u64>| match bytes {
        Some(bytes) => (messages().znodes.bytes)(bytes),
        None => text.missing.to_owned(),
    };
    let path = if row.relative_path.is_empty() {
        "/".to_owned()
    } else {
        escape_invisible(&row.relative_path)
    };
    let checkbox = (can_copy && row.bytes.is_some()).then(|| {
        view! {
            <input
                type="checkbox"
                name="on"
                value=row.relative_path.clone()
                checked=is_selected
                aria-label=(text.select)(&path)
            />
            " "
        }
    });
    view! {
        <tr>
            <th scope="row" class="mono">
                {checkbox}
                {path}
            </th>
            <td class="n">{size(row.bytes)}</td>
            <td class="n">{size(row.other_bytes)}</td>
        </tr>
    }
}
