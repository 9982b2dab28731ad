//! Messages about expanding volumes.

use menagerie_model::{
    actions::{
        expand_volumes::{ExpansionFact, VolumePurpose},
        restart::PlannedPod,
    },
    self_service::capacity::Resource,
};

use super::super::COMMA;
use crate::{
    actions::expand_volumes::ClaimColumns, actions::expand_volumes::ExpandVolumesMessages,
};

pub const EXPAND_VOLUMES: ExpandVolumesMessages = ExpandVolumesMessages {
    purpose: |purpose| match purpose {
        VolumePurpose::Data => text!("Data volumes", "数据卷"),
        VolumePurpose::Log => text!("Transaction log volumes", "事务日志卷"),
    },
    columns: ClaimColumns {
        claim: text!("Claim", "卷声明"),
        capacity: text!("Capacity", "容量"),
        storage_class: text!("StorageClass", "存储类"),
    },
    unavailable: text!("not bound, or being deleted", "未绑定或正在删除"),
    growing: |capacity, requested| {
        message!("{capacity}, growing to {requested}", "{capacity}，正在扩容到 {requested}")
    },
    size: text!("New size of each volume", "每个卷的新容量"),
    size_hint: text!(
        "For example 20Gi. Larger volumes stay as they are.",
        "例如 20Gi。更大的卷保持不变。"
    ),
};

pub const EXPAND_NOTE: &str = text!(
    "All at once, while they are in use. Done when Kubernetes reports the new capacity for each.",
    "在使用中同时扩容。Kubernetes 报告每个卷的新容量后即完成。"
);
pub const RECREATE_NOTE: &str = text!(
    "A claim template can't be edited. The pods and volumes stay, and this step can't be \
     interrupted.",
    "卷声明模板无法直接修改。Pod 和卷保持不变，此步骤无法中断。"
);
pub const RECOVER_NOTE: &str = text!(
    "A crashed pod is recreated if that is safe. Otherwise Kubernetes restarts it within five \
     minutes.",
    "已崩溃的 Pod 会在安全时重建，否则由 Kubernetes 在五分钟内重启。"
);

pub fn recover_step(pods: &[PlannedPod]) -> String {
    let names: Vec<&str> = pods.iter().map(|planned| planned.pod.as_str()).collect();
    message!("Bring back {}", "恢复 {}", names.join(COMMA))
}

pub fn timed_out(after: &str) -> String {
    message!(
        "Not every volume has grown within {after}. The requests remain, so they may still grow. \
         If a claim stays at FileSystemResizePending, restart its member. Otherwise read the \
         claim's events.",
        "部分卷未在 {after}内完成扩容。请求仍然有效，卷之后仍可能扩容。如果卷声明停留在 \
         FileSystemResizePending，请重启其成员；否则请查看卷声明的事件。"
    )
}

pub fn guard(fact: &ExpansionFact) -> String {
    let size = |bytes: &u64| Resource::Storage.format(*bytes);
    match fact {
        ExpansionFact::NoClaims { volume: VolumePurpose::Data } => {
            message!(
                "No member has a volume from a claim template.",
                "没有成员使用由卷声明模板创建的卷。"
            )
        }
        ExpansionFact::NoClaims { volume: VolumePurpose::Log } => {
            message!("The transaction log has no volume of its own.", "事务日志没有单独的卷。")
        }
        ExpansionFact::ClassForbids { class: Some(class) } => {
            message!(
                "StorageClass {class} doesn't allow volume expansion.",
                "StorageClass {class} 不允许卷扩容。"
            )
        }
        ExpansionFact::ClassForbids { class: None } => {
            message!(
                "Kubernetes can't expand a volume without a StorageClass.",
                "Kubernetes 无法扩容没有 StorageClass 的卷。"
            )
        }
        ExpansionFact::NothingToGrow { storage } => {
            message!("No volume is smaller than {storage}.", "没有小于 {storage} 的卷。")
        }
        ExpansionFact::ClaimsSkipped { claims } => {
            message!(
                "Not bound or being deleted, and so left out: {}.",
                "以下卷声明未绑定或正在删除，不会扩容：{}。",
                claims.join(COMMA)
            )
        }
        ExpansionFact::QuotaTooSmall { quota, needed_bytes, free_bytes } => {
            message!(
                "The volumes need {} more, but ResourceQuota {quota} has only {} left.",
                "这些卷还需要 {}，但 ResourceQuota {quota} 只剩 {}。",
                size(needed_bytes),
                size(free_bytes)
            )
        }
        ExpansionFact::Irreversible { added_bytes } => {
            message!(
                "This adds {} in total, and can't be undone.",
                "总共增加 {}，且无法撤销。",
                size(added_bytes)
            )
        }
        ExpansionFact::TemplateRefused { message } => {
            message!(
                "The claim template keeps its size, because the StatefulSet can't be recreated \
                 ({message}).",
                "无法重建 StatefulSet（{message}），因此卷声明模板保持原有容量。"
            )
        }
        ExpansionFact::TemplateKept => {
            message!(
                "The StatefulSet's claim template keeps its size.",
                "StatefulSet 的卷声明模板保持原有容量。"
            )
        }
    }
}

pub const fn guard_note(fact: &ExpansionFact) -> Option<&'static str> {
    Some(match fact {
        ExpansionFact::NoClaims { .. } | ExpansionFact::ClassForbids { class: None } => {
            return None;
        }
        ExpansionFact::ClassForbids { .. } => {
            text!(
                "If its provisioner can expand volumes, a cluster administrator can set \
                 allowVolumeExpansion on it.",
                "如果其制备器支持扩容，Kubernetes 管理员可以为它设置 allowVolumeExpansion。"
            )
        }
        ExpansionFact::NothingToGrow { .. } | ExpansionFact::Irreversible { .. } => {
            text!("Kubernetes can't shrink a volume.", "Kubernetes 无法缩小卷。")
        }
        ExpansionFact::ClaimsSkipped { .. } => {
            text!(
                "Expand the volumes again once every member has one.",
                "待每个成员都有卷之后再次扩容。"
            )
        }
        ExpansionFact::QuotaTooSmall { .. } => text!(
            "Choose a smaller size, or have the quota raised.",
            "请选择较小的容量，或提高配额。"
        ),
        ExpansionFact::TemplateKept | ExpansionFact::TemplateRefused { .. } => {
            text!(
                "A member that is added or replaced later gets that size. Expand the volumes again \
                 then.",
                "之后新增或替换的成员仍使用该容量，届时请再次扩容。"
            )
        }
    })
}
