//! Messages about scaling: its guards, and the steps that add or remove votes.

use menagerie_model::{
    MyId,
    actions::size::StaticListRisk,
    plan::{GuardFact, Step},
};

use super::list;
use crate::plan::sorted_ids;

pub fn step(step: &Step) -> String {
    match step {
        Step::GiveVote { myid, others } if others.is_empty() => message!("Member {myid} gets its vote", "成员 {myid} 获得投票权"),
        Step::GiveVote { myid, others } => message!("Members {} get their votes", "成员 {} 获得投票权", ids(*myid, others)),
        Step::TakeVote { myid, leads: false, others } if others.is_empty() => {
            message!("Member {myid} loses its vote", "成员 {myid} 失去投票权")
        }
        Step::TakeVote { myid, leads: true, others } if others.is_empty() => {
            message!("Member {myid}, the leader, loses its vote", "成员 {myid}（Leader）失去投票权")
        }
        Step::TakeVote { myid, leads: false, others } => message!("Members {} lose their votes", "成员 {} 失去投票权", ids(*myid, others)),
        Step::TakeVote { myid, leads: true, others } => {
            message!("Members {} lose their votes, the leader among them", "成员 {}（包括 Leader）失去投票权", ids(*myid, others))
        }
        Step::SetObservers { myids } => match myids.as_slice() {
            [] => message!("No member is an observer any more", "不再有 Observer"),
            [myid] => message!("Member {myid} is the only observer", "成员 {myid} 作为 Observer"),
            [myid, others @ ..] => message!("Members {} are the observers", "成员 {} 作为 Observer", ids(*myid, others)),
        },
        _ => String::new(),
    }
}

fn ids(first: MyId, others: &[MyId]) -> String {
    list(&sorted_ids(first, others))
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterFixedByScaling { myid, .. } => message!("Voter {myid} is down.", "投票成员 {myid} 宕机。"),
        GuardFact::ListsStatic { reason: StaticListRisk::FromOne, .. } => {
            message!("Menagerie can't grow this ensemble from one member.", "Menagerie 不能把此集群从一个成员扩容。")
        }
        GuardFact::ListsStatic { .. } => {
            message!("Menagerie can't scale this ensemble safely.", "Menagerie 不能安全地调整此集群的规模。")
        }
        GuardFact::GracePeriodTooShort { seconds, .. } => message!(
            "Clients are connected, and a member has only {seconds} s to leave.",
            "有客户端连接着，而成员只有 {seconds} 秒来退出。"
        ),
        _ => String::new(),
    }
}

pub fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterFixedByScaling { stays: true, .. } => message!("This change brings it back.", "本次变更会让它恢复。"),
        GuardFact::VoterFixedByScaling { stays: false, .. } => message!("This change removes it.", "本次变更会移除它。"),
        GuardFact::ListsStatic { object, stateful_set, reason: StaticListRisk::FromOne } => message!(
            "Two new, empty members would outvote the one that has the data. Set replicas to 2 in {object}. When the second pod runs, delete pod \
             {stateful_set}-0: it comes back with its data and reads the new server list. Continue with 3 once both members hold the same number \
             of znodes.",
            "两个新的空成员会在投票中压过唯一有数据的成员。请先在 {object} 中把 replicas 设为 2；第二个 Pod 运行后，删除 Pod {stateful_set}-0，\
             它会带着数据回来并读取新的服务器列表。两个成员的 znode 数量一致后，再设为 3。"
        ),
        GuardFact::ListsStatic { object, reason: StaticListRisk::Differing, .. } => message!(
            "The Stackable operator restarts every member to read the new server list, and until the last has done so they may not agree on a \
             leader. At a quiet hour, change replicas in {object} by one at a time, never by two: two leaders could accept writes. If a pod is not \
             Ready a minute after its restart, delete the pod with the next lower number.",
            "Stackable 的 Operator 会逐个重启成员来读取新的服务器列表；在最后一个读取之前，它们可能无法就 Leader 达成一致。请在业务低峰时修改 {object} 中的 \
             replicas，每次只加减一，绝不要加减二：否则可能有两个 Leader 同时接受写入。如果某个 Pod 重启一分钟后仍未就绪，请删除编号比它小一的 Pod。"
        ),
        GuardFact::ListsStatic { object, reason: StaticListRisk::NotRead, .. } => message!(
            "Its StatefulSet lacks the label restarter.stackable.tech/enabled, so no member restarts to read the new server list. Upgrade the \
             Stackable operators to 26.3 or later, or change replicas in {object} by one at a time and delete the pods yourself, the highest number \
             first, each once the one before is Ready.",
            "其 StatefulSet 没有标签 restarter.stackable.tech/enabled，因此不会重启成员来读取新的服务器列表。请把 Stackable 的 Operator 升级到 26.3 或更高版本；\
             或者在 {object} 中每次把 replicas 加减一，然后自行删除 Pod：从编号最大的开始，前一个就绪后再删下一个。"
        ),
        GuardFact::GracePeriodTooShort { object, field, .. } => message!(
            "It waits up to 30 s for its clients before it gives up its vote. If it is stopped before that, Menagerie removes the vote. To give it \
             enough time, set {field} to 90 in {object}.",
            "它最多等待客户端 30 秒，然后才放弃投票权。如果在此之前被终止，Menagerie 会移除它的投票权。要给它足够的时间，请在 {object} 中把 {field} 设为 90。"
        ),
        _ => String::new(),
    }
}
