//! Messages of the quorum bar: its text for screen readers, and the labels of its large variant.

use menagerie_model::{QuorumBar, VoterState};

pub struct QuorumBarMessages {
    /// The whole bar as a sentence.
    pub describe: fn(&QuorumBar) -> String,
    /// The label below the voters left of the divider, which form the required majority.
    pub needed: fn(&QuorumBar) -> String,
    /// The label below the voters right of the divider.
    pub spare: fn(&QuorumBar) -> String,
    /// The label below the observers.
    pub observers: fn(u64) -> String,
    /// For example `survives 1`.
    pub survives: fn(&QuorumBar) -> String,
    pub legend: [(VoterState, &'static str); 7],
    pub observer: &'static str,
    pub divider: &'static str,
}

pub(crate) enum Description {
    NoMembers,
    Unknown,
    Stopped,
    ByState,
}

impl Description {
    pub(crate) fn choose(bar: &QuorumBar) -> Self {
        if bar.voters.is_empty() {
            Self::NoMembers
        } else if all_voters_are(bar, VoterState::Unknown) {
            Self::Unknown
        } else if all_voters_are(bar, VoterState::Stopped) {
            Self::Stopped
        } else {
            Self::ByState
        }
    }
}

pub(crate) enum Needed {
    ByWeight,
    Majority,
    Unmet { serving: u16 },
}

impl Needed {
    pub(crate) fn choose(bar: &QuorumBar) -> Self {
        if bar.by_weight.is_some() {
            Self::ByWeight
        } else if bar.has_quorum() || all_voters_are(bar, VoterState::Unknown) {
            Self::Majority
        } else {
            Self::Unmet { serving: bar.quorum().serving }
        }
    }
}

pub(crate) enum Survives {
    NoMembers,
    Planned,
    Unknown,
    Losses(u16),
    NoQuorum,
}

impl Survives {
    pub(crate) fn choose(bar: &QuorumBar) -> Self {
        match bar.fault_tolerance() {
            _ if bar.voters.is_empty() => Self::NoMembers,
            _ if all_voters_are(bar, VoterState::Planned) => Self::Planned,
            _ if all_voters_are(bar, VoterState::Unknown) => Self::Unknown,
            Some(losses) => Self::Losses(losses),
            None => Self::NoQuorum,
        }
    }
}

/// The number of voters that a bar can still lose.
pub(crate) enum Spare {
    Unknown,
    Count(u16),
    Reduced { spare: u16, max_spare: u16 },
    NoQuorum,
}

impl Spare {
    pub(crate) fn choose(bar: &QuorumBar) -> Self {
        let max_spare = (bar.voters.len() as u16).saturating_sub(bar.needed);
        match bar.fault_tolerance() {
            _ if all_voters_are(bar, VoterState::Unknown) => Self::Unknown,
            Some(spare) if bar.by_weight.is_some() || spare == max_spare => Self::Count(spare),
            Some(spare) => Self::Reduced { spare, max_spare },
            None => Self::NoQuorum,
        }
    }
}

/// Counts the voters in each labelled state, and omits states without any.
pub(crate) fn count_states(
    bar: &QuorumBar,
    labels: &[(VoterState, &'static str)],
) -> impl Iterator<Item = (usize, &'static str)> {
    labels
        .iter()
        .map(move |(state, label)| {
            (bar.voters.iter().filter(|voter| *voter == state).count(), *label)
        })
        .filter(|(n, _)| *n > 0)
}

fn all_voters_are(bar: &QuorumBar, state: VoterState) -> bool {
    !bar.voters.is_empty() && bar.voters.iter().all(|voter| *voter == state)
}
