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
    i18n::words,
    ui::{Badge, Moment, Shape},
};

/// Renders a firing alert with its actions.
pub fn firing(AlertRow { alert, muted_until, can_change }: AlertRow, now: Timestamp) -> impl IntoView {
    let (w, severity) = (&words().alerts, alert.rule.severity());
    let shape = if muted_until.is_some() {
        Shape::Stopped
    } else if severity == Severity::Critical {
        Shape::Down
    } else {
        Shape::Warn
    };
    let told = |wanted: bool, say: fn(&[String]) -> String| {
        let names: Vec<String> = alert.told.iter().filter(|(_, is_sure)| **is_sure == wanted).map(|(name, _)| name.clone()).collect();
        (!names.is_empty()).then(|| say(&names))
    };
    let notes = [told(true, w.sent_to), told(false, w.sending_to), muted_until.map(w.muted_until)];
    let named = |deed: &str| format!("{deed}: {}", words().alert_line(&alert.on, alert.rule, false));
    let acknowledge = (can_change && alert.acknowledged_by.is_none()).then(|| {
        view! { <form method="post" action=routes::acknowledge(&alert.id).to_string()><button class="btn s" aria-label=named(w.acknowledge)>{w.acknowledge}</button></form> }
    });
    let form = MuteForm { scope: alert.on.to_string(), rule: alert.rule.key().into(), ..MuteForm::default() };
    let mute = (can_change && muted_until.is_none())
        .then(|| view! { <a class="btn s" href=format!("{}#mutes", routes::mute_again(&form)) aria-label=named(w.mute)>{w.mute}</a> });
    let badge = view! { <Badge shape word=(w.severity)(severity)/> }.into_any();
    view! { <li>{said(alert.clone(), badge, notes.into_iter().flatten().collect(), now)}<div class="row">{acknowledge}{mute}</div></li> }
}

/// Renders a resolved alert.
pub fn resolved(alert: Alert, now: Timestamp) -> impl IntoView {
    let w = words();
    let lasted = (w.alerts.lasted)(&(w.time.span)(Span::between(alert.since, alert.resolved_at.unwrap_or(now))));
    view! { <li>{said(alert, view! { <Badge shape=Shape::Ok word=w.alerts.resolved_word/> }.into_any(), vec![lasted], now)}</li> }
}

fn said(alert: Alert, badge: AnyView, mut notes: Vec<String>, now: Timestamp) -> impl IntoView {
    let w = words();
    let (fact, advice) = w.alert_said(&alert, now);
    let advice = alert.resolved_at.is_none().then(|| format!(" {} {advice}", w.finding.doing));
    notes.extend(alert.acknowledged_by.as_deref().map(w.alerts.acknowledged));
    let (subject, since) = (w.subject(&alert.on), view! { <Moment at=alert.since now/> });
    let (subject, since) = match &alert.on {
        Scope::Ensemble(name) => {
            let then = routes::timeline(name, &TimelineQuery { at: alert.since.plus_ms(2_000).rfc3339(), ..TimelineQuery::default() });
            (
                view! { <a href=routes::ensemble(name).to_string()>{subject}</a> }.into_any(),
                view! { <a href=then.to_string()>{since}</a> }.into_any(),
            )
        }
        _ => (subject.into_any(), since.into_any()),
    };
    view! {
        <div>
            <div class="row">{badge}<strong>{(w.alerts.rule)(alert.rule)}</strong>{subject}</div>
            <p class="soft">{fact}{advice}</p>
            <p class="dim">{w.alerts.since} " " {since} {notes.iter().map(|note| format!(" · {note}")).collect::<String>()}</p>
        </div>
    }
}
