//! Messages of the guards and steps that concern a shared ensemble's tenants.

use menagerie_model::{actions::sharing::SharingFact, znodes::escape_invisible};

use super::super::list;

pub const FIXED_RELEASES: &str = text!(
    "Tenants need 3.9.7 or later, or 3.8.8 or later on that branch.",
    "租户需要 3.9.7 或更高版本；3.8 分支则需要 3.8.8 或更高版本。"
);

pub fn acls_dont_hold(version: &str) -> String {
    message!(
        "On ZooKeeper {version}, ACLs don't keep tenants apart.",
        "在 ZooKeeper {version} 上，ACL 无法隔离各租户。"
    )
}

pub const fn step_note(locks_out: bool) -> &'static str {
    if locks_out {
        text!(
            "Their clients are locked out first, so each backup has the last write. After an abort \
             they get back in.",
            "会先禁止其客户端访问，因此每个备份都包含最后一次写入。中止后将恢复访问。"
        )
    } else {
        text!(
            "Each gets a portable backup, which its team can read.",
            "每个租户都会得到一份可移植备份，其团队可以读取。"
        )
    }
}

pub fn guard(fact: &SharingFact) -> String {
    match fact {
        SharingFact::TenantsAffected { tenants } => {
            message!(
                "This affects the znodes of these tenants: {}.",
                "此操作会影响以下租户的 znode：{}。",
                list(tenants)
            )
        }
        SharingFact::TenantsUnsaved { tenants } => message!(
            "These tenants can't be saved first, and may lose their znodes: {}.",
            "以下租户无法先行保存，可能丢失其 znode：{}。",
            list(tenants)
        ),
        SharingFact::RestoreForbidden { tenants } => {
            message!(
                "The policies of these tenants forbid a restore: {}.",
                "以下租户的策略禁止恢复：{}。",
                list(tenants)
            )
        }
        SharingFact::SaveFailed { reason } => {
            message!("A tenant couldn't be saved: {reason}", "无法保存某个租户：{reason}")
        }
        SharingFact::Isolates => {
            message!("The members will keep tenants apart.", "成员将把各租户相互隔离。")
        }
        SharingFact::AclsDontHold { version } => acls_dont_hold(version),
        SharingFact::AclsSkipped => {
            message!(
                "skipACL is on, so no ACL would protect a tenant.",
                "已启用 skipACL，因此 ACL 无法保护任何租户。"
            )
        }
        SharingFact::ClientsLockedOut { clients } => message!(
            "These clients aren't known to sign in with SASL, and would be locked out: {}.",
            "无法确认以下客户端通过 SASL 登录，它们将无法访问：{}。",
            list(clients)
        ),
        SharingFact::OtherData { paths, has_more } => {
            let paths = paths
                .iter()
                .map(|path| escape_invisible(path.as_str()))
                .chain(has_more.then(|| message!("more", "更多")));
            message!(
                "The tree has other data: {}.",
                "数据树中还有其他数据：{}。",
                list(&paths.collect::<Vec<_>>())
            )
        }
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
            text!(
                "Each gets a row in its audit, and its receivers are told.",
                "每个租户的审计中都会留下记录，其接收方也会收到通知。"
            )
        }
        SharingFact::TenantsUnsaved { .. } => text!(
            "Saving takes a quorum, backup storage, a last backup that hasn't failed, and no \
             /zookeeper in the chroot. Otherwise, an administrator of the cluster must confirm an \
             emergency: on the page, or with --emergency and --plan.",
            "保存需要法定人数和备份存储，上一次备份不能是失败的，且 chroot 路径中不能有 \
             /zookeeper。否则须由 Kubernetes 集群的管理员确认紧急放行：在页面上操作，或使用 \
             --emergency 和 --plan。"
        ),
        SharingFact::RestoreForbidden { .. } => text!(
            "An administrator of the cluster can confirm an emergency: on the page, or with \
             --emergency and --plan.",
            "Kubernetes 集群的管理员可以确认紧急放行：在页面上操作，或使用 --emergency 和 --plan。"
        ),
        SharingFact::SaveFailed { .. } => {
            text!(
                "Nothing was deleted or replaced. Continue once backups work, or abort.",
                "尚未删除或替换任何内容。请在备份恢复正常后继续，或中止。"
            )
        }
        SharingFact::Isolates => text!(
            "They enforce quotas, require SASL, and leave client addresses out of the server list. \
             Only the super-user can then add children to /.",
            "成员将强制执行配额、要求 SASL，并从服务器列表中去掉客户端地址。此后只有超级用户能在 / \
             下添加子节点。"
        ),
        SharingFact::AclsDontHold { .. } => FIXED_RELEASES,
        SharingFact::AclsSkipped => text!("Remove that setting first.", "请先移除该配置。"),
        SharingFact::ClientsLockedOut { .. } => text!(
            "Give them SASL users, or disconnect them. One that has a user counts once a member's \
             log names its login, as after it reconnects.",
            "请为它们配置 SASL 用户，或断开它们。已有用户的客户端要等成员日志记录其登录后（例如重新\
             连接后）才会被识别。"
        ),
        SharingFact::OtherData { .. } => text!(
            "Its clients may not be connected now. They will need a SASL user, and tenants can \
             reach what its ACLs leave open. Confirm on the page, or with --plan.",
            "这些数据的客户端现在可能并未连接。它们今后需要 SASL 用户，且租户可以访问 ACL \
             未保护的部分。请在页面上确认，或使用 --plan。"
        ),
        SharingFact::DeletedLoginsReturn { .. } => {
            text!(
                "Refill the logins before or after the restore, which removes them.",
                "请在恢复之前或之后补充账号，该操作会移除它们。"
            )
        }
    }
}
