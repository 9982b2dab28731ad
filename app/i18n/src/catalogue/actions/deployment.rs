//! Messages about changes that Helm or GitOps deploys.

use menagerie_model::actions::deployment::DeploymentFact;

use super::super::COMMA;
use crate::actions::plan::ON_DELETE_COMMAND;

pub fn guard(fact: &DeploymentFact) -> String {
    match fact {
        DeploymentFact::NeedsOnDelete => {
            message!(
                "Kubernetes would restart the members itself, regardless of the leader.",
                "Kubernetes 会自行重启成员，而不考虑 leader。"
            )
        }
        DeploymentFact::AwaitsImage { image } => {
            message!(
                "You deploy the image {image}; Menagerie waits for it.",
                "镜像 {image} 由你部署，Menagerie 会等待它生效。"
            )
        }
        DeploymentFact::AwaitsSettings { settings } => {
            message!(
                "You deploy {}; Menagerie waits for it.",
                "{} 由你部署，Menagerie 会等待其生效。",
                settings.join(COMMA)
            )
        }
        DeploymentFact::SettingsUnreadable { subject } => {
            message!(
                "Menagerie can't tell the members' settings, because of {subject}.",
                "由于 {subject}，Menagerie 无法确定成员的配置。"
            )
        }
        DeploymentFact::NotInChart { settings } => {
            message!(
                "The chart has no value for {}.",
                "此 chart 没有用于设置 {} 的值。",
                settings.join(COMMA)
            )
        }
        DeploymentFact::ConfigMapChanged { name } => {
            message!(
                "ConfigMap {name} was written after a member started, so members may run other \
                 settings.",
                "ConfigMap {name} 在成员启动之后被写入过，成员实际使用的配置可能不同。"
            )
        }
        DeploymentFact::NotInBulk => {
            message!(
                "This change must be deployed with Helm or through Git.",
                "此更改必须通过 Helm 或 Git 部署。"
            )
        }
        DeploymentFact::UnplannedChanges { fields } => {
            message!(
                "The deployment also changes {}. Continuing restarts the members with these \
                 changes.",
                "此次部署还更改了 {}。继续操作会带着这些更改重启成员。",
                fields.join(COMMA)
            )
        }
        DeploymentFact::ImageNotPulled { pod, image } => {
            message!(
                "{pod} can't pull {image}. Deploy a tag that exists, and upgrade to its version, \
                 which can be the previous one. Without a quorum, delete the pod instead of \
                 upgrading.",
                "{pod} 无法拉取 {image}。请部署一个存在的标签并升级到对应版本，也可以是原来的版本。\
                 如果已失去法定人数，请在部署后直接删除该 Pod。"
            )
        }
    }
}

pub fn guard_note(fact: &DeploymentFact) -> String {
    let note = match fact {
        DeploymentFact::NeedsOnDelete => {
            return message!(
                "First run {ON_DELETE_COMMAND}, which restarts nothing. Then deploy the value \
                 updateStrategy: {{type: OnDelete, rollingUpdate: null}}, or with Confluent's \
                 chart updateStrategy: OnDelete. Or adopt the ensemble.",
                "请先运行 {ON_DELETE_COMMAND}，这不会重启任何成员。然后部署 updateStrategy: \
                 {{type: OnDelete, rollingUpdate: null}}，Confluent 的 chart 则为 updateStrategy: \
                 OnDelete。也可以接管此集群。"
            );
        }
        DeploymentFact::AwaitsImage { .. } => {
            text!(
                "In most charts the value is image.tag, below the subchart's name if there is one. \
                 Check that the tag exists; it can have a suffix.",
                "多数 chart 中对应的值是 image.tag，子 chart 需加上其名称。请确认该标签存在，\
                 标签可以带后缀。"
            )
        }
        DeploymentFact::AwaitsSettings { .. } => text!(
            "Merge the values into your own, below the subchart's name if there is one.",
            "请把这些值合并到现有的值中，子 chart 需加上其名称。"
        ),
        DeploymentFact::SettingsUnreadable { .. } => text!(
            "Deploy the settings yourself with updateStrategy OnDelete, and then choose Restart.",
            "请在 updateStrategy 为 OnDelete 时自行部署配置，然后选择“重启”。"
        ),
        DeploymentFact::NotInChart { .. } => {
            text!("Adopt the ensemble to change that.", "请先接管此集群，再进行更改。")
        }
        DeploymentFact::ConfigMapChanged { .. } => {
            text!(
                "Any restart applies that change too, and Menagerie can't check it. To apply only \
                 that change, choose Restart.",
                "任何重启都会同时应用那次更改，而 Menagerie 无法检查它。如果只想应用那次更改，\
                 请选择“重启”。"
            )
        }
        DeploymentFact::NotInBulk => text!(
            "Make it on the ensemble's own page, which shows the values to commit.",
            "请在该集群自己的页面上更改，那里会给出需要提交的值。"
        ),
        DeploymentFact::UnplannedChanges { .. } => {
            text!("No member has restarted yet.", "目前尚未重启任何成员。")
        }
        DeploymentFact::ImageNotPulled { .. } => {
            text!("No further member is restarted.", "不会再重启其他成员。")
        }
    };
    note.to_owned()
}
