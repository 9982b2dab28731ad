//! Messages for managing receivers, and the texts of events.

use menagerie_model::{
    alerts::{
        notice::NoticeKind,
        receiver::{ReceiverError, ReceiverKind, Topic},
    },
    audit::AuditResult,
};

pub struct ReceiverMessages {
    pub none: &'static str,
    pub read_only: &'static str,
    pub add: &'static str,
    pub edit: fn(&str) -> String,
    pub save: &'static str,
    pub cancel: &'static str,
    pub remove: fn(&str) -> String,
    pub remove_note: &'static str,
    pub more: fn(u32) -> String,
    pub filter: &'static str,
    pub kind: fn(ReceiverKind) -> &'static str,
    pub topic: fn(Topic) -> &'static str,
    pub name_hint: &'static str,
    pub url_hint: &'static str,
    pub keep_url_hint: &'static str,
    pub secret_hint: &'static str,
    /// Takes the allowed domains.
    pub recipients_hint: fn(&[String]) -> String,
    pub topics_hint: &'static str,
    pub no_key: &'static str,
    pub hosts: &'static str,
    pub hosts_note: &'static str,
    pub no_hosts: &'static str,
    pub host_hint: &'static str,
    pub allow_host: &'static str,
    pub internal: &'static str,
    pub error: fn(&ReceiverError) -> String,
    /// The label that starts a notice's title.
    pub notice: fn(NoticeKind) -> &'static str,
    /// A sentence about a notice, given its actor.
    pub notice_text: fn(NoticeKind, &str) -> String,
    /// The label that starts the title of an operation's event.
    pub operation: fn(AuditResult) -> &'static str,
    pub several_ensembles: &'static str,
    pub aborted_by: fn(&str) -> String,
    pub started_by: fn(&str) -> String,
    pub reason: fn(&str) -> String,
}
