//! The page header, with plain forms that pause, continue or abort the operation. These requests
//! take effect between steps.

use leptos::prelude::*;
use menagerie_model::{
    OperationId,
    operations::{ControlRequest, OperationState},
};
use menagerie_routes as routes;

use super::PageState;
use crate::{
    adaptations::reactive,
    components::{EnsembleTitle, OperationBadge},
    i18n::messages,
    ui::{Icon, IconName},
};

#[component]
pub fn Header(state: PageState) -> impl IntoView {
    let text = &messages().operation;
    reactive(move || {
        state.with(|page| {
            let operation = &page.operation;
            let row = &page.operation.row;
            let buttons = allowed_requests(row.state, operation.control_request)
                .iter()
                .map(|request| control_button(row.id.clone(), *request, row.state))
                .collect::<Vec<_>>();
            let (prefix, suffix) = (messages().plan.title)(&operation.plan);
            let pending = operation.control_request.map(
                |request| view! { <span class="dim">{(text.control_pending)(request)}</span> },
            );
            view! {
                <header class="row">
                    <h2 class="page-title">
                        {prefix} " " <EnsembleTitle name=row.ensemble.clone() /> " " {suffix}
                    </h2>
                    <OperationBadge state=row.state />
                    <span class="row end">
                        {pending} {buttons}
                        <a
                            class="btn"
                            data-key="e"
                            href=routes::ensemble(&row.ensemble).to_string()
                        >
                            {text.to_ensemble}
                        </a>
                    </span>
                </header>
            }
        })
    })
}

/// Returns the control requests that are still possible.
const fn allowed_requests(
    state: OperationState,
    pending: Option<ControlRequest>,
) -> &'static [ControlRequest] {
    match (state, pending) {
        (OperationState::Queued | OperationState::Running, None) => {
            &[ControlRequest::Pause, ControlRequest::Abort]
        }
        (OperationState::Queued | OperationState::Running, Some(ControlRequest::Pause)) => {
            &[ControlRequest::Continue, ControlRequest::Abort]
        }
        (OperationState::Paused, None | Some(ControlRequest::Pause)) => {
            &[ControlRequest::Continue, ControlRequest::Abort]
        }
        _ => &[],
    }
}

fn control_button(
    id: OperationId,
    request: ControlRequest,
    state: OperationState,
) -> impl IntoView {
    let is_paused = state == OperationState::Paused;
    let (class, icon, key) = match request {
        ControlRequest::Pause => ("btn", IconName::Pause, Some("p")),
        ControlRequest::Continue => {
            (if is_paused { "btn primary" } else { "btn" }, IconName::Right, Some("c"))
        }
        ControlRequest::Abort => ("btn danger", IconName::Stop, None),
    };
    view! {
        <form method="post" action=routes::control_operation(&id, request).to_string()>
            <button class=class data-key=key>
                <Icon name=icon />
                {(messages().operation.control_label)(request, is_paused)}
            </button>
        </form>
    }
}
