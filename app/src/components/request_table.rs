//! A table of change requests.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    requests::{ChangeRequest, bulk::ItemState},
    self_service::request_state::RequestState,
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Ago, Badge, Shape},
};

impl From<RequestState> for Shape {
    fn from(state: RequestState) -> Self {
        match state {
            RequestState::Pending => Shape::Warn,
            RequestState::Approved => Shape::Wait,
            RequestState::Started | RequestState::Done => Shape::Ok,
            RequestState::Failed => Shape::Down,
            RequestState::Declined
            | RequestState::Withdrawn
            | RequestState::Expired
            | RequestState::Outdated => Shape::Stopped,
        }
    }
}

impl From<ItemState> for Shape {
    fn from(state: ItemState) -> Self {
        match state {
            ItemState::Waiting => Shape::Wait,
            ItemState::Running => Shape::Busy,
            ItemState::Paused => Shape::Warn,
            ItemState::Succeeded | ItemState::Unchanged => Shape::Ok,
            ItemState::Failed | ItemState::Outdated => Shape::Down,
            ItemState::Cancelled => Shape::Stopped,
        }
    }
}

/// Returns the mark and the label of a request's state. A bulk change that has started reads like
/// an operation.
pub fn request_state(request: &ChangeRequest) -> (Shape, &'static str) {
    let text = &messages().bulk;
    match (request.state, request.subject.bulk()) {
        (RequestState::Started, Some(_)) if request.closure.is_some() => {
            (Shape::Busy, text.aborting)
        }
        (RequestState::Started, Some(bulk)) => {
            let is_paused = bulk.paused.is_some() || bulk.count(ItemState::Paused) > 0;
            let state = if is_paused { ItemState::Paused } else { ItemState::Running };
            (state.into(), (text.state)(state))
        }
        (RequestState::Withdrawn, Some(bulk))
            if bulk.items.iter().any(|item| item.operation.is_some()) =>
        {
            (Shape::Stopped, text.aborted)
        }
        (RequestState::Failed, Some(bulk)) if bulk.is_aborted() => (Shape::Stopped, text.aborted),
        (state, _) => (state.into(), (messages().request.state)(state)),
    }
}

#[component]
pub fn RequestTable(rows: Vec<ChangeRequest>, now: Timestamp) -> impl IntoView {
    let text = &messages().request;
    view! {
        <div class="scroll" tabindex="0" role="group" aria-label=text.title>
            <table class="tbl request-table">
                <caption class="vh">{text.title}</caption>
                <thead>
                    <tr>
                        <th scope="col">{text.status}</th>
                        <th scope="col">{text.change}</th>
                        <th scope="col">{text.scope}</th>
                        <th scope="col" class="opt">
                            {text.reason}
                        </th>
                        <th scope="col" class="opt">
                            {text.requested_by}
                        </th>
                        <th scope="col" class="n opt">
                            {text.requested_at}
                        </th>
                    </tr>
                </thead>
                <tbody>{rows.into_iter().map(|request| row(request, now)).collect_view()}</tbody>
            </table>
        </div>
    }
}

fn row(request: ChangeRequest, now: Timestamp) -> impl IntoView {
    let text = &messages().request;
    let (shape, label) = request_state(&request);
    let target = (text.target)(&request);
    let ChangeRequest { id, subject, reason, requested_by, requested_at, .. } = request;
    view! {
        <tr>
            <td>
                <Badge shape label />
            </td>
            <th scope="row">
                <a class="go" href=routes::request(&id).to_string()>
                    {(text.subject)(&subject)}
                </a>
            </th>
            <td>{target}</td>
            <td class="opt soft reason">{reason}</td>
            <td class="opt soft">{requested_by}</td>
            <td class="n opt soft">
                <Ago at=requested_at now />
            </td>
        </tr>
    }
}
