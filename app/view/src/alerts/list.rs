//! Filters, groups and pages the alerts of the fleet or of one ensemble.

use std::{cmp::Reverse, collections::HashMap};

use menagerie_model::{
    EnsembleName, Health, MyId, Timestamp, access::Scope, alerts::Severity,
    ensemble::finding::Finding,
};
use serde::{Deserialize, Serialize};

use crate::alerts::page::AlertRow;

// The values of `AlertQuery::state`.
pub const OPEN: &str = "open";
pub const ACKNOWLEDGED: &str = "acknowledged";
pub const MUTED: &str = "muted";

/// The value of [`AlertQuery::group`] that groups by ensemble instead of by rule.
pub const BY_ENSEMBLE: &str = "ensemble";

/// The URL parameters of the alerts page, apart from its time range. An empty field filters nothing
/// out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct AlertQuery {
    /// The ensemble whose tab this is. Empty on the fleet's page.
    pub ensemble: String,
    pub scope: String,
    /// A part of the scope's name.
    pub q: String,
    pub severity: String,
    pub state: String,
    /// The key of a rule. The parameter `rule` belongs to the mute form.
    pub kind: String,
    pub group: String,
    pub page: String,
    pub resolved_page: String,
    /// The scope with which the mute form is prefilled.
    pub mute: String,
}

impl AlertQuery {
    pub fn ensemble_name(&self) -> Option<EnsembleName> {
        if let Ok(Scope::Ensemble(name)) = self.ensemble.parse() { Some(name) } else { None }
    }

    #[must_use]
    pub fn first_page(&self) -> Self {
        Self { page: String::new(), resolved_page: String::new(), ..self.clone() }
    }

    pub fn is_filtered(&self) -> bool {
        [&self.q, &self.severity, &self.state, &self.kind].iter().any(|value| !value.is_empty())
    }

    /// Returns whether an alert passes the filters, apart from scope and time.
    pub fn matches(&self, row: &AlertRow) -> bool {
        let alert = &row.alert;
        let state = match (row.muted_until, &alert.acknowledged_by) {
            (Some(_), _) => MUTED,
            (None, Some(_)) => ACKNOWLEDGED,
            (None, None) => OPEN,
        };
        self.matches_values(
            &alert.scope.to_string(),
            alert.rule.severity(),
            state,
            alert.rule.key(),
        )
    }

    /// Like [`Self::matches`] for a finding without an alert. It has no rule, and can't have been
    /// acknowledged.
    pub fn matches_finding(&self, name: &EnsembleName, finding: &Finding) -> bool {
        let severity = if finding.severity() <= Health::AtRisk {
            Severity::Critical
        } else {
            Severity::Warning
        };
        self.matches_values(&name.to_string(), severity, OPEN, "")
    }

    fn matches_values(&self, name: &str, severity: Severity, state: &str, rule: &str) -> bool {
        let filters =
            [(&self.severity, severity.into_str()), (&self.state, state), (&self.kind, rule)];
        filters.into_iter().all(|(wanted, value)| wanted.is_empty() || wanted == value)
            && name.to_lowercase().contains(&self.q.trim().to_lowercase())
    }
}

/// The property that the alerts of a group have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Grouping {
    Rule,
    Scope,
    /// Their periods overlap.
    Incident,
}

/// The part of a group that is on one page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertGroup {
    /// The number of its alerts on all pages.
    pub total: usize,
    /// Each alert, with the member whose value raised it.
    pub rows: Vec<(AlertRow, Option<MyId>)>,
}

/// One page of grouped alerts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AlertList {
    pub grouping: Grouping,
    pub groups: Vec<AlertGroup>,
    pub total: usize,
    /// Starts at 1.
    pub page: usize,
}

impl AlertList {
    pub const PAGE_SIZE: usize = 100;

    /// Groups rows in the order of each group's first, and returns the page that is nearest to
    /// `page`.
    pub fn new(
        rows: Vec<AlertRow>,
        grouping: Grouping,
        page: &str,
        member: impl Fn(&AlertRow) -> Option<MyId>,
    ) -> Self {
        let total = rows.len();
        let page = page.parse::<usize>().unwrap_or(1).min(total.div_ceil(Self::PAGE_SIZE)).max(1);
        let shown = (page - 1) * Self::PAGE_SIZE..page * Self::PAGE_SIZE;
        let all = match grouping {
            Grouping::Rule => group_by_key(rows, |row| row.alert.rule.key().into()),
            Grouping::Scope => group_by_key(rows, |row| row.alert.scope.to_string()),
            Grouping::Incident => group_by_overlap(rows),
        };
        let mut groups = Vec::new();
        let mut start = 0;
        for rows in all {
            let mut group = AlertGroup { total: rows.len(), rows: Vec::new() };
            for (_, row) in (start..).zip(rows).filter(|(index, _)| shown.contains(index)) {
                let myid = member(&row);
                group.rows.push((row, myid));
            }
            start += group.total;
            if !group.rows.is_empty() {
                groups.push(group);
            }
        }
        Self { grouping, groups, total, page }
    }
}

fn group_by_key(rows: Vec<AlertRow>, key: fn(&AlertRow) -> String) -> Vec<Vec<AlertRow>> {
    let mut indexes = HashMap::new();
    let mut groups: Vec<Vec<AlertRow>> = Vec::new();
    for row in rows {
        let index = *indexes.entry(key(&row)).or_insert(groups.len());
        groups.resize_with(indexes.len(), Vec::new);
        groups[index].push(row);
    }
    groups
}

fn group_by_overlap(mut rows: Vec<AlertRow>) -> Vec<Vec<AlertRow>> {
    let end = |row: &AlertRow| row.alert.resolved_at.unwrap_or(Timestamp::from_ms(i64::MAX));
    rows.sort_by_key(|row| Reverse(end(row)));
    let mut groups: Vec<Vec<AlertRow>> = Vec::new();
    for row in rows {
        match groups.last_mut() {
            Some(group) if group.iter().any(|later| later.alert.since <= end(&row)) => {
                group.push(row)
            }
            _ => groups.push(vec![row]),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use menagerie_model::alerts::{Alert, Evidence, Rule};

    use super::*;

    fn row(rule: Rule, since: i64, until: i64) -> AlertRow {
        let alert = Alert {
            id: since.to_string(),
            scope: Scope::Ensemble(EnsembleName::new("alpha", "orders", "zk")),
            rule,
            since: Timestamp::from_ms(since),
            resolved_at: Some(Timestamp::from_ms(until)),
            evidence: Evidence::Plain,
            acknowledged_by: None,
            diagnosis: None,
            notified: BTreeMap::new(),
        };
        AlertRow { alert, muted_until: None, can_change: false, remedies: Vec::new() }
    }

    fn sizes(rows: &[AlertRow], grouping: Grouping, page: &str) -> Vec<(usize, usize)> {
        AlertList::new(rows.to_vec(), grouping, page, |_| None)
            .groups
            .iter()
            .map(|group| (group.rows.len(), group.total))
            .collect()
    }

    #[test]
    fn groups_continue_across_pages() {
        let rows: Vec<_> = (0..1_020)
            .map(|index| row(if index % 2 == 0 { Rule::AtRisk } else { Rule::Heap }, index, index))
            .collect();
        for (page, expected) in [
            ("x", vec![(100, 510)]),
            ("0", vec![(100, 510)]),
            ("6", vec![(10, 510), (90, 510)]),
            ("99", vec![(20, 510)]),
        ] {
            assert_eq!(sizes(&rows, Grouping::Rule, page), expected, "{page}");
        }
    }

    #[test]
    fn overlapping_alerts_form_one_incident() {
        let rows = [(1, 2), (10, 50), (12, 13), (40, 60)]
            .map(|(since, until)| row(Rule::Heap, since, until));
        assert_eq!(sizes(&rows, Grouping::Incident, ""), [(3, 3), (1, 1)]);
    }

    #[test]
    fn every_filter_must_match() {
        let row = row(Rule::NoQuorum, 1, 2);
        let matches = |values: [&str; 4]| {
            let [q, severity, state, kind] = values.map(String::from);
            AlertQuery { q, severity, state, kind, ..AlertQuery::default() }.matches(&row)
        };
        assert!(matches([" ORDERS/", "critical", "open", "no_quorum"]));
        assert_eq!(
            [
                ["beta", "", "", ""],
                ["", "warning", "", ""],
                ["", "", "muted", ""],
                ["", "", "", "heap"]
            ]
            .map(matches),
            [false; 4]
        );
    }
}
