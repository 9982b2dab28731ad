//! The content of a znode's row in a tree.

use leptos::prelude::*;
use menagerie_i18n::number::thousands;
use menagerie_model::znodes::{ZnodePath, escape_invisible};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Icon, IconName},
};

/// The number of characters at the end of a long name that are never truncated, because they may be
/// a sequence number.
const TAIL_LEN: usize = 10;
/// Names up to this length aren't split.
const MAX_UNSPLIT_LEN: usize = 28;
/// Deeper levels get the same indentation as this one.
pub const MAX_INDENT: usize = 12;

pub fn label(
    path: &ZnodePath,
    children: Option<i32>,
    ephemeral: bool,
    open: bool,
    is_changed: bool,
) -> AnyView {
    let depth = path.depth();
    let icon = match (ephemeral, children) {
        (true, _) => IconName::Bolt,
        (_, Some(0)) if depth > 0 => IconName::File,
        _ => IconName::Folder,
    };
    let chevron = (children != Some(0) && !ephemeral).then(|| {
        let icon = if open { IconName::Down } else { IconName::Right };
        view! { <Icon name=icon /> }
    });
    let label = if depth == 0 { "/".to_owned() } else { escape_invisible(path.name()) };
    let (head, tail) = split_name(&label);
    let count = children.filter(|n| *n > 0).map(|n| thousands(n.unsigned_abs().into()));
    let kind =
        ephemeral.then(|| view! { <span class="vh">" " {messages().znodes.ephemeral}</span> });
    erased(view! {
        <span class="ch">{chevron}</span>
        <Icon name=icon />
        <span class="cut">{head}</span>
        {tail.map(|tail| view! { <span class="tail">{tail}</span> })}
        {kind}
        {is_changed.then(|| view! { <span class="moved">{messages().znodes.changed_mark}</span> })}
        <span class="count">{count}</span>
    })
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_names_keep_their_tail() {
        let (head, tail) = split_name("_c_0b7f2c41-90d2-4b1e-lock-0003127630");
        assert_eq!(
            (head.as_str(), tail.as_deref()),
            ("_c_0b7f2c41-90d2-4b1e-lock-", Some("0003127630"))
        );
        assert_eq!(split_name("ids"), ("ids".into(), None));
    }
}
