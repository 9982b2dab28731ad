//! Messages about the guards of stop and start, and about stopped ensembles.

use menagerie_model::{Timestamp, actions::stop::StopFact, ensemble::driver::DriverKind};

use super::super::{COMMA, count, list, time::TIME};

const fn ensemble_kind(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => {
            text!("ensembles of the pravega operator", " pravega Operator 的集群")
        }
        DriverKind::OpenSaola => text!("OpenSaola Middlewares", " OpenSaola 的 Middleware"),
        DriverKind::Stackable => {
            text!("Stackable ZookeeperClusters", " Stackable 的 ZookeeperCluster")
        }
        DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => {
            text!("StatefulSets that it didn't create", "并非由它创建的 StatefulSet")
        }
    }
}

const fn unsupported_reason(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega => {
            text!(
                "Its operator requires at least 1 member and has no stop option.",
                "其 Operator 的数量至少为 1，也没有别的停止指令。"
            )
        }
        DriverKind::OpenSaola => text!(
            "Its operator requires at least 1 member and has no stop option.",
            "平台之下的 Operator 至少需要 1 个成员，两者都没有别的停止指令。"
        ),
        _ => text!(
            "It can't tell whether the members would find each other and their data again. If you \
             know they do, scale it with kubectl.",
            "只有创建者知道其成员能否再次找到彼此和数据。其副本数可以用 kubectl 修改。"
        ),
    }
}

/// Describes when and by whom the ensemble was stopped, and how many volumes are retained.
pub fn finding(members: u16, since: Option<Timestamp>, by: Option<&str>, now: Timestamp) -> String {
    let retained = if members == 0 {
        message!("No volumes are kept", "没有保留卷")
    } else {
        message!("{} kept", "保留了 {}", count!(members, ["volume is", "volumes are"], ["个卷"]))
    };
    message!("{}. {retained}.", "{}。{retained}。", headline(since, by, now))
}

pub fn headline(since: Option<Timestamp>, by: Option<&str>, now: Timestamp) -> String {
    let since = since.map_or(String::new(), |since| {
        message!(" since {}", "自 {} 起", (TIME.timestamp)(since, now))
    });
    message!(
        "Stopped{since}{}",
        "{since}{}已按要求停止",
        by.map_or(String::new(), |by| message!(" by {by}", "由 {by} "))
    )
}

pub fn guard(fact: &StopFact) -> String {
    match fact {
        StopFact::StopUnsupported { driver } => {
            message!(
                "Menagerie can't stop or start {}.",
                "Menagerie 无法停止或启动{}。",
                ensemble_kind(*driver)
            )
        }
        StopFact::OutageUntilStart => message!(
            "The ensemble is unavailable until the next start.",
            "再次启动之前没有任何服务。"
        ),
        StopFact::DataInPods { pods } => {
            message!(
                "{} without a volume: {}.",
                "{}没有卷：{}。",
                count!(pods.len() as u64, ["member is", "members are"], ["个成员"]),
                pods.join(COMMA)
            )
        }
        StopFact::VolumesDeletedOnScale { object } => {
            message!(
                "{object} deletes the volumes of removed members.",
                "{object} 会删除不再需要的成员的卷。"
            )
        }
        StopFact::MembersToStart { members: 0, .. } => {
            message!("No volumes are left.", "其成员的卷都不在了。")
        }
        StopFact::MembersToStart { members, .. } => {
            message!("{} will come back.", "{}将恢复。", count::members(*members))
        }
        StopFact::VolumesMissing { members } => {
            message!("The volume of member {} is gone.", "成员 {} 的卷不在了。", list(members))
        }
    }
}

pub fn guard_note(fact: &StopFact) -> Option<String> {
    Some(match fact {
        StopFact::StopUnsupported { driver } => unsupported_reason(*driver).into(),
        StopFact::OutageUntilStart => message!(
            "Clients can't connect. All volumes are kept.",
            "所有客户端都会等待或失败。卷保持不变。"
        ),
        StopFact::DataInPods { .. } => message!(
            "Their data is stored in the pods and would be lost. Add volumes, or delete the \
             ensemble.",
            "它们的数据在 Pod 里，会丢失。请给它们配卷，或删除此集群。"
        ),
        StopFact::VolumesDeletedOnScale { .. } => {
            message!(
                "Its persistentVolumeClaimRetentionPolicy says whenScaled: Delete. Set it to \
                 Retain first.",
                "其 persistentVolumeClaimRetentionPolicy 为 whenScaled: Delete。请先改为 Retain。"
            )
        }
        StopFact::MembersToStart { members: 0, .. } => {
            message!(
                "There is no data to start from. Delete the ensemble and create a new one.",
                "没有什么可以恢复。请删除它并重新创建。"
            )
        }
        StopFact::MembersToStart { recorded: false, .. } => {
            message!(
                "Taken from the number of volumes, because the ensemble was not stopped by \
                 Menagerie.",
                "没有人记录它原有多少成员：这里按卷的数量计算。它是在 Menagerie 之外停止的吗？"
            )
        }
        StopFact::VolumesMissing { .. } => {
            message!(
                "Members without a volume copy the data from the others. If a majority has none, \
                 the start is blocked: empty members could outvote the one with the data.",
                "没有卷的成员会从其他成员复制数据。若多数成员失去了卷，则不启动：\
                 空成员可能以多数压过有数据的成员。"
            )
        }
        StopFact::MembersToStart { .. } => return None,
    })
}
