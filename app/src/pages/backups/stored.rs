//! The forms for the backups of deleted ensembles, and for uploading a server's files.

use leptos::{prelude::*, tachys::html::attribute::custom::custom_attribute};
use menagerie_model::{EnsembleName, backups::exact::Ownership};
use menagerie_routes as routes;
use menagerie_view::backups::page::BackupsPage;

use crate::{
    adaptations::erased,
    i18n::messages,
    state::use_form_error,
    ui::{Field, Panel},
};

pub fn earlier_forms(page: &BackupsPage) -> AnyView {
    let text = &messages().stored_backups;
    let summary = (text.earlier)(page.earlier);
    let doubt = page.may_still_run.then(|| {
        view! {
            <p>
                <strong>{text.may_still_run}</strong>
            </p>
        }
    });
    let assign = page.can_assign.then(|| {
        let earlier = page
            .exact
            .backups
            .iter()
            .filter(|backup| backup.is_done() && backup.ownership == Ownership::Earlier);
        let times: Vec<String> = earlier.map(|backup| backup.at.rfc3339()).collect();
        let newest = times.first().cloned().unwrap_or_default();
        view! {
            <form
                class="stack tight"
                method="post"
                action=routes::assign_earlier_backups(&page.ensemble).to_string()
            >
                <Field name="at" label=text.backup value=newest hint=text.assign_hint list=times />
                <div class="row">
                    <button class="btn">{text.assign}</button>
                </div>
            </form>
        }
    });
    let delete = delete_form(&page.ensemble, page.earlier, false);
    erased(view! {
        <Panel id="earlier" title=text.title>
            <div class="body stack">
                <p>{summary}</p>
                {doubt}
                {assign}
                {delete}
            </div>
        </Panel>
    })
}

/// Offers to delete the assigned backups, once no others are left. Both forms have the same fields.
pub fn assigned_form(page: &BackupsPage) -> AnyView {
    let title = messages().stored_backups.assigned_title;
    let delete = delete_form(&page.ensemble, page.assigned, true);
    erased(view! {
        <Panel id="assigned" title>
            <div class="body">{delete}</div>
        </Panel>
    })
}

fn delete_form(name: &EnsembleName, backups: u32, are_assigned: bool) -> AnyView {
    let text = &messages().stored_backups;
    let reason = use_form_error().get_untracked().reason;
    let assigned =
        are_assigned.then(|| view! { <input type="hidden" name="assigned" value="yes" /> });
    erased(view! {
        <form
            class="stack tight"
            method="post"
            action=routes::delete_earlier_backups(name).to_string()
        >
            {assigned}
            <Field name="count" label=text.count value="" hint=(text.count_hint)(backups) />
            <Field name="reason" label=text.reason value=reason />
            <div class="row">
                <button class="btn danger">{text.delete}</button>
            </div>
        </form>
    })
}

pub fn upload_form(name: &EnsembleName) -> AnyView {
    let text = &messages().stored_backups;
    let action = routes::upload_backup(name).to_string();
    erased(view! {
        <Panel id="upload" title=text.upload_title>
            <form
                class="body stack tight"
                method="post"
                enctype="multipart/form-data"
                action=action
            >
                {folder_field("data_dir", text.folder, text.folder_hint, true)}
                {folder_field("log_dir", text.log_folder, text.log_folder_hint, false)}
                <label class="check">
                    <input type="checkbox" name="without_logs" value="yes" />
                    <span>{text.without_logs}</span>
                </label>
                <div class="row">
                    <button class="btn">{text.upload}</button>
                </div>
            </form>
        </Panel>
    })
}

fn folder_field(
    name: &'static str,
    label: &'static str,
    hint: &'static str,
    is_required: bool,
) -> AnyView {
    let note = format!("{name}-note");
    let input = view! {
        <input
            class="in"
            type="file"
            multiple=""
            id=name
            name=name
            required=is_required
            aria-describedby=note.clone()
        />
    };
    erased(view! {
        <div class="field">
            <label for=name>{label}</label>
            {input.add_any_attr(custom_attribute("webkitdirectory", ""))}
            <p class="hint" id=note>
                {hint}
            </p>
        </div>
    })
}
