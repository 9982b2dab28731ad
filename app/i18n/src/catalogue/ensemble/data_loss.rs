//! The findings about data that has vanished, or is about to.

use menagerie_model::{
    MyId, Timestamp,
    ensemble::data_loss::{DataLoss, LastBackup},
};

use super::super::{count, list, time::TIME};

pub fn fact(loss: &DataLoss, now: Timestamp) -> String {
    let DataLoss { before, after, backup } = loss;
    let time = |at| (TIME.timestamp)(at, now);
    let zxids = if loss.has_older_zxid() {
        message!(
            " Its zxid went back from {} to {}.",
            "其 zxid 从 {} 回退到了 {}。",
            before.zxid,
            after.zxid
        )
    } else {
        String::new()
    };
    let backup = match backup {
        LastBackup::At(at) => {
            message!("The last backup before that is of {}.", "此前最近的备份是 {} 的。", time(*at))
        }
        LastBackup::None => {
            message!("Menagerie has no backup from before that.", "Menagerie 没有此前的备份。")
        }
        LastBackup::Unknown => {
            message!("Whether there is a backup is unknown.", "尚不清楚是否有备份。")
        }
    };
    message!(
        "The ensemble had {} at {}, and served again with {} at {}.{zxids} {backup}",
        "集群在 {1} 有 {0}，在 {3} 恢复服务时有 {2}。{zxids}{backup}",
        count::znodes(before.znodes),
        time(before.at),
        count::znodes(after.znodes),
        time(after.at)
    )
}

pub const fn advice(loss: &DataLoss) -> &'static str {
    match loss.backup {
        LastBackup::At(_) => text!(
            "stop the clients and keep every volume. Then restore that backup, or accept the loss.",
            "停止客户端并保留所有卷，然后恢复该备份，或接受这次丢失。"
        ),
        LastBackup::None | LastBackup::Unknown => text!(
            "stop the clients and keep every volume, because one may still have the data. Then \
             restore a copy, or accept the loss.",
            "停止客户端并保留所有卷，其中可能仍有数据。然后从副本恢复，或接受这次丢失。"
        ),
    }
}

pub fn rollout_fact(members: &[MyId]) -> String {
    plural!(
        members.len(),
        [
            "Only member {} has the data, and a Kubernetes rollout is about to replace its pod. \
             The ensemble would go on without that data.",
            "Only members {} have the data, and a Kubernetes rollout is about to replace their \
             pods. The ensemble would go on without that data."
        ],
        ["只有成员 {} 持有数据，而 Kubernetes 滚动发布即将替换其 Pod。之后集群将失去这些数据。"],
        list(members)
    )
}

pub const ROLLOUT_ADVICE: &str = text!(
    "stop the rollout now, and back up the data before any pod that has it is replaced.",
    "立即停止滚动发布，并在持有数据的 Pod 被替换之前备份数据。"
);
