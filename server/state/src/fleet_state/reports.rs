//! Records what tasks have read from an ensemble, apart from its polls.

use std::sync::Arc;

use menagerie_core::observed::{CommittedConfig, TenantReport};
use menagerie_model::{EnsembleName, MyId, Timestamp, Uid, ensemble::client_problem::ClientReport};

use super::FleetState;

impl FleetState {
    /// Records the voting view that a member has just reported.
    pub fn set_voting_view(&self, name: &EnsembleName, view: Vec<MyId>, now: Timestamp) {
        let is_known = self.write(|ensembles| {
            let Some(entry) = ensembles.get_mut(name) else { return false };
            entry.reported.voting_view = Some((now, view));
            true
        });
        if is_known {
            self.refresh(name, now);
        }
    }

    /// Replaces what was measured about the clients of the ensemble with this UID.
    pub fn set_client_reports(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        reports: Vec<ClientReport>,
        now: Timestamp,
    ) {
        let has_changed = self.write(|ensembles| {
            let Some(entry) = ensembles.get_mut(name) else { return false };
            if entry.observed.uid != *uid || entry.reported.clients == reports {
                return false;
            }
            entry.reported.clients = reports;
            true
        });
        if has_changed {
            self.refresh(name, now);
        }
    }

    /// Replaces the result of the last check of the tenant with this UID.
    pub fn set_tenant_report(
        &self,
        name: &EnsembleName,
        uid: &Uid,
        report: TenantReport,
        now: Timestamp,
    ) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name).filter(|entry| entry.observed.uid == *uid)
            {
                entry.reported.tenant = Some(report);
            }
        });
        self.refresh(name, now);
    }

    /// Records the committed configuration that was just read. It determines which members belong
    /// to the ensemble.
    pub fn set_config(&self, name: &EnsembleName, config: CommittedConfig, now: Timestamp) {
        let changed = self.write(|ensembles| ensembles.apply_config(name, config));
        self.refresh_or_remove(changed, now);
    }

    /// Returns the hosts in the committed configuration. Empty if it hasn't been read.
    pub fn server_hosts(&self, name: &EnsembleName) -> Vec<String> {
        self.read(|ensembles| {
            let config = ensembles.get(name).and_then(|entry| entry.reported.config.as_ref());
            config
                .map(|config| config.servers().map(|(_, host, _)| host.to_owned()).collect())
                .unwrap_or_default()
        })
    }

    /// Records whether the package's publicly known default password gives super-user access to an
    /// ensemble.
    pub fn set_default_login_works(&self, name: &EnsembleName, works: bool, now: Timestamp) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name) {
                Arc::make_mut(&mut entry.observed).default_password_works = Some(works);
            }
        });
        self.refresh(name, now);
    }

    /// Records whether the settings of an ensemble created by Menagerie leave the AdminServer's
    /// snapshot endpoint open.
    pub fn set_snapshots_open(&self, name: &EnsembleName, is_open: bool, now: Timestamp) {
        self.write(|ensembles| {
            if let Some(entry) = ensembles.get_mut(name) {
                Arc::make_mut(&mut entry.observed).startup.snapshots_open = is_open;
            }
        });
        self.refresh(name, now);
    }
}
