//! Overrides of the rules' limits and durations, and the form that sets them.

use leptos::prelude::*;
use menagerie_model::{
    action::create,
    alert::{Threshold, ThresholdForm},
};
use menagerie_routes as routes;

use crate::{
    i18n::words,
    pages::alerts::rule_choices,
    ui::{Field, Panel},
};

/// The list and the form. Renders nothing if there are no overrides and the user can't add any.
#[component]
pub fn Thresholds(thresholds: Vec<(Threshold, bool)>, scopes: Vec<String>, typed: ThresholdForm) -> impl IntoView {
    let w = &words().alerts;
    (!thresholds.is_empty() || !scopes.is_empty()).then(|| {
        view! {
            <Panel id="thresholds" title=w.thresholds note=w.thresholds_note>
                <ul class="others">{thresholds.into_iter().map(row).collect_view()}</ul>
                {(!scopes.is_empty()).then(|| form(scopes, typed))}
            </Panel>
        }
    })
}

fn row((one, can_remove): (Threshold, bool)) -> impl IntoView {
    let w = &words().alerts;
    let title = format!("{} · {} {}", (w.rule)(one.rule), (words().access.part)(&one.on), one.labels).trim_end().to_owned();
    let remove = can_remove.then(|| {
        view! { <form method="post" action=routes::remove_threshold(&one.id).to_string()><button class="btn s" aria-label=format!("{}: {title}", w.remove)>{w.remove}</button></form> }
    });
    view! { <li><div><strong>{title}</strong><p class="soft">{words().alert_condition(one.rule, one.set)} " · " {one.by}</p></div>{remove}</li> }
}

fn form(scopes: Vec<String>, ThresholdForm { scope, labels, rule, limit, seconds, off }: ThresholdForm) -> impl IntoView {
    let (w, label) = (&words().alerts, words().problem.field);
    view! {
        <form method="post" action=routes::alert_rules(&ThresholdForm::default()).to_string() class="body fields">
            <Field name="rule" label=label(create::Field::Rule) value=rule choices=rule_choices().collect()/>
            <Field name="scope" label=label(create::Field::Scope) value=scope hint=w.scope_hint list=scopes/>
            <Field name="labels" label=label(create::Field::Labels) value=labels hint=w.labels_hint/>
            <Field name="limit" label=label(create::Field::Limit) value=limit hint=w.limit_hint/>
            <Field name="seconds" label=label(create::Field::Seconds) value=seconds hint=w.seconds_hint/>
            <div class="row">
                <button class="btn primary">{w.set}</button>
                <label class="check"><input type="checkbox" name="off" value="yes" checked=!off.is_empty()/><span>{w.turn_off}</span></label>
            </div>
        </form>
    }
}
