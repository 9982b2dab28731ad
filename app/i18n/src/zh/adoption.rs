//! Chinese messages about adopting a StatefulSet.

use menagerie_model::{
    actions::adoption::{AdoptionFact, AdoptionStep, ImageFamily, RELEASED_ANNOTATION, Refusal},
    ensemble::deployer::DeployerKind,
};

pub const fn step(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => "备份 znode",
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => "写入 Menagerie 的 Pod 模板",
        AdoptionStep::Recreate { .. } => "保留 Pod，重建 StatefulSet",
        AdoptionStep::Commit => "提交：此后无法撤销",
        AdoptionStep::Finish => "将 StatefulSet 标记为由 Menagerie 管理",
        AdoptionStep::RestoreTemplate => "恢复原来的 Pod 模板",
        AdoptionStep::CleanUp => "删除 Menagerie 的对象",
    }
}

pub const fn step_note(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => "通过客户端 API 导出，列在“备份”中。",
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => "此时不会重启 Pod。每个新 Pod 启动前会检查卷上的服务器 ID 和最后的 zxid。",
        AdoptionStep::Recreate { .. } => "podManagementPolicy 和 serviceName 无法直接修改。Pod 和卷保持不变，此步骤不能中断。",
        AdoptionStep::Commit => "此后成员启动时会启用扩缩容所需的 reconfigEnabled。",
        AdoptionStep::Finish => "解锁扩缩容、升级、配置和停止。",
        AdoptionStep::RestoreTemplate => "此时不会重启 Pod。",
        AdoptionStep::CleanUp => "同时恢复原来的更新策略。",
    }
}

pub fn guard(fact: &AdoptionFact) -> String {
    match fact {
        AdoptionFact::Refused { reason, subject } => refusal(*reason, subject),
        AdoptionFact::NotAdoptable => "无法接管此集群。".into(),
        AdoptionFact::Layout { family, data_dir, log_dir } => {
            format!("{}的布局：快照位于 {data_dir}，日志位于 {log_dir}。", image(*family))
        }
        AdoptionFact::CarriedOver { names } => format!("沿用：{}。", names.join("、")),
        AdoptionFact::LeftBehind { names } => format!("不沿用：{}。", names.join("、")),
        AdoptionFact::LogMoves => "事务日志位于 Pod 内，将改存到数据卷。".into(),
        AdoptionFact::NoImage { version } => format!("Menagerie 没有 ZooKeeper {version} 的镜像。"),
        AdoptionFact::VersionChanges { from, to } => format!("ZooKeeper 将从 {from} 变为 {to}。"),
        AdoptionFact::NotReleased { deployer, objects } => format!("{deployer} 仍可能删除 {}。", objects.join("、")),
        AdoptionFact::Released { deployer } => format!("{deployer} 不得再次部署此集群。"),
        AdoptionFact::NoBackup => "不会先进行备份。".into(),
        AdoptionFact::BackupFailed { reason } => format!("备份失败：{reason}。"),
        AdoptionFact::BackupIncomplete => "ACL 导致备份不完整。请添加凭据后继续，或接受不完整的备份并继续。".into(),
        AdoptionFact::Pause { seconds } => format!("预计中断 {seconds} 秒，另加拉取镜像的时间。"),
        AdoptionFact::WayBack => "在提交步骤之前可以撤销。".into(),
        AdoptionFact::NoWayBack => "接管已越过提交步骤。".into(),
        AdoptionFact::NothingToUndo => "此集群没有未完成的接管。".into(),
        AdoptionFact::UndoFirst => "必须先撤销未完成的接管。".into(),
        AdoptionFact::DataNotFound { pod } => format!("{pod} 未在卷上找到预期的数据，卷未被改动。原因见其日志。"),
        AdoptionFact::CannotStart { pod, reason } => format!("{pod} 无法使用新的模板启动：{reason}。"),
    }
}

pub fn guard_note(fact: &AdoptionFact) -> String {
    let note = match fact {
        AdoptionFact::Refused { reason, .. } => refusal_note(*reason),
        AdoptionFact::NotReleased { deployer, .. } => {
            return format!("{}之后在 StatefulSet 上添加注解 {RELEASED_ANNOTATION}=true 予以确认。", how_to_release(deployer.kind));
        }
        AdoptionFact::NotAdoptable => "只能接管既不由 Menagerie 也不由 operator 管理的单个 StatefulSet。",
        AdoptionFact::Layout { .. } => "卷、服务器 ID、zxid、客户端会话和 Service 地址保持不变。Menagerie 将获得不受 ACL 限制的超级用户。",
        AdoptionFact::CarriedOver { .. } => "Pod 的资源、调度规则、标签、用户和挂载的 Secret 也会沿用。",
        AdoptionFact::LeftBehind { .. } => "请确认没有任何功能依赖它们。",
        AdoptionFact::LogMoves => {
            "与此集群的每次重启一样，每个成员会从 leader 复制最近的写入。卷需要有存放日志的空间，因此会开启自动清理。"
        }
        AdoptionFact::NoImage { .. } => {
            "接管需要 3.6 或更高版本，且不改变次版本。请把该版本或更新的补丁版本加入 Menagerie 配置的 `versions`。"
        }
        AdoptionFact::VersionChanges { .. } => "如需保持版本不变，请把它加入 Menagerie 配置的 `versions`。",
        AdoptionFact::Released { .. } => "升级、回滚或同步会覆盖 Menagerie 的模板。如果 release 仍包含这些对象，请卸载它或关闭该子 chart。",
        AdoptionFact::NoBackup => "此集群未配置备份。请配置目录或存储桶，或自行导出 znode。",
        AdoptionFact::BackupFailed { .. } => "继续操作会重试。",
        AdoptionFact::BackupIncomplete => "集群目前尚未改动。",
        AdoptionFact::Pause { .. } => "Java 客户端会在超时时间的 4/3 之后放弃会话。请先把镜像拉取到节点上。",
        AdoptionFact::WayBack => "中止操作后选择“撤销接管”。原镜像必须仍在节点上或镜像仓库中。",
        AdoptionFact::NoWayBack => "请选择“接管”来完成它。",
        AdoptionFact::NothingToUndo => "已完成的接管无法撤销。",
        AdoptionFact::UndoFirst | AdoptionFact::DataNotFound { .. } => "请选择“撤销接管”。",
        AdoptionFact::CannotStart { .. } => "请查看该 Pod 的日志和事件。",
    };
    note.into()
}

fn refusal(reason: Refusal, subject: &str) -> String {
    match reason {
        Refusal::UnknownImage => format!("Menagerie 不了解镜像 {subject}。"),
        Refusal::Script => format!("启动命令使用了 {subject}，其作用未知。"),
        Refusal::Unsupported => format!("无法沿用 {subject}。"),
        Refusal::Unreadable => format!("无法读取 {subject}。"),
        Refusal::Tls => format!("集群使用了 TLS（{subject}）。"),
        Refusal::NoVolume => format!("{subject} 不会在 Pod 删除后保留。"),
        Refusal::DirectoriesDiffer => format!("有成员报告了意外的目录：{subject}。"),
        Refusal::ServerList => format!("无法沿用成员列表：{subject}。"),
        Refusal::OutdatedPods => format!("{subject} 运行的是较旧的 Pod 模板。"),
        Refusal::NameTaken => format!("{subject} 已存在，而 Menagerie 需要该名称。"),
    }
}

const fn refusal_note(reason: Refusal) -> &'static str {
    match reason {
        Refusal::UnknownImage => "可以接管官方镜像、Bitnami 镜像和 Confluent 镜像。",
        Refusal::Script => "脚本只能计算服务器 ID 和成员列表。请把其他内容移到环境变量或挂载的 zoo.cfg 中。",
        Refusal::Unsupported => "如果集群不需要它，请将其移除，重启成员后重新生成计划。",
        Refusal::Unreadable => "设置必须是字面值或来自 ConfigMap，且成员必须接受不带凭据的客户端。",
        Refusal::Tls => "Menagerie 自己的集群不支持 TLS，客户端或成员将无法连接。",
        Refusal::NoVolume => "数据必须位于由 PVC 模板创建且未被删除的卷上。否则请把备份恢复到新集群。",
        Refusal::DirectoriesDiffer => "镜像中含有 Pod 模板未体现的配置。",
        Refusal::ServerList => {
            "列表必须通过 headless Service 恰好列出这些 Pod：最多 9 个权重相同、ID 连续的投票成员，端口为 2181、2888 和 3888。"
        }
        Refusal::OutdatedPods => "请先重启集群，这也能验证撤销时要恢复的模板。",
        Refusal::NameTaken => "请重命名或删除它，Menagerie 不会覆盖它。",
    }
}

const fn how_to_release(kind: DeployerKind) -> &'static str {
    match kind {
        DeployerKind::HelmRelease => {
            "请通过 chart 的 values（commonAnnotations）或 post-renderer 添加注解 helm.sh/resource-policy: keep，手动添加的注解对 Helm 无效。也可以删除 release 记录，让 Helm 不再管理其所有对象。"
        }
        DeployerKind::HelmChart => "请让应用此 chart 的工具不再更新或清理这些对象。",
        DeployerKind::ArgoApplication => {
            "请为这些对象同步注解 argocd.argoproj.io/sync-options: Prune=false,Delete=false，然后把它们从 Git 中移除。"
        }
        DeployerKind::FluxHelmRelease => "请通过 values 添加注解 helm.sh/resource-policy: keep，等 Flux 应用后再删除 HelmRelease。",
        DeployerKind::FluxKustomization => {
            "请让 Flux 为这些对象应用注解 kustomize.toolkit.fluxcd.io/prune: disabled，然后把它们从 Git 中移除。"
        }
    }
}

const fn image(family: ImageFamily) -> &'static str {
    match family {
        ImageFamily::Official => "官方镜像",
        ImageFamily::Bitnami => "Bitnami 镜像",
        ImageFamily::Confluent => "Confluent 镜像",
    }
}
