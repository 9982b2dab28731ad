//! The page header, with plain forms that pause, continue or abort the operation. These requests
//! take effect between steps, and in a data operation within the step.

use leptos::prelude::*;
use menagerie_model::operations::{ControlRequest, OperationRow, OperationState};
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
                .map(|request| control_button(row, *request))
                .collect::<Vec<_>>();
            let (prefix, suffix) = (messages().plan.title)(&operation.plan);
            let pending = operation.control_request.map(|request| {
                let pending = (text.control_pending)(row.action, request);
                view! { <span class="dim">{pending}</span> }
            });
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

fn control_button(row: &OperationRow, request: ControlRequest) -> impl IntoView + use<> {
    let is_paused = row.state == OperationState::Paused;
    let target = routes::control_operation(&row.id, request).to_string();
    let label = (messages().operation.control_label)(row.action, request, is_paused);
    let (class, icon, key) = match request {
        ControlRequest::Pause => ("btn", IconName::Pause, Some("p")),
        ControlRequest::Continue => {
            (if is_paused { "btn primary" } else { "btn" }, IconName::Right, Some("c"))
        }
        ControlRequest::Abort => ("btn danger", IconName::Stop, None),
    };
    view! {
        <form method="post" action=target>
            <button class=class data-key=key>
                <Icon name=icon />
                {label}
            </button>
        </form>
    }
}
