//! Active mutes, and the form that adds one.

use leptos::prelude::*;
use menagerie_model::{
    action::create,
    alert::{Mute, MuteForm},
};
use menagerie_routes as routes;

use super::rule_choices;
use crate::{
    i18n::messages,
    ui::{Choice, Field, Panel},
};

/// The list and the form. Renders nothing if there are no mutes and the user can't add any.
#[component]
pub fn Mutes(mutes: Vec<(Mute, bool)>, scopes: Vec<String>, form: MuteForm) -> impl IntoView {
    let text = &messages().alerts;
    (!mutes.is_empty() || !scopes.is_empty()).then(|| {
        view! {
            <Panel id="mutes" title=text.mutes note=text.mute_note>
                <ul class="others">{mutes.into_iter().map(mute_row).collect_view()}</ul>
                {(!scopes.is_empty()).then(|| mute_form(scopes, form))}
            </Panel>
        }
    })
}

fn mute_row((mute, can_unmute): (Mute, bool)) -> impl IntoView {
    let text = &messages().alerts;
    let title = format!("{} · {}", mute.rule.map_or(text.all_rules, text.rule), (messages().access.scope)(&mute.scope));
    let unmute = can_unmute.then(|| {
        view! { <form method="post" action=routes::unmute(&mute.id).to_string()><button class="btn s" aria-label=format!("{}: {title}", text.unmute)>{text.unmute}</button></form> }
    });
    view! { <li><div><strong>{title}</strong><p class="soft">{format!("{} · {} · {}", mute.reason, mute.by, (text.muted_until)(mute.until))}</p></div>{unmute}</li> }
}

/// Renders the form, collapsed unless the URL fills in a rule, duration or reason.
fn mute_form(scopes: Vec<String>, MuteForm { scope, rule, hours, reason }: MuteForm) -> impl IntoView {
    let text = &messages().alerts;
    let label = messages().problem.field;
    let is_prefilled = !rule.is_empty() || !hours.is_empty() || !reason.is_empty();
    let rules = std::iter::once(Choice { value: String::new(), label: text.all_rules.into() }).chain(rule_choices()).collect();
    view! {
        <details class="body" open=is_prefilled>
            <summary class="btn s">{text.new_mute}</summary>
            <form method="post" action=routes::mutes().to_string() class="fields">
                <Field name="scope" label=label(create::Field::Scope) value=scope hint=text.scope_hint list=scopes/>
                <Field name="rule" label=label(create::Field::Rule) value=rule choices=rules/>
                <Field name="hours" label=label(create::Field::Hours) value=if hours.is_empty() { "4".into() } else { hours } hint=text.hours_hint/>
                <Field name="reason" label=label(create::Field::Reason) value=reason/>
                <div class="row"><button class="btn primary">{text.mute}</button></div>
            </form>
        </details>
    }
}
