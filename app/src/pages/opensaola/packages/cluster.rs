//! One cluster's OpenSaola packages, operators and actions.

use leptos::{either::Either, prelude::*};
use menagerie_model::{
    EnsembleName,
    actions::create::platform::MissingPrerequisite,
    opensaola::{ActionRow, ClusterPackages, PackageAction, PackageRow, PackageState},
};
use menagerie_routes as routes;

use super::operators::Operators;
use crate::{
    i18n::messages,
    ui::{Badge, Note, Shape},
};

#[component]
pub fn Cluster(cluster: ClusterPackages) -> impl IntoView {
    let text = &messages().package;
    let ClusterPackages {
        cluster,
        namespace,
        secrets_unreadable: is_unreadable,
        can_manage,
        missing,
        packages,
        operators,
        actions,
    } = cluster;
    let heading = format!("packages-{cluster}");
    let id = format!("packages-{cluster}");
    let publish = can_manage.then(|| {
        view! {
            <span class="row end">
                <a class="btn s" href=routes::publish(&cluster).to_string()>
                    {messages().publish.link}
                </a>
            </span>
        }
    });
    let detail = if missing == Some(MissingPrerequisite::Package) && !packages.is_empty() {
        text.none_enabled
    } else {
        ""
    };
    let missing = missing.map(|item| (messages().create.platform_missing)(&cluster, item));
    let missing = missing.map(|title| {
        view! {
            <div class="body">
                <Note shape=Shape::Warn title detail />
            </div>
        }
    });
    let unreadable = is_unreadable.then(|| {
        view! {
            <div class="body">
                <Note
                    shape=Shape::Unknown
                    title=(text.unreadable)(&namespace)
                    detail=text.unreadable_detail
                />
            </div>
        }
    });
    let table = if packages.is_empty() {
        Either::Left(view! { <p class="body soft">{text.none}</p> })
    } else {
        let caption = (text.caption)(&cluster);
        let cluster_name = cluster.clone();
        let is_any_enabled = packages.iter().any(|package| package.state == PackageState::Enabled);
        let rows = packages
            .into_iter()
            .map(|package| {
                let cluster = cluster_name.clone();
                view! { <PackageItem cluster package can_manage is_any_enabled /> }
            })
            .collect_view();
        let actions =
            can_manage.then(|| view! { <th scope="col">{messages().publish.action.actions}</th> });
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-labelledby=heading.clone()>
                <table class="tbl rows">
                    <caption class="vh">{caption}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.package}</th>
                            <th scope="col">{text.version}</th>
                            <th scope="col">{text.state}</th>
                            <th scope="col">{text.used_by}</th>
                            {actions}
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    let cluster_name = cluster.clone();
    view! {
        <section class="panel" aria-labelledby=heading>
            <header>
                <h2 id=id>{cluster}</h2>
                {publish}
            </header>
            {missing}
            {unreadable}
            {table}
            <Operators cluster=cluster_name operators can_manage />
            <Actions actions />
        </section>
    }
}

/// A row of the package table.
#[component]
fn PackageItem(
    cluster: String,
    package: PackageRow,
    can_manage: bool,
    is_any_enabled: bool,
) -> impl IntoView {
    let text = &messages().package;
    let state = package.state;
    let description = match &package.would_replace {
        Some(working) => Some((text.reinstall_warning)(working)),
        // Another package is enabled, so the failed install did no damage.
        None if state == PackageState::Failed && is_any_enabled => None,
        None => (text.state_detail)(state).map(str::to_owned),
    };
    let notes = description
        .into_iter()
        .chain(package.errors)
        .map(|note| view! { <p class="dim small">{note}</p> })
        .collect_view();
    let unused = (package.users.is_empty() && package.operators.is_empty())
        .then(|| view! { <span class="dim">{text.unused}</span> });
    let movable = package.movable;
    let ensemble_link = move |name: EnsembleName| {
        let change = movable.contains(&name).then(|| {
            view! {
                <a class="small" href=routes::package_update(&name).to_string()>
                    {messages().publish.update.link}
                </a>
            }
        });
        view! {
            <div>
                <a href=routes::ensemble(&name)
                    .to_string()>{format!("{}/{}", name.namespace, name.name)}</a>
                " "
                {change}
            </div>
        }
    };
    let users = package.users.into_iter().map(ensemble_link).collect_view();
    let operators = package
        .operators
        .iter()
        .map(|name| view! { <div class="dim small">{(text.operator)(name)}</div> })
        .collect_view();
    let name = package.name.clone();
    let action = move |action: PackageAction| {
        let href = routes::package(&cluster, &name, action).to_string();
        view! {
            <a class="btn s" href=href>
                {(messages().publish.action.label)(action)}
            </a>
        }
    };
    let actions_cell = can_manage.then(|| {
        view! {
            <td data-label=messages().publish.action.actions>
                <div class="row">{package.actions.into_iter().map(action).collect_view()}</div>
            </td>
        }
    });
    view! {
        <tr>
            <th scope="row" class="mono">
                {package.name}
            </th>
            <td class="num" data-label=text.version>
                {package.version}
            </td>
            <td data-label=text.state>
                <Badge shape=state_shape(state) label=(text.state_label)(state) />
                {notes}
            </td>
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

/// OpenSaola's actions on ensembles, including those that it has since garbage-collected. Renders
/// nothing if there are none.
#[component]
fn Actions(actions: Vec<ActionRow>) -> impl IntoView {
    let text = &messages().package;
    let rows = (!actions.is_empty()).then(|| {
        actions.into_iter().map(|action| view! { <ActionItem action /> }).collect_view()
    })?;
    Some(view! {
        <div class="body stack tight">
            <p>
                <b>{text.history}</b>
                " "
                <span class="dim small">{text.history_note}</span>
            </p>
            <div class="scroll" tabindex="0" role="group" aria-label=text.history>
                <table class="tbl rows">
                    <caption class="vh">{text.history}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.name}</th>
                            <th scope="col">{text.ensemble}</th>
                            <th scope="col">{text.baseline}</th>
                            <th scope="col">{text.requested_at}</th>
                            <th scope="col">{text.state}</th>
                            <th scope="col">{text.message}</th>
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        </div>
    })
}

#[component]
fn ActionItem(action: ActionRow) -> impl IntoView {
    let text = &messages().package;
    let state = text.action_state(&action);
    let collected =
        action.is_collected.then(|| view! { <div class="dim small">{text.collected}</div> });
    let at = action.at.map(|at| view! { <time datetime=at.rfc3339()>{at.format_utc()}</time> });
    let name = format!("{}/{}", action.ensemble.namespace, action.ensemble.name);
    view! {
        <tr>
            <th scope="row" class="mono">
                {action.name}
            </th>
            <td data-label=text.ensemble>
                <a href=routes::ensemble(&action.ensemble).to_string()>{name}</a>
            </td>
            <td class="mono" data-label=text.baseline>
                {action.baseline}
            </td>
            <td class="num" data-label=text.requested_at>
                {at}
            </td>
            <td data-label=text.state>
                <div>{state}{collected}</div>
            </td>
            <td class="dim small" data-label=text.message>
                {action.messages.into_iter().map(|step| view! { <div>{step}</div> }).collect_view()}
            </td>
        </tr>
    }
}
