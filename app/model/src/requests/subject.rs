//! The change or role that a request asks for.

use serde::{Deserialize, Serialize};

use super::{Cause, warnings};
use crate::{
    EnsembleName, Uid, Verb,
    access::{Rights, RoleRequest, Scope},
    actions::{create::fact::CreateFact, intent::Intent},
    audit::AuditAction,
    plan::{GuardFact, Plan},
    requests::{
        bulk::BulkChange,
        direct_change::{DirectChange, Effect},
    },
};

/// The requested change.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subject {
    /// An operation. Its steps aren't stored: they name pods and the leader, which may change
    /// before the start.
    Operation {
        ensemble: EnsembleName,
        /// The ensemble's UID. Empty for a creation.
        uid: Uid,
        intent: Intent,
        /// The warnings that the requester or the approver has accepted.
        warnings: Vec<GuardFact>,
    },
    /// A change without steps.
    Direct(DirectChange),
    /// A role for the requester.
    Role(RoleRequest),
    /// One operation on each of several ensembles, with the progress so far.
    Bulk(BulkChange),
}

impl Subject {
    pub fn from_plan(plan: &Plan) -> Self {
        Self::Operation {
            ensemble: plan.ensemble.clone(),
            uid: plan.uid.clone(),
            intent: plan.intent.clone(),
            warnings: warnings::of(plan).cloned().collect(),
        }
    }

    pub fn scope(&self) -> Scope {
        match self {
            Self::Operation { ensemble, .. } => Scope::Ensemble(ensemble.clone()),
            Self::Direct(change) => {
                Scope::Ensemble(change.ensemble.clone()).with_path(change.znode_path())
            }
            Self::Role(role) => role.scope.clone(),
            Self::Bulk(bulk) => bulk.scope(),
        }
    }

    pub const fn bulk(&self) -> Option<&BulkChange> {
        if let Self::Bulk(bulk) = self { Some(bulk) } else { None }
    }

    pub const fn bulk_mut(&mut self) -> Option<&mut BulkChange> {
        if let Self::Bulk(bulk) = self { Some(bulk) } else { None }
    }

    /// Returns whether the rights grant `verb` on everything that the request is about.
    pub fn is_granted(&self, rights: &Rights, verb: Verb) -> bool {
        match self {
            Self::Bulk(bulk) => bulk.is_granted(rights, verb),
            Self::Direct(DirectChange { ensemble, effect: Effect::Tenant(change), .. }) => {
                rights.may(verb, ensemble)
                    && change.administered_host().is_none_or(|host| rights.may(verb, host))
            }
            _ => rights.may_within(verb, &self.scope()),
        }
    }

    /// Returns the ensemble that would change, if the request is about a single one.
    pub const fn ensemble(&self) -> Option<&EnsembleName> {
        match self {
            Self::Operation { ensemble, .. } | Self::Direct(DirectChange { ensemble, .. }) => {
                Some(ensemble)
            }
            Self::Role(_) | Self::Bulk(_) => None,
        }
    }

    /// Returns the action under which the change itself is audited.
    pub fn audit_action(&self) -> AuditAction {
        match self {
            Self::Operation { intent, .. } => intent.action().descriptor().audit_action,
            Self::Direct(change) => change.audit_action(),
            Self::Role(_) => AuditAction::BindRole,
            Self::Bulk(bulk) => bulk.action.descriptor().audit_action,
        }
    }

    /// Returns the verb that lets others than the requester see the request.
    pub fn view_verb(&self) -> Verb {
        match self {
            Self::Direct(change) if change.znode_path().is_some() => Verb::ZnodeRead,
            Self::Operation { .. } | Self::Direct(_) | Self::Bulk(_) => Verb::View,
            Self::Role(_) => Verb::Admin,
        }
    }

    /// Returns the verb that an approver needs.
    pub const fn approve_verb(&self) -> Verb {
        match self {
            Self::Operation { .. } | Self::Direct(_) | Self::Bulk(_) => Verb::Approve,
            Self::Role(_) => Verb::Admin,
        }
    }

    /// Returns the verb that a requester with these rights lacks. Any account can ask for a role.
    pub fn missing_verb(&self, rights: &Rights) -> Option<Verb> {
        match self {
            Self::Operation { ensemble, intent, .. } => intent
                .requirements()
                .verbs(ensemble)
                .find(|(verb, name)| !rights.may(*verb, name))
                .map(|(verb, _)| verb),
            Self::Direct(change) => (!change.is_permitted(rights)).then(|| change.verb()),
            Self::Role(_) => None,
            Self::Bulk(bulk) => {
                let verb = bulk.action.descriptor().verb;
                (!bulk.is_granted(rights, verb)).then_some(verb)
            }
        }
    }

    /// Returns why a fresh plan is not for the requested change, if it isn't.
    pub fn mismatch(&self, plan: &Plan) -> Option<Cause> {
        let is_lost_adoption = |fact: &GuardFact| {
            matches!(fact, GuardFact::Create(CreateFact::VolumesTakenOver { .. }))
                && plan.guards.iter().all(|guard| guard.fact != *fact)
        };
        match self {
            Self::Operation { uid, .. } if *uid != plan.uid => Some(Cause::EnsembleGone),
            // Without the volumes that it was to adopt, a new ensemble would start empty.
            Self::Operation { warnings, .. } if warnings.iter().any(is_lost_adoption) => {
                Some(Cause::ChangeDiffers)
            }
            Self::Operation { intent, .. } if *intent == plan.intent => None,
            _ => Some(Cause::ChangeDiffers),
        }
    }

    /// Returns the warnings of a fresh plan that haven't been accepted.
    pub fn new_warnings(&self, plan: &Plan) -> Vec<GuardFact> {
        let Self::Operation { warnings: accepted, .. } = self else { return Vec::new() };
        warnings::of(plan)
            .filter(|warning| !warnings::is_accepted(warning, accepted))
            .cloned()
            .collect()
    }

    pub fn accept_warnings(&mut self, new: Vec<GuardFact>) {
        if let Self::Operation { warnings, .. } = self {
            warnings.extend(new);
        }
    }
}
