//! The form's fields, each with its validation error.

use leptos::prelude::*;
use menagerie_model::action::{
    create::{ClusterOffer, Field as FieldName, InvalidField, VolumePolicy},
    forms::CreatePage,
};

use super::{pods::PodFields, sizes::Sizes};
use crate::{
    i18n::messages,
    ui::{Choice, Field, Panel},
};

#[component]
pub fn FormFields(page: CreatePage) -> impl IntoView {
    let text = &messages().create;
    let names = view! { <NameFields page=page.clone()/> };
    let sizes = view! { <Sizes page=page.clone()/> };
    let pods = view! { <PodFields page=page.clone()/> };
    let resources = view! { <Resources page/> };
    view! {
        <Panel id="place" title=text.location>
            <div class="body stack">{names}</div>
        </Panel>
        <Panel id="topology" title=text.topology note=text.topology_note>
            <div class="body stack">{sizes}</div>
        </Panel>
        <Panel id="resources" title=text.resources>
            <div class="body stack">{resources}</div>
        </Panel>
        {pods}
    }
}

/// Returns a field's error message, if it has one.
pub fn field_error(errors: &[InvalidField], name: FieldName) -> Option<String> {
    errors.iter().find(|error| error.field == name).map(|error| (messages().problem.field_error)(name, &error.error))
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
    let mut namespaces: Vec<String> = page.offer.clusters.iter().flat_map(|cluster| cluster.namespaces.clone()).collect();
    namespaces.sort();
    namespaces.dedup();
    view! {
        <div class="g3">
            <Field name="cluster" label=label(FieldName::Cluster) value=form.cluster choices=clusters error=field_error(&errors, FieldName::Cluster)/>
            <Field name="namespace" label=label(FieldName::Namespace) value=form.namespace list=namespaces hint=text.create.namespace_hint error=field_error(&errors, FieldName::Namespace)/>
            <Field name="name" label=label(FieldName::Name) value=form.name hint=text.create.name_hint error=field_error(&errors, FieldName::Name)/>
        </div>
    }
}

#[component]
fn Resources(page: CreatePage) -> impl IntoView {
    let text = messages();
    let form = page.form;
    let errors = page.errors;
    let label = text.problem.field;
    let volumes =
        VolumePolicy::ALL.map(|volumes| Choice { value: volumes.key().into(), label: (text.create.volume_policy)(volumes).into() }).into();
    let network = [("yes", true), ("no", false)]
        .map(|(value, is_restricted)| Choice { value: value.into(), label: (text.create.network)(is_restricted).into() })
        .into();
    view! {
        <div class="g4">
            <Field name="cpu" label=label(FieldName::Cpu) value=form.cpu hint=text.create.per_member error=field_error(&errors, FieldName::Cpu)/>
            <Field name="memory" label=label(FieldName::Memory) value=form.memory hint=text.create.per_member error=field_error(&errors, FieldName::Memory)/>
            <Field name="heap_mb" label=label(FieldName::HeapMb) value=form.heap_mb hint=text.create.heap_hint error=field_error(&errors, FieldName::HeapMb)/>
            <Field name="storage" label=label(FieldName::Storage) value=form.storage hint=text.create.storage_hint error=field_error(&errors, FieldName::Storage)/>
        </div>
        <div class="g3">
            <StorageClassField clusters=page.offer.clusters value=form.storage_class error=field_error(&errors, FieldName::StorageClass)/>
            <Field name="volumes" label=label(FieldName::Volumes) value=form.volumes choices=volumes error=field_error(&errors, FieldName::Volumes)/>
            <Field name="networkPolicy" label=label(FieldName::NetworkPolicy) value=form.network_policy choices=network error=field_error(&errors, FieldName::NetworkPolicy)/>
        </div>
    }
}

/// The storage class field: a list, or free text if Menagerie lacks permission to list the classes of some cluster.
#[component]
fn StorageClassField(clusters: Vec<ClusterOffer>, value: String, error: Option<String>) -> impl IntoView {
    let text = messages();
    let label = (text.problem.field)(FieldName::StorageClass);
    if clusters.iter().any(|cluster| !cluster.can_list_classes) {
        return view! { <Field name="storage_class" label value placeholder=text.create.default_class error/> }.into_any();
    }
    let mut classes = vec![Choice { value: String::new(), label: text.create.default_class.into() }];
    for class in clusters.into_iter().flat_map(|cluster| cluster.storage_classes) {
        if classes.iter().all(|choice| choice.value != class.name) {
            classes.push(Choice { label: (text.create.storage_class)(&class), value: class.name });
        }
    }
    view! { <Field name="storage_class" label value choices=classes error/> }.into_any()
}
