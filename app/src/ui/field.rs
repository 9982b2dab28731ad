//! A form field with its label, hint and validation error.

use leptos::prelude::*;
use menagerie_view::original::Original;

use super::{Mark, Shape};
use crate::{adaptations::textarea_text, state::use_original};

/// An option of a `<select>`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Choice {
    pub value: String,
    pub label: String,
}

/// Renders a text field, or a `<select>` if `choices` is given.
#[component]
pub fn Field(
    /// The field's name in the form, also used as its ID.
    name: &'static str,
    #[prop(into)] label: String,
    #[prop(into)] value: String,
    #[prop(optional, into)] hint: String,
    #[prop(optional, into)] placeholder: String,
    #[prop(optional)] disabled: bool,
    #[prop(default = None)] error: Option<String>,
    #[prop(optional)] choices: Option<Vec<Choice>>,
    #[prop(optional)] list: Option<Vec<String>>,
    /// The number of lines. If non-zero, the field is a `<textarea>`.
    #[prop(optional)]
    rows: u8,
) -> impl IntoView {
    let has_error = error.is_some();
    let note_id = format!("{name}-note");
    let invalid = has_error.then_some("true");
    let placeholder = (!placeholder.is_empty()).then_some(placeholder);
    let list_id = list.is_some().then(|| format!("{name}-list"));
    let control = match choices {
        Some(choices) => {
            select(name, value, choices, disabled, note_id.clone(), invalid).into_any()
        }
        None if rows > 0 => view! {
            <textarea
                class="in mono"
                id=name
                name=name
                rows=rows.to_string()
                disabled=disabled
                aria-describedby=note_id.clone()
                aria-invalid=invalid
                autocomplete="off"
                spellcheck="false"
            >
                {textarea_text(&value)}
            </textarea>
        }
        .into_any(),
        None => view! {
            <input
                class="in"
                id=name
                name=name
                value=value
                placeholder=placeholder
                disabled=disabled
                list=list_id.clone()
                aria-describedby=note_id.clone()
                aria-invalid=invalid
                autocomplete="off"
                spellcheck="false"
            />
        }
        .into_any(),
    };
    view! {
        <div class="field">
            <label for=name>{label}</label>
            {control}
            {list
                .map(|values| {
                    view! {
                        <datalist id=list_id>
                            {values
                                .into_iter()
                                .map(|value| view! { <option value=value></option> })
                                .collect_view()}
                        </datalist>
                    }
                })}
            <p class=if has_error { "err" } else { "hint" } id=note_id>
                {has_error.then(|| view! { <Mark shape=Shape::Down /> })}
                <span>{error.unwrap_or(hint)}</span>
            </p>
        </div>
    }
}

/// Renders the hidden field with the values that a form began with.
pub fn original_field(original: &Original) -> impl IntoView + use<> {
    let value = original.as_str().to_owned();
    view! { <input type="hidden" name=Original::FIELD value=value /> }
}

/// Works like [`original_field`] for a form that can come back rejected. While it shows that input,
/// it keeps the values that it began with.
pub fn kept_original_field(is_rejected: bool, current: Original) -> impl IntoView {
    let kept = use_original();
    original_field(&if is_rejected && !kept.is_unknown() { kept } else { current })
}

fn select(
    name: &'static str,
    value: String,
    choices: Vec<Choice>,
    disabled: bool,
    note_id: String,
    invalid: Option<&'static str>,
) -> impl IntoView {
    let options = choices
        .into_iter()
        .map(|choice| {
            let selected = choice.value == value;
            view! {
                <option value=choice.value selected=selected>
                    {choice.label}
                </option>
            }
        })
        .collect_view();
    view! {
        <select
            class="in"
            id=name
            name=name
            disabled=disabled
            aria-describedby=note_id
            aria-invalid=invalid
        >
            {options}
        </select>
    }
}
