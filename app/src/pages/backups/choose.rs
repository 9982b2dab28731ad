//! The form that every restore begins with: the time, all or one path, and the target. The server
//! finds the backup that fits.

use leptos::prelude::*;
use menagerie_model::Timestamp;
use menagerie_routes as routes;
use menagerie_view::{
    actions::{create::CreateForm, restore::RestorePointForm},
    backups::{page::BackupsPage, restore::RestoreChoice},
};

use crate::{
    adaptations::erased,
    i18n::messages,
    ui::{Choice, Field, Panel},
};

/// Renders the button in the row of a backup or a period.
pub fn restore_link(page: &BackupsPage, at: Timestamp) -> AnyView {
    let label = messages().backups.restore_title;
    // An earlier time then means one in the upload's own logs.
    let upload = page.exact.backups.iter().find(|backup| backup.at == at && backup.is_upload());
    let backup = upload.map(|upload| upload.at.rfc3339()).unwrap_or_default();
    let choice = RestoreChoice { backup, ..RestoreChoice::at(at) };
    let href = routes::choose_restore(&page.ensemble, &choice).to_string();
    erased(view! {
        <a class="btn s" href=href aria-label=format!("{label}: {}", at.format_utc())>
            {label}
        </a>
    })
}

pub fn render_restore_choice(page: &BackupsPage, choice: RestoreChoice) -> AnyView {
    let text = &messages().protection;
    let name = &page.ensemble;
    let mut times: Vec<String> = page.backup_times().into_iter().map(Timestamp::rfc3339).collect();
    times.dedup();
    let action = routes::preview_restore(name).to_string();
    let create = CreateForm {
        cluster: name.cluster.clone(),
        namespace: name.namespace.clone(),
        ..CreateForm::default()
    };
    let create = routes::create(&create).to_string();
    let cancel = routes::backups(name).to_string();
    let targets = targets(page);
    let other_source = page.exact.targets.contains(name).then(|| {
        let href = routes::restore(name, &RestorePointForm::default()).to_string();
        view! {
            <p>
                <a href=href>{text.other_source}</a>
            </p>
        }
    });
    let is_everything = !choice.one_path;
    erased(view! {
        <Panel id="choose" title=messages().backups.restore_title>
            <form class="body stack choose" method="post" action=action>
                <input type="hidden" name="backup" value=choice.backup />
                <Field
                    name="point"
                    label=text.time
                    value=choice.point
                    hint=text.time_hint
                    list=times
                />
                <fieldset class="field">
                    <legend>{text.what}</legend>
                    <label class="check">
                        <input type="radio" name="one_path" value="" checked=is_everything />
                        <span>{text.everything}</span>
                    </label>
                    <label class="check">
                        <input type="radio" name="one_path" value="yes" checked=choice.one_path />
                        <span>{text.one_path}</span>
                    </label>
                </fieldset>
                <div class="one-path">
                    <Field
                        name="path"
                        label=messages().exact_backups.path
                        value=choice.path
                        placeholder="/config/app"
                    />
                </div>
                <Field
                    name="target"
                    label=messages().backups.target
                    value=choice.target
                    hint=text.target_hint
                    choices=targets
                />
                <div class="row">
                    <button class="btn primary">{text.preview}</button>
                    <a class="btn" href=create>
                        {messages().backups.create}
                    </a>
                    <a class="btn plain" data-key="Escape" href=cancel>
                        {messages().plan.cancel}
                    </a>
                </div>
                {other_source}
            </form>
        </Panel>
    })
}

/// Lists this ensemble, and then the empty ones. None of those is preselected, because it may
/// belong to another team.
fn targets(page: &BackupsPage) -> Vec<Choice> {
    let own = page.ensemble.to_string();
    let mut others: Vec<String> = page
        .exact
        .targets
        .iter()
        .map(ToString::to_string)
        .chain(page.targets.iter().cloned())
        .collect();
    others.retain(|other| *other != own);
    others.sort();
    others.dedup();
    let first = if page.coverage.is_some() { messages().exact_backups.in_place } else { "–" };
    let others = others.into_iter().map(|name| Choice { value: name.clone(), label: name });
    [Choice { value: String::new(), label: first.into() }].into_iter().chain(others).collect()
}
