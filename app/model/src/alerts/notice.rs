//! Notices: what receivers are told about requests, emergency overrides and shared ensembles.

use serde::{Deserialize, Deserializer, Serialize};
use strum::IntoStaticStr;

use crate::{EnsembleName, OperationId, Timestamp, access::Scope, audit::AuditAction};

/// An event that the people of a scope should hear of. Stored as JSON: new fields need a default,
/// and serialized names must not change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Notice {
    pub kind: NoticeKind,
    pub at: Timestamp,
    /// The ensemble to change, or the scope of a requested role. Its znode path is neither stored
    /// nor sent.
    pub scope: Scope,
    /// The request's ID. An override needs no request.
    pub request: Option<String>,
    pub operation: Option<OperationId>,
    /// The user who caused the event, or the requester if no user did.
    pub actor: String,
    /// The change that is asked for, such as `Restart`, `WriteZnode` or `BindRole`.
    #[serde(deserialize_with = "lenient_action")]
    pub action: AuditAction,
    /// The reason that the actor gave. May be empty.
    pub reason: String,
    /// Whether a withdrawn request is a bulk change that had begun.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_aborted: bool,
}

impl Notice {
    /// Describes a change of an ensemble that belongs to no request.
    pub fn without_request(
        kind: NoticeKind,
        at: Timestamp,
        name: &EnsembleName,
        actor: &str,
        action: AuditAction,
        reason: &str,
    ) -> Self {
        let scope = Scope::Ensemble(name.clone());
        Self {
            kind,
            at,
            scope,
            request: None,
            operation: None,
            actor: actor.into(),
            action,
            reason: reason.into(),
            is_aborted: false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case", const_into_str)]
pub enum NoticeKind {
    /// A request waits for approval.
    Requested,
    /// A request needs no approval, and waits for its time.
    Scheduled,
    Approved,
    Declined,
    Withdrawn,
    Expired,
    Outdated,
    Started,
    /// A change that isn't an operation succeeded.
    Done,
    /// A change that isn't an operation failed.
    Failed,
    /// A user skipped maintenance windows and freezes in an emergency.
    Overridden,
    /// The deletion, restore or recovery of a tenant's shared ensemble has begun.
    SharedEnsembleChanges,
}

/// Accepts a stored action that this release doesn't know, so that its notice is still delivered.
fn lenient_action<'de, D: Deserializer<'de>>(deserializer: D) -> Result<AuditAction, D::Error> {
    Ok(AuditAction::from_key(&String::deserialize(deserializer)?)
        .unwrap_or(AuditAction::Unreadable))
}
