//! Chinese messages about changes that Helm or GitOps deploys.

use menagerie_model::actions::deployment::DeploymentFact;

use crate::plan::ON_DELETE_COMMAND;

pub fn guard(fact: &DeploymentFact) -> String {
    match fact {
        DeploymentFact::NeedsOnDelete => "Kubernetes 会自行重启成员，而不考虑 leader。".into(),
        DeploymentFact::AwaitsImage { image } => format!("镜像 {image} 由你部署，Menagerie 会等待它生效。"),
        DeploymentFact::AwaitsSettings { settings } => format!("{} 由你部署，Menagerie 会等待其生效。", settings.join("、")),
        DeploymentFact::SettingsUnreadable { subject } => format!("由于 {subject}，Menagerie 无法确定成员的配置。"),
        DeploymentFact::NotInChart { settings } => format!("此 chart 没有用于设置 {} 的值。", settings.join("、")),
        DeploymentFact::ConfigMapChanged { name } => format!("ConfigMap {name} 在成员启动之后被写入过，成员实际使用的配置可能不同。"),
        DeploymentFact::NotInBulk => "此更改必须通过 Helm 或 Git 部署。".into(),
        DeploymentFact::UnplannedChanges { fields } => format!("此次部署还更改了 {}。继续操作会带着这些更改重启成员。", fields.join("、")),
        DeploymentFact::ImageNotPulled { pod, image } => {
            format!(
                "{pod} 无法拉取 {image}。请部署一个存在的标签并升级到对应版本，也可以是原来的版本。如果已失去法定人数，请在部署后直接删除该 Pod。"
            )
        }
    }
}

pub fn guard_note(fact: &DeploymentFact) -> String {
    let note = match fact {
        DeploymentFact::NeedsOnDelete => {
            return format!(
                "请先运行 {ON_DELETE_COMMAND}，这不会重启任何成员。然后部署 updateStrategy: {{type: OnDelete, rollingUpdate: null}}，Confluent 的 chart 则为 updateStrategy: OnDelete。也可以接管此集群。"
            );
        }
        DeploymentFact::AwaitsImage { .. } => {
            "多数 chart 中对应的值是 image.tag，子 chart 需加上其名称。请确认该标签存在，标签可以带后缀。"
        }
        DeploymentFact::AwaitsSettings { .. } => "请把这些值合并到现有的值中，子 chart 需加上其名称。",
        DeploymentFact::SettingsUnreadable { .. } => "请在 updateStrategy 为 OnDelete 时自行部署配置，然后选择“重启”。",
        DeploymentFact::NotInChart { .. } => "请先接管此集群，再进行更改。",
        DeploymentFact::ConfigMapChanged { .. } => {
            "任何重启都会同时应用那次更改，而 Menagerie 无法检查它。如果只想应用那次更改，请选择“重启”。"
        }
        DeploymentFact::NotInBulk => "请在该集群自己的页面上更改，那里会给出需要提交的值。",
        DeploymentFact::UnplannedChanges { .. } => "目前尚未重启任何成员。",
        DeploymentFact::ImageNotPulled { .. } => "不会再重启其他成员。",
    };
    note.to_owned()
}
