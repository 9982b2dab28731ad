use menagerie_model::opensaola::operator::{
    OperatorAction, OperatorBlocker, OperatorWrite, Topology,
};

use crate::opensaola::operator::OperatorMessages;

pub const OPERATOR: OperatorMessages = OperatorMessages {
    link: text!("Create an operator", "创建 Operator"),
    title: |cluster| {
        message!(
            "Create a MiddlewareOperator on {cluster}",
            "在 {cluster} 上创建 MiddlewareOperator"
        )
    },
    location: text!("Where", "位置"),
    topology_note: text!(
        "of the operator itself, not of the ensembles",
        "指 Operator 自身；集群的成员数由各自声明"
    ),
    topology: |topology| match topology {
        Topology::Standard => text!("Standard", "标准"),
        Topology::HighlyAvailable => text!("Highly available", "高可用"),
    },
    topology_hint: |topology| match topology {
        Topology::Standard => text!(
            "1 operator pod. While it is down, ensembles keep running, but changes wait.",
            "Operator 有 1 个 Pod。它不在时成员照常服务，但声明的更改不会执行。"
        ),
        Topology::HighlyAvailable => text!(
            "3 operator pods with one leader; another takes over if it fails.",
            "Operator 有 3 个 Pod，其中一个工作。失去它时，另一个接替。"
        ),
    },
    image: text!("Image", "镜像"),
    image_note: text!(
        "Pulled from this registry as project/zookeeper-operator.",
        "软件包不含镜像：它从此镜像仓库的 项目/zookeeper-operator 拉取。"
    ),
    name_hint: text!(
        "Must be unique in the cluster: its ClusterRole is named after it.",
        "在整个 Kubernetes 集群中唯一：它的集群级权限以此命名。"
    ),
    namespace_hint: text!(
        "An existing namespace. If the registry needs a password, it must have the Secret \
         “registrysecret”.",
        "已存在的命名空间；仓库需要密码时，其中要有 Secret“registrysecret”。"
    ),
    repository_hint: text!(
        "A host, optionally with a port, e.g. registry.example:443.",
        "主机名，可带端口，例如 registry.example:443。"
    ),
    project_hint: text!("E.g. middleware.", "例如 middleware。"),
    watch_hint: text!(
        "One or more namespaces, comma-separated. Empty means all.",
        "一个命名空间，或用逗号分隔的多个；留空表示全部。"
    ),
    watch_all: text!("all namespaces", "所有命名空间"),
    review: text!("Review", "预览"),
    review_next: text!(
        "Next: every object that will be written. Nothing is written until you confirm.",
        "还没有写入：下一页显示将写入的内容。"
    ),
    edit: text!("Back", "返回"),
    action_label,
    action_title: |action, name| {
        message!("{} operator {name}", "{}名为 {name} 的 Operator", action_label(action))
    },
    action_detail: |action| match action {
        OperatorAction::Create => {
            text!(
                "OpenSaola creates its Deployment, a ClusterRole and its binding, and replaces the \
                 cluster's ZookeeperCluster definition with the package's. The definition stays \
                 when the operator is removed.",
                "OpenSaola 会创建它的 Deployment、ClusterRole 及其绑定，并用软件包的 \
                 ZookeeperCluster 定义（CRD）覆盖 Kubernetes 集群中已有的定义。移除 Operator \
                 后定义仍会保留。"
            )
        }
        OperatorAction::Upgrade => {
            text!(
                "OpenSaola recreates it from the enabled package and replaces the cluster's \
                 definition with the package's. This removes the fields below; Menagerie restores \
                 them as soon as OpenSaola is done. For a few seconds the operator runs with the \
                 baseline's values and watches all namespaces.",
                "OpenSaola 会按已启用的软件包重新生成它，并用该软件包的定义（CRD）覆盖 Kubernetes \
                 集群中已有的定义。过程中会丢掉下列字段；OpenSaola 应答后立即写回。其间的几秒内，\
                 Operator 按基线运行：在所有命名空间中生效。"
            )
        }
        OperatorAction::Restore => {
            text!(
                "An upgrade did not finish. The pending request is reverted, and the operator's \
                 own fields are restored.",
                "有一次升级没有完成。仍未被接受的请求会被撤回，Operator 自己的字段会重新写入。"
            )
        }
        OperatorAction::Remove => {
            text!(
                "OpenSaola deletes its pods and cluster-wide permissions. The definition and all \
                 ensembles stay, but where no other operator is active, changes to them are no \
                 longer applied.",
                "OpenSaola 会移除它的 Pod 和集群级权限。定义（CRD）和所有集群都会保留；没有其他 \
                 Operator 生效的地方，声明的更改不再执行。"
            )
        }
    },
    write: |write| match write {
        OperatorWrite::Create { object } => {
            message!("MiddlewareOperator {object}: created", "MiddlewareOperator {object}：创建")
        }
        OperatorWrite::RequestUpgrade { object, version } => {
            message!(
                "MiddlewareOperator {object}: annotation middleware.cn/update={version}",
                "MiddlewareOperator {object}：注解 middleware.cn/update={version}"
            )
        }
        OperatorWrite::CancelUpgrade { object, version } => {
            message!(
                "MiddlewareOperator {object}: annotation middleware.cn/update={version} removed",
                "MiddlewareOperator {object}：去掉注解 middleware.cn/update={version}"
            )
        }
        OperatorWrite::RestoreOverrides { object } => {
            message!(
                "MiddlewareOperator {object}: spec.deployment as it is now",
                "MiddlewareOperator {object}：按现状写回 spec.deployment"
            )
        }
        OperatorWrite::Delete { object } => {
            message!("MiddlewareOperator {object}: deleted", "MiddlewareOperator {object}：删除")
        }
    },
    baseline: text!("Baseline", "基线"),
    from: text!("Current package", "现在的软件包"),
    to: text!("New package", "之后的软件包"),
    overrides: text!("Its own fields", "它自己的字段"),
    overrides_note: text!(
        "override the baseline, in spec.deployment",
        "覆盖基线的部分，位于 spec.deployment"
    ),
    overrides_caption: text!("Fields that override the baseline", "Operator 覆盖基线的字段"),
    field: text!("Field", "字段"),
    value: text!("Value", "值"),
    blocker,
    overlap: |other| {
        message!(
            "{} already watches {}.",
            "{} 已在 {} 中生效。",
            other.operator,
            watched(&other.namespaces)
        )
    },
    overlap_advice: |other| {
        if other.shares_lock {
            text!(
                "Operators in one namespace share a lock, so the new one would only wait. Choose \
                 another namespace, or remove the old operator afterwards.",
                "同一命名空间中的 Operator 共用一把锁，新的 Operator 只会等待。请选择其他命名空间，\
                 或随后移除旧的 Operator。"
            )
        } else {
            text!(
                "Both would run the same ensembles and undo each other's changes. Remove the old \
                 operator once this one is ready, or watch other namespaces.",
                "两者会同时管理相同的集群，互相撤销对方的更改。请在新的就绪后移除旧的，\
                 或让它们管理不同的命名空间。"
            )
        }
    },
    lock_held_by: |holder| {
        message!(
            "Inactive: {holder} holds the lock of this namespace.",
            "未生效：此命名空间的锁由 {holder} 持有。"
        )
    },
    confirm_name: |name| message!("Type “{name}” to confirm", "输入“{name}”以确认"),
    confirm_name_hint: text!(
        "The operator's name, without its namespace.",
        "Operator 的名称，不含命名空间。"
    ),
    watches: text!("Watches", "作用范围"),
    watched,
    unfinished: text!(
        "An upgrade removed its own fields, and they have not been restored yet. Restore it.",
        "一次升级丢掉了它自己的字段，尚未写回。请恢复它。"
    ),
    pending_version: |version| {
        message!(
            "OpenSaola has not applied version {version}. Until that request is reverted, it \
             ignores all other changes.",
            "已请求版本 {version}，但没有被接受。在撤回之前，OpenSaola 会忽略它的所有其他更改。"
        )
    },
    done: |action, name| match OperatorAction::from_key(action) {
        Some(OperatorAction::Upgrade) => message!(
            "{name} is upgraded and ready.",
            "{name} 已使用启用的软件包，保留自己的字段，并已就绪。"
        ),
        Some(OperatorAction::Restore) => {
            message!("{name} is restored and ready.", "{name} 已恢复自己的字段，并已就绪。")
        }
        Some(OperatorAction::Remove) => message!("{name} is removed.", "{name} 已移除。"),
        Some(OperatorAction::Create) | None => {
            message!("{name} is created and ready.", "{name} 已创建并就绪。")
        }
    },
    waiting: |name| {
        message!(
            "{name} was written, but is not ready after 30 s.",
            "{name}：已写入，但在 30 秒内没有就绪。"
        )
    },
    waiting_advice: text!(
        "See its status below. If there is none, check that OpenSaola is running.",
        "下面的行显示 OpenSaola 的诊断；若没有诊断，OpenSaola 可能没有运行。"
    ),
};

fn watched(namespaces: &[String]) -> String {
    if namespaces.is_empty() {
        message!("all namespaces", "所有命名空间")
    } else {
        super::super::list(namespaces)
    }
}

const fn action_label(action: OperatorAction) -> &'static str {
    match action {
        OperatorAction::Create => text!("Create", "创建"),
        OperatorAction::Upgrade => text!("Upgrade", "升级"),
        OperatorAction::Restore => text!("Restore", "恢复"),
        OperatorAction::Remove => text!("Remove", "移除"),
    }
}

pub fn blocker(blocker: &OperatorBlocker) -> String {
    match blocker {
        OperatorBlocker::NothingEnabled => message!(
            "No package is enabled on this cluster. Publish or enable one first.",
            "此 Kubernetes 集群没有启用的软件包。请先发布或启用一个。"
        ),
        OperatorBlocker::NoBaseline { baseline } => {
            message!(
                "The enabled package has no {baseline}, so it can't provide an operator.",
                "已启用的软件包没有 {baseline}，无法用它创建 Operator。"
            )
        }
        OperatorBlocker::SameName { other } => {
            message!(
                "{other} already has this name. They would share a ClusterRole, and removing one \
                 would break the other.",
                "{other} 已使用该名称。两者会共用同一个 ClusterRole：后来者得不到权限，\
                 先离开的会带走另一个的权限。"
            )
        }
        OperatorBlocker::Definition { writers, dependents } => crd_conflict(writers, dependents),
        OperatorBlocker::SamePackage => {
            message!("It already uses the enabled package.", "它已经使用已启用的软件包。")
        }
        OperatorBlocker::Pending { version } => message!(
            "OpenSaola has not applied version {version}. Restore the operator first.",
            "已请求版本 {version}，但没有被接受。请先恢复它。"
        ),
        OperatorBlocker::Unfinished => message!(
            "An upgrade removed its own fields, and they have not been restored yet. Restore it \
             first.",
            "一次升级丢掉了它自己的字段，尚未写回。请先恢复它。"
        ),
        OperatorBlocker::NothingToRestore => {
            message!("Nothing to restore.", "没有未完成的升级，也没有需要写回的字段。")
        }
        OperatorBlocker::InUse { by } => {
            plural!(
                by.len(),
                [
                    "{} depends on it, and no other ready operator watches the namespace. Create \
                     another one first.",
                    "{} depend on it, and no other ready operator watches the namespace. Create \
                     another one first."
                ],
                ["{} 依赖它，那里没有其他就绪的 Operator 生效。请先创建另一个。"],
                super::super::list(by)
            )
        }
        OperatorBlocker::Deleting => message!("It is being deleted.", "它正在被删除。"),
    }
}

/// Explains who wrote the cluster's CRD, and what would break if it were replaced.
fn crd_conflict(writers: &[String], dependents: &[String]) -> String {
    let origin = match writers {
        [] => message!(
            "The cluster's ZookeeperCluster definition is not from this package",
            "Kubernetes 集群中的 ZookeeperCluster 定义（CRD）不是此软件包的"
        ),
        writers => message!(
            "The cluster's ZookeeperCluster definition was written by {}",
            "Kubernetes 集群中的 ZookeeperCluster 定义（CRD）由 {} 写入",
            super::super::list(writers)
        ),
    };
    let usage = match dependents {
        [] => message!("another operator may need it", "可能有其他 Operator 需要它"),
        dependents => plural!(
            dependents.len(),
            ["{} depends on it without OpenSaola", "{} depend on it without OpenSaola"],
            ["{} 不经 OpenSaola 依赖它"],
            super::super::list(dependents)
        ),
    };
    message!(
        "{origin}, and {usage}. Replacing it would remove fields that other operators need, and \
         they would stop working.",
        "{origin}，{usage}。软件包的定义会覆盖它，并去掉其他 Operator 需要的字段：\
         它们会在各处停止工作。"
    )
}
