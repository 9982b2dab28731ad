use menagerie_model::{actions::upgrade::VersionChange, ensemble::driver::DriverKind, operations::FailureReason};

use super::super::upgrade::UpgradeMessages;

pub const UPGRADE: UpgradeMessages = UpgradeMessages {
    choose: "升级到哪个版本",
    choose_note: "配置为此集群提供的版本",
    change,
    change_note,
    current: |version| match version {
        Some(version) => format!("现在运行 {version}。"),
        None => "无人知道现在运行的版本。".into(),
    },
    none: "没有可选的版本",
    none_detail: "请在配置的 [[versions]] 中添加版本，写明镜像和运行它的驱动。",
    managed_elsewhere,
    pull_advice,
};

const fn change(change: VersionChange) -> &'static str {
    match change {
        VersionChange::SameImage => "与现在相同",
        VersionChange::Same => "同一版本的另一个镜像",
        VersionChange::Patch => "较新的补丁版本",
        VersionChange::Minor => "下一个次要版本",
        VersionChange::Skips => "跳过了次要版本",
        VersionChange::Major => "另一个主要版本",
        VersionChange::TooOld => "不能从 3.4.6 之前升级",
        VersionChange::PatchDowngrade => "较旧的补丁版本",
        VersionChange::Downgrade => "降级",
        VersionChange::Unknown => "无法比较",
    }
}

const fn change_note(change: VersionChange) -> &'static str {
    match change {
        VersionChange::SameImage => "仍在运行旧镜像的成员，重启后即可获得它。",
        VersionChange::Same | VersionChange::Patch => "",
        VersionChange::Minor => "升级期间两个版本的成员同时运行。请先阅读发行说明。",
        VersionChange::Skips => "ZooKeeper 的文档只说明逐个次要版本升级；一次跨越多个没有人验证过。",
        VersionChange::Major => "请先阅读其升级指南：两个版本的成员可能无法互通。",
        VersionChange::TooOld => "请先升级到最新的 3.4；3.4.6 之前的服务器无法与新版本一起选出 Leader。",
        VersionChange::PatchDowngrade => "ZooKeeper 不保证旧版本能读取新版本写入的数据。",
        VersionChange::Downgrade => "ZooKeeper 不保证旧版本能读取新版本写入的数据：数据可能丢失。",
        VersionChange::Unknown => "两者之一不是版本号，因此无法判断是升级还是降级。",
    }
}

const fn managed_elsewhere(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::OpenSaola => "镜像由 OpenSaola 的软件包决定。请在 Middleware 中修改版本。",
        DriverKind::Stackable => "镜像由 Stackable 的 Operator 决定。请在其对象中修改 spec.image.productVersion。",
        DriverKind::Pravega | DriverKind::StatefulSet | DriverKind::Foreign => {
            "此集群不是由 Menagerie 创建的。请在其定义处（Helm、Git、kubectl）升级。"
        }
    }
}

const fn pull_advice(failure: &FailureReason) -> &'static str {
    match failure {
        FailureReason::ImageNotPulled { driver: DriverKind::Pravega | DriverKind::OpenSaola | DriverKind::StatefulSet, .. } => {
            "其他成员没有被触碰。请修复集群以恢复之前的镜像。"
        }
        FailureReason::ImageNotPulled { .. } => "其他成员没有被触碰。请在定义镜像的地方更正它。",
        _ => "",
    }
}
