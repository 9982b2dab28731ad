//! Fetches the planning inputs that are not in memory: the previous template and settings for a repair, and a member's leftovers for a
//! replacement.

use menagerie_core::error::{Error, Result};
use menagerie_kubernetes::WriteError;
use menagerie_model::{
    EnsembleName, EnsembleStatus, MyId,
    action::{
        ActionKind,
        setting::{SettingChange, SettingsHome, SettingsObject},
    },
    error::AppError,
    operation::OperationState,
    plan::{
        Intent, repair,
        repair::Before,
        replace,
        replace::{PlannedClaim, Remains},
    },
};

use crate::Services;

/// The number of operations searched for the latest settings change.
const RECENT: u32 = 20;

#[derive(Default)]
pub(super) struct Asked {
    pub before: Before,
    pub remains: Remains,
}

impl Services {
    /// Fetches the inputs that an intent needs. Most need none.
    pub(super) async fn asked_for(&self, name: &EnsembleName, intent: &Intent) -> Result<Asked> {
        match intent {
            Intent::Repair => Ok(Asked { before: self.served_before(name).await?, ..Asked::default() }),
            Intent::Replace { myid } => Ok(Asked { remains: self.remains(name, *myid).await?, ..Asked::default() }),
            _ => Ok(Asked::default()),
        }
    }

    /// Returns the template and settings with which the members served before a failed change. Applies only to Menagerie's own layout.
    async fn served_before(&self, name: &EnsembleName) -> Result<Before> {
        let (status, observed) = self.known(name)?;
        let now = self.situation(&status, &observed, None, &[]);
        let home = SettingsObject::of(&status, now.stateful_set).filter(|object| object.home == SettingsHome::ConfigMap);
        let (Some(object), true) = (home, repair::is_needed(&now)) else { return Ok(Before::default()) };
        let mut before = Before::default();
        if repair::wants_template(&now) {
            let wanted = observed.served.last_revision(&status.members);
            let found = self.cluster(&name.cluster)?.earlier_template(&name.namespace, now.stateful_set, wanted).await;
            if let Some(earlier) = told(name, found)?.flatten() {
                (before.revision, before.lines) = (Some(earlier.revision), earlier.lines);
            }
        }
        if repair::wants_settings(&now) {
            before.settings = self.settings_before(&status, &object, &observed.served.settings).await?;
        }
        Ok(before)
    }

    /// Returns the changes that revert each changed setting from its current value. Changes made by an earlier release are read from the
    /// stored plan.
    async fn settings_before(
        &self,
        status: &EnsembleStatus,
        object: &SettingsObject,
        noted: &[SettingChange],
    ) -> Result<Vec<SettingChange>> {
        let name = &status.name;
        let stored = if noted.is_empty() { self.stored_changes(name).await? } else { noted.to_vec() };
        let seen = told(name, self.cluster(&name.cluster)?.settings(&name.namespace, object).await)?.flatten();
        let Some(seen) = seen else { return Ok(Vec::new()) };
        let back =
            |change: SettingChange| SettingChange { key: change.key, before: seen.values.get(&change.key).cloned(), after: change.before };
        Ok(stored.into_iter().map(back).filter(|change| change.before != change.after).collect())
    }

    async fn stored_changes(&self, name: &EnsembleName) -> Result<Vec<SettingChange>> {
        let recent = self.store.operations_of(name, RECENT).await?;
        let newest = recent.into_iter().find(|row| row.action == ActionKind::Configure && row.state != OperationState::Succeeded);
        let Some(row) = newest else { return Ok(Vec::new()) };
        Ok(match self.store.find_operation(&row.id).await?.map(|operation| operation.plan.intent) {
            Some(Intent::Configure { changes, .. }) => changes,
            _ => Vec::new(),
        })
    }

    /// Returns the current UIDs of a member's claims, and whether its node is lost.
    async fn remains(&self, name: &EnsembleName, myid: MyId) -> Result<Remains> {
        let status = self.status_of(name)?;
        let Some(member) = status.members.iter().find(|member| member.myid == myid) else { return Ok(Remains::default()) };
        let cluster = self.cluster(&name.cluster)?;
        let claim_uid = match &member.volume {
            Some(volume) => told(name, cluster.claim_uid(&name.namespace, &volume.claim).await)?.flatten(),
            None => None,
        };
        let log_claim = match replace::log_claim(member) {
            Some(claim) => {
                told(name, cluster.claim_uid(&name.namespace, claim).await)?.flatten().map(|uid| PlannedClaim { name: claim.clone(), uid })
            }
            None => None,
        };
        let node = member.facts.as_ref().and_then(|facts| facts.node.as_deref());
        Ok(Remains { claim_uid, log_claim, node_is_lost: node.is_some_and(|node| cluster.node_is_lost(node) == Some(true)) })
    }
}

/// Turns a refusal into `None`, because a guard reports missing permissions. Fails only if the cluster is unreachable.
fn told<T>(name: &EnsembleName, answer: Result<T, WriteError>) -> Result<Option<T>> {
    match answer {
        Ok(told) => Ok(Some(told)),
        Err(error) if error.is_silent() => {
            let what = format!("could not read the previous state of ensemble `{name}`");
            Err(Error::new(AppError::ClusterSilent { cluster: name.cluster.clone() }, what).because(error))
        }
        Err(_) => Ok(None),
    }
}
