use crate::ensemble::settings::SettingsMessages;

pub const SETTINGS: SettingsMessages = SettingsMessages {
    zookeeper: text!("ZooKeeper settings", "ZooKeeper 配置"),
    volumes: text!("Volumes", "卷"),
    security: text!("TLS and SASL", "TLS 与 SASL"),
    change: text!("Change", "修改"),
    default: |value| message!("{value} (default)", "{value}（默认）"),
    reported: text!("The members report these values.", "以下是成员报告的值。"),
    unmanaged: text!(
        "Menagerie doesn't manage this for such an ensemble.",
        "对于此类集群，Menagerie 不管理此项。"
    ),
    open_yaml: text!("Read the YAML", "查看 YAML"),
    no_claims: text!(
        "Menagerie sees no volume claim of a member.",
        "Menagerie 没有看到成员的卷声明。"
    ),
};
