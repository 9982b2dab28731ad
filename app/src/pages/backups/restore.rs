//! The form that confirms the restore of a portable backup into an empty ensemble.

use leptos::prelude::*;
use menagerie_model::{
    backups::{Backup, BackupBlocker, BackupState},
    error::AppError,
};
use menagerie_routes as routes;
use menagerie_view::{
    actions::create::CreateForm,
    backups::{page::BackupsPage, restore::RestoreChoice},
};

use crate::{
    adaptations::erased,
    components::{ReasonField, SubmitFields},
    i18n::messages,
    ui::{Field, Note, Panel, Shape},
};

/// Warns if the newest backup is nearly empty, unlike an earlier one.
pub fn emptied_note(page: &BackupsPage) -> Option<AnyView> {
    let text = &messages().backups;
    let earlier = Backup::last_before_emptied(&page.backups)?;
    let href = page.can_manage.then(|| {
        routes::choose_restore(&page.ensemble, &RestoreChoice::at(earlier.at)).to_string()
    });
    let action = ViewFn::from(move || {
        href.clone().map(|href| {
            view! {
                <a class="btn s" href=href>
                    {text.restore_with_data}
                </a>
            }
        })
    });
    Some(erased(view! { <Note shape=Shape::Warn title=text.newest_is_empty detail="" action /> }))
}

/// Renders the form for the backup of the time `at`. `target` keeps the choice while polls change
/// the list of targets.
pub fn restore_panel(page: &BackupsPage, at: &str, target: RwSignal<String>) -> AnyView {
    let text = &messages().backups;
    let Some(backup) = page
        .backups
        .iter()
        .find(|backup| backup.state == BackupState::Done && backup.at.rfc3339() == at)
    else {
        let problem = (messages().problem.describe)(&AppError::BackupBlocked {
            blocker: BackupBlocker::NoBackup,
        });
        return erased(
            view! { <Note shape=Shape::Warn title=problem.message detail=problem.advice /> },
        );
    };
    let note =
        format!("{} · {}", backup.at.format_utc(), (messages().ensemble.backup_text)(backup));
    let create_form = CreateForm {
        cluster: page.ensemble.cluster.clone(),
        namespace: page.ensemble.namespace.clone(),
        ..CreateForm::default()
    };
    let links = erased(view! {
        <a class="btn" href=routes::create(&create_form).to_string()>
            {text.create}
        </a>
        <a class="btn plain" data-key="Escape" href=routes::backups(&page.ensemble).to_string()>
            {messages().plan.cancel}
        </a>
    });
    let content = if page.targets.is_empty() {
        erased(view! {
            <p>{text.no_target}</p>
            <div class="row">{links}</div>
        })
    } else {
        restore_fields(page, backup, target, links)
    };
    erased(view! {
        <Panel id="restore" title=text.restore_title note>
            <div class="body stack tight">
                <p class="soft">{text.restore_hint}</p>
                {content}
            </div>
        </Panel>
    })
}

fn restore_fields(
    page: &BackupsPage,
    backup: &Backup,
    target: RwSignal<String>,
    links: AnyView,
) -> AnyView {
    let text = &messages().backups;
    // Backups written by release 8ac5f9c don't count their hidden digests, so a failed restore may
    // be the only sign of them.
    let may_need_acl = page.backups.iter().any(|backup| backup.hidden_digests > 0)
        || page.restores.iter().any(|(restore, _)| restore.state.failure_reason().is_some());
    let substitute = may_need_acl.then(|| {
        let hint = text.substitute_hint;
        view! { <Field name="acl" label=text.substitute value="" hint rows=2 /> }
    });
    // No target is preselected, because an empty ensemble may belong to another team.
    let targets = page.targets.iter().map(|name| {
        let is_selected = target.with_untracked(|chosen| chosen == name);
        view! {
            <option selected=is_selected prop:selected=is_selected>
                {name.clone()}
            </option>
        }
    });
    let targets: Vec<_> = targets.collect();
    erased(view! {
        <form
            class="stack tight"
            method="post"
            action=routes::restore_backup(&page.ensemble).to_string()
        >
            <input type="hidden" name="at" value=backup.at.rfc3339() />
            <div class="field">
                <label for="into">{text.target}</label>
                <select
                    class="in"
                    id="into"
                    name="into"
                    required=""
                    autofocus=true
                    on:change:target=move |event| target.set(event.target().value())
                >
                    <option value="">"–"</option>
                    {targets}
                </select>
            </div>
            {substitute}
            <ReasonField />
            <SubmitFields decision=None />
            <div class="row">
                <button class="btn primary">{text.restore}</button>
                {links}
            </div>
        </form>
    })
}
