//! One alert in a list.

use leptos::prelude::*;
use menagerie_i18n::time::Span;
use menagerie_model::{MyId, access::Scope, alerts::Severity};
use menagerie_routes as routes;
use menagerie_routes::Runbook;
use menagerie_view::{
    alerts::{forms::MuteForm, list::Grouping, page::AlertRow},
    timeline::range::{TimeQuery, TimeWindow},
};

use super::ListState;
use crate::{
    adaptations::erased,
    components::{explanation_list, member_class, remedy_buttons, runbook_link, zoned_time},
    i18n::messages,
    ui::{Badge, Shape},
};

/// Renders an alert, without what its group or the ensemble's header already says.
pub(super) fn alert_row(
    state: &ListState,
    row: &AlertRow,
    grouping: Grouping,
    myid: Option<MyId>,
    fact: Option<String>,
) -> AnyView {
    let alert = &row.alert;
    let window = &state.axis.window;
    let rule = (grouping != Grouping::Rule).then(|| rule_title(row));
    let subject = (grouping != Grouping::Scope && alert.scope.to_string() != state.query.ensemble)
        .then(|| subject(&alert.scope));
    let class = match myid {
        Some(myid) => format!("soft member-text {}", member_class(myid)),
        None => "soft".to_owned(),
    };
    let fact =
        fact.filter(|fact| !fact.is_empty()).map(|fact| view! { <span class=class>{fact}</span> });
    let mut since = zoned_time(window, alert.since);
    let mut remedies = None;
    if let Scope::Ensemble(name) = &alert.scope {
        remedies = (!row.remedies.is_empty()).then(|| remedy_buttons(name, &row.remedies));
        let href = routes::timeline_in(
            name,
            &TimeQuery { at: alert.since.plus_ms(2_000).rfc3339(), ..window.preset("") },
        );
        since = erased(view! { <a href=href.to_string()>{since}</a> });
    }
    erased(view! {
        <li>
            <div>
                <div class="row">{rule}{subject}{fact}</div>
                <p class="dim">
                    {messages().alerts.since} " " {since} {notes(row, window)} " · "
                    {runbook_link(Runbook::for_alert(alert))}
                </p>
                {alert
                    .diagnosis
                    .as_ref()
                    .and_then(|diagnosis| explanation_list(&diagnosis.explanation, window.now))}
                {remedies}
            </div>
            {row.can_change.then(|| actions(state, row))}
        </li>
    })
}

/// Renders the severity and the name of an alert's rule.
pub(super) fn rule_title(row: &AlertRow) -> AnyView {
    let text = &messages().alerts;
    let severity = row.alert.rule.severity();
    let shape = match severity {
        _ if row.alert.resolved_at.is_some() => Shape::Ok,
        _ if row.muted_until.is_some() => Shape::Stopped,
        Severity::Critical => Shape::Down,
        Severity::Warning => Shape::Warn,
    };
    erased(view! {
        <Badge shape label=(text.severity)(severity) />
        <strong>{(text.rule)(row.alert.rule)}</strong>
    })
}

/// Renders the name of a scope. That of an ensemble links to it.
pub(super) fn subject(scope: &Scope) -> AnyView {
    let label = messages().alert_subject(scope);
    match scope {
        Scope::Ensemble(name) => {
            erased(view! { <a href=routes::ensemble(name).to_string()>{label}</a> })
        }
        _ => erased(view! { <span>{label}</span> }),
    }
}

fn notes(AlertRow { alert, muted_until, .. }: &AlertRow, window: &TimeWindow) -> String {
    let text = &messages().alerts;
    let delivery_note = |delivered: bool, describe: fn(&[String]) -> String| {
        let names: Vec<String> = alert
            .notified
            .iter()
            .filter(|(_, is_delivered)| **is_delivered == delivered)
            .map(|(name, _)| name.clone())
            .collect();
        (!names.is_empty() && alert.resolved_at.is_none()).then(|| describe(&names))
    };
    let notes = [
        alert
            .resolved_at
            .map(|end| (text.lasted)(&(messages().time.span)(Span::between(alert.since, end)))),
        delivery_note(true, text.sent_to),
        delivery_note(false, text.sending_to),
        muted_until.map(|until| (text.muted_until)(&window.zone.format(until))),
        alert.acknowledged_by.as_deref().map(text.acknowledged),
    ];
    notes.into_iter().flatten().map(|note| format!(" · {note}")).collect()
}

fn actions(state: &ListState, AlertRow { alert, muted_until, .. }: &AlertRow) -> AnyView {
    let text = &messages().alerts;
    let time = &state.axis.window.query;
    let aria_label = |action: &str| {
        format!("{action}: {}", messages().alert_line(&alert.scope, alert.rule, false))
    };
    let acknowledge = alert.acknowledged_by.is_none().then(|| {
        let action = routes::acknowledge(&alert.id, &state.query).during(time).to_string();
        view! {
            <form method="post" action=action>
                <button class="btn s" aria-label=aria_label(text.acknowledge)>
                    {text.acknowledge}
                </button>
            </form>
        }
    });
    let mute = muted_until.is_none().then(|| {
        let form = MuteForm {
            scope: alert.scope.to_string(),
            rule: alert.rule.key().into(),
            ..MuteForm::default()
        };
        let href = format!("{}#mutes", routes::mute_form(&form, &state.query).during(time));
        // A full load, because fields that the user has edited would keep another alert's scope and
        // rule.
        view! {
            <a class="btn s" rel="external" href=href aria-label=aria_label(text.mute)>
                {text.mute}
            </a>
        }
    });
    erased(view! { <div class="row">{acknowledge}{mute}</div> })
}
