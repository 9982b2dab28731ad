//! Describes the installation itself: which settings a user has, what is left to set up, and what
//! the configuration file says.

use menagerie_core::{config::BackupConfig, context::RequestContext};
use menagerie_model::{
    Verb,
    access::{Rights, Scope},
    timestamp::DAY,
};
use menagerie_view::fleet::installation::{
    BackupSettings, Checklist, InstallationPage, SettingsSection, SetupStep,
};

use super::FleetService;

/// For how long the fleet's page shows the checklist. An installation may have reasons to skip a
/// step.
const NEW_FOR_MS: i64 = 14 * DAY;

impl FleetService {
    pub fn get_installation(&self, cx: &RequestContext) -> InstallationPage {
        let rights = cx.rights();
        let is_admin = rights.may_everywhere(Verb::Admin);
        let has_ensembles = !self.visible_statuses(&rights.scopes(Verb::View)).is_empty();
        InstallationPage {
            sections: self.settings_sections(&rights),
            checklist: if is_admin { self.checklist(has_ensembles) } else { Vec::new() },
            backups: is_admin.then(|| BackupSettings {
                has_storage: self.backups.is_enabled(),
                values: backup_values(&self.config.backup),
            }),
            versions: rights.may_somewhere(Verb::View).then(|| self.config.versions.clone()),
        }
    }

    pub(super) fn settings_sections(&self, rights: &Rights) -> Vec<SettingsSection> {
        let is_admin = rights.may_somewhere(Verb::Admin);
        let sections = [
            (SettingsSection::Clusters, rights.may_everywhere(Verb::Admin)),
            (SettingsSection::Addresses, rights.may_everywhere(Verb::Admin)),
            (SettingsSection::Teams, rights.may_somewhere(Verb::View)),
            (SettingsSection::Accounts, is_admin),
            (SettingsSection::OwnAccess, !is_admin),
            (SettingsSection::Receivers, rights.may_somewhere(Verb::Configure)),
            (SettingsSection::Packages, self.has_opensaola(&rights.scopes(Verb::View))),
        ];
        sections
            .into_iter()
            .filter_map(|(section, is_offered)| is_offered.then_some(section))
            .collect()
    }

    /// Returns whether OpenSaola is installed on a cluster that overlaps one of `scopes`.
    pub(super) fn has_opensaola(&self, scopes: &[Scope]) -> bool {
        let is_visible = |cluster: &str| {
            scopes
                .iter()
                .any(|scope| scope.intersect(&Scope::Cluster(cluster.to_owned())).is_some())
        };
        self.clusters.iter().any(|cluster| cluster.has_opensaola() && is_visible(cluster.name()))
    }

    pub(super) fn is_new_installation(&self) -> bool {
        self.notes.installed_at.get().is_some_and(|at| self.clock.now() < at.plus_ms(NEW_FOR_MS))
    }

    pub(super) fn checklist(&self, has_ensembles: bool) -> Checklist {
        let backup = &self.config.backup;
        let is_turned_on = !backup.ensembles.is_empty() || self.backups.may_have_exact_backups();
        let steps = [
            (SetupStep::Cluster, self.clusters.iter().next().is_some() || has_ensembles),
            (SetupStep::Ensemble, has_ensembles),
            (SetupStep::Backups, self.backups.is_enabled() && is_turned_on),
            (SetupStep::Receiver, !self.alerts.receivers().current().entries.is_empty()),
        ];
        if steps.iter().all(|(_, is_done)| *is_done) { Vec::new() } else { steps.into() }
    }
}

fn backup_values(config: &BackupConfig) -> Vec<(String, String)> {
    let mut values = Vec::new();
    if let Some(folder) = &config.folder {
        values.push(("folder", folder.display().to_string()));
    }
    if let Some(s3) = &config.s3 {
        // The path or the query of an endpoint could hold a secret.
        let host = s3
            .url()
            .unwrap_or_default()
            .map(|url| url.origin().ascii_serialization())
            .unwrap_or_default();
        values.extend([
            ("s3.endpoint", host),
            ("s3.bucket", s3.bucket.clone()),
            ("s3.prefix", s3.prefix.clone()),
        ]);
    }
    if let Some(gcs) = &config.gcs {
        values.extend([("gcs.bucket", gcs.bucket.clone()), ("gcs.prefix", gcs.prefix.clone())]);
    }
    if let Some(azure) = &config.azure {
        values.extend([
            ("azure.account", azure.account.clone()),
            ("azure.container", azure.container.clone()),
            ("azure.prefix", azure.prefix.clone()),
        ]);
    }
    values.extend([
        ("ensembles", join_scopes(&config.ensembles)),
        ("every_hours", config.every_hours.to_string()),
        ("keep", config.keep.to_string()),
        ("exact.ensembles", join_scopes(&config.exact.ensembles)),
        ("exact.ship_logs", join_scopes(&config.exact.ship_logs)),
        ("exact.ship_every_s", config.exact.ship_every_s.to_string()),
    ]);
    values.into_iter().map(|(key, value)| (format!("backup.{key}"), value)).collect()
}

fn join_scopes(scopes: &[Scope]) -> String {
    scopes.iter().map(Scope::to_string).collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn backup_values_name_the_bucket_but_no_credential() {
        let s3 = serde_json::json!({
            "endpoint": "https://s3.example:9000/?token=hunter2",
            "bucket": "backups",
            "access_key_id": "hunter2",
            "secret_access_key": "hunter2",
        });
        let config =
            serde_json::from_value(serde_json::json!({ "s3": s3, "exact": { "key": "hunter2" } }))
                .unwrap();
        let values = format!("{:?}", backup_values(&config));
        assert!(values.contains(r#"("backup.s3.endpoint", "https://s3.example:9000"), ("backup.s3.bucket", "backups")"#), "{values}");
        assert!(!values.contains("hunter2"), "{values}");
    }
}
