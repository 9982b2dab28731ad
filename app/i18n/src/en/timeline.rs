use menagerie_model::{
    Timestamp,
    timeline::{Event, MemberEvent},
};

use crate::{
    Messages,
    timeline::{TimelineMessages, quantity},
};

pub const TIMELINE: TimelineMessages = TimelineMessages {
    title: "Timeline",
    range: "Range",
    ranges: ["5 min", "15 min", "1 h", "6 h", "24 h", "7 d", "30 d", "1 y"],
    move_back: "Move back",
    move_forward: "Move forward",
    zoom_in: "Zoom in",
    zoom_out: "Zoom out",
    drag_hint: "Drag to zoom.",
    custom_range: "Custom range",
    from: "From",
    to: "To",
    set_range: "Set range",
    zone: "Time zone",
    set_zone: "Set time zone",
    browser_zone: |zone| format!("{zone} (this browser)"),
    invalid_range: ["The time range is invalid.", "The last hour is shown instead."],
    invalid_zone: ["The time zone is unknown.", "Times are in UTC. Use a name such as Europe/Berlin."],
    time: |zone| format!("Time ({zone})"),
    submit: "Show",
    now: "Back to now",
    earlier: "1 min earlier",
    later: "1 min later",
    logs: "Logs up to then",
    metrics: ["Roles", "Latency", "Outstanding requests", "Lag", "Connections", "Znodes", "Data size", "Fsync time", "Heap"],
    roles: ["stopped", "follows", "leads", "unknown", "lags", "syncs", "no leader", "down"],
    member: |myid| format!("Member {myid}"),
    about_member: |myid, text| format!("Member {myid}: {text}"),
    peak: "peak",
    yesterday: "a day earlier",
    markers: ["change", "fault or alert"],
    marked_since: |time| format!("Only events since {time} are marked. Zoom in for earlier ones."),
    last_hour: "Last hour",
    all_charts: "All charts",
    charts_unavailable: "Charts can't be loaded. Retrying.",
    peaks: |step| format!("Each point is the peak of {step}."),
    needs_mntr: "Latency needs mntr or the AdminServer, and ZooKeeper 3.6 or newer.",
    prometheus_unreachable: "Prometheus did not respond, so its older data is missing.",
    no_samples: "No measurements in this range",
    no_samples_detail: "Menagerie records while it runs. New measurements appear within two minutes.",
    disabled: "Recording is turned off.",
    disabled_advice: "An administrator can set history.enabled.",
    unrecorded: "Nothing was recorded at this time.",
    likely_causes: "What changed?",
    likely_causes_note: "the hour before, likely causes first",
    entries: "What happened",
    entry_count: |n| if n == 1 { "1 event".into() } else { format!("{n} events") },
    ongoing: "ongoing",
    worst_for: |health, took| format!("{health} for {took}"),
    began_earlier: "began earlier",
    zoom_to_incident: "Zoom to this period",
    incident_logs: "Logs of this period",
    no_entries: "No changes were recorded.",
    newest: "Newest entries",
    older: "Older entries",
    event,
};

fn event(text: &Messages, event: &Event, at: Timestamp) -> String {
    match event {
        Event::Recording { resumed: false } => "Recording began".into(),
        Event::Recording { resumed: true } => "Recording resumed; changes listed at this time may have happened earlier".into(),
        Event::Health { health, maintenance } => format!("Health: {}", text.health.status_label(*health, *maintenance)),
        Event::Member { pod, event: change } => member_event(text, pod, change),
        Event::Size { from, to } => format!("Size changed from {from} to {to}"),
        Event::Template { image: Some(image) } => format!("Image changed to {image}"),
        Event::Template { image: None } => "Pod template changed".into(),
        Event::Unreadable => "Unreadable record: a newer version wrote it, or it is damaged".into(),
        Event::Settings => "Settings changed".into(),
        Event::Found(finding) => (text.finding.fact)(finding, at),
        Event::Resolved(kind) => format!("Resolved: {}", (text.finding.fleet.kind)(kind)),
        Event::Kubernetes(event) => format!("{}, {}: {}", event.object, event.reason, event.message),
        Event::Operation(row) => format!("{}, requested by {}", (text.operation.action)(row), row.requested_by),
        Event::Alert { rule, event: change } => (text.alerts.event)(*rule, change),
        Event::Spike { myid, metric, from, to } => {
            let name = text.timeline.metric(*metric);
            let from = quantity(*metric, *from);
            let to = quantity(*metric, *to);
            format!("{name} of member {myid} rose from {from} to {to}")
        }
    }
}

fn member_event(text: &Messages, pod: &str, change: &MemberEvent) -> String {
    match change {
        MemberEvent::Added => format!("{pod} was added"),
        MemberEvent::Removed => format!("{pod} was removed"),
        MemberEvent::Votes(true) => format!("{pod} became a voter"),
        MemberEvent::Votes(false) => format!("{pod} is no longer a voter"),
        MemberEvent::PodDeleted => format!("Pod {pod} was deleted"),
        MemberEvent::PodCreated(Some(node)) => format!("Pod {pod} was created on {node}"),
        MemberEvent::PodCreated(None) => format!("Pod {pod} was created"),
        MemberEvent::Restarted(Some(code)) => format!("{pod} restarted after exit code {code}"),
        MemberEvent::Restarted(None) => format!("{pod} restarted"),
        MemberEvent::Role(from, to) => format!("{pod}: {} → {}", (text.health.member)(*from), (text.health.member)(*to)),
        MemberEvent::Version(from, to) => format!("{pod}: version {from} → {to}"),
        MemberEvent::Setting { key, from, to } => format!("{pod}: {key} {from} → {to}"),
    }
}
