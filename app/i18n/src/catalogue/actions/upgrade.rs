use menagerie_model::{
    actions::upgrade::{UpgradeFact, VersionChange},
    ensemble::driver::DriverKind,
};

use super::super::{PUNCTUATION, ensemble::release};
use crate::actions::upgrade::UpgradeMessages;

pub const UPGRADE: UpgradeMessages = UpgradeMessages {
    choose: text!("Version", "升级到哪个版本"),
    choose_note: text!("versions enabled in the configuration", "配置为此集群提供的版本"),
    change,
    current: |version| match version {
        Some(version) => message!("Current version: {version}.", "现在运行 {version}。"),
        None => message!("Current version unknown.", "无人知道现在运行的版本。"),
    },
    none: text!("No versions available", "没有可选的版本"),
    none_detail: text!(
        "Add one under [[versions]] in the configuration, with its image and driver.",
        "请在配置的 [[versions]] 中添加版本，写明镜像和运行它的驱动。"
    ),
    missing_version: text!(
        "Is a version missing? See the configured ones, and how to add one",
        "缺少某个版本？查看已配置的版本及添加方法"
    ),
    managed_elsewhere,
};

const fn change(change: VersionChange) -> &'static str {
    match change {
        VersionChange::SameImage => text!("current version", "与现在相同"),
        VersionChange::Same => text!("same version, other image", "同一版本的另一个镜像"),
        VersionChange::Patch => text!("newer patch", "较新的补丁版本"),
        VersionChange::Minor => text!("next minor release", "下一个次要版本"),
        VersionChange::Skips => text!("skips a minor release", "跳过了次要版本"),
        VersionChange::Major => text!("another major release", "另一个主要版本"),
        VersionChange::TooOld => text!("not possible from before 3.4.6", "不能从 3.4.6 之前升级"),
        VersionChange::PatchDowngrade => text!("older patch", "较旧的补丁版本"),
        VersionChange::Downgrade => text!("downgrade", "降级"),
        VersionChange::Unknown => text!("not comparable", "无法比较"),
    }
}

const fn change_note(change: VersionChange) -> Option<&'static str> {
    Some(match change {
        VersionChange::SameImage => text!(
            "Members on an older image get it with a restart.",
            "仍在运行旧镜像的成员，重启后即可获得它。"
        ),
        VersionChange::Same | VersionChange::Patch => return None,
        VersionChange::Minor => text!(
            "Both releases run side by side during the upgrade. Read the release notes first.",
            "升级期间两个版本的成员同时运行。请先阅读发行说明。"
        ),
        VersionChange::Skips => text!(
            "ZooKeeper documents upgrades from one minor release to the next only.",
            "ZooKeeper 的文档只说明逐个次要版本升级；一次跨越多个没有人验证过。"
        ),
        VersionChange::Major => text!(
            "Read the upgrade guide first: members of both releases may be incompatible.",
            "请先阅读其升级指南：两个版本的成员可能无法互通。"
        ),
        VersionChange::TooOld => text!(
            "Upgrade to the latest 3.4 first: older servers can't elect a leader with newer ones.",
            "请先升级到最新的 3.4；3.4.6 之前的服务器无法与新版本一起选出 Leader。"
        ),
        VersionChange::PatchDowngrade => text!(
            "ZooKeeper doesn't guarantee that an older version can read newer data.",
            "ZooKeeper 不保证旧版本能读取新版本写入的数据。"
        ),
        VersionChange::Downgrade => text!(
            "ZooKeeper doesn't guarantee that an older release can read newer data: it could be \
             lost.",
            "ZooKeeper 不保证旧版本能读取新版本写入的数据：数据可能丢失。"
        ),
        VersionChange::Unknown => text!(
            "This may be a downgrade. ZooKeeper doesn't guarantee that an older release can read \
             newer data.",
            "这可能是降级。ZooKeeper 不保证旧版本能读取新版本写入的数据。"
        ),
    })
}

const fn managed_elsewhere(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::OpenSaola => text!(
            "The image comes from OpenSaola's package. Change the version in the Middleware.",
            "镜像由 OpenSaola 的软件包决定。请在 Middleware 中修改版本。"
        ),
        DriverKind::Stackable => text!(
            "The image comes from the Stackable operator. Change spec.image.productVersion in its \
             ZookeeperCluster.",
            "镜像由 Stackable 的 Operator 决定。请在其对象中修改 spec.image.productVersion。"
        ),
        DriverKind::Pravega
        | DriverKind::StatefulSet
        | DriverKind::Foreign
        | DriverKind::Address
        | DriverKind::Tenant => {
            text!(
                "Menagerie didn't create this ensemble. Upgrade it where it is defined (Helm, Git, \
                 kubectl).",
                "此集群不是由 Menagerie 创建的。请在其定义处（Helm、Git、kubectl）升级。"
            )
        }
    }
}

pub const fn pull_advice(driver: DriverKind) -> &'static str {
    match driver {
        DriverKind::Pravega | DriverKind::OpenSaola | DriverKind::StatefulSet => {
            text!(
                "The other members were not touched. Repair the ensemble to go back to the \
                 previous image.",
                "其他成员没有被触碰。请修复集群以恢复之前的镜像。"
            )
        }
        DriverKind::Stackable | DriverKind::Foreign | DriverKind::Address | DriverKind::Tenant => {
            text!(
                "The other members were not touched. Correct the image where it is defined.",
                "其他成员没有被触碰。请在定义镜像的地方更正它。"
            )
        }
    }
}

pub fn guard(fact: &UpgradeFact) -> String {
    match fact {
        UpgradeFact::FipsRefusesSasl { version } => message!(
            "The members have SASL logins, and {version} refuses DIGEST-MD5 in FIPS mode.",
            "成员配置了 SASL 登录，而 {version} 在 FIPS 模式下拒绝 DIGEST-MD5。"
        ),
        UpgradeFact::VersionOffered { version, offered: true } => {
            message!("{version} is available.", "可以选择 {version}。")
        }
        UpgradeFact::VersionOffered { version, offered: false } => {
            message!(
                "“{version}” is not available for this ensemble.",
                "没有为此集群提供“{version}”。"
            )
        }
        UpgradeFact::TargetVersion { from: Some(from), to, change } => {
            message!(
                "From {from} to {to}: {}.",
                "从 {from} 到 {to}：{}。",
                (UPGRADE.change)(*change)
            )
        }
        UpgradeFact::TargetVersion { from: None, to, change } => {
            message!("To {to}: {}.", "到 {to}：{}。", (UPGRADE.change)(*change))
        }
        UpgradeFact::UpgradeUnsupported { .. } => {
            message!(
                "Menagerie can't change the image of this ensemble.",
                "此集群的镜像不由 Menagerie 决定。"
            )
        }
    }
}

pub fn guard_note(fact: &UpgradeFact) -> Option<String> {
    Some(match fact {
        UpgradeFact::FipsRefusesSasl { .. } => {
            message!(
                "Set fips-mode=false in zoo.cfg first; an adopted ensemble has that in its \
                 ConfigMap NAME-start. Otherwise the members stay healthy, but every login with a \
                 password fails.",
                "请先在 zoo.cfg 中设置 fips-mode=false；已接管的集群将该文件保存在 ConfigMap \
                 NAME-start 中。否则成员保持健康，但所有密码登录都会失败。"
            )
        }
        UpgradeFact::VersionOffered { offered: false, .. } => UPGRADE.none_detail.into(),
        UpgradeFact::TargetVersion {
            to,
            change: change @ (VersionChange::PatchDowngrade | VersionChange::Downgrade),
            ..
        } => PUNCTUATION.join(&[change_note(*change)?, &release::vulnerable(to)]),
        UpgradeFact::TargetVersion { change, .. } => change_note(*change)?.into(),
        UpgradeFact::UpgradeUnsupported { driver } => (UPGRADE.managed_elsewhere)(*driver).into(),
        UpgradeFact::VersionOffered { .. } => return None,
    })
}
