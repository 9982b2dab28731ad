use menagerie_model::{QuorumBar, VoterState};

use super::{
    super::quorum_bar::{Description, Needed, QuorumBarMessages, Spare, Survives, count_states},
    count,
};

pub const QUORUM_BAR: QuorumBarMessages = QuorumBarMessages {
    describe,
    needed: |bar| match Needed::choose(bar) {
        Needed::ByWeight => "counted by weight".into(),
        Needed::Majority => format!("{} needed", bar.needed),
        Needed::Unmet { serving: n } => format!("{} needed, {n} up", bar.needed),
    },
    spare: |bar| match Spare::choose(bar) {
        Spare::Unknown => "spare unknown".into(),
        Spare::Count(spare) => format!("{spare} spare"),
        Spare::Reduced { spare, max_spare } => format!("{spare} of {max_spare} spare"),
        Spare::NoQuorum => "none spare".into(),
    },
    observers: |n| count(n, "observer", "observers"),
    survives: |bar| match Survives::choose(bar) {
        Survives::NoMembers => "no members".into(),
        Survives::Planned => "not there yet".into(),
        Survives::Unknown => "unknown".into(),
        Survives::Losses(n) => format!("survives {n}"),
        Survives::NoQuorum => "no quorum".into(),
    },
};

fn describe(bar: &QuorumBar) -> String {
    let voters = count(bar.voters.len() as u64, "voter", "voters");
    match Description::choose(bar) {
        Description::NoMembers => "no members".into(),
        Description::Unknown => format!("{voters}, state unknown"),
        Description::Stopped => format!("{voters}, stopped"),
        Description::ByState => describe_states(bar, voters),
    }
}

fn describe_states(bar: &QuorumBar, voters: String) -> String {
    let quorum = bar.quorum();
    let needed = if bar.by_weight.is_some() { "counted by weight".into() } else { format!("{} needed", bar.needed) };
    let mut parts = vec![voters, format!("{} serving", quorum.serving), needed];
    parts.extend(count_states(bar, STATE_LABELS).map(|(n, label)| format!("{n} {label}")));
    let margin = bar.fault_tolerance().map_or("no quorum".into(), |n| format!("survives {n}"));
    let observers = bar.observers.len() as u64;
    let observers = if observers == 0 { String::new() } else { format!("; {}", count(observers, "observer", "observers")) };
    format!("{}; {margin}{observers}", parts.join(", "))
}

const STATE_LABELS: &[(VoterState, &str)] = &[
    (VoterState::Lagging, "behind"),
    (VoterState::Syncing, "catching up"),
    (VoterState::Electing, "electing"),
    (VoterState::Down, "down"),
    (VoterState::Unknown, "unknown"),
    (VoterState::Stopped, "stopped"),
    (VoterState::Planned, "planned"),
];
