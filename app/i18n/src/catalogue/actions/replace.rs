//! Messages about replacing a lost member.

use menagerie_model::{
    Member, MyId,
    actions::replace::{AgreementFact, LostMember, ReplaceFact},
};

use super::super::{
    ensemble::{ENSEMBLE, health::HEALTH},
    list,
};
use crate::actions::replace::{ReplaceMessages, retain_command};

pub const REPLACE: ReplaceMessages = ReplaceMessages {
    choose: text!("Which member", "替换哪个成员"),
    choose_note: text!("one that is down, or whose data differs", "没有服务或数据不同的成员"),
    member,
    confirm_name_hint: text!("The name of the member's pod.", "该成员的 Pod 名称。"),
    link: text!("Lost for good? Replace it", "无法恢复？替换它"),
};

fn member(member: &Member) -> String {
    let state = (HEALTH.member)(member.state);
    let pod = member.facts.as_deref().map_or_else(|| ENSEMBLE.no_pod.to_owned(), ENSEMBLE.phase);
    let node = member
        .facts
        .as_ref()
        .and_then(|facts| facts.node.as_ref())
        .map_or(String::new(), |node| message!(", on {node}", "，位于 {node}"));
    message!("{state}; pod: {pod}{node}", "{state}；Pod 状态：{pod}{node}")
}

pub fn agreement(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => {
            message!(
                "It is unknown whether the other members have the same data.",
                "尚不清楚其他成员的数据是否一致。"
            )
        }
        AgreementFact::Unproven => message!(
            "Data differs, and the members that stay aren't proven to be a majority with the same \
             data.",
            "数据不一致，且未能证实留下的成员是数据一致的多数。"
        ),
        AgreementFact::Disputed { members } => dispute(members),
        AgreementFact::VolumesRetained { volumes } => {
            message!(
                "The data that differs stays on {}.",
                "不一致的数据将保留在 {} 上。",
                list(volumes)
            )
        }
        AgreementFact::DataUnkept { myid, .. } => message!(
            "The data of member {myid} differs, and no copy of it would remain.",
            "成员 {myid} 的数据不同，替换后不会留下任何副本。"
        ),
        AgreementFact::ReclaimPolicyUnread { myid } => {
            message!(
                "The data of member {myid} differs, and Menagerie can't read whether its volume \
                 would remain.",
                "成员 {myid} 的数据不同，且 Menagerie 无法读取其存储卷是否会保留。"
            )
        }
        AgreementFact::SaveFailed { myid, reason } => {
            message!(
                "The data of member {myid} could not be saved: {reason}.",
                "无法保存成员 {myid} 的数据：{reason}。"
            )
        }
    }
}

pub fn agreement_note(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => message!(
            "No difference was seen, but they could not be compared in full. The new member copies \
             the leader's data.",
            "未发现差异，但无法完整对比。新成员将复制 Leader 的数据。"
        ),
        AgreementFact::Unproven | AgreementFact::Disputed { .. } => message!(
            "Menagerie keeps comparing them. For that, the voters must serve, and a ZooKeeper \
             credential must be able to read every znode.",
            "Menagerie 会继续对比。为此，投票成员必须在服务，且需要能读取所有 znode 的 ZooKeeper \
             凭据。"
        ),
        AgreementFact::VolumesRetained { .. } => message!(
            "The reclaim policy is Retain. Delete the volume when you no longer need it.",
            "回收策略为 Retain。不再需要时请删除该存储卷。"
        ),
        AgreementFact::DataUnkept { volumes, .. } if volumes.is_empty() => message!(
            "Turn on backups for this ensemble, so that Menagerie can export the member's znodes \
             while it serves.",
            "请为该集群启用备份，以便 Menagerie 在该成员服务期间导出它的 znode。"
        ),
        AgreementFact::DataUnkept { volumes, .. } => {
            message!(
                "Turn on backups to have a serving member exported, or keep its volume: {}",
                "请启用备份以导出仍在服务的成员，或保留它的存储卷：{}",
                retain_command(volumes)
            )
        }
        AgreementFact::ReclaimPolicyUnread { .. } => message!(
            "Turn on backups to have a serving member exported, or grant Menagerie get on \
             persistentvolumes.",
            "请启用备份以导出仍在服务的成员，或授予 Menagerie 对 persistentvolumes 的 get 权限。"
        ),
        AgreementFact::SaveFailed { .. } => message!(
            "Nothing was deleted. Fix the cause, or set the reclaim policy of its volume to \
             Retain.",
            "未删除任何内容。请排除原因，或将其存储卷的回收策略设为 Retain。"
        ),
    }
}

pub fn dispute(members: &[MyId]) -> String {
    match members {
        [myid] => message!(
            "The data of member {myid} differed from another member's, and has not been compared \
             since.",
            "成员 {myid} 的数据曾与另一成员不同，此后尚未对比。"
        ),
        _ => message!(
            "The data of members {} is not the same, and it is unknown which is right.",
            "成员 {} 的数据不一致，尚不清楚哪一份正确。",
            list(members)
        ),
    }
}

pub fn save_step(myid: MyId, pod: &str) -> String {
    message!("Save the data of member {myid} · {pod}", "保存成员 {myid} 的数据 · {pod}")
}

pub const SAVE_NOTE: &str = text!(
    "Its znodes are exported to the backup storage, into the ensemble's folder “replaced”.",
    "将它的 znode 导出到备份存储中该集群的“replaced”目录。"
);

pub fn step(lost: &LostMember) -> String {
    message!("Replace member {} · {}", "替换成员 {} · {}", lost.myid, lost.pod)
}

pub const STEP_NOTE: &str = text!(
    "Its volume claim and its pod are deleted. The next step waits until the new member has copied \
     the data and serves.",
    "删除它的 PVC 和 Pod。随后等待新成员复制完数据并开始服务。"
);

pub fn guard(fact: &ReplaceFact) -> String {
    match fact {
        ReplaceFact::MemberServes { myid } => {
            message!("Member {myid} is healthy.", "成员 {myid} 正常。")
        }
        ReplaceFact::MemberStarts { myid } => {
            message!("Member {myid} is starting.", "成员 {myid} 正在启动。")
        }
        ReplaceFact::MemberScaledAway { myid, replicas } => {
            message!(
                "Member {myid} has a vote, but replicas is {replicas}.",
                "成员 {myid} 有投票权，但 replicas 为 {replicas}。"
            )
        }
        ReplaceFact::OthersServe { serving, needed } => {
            message!(
                "Without it, {serving} voters are up; {needed} needed.",
                "除它之外有 {serving} 个投票成员在服务，需要 {needed} 个。"
            )
        }
        ReplaceFact::DataReplaced { myid, claim: Some(claim) } => {
            message!(
                "Deletes the data of member {myid}: {claim}.",
                "将删除成员 {myid} 的数据：{claim}。"
            )
        }
        ReplaceFact::DataReplaced { myid, claim: None } => {
            message!("Deletes the pod of member {myid}.", "将删除成员 {myid} 的 Pod。")
        }
        ReplaceFact::NodeLost { node } => {
            message!("Node {node} is gone or unreachable.", "节点 {node} 已不存在或无法访问。")
        }
    }
}

pub fn guard_note(fact: &ReplaceFact) -> String {
    match fact {
        ReplaceFact::MemberServes { .. } => message!(
            "Only members that are down can be replaced. To restart healthy members, use Restart.",
            "只能替换没有服务的成员。要重启正常的成员，请使用“重启”。"
        ),
        ReplaceFact::MemberStarts { .. } => {
            message!("Wait a minute: it may rejoin.", "请稍等一分钟：它可能会自行加入。")
        }
        ReplaceFact::MemberScaledAway { .. } => {
            message!(
                "It has no pod because the number of replicas was reduced. To bring it back or \
                 remove its vote, use Scale.",
                "有人更改了副本数，因此它没有 Pod。如需恢复该成员或移除其投票权，请使用“扩缩容”。"
            )
        }
        ReplaceFact::OthersServe { .. } => {
            message!(
                "The others hold all committed data and copy it to the new member.",
                "其他成员保存着所有已提交的数据，并会复制给新成员。"
            )
        }
        ReplaceFact::DataReplaced { .. } => {
            message!(
                "The new member starts empty and copies everything from the others.",
                "新成员从空数据启动，并从其他成员复制全部数据。"
            )
        }
        ReplaceFact::NodeLost { .. } => {
            message!(
                "The pod is removed without waiting for the node. If the node only lost its \
                 network, switch it off first: the old server may still run.",
                "将不等待该节点而直接移除 Pod。如果节点只是断网，请先关闭它：旧的服务可能仍在运行。"
            )
        }
    }
}
