//! A table of change requests.

use leptos::prelude::*;
use menagerie_model::{
    Timestamp,
    request::{ChangeRequest, RequestState},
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
            RequestState::Declined | RequestState::Withdrawn | RequestState::Expired | RequestState::Outdated => Shape::Stopped,
        }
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
                        <th scope="col" class="opt">{text.reason}</th>
                        <th scope="col" class="opt">{text.requested_by}</th>
                        <th scope="col" class="n opt">{text.requested_at}</th>
                    </tr>
                </thead>
                <tbody>{rows.into_iter().map(|request| row(request, now)).collect_view()}</tbody>
            </table>
        </div>
    }
}

fn row(request: ChangeRequest, now: Timestamp) -> impl IntoView {
    let text = &messages().request;
    let ChangeRequest { id, scope, subject, state, reason, requested_by, requested_at, .. } = request;
    view! {
        <tr>
            <td><Badge shape=Shape::from(state) label=(text.state)(state)/></td>
            <th scope="row"><a class="go" href=routes::request(&id).to_string()>{(text.subject)(&subject)}</a></th>
            <td>{scope.to_string()}</td>
            <td class="opt soft reason">{reason}</td>
            <td class="opt soft">{requested_by}</td>
            <td class="n opt soft"><Ago at=requested_at now/></td>
        </tr>
    }
}
