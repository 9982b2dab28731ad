//! Makes the recorded change of a tenant.
//!
//! Every step looks first, and writes only what is missing. So another replica can start over once
//! the claim of a dead one has expired.

use std::time::Duration;

use menagerie_core::{
    error::{Error, LogError, Result},
    observed::TenantReport,
};
use menagerie_kubernetes::{TenantSecret, WriteError};
use menagerie_model::{
    EnsembleName, Uid,
    ensemble::security::{TLS_PORT, tls_service},
    error::AppError,
    tenants::{Tenant, TenantBlocker, TenantFailure, TenantStage},
    timestamp::MINUTE,
};
use menagerie_store::StoredTenant;
use menagerie_zookeeper::znodes::Write;
use tracing::warn;
use uuid::Uuid;

use super::{TenantService, blocked};
use crate::{boxed, claim::renew_until_lost, znodes::chroot::SharedTree};

const CLAIM_MS: i64 = 15_000;
const RENEWAL_TIMEOUT: Duration = Duration::from_secs(8);
const RETRY_DELAY_MS: i64 = 10_000;
/// Each failed backup reads the tree again, and leaves a record.
const BACKUP_RETRY_DELAY_MS: i64 = 10 * MINUTE;

/// This replica's hold on one change.
#[derive(Clone, Copy)]
struct Claim {
    id: Uuid,
    /// The change's audit row.
    change: i64,
}

type StepResult = Result<(), (TenantFailure, Error)>;

impl TenantService {
    /// Claims a tenant, makes its open change, and records the result. Does nothing if another
    /// replica has it.
    #[boxed]
    pub async fn run_change(&self, uid: &Uid) -> Result<()> {
        let (id, now) = (Uuid::now_v7(), self.clock.now());
        let Some(stored) = self.store.claim_tenant(uid, id, now, now.plus_ms(CLAIM_MS)).await?
        else {
            return Ok(());
        };
        let Some(claim) = stored.open_change.map(|change| Claim { id, change }) else {
            return Ok(());
        };
        let work = async {
            if stored.tenant.stage == TenantStage::Deleting {
                self.remove(&stored, claim).await
            } else {
                self.provide(&stored, claim).await
            }
        };
        let result = tokio::select! {
            result = Box::pin(work) => Some(result),
            () = self.renew_claim(claim) => None,
        };
        let failure = match result {
            Some(Ok(()))
                if self.store.finish_tenant_change(id, claim.change, self.clock.now()).await? =>
            {
                self.changed.notify_one();
                return Ok(());
            }
            Some(Err((failure, error))) => {
                warn!(
                    ensemble = %stored.tenant.name,
                    error = error.chain(),
                    "could not change a tenant, and will try again"
                );
                Some(failure)
            }
            Some(Ok(())) | None => None,
        };
        let delay_ms = if failure == Some(TenantFailure::Backup) {
            BACKUP_RETRY_DELAY_MS
        } else {
            RETRY_DELAY_MS
        };
        self.store
            .release_tenant(id, claim.change, failure, self.clock.now().plus_ms(delay_ms))
            .await?;
        self.changed.notify_one();
        Ok(())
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

    /// Returns once the claim has ended, or another change has replaced this one.
    async fn renew_claim(&self, claim: Claim) {
        let renew = || async {
            let renewal = self.store.renew_tenant_claim(
                claim.id,
                claim.change,
                self.clock.now().plus_ms(CLAIM_MS),
            );
            renewal.await.ok_or_warn("could not renew the claim of a tenant")
        };
        renew_until_lost(RENEWAL_TIMEOUT, renew).await;
    }

    #[expect(clippy::result_large_err, reason = "it is returned once for a whole change")]
    async fn provide(&self, stored: &StoredTenant, claim: Claim) -> StepResult {
        let tenant = &stored.tenant;
        self.provide_znodes(stored, claim).await.map_err(|error| match error.kind {
            AppError::TenantBlocked { blocker: TenantBlocker::PathTaken } => {
                (TenantFailure::PathTaken, error)
            }
            _ => (TenantFailure::Znodes, error),
        })?;
        self.provide_secret(tenant).await.map_err(|error| (TenantFailure::Secret, error))?;
        // Later, a tenant may have locked itself out, which must not hold up a new quota or
        // password.
        if tenant.stage == TenantStage::Creating {
            let read = self.znodes.read_as_tenant(&tenant.name).await;
            let used = read.map_err(|error| {
                (TenantFailure::Znodes, error.into_error(&tenant.name, &tenant.chroot))
            })?;
            self.state.set_tenant_report(
                &tenant.name,
                &tenant.uid,
                TenantReport { used, ..TenantReport::default() },
                self.clock.now(),
            );
        }
        Ok(())
    }

    async fn provide_znodes(&self, stored: &StoredTenant, claim: Claim) -> Result<()> {
        let tenant = &stored.tenant;
        self.observed_host(tenant).ok_or_else(|| blocked(TenantBlocker::NotShared))?;
        let tree = self.znodes.open_shared_tree(&tenant.host).await?;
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
            tree.grant_existing_znodes(tenant).await?;
        }
        self.advance(claim).await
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

    #[expect(clippy::result_large_err, reason = "it is returned once for a whole change")]
    async fn remove(&self, stored: &StoredTenant, claim: Claim) -> StepResult {
        let tenant = &stored.tenant;
        let is_host_gone =
            self.observed_host(tenant).is_none() && self.lookup.would_list(&tenant.host);
        if !is_host_gone {
            let of_znodes = |error| (TenantFailure::Znodes, error);
            self.observed_host(tenant)
                .ok_or_else(|| of_znodes(blocked(TenantBlocker::NotShared)))?;
            let tree = self.znodes.open_shared_tree(&tenant.host).await.map_err(of_znodes)?;
            if stored.owns_znodes {
                // A second backup would lack what has been deleted since the first.
                if !stored.is_saved {
                    self.freeze_and_save(&tree, tenant)
                        .await
                        .map_err(|error| (TenantFailure::Backup, error))?;
                    self.advance(claim).await.map_err(of_znodes)?;
                }
                tree.delete(&tenant.chroot).await.map_err(of_znodes)?;
            } else {
                tree.thaw(&tenant.chroot).await.map_err(of_znodes)?;
                tree.revoke(tenant).await.map_err(of_znodes)?;
            }
        }
        self.delete_secret(tenant).await.map_err(|error| (TenantFailure::Secret, error))
    }

    async fn delete_secret(&self, tenant: &Tenant) -> Result<()> {
        let cluster = self.lookup.cluster(&tenant.name.cluster)?;
        cluster.delete_tenant_secret(tenant).await.map_err(secret_error)
    }

    async fn advance(&self, claim: Claim) -> Result<()> {
        if self.store.advance_tenant(claim.id, claim.change).await? {
            Ok(())
        } else {
            Err(blocked(TenantBlocker::WrongStage))
        }
    }
}

fn secret_error(error: WriteError) -> Error {
    Error::new(
        AppError::KubernetesRefused { message: error.to_string() },
        "could not read or write the Secret of a tenant",
    )
    .with_source(error)
}
