//! Overrides of the rules' limits and durations, and the form that sets them.

use leptos::prelude::*;
use menagerie_model::{
    action::create,
    alert::{Threshold, ThresholdForm},
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    pages::alerts::rule_choices,
    ui::{Field, Panel},
};

/// The list and the form. Renders nothing if there are no overrides and the user can't add any.
#[component]
pub fn Thresholds(thresholds: Vec<(Threshold, bool)>, scopes: Vec<String>, form: ThresholdForm) -> impl IntoView {
    let text = &messages().alerts;
    (!thresholds.is_empty() || !scopes.is_empty()).then(|| {
        view! {
            <Panel id="thresholds" title=text.thresholds note=text.thresholds_note>
                <ul class="others">{thresholds.into_iter().map(threshold_row).collect_view()}</ul>
                {(!scopes.is_empty()).then(|| threshold_form(scopes, form))}
            </Panel>
        }
    })
}

fn threshold_row((threshold, can_remove): (Threshold, bool)) -> impl IntoView {
    let text = &messages().alerts;
    let title = format!("{} · {} {}", (text.rule)(threshold.rule), (messages().access.scope)(&threshold.scope), threshold.labels)
        .trim_end()
        .to_owned();
    let remove = can_remove.then(|| {
        view! { <form method="post" action=routes::remove_threshold(&threshold.id).to_string()><button class="btn s" aria-label=format!("{}: {title}", text.remove)>{text.remove}</button></form> }
    });
    view! { <li><div><strong>{title}</strong><p class="soft">{messages().alert_condition(threshold.rule, threshold.settings)} " · " {threshold.by}</p></div>{remove}</li> }
}

fn threshold_form(scopes: Vec<String>, ThresholdForm { scope, labels, rule, limit, seconds, off }: ThresholdForm) -> impl IntoView {
    let text = &messages().alerts;
    let label = messages().problem.field;
    view! {
        <form method="post" action=routes::alert_rules(&ThresholdForm::default()).to_string() class="body fields">
            <Field name="rule" label=label(create::Field::Rule) value=rule choices=rule_choices().collect()/>
            <Field name="scope" label=label(create::Field::Scope) value=scope hint=text.scope_hint list=scopes/>
            <Field name="labels" label=label(create::Field::Labels) value=labels hint=text.labels_hint/>
            <Field name="limit" label=label(create::Field::Limit) value=limit hint=text.limit_hint/>
            <Field name="seconds" label=label(create::Field::Seconds) value=seconds hint=text.seconds_hint/>
            <div class="row">
                <button class="btn primary">{text.set}</button>
                <label class="check"><input type="checkbox" name="off" value="yes" checked=!off.is_empty()/><span>{text.turn_off}</span></label>
            </div>
        </form>
    }
}
