//! The diff before a draft is saved, and the choice after a conflict.

use std::sync::Arc;

use leptos::{prelude::*, wasm_bindgen::JsValue, web_sys::FormData};
use menagerie_i18n::Explained;
use menagerie_model::znodes::change::MAX_MERGE_BYTES;
use menagerie_view::znodes::{
    change::{
        action::ZnodeAction,
        form::{InputFormat, ZnodeForm},
    },
    page::ZnodeChangePage,
};

use super::{Draft, code_mirror, post::set_exact, remounted};
use crate::{
    adaptations::{erased, reactive},
    i18n::messages,
    ui::{Note, Shape},
};

/// Shows what saving changes. `action` is `Create` if the znode is gone. `conflict` is the preview
/// that came with the last conflict.
pub fn review(
    draft: &Draft,
    action: ZnodeAction,
    conflict: Option<Arc<ZnodeChangePage>>,
) -> AnyView {
    let text = &messages().znode_change;
    let edited = draft.text.get_untracked();
    if action == ZnodeAction::Create {
        let Explained { title, detail } = text.deleted_meanwhile;
        return erased(view! {
            <Note shape=Shape::Warn title detail />
            {diff(draft, text.data, "", &edited)}
        });
    }
    match conflict {
        Some(page) => resolve(draft.clone(), page),
        None if draft.is_modified() => diff(draft, text.your_edit, &draft.base.data, &edited),
        None => erased(view! { <p class="soft">{text.unchanged}</p> }),
    }
}

/// Nothing is preselected, so that pressing Enter twice overwrites nothing.
fn resolve(draft: Draft, page: Arc<ZnodeChangePage>) -> AnyView {
    let text = &messages().znode_change;
    let Explained { title, detail } =
        (text.conflict)(page.conflict.as_ref().map_or(0, |conflict| conflict.version));
    let theirs = diff(&draft, text.their_change, &draft.base.data, &page.form.original);
    let is_merging = RwSignal::new(false);
    let choice = move |value: &'static str, label: &'static str| {
        view! {
            <label class="check">
                <input
                    type="radio"
                    name="resolution"
                    value=value
                    required=true
                    on:change=move |_| is_merging.set(value == MERGE)
                />
                <span>{label}</span>
            </label>
        }
    };
    let merge = merged(&page).is_some().then(|| choice(MERGE, text.merge));
    let ours = reactive(move || {
        let merge = if is_merging.get() { merged(&page) } else { None };
        let saved = merge.unwrap_or_else(|| draft.text.get_untracked());
        diff(&draft, text.your_change, &page.form.original, &saved)
    });
    erased(view! {
        <Note shape=Shape::Warn title detail />
        <div class="two">{theirs}{ours}</div>
        {merge}
        {choice("overwrite", text.overwrite)}
    })
}

const MERGE: &str = "merge";

fn merged(page: &ZnodeChangePage) -> Option<String> {
    page.conflict.as_ref()?.merged.clone()
}

fn diff(draft: &Draft, title: &'static str, old: &str, new: &str) -> AnyView {
    let config = code_mirror::config(draft, title, old, new);
    remounted(move || {
        let config = config.clone();
        view! {
            <figure>
                <figcaption class="soft">{title}</figcaption>
                <znode-diff prop:config=config></znode-diff>
            </figure>
        }
    })
}

/// Adds the draft to the dialog's fields. The version is that of the diff, never a newer one.
pub fn fill(
    fields: &FormData,
    draft: &Draft,
    action: ZnodeAction,
    conflict: Option<&ZnodeChangePage>,
) -> Result<(), JsValue> {
    let is_merging = fields.get("resolution").as_string().as_deref() == Some(MERGE);
    // A merge contains the other change, so after another conflict that change is the base.
    let merge = if is_merging {
        conflict.and_then(|page| Some((page.form.original.as_str(), merged(page)?)))
    } else {
        None
    };
    let (base, saved) =
        merge.unwrap_or_else(|| (draft.base.data.as_str(), draft.text.get_untracked()));
    // JSON has to stay valid, unless the user has chosen another syntax.
    let format = match draft.base.format() {
        InputFormat::Json if draft.syntax.get_untracked() != InputFormat::Json.into_str() => {
            InputFormat::Text
        }
        format => format,
    };
    set_exact(fields, "data", &saved)?;
    fields.set_with_str("written", format.into_str())?;
    fields.set_with_str("lines", ZnodeForm::EXACT)?;
    if action == ZnodeAction::Create {
        return fields.set_with_str("name", draft.path.name());
    }
    let compared = conflict.map_or(&*draft.base, |page| &page.form);
    fields.set_with_str("version", &compared.version)?;
    fields.set_with_str("czxid", &compared.czxid)?;
    let merge_base = if base.len() <= MAX_MERGE_BYTES { base } else { "" };
    set_exact(fields, "was", merge_base)
}
