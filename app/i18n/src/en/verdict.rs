//! Builds the English verdict on an ensemble's health.

use menagerie_model::{
    EnsembleStatus, Health, Member, MemberState, MyId, Timestamp,
    ensemble::{driver::ScalingMethod, finding::Finding},
};

use super::{super::health::Verdict, count, finding, health::HEALTH, list, stop, time::TIME};

pub fn verdict(status: &EnsembleStatus, now: Timestamp) -> Verdict {
    Verdict { headline: headline(status, now), detail: detail(status), advice: advice(status), avoid: avoid(status) }
}

fn headline(status: &EnsembleStatus, now: Timestamp) -> String {
    if let Some(maintenance) = status.maintenance {
        return maintenance_headline(status.health, (HEALTH.maintenance)(maintenance));
    }
    let (since, health) = ((TIME.timestamp)(status.since, now), (HEALTH.label)(status.health));
    match (status.health, status.fault_tolerance()) {
        (Health::NoQuorum, _) => no_quorum_headline(status, &since),
        (Health::Unknown, _) if status.findings.contains(&Finding::LeaderUnreachable) => "Has a quorum; its leader can't be reached".into(),
        (Health::Unknown, _) => format!("Unknown since {since}; members unreachable"),
        (Health::Stopped, _) => stopped_headline(status, now),
        (Health::Healthy, _) if status.quorum.voters == 1 => "Healthy; single member, no redundancy".into(),
        (_, Some(0) | None) if !status.critical_voters().is_empty() && status.weights.is_some() => {
            format!("{health}; can't lose {}", one_of(&ids(&status.critical_voters())))
        }
        (_, Some(0) | None) => format!("{health}; can't lose another voter"),
        (_, Some(n)) => format!("{health}; survives the loss of {}", count(n, "more voter", "more voters")),
    }
}

fn maintenance_headline(health: Health, activity: &str) -> String {
    match health {
        Health::NoQuorum => format!("{activity}; clients can't connect yet"),
        Health::Unknown => format!("{activity}; no member has responded yet"),
        _ => format!("{activity}; clients stay served"),
    }
}

fn stopped_headline(status: &EnsembleStatus, now: Timestamp) -> String {
    let record = status.findings.iter().find_map(|finding| match finding {
        Finding::Stopped { since, by, .. } => Some((*since, by.as_deref())),
        _ => None,
    });
    let (since, by) = record.unwrap_or_default();
    stop::headline(since, by, now)
}

fn no_quorum_headline(status: &EnsembleStatus, since: &str) -> String {
    let inconsistency = status.findings.iter().find_map(|finding| match finding {
        Finding::TwoLeaders { members } => {
            let ids: Vec<String> = members.iter().map(|id| id.to_string()).collect();
            Some(format!("Two leaders since {since}: members {}", list(&ids)))
        }
        Finding::DigestDiffers { myid, .. } => Some(format!("Frozen: the data of member {myid} differs")),
        Finding::ZnodeCountDiffers { myid, znodes, leader_znodes } => {
            let leader_count = super::super::number::thousands(*leader_znodes);
            Some(format!("Frozen: member {myid} has {}, the leader {leader_count}", count(*znodes, "znode", "znodes")))
        }
        _ => None,
    });
    inconsistency.unwrap_or_else(|| format!("No quorum since {since}; clients can't read or write"))
}

fn detail(status: &EnsembleStatus) -> String {
    let quorum = status.quorum;
    match status.health {
        Health::Unknown if status.findings.contains(&Finding::LeaderUnreachable) => "How many more voters it can lose is unknown.".into(),
        Health::Unknown => "Ready pods do not prove a quorum.".into(),
        Health::Stopped => "No members are running.".into(),
        Health::Healthy if quorum.voters == 1 => "Losing it stops reads and writes.".into(),
        _ if status.weights.is_some() => {
            format!("{} of {} up; quorum is counted by weights and groups.", quorum.serving, count(quorum.voters, "voter", "voters"))
        }
        _ => format!("{} of {} up; {} needed.", quorum.serving, count(quorum.voters, "voter", "voters"), quorum.needed()),
    }
}

fn advice(status: &EnsembleStatus) -> String {
    let lost = member_ids(status, |m| m.votes() && !m.state.is_serving() && m.state != MemberState::Stopped);
    if let Some((voters, object)) = status.scaled_below_quorum() {
        return format!("set {object} back to {voters}.");
    }
    if let Some(cause) = status.findings.iter().find(|finding| finding.is_root_cause()) {
        return finding::standalone_advice(cause);
    }
    if status.maintenance.is_some() {
        return "wait for it to finish.".into();
    }
    match status.health {
        Health::Stopped => "start it when you need it.".into(),
        Health::Unknown => "check the network between Menagerie and the pods.".into(),
        Health::NoQuorum if lost.is_empty() => "wait a few seconds for the election to finish.".into(),
        Health::NoQuorum => format!("bring back {}, with the same volume.", one_of(&lost)),
        _ if !lost.is_empty() => format!("bring {} back.", one_of(&lost)),
        Health::Healthy if status.quorum.voters == 1 && status.scaling == ScalingMethod::Menagerie => "scale to 3 for redundancy.".into(),
        Health::Healthy if !status.findings.is_empty() => "read the findings.".into(),
        Health::Healthy => "no action needed.".into(),
        _ if status.is_low_on_heap() => "raise the heap in the pod template.".into(),
        _ => "wait until all members have caught up.".into(),
    }
}

fn avoid(status: &EnsembleStatus) -> String {
    let serving = member_ids(status, |m| m.votes() && m.keeps_serving());
    match status.health {
        Health::NoQuorum if status.scaled_below_quorum().is_some() || status.findings.iter().any(Finding::is_root_cause) => {
            "deleting volumes.".into()
        }
        Health::NoQuorum => "deleting volumes, restarting members that are up, scaling.".into(),
        Health::AtRisk => format!("restarting {}.", all_of(&serving)),
        Health::Degraded if status.is_low_on_heap() => "lowering the heap or adding a lot of data.".into(),
        Health::Degraded => "restarting or deleting any other voter.".into(),
        Health::Unknown => "restarting or scaling before the members respond.".into(),
        Health::Healthy | Health::Stopped => String::new(),
    }
}

fn member_ids(status: &EnsembleStatus, predicate: impl Fn(&&Member) -> bool) -> Vec<String> {
    status.members.iter().filter(predicate).map(|m| m.myid.to_string()).collect()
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
