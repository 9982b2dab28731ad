//! The steps and facts of the operations that change tenants.

use menagerie_model::{
    actions::data::tenants::{TenantFact, TenantStep},
    znodes::escape_invisible,
};

use super::super::super::{COMMA, tenants};

pub const fn step(step: TenantStep) -> &'static str {
    match step {
        TenantStep::WriteZnodes => {
            text!("Write the chroot and its quota", "写入 chroot 路径及其配额")
        }
        TenantStep::WriteSecret => text!("Write the Secret", "写入 Secret"),
        TenantStep::SignIn => text!("Sign in as the tenant", "以租户身份登录"),
        TenantStep::Save => text!("Lock the clients out, and back up", "禁止客户端访问并备份"),
        TenantStep::DeleteZnodes => text!("Delete the znodes and the quota", "删除 znode 和配额"),
        TenantStep::Revoke => text!("Take the tenant's permissions away", "收回租户的权限"),
        TenantStep::DeleteSecret => text!("Delete the Secret", "删除 Secret"),
    }
}

pub const fn step_note(step: TenantStep) -> &'static str {
    match step {
        TenantStep::WriteZnodes => text!(
            "Only what is missing is written. Nothing restarts.",
            "只写入缺少的内容，无需任何重启。"
        ),
        TenantStep::WriteSecret => text!(
            "It holds the connect string, and the newest password that every member accepts.",
            "其中包含连接字符串，以及所有成员都接受的最新密码。"
        ),
        TenantStep::SignIn => {
            text!("Its login must be able to read the chroot.", "其账号必须能够读取 chroot 路径。")
        }
        TenantStep::Save => text!(
            "If the backup fails, or on an abort before it ends, the clients get back in.",
            "如果备份失败，或在备份结束前中止，客户端将恢复访问。"
        ),
        TenantStep::DeleteZnodes => text!(
            "Administrators of the cluster can restore the backup.",
            "Kubernetes 集群的管理员可以恢复该备份。"
        ),
        TenantStep::Revoke => text!(
            "The znodes and the quota stay, and other clients keep their access.",
            "znode 和配额会保留，其他客户端的权限不变。"
        ),
        TenantStep::DeleteSecret => text!(
            "The login stays until the shared ensemble's next refill.",
            "该账号会保留到共享集群下次补充账号时。"
        ),
    }
}

pub fn guard(fact: &TenantFact) -> String {
    match fact {
        TenantFact::Place { host, chroot } => message!(
            "Its chroot is {} on {host}.",
            "其 chroot 路径为 {host} 上的 {}。",
            escape_invisible(chroot.as_str())
        ),
        TenantFact::Quota { quota } => {
            message!("Its quota is {}.", "其配额为 {}。", tenants::quota(*quota))
        }
        TenantFact::Used { used } => {
            message!("The chroot holds {} now.", "chroot 路径中现有 {}。", tenants::quota(*used))
        }
        TenantFact::Clients { count: 0, is_complete: true, .. } => {
            message!("No client is connected.", "没有客户端连接。")
        }
        TenantFact::Clients { count, is_complete: true, .. } => {
            message!("Clients still connected: {count}.", "仍然连接的客户端：{count} 个。")
        }
        TenantFact::Clients { count, is_complete: false, .. } => message!(
            "Clients still connected: {count}, and there may be more.",
            "仍然连接的客户端：{count} 个，可能还有更多。"
        ),
        TenantFact::HostGone => message!(
            "The shared ensemble is gone, so nothing is left to save.",
            "共享集群已不存在，因此没有可保存的内容。"
        ),
        TenantFact::Isolation(fact) => tenants::isolation_fact(fact).title,
    }
}

pub fn guard_note(fact: &TenantFact) -> Option<String> {
    match fact {
        TenantFact::Clients { names, .. } if !names.is_empty() => Some(names.join(COMMA)),
        TenantFact::Isolation(fact) => Some(tenants::isolation_fact(fact).detail),
        _ => None,
    }
}
