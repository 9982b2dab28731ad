//! Guards the change of security that keeps tenants apart, and refuses the changes that would undo
//! it.

use menagerie_core::error::{LogError, Result};
use menagerie_model::{
    EnsembleName, EnsembleStatus,
    actions::{
        intent::Intent,
        security::{SecurityFact, SecurityStep},
        settings::SettingKey,
        sharing::SharingFact,
    },
    ensemble::{finding::Finding, release::holds_acls, security::SecurityState},
    plan::{Guard, GuardFact, Plan, Step},
    tenants::tenants_root,
    znodes::ZnodePath,
};

use super::TenantService;
use crate::boxed;

const MAX_LISTED_PATHS: usize = 20;

impl TenantService {
    pub(crate) async fn isolation_guards(
        &self,
        plan: &Plan,
        status: &EnsembleStatus,
    ) -> Vec<Guard> {
        let security = self.security_of(&plan.ensemble);
        let is_shared = security.template.is_shared;
        match &plan.intent {
            Intent::Upgrade { version, .. } if is_shared && !holds_acls(version) => {
                vec![Guard::blocks(SharingFact::AclsDontHold { version: version.clone() })]
            }
            // The members would ignore it.
            Intent::Configure { changes, .. }
                if is_shared
                    && changes.iter().any(|change| {
                        change.key == SettingKey::EnforceQuota
                            && change.after.as_deref() == Some("false")
                    }) =>
            {
                vec![Guard::blocks(SecurityFact::TenantsNeedIsolation)]
            }
            _ if plan
                .steps
                .iter()
                .any(|planned| planned.step == Step::Security(SecurityStep::CloseRoot)) =>
            {
                let guards = self.check_sharing(status, &security).await;
                guards.unwrap_or_else(|| vec![Guard::blocks(GuardFact::StateUnknown)])
            }
            _ => Vec::new(),
        }
    }

    #[boxed]
    pub async fn close_root(&self, host: &EnsembleName) -> Result<()> {
        let tree = self.znodes.open_shared_tree(host).await?;
        tree.write(&tree.closing_writes().await?).await
    }

    /// Returns `None` if the clients or the tree can't be read.
    async fn check_sharing(
        &self,
        status: &EnsembleStatus,
        security: &SecurityState,
    ) -> Option<Vec<Guard>> {
        let mut guards = vec![Guard::passes(SharingFact::Isolates)];
        guards.extend(
            weak_release(status)
                .map(|version| Guard::blocks(SharingFact::AclsDontHold { version })),
        );
        let skips_acls =
            status.findings.iter().any(|finding| matches!(finding, Finding::AclsSkipped { .. }))
                || self
                    .clients
                    .enforced_rules(status)
                    .await
                    .into_iter()
                    .flatten()
                    .any(|rules| !rules.acls);
        guards.extend(skips_acls.then(|| Guard::blocks(SharingFact::AclsSkipped)));
        let mut known: Vec<ZnodePath> =
            self.rows_on(&status.uid).into_iter().map(|row| row.tenant.chroot).collect();
        known.extend(security.template.has_tenant_logins().then(tenants_root));
        let listing = async {
            self.znodes
                .open_shared_tree(&status.name)
                .await?
                .list_other_data(&known, MAX_LISTED_PATHS + 1)
                .await
        };
        let mut paths = Box::pin(listing)
            .await
            .ok_or_debug("could not read the root of an ensemble to share")?;
        // This comes second: a session that Menagerie is still opening looks like a client's.
        if security.pods.is_empty() || security.pods.values().any(|pod| !pod.requires_sasl) {
            let clients = self.clients.list_without_sasl(&status.name, &security.template).await?;
            guards.extend(
                (!clients.is_empty())
                    .then(|| Guard::blocks(SharingFact::ClientsLockedOut { clients })),
            );
        }
        let has_more = paths.len() > MAX_LISTED_PATHS;
        paths.truncate(MAX_LISTED_PATHS);
        guards.extend(
            (!paths.is_empty()).then(|| Guard::warns(SharingFact::OtherData { paths, has_more })),
        );
        Some(guards)
    }
}

/// Returns the release of a member on which a client can get around ACLs.
pub(super) fn weak_release(status: &EnsembleStatus) -> Option<String> {
    let mut versions =
        status.members.iter().filter_map(|member| Some(&member.current_srvr()?.value.version));
    versions.find(|version| !holds_acls(version)).cloned()
}
