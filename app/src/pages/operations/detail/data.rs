//! The verdict of a data operation: how far it has got, what it waits for, and its undo.

use leptos::prelude::*;
use menagerie_model::{
    EnsembleName, Operation,
    actions::data::{DataAction, DataChange, znodes::ZnodeIntent},
    operations::{FailureReason, OperationState, StepCount, StepRecord},
};
use menagerie_routes as routes;
use menagerie_view::operations::{OperationPage, OperationUndo};

use crate::{adaptations::erased, components::VerdictPanel, i18n::messages, ui::Shape};

pub fn verdict(page: &OperationPage) -> AnyView {
    let text = &messages().operation;
    let operation = &page.operation;
    let row = &operation.row;
    let detail = (text.detail)(operation, page.now);
    let stall = operation.steps.iter().find_map(StepRecord::current_stall).map(text.stall);
    let spin = row.state == OperationState::Running && stall.is_none();
    let link = next_link(operation);
    let (name, undo) = (row.ensemble.clone(), page.undo);
    let explanation = move || {
        let stall = stall.clone().map(|stall| view! { <p class="next">{stall}</p> });
        let link = link.clone().map(|Link { href, label }| {
            view! {
                <p class="next">
                    <a class="btn" href=href>
                        {label}
                    </a>
                </p>
            }
        });
        let undo = undo.map(|undo| undo_view(&name, undo));
        view! {
            <p>{detail.clone()}</p>
            {stall}
            {link}
            {undo}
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

/// Renders the form that undoes the change, or says why there is none.
fn undo_view(name: &EnsembleName, undo: OperationUndo) -> AnyView {
    let text = &messages().operation;
    let note = match undo {
        OperationUndo::Available { number } => {
            let action = routes::undo_znode_change(name, number).to_string();
            return erased(view! {
                <form method="post" action=action>
                    <button class="btn">{messages().znode_change.undo}</button>
                </form>
            });
        }
        OperationUndo::Used => text.undone,
        OperationUndo::NotKept => text.no_undo,
    };
    erased(view! { <p class="next">{note}</p> })
}

#[derive(Clone)]
struct Link {
    href: String,
    label: &'static str,
}

/// Links to the operation that has ended this one, or else to a znode that lists its change.
fn next_link(operation: &Operation) -> Option<Link> {
    if let Some(FailureReason::Superseded { by }) = &operation.failure {
        let href = routes::operation(by).to_string();
        return Some(Link { href, label: messages().problem.see_operation });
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
    Some(Link { href, label })
}
