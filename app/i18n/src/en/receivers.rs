use menagerie_model::{
    alerts::{
        notice::NoticeKind,
        receiver::{ReceiverError, ReceiverKind, Topic},
    },
    audit::AuditResult,
};

use crate::receivers::ReceiverMessages;

pub const RECEIVERS: ReceiverMessages = ReceiverMessages {
    none: "No receivers yet. A receiver sends the alerts and requests of a scope to a chat or a program.",
    read_only: "Configuration file, read-only",
    add: "Add a receiver",
    edit: |name| format!("Change {name}"),
    save: "Save receiver",
    cancel: "Cancel",
    remove: |name| format!("Remove {name}"),
    remove_note: "Removing it erases its URL and secret, and drops its undelivered messages.",
    more: |count| format!("{count} more. Narrow the scope to see them."),
    filter: "Filter",
    kind: |kind| match kind {
        ReceiverKind::Webhook => "Signed webhook",
        ReceiverKind::Slack => "Slack",
        ReceiverKind::Alertmanager => "Alertmanager",
        ReceiverKind::Email => "E-mail",
        ReceiverKind::Dingtalk => "DingTalk",
        ReceiverKind::Feishu => "Feishu",
        ReceiverKind::Wecom => "WeCom",
        ReceiverKind::Teams => "Teams",
    },
    topic: |topic| match topic {
        Topic::Alerts => "Alerts",
        Topic::Requests => "Requests and overrides",
        Topic::Operations => "Operations",
        Topic::Audit => "Audit rows",
    },
    name_hint: "Lowercase letters, digits and hyphens.",
    url_hint: "On an allowed host. Stored encrypted and never shown again, even after an error.",
    keep_url_hint: "Leave empty to keep the URL and the secret. A new URL or kind needs both again.",
    secret_hint: "A webhook needs a signing key of at least 16 characters. Optional for DingTalk, Feishu and Alertmanager.",
    topics_hint: "Severity and labels filter only alerts. Audit rows need a webhook and permission to read the audit. Under a policy, only an administrator can remove or redirect a receiver of overrides, so test it before you add that topic.",
    no_key: "Adding a receiver needs an encryption key. An administrator can set encryption_key_file in the configuration.",
    hosts: "Allowed hosts",
    hosts_note: "Receivers added in the console can reach only these.",
    no_hosts: "Before a receiver can be added, a fleet administrator must add its host under Allowed hosts.",
    host_hint: "Such as hooks.slack.com, *.example.com or chat.example.com:8443.",
    allow_host: "Allow host",
    internal: "Internal: private addresses and plain HTTP are allowed",
    error: |error| match error {
        ReceiverError::NameTaken => "Another receiver has this name. Choose another.".into(),
        ReceiverError::ReadOnly => "This receiver comes from the configuration file. Change it there.".into(),
        ReceiverError::ScopeChanged => "A receiver keeps its scope. Add another receiver for the new scope.".into(),
        ReceiverError::ReportsOverrides => {
            "This receiver reports emergency overrides. Ask a permanent administrator of its scope to stop or redirect those. \
             You can still change its alerts, or move them to another receiver."
                .into()
        }
        ReceiverError::NoTopic => "Choose at least one.".into(),
        ReceiverError::UnsupportedTopic { kind, topic } => {
            format!("A receiver of kind {} can't take {}. Use a webhook.", kind.as_str(), topic.key())
        }
        ReceiverError::NotAUrl => "Enter a URL such as https://hooks.example.com/path.".into(),
        ReceiverError::NotAHost => "Enter a name, *.domain or IP address, with an optional port and without a scheme or path.".into(),
        ReceiverError::HostNotAllowed { host } => {
            format!("{host} is not an allowed host. Ask an administrator of the whole fleet to allow it.")
        }
        ReceiverError::AddressNotAllowed => {
            "Private and loopback addresses must be marked as internal. Link-local, metadata and reserved ones are never allowed.".into()
        }
        ReceiverError::HttpsRequired => "Use https. Plain HTTP is only for hosts that are marked as internal.".into(),
        ReceiverError::UnusedSecret => "This kind has no secret apart from its URL. Leave it empty.".into(),
        ReceiverError::NotBase64 => "The part after whsec_ must be Base64.".into(),
    },
    notice: |kind| match kind {
        NoticeKind::Requested => "Approval needed",
        NoticeKind::Scheduled => "Scheduled",
        NoticeKind::Approved => "Approved",
        NoticeKind::Declined => "Declined",
        NoticeKind::Withdrawn => "Withdrawn",
        NoticeKind::Expired => "Expired",
        NoticeKind::Outdated => "Outdated",
        NoticeKind::Started => "Started",
        NoticeKind::Done => "Done",
        NoticeKind::Failed => "Failed",
        NoticeKind::Overridden => "Emergency override",
    },
    notice_text: |kind, actor| match kind {
        NoticeKind::Requested => format!("{actor} asks for approval."),
        NoticeKind::Scheduled => format!("{actor} scheduled the change."),
        NoticeKind::Approved => format!("{actor} approved the request."),
        NoticeKind::Declined => format!("{actor} declined the request."),
        NoticeKind::Withdrawn => format!("{actor} withdrew the request."),
        NoticeKind::Expired => "The request expired before it started.".into(),
        NoticeKind::Outdated => "The request no longer applies. Its page gives the cause.".into(),
        NoticeKind::Started => "The requested change has started.".into(),
        NoticeKind::Done => "The requested change is complete.".into(),
        NoticeKind::Failed => "The requested change failed. Its page gives the cause.".into(),
        NoticeKind::Overridden => format!("{actor} skipped the maintenance windows and freezes."),
    },
    operation: |result| match result {
        AuditResult::Started => "Operation started",
        AuditResult::Done => "Operation done",
        AuditResult::Refused | AuditResult::Failed => "Operation not completed",
    },
    started_by: |actor| format!("Started by {actor}."),
    reason: |reason| format!("Reason: {reason}"),
};
