//! Builds the English verdict on an ensemble's health.

use menagerie_model::{
    EnsembleStatus, Health, Member, MemberState, MyId, Timestamp,
    ensemble::{driver::Layout, finding::Finding},
};

use super::{super::health::Verdict, count, finding, health::HEALTH, list, stop, time::TIME};

pub fn verdict(status: &EnsembleStatus, now: Timestamp) -> Verdict {
    Verdict { headline: headline(status, now), meaning: meaning(status), safe: safe(status), not_safe: not_safe(status) }
}

fn headline(status: &EnsembleStatus, now: Timestamp) -> String {
    if let Some(what) = status.underway {
        return underway(status.health, (HEALTH.underway)(what));
    }
    let (since, health) = ((TIME.moment)(status.since, now), (HEALTH.word)(status.health));
    match (status.health, status.survives()) {
        (Health::NoQuorum, _) => no_quorum(status, &since),
        (Health::Unknown, _) if status.findings.contains(&Finding::LeaderUnseen) => "Has a quorum; its leader can't be reached".into(),
        (Health::Unknown, _) => format!("Unknown since {since}; members unreachable"),
        (Health::Stopped, _) => stopped(status, now),
        (Health::Serves, _) if status.quorum.voters == 1 => "Healthy; single member, no redundancy".into(),
        (_, Some(0) | None) if !status.decisive().is_empty() && status.weights.is_some() => {
            format!("{health}; can't lose {}", one_of(&ids(&status.decisive())))
        }
        (_, Some(0) | None) => format!("{health}; can't lose another voter"),
        (_, Some(n)) => format!("{health}; survives the loss of {}", count(n, "more voter", "more voters")),
    }
}

fn underway(health: Health, doing: &str) -> String {
    match health {
        Health::NoQuorum => format!("{doing}; clients can't connect yet"),
        Health::Unknown => format!("{doing}; no member has responded yet"),
        _ => format!("{doing}; clients stay served"),
    }
}

fn stopped(status: &EnsembleStatus, now: Timestamp) -> String {
    let noted = status.findings.iter().find_map(|finding| match finding {
        Finding::Stopped { since, by, .. } => Some((*since, by.as_deref())),
        _ => None,
    });
    let (since, by) = noted.unwrap_or_default();
    stop::headline(since, by, now)
}

fn no_quorum(status: &EnsembleStatus, since: &str) -> String {
    let worse = status.findings.iter().find_map(|finding| match finding {
        Finding::TwoLeaders { members } => {
            let ids: Vec<String> = members.iter().map(|id| id.to_string()).collect();
            Some(format!("Two leaders since {since}: members {}", list(&ids)))
        }
        Finding::DigestDiffers { myid, .. } => Some(format!("Frozen: the data of member {myid} differs")),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let other = super::super::number::thousands(*leader_znodes);
            Some(format!("Frozen: member {myid} has {}, the leader {other}", count(*znodes, "znode", "znodes")))
        }
        _ => None,
    });
    worse.unwrap_or_else(|| format!("No quorum since {since}; clients can't read or write"))
}

fn meaning(status: &EnsembleStatus) -> String {
    let quorum = status.quorum;
    match status.health {
        Health::Unknown if status.findings.contains(&Finding::LeaderUnseen) => "How many more voters it can lose is unknown.".into(),
        Health::Unknown => "Ready pods do not prove a quorum.".into(),
        Health::Stopped => "No members are running.".into(),
        Health::Serves if quorum.voters == 1 => "Losing it stops reads and writes.".into(),
        _ if status.weights.is_some() => {
            format!("{} of {} up; quorum is counted by weights and groups.", quorum.serving, count(quorum.voters, "voter", "voters"))
        }
        _ => format!("{} of {} up; {} needed.", quorum.serving, count(quorum.voters, "voter", "voters"), quorum.needed()),
    }
}

fn safe(status: &EnsembleStatus) -> String {
    let lost = named(status, |m| m.votes() && !m.state.serves() && m.state != MemberState::Stopped);
    if let Some((voters, object)) = status.unwanted() {
        return format!("set {object} back to {voters}.");
    }
    if let Some(cause) = status.findings.iter().find(|finding| finding.is_cause()) {
        return finding::help(cause);
    }
    if status.underway.is_some() {
        return "wait for it to finish.".into();
    }
    match status.health {
        Health::Stopped => "start it when you need it.".into(),
        Health::Unknown => "check the network between Menagerie and the pods.".into(),
        Health::NoQuorum if lost.is_empty() => "wait a few seconds for the election to finish.".into(),
        Health::NoQuorum => format!("bring back {}, with the same volume.", one_of(&lost)),
        _ if !lost.is_empty() => format!("bring {} back.", one_of(&lost)),
        Health::Serves if status.quorum.voters == 1 && status.layout == Layout::Menagerie => "scale to 3 for redundancy.".into(),
        Health::Serves if !status.findings.is_empty() => "read the findings.".into(),
        Health::Serves => "no action needed.".into(),
        _ if status.lacks_heap() => "raise the heap in the pod template.".into(),
        _ => "wait until all members have caught up.".into(),
    }
}

fn not_safe(status: &EnsembleStatus) -> String {
    let others = named(status, |m| m.votes() && m.serves_on());
    match status.health {
        Health::NoQuorum if status.unwanted().is_some() || status.findings.iter().any(Finding::is_cause) => "deleting volumes.".into(),
        Health::NoQuorum => "deleting volumes, restarting members that are up, scaling.".into(),
        Health::AtRisk => format!("restarting {}.", all_of(&others)),
        Health::Degraded if status.lacks_heap() => "lowering the heap or adding a lot of data.".into(),
        Health::Degraded => "restarting or deleting any other voter.".into(),
        Health::Unknown => "restarting or scaling before the members respond.".into(),
        Health::Serves | Health::Stopped => String::new(),
    }
}

fn named(status: &EnsembleStatus, which: impl Fn(&&Member) -> bool) -> Vec<String> {
    status.members.iter().filter(which).map(|m| m.myid.to_string()).collect()
}

fn ids(members: &[MyId]) -> Vec<String> {
    members.iter().map(ToString::to_string).collect()
}

fn one_of(ids: &[String]) -> String {
    match ids {
        [one] => format!("voter {one}"),
        many => format!("one of voters {}", many.join(", ")),
    }
}

fn all_of(ids: &[String]) -> String {
    match ids {
        [one] => format!("voter {one}"),
        many => format!("voters {}", list(many)),
    }
}
