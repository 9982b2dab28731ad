//! The thresholds that override a rule's defaults, and the form that sets one.

use leptos::prelude::*;
use menagerie_model::{alerts::Rule, form_field::Field as FieldName};
use menagerie_routes as routes;
use menagerie_view::alerts::{forms::ThresholdForm, page::ThresholdRow};

use super::rules_url;
use crate::{
    adaptations::erased,
    i18n::messages,
    state::use_original,
    ui::{Field, original_field},
};

pub(super) fn threshold_row(ThresholdRow { threshold, can_remove }: ThresholdRow) -> impl IntoView {
    let text = &messages().alerts;
    let title = format!(
        "{} · {} {}",
        (text.rule)(threshold.rule),
        (messages().access.scope)(&threshold.scope),
        threshold.labels
    )
    .trim_end()
    .to_owned();
    let remove = can_remove.then(|| {
        view! {
            <form method="post" action=routes::remove_threshold(&threshold.id).to_string()>
                <button class="btn s" aria-label=format!("{}: {title}", text.remove)>
                    {text.remove}
                </button>
            </form>
        }
    });
    view! {
        <li>
            <div>
                <strong>{title}</strong>
                <p class="soft">
                    {messages().alert_condition(threshold.rule, threshold.settings)} " · "
                    {threshold.by}
                </p>
            </div>
            {remove}
        </li>
    }
}

pub(super) fn threshold_form(
    scopes: Vec<String>,
    form: ThresholdForm,
    cancel_url: String,
) -> AnyView {
    let ThresholdForm { scope, labels, rule, limit, seconds, off } = form;
    let text = &messages().alerts;
    let label = messages().problem.field;
    let edited = Rule::from_key(&rule);
    let limit = edited.and_then(Rule::limit).map(|default| {
        view! {
            <Field
                name="limit"
                label=label(FieldName::Limit)
                value=limit
                placeholder=default.to_string()
                hint=text.limit_hint
            />
        }
    });
    let labels = edited.is_some_and(Rule::is_ensemble_rule).then(|| {
        let label = label(FieldName::Labels);
        view! { <Field name="labels" label value=labels hint=text.labels_hint /> }
    });
    erased(view! {
        <form method="post" action=rules_url("").to_string() class="fields">
            <input type="hidden" id="rule" name="rule" value=rule />
            {original_field(&use_original())}
            {limit}
            <Field
                name="seconds"
                label=label(FieldName::Seconds)
                value=seconds
                hint=text.seconds_hint
            />
            <Field
                name="scope"
                label=label(FieldName::Scope)
                value=scope
                hint=text.scope_hint
                list=scopes
            />
            {labels}
            <div class="row">
                <button class="btn primary">{text.set}</button>
                <a class="btn plain" href=cancel_url data-key="Escape" data-noscroll="">
                    {messages().plan.cancel}
                </a>
                <label class="check">
                    <input type="checkbox" name="off" value="yes" checked=off />
                    <span>{text.turn_off}</span>
                </label>
            </div>
        </form>
    })
}
