//! Runs the steps of the operations that change tenants.
//!
//! Every step looks first, and writes only what is missing. A step that fails is repeated until a
//! user aborts it, and needs no permission of its requester, so that no tenant stays half-made.

use std::time::Duration;

use menagerie_core::{
    error::{Error, LogError, Result},
    observed::TenantReport,
};
use menagerie_engine::work::{StepError, StepResult, Work};
use menagerie_kubernetes::{TenantSecret, WriteError};
use menagerie_model::{
    EnsembleName, Uid,
    actions::data::{
        DataStep,
        tenants::{TenantIntent, TenantStep},
    },
    ensemble::security::{TLS_PORT, tls_service},
    error::AppError,
    plan::Step,
    tenants::{Tenant, TenantBlocker, TenantFailure, TenantStage},
};
use menagerie_store::StoredTenant;
use menagerie_zookeeper::znodes::Write;
use tracing::warn;

use super::{TenantService, blocked, progress::Walks};
use crate::{boxed, znodes::chroot::SharedTree};

const LISTING_DELAY: Duration = Duration::from_secs(1);
const RETRY_DELAY: Duration = Duration::from_secs(10);
/// Each failed backup reads the tree again, and leaves a record.
const BACKUP_RETRY_DELAY: Duration = Duration::from_secs(10 * 60);

impl TenantService {
    #[boxed]
    pub async fn run_step(&self, work: &Work, step: TenantStep) -> StepResult {
        // The last step has ended the change, and its engine has died before it could record that.
        let Some(stored) = self.find_changing(work).await.map_err(retry)? else { return Ok(()) };
        let tenant = &stored.tenant;
        if self.lookup.tenant_of(&tenant.name).as_deref() != Some(tenant) {
            self.refresh_tenants().await.map_err(retry)?;
        }
        if self.lookup.tenant_of(&tenant.name).is_none() {
            return Err(StepError::Wait { delay: LISTING_DELAY, cause: None });
        }
        let result = match Box::pin(self.take_step(work, &stored, step)).await {
            Err(error) if error.kind == AppError::CannotRecord => return Err(retry(error)),
            result => result,
        };
        let failure = result.as_ref().err().map(|error| to_failure(step, error));
        let last = work.plan.steps.last().map(|planned| &planned.step);
        if failure.is_none() && last == Some(&Step::Data(DataStep::Tenant(step))) {
            self.store.finish_tenant_change(&work.lease).await.map_err(retry)?;
            self.changed.notify_one();
        } else if failure != tenant.failure {
            self.store.set_tenant_failure(&work.lease, failure).await.map_err(retry)?;
            self.changed.notify_one();
        }
        result.map_err(|error| {
            warn!(
                ensemble = %tenant.name,
                error = error.chain(),
                "could not change a tenant, and will try again"
            );
            let failure = to_failure(step, &error);
            let cause = match error.kind {
                kind @ AppError::TenantBlocked { .. } => kind,
                _ => AppError::TenantBlocked { blocker: TenantBlocker::StepFails { failure } },
            };
            let delay =
                if failure == TenantFailure::Backup { BACKUP_RETRY_DELAY } else { RETRY_DELAY };
            StepError::Wait { delay, cause: Some(Box::new(cause)) }
        })
    }

    /// Takes back an aborted resize, and a deletion that hasn't saved the znodes yet. Any other
    /// tenant gets a finding, and can be deleted.
    #[boxed]
    pub async fn clean_up(&self, work: &Work, intent: &TenantIntent) -> StepResult {
        let Some(stored) = self.find_changing(work).await.map_err(retry)? else { return Ok(()) };
        let tenant = &stored.tenant;
        let may_be_frozen =
            tenant.stage == TenantStage::Deleting && stored.owns_znodes && !stored.is_saved;
        let is_ready = may_be_frozen || tenant.stage == TenantStage::Ready;
        let quota = intent.earlier_quota.unwrap_or(tenant.quota);
        let is_held =
            self.store.abandon_tenant_change(&work.lease, is_ready, quota).await.map_err(retry)?;
        self.changed.notify_one();
        if is_held && is_ready {
            // An outage must not keep the operation open. The tenant's check catches up later.
            let stored = StoredTenant { tenant: Tenant { quota, ..tenant.clone() }, ..stored };
            Box::pin(self.provide_znodes(work, &stored))
                .await
                .ok_or_warn("could not take back the change of a tenant");
        }
        Ok(())
    }

    async fn find_changing(&self, work: &Work) -> Result<Option<StoredTenant>> {
        let stored = self.store.tenants(Some(&work.plan.uid)).await?.pop();
        Ok(stored.filter(|stored| stored.operation.as_ref() == Some(&work.lease.operation)))
    }

    async fn take_step(&self, work: &Work, stored: &StoredTenant, step: TenantStep) -> Result<()> {
        let tenant = &stored.tenant;
        match step {
            TenantStep::WriteZnodes => self.provide_znodes(work, stored).await,
            TenantStep::WriteSecret => self.provide_secret(tenant).await,
            TenantStep::SignIn => self.sign_in(tenant).await,
            TenantStep::Save | TenantStep::DeleteZnodes | TenantStep::Revoke
                if self.is_host_gone(tenant) =>
            {
                Ok(())
            }
            TenantStep::Save if !stored.owns_znodes => Ok(()),
            TenantStep::Save => {
                if stored.is_saved {
                    // A second backup would lack what has been deleted since the first.
                    if !self.may_have_unsaved_writes(work, tenant).await? {
                        return Ok(());
                    }
                    if !self.store.mark_tenant_unsaved(&work.lease).await? {
                        return Err(blocked(TenantBlocker::WrongStage));
                    }
                }
                let tree = self.open_host(tenant).await?;
                let saving = Box::pin(self.freeze_and_save(&tree, tenant));
                self.with_progress(work, &tree, tenant, Walks::FreezeAndSave, saving).await?;
                self.advance(work).await
            }
            TenantStep::DeleteZnodes | TenantStep::Revoke => self.remove_znodes(work, stored).await,
            TenantStep::DeleteSecret => self.delete_secret(tenant).await,
        }
    }

    /// Returns whether a restore of the shared ensemble has let the clients back in since an
    /// aborted deletion saved the znodes. One that Menagerie resumes follows its restore at once.
    async fn may_have_unsaved_writes(&self, work: &Work, tenant: &Tenant) -> Result<bool> {
        if self.store.operation_requester(&work.lease.operation).await?.is_none() {
            return Ok(false);
        }
        self.open_host(tenant).await?.admits_clients(&tenant.chroot).await
    }

    pub(super) fn is_host_gone(&self, tenant: &Tenant) -> bool {
        self.observed_host(tenant).is_none() && self.lookup.would_list(&tenant.host)
    }

    async fn open_host(&self, tenant: &Tenant) -> Result<SharedTree> {
        self.observed_host(tenant).ok_or_else(|| blocked(TenantBlocker::NotShared))?;
        self.znodes.open_shared_tree(&tenant.host).await
    }

    /// Returns whether the chroot, the quota or the Secret is missing or outdated, as after a
    /// restore, a rotation or an aborted deletion.
    pub(super) async fn needs_refresh(&self, tenant: &Tenant) -> Result<bool> {
        let tree = self.znodes.open_shared_tree(&tenant.host).await?;
        Ok(tree.is_frozen(&tenant.chroot).await?
            || !self.missing_writes(&tree, tenant).await?.is_empty()
            || self.outdated_secret(tenant).await?.is_some())
    }

    /// Returns a tenant with one of these users whose Secret isn't known to have the newer of two
    /// passwords.
    pub(crate) async fn find_outdated_secret(
        &self,
        host_uid: &Uid,
        users: &[String],
    ) -> Option<EnsembleName> {
        for row in self
            .rows_on(host_uid)
            .into_iter()
            .filter(|row| row.is_rotating && users.contains(&row.tenant.user))
        {
            // After an aborted rotation, the Secret rightly has the older one.
            let security = self.security_of(&row.tenant.host);
            let newer =
                security.template.users.get(&row.tenant.user).map(|passwords| passwords.current);
            if security.usable_password(&row.tenant.user) != newer
                || !matches!(self.outdated_secret(&row.tenant).await, Ok(None))
            {
                return Some(row.tenant.name);
            }
        }
        None
    }

    /// Only a creation does this. Later, a tenant may have locked itself out, which must not hold
    /// up a new quota or password.
    async fn sign_in(&self, tenant: &Tenant) -> Result<()> {
        let read = self.znodes.read_as_tenant(&tenant.name).await;
        let used = read.map_err(|error| error.into_error(&tenant.name, &tenant.chroot))?;
        let report = TenantReport { used, ..TenantReport::default() };
        self.state.set_tenant_report(&tenant.name, &tenant.uid, report, self.clock.now());
        Ok(())
    }

    async fn provide_znodes(&self, work: &Work, stored: &StoredTenant) -> Result<()> {
        let tenant = &stored.tenant;
        let tree = self.open_host(tenant).await?;
        let writes = self.missing_writes(&tree, tenant).await?;
        if stored.owns_znodes {
            if !self.is_losing_data(&tenant.host) {
                tree.thaw(&tenant.chroot).await?;
            }
            return tree.write(&writes).await;
        }
        // Only Menagerie knows the user yet, so an ACL that names it is from an earlier attempt. A
        // chroot that appears later fails the writes.
        if !stored.adopts
            && tree.acl(&tenant.chroot).await?.is_some_and(|acl| !acl.contains(&tenant.acl_entry()))
        {
            return Err(blocked(TenantBlocker::PathTaken));
        }
        tree.write(&writes).await?;
        tree.clear_below_quota(&tenant.chroot).await?;
        if stored.adopts {
            let granting = tree.grant_existing_znodes(tenant);
            self.with_progress(work, &tree, tenant, Walks::Grant, granting).await?;
        }
        self.advance(work).await
    }

    /// A restore, or an abort of the change that shares the ensemble, can leave its root open too.
    async fn missing_writes(&self, tree: &SharedTree, tenant: &Tenant) -> Result<Vec<Write>> {
        let closing = if self.security_of(&tenant.host).is_shared() {
            tree.closing_writes().await?
        } else {
            Vec::new()
        };
        Ok([closing, tree.missing_writes(tenant).await?].concat())
    }

    async fn provide_secret(&self, tenant: &Tenant) -> Result<()> {
        let Some(content) = self.outdated_secret(tenant).await? else { return Ok(()) };
        self.lookup
            .cluster(&tenant.name.cluster)?
            .write_tenant_secret(tenant, &content)
            .await
            .map_err(secret_error)
    }

    /// Returns what the Secret should hold, unless it does. That is the newest password that every
    /// member accepts.
    async fn outdated_secret(&self, tenant: &Tenant) -> Result<Option<TenantSecret>> {
        let host = &tenant.host;
        let cluster = self.lookup.cluster(&host.cluster)?;
        let security = self.security_of(host);
        let (Some(generation), Some(endpoint)) = (
            security.usable_password(&tenant.user),
            self.lookup.status_of(host)?.client_endpoint.clone(),
        ) else {
            return Err(Error::internal(format!(
                "could not find the login of `{}`, or the Service of `{host}`",
                tenant.name
            )));
        };
        let ca = match security.template.certificate_source() {
            Some(source) if security.all().all(|each| each.tls.is_some()) => {
                cluster.read_ca(host, source).await.map_err(secret_error)?
            }
            _ => None,
        };
        let content = TenantSecret {
            connect_string: format!("{endpoint}{}", tenant.chroot),
            login: generation.login(&tenant.user),
            password: cluster
                .read_sasl_password(host, &tenant.user, generation)
                .await
                .map_err(secret_error)?,
            tls: ca.map(|ca| {
                (
                    format!(
                        "{}.{}.svc:{TLS_PORT}{}",
                        tls_service(&host.name),
                        host.namespace,
                        tenant.chroot
                    ),
                    ca,
                )
            }),
        };
        if cluster.has_tenant_secret(tenant, &content).await.map_err(secret_error)? {
            return Ok(None);
        }
        Ok(Some(content))
    }

    async fn remove_znodes(&self, work: &Work, stored: &StoredTenant) -> Result<()> {
        let tenant = &stored.tenant;
        let tree = self.open_host(tenant).await?;
        if !stored.owns_znodes {
            tree.thaw(&tenant.chroot).await?;
            return self
                .with_progress(work, &tree, tenant, Walks::Revoke, tree.revoke(tenant))
                .await;
        }
        // The step before skips the backup if it takes the shared ensemble for gone.
        if !stored.is_saved {
            self.freeze_and_save(&tree, tenant).await?;
            self.advance(work).await?;
        }
        let total = self.state.statuses.find(&tenant.name).and_then(|row| row.status.znodes);
        tree.delete(&tenant.chroot, work, total).await
    }

    async fn delete_secret(&self, tenant: &Tenant) -> Result<()> {
        let cluster = self.lookup.cluster(&tenant.name.cluster)?;
        cluster.delete_tenant_secret(tenant).await.map_err(secret_error)
    }

    async fn advance(&self, work: &Work) -> Result<()> {
        if self.store.advance_tenant(&work.lease).await? {
            Ok(())
        } else {
            Err(blocked(TenantBlocker::WrongStage))
        }
    }
}

fn to_failure(step: TenantStep, error: &Error) -> TenantFailure {
    match (step, &error.kind) {
        (_, AppError::TenantBlocked { blocker: TenantBlocker::PathTaken }) => {
            TenantFailure::PathTaken
        }
        (TenantStep::WriteSecret | TenantStep::DeleteSecret, _) => TenantFailure::Secret,
        // An election must not hold up a deletion for as long as a failed backup does.
        (
            TenantStep::Save,
            AppError::EnsembleUnreachable { .. }
            | AppError::TenantBlocked { blocker: TenantBlocker::NotShared },
        ) => TenantFailure::Znodes,
        (TenantStep::Save, _) => TenantFailure::Backup,
        _ => TenantFailure::Znodes,
    }
}

/// Keeps an error of Postgres from ending the operation.
fn retry(error: impl Into<Error>) -> StepError {
    let error: Error = error.into();
    warn!(error = error.chain(), "could not record the change of a tenant, and will try again");
    StepError::Wait { delay: RETRY_DELAY, cause: Some(Box::new(error.kind)) }
}

fn secret_error(error: WriteError) -> Error {
    Error::new(
        AppError::KubernetesRefused { message: error.to_string() },
        "could not read or write the Secret of a tenant",
    )
    .with_source(error)
}
