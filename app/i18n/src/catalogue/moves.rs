//! Messages about moves between ensembles.

use menagerie_model::{
    moves::{
        InexactReason, ListedPaths, MoveBlocker, MoveControl, MoveFact, MoveMethod, MoveStage,
    },
    znodes::escape_invisible,
};

use super::{COMMA, count};
use crate::{Explained, moves::MoveMessages, moves::StepTitles};

pub const MOVES: MoveMessages = MoveMessages {
    intro: text!(
        "Copy this ensemble's znodes into one of Menagerie's own. This ensemble is only read, so \
         you can always go back to it.",
        "将此集群的 znode 复制到 Menagerie 自有的集群中。此集群只会被读取，因此你随时可以回退。"
    ),
    requested: text!(
        "Menagerie copies the source's znodes into the empty target, and again whenever an \
         administrator of both asks, until the move ends.",
        "Menagerie 会把源集群的 znode 复制到空的目标集群；迁移结束前，两者的管理员可以再次复制。"
    ),
    source: text!("Source", "源集群"),
    target: text!("Target", "目标集群"),
    target_hint: text!(
        "An empty ensemble that Menagerie created or adopted.",
        "由 Menagerie 创建或接管的空集群。"
    ),
    no_target: text!(
        "You administer no empty ensemble of Menagerie's own. Create one, and come back.",
        "你没有可管理的 Menagerie 自有空集群。请先创建一个，再回到此页。"
    ),
    with_counters: text!(
        "Copy as a client, even if the files can be read",
        "即使可以读取文件，也以客户端方式复制"
    ),
    accept_loss: text!(
        "I accept that times and most versions are reset, and that containers and TTL znodes never \
         expire.",
        "我接受时间和大多数版本重新开始，且容器和 TTL znode 永不过期。"
    ),
    check: text!("Check the target", "检查目标集群"),
    begin: text!("Begin with a rehearsal", "开始演练"),
    steps: StepTitles {
        rehearse: text!("1. Check and rehearse", "1. 检查并演练"),
        stop: text!("2. Stop the writers", "2. 停止写入方"),
        copy: text!("3. Copy and compare", "3. 复制并比较"),
        switch: text!("4. Switch the clients", "4. 切换客户端"),
    },
    method,
    fact,
    stage,
    control: |control| match control {
        MoveControl::Rehearse => text!("Rehearse again", "重新演练"),
        MoveControl::Copy => text!("The writers have stopped: copy", "写入方已停止，开始复制"),
        MoveControl::Finish => text!("Finish the move", "完成迁移"),
        MoveControl::Cancel => text!("Cancel the move", "取消迁移"),
    },
    copy_again: text!("Copy again", "重新复制"),
    copy_again_hint: text!(
        "You can copy again until a client writes to the target.",
        "在有客户端写入目标集群之前，你可以重新复制。"
    ),
    cancel_hint: text!(
        "The target keeps what was copied. A restore that runs there is aborted.",
        "目标集群会保留已复制的内容。其上正在进行的恢复会被中止。"
    ),
    follow: text!("Follow the operation", "查看操作进度"),
    restore: text!("Open the restore", "打开恢复操作"),
    rehearsed: |znodes, duration| {
        message!(
            "In the rehearsal, step 3 took {duration} for {}. Add the time that your clients take \
             to stop and start.",
            "演练中，第 3 步处理 {} 用时 {duration}。请再加上客户端停止和启动所需的时间。",
            count::znodes(znodes)
        )
    },
    copied: |znodes, duration| {
        message!(
            "Both trees had the same {}, data and ACLs, and no sequence counter was behind. That \
             took {duration}.",
            "两棵树的 {}、数据和 ACL 均相同，且没有落后的序列计数器。用时 {duration}。",
            count::znodes(znodes)
        )
    },
    stop_hint: text!(
        "Stop every client that writes. Clients that only read can stay until step 4.",
        "请停止所有会写入的客户端。只读的客户端可以保留到第 4 步。"
    ),
    copy_hint: text!(
        "Menagerie copies again and compares both trees. The step fails if a persistent znode of \
         the source changes meanwhile.",
        "Menagerie 会再次复制并比较两棵树。如果期间源集群的持久 znode 发生变化，此步骤会失败。"
    ),
    switch_hint: text!(
        "Restart every client with the target's connect string. Sessions, watches and ephemeral \
         znodes don't move.",
        "请使用目标集群的连接字符串重启每个客户端。会话、watch 和临时 znode 不会迁移。"
    ),
    connect_string: text!("New connect string", "新的连接字符串"),
    connect_string_hint: text!(
        "It works inside the target's Kubernetes cluster.",
        "它在目标集群所在的 Kubernetes 集群内可用。"
    ),
    must_restart: text!("Seen on the source, so they must restart", "曾连接源集群，因此必须重启"),
    connected: text!("On the source now", "当前连接源集群"),
    none_connected: text!("No client is connected.", "没有客户端连接。"),
    incomplete: text!(
        "There may be clients that aren't listed: not every member has listed its sessions, or \
         there are too many.",
        "可能还有未列出的客户端：并非每个成员都列出了会话，或者客户端过多。"
    ),
    sessions: |sessions, ephemerals| {
        let sessions = count!(sessions, ["session", "sessions"], ["个会话"]);
        match ephemerals {
            Some(held @ 1..) => {
                message!(
                    "{sessions}, {}",
                    "{sessions}，{}",
                    count!(held, ["ephemeral znode", "ephemeral znodes"], ["个临时 znode"])
                )
            }
            _ => sessions,
        }
    },
};

pub fn method(method: MoveMethod) -> Explained<String> {
    let MoveMethod::Counters(reason) = method else {
        return Explained {
            title: message!("The copy is exact.", "精确复制。"),
            detail: message!(
                "Menagerie backs up the source's files, and restores them on the target. Versions, \
                 times, containers, TTLs and quotas stay.",
                "Menagerie 会备份源集群的文件并在目标集群上恢复。版本、时间、容器、TTL \
                 和配额都会保留。"
            ),
        };
    };
    let title = match reason {
        InexactReason::Chosen => {
            message!("The copy keeps counters, as chosen.", "按所选方式，带计数器复制。")
        }
        InexactReason::NoFiles => {
            message!(
                "The copy keeps counters, but isn't exact: Menagerie can't reach the files.",
                "带计数器复制，但不是精确复制：Menagerie 无法访问文件。"
            )
        }
        InexactReason::NoStorage => message!(
            "The copy keeps counters, but isn't exact: no storage may hold a backup of the source.",
            "带计数器复制，但不是精确复制：没有可存放源集群备份的存储。"
        ),
        InexactReason::Restricted => message!(
            "The copy keeps counters, but isn't exact: a policy restricts restores on the target.",
            "带计数器复制，但不是精确复制：策略限制了目标集群上的恢复。"
        ),
    };
    let detail = message!(
        "Data, ACLs, sequence numbers, quotas and the versions that ClickHouse and Kafka depend on \
         stay. Other versions and times are reset, and containers and TTL znodes become \
         persistent.",
        "数据、ACL、序列号、配额以及 ClickHouse 和 Kafka 所依赖的版本会保留。\
         其他版本和时间会重新开始，容器和 TTL znode 会变为持久 znode。"
    );
    Explained { title, detail }
}

pub fn fact(fact: &MoveFact) -> Explained<String> {
    match fact {
        MoveFact::Heap { tree_mb: Some(tree), heap_mb: Some(heap) } => Explained {
            title: message!(
                "The tree takes about {tree} MiB of the target's heap of {heap} MiB.",
                "这棵树约占目标集群 {heap} MiB 堆中的 {tree} MiB。"
            ),
            detail: message!(
                "It should take less than a third, and must take less than half.",
                "应少于三分之一，且必须少于一半。"
            ),
        },
        MoveFact::Heap { tree_mb, .. } => Explained {
            title: message!(
                "It is unknown whether the tree fits into the target's heap.",
                "无法确定目标集群的堆能否容纳这棵树。"
            ),
            detail: unknown_size(*tree_mb),
        },
        MoveFact::Volume { needed_mb: Some(needed), volume_mb: Some(volume) } => Explained {
            title: message!(
                "Four snapshots take about {needed} MiB of the target's {volume} MiB.",
                "四个快照约占目标集群 {volume} MiB 中的 {needed} MiB。"
            ),
            detail: message!("The transaction logs need space too.", "事务日志也需要空间。"),
        },
        MoveFact::Volume { needed_mb, .. } => Explained {
            title: message!(
                "It is unknown whether the tree fits on the target's volumes.",
                "无法确定目标集群的卷能否容纳这棵树。"
            ),
            detail: unknown_size(*needed_mb),
        },
        MoveFact::Counters { log_mb: Some(log), free_mb: Some(free) } => counter_logs(*log, *free),
        MoveFact::Counters { log_mb, .. } => Explained {
            title: message!(
                "It is unknown whether the logs of the sequence counters fit on the target's \
                 volumes.",
                "无法确定目标集群的卷能否容纳序列计数器产生的日志。"
            ),
            detail: match log_mb {
                None => message!(
                    "The source's tree couldn't be read in time. The rehearsal checks this before \
                     it writes.",
                    "未能及时读取源集群的树。演练会在写入前检查这一项。"
                ),
                Some(_) => unknown_size(*log_mb),
            },
        },
        MoveFact::FewerVoters { source, target } => Explained {
            title: message!(
                "The target has fewer voters: {target}, against {source}.",
                "目标集群的投票成员更少：{target} 个，源集群为 {source} 个。"
            ),
            detail: message!("It may survive fewer failures.", "它能承受的故障可能更少。"),
        },
        MoveFact::OlderVersion { source, target } => Explained {
            title: message!(
                "The target runs {target}, which is older than {source}.",
                "目标集群运行 {target}，比 {source} 更旧。"
            ),
            detail: message!("It may lack what your clients use.", "它可能缺少客户端所用的功能。"),
        },
        MoveFact::SettingDiffers { key, source, target } => Explained {
            title: message!(
                "{key} is {target} on the target, and {source} on the source.",
                "{key} 在目标集群为 {target}，在源集群为 {source}。"
            ),
            detail: message!(
                "You can change it in the target's settings.",
                "你可以在目标集群的设置中修改。"
            ),
        },
        MoveFact::EqualSettings { count } => Explained {
            title: match count {
                0 => message!("No settings could be compared.", "无法比较任何设置。"),
                count => message!(
                    "Both ensembles report {}.",
                    "两个集群报告了 {}。",
                    count!(*count, ["equal setting", "equal settings"], ["项相同的设置"])
                ),
            },
            detail: message!(
                "Compare TLS, SASL users and jute.maxbuffer yourself.",
                "请自行比较 TLS、SASL 用户和 jute.maxbuffer。"
            ),
        },
    }
}

fn counter_logs(log: u64, free: u64) -> Explained<String> {
    Explained {
        title: message!(
            "The sequence counters write about {log} MiB of logs, and the target has {free} MiB \
             beside its snapshots.",
            "序列计数器约产生 {log} MiB 日志，目标集群除快照外有 {free} MiB。"
        ),
        detail: message!(
            "Each step of a counter is logged. If that doesn't fit, expand the volumes or make an \
             exact copy.",
            "计数器的每一步都会写入日志。如果容纳不下，请扩容卷或改用精确复制。"
        ),
    }
}

fn list_paths(znodes: &ListedPaths) -> String {
    let paths = znodes
        .first
        .iter()
        .map(|path| escape_invisible(path.as_str()))
        .collect::<Vec<_>>()
        .join(COMMA);
    match znodes.count.saturating_sub(znodes.first.len() as u64) {
        0 => paths,
        more => message!("{paths} and another {}", "{paths}，以及另外 {}", count::znodes(more)),
    }
}

fn unknown_size(source_mb: Option<u64>) -> String {
    match source_mb {
        None => message!("The source doesn't report its size.", "源集群没有报告其大小。"),
        Some(_) => message!("The target's size isn't known.", "目标集群的容量未知。"),
    }
}

fn stage(stage: MoveStage, target: &str) -> Explained<String> {
    match stage {
        MoveStage::Rehearsing => Explained {
            title: message!("Rehearsing the copy to {target}.", "正在演练复制到 {target}。"),
            detail: message!("Your clients can keep running.", "客户端可以继续运行。"),
        },
        MoveStage::Waiting => Explained {
            title: message!(
                "The move to {target} waits for you.",
                "迁移到 {target} 正在等待你的操作。"
            ),
            detail: message!("It can wait as long as you like.", "它可以一直等待。"),
        },
        MoveStage::Copying => Explained {
            title: message!("Copying to {target}.", "正在复制到 {target}。"),
            detail: message!("Keep the writers stopped.", "请保持写入方停止。"),
        },
        MoveStage::Switching => Explained {
            title: message!("{target} has the znodes.", "{target} 已有这些 znode。"),
            detail: message!("Switch the clients now.", "现在请切换客户端。"),
        },
        MoveStage::Done => Explained {
            title: message!("The znodes were moved to {target}.", "znode 已迁移到 {target}。"),
            detail: message!(
                "Remove this ensemble once you no longer need the way back.",
                "不再需要回退时，请移除此集群。"
            ),
        },
        MoveStage::Cancelled => Explained {
            title: message!("The move to {target} was cancelled.", "迁移到 {target} 已取消。"),
            detail: message!("The target keeps what was copied.", "目标集群会保留已复制的内容。"),
        },
    }
}

pub fn blocker(blocker: &MoveBlocker) -> (String, String) {
    match blocker {
        MoveBlocker::UnsuitableTarget => (
            message!(
                "The target must be another ensemble that Menagerie created or adopted.",
                "目标必须是由 Menagerie 创建或接管的另一个集群。"
            ),
            message!(
                "Create one, and name it as cluster/namespace/name.",
                "请创建一个，并以 cluster/namespace/name 的形式指定。"
            ),
        ),
        MoveBlocker::TargetNotEmpty => (
            message!("The target already has znodes.", "目标集群已有 znode。"),
            message!("Delete them, or choose another target.", "请删除它们，或选择其他目标。"),
        ),
        MoveBlocker::NotExact => (
            message!(
                "The copy can't be exact. Times and most versions would be reset, and containers \
                 and TTL znodes would never expire.",
                "无法精确复制。时间和大多数版本会重新开始，容器和 TTL znode 将永不过期。"
            ),
            message!(
                "Check the target to see why. Accept the loss in the form, or with --with-counters \
                 (REST and files: withCounters).",
                "检查目标集群可了解原因。请在表单中，或用 --with-counters（REST 和文件：\
                 withCounters）表示接受。"
            ),
        ),
        MoveBlocker::TargetTooSmall => (
            message!(
                "The target is too small for the source's tree.",
                "目标集群容纳不下源集群的树。"
            ),
            message!(
                "Give it a larger heap or larger volumes, as the checks say.",
                "请按检查结果增大它的堆或卷。"
            ),
        ),
        MoveBlocker::AlreadyMoving => (
            message!(
                "One of these ensembles is part of another move.",
                "其中一个集群正在参与另一次迁移。"
            ),
            message!("Finish or cancel that first.", "请先完成或取消那次迁移。"),
        ),
        MoveBlocker::WrongStage => (
            message!(
                "This ensemble has no move for which that is possible now.",
                "此集群当前没有可执行该操作的迁移。"
            ),
            message!(
                "Look at its stage. A copy needs a rehearsal that succeeded.",
                "请查看迁移所处的阶段。复制前需要一次成功的演练。"
            ),
        ),
        MoveBlocker::SourceChanged { path } => (
            match path {
                Some(path) => message!(
                    "{} was written during the copy.",
                    "{} 在复制期间被写入。",
                    escape_invisible(path.as_str())
                ),
                None => message!(
                    "A znode was deleted, or got another ACL, during the copy.",
                    "复制期间有 znode 被删除或 ACL 被修改。"
                ),
            },
            message!(
                "Stop its writer, and copy again. ZooKeeper itself deletes empty containers for \
                 some minutes after their last use.",
                "请停止写入方后重新复制。容器在最后一次使用后的几分钟内，ZooKeeper \
                 也会自行删除空容器。"
            ),
        ),
        MoveBlocker::TargetChanged => (
            message!(
                "Someone else has written to the target, and a copy would overwrite that.",
                "其他人已写入目标集群，复制会覆盖这些内容。"
            ),
            message!(
                "Cancel this move, and begin one into an empty ensemble.",
                "请取消此次迁移，并迁移到一个空集群。"
            ),
        ),
        MoveBlocker::TargetWritten { znodes } => (
            message!(
                "Someone else has written to the target, as far as Menagerie can tell. A copy \
                 would overwrite or delete: {}.",
                "据 Menagerie 判断，其他人已写入目标集群。复制会覆盖或删除：{}。",
                list_paths(znodes)
            ),
            message!(
                "Export what you need, delete those znodes on the target, and try again. You can \
                 also cancel, and move into an empty ensemble.",
                "请导出需要的内容，在目标集群上删除这些 znode 后重试。你也可以取消，\
                 改为迁移到一个空集群。"
            ),
        ),
        MoveBlocker::TargetDeleted { znodes } => (
            message!(
                "Someone else has deleted znodes on the target, or a restore has brought them back \
                 on the source. A copy would create: {}.",
                "其他人删除了目标集群上的 znode，或者一次恢复使它们重新出现在源集群上。复制会创建：\
                 {}。",
                list_paths(znodes)
            ),
            message!(
                "Delete them on the source too, or transfer them to the target, and try again. You \
                 can also cancel, and move into an empty ensemble.",
                "请在源集群上也删除它们，或将它们传输到目标集群，然后重试。你也可以取消，\
                 改为迁移到一个空集群。"
            ),
        ),
        MoveBlocker::SourceAhead { znodes } => (
            message!(
                "The target lacks changes that the source got after the copy: {}.",
                "目标集群缺少源集群在复制之后的更改：{}。",
                list_paths(znodes)
            ),
            message!(
                "Stop their writer, and copy again. If clients have written to the target, make \
                 the same changes there, or cancel the move.",
                "请停止写入方后重新复制。如果客户端已写入目标集群，请在目标集群上做相同的更改，\
                 或取消迁移。"
            ),
        ),
        MoveBlocker::CannotCopy { path } => (
            message!(
                "The target can't get {} as the source has it, so the copy would fail.",
                "目标集群无法得到与源集群一致的 {}，因此复制会失败。",
                escape_invisible(path.as_str())
            ),
            message!(
                "Compare its data, ACL and version on both sides. Change it on the source and \
                 rehearse again, or make an exact copy.",
                "请比较两边的数据、ACL 和版本。在源集群上修改后重新演练，或改用精确复制。"
            ),
        ),
        MoveBlocker::CountersTooHigh { log_mb, free_mb } => {
            let Explained { title, detail } = counter_logs(*log_mb, *free_mb);
            (title, detail)
        }
        MoveBlocker::TargetInUse => (
            message!(
                "The target has clients, or not every member can list them.",
                "目标集群有客户端，或者并非每个成员都能列出客户端。"
            ),
            message!("Disconnect them, and try again.", "请断开它们后重试。"),
        ),
        MoveBlocker::WriteRefused { path } => (
            message!(
                "The target refused to write {}.",
                "目标集群拒绝写入 {}。",
                escape_invisible(path.as_str())
            ),
            message!(
                "If its ACL names SASL users or certificates, turn those on under the target's \
                 security. Then try again.",
                "如果它的 ACL 使用 SASL 用户或证书，请先在目标集群的安全设置中启用，然后重试。"
            ),
        ),
        MoveBlocker::TreesDiffer { path } => (
            message!(
                "The two trees differ at {} after the copy.",
                "复制后两棵树在 {} 处不同。",
                escape_invisible(path.as_str())
            ),
            message!(
                "Check that no client uses it on either side, and copy again.",
                "请确认两边都没有客户端使用它，然后重新复制。"
            ),
        ),
        MoveBlocker::RestoreFailed => (
            message!("The restore on the target didn't succeed.", "目标集群上的恢复没有成功。"),
            message!("Its operation says why.", "原因见该操作。"),
        ),
        MoveBlocker::BackupFailed => (
            message!("The backup of the source's files failed.", "源集群文件的备份失败。"),
            message!(
                "Its Backups page says why. You can also cancel, and copy as a client.",
                "原因见其备份页面。你也可以取消，改为以客户端方式复制。"
            ),
        ),
    }
}
