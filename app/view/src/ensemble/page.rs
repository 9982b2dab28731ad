//! Data of an ensemble's page: its status and the available actions.

use menagerie_model::{
    EnsembleStatus, Language, Permission, Timestamp, VariantArray, Verb,
    actions::{ActionKind, remedy::Diagnosis},
    ensemble::{
        finding::{Finding, acceptance::Acceptance},
        polling::Polling,
    },
    opensaola::ActionRow,
    operations::OperationRow,
    plan::GuardFact,
    requests::RequestId,
};
use serde::{Deserialize, Serialize};

use super::connect::ClientAccess;
use crate::backups::page::BackupSummary;

/// Whether an action is currently possible on an ensemble, and why not.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ActionAvailability {
    pub action: ActionKind,
    /// The first guard that blocks the action. `None` if it can be planned.
    pub blocked_by: Option<GuardFact>,
}

impl ActionAvailability {
    /// Returns whether to list the action at all. A running ensemble can't be started, and a
    /// stopped one can only be started or deleted.
    pub const fn is_offered(&self) -> bool {
        !matches!(self.blocked_by, Some(GuardFact::IsStopped { .. }))
    }
}

/// An ensemble with the actions that the viewer can take.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EnsembleSummary {
    pub status: EnsembleStatus,
    /// One for each of the status's findings, in the same order.
    pub diagnoses: Vec<Diagnosis>,
    pub abilities: Vec<ActionAvailability>,
    /// The most recent operations.
    pub operations: Vec<OperationRow>,
    /// Server time when it was built.
    pub now: Timestamp,
}

impl EnsembleSummary {
    pub fn blocker(&self, action: ActionKind) -> Option<&GuardFact> {
        self.abilities.iter().find(|ability| ability.action == action)?.blocked_by.as_ref()
    }
}

/// An action in an ensemble's header.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ActionButton {
    pub action: ActionKind,
    pub blocker: Option<Blocker>,
}

/// The reason that an action is unavailable.
///
/// The server puts it into words, so that the overview downloads neither the parser nor the
/// sentences of every [`GuardFact`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Blocker {
    pub kind: BlockerKind,
    /// In the order of [`Language`]'s variants.
    pub reasons: [String; Language::VARIANTS.len()],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum BlockerKind {
    /// Never possible for such an ensemble. The change must be made where the ensemble is defined.
    Unsupported,
    /// The viewer lacks this permission.
    NotGranted(Verb),
    /// Blocked by a guard for now.
    Temporary,
}

impl From<&GuardFact> for BlockerKind {
    fn from(fact: &GuardFact) -> Self {
        match fact {
            GuardFact::NotGranted { verb } => Self::NotGranted(*verb),
            fact if fact.is_permanent() => Self::Unsupported,
            _ => Self::Temporary,
        }
    }
}

impl Blocker {
    /// Returns whether one sentence covers both. Only a temporary blocker's sentence includes its
    /// reason.
    fn reads_like(&self, other: &Self) -> bool {
        match (self.kind, other.kind) {
            (BlockerKind::Unsupported, BlockerKind::Unsupported)
            | (BlockerKind::NotGranted(_), BlockerKind::NotGranted(_)) => true,
            _ => self == other,
        }
    }
}

/// An open request to change the ensemble.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WaitingRequest {
    pub id: RequestId,
    /// In the order of [`Language`]'s variants. The server words them, as it does for a
    /// [`Blocker`].
    pub titles: [String; Language::VARIANTS.len()],
    pub requested_by: String,
    /// Whether it waits for an approval, and not for its time.
    pub is_pending: bool,
    /// Whether the viewer can decide it.
    pub is_for_viewer: bool,
}

/// The content of an ensemble's page.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct EnsemblePage {
    pub status: EnsembleStatus,
    pub buttons: Vec<ActionButton>,
    /// One for each of the status's findings, in the same order.
    pub diagnoses: Vec<Diagnosis>,
    pub client_access: ClientAccess,
    pub can_read_znodes: bool,
    pub can_read_logs: bool,
    pub can_read_audit: bool,
    /// Whether the viewer can mark the object as not being an ensemble.
    pub can_hide: bool,
    /// Whether the viewer can create status page links.
    pub can_share: bool,
    /// Number of firing alerts.
    pub alerts: u32,
    /// The traffic caused by this replica's polls. `None` during the first minute.
    pub polling: Option<Polling>,
    /// The accepted findings.
    pub accepted: Vec<Acceptance>,
    /// Newest first.
    pub requests: Vec<WaitingRequest>,
    /// The most recent operations.
    pub operations: Vec<OperationRow>,
    /// The OpenSaola actions, newest first, including those that it has since garbage-collected.
    pub actions: Vec<ActionRow>,
    /// `None` if backups aren't enabled.
    pub backups: Option<BackupSummary>,
    /// The read permissions that Menagerie needs but lacks in the ensemble's cluster.
    pub forbidden: Vec<Permission>,
    /// Server time when the page was built.
    pub now: Timestamp,
}

impl EnsemblePage {
    pub fn is_accepted(&self, finding: &Finding) -> bool {
        self.accepted.iter().any(|accepted| accepted.covers(&self.status.name, finding, self.now))
    }

    /// Returns the findings that are neither expected nor accepted, worst first.
    pub fn open_findings(&self) -> impl Iterator<Item = (&Finding, &Diagnosis)> {
        let all = self.status.findings.iter().zip(&self.diagnoses);
        all.filter(move |(finding, _)| {
            !self.status.is_expected(finding) && !self.is_accepted(finding)
        })
    }

    /// Returns the finding that explains the verdict, unless it is accepted.
    pub fn cause(&self) -> Option<(&Finding, &Diagnosis)> {
        let cause = self.status.cause()?;
        self.open_findings().find(|(finding, _)| *finding == cause)
    }

    /// Returns the open findings other than [`Self::cause`].
    pub fn other_findings(&self) -> impl Iterator<Item = (&Finding, &Diagnosis)> {
        let cause = self.cause().map(|(finding, _)| finding);
        self.open_findings().filter(move |(finding, _)| Some(*finding) != cause)
    }

    /// Groups the unavailable actions by reason, lasting reasons first.
    pub fn blockers(&self) -> Vec<(&Blocker, Vec<ActionKind>)> {
        let mut groups: Vec<(&Blocker, Vec<ActionKind>)> = Vec::new();
        for is_temporary in [false, true] {
            for ActionButton { action, blocker } in &self.buttons {
                let Some(blocker) = blocker
                    .as_ref()
                    .filter(|blocker| (blocker.kind == BlockerKind::Temporary) == is_temporary)
                else {
                    continue;
                };
                match groups.iter_mut().find(|(existing, _)| existing.reads_like(blocker)) {
                    Some((_, actions)) => actions.push(*action),
                    None => groups.push((blocker, vec![*action])),
                }
            }
        }
        groups
    }

    /// Returns whether the ensemble is of a kind that can be adopted. The plan says what blocks
    /// that.
    pub fn can_be_adopted(&self) -> bool {
        self.buttons.iter().any(|button| button.action == ActionKind::Adopt)
    }

    /// Returns whether nothing is known to block an adoption.
    pub fn can_be_adopted_now(&self) -> bool {
        self.buttons
            .iter()
            .any(|button| button.action == ActionKind::Adopt && button.blocker.is_none())
    }

    /// Returns the permissions that the viewer lacks for the listed actions.
    pub fn missing_verbs(&self) -> impl Iterator<Item = Verb> {
        self.buttons.iter().filter_map(|button| match button.blocker.as_ref()?.kind {
            BlockerKind::NotGranted(verb) => Some(verb),
            _ => None,
        })
    }

    /// Marks the status as unknown, because no update has arrived since `since`. The objects stay
    /// as they were.
    pub fn unknown_since(self, since: Timestamp) -> Self {
        Self { status: self.status.unknown_since(since), ..self }
    }
}
