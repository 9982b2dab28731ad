//! Messages of the OpenSaola packages page.

use menagerie_model::opensaola::{ActionRow, PackageState};

pub struct PackageMessages {
    pub title: &'static str,
    pub note: &'static str,
    pub caption: fn(&str) -> String,
    pub package: &'static str,
    pub version: &'static str,
    pub state: &'static str,
    pub used_by: &'static str,
    pub state_label: fn(PackageState) -> &'static str,
    /// Explains a state. `None` for an enabled package.
    pub state_detail: fn(PackageState) -> Option<&'static str>,
    /// Warns that a failed package will disable the enabled one, whose name it takes.
    pub reinstall_warning: fn(&str) -> String,
    pub unused: &'static str,
    pub operators: &'static str,
    pub operators_note: &'static str,
    pub no_operators: &'static str,
    pub name: &'static str,
    pub baseline: &'static str,
    pub ready: fn(bool) -> &'static str,
    pub available: &'static str,
    pub runtime: &'static str,
    pub history: &'static str,
    pub history_note: &'static str,
    pub collected: &'static str,
    pub all_actions: &'static str,
    pub ensemble: &'static str,
    pub requested_at: &'static str,
    pub message: &'static str,
    pub pending: &'static str,
    /// Names a MiddlewareOperator that uses the package.
    pub operator: fn(&str) -> String,
    /// Takes the namespace in which Menagerie lacks permission to read the packages' Secrets.
    pub unreadable: fn(&str) -> String,
    pub unreadable_detail: &'static str,
    /// Shown for a cluster that has OpenSaola but no package.
    pub none: &'static str,
    /// Shown when packages exist but none is enabled.
    pub none_enabled: &'static str,
    pub no_platform: &'static str,
    pub no_platform_detail: &'static str,
}

impl PackageMessages {
    /// Returns the state that OpenSaola reports for an action, or `pending` if it has reported
    /// none.
    pub fn action_state(&self, action: &ActionRow) -> String {
        if action.state.is_empty() { self.pending.to_owned() } else { action.state.clone() }
    }
}
