//! Chinese messages about replacing a lost member.

use menagerie_model::{
    Member, MyId,
    actions::replace::{AgreementFact, LostMember},
    plan::GuardFact,
};

use super::{
    super::replace::{ReplaceMessages, retain_command},
    ensemble::ENSEMBLE,
    health::HEALTH,
    list,
};

pub const REPLACE: ReplaceMessages = ReplaceMessages {
    choose: "替换哪个成员",
    choose_note: "没有服务或数据不同的成员",
    member,
    confirm_name_hint: "该成员的 Pod 名称。",
    link: "无法恢复？替换它",
};

fn member(member: &Member) -> String {
    let state = (HEALTH.member)(member.state);
    let pod = member.facts.as_deref().map_or_else(|| ENSEMBLE.no_pod.to_owned(), ENSEMBLE.phase);
    let node = member.facts.as_ref().and_then(|facts| facts.node.as_ref()).map_or(String::new(), |node| format!("，位于 {node}"));
    format!("{state}；Pod 状态：{pod}{node}")
}

pub fn guard(fact: &GuardFact) -> String {
    match fact {
        GuardFact::NoSuchMember { myid } => format!("没有成员 {myid}。"),
        GuardFact::MemberServes { myid } => format!("成员 {myid} 正常。"),
        GuardFact::MemberStarts { myid } => format!("成员 {myid} 正在启动。"),
        GuardFact::MemberScaledAway { myid, replicas } => format!("成员 {myid} 有投票权，但 replicas 为 {replicas}。"),
        GuardFact::OthersServe { serving, needed } => format!("除它之外有 {serving} 个投票成员在服务，需要 {needed} 个。"),
        GuardFact::DataReplaced { myid, claim: Some(claim) } => format!("将删除成员 {myid} 的数据：{claim}。"),
        GuardFact::DataReplaced { myid, claim: None } => format!("将删除成员 {myid} 的 Pod。"),
        GuardFact::SingleVoterDiverged { myid } => format!("成员 {myid} 的数据不同，其余投票成员一致。"),
        GuardFact::NodeLost { node } => format!("节点 {node} 已不存在或无法访问。"),
        _ => String::new(),
    }
}

pub const fn note(fact: &GuardFact) -> &'static str {
    match fact {
        GuardFact::NoSuchMember { .. } => "请选择集群中的一个成员。",
        GuardFact::MemberServes { .. } => "只能替换没有服务的成员。要重启正常的成员，请使用“重启”。",
        GuardFact::MemberStarts { .. } => "请稍等一分钟：它可能会自行加入。",
        GuardFact::MemberScaledAway { .. } => "有人更改了副本数，因此它没有 Pod。如需恢复该成员或移除其投票权，请使用“扩缩容”。",
        GuardFact::OthersServe { .. } => "其他成员保存着所有已提交的数据，并会复制给新成员。",
        GuardFact::DataReplaced { .. } => "新成员从空数据启动，并从其他成员复制全部数据。",
        GuardFact::SingleVoterDiverged { .. } => "这已通过对比证实。该成员的客户端将无法再读到只有它才有的内容。",
        GuardFact::NodeLost { .. } => "将不等待该节点而直接移除 Pod。如果节点只是断网，请先关闭它：旧的服务可能仍在运行。",
        _ => "",
    }
}

pub fn agreement(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => "尚不清楚其他成员的数据是否一致。".into(),
        AgreementFact::Unproven => "数据不一致，且未能证实留下的成员是数据一致的多数。".into(),
        AgreementFact::Disputed { members } => dispute(members),
        AgreementFact::VolumesRetained { volumes } => format!("不一致的数据将保留在 {} 上。", list(volumes)),
        AgreementFact::DataUnkept { myid, .. } => format!("成员 {myid} 的数据不同，替换后不会留下任何副本。"),
        AgreementFact::ReclaimPolicyUnread { myid } => format!("成员 {myid} 的数据不同，且 Menagerie 无法读取其存储卷是否会保留。"),
        AgreementFact::SaveFailed { myid, reason } => format!("无法保存成员 {myid} 的数据：{reason}。"),
    }
}

pub fn agreement_note(fact: &AgreementFact) -> String {
    match fact {
        AgreementFact::Unknown => "未发现差异，但无法完整对比。新成员将复制 Leader 的数据。".into(),
        AgreementFact::Unproven | AgreementFact::Disputed { .. } => {
            "Menagerie 会继续对比。为此，投票成员必须在服务，且需要能读取所有 znode 的 ZooKeeper 凭据。".into()
        }
        AgreementFact::VolumesRetained { .. } => "回收策略为 Retain。不再需要时请删除该存储卷。".into(),
        AgreementFact::DataUnkept { volumes, .. } if volumes.is_empty() => {
            "请为该集群启用备份，以便 Menagerie 在该成员服务期间导出它的 znode。".into()
        }
        AgreementFact::DataUnkept { volumes, .. } => {
            format!("请启用备份以导出仍在服务的成员，或保留它的存储卷：{}", retain_command(volumes))
        }
        AgreementFact::ReclaimPolicyUnread { .. } => {
            "请启用备份以导出仍在服务的成员，或授予 Menagerie 对 persistentvolumes 的 get 权限。".into()
        }
        AgreementFact::SaveFailed { .. } => "未删除任何内容。请排除原因，或将其存储卷的回收策略设为 Retain。".into(),
    }
}

pub fn dispute(members: &[MyId]) -> String {
    match members {
        [myid] => format!("成员 {myid} 的数据曾与另一成员不同，此后尚未对比。"),
        _ => format!("成员 {} 的数据不一致，尚不清楚哪一份正确。", list(members)),
    }
}

pub fn save_step(myid: MyId, pod: &str) -> String {
    format!("保存成员 {myid} 的数据 · {pod}")
}

pub const SAVE_NOTE: &str = "将它的 znode 导出到备份存储中该集群的“replaced”目录。";

pub fn step(lost: &LostMember) -> String {
    format!("替换成员 {} · {}", lost.myid, lost.pod)
}

pub const STEP_NOTE: &str = "删除它的 PVC 和 Pod。随后等待新成员复制完数据并开始服务。";
