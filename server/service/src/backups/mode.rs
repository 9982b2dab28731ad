//! Decides which backups an ensemble gets, and lets its administrators turn them on.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, Verb,
    access::Scope,
    actions::restore::EXEC,
    audit::AuditAction,
    backups::{
        BackupBlocker,
        mode::{BackupKinds, BackupMode, Coverage},
    },
    form_field::Field,
    name::is_temporary,
    self_service::policy::enclosing_scopes,
};
use menagerie_store::AuditIntent;
use serde_json::{Value, json};

use super::{BackupService, blocked};
use crate::{access::validate::not_offered, boxed, input::validate_optional_reason};

impl BackupService {
    #[boxed]
    pub async fn get_backup_coverage(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
    ) -> Result<Coverage> {
        cx.authorize(Verb::View, name)?;
        self.lookup.status_of(name)?;
        self.refresh_modes().await?;
        Ok(self.coverage(name))
    }

    /// Returns what [`Self::save_backup_mode`] would lead to.
    #[boxed]
    pub async fn plan_backup_mode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mode: &str,
    ) -> Result<Coverage> {
        cx.authorize(Verb::Admin, name)?;
        let key = mode.trim();
        let own = BackupMode::parse_own(key).map_err(|_| not_offered(Field::Mode, key))?;
        let current = self.get_backup_coverage(cx, name).await?;
        if !current.has_storage {
            return Err(blocked(BackupBlocker::NoStorage));
        }
        if current.is_fixed && own.is_some() {
            return Err(blocked(BackupBlocker::ModeNotAllowed));
        }
        Ok(Coverage { own, ..current })
    }

    /// Sets an ensemble's own mode. Stored backups stay if that turns backups off. The reason may
    /// be empty.
    #[boxed]
    pub async fn save_backup_mode(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        mode: &str,
        reason: &str,
    ) -> Result<Coverage> {
        let planned = self.plan_backup_mode(cx, name, mode).await?;
        let reason = validate_optional_reason(reason)?;
        let before = self.cache.modes.borrow().ensembles.get(name).copied();
        if before != planned.own {
            let intent = AuditIntent::new(cx, AuditAction::SetBackupMode, self.clock.now())
                .with_ensemble(name)
                .with_reason(reason)
                .with_change(Some(audit_state(before)), Some(audit_state(planned.own)));
            self.store.save_backup_mode(name, planned.own, &intent).await?;
            // The change is committed. If this refresh fails, the background task catches up.
            self.refresh_modes().await.ok_or_warn("could not reload the backup modes");
        }
        Ok(planned)
    }

    pub(super) async fn refresh_modes(&self) -> Result<()> {
        // Otherwise a slow read could replace the result of a later one.
        let _turn = self.cache.reading_modes.lock().await;
        self.cache.modes.send_replace(Arc::new(self.store.backup_modes().await?));
        Ok(())
    }

    /// Returns the coverage as of the last refresh.
    pub(super) fn coverage(&self, name: &EnsembleName) -> Coverage {
        if self.archive.is_none() || is_temporary(name) {
            return Coverage::default();
        }
        let config = &self.config.backup;
        let covers = |scopes: &[Scope]| scopes.iter().any(|scope| scope.covers(name));
        let exact = covers(&config.exact.ensembles) && name.kind().has_pods();
        let is_fixed = !covers(&config.allow_modes);
        let modes = if is_fixed { Arc::default() } else { self.cache.modes.borrow().clone() };
        let scopes = if modes.policies.is_empty() {
            Vec::new()
        } else {
            enclosing_scopes(&Scope::Ensemble(name.clone()))
        };
        let policies = scopes
            .into_iter()
            .filter_map(|scope| modes.policies.get(&scope).map(|mode| (scope, *mode)));
        Coverage {
            has_storage: true,
            configured: BackupKinds {
                portable: covers(&config.ensembles) || self.follows_host(name),
                exact,
                logs: exact && covers(&config.exact.ship_logs),
            },
            is_fixed,
            policy: policies.max_by_key(|(_, mode)| *mode),
            own: modes.ensembles.get(name).copied(),
            may_read_files: self.may_read_files(name),
            lacks_pods: !name.kind().has_pods(),
        }
    }

    /// Returns whether this is a tenant that gets backups because its shared ensemble does.
    fn follows_host(&self, name: &EnsembleName) -> bool {
        self.lookup.tenant_of(name).is_some_and(|tenant| self.coverage(&tenant.host).kinds().any())
    }

    /// Returns whether a portable backup may be stored on request, although none may be scheduled.
    pub(crate) fn can_save(&self, name: &EnsembleName) -> bool {
        self.coverage(name).has_storage
    }

    pub(super) fn may_read_files(&self, name: &EnsembleName) -> Option<bool> {
        if !name.kind().has_pods() {
            return Some(false);
        }
        let cluster = self.clusters.find(&name.cluster)?;
        if cluster.has_permissions(&[EXEC], &name.namespace) {
            return Some(true);
        }
        let is_refused = !cluster.missing_permissions(&[EXEC], &name.namespace).is_empty();
        if is_refused { Some(false) } else { None }
    }

    /// Returns whether a policy or an administrator has turned on the backups of any ensemble.
    pub(super) fn has_any_mode(&self) -> bool {
        let modes = self.cache.modes.borrow();
        !modes.ensembles.is_empty() || !modes.policies.is_empty()
    }
}

fn audit_state(mode: Option<BackupMode>) -> Value {
    json!({ "mode": mode.map_or(BackupMode::INHERITED, <&str>::from) })
}
