//! Pickers for names that aren't part of a page's data. They fill after hydration; without scripts,
//! the user types the name.

use leptos::{
    html, prelude::*, task::spawn_local, wasm_bindgen::JsCast, web_sys::HtmlTextAreaElement,
};
use menagerie_view::fleet::search::NameKind;

use crate::{adaptations::reactive, i18n::messages, server_fns};

/// Fetches the names that the user may see. They stay empty if that fails.
pub fn use_names(kind: NameKind) -> RwSignal<Vec<String>> {
    let names = RwSignal::new(Vec::new());
    Effect::new(move |_| {
        spawn_local(async move {
            names.try_set(server_fns::list_names(kind).await.unwrap_or_default());
        });
    });
    names
}

/// The suggestions for inputs whose `list` is `id`.
#[component]
pub fn KnownNames(id: &'static str, kind: NameKind) -> impl IntoView {
    let names = use_names(kind);
    let options = reactive(move || {
        names
            .get()
            .into_iter()
            .map(|name| view! { <option value=name></option> })
            .collect::<Vec<_>>()
    });
    view! { <datalist id=id>{options}</datalist> }
}

/// Appends a chosen name to the `<textarea>` with the ID `target`.
#[component]
pub fn NamePicker(target: &'static str, names: RwSignal<Vec<String>>) -> impl IntoView {
    let text = &messages().lists;
    let choice = NodeRef::<html::Select>::new();
    let insert = move |_| {
        let field = document()
            .get_element_by_id(target)
            .and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok());
        if let (Some(field), Some(choice)) = (field, choice.get_untracked()) {
            field.set_value(&with_line(&field.value(), &choice.value()));
            choice.set_value("");
        }
    };
    let options = reactive(move || {
        names.get().into_iter().map(|name| view! { <option>{name}</option> }).collect::<Vec<_>>()
    });
    view! {
        <div class="name-picker">
            <select class="in" aria-label=text.choose aria-controls=target node_ref=choice>
                <option value="">{text.choose}</option>
                {options}
            </select>
            <button type="button" class="btn" on:click=insert>
                {text.insert}
            </button>
        </div>
    }
}

fn with_line(text: &str, name: &str) -> String {
    if name.is_empty() || text.lines().any(|line| line.trim() == name) {
        return text.to_owned();
    }
    format!("{}\n{name}", text.trim_end()).trim_start().to_owned()
}

#[cfg(test)]
mod tests {
    use super::with_line;

    #[test]
    fn name_is_appended_once_after_typed_lines() {
        for (text, name, expected) in [
            ("", "mei", "mei"),
            ("meiling\n", "mei", "meiling\nmei"),
            ("mei \nli", "mei", "mei \nli"),
            ("li", "", "li"),
        ] {
            assert_eq!(with_line(text, name), expected);
        }
    }
}
