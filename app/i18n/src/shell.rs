//! Messages of the frame around every page: navigation, breadcrumbs, live indicator, keyboard
//! shortcuts and theme.

use menagerie_model::{
    Permission, Timestamp, access::Role, clusters::ClusterState, kubernetes::no_access::NoAccess,
};
use menagerie_routes::PageKind;
use menagerie_view::fleet::installation::{SettingsSection, SetupStep};

use super::{punctuation::Punctuation, time::Span};
use crate::Explained;

/// Key sequences, each with its description.
pub type Shortcuts = &'static [(&'static [&'static str], &'static str)];

pub struct ShellMessages {
    pub product: &'static str,
    pub punctuation: Punctuation,
    pub title: fn(&str) -> String,
    pub skip: &'static str,
    pub main: &'static str,
    pub clusters: &'static str,
    pub profile: &'static str,
    pub menu: &'static str,
    pub breadcrumbs: &'static str,
    pub fleet: &'static str,
    pub problems: &'static str,
    pub firing: &'static str,
    pub objects: &'static str,
    pub password: &'static str,
    pub changes: &'static str,
    pub waiting: &'static str,
    pub requests: &'static str,
    pub operations: &'static str,
    pub teams: &'static str,
    pub settings: &'static str,
    pub settings_section: fn(SettingsSection) -> &'static str,
    pub checklist: &'static str,
    pub setup_step: fn(SetupStep) -> Explained,
    pub step_done: &'static str,
    pub packages: &'static str,
    pub audit: &'static str,
    pub access: &'static str,
    pub help: &'static str,
    pub help_contents: &'static str,
    /// Stands above a page of the manual that has no translation.
    pub help_untranslated: &'static str,
    pub runbook: &'static str,
    pub create: &'static str,
    pub znodes: &'static str,
    pub restart: &'static str,
    pub scale: &'static str,
    pub delete: &'static str,
    pub upgrade: &'static str,
    pub configure: &'static str,
    pub pod_template: &'static str,
    pub sign_out: &'static str,
    pub role: fn(Role) -> &'static str,
    pub no_role: &'static str,
    /// Follows the user's first role. Takes the number of further roles.
    pub more_roles: fn(u64) -> String,
    /// The status that a screen reader announces after a cluster's name. `None` if the cluster has
    /// no problem.
    pub cluster: fn(&ClusterState, Timestamp) -> Option<String>,
    /// Lists the read permissions that Menagerie lacks in a cluster.
    pub forbidden: fn(&str, &[Permission]) -> String,
    /// Explains the effects of those missing permissions.
    pub forbidden_detail: fn(&[Permission]) -> String,
    pub read_only: &'static str,
    pub read_only_detail: &'static str,
    pub unreadable_rows: &'static str,
    /// Takes the tables with their numbers of rows.
    pub unreadable_rows_detail: fn(&str) -> String,
    pub language: &'static str,
    pub theme: &'static str,
    pub theme_system: &'static str,
    pub theme_light: &'static str,
    pub theme_dark: &'static str,
    pub live: &'static str,
    pub live_ago: fn(Span) -> String,
    pub live_at: fn(Timestamp) -> String,
    pub reconnecting: &'static str,
    pub stale: fn(Timestamp, Timestamp) -> String,
    pub stale_detail: &'static str,
    pub gone: &'static str,
    pub shortcuts: &'static str,
    pub all_shortcuts: &'static str,
    pub disable_shortcuts: &'static str,
    pub close: &'static str,
    /// The label of the menu of further actions.
    pub more: &'static str,
    /// All shortcuts, in display order.
    pub shortcut_list: Shortcuts,
    /// The few shortcuts that are shown below a page.
    pub footer_shortcuts: fn(PageKind) -> Shortcuts,
    pub copy: &'static str,
    pub copied: &'static str,
    pub unknown: &'static str,
    pub not_found: &'static str,
    pub not_found_detail: &'static str,
    pub working: &'static str,
    pub not_loaded: &'static str,
    pub not_loaded_detail: &'static str,
    pub retry: &'static str,
    pub to_fleet: &'static str,
}

pub(crate) fn is_current(age: Span) -> bool {
    // Heartbeats arrive every two seconds, so anything newer is current.
    matches!(age, Span::Seconds(0..=2))
}

pub(crate) enum ClusterStatus<'a> {
    NoAccess { since: Timestamp, reason: &'a NoAccess },
    Unreachable { since: Timestamp },
    Loading,
    MissingPermissions,
    Ready,
}

impl<'a> ClusterStatus<'a> {
    pub(crate) fn choose(cluster: &'a ClusterState) -> Self {
        match (cluster.unreachable_since, &cluster.no_access) {
            (Some(since), Some(reason)) => Self::NoAccess { since, reason },
            (Some(since), None) => Self::Unreachable { since },
            (None, _) if !cluster.ready => Self::Loading,
            (None, _) if !cluster.forbidden.is_empty() => Self::MissingPermissions,
            (None, _) => Self::Ready,
        }
    }
}

/// A feature that is unavailable without a permission. Everything else keeps working.
pub(crate) enum Unavailable {
    Ensembles,
    Pods,
    ClientAddresses,
    Volumes,
    Events,
    Namespaces,
    StorageClasses,
    NodeFit,
    ManualEndpoints,
    OpenSaola,
    DisruptionBudgets,
    PortForward,
    Other,
}

impl Unavailable {
    pub(crate) fn without(permission: &Permission) -> Self {
        match permission.resource.rsplit('/').next().unwrap_or_default() {
            "statefulsets" => Self::Ensembles,
            "pods" => Self::Pods,
            "services" => Self::ClientAddresses,
            "persistentvolumeclaims" => Self::Volumes,
            "events" => Self::Events,
            "namespaces" => Self::Namespaces,
            "storageclasses" => Self::StorageClasses,
            "nodes" => Self::NodeFit,
            "endpointslices" => Self::ManualEndpoints,
            "middlewarepackages"
            | "middlewarebaselines"
            | "middlewareoperators"
            | "middlewareactions" => Self::OpenSaola,
            "poddisruptionbudgets" => Self::DisruptionBudgets,
            "portforward" => Self::PortForward,
            _ => Self::Other,
        }
    }
}
