//! Effective alert rules, and per-scope threshold overrides.

use std::ops::RangeInclusive;

use menagerie_core::{context::RequestContext, error::Result};
use menagerie_model::{
    IntoEnumIterator, Verb,
    access::Scope,
    alerts::{Rule, RuleSettings, Threshold},
    audit::AuditAction,
    form_field::{Field, FieldError},
    kubernetes::selector::Selector,
};
use menagerie_store::AlertChange;
use menagerie_view::alerts::{
    forms::ThresholdForm,
    page::{RuleRow, RulesPage, ThresholdRow},
};
use serde_json::{Value, json};
use uuid::Uuid;

use super::{
    AlertService,
    change::{audit_json, not_found, parse_configurable_scope, parse_rule},
    overlaps, visible_scopes,
};
use crate::{access::validate, boxed, input::invalid};

/// Bounds for the time that a condition must hold before its rule fires: up to 18 hours.
const FOR_SECONDS_RANGE: RangeInclusive<u16> = 1..=64_800;

impl AlertService {
    /// Loads the rules page, for `scope` if that is a valid scope.
    pub fn alert_rules(&self, cx: &RequestContext, scope: &str) -> RulesPage {
        let scopes = visible_scopes(cx, scope);
        let thresholds = self.list_thresholds(cx, scope);
        let now = self.clock.now();
        let selected = scope
            .parse()
            .ok()
            .filter(|selected| overlaps(&scopes, selected))
            .unwrap_or(Scope::Everything);
        let name = if let Scope::Ensemble(name) = &selected { Some(name) } else { None };
        let status = name.and_then(|name| self.lookup.status_of(name).ok());
        let observed = name.and_then(|name| self.state.observed(name));
        let labels = observed.map(|observed| observed.labels.clone()).unwrap_or_default();
        let has_source = match selected.parts() {
            [Some(cluster), ..] => self.config.prometheus_for(cluster).is_some(),
            [None, ..] => !self.config.prometheus.is_empty(),
        };
        let alerts = self.cache.alerts.borrow().clone();
        let overrides = self.cache.thresholds.borrow().clone();
        let firing: Vec<Rule> = super::firing(&alerts, &scopes).map(|alert| alert.rule).collect();
        let row = |rule: Rule| RuleRow {
            rule,
            effective: rule.effective_settings(&overrides, &selected, &labels),
            value: rule.gauge().and_then(|gauge| {
                let (_, worst) = gauge.worst(&status.as_ref()?.members, now)?;
                Some(gauge.round(worst))
            }),
            is_source_missing: !has_source
                && rule.gauge().is_some_and(|gauge| gauge.needs_prometheus()),
            firing: firing.iter().filter(|other| **other == rule).count() as u32,
        };
        let rules = Rule::iter()
            .filter(|rule| name.is_none() || rule.is_ensemble_rule())
            .map(row)
            .collect();
        RulesPage { rules, has_values: status.is_some(), thresholds, frame: self.alerts_frame(cx) }
    }

    /// Lists thresholds, each with whether the caller may remove it.
    pub fn list_thresholds(&self, cx: &RequestContext, scope: &str) -> Vec<ThresholdRow> {
        let scopes = visible_scopes(cx, scope);
        let rights = cx.rights();
        let all = self.cache.thresholds.borrow().clone();
        all.iter()
            .filter(|threshold| overlaps(&scopes, &threshold.scope))
            .map(|threshold| ThresholdRow {
                threshold: threshold.clone(),
                can_remove: rights.may_within(Verb::Configure, &threshold.scope),
            })
            .collect()
    }

    /// Sets a threshold and returns its ID.
    #[boxed]
    pub async fn set_threshold(&self, cx: &RequestContext, form: &ThresholdForm) -> Result<String> {
        let scope = parse_configurable_scope(cx, &form.scope)?;
        let rule = parse_rule(&form.rule, &scope)?;
        let labels: Selector =
            form.labels.parse().map_err(|_| invalid(Field::Labels, FieldError::NotASelector))?;
        let limit = parse_optional_number(Field::Limit, 0..=u16::MAX, &form.limit)?;
        let for_s = parse_optional_number(Field::Seconds, FOR_SECONDS_RANGE, &form.seconds)?;
        if limit.is_some() && rule.limit().is_none() {
            return Err(invalid(Field::Limit, FieldError::NoLimit));
        }
        if !labels.is_empty() && !rule.is_ensemble_rule() {
            return Err(invalid(Field::Labels, FieldError::ScopeTooNarrow));
        }
        let settings = RuleSettings {
            limit: limit.or(rule.limit()),
            for_s: for_s.unwrap_or(rule.for_s()),
            is_off: form.off,
        };
        let threshold = Threshold {
            id: Uuid::now_v7().to_string(),
            scope,
            labels,
            rule,
            settings,
            by: cx.actor.clone(),
        };
        let intent = self
            .alert_intent(cx, AuditAction::SetThreshold, &threshold.scope)
            .with_change(None, Some(threshold_json(&threshold)));
        self.change_alerts(AlertChange::SetThreshold(&threshold), &intent).await?;
        Ok(threshold.id)
    }

    #[boxed]
    pub async fn remove_threshold(&self, cx: &RequestContext, id: &str) -> Result<()> {
        self.refresh_alerts().await?;
        let threshold = self
            .list_thresholds(cx, "")
            .into_iter()
            .find(|row| row.threshold.id == id)
            .ok_or_else(not_found)?
            .threshold;
        cx.authorize_within(Verb::Configure, &threshold.scope)?;
        let intent = self
            .alert_intent(cx, AuditAction::RemoveThreshold, &threshold.scope)
            .with_change(Some(threshold_json(&threshold)), None);
        self.change_alerts(AlertChange::RemoveThreshold(id), &intent).await
    }
}

fn threshold_json(threshold: &Threshold) -> Value {
    let mut value = audit_json(&threshold.scope, Some(threshold.rule));
    value["labels"] = json!(threshold.labels);
    value["threshold"] = json!(threshold.settings);
    value
}

fn parse_optional_number(
    field: Field,
    bounds: RangeInclusive<u16>,
    input: &str,
) -> Result<Option<u32>> {
    if input.trim().is_empty() {
        return Ok(None);
    }
    Ok(Some(validate::number(field, bounds, input)?.into()))
}
