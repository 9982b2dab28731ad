use menagerie_model::{QuorumBar, VoterState};

use super::{
    super::quorum_bar::{QuorumBarMessages, Spare, all_voters_are, count_states},
    count,
};

pub const QUORUM_BAR: QuorumBarMessages = QuorumBarMessages {
    describe,
    needed: |bar| match (bar.has_quorum() || all_voters_are(bar, VoterState::Unknown), bar.quorum().serving) {
        _ if bar.by_weight.is_some() => "counted by weight".into(),
        (true, _) => format!("{} needed", bar.needed),
        (false, n) => format!("{} needed, {n} up", bar.needed),
    },
    spare: |bar| match Spare::choose(bar) {
        Spare::Unknown => "spare unknown".into(),
        Spare::Count(spare) => format!("{spare} spare"),
        Spare::Reduced { spare, max_spare } => format!("{spare} of {max_spare} spare"),
        Spare::NoQuorum => "none spare".into(),
    },
    observers: |n| count(n, "observer", "observers"),
    survives: |bar| match (all_voters_are(bar, VoterState::Planned), bar.fault_tolerance()) {
        _ if bar.voters.is_empty() => "no members".into(),
        (true, _) => "not there yet".into(),
        _ if all_voters_are(bar, VoterState::Unknown) => "unknown".into(),
        (_, Some(n)) => format!("survives {n}"),
        (_, None) => "no quorum".into(),
    },
};

fn describe(bar: &QuorumBar) -> String {
    let voters = count(bar.voters.len() as u64, "voter", "voters");
    if bar.voters.is_empty() {
        return "no members".into();
    }
    if all_voters_are(bar, VoterState::Unknown) {
        return format!("{voters}, state unknown");
    }
    if all_voters_are(bar, VoterState::Stopped) {
        return format!("{voters}, stopped");
    }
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
