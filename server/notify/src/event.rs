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

/// The parts of a summary, from a notice or an audit row.
struct Parts<'a> {
    label: &'a str,
    /// The action's target, in words.
    target: String,
    action: AuditAction,
    sentence: String,
    reason: &'a str,
    page: Href,
}

pub(super) fn summarize(message: &Message<'_>, event: &Event) -> Summary {
    let messages = message.messages();
    let Parts { label, target, action, sentence, reason, page } = match event {
        Event::Notice(_, notice) => describe_notice(message, notice),
        Event::Operation(record) | Event::Audit(record) => describe_record(message, record),
    };
    let text = if reason.is_empty() {
        sentence
    } else {
        format!("{sentence} {}", (messages.receivers.reason)(&shorten(reason)))
    };
    Summary {
        title: format!("[{label}] {target}: {}", (messages.audit.action)(action)),
        text,
        link: format!("{}{page}", message.origin),
        runbook: None,
    }
}

fn describe_notice<'a>(message: &'a Message<'_>, notice: &'a Notice) -> Parts<'a> {
    let messages = message.messages();
    let text = &messages.receivers;
    let (label, sentence) = if notice.is_aborted {
        (messages.bulk.aborted, (text.aborted_by)(&notice.actor))
    } else {
        ((text.notice)(notice.kind), (text.notice_text)(notice.kind, &notice.actor))
    };
    // A bulk change has the narrowest scope that holds its ensembles.
    let target = match &notice.scope {
        Scope::Everything if notice.action != AuditAction::BindRole => {
            text.several_ensembles.to_owned()
        }
        scope => (messages.access.scope)(scope),
    };
    Parts {
        label,
        target,
        action: notice.action,
        sentence,
        reason: &notice.reason,
        page: notice_page(notice),
    }
}

fn describe_record<'a>(message: &'a Message<'_>, record: &'a AuditRecord) -> Parts<'a> {
    let messages = message.messages();
    let text = &messages.receivers;
    let result = record.result.parse::<AuditResult>().unwrap_or(AuditResult::Failed);
    let scope = record.ensemble.clone().map_or(Scope::Everything, Scope::Ensemble);
    let page = match &record.operation {
        Some(id) => routes::operation(id),
        None => routes::audit(&AuditQuery::default()),
    };
    Parts {
        label: (text.operation)(result),
        target: (messages.access.scope)(&scope),
        action: AuditAction::from_key(&record.action).unwrap_or(AuditAction::Unreadable),
        sentence: (text.started_by)(&record.actor),
        reason: record.reason.as_deref().unwrap_or_default(),
        page,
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
