//! The terms on which an ensemble takes tenants, and how well it keeps them apart.

use std::collections::HashSet;

use menagerie_core::{
    context::RequestContext,
    error::{LogError, Result},
};
use menagerie_model::{
    EnsembleName, EnsembleStatus, Verb,
    access::Scope,
    audit::AuditAction,
    ensemble::{release::parse_version, security::SecurityState},
    name::is_temporary,
    tenants::{IsolationFact, Sharing, TenantBlocker, tenants_root},
    znodes::ZnodePath,
};
use menagerie_store::{AuditIntent, StoredSharing};
use menagerie_view::tenants::{Offer, SharingForm, SharingPage};
use serde_json::json;

use super::{TenantService, blocked, isolation::weak_release, logins};
use crate::{
    boxed,
    znodes::{chroot::SharedTree, invalid},
};

impl TenantService {
    /// Lists the ensembles on which the caller can create a tenant.
    #[boxed]
    pub async fn list_offers(&self, cx: &RequestContext) -> Result<Vec<Offer>> {
        let own = cx.rights().scopes(Verb::Create);
        let mut offers = Vec::new();
        for StoredSharing { host, host_uid, sharing, .. } in self.store.sharings(None).await? {
            let common: Vec<Scope> = sharing
                .teams
                .iter()
                .flat_map(|team| own.iter().filter_map(|scope| scope.intersect(team)))
                .collect();
            if common.is_empty()
                || !self.lookup.status_of(&host).is_ok_and(|status| status.uid == host_uid)
            {
                continue;
            }
            let mut namespaces: Vec<String> =
                common.iter().filter_map(|scope| scope.parts()[1].map(str::to_owned)).collect();
            namespaces.sort();
            namespaces.dedup();
            let can_choose_path = cx.may_grant(&Scope::Ensemble(host.clone()));
            offers.push(Offer {
                host,
                namespaces,
                default_quota: sharing.default_quota,
                max_quota: sharing.max_quota,
                can_choose_path,
            });
        }
        Ok(offers)
    }

    #[boxed]
    pub async fn get_sharing(
        &self,
        cx: &RequestContext,
        host: &EnsembleName,
    ) -> Result<SharingPage> {
        cx.authorize(Verb::Admin, host)?;
        let status = self.lookup.status_of(host)?;
        ensure_shareable(&status)?;
        let stored = self.store.sharings(Some(&status.uid)).await?.pop();
        let tenants = self.store.tenants(None).await?;
        let in_use: HashSet<&str> =
            tenants.iter().map(|stored| stored.tenant.user.as_str()).collect();
        let security = self.security_of(host);
        let isolation = async {
            self.check_isolation(
                &status,
                &self.znodes.open_shared_tree(host).await?,
                &tenants_root().child("new"),
            )
            .await
        };
        Ok(SharingPage {
            host: host.clone(),
            ready_logins: stored
                .as_ref()
                .map_or(0, |stored| logins::ready(stored, &security).len() as u16),
            refill: stored.as_ref().and_then(|stored| logins::refill(stored, &security, &in_use)),
            sharing: stored.map(|stored| stored.sharing),
            tenants: self.rows_on(&status.uid),
            isolation: Box::pin(isolation)
                .await
                .ok_or_debug("could not check the isolation of tenants")
                .unwrap_or_default(),
            now: self.clock.now(),
        })
    }

    /// Returns what [`Self::save_sharing`] would store.
    pub fn plan_sharing(
        &self,
        cx: &RequestContext,
        host: &EnsembleName,
        form: &SharingForm,
    ) -> Result<Sharing> {
        cx.authorize(Verb::Admin, host)?;
        cx.authorize_grant(&Scope::Ensemble(host.clone()))?;
        let status = self.lookup.status_of(host)?;
        ensure_shareable(&status)?;
        let sharing = form.to_sharing(&host.cluster).map_err(invalid)?;
        if !sharing.teams.is_empty() && !self.security_of(host).template.has_tenant_logins() {
            ensure_acls_hold(&status)?;
        }
        Ok(sharing)
    }

    /// Saves the terms. Existing tenants stay as they are, and the logins follow with a refill.
    #[boxed]
    pub async fn save_sharing(
        &self,
        cx: &RequestContext,
        host: &EnsembleName,
        form: &SharingForm,
    ) -> Result<SharingPage> {
        let sharing = self.plan_sharing(cx, host, form)?;
        let uid = self.lookup.status_of(host)?.uid.clone();
        let before = self.store.sharings(Some(&uid)).await?.pop().map(|stored| stored.sharing);
        if before.as_ref() != Some(&sharing) {
            let intent = AuditIntent::new(cx, AuditAction::ShareEnsemble, self.clock.now())
                .with_ensemble(host)
                .with_change(before.map(|before| json!(before)), Some(json!(sharing)));
            self.store.save_sharing(host, &uid, &sharing, &intent).await?;
        }
        self.get_sharing(cx, host).await
    }

    /// Asks the members what they enforce, and reads the ACLs around a chroot.
    pub(super) async fn check_isolation(
        &self,
        host: &EnsembleStatus,
        tree: &SharedTree,
        chroot: &ZnodePath,
    ) -> Result<Vec<IsolationFact>> {
        let (rules, acls) =
            tokio::join!(self.clients.enforced_rules(host), tree.check_acls(chroot));
        let versions = host
            .members
            .iter()
            .filter_map(|member| parse_version(&member.current_srvr()?.value.version));
        let has_hard_quotas = versions.min().map(|oldest| oldest >= (3, 7, 0));
        let checks_acls =
            IsolationFact::Acls(all_true(rules.iter().map(|rules| rules.map(|rules| rules.acls))));
        let mut facts = vec![
            weak_release(host)
                .map_or(checks_acls, |version| IsolationFact::WeakRelease { version }),
            IsolationFact::Quotas(all_true(
                rules.iter().map(|rules| rules.map(|rules| rules.quotas)).chain([has_hard_quotas]),
            )),
        ];
        facts.extend(acls?);
        facts.push(IsolationFact::SharedResources);
        Ok(facts)
    }

    pub(super) fn security_of(&self, host: &EnsembleName) -> SecurityState {
        self.state
            .observed(host)
            .and_then(|observed| observed.startup.security.as_deref().cloned())
            .unwrap_or_default()
    }
}

fn ensure_shareable(status: &EnsembleStatus) -> Result<()> {
    if status.is_native() && !is_temporary(&status.name) {
        Ok(())
    } else {
        Err(blocked(TenantBlocker::Unsupported))
    }
}

pub(super) fn ensure_acls_hold(status: &EnsembleStatus) -> Result<()> {
    weak_release(status)
        .map_or(Ok(()), |version| Err(blocked(TenantBlocker::AclsDontHold { version })))
}

/// One `false` decides. Otherwise, one unknown answer leaves the result unknown.
fn all_true(answers: impl Iterator<Item = Option<bool>>) -> Option<bool> {
    let answers: Vec<Option<bool>> = answers.collect();
    if answers.contains(&Some(false)) {
        return Some(false);
    }
    (!answers.is_empty() && !answers.contains(&None)).then_some(true)
}
