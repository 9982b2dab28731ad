//! Messages of the guards and steps that concern a shared ensemble's tenants.

use menagerie_model::actions::sharing::SharingFact;

use super::super::list;

pub const fn step_note(locks_out: bool) -> &'static str {
    if locks_out {
        text!(
            "Their clients are locked out first, so each backup has the last write. After an abort they get back in.",
            "会先禁止其客户端访问，因此每个备份都包含最后一次写入。中止后将恢复访问。"
        )
    } else {
        text!("Each gets a portable backup, which its team can read.", "每个租户都会得到一份可移植备份，其团队可以读取。")
    }
}

pub fn guard(fact: &SharingFact) -> String {
    match fact {
        SharingFact::TenantsAffected { tenants } => {
            message!("This affects the znodes of these tenants: {}.", "此操作会影响以下租户的 znode：{}。", list(tenants))
        }
        SharingFact::TenantsUnsaved { tenants } => message!(
            "These tenants can't be saved first, and may lose their znodes: {}.",
            "以下租户无法先行保存，可能丢失其 znode：{}。",
            list(tenants)
        ),
        SharingFact::RestoreForbidden { tenants } => {
            message!("The policies of these tenants forbid a restore: {}.", "以下租户的策略禁止恢复：{}。", list(tenants))
        }
        SharingFact::SaveFailed { reason } => message!("A tenant couldn't be saved: {reason}", "无法保存某个租户：{reason}"),
        SharingFact::DeletedLoginsReturn { logins } => message!(
            "The backup may admit deleted tenants that can still sign in: {}.",
            "备份中的 ACL 可能仍允许以下已删除、但仍可登录的租户访问：{}。",
            list(logins)
        ),
    }
}

pub const fn guard_note(fact: &SharingFact) -> &'static str {
    match fact {
        SharingFact::TenantsAffected { .. } => {
            text!("Each gets a row in its audit, and its receivers are told.", "每个租户的审计中都会留下记录，其接收方也会收到通知。")
        }
        SharingFact::TenantsUnsaved { .. } => text!(
            "Saving takes a quorum, backup storage, a last backup that hasn't failed, and no /zookeeper in the chroot. Otherwise, an administrator of the cluster must confirm an emergency: on the page, or with --emergency and --plan.",
            "保存需要法定人数和备份存储，上一次备份不能是失败的，且 chroot 路径中不能有 /zookeeper。否则须由 Kubernetes 集群的管理员确认紧急放行：在页面上操作，或使用 --emergency 和 --plan。"
        ),
        SharingFact::RestoreForbidden { .. } => text!(
            "An administrator of the cluster can confirm an emergency: on the page, or with --emergency and --plan.",
            "Kubernetes 集群的管理员可以确认紧急放行：在页面上操作，或使用 --emergency 和 --plan。"
        ),
        SharingFact::SaveFailed { .. } => {
            text!(
                "Nothing was deleted or replaced. Continue once backups work, or abort.",
                "尚未删除或替换任何内容。请在备份恢复正常后继续，或中止。"
            )
        }
        SharingFact::DeletedLoginsReturn { .. } => {
            text!("Refill the logins before or after the restore, which removes them.", "请在恢复之前或之后补充账号，该操作会移除它们。")
        }
    }
}
