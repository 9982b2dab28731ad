//! The choice of driver: what each one supports, and which clusters have its operator.

use leptos::prelude::*;
use menagerie_model::{
    actions::create::{ClusterOffer, platform::MissingPrerequisite},
    ensemble::driver::DriverKind,
    form_field::Field as FieldName,
};
use menagerie_view::actions::pages::CreatePage;

use super::form::field_error;
use crate::{
    i18n::messages,
    ui::{Mark, Panel, Shape},
};

#[component]
pub fn Drivers(page: CreatePage) -> impl IntoView {
    let text = &messages().create;
    let selected = page.form.driver.trim().to_owned();
    let options = DriverKind::CREATABLE.map(|kind| {
        let clusters = clusters_with_driver(&page.offer.clusters, kind);
        let hints = if kind == DriverKind::OpenSaola {
            setup_hints(&page.offer.clusters)
        } else {
            Vec::new()
        };
        view! { <DriverOption kind clusters hints checked=selected == kind.into_str() /> }
    });
    let error = field_error(&page.errors, FieldName::Driver);
    let error = error.map(|message| {
        view! {
            <p class="err" id="driver-err">
                <Mark shape=Shape::Down />
                <span>{message}</span>
            </p>
        }
    });
    view! {
        <Panel id="driver-panel" title=text.driver note=text.driver_note>
            <fieldset class="field body" id="driver" aria-describedby="driver-err">
                <legend class="vh">{text.driver}</legend>
                <div class="pick p3">{options.into_iter().collect_view()}</div>
                {error}
            </fieldset>
        </Panel>
    }
}

/// Returns the clusters whose API serves the driver's resources.
fn clusters_with_driver(clusters: &[ClusterOffer], kind: DriverKind) -> Vec<String> {
    clusters
        .iter()
        .filter(|cluster| cluster.drivers.contains(&kind))
        .map(|cluster| cluster.name.clone())
        .collect()
}

/// Returns a hint for each cluster that has OpenSaola but can't use it yet.
fn setup_hints(clusters: &[ClusterOffer]) -> Vec<String> {
    clusters.iter().filter_map(missing_prerequisite).collect()
}

fn missing_prerequisite(cluster: &ClusterOffer) -> Option<String> {
    match cluster.package {
        Err(MissingPrerequisite::Platform) | Ok(_) => None,
        Err(missing) => Some((messages().create.platform_missing)(&cluster.name, missing)),
    }
}

/// A driver's radio button. If no cluster has the operator, it is disabled and says what to
/// install.
#[component]
fn DriverOption(
    kind: DriverKind,
    clusters: Vec<String>,
    hints: Vec<String>,
    checked: bool,
) -> impl IntoView {
    let text = &messages().create;
    let is_unavailable = clusters.is_empty();
    let availability = match (is_unavailable, hints.is_empty()) {
        (false, _) => Some((text.driver_clusters)(&clusters)),
        (true, true) => Some((text.driver_install)(kind).to_owned()),
        (true, false) => None,
    };
    let notes = availability
        .into_iter()
        .chain(hints)
        .map(|note| view! { <span class="dim small">{note}</span> })
        .collect_view();
    view! {
        <label>
            <b>
                <input
                    type="radio"
                    name="driver"
                    value=kind.into_str()
                    checked=checked
                    disabled=is_unavailable
                />
                {(messages().health.driver)(kind)}
            </b>
            <span class="soft small">{(text.driver_description)(kind)}</span>
            {notes}
        </label>
    }
}
