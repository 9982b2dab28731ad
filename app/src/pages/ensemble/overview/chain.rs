//! The owner chain, from the object that a user declares down to the pods, with the status that
//! each object reports. This is evidence, not the verdict.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, EnsembleStatus, Timestamp,
    ensemble::{
        deployer::Deployer,
        driver::{Layer, LayerCondition},
    },
};
use menagerie_routes as routes;
use menagerie_view::ensemble::manifest::ManifestQuery;

use super::PageState;
use crate::{
    adaptations::reactive,
    i18n::messages,
    ui::{Ago, Panel},
};

#[component]
pub fn OwnerChain(state: PageState) -> impl IntoView {
    let text = &messages().owner;
    reactive(move || {
        state.with(|page| {
            let status = &page.status;
            (!status.chain.is_empty()).then(|| {
                let layers: Vec<_> =
                    status.chain.iter().map(|layer| row(&status.name, layer, page.now)).collect();
                let deployer = status.deployer.as_deref().map(deployer_row);
                let pods = pods_row(status);
                view! {
                    <Panel id="chain" title=text.chain note=text.chain_note>
                        <ol class="chain">{deployer}{layers}{pods}</ol>
                    </Panel>
                }
            })
        })
    })
}

fn deployer_row(deployer: &Deployer) -> impl IntoView + use<> {
    view! {
        <li>
            <p class="row">
                <strong>{deployer.kind.title()}</strong>
                <span class="mono">{deployer.qualified_name()}</span>
                <span class="tag">{messages().owner.from_labels}</span>
            </p>
        </li>
    }
}

fn row(ensemble: &EnsembleName, layer: &Layer, now: Timestamp) -> impl IntoView + use<> {
    let text = &messages().owner;
    let reported =
        if layer.is_watched { layer.summary.clone() } else { Some(text.unknown.to_owned()) };
    let behind = (layer.is_watched && layer.behind).then(|| {
        view! {
            <span class="tag" data-s="degraded">
                {text.not_applied}
            </span>
        }
    });
    let deleting = layer.deleting_since.map(|at| {
        view! {
            <span class="tag" data-s="down">
                {text.deleting}
                " "
                <Ago at now />
            </span>
        }
    });
    view! {
        <li>
            <p class="row">
                <strong>{layer.kind.clone()}</strong>
                <span class="mono">{layer.name.clone()}</span>
                {reported.map(|reported| view! { <span class="tag">{reported}</span> })}
                {behind}
                {deleting}
                {layer.is_watched.then(|| yaml_link(ensemble, &layer.kind, &layer.name))}
            </p>
            <p class="dim mono">{layer.api_version.clone()}</p>
            {(!layer.conditions.is_empty()).then(|| condition_list(&layer.conditions))}
            {(layer.is_watched && layer.kind == "Middleware")
                .then(|| package_notes(ensemble, layer))}
        </li>
    }
}

/// Links to what OpenSaola's package adds, and says what it has no parameter for.
fn package_notes(ensemble: &EnsembleName, layer: &Layer) -> impl IntoView + use<> {
    let text = &messages().owner;
    let href = routes::manifest(
        ensemble,
        &ManifestQuery { kind: layer.kind.clone(), object: layer.name.clone() },
    )
    .to_string();
    view! {
        <details>
            <summary class="soft">{text.package_limits}</summary>
            <p class="dim">{text.package_limits_note}</p>
        </details>
        <p>
            <a href=href>{messages().manifest.monitoring}</a>
        </p>
    }
}

fn yaml_link(ensemble: &EnsembleName, kind: &str, object: &str) -> impl IntoView + use<> {
    let query = ManifestQuery { kind: kind.into(), object: object.into() };
    view! {
        <a
            class="end"
            href=routes::manifest(ensemble, &query).to_string()
            aria-label=(messages().manifest.open_label)(kind, object)
        >
            {messages().manifest.open}
        </a>
    }
}

fn condition_list(conditions: &[LayerCondition]) -> impl IntoView + use<> {
    view! {
        <details>
            <summary class="soft">{messages().owner.conditions}</summary>
            <ul>{conditions.iter().map(condition_line).collect::<Vec<_>>()}</ul>
        </details>
    }
}

fn condition_line(condition: &LayerCondition) -> impl IntoView + use<> {
    let detail = [condition.reason.clone(), condition.message.clone()]
        .into_iter()
        .flatten()
        .collect::<Vec<_>>()
        .join(": ");
    view! {
        <li>
            <span class="mono">{condition.kind.clone()}</span>
            " "
            {condition.status.clone()}
            " "
            <span class="dim">{detail}</span>
        </li>
    }
}

fn pods_row(status: &EnsembleStatus) -> impl IntoView + use<> {
    let running = status
        .members
        .iter()
        .filter(|member| member.facts.as_ref().is_some_and(|facts| facts.phase == "Running"))
        .count();
    let summary = (messages().owner.pods)(running as u16, status.members.len() as u16);
    let first = status
        .members
        .iter()
        .find(|member| member.facts.is_some())
        .map(|member| yaml_link(&status.name, "Pod", &member.pod));
    view! {
        <li>
            <p class="row">
                <strong>{messages().owner.pod_kind}</strong>
                <span class="tag">{summary}</span>
                {first}
            </p>
        </li>
    }
}
