//! The problems of the fleet, which are its alerts and its findings, and the alerts of an ensemble.

use std::collections::HashMap;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, IntoEnumIterator, MyId, Verb,
    access::Scope,
    alerts::{Alert, Evidence, Rule},
};
use menagerie_view::{
    alerts::{
        list::{AlertList, AlertQuery, BY_ENSEMBLE, Grouping},
        page::{AlertRow, AlertsPage},
    },
    fleet::findings::FleetFindings,
    timeline::range::TimeQuery,
};

use super::FleetService;
use crate::{
    alerts::visible_scopes, boxed, input::time::bad_parameter, timeline::time_window::page_window,
};

const DEFAULT_FLEET_RANGE: &str = "24h";

impl FleetService {
    /// Loads the alerts page. The time range selects resolved alerts, and never hides one that is
    /// firing.
    #[boxed]
    pub async fn get_alerts_page(
        &self,
        cx: &RequestContext,
        query: &AlertQuery,
        mut time: TimeQuery,
    ) -> Result<AlertsPage> {
        let is_tab = !query.ensemble.is_empty();
        if is_tab {
            let name = query
                .ensemble_name()
                .ok_or_else(|| bad_parameter("ensemble", "Expected cluster/namespace/name."))?;
            cx.authorize(Verb::View, &name)?;
        } else if time.range.is_empty() {
            time.range = DEFAULT_FLEET_RANGE.into();
        }
        let scope = if is_tab { &query.ensemble } else { &query.scope };
        let window = page_window(&time, self.clock.now())?;
        let scopes = visible_scopes(cx, scope);
        let stored = self
            .store
            .resolved_alerts_within(&scopes, &(window.from..window.to))
            .await
            .ok_or_warn("could not list the resolved alerts");
        let is_truncated = stored.as_ref().is_some_and(|stored| stored.is_truncated);
        let resolved: Option<Vec<AlertRow>> =
            stored.map(|stored| stored.alerts.into_iter().map(resolved_row).collect());
        let firing = self.alerts.list_alerts(cx, scope);
        let has_findings = !is_tab && matches!(query.page.as_str(), "" | "1");
        let findings = if has_findings {
            self.unreported_findings(cx, &scopes, query, &firing)
        } else {
            FleetFindings::default()
        };

        let counts = Rule::iter()
            .map(|rule| (rule, firing.iter().filter(|row| row.alert.rule == rule).count()));
        let rules = counts
            .filter(|(rule, count)| {
                *count > 0 || resolved.iter().flatten().any(|row| row.alert.rule == *rule)
            })
            .collect();
        let grouping = if query.group == BY_ENSEMBLE { Grouping::Scope } else { Grouping::Rule };
        let list = |mut rows: Vec<AlertRow>, grouping: Grouping, page: &str| {
            rows.retain(|row| query.matches(row));
            AlertList::new(rows, grouping, page, |row| self.alerting_member(&row.alert))
        };
        let mut firing = list(firing, grouping, &query.page);
        let rights = cx.rights();
        for (row, _) in firing.groups.iter_mut().flat_map(|group| &mut group.rows) {
            row.alert = self.actions.diagnose_alert(Some(&rights), &row.alert);
            row.remedies = match &row.alert.diagnosis {
                Some(diagnosis) => diagnosis.remedies.clone(),
                None => self.actions.alert_remedies(&rights, &row.alert),
            };
        }
        Ok(AlertsPage {
            firing,
            findings,
            rules,
            mutes: self.alerts.list_mutes(cx, scope),
            resolved: resolved.map(|rows| {
                let grouping = if is_tab { Grouping::Incident } else { grouping };
                list(rows, grouping, &query.resolved_page)
            }),
            is_truncated,
            window,
            frame: self.alerts.alerts_frame(cx),
        })
    }

    /// Lists the findings that no firing alert reports. One whose alert is muted is listed if it
    /// can be accepted.
    fn unreported_findings(
        &self,
        cx: &RequestContext,
        scopes: &[Scope],
        query: &AlertQuery,
        firing: &[AlertRow],
    ) -> FleetFindings {
        let mut by_ensemble: HashMap<&EnsembleName, Vec<&AlertRow>> = HashMap::new();
        for row in firing {
            if let Scope::Ensemble(name) = &row.alert.scope {
                by_ensemble.entry(name).or_default().push(row);
            }
        }
        self.select_findings(cx, scopes, |name, finding| {
            let reports = |row: &&AlertRow| {
                row.alert.reports(finding)
                    && (row.muted_until.is_none() || !finding.can_be_accepted())
            };
            query.matches_finding(name, finding)
                && !by_ensemble.get(name).is_some_and(|rows| rows.iter().any(reports))
        })
    }

    fn alerting_member(&self, alert: &Alert) -> Option<MyId> {
        let (Scope::Ensemble(name), Evidence::Number { pod, .. }) = (&alert.scope, &alert.evidence)
        else {
            return None;
        };
        let status = self.lookup.status_of(name).ok()?;
        let member = status.members.iter().find(|member| member.pod == *pod)?;
        Some(member.myid)
    }
}

fn resolved_row(alert: Alert) -> AlertRow {
    AlertRow { alert, muted_until: None, can_change: false, remedies: Vec::new() }
}
