use menagerie_model::{Health, Timestamp, actions::ActionKind, clusters::ClusterState, operations::OperationRow};
use menagerie_view::fleet::{Sort, Tally};

use super::{
    super::fleet::{FacetMessages, FleetMessages, Headline, SavedViewMessages, count_reachable},
    count,
    no_access::no_access,
    time::TIME,
};
use crate::number::thousands;

pub const FLEET: FleetMessages = FleetMessages {
    views: SavedViewMessages {
        title: "Saved views",
        save: "Save this view",
        name: "Name",
        shared: "Share with everyone",
        saved: "Saved",
        none: "None yet. Filter the fleet, then choose “Save this view”.",
        remove: "Remove",
        shared_badge: "shared",
    },
    title: "Fleet",
    headline,
    reading: |clusters| match count_reachable(clusters) {
        0 => String::new(),
        n => format!("{} connected.", count(n, "cluster", "clusters")),
    },
    unreachable,
    all: "All",
    changing: "Changing",
    by_health: "Filter by health",
    list: "Ensembles",
    caption: "Ensembles, those that need attention first",
    search: "Filter",
    search_hint: "Filter: name, namespace, pod, node",
    apply: "Apply",
    clear: "Clear",
    facet: FacetMessages {
        cluster: "Cluster",
        namespace: "Namespace",
        driver: "Driver",
        version: "Version",
        size: "Size",
        selected: |name, value| format!("{name}: {value}"),
        any: "Any",
        voters: |n| if n == "1" { "1 voter".into() } else { format!("{n} voters") },
    },
    column: |sort| match sort {
        Sort::Health => "Health",
        Sort::Name => "Ensemble",
        Sort::Survives => "Survives",
        Sort::Lag => "Lag",
        Sort::Cluster => "Cluster",
        Sort::Version => "Version",
        Sort::Znodes => "Znodes",
        Sort::Clients => "Clients",
        Sort::Since => "Since",
    },
    column_hint: |sort| match sort {
        Sort::Survives => Some("How many more voters it can lose"),
        Sort::Lag => Some("Transactions by which the slowest voter trails the leader"),
        Sort::Since => Some("Start of the current health"),
        _ => None,
    },
    quorum: "Quorum",
    quorum_hint: "Left of the divider: the required majority. Right: spare voters. Circles: observers.",
    driver: "Driver",
    operation: "Operation",
    attention: |n| format!("Needs attention · {}", thousands(n)),
    maintenance: |n| format!("Changes in progress · {}", thousands(n)),
    serving: |n| format!("Healthy · {}", thousands(n)),
    stopped: |n| format!("Stopped · {}", thousands(n)),
    rows: |n| count(n, "ensemble", "ensembles"),
    voters_needed: |n| format!("{n} more needed"),
    unknown_margin: "?",
    running,
    progress: |operation| format!("{} of {}", operation.done, operation.steps),
    operations_unknown: "Operations are unavailable: the database does not respond.",
    range: |from, to, total| format!("{}–{} of {}", thousands(from), thousands(to), thousands(total)),
    order_frozen: "Order is frozen while you read.",
    bulk_note: "Restart, upgrade or configure together:",
    change_selected: "Change selected…",
    change_all: "All rows on this page…",
    re_sort: "Re-sort",
    new_problems: "New problems",
    more_problems: |n| format!("and {} more", thousands(n)),
    new_rows: |n| format!("{n} new"),
    gone: "No longer exists.",
    previous: "Previous page",
    next: "Next page",
    empty: "No ensembles yet",
    empty_detail: |clusters| {
        let clusters = count(clusters, "cluster", "clusters");
        format!("No ZooKeeper found on {clusters}. To add one that is missing, label its StatefulSet menagerie.dev/zookeeper=true.")
    },
    create_first: "Create your first ensemble",
    create_first_hint: "Unless your role or a policy limits it, it gets three small members with 1 GiB of storage each.",
    create_first_reason: "First ensemble",
    create_custom: "Choose settings",
    no_role: "You have no role yet",
    no_role_detail: "Ask an administrator to give you a role under Access.",
    no_clusters: "No cluster connected",
    no_clusters_detail: "Add a cluster to Menagerie's configuration.",
    no_data: "No data yet",
    no_match: "No matching ensembles",
    no_match_detail: |total, query, has_filters| {
        let total = count(total, "ensemble", "ensembles");
        match (query, has_filters) {
            ("", _) => format!("{total}, none with this filter."),
            (query, false) => format!("{total}, none with “{query}”."),
            (query, true) => format!("{total}, none with “{query}” and this filter."),
        }
    },
    did_you_mean: |name| format!("Did you mean {}/{}?", name.namespace, name.name),
    clear_filter: "Clear the filter",
};

fn headline(tally: &Tally) -> String {
    let others = if tally.count(Health::Stopped) > 0 { "the others are healthy or stopped" } else { "the others are healthy" };
    let ensembles = |n: u32| count(n, "ensemble", "ensembles");
    match Headline::choose(tally) {
        Headline::Degraded(n) => format!("{} {} degraded; none is at risk", ensembles(n), is_or_are(n)),
        Headline::AllUnknown(1) => "Your ensemble is unreachable".into(),
        Headline::AllUnknown(n) => format!("All {} are unknown", ensembles(n)),
        Headline::Unknown(n) => format!("{} {} unknown; {others}", ensembles(n), is_or_are(n)),
        Headline::Empty => "No ensembles known".into(),
        Headline::AllInMaintenance(n) => format!("{} {} being changed", ensembles(n), is_or_are(n)),
        Headline::InMaintenance(n) => format!("{} {} being changed; {others}", ensembles(n), is_or_are(n)),
        Headline::AllStopped(n) => format!("{} {} stopped", ensembles(n), is_or_are(n)),
        Headline::Stopped(n) => format!("{} {} stopped; the others are healthy", ensembles(n), is_or_are(n)),
        Headline::AllHealthy(1) => "Your ensemble is healthy".into(),
        Headline::AllHealthy(n) => format!("All {} are healthy", ensembles(n)),
        Headline::AtRisk(n) => format!("{} can't lose another voter", ensembles(n)),
        Headline::NoQuorum(n) => format!("{} {} no quorum", ensembles(n), has_or_have(n)),
        Headline::NoQuorumAndAtRisk(n, m) => format!("{} {} no quorum; {m} can't lose another voter", ensembles(n), has_or_have(n)),
    }
}

fn is_or_are(n: u32) -> &'static str {
    if n == 1 { "is" } else { "are" }
}

fn has_or_have(n: u32) -> &'static str {
    if n == 1 { "has" } else { "have" }
}

fn unreachable(cluster: &ClusterState, now: Timestamp) -> Option<String> {
    let since = cluster.unreachable_since?;
    let name = &cluster.name;
    let since = (TIME.timestamp)(since, now);
    let unknown = match cluster.ensembles {
        0 => "what it holds is unknown".into(),
        n => format!("{} {} unknown", count(n, "ensemble", "ensembles"), is_or_are(n)),
    };
    Some(match &cluster.no_access {
        Some(reason) => format!("No access to {name} since {since}: {}; {unknown}.", no_access(reason)),
        None => format!("{name} has not answered since {since}; {unknown}."),
    })
}

fn running(operation: &OperationRow) -> String {
    match (operation.action, operation.sizes) {
        (ActionKind::Scale, Some((from, to))) => format!("Scale from {from} to {to}"),
        (ActionKind::Scale, None) => "Scale".into(),
        (ActionKind::Stop, _) => "Stop".into(),
        (ActionKind::Repair, _) => "Repair".into(),
        (ActionKind::Replace, _) => "Replace member".into(),
        (ActionKind::ExpandVolumes, _) => "Expand volumes".into(),
        (ActionKind::Adopt, _) => "Adopt".into(),
        (ActionKind::UndoAdoption, _) => "Undo adoption".into(),
        (ActionKind::Restore, _) => "Restore".into(),
        (ActionKind::Recover, _) => "Recover".into(),
        (ActionKind::Security, _) => "Change TLS and SASL".into(),
        (ActionKind::Start, _) => "Start".into(),
        (ActionKind::Delete, _) => "Delete".into(),
        (ActionKind::Configure, _) => "Configure".into(),
        (ActionKind::PodTemplate, _) => "Pod template".into(),
        (ActionKind::Restart, _) => "Restart".into(),
        (ActionKind::Upgrade, _) => "Upgrade".into(),
        (ActionKind::Create, _) => "Create".into(),
    }
}
