//! The choice of size: the presets that the policies allow, or a custom size.

use leptos::prelude::*;
use menagerie_model::{IntoEnumIterator, actions::create::Preset, self_service::policy::Rule};
use menagerie_view::actions::{
    create::{CreateForm, preset::CUSTOM_SIZE},
    pages::CreatePage,
};

use crate::{i18n::messages, ui::Panel};

/// A choice that isn't allowed stays while it is selected, so that the form keeps its input. The
/// review says which rule refuses it.
#[component]
pub fn Presets(page: CreatePage) -> impl IntoView {
    let text = &messages().create;
    let selected = page.form.selected_preset();
    let presets = Preset::iter().filter_map(|preset| {
        let rule = if page.presets.contains(&preset) { Rule::Free } else { Rule::Forbidden };
        size_choice(
            preset.into_str(),
            (text.preset)(preset),
            (text.preset_hint)(preset).to_owned(),
            rule,
            selected == Some(preset),
        )
    });
    let hint = if selected.is_none() {
        (text.custom_sizes)(&page.form)
    } else {
        text.custom_hint.to_owned()
    };
    // The defaults are smaller than any preset, so they come first and say so.
    let defaults = CreateForm::default();
    let is_minimal = page.form.cpu == defaults.cpu
        && page.form.memory == defaults.memory
        && page.form.storage == defaults.storage;
    let label = if is_minimal { text.minimal } else { text.custom };
    let choices = size_choice(CUSTOM_SIZE, label, hint, page.custom_size, selected.is_none())
        .into_iter()
        .chain(presets)
        .collect_view();
    view! {
        <Panel id="size" title=text.size>
            <fieldset class="field body">
                <legend class="vh">{text.size}</legend>
                <div class="pick p3">{choices}</div>
            </fieldset>
        </Panel>
    }
}

fn size_choice(
    key: &'static str,
    name: &'static str,
    hint: String,
    rule: Rule,
    is_selected: bool,
) -> Option<AnyView> {
    let note = (rule != Rule::Free)
        .then(|| view! { <strong class="small">{(messages().policy.rule)(rule)}</strong> });
    let choice = view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="preset"
                    value=key
                    checked=is_selected
                    on:change=move |_| show_sizes(key)
                />
                {name}
            </b>
            <span class="soft small">{hint}</span>
            {note}
        </label>
    };
    (is_selected || rule != Rule::Forbidden).then(|| choice.into_any())
}

/// Opens the section that has the fields of a custom size.
fn show_sizes(chosen: &str) {
    if chosen == CUSTOM_SIZE
        && let Some(advanced) = document().get_element_by_id("advanced")
    {
        // The name is valid, so this can't fail.
        let _ = advanced.set_attribute("open", "");
    }
}
