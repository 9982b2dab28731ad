//! The dialog that previews and submits a change. A rejection renews the preview, but not the
//! fields, so text and chosen files stay.

use std::sync::Arc;

use leptos::{
    html,
    prelude::*,
    task::spawn_local,
    wasm_bindgen::{JsCast, JsValue},
    web_sys::{FormData, HtmlFormElement, HtmlInputElement, KeyboardEvent, SubmitEvent},
};
use leptos_router::hooks::use_navigate;
use menagerie_model::{
    EnsembleName, OperationId,
    error::AppError,
    self_service::policy::CheckResult,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    change::{action::ZnodeAction, reply::RejectionCause},
    page::ZnodeChangePage,
};

use super::{
    Draft, Editing,
    acl_rows::acl_rows,
    editor, focus, focus_once_rendered,
    post::{Failure, post, preview},
    remounted, review, selection, stale,
    toast::Outcome,
};
use crate::{
    adaptations::{erased, reactive},
    components::PolicyChecks,
    i18n::messages,
    pages::znodes::change::{fields, policy_fields, submit_button, subtree_panel, warnings},
};

/// A form's target and its fields.
type Post = (routes::Href, FormData);

/// The target of a dialog.
#[derive(Clone)]
pub struct Subject {
    pub name: EnsembleName,
    pub action: ZnodeAction,
    pub paths: Vec<ZnodePath>,
    /// The text to save, for a write.
    pub draft: Option<Draft>,
}

/// The numbers of finished and of all requests.
#[derive(Clone, Copy)]
struct Progress {
    done: usize,
    all: usize,
}

/// The user can close the dialog at any time, which disposes of all this. After an `await`, use
/// only the `try_` methods.
#[derive(Clone, Copy)]
struct Dialog {
    editing: Editing,
    subject: StoredValue<Subject>,
    element: NodeRef<html::Dialog>,
    /// The previews of the changes that are still to be made.
    pages: RwSignal<Vec<ZnodeChangePage>>,
    conflict: RwSignal<Option<Arc<ZnodeChangePage>>>,
    /// The new confirmation after a concurrent change, for any action but a write.
    stale: RwSignal<Option<ViewFn>>,
    failure: RwSignal<Option<Failure>>,
    /// Set while there are requests to wait for.
    progress: RwSignal<Option<Progress>>,
    outcome: StoredValue<Outcome>,
}

pub fn open(editing: Editing, subject: Subject) {
    editing.dialog.try_set(Some(ViewFn::from(move || render(editing, subject.clone()))));
}

fn render(editing: Editing, subject: Subject) -> AnyView {
    let text = &messages().znode_change;
    let title = match subject.paths.as_slice() {
        [path] => (text.title)(subject.action, &escape_invisible(path.as_str())),
        _ => text.delete_selection.to_owned(),
    };
    let element = NodeRef::<html::Dialog>::new();
    let dialog = Dialog {
        editing,
        subject: StoredValue::new(subject),
        element,
        pages: RwSignal::new(Vec::new()),
        conflict: RwSignal::new(None),
        stale: RwSignal::new(None),
        failure: RwSignal::new(None),
        progress: RwSignal::new(None),
        outcome: StoredValue::new(Outcome::default()),
    };
    element.on_load(move |element| {
        // This only fails for a dialog that has been removed.
        let _ = element.show_modal();
        spawn_local(dialog.load());
    });
    let is_loaded = Memo::new(move |_| dialog.pages.with(|pages| !pages.is_empty()));
    let progress = move |Progress { done, all }: Progress| {
        let value = (done > 0).then(|| done.to_string());
        view! { <progress aria-label=text.progress max=all.to_string() value=value></progress> }
    };
    let on_submit = move |event: SubmitEvent| {
        event.prevent_default();
        if dialog.progress.get_untracked().is_some() {
            return;
        }
        if is_loaded.get_untracked() {
            dialog.submit(&event_target::<HtmlFormElement>(&event))
        } else {
            spawn_local(dialog.load())
        }
    };
    let on_close = move |_| {
        editing.dialog.try_set(None);
    };
    // The page's shortcuts would act behind the dialog.
    let on_key = |event: KeyboardEvent| event.stop_propagation();
    erased(view! {
        <dialog
            class="float dialog znode-change znode-dialog"
            aria-labelledby="znode-dialog"
            node_ref=element
            on:close=on_close
            on:keydown=on_key
        >
            <h2 id="znode-dialog">{title}</h2>
            <form class="stack" on:submit=on_submit>
                {reactive(move || is_loaded.get().then(|| untrack(|| dialog.body())))}
                <div class="stack tight znode-submit">
                    {reactive(move || {
                        dialog.failure.with(|failure| failure.as_ref().map(Failure::note))
                    })} {reactive(move || dialog.progress.get().map(progress))}
                    <div class="row">
                        {reactive(move || dialog.primary_button())}
                        <button type="button" class="btn plain" on:click=move |_| dialog.close()>
                            {text.cancel}
                        </button>
                    </div>
                </div>
            </form>
        </dialog>
    })
}

impl Dialog {
    fn close(self) {
        if let Some(element) = self.element.try_get_untracked().flatten() {
            element.close();
        }
    }

    /// Renders the button that submits the change, or that loads a failed preview again.
    fn primary_button(self) -> Option<AnyView> {
        if let Some(submit) = self.pages.with(|pages| pages.first().map(submit_button)) {
            return Some(submit);
        }
        let can_retry =
            self.failure.with(|failure| failure.as_ref().is_some_and(|failure| !failure.is_final));
        can_retry.then(|| {
            erased(view! { <button class="btn primary">{messages().shell.retry}</button> })
        })
    }

    /// Returns whether the dialog is still open.
    fn set_progress(self, progress: Option<Progress>) -> bool {
        self.progress.try_set(progress).is_none()
    }

    async fn load(self) {
        let Some(subject) = self.subject.try_get_value() else { return };
        self.failure.set(None);
        let pages = self.read_previews(&subject).await;
        if !self.set_progress(None) {
            return;
        }
        match pages {
            Ok(pages) => {
                self.pages.set(pages);
                request_animation_frame(focus_first_field);
            }
            Err(error) => self.failure.set(Some(error.into())),
        }
    }

    async fn read_previews(self, subject: &Subject) -> Result<Vec<ZnodeChangePage>, AppError> {
        let mut pages = Vec::new();
        let mut missing = None;
        for (index, path) in subject.paths.iter().enumerate() {
            if !self.set_progress(Some(Progress { done: index, all: subject.paths.len() })) {
                break;
            }
            match preview(&subject.name, subject.action, path).await {
                Err(AppError::NoZnode { .. }) if subject.draft.is_some() => {
                    let parent = path.parent().unwrap_or_else(ZnodePath::root);
                    pages.push(preview(&subject.name, ZnodeAction::Create, &parent).await?);
                }
                Err(error @ AppError::NoZnode { .. }) => missing = Some(error),
                page => pages.push(page?),
            }
        }
        match missing {
            Some(error) if pages.is_empty() => Err(error),
            _ => Ok(pages),
        }
    }

    fn body(self) -> Option<AnyView> {
        let Subject { paths, draft, .. } = self.subject.get_value();
        let is_selection = paths.len() > 1;
        let first = move || self.pages.with_untracked(|pages| pages.first().cloned());
        let page = first()?;
        let action = page.action;
        let input = match draft {
            Some(draft) => erased(reactive(move || {
                let draft = draft.clone();
                let conflict = self.conflict.get();
                remounted(move || review::review(&draft, action, conflict.clone()))
            })),
            None => fields::action_fields(&page, &None, acl_rows),
        };
        let confirmation = reactive(move || {
            let pages = self.pages.get();
            remounted(move || match pages.first() {
                Some(page) if !is_selection => erased(view! {
                    {warnings(page)}
                    {subtree_panel(page)}
                    {fields::confirmations(page)}
                }),
                _ => selection::confirmation(&pages),
            })
        });
        let decision = Memo::new(move |_| {
            self.pages.with(|pages| pages.first().and_then(|page| page.policy.clone()))
        });
        let policy = reactive(move || {
            // A policy that objects to nothing would only make the dialog taller.
            let decision = decision.get().filter(|decision| {
                decision.checks.iter().any(|check| check.result != CheckResult::Passes)
            });
            view! {
                <PolicyChecks decision />
                {first().as_ref().and_then(policy_fields)}
            }
        });
        let stale = reactive(move || self.stale.get().map(remounted));
        Some(erased(view! {
            {input}
            {confirmation}
            {stale}
            {fields::reason(&page, &None)}
            {policy}
        }))
    }

    fn submit(self, form: &HtmlFormElement) {
        let subject = self.subject.get_value();
        let Ok(posts) = self.prepare_posts(&subject, form) else {
            self.failure.set(Some(AppError::BadRequest.into()));
            return;
        };
        self.failure.set(None);
        self.progress.set(Some(Progress { done: 0, all: posts.len() }));
        let outcome = self.outcome.get_value();
        let navigate = use_navigate();
        spawn_local(async move {
            if let Some(operation) = self.send(subject, posts, outcome).await {
                navigate(&routes::operation(&operation).to_string(), Default::default());
            }
        });
    }

    fn prepare_posts(
        self,
        subject: &Subject,
        form: &HtmlFormElement,
    ) -> Result<Vec<Post>, JsValue> {
        let conflict = self.conflict.get_untracked();
        let mut posts = Vec::new();
        for (index, page) in self.pages.get_untracked().iter().enumerate() {
            let data = FormData::new_with_form(form)?;
            for (name, value) in fields::hidden_values(page) {
                data.set_with_str(name, &value)?;
            }
            if let Some(draft) = &subject.draft {
                review::fill(&data, draft, page.action, conflict.as_deref())?;
            } else if subject.paths.len() > 1 {
                selection::fill(&data, index, page)?;
            }
            posts.push((routes::znode_change(&subject.name, page.action, ""), data));
        }
        Ok(posts)
    }

    /// Posts the changes in order, until one fails or goes on as an operation, or the dialog is
    /// closed. Returns the operation whose page to open.
    async fn send(
        self,
        subject: Subject,
        posts: Vec<Post>,
        mut outcome: Outcome,
    ) -> Option<OperationId> {
        let sent_text = subject.draft.as_ref().map(|draft| draft.text.get_untracked());
        let all = posts.len();
        let mut done = 0;
        let mut failure = None;
        let mut running = None;
        let mut is_open = true;
        for (url, data) in posts {
            if let Some(operation) = &running {
                failure = Some(Failure::behind(operation));
                break;
            }
            match post(url, Some(data)).await {
                Ok(accepted) => running = outcome.add(accepted),
                // A client was faster. That must not block the rest of a selection.
                Err(error) if error.cause == RejectionCause::Missing && subject.paths.len() > 1 => {
                }
                Err(error) => {
                    failure = Some(error);
                    break;
                }
            }
            done += 1;
            is_open = self.set_progress(Some(Progress { done, all }));
            if !is_open {
                break;
            }
        }
        self.outcome.try_set_value(outcome.clone());
        if failure.is_none() {
            self.close();
            // The user may have closed the dialog and typed on.
            if let Some(draft) = subject.draft
                && Some(draft.text.get_untracked()) == sent_text
            {
                editor::close(&draft);
            }
            // Otherwise the toast links to it, so that the Undo of other changes stays.
            if is_open && running.is_some() && outcome.only_operation() == running {
                return running;
            }
        }
        outcome.report(self.editing, subject.name, Some(subject.action), subject.paths);
        match failure {
            Some(failure) if self.set_progress(None) => self.reject(done, failure),
            Some(failure) => self.editing.show_toast(move || failure.note()),
            None => {}
        }
        None
    }

    /// Shows why a change failed, after `done` others were accepted.
    fn reject(self, done: usize, mut failure: Failure) {
        let renewed = failure.page.take().map(|page| *page);
        if let Some(page) = &renewed
            && page.conflict.is_some()
        {
            self.conflict.set(Some(Arc::new(page.clone())));
            focus_once_rendered(".znode-dialog [name=resolution]");
        } else if failure.cause == RejectionCause::Stale
            && let Some(page) = renewed.clone()
        {
            let message = failure.message;
            self.stale.set(Some(ViewFn::from(move || stale::confirmation(message.clone(), &page))));
            focus_once_rendered(".znode-dialog [name=resolution]");
        } else {
            self.stale.set(None);
            self.failure.set(Some(failure));
        }
        if renewed.is_some() || done > 0 {
            let replaced = done + usize::from(renewed.is_some());
            self.pages.set(
                renewed
                    .into_iter()
                    .chain(self.pages.get_untracked().into_iter().skip(replaced))
                    .collect(),
            );
        }
    }
}

/// Selects what typing should replace: the remembered reason, or the last segment of a path.
fn focus_first_field() {
    if document()
        .query_selector(".znode-dialog :is(input, select, textarea):focus")
        .is_ok_and(|field| field.is_some())
    {
        return;
    }
    let field = focus(".znode-dialog :is(input:not([type=hidden]), select)");
    let Some(input) = field.and_then(|field| field.dyn_into::<HtmlInputElement>().ok()) else {
        return;
    };
    let value = input.value();
    if input.name() == "reason" {
        input.select();
    } else if let Some((parent, _)) = value.rsplit_once('/') {
        let _ = input.set_selection_range(
            parent.encode_utf16().count() as u32 + 1,
            value.encode_utf16().count() as u32,
        );
    }
}
