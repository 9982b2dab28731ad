//! Messages of policies: their terms, their checks, and the effects of saving one.

use menagerie_model::self_service::policy::{
    CheckResult, PolicyAction, PolicyCheck, PolicyError, PolicyField, Rule, Timing,
};
use menagerie_view::self_service::policy_preview::PolicyPreview;

pub struct PolicyMessages {
    pub action: fn(PolicyAction) -> &'static str,
    pub rule: fn(Rule) -> &'static str,
    pub field: fn(PolicyField) -> &'static str,
    pub result: fn(CheckResult) -> &'static str,
    /// A check's finding, which names the policy.
    pub check: fn(&PolicyCheck) -> String,
    /// The allowed alternatives and the policy's contact. `None` for a check that passes.
    pub check_note: fn(&PolicyCheck) -> Option<String>,
    pub timing: fn(Timing) -> String,
    pub error: fn(&PolicyError) -> String,
    /// A field's entries on one line.
    pub entries: fn(PolicyField, Option<&[String]>) -> String,
    /// The effects of a save on the scope's ensembles and requests, one per entry.
    pub effects: fn(&PolicyPreview) -> Vec<String>,
}
