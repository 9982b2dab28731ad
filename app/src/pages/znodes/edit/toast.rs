//! Reports accepted changes, and undoes them.

use leptos::{prelude::*, task::spawn_local};
use menagerie_model::{
    EnsembleName,
    requests::RequestId,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::{
    requests::page::{RequestQuery, Submitted},
    znodes::change::{action::ZnodeAction, reply::AppliedReply},
};

use super::{Changed, Editing, post::post};
use crate::{adaptations::erased, components::counters_behind, i18n::messages};

/// The changes that one dialog or undo has made or requested.
#[derive(Clone, Default)]
pub struct Outcome {
    applied: Vec<AppliedReply>,
    requests: Vec<RequestId>,
}

impl Outcome {
    pub fn add(&mut self, submitted: Submitted<AppliedReply>) {
        match submitted {
            Submitted::Started(applied) => self.applied.push(applied),
            Submitted::Requested(id) => self.requests.push(id),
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
        } else if self.requests.is_empty() {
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
        let parents: Vec<ZnodePath> =
            self.applied.iter().flat_map(|applied| applied.counters_behind.clone()).collect();
        erased(view! {
            {done}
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
pub async fn undo(editing: Editing, name: EnsembleName, numbers: Vec<i64>) {
    editing.show_toast(|| view! { <progress aria-label=messages().znode_change.undo></progress> });
    let mut outcome = Outcome::default();
    let mut failed = Vec::new();
    let mut last_failure = None;
    for number in numbers {
        match post(routes::undo_znode_change(&name, number), None).await {
            Ok(submitted) => outcome.add(submitted),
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
