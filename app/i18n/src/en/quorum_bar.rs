use menagerie_model::{QuorumBar, VoterState};

use super::{super::quorum_bar::QuorumBarMessages, count};

pub const QUORUM_BAR: QuorumBarMessages = QuorumBarMessages {
    describe,
    needed: |bar| match (bar.has_quorum() || all_voters_are(bar, VoterState::Unknown), bar.quorum().serving) {
        _ if bar.by_weight.is_some() => "counted by weight".into(),
        (true, _) => format!("{} needed", bar.needed),
        (false, n) => format!("{} needed, {n} up", bar.needed),
    },
    spare: |bar| {
        let max_spare = (bar.voters.len() as u16).saturating_sub(bar.needed);
        match bar.fault_tolerance() {
            _ if all_voters_are(bar, VoterState::Unknown) => "spare unknown".into(),
            Some(spare) if bar.by_weight.is_some() => format!("{spare} spare"),
            Some(spare) if spare == max_spare => format!("{max_spare} spare"),
            Some(spare) => format!("{spare} of {max_spare} spare"),
            None => "none spare".into(),
        }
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

fn all_voters_are(bar: &QuorumBar, state: VoterState) -> bool {
    !bar.voters.is_empty() && bar.voters.iter().all(|voter| *voter == state)
}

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
    for (state, label) in STATE_LABELS {
        let n = bar.voters.iter().filter(|voter| *voter == state).count();
        if n > 0 {
            parts.push(format!("{n} {label}"));
        }
    }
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
