//! What saving a policy would change.

use menagerie_view::self_service::policy_preview;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::Policy;
use crate::language::messages;

/// What saving a policy would change.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(
    example = json!({
        "policy": {"scope": "alpha/orders", "timeZone": "UTC"},
        "revision": 0,
        "unchanged": false,
        "differences": [],
        "effects": ["The scope has no ensembles yet."],
        "requests": []
    })
)]
pub struct PolicyPreview {
    /// The policy as it would be stored.
    pub policy: Policy,
    /// The revision that it was compared with; 0 if the scope has no policy.
    pub revision: i64,
    /// Whether the same policy is stored already.
    pub unchanged: bool,
    pub differences: Vec<PolicyDifference>,
    /// The consequences for the scope's ensembles and requests, in sentences.
    pub effects: Vec<String>,
    /// The IDs of the first 20 open requests that would meet a stricter rule.
    pub requests: Vec<String>,
}

/// A changed field of a policy, with its values in words.
#[derive(Serialize, Deserialize, ToSchema)]
#[schema(example = json!({"field": "ceilings.memory", "before": "No limit", "after": "36Gi"}))]
pub struct PolicyDifference {
    pub field: String,
    pub before: String,
    pub after: String,
}

impl From<policy_preview::PolicyPreview> for PolicyPreview {
    fn from(preview: policy_preview::PolicyPreview) -> Self {
        let text = &messages().policy;
        let fields = preview.fields.iter().map(|change| PolicyDifference {
            field: Policy::path_of(change.field).to_owned(),
            before: (text.entries)(change.field, change.before.as_deref()),
            after: (text.entries)(change.field, change.after.as_deref()),
        });
        let rules = preview.rules.iter().map(|change| PolicyDifference {
            field: format!("rules.{}", change.action.into_str()),
            before: change.before.into_str().to_owned(),
            after: change.after.into_str().to_owned(),
        });
        Self {
            revision: preview.revision,
            unchanged: preview.is_unchanged(),
            differences: fields.chain(rules).collect(),
            effects: (text.effects)(&preview),
            requests: preview.requests.first.iter().map(|request| request.id.to_string()).collect(),
            policy: preview.policy.into(),
        }
    }
}
