use menagerie_model::opensaola::operator::{OperatorAction, OperatorBlocker, OperatorWrite, Topology};

use super::super::operator::OperatorMessages;

pub const OPERATOR: OperatorMessages = OperatorMessages {
    link: "创建 Operator",
    title: |cluster| format!("在 {cluster} 上创建 MiddlewareOperator"),
    location: "位置",
    topology_note: "指 Operator 自身；集群的成员数由各自声明",
    topology: |topology| match topology {
        Topology::Standard => "标准",
        Topology::HighlyAvailable => "高可用",
    },
    topology_hint: |topology| match topology {
        Topology::Standard => "Operator 有 1 个 Pod。它不在时成员照常服务，但声明的更改不会执行。",
        Topology::HighlyAvailable => "Operator 有 3 个 Pod，其中一个工作。失去它时，另一个接替。",
    },
    image: "镜像",
    image_note: "软件包不含镜像：它从此镜像仓库的 项目/zookeeper-operator 拉取。",
    name_hint: "在整个 Kubernetes 集群中唯一：它的集群级权限以此命名。",
    namespace_hint: "已存在的命名空间；仓库需要密码时，其中要有 Secret“registrysecret”。",
    repository_hint: "主机名，可带端口，例如 registry.example:443。",
    project_hint: "例如 middleware。",
    watch_hint: "一个命名空间，或用逗号分隔的多个；留空表示全部。",
    watch_all: "所有命名空间",
    review: "预览",
    review_next: "还没有写入：下一页显示将写入的内容。",
    edit: "返回",
    action_label,
    action_title: |action, name| format!("{}名为 {name} 的 Operator", action_label(action)),
    action_detail: |action| match action {
        OperatorAction::Create => {
            "OpenSaola 会创建它的 Deployment、ClusterRole 及其绑定，并用软件包的 ZookeeperCluster 定义（CRD）覆盖 Kubernetes 集群中已有的定义。移除 Operator 后定义仍会保留。"
        }
        OperatorAction::Upgrade => {
            "OpenSaola 会按已启用的软件包重新生成它，并用该软件包的定义（CRD）覆盖 Kubernetes 集群中已有的定义。过程中会丢掉下列字段；OpenSaola 应答后立即写回。其间的几秒内，Operator 按基线运行：在所有命名空间中生效。"
        }
        OperatorAction::Restore => "有一次升级没有完成。仍未被接受的请求会被撤回，Operator 自己的字段会重新写入。",
        OperatorAction::Remove => {
            "OpenSaola 会移除它的 Pod 和集群级权限。定义（CRD）和所有集群都会保留；没有其他 Operator 生效的地方，声明的更改不再执行。"
        }
    },
    write: |write| match write {
        OperatorWrite::Create { object } => format!("MiddlewareOperator {object}：创建"),
        OperatorWrite::RequestUpgrade { object, version } => format!("MiddlewareOperator {object}：注解 middleware.cn/update={version}"),
        OperatorWrite::CancelUpgrade { object, version } => format!("MiddlewareOperator {object}：去掉注解 middleware.cn/update={version}"),
        OperatorWrite::RestoreOverrides { object } => format!("MiddlewareOperator {object}：按现状写回 spec.deployment"),
        OperatorWrite::Delete { object } => format!("MiddlewareOperator {object}：删除"),
    },
    baseline: "基线",
    from: "现在的软件包",
    to: "之后的软件包",
    overrides: "它自己的字段",
    overrides_note: "覆盖基线的部分，位于 spec.deployment",
    overrides_caption: "Operator 覆盖基线的字段",
    field: "字段",
    value: "值",
    blocker,
    overlap: |other| format!("{} 已在 {} 中生效。", other.operator, watched(&other.namespaces)),
    overlap_advice: |other| {
        if other.shares_lock {
            "同一命名空间中的 Operator 共用一把锁，新的 Operator 只会等待。请选择其他命名空间，或随后移除旧的 Operator。"
        } else {
            "两者会同时管理相同的集群，互相撤销对方的更改。请在新的就绪后移除旧的，或让它们管理不同的命名空间。"
        }
    },
    lock_held_by: |holder| format!("未生效：此命名空间的锁由 {holder} 持有。"),
    confirm_name: |name| format!("输入“{name}”以确认"),
    confirm_name_hint: "Operator 的名称，不含命名空间。",
    watches: "作用范围",
    watched,
    unfinished: "一次升级丢掉了它自己的字段，尚未写回。请恢复它。",
    pending_version: |version| format!("已请求版本 {version}，但没有被接受。在撤回之前，OpenSaola 会忽略它的所有其他更改。"),
    done: |action, name| match OperatorAction::from_key(action) {
        Some(OperatorAction::Upgrade) => format!("{name} 已使用启用的软件包，保留自己的字段，并已就绪。"),
        Some(OperatorAction::Restore) => format!("{name} 已恢复自己的字段，并已就绪。"),
        Some(OperatorAction::Remove) => format!("{name} 已移除。"),
        Some(OperatorAction::Create) | None => format!("{name} 已创建并就绪。"),
    },
    waiting: |name| format!("{name}：已写入，但在 30 秒内没有就绪。"),
    waiting_advice: "下面的行显示 OpenSaola 的诊断；若没有诊断，OpenSaola 可能没有运行。",
};

fn watched(namespaces: &[String]) -> String {
    if namespaces.is_empty() { "所有命名空间".into() } else { super::list(namespaces) }
}

const fn action_label(action: OperatorAction) -> &'static str {
    match action {
        OperatorAction::Create => "创建",
        OperatorAction::Upgrade => "升级",
        OperatorAction::Restore => "恢复",
        OperatorAction::Remove => "移除",
    }
}

pub fn blocker(blocker: &OperatorBlocker) -> String {
    match blocker {
        OperatorBlocker::NothingEnabled => "此 Kubernetes 集群没有启用的软件包。请先发布或启用一个。".into(),
        OperatorBlocker::NoBaseline { baseline } => format!("已启用的软件包没有 {baseline}，无法用它创建 Operator。"),
        OperatorBlocker::SameName { other } => {
            format!("{other} 已使用该名称。两者会共用同一个 ClusterRole：后来者得不到权限，先离开的会带走另一个的权限。")
        }
        OperatorBlocker::Definition { writers, dependents } => crd_conflict(writers, dependents),
        OperatorBlocker::SamePackage => "它已经使用已启用的软件包。".into(),
        OperatorBlocker::Pending { version } => format!("已请求版本 {version}，但没有被接受。请先恢复它。"),
        OperatorBlocker::Unfinished => "一次升级丢掉了它自己的字段，尚未写回。请先恢复它。".into(),
        OperatorBlocker::NothingToRestore => "没有未完成的升级，也没有需要写回的字段。".into(),
        OperatorBlocker::InUse { by } => {
            format!("{} 依赖它，那里没有其他就绪的 Operator 生效。请先创建另一个。", super::list(by))
        }
        OperatorBlocker::Deleting => "它正在被删除。".into(),
    }
}

/// Explains who wrote the cluster's CRD, and what would break if it were replaced.
fn crd_conflict(writers: &[String], dependents: &[String]) -> String {
    let origin = match writers {
        [] => "Kubernetes 集群中的 ZookeeperCluster 定义（CRD）不是此软件包的".to_owned(),
        writers => format!("Kubernetes 集群中的 ZookeeperCluster 定义（CRD）由 {} 写入", super::list(writers)),
    };
    let usage = match dependents {
        [] => "可能有其他 Operator 需要它".to_owned(),
        dependents => format!("{} 不经 OpenSaola 依赖它", super::list(dependents)),
    };
    format!("{origin}，{usage}。软件包的定义会覆盖它，并去掉其他 Operator 需要的字段：它们会在各处停止工作。")
}
