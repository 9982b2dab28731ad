//! Messages of a plan's guards: the fact that was found, and a note on why it matters.

use menagerie_model::{
    actions::{create::VolumePolicy, size::SizeError},
    ensemble::{deployer::DeployerKind, driver::DriverKind},
    plan::GuardFact,
};

use super::{
    COMMA, admission, adoption, capitalise, configure, count, data_at_risk, deployment, exact_backups, expand_volumes,
    finding::down_cause,
    list, list_with, node, outage,
    owner::OWNER,
    permissions, pod_template,
    policy::POLICY,
    preflight,
    problem::{size_error, verb_label},
    release, repair, replace, restart, scale, security, stop,
    upgrade::UPGRADE,
};
use crate::plan::lacks_platform_actions;

pub struct GuardMessages {
    pub fact: fn(&GuardFact) -> String,
    pub note: fn(&GuardFact) -> String,
}

pub const GUARDS: GuardMessages = GuardMessages { fact, note };

fn fact(fact: &GuardFact) -> String {
    match fact {
        GuardFact::AllVotersServe { serving, voters } => {
            message!("{serving} of {} up.", "{}中有 {serving} 个在服务。", count::voters(*voters))
        }
        GuardFact::VoterDown { myid, .. } => message!("Voter {myid} is down.", "投票成员 {myid} 宕机。"),
        GuardFact::VoterRestartsFirst { myid } => message!("Voter {myid} is not serving.", "投票成员 {myid} 没有服务。"),
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::guard(fact),
        GuardFact::StateUnknown => message!("Member state unknown.", "成员状态未知。"),
        GuardFact::ListsDiffer => message!("Members disagree on who belongs to the ensemble.", "成员对集群包含哪些服务器说法不一。"),
        GuardFact::OneLeader { leader: Some(myid) } => message!("One leader: member {myid}.", "Leader 为成员 {myid}。"),
        GuardFact::OneLeader { leader: None } => message!("No single leader.", "没有唯一的 Leader。"),
        GuardFact::NoRollout { running: false } => message!("No Kubernetes rollout in progress.", "Kubernetes 没有进行中的滚动发布。"),
        GuardFact::NoRollout { running: true } => message!("Kubernetes rollout in progress.", "Kubernetes 正在滚动发布。"),
        GuardFact::NoOtherOperation { running: None } => message!("No other operation is running.", "没有其他操作在进行。"),
        GuardFact::NoOtherOperation { running: Some(_) } => message!("Another operation is running.", "另一个操作正占用此集群。"),
        GuardFact::SeveralObjects { objects } => message!("Its members belong to {}.", "它的成员分属 {}。", list(objects)),
        GuardFact::PodsShared { programs } => message!("Its pods also run {}.", "它的 Pod 中还运行着 {}。", list(programs)),
        GuardFact::Setting(risk) => configure::risk(risk),
        GuardFact::Expansion(fact) => expand_volumes::guard(fact),
        GuardFact::Outage(fact) => outage::guard(*fact).into(),
        GuardFact::Admission(fact) => admission::guard(fact),
        GuardFact::Adoption(fact) => adoption::guard(fact),
        GuardFact::Security(fact) => security::guard(fact),
        GuardFact::Restore(fact) => exact_backups::guard(fact),
        GuardFact::Agreement(fact) => replace::agreement(fact),
        GuardFact::Deployment(fact) => deployment::guard(fact),
        GuardFact::DeployedBy { deployer, .. } => message!("Deployed from {deployer}.", "它由 {deployer} 部署。"),
        GuardFact::ManagedByOther { kind, name } => message!("Managed by {kind} {name}.", "它由 {kind} {name} 管理。"),
        GuardFact::ServerListFormat { understood: true } => {
            message!("The server list can be changed.", "Menagerie 了解其成员列表的写法。")
        }
        GuardFact::ServerListFormat { understood: false } => message!(
            "Menagerie can't scale this StatefulSet: it doesn't know where the server list is configured.",
            "Menagerie 不了解其成员列表的写法。"
        ),
        GuardFact::WritesPause { seconds } => {
            message!("All clients are disconnected for about {seconds} s.", "所有客户端将断开约 {seconds} 秒。")
        }
        GuardFact::SingleMemberOutage => {
            message!("Clients are disconnected while the only member restarts.", "唯一的成员重启期间，客户端全部断开。")
        }
        GuardFact::QuorumStops { pods } => {
            message!("The ensemble stops while {} restarts.", "{} 重启期间，集群停止服务。", list_with(text!(" or ", " 或 "), pods))
        }
        GuardFact::RedundancyFalls { from, to: 0 } => {
            message!(
                "It survives {} now, and none afterwards.",
                "现在可容忍 {}，之后一个也不能容忍。",
                count!(*from, ["failure", "failures"], ["个成员故障"])
            )
        }
        GuardFact::RedundancyFalls { from, to } => {
            message!(
                "It survives {} now, and only {to} afterwards.",
                "现在可容忍 {}，之后只能容忍 {to} 个。",
                count!(*from, ["failure", "failures"], ["个成员故障"])
            )
        }
        GuardFact::MemberVolumesDeleted { claims } => {
            message!("Deletes {}: {}.", "将删除 {}：{}。", count::volumes(claims.len() as u64), claims.join(COMMA))
        }
        GuardFact::FaultOutlivesRestart { members, fault } => super::server_fault::fact(members, fault),
        GuardFact::TargetSize { to: 1, error: None } => {
            message!("1 voter: valid, but without redundancy.", "1 个投票成员可行，但没有冗余。")
        }
        GuardFact::TargetSize { to, error: None } => message!("{}: recommended size.", "{}是合理的规模。", count::voters(*to)),
        GuardFact::TargetSize { to, error: Some(SizeError::Same) } => message!("Already at {}.", "已经是 {}。", count::voters(*to)),
        GuardFact::TargetSize { to, error: Some(_) } => message!("{}: not a valid size.", "不能是 {}。", count::voters(*to)),
        GuardFact::TemporarilyEven { voters } => message!("Temporarily {voters} voters.", "中途会短暂有 {voters} 个投票成员。"),
        GuardFact::StaleVolumes { claims } => match claims.as_slice() {
            [one] => message!("A volume is left from an earlier member: {one}.", "以前的成员留下了 1 个卷：{one}。"),
            many => message!(
                "{} are left from earlier members: {}.",
                "以前的成员留下了 {}：{}。",
                count::volumes(many.len() as u64),
                many.join(COMMA)
            ),
        },
        GuardFact::ReconfigPossible { possible: true } => message!("Its members allow reconfig.", "其成员允许 reconfig。"),
        GuardFact::ObserversUnsupported => {
            message!("Only ensembles that Menagerie runs itself can get observers.", "仅 Menagerie 自己运行的集群可以添加 Observer。")
        }
        GuardFact::ZonesUneven => message!(
            "The members' volumes aren't spread evenly over the zones, so some pods couldn't start. Choose preferred.",
            "成员的卷在各可用区分布不均，部分 Pod 将无法启动。请选择 preferred。"
        ),
        GuardFact::TooManyMembers { limit } => message!(
            "An ensemble can have at most {limit} voters and observers together.",
            "一个集群的投票成员和 Observer 合计最多 {limit} 个。"
        ),
        GuardFact::ReconfigPossible { possible: false } => message!("Its members do not allow reconfig.", "其成员不允许 reconfig。"),
        GuardFact::DryRun { refused: None } => message!("Dry run passed.", "Kubernetes 的试运行通过。"),
        GuardFact::DryRun { refused: Some(_) } => message!("Kubernetes rejected the dry run.", "Kubernetes 的试运行被拒绝。"),
        GuardFact::UpdateStrategy { strategy } => {
            message!("The StatefulSet's update strategy is {strategy}.", "StatefulSet 的更新策略是 {strategy}。")
        }
        GuardFact::VolumesTakenOver { claims, known: true } => {
            message!("The ensemble reuses the data on {}.", "集群重用 {} 上的数据。", list(claims))
        }
        GuardFact::VolumesTakenOver { known: false, .. } => {
            message!("The kept volumes are not from an ensemble that Menagerie created.", "保留的卷不是来自 Menagerie 创建的集群。")
        }
        GuardFact::NameFree { taken_by: None } => message!("Name available.", "名称未被占用。"),
        GuardFact::NameFree { taken_by: Some(by) } => message!("{by} already has this name.", "{by} 已占用该名称。"),
        GuardFact::ImagePull { image } => message!("{image} may have to be pulled.", "没有已知的节点拥有镜像 {image}。"),
        GuardFact::PortsOpen { .. } => message!(
            "No NetworkPolicy: every pod that reaches its members can reach all of their ports.",
            "没有 NetworkPolicy：能访问其成员的 Pod 可以访问它们的所有端口。"
        ),
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            message!("The data will be stored in the pods.", "它的数据将在 Pod 中。")
        }
        GuardFact::DataNotRetained { .. } => message!("Its volumes will be deleted with the ensemble.", "它的卷将随它一起删除。"),
        GuardFact::NotWatched { namespace, watched } => {
            message!(
                "No ready MiddlewareOperator watches {namespace}; the ready ones watch {}.",
                "没有就绪的 MiddlewareOperator 作用于 {namespace}；已就绪的作用于 {}。",
                list(watched)
            )
        }
        GuardFact::NamespaceCreated { namespace } => {
            message!("Namespace {namespace} will be created.", "命名空间 {namespace} 也将被创建。")
        }
        GuardFact::DataDiffers { myid } => {
            message!("The data of member {myid} differs from that of the others.", "成员 {myid} 的数据与其他成员不一致。")
        }
        GuardFact::FipsRefusesSasl { version } => message!(
            "The members have SASL logins, and {version} refuses DIGEST-MD5 in FIPS mode.",
            "成员配置了 SASL 登录，而 {version} 在 FIPS 模式下拒绝 DIGEST-MD5。"
        ),
        GuardFact::NotGranted { verb } => {
            message!("You don't have permission to {} here.", "你的角色在这里没有“{}”权限。", verb_label(*verb))
        }
        GuardFact::OperatorProblem { problem } => (OWNER.fact)(problem),
        GuardFact::OperatorSizeRange { object, min, max, .. } => {
            message!("{object} can have {min} to {max} members.", "{object} 可以有 {min} 到 {max} 个成员。")
        }
        GuardFact::MissingPermissions { cluster, namespace, missing } => {
            message!(
                "Menagerie lacks permission to {} in {namespace} on {cluster}.",
                "Menagerie 在 {cluster} 的 {namespace} 中没有权限：{}。",
                permissions(missing)
            )
        }
        GuardFact::ClientsConnected { clients: 0 } => message!("No clients connected.", "没有客户端连接。"),
        GuardFact::ClientsConnected { clients } => {
            message!("{} connected.", "有 {}连接着。", count!(*clients, ["client", "clients"], ["个客户端"]))
        }
        GuardFact::VolumesDeleted { claims } => message!("{} will be deleted.", "将删除 {}。", count::volumes(claims.len() as u64)),
        GuardFact::ChrootsLost { objects } => {
            message!("Znodes of other programs are lost: {}.", "其他程序的 znode 将丢失：{}。", list(objects))
        }
        GuardFact::VolumesRetained { claims } => message!("{} will be kept.", "将保留 {}。", count::volumes(claims.len() as u64)),
        GuardFact::VolumesNotRetained { object } => message!("{object} takes its volumes with it.", "{object} 会连同卷一起删除。"),
        GuardFact::SettingsSource { object: Some(object), .. } => {
            message!("Settings are stored in {object}.", "其配置保存在 {object} 中。")
        }
        GuardFact::SettingsSource { object: None, .. } => {
            message!("Menagerie can't change its settings.", "Menagerie 不修改它的配置。")
        }
        GuardFact::SettingsChanged { count: 0 } => message!("No changes.", "没有任何配置项会改变。"),
        GuardFact::SettingsChanged { count: n } => {
            message!("{} will change.", "{}将有新值。", count!(*n, ["setting", "settings"], ["个配置项"]))
        }
        GuardFact::SettingOverridden { object, key } => {
            message!("The operator of {object} always writes its own {}.", "{object} 的 Operator 总是写入它自己的 {}。", key.key())
        }
        GuardFact::TickTimeChanges => message!("Default session timeouts change with tickTime.", "默认的会话超时随 tickTime 改变。"),
        GuardFact::SessionLimitsStay => message!("Session timeouts do not change with tickTime.", "会话超时不随 tickTime 改变。"),
        GuardFact::OldUntilRestart => message!("Members keep the old values until they restart.", "成员继续使用旧值。"),
        GuardFact::FieldOwned { field, manager } => message!("{manager} owns {field}.", "{manager} 拥有字段 {field}。"),
        GuardFact::VersionOffered { version, offered: true } => message!("{version} is available.", "可以选择 {version}。"),
        GuardFact::VersionOffered { version, offered: false } => {
            message!("“{version}” is not available for this ensemble.", "没有为此集群提供“{version}”。")
        }
        GuardFact::TargetVersion { from: Some(from), to, change } => {
            message!("From {from} to {to}: {}.", "从 {from} 到 {to}：{}。", (UPGRADE.change)(*change))
        }
        GuardFact::TargetVersion { from: None, to, change } => message!("To {to}: {}.", "到 {to}：{}。", (UPGRADE.change)(*change)),
        GuardFact::PodTemplateSource { .. }
        | GuardFact::PodTemplateChanged { .. }
        | GuardFact::HeapPressure { .. }
        | GuardFact::NodesNotSeen
        | GuardFact::AntiAffinityNodes { .. } => pod_template::guard(fact),
        GuardFact::NodesFit { .. } | GuardFact::AntiAffinityDomains { .. } => node::guard(fact),
        GuardFact::DataAtRisk(data) => data_at_risk::fact(data),
        GuardFact::PodUnschedulable { .. }
        | GuardFact::LeaseHeldByOther { .. }
        | GuardFact::ObjectsMissing { .. }
        | GuardFact::LowerPodUnready { .. }
        | GuardFact::ImagePullRequired { .. }
        | GuardFact::OtherTemplate { .. }
        | GuardFact::QuotaExceeded { .. }
        | GuardFact::NamespaceRestricted { .. }
        | GuardFact::VolumeExpanded { .. }
        | GuardFact::PodsResized { .. }
        | GuardFact::PodSecurity { .. } => preflight::guard(fact),
        GuardFact::ReleaseFlawed { version } => release::known_issue(version),
        GuardFact::IsStopped { .. }
        | GuardFact::StopUnsupported { .. }
        | GuardFact::OutageUntilStart
        | GuardFact::DataInPods { .. }
        | GuardFact::VolumesDeletedOnScale { .. }
        | GuardFact::MembersWithoutVote { .. }
        | GuardFact::MembersToStart { .. }
        | GuardFact::VolumesMissing { .. } => stop::guard(fact),
        GuardFact::NothingToRepair
        | GuardFact::PreviousImage { .. }
        | GuardFact::PreviousTemplate { .. }
        | GuardFact::Unverified { .. }
        | GuardFact::TemplateRolledBack
        | GuardFact::TickTooShort { .. }
        | GuardFact::InitLimitShort { .. } => repair::guard(fact),
        GuardFact::NoSuchMember { .. }
        | GuardFact::MemberServes { .. }
        | GuardFact::MemberStarts { .. }
        | GuardFact::MemberScaledAway { .. }
        | GuardFact::OthersServe { .. }
        | GuardFact::DataReplaced { .. }
        | GuardFact::SingleVoterDiverged { .. }
        | GuardFact::NodeLost { .. } => replace::guard(fact),
        GuardFact::SizeUnsettled { .. }
        | GuardFact::NoTrigger { .. }
        | GuardFact::TriggerIgnored { .. }
        | GuardFact::LeaderNotLast { .. }
        | GuardFact::CannotPause => restart::guard(fact),
        GuardFact::Policy(check) => (POLICY.check)(check),
        GuardFact::UpgradeUnsupported { .. } => {
            message!("Menagerie can't change the image of this ensemble.", "此集群的镜像不由 Menagerie 决定。")
        }
    }
}

fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterDown { cause: Some(cause), .. } => {
            message!(
                "{}. Losing another voter could cost the quorum.",
                "{}。再停止一个投票成员可能失去法定人数。",
                capitalise(&down_cause(cause, text!("its pod", "它的 Pod")))
            )
        }
        GuardFact::VoterDown { cause: None, .. } => {
            message!("Losing another voter could cost the quorum.", "再停止一个投票成员可能失去法定人数。")
        }
        GuardFact::VoterRestartsFirst { .. } => {
            message!("No other member restarts until it is healthy.", "在它恢复正常之前，不会重启其他成员。")
        }
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::note(fact),
        GuardFact::StateUnknown => message!("Menagerie does not change what it can't check.", "状态未知时不执行变更。"),
        GuardFact::VolumesTakenOver { known: true, .. } => message!(
            "Sessions and ephemeral znodes of the old ensemble expire; all other data is restored. Its settings, such as a raised jute.maxbuffer, are not.",
            "旧集群的会话和临时 znode 会过期；其余数据都会恢复。其配置（如调高的 jute.maxbuffer）不会恢复。"
        ),
        GuardFact::VolumesTakenOver { known: false, .. } => message!(
            "Its servers would not find the data. Restore the ensemble the way it was created.",
            "它的服务器找不到数据。请按原来的创建方式恢复该集群。"
        ),
        GuardFact::ListsDiffer => message!(
            "Without one server list the quorum is unknown. Correct the lists first.",
            "服务器列表不一致时，无法判断法定人数。请先修正列表。"
        ),
        GuardFact::OneLeader { leader: None } => {
            message!("An election is in progress, or the network is partitioned.", "正在选举，或集群已分裂。")
        }
        GuardFact::NoRollout { running: true } => {
            message!("Two changes at once could take down several members.", "否则可能同时停止多个成员。")
        }
        GuardFact::NoOtherOperation { running: Some(_) } => {
            message!("One at a time keeps the quorum safe.", "同一时间只执行一个操作，以保证法定人数。")
        }
        GuardFact::SeveralObjects { .. } => {
            message!("Delete them with kubectl, then their volumes.", "Menagerie 一次只删除一个对象。请用 kubectl 删除它们，然后再删除卷。")
        }
        GuardFact::PodsShared { .. } => message!("They stop with each member.", "它们会随成员一起停止。"),
        GuardFact::Setting(risk) => configure::risk_note(risk).into(),
        GuardFact::Expansion(fact) => expand_volumes::guard_note(fact).into(),
        GuardFact::Outage(fact) => outage::guard_note(*fact).into(),
        GuardFact::Admission(fact) => admission::guard_note(fact),
        GuardFact::Adoption(fact) => adoption::guard_note(fact),
        GuardFact::Security(fact) => security::guard_note(fact).into(),
        GuardFact::Restore(fact) => exact_backups::guard_note(fact).into(),
        GuardFact::Agreement(fact) => replace::agreement_note(fact),
        GuardFact::Deployment(fact) => deployment::guard_note(fact),
        GuardFact::DeployedBy { deployer, is_deletion } => deployer_note(deployer.kind, *is_deletion).into(),
        GuardFact::ManagedByOther { .. } => {
            message!("It would revert Menagerie's changes. Make the change there.", "它会撤销 Menagerie 的写入。请在那里修改。")
        }
        GuardFact::ServerListFormat { understood: false } => message!(
            "With more replicas alone, the new members would be in no server list. Adopt it first, or scale it where it is defined, such as its Helm chart.",
            "只增加副本数，会启动没有列表提到的成员。请先接管它，或在定义它的地方扩缩容，例如它的 Helm chart。"
        ),
        GuardFact::WritesPause { .. } | GuardFact::SingleMemberOutage => {
            message!(
                "They reconnect and keep their sessions. Requests in progress fail, and some of their writes may have been applied.",
                "客户端会重新连接并保持会话。进行中的请求会失败，其中的写入可能已经执行。"
            )
        }
        GuardFact::QuorumStops { .. } => {
            message!(
                "Without it there is no quorum: reads and writes fail until it is back, and clients reconnect then.",
                "没有它就没有法定人数：在它恢复之前读写都会失败，之后客户端会重新连接。"
            )
        }
        GuardFact::TargetSize { error: Some(SizeError::Same), .. } => String::new(),
        GuardFact::TargetSize { error: Some(error), .. } => size_error(*error).into(),
        GuardFact::TemporarilyEven { voters } => {
            message!("An even number survives no more losses than {} would.", "偶数能承受的故障并不比 {} 个多。", voters.saturating_sub(1))
        }
        GuardFact::RedundancyFalls { to: 0, .. } => message!(
            "One restart then stops the ensemble, and one lost volume loses its data.",
            "届时一次重启就会使集群停止，丢失一个卷就会丢失数据。"
        ),
        GuardFact::RedundancyFalls { .. } => String::new(),
        GuardFact::MemberVolumesDeleted { .. } => message!("The remaining members keep all data.", "其余成员保有全部数据。"),
        GuardFact::FaultOutlivesRestart { fault, .. } => {
            message!(
                "A restart alone doesn't fix this, and the operation would wait in vain. First {}",
                "仅靠重启无法解决，操作会白白等待。请先{}",
                super::server_fault::advice(fault)
            )
        }
        GuardFact::StaleVolumes { .. } => message!(
            "A new member can't start with old data. They are deleted first.",
            "成员使用旧数据会启动失败。有一个步骤会先删除它们。"
        ),
        GuardFact::ReconfigPossible { possible: false } => {
            message!(
                "It requires reconfigEnabled, the super-user's Secret, and servers that are not standalone.",
                "需要 reconfigEnabled、超级用户的 Secret，以及参与选举的成员。"
            )
        }
        GuardFact::DryRun { refused: Some(message) } => message!("“{message}”", "原文：“{message}”"),
        GuardFact::UpdateStrategy { .. } => {
            message!("No effect here: Menagerie restarts the pods one at a time.", "这里逐个删除 Pod，因此没有影响。")
        }
        GuardFact::PortsOpen { refused: true } => {
            message!(
                "Menagerie lacks permission to create one. Apply the current role menagerie-act, or restrict ports 2888, 3888 and 8080 yourself.",
                "Menagerie 没有创建它的权限。请应用当前的角色 menagerie-act，或自行限制端口 2888、3888 和 8080。"
            )
        }
        GuardFact::PortsOpen { refused: false } => {
            message!(
                "Members don't authenticate each other, so anyone who reaches ports 2888 and 3888 could join them. Restrict these ports yourself.",
                "成员之间没有身份验证，能访问端口 2888 和 3888 的任何人都可能加入集群。请自行限制这些端口。"
            )
        }
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            message!(
                "If all pods stop at once, all data is lost. Use this only for data that can be recreated.",
                "当所有 Pod 同时消失时，取而代之的是一个新的空集群。只适合可以重新生成的数据。"
            )
        }
        GuardFact::DataNotRetained { .. } => {
            message!("You won't be able to delete the ensemble and keep its data.", "删除它就是删除数据：要求保留卷的删除会被拒绝。")
        }
        GuardFact::NotWatched { .. } => {
            message!("Without an operator there, no pods will be created.", "除非另有 Operator 作用于那里，否则不会创建 Pod。")
        }
        GuardFact::ImagePull { .. } => message!("The first start waits until it is pulled.", "首次启动要等镜像拉取完成。"),
        GuardFact::FipsRefusesSasl { .. } => {
            message!(
                "Set fips-mode=false in zoo.cfg first; an adopted ensemble has that in its ConfigMap NAME-start. Otherwise the members stay healthy, but every login with a password fails.",
                "请先在 zoo.cfg 中设置 fips-mode=false；已接管的集群将该文件保存在 ConfigMap NAME-start 中。否则成员保持健康，但所有密码登录都会失败。"
            )
        }
        GuardFact::DataDiffers { .. } => message!(
            "Changes are blocked: either member may hold the only correct copy.",
            "数据不一致时不做任何自动操作：其中之一可能是唯一的副本。"
        ),
        GuardFact::NotGranted { .. } => {
            message!("Ask an administrator for a role that allows it.", "此集群的管理员可以绑定有此权限的角色。")
        }
        GuardFact::OperatorProblem { problem } => capitalise((OWNER.advice)(problem)),
        GuardFact::OperatorSizeRange { fits: false, .. } => {
            message!("Its operator doesn't support other sizes.", "其 Operator 无法执行其他数量。")
        }
        GuardFact::MissingPermissions { missing, .. } if lacks_platform_actions(missing) => {
            message!(
                "Ask a cluster administrator to bind the role menagerie-platform-actions. Restarts by Menagerie don't need it.",
                "请让 Kubernetes 集群管理员绑定角色 menagerie-platform-actions。由 Menagerie 重启不需要它。"
            )
        }
        GuardFact::MissingPermissions { .. } => {
            message!(
                "Ask a cluster administrator to bind the roles menagerie-act and menagerie-secrets.",
                "Kubernetes 不允许。该集群的管理者可以绑定角色 menagerie-act 和 menagerie-secrets。"
            )
        }
        GuardFact::ClientsConnected { clients: 1.. } => message!(
            "Their sessions end, and they cannot reconnect while no member runs.",
            "它们会失去会话，且在没有成员运行期间无法重新连接。"
        ),
        GuardFact::VolumesDeleted { claims } => message!("All data is lost: {}.", "所有数据都会丢失：{}。", claims.join(COMMA)),

        GuardFact::VolumesRetained { claims } => plural!(
            claims.len(),
            ["It stays in the namespace: {}.", "They stay in the namespace: {}."],
            ["它们留在命名空间中：{}。"],
            claims.join(COMMA)
        ),
        GuardFact::VolumesNotRetained { .. } => message!(
            "Its policy says Delete. Set it to Retain first, or choose to delete the data.",
            "它的策略是 Delete。请先改为 Retain，或选择同时删除数据。"
        ),
        GuardFact::SettingsSource { driver: DriverKind::Stackable, object: None } => {
            message!(
                "The Stackable operator restarts all members when settings change. Edit configOverrides in its ZookeeperCluster.",
                "配置改变时其 Operator 会自行重启所有成员。请在它自己的对象中修改 configOverrides。"
            )
        }
        GuardFact::SettingsSource { driver: DriverKind::StatefulSet, object: None } => {
            message!(
                "Menagerie didn't create this StatefulSet and doesn't know where its zoo.cfg comes from.",
                "此 StatefulSet 不是由 Menagerie 创建的，无法得知 zoo.cfg 来自哪里。"
            )
        }
        GuardFact::SettingsSource { object: None, .. } => {
            message!("Its operator would overwrite the changes.", "其管理者会把自己的值写回去。")
        }
        GuardFact::SettingOverridden { .. } => message!(
            "Only the operator that comes with OpenSaola's package can change it.",
            "只有 OpenSaola 软件包自带的 Operator 才能更改它。"
        ),
        GuardFact::SessionLimitsStay => {
            message!(
                "The operator set minSessionTimeout and maxSessionTimeout when the ensemble was created. initLimit and syncLimit count ticks.",
                "创建集群时 Operator 已写定 minSessionTimeout 和 maxSessionTimeout。initLimit 和 syncLimit 以 tick 计。"
            )
        }
        GuardFact::TickTimeChanges => {
            message!(
                "initLimit and syncLimit count ticks, and sessions last 2 to 20 ticks where nothing else is set.",
                "initLimit 和 syncLimit 以 tick 计；未另行设置时，会话时长为 2 到 20 个 tick。"
            )
        }
        GuardFact::OldUntilRestart => String::new(),
        GuardFact::FieldOwned { .. } => message!("It would overwrite the change.", "它会把自己的值写回去。"),
        GuardFact::VersionOffered { offered: false, .. } => UPGRADE.none_detail.into(),
        GuardFact::TargetVersion { change, .. } => (UPGRADE.change_note)(*change).into(),
        GuardFact::UpgradeUnsupported { driver } => (UPGRADE.managed_elsewhere)(*driver).into(),
        GuardFact::DataAtRisk(data) => data_at_risk::note(data),
        GuardFact::NothingToRepair
        | GuardFact::PreviousImage { .. }
        | GuardFact::PreviousTemplate { .. }
        | GuardFact::Unverified { .. }
        | GuardFact::TemplateRolledBack
        | GuardFact::TickTooShort { .. }
        | GuardFact::InitLimitShort { .. } => repair::note(fact),
        GuardFact::NoSuchMember { .. }
        | GuardFact::MemberServes { .. }
        | GuardFact::MemberStarts { .. }
        | GuardFact::MemberScaledAway { .. }
        | GuardFact::OthersServe { .. }
        | GuardFact::DataReplaced { .. }
        | GuardFact::SingleVoterDiverged { .. }
        | GuardFact::NodeLost { .. } => replace::note(fact).into(),
        GuardFact::SizeUnsettled { .. }
        | GuardFact::NoTrigger { .. }
        | GuardFact::TriggerIgnored { .. }
        | GuardFact::LeaderNotLast { .. }
        | GuardFact::CannotPause => restart::note(fact),
        GuardFact::Policy(check) => (POLICY.check_note)(check),
        GuardFact::PodTemplateSource { .. }
        | GuardFact::HeapPressure { .. }
        | GuardFact::NodesNotSeen
        | GuardFact::AntiAffinityNodes { .. } => pod_template::note(fact),
        GuardFact::NodesFit { .. } | GuardFact::AntiAffinityDomains { .. } => node::note(fact),
        GuardFact::PodUnschedulable { .. }
        | GuardFact::LeaseHeldByOther { .. }
        | GuardFact::ObjectsMissing { .. }
        | GuardFact::LowerPodUnready { .. }
        | GuardFact::ImagePullRequired { .. }
        | GuardFact::OtherTemplate { .. }
        | GuardFact::QuotaExceeded { .. }
        | GuardFact::NamespaceRestricted { .. }
        | GuardFact::VolumeExpanded { .. }
        | GuardFact::PodsResized { .. }
        | GuardFact::PodSecurity { .. } => preflight::note(fact),
        GuardFact::ReleaseFlawed { .. } => String::new(),
        fact => stop::note(fact),
    }
}

/// Says where the change belongs, and what undoes it otherwise.
const fn deployer_note(kind: DeployerKind, is_deletion: bool) -> &'static str {
    match (kind, is_deletion) {
        (DeployerKind::HelmRelease, false) => text!(
            "The change belongs in the release's values. Otherwise the next helm upgrade can undo it.",
            "此变更应写入该 release 的 values，否则下一次 helm upgrade 可能撤销它。"
        ),
        (DeployerKind::HelmRelease, true) => {
            text!(
                "Remove it from the release, or uninstall that. Otherwise the next helm upgrade creates it again.",
                "请把它从该 release 中移除，或卸载该 release，否则下一次 helm upgrade 会重新创建它。"
            )
        }
        (DeployerKind::HelmChart, false) => text!(
            "The change belongs in the chart's values. Otherwise the next deployment can undo it.",
            "此变更应写入该 chart 的 values，否则下一次部署可能撤销它。"
        ),
        (DeployerKind::HelmChart, true) => {
            text!("The next deployment of the chart creates it again.", "下一次部署该 chart 时会重新创建它。")
        }
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, false) => {
            text!(
                "The change belongs in its source. Otherwise the next sync can undo it, even while this operation runs.",
                "此变更应写入其来源，否则下一次同步可能撤销它，即使本操作仍在进行。"
            )
        }
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, true) => {
            text!(
                "Remove it from its source. Otherwise the next sync can create it again.",
                "请把它从其来源中移除，否则下一次同步可能重新创建它。"
            )
        }
    }
}
