//! The form's fields, each with its validation error.

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator,
    actions::{
        create::{ClusterOffer, VolumePolicy},
        pod_template::{PodKey, PodValueFormat},
        security::SecurityField,
    },
    form_field::{Field as FieldName, InvalidField},
};
use menagerie_view::actions::{
    create::CreateForm, pages::CreatePage, pod_template::CurrentPodField,
};

use super::{super::security, drivers::Drivers, presets::Presets, sizes::Sizes};
use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Choice, Field, Icon, IconName, Panel},
};

/// The location and name, the size, then all other fields. Those are collapsed unless one has an
/// error or a value of its own.
#[component]
pub fn FormFields(page: CreatePage) -> impl IntoView {
    let text = &messages().create;
    let is_basic = |error: &InvalidField| {
        matches!(error.field, FieldName::Cluster | FieldName::Namespace | FieldName::Name)
    };
    let is_open = page.form.has_advanced_input() || !page.errors.iter().all(is_basic);
    let drivers = view! { <Drivers page=page.clone() /> };
    let names = view! { <NameFields page=page.clone() /> };
    let presets = view! { <Presets page=page.clone() /> };
    let sizes = view! { <Sizes page=page.clone() /> };
    let pods = view! { <PodFields page=page.clone() /> };
    let features = features(&page);
    let resources = view! { <Resources page /> };
    view! {
        <Panel id="place" title=text.location>
            <div class="body stack">{names}</div>
        </Panel>
        {presets}
        <details class="command" id="advanced" open=is_open>
            <summary>
                <Icon name=IconName::Right />
                <strong>{text.advanced}</strong>
                <span class="dim">{text.advanced_note}</span>
            </summary>
            <div class="stack gap">
                {drivers} <Panel id="topology" title=text.topology note=text.topology_note>
                    <div class="body stack">{sizes}</div>
                </Panel> <Panel id="resources" title=text.resources>
                    <div class="body stack">{resources}</div>
                </Panel> {features} {pods}
            </div>
        </details>
    }
}

/// Returns a field's error message, if it has one.
pub fn field_error(errors: &[InvalidField], name: FieldName) -> Option<String> {
    errors
        .iter()
        .find(|error| error.field == name)
        .map(|error| (messages().problem.field_error)(name, &error.error))
}

fn plain_choice(value: &str) -> Choice {
    Choice { value: value.into(), label: value.into() }
}

#[component]
fn NameFields(page: CreatePage) -> impl IntoView {
    let text = messages();
    let form = page.form;
    let errors = page.errors;
    let label = text.problem.field;
    let clusters = page.offer.clusters.iter().map(|cluster| plain_choice(&cluster.name)).collect();
    let mut namespaces: Vec<String> =
        page.offer.clusters.iter().flat_map(|cluster| cluster.namespaces.clone()).collect();
    namespaces.sort();
    namespaces.dedup();
    let error = field_error(&errors, FieldName::Namespace);
    let namespace = if let Some(mut permitted) = page.permitted_namespaces {
        // A namespace from the URL stays, so that it isn't silently exchanged for another.
        if !form.namespace.is_empty() && !permitted.contains(&form.namespace) {
            permitted.push(form.namespace.clone());
        }
        let choices: Vec<Choice> =
            permitted.iter().map(|namespace| plain_choice(namespace)).collect();
        view! {
            <Field
                name="namespace"
                label=label(FieldName::Namespace)
                value=form.namespace
                choices
                hint=text.create.own_namespaces_hint
                error
            />
        }
        .into_any()
    } else {
        view! {
            <Field
                name="namespace"
                label=label(FieldName::Namespace)
                value=form.namespace
                list=namespaces
                hint=text.create.namespace_hint
                error
            />
        }
        .into_any()
    };
    view! {
        <div class="g3">
            <Field
                name="cluster"
                label=label(FieldName::Cluster)
                value=form.cluster
                choices=clusters
                error=field_error(&errors, FieldName::Cluster)
            />
            {namespace}
            <Field
                name="name"
                label=label(FieldName::Name)
                value=form.name
                hint=text.create.name_hint
                error=field_error(&errors, FieldName::Name)
            />
        </div>
    }
}

#[component]
fn Resources(page: CreatePage) -> impl IntoView {
    let text = messages();
    let form = page.form;
    let errors = page.errors;
    let label = text.problem.field;
    let volumes = VolumePolicy::iter()
        .map(|volumes| Choice {
            value: volumes.into_str().into(),
            label: (text.create.volume_policy)(volumes).into(),
        })
        .collect();
    let network = [("yes", true), ("no", false)]
        .map(|(value, is_restricted)| Choice {
            value: value.into(),
            label: (text.create.network)(is_restricted).into(),
        })
        .into();
    view! {
        <div class="g4" data-size="custom">
            <Field
                name="cpu"
                label=label(FieldName::Cpu)
                value=form.cpu
                hint=text.create.per_member
                error=field_error(&errors, FieldName::Cpu)
            />
            <Field
                name="memory"
                label=label(FieldName::Memory)
                value=form.memory
                hint=text.create.per_member
                error=field_error(&errors, FieldName::Memory)
            />
            <Field
                name="heap_mb"
                label=label(FieldName::HeapMb)
                value=form.heap_mb
                hint=text.create.heap_hint
                error=field_error(&errors, FieldName::HeapMb)
            />
            <Field
                name="storage"
                label=label(FieldName::Storage)
                value=form.storage
                hint=text.create.storage_hint
                error=field_error(&errors, FieldName::Storage)
            />
        </div>
        <div class="g3">
            <StorageClassField
                clusters=page.offer.clusters
                value=form.storage_class
                error=field_error(&errors, FieldName::StorageClass)
            />
            <Field
                name="volumes"
                label=label(FieldName::Volumes)
                value=form.volumes
                choices=volumes
                error=field_error(&errors, FieldName::Volumes)
            />
            <Field
                name="networkPolicy"
                label=label(FieldName::NetworkPolicy)
                value=form.network_policy
                choices=network
                error=field_error(&errors, FieldName::NetworkPolicy)
            />
        </div>
    }
}

/// The storage class field: a list, or free text if Menagerie lacks permission to list the classes
/// of some cluster.
#[component]
fn StorageClassField(
    clusters: Vec<ClusterOffer>,
    value: String,
    error: Option<String>,
) -> impl IntoView {
    let text = messages();
    let label = (text.problem.field)(FieldName::StorageClass);
    if clusters.iter().any(|cluster| !cluster.can_list_classes) {
        let placeholder = text.create.default_class;
        return view! { <Field name="storage_class" label value placeholder error /> }.into_any();
    }
    let mut classes =
        vec![Choice { value: String::new(), label: text.create.default_class.into() }];
    for class in clusters.into_iter().flat_map(|cluster| cluster.storage_classes) {
        if classes.iter().all(|choice| choice.value != class.name) {
            classes.push(Choice { label: (text.create.storage_class)(&class), value: class.name });
        }
    }
    view! { <Field name="storage_class" label value choices=classes error /> }.into_any()
}

/// The height of a multi-line field.
const ROWS: u8 = 3;

/// Renders TLS, SASL, metrics, observers and settings.
fn features(page: &CreatePage) -> AnyView {
    let text = messages();
    let form = &page.form;
    let inputs = [
        (SecurityField::Tls, &form.tls),
        (SecurityField::TlsName, &form.tls_name),
        (SecurityField::Plaintext, &form.plaintext),
        (SecurityField::MemberSasl, &form.member_sasl),
        (SecurityField::RequireSasl, &form.require_sasl),
        (SecurityField::AddUsers, &form.add_users),
    ];
    let security =
        Vec::from(inputs.map(|(key, value)| security::field(key, value, &page.errors, true)));
    let switch = |value: &str| Choice {
        value: value.into(),
        label: (text.security.choice)(SecurityField::MemberSasl, value).into(),
    };
    let choices = Vec::from(["", "no", "yes"].map(switch));
    let [metrics, observers, settings] =
        [form.metrics.clone(), form.observers.clone(), form.settings.clone()];
    let [metrics_error, observers_error, settings_error] =
        [FieldName::Metrics, FieldName::Observers, FieldName::Settings]
            .map(|field| field_error(&page.errors, field));
    let label = text.problem.field;
    erased(view! {
        <Panel id="features" title=text.create.features note=text.create.features_note>
            <div class="body g3">
                {security}
                <Field
                    name="metrics"
                    label=label(FieldName::Metrics)
                    value=metrics
                    choices
                    hint=text.create.metrics_hint
                    error=metrics_error
                />
                <Field
                    name="observers"
                    label=label(FieldName::Observers)
                    value=observers
                    hint=text.plan.observers_hint
                    error=observers_error
                />
                <Field
                    name="settings"
                    label=label(FieldName::Settings)
                    value=settings
                    rows=ROWS
                    hint=text.create.settings_hint
                    error=settings_error
                />
            </div>
        </Panel>
    })
}

/// Optional pod template fields for a new ensemble. Few ensembles need them, so they are collapsed
/// unless one has a value.
#[component]
fn PodFields(page: CreatePage) -> impl IntoView {
    let text = &messages().pod_template;
    let has_input = page.form.pod_form().inputs.iter().any(|input| !input.value.trim().is_empty());
    let field = |key: PodKey, value: fn(&CreateForm) -> &String| {
        pod_field(&page, key, value(&page.form).clone())
    };
    let fields = [
        field(PodKey::NodeSelector, |form| &form.node_selector),
        field(PodKey::Tolerations, |form| &form.tolerations),
        field(PodKey::AntiAffinity, |form| &form.anti_affinity),
        field(PodKey::Labels, |form| &form.labels),
        field(PodKey::Annotations, |form| &form.annotations),
        field(PodKey::NodeAffinity, |form| &form.node_affinity),
        field(PodKey::JvmOptions, |form| &form.jvm_options),
        field(PodKey::ZoneSpread, |form| &form.zone_spread),
        field(PodKey::LogLevel, |form| &form.log_level),
        field(PodKey::LogFormat, |form| &form.log_format),
        field(PodKey::CpuLimit, |form| &form.cpu_limit),
        field(PodKey::PriorityClass, |form| &form.priority_class),
        field(PodKey::ServiceAccount, |form| &form.service_account),
        field(PodKey::ReadOnlyRoot, |form| &form.read_only_root),
        field(PodKey::ImagePullSecrets, |form| &form.image_pull_secrets),
    ];
    view! {
        <Panel id="pods" title=text.title note=text.optional>
            <details class="command body" open=has_input>
                <summary>
                    <Icon name=IconName::Right />
                    {text.more}
                </summary>
                <div class="g3">{fields.into_iter().collect_view()}</div>
            </details>
        </Panel>
    }
}

fn pod_field(page: &CreatePage, key: PodKey, value: String) -> AnyView {
    let text = &messages().pod_template;
    let name = key.into_str();
    let label = (text.label)(key);
    let hint = (text.hint)(&CurrentPodField { key, value: None, read_only_reason: None });
    let error = field_error(&page.errors, FieldName::Pod(key));
    match key.format() {
        PodValueFormat::OneOf(options) => {
            let default_choice = Choice { value: String::new(), label: text.default_choice.into() };
            let options = options.iter().map(|variant| Choice {
                value: (*variant).into(),
                label: (text.choice)(key, variant),
            });
            let choices: Vec<Choice> = std::iter::once(default_choice).chain(options).collect();
            view! { <Field name label value hint error=error choices /> }.into_any()
        }
        _ if key.is_multiline() => {
            view! { <Field name label value hint error=error rows=ROWS /> }.into_any()
        }
        _ => view! { <Field name label value hint error=error /> }.into_any(),
    }
}
