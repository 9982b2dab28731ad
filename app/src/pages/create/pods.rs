//! Optional pod template fields for a new ensemble. Few ensembles need them, so they are collapsed unless one has a value.

use leptos::prelude::*;
use menagerie_model::action::{
    create::{CreateForm, Field as FieldName},
    forms::CreatePage,
    pod_template::{CurrentPodField, PodKey, PodValueFormat},
};

use super::form::field_error;
use crate::{
    i18n::messages,
    ui::{Choice, Field, Icon, IconName, Panel},
};

/// The height of a multi-line field.
const ROWS: u8 = 3;

#[component]
pub fn PodFields(page: CreatePage) -> impl IntoView {
    let text = &messages().pod_template;
    let has_input = page.form.pod_form().inputs.iter().any(|input| !input.value.trim().is_empty());
    let field = |key: PodKey, value: fn(&CreateForm) -> &String| pod_field(&page, key, value(&page.form).clone());
    let fields = [
        field(PodKey::NodeSelector, |form| &form.node_selector),
        field(PodKey::Tolerations, |form| &form.tolerations),
        field(PodKey::AntiAffinity, |form| &form.anti_affinity),
        field(PodKey::Labels, |form| &form.labels),
        field(PodKey::Annotations, |form| &form.annotations),
    ];
    view! {
        <Panel id="pods" title=text.title note=text.optional>
            <details class="command body" open=has_input>
                <summary><Icon name=IconName::Right/>{text.more}</summary>
                <div class="g3">{fields.into_iter().collect_view()}</div>
            </details>
        </Panel>
    }
}

fn pod_field(page: &CreatePage, key: PodKey, value: String) -> AnyView {
    let text = &messages().pod_template;
    let name = key.key();
    let label = (text.label)(key);
    let hint = (text.hint)(&CurrentPodField { key, value: None, refused: None });
    let error = field_error(&page.errors, FieldName::Pod(key));
    match key.format() {
        PodValueFormat::OneOf(options) => {
            let default_choice = Choice { value: String::new(), label: text.default_choice.into() };
            let options = options.iter().map(|variant| Choice { value: (*variant).into(), label: (text.choice)(key, variant) });
            let choices: Vec<Choice> = std::iter::once(default_choice).chain(options).collect();
            view! { <Field name label value hint error=error choices/> }.into_any()
        }
        _ => view! { <Field name label value hint error=error rows=ROWS/> }.into_any(),
    }
}
