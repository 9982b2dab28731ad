//! Chinese labels of the buttons and commands that end a diagnosis.

use menagerie_model::actions::{
    ActionKind,
    remedy::{Purpose, Remedy},
};

use super::OVERVIEW;

pub fn label(remedy: &Remedy) -> String {
    match remedy {
        Remedy::Action(ActionKind::PodTemplate) => "修改内存和堆".into(),
        Remedy::RestartMember(myid) => format!("重启成员 {myid}"),
        Remedy::ReplaceMember(myid) => format!("替换成员 {myid}"),
        Remedy::ScaleTo(voters) => format!("调整到 {voters} 个投票成员"),
        Remedy::UpgradeTo(version) => format!("升级到 {version}"),
        Remedy::Logs(_) => "查看日志".into(),
        Remedy::Clients => "查看连接".into(),
        Remedy::Backups => "备份数据".into(),
        Remedy::Credentials => "添加凭据".into(),
        Remedy::Action(action) => (OVERVIEW.excerpts.action_title)(*action).into(),
        Remedy::Command(purpose, _) => command_label(*purpose).into(),
    }
}

const fn command_label(purpose: Purpose) -> &'static str {
    match purpose {
        Purpose::ExpandVolume => "扩容卷",
        Purpose::RestoreReplicas => "恢复副本数",
        Purpose::SetImage => "更换镜像",
        Purpose::Resume => "恢复 operator 调谐",
        Purpose::ClearRestartTrigger => "清除重启触发器",
        Purpose::Edit => "编辑定义",
        Purpose::ReadLogs => "输出最近的日志",
        Purpose::DescribePods => "检查 Pod",
        Purpose::DescribeOwner => "检查定义",
        Purpose::ListPods | Purpose::ListImages => "列出 Pod 和镜像",
        Purpose::CheckDisk => "检查剩余空间",
        Purpose::CheckNetwork => "检查 Service 和网络策略",
        Purpose::CheckClock => "比较时钟",
        Purpose::CheckApiServer => "检查 API server",
        Purpose::CheckRoles => "列出角色绑定",
    }
}

pub fn command_note(purpose: Purpose) -> String {
    let effect = match purpose {
        Purpose::ExpandVolume => "将卷扩大一倍，无法撤销。其 StorageClass 必须允许扩容。如果之后成员仍未恢复服务，请重启它。",
        Purpose::SetImage | Purpose::Edit | Purpose::Resume => {
            "请先备份：成员可能在不检查法定人数的情况下重启。如果对象由 Helm 或 Git 管理，请在那里修改。"
        }
        Purpose::ListImages => "不做任何更改。已配置的版本都不含该修复；管理员可以在 Menagerie 配置的 versions 中添加。",
        Purpose::DescribeOwner => "不做任何更改。这里没有已知安全的修改：其滚动发布可能导致数据或法定人数丢失。修改定义之前请先备份。",
        _ if purpose.is_write() => "如果对象由 Helm 或 Git 管理，也请在那里修改。",
        _ => "不做任何更改。",
    };
    format!("{effect}如果该 Kubernetes 集群在你的 kubeconfig 中名称不同，请修改 --context。")
}
