//! One operation in the list.

use leptos::{either::Either, prelude::*};
use menagerie_model::{Timestamp, operation::OperationRow};
use menagerie_routes as routes;

use crate::{
    components::OperationBadge,
    i18n::messages,
    ui::{Ago, Elapsed},
};

/// The row. Updates replace its text in place.
#[component]
pub fn Row(row: RwSignal<OperationRow>, now: Timestamp) -> impl IntoView {
    move || cells(row.get(), now)
}

fn cells(row: OperationRow, now: Timestamp) -> impl IntoView {
    let duration = match row.ended_at {
        Some(end) => Either::Left((messages().time.duration)((end.ms() - row.requested_at.ms()).max(0) as u64)),
        None => Either::Right(view! { <Elapsed from=row.requested_at now/> }),
    };
    let name = row.ensemble.clone();
    let href = routes::ensemble(&name).to_string();
    view! {
        <tr>
            <td><OperationBadge state=row.state/></td>
            <th scope="row"><a class="go" href=routes::operation(&row.id).to_string()>{(messages().operation.action)(&row)}</a></th>
            <td><a href=href><span class="dim">{name.namespace} "/"</span>{name.name}</a></td>
            <td class="opt soft">{name.cluster}</td>
            <td class="n">{(messages().fleet.progress)(&row)}</td>
            <td class="opt soft">{row.requested_by}</td>
            <td class="n opt soft"><Ago at=row.requested_at now/></td>
            <td class="n opt soft">{duration}</td>
        </tr>
    }
}

#[component]
pub fn Columns() -> impl IntoView {
    let columns = &messages().operation.column;
    view! {
        <thead>
            <tr>
                <th scope="col">{columns.state}</th>
                <th scope="col">{columns.action}</th>
                <th scope="col">{columns.ensemble}</th>
                <th scope="col" class="opt">{columns.cluster}</th>
                <th scope="col" class="n">{columns.steps}</th>
                <th scope="col" class="opt">{columns.requested_by}</th>
                <th scope="col" class="n opt">{columns.requested_at}</th>
                <th scope="col" class="n opt">{columns.duration}</th>
            </tr>
        </thead>
    }
}
