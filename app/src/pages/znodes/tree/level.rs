//! The tree's rows: a znode, and the pager of a long child list.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::{
    EnsembleName,
    live::Moved,
    znode::{CHILDREN_PAGE, ChildrenPage, ZnodePath, ZnodeQuery, visible},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::Watched,
    ui::{Icon, IconName, drawn},
};

/// The number of characters at the end of a long name that are never truncated, because they may be a sequence number.
const TAIL: usize = 10;
/// Names up to this length aren't split.
const SHORT: usize = 28;
/// Deeper levels get the same indentation as this one.
const DEEPEST: usize = 8;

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
    znode: Watched,
) -> impl IntoView {
    let href = routes::znode(&name, path.as_str()).to_string();
    let icon = match (ephemeral, children) {
        (true, _) => IconName::Bolt,
        (_, Some(0)) if depth > 0 => IconName::File,
        _ => IconName::Folder,
    };
    let fold = (children != Some(0) && !ephemeral).then(|| {
        let icon = if open { IconName::Down } else { IconName::Right };
        view! { <Icon name=icon/> }
    });
    let text = if depth == 0 { "/".to_owned() } else { visible(path.name()) };
    let (head, tail) = split(&text);
    let count = children.filter(|n| *n > 0).map(|n| thousands(n.unsigned_abs().into()));
    let kind = ephemeral.then(|| view! { <span class="vh">" " {words().znodes.ephemeral}</span> });
    let title = visible(path.as_str());
    let mark = drawn(move || {
        let moved = znode.news.with(|news| news.as_ref()?.moved.iter().find(|(own, _)| *own == path).map(|(_, moved)| *moved));
        let w = &words().znodes;
        moved.map(|moved| view! { <span class="moved">{if moved == Moved::Gone { w.gone_mark } else { w.changed_mark }}</span> })
    });
    view! {
        <li data-d=depth.min(DEEPEST).to_string()>
            <a href=href aria-current=current.then_some("page") title=title>
                <span class="ch">{fold}</span>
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
fn split(name: &str) -> (String, Option<String>) {
    let letters: Vec<char> = name.chars().collect();
    if letters.len() <= SHORT {
        return (name.to_owned(), None);
    }
    let (head, tail) = letters.split_at(letters.len() - TAIL);
    (head.iter().collect(), Some(tail.iter().collect()))
}

/// The pager and prefix filter of a child list.
#[component]
pub fn Pages(name: EnsembleName, depth: usize, level: ChildrenPage, prefix: String) -> impl IntoView {
    let w = &words().znodes;
    let query = ZnodeQuery { path: level.path.to_string(), prefix: prefix.clone(), ..ZnodeQuery::default() };
    let (from, shown) = (level.offset, level.children.len() as u32);
    let at = |offset: u32| routes::znodes(&name, &ZnodeQuery { offset: offset.to_string(), ..query.clone() }).to_string();
    let previous = (from > 0).then(|| at(from.saturating_sub(CHILDREN_PAGE)));
    let next = (from + shown < level.total).then(|| at(from + shown));
    let long = level.total > CHILDREN_PAGE || !prefix.is_empty();
    let said = match (shown, prefix.is_empty()) {
        (0, true) => w.no_children.to_owned(),
        (0, false) => (w.no_match)(&prefix),
        _ => (w.range)((from + 1).into(), (from + shown).into(), level.total.into()),
    };
    let action = routes::znodes(&name, &ZnodeQuery::default()).to_string();
    view! {
        <li class="pager" data-d=depth.min(DEEPEST).to_string()>
            {long.then(|| view! {
                <form class="row" method="get" action=action>
                    <input type="hidden" name="path" value=level.path.to_string()/>
                    <label><span class="vh">{w.prefix}</span><input class="in" name="prefix" value=prefix.clone() placeholder=w.prefix autocomplete="off"/></label>
                </form>
            })}
            <span class="row dim">
                {said}
                {previous.map(|href| view! { <a class="btn s" href=href>{(w.previous)(CHILDREN_PAGE.into())}</a> })}
                {next.map(|href| view! { <a class="btn s" href=href>{(w.next)(CHILDREN_PAGE.into())}</a> })}
            </span>
        </li>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_names_keep_their_tail() {
        let (head, tail) = split("_c_0b7f2c41-90d2-4b1e-lock-0003127630");
        assert_eq!((head.as_str(), tail.as_deref()), ("_c_0b7f2c41-90d2-4b1e-lock-", Some("0003127630")));
        assert_eq!(split("ids"), ("ids".into(), None));
    }
}
