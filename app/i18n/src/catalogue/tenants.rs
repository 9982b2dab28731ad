//! Messages about sharing an ensemble, and about changes of tenants.

use menagerie_model::{
    tenants::{
        IsolationFact, TenantBlocker, TenantChange, TenantFailure, TenantField, TenantQuota,
    },
    znodes::escape_invisible,
};
use menagerie_view::tenants::{ClosingPlan, format_bytes};

use super::{
    actions::sharing::{FIXED_RELEASES, acls_dont_hold},
    count,
    znodes::bytes,
};
use crate::{Explained, tenants::TenantMessages};

pub const TENANTS: TenantMessages = TenantMessages {
    own_ensemble: text!("Own ensemble", "独立集群"),
    new_tenant: text!("Tenant on a shared ensemble", "共享集群上的租户"),
    intro: text!(
        "A tenant is a chroot with its own user and quota. It is ready within seconds, and needs \
         no servers.",
        "租户是一个拥有独立用户和配额的 chroot 路径，几秒内即可就绪，无需自己的服务器。"
    ),
    no_offer: Explained {
        title: text!("No ensemble is shared with your team", "没有与你的团队共享的集群"),
        detail: text!(
            "An administrator of an ensemble shares it under Settings → Tenants on its page.",
            "集群管理员可在该集群页面的“设置 → 租户”中共享它。"
        ),
    },
    field,
    namespace: text!("Namespace", "命名空间"),
    namespace_hint: text!(
        "Your team's. The Secret is created there.",
        "你的团队的命名空间，Secret 将创建在其中。"
    ),
    name: text!("Name", "名称"),
    name_hint: text!(
        "Lowercase letters, digits and hyphens, such as the application's name.",
        "小写字母、数字和连字符，例如应用的名称。"
    ),
    default_hint: |default, max| {
        message!(
            "The default is {default}, and the maximum {max}.",
            "默认为 {default}，最多 {max}。"
        )
    },
    defaults_vary: text!(
        "Leave it empty for the shared ensemble's default.",
        "留空则使用共享集群的默认值。"
    ),
    max_hint: |max| message!("At most {max}.", "最多 {max}。"),
    path: text!("Chroot (optional)", "chroot 路径（可选）"),
    path_hint: text!(
        "For administrators of the shared ensemble. If the path exists, its znodes become the \
         tenant's.",
        "仅限共享集群的管理员。如果该路径已存在，其中的 znode 将归该租户所有。"
    ),
    title,
    effect,
    planned_effect: |plan| match plan.change {
        TenantChange::Delete { .. } if plan.is_orphan => text!(
            "The shared ensemble is gone, so nothing is left to save. Menagerie deletes the \
             Secret. Administrators of the cluster can restore earlier backups.",
            "共享集群已不存在，因此没有可保存的内容。Menagerie 会删除 Secret。Kubernetes \
             集群的管理员可以恢复之前的备份。"
        ),
        _ => effect(&plan.change),
    },
    existing: text!("In the chroot now", "chroot 路径中现有"),
    quota,
    isolation: text!("Isolation", "隔离程度"),
    isolation_fact,
    not_isolated: Explained {
        title: text!("The members don't keep tenants apart yet.", "成员尚未隔离各租户。"),
        detail: text!(
            "A refill enforces quotas, requires SASL and closes the root. It restarts the members, \
             one at a time.",
            "补充账号时会强制执行配额、要求 SASL 并关闭根节点，期间会逐个重启成员。"
        ),
    },
    still_connected: text!("Still connected", "仍然连接的客户端"),
    resize: text!("Quota", "配额"),
    review_quota: text!("Review the new quota", "预览新配额"),
    review_deletion: text!("Review the deletion", "预览删除"),
    password: text!("Password", "密码"),
    rotation: |is_rotating| match is_rotating {
        true => text!(
            "Two passwords are valid, and the Secret gets the new one. Restart the clients with it \
             before the old one is retired.",
            "目前有两个密码有效，Secret 会更新为新密码。请在停用旧密码之前用新密码重启客户端。"
        ),
        false => text!(
            "A rotation adds a second password, and puts it into the Secret. It restarts the \
             shared ensemble's members, one at a time.",
            "轮换会新增一个密码并写入 Secret，期间会逐个重启共享集群的成员。"
        ),
    },
    rotation_step: |is_rotating| {
        if is_rotating {
            text!("Retire old password", "停用旧密码")
        } else {
            text!("Rotate password", "轮换密码")
        }
    },
    ask_to_rotate: text!(
        "An administrator of the shared ensemble does that.",
        "此操作由共享集群的管理员执行。"
    ),
    delete: text!("Delete", "删除"),
    delete_hint: text!(
        "A deletion saves the znodes first. Its review shows who is still connected.",
        "删除前会先保存 znode。预览会显示仍然连接的客户端。"
    ),
    keep_znodes: text!(
        "Leave the znodes and the quota on the shared ensemble",
        "把 znode 和配额留在共享集群上"
    ),
    open_znodes: text!("Open znodes", "开放的 znode"),
    open_znodes_hint: text!(
        "Znodes don't inherit ACLs. The review finds those that others may read or write.",
        "znode 不会继承 ACL。预览会找出他人可以读取或写入的 znode。"
    ),
    review_closing: text!("Review the open znodes", "查看开放的 znode"),
    closing_effect,
    affected: text!("Clients that may lose their access", "可能失去访问权限的客户端"),
    close: text!("Close the znodes", "关闭这些 znode 的开放权限"),
    sharing: text!("Tenants", "租户"),
    sharing_intro: text!(
        "Let teams create tenants here. Each gets a chroot with its own user and quota, and a \
         Secret in its namespace.",
        "允许团队在此集群上创建租户。每个租户都有独立的 chroot 路径、用户和配额，\
         并在其命名空间中得到一个 Secret。"
    ),
    open_sharing: text!("Share and manage", "共享与管理"),
    terms: text!("Teams and quotas", "团队与配额"),
    teams_hint: text!(
        "Namespaces, separated by commas, or * for all. Without any, no new tenants are created; \
         existing ones stay.",
        "命名空间，以逗号分隔；* 表示全部。留空则不再创建新租户，现有租户不受影响。"
    ),
    spare_hint: text!(
        "Each new tenant takes one. Adding logins restarts the members once.",
        "每个新租户占用一个。添加账号需要重启一轮成员。"
    ),
    save: |is_new| {
        if is_new {
            text!("Share, then review the restart", "共享并预览重启")
        } else {
            text!("Save", "保存")
        }
    },
    logins: |ready, missing, stale| {
        let title = message!("Spare logins: {ready}.", "备用账号：{ready} 个。");
        let detail = match (missing, stale) {
            (0, 0) => message!(
                "A new tenant takes one, and restarts nothing.",
                "新租户会占用一个，无需任何重启。"
            ),
            (_, 0) => message!("A refill adds {missing}.", "补充后将新增 {missing} 个。"),
            _ => message!(
                "A refill adds {missing}, and removes {stale} of deleted tenants, which can still \
                 sign in.",
                "补充后将新增 {missing} 个，并移除已删除租户的 {stale} 个账号；\
                 这些账号目前仍可登录。"
            ),
        };
        Explained { title, detail }
    },
    refill: text!("Review the refill", "预览补充"),
    tenants: text!("Tenants on this ensemble", "此集群上的租户"),
    no_tenants: text!("There are none yet.", "目前还没有租户。"),
    create: text!("Create tenant", "创建租户"),
};

pub const fn field(field: TenantField) -> &'static str {
    match field {
        TenantField::SharedEnsemble => text!("Shared ensemble", "共享集群"),
        TenantField::Znodes => text!("Limit on znodes", "znode 数量上限"),
        TenantField::Bytes => text!("Limit on data", "数据量上限"),
        TenantField::Teams => text!("Teams", "团队"),
        TenantField::DefaultZnodes => text!("Default znodes", "默认 znode 数量"),
        TenantField::DefaultBytes => text!("Default data", "默认数据量"),
        TenantField::MaxZnodes => text!("Maximum znodes", "最大 znode 数量"),
        TenantField::MaxBytes => text!("Maximum data", "最大数据量"),
        TenantField::SpareLogins => text!("Spare logins", "备用账号"),
    }
}

pub const fn title(change: &TenantChange) -> &'static str {
    match change {
        TenantChange::Create { .. } => text!("Create tenant", "创建租户"),
        TenantChange::Resize { .. } => text!("Change the quota", "修改配额"),
        TenantChange::Delete { .. } => text!("Delete tenant", "删除租户"),
    }
}

const fn effect(change: &TenantChange) -> &'static str {
    match change {
        TenantChange::Create { path: None, .. } => {
            text!(
                "Menagerie creates the chroot, its quota and the Secret. Nothing restarts.",
                "Menagerie 会创建 chroot 路径、配额和 Secret，无需任何重启。"
            )
        }
        TenantChange::Create { path: Some(_), .. } => text!(
            "Menagerie sets the quota, creates the Secret, and adds the tenant's user to the ACLs \
             of the znodes that exist. Their clients keep their access. Nothing restarts.",
            "Menagerie 会设置配额、创建 Secret，并把租户的用户加入现有 znode 的 ACL。\
             现有客户端的权限保持不变，无需任何重启。"
        ),
        TenantChange::Resize { .. } => text!(
            "The new limits apply at once. Nothing restarts.",
            "新的上限立即生效，无需任何重启。"
        ),
        TenantChange::Delete { left_to: None } => text!(
            "Menagerie locks all clients out of the znodes, saves those as a backup, and then \
             deletes them, the quota and the Secret. Administrators of the cluster can restore the \
             backup.",
            "Menagerie 会先禁止所有客户端访问这些 znode，把它们保存为备份，再删除它们以及配额和 \
             Secret。Kubernetes 集群的管理员可以恢复该备份。"
        ),
        TenantChange::Delete { left_to: Some(_) } => text!(
            "Menagerie takes the tenant's permissions out of every ACL, and deletes the Secret. \
             The znodes and the quota stay, and other clients keep their access.",
            "Menagerie 会从所有 ACL 中收回该租户的权限，并删除 Secret。znode 和配额会保留，\
             其他客户端的权限不变。"
        ),
    }
}

fn closing_effect(plan: &ClosingPlan) -> String {
    let closing = match plan.znodes {
        0 => message!("There is nothing to close.", "没有需要关闭的 znode。"),
        znodes => message!(
            "Menagerie takes the entries for everyone, for addresses and for other tenants out of \
             the ACLs of {}. The tenant's login keeps its access. Another client is listed only if \
             it has an ephemeral znode or a watch here. You can undo the change.",
            "Menagerie 会从 {}的 ACL 中移除面向所有人、IP 地址和其他租户的条目。\
             该租户的账号保留其权限。其他客户端只有在此处有临时节点或 watch 时才会列出。\
             此变更可以撤销。",
            count::znodes(znodes)
        ),
    };
    if plan.locked == 0 {
        return closing;
    }
    message!(
        "{closing} The tenant may not change the ACLs of another {}, so those stay open.",
        "{closing}该租户无权修改另外 {}的 ACL，因此它们仍保持开放。",
        count::znodes(plan.locked)
    )
}

pub fn quota(quota: TenantQuota) -> String {
    message!("{} and {}", "{}，{}", count::znodes(quota.znodes), bytes(quota.bytes))
}

pub fn isolation_fact(fact: &IsolationFact) -> Explained<String> {
    let unanswered = || message!("A member didn't report its settings.", "有成员未报告其配置。");
    match fact {
        IsolationFact::Acls(Some(true)) => Explained {
            title: message!("Every member checks ACLs.", "每个成员都会检查 ACL。"),
            detail: message!(
                "Znodes don't inherit them, so clients must protect each one that they create.",
                "znode 不会继承 ACL，因此客户端必须为其创建的每个 znode 设置保护。"
            ),
        },
        IsolationFact::Acls(Some(false)) => Explained {
            title: message!("skipACL is on.", "已启用 skipACL。"),
            detail: message!(
                "Every client can read and change every tenant's znodes and quota.",
                "任何客户端都能读取和修改所有租户的 znode 与配额。"
            ),
        },
        IsolationFact::WeakRelease { version } => {
            Explained { title: acls_dont_hold(version), detail: FIXED_RELEASES.into() }
        }
        IsolationFact::Acls(None) => Explained {
            title: message!("It is unknown whether ACLs are checked.", "无法确定是否检查 ACL。"),
            detail: unanswered(),
        },
        IsolationFact::Quotas(Some(true)) => Explained {
            title: message!("Every member enforces quotas.", "每个成员都会强制执行配额。"),
            detail: message!(
                "A tenant that has reached its quota can add nothing. ZooKeeper lets one \
                 transaction, or writes in parallel, overshoot it.",
                "租户达到配额后无法再添加数据。ZooKeeper 允许单个事务或并发写入超出配额。"
            ),
        },
        IsolationFact::Quotas(Some(false)) => Explained {
            title: message!("Quotas aren't enforced.", "配额未被强制执行。"),
            detail: message!(
                "One tenant can fill the heap of all. The restart that adds spare logins enforces \
                 them.",
                "一个租户就可能占满所有租户共用的堆内存。添加备用账号时的那轮重启会强制执行配额。"
            ),
        },
        IsolationFact::Quotas(None) => Explained {
            title: message!(
                "It is unknown whether quotas are enforced.",
                "无法确定配额是否被强制执行。"
            ),
            detail: unanswered(),
        },
        IsolationFact::AncestorsClosed => Explained {
            title: message!(
                "The znodes above the chroot are closed to writes.",
                "chroot 路径的各级父节点禁止写入。"
            ),
            detail: message!(
                "Only the super-user can add or delete children there.",
                "只有超级用户才能在其中添加或删除子节点。"
            ),
        },
        IsolationFact::AncestorRestricted { path } => Explained {
            title: message!(
                "Some clients may write to {}.",
                "部分客户端可以写入 {}。",
                escape_invisible(path.as_str())
            ),
            detail: message!(
                "Its ACL names them. They may be able to create znodes outside every quota, or \
                 replace an empty chroot.",
                "其 ACL 列出了这些客户端。它们可能可以创建不受任何配额限制的 znode，或替换空的 \
                 chroot 路径。"
            ),
        },
        IsolationFact::AncestorOpen { path, is_parent } => {
            let detail = match is_parent {
                true => message!(
                    "A client can create znodes there, outside every quota, and replace the chroot \
                     while it is empty.",
                    "客户端可以在其中创建不受任何配额限制的 znode，还可以在 chroot \
                     路径为空时替换它。"
                ),
                false => {
                    message!(
                        "A client can create znodes there, outside every quota.",
                        "客户端可以在其中创建不受任何配额限制的 znode。"
                    )
                }
            };
            Explained {
                title: message!(
                    "Every client may write to {}.",
                    "任何客户端都可以写入 {}。",
                    escape_invisible(path.as_str())
                ),
                detail,
            }
        }
        IsolationFact::QuotaTree { is_open: true } => Explained {
            title: message!(
                "Every client may write to /zookeeper/quota.",
                "任何客户端都可以写入 /zookeeper/quota。"
            ),
            detail: message!(
                "A client can put a quota on other paths. Only the super-user can change a \
                 tenant's.",
                "客户端可以为其他路径设置配额，但只有超级用户能修改租户的配额。"
            ),
        },
        IsolationFact::QuotaTree { is_open: false } => Explained {
            title: message!("/zookeeper/quota is closed to writes.", "/zookeeper/quota 禁止写入。"),
            detail: message!(
                "Only the super-user can change a tenant's quota.",
                "只有超级用户能修改租户的配额。"
            ),
        },
        IsolationFact::SharedResources => Explained {
            title: message!(
                "Tenants share the heap and the throughput.",
                "各租户共用堆内存和吞吐量。"
            ),
            detail: message!(
                "No quota limits requests, sessions or watches, so one tenant can slow down or \
                 stop all.",
                "请求、会话和 watch 不受配额限制，因此一个租户可能拖慢甚至拖垮所有租户。"
            ),
        },
    }
}

pub const fn failure(failure: TenantFailure) -> &'static str {
    match failure {
        TenantFailure::Znodes => text!(
            "Menagerie couldn't write its chroot or its quota.",
            "Menagerie 无法写入其 chroot 路径或配额。"
        ),
        TenantFailure::PathTaken => {
            text!("Someone else has created its chroot first.", "其 chroot 路径已被他人抢先创建。")
        }
        TenantFailure::Secret => text!(
            "Menagerie couldn't write or delete its Secret.",
            "Menagerie 无法写入或删除其 Secret。"
        ),
        TenantFailure::Backup => text!(
            "Its znodes couldn't be saved, so they haven't been deleted.",
            "其 znode 未能保存，因此尚未删除。"
        ),
        TenantFailure::Aborted => {
            text!("Its creation or deletion was aborted halfway.", "其创建或删除在中途被中止。")
        }
    }
}

pub fn blocker(blocker: &TenantBlocker) -> (String, String) {
    match blocker {
        TenantBlocker::Unsupported => (
            message!(
                "Only an ensemble that Menagerie created or adopted can be shared.",
                "只有由 Menagerie 创建或接管的集群才能共享。"
            ),
            message!(
                "Adopt it, or move its znodes into one.",
                "请接管它，或把其 znode 迁移到这样的集群。"
            ),
        ),
        TenantBlocker::NoMembers => (
            message!("A tenant has no members of its own.", "租户没有自己的成员。"),
            message!(
                "Change its quota or delete it under its settings.",
                "请在其设置中修改配额或删除它。"
            ),
        ),
        TenantBlocker::NotATenant => (
            message!("This is an ensemble, not a tenant.", "这是集群，不是租户。"),
            message!(
                "The full name of a tenant has tenant_ before its own.",
                "租户的完整名称以 tenant_ 开头。"
            ),
        ),
        TenantBlocker::NotShared => (
            message!(
                "That ensemble isn't shared with this namespace.",
                "该集群未与此命名空间共享。"
            ),
            message!(
                "Check both names, or ask its administrators.",
                "请检查这两个名称，或联系该集群的管理员。"
            ),
        ),
        TenantBlocker::NoSpareLogin => (
            message!("The shared ensemble has no spare login.", "共享集群没有备用账号。"),
            message!("Ask its administrators to refill them.", "请联系其管理员补充账号。"),
        ),
        TenantBlocker::NameTaken => (
            message!("The namespace has a tenant of that name.", "该命名空间中已有同名租户。"),
            message!("Choose another name.", "请换一个名称。"),
        ),
        TenantBlocker::PathTaken => (
            message!(
                "That chroot exists, is reserved, or overlaps with another tenant or quota.",
                "该 chroot 路径已存在、被保留，或与其他租户或配额重叠。"
            ),
            message!(
                "Choose another name or path. An administrator of the shared ensemble can turn an \
                 existing path into a tenant.",
                "请换一个名称或路径。共享集群的管理员可以把现有路径转为租户。"
            ),
        ),
        TenantBlocker::AboveMaximum { max } => (
            message!(
                "A tenant there gets at most {} and {}.",
                "该集群上的租户最多可使用 {}和 {}。",
                count::znodes(max.znodes),
                format_bytes(max.bytes)
            ),
            message!(
                "Ask for less, or ask its administrators to raise the maximum.",
                "请减少申请量，或请其管理员提高上限。"
            ),
        ),
        TenantBlocker::BelowUsage { used } => (
            message!("The chroot holds {} already.", "该 chroot 路径中已有 {}。", quota(*used)),
            message!(
                "Choose a larger quota, or delete znodes first.",
                "请选择更大的配额，或先删除一些 znode。"
            ),
        ),
        TenantBlocker::SecretTaken => (
            message!(
                "The namespace has a Secret NAME-zookeeper already.",
                "该命名空间中已存在名为 NAME-zookeeper 的 Secret。"
            ),
            message!("Choose another name for the tenant.", "请为租户换一个名称。"),
        ),
        TenantBlocker::NoNamespace => (
            message!("That namespace doesn't exist.", "该命名空间不存在。"),
            message!("Check its name, or create it first.", "请检查名称，或先创建它。"),
        ),
        TenantBlocker::WrongStage => (
            message!("The tenant is being created or deleted.", "该租户正在创建或删除。"),
            message!("Its overview shows how far that is.", "可在其概览页查看进度。"),
        ),
        TenantBlocker::AclsDontHold { version } => (acls_dont_hold(version), FIXED_RELEASES.into()),
        TenantBlocker::StepFails { failure: cause } => (
            failure(*cause).into(),
            message!(
                "Menagerie keeps trying, and logs the cause.",
                "Menagerie 会不断重试，并在日志中记录原因。"
            ),
        ),
        TenantBlocker::ReservedZnodes => (
            message!(
                "The chroot has a znode /zookeeper, which no backup can hold.",
                "该 chroot 路径中有 /zookeeper，而备份无法包含它。"
            ),
            message!(
                "Move or delete it with one of the tenant's clients first.",
                "请先用该租户的客户端移动或删除它。"
            ),
        ),
        TenantBlocker::KeepsOpenZnodes => (
            message!(
                "Some of the znodes are open to everyone or to an IP address, so the tenant's \
                 clients could still reach them.",
                "部分 znode 对所有人或某个 IP 地址开放，该租户的客户端仍可能访问它们。"
            ),
            message!(
                "Name the clients that stay in those ACLs, and close the open znodes first.",
                "请先在这些 ACL 中加入需要保留的客户端，再关闭这些 znode 的开放权限。"
            ),
        ),
        TenantBlocker::EarlierLogin => (
            message!(
                "A deleted tenant that had this chroot can still sign in.",
                "曾使用该 chroot 路径的已删除租户仍可登录。"
            ),
            message!(
                "Refill the shared ensemble's logins first, which removes that one.",
                "请先补充共享集群的账号，该操作会移除此账号。"
            ),
        ),
        TenantBlocker::CannotSave => (
            message!(
                "The tenant's znodes can't be saved, because it can't get portable backups.",
                "该租户无法使用可移植备份，因此无法保存其 znode。"
            ),
            message!(
                "Have such backups set up, or export the znodes and delete them first.",
                "请先配置此类备份，或先导出并删除这些 znode。"
            ),
        ),
    }
}
