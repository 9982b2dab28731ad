//! The form that restores a backup into an empty ensemble.

use leptos::prelude::*;
use menagerie_model::{
    action::create::CreateForm,
    backup::{Backup, BackupState, page::BackupsPage},
};
use menagerie_routes as routes;

use crate::{
    components::ReasonField,
    i18n::messages,
    ui::{Choice, Field, Panel},
};

/// The form. Renders nothing unless a backup has finished.
#[component]
pub fn RestorePanel(page: BackupsPage) -> impl IntoView {
    let text = &messages().backups;
    let finished = page.backups.iter().filter(|backup| backup.state == BackupState::Done);
    let label = |backup: &Backup| format!("{} · {}", backup.at.format_utc(), (messages().ensemble.backup_text)(backup));
    let backups: Vec<Choice> = finished.map(|backup| Choice { value: backup.at.rfc3339(), label: label(backup) }).collect();
    // Backups of 8ac5f9c don't count their hidden digests; a restore that meets them fails.
    let may_need_acl = page.backups.iter().any(|backup| backup.hidden_digests > 0)
        || page.restores.iter().any(|(restore, _)| restore.state.failure_reason().is_some());
    let substitute = may_need_acl.then(|| view! { <Field name="acl" label=text.substitute value="" hint=text.substitute_hint rows=2/> });
    let with_data = Backup::last_before_emptied(&page.backups).map(|backup| backup.at.rfc3339());
    let empty_warning = with_data.is_some().then(|| view! { <p>{text.newest_is_empty}</p> });
    let selected = with_data.or_else(|| Some(backups.first()?.value.clone()))?;
    let create_form =
        CreateForm { cluster: page.ensemble.cluster.clone(), namespace: page.ensemble.namespace.clone(), ..CreateForm::default() };
    let create = view! { <a class="btn" href=routes::create(&create_form).to_string()>{text.create}</a> };
    let form = if page.targets.is_empty() {
        view! { <p>{text.no_target}</p><div class="row">{create}</div> }.into_any()
    } else {
        // No target is preselected, because an empty ensemble may belong to another team.
        let targets = page.targets.into_iter().map(|name| view! { <option>{name}</option> }).collect_view();
        view! {
            <form class="stack tight" method="post" action=routes::restore_backup(&page.ensemble).to_string()>
                {empty_warning}
                <Field name="at" label=text.source value=selected choices=backups/>
                <div class="field">
                    <label for="into">{text.target}</label>
                    <select class="in" id="into" name="into" required=""><option value="">"–"</option>{targets}</select>
                </div>
                {substitute}
                <ReasonField/>
                <div class="row"><button class="btn primary">{text.restore}</button>{create}</div>
            </form>
        }
        .into_any()
    };
    Some(
        view! { <Panel id="restore" title=text.restore_title><div class="body stack tight"><p class="soft">{text.restore_hint}</p>{form}</div></Panel> },
    )
}
