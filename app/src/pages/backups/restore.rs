//! The form that restores a backup into an empty ensemble.

use leptos::prelude::*;
use menagerie_model::{
    action::create::CreateForm,
    backup::{Backup, BackupState, page::BackupsPage},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    parts::ReasonField,
    ui::{Choice, Field, Panel},
};

/// The form. Renders nothing unless a backup has finished.
#[component]
pub fn RestorePanel(page: BackupsPage) -> impl IntoView {
    let w = &words().backups;
    let whole = page.backups.iter().filter(|backup| backup.state == BackupState::Done);
    let label = |backup: &Backup| format!("{} · {}", backup.at.exact(), (words().ensemble.backup_is)(backup));
    let backups: Vec<Choice> = whole.map(|backup| Choice { value: backup.at.rfc3339(), label: label(backup) }).collect();
    // Backups of 8ac5f9c don't count their hidden digests; a restore that meets them fails.
    let may_need_acl = page.backups.iter().any(|backup| backup.hidden_digests > 0)
        || page.restores.iter().any(|(restore, _)| restore.state.why().is_some());
    let substitute = may_need_acl.then(|| view! { <Field name="acl" label=w.substitute value="" hint=w.substitute_hint rows=2/> });
    let with_data = Backup::last_before_emptied(&page.backups).map(|backup| backup.at.rfc3339());
    let emptied = with_data.is_some().then(|| view! { <p>{w.newest_is_empty}</p> });
    let selected = with_data.or_else(|| Some(backups.first()?.value.clone()))?;
    let beside = CreateForm { cluster: page.ensemble.cluster.clone(), namespace: page.ensemble.namespace.clone(), ..CreateForm::default() };
    let create = view! { <a class="btn" href=routes::create(&beside).to_string()>{w.create}</a> };
    let form = if page.targets.is_empty() {
        view! { <p>{w.no_target}</p><div class="row">{create}</div> }.into_any()
    } else {
        // No target is preselected, because an empty ensemble may belong to another team.
        let targets = page.targets.into_iter().map(|name| view! { <option>{name}</option> }).collect_view();
        view! {
            <form class="stack tight" method="post" action=routes::restore_backup(&page.ensemble).to_string()>
                {emptied}
                <Field name="at" label=w.which value=selected choices=backups/>
                <div class="field">
                    <label for="into">{w.into}</label>
                    <select class="in" id="into" name="into" required=""><option value="">"–"</option>{targets}</select>
                </div>
                {substitute}
                <ReasonField/>
                <div class="row"><button class="btn primary">{w.restore}</button>{create}</div>
            </form>
        }
        .into_any()
    };
    Some(
        view! { <Panel id="restore" title=w.restore_title><div class="body stack tight"><p class="soft">{w.restore_hint}</p>{form}</div></Panel> },
    )
}
