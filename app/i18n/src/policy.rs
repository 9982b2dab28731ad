//! Messages of policies: their terms, their checks, and what saving one would change.

use menagerie_model::policy::{CheckResult, PolicyAction, PolicyCheck, PolicyError, PolicyField, PolicyPreview, Rule, Timing};

pub struct PolicyMessages {
    pub action: fn(PolicyAction) -> &'static str,
    pub rule: fn(Rule) -> &'static str,
    pub field: fn(PolicyField) -> &'static str,
    pub result: fn(CheckResult) -> &'static str,
    /// What a check found. Names the policy.
    pub check: fn(&PolicyCheck) -> String,
    /// What is allowed instead, and whom to ask. Empty for a check that passes.
    pub check_note: fn(&PolicyCheck) -> String,
    pub timing: fn(Timing) -> String,
    pub error: fn(&PolicyError) -> String,
    /// A field's entries on one line.
    pub entries: fn(PolicyField, Option<&[String]>) -> String,
    /// What a save means for the scope's ensembles and requests, one effect each.
    pub effects: fn(&PolicyPreview) -> Vec<String>,
}
