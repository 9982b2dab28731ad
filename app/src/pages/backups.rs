//! An ensemble's backups and restores. The page polls while one is running.

mod lists;
mod schedule;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{
    action::create::CreateForm,
    backup::{Backup, BackupState, page::BackupsPage, schedule::ScheduleSettings},
};
use menagerie_routes as routes;

use self::{
    lists::{BackupList, Restores},
    schedule::SchedulePanel,
};
use crate::{
    components::{EnsembleHeading, PageTitle, ReasonField, SubmitFields},
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_ensemble_name, use_form_error},
    ui::{Choice, Field, FormErrorNote, Loaded, Note, Panel, Shape, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(1);

#[component]
pub fn Backups() -> impl IntoView {
    let text = &messages().backups;
    let name = use_ensemble_name();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || name.get(), server_fns::get_backups);
    subscribe_layout();
    let refetch = Callback::new(move |()| page.refetch());
    view! {
        <PageTitle text=text.title/>
        <div class="view backups-page">
            <EnsembleHeading title=text.title name/>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &BackupsPage| Some(page.read_at) view=move |page| view! { <Body page refetch/> }/>
        </div>
    }
}

#[component]
fn Body(page: BackupsPage, refetch: Callback<()>) -> impl IntoView {
    let text = &messages().backups;
    let is_busy = page.is_busy();
    Effect::new(move |_| {
        if is_busy && let Ok(timer) = set_timeout_with_handle(move || refetch.run(()), POLL_INTERVAL) {
            on_cleanup(move || timer.clear());
        }
    });
    let button = |is_possible: bool, url: routes::Href, label: &'static str| {
        (page.can_manage && is_possible)
            .then(|| view! { <form method="post" action=url.to_string()><button class="btn">{label}</button></form> })
    };
    let back_up = button(page.schedule.is_some() && !is_busy, routes::backups(&page.ensemble), text.back_up);
    let snapshot = button(page.has_snapshots, routes::take_snapshot(&page.ensemble), text.snapshot);
    let refresh =
        is_busy.then(|| view! { <a class="btn" rel="external" href=routes::backups(&page.ensemble).to_string()>{text.refresh}</a> });
    let schedule = page
        .schedule
        .map(ScheduleSettings::effective)
        .map(|schedule| view! { <span class="soft">{(text.schedule)(schedule.every_hours, schedule.keep)}</span> });
    let recreated = page.schedule.and_then(|settings| settings.earlier).map(|earlier| {
        let detail = (text.earlier_schedule)(earlier.every_hours, earlier.keep);
        view! { <Note shape=Shape::Warn title=text.choose_schedule detail/> }
    });
    let forms = page.can_manage.then(|| {
        let schedule = page.schedule.map(|settings| view! { <SchedulePanel name=page.ensemble.clone() settings/> });
        view! { <div class="stack"><RestorePanel page=page.clone()/>{schedule}</div> }
    });
    view! {
        {recreated}
        <div class="row">{back_up}{refresh}{snapshot}{schedule}</div>
        <div class="both">
            <div class="stack"><Restores page=page.clone()/><BackupList page/></div>
            {forms}
        </div>
    }
}

/// The restore form. Renders nothing unless a backup has finished.
#[component]
fn RestorePanel(page: BackupsPage) -> impl IntoView {
    let text = &messages().backups;
    let finished = page.backups.iter().filter(|backup| backup.state == BackupState::Done);
    let label = |backup: &Backup| format!("{} · {}", backup.at.format_utc(), (messages().ensemble.backup_text)(backup));
    let backups: Vec<Choice> = finished.map(|backup| Choice { value: backup.at.rfc3339(), label: label(backup) }).collect();
    // Backups written by release 8ac5f9c don't count their hidden digests, so a failed restore may be the only sign of them.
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
                <SubmitFields decision=None/>
                <div class="row"><button class="btn primary">{text.restore}</button>{create}</div>
            </form>
        }
        .into_any()
    };
    Some(
        view! { <Panel id="restore" title=text.restore_title><div class="body stack tight"><p class="soft">{text.restore_hint}</p>{form}</div></Panel> },
    )
}
