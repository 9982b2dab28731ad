//! An operation's state as an icon and a label.

use leptos::prelude::*;
use menagerie_model::operations::OperationState;

use crate::{
    i18n::messages,
    ui::{Badge, Shape},
};

impl From<OperationState> for Shape {
    fn from(state: OperationState) -> Self {
        match state {
            OperationState::Queued => Shape::Wait,
            OperationState::Running => Shape::Busy,
            OperationState::Paused => Shape::Warn,
            OperationState::Succeeded => Shape::Ok,
            OperationState::Failed => Shape::Down,
            OperationState::Aborted => Shape::Stopped,
        }
    }
}

#[component]
pub fn OperationBadge(state: OperationState) -> impl IntoView {
    view! { <Badge shape=Shape::from(state) label=(messages().excerpts.operation_state)(state) /> }
}
