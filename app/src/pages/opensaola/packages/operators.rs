//! The operators that OpenSaola runs in a cluster, with their actions.

use leptos::{either::Either, prelude::*};
use menagerie_model::opensaola::{OperatorRow, operator::OperatorAction};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Badge, Shape},
};

#[component]
pub fn Operators(cluster: String, operators: Vec<OperatorRow>, can_manage: bool) -> impl IntoView {
    let text = &messages().package;
    let create = can_manage.then(|| {
        let href =
            routes::new_operator(&menagerie_view::opensaola::operator::check::OperatorForm {
                cluster: cluster.clone(),
                ..Default::default()
            });
        view! {
            <a class="btn s" href=href.to_string()>
                {messages().operator.link}
            </a>
        }
    });
    let table = if operators.is_empty() {
        Either::Left(view! { <p class="soft">{text.no_operators}</p> })
    } else {
        let rows = operators
            .into_iter()
            .map(|operator| view! { <Row cluster=cluster.clone() operator can_manage /> })
            .collect_view();
        let actions =
            can_manage.then(|| view! { <th scope="col">{messages().publish.action.actions}</th> });
        Either::Right(view! {
            <div class="scroll" tabindex="0" role="group" aria-label=text.operators>
                <table class="tbl rows">
                    <caption class="vh">{text.operators}</caption>
                    <thead>
                        <tr>
                            <th scope="col">{text.name}</th>
                            <th scope="col">{text.package}</th>
                            <th scope="col">{text.baseline}</th>
                            <th scope="col">{messages().operator.watches}</th>
                            <th scope="col">{text.state}</th>
                            <th scope="col">{text.available}</th>
                            <th scope="col">{text.runtime}</th>
                            {actions}
                        </tr>
                    </thead>
                    <tbody>{rows}</tbody>
                </table>
            </div>
        })
    };
    view! {
        <div class="body stack tight">
            <div class="row">
                <b>{text.operators}</b>
                <span class="dim small">{text.operators_note}</span>
                {create}
            </div>
            {table}
        </div>
    }
}

#[component]
fn Row(cluster: String, operator: OperatorRow, can_manage: bool) -> impl IntoView {
    let text = messages();
    let shape =
        if operator.is_ready && operator.waits_for.is_none() { Shape::Ok } else { Shape::Warn };
    let watched = operator
        .waits_for
        .as_deref()
        .map_or_else(|| (text.operator.watched)(&operator.watches), text.operator.lock_held_by);
    let requested =
        operator.pending_version.as_ref().map(|version| (text.operator.pending_version)(version));
    let unfinished = operator.is_unfinished.then(|| text.operator.unfinished.to_owned());
    let notes = [
        requested,
        unfinished,
        Some(operator.failure.clone()).filter(|failure| !failure.is_empty()),
    ];
    let notes = notes
        .into_iter()
        .flatten()
        .map(|note| view! { <p class="dim small">{note}</p> })
        .collect_view();
    let namespace = operator.namespace.clone();
    let name = operator.name.clone();
    let action = move |action: OperatorAction| {
        let href = routes::operator(&cluster, &namespace, &name, action).to_string();
        view! {
            <a class="btn s" href=href>
                {(messages().operator.action_label)(action)}
            </a>
        }
    };
    let actions_label = messages().publish.action.actions;
    let actions_cell = can_manage.then(|| {
        view! {
            <td data-label=actions_label>
                <div class="row">
                    {operator.actions.clone().into_iter().map(action).collect_view()}
                </div>
            </td>
        }
    });
    view! {
        <tr>
            <th scope="row" class="mono">
                {operator.qualified_name()}
            </th>
            <td class="mono" data-label=text.package.package>
                {operator.package}
            </td>
            <td class="mono" data-label=text.package.baseline>
                {operator.baseline}
            </td>
            <td data-label=text.operator.watches>{watched}</td>
            <td data-label=text.package.state>
                <Badge shape label=(text.package.ready)(operator.is_ready) />
                {notes}
            </td>
            <td class="num" data-label=text.package.available>
                {operator.available}
            </td>
            <td class="dim small" data-label=text.package.runtime>
                {operator.runtime}
            </td>
            {actions_cell}
        </tr>
    }
}
