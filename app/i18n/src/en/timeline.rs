use menagerie_model::{
    Timestamp,
    ensemble::timeline::{Event, MemberEvent},
};

use crate::{
    Words,
    timeline::{TimelineWords, quantity},
};

pub const TIMELINE: TimelineWords = TimelineWords {
    title: "Timeline",
    range: "Range",
    ranges: ["1 h", "6 h", "24 h", "7 d", "30 d", "1 y"],
    time: "Time (UTC)",
    go: "Show",
    now: "Back to now",
    earlier: "1 min earlier",
    later: "1 min later",
    logs: "Logs up to then",
    metrics: ["Roles", "Latency", "Outstanding requests", "Lag", "Connections", "Znodes", "Data size", "Fsync time", "Heap"],
    roles: ["stopped", "follows", "leads", "unknown", "lags", "syncs", "no leader", "down"],
    member: |myid| format!("Member {myid}"),
    peak: "peak",
    highest: "highest member",
    others: "other members",
    yesterday: "a day earlier",
    peaks: |step| format!("Each point is the peak of {step}. Times in UTC."),
    needs_mntr: "Latency needs mntr or the AdminServer, and ZooKeeper 3.6 or newer.",
    lacks_prometheus: "Prometheus did not respond, so its older data is missing.",
    no_numbers: "No measurements in this range",
    no_numbers_why: "Menagerie records while it runs. New measurements appear within two minutes.",
    off: "Recording is turned off.",
    off_so: "An administrator can set history.enabled.",
    unrecorded: "Nothing was recorded at this time.",
    suspects: "What changed?",
    suspects_note: "the hour before, likely causes first",
    entries: "What happened",
    no_entries: "No changes were recorded.",
    older: "Older entries",
    event,
};

fn event(w: &Words, event: &Event, at: Timestamp) -> String {
    match event {
        Event::Recording { resumed: false } => "Recording began".into(),
        Event::Recording { resumed: true } => "Recording resumed; changes listed at this time may have happened earlier".into(),
        Event::Health { health, underway } => format!("Health: {}", w.health.of(*health, *underway)),
        Event::Member { pod, what } => of_member(w, pod, what),
        Event::Size { from, to } => format!("Size changed from {from} to {to}"),
        Event::Template { image: Some(image) } => format!("Image changed to {image}"),
        Event::Template { image: None } => "Pod template changed".into(),
        Event::Unreadable => "Unreadable record: a newer version wrote it, or it is damaged".into(),
        Event::Settings => "Settings changed".into(),
        Event::Found(finding) => (w.finding.fact)(finding, at),
        Event::Resolved(kind) => format!("Resolved: {}", (w.finding.fleet.kind)(kind)),
        Event::Kubernetes(event) => format!("{}, {}: {}", event.object, event.reason, event.message),
        Event::Operation(row) => format!("{}, requested by {}", (w.operation.deed)(row), row.asked_by),
        Event::Alert { rule, what } => (w.alerts.event)(*rule, what),
        Event::Spike { myid, metric, from, to } => {
            let (name, from, to) = (w.timeline.metric(*metric), quantity(*metric, *from), quantity(*metric, *to));
            format!("{name} of member {myid} rose from {from} to {to}")
        }
    }
}

fn of_member(w: &Words, pod: &str, what: &MemberEvent) -> String {
    match what {
        MemberEvent::Added => format!("{pod} was added"),
        MemberEvent::Removed => format!("{pod} was removed"),
        MemberEvent::Votes(true) => format!("{pod} became a voter"),
        MemberEvent::Votes(false) => format!("{pod} is no longer a voter"),
        MemberEvent::PodDeleted => format!("Pod {pod} was deleted"),
        MemberEvent::PodCreated(Some(node)) => format!("Pod {pod} was created on {node}"),
        MemberEvent::PodCreated(None) => format!("Pod {pod} was created"),
        MemberEvent::Restarted(Some(code)) => format!("{pod} restarted after exit code {code}"),
        MemberEvent::Restarted(None) => format!("{pod} restarted"),
        MemberEvent::Role(from, to) => format!("{pod}: {} → {}", (w.health.member)(*from), (w.health.member)(*to)),
        MemberEvent::Version(from, to) => format!("{pod}: version {from} → {to}"),
        MemberEvent::Setting { key, from, to } => format!("{pod}: {key} {from} → {to}"),
    }
}
