use menagerie_view::fleet::installation::SettingsSection;

use crate::fleet::installation::InstallationMessages;

pub const INSTALLATION: InstallationMessages = InstallationMessages {
    section: |section| match section {
        SettingsSection::Addresses => {
            text!("Ensembles on virtual machines or in a cloud service", "虚拟机或云服务上的集群")
        }
        SettingsSection::Clusters => text!(
            "The Kubernetes clusters that Menagerie watches",
            "Menagerie 监视的 Kubernetes 集群"
        ),
        SettingsSection::Teams => {
            text!("Policies, ceilings and what each team uses", "策略、上限和各团队的用量")
        }
        SettingsSection::Accounts => {
            text!("Accounts, roles, API tokens and credentials", "账号、角色、API 令牌和凭据")
        }
        SettingsSection::OwnAccess => {
            text!("Your roles, API tokens and password", "你的角色、API 令牌和密码")
        }
        SettingsSection::Receivers => {
            text!("Where alerts and requests are sent", "告警和申请的发送目标")
        }
        SettingsSection::Packages => {
            text!("OpenSaola's packages and operators", "OpenSaola 的软件包和 Operator")
        }
    },
    from_file: text!("from Menagerie's configuration", "来自 Menagerie 的配置"),
    backups: text!("Backup storage", "备份存储"),
    no_storage: text!(
        "Backups are off, because they have no storage. Set backup.folder, backup.s3, backup.gcs \
         or backup.azure.",
        "备份未开启，因为没有存储位置。请设置 backup.folder、backup.s3、backup.gcs 或 \
         backup.azure。"
    ),
    change_backups: text!("How to set the storage", "如何设置存储"),
    versions: text!("ZooKeeper versions", "ZooKeeper 版本"),
    add_version: text!("How to add a version under [[versions]]", "如何在 [[versions]] 中添加版本"),
};
