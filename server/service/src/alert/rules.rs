//! Effective alert rules, and per-scope threshold overrides.

use menagerie_core::{context::OpContext, error::Result};
use menagerie_model::{
    Verb,
    access::Scope,
    action::create::{Field, FieldFault},
    alert::{
        InForce, Rule, Threshold, ThresholdForm,
        page::{RuleRow, RulesPage},
    },
    audit::AuditAction,
    kubernetes::selector::Selector,
};
use menagerie_store::AlertChange;
use serde_json::{Value, json};
use uuid::Uuid;

use super::{
    change::{about, missing, rule_for, whole_scope},
    seen, touches,
};
use crate::{Services, access::check, operation::invalid};

/// Bounds for the time that a condition must hold before its rule fires: up to 18 hours.
const SECONDS: (u16, u16) = (1, 64_800);

impl Services {
    /// Loads the rules page, for `scope` if that is a valid scope.
    pub fn alert_rules(&self, cx: &OpContext, scope: &str) -> RulesPage {
        let (scopes, thresholds, now) = (seen(cx, scope), self.list_thresholds(cx, scope), self.clock.now());
        let on = scope.parse().ok().filter(|on| touches(&scopes, on)).unwrap_or(Scope::Everything);
        let name = if let Scope::Ensemble(name) = &on { Some(name) } else { None };
        let (status, observed) = (name.and_then(|name| self.status_of(name).ok()), name.and_then(|name| self.present.observed(name)));
        let labels = observed.map(|observed| observed.labels.clone()).unwrap_or_default();
        let has_source = on.parts()[0].map_or(!self.config.prometheus.is_empty(), |cluster| self.config.prometheus_of(cluster).is_some());
        let (alerts, set) = (self.alerting.alerts.borrow().clone(), self.alerting.thresholds.borrow().clone());
        let firing: Vec<Rule> = super::firing(&alerts, &scopes).map(|alert| alert.rule).collect();
        let row = |rule: Rule| RuleRow {
            rule,
            in_force: rule.in_force(&set, &on, &labels),
            value: rule.gauge().and_then(|gauge| Some(gauge.whole(gauge.worst(&status.as_ref()?.members, now)?.1))),
            lacks_source: !has_source && rule.gauge().is_some_and(|gauge| gauge.needs_prometheus()),
            firing: firing.iter().filter(|one| **one == rule).count() as u32,
        };
        let rules = Rule::ALL.into_iter().filter(|rule| name.is_none() || rule.is_of_ensemble()).map(row).collect();
        RulesPage { rules, has_values: status.is_some(), thresholds, frame: self.alerts_frame(cx) }
    }

    /// Lists thresholds, each with whether the caller may remove it.
    pub fn list_thresholds(&self, cx: &OpContext, scope: &str) -> Vec<(Threshold, bool)> {
        let (scopes, rights, all) = (seen(cx, scope), cx.rights(), self.alerting.thresholds.borrow().clone());
        all.iter().filter(|one| touches(&scopes, &one.on)).map(|one| (one.clone(), rights.may_within(Verb::Configure, &one.on))).collect()
    }

    /// Sets a threshold and returns its ID.
    pub async fn set_threshold(&self, cx: &OpContext, form: &ThresholdForm) -> Result<String> {
        let on = whole_scope(cx, &form.scope)?;
        let rule = rule_for(&form.rule, &on)?;
        let labels: Selector = form.labels.parse().map_err(|_| invalid(Field::Labels, FieldFault::NotASelector))?;
        let number =
            |field, bounds, typed: &str| (!typed.trim().is_empty()).then(|| check::number(field, bounds, typed).map(u32::from)).transpose();
        let (limit, for_s) = (number(Field::Limit, (0, u16::MAX), &form.limit)?, number(Field::Seconds, SECONDS, &form.seconds)?);
        match (limit, rule.limit()) {
            (Some(_), None) => return Err(invalid(Field::Limit, FieldFault::NoLimit)),
            _ if !labels.is_empty() && !rule.is_of_ensemble() => return Err(invalid(Field::Labels, FieldFault::RuleIsWider)),
            _ => {}
        }
        let set = InForce { limit: limit.or(rule.limit()), for_s: for_s.unwrap_or(rule.for_s()), is_off: !form.off.is_empty() };
        let one = Threshold { id: Uuid::now_v7().to_string(), on, labels, rule, set, by: cx.actor.clone() };
        let intent = self.alert_intent(cx, AuditAction::SetThreshold, &one.on).changing(None, Some(told(&one)));
        self.change_alerts(AlertChange::SetThreshold(&one), &intent).await.map(|()| one.id)
    }

    pub async fn remove_threshold(&self, cx: &OpContext, id: &str) -> Result<()> {
        self.refresh_alerts().await?;
        let (one, _) = self.list_thresholds(cx, "").into_iter().find(|(one, _)| one.id == id).ok_or_else(missing)?;
        cx.authorize_within(Verb::Configure, &one.on)?;
        let intent = self.alert_intent(cx, AuditAction::RemoveThreshold, &one.on).changing(Some(told(&one)), None);
        self.change_alerts(AlertChange::RemoveThreshold(id), &intent).await
    }
}

fn told(one: &Threshold) -> Value {
    let mut told = about(&one.on, Some(one.rule));
    (told["labels"], told["threshold"]) = (json!(one.labels), json!(one.set));
    told
}
