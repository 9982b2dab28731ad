//! Messages of the page that shows an ensemble's settings.

pub struct SettingsMessages {
    pub zookeeper: &'static str,
    pub volumes: &'static str,
    pub security: &'static str,
    pub change: &'static str,
    /// Takes the value that applies while a setting isn't set.
    pub default: fn(&str) -> String,
    pub reported: &'static str,
    pub unmanaged: &'static str,
    pub open_yaml: &'static str,
    pub no_claims: &'static str,
}
