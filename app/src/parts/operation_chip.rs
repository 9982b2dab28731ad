//! A short summary of an open operation that links to its page.

use leptos::prelude::*;
use menagerie_model::operation::{OperationRow, OperationState};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    ui::{Mark, Shape},
};

#[component]
pub fn OperationChip(operation: OperationRow) -> impl IntoView {
    let w = &words().fleet;
    let shape = if operation.state == OperationState::Paused { Shape::Warn } else { Shape::Busy };
    view! {
        <a class="tag" data-s=shape.key() href=routes::operation(&operation.id).to_string()>
            <Mark shape/>
            {(w.running)(&operation)}
            <span>{(w.progress)(&operation)}</span>
        </a>
    }
}
