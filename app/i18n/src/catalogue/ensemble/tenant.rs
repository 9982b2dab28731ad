//! A tenant's overview, verdict and findings.

use menagerie_model::{
    EnsembleStatus, Health,
    tenants::{TenantFailure, TenantProblem},
};

use super::{super::count, health::HEALTH};
use crate::ensemble::{health::Verdict, tenant::TenantOverviewMessages};

pub const TENANT: TenantOverviewMessages = TenantOverviewMessages {
    title: text!("Tenant", "租户"),
    no_actions: text!(
        "A tenant has no members of its own to restart or scale.",
        "租户没有自己的成员，因此无法重启或扩缩容。"
    ),
    host: text!("Shared ensemble", "共享集群"),
    chroot: text!("Chroot", "chroot 路径"),
    user: text!("User in ACLs", "ACL 中的用户"),
    secret: text!("Secret", "凭据 Secret"),
    secret_hint: text!(
        "The Secret has connectString, username, password and jaas.conf. Clients must sign in with \
         SASL, and should create znodes with the ACL auth::cdrwa.",
        "该 Secret 包含 connectString、username、password 和 jaas.conf。客户端必须通过 SASL 登录，\
         并应使用 ACL auth::cdrwa 创建 znode。"
    ),
    quota: text!("Quota", "配额"),
    znodes: text!("Znodes", "znode 数量"),
    bytes: text!("Data", "数据量"),
    of_limit: |limit| message!("of {limit}", "/ {limit}"),
};

/// The findings give the cause and the advice.
pub(super) fn verdict(status: &EnsembleStatus) -> Verdict {
    let health = (HEALTH.label)(status.health);
    let headline = match (status.maintenance, status.health) {
        (Some(maintenance), _) => (HEALTH.maintenance)(maintenance).to_owned(),
        (None, Health::Healthy) => message!(
            "{health}; its login can read its chroot",
            "{health}；其账号可以读取自己的 chroot 路径"
        ),
        (None, Health::NoQuorum) => message!("Its clients can't read or write", "其客户端无法读写"),
        (None, _) => health.to_owned(),
    };
    let detail = message!(
        "A tenant is a chroot on an ensemble that it shares with others.",
        "租户是共享集群上的一个 chroot 路径。"
    );
    Verdict { headline, detail, advice: String::new(), avoid: None }
}

pub(super) fn fact(problem: TenantProblem) -> String {
    match problem {
        TenantProblem::HostGone => {
            message!("The shared ensemble no longer exists.", "共享集群已不存在。")
        }
        TenantProblem::HostDown => message!(
            "The shared ensemble is stopped, or has no quorum.",
            "共享集群已停止或失去法定人数。"
        ),
        TenantProblem::HostLostData => message!(
            "The shared ensemble serves again without some of its data, which may be this tenant's.",
            "共享集群恢复服务后缺少部分数据，其中可能包含此租户的数据。"
        ),
        TenantProblem::HostAtRisk => {
            message!("The shared ensemble is at risk.", "共享集群存在风险。")
        }
        TenantProblem::Unchecked => {
            message!(
                "Menagerie has no current answer from the shared ensemble.",
                "Menagerie 尚未得到共享集群的最新应答。"
            )
        }
        TenantProblem::Refused => {
            message!(
                "The tenant's login is refused, or can't read its chroot.",
                "租户的账号被拒绝，或无法读取自己的 chroot 路径。"
            )
        }
        TenantProblem::ChangeFails(failure) => super::super::tenants::failure(failure).into(),
        TenantProblem::NotIsolated => message!(
            "The ensemble is shared, but its members aren't set up to keep tenants apart.",
            "该集群已共享，但其成员尚未配置为隔离各租户。"
        ),
        TenantProblem::OpenZnodes { count } => {
            message!(
                "Other clients of the shared ensemble may read or change {}.",
                "共享集群的其他客户端可以读取或修改其中的 {}。",
                count::znodes(count)
            )
        }
    }
}

pub(super) const fn advice(problem: TenantProblem) -> &'static str {
    match problem {
        TenantProblem::HostGone => {
            text!(
                "create a new tenant, restore a backup into it, and delete this one.",
                "新建一个租户，把备份恢复到其中，然后删除此租户。"
            )
        }
        TenantProblem::HostDown | TenantProblem::HostAtRisk | TenantProblem::Unchecked => {
            text!(
                "if this lasts, ask the team that runs the shared ensemble.",
                "如果情况持续，请联系运维共享集群的团队。"
            )
        }
        TenantProblem::HostLostData => text!(
            "check the tenant's znodes, and ask the team that runs the shared ensemble to restore it.",
            "检查此租户的 znode，并请运维共享集群的团队进行恢复。"
        ),
        TenantProblem::Refused => text!(
            "ask the shared ensemble's administrators to check the tenant's user, and the ACL of \
             its chroot.",
            "请共享集群的管理员检查该租户的用户及其 chroot 路径的 ACL。"
        ),
        TenantProblem::ChangeFails(TenantFailure::PathTaken) => {
            text!(
                "delete the tenant, and create one with another name.",
                "删除此租户，换一个名称重新创建。"
            )
        }
        TenantProblem::ChangeFails(TenantFailure::Aborted) => {
            text!("delete the tenant, which removes what is left.", "删除此租户，以清除残留内容。")
        }
        TenantProblem::ChangeFails(_) => text!(
            "Menagerie keeps trying, and logs the cause.",
            "Menagerie 会不断重试，并在日志中记录原因。"
        ),
        TenantProblem::NotIsolated => text!(
            "plan the change that enforces quotas, requires SASL and closes the root. `menagerie \
             tenants refill` makes it too.",
            "请规划强制执行配额、要求 SASL 并关闭根节点的变更。`menagerie tenants refill` \
             也会执行该变更。"
        ),
        TenantProblem::OpenZnodes { .. } => text!(
            "znodes don't inherit ACLs: close these, and have the clients create theirs with the \
             ACL auth::cdrwa.",
            "znode 不会继承 ACL：请关闭这些 znode 的开放权限，并让客户端在创建时使用 ACL \
             auth::cdrwa。"
        ),
    }
}
