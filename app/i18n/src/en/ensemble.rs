use menagerie_model::{
    EnsembleStatus, Health, Member,
    actions::ActionKind,
    ensemble::{
        driver::ScalingMethod,
        member::{PodFacts, Source, SpareVolume, Volume},
    },
};

use super::{
    super::ensemble::{DataLocation, Drift, EnsembleMessages, MemberColumnMessages, PodPhase, SpareVolumeMessages, is_bound, owner_chain},
    OVERVIEW, count, list,
};
use crate::number::{bytes, thousands};

pub const ENSEMBLE: EnsembleMessages = EnsembleMessages {
    sections: "Sections",
    overview: "Overview",
    members: "Members",
    members_caption: |name| format!("Members of {name}"),
    members_note: "polled every 2 s",
    member_cards: "Members in order of myid",
    behind: "behind",
    latency: "avg ms",
    latency_hint: "Average latency of requests since the member started, in milliseconds",
    node: "node",
    pod: "pod",
    since: "since",
    lagging: |role| format!("{role}, lags"),
    phase,
    no_pod: "none",
    volume_text,
    storage_text,
    source,
    source_note: |from, at| format!("From {}, {}", source(from), at.format_utc()),
    operations: "Operations",
    no_operations: "None so far.",
    all_operations: "All operations",
    events: "Events",
    events_note: "from Kubernetes, newest first",
    no_events: "Kubernetes has no recent events about its objects.",
    event_count: |event| if event.count > 1 { format!("{} times", event.count) } else { String::new() },
    about: "About",
    managed_by: "Managed by",
    managed_by_text: |status| owner_chain(status, list).join(", under "),
    next_restart: "Next restart",
    next_restart_note: "by Stackable, which restarts each member about once a day for new certificates",
    data: "Data",
    data_text: |znodes, size| match (znodes, size) {
        (Some(n), Some(size)) => format!("{}, {}", count(n, "znode", "znodes"), bytes(size)),
        (Some(n), None) => count(n, "znode", "znodes"),
        (None, _) => "unknown".into(),
    },
    backup: "Last backup",
    no_backup: "none yet",
    backup_text: |backup| {
        let denied =
            if backup.denied == 0 { String::new() } else { format!("; ACLs kept back {}", count(backup.denied, "branch", "branches")) };
        let hidden = if backup.hidden_digests == 0 {
            String::new()
        } else {
            format!("; digests are hidden in {}", count(backup.hidden_digests, "ACL", "ACLs"))
        };
        format!("{}, {}{denied}{hidden}", count(backup.znodes, "znode", "znodes"), bytes(backup.bytes))
    },
    backup_failed: |reason| format!("The last attempt failed: {reason}"),
    download: "Download",
    image: "Image",
    scaling: "Scaling",
    scaling_text: |method| match method {
        ScalingMethod::Menagerie => "by reconfig",
        ScalingMethod::Operator => "by its operator, one member at a time",
        ScalingMethod::Other => "not supported for this StatefulSet",
    },
    polling: "Polling",
    polling_text: |polling| {
        let requests = count(polling.used.requests, "request", "requests");
        let size = bytes(polling.used.bytes);
        let connections = count(polling.used.connections, "new connection", "new connections");
        let budget = polling.budget;
        let [at_rest, max] = [budget.at_rest, budget.max].map(|requests| thousands(requests.into()));
        format!("{requests}, {connections} and {size} in the last minute. Budget: {at_rest} requests at rest, {max} at most.")
    },
    observed_at: "Kubernetes data from",
    configuration: "Configuration",
    configuration_text,
    recognised_by: "Recognised by",
    recognised_by_text: |evidence| evidence.iter().map(|e| e.fact.as_str()).collect::<Vec<_>>().join("; "),
    blocked: |actions, fact| format!("{} {} blocked: {fact}", action_names(actions), if actions.len() == 1 { "is" } else { "are" }),
    unsupported: |actions| format!("Not supported for this ensemble: {}.", action_names(actions)),
    not_granted: |actions| format!("You don't have permission for: {}.", action_names(actions)),
    column: MemberColumnMessages {
        member: "Member",
        role: "Role",
        pod: "Pod",
        zxid: "zxid",
        behind: "Behind",
        latency: "Avg ms",
        waiting: "Waiting",
        clients: "Clients",
        node: "Node",
        volume: "Volume",
        restarts: "Restarts",
        polled: "Polled",
    },
    spare_volumes: SpareVolumeMessages {
        title: "Volumes without a member",
        note: "left by earlier members",
        claim: "Claim",
        size: "Size",
        storage_class: "Storage class",
        created: "Created",
        from_earlier_ensemble: "by an earlier ensemble of this name",
        reuse: "Reused",
        reuse_text,
        remove: "They are never deleted automatically. To delete them with their data:",
    },
    more: |n| format!("{n} older"),
};

fn reuse_text(spare: &SpareVolume, method: ScalingMethod) -> String {
    let pod = &spare.pod;
    match (spare.members, method) {
        (None, _) => "never".into(),
        (Some(members), ScalingMethod::Other) => format!("by {pod}, once the StatefulSet has {}", count(members, "replica", "replicas")),
        (Some(members), _) => format!(
            "by {pod}, if scaled to {} outside Menagerie. Menagerie deletes it before scaling, because a new member can't start with old data",
            count(members, "member", "members")
        ),
    }
}

fn phase(facts: &PodFacts) -> String {
    match PodPhase::choose(facts) {
        PodPhase::Terminating => "Terminating".into(),
        PodPhase::NotReady => "Running, not Ready".into(),
        PodPhase::Verbatim(phase) => phase.into(),
    }
}

fn volume_text(volume: &Volume) -> String {
    let size = volume.size.as_deref().unwrap_or("size unknown");
    if is_bound(volume) { size.into() } else { format!("{size}, {}", volume.phase) }
}

fn storage_text(member: &Member) -> Option<String> {
    DataLocation::choose(member).map(|location| match location {
        DataLocation::Pod => "in the pod".into(),
        DataLocation::Node => "on its node".into(),
        DataLocation::Claim(claim) => claim.into(),
        DataLocation::Volume(volume) => volume_text(volume),
    })
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Srvr => "srvr",
        Source::Mntr => "mntr",
        Source::AdminServer => "the AdminServer",
        Source::Kubernetes => "the Kubernetes watch",
    }
}

fn action_names(actions: &[ActionKind]) -> String {
    list(&actions.iter().map(|action| (OVERVIEW.excerpts.action_title)(*action).to_owned()).collect::<Vec<_>>())
}

/// Describes how the running configuration differs from the declared one.
fn configuration_text(status: &EnsembleStatus) -> String {
    let outdated = |n: u16, subject: &str| format!("{} {subject}.", count(n, "member uses", "members use"));
    let differences = status.findings.iter().filter_map(Drift::from_finding).map(|drift| match drift {
        Drift::Template { waiting } => outdated(waiting, "the previous pod template"),
        Drift::Settings { waiting } => outdated(waiting, "previous settings"),
        Drift::Versions(versions) => format!("Versions: {}.", versions.join(", ")),
        Drift::Size { voters, desired } => format!("{} configured, {desired} declared.", count(voters, "voter", "voters")),
    });
    let differences: Vec<String> = differences.collect();
    match status.health {
        _ if !differences.is_empty() => differences.join(" "),
        Health::Unknown => "unknown".into(),
        _ => "Running members match what is declared.".into(),
    }
}
