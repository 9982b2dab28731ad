//! The tree's rows: a znode, and the pager of a long child list.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::{CHILDREN_PAGE_SIZE, ChildrenPage, ZnodeQuery};

use crate::{
    i18n::messages,
    pages::znodes::label::{MAX_INDENT, label},
};

/// A znode's row.
#[component]
pub fn Entry(
    name: EnsembleName,
    depth: usize,
    path: ZnodePath,
    children: Option<i32>,
    ephemeral: bool,
    open: bool,
    current: bool,
) -> impl IntoView {
    let href = routes::znode(&name, path.as_str()).to_string();
    let title = escape_invisible(path.as_str());
    view! {
        <li data-d=depth.min(MAX_INDENT).to_string()>
            <a href=href aria-current=current.then_some("page") title=title>
                {label(&path, children, ephemeral, open, false)}
            </a>
        </li>
    }
}

/// The pager and prefix filter of a child list.
#[component]
pub fn ChildPager(
    name: EnsembleName,
    depth: usize,
    level: ChildrenPage,
    prefix: String,
) -> impl IntoView {
    let text = &messages().znodes;
    let query = ZnodeQuery {
        path: level.path.to_string(),
        prefix: prefix.clone(),
        ..ZnodeQuery::default()
    };
    let from = level.offset;
    let count = level.children.len() as u32;
    let page_url = |offset: u32| {
        routes::znodes(&name, &ZnodeQuery { offset: offset.to_string(), ..query.clone() })
            .to_string()
    };
    let previous = (from > 0).then(|| page_url(from.saturating_sub(CHILDREN_PAGE_SIZE)));
    let next = (from + count < level.total).then(|| page_url(from + count));
    let has_filter = level.total > CHILDREN_PAGE_SIZE || !prefix.is_empty();
    let summary = match (count, prefix.is_empty()) {
        _ if !level.is_listed => text.unlisted.to_owned(),
        (0, true) => text.no_children.to_owned(),
        (0, false) => (text.no_match)(&prefix),
        _ => (text.range)((from + 1).into(), (from + count).into(), level.total.into()),
    };
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <li class="pager" data-d=depth.min(MAX_INDENT).to_string()>
            {has_filter
                .then(|| {
                    view! {
                        <form class="row" method="get" action=action>
                            <input type="hidden" name="path" value=level.path.to_string() />
                            <label>
                                <span class="vh">{text.prefix}</span>
                                <input
                                    class="in"
                                    name="prefix"
                                    value=prefix.clone()
                                    placeholder=text.prefix
                                    autocomplete="off"
                                />
                            </label>
                        </form>
                    }
                })}
            <span class="row dim">
                {summary}
                {previous
                    .map(|href| {
                        view! {
                            <a class="btn s" href=href>
                                {(text.previous)(CHILDREN_PAGE_SIZE.into())}
                            </a>
                        }
                    })}
                {next
                    .map(|href| {
                        view! {
                            <a class="btn s" href=href>
                                {(text.next)(CHILDREN_PAGE_SIZE.into())}
                            </a>
                        }
                    })}
            </span>
        </li>
    }
}
