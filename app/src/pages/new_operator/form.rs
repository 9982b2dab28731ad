//! The fields of a new operator, each with its validation error.

use leptos::prelude::*;
use menagerie_model::{
    action::create::Field as FieldName,
    package::operator::{OperatorPage, Topology},
};

use crate::{
    i18n::messages,
    pages::create::field_error,
    ui::{Field, Mark, Panel, Shape},
};

#[component]
pub fn FormFields(page: OperatorPage) -> impl IntoView {
    let text = &messages().operator;
    let label = messages().problem.field;
    let OperatorPage { namespaces, form, errors, .. } = page;
    let fields = [FieldName::Namespace, FieldName::Name, FieldName::Watch, FieldName::Topology, FieldName::Repository, FieldName::Project];
    let [namespace_error, name_error, watch_error, topology_error, repository_error, project_error] =
        fields.map(|name| field_error(&errors, name));
    let selected = form.topology.trim().to_owned();
    let options = Topology::ALL.map(|topology| view! { <TopologyOption topology checked=selected == topology.key()/> });
    let topology_error =
        topology_error.map(|message| view! { <p class="err" id="topology-err"><Mark shape=Shape::Down/><span>{message}</span></p> });
    view! {
        <Panel id="place" title=text.location>
            <div class="body g3">
                <Field name="namespace" label=label(FieldName::Namespace) value=form.namespace list=namespaces.clone() hint=text.namespace_hint error=namespace_error/>
                <Field name="name" label=label(FieldName::Name) value=form.name hint=text.name_hint error=name_error/>
                <Field name="watch" label=label(FieldName::Watch) value=form.watch list=namespaces placeholder=text.watch_all hint=text.watch_hint error=watch_error/>
            </div>
        </Panel>
        <Panel id="topology-panel" title=label(FieldName::Topology) note=text.topology_note>
            <fieldset class="field body" id="topology" aria-describedby="topology-err">
                <legend class="vh">{label(FieldName::Topology)}</legend>
                <div class="pick p3">{options.into_iter().collect_view()}</div>
                {topology_error}
            </fieldset>
        </Panel>
        <Panel id="image" title=text.image note=text.image_note>
            <div class="body g3">
                <Field name="repository" label=label(FieldName::Repository) value=form.repository hint=text.repository_hint error=repository_error/>
                <Field name="project" label=label(FieldName::Project) value=form.project hint=text.project_hint error=project_error/>
            </div>
        </Panel>
    }
}

#[component]
fn TopologyOption(topology: Topology, checked: bool) -> impl IntoView {
    let text = &messages().operator;
    view! {
        <label>
            <b><input type="radio" name="topology" value=topology.key() checked=checked/>{(text.topology)(topology)}</b>
            <span class="soft small">{(text.topology_hint)(topology)}</span>
            <span class="dim small mono">{topology.baseline()}</span>
        </label>
    }
}
