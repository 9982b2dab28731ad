//! One alert in a list.

use leptos::prelude::*;
use menagerie_i18n::time::Span;
use menagerie_model::{
    Timestamp,
    access::Scope,
    alert::{Alert, MuteForm, Severity, page::AlertRow},
    ensemble::timeline::TimelineQuery,
};
use menagerie_routes as routes;

use crate::{
    i18n::messages,
    ui::{Badge, Shape, TimeOfDay},
};

/// Renders a firing alert with its actions.
pub fn firing(AlertRow { alert, muted_until, can_change }: AlertRow, now: Timestamp) -> impl IntoView {
    let text = &messages().alerts;
    let severity = alert.rule.severity();
    let shape = if muted_until.is_some() {
        Shape::Stopped
    } else if severity == Severity::Critical {
        Shape::Down
    } else {
        Shape::Warn
    };
    let delivery_note = |delivered: bool, describe: fn(&[String]) -> String| {
        let names: Vec<String> =
            alert.notified.iter().filter(|(_, is_delivered)| **is_delivered == delivered).map(|(name, _)| name.clone()).collect();
        (!names.is_empty()).then(|| describe(&names))
    };
    let notes = [delivery_note(true, text.sent_to), delivery_note(false, text.sending_to), muted_until.map(text.muted_until)];
    let aria_label = |action: &str| format!("{action}: {}", messages().alert_line(&alert.scope, alert.rule, false));
    let acknowledge = (can_change && alert.acknowledged_by.is_none()).then(|| {
        view! { <form method="post" action=routes::acknowledge(&alert.id).to_string()><button class="btn s" aria-label=aria_label(text.acknowledge)>{text.acknowledge}</button></form> }
    });
    let form = MuteForm { scope: alert.scope.to_string(), rule: alert.rule.key().into(), ..MuteForm::default() };
    let mute = (can_change && muted_until.is_none()).then(
        || view! { <a class="btn s" href=format!("{}#mutes", routes::mute_form(&form)) aria-label=aria_label(text.mute)>{text.mute}</a> },
    );
    let badge = view! { <Badge shape label=(text.severity)(severity)/> }.into_any();
    view! { <li>{alert_summary(alert.clone(), badge, notes.into_iter().flatten().collect(), now)}<div class="row">{acknowledge}{mute}</div></li> }
}

/// Renders a resolved alert.
pub fn resolved(alert: Alert, now: Timestamp) -> impl IntoView {
    let text = messages();
    let duration = (text.alerts.lasted)(&(text.time.span)(Span::between(alert.since, alert.resolved_at.unwrap_or(now))));
    view! { <li>{alert_summary(alert, view! { <Badge shape=Shape::Ok label=text.alerts.resolved_label/> }.into_any(), vec![duration], now)}</li> }
}

fn alert_summary(alert: Alert, badge: AnyView, mut notes: Vec<String>, now: Timestamp) -> impl IntoView {
    let text = messages();
    let (fact, advice) = text.explain_alert(&alert, now);
    let advice = alert.resolved_at.is_none().then(|| format!(" {} {advice}", text.finding.advice_label));
    notes.extend(alert.acknowledged_by.as_deref().map(text.alerts.acknowledged));
    let subject = text.alert_subject(&alert.scope);
    let since = view! { <TimeOfDay at=alert.since now/> };
    let (subject, since) = match &alert.scope {
        Scope::Ensemble(name) => {
            let timeline_url =
                routes::timeline(name, &TimelineQuery { at: alert.since.plus_ms(2_000).rfc3339(), ..TimelineQuery::default() });
            (
                view! { <a href=routes::ensemble(name).to_string()>{subject}</a> }.into_any(),
                view! { <a href=timeline_url.to_string()>{since}</a> }.into_any(),
            )
        }
        _ => (subject.into_any(), since.into_any()),
    };
    view! {
        <div>
            <div class="row">{badge}<strong>{(text.alerts.rule)(alert.rule)}</strong>{subject}</div>
            <p class="soft">{fact}{advice}</p>
            <p class="dim">{text.alerts.since} " " {since} {notes.iter().map(|note| format!(" · {note}")).collect::<String>()}</p>
        </div>
    }
}
