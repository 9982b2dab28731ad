//! Labels of the buttons and commands that end a diagnosis.

use menagerie_model::actions::{
    ActionKind,
    remedy::{Purpose, Remedy},
};

use super::super::OVERVIEW;

pub fn label(remedy: &Remedy) -> String {
    match remedy {
        Remedy::Action(ActionKind::PodTemplate) => {
            message!("Change memory and heap", "修改内存和堆")
        }
        Remedy::RestartMember(myid) => message!("Restart member {myid}", "重启成员 {myid}"),
        Remedy::ReplaceMember(myid) => message!("Replace member {myid}", "替换成员 {myid}"),
        Remedy::ScaleTo(voters) => message!("Scale to {voters}", "调整到 {voters} 个投票成员"),
        Remedy::UpgradeTo(version) => message!("Upgrade to {version}", "升级到 {version}"),
        Remedy::IsolateTenants => message!("Isolate the tenants", "隔离租户"),
        Remedy::Logs(_) => message!("Show log", "查看日志"),
        Remedy::Clients => message!("Show connections", "查看连接"),
        Remedy::Znode(_) => message!("Open the znode", "打开该 znode"),
        Remedy::CleanUp(_) => message!("Clean up its children", "清理其子节点"),
        Remedy::CloseZnodes => message!("Close the znodes", "关闭这些 znode 的开放权限"),
        Remedy::Backups => message!("Back up the data", "备份数据"),
        Remedy::Restore { path: None, .. } => message!("Restore the backup", "恢复该备份"),
        Remedy::Restore { .. } => message!("Bring back", "找回"),
        Remedy::AcceptLoss => message!("Accept the loss", "接受丢失"),
        Remedy::Addresses => message!("Open the addresses", "打开地址设置"),
        Remedy::Credentials => message!("Add a credential", "添加凭据"),
        Remedy::Action(action) => (OVERVIEW.excerpts.action_title)(*action).into(),
        Remedy::Command(purpose, _) => command_label(*purpose).into(),
    }
}

const fn command_label(purpose: Purpose) -> &'static str {
    match purpose {
        Purpose::ExpandVolume => text!("Expand the volume", "扩容卷"),
        Purpose::RestoreReplicas => text!("Restore the replicas", "恢复副本数"),
        Purpose::SetImage => text!("Change the image", "更换镜像"),
        Purpose::Resume => text!("Resume the operator", "恢复 operator 调谐"),
        Purpose::ClearRestartTrigger => text!("Clear the restart trigger", "清除重启触发器"),
        Purpose::HoldRollout => text!("Stop the rollout", "停止滚动发布"),
        Purpose::Edit => text!("Edit the definition", "编辑定义"),
        Purpose::ReadLogs => text!("Print the last log lines", "输出最近的日志"),
        Purpose::DescribePods => text!("Inspect the pods", "检查 Pod"),
        Purpose::DescribeOwner => text!("Inspect the definition", "检查定义"),
        Purpose::ListPods | Purpose::ListImages => {
            text!("List the pods and images", "列出 Pod 和镜像")
        }
        Purpose::CheckDisk => text!("Check the free space", "检查剩余空间"),
        Purpose::CheckNetwork => {
            text!("Check Services and network policies", "检查 Service 和网络策略")
        }
        Purpose::CheckClock => text!("Compare the clocks", "比较时钟"),
        Purpose::CheckApiServer => text!("Check the API server", "检查 API server"),
        Purpose::CheckRoles => text!("List the role bindings", "列出角色绑定"),
    }
}

pub fn command_note(purpose: Purpose) -> String {
    let effect = match purpose {
        Purpose::ExpandVolume => {
            text!(
                "Doubles the volume, which can't be undone. Its StorageClass must allow expansion. \
                 If the member doesn't serve afterwards, restart it.",
                "将卷扩大一倍，无法撤销。其 StorageClass 必须允许扩容。如果之后成员仍未恢复服务，\
                 请重启它。"
            )
        }
        Purpose::SetImage | Purpose::Edit | Purpose::Resume => {
            text!(
                "Back up first: members may restart without a quorum check. If Helm or Git manages \
                 the object, make the change there.",
                "请先备份：成员可能在不检查法定人数的情况下重启。如果对象由 Helm 或 Git 管理，\
                 请在那里修改。"
            )
        }
        Purpose::ListImages => {
            text!(
                "Changes nothing. No configured version has the fix; an administrator can add one \
                 to versions in Menagerie's configuration.",
                "不做任何更改。已配置的版本都不含该修复；管理员可以在 Menagerie 配置的 versions \
                 中添加。"
            )
        }
        Purpose::DescribeOwner => {
            text!(
                "Changes nothing. No edit is known to be safe here: its rollout might cost data or \
                 the quorum. Back up before you change the definition.",
                "不做任何更改。这里没有已知安全的修改：其滚动发布可能导致数据或法定人数丢失。\
                 修改定义之前请先备份。"
            )
        }
        _ if purpose.is_write() => {
            text!(
                "If Helm or Git manages the object, make the change there too.",
                "如果对象由 Helm 或 Git 管理，也请在那里修改。"
            )
        }
        _ => text!("Changes nothing.", "不做任何更改。"),
    };
    message!(
        "{effect} Adjust --context if your kubeconfig has another name for the cluster.",
        "{effect}如果该 Kubernetes 集群在你的 kubeconfig 中名称不同，请修改 --context。"
    )
}
