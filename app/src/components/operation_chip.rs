//! A short summary of an open operation that links to its page.

use leptos::prelude::*;
use menagerie_model::operations::{OperationRow, OperationState};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Mark, Shape},
};

#[component]
pub fn OperationChip(operation: OperationRow) -> impl IntoView {
    let text = &messages().fleet;
    let shape = if operation.state == OperationState::Paused { Shape::Warn } else { Shape::Busy };
    view! {
        <a class="tag" data-s=shape.into_str() href=routes::operation(&operation.id).to_string()>
            <Mark shape />
            {(text.running)(&operation)}
            <span>{(text.progress)(&operation)}</span>
        </a>
    }
}
