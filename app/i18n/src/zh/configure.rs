use menagerie_model::actions::settings::{SettingEffect, SettingError, SettingKey, SettingRisk, SettingUnit};
use menagerie_view::actions::settings::CurrentSetting;

use super::super::configure::ConfigureMessages;
use crate::number::thousands;

pub const CONFIGURE: ConfigureMessages = ConfigureMessages {
    title: "配置",
    stored_in: |object| format!("它们保存在 {object} 中。"),
    time: "时间",
    time_note: "initLimit 和 syncLimit 以 tick 计",
    clients: "连接",
    znodes: "Znode",
    providers: "指标与认证",
    disk: "快照与事务日志",
    hint,
    when_to_apply: "何时生效",
    restart_now: "重启成员",
    restart_now_hint: "逐个重启，Leader 最后。之后每个成员都使用新值。",
    save_only: "仅写入",
    save_only_hint: "不重启任何成员。成员因其他原因重启后才使用新值。",
    facts: "将会发生什么",
    facts_note: "尚未写入",
    empty_hint: "留空表示使用默认值。",
    read_at_start: "成员在启动时读取配置。",
    ignored: |n| format!("有 {n} 项不能在这里修改：其 Operator 不会传递它们。"),
    review: "检查",
    review_next: "下一页显示每一行改动。在那里确认之前不会写入任何内容。",
    error,
};

fn hint(setting: &CurrentSetting) -> String {
    if setting.effect == SettingEffect::Ignored {
        return format!("{}此集群的管理者不会传递它。", meaning(setting.key));
    }
    if matches!(setting.key, SettingKey::AuthProvider | SettingKey::MetricsProvider) {
        return format!("{}{}。", meaning(setting.key), unit(setting.key.setting().unit));
    }
    let default = setting.default.as_deref().map_or_else(|| "必须设置".to_owned(), |default| format!("默认 {default}"));
    match setting.bounds {
        Some((min, max)) => {
            let min = thousands(u64::from(min));
            let max = thousands(u64::from(max));
            format!("{}{}，{min} 到 {max}。{default}。", meaning(setting.key), unit(setting.key.setting().unit))
        }
        None => format!("{}{}。{default}。", meaning(setting.key), unit(setting.key.setting().unit)),
    }
}

const fn meaning(key: SettingKey) -> &'static str {
    match key {
        SettingKey::TickTime => "所有时间的单位；会话时长默认为它的 2 到 20 倍。",
        SettingKey::InitLimit => "Follower 连接并完成同步可用的时间。",
        SettingKey::SyncLimit => "Follower 可落后多久，超过则被断开。",
        SettingKey::MaxClientCnxns => "来自同一地址的连接；0 表示不限。",
        SettingKey::SnapCount => "两次快照之间的事务数。",
        SettingKey::SnapRetainCount => "清理旧快照时保留的数量。",
        SettingKey::PurgeInterval => "两次清理之间的间隔；0 表示从不。",
        SettingKey::GlobalOutstandingLimit => "同时等待的请求数，超过则减慢客户端。",
        SettingKey::PreAllocSize => "日志文件每次增长的大小。",
        SettingKey::CommitLogCount => "保留在内存中的事务数，使 Follower 快速追上。",
        SettingKey::Whitelist => "允许在客户端端口上询问的命令。",
        SettingKey::SkipAcl => "设为 yes 时不检查 ACL：任何客户端都可以读取和修改全部数据。",
        SettingKey::ListenOnAllIps => "成员之间的端口是否监听所有地址，而不只是服务器列表中的地址。",
        SettingKey::MinSessionTimeout => "客户端可获得的最短会话超时；-1 表示 2 个 tick。",
        SettingKey::MaxSessionTimeout => "客户端可获得的最长会话超时；-1 表示 20 个 tick。",
        SettingKey::EnforceQuota => "设为 true 时拒绝超过硬配额的写入，需要 ZooKeeper 3.7 或更高版本。",
        SettingKey::ExtendedTypes => "设为 true 时允许带存活时间的 znode。开启后不能再关闭。",
        SettingKey::MaxBuffer => "单个请求或 znode 的上限。Java 客户端需要设置相同的值。调高后不能再调低。",
        SettingKey::AuthProvider => "镜像中的认证提供者。如需 SASL 用户，请在“更多”中选择“安全”。",
        SettingKey::MetricsProvider => "设为 prometheus 时在 7000 端口提供指标，并创建 Service；若集群支持，还会创建 ServiceMonitor。",
    }
}

const fn unit(unit: SettingUnit) -> &'static str {
    match unit {
        SettingUnit::Milliseconds => "毫秒",
        SettingUnit::Ticks => "tick",
        SettingUnit::Connections => "连接",
        SettingUnit::Transactions => "事务",
        SettingUnit::Snapshots => "快照",
        SettingUnit::Hours => "小时",
        SettingUnit::Requests => "请求",
        SettingUnit::Bytes => "字节",
        SettingUnit::Kibibytes => "千字节（KiB）",
        SettingUnit::Commands => "四字命令，以逗号分隔",
        SettingUnit::YesOrNo => "yes 或 no",
        SettingUnit::TrueOrFalse => "true 或 false",
        SettingUnit::Class => "Java 类名",
        SettingUnit::MetricsProvider => "prometheus 或 default",
    }
}

fn error(key: SettingKey, error: &SettingError) -> String {
    match error {
        SettingError::Required => format!("没有 {} 成员无法启动。", key.key()),
        SettingError::NotANumber { value } => format!("“{value}”不是整数。"),
        SettingError::OutOfBounds { min, max } => {
            format!("应在 {} 与 {} 之间。", thousands(u64::from(*min)), thousands(u64::from(*max)))
        }
        SettingError::NotACommand { value } => format!("“{value}”不是四字命令。"),
        SettingError::NotAClass { value } => format!("“{value}”不是完整的 Java 类名。"),
        SettingError::NotOneOf { choices } => format!("请使用 {}。", choices.join(" 或 ")),
        SettingError::MustKeep { commands } => format!("请保留 {}：Menagerie 和探针要用。", commands.join("、")),
        SettingError::Ignored => "此集群的管理者不会传递它。".into(),
        SettingError::Unsupported => "Menagerie 无法为这类集群修改它。".into(),
    }
}

pub fn risk(risk: &SettingRisk) -> String {
    match risk {
        SettingRisk::SessionTimeoutsCross { min_ms, max_ms } => {
            format!("最短会话超时（{} 毫秒）将超过最长会话超时（{} 毫秒）。", thousands((*min_ms).into()), thousands((*max_ms).into()))
        }
        SettingRisk::SessionsShortened { max_ms } => format!("会话超时最长将缩短为 {} 毫秒。", thousands((*max_ms).into())),
        SettingRisk::TtlZnodesDeleted => "关闭 extendedTypesEnabled 会删除所有带存活时间的 znode 及其子节点。".into(),
        SettingRisk::MaxBufferLowered => "调低 jute.maxbuffer 可能使成员无法启动。".into(),
        SettingRisk::StartScriptUnknown => "启动脚本自行设置了 jute.maxbuffer，或已被改写。".into(),
        SettingRisk::NeedsAllMembers { key } => format!("所有成员都重启后，才能安全地使用新的 {}。", key.key()),
    }
}

pub const fn risk_note(risk: &SettingRisk) -> &'static str {
    match risk {
        SettingRisk::SessionTimeoutsCross { .. } => {
            "任何成员都将无法启动。请同时设置 minSessionTimeout 和 maxSessionTimeout；未设置时分别为 2 和 20 个 tick。"
        }
        SettingRisk::SessionsShortened { .. } => "静默时间更长的客户端会失去会话及其临时 znode。",
        SettingRisk::TtlZnodesDeleted => "请保持开启。如果确定没有这类 znode，可在 ConfigMap 或 chart 中修改后重启。",
        SettingRisk::MaxBufferLowered => {
            "其数据文件中可能有更大的 znode，包括已删除的。如果确定没有，可在 ConfigMap 或 chart 中修改后重启。"
        }
        SettingRisk::StartScriptUnknown => "请在 ConfigMap 的 start.sh 中设置 -Djute.maxbuffer。",
        SettingRisk::NeedsAllMembers { key: SettingKey::MaxBuffer } => {
            "在此之前请勿写入超过原上限的数据：仍使用旧值的成员会因此掉线，可能失去法定人数。"
        }
        SettingRisk::NeedsAllMembers { .. } => "在此之前请勿创建带存活时间的 znode：仍使用旧值的成员可能丢弃它。",
    }
}
