//! The form that changes a znode, with its current content, the affected subtree and any concurrent
//! edit. A rejected change shows the same page with the input preserved.

mod clear;
pub(super) mod fields;

use leptos::prelude::*;
use leptos_router::hooks::use_params_map;
use menagerie_i18n::Explained;
use menagerie_model::{
    error::AppError,
    form_field::{Field, FieldError},
    plan::DiffLine,
    znodes::{ZnodePath, escape_invisible},
};
use menagerie_routes as routes;
use menagerie_view::znodes::{
    change::{
        action::ZnodeAction,
        conflict::Conflict,
        form::{InputFormat, ZnodeForm},
        summary::SubtreeSummary,
    },
    page::ZnodeChangePage,
};

use self::{clear::ClearForm, fields::Fields};
use crate::{
    adaptations::erased,
    components::{PageTitle, PolicyChecks, SubmitFields, counters_behind, diff_line, submit_label},
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_query},
    ui::{Loaded, Note, Panel, Shape},
};

#[component]
pub fn ZnodeChange() -> impl IntoView {
    let name = use_ensemble_name();
    let form = use_query::<ZnodeForm>();
    let params = use_params_map();
    let action = Memo::new(move |_| params.with(|params| params.get("deed").unwrap_or_default()));
    let page = server_fns::page_resource(
        move || (name.get(), action.get(), form.get()),
        // The line endings follow from the data, not from the URL.
        |(name, action, form)| {
            server_fns::get_znode_change(
                name,
                action,
                ZnodeForm { line_endings: String::new(), ..form },
            )
        },
    );
    let title = move || {
        let action = action.with(|action| action.parse::<ZnodeAction>().ok());
        let title_for = |action| {
            form.with(|form| {
                (messages().znode_change.title)(
                    action,
                    &escape_invisible(ZnodePath::or_root(&form.path)),
                )
            })
        };
        action.map_or_else(|| messages().shell.not_found.to_owned(), title_for)
    };
    view! {
        <PageTitle text=title />
        <div class="view znode-change">
            <h2 class="page-title">{title}</h2>
            <Loaded
                resource=page
                now=|(page, _): &PageAndError| Some(page.read_at)
                view=|(page, rejection)| view! { <Body page rejection /> }
            />
        </div>
    }
}

type PageAndError = (ZnodeChangePage, Option<AppError>);

/// The form's invalid field and its error, if any.
pub type InvalidField = Option<(Field, FieldError)>;

#[component]
fn Body(page: ZnodeChangePage, rejection: Option<AppError>) -> impl IntoView {
    let text = &messages().znode_change;
    let invalid: InvalidField = match &rejection {
        Some(AppError::Invalid { field, error }) => Some((*field, error.clone())),
        _ => None,
    };
    // A conflict has its own panel, which shows both changes.
    let error_note = if page.conflict.is_none() {
        rejection.map(|rejection| {
            let message = (messages().problem.describe)(&rejection);
            view! { <Note shape=Shape::Down title=message.message detail=message.advice /> }
        })
    } else {
        None
    };
    let conflict = page
        .conflict
        .clone()
        .map(|conflict| view! { <ConflictPanel conflict page=page.clone() /> });
    let undoable = (page.no_undo.is_none() && !page.locks_out)
        .then(|| view! { <span class="dim">{text.undoable}</span> });
    let submit_url =
        routes::znode_change(&page.ensemble, page.action, &page.path.to_string()).to_string();
    let cancel_url = routes::znode(&page.ensemble, page.path.as_str()).to_string();
    let head = view! {
        {error_note}
        <PolicyChecks decision=page.policy.clone() />
        {conflict}
        {warnings(&page)}
        {subtree_panel(&page)}
    };
    if page.action == ZnodeAction::Clear {
        return erased(view! {
            {head}
            <ClearForm page invalid />
        });
    }
    erased(view! {
        {head}
        <form
            class="panel"
            method="post"
            enctype="multipart/form-data"
            action=submit_url
            aria-label=(text.title)(page.action, page.path.as_str())
        >
            <div class="body stack">
                <Fields page=page.clone() invalid />
                {policy_fields(&page)}
                <div class="row">
                    {submit_button(&page)} <a class="btn plain" data-key="Escape" href=cancel_url>
                        {text.cancel}
                    </a> {undoable}
                </div>
            </div>
        </form>
    })
}

/// Warns of an owner, a subtree that is left out, a missing undo and lost sequence counters.
pub(crate) fn warnings(page: &ZnodeChangePage) -> AnyView {
    let text = &messages().znode_change;
    let owner_warning = page.owner.map(|owner| {
        let ephemerals = page.subtree.as_ref().map_or(0, |subtree| subtree.ephemeral);
        let Explained { title, detail } = if ephemerals > 0 {
            (text.ephemeral_warning)(ephemerals)
        } else {
            (text.owner_warning)(owner).into()
        };
        view! { <Note shape=Shape::Warn title detail /> }
    });
    let no_undo = page.no_undo.map(|reason| {
        let Explained { title, detail } = (text.no_undo)(reason);
        view! { <Note shape=Shape::Warn title detail /> }
    });
    let subtree_refusal = page.subtree_refusal.as_deref().map(|error| {
        let detail = (messages().problem.describe)(error).message;
        view! { <Note shape=Shape::Warn title=text.subtree_refused detail /> }
    });
    erased(view! {
        {owner_warning}
        {subtree_refusal}
        {no_undo}
        {counters_behind(&page.counters_behind, page.counters_behind.len() as u64)}
    })
}

pub(crate) fn subtree_panel(page: &ZnodeChangePage) -> Option<AnyView> {
    let action = page.action;
    page.subtree.clone().map(|subtree| erased(view! { <SubtreePanel subtree action /> }))
}

pub(crate) fn policy_fields(page: &ZnodeChangePage) -> Option<AnyView> {
    let form = &page.form;
    let entered = routes::SubmitForm {
        start_at: form.start_at.clone(),
        start_zone: form.start_zone.clone(),
        emergency: form.emergency.clone(),
    };
    page.policy
        .clone()
        .map(|decision| erased(view! { <SubmitFields decision=Some(decision) entered /> }))
}

pub(crate) fn submit_button(page: &ZnodeChangePage) -> AnyView {
    let is_destructive = page.action == ZnodeAction::Delete;
    let label = submit_label(page.policy.as_ref(), (messages().znode_change.submit)(page.action));
    erased(view! {
        <button class="btn primary" class:danger=is_destructive disabled=is_forbidden(page)>
            {label}
        </button>
    })
}

/// Returns whether a policy refuses the change. While Postgres is away it doesn't, so that the
/// input can be submitted again.
fn is_forbidden(page: &ZnodeChangePage) -> bool {
    page.policy
        .as_ref()
        .is_some_and(|decision| decision.blocker().is_some() && !decision.is_unavailable())
}

/// An edit conflict: what the other writer changed, what saving would change now, and a merge of
/// both if there is one.
#[component]
fn ConflictPanel(conflict: Conflict, page: ZnodeChangePage) -> impl IntoView {
    let text = &messages().znode_change;
    let Explained { title: heading, detail } = (text.conflict)(conflict.version);
    let their_diff = if conflict.theirs.is_empty() {
        vec![DiffLine::Same(text.base_unknown.into())]
    } else {
        conflict.theirs
    };
    let action =
        routes::znode_change(&page.ensemble, page.action, &page.path.to_string()).to_string();
    let form = page.form;
    let merge = conflict.merged.map(|merged| {
        // The merged data is submitted unchanged. The server checks that merged JSON is valid, as
        // it does for any other input.
        let format =
            if form.format() == InputFormat::Json { InputFormat::Json } else { InputFormat::Text };
        let hidden = [
            ("path", form.path.clone()),
            ("data", merged),
            ("written", format.into_str().into()),
            ("lines", form.line_endings.clone()),
            ("version", form.version.clone()),
            ("czxid", form.czxid.clone()),
            ("was", form.original.clone()),
            ("typed", form.confirmation.clone()),
            ("reason", form.reason.clone()),
            ("start_at", form.start_at.clone()),
            ("start_zone", form.start_zone.clone()),
            ("emergency", form.emergency.clone()),
        ];
        let hidden = hidden
            .into_iter()
            .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
            .collect_view();
        view! {
            <form method="post" enctype="multipart/form-data" action=action>
                {hidden}
                <button class="btn primary">{text.merge}</button>
            </form>
        }
    });
    let discard_url = routes::znode(&page.ensemble, &form.path).to_string();
    view! {
        <Note shape=Shape::Warn title=heading detail />
        <div class="two">
            {diff_figure(text.their_change, their_diff)}
            {diff_figure(text.your_change, conflict.ours)}
        </div>
        <div class="row">
            {merge}<a class="btn" href=discard_url>
                {text.discard}
            </a>
        </div>
    }
}

fn diff_figure(title: &'static str, lines: Vec<DiffLine>) -> impl IntoView {
    view! {
        <figure>
            <figcaption class="soft">{title}</figcaption>
            <div class="diff" tabindex="0" role="region" aria-label=title>
                {lines.into_iter().map(diff_line).collect_view()}
            </div>
        </figure>
    }
}

/// The subtree that a recursive change affects: its size and first paths.
#[component]
fn SubtreePanel(subtree: SubtreeSummary, action: ZnodeAction) -> impl IntoView {
    let text = &messages().znode_change;
    let more = subtree.count.saturating_sub(subtree.first.len() as u64);
    let skipped = (action == ZnodeAction::Copy && subtree.ephemeral > 0)
        .then(|| view! { <p class="body soft">{(text.skips_ephemeral)(subtree.ephemeral)}</p> });
    let paths = subtree
        .first
        .iter()
        .map(|path| view! { <li>{escape_invisible(path.as_str())}</li> })
        .collect_view();
    view! {
        <Panel id="below" title=text.subtree note=(text.subtree_summary)(&subtree)>
            <div class="body paths" tabindex="0" role="region" aria-label=text.subtree>
                <ul class="mono">
                    {paths}
                    {(more > 0)
                        .then(|| view! { <li class="soft">{(text.subtree_more)(more)}</li> })}
                </ul>
            </div>
            {skipped}
        </Panel>
    }
}
