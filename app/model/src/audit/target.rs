//! Extracts an audit event's target from its recorded state, for targets other than ensembles.

use serde_json::Value;

use super::AuditEvent;
use crate::access::Binding;

/// The JSON keys that name the target in a recorded state, most specific first.
const TARGET_KEYS: [&str; 13] = [
    "znode",
    "token",
    "group",
    "account",
    "credential",
    "connection",
    "operator",
    "package",
    "alerts",
    "receiver",
    "host",
    "link",
    "policy",
];

/// The target of an audit event, such as a znode, an account, a token or a package.
#[derive(Clone, Debug, PartialEq)]
pub struct AuditTarget {
    /// The target's name.
    pub subject: String,
    /// The binding that was granted or removed.
    pub binding: Option<Binding>,
}

impl AuditEvent {
    /// Returns the event's target, if one was recorded.
    pub fn target(&self) -> Option<AuditTarget> {
        let state: Value =
            serde_json::from_str(self.after.as_deref().or(self.before.as_deref())?).ok()?;
        let subject = TARGET_KEYS.iter().find_map(|key| state.get(*key)?.as_str())?.to_owned();
        let binding = serde_json::from_value(state.get("binding").unwrap_or(&state).clone()).ok();
        Some(AuditTarget { subject, binding })
    }
}

#[cfg(test)]
mod tests {
    use super::{
        super::{AuditAction, AuditResult},
        *,
    };
    use crate::Timestamp;

    fn target(before: Option<&str>, after: Option<&str>) -> Option<(String, Option<String>)> {
        let event = AuditEvent {
            number: 1,
            at: Timestamp::from_ms(0),
            ended_at: None,
            actor: "mei".into(),
            action: AuditAction::BindRole,
            ensemble: None,
            result: AuditResult::Done,
            reason: None,
            refusal: None,
            origin: String::new(),
            request_id: String::new(),
            operation: None,
            before: before.map(str::to_owned),
            after: after.map(str::to_owned),
            hash: String::new(),
            token: None,
        };
        let binding = |target: &AuditTarget| {
            target
                .binding
                .as_ref()
                .map(|binding| format!("{} {}", binding.role.into_str(), binding.scope))
        };
        event.target().map(|target| (target.subject.clone(), binding(&target)))
    }

    #[test]
    fn target_names_account_token_and_role() {
        let expected = |subject: &str, binding: Option<&str>| {
            Some((subject.to_owned(), binding.map(str::to_owned)))
        };
        let bound = r#"{"account":"lin","role":"viewer","scope":"alpha/orders"}"#;
        assert_eq!(target(None, Some(bound)), expected("lin", Some("viewer alpha/orders")));
        assert_eq!(target(Some(bound), None), expected("lin", Some("viewer alpha/orders")));
        let added = r#"{"account":"lin","kind":"person","binding":{"role":"admin","scope":"*"}}"#;
        assert_eq!(target(None, Some(added)), expected("lin", Some("admin *")));
        assert_eq!(
            target(None, Some(r#"{"account":"lin","kind":"person","binding":null}"#)),
            expected("lin", None)
        );
        let token =
            r#"{"account":"lin","token":"ci","hint":"mng_ab","role":"operator","scope":"alpha"}"#;
        assert_eq!(target(None, Some(token)), expected("ci", Some("operator alpha")));
        assert_eq!(
            target(None, Some(r#"{"cluster":"alpha","package":"zookeeper-1.3.1"}"#)),
            expected("zookeeper-1.3.1", None)
        );
        assert_eq!(target(None, None), None);
        assert_eq!(
            target(None, Some(r#"{"issuer":"https://login.example","groups":["ops"]}"#)),
            None
        );
        assert_eq!(target(None, Some("no JSON")), None);
    }
}
