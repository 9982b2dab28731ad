//! Messages about adopting a StatefulSet.

use menagerie_model::{
    actions::adoption::{AdoptionFact, AdoptionStep, ImageFamily, RELEASED_ANNOTATION, Refusal},
    ensemble::deployer::DeployerKind,
};

use super::super::COMMA;

pub const fn step(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => text!("Back up the znodes", "备份 znode"),
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => {
            text!("Write Menagerie's pod template", "写入 Menagerie 的 Pod 模板")
        }
        AdoptionStep::Recreate { .. } => {
            text!("Recreate the StatefulSet around its pods", "保留 Pod，重建 StatefulSet")
        }
        AdoptionStep::Commit => text!("Commit: the way back ends here", "提交：此后无法撤销"),
        AdoptionStep::Finish => text!(
            "Mark the StatefulSet as Menagerie's own",
            "将 StatefulSet 标记为由 Menagerie 管理"
        ),
        AdoptionStep::RestoreTemplate => {
            text!("Restore the original pod template", "恢复原来的 Pod 模板")
        }
        AdoptionStep::CleanUp => text!("Remove Menagerie's objects", "删除 Menagerie 的对象"),
    }
}

pub const fn step_note(step: &AdoptionStep) -> &'static str {
    match step {
        AdoptionStep::BackUp => text!(
            "An export through the client API, listed under Backups.",
            "通过客户端 API 导出，列在“备份”中。"
        ),
        AdoptionStep::Begin { .. } | AdoptionStep::Reapply => {
            text!(
                "No pod restarts yet. Each new pod checks the server ID and the last zxid on its \
                 volumes before it starts.",
                "此时不会重启 Pod。每个新 Pod 启动前会检查卷上的服务器 ID 和最后的 zxid。"
            )
        }
        AdoptionStep::Recreate { .. } => {
            text!(
                "podManagementPolicy and serviceName can't be edited. The pods and volumes stay, \
                 and this step can't be interrupted.",
                "podManagementPolicy 和 serviceName 无法直接修改。Pod 和卷保持不变，\
                 此步骤不能中断。"
            )
        }
        AdoptionStep::Commit => text!(
            "From now on members start with reconfigEnabled, which scaling needs.",
            "此后成员启动时会启用扩缩容所需的 reconfigEnabled。"
        ),
        AdoptionStep::Finish => {
            text!("Unlocks Scale, Upgrade, Configure and Stop.", "解锁扩缩容、升级、配置和停止。")
        }
        AdoptionStep::RestoreTemplate => text!("No pod restarts yet.", "此时不会重启 Pod。"),
        AdoptionStep::CleanUp => {
            text!("Also restores the original update strategy.", "同时恢复原来的更新策略。")
        }
    }
}

pub fn guard(fact: &AdoptionFact) -> String {
    match fact {
        AdoptionFact::Refused { reason, subject } => refusal(*reason, subject),
        AdoptionFact::NotAdoptable => {
            message!("This ensemble can't be adopted.", "无法接管此集群。")
        }
        AdoptionFact::Layout { family, data_dir, log_dir } => {
            message!(
                "Layout of {}: snapshots in {data_dir}, logs in {log_dir}.",
                "{}的布局：快照位于 {data_dir}，日志位于 {log_dir}。",
                image(*family)
            )
        }
        AdoptionFact::CarriedOver { names } => {
            message!("Carried over: {}.", "沿用：{}。", names.join(COMMA))
        }
        AdoptionFact::LeftBehind { names } => {
            message!("Not carried over: {}.", "不沿用：{}。", names.join(COMMA))
        }
        AdoptionFact::LogMoves => {
            message!(
                "The transaction logs are in the pods, and move to the data volumes.",
                "事务日志位于 Pod 内，将改存到数据卷。"
            )
        }
        AdoptionFact::NoImage { version } => {
            message!(
                "Menagerie has no image for ZooKeeper {version}.",
                "Menagerie 没有 ZooKeeper {version} 的镜像。"
            )
        }
        AdoptionFact::VersionChanges { from, to } => {
            message!("ZooKeeper changes from {from} to {to}.", "ZooKeeper 将从 {from} 变为 {to}。")
        }
        AdoptionFact::NotReleased { deployer, objects } => {
            message!(
                "{deployer} could still delete {}.",
                "{deployer} 仍可能删除 {}。",
                objects.join(COMMA)
            )
        }
        AdoptionFact::Released { deployer } => {
            message!(
                "{deployer} must not deploy this ensemble again.",
                "{deployer} 不得再次部署此集群。"
            )
        }
        AdoptionFact::NoBackup => message!("No backup is taken first.", "不会先进行备份。"),
        AdoptionFact::BackupFailed { reason } => {
            message!("The backup failed: {reason}.", "备份失败：{reason}。")
        }
        AdoptionFact::BackupIncomplete => message!(
            "ACLs kept the backup from being complete. Add a credential and continue, or continue \
             with an incomplete backup.",
            "ACL 导致备份不完整。请添加凭据后继续，或接受不完整的备份并继续。"
        ),
        AdoptionFact::Pause { seconds } => message!(
            "The pause is estimated at {seconds} s, plus the time to pull the image.",
            "预计中断 {seconds} 秒，另加拉取镜像的时间。"
        ),
        AdoptionFact::WayBack => {
            message!("It can be undone until the commit step.", "在提交步骤之前可以撤销。")
        }
        AdoptionFact::NoWayBack => {
            message!("The adoption is past its commit step.", "接管已越过提交步骤。")
        }
        AdoptionFact::NothingToUndo => {
            message!("This ensemble has no unfinished adoption.", "此集群没有未完成的接管。")
        }
        AdoptionFact::UndoFirst => {
            message!("An unfinished adoption must be undone first.", "必须先撤销未完成的接管。")
        }
        AdoptionFact::DataNotFound { pod } => {
            message!(
                "{pod} didn't find the expected data on its volumes, and left them unchanged. Its \
                 log has the reason.",
                "{pod} 未在卷上找到预期的数据，卷未被改动。原因见其日志。"
            )
        }
        AdoptionFact::CannotStart { pod, reason } => {
            message!(
                "{pod} can't start with its new template: {reason}.",
                "{pod} 无法使用新的模板启动：{reason}。"
            )
        }
    }
}

pub fn guard_note(fact: &AdoptionFact) -> String {
    let note = match fact {
        AdoptionFact::Refused { reason, .. } => refusal_note(*reason),
        AdoptionFact::NotReleased { deployer, .. } => {
            return message!(
                "{} Confirm that with the annotation {RELEASED_ANNOTATION}=true on the \
                 StatefulSet.",
                "{}之后在 StatefulSet 上添加注解 {RELEASED_ANNOTATION}=true 予以确认。",
                how_to_release(deployer.kind)
            );
        }
        AdoptionFact::NotAdoptable => text!(
            "Adoption is for a single StatefulSet that neither Menagerie nor an operator manages.",
            "只能接管既不由 Menagerie 也不由 operator 管理的单个 StatefulSet。"
        ),
        AdoptionFact::Layout { .. } => {
            text!(
                "Volumes, server IDs, zxids, client sessions and Service addresses stay. Menagerie \
                 gets a super-user, which ACLs don't restrict.",
                "卷、服务器 ID、zxid、客户端会话和 Service 地址保持不变。Menagerie 将获得不受 ACL \
                 限制的超级用户。"
            )
        }
        AdoptionFact::CarriedOver { .. } => text!(
            "So are the pods' resources, placement, labels, user and mounted Secrets.",
            "Pod 的资源、调度规则、标签、用户和挂载的 Secret 也会沿用。"
        ),
        AdoptionFact::LeftBehind { .. } => {
            text!("Check that nothing depends on them.", "请确认没有任何功能依赖它们。")
        }
        AdoptionFact::LogMoves => {
            text!(
                "As in any restart of this ensemble, each member copies its recent writes from the \
                 leader. The volumes need room for the logs, so purging is turned on.",
                "与此集群的每次重启一样，每个成员会从 leader 复制最近的写入。\
                 卷需要有存放日志的空间，因此会开启自动清理。"
            )
        }
        AdoptionFact::NoImage { .. } => {
            text!(
                "Adoption needs 3.6 or later and keeps the minor release. Add that release or a \
                 later patch to `versions` in Menagerie's configuration.",
                "接管需要 3.6 或更高版本，且不改变次版本。请把该版本或更新的补丁版本加入 Menagerie \
                 配置的 `versions`。"
            )
        }
        AdoptionFact::VersionChanges { .. } => text!(
            "To keep the release, add it to `versions` in Menagerie's configuration.",
            "如需保持版本不变，请把它加入 Menagerie 配置的 `versions`。"
        ),
        AdoptionFact::Released { .. } => {
            text!(
                "An upgrade, rollback or sync would overwrite Menagerie's template. If the release \
                 still has these objects, uninstall it or switch the subchart off.",
                "升级、回滚或同步会覆盖 Menagerie 的模板。如果 release 仍包含这些对象，\
                 请卸载它或关闭该子 chart。"
            )
        }
        AdoptionFact::NoBackup => {
            text!(
                "Backups aren't configured for this ensemble. Configure a folder or a bucket, or \
                 export the znodes yourself.",
                "此集群未配置备份。请配置目录或存储桶，或自行导出 znode。"
            )
        }
        AdoptionFact::BackupFailed { .. } => text!("Continuing tries again.", "继续操作会重试。"),
        AdoptionFact::BackupIncomplete => {
            text!("The ensemble is unchanged so far.", "集群目前尚未改动。")
        }
        AdoptionFact::Pause { .. } => text!(
            "The Java client gives up its session after 4/3 of its timeout. Pull the image onto \
             the node first.",
            "Java 客户端会在超时时间的 4/3 之后放弃会话。请先把镜像拉取到节点上。"
        ),
        AdoptionFact::WayBack => text!(
            "Abort it and choose Undo adoption. The original image must still be on the nodes or \
             in its registry.",
            "中止操作后选择“撤销接管”。原镜像必须仍在节点上或镜像仓库中。"
        ),
        AdoptionFact::NoWayBack => text!("Choose Adopt to finish it.", "请选择“接管”来完成它。"),
        AdoptionFact::NothingToUndo => {
            text!("A finished adoption can't be undone.", "已完成的接管无法撤销。")
        }
        AdoptionFact::UndoFirst | AdoptionFact::DataNotFound { .. } => {
            text!("Choose Undo adoption.", "请选择“撤销接管”。")
        }
        AdoptionFact::CannotStart { .. } => {
            text!("Read the pod's log and events.", "请查看该 Pod 的日志和事件。")
        }
    };
    note.into()
}

fn refusal(reason: Refusal, subject: &str) -> String {
    match reason {
        Refusal::UnknownImage => message!(
            "The image {subject} isn't one that Menagerie knows.",
            "Menagerie 不了解镜像 {subject}。"
        ),
        Refusal::Script => message!(
            "The start command uses {subject}, whose effect is unknown.",
            "启动命令使用了 {subject}，其作用未知。"
        ),
        Refusal::Unsupported => {
            message!("{subject} can't be carried over.", "无法沿用 {subject}。")
        }
        Refusal::Unreadable => message!("{subject} can't be read.", "无法读取 {subject}。"),
        Refusal::Tls => {
            message!("The ensemble uses TLS ({subject}).", "集群使用了 TLS（{subject}）。")
        }
        Refusal::NoVolume => {
            message!("{subject} wouldn't outlive its pod.", "{subject} 不会在 Pod 删除后保留。")
        }
        Refusal::DirectoriesDiffer => {
            message!(
                "A member reports unexpected directories: {subject}.",
                "有成员报告了意外的目录：{subject}。"
            )
        }
        Refusal::ServerList => message!(
            "The server list can't be carried over: {subject}.",
            "无法沿用成员列表：{subject}。"
        ),
        Refusal::OutdatedPods => {
            message!("{subject} runs an older pod template.", "{subject} 运行的是较旧的 Pod 模板。")
        }
        Refusal::NameTaken => message!(
            "{subject} exists, and Menagerie needs that name.",
            "{subject} 已存在，而 Menagerie 需要该名称。"
        ),
    }
}

const fn refusal_note(reason: Refusal) -> &'static str {
    match reason {
        Refusal::UnknownImage => {
            text!(
                "It can adopt the official image, Bitnami's and Confluent's.",
                "可以接管官方镜像、Bitnami 镜像和 Confluent 镜像。"
            )
        }
        Refusal::Script => text!(
            "A script can compute the server's ID and list. Move everything else to variables or \
             to a mounted zoo.cfg.",
            "脚本只能计算服务器 ID 和成员列表。请把其他内容移到环境变量或挂载的 zoo.cfg 中。"
        ),
        Refusal::Unsupported => text!(
            "If the ensemble works without it, remove it, restart the members and plan again.",
            "如果集群不需要它，请将其移除，重启成员后重新生成计划。"
        ),
        Refusal::Unreadable => text!(
            "Settings must be literal or come from a ConfigMap, and a member must accept a client \
             without credentials.",
            "设置必须是字面值或来自 ConfigMap，且成员必须接受不带凭据的客户端。"
        ),
        Refusal::Tls => text!(
            "Menagerie's own ensembles don't support TLS, so clients or members would be locked \
             out.",
            "Menagerie 自己的集群不支持 TLS，客户端或成员将无法连接。"
        ),
        Refusal::NoVolume => {
            text!(
                "The data must be on volumes from claim templates that aren't being deleted. \
                 Otherwise restore a backup into a new ensemble.",
                "数据必须位于由 PVC 模板创建且未被删除的卷上。否则请把备份恢复到新集群。"
            )
        }
        Refusal::DirectoriesDiffer => {
            text!(
                "The image has a configuration that the pod template doesn't show.",
                "镜像中含有 Pod 模板未体现的配置。"
            )
        }
        Refusal::ServerList => {
            text!(
                "It must name exactly these pods through their headless Service: at most 9 equal \
                 voters with consecutive IDs, on the ports 2181, 2888 and 3888.",
                "列表必须通过 headless Service 恰好列出这些 Pod：最多 9 个权重相同、ID \
                 连续的投票成员，端口为 2181、2888 和 3888。"
            )
        }
        Refusal::OutdatedPods => text!(
            "Restart the ensemble first. That also proves the template to which an undo would \
             return.",
            "请先重启集群，这也能验证撤销时要恢复的模板。"
        ),
        Refusal::NameTaken => text!(
            "Rename or remove it. Menagerie doesn't overwrite it.",
            "请重命名或删除它，Menagerie 不会覆盖它。"
        ),
    }
}

const fn how_to_release(kind: DeployerKind) -> &'static str {
    match kind {
        DeployerKind::HelmRelease => {
            text!(
                "Add the annotation helm.sh/resource-policy: keep through the chart's values \
                 (commonAnnotations) or a post-renderer; Helm ignores one added by hand. Or delete \
                 the release's record, so that Helm forgets all its objects.",
                "请通过 chart 的 values（commonAnnotations）或 post-renderer 添加注解 \
                 helm.sh/resource-policy: keep，手动添加的注解对 Helm 无效。也可以删除 release \
                 记录，让 Helm 不再管理其所有对象。"
            )
        }
        DeployerKind::HelmChart => text!(
            "Stop whatever applies this chart from updating or pruning these objects.",
            "请让应用此 chart 的工具不再更新或清理这些对象。"
        ),
        DeployerKind::ArgoApplication => {
            text!(
                "Sync the annotation argocd.argoproj.io/sync-options: Prune=false,Delete=false to \
                 these objects, then remove them from Git.",
                "请为这些对象同步注解 argocd.argoproj.io/sync-options: Prune=false,Delete=false，\
                 然后把它们从 Git 中移除。"
            )
        }
        DeployerKind::FluxHelmRelease => {
            text!(
                "Add the annotation helm.sh/resource-policy: keep through the values, let Flux \
                 apply it, then remove the HelmRelease.",
                "请通过 values 添加注解 helm.sh/resource-policy: keep，等 Flux 应用后再删除 \
                 HelmRelease。"
            )
        }
        DeployerKind::FluxKustomization => {
            text!(
                "Let Flux apply the annotation kustomize.toolkit.fluxcd.io/prune: disabled to \
                 these objects, then remove them from Git.",
                "请让 Flux 为这些对象应用注解 kustomize.toolkit.fluxcd.io/prune: disabled，\
                 然后把它们从 Git 中移除。"
            )
        }
    }
}

const fn image(family: ImageFamily) -> &'static str {
    match family {
        ImageFamily::Official => text!("the official image", "官方镜像"),
        ImageFamily::Bitnami => text!("Bitnami's image", "Bitnami 镜像"),
        ImageFamily::Confluent => text!("Confluent's image", "Confluent 镜像"),
    }
}
