//! Audit events and the result of verifying their chain.

use menagerie_model::audit::{AuditAction, AuditResult, ChainStatus};
use serde::Serialize;
use utoipa::ToSchema;

use crate::Time;

/// An audit log entry: the actor, action, target, time, origin and result.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "number": 4711,
        "at": "2026-11-25T14:02:17Z",
        "endedAt": "2026-11-25T14:04:01Z",
        "actor": "mei",
        "token": null,
        "action": "restart",
        "ensemble": "alpha/orders/zk-orders",
        "result": "done",
        "reason": "CHG-1042: new certificates",
        "refusal": null,
        "origin": "10.0.3.7",
        "requestId": "0199c0de0000700080000000000000a1",
        "operation": "0199c0de-0000-7000-8000-000000000001",
        "before": null,
        "after": "{\"action\":\"restart\"}",
        "hash": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"
    })
)]
pub struct AuditEvent {
    /// The position in the hash chain.
    pub number: i64,
    #[schema(value_type = String, format = DateTime)]
    pub at: Time,
    #[schema(value_type = Option<String>, format = DateTime)]
    pub ended_at: Option<Time>,
    pub actor: String,
    /// The name and hint of the API token that was used.
    pub token: Option<String>,
    #[schema(value_type = String, example = "restart")]
    pub action: AuditAction,
    /// `cluster/namespace/name`.
    pub ensemble: Option<String>,
    /// `started`, `done`, `refused` or `failed`.
    #[schema(value_type = String)]
    pub result: AuditResult,
    pub reason: Option<String>,
    /// The error kind, if the action was refused or failed.
    pub refusal: Option<String>,
    pub origin: String,
    pub request_id: String,
    pub operation: Option<String>,
    /// The previous state as a JSON string, exactly as it was hashed.
    pub before: Option<String>,
    /// The requested or resulting state as a JSON string.
    pub after: Option<String>,
    /// The SHA-256 hash, chained to the previous record.
    pub hash: String,
}

/// The result of verifying the audit log.
///
/// Records removed from the end are not detected: compare `records` and `lastHash` with a copy
/// stored elsewhere.
#[derive(Serialize, ToSchema)]
#[serde(rename_all = "camelCase")]
#[schema(
    example = json!({
        "whole": true,
        "records": 4711,
        "lastHash": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "brokenAt": null
    })
)]
pub struct AuditChain {
    /// Whether the chain is intact; null if it is too long to read in 50 s.
    /// `menagerie audit verify` has no time limit.
    pub whole: Option<bool>,
    /// The number of records. An action and its outcome are separate records.
    pub records: Option<i64>,
    pub last_hash: Option<String>,
    /// The first record that is missing or altered.
    pub broken_at: Option<i64>,
}

impl From<ChainStatus> for AuditChain {
    fn from(chain: ChainStatus) -> Self {
        let unknown = Self { whole: None, records: None, last_hash: None, broken_at: None };
        match chain {
            ChainStatus::Intact { records, last_hash } => Self {
                whole: Some(true),
                records: Some(records),
                last_hash: Some(last_hash),
                ..unknown
            },
            ChainStatus::Broken { number } => {
                Self { whole: Some(false), broken_at: Some(number), ..unknown }
            }
            ChainStatus::TooLong => unknown,
        }
    }
}

impl From<menagerie_model::audit::AuditEvent> for AuditEvent {
    fn from(event: menagerie_model::audit::AuditEvent) -> Self {
        Self {
            number: event.number,
            at: event.at.into(),
            ended_at: event.ended_at.map(Time::from),
            actor: event.actor,
            token: event.token,
            action: event.action,
            ensemble: event.ensemble.map(|name| name.to_string()),
            result: event.result,
            reason: event.reason,
            refusal: event.refusal,
            origin: event.origin,
            request_id: event.request_id,
            operation: event.operation.map(|id| id.0),
            before: event.before,
            after: event.after,
            hash: event.hash,
        }
    }
}
