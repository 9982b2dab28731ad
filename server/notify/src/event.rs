//! Renders events, as text for people and as JSON for webhooks.

use menagerie_model::{
    access::Scope,
    alerts::{
        notice::Notice,
        receiver::{AuditRecord, Event},
    },
    audit::{AuditAction, AuditQuery, AuditResult},
    requests::RequestId,
};
use menagerie_routes::{self as routes, Href};
use serde_json::{Value, json};

use super::{Message, Summary};

/// Leaves room for the link in the smallest chat message.
const MAX_REASON_CHARS: usize = 300;
/// The limit for an audit row's states in a webhook. A body that the receiver finds too large would
/// hold up all later rows.
const MAX_STATE_BYTES: usize = 32 << 10;

pub(super) fn summarize(message: &Message<'_>, event: &Event) -> Summary {
    let messages = message.messages();
    let text = &messages.receivers;
    // A bulk change has the narrowest scope that holds its ensembles.
    let target = |scope: &Scope, action: AuditAction| match (event, scope) {
        (Event::Notice(..), Scope::Everything) if action != AuditAction::BindRole => {
            text.several_ensembles.to_owned()
        }
        _ => (messages.access.scope)(scope),
    };
    let summary = |label: &str,
                   scope: &Scope,
                   action: AuditAction,
                   sentence: String,
                   reason: &str,
                   page: Href| Summary {
        title: format!("[{label}] {}: {}", target(scope, action), (messages.audit.action)(action)),
        text: if reason.is_empty() {
            sentence
        } else {
            format!("{sentence} {}", (text.reason)(&shorten(reason)))
        },
        link: format!("{}{page}", message.origin),
        runbook: None,
    };
    match event {
        Event::Notice(_, notice) if notice.is_aborted => summary(
            messages.bulk.aborted,
            &notice.scope,
            notice.action,
            (text.aborted_by)(&notice.actor),
            &notice.reason,
            notice_page(notice),
        ),
        Event::Notice(_, notice) => {
            let sentence = (text.notice_text)(notice.kind, &notice.actor);
            summary(
                (text.notice)(notice.kind),
                &notice.scope,
                notice.action,
                sentence,
                &notice.reason,
                notice_page(notice),
            )
        }
        Event::Operation(record) | Event::Audit(record) => summary(
            (text.operation)(record.result.parse::<AuditResult>().unwrap_or(AuditResult::Failed)),
            &record.ensemble.clone().map_or(Scope::Everything, Scope::Ensemble),
            AuditAction::from_key(&record.action).unwrap_or(AuditAction::Unreadable),
            (text.started_by)(&record.actor),
            record.reason.as_deref().unwrap_or_default(),
            record
                .operation
                .as_ref()
                .map_or_else(|| routes::audit(&AuditQuery::default()), routes::operation),
        ),
    }
}

fn notice_page(notice: &Notice) -> Href {
    match (&notice.request, &notice.operation, &notice.scope) {
        (Some(id), ..) => routes::request(&RequestId(id.clone())),
        (_, Some(id), _) => routes::operation(id),
        (.., Scope::Ensemble(name)) => routes::ensemble(name),
        _ => routes::audit(&AuditQuery::default()),
    }
}

/// Reduces a reason to one line, so that it can't pose as another message.
fn shorten(reason: &str) -> String {
    let line = reason.split_whitespace().collect::<Vec<_>>().join(" ");
    match line.char_indices().nth(MAX_REASON_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// Returns the body of a webhook. Only the audit topic carries what needs permission to read the
/// audit.
pub(super) fn to_json(message: &Message<'_>, event: &Event) -> Value {
    let Summary { title, text, link, .. } = summarize(message, event);
    let data = match event {
        Event::Notice(_, notice) => json!({
            "request": notice.request,
            "operation": notice.operation,
            "scope": notice.scope,
            "action": notice.action,
            "actor": notice.actor,
            "reason": notice.reason,
            "title": title,
            "text": text,
            "url": link,
        }),
        Event::Operation(record) => json!({
            "operation": record.operation,
            "scope": record.ensemble.as_ref().map(ToString::to_string),
            "action": record.action,
            "actor": record.actor,
            "reason": record.reason,
            "failure": record.refusal,
            "title": title,
            "text": text,
            "url": link,
        }),
        Event::Audit(record) => audit_json(record),
    };
    json!({ "type": event.type_name(), "timestamp": event.at().rfc3339(), "data": data })
}

fn audit_json(record: &AuditRecord) -> Value {
    let mut data = record.to_json();
    if record.before.iter().chain(&record.after).map(String::len).sum::<usize>() > MAX_STATE_BYTES {
        data["before"] = Value::Null;
        data["after"] = Value::Null;
        data["truncated"] = true.into();
    }
    data
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reason_becomes_one_short_line() {
        assert_eq!(shorten("disk full\n\n[Approved] x"), "disk full [Approved] x");
        assert_eq!(shorten(&"满".repeat(400)), "满".repeat(MAX_REASON_CHARS) + "…");
    }
}
