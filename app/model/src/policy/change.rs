//! Describes a change by its effects, so that every way to the same effect meets the same rule.

use super::{PolicyAction, TimeLimits};
use crate::{
    Verb,
    action::{
        adoption::AdoptionFact,
        create::{CreateSpec, Preset},
        pod_template::{PodChange, PodKey},
    },
    direct_change::Effect,
    kubernetes::quantity::Quantity,
    plan::{GuardFact, Intent, Plan, Step},
};

/// The effects of a change that policies have rules for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProposedChange<'a> {
    pub actions: Vec<PolicyAction>,
    /// The version that it installs.
    pub version: Option<&'a str>,
    /// The expected duration, which must fit into a window.
    pub estimate_s: u32,
    pub(super) restarts_members: bool,
    pub(super) size: Option<SizeChange>,
    pub(super) pods: &'a [PodChange],
    /// Replaces the limits of `actions`.
    time_limits: Option<TimeLimits>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SizeChange {
    /// A new ensemble, with the preset whose size it has.
    New(Option<Preset>),
    GrowsTo(EnsembleSize),
    /// Fewer members. Below every allowed preset, that gives up the redundancy that they promise.
    ShrinksTo(u16),
    /// The new size of each volume.
    VolumesGrowTo(Quantity),
}

impl<'a> ProposedChange<'a> {
    /// Describes a change that has no plan.
    pub fn new(actions: &[PolicyAction], version: Option<&'a str>) -> Self {
        use PolicyAction::{Configure, PodTemplate, Stop, Upgrade};
        let restarts_members = actions.iter().any(|action| matches!(action, Configure | PodTemplate | Stop | Upgrade));
        Self { actions: actions.to_vec(), version, restarts_members, ..Self::default() }
    }

    /// Describes an intent for an ensemble of the `current` size.
    pub fn from_intent(intent: &'a Intent, current: EnsembleSize) -> Self {
        let change = Self::new(&intent.requirements().rules, None);
        let growth = |after: EnsembleSize| after.exceeds(current).then_some(SizeChange::GrowsTo(after));
        match intent {
            Intent::Create(spec) => Self {
                version: Some(&spec.version),
                size: Some(SizeChange::New(preset_of(spec))),
                pods: &spec.pods,
                restarts_members: false,
                time_limits: Some(PolicyAction::Create.time_limits()),
                ..change
            },
            Intent::Scale { to } if *to < current.members => Self { size: Some(SizeChange::ShrinksTo(*to)), ..change },
            Intent::Scale { to } => Self { size: growth(EnsembleSize { members: *to, ..current }), ..change },
            Intent::ScaleWithObservers { to, observers } => {
                let size = growth(EnsembleSize { members: to.saturating_add(*observers), ..current }).unwrap_or(SizeChange::ShrinksTo(*to));
                Self { size: Some(size), ..change }
            }
            Intent::PodTemplate { changes } => Self { size: growth(current.with_changes(changes)), pods: changes, ..change },
            Intent::Upgrade { version, .. } => Self { version: Some(version), ..change },
            Intent::Configure { later, .. } => Self { restarts_members: !later, ..change },
            Intent::ExpandVolumes { storage, .. } => {
                Self { size: Quantity::parse(storage).map(SizeChange::VolumesGrowTo), time_limits: Some(TimeLimits::Freezes), ..change }
            }
            Intent::Recover { .. } => Self { time_limits: Some(TimeLimits::None), ..change },
            Intent::Restart { .. }
            | Intent::RestartMember { .. }
            | Intent::Delete { .. }
            | Intent::Stop
            | Intent::Start
            | Intent::Repair
            | Intent::Adopt
            | Intent::UndoAdoption
            | Intent::Restore { .. }
            | Intent::Security(_)
            | Intent::Replace { .. } => change,
        }
    }

    pub fn time_limits(&self) -> TimeLimits {
        self.time_limits.or_else(|| self.actions.iter().map(|action| action.time_limits()).max()).unwrap_or(TimeLimits::None)
    }
}

impl<'a> ProposedChange<'a> {
    /// Describes the direct change of a request.
    pub fn from_effect(effect: &Effect) -> Self {
        let action = |verb: Verb| if verb == Verb::ZnodeDelete { PolicyAction::ZnodeDelete } else { PolicyAction::ZnodeWrite };
        let actions = match effect {
            Effect::Znodes(znodes) => {
                znodes.verbs.iter().map(|(verb, _)| *verb).filter(|verb| *verb != Verb::ZnodeRead).map(action).collect()
            }
            Effect::Restore { .. } => vec![PolicyAction::Restore],
            Effect::RemoveVolumes { .. } | Effect::Hide { .. } => vec![PolicyAction::Delete],
            Effect::UpdatePackage { .. } => vec![PolicyAction::Upgrade],
        };
        Self::new(&actions, None)
    }
}

impl<'a> ProposedChange<'a> {
    /// Like [`Self::from_intent`], with what only the steps tell.
    pub fn from_plan(plan: &'a Plan, current: EnsembleSize) -> Self {
        let mut change = Self::from_intent(&plan.intent, current);
        change.estimate_s = plan.estimate_s();
        for guard in &plan.guards {
            if let GuardFact::Adoption(AdoptionFact::VersionChanges { to, .. }) = &guard.fact {
                change.version = Some(to);
            }
        }
        // Promoted observers add no pod, but the ensemble gets more voters.
        if let Intent::ScaleWithObservers { to, observers } = plan.intent
            && usize::from(to) > plan.now.voters.len()
        {
            change.size = Some(SizeChange::GrowsTo(EnsembleSize { members: to.saturating_add(observers), ..current }));
        }
        if plan.intent.target_voters().is_some() || plan.intent == Intent::UndoAdoption {
            change.restarts_members = plan.steps.iter().any(|planned| matches!(planned.step, Step::RestartMember { .. }));
        }
        if plan.steps.iter().any(|planned| matches!(planned.step, Step::RecoverMembers { .. })) {
            change.time_limits = Some(TimeLimits::None);
        }
        change
    }
}

/// The dimensions in which an ensemble can grow. CPU and memory are per member, and `None` if not requested.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EnsembleSize {
    pub(super) members: u16,
    cpu: Option<Quantity>,
    memory: Option<Quantity>,
}

impl EnsembleSize {
    pub fn new(members: u16, cpu: Option<&str>, memory: Option<&str>) -> Self {
        Self { members, cpu: cpu.and_then(Quantity::parse), memory: memory.and_then(Quantity::parse) }
    }

    /// Returns whether it is larger than `other` in any dimension.
    pub(super) fn exceeds(self, other: Self) -> bool {
        self.members > other.members || self.cpu > other.cpu || self.memory > other.memory
    }

    /// Returns the size after a change of the pod template.
    #[must_use]
    pub fn with_changes(mut self, changes: &[PodChange]) -> Self {
        for change in changes {
            // Without a value, a member may take whatever its node has.
            let after = change.after.as_deref().and_then(Quantity::parse).unwrap_or(Quantity::from_units(u64::MAX));
            match change.key {
                PodKey::Cpu => self.cpu = Some(after),
                PodKey::Memory => self.memory = Some(after),
                _ => {}
            }
        }
        self
    }
}

impl From<Preset> for EnsembleSize {
    fn from(preset: Preset) -> Self {
        let [members, cpu, memory, ..] = preset.sizes();
        Self::new(members.parse().unwrap_or_default(), Some(cpu), Some(memory))
    }
}

/// Returns the preset with the same amounts, however they are written. The heap is part of the memory, so it may differ.
fn preset_of(spec: &CreateSpec) -> Option<Preset> {
    let size = EnsembleSize::new(spec.members, Some(&spec.cpu), Some(&spec.memory)).with_changes(&spec.pods);
    Preset::ALL.into_iter().find(|&preset| {
        spec.observers == 0 && size == EnsembleSize::from(preset) && Quantity::parse(&spec.storage) == preset_storage(preset)
    })
}

pub(super) fn preset_storage(preset: Preset) -> Option<Quantity> {
    let [.., storage] = preset.sizes();
    Quantity::parse(storage)
}
