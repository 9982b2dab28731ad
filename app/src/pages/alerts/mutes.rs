//! Active mutes, and the form that adds one.

use leptos::prelude::*;
use menagerie_model::{
    action::create,
    alert::{Mute, MuteForm},
};
use menagerie_routes as routes;

use super::rule_choices;
use crate::{
    i18n::words,
    ui::{Choice, Field, Panel},
};

/// The list and the form. Renders nothing if there are no mutes and the user can't add any.
#[component]
pub fn Mutes(mutes: Vec<(Mute, bool)>, scopes: Vec<String>, typed: MuteForm) -> impl IntoView {
    let w = &words().alerts;
    (!mutes.is_empty() || !scopes.is_empty()).then(|| {
        view! {
            <Panel id="mutes" title=w.mutes note=w.mute_note>
                <ul class="others">{mutes.into_iter().map(row).collect_view()}</ul>
                {(!scopes.is_empty()).then(|| form(scopes, typed))}
            </Panel>
        }
    })
}

fn row((mute, can_end): (Mute, bool)) -> impl IntoView {
    let w = &words().alerts;
    let title = format!("{} · {}", mute.rule.map_or(w.all_rules, w.rule), (words().access.part)(&mute.on));
    let end = can_end.then(|| {
        view! { <form method="post" action=routes::unmute(&mute.id).to_string()><button class="btn s" aria-label=format!("{}: {title}", w.unmute)>{w.unmute}</button></form> }
    });
    view! { <li><div><strong>{title}</strong><p class="soft">{format!("{} · {} · {}", mute.reason, mute.by, (w.muted_until)(mute.until))}</p></div>{end}</li> }
}

/// Renders the form, collapsed unless the URL fills in a rule, duration or reason.
fn form(scopes: Vec<String>, MuteForm { scope, rule, hours, reason }: MuteForm) -> impl IntoView {
    let (w, label) = (&words().alerts, words().problem.field);
    let is_wanted = !rule.is_empty() || !hours.is_empty() || !reason.is_empty();
    let rules = std::iter::once(Choice { value: String::new(), label: w.all_rules.into() }).chain(rule_choices()).collect();
    view! {
        <details class="body" open=is_wanted>
            <summary class="btn s">{w.new_mute}</summary>
            <form method="post" action=routes::mutes().to_string() class="fields">
                <Field name="scope" label=label(create::Field::Scope) value=scope hint=w.scope_hint list=scopes/>
                <Field name="rule" label=label(create::Field::Rule) value=rule choices=rules/>
                <Field name="hours" label=label(create::Field::Hours) value=if hours.is_empty() { "4".into() } else { hours } hint=w.hours_hint/>
                <Field name="reason" label=label(create::Field::Reason) value=reason/>
                <div class="row"><button class="btn primary">{w.mute}</button></div>
            </form>
        </details>
    }
}
