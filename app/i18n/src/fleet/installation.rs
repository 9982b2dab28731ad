//! Messages of the first page of the settings.

use menagerie_view::fleet::installation::SettingsSection;

pub struct InstallationMessages {
    /// Says what a section is for.
    pub section: fn(SettingsSection) -> &'static str,
    pub from_file: &'static str,
    pub backups: &'static str,
    pub no_storage: &'static str,
    pub change_backups: &'static str,
    pub versions: &'static str,
    pub add_version: &'static str,
}
