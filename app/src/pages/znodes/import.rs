//! The import of znodes from an exported file or a backup. A preview first counts the missing,
//! identical and differing znodes. It uses plain forms, so it works without scripts.

mod upload;

use leptos::{prelude::*, web_sys::SubmitEvent};
use menagerie_i18n::Explained;
use menagerie_model::{EnsembleName, znodes::change::ZnodeBlocker};
use menagerie_routes as routes;
use menagerie_view::{
    backups::restore::BringBackQuery,
    checkbox,
    znodes::import::{ImportPage, ImportPreview, ImportProblem},
};

use self::upload::Upload;
use super::change::fields::{MANY_ZNODES, accept_loss};
use crate::{
    adaptations::{erased, reactive},
    components::{
        Differences, PageTitle, PolicyChecks, ReasonField, SubmitFields, counters_behind,
        submit_label,
    },
    i18n::messages,
    server_fns,
    state::{use_ensemble_name, use_form_error, use_own_query},
    ui::{Field, FormErrorNote, Loaded, Note, Panel, Shape},
};

#[component]
pub fn ZnodeImport() -> impl IntoView {
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let subtree = use_own_query::<BringBackQuery>();
    let page = server_fns::page_resource(
        move || (name.get(), subtree.get()),
        |(name, subtree)| server_fns::get_znode_import(name, subtree),
    );
    let text = &messages().znode_import;
    let title = move || {
        if subtree.with(BringBackQuery::is_file) { text.title } else { text.bring_back }
    };
    let is_undo_refused = move || {
        form_error.with_untracked(|error| {
            matches!(error.znode_blocker(), Some((_, ZnodeBlocker::NoUndo(_))))
        })
    };
    view! {
        <PageTitle text=title />
        <div class="view znode-change">
            <h2 class="page-title">{reactive(title)}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|_: &ImportPage| None
                view=move |page| body(&page, is_undo_refused())
            />
        </div>
    }
}

fn body(page: &ImportPage, is_undo_refused: bool) -> AnyView {
    let text = &messages().znode_import;
    let rejection = page.rejection.as_ref().map(|rejection| &rejection.problem);
    let is_undo_refused = is_undo_refused || rejection.is_some_and(|problem| problem.lacks_undo);
    let problem = rejection.or(page.problem.as_ref()).map(problem_note);
    let preview =
        page.preview.as_ref().map(|preview| preview_panel(page, preview, is_undo_refused));
    if page.query.is_file() {
        return erased(view! {
            {problem}
            {preview}
            {file_form(page)}
        });
    }
    #[cfg(feature = "hydrate")]
    keep_upload_in_url(routes::bring_back(&page.ensemble, &page.query).to_string());
    let origin = preview.is_some().then(|| view! { <p>{(text.origin)(&page.query)}</p> });
    let warning = page
        .query
        .partial
        .then(|| view! { <Note shape=Shape::Warn title=text.partial_backup detail="" /> });
    erased(view! {
        {problem}
        {origin}
        {warning}
        {preview}
        {subtree_form(&page.ensemble, &page.query)}
    })
}

/// Keeps a reload from reading the backup again. It bypasses the router, which would load another
/// preview.
#[cfg(feature = "hydrate")]
fn keep_upload_in_url(url: String) {
    request_animation_frame(move || {
        let path = window().location().pathname().unwrap_or_default();
        if url.split('?').next() == Some(path.as_str())
            && let Ok(history) = window().history()
            && let Ok(state) = history.state()
        {
            // If this fails, a reload only takes longer.
            let _ = history.replace_state_with_url(&state, "", Some(&url));
        }
    });
}

fn problem_note(problem: &ImportProblem) -> AnyView {
    #[cfg(feature = "ssr")]
    crate::response::set_status(Some(problem.status));
    let (title, detail) = (problem.message.clone(), problem.advice.clone());
    erased(view! { <Note shape=Shape::Down title detail /> })
}

/// Renders a hidden field for each value that isn't empty.
fn hidden_fields(fields: &[(&'static str, &str)]) -> AnyView {
    let fields = fields
        .iter()
        .filter(|(_, value)| !value.is_empty())
        .map(|&(name, value)| view! { <input type="hidden" name=name value=value.to_owned() /> });
    erased(fields.collect_view())
}

fn subtree_form(name: &EnsembleName, query: &BringBackQuery) -> AnyView {
    let text = &messages().znode_import;
    let action = routes::import_znodes(name).to_string();
    let kept = hidden_fields(&[
        ("at", query.at.as_str()),
        ("backup", query.backup.as_str()),
        ("portable", checkbox::value(query.portable)),
        ("partial", checkbox::value(query.partial)),
        ("from", query.from.as_str()),
        ("upload", query.upload.as_str()),
        ("read", query.read.as_str()),
    ]);
    let path = query.path.clone();
    let options = option_fields(query);
    let buttons = check_buttons(name, &query.path);
    erased(view! {
        <Panel id="options" title=text.options>
            <form class="body stack" method="get" action=action>
                {kept}
                <Field name="path" label=messages().exact_backups.path value=path />
                {options}
                {buttons}
            </form>
        </Panel>
    })
}

/// The file comes last, because the server needs the destination before it stores the file, and
/// reads no field after one that it refuses.
fn file_form(page: &ImportPage) -> AnyView {
    let text = &messages().znode_import;
    let action = routes::import_znodes(&page.ensemble).to_string();
    let needs_file = page.query.upload.is_empty();
    let hint =
        if needs_file { (text.file_hint)(page.max_bytes) } else { text.file_kept.to_owned() };
    let upload = Upload::default();
    let on_submit = move |event: SubmitEvent| upload.on_submit(&event);
    erased(view! {
        <section class="panel">
            <form
                class="body stack"
                method="post"
                enctype="multipart/form-data"
                action=action
                on:submit=on_submit
            >
                <input type="hidden" name="upload" value=page.query.upload.clone() />
                {option_fields(&page.query)}
                <div class="field">
                    <label for="file">{text.file}</label>
                    <input
                        class="in"
                        type="file"
                        id="file"
                        name="file"
                        required=needs_file
                        aria-describedby="file-note"
                    />
                    <p class="hint" id="file-note">
                        {hint}
                    </p>
                </div>
                {upload.status()}
                {check_buttons(&page.ensemble, "")}
            </form>
        </section>
    })
}

fn option_fields(query: &BringBackQuery) -> AnyView {
    let text = &messages().znode_import;
    let (to, acl, replace) = (query.to.clone(), query.acl.clone(), query.replace);
    erased(view! {
        <Field name="to" label=text.destination value=to hint=text.destination_hint />
        <Field
            name="acl"
            label=messages().backups.substitute
            value=acl
            hint=messages().backups.substitute_hint
            rows=2
        />
        <label class="check">
            <input type="checkbox" name="replace" value="yes" checked=replace />
            <span>{text.replace}</span>
        </label>
    })
}

fn check_buttons(name: &EnsembleName, path: &str) -> AnyView {
    let cancel_url = routes::znode(name, path).to_string();
    erased(view! {
        <div class="row">
            <button class="btn">{messages().znode_import.check}</button>
            <a class="btn plain" data-key="Escape" href=cancel_url>
                {messages().znode_change.cancel}
            </a>
        </div>
    })
}

fn preview_panel(page: &ImportPage, preview: &ImportPreview, is_undo_refused: bool) -> AnyView {
    let text = &messages().znode_import;
    let counts = (text.counts)(preview);
    let conflicts =
        (preview.conflicts > 0).then(|| view! { <p>{(text.conflicts)(preview.conflicts)}</p> });
    let skipped = (!preview.skipped.is_empty())
        .then(|| view! { <p>{(text.skipped)(&preview.skipped.join(", "))}</p> });
    let counters = counters_behind(&preview.counters_behind, preview.counters_behind.len() as u64);
    let confirmation = (preview.is_partial || !preview.rows.is_empty())
        .then(|| confirmation_form(page, preview, is_undo_refused));
    let decision = preview.policy.clone();
    erased(view! {
        <PolicyChecks decision />
        <Panel id="found" title=text.result>
            <div class="body stack">
                <p>{counts}</p>
                {conflicts}
                {skipped}
                {counters}
                {confirmation}
            </div>
        </Panel>
    })
}

fn confirmation_form(page: &ImportPage, preview: &ImportPreview, is_undo_refused: bool) -> AnyView {
    let text = &messages().znode_import;
    let query = &page.query;
    let url = BringBackQuery { acl: String::new(), ..query.clone() };
    let action = routes::bring_back(&page.ensemble, &url).to_string();
    let hidden = hidden_fields(&[
        ("upload", query.upload.as_str()),
        ("to", query.to.as_str()),
        ("acl", query.acl.as_str()),
        ("replace", checkbox::value(query.replace)),
    ]);
    let source = if query.is_file() { text.in_file } else { messages().exact_backups.then };
    let rows = preview.rows.clone();
    let (selected, without_undo) = match &page.rejection {
        Some(rejection) => (rejection.selected.clone(), rejection.without_undo),
        None => (Vec::new(), false),
    };
    let truncated = (!preview.is_complete).then(|| view! { <p class="soft">{text.truncated}</p> });
    let can_write =
        preview.is_partial || preview.created + preview.replaced + preview.conflicts > 0;
    let fields = can_write.then(|| {
        erased(view! {
            {undo_confirmation(preview, is_undo_refused, without_undo)}
            {submit_fields(page, preview)}
        })
    });
    erased(view! {
        <form class="stack" method="post" enctype="multipart/form-data" action=action>
            {hidden}
            <Differences rows selected source target=text.current can_copy=true />
            {truncated}
            {fields}
        </form>
    })
}

/// Asks whether data may be overwritten without an undo, if that is known to be needed, or if only
/// the operation can tell.
fn undo_confirmation(
    preview: &ImportPreview,
    is_undo_refused: bool,
    is_accepted: bool,
) -> Option<AnyView> {
    let no_undo = preview.no_undo.filter(|_| preview.replaced > 0);
    let is_uncertain = preview.is_partial || preview.replaced > MANY_ZNODES;
    if no_undo.is_none() && !is_undo_refused && !is_uncertain && !is_accepted {
        return None;
    }
    let warning = no_undo.map(|reason| {
        let Explained { title, detail } = (messages().znode_change.no_undo)(reason);
        view! { <Note shape=Shape::Warn title detail /> }
    });
    Some(erased(view! {
        {warning}
        {accept_loss(is_accepted)}
    }))
}

fn submit_fields(page: &ImportPage, preview: &ImportPreview) -> AnyView {
    let text = &messages().znode_import;
    let mut prompt = preview.reason_prompt.clone();
    if let Some(rejection) = &page.rejection {
        prompt.last.clone_from(&rejection.reason);
    }
    let start = preview.policy.clone().map(|decision| match &page.rejection {
        Some(rejection) => {
            let entered = routes::SubmitForm {
                start_at: rejection.start_at.clone(),
                start_zone: rejection.start_zone.clone(),
                emergency: rejection.emergency.clone(),
            };
            erased(view! { <SubmitFields decision=Some(decision) entered /> })
        }
        None => erased(view! { <SubmitFields decision=Some(decision) /> }),
    });
    let writes = preview.created + preview.replaced;
    let label = if preview.is_partial { text.import_all.to_owned() } else { (text.import)(writes) };
    let label = submit_label(preview.policy.as_ref(), label);
    let import = (preview.is_partial || writes > 0)
        .then(|| view! { <button class="btn primary">{label}</button> });
    erased(view! {
        <ReasonField prompt />
        {start}
        <div class="row">
            {import} <button class="btn" name="only" value="chosen">
                {text.import_selected}
            </button> <span class="soft">{text.selected_hint}</span>
        </div>
    })
}
