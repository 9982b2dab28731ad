//! Asks for a new confirmation when a znode has changed while its dialog was open.

use leptos::prelude::*;
use menagerie_model::{IntoEnumIterator, znodes::change::QuotaLimit};
use menagerie_view::znodes::{change::action::ZnodeAction, page::ZnodeChangePage};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Note, Shape},
};

/// Shows the values that the edits would be applied to. The check box starts empty, so that
/// pressing Enter twice changes nothing.
pub fn confirmation(message: String, current: &ZnodeChangePage) -> AnyView {
    let text = &messages().znode_change;
    let lines: Vec<String> = match current.action {
        ZnodeAction::Acl => current.form.acl.lines().map(str::to_owned).collect(),
        ZnodeAction::Quota => QuotaLimit::iter()
            .filter(|limit| !current.form.limit(*limit).is_empty())
            .map(|limit| format!("{}: {}", (text.limit)(limit), current.form.limit(limit)))
            .collect(),
        _ => Vec::new(),
    };
    let items: Vec<_> = lines.into_iter().map(|line| view! { <li>{line}</li> }).collect();
    let values = (!items.is_empty()).then(|| {
        view! {
            <figure>
                <figcaption class="soft">{text.current_values}</figcaption>
                <ul class="mono">{items}</ul>
            </figure>
        }
    });
    erased(view! {
        <Note shape=Shape::Warn title=message detail=text.stale_advice />
        {values}
        <label class="check">
            <input type="checkbox" name="resolution" required=true />
            <span>{text.accept_stale}</span>
        </label>
    })
}
