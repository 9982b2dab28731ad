//! The form that deletes a znode's children, with their filter and its preview.

use leptos::prelude::*;
use menagerie_model::{form_field::Field as FieldName, znodes::escape_invisible};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    change::{clear::ClearPreview, form::ZnodeForm},
    page::ZnodeChangePage,
};

use super::{
    InvalidField,
    fields::{confirmations, field_error, hidden_values, reason},
    is_forbidden, policy_fields,
};
use crate::{
    adaptations::{erased, reactive},
    components::submit_label,
    i18n::messages,
    ui::Field,
};

#[component]
pub fn ClearForm(page: ZnodeChangePage, invalid: InvalidField) -> impl IntoView {
    let text = &messages().znode_clear;
    let invalid = invalid.or_else(|| page.form.clear_filter().err());
    // Whether the filter differs from the one that was previewed.
    let is_edited = RwSignal::new(false);
    let url = routes::znode_change(&page.ensemble, page.action, page.path.as_str());
    let hidden = hidden_values(&page).into_iter().chain([
        ("previewed", page.form.filter_key()),
        ("previewed_at", page.form.previewed_at.clone()),
    ]);
    let hidden = hidden
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    let children = page.stat.num_children.unsigned_abs().into();
    let status = page
        .clear
        .clone()
        .map(|preview| reactive(move || status(is_edited.get(), &preview, children)));
    let deletable =
        page.clear.as_ref().filter(|preview| preview.children > 0 || preview.is_partial);
    let confirmation = deletable.map(|preview| {
        erased(view! {
            {confirmations(&page)}
            {reason(&page, &invalid)}
            {policy_fields(&page)}
            {delete_button(&page, preview, is_edited)}
        })
    });
    // Enter presses a form's first button, so this one stays before the one that deletes.
    let preview_button = view! {
        <button class="btn" name="preview" value="yes">
            {text.preview}
        </button>
    };
    let back = routes::znode(&page.ensemble, page.path.as_str()).to_string();
    let label = (messages().znode_change.title)(page.action, page.path.as_str());
    view! {
        <form
            class="panel"
            method="post"
            enctype="multipart/form-data"
            action=url.to_string()
            aria-label=label
        >
            <div class="body stack">
                {hidden} <fieldset class="stack" on:input=move |_| is_edited.set(true)>
                    <legend>{text.filter}</legend>
                    {filter_fields(&page.form, &invalid)}
                </fieldset> <p class="soft">{text.hint}</p> <div class="row">{preview_button}</div>
                <div class="stack" role="status">
                    {status}
                </div> {confirmation} <div class="row">
                    <a class="btn plain" data-key="Escape" href=back>
                        {text.back}
                    </a>
                </div>
            </div>
        </form>
    }
}

fn field_label(field: FieldName) -> &'static str {
    (messages().problem.field)(field)
}

fn filter_fields(form: &ZnodeForm, invalid: &InvalidField) -> AnyView {
    let text = &messages().znode_clear;
    let field = |name: &'static str, field: FieldName, value: &str, hint: &'static str| {
        view! {
            <Field
                name
                label=field_label(field)
                value=value.to_owned()
                hint
                error=field_error(invalid, field)
            />
        }
    };
    erased(view! {
        {filter_checkbox("no_children", form.no_children, text.no_children)}
        {filter_checkbox("no_data", form.no_data, text.no_data)}
        {field("older_than", FieldName::OlderThan, &form.older_than, text.older_than_hint)}
        <div class="pair">
            {field(
                "name_pattern",
                FieldName::NamePattern,
                &form.name_pattern,
                text.name_pattern_hint,
            )}
            {field("keep_newest", FieldName::KeepNewest, &form.keep_newest, text.keep_newest_hint)}
        </div>
    })
}

fn filter_checkbox(name: &'static str, is_checked: bool, label: &'static str) -> impl IntoView {
    view! {
        <label class="check">
            <input type="checkbox" name=name value="yes" checked=is_checked />
            <span>{label}</span>
        </label>
    }
}

/// Renders the preview. `children` is the number of all children.
fn status(is_edited: bool, preview: &ClearPreview, children: u64) -> AnyView {
    let text = &messages().znode_clear;
    if is_edited {
        return erased(view! { <p>{text.outdated}</p> });
    }
    erased(view! {
        <p>{(text.children_left)(children)}</p>
        <p>
            <strong>{(text.summary)(preview)}</strong>
        </p>
        {samples(preview)}
    })
}

fn samples(preview: &ClearPreview) -> Option<AnyView> {
    preview.samples.first()?;
    let paths = preview
        .samples
        .iter()
        .map(|path| view! { <li>{escape_invisible(path.as_str())}</li> })
        .collect_view();
    let more = preview.children.saturating_sub(preview.samples.len() as u64);
    let more = (more > 0)
        .then(|| view! { <li class="soft">{(messages().znode_change.subtree_more)(more)}</li> });
    Some(erased(view! {
        <div class="paths" tabindex="0" role="region" aria-label=messages().znode_clear.samples>
            <ul class="mono">{paths}{more}</ul>
        </div>
    }))
}

fn delete_button(
    page: &ZnodeChangePage,
    preview: &ClearPreview,
    is_edited: RwSignal<bool>,
) -> AnyView {
    let text = &messages().znode_change;
    let label = submit_label(page.policy.as_ref(), (messages().znode_clear.delete_all)(preview));
    let is_forbidden = is_forbidden(page);
    let undoable =
        page.no_undo.is_none().then(|| view! { <span class="dim">{text.undoable}</span> });
    erased(view! {
        <div class="row">
            <button class="btn primary danger" disabled=move || is_forbidden || is_edited.get()>
                {label}
            </button>
            {undoable}
        </div>
    })
}
