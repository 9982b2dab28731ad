//! The table of operations. Its footer offers a refresh when the list has changed.

use leptos::prelude::*;
use menagerie_model::operation::page::{OperationQuery, OperationsPage};
use menagerie_routes as routes;

use super::{
    row::{Columns, Row},
    state::PageState,
};
use crate::{i18n::messages, ui::Pager};

/// Must match the server's page size.
const PAGE_SIZE: u32 = 50;

#[component]
pub fn Table(page: OperationsPage, state: PageState, query: OperationQuery, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().operation;
    let (rows, now) = (page.rows.len() as u32, page.now);
    let offset = page.page.saturating_sub(1) * PAGE_SIZE;
    let page_url = |page: u32| routes::operations(&OperationQuery { page: page.to_string(), ..query.clone() }).to_string();
    let previous = (page.page > 1).then(|| page_url(page.page - 1));
    let next = (offset + rows < page.matched).then(|| page_url(page.page + 1));
    let lines = state.rows.iter().map(|row| view! { <Row row=*row now/> }).collect_view();
    let middle = move || view! { <RefreshLink state=state.clone() query=query.clone() refetch/> };
    view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.caption>
            <table class="tbl">
                <caption class="vh">{text.caption}</caption>
                <Columns/>
                <tbody>{lines}</tbody>
            </table>
        </div>
        <Pager summary=(text.range)((offset + 1).into(), (offset + rows).into(), page.matched.into()) previous next middle/>
    }
}

/// A link that refreshes the list, with the number of operations added or removed since it loaded.
#[component]
pub fn RefreshLink(state: PageState, query: OperationQuery, refetch: Callback<()>) -> impl IntoView {
    let href = routes::operations(&query).to_string();
    let refresh = move |ev: leptos::ev::MouseEvent| {
        ev.prevent_default();
        refetch.run(());
    };
    move || {
        let n = state.changes.try_get().unwrap_or_default();
        (n > 0).then(|| view! { <a href=href.clone() on:click=refresh>{(messages().operation.show_changes)(n.into())}</a> })
    }
}
