//! Describes a change by its effects, so that every way to the same effect meets the same rule.

use strum::IntoEnumIterator;

use super::{PolicyAction, TimeLimits};
use crate::{
    actions::{
        create::{CreateSpec, Preset},
        intent::Intent,
        pod_template::{PodChange, PodKey},
    },
    kubernetes::quantity::Quantity,
};

/// The effects of a change that policies have rules for.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProposedChange<'a> {
    pub actions: Vec<PolicyAction>,
    /// The version that it installs.
    pub version: Option<&'a str>,
    /// The expected duration, which must fit into a window.
    pub estimate_s: u32,
    pub(crate) restarts_members: bool,
    pub(crate) size: Option<SizeChange>,
    pub(super) pods: &'a [PodChange],
    /// Replaces the limits of `actions`.
    pub(crate) time_limits: Option<TimeLimits>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SizeChange {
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
        let restarts_members =
            actions.iter().any(|action| matches!(action, Configure | PodTemplate | Stop | Upgrade));
        Self { actions: actions.to_vec(), version, restarts_members, ..Self::default() }
    }

    /// Describes an intent for an ensemble of the `current` size.
    pub fn from_intent(intent: &'a Intent, current: EnsembleSize) -> Self {
        let change = Self::new(&intent.requirements().rules, None);
        let growth =
            |after: EnsembleSize| after.exceeds(current).then_some(SizeChange::GrowsTo(after));
        match intent {
            Intent::Create(spec) => Self {
                version: Some(&spec.version),
                size: Some(SizeChange::New(preset_of(spec))),
                pods: &spec.pods,
                restarts_members: false,
                time_limits: Some(PolicyAction::Create.time_limits()),
                ..change
            },
            Intent::Scale { to } if *to < current.members => {
                Self { size: Some(SizeChange::ShrinksTo(*to)), ..change }
            }
            Intent::Scale { to } => {
                Self { size: growth(EnsembleSize { members: *to, ..current }), ..change }
            }
            Intent::ScaleWithObservers { to, observers } => {
                let size =
                    growth(EnsembleSize { members: to.saturating_add(*observers), ..current })
                        .unwrap_or(SizeChange::ShrinksTo(*to));
                Self { size: Some(size), ..change }
            }
            Intent::PodTemplate { changes } => {
                Self { size: growth(current.with_changes(changes)), pods: changes, ..change }
            }
            Intent::Upgrade { version, .. } => Self { version: Some(version), ..change },
            Intent::Configure { later, .. } => Self { restarts_members: !later, ..change },
            Intent::ExpandVolumes { storage, .. } => Self {
                size: Quantity::parse(storage).map(SizeChange::VolumesGrowTo),
                time_limits: Some(TimeLimits::Freezes),
                ..change
            },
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
            | Intent::Data(_)
            | Intent::Replace { .. } => change,
        }
    }

    pub fn time_limits(&self) -> TimeLimits {
        self.time_limits
            .or_else(|| self.actions.iter().map(|action| action.time_limits()).max())
            .unwrap_or(TimeLimits::None)
    }
}

/// The dimensions in which an ensemble can grow. CPU and memory are per member, and `None` if not
/// requested.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EnsembleSize {
    pub(crate) members: u16,
    pub(crate) cpu: Option<Quantity>,
    pub(crate) memory: Option<Quantity>,
}

impl EnsembleSize {
    pub fn new(members: u16, cpu: Option<&str>, memory: Option<&str>) -> Self {
        Self {
            members,
            cpu: cpu.and_then(Quantity::parse),
            memory: memory.and_then(Quantity::parse),
        }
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
            let after = change
                .after
                .as_deref()
                .and_then(Quantity::parse)
                .unwrap_or(Quantity::from_units(u64::MAX));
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

/// Returns the preset with the same amounts, however they are written. The heap is part of the
/// memory, so it may differ.
fn preset_of(spec: &CreateSpec) -> Option<Preset> {
    let size = EnsembleSize::new(spec.members, Some(&spec.cpu), Some(&spec.memory))
        .with_changes(&spec.pods);
    Preset::iter().find(|&preset| {
        spec.observers == 0
            && size == EnsembleSize::from(preset)
            && Quantity::parse(&spec.storage) == preset_storage(preset)
    })
}

pub(super) fn preset_storage(preset: Preset) -> Option<Quantity> {
    let [.., storage] = preset.sizes();
    Quantity::parse(storage)
}
