//! The page of an ensemble: how it is, and what may be done to it.

use serde::{Deserialize, Serialize};

use crate::{
    EnsembleStatus, Permission, Timestamp, action::ActionKind, backup::Backups, ensemble::polling::Polling, fleet::findings::Acceptance,
    operation::OperationRow, package::ActionRow, plan::GuardFact,
};

/// What can be done to an ensemble now, with the reason where it cannot.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Ability {
    /// The deed.
    pub action: ActionKind,
    /// The first thing in its way; `None` when it may be planned.
    pub blocked_by: Option<GuardFact>,
}

impl Ability {
    /// Whether it is one of the deeds of now: what runs is not started, and a stopped ensemble is started or deleted.
    pub const fn is_offered(&self) -> bool {
        !matches!(self.blocked_by, Some(GuardFact::IsStopped { .. }))
    }
}

/// Why deeds cannot be done.
#[derive(Clone, Debug, PartialEq)]
pub enum Obstacle {
    /// Never to such an ensemble: it is done where the ensemble is defined.
    Unsupported,
    /// The roles of whoever looks do not allow it.
    NotGranted,
    /// Not now.
    Blocked(GuardFact),
}

impl From<&GuardFact> for Obstacle {
    fn from(fact: &GuardFact) -> Self {
        match fact {
            GuardFact::NotGranted { .. } => Self::NotGranted,
            GuardFact::ManagedByOther { .. }
            | GuardFact::LayoutUnderstood { .. }
            | GuardFact::ImageElsewhere { .. }
            | GuardFact::SettingsKept { .. }
            | GuardFact::PodTemplateKept { .. }
            | GuardFact::StopElsewhere { .. }
            | GuardFact::SeveralObjects { .. }
            | GuardFact::ListsStatic { .. } => Self::Unsupported,
            fact => Self::Blocked(fact.clone()),
        }
    }
}

/// All that the ensemble's page shows.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EnsemblePage {
    /// The ensemble.
    pub status: EnsembleStatus,
    /// What may be done, each with its reason where blocked.
    pub abilities: Vec<Ability>,
    /// Whether its znodes may be read by whoever looks.
    pub can_read_znodes: bool,
    /// Whether the roles permit reading its members' logs.
    pub can_read_logs: bool,
    /// Whether whoever looks may read what was done to it.
    pub can_read_audit: bool,
    /// Whether whoever looks may say that it is no ensemble.
    pub can_hide: bool,
    /// Whether whoever looks may make links to its status page.
    pub can_share: bool,
    /// How many of its alerts fire.
    pub alerts: u32,
    /// What this replica's polls cost it; nothing in the first minute.
    pub polling: Option<Polling>,
    /// What was accepted of its findings.
    pub accepted: Vec<Acceptance>,
    /// Its newest operations.
    pub operations: Vec<OperationRow>,
    /// What OpenSaola was asked to do to it, the newest first, also what it has collected since.
    pub actions: Vec<ActionRow>,
    /// Copies of its znodes; nothing where there are to be none.
    pub backups: Option<Backups>,
    /// What would have to be read in its cluster and may not be.
    pub forbidden: Vec<Permission>,
    /// The server's clock when this was made.
    pub now: Timestamp,
}

impl EnsemblePage {
    /// What cannot be done, each reason once with all that it is in the way of.
    pub fn obstacles(&self) -> Vec<(Obstacle, Vec<ActionKind>)> {
        let mut found: Vec<(Obstacle, Vec<ActionKind>)> = Vec::new();
        for ability in self.abilities.iter().filter(|ability| ability.is_offered()) {
            let Some(obstacle) = ability.blocked_by.as_ref().map(Obstacle::from) else { continue };
            match found.iter_mut().find(|(known, _)| *known == obstacle) {
                Some((_, actions)) => actions.push(ability.action),
                None => found.push((obstacle, vec![ability.action])),
            }
        }
        found
    }

    /// The same page once nothing has been heard of the ensemble since then: objects stay as they were, states are unknown.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        Self { status: self.status.unknown_since(since), ..self }
    }
}
