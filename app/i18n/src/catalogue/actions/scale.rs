//! Messages about the guards of scaling.

use menagerie_model::actions::size::{ScaleFact, SizeError, StaticListRisk};

use super::super::{COMMA, count, list, problem::field::size_error};

pub fn guard(fact: &ScaleFact) -> String {
    match fact {
        ScaleFact::VoterFixedByScaling { myid, .. } => {
            message!("Voter {myid} is down.", "投票成员 {myid} 宕机。")
        }
        ScaleFact::ListsStatic { reason: StaticListRisk::FromOne, .. } => {
            message!(
                "Menagerie can't grow this ensemble from one member.",
                "Menagerie 不能把此集群从一个成员扩容。"
            )
        }
        ScaleFact::ListsStatic { .. } => {
            message!(
                "Menagerie can't scale this ensemble safely.",
                "Menagerie 不能安全地调整此集群的规模。"
            )
        }
        ScaleFact::GracePeriodTooShort { seconds, .. } => message!(
            "Clients are connected, and a member has only {seconds} s to leave.",
            "有客户端连接着，而成员只有 {seconds} 秒来退出。"
        ),
        ScaleFact::ServerListFormat { understood: true } => {
            message!("The server list can be changed.", "Menagerie 了解其成员列表的写法。")
        }
        ScaleFact::ServerListFormat { understood: false } => message!(
            "Menagerie can't scale this StatefulSet: it doesn't know where the server list is \
             configured.",
            "Menagerie 不了解其成员列表的写法。"
        ),
        ScaleFact::RedundancyFalls { from, to: 0 } => {
            message!(
                "It survives {} now, and none afterwards.",
                "现在可容忍 {}，之后一个也不能容忍。",
                count!(*from, ["failure", "failures"], ["个成员故障"])
            )
        }
        ScaleFact::RedundancyFalls { from, to } => {
            message!(
                "It survives {} now, and only {to} afterwards.",
                "现在可容忍 {}，之后只能容忍 {to} 个。",
                count!(*from, ["failure", "failures"], ["个成员故障"])
            )
        }
        ScaleFact::MemberVolumesDeleted { claims } => {
            message!(
                "Deletes {}: {}.",
                "将删除 {}：{}。",
                count::volumes(claims.len() as u64),
                claims.join(COMMA)
            )
        }
        ScaleFact::TargetSize { to: 1, error: None } => {
            message!("1 voter: valid, but without redundancy.", "1 个投票成员可行，但没有冗余。")
        }
        ScaleFact::TargetSize { to, error: None } => {
            message!("{}: recommended size.", "{}是合理的规模。", count::voters(*to))
        }
        ScaleFact::TargetSize { to, error: Some(SizeError::Same) } => {
            message!("Already at {}.", "已经是 {}。", count::voters(*to))
        }
        ScaleFact::TargetSize { to, error: Some(_) } => {
            message!("{}: not a valid size.", "不能是 {}。", count::voters(*to))
        }
        ScaleFact::TemporarilyEven { voters } => {
            message!("Temporarily {voters} voters.", "中途会短暂有 {voters} 个投票成员。")
        }
        ScaleFact::StaleVolumes { claims } => match claims.as_slice() {
            [one] => message!(
                "A volume is left from an earlier member: {one}.",
                "以前的成员留下了 1 个卷：{one}。"
            ),
            many => message!(
                "{} are left from earlier members: {}.",
                "以前的成员留下了 {}：{}。",
                count::volumes(many.len() as u64),
                many.join(COMMA)
            ),
        },
        ScaleFact::ReconfigPossible { possible: true } => {
            message!("Its members allow reconfig.", "其成员允许 reconfig。")
        }
        ScaleFact::ObserversUnsupported => {
            message!(
                "Only ensembles that Menagerie runs itself can get observers.",
                "仅 Menagerie 自己运行的集群可以添加 Observer。"
            )
        }
        ScaleFact::TooManyMembers { limit } => message!(
            "An ensemble can have at most {limit} voters and observers together.",
            "一个集群的投票成员和 Observer 合计最多 {limit} 个。"
        ),
        ScaleFact::ReconfigPossible { possible: false } => {
            message!("Its members do not allow reconfig.", "其成员不允许 reconfig。")
        }
        ScaleFact::OperatorSizeRange { object, min, max, .. } => {
            message!(
                "{object} can have {min} to {max} members.",
                "{object} 可以有 {min} 到 {max} 个成员。"
            )
        }
        ScaleFact::MembersWithoutVote { members } => {
            message!("Without a vote: member {}.", "没有投票权：成员 {}。", list(members))
        }
        ScaleFact::SizeUnsettled { object, declared, replicas, voters } => {
            let voters = count!(*voters, ["member has", "members have"], ["个成员"]);
            message!(
                "{object} is between two sizes: it declares {declared}, its StatefulSet wants \
                 {replicas}, and {voters} a vote.",
                "{object} 处于两个规模之间：声明 {declared} 个，其 StatefulSet 需要 {replicas} 个，\
                 {voters}有投票权。"
            )
        }
    }
}

pub fn guard_note(fact: &ScaleFact) -> Option<String> {
    Some(match fact {
        ScaleFact::VoterFixedByScaling { stays: true, .. } => {
            message!("This change brings it back.", "本次变更会让它恢复。")
        }
        ScaleFact::VoterFixedByScaling { stays: false, .. } => {
            message!("This change removes it.", "本次变更会移除它。")
        }
        ScaleFact::ListsStatic { object, stateful_set, reason: StaticListRisk::FromOne } => {
            message!(
                "Two new, empty members would outvote the one that has the data. Set replicas to 2 \
                 in {object}. When the second pod runs, delete pod {stateful_set}-0: it comes back \
                 with its data and reads the new server list. Continue with 3 once both members \
                 hold the same number of znodes.",
                "两个新的空成员会在投票中压过唯一有数据的成员。请先在 {object} 中把 replicas 设为 \
                 2；第二个 Pod 运行后，删除 Pod {stateful_set}-0，\
                 它会带着数据回来并读取新的服务器列表。两个成员的 znode 数量一致后，再设为 3。"
            )
        }
        ScaleFact::ListsStatic { object, reason: StaticListRisk::Differing, .. } => message!(
            "The Stackable operator restarts every member to read the new server list, and until \
             the last has done so they may not agree on a leader. At a quiet hour, change replicas \
             in {object} by one at a time, never by two: two leaders could accept writes. If a pod \
             is not Ready a minute after its restart, delete the pod with the next lower number.",
            "Stackable 的 Operator 会逐个重启成员来读取新的服务器列表；在最后一个读取之前，\
             它们可能无法就 Leader 达成一致。请在业务低峰时修改 {object} 中的 replicas，\
             每次只加减一，绝不要加减二：否则可能有两个 Leader 同时接受写入。如果某个 Pod \
             重启一分钟后仍未就绪，请删除编号比它小一的 Pod。"
        ),
        ScaleFact::ListsStatic { object, reason: StaticListRisk::NotRead, .. } => message!(
            "Its StatefulSet lacks the label restarter.stackable.tech/enabled, so no member \
             restarts to read the new server list. Upgrade the Stackable operators to 26.3 or \
             later, or change replicas in {object} by one at a time and delete the pods yourself, \
             the highest number first, each once the one before is Ready.",
            "其 StatefulSet 没有标签 restarter.stackable.tech/enabled，\
             因此不会重启成员来读取新的服务器列表。请把 Stackable 的 Operator 升级到 26.3 \
             或更高版本；或者在 {object} 中每次把 replicas 加减一，然后自行删除 Pod：\
             从编号最大的开始，前一个就绪后再删下一个。"
        ),
        ScaleFact::GracePeriodTooShort { object, field, .. } => message!(
            "It waits up to 30 s for its clients before it gives up its vote. If it is stopped \
             before that, Menagerie removes the vote. To give it enough time, set {field} to 90 in \
             {object}.",
            "它最多等待客户端 30 秒，然后才放弃投票权。如果在此之前被终止，Menagerie \
             会移除它的投票权。要给它足够的时间，请在 {object} 中把 {field} 设为 90。"
        ),
        ScaleFact::ServerListFormat { understood: false } => message!(
            "With more replicas alone, the new members would be in no server list. Adopt it first, \
             or scale it where it is defined, such as its Helm chart.",
            "只增加副本数，会启动没有列表提到的成员。请先接管它，或在定义它的地方扩缩容，例如它的 \
             Helm chart。"
        ),
        ScaleFact::TargetSize { error: Some(SizeError::Same), .. } => return None,
        ScaleFact::TargetSize { error: Some(error), .. } => size_error(*error).into(),
        ScaleFact::TemporarilyEven { voters } => {
            message!(
                "An even number survives no more losses than {} would.",
                "偶数能承受的故障并不比 {} 个多。",
                voters.saturating_sub(1)
            )
        }
        ScaleFact::RedundancyFalls { to: 0, .. } => message!(
            "One restart then stops the ensemble, and one lost volume loses its data.",
            "届时一次重启就会使集群停止，丢失一个卷就会丢失数据。"
        ),
        ScaleFact::RedundancyFalls { .. } => return None,
        ScaleFact::MemberVolumesDeleted { .. } => {
            message!("The remaining members keep all data.", "其余成员保有全部数据。")
        }
        ScaleFact::StaleVolumes { .. } => message!(
            "A new member can't start with old data. They are deleted first.",
            "成员使用旧数据会启动失败。有一个步骤会先删除它们。"
        ),
        ScaleFact::ReconfigPossible { possible: false } => {
            message!(
                "It requires reconfigEnabled, the super-user's Secret, and servers that are not \
                 standalone.",
                "需要 reconfigEnabled、超级用户的 Secret，以及参与选举的成员。"
            )
        }
        ScaleFact::OperatorSizeRange { fits: false, .. } => {
            message!("Its operator doesn't support other sizes.", "其 Operator 无法执行其他数量。")
        }
        ScaleFact::SizeUnsettled { .. } => {
            message!(
                "Its operator is still scaling it. Wait until that has finished.",
                "其 Operator 仍在增加或移除成员。请等它结束。"
            )
        }
        ScaleFact::MembersWithoutVote { .. } => {
            message!(
                "Scaling has not finished. Scale to the target size first.",
                "有一次扩缩容没有结束。请先调整到所需的数量。"
            )
        }
        ScaleFact::ServerListFormat { .. }
        | ScaleFact::TargetSize { .. }
        | ScaleFact::OperatorSizeRange { .. }
        | ScaleFact::ReconfigPossible { .. }
        | ScaleFact::ObserversUnsupported
        | ScaleFact::TooManyMembers { .. } => return None,
    })
}
