//! Reports accepted changes, and undoes them.

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleName, OperationId,
    requests::RequestId,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::{
    requests::page::RequestQuery,
    znodes::change::{action::ZnodeAction, reply::AppliedReply},
};

use super::{
    Changed, Editing,
    post::{Accepted, Failure, post},
};
use crate::{adaptations::erased, components::counters_behind, i18n::messages};

/// The changes that one dialog or undo has made, started or requested.
#[derive(Clone, Default)]
pub struct Outcome {
    applied: Vec<AppliedReply>,
    operations: Vec<OperationId>,
    requests: Vec<RequestId>,
}

impl Outcome {
    /// Returns the change's operation, if that still runs.
    pub fn add(&mut self, accepted: Accepted) -> Option<OperationId> {
        match accepted {
            Accepted::Applied(applied) => self.applied.push(applied),
            Accepted::Requested(id) => self.requests.push(id),
            Accepted::Running(id) => {
                self.operations.push(id.clone());
                return Some(id);
            }
        }
        None
    }

    /// Returns the running operation, if there is nothing else to report.
    pub fn only_operation(&self) -> Option<OperationId> {
        match self.operations.as_slice() {
            [id] if self.applied.is_empty() && self.requests.is_empty() => Some(id.clone()),
            _ => None,
        }
    }

    /// Updates the explorer and shows the toast. `action` is `None` for an undo, and `paths` are
    /// the znodes that it was applied to.
    pub fn report(
        self,
        editing: Editing,
        name: EnsembleName,
        action: Option<ZnodeAction>,
        mut paths: Vec<ZnodePath>,
    ) {
        if let Some(last) = self.applied.last() {
            paths.extend(
                self.applied
                    .iter()
                    .flat_map(|applied| [applied.path.clone(), applied.next_path.clone()]),
            );
            editing.notify(&name, Changed { paths, select: last.next_path.clone() });
        } else if self.requests.is_empty() && self.operations.is_empty() {
            return;
        }
        editing.show_toast(move || self.toast(editing, name.clone(), action));
    }

    fn toast(&self, editing: Editing, name: EnsembleName, action: Option<ZnodeAction>) -> AnyView {
        let text = &messages().znode_change;
        let numbers: Vec<i64> = self.applied.iter().filter_map(|applied| applied.undo).collect();
        let button = (action.is_some() && !numbers.is_empty())
            .then(|| undo_button(editing, name, numbers, text.undo));
        let done = self.applied.first().map(|first| {
            let path = escape_invisible(first.path.as_str());
            let more = self.applied.len() as u64 - 1;
            let paths =
                if more == 0 { path } else { format!("{path} {}", (text.subtree_more)(more)) };
            view! {
                <p class="row">
                    <span>{(text.done)(action, &paths)}</span>
                    {button}
                </p>
            }
        });
        let requested = self.requests.split_first().map(|(first, more)| {
            let href = if more.is_empty() {
                routes::request(first)
            } else {
                routes::requests(&RequestQuery::default())
            };
            view! {
                <p>
                    <a href=href.to_string()>{(text.requested)(self.requests.len() as u64)}</a>
                </p>
            }
        });
        let running = self.operations.last().map(|id| {
            view! {
                <p>
                    <a href=routes::operation(id).to_string()>{text.running}</a>
                </p>
            }
        });
        let parents: Vec<ZnodePath> =
            self.applied.iter().flat_map(|applied| applied.counters_behind.clone()).collect();
        erased(view! {
            {done}
            {running}
            {requested}
            {counters_behind(&parents, parents.len() as u64)}
        })
    }
}

fn undo_button(
    editing: Editing,
    name: EnsembleName,
    numbers: Vec<i64>,
    label: &'static str,
) -> AnyView {
    let on_click = move |_| spawn_local(undo(editing, name.clone(), numbers.clone()));
    erased(view! {
        <button type="button" class="btn s" on:click=on_click>
            {label}
        </button>
    })
}

/// Undoes independent changes. One that fails doesn't stop the others, and can be tried again.
/// So can those after one that goes on as an operation.
pub async fn undo(editing: Editing, name: EnsembleName, numbers: Vec<i64>) {
    editing.show_toast(|| view! { <progress aria-label=messages().znode_change.undo></progress> });
    let mut outcome = Outcome::default();
    let mut failed = Vec::new();
    let mut last_failure = None;
    let mut running = None;
    for number in numbers {
        if let Some(operation) = &running {
            failed.push(number);
            last_failure = Some(Failure::behind(operation));
            continue;
        }
        match post(routes::undo_znode_change(&name, number), None).await {
            Ok(accepted) => running = outcome.add(accepted),
            Err(failure) => {
                failed.push(number);
                last_failure = Some(failure);
            }
        }
    }
    outcome.clone().report(editing, name.clone(), None, Vec::new());
    if let Some(failure) = last_failure {
        editing.show_toast(move || {
            let retry = undo_button(editing, name.clone(), failed.clone(), messages().shell.retry);
            erased(view! {
                {outcome.toast(editing, name.clone(), None)}
                {failure.note()}
                <p>{retry}</p>
            })
        });
    }
}
