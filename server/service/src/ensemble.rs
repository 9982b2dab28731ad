//! The ensemble page: the in-memory status, the available actions and the latest operations.

use std::sync::Arc;

use menagerie_core::{
    context::OpContext,
    error::{Error, Result},
};
use menagerie_model::{
    EnsembleName, EnsemblePage, EnsembleStatus, Verb,
    access::Rights,
    ensemble::{page::Ability, polling::Polling},
    error::AppError,
    plan::GuardFact,
};

use super::{Services, objects::hideable, plan::verb};

/// The number of operations on an ensemble's page.
const NEWEST: u32 = 5;

impl Services {
    /// Loads an ensemble's page. Omits the operations if Postgres is unavailable.
    pub async fn get_ensemble(&self, cx: &OpContext, name: &EnsembleName) -> Result<EnsemblePage> {
        cx.authorize(Verb::View, name)?;
        // Objects that turned out to be part of another ensemble resolve to that ensemble.
        let whole = self.present.whole_of(name);
        let name = &whole;
        cx.authorize(Verb::View, name)?;
        let status = self.status_of(name)?;
        self.present.hurry.attend(name);
        let operations = self.store.operations_of(name, NEWEST).await.unwrap_or_default();
        let rights = cx.rights();
        let abilities = self.abilities(&status).into_iter().map(|ability| granted(ability, &rights, name)).collect();
        let can_read_znodes = rights.may(Verb::ZnodeRead, name);
        let can_read_audit = rights.may(Verb::AuditRead, name);
        let can_hide = !hideable(&status).is_empty() && rights.may(Verb::Configure, name);
        let backups = self.backups_of(&rights, name);
        let forbidden = self.clusters.find(&name.cluster).map(|cluster| cluster.forbidden()).unwrap_or_default();
        let (actions, accepted) = (self.actions_on(&status.name), self.accepted_of(&status.name));
        let (status, now) = ((*status).clone(), self.clock.now());
        Ok(EnsemblePage {
            abilities,
            can_read_znodes,
            can_read_logs: rights.may(Verb::LogRead, name),
            can_read_audit,
            can_hide,
            can_share: rights.may(Verb::Configure, name),
            alerts: self.count_alerts_of(name),
            polling: self
                .present
                .costs
                .last(name, now)
                .map(|used| Polling { used, budget: self.config.probe.budget(status.members.len()) }),
            status,
            accepted,
            operations,
            actions,
            backups,
            forbidden,
            now,
        })
    }

    /// Returns the latest status, or an error if the ensemble is unknown.
    pub fn status_of(&self, name: &EnsembleName) -> Result<Arc<EnsembleStatus>> {
        self.present
            .board
            .find(name)
            .map(|row| row.status)
            .ok_or_else(|| Error::new(AppError::NoEnsemble { name: name.clone() }, format!("could not find ensemble `{name}`")))
    }
}

/// Blocks an action that the caller lacks permission for. This overrides every other reason, unless the action is not currently offered.
fn granted(ability: Ability, rights: &Rights, name: &EnsembleName) -> Ability {
    let verb = verb(ability.action);
    if rights.may(verb, name) || !ability.is_offered() {
        ability
    } else {
        Ability { blocked_by: Some(GuardFact::NotGranted { verb }), ..ability }
    }
}
