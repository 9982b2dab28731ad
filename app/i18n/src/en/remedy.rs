//! English labels of the buttons and commands that end a diagnosis.

use menagerie_model::actions::{
    ActionKind,
    remedy::{Purpose, Remedy},
};

use super::OVERVIEW;

pub fn label(remedy: &Remedy) -> String {
    match remedy {
        Remedy::Action(ActionKind::PodTemplate) => "Change memory and heap".into(),
        Remedy::RestartMember(myid) => format!("Restart member {myid}"),
        Remedy::ReplaceMember(myid) => format!("Replace member {myid}"),
        Remedy::ScaleTo(voters) => format!("Scale to {voters}"),
        Remedy::UpgradeTo(version) => format!("Upgrade to {version}"),
        Remedy::Logs(_) => "Show log".into(),
        Remedy::Clients => "Show connections".into(),
        Remedy::Backups => "Back up the data".into(),
        Remedy::Credentials => "Add a credential".into(),
        Remedy::Action(action) => (OVERVIEW.excerpts.action_title)(*action).into(),
        Remedy::Command(purpose, _) => command_label(*purpose).into(),
    }
}

const fn command_label(purpose: Purpose) -> &'static str {
    match purpose {
        Purpose::ExpandVolume => "Expand the volume",
        Purpose::RestoreReplicas => "Restore the replicas",
        Purpose::SetImage => "Change the image",
        Purpose::Resume => "Resume the operator",
        Purpose::ClearRestartTrigger => "Clear the restart trigger",
        Purpose::Edit => "Edit the definition",
        Purpose::ReadLogs => "Print the last log lines",
        Purpose::DescribePods => "Inspect the pods",
        Purpose::DescribeOwner => "Inspect the definition",
        Purpose::ListPods | Purpose::ListImages => "List the pods and images",
        Purpose::CheckDisk => "Check the free space",
        Purpose::CheckNetwork => "Check Services and network policies",
        Purpose::CheckClock => "Compare the clocks",
        Purpose::CheckApiServer => "Check the API server",
        Purpose::CheckRoles => "List the role bindings",
    }
}

pub fn command_note(purpose: Purpose) -> String {
    let effect = match purpose {
        Purpose::ExpandVolume => {
            "Doubles the volume, which can't be undone. Its StorageClass must allow expansion. If the member doesn't serve afterwards, restart it."
        }
        Purpose::SetImage | Purpose::Edit | Purpose::Resume => {
            "Back up first: members may restart without a quorum check. If Helm or Git manages the object, make the change there."
        }
        Purpose::ListImages => {
            "Changes nothing. No configured version has the fix; an administrator can add one to versions in Menagerie's configuration."
        }
        Purpose::DescribeOwner => {
            "Changes nothing. No edit is known to be safe here: its rollout might cost data or the quorum. Back up before you change the definition."
        }
        _ if purpose.is_write() => "If Helm or Git manages the object, make the change there too.",
        _ => "Changes nothing.",
    };
    format!("{effect} Adjust --context if your kubeconfig has another name for the cluster.")
}
