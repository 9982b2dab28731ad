//! The alerts page: firing alerts with their notifications and acknowledgements, mutes, and resolved alerts.

mod header;
mod row;

use std::time::Duration;

use leptos::prelude::*;
use menagerie_model::{
    alert::{Mute, MuteForm, page::AlertsPage},
    form_field::Field as FieldName,
};
use menagerie_routes as routes;

pub(super) use self::header::{AlertsHeader, rule_choices};
use self::row::{firing, resolved};
use crate::{
    components::PageTitle,
    i18n::messages,
    server_fns,
    state::{subscribe_layout, use_form_error, use_interval, use_query},
    ui::{Choice, Empty, Field, FormErrorNote, IconName, Loaded, Panel, reactive},
};

const POLL_INTERVAL: Duration = Duration::from_secs(5);

#[component]
pub fn Alerts() -> impl IntoView {
    let text = &messages().alerts;
    let form = use_query::<MuteForm>();
    let form_error = use_form_error();
    let page = server_fns::page_resource(move || form.get(), |form| server_fns::list_alerts(form.scope));
    subscribe_layout();
    use_interval(POLL_INTERVAL, move || {
        if !matches!(document().query_selector(".alerts-page :is(.btn:hover, :focus-visible, details[open])"), Ok(Some(_))) {
            page.refetch();
        }
    });
    view! {
        <PageTitle text=text.title/>
        <div class="view objects-page alerts-page">
            <header class="row"><h1>{text.title}</h1></header>
            {reactive(move || view! { <FormErrorNote error=form_error.get()/> })}
            <Loaded resource=page now=|page: &AlertsPage| Some(page.frame.now) view=move |page| view! { <Body page form=form.get_untracked()/> }/>
        </div>
    }
}

#[component]
fn Body(page: AlertsPage, form: MuteForm) -> impl IntoView {
    let text = &messages().alerts;
    let now = page.frame.now;
    let [title, detail] = text.none;
    let empty = (page.firing.is_empty() && page.frame.is_enabled).then(|| view! { <Empty icon=IconName::Check title detail/> });
    let resolved_note =
        page.resolved.as_ref().map_or(Some(text.resolved_unknown), |alerts| alerts.is_empty().then_some(text.none_resolved));
    let scopes = page.frame.scopes.clone();
    view! {
        <AlertsHeader active=0 frame=page.frame scope=form.scope.clone()/>
        <Panel id="firing" title=text.firing>
            <ul class="others">{page.firing.into_iter().map(|row| firing(row, now)).collect_view()}</ul>
            {empty}
            {(page.more > 0).then(|| view! { <p class="more">{(text.more)(page.more.into())}</p> })}
        </Panel>
        <Mutes mutes=page.mutes scopes form/>
        <Panel id="resolved" title=text.resolved>
            <ul class="others">{page.resolved.into_iter().flatten().map(|alert| resolved(alert, now)).collect_view()}</ul>
            {resolved_note.map(|message| view! { <p class="more">{message}</p> })}
        </Panel>
    }
}

/// Active mutes, and the form that adds one. Renders nothing if there are none and the user can't add any.
#[component]
fn Mutes(mutes: Vec<(Mute, bool)>, scopes: Vec<String>, form: MuteForm) -> impl IntoView {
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
                <Field name="scope" label=label(FieldName::Scope) value=scope hint=text.scope_hint list=scopes/>
                <Field name="rule" label=label(FieldName::Rule) value=rule choices=rules/>
                <Field name="hours" label=label(FieldName::Hours) value=if hours.is_empty() { "4".into() } else { hours } hint=text.hours_hint/>
                <Field name="reason" label=label(FieldName::Reason) value=reason/>
                <div class="row"><button class="btn primary">{text.mute}</button></div>
            </form>
        </details>
    }
}
