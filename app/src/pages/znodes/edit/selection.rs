//! The deletion of several znodes. Each is a change of its own, with its own preview, confirmation
//! and undo.

use leptos::{prelude::*, wasm_bindgen::JsValue, web_sys::FormData};
use menagerie_model::znodes::{ZnodePath, escape_invisible};
use menagerie_view::znodes::{change::action::ZnodeAction, page::ZnodeChangePage};

use crate::{
    adaptations::erased,
    i18n::messages,
    pages::znodes::change::{fields, warnings},
};

/// Drops repeated paths, and those that go with a selected ancestor.
pub fn roots(paths: &[ZnodePath]) -> Vec<ZnodePath> {
    let mut roots: Vec<ZnodePath> = Vec::new();
    for path in paths {
        if !roots.iter().any(|root| root.contains(path)) {
            roots.retain(|root| !path.contains(root));
            roots.push(path.clone());
        }
    }
    roots
}

/// Lists the znodes, and asks to confirm their total.
pub fn confirmation(pages: &[ZnodeChangePage]) -> AnyView {
    let text = &messages().znode_change;
    let total: u64 =
        pages.iter().map(|page| page.subtree.as_ref().map_or(1, |subtree| subtree.count)).sum();
    let rows: Vec<AnyView> =
        pages.iter().enumerate().map(|(index, page)| row(index, page)).collect();
    let accept_loss =
        pages.iter().any(fields::is_undo_uncertain).then(|| fields::accept_loss(false));
    erased(view! {
        <div class="paths" tabindex="0" role="region" aria-label=text.subtree>
            <ul class="stack tight">{rows}</ul>
        </div>
        <label class="check">
            <input type="checkbox" name="below" value="yes" required=true />
            <span>{(text.recursive)(ZnodeAction::Delete, total)}</span>
        </label>
        {accept_loss}
    })
}

fn row(index: usize, page: &ZnodeChangePage) -> AnyView {
    let text = &messages().znode_change;
    let typed_name = page.owner.is_some().then(|| {
        let label = (text.confirm_name)(page.path.name());
        view! {
            <label>
                {label}
                <input class="in" name=format!("typed-{index}") required=true autocomplete="off" />
            </label>
        }
    });
    let summary = page.subtree.as_ref().map(text.subtree_summary);
    erased(view! {
        <li class="stack tight">
            <p class="row">
                <span class="mono">{escape_invisible(page.path.as_str())}</span>
                <span class="soft">{summary}</span>
            </p>
            {warnings(page)}
            {typed_name}
        </li>
    })
}

/// Turns the dialog's fields into those of the znode in row `index`.
pub fn fill(fields: &FormData, index: usize, page: &ZnodeChangePage) -> Result<(), JsValue> {
    if page.subtree.is_none() {
        fields.delete("below");
    }
    fields.set_with_str(
        "typed",
        &fields.get(&format!("typed-{index}")).as_string().unwrap_or_default(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn roots_drop_descendants_and_repeats() {
        let paths = ["/a/x", "/ab", "/a", "/a/y/z", "/ab", "/b/c"]
            .map(|path| ZnodePath::parse(path).unwrap());
        assert_eq!(
            roots(&paths).iter().map(ZnodePath::as_str).collect::<Vec<_>>(),
            ["/ab", "/a", "/b/c"]
        );
    }
}
