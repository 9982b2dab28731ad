//! The verdict of a data operation: how far it has got, and what it waits for.

use leptos::prelude::*;
use menagerie_model::{
    Operation,
    actions::data::{DataAction, DataChange, znodes::ZnodeIntent},
    operations::{FailureReason, OperationState, StepCount, StepRecord},
};
use menagerie_routes as routes;
use menagerie_view::operations::OperationPage;

use crate::{adaptations::erased, components::VerdictPanel, i18n::messages, ui::Shape};

pub fn verdict(page: &OperationPage) -> AnyView {
    let text = &messages().operation;
    let operation = &page.operation;
    let row = &operation.row;
    let detail = (text.detail)(operation, page.now);
    let stall = operation.steps.iter().find_map(StepRecord::current_stall).map(text.stall);
    let spin = row.state == OperationState::Running && stall.is_none();
    let link = next_link(operation);
    let explanation = move || {
        let stall = stall.clone().map(|stall| view! { <p class="next">{stall}</p> });
        let link = link.clone().map(|Link { href, label, hint }| {
            view! {
                <p class="next">
                    <a class="btn" href=href>
                        {label}
                    </a>
                    {hint.and(Some(" "))}
                    {hint}
                </p>
            }
        });
        view! {
            <p>{detail.clone()}</p>
            {stall}
            {link}
        }
    };
    let (done, total, label) = match operation.current_count() {
        Some(StepCount { done, total: Some(total @ 1..), .. }) => (done, total, text.znodes_done),
        _ => (u64::from(row.done), u64::from(row.steps), text.progress),
    };
    let footer = move || {
        let (max, value) = (total.to_string(), done.to_string());
        view! { <progress max=max value=value aria-label=label></progress> }
    };
    let shape = Shape::from(row.state);
    let headline = (text.headline)(operation);
    erased(view! { <VerdictPanel shape spin headline bar=None explanation footer /> })
}

#[derive(Clone)]
struct Link {
    href: String,
    label: &'static str,
    hint: Option<&'static str>,
}

/// Links to the operation that has ended this one, or else to a znode that lists its change.
fn next_link(operation: &Operation) -> Option<Link> {
    if let Some(FailureReason::Superseded { by }) = &operation.failure {
        let href = routes::operation(by).to_string();
        return Some(Link { href, label: messages().problem.see_operation, hint: None });
    }
    let change = &operation.plan.intent.data()?.change;
    let DataChange::Znodes(ZnodeIntent { action, path: Some(path), verbs, .. }) = change else {
        return None;
    };
    let text = &messages().operation;
    let (target, label) = match action {
        DataAction::DeleteZnode => (path.parent()?, messages().problem.open_parent),
        DataAction::CopyZnode | DataAction::MoveZnode => {
            let (_, to) = verbs.iter().find(|(_, subtree)| subtree != path)?;
            (to.clone(), text.to_znode)
        }
        _ => (path.clone(), text.to_znode),
    };
    let href = routes::znode(&operation.row.ensemble, target.as_str()).to_string();
    let hint = (!operation.row.state.is_open()).then_some(text.undo_hint);
    Some(Link { href, label, hint })
}
