//! The form of a bulk change. A style rule hides the fields of the other actions, so it needs no
//! scripts.

use leptos::prelude::*;
use menagerie_model::{
    IntoEnumIterator,
    actions::{ActionKind, bulk::BulkField, settings::SettingKey},
    error::AppError,
    form_field::Field as FieldName,
};
use menagerie_routes as routes;
use menagerie_view::{
    fleet::{FleetQuery, search::NameKind},
    requests::bulk::{
        form::BulkAction,
        page::{BulkQuery, ENSEMBLES_PARAM},
    },
};

use crate::{
    adaptations::erased,
    components::{NamePicker, use_names},
    i18n::messages,
    ui::{Choice, Field, Note, Shape},
};

#[component]
pub fn ChangeForm(
    query: BulkQuery,
    versions: Vec<String>,
    error: Option<AppError>,
) -> impl IntoView {
    let text = &messages().bulk;
    let problem = &messages().problem;
    let form = &query.form;
    let error_of = |name: FieldName| match &error {
        Some(AppError::Invalid { field, error }) if *field == name => {
            Some((problem.field_error)(name, error))
        }
        _ => None,
    };
    let notice = error
        .as_ref()
        .map(problem.describe)
        .map(|text| view! { <Note shape=Shape::Down title=text.message detail=text.advice /> });
    let selected = BulkAction::KINDS
        .into_iter()
        .find(|action| action.into_str() == form.action)
        .unwrap_or(ActionKind::Restart);
    let actions = BulkAction::KINDS
        .into_iter()
        .map(|action| action_radio(action, action == selected))
        .collect_view();
    let choices: Vec<Choice> = versions
        .into_iter()
        .map(|version| Choice { value: version.clone(), label: version })
        .collect();
    let settings = SettingKey::iter().map(|key| {
        view! {
            <Field
                name=key.key()
                label=key.key()
                value=query.setting(key)
                error=error_of(FieldName::Setting(key))
            />
        }
    });
    let ensembles = FieldName::Bulk(BulkField::Ensembles);
    let concurrency = FieldName::Bulk(BulkField::Concurrency);
    let names = use_names(NameKind::Ensemble);
    let rows = form.ensembles.len().clamp(3, 12) as u8;
    erased(view! {
        <div class="view create-page">
            <header class="row">
                <h1>{text.title}</h1>
            </header>
            {notice}
            <form
                class="panel bulk-form"
                method="get"
                action=routes::bulk_of(&[]).to_string()
                aria-label=text.title
            >
                <div class="body stack">
                    <Field
                        name=ENSEMBLES_PARAM
                        label=text.ensembles
                        value=form.ensembles.join("\n")
                        hint=text.ensembles_hint
                        rows
                        error=error_of(ensembles)
                    />
                    <NamePicker target=ENSEMBLES_PARAM names />
                    <fieldset class="field">
                        <legend>{(problem.field)(FieldName::Bulk(BulkField::Action))}</legend>
                        <div class="pick">{actions}</div>
                    </fieldset>
                    <div class="g3" data-action="upgrade">
                        <Field
                            name="version"
                            label=(problem.field)(FieldName::Version)
                            value=form.version.clone()
                            choices
                            error=error_of(FieldName::Version)
                        />
                    </div>
                    <div class="stack" data-action="configure">
                        <p class="soft">{text.settings_hint}</p>
                        <div class="g3">{settings.collect_view()}</div>
                    </div>
                    <div class="g3">
                        <Field
                            name="concurrency"
                            label=(problem.field)(concurrency)
                            value=form.concurrency.clone()
                            placeholder="1"
                            hint=text.concurrency_hint
                            error=error_of(concurrency)
                        />
                    </div>
                    <div class="row">
                        <button class="btn primary" name="review" value="yes">
                            {messages().plan.review}
                        </button>
                        <a class="btn plain" href=routes::fleet(&FleetQuery::default()).to_string()>
                            {messages().plan.cancel}
                        </a>
                    </div>
                </div>
            </form>
        </div>
    })
}

fn action_radio(action: ActionKind, is_selected: bool) -> impl IntoView {
    view! {
        <label>
            <b>
                <input type="radio" name="action" value=action.into_str() checked=is_selected />
                {(messages().plan.action_title)(action)}
            </b>
        </label>
    }
}
