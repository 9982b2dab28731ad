//! Acknowledges and mutes alerts. Both need the `configure` verb on the alert's scope, and appear in the audit log and on the timeline.

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    Verb,
    access::Scope,
    action::create::{Field, FieldFault},
    alert::{AlertEvent, Mute, MuteForm, Rule},
    audit::AuditAction,
    error::AppError,
    timestamp::HOUR,
};
use menagerie_store::{AlertChange, AuditIntent, TimelineRow};
use serde_json::{Value, json};
use uuid::Uuid;

use crate::{
    Services,
    access::check,
    operation::{checked, invalid},
};

const HOURS: (u16, u16) = (1, 90 * 24);

impl Services {
    /// Records that the caller is handling an alert. The alert keeps firing.
    pub async fn acknowledge_alert(&self, cx: &OpContext, id: &str) -> Result<()> {
        let alert = self.list_alerts(cx, "").into_iter().find(|row| row.alert.id == id).ok_or_else(missing)?.alert;
        cx.authorize_within(Verb::Configure, &alert.on)?;
        let intent =
            self.alert_intent(cx, AuditAction::AcknowledgeAlert, &alert.on).changing(None, Some(about(&alert.on, Some(alert.rule))));
        self.change_alerts(AlertChange::Acknowledge(id), &intent).await?;
        self.note(&alert.on, Some(alert.rule), AlertEvent::Acknowledged { by: cx.actor.clone() }).await;
        Ok(())
    }

    /// Mutes alerts and returns the mute's ID.
    pub async fn mute_alerts(&self, cx: &OpContext, form: &MuteForm) -> Result<String> {
        let on = whole_scope(cx, &form.scope)?;
        let rule = Some(form.rule.trim()).filter(|rule| !rule.is_empty()).map(|rule| rule_for(rule, &on)).transpose()?;
        let until = self.clock.now().plus_ms(i64::from(check::number(Field::Hours, HOURS, &form.hours)?) * HOUR);
        let mute = Mute { id: Uuid::now_v7().to_string(), on, rule, reason: checked(&form.reason)?.into(), by: cx.actor.clone(), until };
        let mut after = about(&mute.on, rule);
        after["until"] = until.rfc3339().into();
        let intent = self.alert_intent(cx, AuditAction::MuteAlerts, &mute.on).because(&mute.reason).changing(None, Some(after));
        self.change_alerts(AlertChange::Mute(&mute), &intent).await?;
        self.note(&mute.on, rule, AlertEvent::Muted { by: mute.by, until, reason: mute.reason }).await;
        Ok(mute.id)
    }

    /// Ends a mute early.
    pub async fn unmute_alerts(&self, cx: &OpContext, id: &str) -> Result<()> {
        self.refresh_alerts().await?;
        let (mute, _) = self.list_mutes(cx, "").into_iter().find(|(mute, _)| mute.id == id).ok_or_else(missing)?;
        cx.authorize_within(Verb::Configure, &mute.on)?;
        let intent = self.alert_intent(cx, AuditAction::UnmuteAlerts, &mute.on).changing(Some(about(&mute.on, mute.rule)), None);
        self.change_alerts(AlertChange::Unmute(id), &intent).await?;
        self.note(&mute.on, mute.rule, AlertEvent::Unmuted { by: cx.actor.clone() }).await;
        Ok(())
    }

    pub(super) fn alert_intent(&self, cx: &OpContext, action: AuditAction, on: &Scope) -> AuditIntent {
        let intent = AuditIntent::new(cx, action, self.clock.now());
        if let Scope::Ensemble(name) = on { intent.on(name) } else { intent }
    }

    pub(super) async fn change_alerts(&self, change: AlertChange<'_>, intent: &AuditIntent) -> Result<()> {
        self.store.change_alerts(change, intent).await?.then_some(()).ok_or_else(missing)?;
        // The change is committed. If this refresh fails, the background task catches up shortly.
        drop(self.refresh_alerts().await);
        Ok(())
    }

    /// Adds the event to the timeline. Ignores failures, because the audit log already has it.
    async fn note(&self, on: &Scope, rule: Option<Rule>, what: AlertEvent) {
        if self.config.history.enabled {
            drop(self.store.keep_timeline(&[TimelineRow::alert(on, self.clock.now(), rule, what)]).await);
        }
    }
}

/// Parses a scope without a znode path, and checks that the caller may configure all of it.
pub(super) fn whole_scope(cx: &OpContext, typed: &str) -> Result<Scope> {
    cx.authorize_somewhere(Verb::Configure)?;
    let scope = check::scope(typed)?;
    if scope.path().is_some() {
        return Err(invalid(Field::Scope, FieldFault::WholeEnsembles));
    }
    cx.authorize_within(Verb::Configure, &scope).map(|()| scope)
}

/// Parses a rule and checks that it can fire within the scope.
pub(super) fn rule_for(typed: &str, on: &Scope) -> Result<Rule> {
    let rule = Rule::from_key(typed.trim()).ok_or_else(|| check::not_offered(Field::Rule, typed))?;
    let [cluster, namespace, _] = on.parts();
    let is_too_narrow = if rule == Rule::Database { cluster.is_some() } else { !rule.is_of_ensemble() && namespace.is_some() };
    if is_too_narrow { Err(invalid(Field::Rule, FieldFault::RuleIsWider)) } else { Ok(rule) }
}

pub(super) fn about(on: &Scope, rule: Option<Rule>) -> Value {
    json!({ "alerts": rule.map_or_else(|| on.to_string(), |rule| format!("{on} {}", rule.key())) })
}

pub(super) fn missing() -> Error {
    Error::new(AppError::NoSuchGrant, "could not find an alert, a mute, a threshold or a receiver")
}
