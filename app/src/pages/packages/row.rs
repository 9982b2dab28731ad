//! A row of the package table.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName,
    package::{PackageAction, PackageRow, PackageState},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Badge, Shape},
};

#[component]
pub fn PackageItem(cluster: String, package: PackageRow, can_manage: bool, is_any_enabled: bool) -> impl IntoView {
    let text = &messages().package;
    let state = package.state;
    let description = match &package.would_replace {
        Some(working) => (text.reinstall_warning)(working),
        // Another package is enabled, so the failed install did no damage.
        None if state == PackageState::Failed && is_any_enabled => String::new(),
        None => (text.state_detail)(state).to_owned(),
    };
    let description = Some(description).filter(|description| !description.is_empty());
    let notes = description.into_iter().chain(package.errors).map(|note| view! { <p class="dim small">{note}</p> }).collect_view();
    let unused = (package.users.is_empty() && package.operators.is_empty()).then(|| view! { <span class="dim">{text.unused}</span> });
    let movable = package.movable;
    let ensemble_link = move |name: EnsembleName| {
        let change = movable.contains(&name).then(|| {
            view! { <a class="small" href=routes::package_update(&name).to_string()>{messages().publish.update.link}</a> }
        });
        view! { <div><a href=routes::ensemble(&name).to_string()>{format!("{}/{}", name.namespace, name.name)}</a>" "{change}</div> }
    };
    let users = package.users.into_iter().map(ensemble_link).collect_view();
    let operators = package.operators.iter().map(|name| view! { <div class="dim small">{(text.operator)(name)}</div> }).collect_view();
    let name = package.name.clone();
    let action = move |action: PackageAction| {
        let href = routes::package(&cluster, &name, action).to_string();
        view! { <a class="btn s" href=href>{(messages().publish.action.label)(action)}</a> }
    };
    let actions_cell = can_manage.then(|| view! { <td data-label=messages().publish.action.actions><div class="row">{package.actions.into_iter().map(action).collect_view()}</div></td> });
    view! {
        <tr>
            <th scope="row" class="mono">{package.name}</th>
            <td class="num" data-label=text.version>{package.version}</td>
            <td data-label=text.state><Badge shape=state_shape(state) label=(text.state_label)(state)/>{notes}</td>
            <td data-label=text.used_by>{unused}{users}{operators}</td>
            {actions_cell}
        </tr>
    }
}

const fn state_shape(state: PackageState) -> Shape {
    match state {
        PackageState::Enabled => Shape::Ok,
        PackageState::Disabled => Shape::Stopped,
        PackageState::Installing => Shape::Wait,
        PackageState::Failed | PackageState::Gone => Shape::Down,
    }
}
