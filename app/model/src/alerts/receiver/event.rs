//! Events: the messages to receivers that aren't alerts.

use serde_json::{Value, json};

use crate::{
    EnsembleName, OperationId, Timestamp,
    alerts::notice::{Notice, NoticeKind},
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A notice, with its number.
    Notice(i64, Notice),
    /// The audit row that starts or ends an operation.
    Operation(AuditRecord),
    Audit(AuditRecord),
}

impl Event {
    /// Returns the event's position in its topic.
    pub const fn number(&self) -> i64 {
        match self {
            Self::Notice(number, _) => *number,
            Self::Operation(record) | Self::Audit(record) => record.number,
        }
    }

    pub const fn at(&self) -> Timestamp {
        match self {
            Self::Notice(_, notice) => notice.at,
            Self::Operation(record) | Self::Audit(record) => record.at,
        }
    }

    /// Returns the `type` of its webhook, such as `request.approved`.
    pub fn type_name(&self) -> String {
        match self {
            Self::Notice(_, notice) if notice.kind == NoticeKind::Overridden => {
                "policy.overridden".into()
            }
            Self::Notice(_, notice) if notice.kind == NoticeKind::SharedEnsembleChanges => {
                "tenant.affected".into()
            }
            Self::Notice(_, notice) => format!("request.{}", notice.kind.into_str()),
            Self::Operation(record) => format!("operation.{}", record.result),
            Self::Audit(record) => format!("audit.{}", record.kind()),
        }
    }
}

/// One row of the audit log. An outcome repeats the actor, action and target of its intent, so that
/// it can be read alone.
///
/// The action and the result stay as stored, so that those of a newer version are passed on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AuditRecord {
    pub number: i64,
    /// For an outcome, the number of its intent.
    pub intent: Option<i64>,
    pub at: Timestamp,
    pub actor: String,
    pub token: Option<String>,
    pub action: String,
    pub ensemble: Option<EnsembleName>,
    /// `started` for an intent.
    pub result: String,
    pub refusal: Option<String>,
    pub reason: Option<String>,
    pub origin: String,
    pub request_id: String,
    pub operation: Option<OperationId>,
    pub before: Option<String>,
    pub after: Option<String>,
    pub previous_hash: String,
    pub hash: String,
}

impl AuditRecord {
    const fn kind(&self) -> &'static str {
        if self.intent.is_some() { "outcome" } else { "intent" }
    }

    /// Returns the form that webhooks and standard output share. Fields are named as in REST.
    pub fn to_json(&self) -> Value {
        json!({
            "number": self.number,
            "kind": self.kind(),
            "intent": self.intent,
            "at": self.at.rfc3339(),
            "actor": self.actor,
            "token": self.token,
            "origin": self.origin,
            "requestId": self.request_id,
            "action": self.action,
            "ensemble": self.ensemble.as_ref().map(ToString::to_string),
            "operation": self.operation,
            "reason": self.reason,
            "result": self.result,
            "refusal": self.refusal,
            "before": self.before,
            "after": self.after,
            "previousHash": self.previous_hash,
            "hash": self.hash,
        })
    }
}
