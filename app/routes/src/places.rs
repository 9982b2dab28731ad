//! The place that a path belongs to: its entry in the sidebar, its section of the settings, and its
//! tab of an ensemble.
//!
//! Paths are given without the base path.

use menagerie_view::fleet::installation::{SettingsSection, SetupStep};

use crate::Href;

/// The length of `/ensembles/CLUSTER/NAMESPACE/NAME`.
const ENSEMBLE_SEGMENTS: usize = 4;

/// An entry of the sidebar.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Area {
    Fleet,
    Problems,
    Changes,
    Audit,
    Settings,
    Help,
}

impl Area {
    pub fn of(path: &str) -> Option<Self> {
        Some(match segments(path, 0) {
            ["alerts", "receivers"]
            | [
                "settings" | "clusters" | "addresses" | "teams" | "policies" | "access"
                | "packages",
                _,
            ] => Self::Settings,
            ["" | "ensembles" | "create" | "objects" | "views" | "what-if", _] => Self::Fleet,
            ["problems" | "findings" | "alerts", _] => Self::Problems,
            ["changes" | "requests" | "operations" | "bulk", _] => Self::Changes,
            ["audit", _] => Self::Audit,
            ["help", _] => Self::Help,
            _ => return None,
        })
    }
}

/// A tab of an ensemble.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EnsembleTab {
    Overview,
    Znodes,
    Clients,
    Monitoring,
    Backups,
    Changes,
    Settings,
}

impl EnsembleTab {
    /// Returns `None` for the plan of an action in the header.
    pub fn of(path: &str) -> Option<Self> {
        if Area::of(path) == Some(Area::Changes) {
            return Some(Self::Changes);
        }
        Some(match segments(path, ENSEMBLE_SEGMENTS) {
            ["", _] => Self::Overview,
            ["znodes", _] | ["backups", "znode"] => Self::Znodes,
            ["clients", _] => Self::Clients,
            ["timeline" | "logs" | "alerts", _] => Self::Monitoring,
            ["backups" | "restore" | "move", _] => Self::Backups,
            ["changes" | "operations" | "audit", _] => Self::Changes,
            [
                "settings" | "tenant" | "sharing" | "configure" | "pod-template" | "expand-volumes"
                | "security" | "manifest" | "status-links",
                _,
            ] => Self::Settings,
            _ => return None,
        })
    }
}

/// Returns whether an ensemble's page follows its event stream. The others show what was read when
/// they opened.
pub fn follows_ensemble(path: &str) -> bool {
    !matches!(
        ensemble_page(path),
        "clients"
            | "logs"
            | "timeline"
            | "alerts"
            | "backups"
            | "move"
            | "changes"
            | "audit"
            | "settings"
            | "tenant"
            | "sharing"
    )
}

/// Returns the segment after an ensemble's name, which is empty on its overview.
pub fn ensemble_page(path: &str) -> &str {
    segments(path, ENSEMBLE_SEGMENTS)[0]
}

/// Links to the first page of the settings.
pub fn settings() -> Href {
    Href("/settings".into())
}

/// Links to the configured versions.
pub fn configured_versions() -> Href {
    Href("/settings#versions".into())
}

pub fn settings_section(section: SettingsSection) -> Href {
    match section {
        SettingsSection::Clusters => crate::clusters(&Default::default()),
        SettingsSection::Addresses => crate::addresses(&Default::default()),
        SettingsSection::Teams => crate::teams(),
        SettingsSection::Accounts => crate::users(&Default::default()),
        SettingsSection::OwnAccess => crate::tokens(),
        SettingsSection::Receivers => crate::receivers(),
        SettingsSection::Packages => crate::packages(),
    }
}

pub fn is_in_section(path: &str, section: SettingsSection) -> bool {
    matches!(
        (section, segments(path, 0)),
        (SettingsSection::Clusters, ["clusters", _])
            | (SettingsSection::Addresses, ["addresses", _])
            | (SettingsSection::Teams, ["teams" | "policies", _])
            | (SettingsSection::Accounts | SettingsSection::OwnAccess, ["access", _])
            | (SettingsSection::Receivers, ["alerts", "receivers"])
            | (SettingsSection::Packages, ["packages", _])
    )
}

/// Links to where a step of the checklist is done.
pub fn setup_step(step: SetupStep) -> Href {
    match step {
        SetupStep::Cluster => crate::clusters(&Default::default()),
        SetupStep::Ensemble => crate::create(&Default::default()),
        SetupStep::Backups => crate::help_page("backups/portable.md#storage"),
        SetupStep::Receiver => crate::receivers(),
    }
}

/// Returns two segments of a path, after the first `skipped`. A missing one is empty.
fn segments(path: &str, skipped: usize) -> [&str; 2] {
    let mut segments = path.split('/').skip(1 + skipped);
    [segments.next().unwrap_or_default(), segments.next().unwrap_or_default()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn old_addresses_belong_to_their_new_area() {
        for (path, area) in [
            ("/", Some(Area::Fleet)),
            ("/ensembles/a/b/alerts", Some(Area::Fleet)),
            ("/alerts/rules", Some(Area::Problems)),
            ("/alerts/receivers", Some(Area::Settings)),
            ("/operations/0199c0de", Some(Area::Changes)),
            ("/search", None),
        ] {
            assert_eq!(Area::of(path), area, "{path}");
        }
    }

    #[test]
    fn tab_ignores_names_and_subpages() {
        for (path, tab) in [
            ("/ensembles/logs/logs/logs", Some(EnsembleTab::Overview)),
            ("/ensembles/a/b/c/", Some(EnsembleTab::Overview)),
            ("/ensembles/a/b/c/znodes/delete", Some(EnsembleTab::Znodes)),
            ("/ensembles/a/b/c/backups/znode", Some(EnsembleTab::Znodes)),
            ("/ensembles/a/b/c/restart", None),
            ("/operations/0199c0de", Some(EnsembleTab::Changes)),
        ] {
            assert_eq!(EnsembleTab::of(path), tab, "{path}");
        }
    }
}
