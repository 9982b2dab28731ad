//! The form that deletes a znode's children. Without scripts it deletes one batch. With scripts it
//! posts one after another.

use leptos::{ev, html, prelude::*, task::spawn_local, web_sys::FormData};
use leptos_router::hooks::use_navigate;
use menagerie_model::{
    form_field::Field as FieldName, requests::RequestId, znodes::escape_invisible,
};
use menagerie_routes as routes;
use menagerie_view::{
    requests::page::Submitted,
    znodes::{
        change::{clear::ClearPreview, form::ZnodeForm},
        page::ZnodeChangePage,
    },
};

use super::{
    super::edit::post::{Failure, post},
    InvalidField,
    fields::{confirmations, field_error, hidden_values, reason},
    is_forbidden, policy_fields,
};
use crate::{
    adaptations::{erased, reactive},
    components::submit_label,
    i18n::messages,
    ui::Field,
};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Previewed,
    /// The filter differs from the one that was previewed.
    Edited,
    Running,
    Stopping,
    Stopped,
    Done,
}

/// The state of the batches that the page posts.
#[derive(Clone, Copy)]
struct Run {
    phase: RwSignal<Phase>,
    deleted: RwSignal<u64>,
    failure: RwSignal<Option<Failure>>,
}

impl Run {
    /// Posts batches until none is left, the user stops them or leaves the page. Returns the
    /// request, if a policy made a batch wait.
    async fn post_batches(
        self,
        url: routes::Href,
        fields: FormData,
    ) -> Result<Option<RequestId>, Failure> {
        while self.phase.try_get_untracked() == Some(Phase::Running) {
            let cleared = match post(url.clone(), Some(fields.clone())).await? {
                Submitted::Requested(id) => return Ok(Some(id)),
                Submitted::Started(applied) => applied.cleared.unwrap_or_default(),
            };
            self.deleted.try_update(|deleted| *deleted += cleared.deleted);
            let Some(last) = cleared.last else {
                self.phase.try_set(Phase::Done);
                return Ok(None);
            };
            if fields.set_with_str("after", &last).is_err() {
                break;
            }
        }
        self.phase.try_set(Phase::Stopped);
        Ok(None)
    }

    fn start(self, url: routes::Href, fields: FormData) {
        self.phase.set(Phase::Running);
        self.failure.set(None);
        let navigate = use_navigate();
        spawn_local(async move {
            match self.post_batches(url, fields).await {
                Ok(Some(id)) if !self.phase.is_disposed() => {
                    navigate(&routes::request(&id).to_string(), Default::default())
                }
                Ok(_) => {}
                Err(failure) => {
                    let has_deleted = self.deleted.try_get_untracked() > Some(0);
                    self.phase.try_set(if has_deleted { Phase::Stopped } else { Phase::Previewed });
                    self.failure.try_set(Some(failure));
                }
            }
        });
    }

    fn is_busy(self) -> bool {
        matches!(self.phase.get(), Phase::Running | Phase::Stopping)
    }
}

#[component]
pub fn ClearForm(page: ZnodeChangePage, invalid: InvalidField) -> impl IntoView {
    let text = &messages().znode_clear;
    let invalid = invalid.or_else(|| page.form.clear_filter().err());
    let run = Run {
        phase: RwSignal::new(Phase::Previewed),
        deleted: RwSignal::new(0),
        failure: RwSignal::new(None),
    };
    let form = NodeRef::<html::Form>::new();
    let url = routes::znode_change(&page.ensemble, page.action, page.path.as_str());
    let hidden = hidden_values(&page).into_iter().chain([
        ("previewed", page.form.filter_key()),
        ("previewed_at", page.form.previewed_at.clone()),
    ]);
    let hidden = hidden
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    let children = page.stat.num_children.unsigned_abs().into();
    let status =
        page.clear.clone().map(|preview| reactive(move || status(run, &preview, children)));
    let confirmation =
        page.clear.as_ref().filter(|preview| preview.children > 0 || preview.is_partial).map(
            |preview| {
                let inputs = erased(view! {
                    {confirmations(&page)}
                    {reason(&page, &invalid)}
                    {policy_fields(&page)}
                });
                view! {
                    <div
                        class="stack"
                        hidden=move || matches!(run.phase.get(), Phase::Done | Phase::Stopped)
                    >
                        {inputs}
                        {buttons(&page, preview, run, form)}
                    </div>
                }
            },
        );
    let back = routes::znode(&page.ensemble, page.path.as_str()).to_string();
    let label = (messages().znode_change.title)(page.action, page.path.as_str());
    view! {
        <form
            class="panel"
            method="post"
            enctype="multipart/form-data"
            action=url.to_string()
            aria-label=label
            node_ref=form
        >
            <div class="body stack">
                {hidden}
                <fieldset
                    class="stack"
                    disabled=move || run.is_busy()
                    on:input=move |_| run.phase.set(Phase::Edited)
                >
                    <legend>{text.filter}</legend>
                    {filter_fields(&page.form, &invalid)}
                </fieldset>
                <Field
                    name="batch_size"
                    label=field_label(FieldName::Batch)
                    value=page.form.batch.clone()
                    hint=text.batch_hint
                    error=field_error(&invalid, FieldName::Batch)
                /> // Enter presses a form's first button, so this one stays before the one that
                // deletes.
                <div class="row">
                    <button class="btn" name="preview" value="yes" disabled=move || run.is_busy()>
                        {text.preview}
                    </button>
                </div> <div class="stack" role="status">
                    {status}
                </div> {reactive(move || run.failure.get().map(|failure| failure.note()))}
                {confirmation} <div class="row">
                    <a class="btn plain" data-key="Escape" href=back>
                        {text.back}
                    </a>
                </div>
            </div>
        </form>
    }
}

fn field_label(field: FieldName) -> &'static str {
    (messages().problem.field)(field)
}

fn filter_fields(form: &ZnodeForm, invalid: &InvalidField) -> AnyView {
    let text = &messages().znode_clear;
    let field = |name: &'static str, field: FieldName, value: &str, hint: &'static str| {
        view! {
            <Field
                name
                label=field_label(field)
                value=value.to_owned()
                hint
                error=field_error(invalid, field)
            />
        }
    };
    erased(view! {
        {filter_checkbox("no_children", form.no_children, text.no_children)}
        {filter_checkbox("no_data", form.no_data, text.no_data)}
        {field("older_than", FieldName::OlderThan, &form.older_than, text.older_than_hint)}
        <div class="pair">
            {field(
                "name_pattern",
                FieldName::NamePattern,
                &form.name_pattern,
                text.name_pattern_hint,
            )}
            {field("keep_newest", FieldName::KeepNewest, &form.keep_newest, text.keep_newest_hint)}
        </div>
    })
}

fn filter_checkbox(name: &'static str, is_checked: bool, label: &'static str) -> impl IntoView {
    view! {
        <label class="check">
            <input type="checkbox" name=name value="yes" checked=is_checked />
            <span>{label}</span>
        </label>
    }
}

/// Renders the preview, or how far the run has got. `children` is the number of all children when
/// the page was loaded.
fn status(run: Run, preview: &ClearPreview, children: u64) -> AnyView {
    let text = &messages().znode_clear;
    let deleted = run.deleted.get();
    let progress = |sentence: String| {
        // Without a value, the bar shows only that something is happening.
        let value = (!preview.is_partial).then_some(deleted);
        erased(view! {
            <p>{sentence}</p>
            <progress
                max=preview.children
                value=value
                aria-label=messages().znode_change.progress
            ></progress>
        })
    };
    match run.phase.get() {
        Phase::Previewed => erased(view! {
            <p>{(text.children_left)(children)}</p>
            <p>
                <strong>{(text.summary)(preview)}</strong>
            </p>
            {samples(preview)}
        }),
        Phase::Edited => erased(view! { <p>{text.outdated}</p> }),
        Phase::Running => progress((text.running)(deleted)),
        Phase::Stopping => progress(text.stopping.to_owned()),
        Phase::Stopped => erased(view! {
            <p>
                <strong>{(text.stopped)(deleted)}</strong>
            </p>
        }),
        Phase::Done => erased(view! {
            <p>
                <strong>{(text.done)(deleted)}</strong>
            </p>
        }),
    }
}

fn samples(preview: &ClearPreview) -> Option<AnyView> {
    preview.samples.first()?;
    let paths = preview
        .samples
        .iter()
        .map(|path| view! { <li>{escape_invisible(path.as_str())}</li> })
        .collect_view();
    let more = preview.children - preview.samples.len() as u64;
    let more = (more > 0)
        .then(|| view! { <li class="soft">{(messages().znode_change.subtree_more)(more)}</li> });
    Some(erased(view! {
        <div class="paths" tabindex="0" role="region" aria-label=messages().znode_clear.samples>
            <ul class="mono">{paths}{more}</ul>
        </div>
    }))
}

fn buttons(
    page: &ZnodeChangePage,
    preview: &ClearPreview,
    run: Run,
    form: NodeRef<html::Form>,
) -> AnyView {
    let text = &messages().znode_change;
    let label = RwSignal::new(submit_label(page.policy.as_ref(), (text.submit)(page.action)));
    let with_scripts =
        submit_label(page.policy.as_ref(), (messages().znode_clear.delete_all)(preview));
    Effect::new(move |_| label.set(with_scripts.clone()));
    let url = routes::znode_change(&page.ensemble, page.action, page.path.as_str());
    let start = move |event: ev::MouseEvent| {
        if let Some(Ok(fields)) = form.get_untracked().map(|form| FormData::new_with_form(&form)) {
            event.prevent_default();
            run.start(url.clone(), fields);
        }
    };
    let is_forbidden = is_forbidden(page);
    let undoable =
        page.no_undo.is_none().then(|| view! { <span class="dim">{text.undoable}</span> });
    erased(view! {
        <div class="row">
            <button
                class="btn primary danger"
                disabled=move || is_forbidden || run.phase.get() != Phase::Previewed
                on:click=start
            >
                {reactive(move || label.get())}
            </button>
            <button
                class="btn"
                type="button"
                hidden=move || run.phase.get() != Phase::Running
                on:click=move |_| run.phase.set(Phase::Stopping)
            >
                {messages().znode_clear.stop}
            </button>
            {undoable}
        </div>
    })
}
