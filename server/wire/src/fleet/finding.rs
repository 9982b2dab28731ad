//! Findings, grouped by kind.

use menagerie_model::{Timestamp, ensemble::health::Health};
use menagerie_routes::Runbook;
use menagerie_view::fleet::findings::FindingGroup;
use serde::Serialize;
use utoipa::ToSchema;

use crate::language::messages;

/// A kind of finding, and the ensembles that have it.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "kind": "single_member",
        "advice": "scale to an odd number of voters, 3 or more.",
        "severity": "serves",
        "ensembles": 1,
        "runbook": "/help/runbooks/risks",
        "found": [{"ensemble": "alpha/legacy/zk-single", "fact": "Single member: no redundancy."}]
    })
)]
pub struct FindingKind {
    /// A stable identifier.
    #[schema(example = "single_member")]
    pub kind: &'static str,
    /// The recommended action.
    pub advice: String,
    /// The path of the runbook for the first of `found`, relative to the server's origin.
    pub runbook: String,
    /// The severity, as a `health` value.
    #[schema(value_type = String)]
    pub severity: Health,
    /// The number of affected ensembles.
    pub ensembles: u32,
    /// Up to 100 of the affected ensembles.
    pub found: Vec<FoundIn>,
}

/// An ensemble affected by a finding.
#[derive(Serialize, ToSchema)]
#[schema(
    example = json!({
        "ensemble": "alpha/legacy/zk-single",
        "fact": "Single member: no redundancy."
    })
)]
pub struct FoundIn {
    /// `cluster/namespace/name`.
    pub ensemble: String,
    /// The problem and its evidence.
    pub fact: String,
}

impl FindingKind {
    /// Returns `None` if the group is empty.
    pub fn from_group(group: FindingGroup, now: Timestamp) -> Option<Self> {
        let text = &messages().finding;
        let row = group.rows.first()?;
        let first = &row.finding;
        let kind = first.kind();
        let advice = text.advice_text(first, &row.remedies);
        let runbook = Runbook::for_finding(first).href().to_string();
        let severity = first.severity();
        let found = group.rows.iter().map(|row| FoundIn {
            ensemble: row.ensemble.to_string(),
            fact: (text.fact)(&row.finding, now),
        });
        Some(Self {
            kind,
            advice,
            runbook,
            severity,
            ensembles: group.ensembles,
            found: found.collect(),
        })
    }
}
