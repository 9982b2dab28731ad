//! Messages of the audit page.

use menagerie_model::audit::{AuditAction, AuditResult, ChainStatus};

pub struct AuditMessages {
    pub token: &'static str,
    pub title: &'static str,
    pub events: &'static str,
    pub caption: &'static str,
    pub action: fn(AuditAction) -> &'static str,
    pub result: fn(AuditResult) -> &'static str,
    pub utc: &'static str,
    pub filter: AuditFilterMessages,
    pub column: AuditColumnMessages,
    pub count: fn(u64, u64) -> String,
    pub older: &'static str,
    pub newest: &'static str,
    pub empty: &'static str,
    pub empty_detail: &'static str,
    pub no_match: &'static str,
    pub no_match_detail: &'static str,
    pub before: &'static str,
    pub after: &'static str,
    pub reason: &'static str,
    pub refusal: &'static str,
    /// The sentence for a kind of refusal or failure. Falls back to the kind itself.
    pub refusal_text: fn(&str) -> String,
    pub request: &'static str,
    pub intent: &'static str,
    pub outcome: &'static str,
    pub no_outcome: &'static str,
    pub operation: &'static str,
    pub hash: &'static str,
    pub anonymous: &'static str,
    pub by_user: fn(&str) -> String,
    pub on_ensemble: &'static str,
    pub close: &'static str,
    pub open: fn(i64) -> String,
    pub invalid_filter: fn(&str) -> String,
    pub no_details: &'static str,
    /// Explains the gaps between event numbers.
    pub numbering_note: &'static str,
    pub export: &'static str,
    pub csv: &'static str,
    pub json_lines: &'static str,
    pub verify: &'static str,
    /// The result of verifying the hash chain, as a headline and a detail.
    pub chain: fn(&ChainStatus) -> (String, String),
}

/// The labels of the filter form.
pub struct AuditFilterMessages {
    pub user: &'static str,
    pub ensemble: &'static str,
    pub action: &'static str,
    pub result: &'static str,
    pub since: &'static str,
    pub until: &'static str,
    pub any: &'static str,
    pub time_hint: &'static str,
    pub apply: &'static str,
    pub clear: &'static str,
    pub days: &'static str,
    pub today: &'static str,
    pub yesterday: &'static str,
    pub week: &'static str,
}

/// The column headings.
pub struct AuditColumnMessages {
    pub number: &'static str,
    pub time: &'static str,
    pub actor: &'static str,
    pub action: &'static str,
    pub target: &'static str,
    pub result: &'static str,
    pub reason: &'static str,
    pub from: &'static str,
}
