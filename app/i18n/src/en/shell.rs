use menagerie_model::{Permission, access::Role};
use menagerie_routes::PageKind;

use super::{
    super::shell::ShellMessages, access::ACCESS, alerts::ALERTS, finding::FINDINGS, no_access::no_access, objects::OBJECTS, permissions,
    time::TIME,
};
use crate::time::Span;

pub const SHELL: ShellMessages = ShellMessages {
    product: "Menagerie",
    title: |page| format!("{page} · Menagerie"),
    skip: "Skip to content",
    main: "Main",
    clusters: "Clusters",
    profile: "You",
    menu: "Menu",
    breadcrumbs: "Breadcrumb",
    fleet: "Fleet",
    findings: FINDINGS.title,
    alerts: ALERTS.title,
    objects: OBJECTS.open,
    password: ACCESS.profile_page.password,
    operations: "Operations",
    packages: "Packages",
    audit: "Audit",
    access: "Access",
    create: "Create ensemble",
    znodes: "Znodes",
    restart: "Restart",
    upgrade: "Upgrade",
    scale: "Scale",
    delete: "Delete",
    configure: "Configure",
    pod_template: "Pod template",
    sign_out: "Sign out",
    role: |role| match role {
        Role::Viewer => "viewer",
        Role::Operator => "operator",
        Role::Admin => "administrator",
        Role::Auditor => "auditor",
        Role::Editor => "editor",
    },
    no_role: "no role",
    more_roles: |n| format!("+{n}"),
    cluster: |cluster, now| match (cluster.unreachable_since, cluster.ready) {
        (Some(since), _) => match &cluster.no_access {
            Some(reason) => format!("no access since {}: {}", (TIME.timestamp)(since, now), no_access(reason)),
            None => format!("has not answered since {}", (TIME.timestamp)(since, now)),
        },
        (None, false) => "loading".into(),
        (None, true) if !cluster.forbidden.is_empty() => format!("missing permissions: {}", permissions(&cluster.forbidden)),
        (None, true) => String::new(),
    },
    forbidden: |cluster, missing| format!("Menagerie lacks permission to {} on {cluster}.", permissions(missing)),
    forbidden_detail: |missing| missing.iter().map(permission_impact).collect::<Vec<_>>().join(" "),
    read_only: "Read-only.",
    read_only_detail: "The database does not respond. Actions are disabled, because they can't be recorded.",
    unreadable_rows: "Some stored rows can't be read.",
    unreadable_rows_detail: |tables| {
        format!(
            "Unreadable rows by table: {tables}. A newer version wrote them, or they are damaged. Lists may be incomplete; the log names each row."
        )
    },
    language: "Language",
    theme: "Theme",
    theme_system: "System",
    theme_light: "Light",
    theme_dark: "Dark",
    live: "Live",
    live_ago: |span| match span {
        // Heartbeats arrive every two seconds, so anything newer is current.
        Span::Seconds(0..=2) => "now".into(),
        other => format!("{} ago", (TIME.span)(other)),
    },
    live_at: |at| format!("Last update {}", at.format_utc()),
    reconnecting: "Reconnecting",
    stale: |since, now| format!("No live updates since {}.", (TIME.timestamp)(since, now)),
    stale_detail: "The health shown may be outdated. Reconnecting…",
    gone: "This item no longer exists. You see its last state.",
    reload: "Reload",
    shortcuts: "Keys",
    all_shortcuts: "all keys",
    disable_shortcuts: "Turn off single-key shortcuts",
    close: "Close",
    more: "More",
    shortcut_list: &[
        (&["j"], "next row"),
        (&["k"], "previous row"),
        (&["Enter"], "open the row"),
        (&["/"], "search this page"),
        (&["Ctrl", "K"], "search everything"),
        (&["g", "f"], "go to the fleet"),
        (&["g", "i"], "go to findings"),
        (&["g", "l"], "go to alerts"),
        (&["g", "o"], "go to operations"),
        (&["g", "k"], "go to OpenSaola packages"),
        (&["g", "a"], "go to the audit"),
        (&["g", "p"], "go to access: people, roles, tokens"),
        (&["r"], "restart this ensemble"),
        (&["s"], "scale this ensemble"),
        (&["u"], "upgrade this ensemble"),
        (&["b"], "browse the znodes of this ensemble"),
        (&["e"], "edit the znode, or open the operation's ensemble"),
        (&["p"], "pause an operation after its step"),
        (&["c"], "continue a paused operation"),
        (&["?"], "this list"),
        (&["Esc"], "leave a menu, field or plan without changes"),
    ],
    footer_shortcuts: |kind| match kind {
        PageKind::List => {
            &[(&["j", "k"], "move"), (&["Enter"], "open"), (&["/"], "search"), (&["g", "f"], "fleet"), (&["g", "o"], "operations")]
        }
        PageKind::Ensemble => &[(&["r"], "restart"), (&["s"], "scale"), (&["u"], "upgrade"), (&["b"], "znodes"), (&["g", "f"], "fleet")],
        PageKind::Operation => &[(&["e"], "ensemble"), (&["p"], "pause"), (&["c"], "continue"), (&["g", "o"], "operations")],
        PageKind::Plan => &[(&["Esc"], "leave"), (&["g", "f"], "fleet")],
        PageKind::Znodes => &[(&["e"], "edit"), (&["g", "f"], "fleet"), (&["g", "o"], "operations")],
        PageKind::Other => &[(&["g", "f"], "fleet"), (&["g", "o"], "operations")],
    },
    copy: "Copy",
    copied: "Copied",
    unknown: "unknown",
    not_found: "Page not found",
    not_found_detail: "Check the address; the item may have been deleted.",
    not_loaded: "This page couldn't be loaded.",
    not_loaded_detail: "Menagerie does not respond, or it was upgraded after you opened this page.",
    retry: "Try again",
    to_fleet: "To the fleet",
};

/// Describes what is unavailable without a permission. Everything else keeps working.
fn permission_impact(missing: &Permission) -> &'static str {
    match missing.resource.rsplit('/').next().unwrap_or_default() {
        "statefulsets" => "Ensembles there can't be found.",
        "pods" => "Pods and their addresses are unknown.",
        "services" => "Client addresses are unknown.",
        "persistentvolumeclaims" => "Volumes are unknown.",
        "events" => "Kubernetes events are not shown.",
        "namespaces" => "The create form can't list namespaces.",
        "storageclasses" => "The create form can't list storage classes.",
        "nodes" => "Plans can't check whether pods fit on a node.",
        "endpointslices" => "Some client addresses are unknown.",
        "middlewarepackages" | "middlewarebaselines" | "middlewareoperators" | "middlewareactions" => {
            "OpenSaola can't be offered for new ensembles."
        }
        "poddisruptionbudgets" => "Conflicting disruption budgets are noticed late.",
        "portforward" => "Members without a direct route can't be polled.",
        _ => "",
    }
}
