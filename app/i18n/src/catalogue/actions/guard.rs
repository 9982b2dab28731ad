//! Messages of a plan's guards: the fact that was found, and a note on why it matters.

use menagerie_model::{ensemble::deployer::DeployerKind, plan::GuardFact};

use super::{
    super::{
        capitalise, count,
        ensemble::{finding::down_cause, owner::OWNER, release},
        list, permissions,
        problem::verb_label,
        self_service::policy::POLICY,
    },
    admission, adoption, configure, create, data, data_at_risk, delete, deployment, expand_volumes,
    node, outage, pod_template, preflight, repair, replace, restart, restore, scale, security,
    sharing, stop, upgrade,
};
use crate::actions::plan::lacks_platform_actions;

pub struct GuardMessages {
    pub fact: fn(&GuardFact) -> String,
    pub note: fn(&GuardFact) -> Option<String>,
}

pub const GUARDS: GuardMessages = GuardMessages { fact, note };

/// Says where the change belongs, and what undoes it otherwise.
const fn deployer_note(kind: DeployerKind, is_deletion: bool) -> &'static str {
    match (kind, is_deletion) {
        (DeployerKind::HelmRelease, false) => text!(
            "The change belongs in the release's values. Otherwise the next helm upgrade can undo \
             it.",
            "此变更应写入该 release 的 values，否则下一次 helm upgrade 可能撤销它。"
        ),
        (DeployerKind::HelmRelease, true) => {
            text!(
                "Remove it from the release, or uninstall that. Otherwise the next helm upgrade \
                 creates it again.",
                "请把它从该 release 中移除，或卸载该 release，否则下一次 helm upgrade \
                 会重新创建它。"
            )
        }
        (DeployerKind::HelmChart, false) => text!(
            "The change belongs in the chart's values. Otherwise the next deployment can undo it.",
            "此变更应写入该 chart 的 values，否则下一次部署可能撤销它。"
        ),
        (DeployerKind::HelmChart, true) => {
            text!(
                "The next deployment of the chart creates it again.",
                "下一次部署该 chart 时会重新创建它。"
            )
        }
        (
            DeployerKind::ArgoApplication
            | DeployerKind::FluxHelmRelease
            | DeployerKind::FluxKustomization,
            false,
        ) => {
            text!(
                "The change belongs in its source. Otherwise the next sync can undo it, even while \
                 this operation runs.",
                "此变更应写入其来源，否则下一次同步可能撤销它，即使本操作仍在进行。"
            )
        }
        (
            DeployerKind::ArgoApplication
            | DeployerKind::FluxHelmRelease
            | DeployerKind::FluxKustomization,
            true,
        ) => {
            text!(
                "Remove it from its source. Otherwise the next sync can create it again.",
                "请把它从其来源中移除，否则下一次同步可能重新创建它。"
            )
        }
    }
}

fn fact(fact: &GuardFact) -> String {
    match fact {
        GuardFact::AllVotersServe { serving, voters } => {
            message!("{serving} of {} up.", "{}中有 {serving} 个在服务。", count::voters(*voters))
        }
        GuardFact::VoterDown { myid, .. } => {
            message!("Voter {myid} is down.", "投票成员 {myid} 宕机。")
        }
        GuardFact::VoterRestartsFirst { myid } => {
            message!("Voter {myid} is not serving.", "投票成员 {myid} 没有服务。")
        }
        GuardFact::StateUnknown => message!("Member state unknown.", "成员状态未知。"),
        GuardFact::ListsDiffer => message!(
            "Members disagree on who belongs to the ensemble.",
            "成员对集群包含哪些服务器说法不一。"
        ),
        GuardFact::OneLeader { leader: Some(myid) } => {
            message!("One leader: member {myid}.", "Leader 为成员 {myid}。")
        }
        GuardFact::OneLeader { leader: None } => {
            message!("No single leader.", "没有唯一的 Leader。")
        }
        GuardFact::NoRollout { running: false } => {
            message!("No Kubernetes rollout in progress.", "Kubernetes 没有进行中的滚动发布。")
        }
        GuardFact::NoRollout { running: true } => {
            message!("Kubernetes rollout in progress.", "Kubernetes 正在滚动发布。")
        }
        GuardFact::NoOtherOperation { running: None } => {
            message!("No other operation is running.", "没有其他操作在进行。")
        }
        GuardFact::NoOtherOperation { running: Some(_) } => {
            message!("Another operation is running.", "另一个操作正占用此集群。")
        }
        GuardFact::PodsShared { programs } => {
            message!("Its pods also run {}.", "它的 Pod 中还运行着 {}。", list(programs))
        }
        GuardFact::Setting(risk) => configure::risk(risk),
        GuardFact::Expansion(fact) => expand_volumes::guard(fact),
        GuardFact::Outage(fact) => outage::guard(*fact).into(),
        GuardFact::Admission(fact) => admission::guard(fact),
        GuardFact::Adoption(fact) => adoption::guard(fact),
        GuardFact::Security(fact) => security::guard(fact),
        GuardFact::Restore(fact) => restore::guard(fact),
        GuardFact::Sharing(fact) => sharing::guard(fact),
        GuardFact::Data(fact) => data::guard(fact),
        GuardFact::Agreement(fact) => replace::agreement(fact),
        GuardFact::Deployment(fact) => deployment::guard(fact),
        GuardFact::DeployedBy { deployer, .. } => {
            message!("Deployed from {deployer}.", "它由 {deployer} 部署。")
        }
        GuardFact::ManagedByOther { kind, name } => {
            message!("Managed by {kind} {name}.", "它由 {kind} {name} 管理。")
        }
        GuardFact::FaultOutlivesRestart { members, fault } => {
            super::super::ensemble::server_fault::fact(members, fault)
        }
        GuardFact::DryRun { refused: None } => {
            message!("Dry run passed.", "Kubernetes 的试运行通过。")
        }
        GuardFact::DryRun { refused: Some(_) } => {
            message!("Kubernetes rejected the dry run.", "Kubernetes 的试运行被拒绝。")
        }
        GuardFact::DataDiffers { myid } => {
            message!(
                "The data of member {myid} differs from that of the others.",
                "成员 {myid} 的数据与其他成员不一致。"
            )
        }
        GuardFact::NotGranted { verb } => {
            message!(
                "You don't have permission to {} here.",
                "你的角色在这里没有“{}”权限。",
                verb_label(*verb)
            )
        }
        GuardFact::OperatorProblem { problem } => (OWNER.fact)(problem),
        GuardFact::MissingPermissions { cluster, namespace, missing } => {
            message!(
                "Menagerie lacks permission to {} in {namespace} on {cluster}.",
                "Menagerie 在 {cluster} 的 {namespace} 中没有权限：{}。",
                permissions(missing)
            )
        }
        GuardFact::ClientsConnected { clients: 0 } => {
            message!("No clients connected.", "没有客户端连接。")
        }
        GuardFact::ClientsConnected { clients } => {
            message!(
                "{} connected.",
                "有 {}连接着。",
                count!(*clients, ["client", "clients"], ["个客户端"])
            )
        }
        GuardFact::FieldOwned { field, manager } => {
            message!("{manager} owns {field}.", "{manager} 拥有字段 {field}。")
        }
        GuardFact::DataAtRisk(data) => data_at_risk::fact(data),
        GuardFact::LeaseHeldByOther { .. } => {
            message!(
                "Another Menagerie instance is changing this ensemble.",
                "另一个 Menagerie 实例正在变更此集群。"
            )
        }
        GuardFact::ReleaseFlawed { version } => release::known_issue(version),
        GuardFact::IsStopped { stopped: true } => message!("It is stopped.", "它已停止。"),
        GuardFact::IsStopped { stopped: false } => message!("It is not stopped.", "它没有停止。"),
        GuardFact::NoSuchMember { myid } => {
            message!("There is no member {myid}.", "没有成员 {myid}。")
        }
        GuardFact::SingleVoterDiverged { myid } => {
            message!(
                "Member {myid} has other data. The remaining voters agree.",
                "成员 {myid} 的数据不同，其余投票成员一致。"
            )
        }
        GuardFact::Policy(check) => (POLICY.check)(check),
        GuardFact::Restart(fact) => restart::guard(fact),
        GuardFact::Scale(fact) => scale::guard(fact),
        GuardFact::Create(fact) => create::guard(fact),
        GuardFact::Delete(fact) => delete::guard(fact),
        GuardFact::Upgrade(fact) => upgrade::guard(fact),
        GuardFact::Settings(fact) => configure::guard(fact),
        GuardFact::PodTemplate(fact) => pod_template::guard(fact),
        GuardFact::Scheduling(fact) => node::guard(fact),
        GuardFact::Preflight(fact) => preflight::guard(fact),
        GuardFact::Stop(fact) => stop::guard(fact),
        GuardFact::Repair(fact) => repair::guard(fact),
        GuardFact::Replace(fact) => replace::guard(fact),
    }
}

fn note(fact: &GuardFact) -> Option<String> {
    Some(match fact {
        GuardFact::VoterDown { cause: Some(cause), .. } => {
            message!(
                "{}. Losing another voter could cost the quorum.",
                "{}。再停止一个投票成员可能失去法定人数。",
                capitalise(&down_cause(cause, text!("its pod", "它的 Pod")))
            )
        }
        GuardFact::VoterDown { cause: None, .. } => {
            message!(
                "Losing another voter could cost the quorum.",
                "再停止一个投票成员可能失去法定人数。"
            )
        }
        GuardFact::VoterRestartsFirst { .. } => {
            message!(
                "No other member restarts until it is healthy.",
                "在它恢复正常之前，不会重启其他成员。"
            )
        }
        GuardFact::StateUnknown => {
            message!("Menagerie does not change what it can't check.", "状态未知时不执行变更。")
        }
        GuardFact::ListsDiffer => message!(
            "Without one server list the quorum is unknown. Correct the lists first.",
            "服务器列表不一致时，无法判断法定人数。请先修正列表。"
        ),
        GuardFact::OneLeader { leader: None } => {
            message!(
                "An election is in progress, or the network is partitioned.",
                "正在选举，或集群已分裂。"
            )
        }
        GuardFact::NoRollout { running: true } => {
            message!(
                "Two changes at once could take down several members.",
                "否则可能同时停止多个成员。"
            )
        }
        GuardFact::NoOtherOperation { running: Some(_) } => {
            message!(
                "One at a time keeps the quorum safe.",
                "同一时间只执行一个操作，以保证法定人数。"
            )
        }
        GuardFact::PodsShared { .. } => {
            message!("They stop with each member.", "它们会随成员一起停止。")
        }
        GuardFact::Setting(risk) => configure::risk_note(risk).into(),
        GuardFact::Expansion(fact) => expand_volumes::guard_note(fact)?.into(),
        GuardFact::Outage(fact) => outage::guard_note(*fact).into(),
        GuardFact::Admission(fact) => admission::guard_note(fact)?,
        GuardFact::Adoption(fact) => adoption::guard_note(fact),
        GuardFact::Security(fact) => security::guard_note(fact)?.into(),
        GuardFact::Restore(fact) => restore::guard_note(fact)?.into(),
        GuardFact::Sharing(fact) => sharing::guard_note(fact).into(),
        GuardFact::Data(fact) => data::guard_note(fact)?,
        GuardFact::Agreement(fact) => replace::agreement_note(fact),
        GuardFact::Deployment(fact) => deployment::guard_note(fact),
        GuardFact::DeployedBy { deployer, is_deletion } => {
            deployer_note(deployer.kind, *is_deletion).into()
        }
        GuardFact::ManagedByOther { .. } => {
            message!(
                "It would revert Menagerie's changes. Make the change there.",
                "它会撤销 Menagerie 的写入。请在那里修改。"
            )
        }
        GuardFact::FaultOutlivesRestart { fault, .. } => {
            message!(
                "A restart alone doesn't fix this, and the operation would wait in vain. First {}",
                "仅靠重启无法解决，操作会白白等待。请先{}",
                super::super::ensemble::server_fault::advice(fault)
            )
        }
        GuardFact::DryRun { refused: Some(message) } => {
            message!("“{message}”", "原文：“{message}”")
        }
        GuardFact::DataDiffers { .. } => message!(
            "Changes are blocked: either member may hold the only correct copy.",
            "数据不一致时不做任何自动操作：其中之一可能是唯一的副本。"
        ),
        GuardFact::NotGranted { .. } => {
            message!(
                "Ask an administrator for a role that allows it.",
                "此集群的管理员可以绑定有此权限的角色。"
            )
        }
        GuardFact::OperatorProblem { problem } => capitalise((OWNER.advice)(problem)?),
        GuardFact::MissingPermissions { missing, .. } if lacks_platform_actions(missing) => {
            message!(
                "Ask a cluster administrator to bind the role menagerie-platform-actions. Restarts \
                 by Menagerie don't need it.",
                "请让 Kubernetes 集群管理员绑定角色 menagerie-platform-actions。由 Menagerie \
                 重启不需要它。"
            )
        }
        GuardFact::MissingPermissions { .. } => {
            message!(
                "Ask a cluster administrator to bind the roles menagerie-act and \
                 menagerie-secrets.",
                "Kubernetes 不允许。该集群的管理者可以绑定角色 menagerie-act 和 menagerie-secrets。"
            )
        }
        GuardFact::ClientsConnected { clients: 1.. } => message!(
            "Their sessions end, and they cannot reconnect while no member runs. Menagerie itself \
             counts as one for a minute after it has read znodes.",
            "它们会失去会话，且在没有成员运行期间无法重新连接。Menagerie 读取 znode \
             后的一分钟内也算作一个客户端。"
        ),
        GuardFact::FieldOwned { .. } => {
            message!("It would overwrite the change.", "它会把自己的值写回去。")
        }
        GuardFact::DataAtRisk(data) => data_at_risk::note(data),
        GuardFact::NoSuchMember { .. } => {
            message!("Choose one of the ensemble's members.", "请选择集群中的一个成员。")
        }
        GuardFact::SingleVoterDiverged { .. } => message!(
            "A comparison has proven that. Clients of this member lose what only it has.",
            "这已通过对比证实。该成员的客户端将无法再读到只有它才有的内容。"
        ),
        GuardFact::Policy(check) => (POLICY.check_note)(check)?,
        GuardFact::LeaseHeldByOther { holder } => {
            message!(
                "Or this one, under another name for the same cluster. Wait until its operation \
                 {holder} has ended.",
                "也可能是 Menagerie 以另一个名称连接了同一 Kubernetes 集群。请等待其操作 {holder} \
                 结束。"
            )
        }
        GuardFact::ReleaseFlawed { .. } => return None,
        GuardFact::IsStopped { stopped: true } => {
            message!("Start it first.", "请先启动它；在此之前只能启动或删除。")
        }
        GuardFact::IsStopped { stopped: false } => {
            message!("Only stopped ensembles can be started.", "只有已停止的集群才能启动。")
        }
        GuardFact::AllVotersServe { .. }
        | GuardFact::OneLeader { .. }
        | GuardFact::NoRollout { .. }
        | GuardFact::NoOtherOperation { .. }
        | GuardFact::DryRun { .. }
        | GuardFact::ClientsConnected { .. } => return None,
        GuardFact::Restart(fact) => restart::guard_note(fact),
        GuardFact::Scale(fact) => scale::guard_note(fact)?,
        GuardFact::Create(fact) => create::guard_note(fact)?,
        GuardFact::Delete(fact) => delete::guard_note(fact)?,
        GuardFact::Upgrade(fact) => upgrade::guard_note(fact)?,
        GuardFact::Settings(fact) => configure::guard_note(fact)?,
        GuardFact::PodTemplate(fact) => pod_template::guard_note(fact)?,
        GuardFact::Scheduling(fact) => node::guard_note(fact)?,
        GuardFact::Preflight(fact) => preflight::guard_note(fact),
        GuardFact::Stop(fact) => stop::guard_note(fact)?,
        GuardFact::Repair(fact) => repair::guard_note(fact)?,
        GuardFact::Replace(fact) => replace::guard_note(fact),
    })
}
