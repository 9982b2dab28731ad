use menagerie_model::{
    alerts::{AlertEvent, DeliveryError, Rule, Severity},
    ensemble::gauge::Unit,
};

use super::{count, list};
use crate::{alerts::AlertMessages, number::thousands};

pub const ALERTS: AlertMessages = AlertMessages {
    title: "Alerts",
    sections: "Alert pages",
    firing: "Firing",
    rules: "Rules",
    receivers: "Receivers",
    show_all: "Show all",
    disabled: ["Alerts are turned off.", "An administrator can set alerts.enabled."],
    no_receivers: ["Alerts are not sent anywhere.", "An operator or administrator can add a receiver."],
    none: ["No alerts are firing", "Planned operations raise none."],
    no_match: ["No firing alerts match", "The filters may hide some."],
    search: "Filter by name",
    clear_filters: "Clear filters",
    facets: ["Severity", "State", "Rule"],
    states: ["Unacknowledged", "Acknowledged", "Muted"],
    by_rule: "By rule",
    by_ensemble: "By ensemble",
    alert_count: |n| if n == 1 { "1 alert".into() } else { format!("{} alerts", thousands(n)) },
    listed: "Periods of the listed alerts",
    truncated: "Some may be missing. Choose a shorter range or one ensemble.",
    rule,
    advice,
    amount,
    severity: |severity| if severity == Severity::Critical { "Critical" } else { "Warning" },
    limit_reached: |pod, value, limit| format!("{pod} reached {value}; the limit is {limit}."),
    resolved_label: "Resolved",
    since: "Since",
    lasted: |span| format!("lasted {span}"),
    sent_to: |names| format!("sent to {}", list(names)),
    sending_to: |names| format!("not yet delivered to {}", list(names)),
    acknowledged: |by| format!("acknowledged by {by}"),
    muted_until: |until| format!("muted until {until}"),
    acknowledge: "Acknowledge",
    mute: "Mute",
    unmute: "Unmute",
    mutes: "Mutes",
    new_mute: "Mute alerts",
    mute_note: "muted alerts stay listed, and are not sent",
    all_rules: "All rules",
    scope_hint: "A cluster, namespace or ensemble; * for everything.",
    hours_hint: "Up to 2,160 (90 days).",
    resolved: "Resolved",
    none_resolved: "None in this range. Resolved alerts are kept for 90 days.",
    resolved_unknown: "Can't be read without Postgres.",
    columns: ["Rule", "Severity", "Fires", "Now"],
    condition: |limit, span| {
        limit.map_or_else(
            || format!("after {span}"),
            |(is_below, limit)| format!("{} {limit} for {span}", if is_below { "below" } else { "above" }),
        )
    },
    turned_off: "turned off",
    needs_prometheus: "needs Prometheus",
    change: "Change",
    thresholds: "Thresholds",
    thresholds_note: "the narrowest scope decides",
    set: "Set threshold",
    remove: "Remove",
    turn_off: "Turn the rule off here",
    labels_hint: "Optional, such as tier=test.",
    limit_hint: "In the unit shown above; empty for the default.",
    seconds_hint: "How long it must hold; empty for the default.",
    min_severity: |severity| if severity == Severity::Critical { "critical alerts" } else { "all alerts" },
    quiet_hours: |hours| format!("warnings wait {hours}"),
    test: "Send a test",
    test_message: "Test message from Menagerie",
    deliveries: "Deliveries",
    no_deliveries: "Nothing has been sent yet.",
    delivered: "Delivered",
    failed: "Failed",
    attempts: |n| count(n, "attempt", "attempts"),
    and_more: |n| format!("and {} more", thousands(n)),
    delivery_error,
    event,
};

const fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum => "No quorum",
        Rule::AtRisk => "At risk",
        Rule::MemberDown => "Member down",
        Rule::Degraded => "Degraded",
        Rule::Unreachable => "Members unreachable",
        Rule::Latency => "High latency",
        Rule::Outstanding => "Outstanding requests",
        Rule::PendingSyncs => "Pending syncs",
        Rule::FileDescriptors => "File descriptors",
        Rule::Volume => "Volume usage",
        Rule::Cpu => "CPU as % of request",
        Rule::Memory => "Memory as % of request",
        Rule::Connections => "Connections from one address",
        Rule::Heap => "Data size as % of heap",
        Rule::Epoch => "Transaction IDs used",
        Rule::VolumeFills => "Volume full soon",
        Rule::Certificate => "Certificate expires",
        Rule::Clock => "Clock differs",
        Rule::ClusterSilent => "Kubernetes API unreachable",
        Rule::Network => "No connection to the pods",
        Rule::Database => "No connection to Postgres",
    }
}

const fn advice(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum | Rule::AtRisk | Rule::MemberDown | Rule::Degraded => "open the ensemble for the cause and the next step.",
        Rule::Unreachable | Rule::Network => "check the network and its policies between Menagerie and the pods.",
        Rule::Latency | Rule::Outstanding | Rule::PendingSyncs => {
            "compare fsync time and connections on the timeline: a slow disk or a busy client is the usual cause."
        }
        Rule::FileDescriptors => "look for a client that leaks connections, or raise the container's limit of open files.",
        Rule::Volume | Rule::VolumeFills => "expand the volume, or turn on autopurge to remove old snapshots and logs.",
        Rule::Cpu | Rule::Memory => "raise the request in the pod template.",
        Rule::Connections => "find the address under Clients; fix a client that leaks connections, or raise maxClientCnxns.",
        Rule::Heap => "raise the heap to more than three times the data.",
        Rule::Epoch => "restart the leader off-peak; the election starts a new epoch.",
        Rule::Certificate => "renew the certificate, then restart the members unless they reload it.",
        Rule::Clock => "check time synchronization on the member's node and on Menagerie's.",
        Rule::ClusterSilent => {
            "check the API server and Menagerie's credentials. Known members are still polled where their pods have a route."
        }
        Rule::Database => "restore Postgres. Until then pages are read-only, and operations wait.",
    }
}

fn amount(unit: Unit, value: u32) -> String {
    match unit {
        Unit::Count => thousands(value.into()),
        Unit::Percent => format!("{value}%"),
        Unit::Milliseconds => format!("{} ms", thousands(value.into())),
        Unit::Seconds => format!("{} s", thousands(value.into())),
        Unit::Days => count(value, "day", "days"),
    }
}

fn delivery_error(error: DeliveryError) -> String {
    match error {
        DeliveryError::Unreachable => "connection failed".into(),
        DeliveryError::Timeout => "no response in time".into(),
        DeliveryError::Refused(status) => format!("refused with status {status}"),
        DeliveryError::Rejected(code) => format!("rejected with error code {code}"),
        DeliveryError::Certificate => "its TLS certificate is expired, untrusted or for another host".into(),
        DeliveryError::InvalidResponse => "unreadable response".into(),
        DeliveryError::HostNotAllowed => "its host is no longer allowed".into(),
        DeliveryError::AddressNotAllowed => "its host resolves to an address that isn't allowed".into(),
        DeliveryError::Misconfigured => "its address or secret can't be read".into(),
    }
}

fn event(alert_rule: Option<Rule>, event: &AlertEvent) -> String {
    let alert = alert_rule.map_or_else(|| "All alerts".into(), |alert_rule| format!("Alert “{}”", rule(alert_rule)));
    match event {
        AlertEvent::Fired => format!("{alert} fired"),
        AlertEvent::Resolved => format!("{alert} resolved"),
        AlertEvent::Sent { receiver, is_resolved: false } => format!("{alert} sent to {receiver}"),
        AlertEvent::Sent { receiver, is_resolved: true } => format!("{alert} reported as resolved to {receiver}"),
        AlertEvent::NotSent { receiver, error } => format!("{alert} not sent to {receiver}: {}; retrying", delivery_error(*error)),
        AlertEvent::Acknowledged { by } => format!("{alert} acknowledged by {by}"),
        AlertEvent::Muted { by, until, reason } => format!("{alert} muted by {by} until {}: {reason}", until.format_utc()),
        AlertEvent::Unmuted { by } => format!("{alert} unmuted by {by}"),
    }
}
