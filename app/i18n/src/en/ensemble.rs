use menagerie_model::{
    EnsembleStatus, Health, Member,
    action::ActionKind,
    ensemble::{
        driver::{Layer, Layout},
        finding::Finding,
        member::{PodFacts, Source, SpareVolume, Volume},
        storage::Place,
    },
};

use super::{
    super::ensemble::{Columns, Ensemble, SpareVolumes},
    count, list,
    plan::PLAN,
};
use crate::number::{bytes, thousands};

pub const ENSEMBLE: Ensemble = Ensemble {
    sections: "Sections",
    overview: "Overview",
    members: "Members",
    members_of: |name| format!("Members of {name}"),
    members_note: "polled every 2 s",
    stalls: "Members in order of myid",
    myid: "myid",
    behind: "behind",
    latency: "avg ms",
    latency_means: "Average latency of requests since the member started, in milliseconds",
    node: "node",
    pod: "pod",
    since: "since",
    lagging: |role| format!("{role}, lags"),
    phase,
    no_pod: "none",
    volume_is,
    kept_on,
    source,
    learnt: |from, at| format!("From {}, {}", source(from), at.exact()),
    operations: "Operations",
    no_operations: "None so far.",
    all_operations: "All operations",
    events: "Events",
    events_note: "from Kubernetes, newest first",
    no_events: "Kubernetes has no recent events about its objects.",
    event_times: |event| if event.count > 1 { format!("{} times", event.count) } else { String::new() },
    about: "About",
    managed: "Managed by",
    managed_by: |status| {
        // The lowest layer can have several workloads, which are listed as siblings.
        let lowest = status.chain.last().map_or("", |layer| &layer.kind);
        let layer = |layer: &Layer| format!("{} {}", layer.kind, layer.name);
        let (beside, above): (Vec<&Layer>, Vec<&Layer>) = status.chain.iter().partition(|layer| layer.kind == lowest);
        let beside = list(&beside.into_iter().map(layer).collect::<Vec<_>>());
        std::iter::once(beside).chain(above.into_iter().rev().map(layer)).collect::<Vec<_>>().join(", under ")
    },
    endpoint: "Client address",
    replaced: "Next restart",
    replaced_for: "by Stackable, which restarts each member about once a day for new certificates",
    data: "Data",
    data_is: |znodes, size| match (znodes, size) {
        (Some(n), Some(size)) => format!("{}, {}", count(n, "znode", "znodes"), bytes(size)),
        (Some(n), None) => count(n, "znode", "znodes"),
        (None, _) => "unknown".into(),
    },
    backup: "Last backup",
    no_backup: "none yet",
    backup_is: |backup| {
        let denied =
            if backup.denied == 0 { String::new() } else { format!("; ACLs kept back {}", count(backup.denied, "branch", "branches")) };
        let hidden = if backup.hidden_digests == 0 {
            String::new()
        } else {
            format!("; digests are hidden in {}", count(backup.hidden_digests, "ACL", "ACLs"))
        };
        format!("{}, {}{denied}{hidden}", count(backup.znodes, "znode", "znodes"), bytes(backup.bytes))
    },
    backup_failed: |why| format!("The last attempt failed: {why}"),
    download: "Download",
    image: "Image",
    layout: "Scaling",
    layout_is: |layout| match layout {
        Layout::Menagerie => "by reconfig",
        Layout::Operator => "by its operator, one member at a time",
        Layout::Other => "not supported for this StatefulSet",
    },
    polling: "Polling",
    polling_is: |polling| {
        let (requests, size) = (count(polling.used.requests, "request", "requests"), bytes(polling.used.bytes));
        let (connections, budget) = (count(polling.used.connections, "new connection", "new connections"), polling.budget);
        let [at_rest, ever] = [budget.at_rest, budget.ever].map(|requests| thousands(requests.into()));
        format!("{requests}, {connections} and {size} in the last minute. Budget: {at_rest} requests at rest, {ever} at most.")
    },
    seen: "Kubernetes data from",
    configuration: "Configuration",
    configuration_is,
    recognised: "Recognised by",
    recognised_by: |evidence| evidence.iter().map(|e| e.fact.as_str()).collect::<Vec<_>>().join("; "),
    blocked: |actions, fact| format!("{} {} blocked: {fact}", named(actions), if actions.len() == 1 { "is" } else { "are" }),
    unsupported: |actions| format!("Not supported for this ensemble: {}.", named(actions)),
    not_granted: |actions| format!("You don't have permission for: {}.", named(actions)),
    see_plan: "See the plan",
    column: Columns {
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
        asked: "Polled",
    },
    spare_volumes: SpareVolumes {
        title: "Volumes without a member",
        note: "left by earlier members",
        claim: "Claim",
        size: "Size",
        storage_class: "Storage class",
        made: "Created",
        of_earlier: "by an earlier ensemble of this name",
        again: "Reused",
        used_again,
        remove: "They are never deleted automatically. To delete them with their data:",
    },
    more: |n| format!("{n} older"),
};

fn used_again(spare: &SpareVolume, layout: Layout) -> String {
    let pod = &spare.pod;
    match (spare.members, layout) {
        (None, _) => "never".into(),
        (Some(members), Layout::Other) => format!("by {pod}, once the StatefulSet has {}", count(members, "replica", "replicas")),
        (Some(members), _) => format!(
            "by {pod}, if scaled to {} outside Menagerie. Menagerie deletes it before scaling, because a new member can't start with old data",
            count(members, "member", "members")
        ),
    }
}

fn phase(facts: &PodFacts) -> String {
    match (&facts.reason, facts.terminating) {
        (_, true) => "Terminating".into(),
        (Some(reason), _) => reason.clone(),
        (None, _) if facts.phase == "Running" && !facts.ready => "Running, not Ready".into(),
        (None, _) => facts.phase.clone(),
    }
}

fn volume_is(volume: &Volume) -> String {
    let size = volume.size.as_deref().unwrap_or("size unknown");
    if volume.phase == "Bound" { size.into() } else { format!("{size}, {}", volume.phase) }
}

fn kept_on(member: &Member) -> Option<String> {
    match member.storage.weakest() {
        Place::Pod if member.facts.is_some() => Some("in the pod".into()),
        Place::Node => Some("on its node".into()),
        Place::Claim { claim, .. } if member.volume.is_none() => Some(claim.clone()),
        _ => member.volume.as_ref().map(volume_is),
    }
}

const fn source(source: Source) -> &'static str {
    match source {
        Source::Srvr => "srvr",
        Source::Mntr => "mntr",
        Source::AdminServer => "the AdminServer",
        Source::Kubernetes => "the Kubernetes watch",
    }
}

fn named(actions: &[ActionKind]) -> String {
    list(&actions.iter().map(|action| (PLAN.title_of)(*action).to_owned()).collect::<Vec<_>>())
}

/// Describes how the running configuration differs from the declared one.
fn configuration_is(status: &EnsembleStatus) -> String {
    let behind = |n: u16, what: &str| format!("{} {what}.", count(n, "member uses", "members use"));
    let differences = status.findings.iter().filter_map(|finding| match finding {
        Finding::RestartNeeded { waiting } => Some(behind(*waiting, "the previous pod template")),
        Finding::SettingsWait { waiting, .. } => Some(behind(*waiting, "previous settings")),
        Finding::MixedVersions { versions } => Some(format!("Versions: {}.", versions.join(", "))),
        Finding::VotersUnwanted { voters, wanted, .. } => {
            Some(format!("{} configured, {wanted} declared.", count(*voters, "voter", "voters")))
        }
        _ => None,
    });
    let differences: Vec<String> = differences.collect();
    match status.health {
        _ if !differences.is_empty() => differences.join(" "),
        Health::Unknown => "unknown".into(),
        _ => "Running members match what is declared.".into(),
    }
}
