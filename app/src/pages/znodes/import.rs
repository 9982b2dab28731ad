//! The import of znodes from an exported file or a backup. A preview first counts the missing,
//! identical and differing znodes. It uses plain forms, so it works without scripts.

use leptos::prelude::*;
use menagerie_model::EnsembleName;
use menagerie_routes as routes;
use menagerie_view::{
    backups::restore::BringBackQuery,
    checkbox,
    znodes::import::{ImportPage, ImportPreview},
};

use crate::{
    adaptations::{erased, reactive, textarea_text},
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
        if subtree.with(|subtree| subtree.path.is_empty()) { text.title } else { text.bring_back }
    };
    // Outside the loaded part, so that it stays when the preview fails.
    let options = reactive(move || {
        let subtree = subtree.get();
        (!subtree.path.is_empty()).then(|| subtree_options(&name.get(), subtree))
    });
    view! {
        <PageTitle text=title />
        <div class="view znode-change">
            <h2 class="page-title">{reactive(title)}</h2>
            {reactive(move || view! { <FormErrorNote error=form_error.get() /> })}
            <Loaded
                resource=page
                now=|_: &ImportPage| None
                view=move |page| body(page, &subtree.get_untracked())
            />
            {options}
        </div>
    }
}

fn body(page: ImportPage, subtree: &BringBackQuery) -> AnyView {
    let preview = match &page.preview {
        Some(preview) if !subtree.path.is_empty() => preview.clone(),
        _ => return erased(view! { <FileImport page /> }),
    };
    let origin = (messages().znode_import.origin)(subtree);
    let action = routes::bring_back(&page.ensemble, subtree).to_string();
    let warning = subtree.partial.then(|| {
        let title = messages().znode_import.partial_backup;
        view! { <Note shape=Shape::Warn title detail="" /> }
    });
    erased(view! {
        <p>{origin}</p>
        {warning}
        <Preview preview action source=messages().exact_backups.then />
    })
}

fn subtree_options(name: &EnsembleName, subtree: BringBackQuery) -> AnyView {
    let text = &messages().znode_import;
    let cancel_url = routes::znode(name, &subtree.path).to_string();
    let BringBackQuery { path, at, backup, portable, partial, from, replace, to, acl } = subtree;
    let [portable, partial] = [portable, partial].map(|is_set| checkbox::value(is_set).to_owned());
    let action = routes::import_znodes(name).to_string();
    let kept = [
        ("at", at),
        ("backup", backup),
        ("portable", portable),
        ("partial", partial),
        ("from", from),
    ];
    let kept = kept.into_iter().filter(|(_, value)| !value.is_empty());
    let kept = kept
        .map(|(name, value)| view! { <input type="hidden" name=name value=value /> })
        .collect_view();
    erased(view! {
        <Panel id="options" title=text.options>
            <form class="body stack" method="get" action=action>
                {kept}
                <Field name="path" label=messages().exact_backups.path value=path />
                {import_options(to, acl, replace, cancel_url)}
            </form>
        </Panel>
    })
}

fn import_options(to: String, acl: String, replace: bool, cancel_url: String) -> AnyView {
    let text = &messages().znode_import;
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
        <div class="row">
            <button class="btn">{text.check}</button>
            <a class="btn plain" data-key="Escape" href=cancel_url>
                {messages().znode_change.cancel}
            </a>
        </div>
    })
}

#[component]
fn FileImport(page: ImportPage) -> impl IntoView {
    let text = &messages().znode_import;
    let action = routes::import_znodes(&page.ensemble).to_string();
    let cancel_url = routes::znode(&page.ensemble, "").to_string();
    let (to, acl, replace) = page
        .preview
        .as_ref()
        .map(|preview| (preview.to.clone(), preview.acl.clone(), preview.replace))
        .unwrap_or_default();
    view! {
        {page
            .preview
            .map(|preview| view! { <Preview preview action=action.clone() source=text.in_file /> })}
        <section class="panel">
            <form class="body stack" method="post" enctype="multipart/form-data" action=action>
                <div class="field">
                    <label for="file">{text.file}</label>
                    <input
                        class="in"
                        type="file"
                        id="file"
                        name="file"
                        required=""
                        aria-describedby="file-note"
                    />
                    <p class="hint" id="file-note">
                        {(text.file_hint)(page.max_bytes)}
                    </p>
                </div>
                {import_options(to, acl, replace, cancel_url)}
            </form>
        </section>
    }
}

#[component]
fn Preview(preview: ImportPreview, action: String, source: &'static str) -> impl IntoView {
    let text = &messages().znode_import;
    let conflicts =
        (preview.conflicts > 0).then(|| view! { <p>{(text.conflicts)(preview.conflicts)}</p> });
    let writes = preview.created + preview.replaced;
    let buttons = (writes + preview.conflicts > 0).then(|| {
        let label = submit_label(preview.policy.as_ref(), (text.import)(writes));
        let submit_fields = preview
            .policy
            .clone()
            .map(|decision| view! { <SubmitFields decision=Some(decision) /> });
        view! {
            <ReasonField prompt=preview.reason_prompt.clone() />
            {submit_fields}
            <div class="row">
                {(writes > 0).then(|| view! { <button class="btn primary">{label}</button> })}
                <button class="btn" name="only" value="chosen">
                    {text.import_selected}
                </button> <span class="soft">{text.selected_hint}</span>
            </div>
        }
    });
    let confirm = (!preview.rows.is_empty()).then(|| {
        view! {
            <form class="stack" method="post" enctype="multipart/form-data" action=action>
                <textarea name="lines" hidden="">
                    {textarea_text(&preview.lines)}
                </textarea>
                <input type="hidden" name="to" value=preview.to.clone() />
                <input type="hidden" name="acl" value=preview.acl.clone() />
                {preview
                    .replace
                    .then(|| view! { <input type="hidden" name="replace" value="yes" /> })}
                <Differences rows=preview.rows.clone() source target=text.current can_copy=true />
                {(!preview.is_complete).then(|| view! { <p class="soft">{text.truncated}</p> })}
                {buttons}
            </form>
        }
    });
    let counts = (text.counts)(&preview);
    view! {
        <PolicyChecks decision=preview.policy.clone() />
        <Panel id="found" title=text.result>
            <div class="body stack">
                <p>{counts}</p>
                {conflicts}
                {(!preview.skipped.is_empty())
                    .then(|| view! { <p>{(text.skipped)(&preview.skipped.join(", "))}</p> })}
                {counters_behind(&preview.counters_behind, preview.counters_behind.len() as u64)}
                {confirm}
            </div>
        </Panel>
    }
}
