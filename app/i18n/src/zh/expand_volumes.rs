//! Chinese messages about expanding volumes.

use menagerie_model::{
    actions::{
        expand_volumes::{ExpansionFact, VolumePurpose},
        restart::PlannedPod,
    },
    self_service::capacity::Resource,
};

use crate::expand_volumes::ExpandVolumesMessages;

pub const EXPAND_VOLUMES: ExpandVolumesMessages = ExpandVolumesMessages {
    purpose: |purpose| match purpose {
        VolumePurpose::Data => "数据卷",
        VolumePurpose::Log => "事务日志卷",
    },
    columns: ["卷声明", "容量", "存储类"],
    unavailable: "未绑定或正在删除",
    growing: |capacity, requested| format!("{capacity}，正在扩容到 {requested}"),
    size: "每个卷的新容量",
    size_hint: "例如 20Gi。更大的卷保持不变。",
};

pub const EXPAND_NOTE: &str = "在使用中同时扩容。Kubernetes 报告每个卷的新容量后即完成。";
pub const RECREATE_NOTE: &str = "卷声明模板无法直接修改。Pod 和卷保持不变，此步骤无法中断。";
pub const RECOVER_NOTE: &str = "已崩溃的 Pod 会在安全时重建，否则由 Kubernetes 在五分钟内重启。";

pub fn recover_step(pods: &[PlannedPod]) -> String {
    let names: Vec<&str> = pods.iter().map(|planned| planned.pod.as_str()).collect();
    format!("恢复 {}", names.join("、"))
}

pub fn timed_out(after: &str) -> String {
    format!(
        "部分卷未在 {after}内完成扩容。请求仍然有效，卷之后仍可能扩容。如果卷声明停留在 FileSystemResizePending，请重启其成员；否则请查看卷声明的事件。"
    )
}

pub fn guard(fact: &ExpansionFact) -> String {
    let size = |bytes: &u64| Resource::Storage.format(*bytes);
    match fact {
        ExpansionFact::NoClaims { volume: VolumePurpose::Data } => "没有成员使用由卷声明模板创建的卷。".into(),
        ExpansionFact::NoClaims { volume: VolumePurpose::Log } => "事务日志没有单独的卷。".into(),
        ExpansionFact::ClassForbids { class: Some(class) } => format!("StorageClass {class} 不允许卷扩容。"),
        ExpansionFact::ClassForbids { class: None } => "Kubernetes 无法扩容没有 StorageClass 的卷。".into(),
        ExpansionFact::NothingToGrow { storage } => format!("没有小于 {storage} 的卷。"),
        ExpansionFact::ClaimsSkipped { claims } => format!("以下卷声明未绑定或正在删除，不会扩容：{}。", claims.join("、")),
        ExpansionFact::QuotaTooSmall { quota, needed_bytes, free_bytes } => {
            format!("这些卷还需要 {}，但 ResourceQuota {quota} 只剩 {}。", size(needed_bytes), size(free_bytes))
        }
        ExpansionFact::Irreversible { added_bytes } => format!("总共增加 {}，且无法撤销。", size(added_bytes)),
        ExpansionFact::TemplateRefused { message } => format!("无法重建 StatefulSet（{message}），因此卷声明模板保持原有容量。"),
        ExpansionFact::TemplateKept => "StatefulSet 的卷声明模板保持原有容量。".into(),
    }
}

pub const fn guard_note(fact: &ExpansionFact) -> &'static str {
    match fact {
        ExpansionFact::NoClaims { .. } | ExpansionFact::ClassForbids { class: None } => "",
        ExpansionFact::ClassForbids { .. } => "如果其制备器支持扩容，Kubernetes 管理员可以为它设置 allowVolumeExpansion。",
        ExpansionFact::NothingToGrow { .. } | ExpansionFact::Irreversible { .. } => "Kubernetes 无法缩小卷。",
        ExpansionFact::ClaimsSkipped { .. } => "待每个成员都有卷之后再次扩容。",
        ExpansionFact::QuotaTooSmall { .. } => "请选择较小的容量，或提高配额。",
        ExpansionFact::TemplateKept | ExpansionFact::TemplateRefused { .. } => "之后新增或替换的成员仍使用该容量，届时请再次扩容。",
    }
}
