//! Updates an ensemble to the enabled package, and cancels updates that OpenSaola cannot apply.

use std::sync::Arc;

use menagerie_core::{
    context::RequestContext,
    error::{Error, Result},
};
use menagerie_kubernetes::Cluster;
use menagerie_model::{
    EnsembleName, Verb, audit::AuditAction, error::AppError, opensaola::PackageUpdate,
    requests::direct_change::Effect,
};
use menagerie_view::requests::page::Submitted;
use serde_json::json;

use super::{OpenSaolaService, map_write_error, wait};
use crate::{
    admission::direct::{Handling, not_schedulable},
    audit::audited::{Change, ChangeOutcome},
    boxed,
};

/// The user's confirmation of a package update.
#[derive(Clone, Copy, Debug)]
pub struct UpdateConfirmation<'a> {
    /// Whether to cancel the pending update.
    pub cancel: bool,
    pub reason: &'a str,
    /// The resource version that the user reviewed. `None` accepts the current one.
    pub reviewed_version: Option<&'a str>,
}

impl OpenSaolaService {
    /// Plans a package update or, by default if one is stuck, its cancellation.
    pub fn plan_package_update(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        cancel: Option<bool>,
    ) -> Result<PackageUpdate> {
        cx.authorize(Verb::Upgrade, name)?;
        self.current_package_update(name, cancel)
    }

    /// Returns the plan together with what the policies say about it.
    #[boxed]
    pub async fn review_package_update(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        cancel: Option<bool>,
    ) -> Result<PackageUpdate> {
        let update = self.plan_package_update(cx, name, cancel)?;
        let policy = if cancel.unwrap_or(update.is_pending()) {
            None
        } else {
            self.admission.package_decision(name).await?
        };
        Ok(PackageUpdate { policy, ..update })
    }

    /// Plans the update of a request again. Fails unless it still leads from `from` to `to`.
    pub(crate) fn requested_package_update(
        &self,
        name: &EnsembleName,
        from: &str,
        to: &str,
    ) -> Result<PackageUpdate> {
        let update = self.current_package_update(name, Some(false))?;
        if update.blocker.is_some() || update.from != from || update.to != to {
            return Err(Error::new(
                AppError::PlanOutdated,
                format!("could not update ensemble `{name}` from `{from}` to `{to}`"),
            ));
        }
        Ok(update)
    }

    fn current_package_update(
        &self,
        name: &EnsembleName,
        cancel: Option<bool>,
    ) -> Result<PackageUpdate> {
        self.lookup.status_of(name)?;
        let cluster = self.lookup.cluster(&name.cluster)?;
        let current = cluster.ensemble_package(name).unwrap_or_default();
        let (to, version) = cluster.enabled_package().unwrap_or_default();
        let update = PackageUpdate {
            ensemble: name.clone(),
            from: current.package,
            to,
            version,
            pending_version: current.requested_version,
            message: current.error,
            blocker: None,
            observed_version: current.resource_version,
            policy: None,
        };
        let should_cancel = cancel.unwrap_or(update.is_pending());
        Ok(update.with_blocker(should_cancel))
    }

    /// Starts or cancels a package update, or files a request for it. Cancelling is a recovery, so
    /// no policy restricts it.
    #[boxed]
    pub async fn update_package(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        confirmation: UpdateConfirmation<'_>,
    ) -> Result<Submitted<ChangeOutcome>> {
        let action = audit_action(confirmation.cancel);
        let change = Change {
            action,
            reason: confirmation.reason,
            ensemble: Some(name),
            details: json!({}),
        };
        let update = self
            .audit
            .audit_refused_change(cx, &change, self.validate_package_update(cx, name, confirmation))
            .await?;
        let UpdateConfirmation { cancel, reason, .. } = confirmation;
        let decision = if cancel { None } else { self.admission.package_decision(name).await? };
        match self.admission.admit_change(cx, &change, decision.as_ref()).await? {
            Handling::Run => {
                self.apply_package_update(cx, update, cancel, reason).await.map(Submitted::Started)
            }
            Handling::Request if cancel => Err(not_schedulable("withdrawing an update")),
            Handling::Request => {
                let effect = Effect::UpdatePackage { from: update.from, to: update.to };
                self.admission
                    .request_effect(cx, name, effect, decision.as_ref(), reason, None)
                    .await
            }
        }
    }

    pub(crate) async fn apply_package_update(
        &self,
        cx: &RequestContext,
        update: PackageUpdate,
        cancel: bool,
        reason: &str,
    ) -> Result<ChangeOutcome> {
        let name = update.ensemble.clone();
        let details =
            json!({"from": update.from, "to": update.to, "asked": update.pending_version});
        let change =
            Change { action: audit_action(cancel), reason, ensemble: Some(&name), details };
        self.audit
            .run_audited(cx, &change, execute(self.lookup.cluster(&name.cluster)?, update, cancel))
            .await
    }

    fn validate_package_update(
        &self,
        cx: &RequestContext,
        name: &EnsembleName,
        confirmation: UpdateConfirmation<'_>,
    ) -> Result<PackageUpdate> {
        let update = self.plan_package_update(cx, name, Some(confirmation.cancel))?;
        let message = || format!("could not change the package of ensemble `{name}`");
        if let Some(blocker) = update.blocker.clone() {
            return Err(Error::new(AppError::PackageBlocked { blocker }, message()));
        }
        // Cancelling stays possible, because the stuck update may be what blocks the operation.
        if !confirmation.cancel
            && let Some(operation) = self.lookup.running_operation(name)
        {
            return Err(Error::new(AppError::Busy { operation }, message()));
        }
        if confirmation
            .reviewed_version
            .is_some_and(|reviewed_version| reviewed_version != update.observed_version)
        {
            return Err(Error::new(AppError::PlanOutdated, message()));
        }
        Ok(update)
    }
}

const fn audit_action(cancel: bool) -> AuditAction {
    if cancel { AuditAction::CancelPackageUpdate } else { AuditAction::UpdatePackage }
}

async fn execute(
    cluster: Arc<Cluster>,
    update: PackageUpdate,
    cancel: bool,
) -> Result<ChangeOutcome> {
    let version = if cancel { None } else { Some(update.version.as_str()) };
    let result =
        cluster.request_package_update(&update.ensemble, version, &update.observed_version).await;
    result.map_err(|error| map_write_error(&cluster, &update.from, error))?;
    match version {
        Some(version) => wait::until_updated(&cluster, &update.ensemble, version).await,
        None => wait::until_cancelled(&cluster, &update.ensemble).await,
    }
}
