//! Chinese messages of a plan's guards: the fact that was found, and a note on why it matters.

use menagerie_model::{
    actions::create::VolumePolicy,
    ensemble::{deployer::DeployerKind, driver::DriverKind},
    plan::GuardFact,
};

use super::{
    admission, adoption, configure, count, data_at_risk, deployment, exact_backups, expand_volumes,
    finding::down_cause,
    list, node, outage,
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
        GuardFact::AllVotersServe { serving, voters } => format!("{}中有 {serving} 个在服务。", count(*voters, "个投票成员")),
        GuardFact::VoterDown { myid, .. } => format!("投票成员 {myid} 宕机。"),
        GuardFact::VoterRestartsFirst { myid } => format!("投票成员 {myid} 没有服务。"),
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::guard(fact),
        GuardFact::StateUnknown => "成员状态未知。".into(),
        GuardFact::ListsDiffer => "成员对集群包含哪些服务器说法不一。".into(),
        GuardFact::OneLeader { leader: Some(myid) } => format!("Leader 为成员 {myid}。"),
        GuardFact::OneLeader { leader: None } => "没有唯一的 Leader。".into(),
        GuardFact::NoRollout { running: false } => "Kubernetes 没有进行中的滚动发布。".into(),
        GuardFact::NoRollout { running: true } => "Kubernetes 正在滚动发布。".into(),
        GuardFact::NoOtherOperation { running: None } => "没有其他操作在进行。".into(),
        GuardFact::NoOtherOperation { running: Some(_) } => "另一个操作正占用此集群。".into(),
        GuardFact::SeveralObjects { objects } => format!("它的成员分属 {}。", list(objects)),
        GuardFact::PodsShared { programs } => format!("它的 Pod 中还运行着 {}。", list(programs)),
        GuardFact::Setting(risk) => configure::risk(risk),
        GuardFact::Expansion(fact) => expand_volumes::guard(fact),
        GuardFact::Outage(fact) => outage::guard(*fact).into(),
        GuardFact::Admission(fact) => admission::guard(fact),
        GuardFact::Adoption(fact) => adoption::guard(fact),
        GuardFact::Security(fact) => security::guard(fact),
        GuardFact::Restore(fact) => exact_backups::guard(fact),
        GuardFact::Agreement(fact) => replace::agreement(fact),
        GuardFact::Deployment(fact) => deployment::guard(fact),
        GuardFact::DeployedBy { deployer, .. } => format!("它由 {deployer} 部署。"),
        GuardFact::ManagedByOther { kind, name } => format!("它由 {kind} {name} 管理。"),
        GuardFact::ServerListFormat { understood: true } => "Menagerie 了解其成员列表的写法。".into(),
        GuardFact::ServerListFormat { understood: false } => "Menagerie 不了解其成员列表的写法。".into(),
        GuardFact::WritesPause { seconds } => format!("所有客户端将断开约 {seconds} 秒。"),
        GuardFact::SingleMemberOutage => "唯一的成员重启期间，客户端全部断开。".into(),
        GuardFact::QuorumStops { pods } => format!("{} 重启期间，集群停止服务。", pods.join(" 或 ")),
        GuardFact::RedundancyFalls { from, to: 0 } => format!("现在可容忍 {from} 个成员故障，之后一个也不能容忍。"),
        GuardFact::RedundancyFalls { from, to } => format!("现在可容忍 {from} 个成员故障，之后只能容忍 {to} 个。"),
        GuardFact::MemberVolumesDeleted { claims } => format!("将删除 {}：{}。", count(claims.len() as u64, "个卷"), claims.join("、")),
        GuardFact::FaultOutlivesRestart { members, fault } => super::server_fault::fact(members, fault),
        GuardFact::TargetSize { to: 1, error: None } => "1 个投票成员可行，但没有冗余。".into(),
        GuardFact::TargetSize { to, error: None } => format!("{}是合理的规模。", count(*to, "个投票成员")),
        GuardFact::TargetSize { to, error: Some(_) } => format!("不能是 {}。", count(*to, "个投票成员")),
        GuardFact::TemporarilyEven { voters } => format!("中途会短暂有 {voters} 个投票成员。"),
        GuardFact::StaleVolumes { claims } => format!("以前的成员留下了 {}：{}。", count(claims.len() as u64, "个卷"), claims.join("、")),
        GuardFact::ReconfigPossible { possible: true } => "其成员允许 reconfig。".into(),
        GuardFact::ObserversUnsupported => "仅 Menagerie 自己运行的集群可以添加 Observer。".into(),
        GuardFact::ZonesUneven => "成员的卷在各可用区分布不均，部分 Pod 将无法启动。请选择 preferred。".into(),
        GuardFact::TooManyMembers { limit } => format!("一个集群的投票成员和 Observer 合计最多 {limit} 个。"),
        GuardFact::ReconfigPossible { possible: false } => "其成员不允许 reconfig。".into(),
        GuardFact::DryRun { refused: None } => "Kubernetes 的试运行通过。".into(),
        GuardFact::DryRun { refused: Some(_) } => "Kubernetes 的试运行被拒绝。".into(),
        GuardFact::UpdateStrategy { strategy } => format!("StatefulSet 的更新策略是 {strategy}。"),
        GuardFact::VolumesTakenOver { claims, known: true } => format!("集群重用 {} 上的数据。", list(claims)),
        GuardFact::VolumesTakenOver { known: false, .. } => "保留的卷不是来自 Menagerie 创建的集群。".into(),
        GuardFact::NameFree { taken_by: None } => "名称未被占用。".into(),
        GuardFact::NameFree { taken_by: Some(by) } => format!("{by} 已占用该名称。"),
        GuardFact::ImagePull { image } => format!("没有已知的节点拥有镜像 {image}。"),
        GuardFact::PortsOpen { .. } => "没有 NetworkPolicy：能访问其成员的 Pod 可以访问它们的所有端口。".into(),
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => "它的数据将在 Pod 中。".into(),
        GuardFact::DataNotRetained { .. } => "它的卷将随它一起删除。".into(),
        GuardFact::NotWatched { namespace, watched } => {
            format!("没有就绪的 MiddlewareOperator 作用于 {namespace}；已就绪的作用于 {}。", list(watched))
        }
        GuardFact::NamespaceCreated { namespace } => format!("命名空间 {namespace} 也将被创建。"),
        GuardFact::DataDiffers { myid } => format!("成员 {myid} 的数据与其他成员不一致。"),
        GuardFact::FipsRefusesSasl { version } => format!("成员配置了 SASL 登录，而 {version} 在 FIPS 模式下拒绝 DIGEST-MD5。"),
        GuardFact::NotGranted { verb } => format!("你的角色在这里没有“{}”权限。", verb_label(*verb)),
        GuardFact::OperatorProblem { problem } => (OWNER.fact)(problem),
        GuardFact::OperatorSizeRange { object, min, max, .. } => format!("{object} 可以有 {min} 到 {max} 个成员。"),
        GuardFact::MissingPermissions { cluster, namespace, missing } => {
            format!("Menagerie 在 {cluster} 的 {namespace} 中没有权限：{}。", permissions(missing))
        }
        GuardFact::ClientsConnected { clients: 0 } => "没有客户端连接。".into(),
        GuardFact::ClientsConnected { clients } => format!("有 {}连接着。", count(*clients, "个客户端")),
        GuardFact::VolumesDeleted { claims } => format!("将删除 {}。", count(claims.len() as u64, "个卷")),
        GuardFact::ChrootsLost { objects } => format!("其他程序的 znode 将丢失：{}。", list(objects)),
        GuardFact::VolumesRetained { claims } => format!("将保留 {}。", count(claims.len() as u64, "个卷")),
        GuardFact::VolumesNotRetained { object } => format!("{object} 会连同卷一起删除。"),
        GuardFact::SettingsSource { object: Some(object), .. } => format!("其配置保存在 {object} 中。"),
        GuardFact::SettingsSource { object: None, .. } => "Menagerie 不修改它的配置。".into(),
        GuardFact::SettingsChanged { count: 0 } => "没有任何配置项会改变。".into(),
        GuardFact::SettingsChanged { count: n } => format!("{}将有新值。", count(*n, "个配置项")),
        GuardFact::SettingOverridden { object, key } => format!("{object} 的 Operator 总是写入它自己的 {}。", key.key()),
        GuardFact::TickTimeChanges => "默认的会话超时随 tickTime 改变。".into(),
        GuardFact::SessionLimitsStay => "会话超时不随 tickTime 改变。".into(),
        GuardFact::OldUntilRestart => "成员继续使用旧值。".into(),
        GuardFact::FieldOwned { field, manager } => format!("{manager} 拥有字段 {field}。"),
        GuardFact::VersionOffered { version, offered: true } => format!("可以选择 {version}。"),
        GuardFact::VersionOffered { version, offered: false } => format!("没有为此集群提供“{version}”。"),
        GuardFact::TargetVersion { from: Some(from), to, change } => format!("从 {from} 到 {to}：{}。", (UPGRADE.change)(*change)),
        GuardFact::TargetVersion { from: None, to, change } => format!("到 {to}：{}。", (UPGRADE.change)(*change)),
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
        GuardFact::UpgradeUnsupported { .. } => "此集群的镜像不由 Menagerie 决定。".into(),
    }
}

fn note(fact: &GuardFact) -> String {
    match fact {
        GuardFact::VoterDown { cause: Some(cause), .. } => {
            format!("{}。再停止一个投票成员可能失去法定人数。", down_cause(cause, "它的 Pod"))
        }
        GuardFact::VoterDown { cause: None, .. } => "再停止一个投票成员可能失去法定人数。".into(),
        GuardFact::VoterRestartsFirst { .. } => "在它恢复正常之前，不会重启其他成员。".into(),
        GuardFact::VoterFixedByScaling { .. } | GuardFact::ListsStatic { .. } | GuardFact::GracePeriodTooShort { .. } => scale::note(fact),
        GuardFact::StateUnknown => "状态未知时不执行变更。".into(),
        GuardFact::VolumesTakenOver { known: true, .. } => {
            "旧集群的会话和临时 znode 会过期；其余数据都会恢复。其配置（如调高的 jute.maxbuffer）不会恢复。".into()
        }
        GuardFact::VolumesTakenOver { known: false, .. } => "它的服务器找不到数据。请按原来的创建方式恢复该集群。".into(),
        GuardFact::ListsDiffer => "服务器列表不一致时，无法判断法定人数。请先修正列表。".into(),
        GuardFact::OneLeader { leader: None } => "正在选举，或集群已分裂。".into(),
        GuardFact::NoRollout { running: true } => "否则可能同时停止多个成员。".into(),
        GuardFact::NoOtherOperation { running: Some(_) } => "同一时间只执行一个操作，以保证法定人数。".into(),
        GuardFact::SeveralObjects { .. } => "Menagerie 一次只删除一个对象。请用 kubectl 删除它们，然后再删除卷。".into(),
        GuardFact::PodsShared { .. } => "它们会随成员一起停止。".into(),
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
        GuardFact::ManagedByOther { .. } => "它会撤销 Menagerie 的写入。请在那里修改。".into(),
        GuardFact::ServerListFormat { understood: false } => {
            "只增加副本数，会启动没有列表提到的成员。请先接管它，或在定义它的地方扩缩容，例如它的 Helm chart。".into()
        }
        GuardFact::WritesPause { .. } | GuardFact::SingleMemberOutage => {
            "客户端会重新连接并保持会话。进行中的请求会失败，其中的写入可能已经执行。".into()
        }
        GuardFact::QuorumStops { .. } => "没有它就没有法定人数：在它恢复之前读写都会失败，之后客户端会重新连接。".into(),
        GuardFact::TargetSize { error: Some(error), .. } => size_error(*error).into(),
        GuardFact::TemporarilyEven { voters } => format!("偶数能承受的故障并不比 {} 个多。", voters.saturating_sub(1)),
        GuardFact::RedundancyFalls { to: 0, .. } => "届时一次重启就会使集群停止，丢失一个卷就会丢失数据。".into(),
        GuardFact::RedundancyFalls { .. } => String::new(),
        GuardFact::MemberVolumesDeleted { .. } => "其余成员保有全部数据。".into(),
        GuardFact::FaultOutlivesRestart { fault, .. } => {
            format!("仅靠重启无法解决，操作会白白等待。请先{}", super::server_fault::advice(fault))
        }
        GuardFact::StaleVolumes { .. } => "成员使用旧数据会启动失败。有一个步骤会先删除它们。".into(),
        GuardFact::ReconfigPossible { possible: false } => "需要 reconfigEnabled、超级用户的 Secret，以及参与选举的成员。".into(),
        GuardFact::DryRun { refused: Some(message) } => format!("原文：“{message}”"),
        GuardFact::UpdateStrategy { .. } => "这里逐个删除 Pod，因此没有影响。".into(),
        GuardFact::PortsOpen { refused: true } => {
            "Menagerie 没有创建它的权限。请应用当前的角色 menagerie-act，或自行限制端口 2888、3888 和 8080。".into()
        }
        GuardFact::PortsOpen { refused: false } => {
            "成员之间没有身份验证，能访问端口 2888 和 3888 的任何人都可能加入集群。请自行限制这些端口。".into()
        }
        GuardFact::DataNotRetained { volumes: VolumePolicy::Ephemeral } => {
            "当所有 Pod 同时消失时，取而代之的是一个新的空集群。只适合可以重新生成的数据。".into()
        }
        GuardFact::DataNotRetained { .. } => "删除它就是删除数据：要求保留卷的删除会被拒绝。".into(),
        GuardFact::NotWatched { .. } => "除非另有 Operator 作用于那里，否则不会创建 Pod。".into(),
        GuardFact::ImagePull { .. } => "首次启动要等镜像拉取完成。".into(),
        GuardFact::FipsRefusesSasl { .. } => {
            "请先在 zoo.cfg 中设置 fips-mode=false；已接管的集群将该文件保存在 ConfigMap NAME-start 中。否则成员保持健康，但所有密码登录都会失败。".into()
        }
        GuardFact::DataDiffers { .. } => "数据不一致时不做任何自动操作：其中之一可能是唯一的副本。".into(),
        GuardFact::NotGranted { .. } => "此集群的管理员可以绑定有此权限的角色。".into(),
        GuardFact::OperatorProblem { problem } => (OWNER.advice)(problem).into(),
        GuardFact::OperatorSizeRange { fits: false, .. } => "其 Operator 无法执行其他数量。".into(),
        GuardFact::MissingPermissions { missing, .. } if lacks_platform_actions(missing) => {
            "请让 Kubernetes 集群管理员绑定角色 menagerie-platform-actions。由 Menagerie 重启不需要它。".into()
        }
        GuardFact::MissingPermissions { .. } => "Kubernetes 不允许。该集群的管理者可以绑定角色 menagerie-act 和 menagerie-secrets。".into(),
        GuardFact::ClientsConnected { clients: 1.. } => "它们会失去会话，且在没有成员运行期间无法重新连接。".into(),
        GuardFact::VolumesDeleted { claims } => format!("所有数据都会丢失：{}。", claims.join("、")),
        GuardFact::VolumesRetained { claims } => format!("它们留在命名空间中：{}。", claims.join("、")),
        GuardFact::VolumesNotRetained { .. } => "它的策略是 Delete。请先改为 Retain，或选择同时删除数据。".into(),
        GuardFact::SettingsSource { driver: DriverKind::Stackable, object: None } => {
            "配置改变时其 Operator 会自行重启所有成员。请在它自己的对象中修改 configOverrides。".into()
        }
        GuardFact::SettingsSource { driver: DriverKind::StatefulSet, object: None } => {
            "此 StatefulSet 不是由 Menagerie 创建的，无法得知 zoo.cfg 来自哪里。".into()
        }
        GuardFact::SettingsSource { object: None, .. } => "其管理者会把自己的值写回去。".into(),
        GuardFact::SettingOverridden { .. } => "只有 OpenSaola 软件包自带的 Operator 才能更改它。".into(),
        GuardFact::SessionLimitsStay => {
            "创建集群时 Operator 已写定 minSessionTimeout 和 maxSessionTimeout。initLimit 和 syncLimit 以 tick 计。".into()
        }
        GuardFact::TickTimeChanges => "initLimit 和 syncLimit 以 tick 计；未另行设置时，会话时长为 2 到 20 个 tick。".into(),
        GuardFact::OldUntilRestart => "每个成员重启后才使用新值。".into(),
        GuardFact::FieldOwned { .. } => "它会把自己的值写回去。".into(),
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
        (DeployerKind::HelmRelease, false) => "此变更应写入该 release 的 values，否则下一次 helm upgrade 可能撤销它。",
        (DeployerKind::HelmRelease, true) => "请把它从该 release 中移除，或卸载该 release，否则下一次 helm upgrade 会重新创建它。",
        (DeployerKind::HelmChart, false) => "此变更应写入该 chart 的 values，否则下一次部署可能撤销它。",
        (DeployerKind::HelmChart, true) => "下一次部署该 chart 时会重新创建它。",
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, false) => {
            "此变更应写入其来源，否则下一次同步可能撤销它，即使本操作仍在进行。"
        }
        (DeployerKind::ArgoApplication | DeployerKind::FluxHelmRelease | DeployerKind::FluxKustomization, true) => {
            "请把它从其来源中移除，否则下一次同步可能重新创建它。"
        }
    }
}
