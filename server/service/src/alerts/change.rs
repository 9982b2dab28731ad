//! Acknowledges and mutes alerts. Both need the `configure` verb on the alert's scope, and appear
//! in the audit log and on the timeline.

use std::ops::RangeInclusive;

use menagerie_core::{
    context::RequestContext,
    error::{Error, LogError, Result},
};
use menagerie_model::{
    Verb,
    access::Scope,
    alerts::{AlertEvent, Mute, Rule},
    audit::AuditAction,
    error::AppError,
    form_field::{Field, FieldError},
    timestamp::HOUR,
};
use menagerie_store::{AlertChange, AuditIntent, TimelineRow};
use menagerie_view::alerts::forms::MuteForm;
use serde_json::{Value, json};
use uuid::Uuid;

use super::AlertService;
use crate::{
    access::validate,
    boxed,
    input::{invalid, validate_reason},
};

const MUTE_HOURS_RANGE: RangeInclusive<u16> = 1..=90 * 24;

impl AlertService {
    /// Records that the caller is handling an alert. The alert keeps firing.
    #[boxed]
    pub async fn acknowledge_alert(&self, cx: &RequestContext, id: &str) -> Result<()> {
        let alert = self
            .list_alerts(cx, "")
            .into_iter()
            .find(|row| row.alert.id == id)
            .ok_or_else(not_found)?
            .alert;
        cx.authorize_within(Verb::Configure, &alert.scope)?;
        let intent = self
            .alert_intent(cx, AuditAction::AcknowledgeAlert, &alert.scope)
            .with_change(None, Some(audit_json(&alert.scope, Some(alert.rule))));
        self.change_alerts(AlertChange::Acknowledge(id), &intent).await?;
        self.record_alert_event(
            &alert.scope,
            Some(alert.rule),
            AlertEvent::Acknowledged { by: cx.actor.clone() },
        )
        .await;
        Ok(())
    }

    /// Mutes alerts and returns the mute's ID.
    #[boxed]
    pub async fn mute_alerts(&self, cx: &RequestContext, form: &MuteForm) -> Result<String> {
        let scope = parse_configurable_scope(cx, &form.scope)?;
        let rule = match form.rule.trim() {
            "" => None,
            rule => Some(parse_rule(rule, &scope)?),
        };
        let hours = validate::number(Field::Hours, MUTE_HOURS_RANGE, &form.hours)?;
        let until = self.clock.now().plus_ms(i64::from(hours) * HOUR);
        let mute = Mute {
            id: Uuid::now_v7().to_string(),
            scope,
            rule,
            reason: validate_reason(&form.reason)?.into(),
            by: cx.actor.clone(),
            until,
        };
        let mut after = audit_json(&mute.scope, rule);
        after["until"] = until.rfc3339().into();
        let intent = self
            .alert_intent(cx, AuditAction::MuteAlerts, &mute.scope)
            .with_reason(&mute.reason)
            .with_change(None, Some(after));
        self.change_alerts(AlertChange::Mute(&mute), &intent).await?;
        self.record_alert_event(
            &mute.scope,
            rule,
            AlertEvent::Muted { by: mute.by, until, reason: mute.reason },
        )
        .await;
        Ok(mute.id)
    }

    /// Ends a mute early.
    #[boxed]
    pub async fn unmute_alerts(&self, cx: &RequestContext, id: &str) -> Result<()> {
        self.refresh_alerts().await?;
        let mute = self
            .list_mutes(cx, "")
            .into_iter()
            .find(|row| row.mute.id == id)
            .ok_or_else(not_found)?
            .mute;
        cx.authorize_within(Verb::Configure, &mute.scope)?;
        let intent = self
            .alert_intent(cx, AuditAction::UnmuteAlerts, &mute.scope)
            .with_change(Some(audit_json(&mute.scope, mute.rule)), None);
        self.change_alerts(AlertChange::Unmute(id), &intent).await?;
        self.record_alert_event(
            &mute.scope,
            mute.rule,
            AlertEvent::Unmuted { by: cx.actor.clone() },
        )
        .await;
        Ok(())
    }

    pub(super) fn alert_intent(
        &self,
        cx: &RequestContext,
        action: AuditAction,
        scope: &Scope,
    ) -> AuditIntent {
        let intent = AuditIntent::new(cx, action, self.clock.now());
        if let Scope::Ensemble(name) = scope { intent.with_ensemble(name) } else { intent }
    }

    pub(super) async fn change_alerts(
        &self,
        change: AlertChange<'_>,
        intent: &AuditIntent,
    ) -> Result<()> {
        if !self.store.change_alerts(change, intent).await? {
            return Err(not_found());
        }
        // The change is committed. If this refresh fails, the background task catches up shortly.
        self.refresh_alerts().await.ok_or_warn("could not reload the alerts");
        Ok(())
    }

    /// Adds the event to the timeline. Ignores failures, because the audit log already has it.
    async fn record_alert_event(&self, scope: &Scope, rule: Option<Rule>, event: AlertEvent) {
        if self.config.history.enabled {
            drop(
                self.store
                    .save_timeline(&[TimelineRow::alert(scope, self.clock.now(), rule, event)])
                    .await,
            );
        }
    }
}

/// Parses a scope without a znode path, and checks that the caller may configure all of it.
pub(crate) fn parse_configurable_scope(cx: &RequestContext, input: &str) -> Result<Scope> {
    cx.authorize_somewhere(Verb::Configure)?;
    let scope = validate::scope(input)?;
    if scope.path().is_some() {
        return Err(invalid(Field::Scope, FieldError::PathNotAllowed));
    }
    cx.authorize_within(Verb::Configure, &scope)?;
    Ok(scope)
}

/// Parses a rule and checks that it can fire within the scope.
pub(super) fn parse_rule(input: &str, scope: &Scope) -> Result<Rule> {
    let rule =
        Rule::from_key(input.trim()).ok_or_else(|| validate::not_offered(Field::Rule, input))?;
    let [cluster, namespace, _] = scope.parts();
    let is_too_narrow = if rule == Rule::Database {
        cluster.is_some()
    } else {
        !rule.is_ensemble_rule() && namespace.is_some()
    };
    if is_too_narrow { Err(invalid(Field::Rule, FieldError::ScopeTooNarrow)) } else { Ok(rule) }
}

pub(super) fn audit_json(scope: &Scope, rule: Option<Rule>) -> Value {
    let alerts = match rule {
        Some(rule) => format!("{scope} {}", rule.key()),
        None => scope.to_string(),
    };
    json!({ "alerts": alerts })
}

pub(crate) fn not_found() -> Error {
    Error::new(AppError::NoSuchGrant, "could not find an alert, a mute, a threshold or a receiver")
}
