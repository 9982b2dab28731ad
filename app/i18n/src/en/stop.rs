//! English messages about the guards of stop and start, and about stopped ensembles.

use menagerie_model::{Timestamp, ensemble::driver::DriverKind, plan::GuardFact};

use super::{count, list, time::TIME};

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::IsStopped { stopped: true } => "It is stopped.".into(),
        GuardFact::IsStopped { stopped: false } => "It is not stopped.".into(),
        GuardFact::StopUnsupported { driver } => format!("Menagerie can't stop or start {}.", ensemble_kind(*driver)),
        GuardFact::OutageUntilStart => "The ensemble is unavailable until the next start.".into(),
        GuardFact::DataInPods { pods } => {
            format!("{} without a volume: {}.", count(pods.len() as u64, "member is", "members are"), pods.join(", "))
        }
        GuardFact::VolumesDeletedOnScale { object } => format!("{object} deletes the volumes of removed members."),
        GuardFact::MembersWithoutVote { members } => format!("Without a vote: member {}.", list(members)),
        GuardFact::MembersToStart { members: 0, .. } => "No volumes are left.".into(),
        GuardFact::MembersToStart { members, .. } => format!("{} will come back.", count(*members, "member", "members")),
        GuardFact::VolumesMissing { members } => format!("The volume of member {} is gone.", list(members)),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::IsStopped { stopped: true } => "Start it first.".into(),
        GuardFact::IsStopped { stopped: false } => "Only stopped ensembles can be started.".into(),
        GuardFact::StopUnsupported { driver } => unsupported_reason(*driver).into(),
        GuardFact::OutageUntilStart => "Clients can't connect. All volumes are kept.".into(),
        GuardFact::DataInPods { .. } => "Their data is stored in the pods and would be lost. Add volumes, or delete the ensemble.".into(),
        GuardFact::VolumesDeletedOnScale { .. } => {
            "Its persistentVolumeClaimRetentionPolicy says whenScaled: Delete. Set it to Retain first.".into()
        }
        GuardFact::MembersWithoutVote { .. } => "Scaling has not finished. Scale to the target size first.".into(),
        GuardFact::MembersToStart { members: 0, .. } => "There is no data to start from. Delete the ensemble and create a new one.".into(),
        GuardFact::MembersToStart { recorded: false, .. } => {
            "Taken from the number of volumes, because the ensemble was not stopped by Menagerie.".into()
        }
        GuardFact::VolumesMissing { .. } => {
            "Members without a volume copy the data from the others. If a majority has none, the start is blocked: empty members could outvote the one with the data."
                .into()
        }
        _ => String::new(),
    }
}

const fn ensemble_kind(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => "ensembles of the pravega operator",
        DriverKind::OpenSaola => "OpenSaola Middlewares",
        DriverKind::Stackable => "Stackable ZookeeperClusters",
        DriverKind::StatefulSet | DriverKind::Foreign => "StatefulSets that it didn't create",
    }
}

const fn unsupported_reason(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => "Its operator requires at least 1 member and has no stop option.",
        DriverKind::OpenSaola => "Its operator requires at least 1 member and has no stop option.",
        _ => "It can't tell whether the members would find each other and their data again. If you know they do, scale it with kubectl.",
    }
}

/// Describes when and by whom the ensemble was stopped, and how many volumes are retained.
pub fn finding(members: u16, since: Option<Timestamp>, by: Option<&str>, now: Timestamp) -> String {
    let retained =
        if members == 0 { "No volumes are kept".to_owned() } else { format!("{} kept", count(members, "volume is", "volumes are")) };
    format!("{}. {retained}.", headline(since, by, now))
}

pub fn headline(since: Option<Timestamp>, by: Option<&str>, now: Timestamp) -> String {
    let since = since.map_or(String::new(), |since| format!(" since {}", (TIME.timestamp)(since, now)));
    format!("Stopped{since}{}", by.map_or(String::new(), |by| format!(" by {by}")))
}
