//! The tree's rows: a znode, and the pager of a long child list.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    live::ZnodeRowChange,
    znode::{CHILDREN_PAGE_SIZE, ChildrenPage, ZnodePath, ZnodeQuery, escape_invisible},
};
use menagerie_routes as routes;

use crate::{
    components::WatchedZnode,
    i18n::messages,
    ui::{Icon, IconName, reactive},
};

/// The number of characters at the end of a long name that are never truncated, because they may be a sequence number.
const TAIL_LEN: usize = 10;
/// Names up to this length aren't split.
const MAX_UNSPLIT_LEN: usize = 28;
/// Deeper levels get the same indentation as this one.
const MAX_INDENT: usize = 8;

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
    znode: WatchedZnode,
) -> impl IntoView {
    let href = routes::znode(&name, path.as_str()).to_string();
    let icon = match (ephemeral, children) {
        (true, _) => IconName::Bolt,
        (_, Some(0)) if depth > 0 => IconName::File,
        _ => IconName::Folder,
    };
    let chevron = (children != Some(0) && !ephemeral).then(|| {
        let icon = if open { IconName::Down } else { IconName::Right };
        view! { <Icon name=icon/> }
    });
    let label = if depth == 0 { "/".to_owned() } else { escape_invisible(path.name()) };
    let (head, tail) = split_name(&label);
    let count = children.filter(|n| *n > 0).map(|n| thousands(n.unsigned_abs().into()));
    let kind = ephemeral.then(|| view! { <span class="vh">" " {messages().znodes.ephemeral}</span> });
    let title = escape_invisible(path.as_str());
    let mark = reactive(move || {
        let change = znode
            .latest
            .with(|update| update.as_ref()?.changed.iter().find(|(changed_path, _)| *changed_path == path).map(|(_, change)| *change));
        let text = &messages().znodes;
        change.map(|change| view! { <span class="moved">{if change == ZnodeRowChange::Gone { text.deleted_mark } else { text.changed_mark }}</span> })
    });
    view! {
        <li data-d=depth.min(MAX_INDENT).to_string()>
            <a href=href aria-current=current.then_some("page") title=title>
                <span class="ch">{chevron}</span>
                <Icon name=icon/>
                <span class="cut">{head}</span>
                {tail.map(|tail| view! { <span class="tail">{tail}</span> })}
                {kind}
                {mark}
                <span class="count">{count}</span>
            </a>
        </li>
    }
}

/// Splits a long name in two, so that it is truncated in the middle.
fn split_name(name: &str) -> (String, Option<String>) {
    let chars: Vec<char> = name.chars().collect();
    if chars.len() <= MAX_UNSPLIT_LEN {
        return (name.to_owned(), None);
    }
    let (head, tail) = chars.split_at(chars.len() - TAIL_LEN);
    (head.iter().collect(), Some(tail.iter().collect()))
}

/// The pager and prefix filter of a child list.
#[component]
pub fn ChildPager(name: EnsembleName, depth: usize, level: ChildrenPage, prefix: String) -> impl IntoView {
    let text = &messages().znodes;
    let query = ZnodeQuery { path: level.path.to_string(), prefix: prefix.clone(), ..ZnodeQuery::default() };
    let from = level.offset;
    let count = level.children.len() as u32;
    let page_url = |offset: u32| routes::znodes(&name, &ZnodeQuery { offset: offset.to_string(), ..query.clone() }).to_string();
    let previous = (from > 0).then(|| page_url(from.saturating_sub(CHILDREN_PAGE_SIZE)));
    let next = (from + count < level.total).then(|| page_url(from + count));
    let has_filter = level.total > CHILDREN_PAGE_SIZE || !prefix.is_empty();
    let summary = match (count, prefix.is_empty()) {
        (0, true) => text.no_children.to_owned(),
        (0, false) => (text.no_match)(&prefix),
        _ => (text.range)((from + 1).into(), (from + count).into(), level.total.into()),
    };
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <li class="pager" data-d=depth.min(MAX_INDENT).to_string()>
            {has_filter.then(|| view! {
                <form class="row" method="get" action=action>
                    <input type="hidden" name="path" value=level.path.to_string()/>
                    <label><span class="vh">{text.prefix}</span><input class="in" name="prefix" value=prefix.clone() placeholder=text.prefix autocomplete="off"/></label>
                </form>
            })}
            <span class="row dim">
                {summary}
                {previous.map(|href| view! { <a class="btn s" href=href>{(text.previous)(CHILDREN_PAGE_SIZE.into())}</a> })}
                {next.map(|href| view! { <a class="btn s" href=href>{(text.next)(CHILDREN_PAGE_SIZE.into())}</a> })}
            </span>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_names_keep_their_tail() {
        let (head, tail) = split_name("_c_0b7f2c41-90d2-4b1e-lock-0003127630");
        assert_eq!((head.as_str(), tail.as_deref()), ("_c_0b7f2c41-90d2-4b1e-lock-", Some("0003127630")));
        assert_eq!(split_name("ids"), ("ids".into(), None));
    }
}
