//! The form's fields, each with its value, hint and validation error.

use leptos::prelude::*;
use menagerie_model::{
    actions::pod_template::{PodKey, PodValueFormat, ReadOnlyReason},
    form_field::Field as FieldName,
};
use menagerie_view::actions::{pages::PodTemplatePage, pod_template::CurrentPodField};

use super::super::create::field_error;
use crate::{
    i18n::messages,
    ui::{Choice, Field, Panel},
};

const RESOURCES: [PodKey; 4] = [PodKey::Cpu, PodKey::Memory, PodKey::HeapMb, PodKey::CpuLimit];
const SCHEDULING: [PodKey; 5] = [
    PodKey::NodeSelector,
    PodKey::NodeAffinity,
    PodKey::Tolerations,
    PodKey::AntiAffinity,
    PodKey::ZoneSpread,
];
const METADATA: [PodKey; 2] = [PodKey::Labels, PodKey::Annotations];
const LOG: [PodKey; 4] =
    [PodKey::LogLevel, PodKey::LogFormat, PodKey::LogCollection, PodKey::JvmOptions];
const IDENTITY: [PodKey; 4] =
    [PodKey::ImagePullSecrets, PodKey::PriorityClass, PodKey::ServiceAccount, PodKey::ReadOnlyRoot];
const PROBES: [PodKey; 3] = [PodKey::ProbeType, PodKey::LivenessProbe, PodKey::ReadinessProbe];
/// The height of a multi-line field.
const ROWS: u8 = 4;

#[component]
pub fn Fields(page: PodTemplatePage) -> impl IntoView {
    let text = &messages().pod_template;
    let resources = group(&page, &RESOURCES);
    let scheduling = group(&page, &SCHEDULING);
    let metadata = group(&page, &METADATA);
    let log = group(&page, &LOG);
    let identity = optional_panel(&page, "identity", text.identity, &IDENTITY);
    let probes = optional_panel(&page, "probes", text.probes, &PROBES);
    view! {
        <Panel id="resources" title=text.resources note=text.resources_note>
            <div class="body g3">{resources}</div>
        </Panel>
        <Panel id="placing" title=text.scheduling note=text.scheduling_note>
            <div class="body g3">{scheduling}</div>
        </Panel>
        <Panel id="marks" title=text.metadata note=text.metadata_note>
            <div class="body g3">{metadata}</div>
        </Panel>
        <Panel id="log" title=text.log>
            <div class="body g3">{log}</div>
        </Panel>
        {identity}
        {probes}
    }
}

fn group(page: &PodTemplatePage, keys: &[PodKey]) -> Vec<AnyView> {
    keys.iter().filter_map(|key| field(page, *key)).collect()
}

/// Renders a panel of fields that only some kinds of ensembles have.
fn optional_panel(
    page: &PodTemplatePage,
    id: &'static str,
    title: &'static str,
    keys: &[PodKey],
) -> Option<impl IntoView + use<>> {
    let offered: Vec<PodKey> = page
        .fields
        .iter()
        .filter(|field| keys.contains(&field.key))
        .filter(|field| field.read_only_reason != Some(ReadOnlyReason::NotOwnEnsemble))
        .map(|field| field.key)
        .collect();
    if offered.is_empty() {
        return None;
    }
    let fields = group(page, &offered);
    Some(view! {
        <Panel id title>
            <div class="body g3">{fields}</div>
        </Panel>
    })
}

/// Renders a field with the entered value, or else the current one. It is disabled if it can't be
/// changed.
fn field(page: &PodTemplatePage, key: PodKey) -> Option<AnyView> {
    let text = &messages().pod_template;
    let current: &CurrentPodField = page.fields.iter().find(|field| field.key == key)?;
    let current_value = current.value.clone().unwrap_or_default();
    let value = page.form.value(key).unwrap_or(&current_value).to_owned();
    let name = key.into_str();
    let label = (text.label)(key);
    let hint = (text.hint)(current);
    let error = field_error(&page.errors, FieldName::Pod(key));
    let disabled = current.read_only_reason.is_some();
    Some(match key.format() {
        PodValueFormat::OneOf(options) => {
            let choices = choices(key, options, &current_value);
            view! { <Field name label value hint disabled error=error choices /> }.into_any()
        }
        _ if key.is_multiline() => {
            view! { <Field name label value hint disabled error=error rows=ROWS /> }.into_any()
        }
        _ => view! { <Field name label value hint disabled error=error /> }.into_any(),
    })
}

/// Returns the options as choices, preceded by the current value if that isn't one of them.
fn choices(key: PodKey, options: &[&'static str], current_value: &str) -> Vec<Choice> {
    let mut values: Vec<&str> = options.to_vec();
    if !values.contains(&current_value) {
        values.insert(0, current_value);
    }
    let label = messages().pod_template.choice;
    values
        .into_iter()
        .map(|value| Choice { value: value.to_owned(), label: label(key, value) })
        .collect()
}
