use menagerie_model::{
    actions::settings::{
        SettingEffect, SettingError, SettingKey, SettingRisk, SettingUnit, SettingsFact,
    },
    ensemble::driver::DriverKind,
};
use menagerie_view::actions::settings::CurrentSetting;

use super::super::COMMA;
use crate::{actions::configure::ConfigureMessages, number::thousands};

pub const CONFIGURE: ConfigureMessages = ConfigureMessages {
    title: text!("Configure", "配置"),
    stored_in: |object| message!("Stored in {object}.", "它们保存在 {object} 中。"),
    time: text!("Time", "时间"),
    time_note: text!("initLimit and syncLimit count ticks", "initLimit 和 syncLimit 以 tick 计"),
    clients: text!("Connections", "连接"),
    znodes: text!("Znodes", "Znode"),
    providers: text!("Metrics and authentication", "指标与认证"),
    disk: text!("Snapshots and transaction log", "快照与事务日志"),
    hint,
    when_to_apply: text!("When to apply", "何时生效"),
    restart_now: text!("Restart the members", "重启成员"),
    restart_now_hint: text!(
        "One at a time, leader last. All members then use the new values.",
        "逐个重启，Leader 最后。之后每个成员都使用新值。"
    ),
    save_only: text!("Save only", "仅写入"),
    save_only_hint: text!(
        "No restart now. Each member uses the new values after its next restart.",
        "不重启任何成员。成员因其他原因重启后才使用新值。"
    ),
    facts: text!("What happens", "将会发生什么"),
    facts_note: text!("nothing is changed yet", "尚未写入"),
    empty_hint: text!("Leave a field empty for its default.", "留空表示使用默认值。"),
    read_at_start: text!("Members read their settings when they start.", "成员在启动时读取配置。"),
    ignored: |n| {
        plural!(
            n,
            [
                "1 setting can't be changed: the operator ignores it.",
                "{n} settings can't be changed: the operator ignores them."
            ],
            ["有 {n} 项不能在这里修改：其 Operator 不会传递它们。"]
        )
    },
    review: text!("Review", "检查"),
    review_next: text!(
        "Next: every changed line. Nothing is written until you confirm.",
        "下一页显示每一行改动。在那里确认之前不会写入任何内容。"
    ),
    error,
};

fn hint(setting: &CurrentSetting) -> String {
    if setting.effect == SettingEffect::Ignored {
        return message!(
            "{} Ignored by this ensemble's operator.",
            "{}此集群的管理者不会传递它。",
            meaning(setting.key)
        );
    }
    if matches!(setting.key, SettingKey::AuthProvider | SettingKey::MetricsProvider) {
        return message!(
            "{} {}.",
            "{}{}。",
            meaning(setting.key),
            unit(setting.key.setting().unit)
        );
    }
    let default = match setting.default.as_deref() {
        Some(default) => message!("Default {default}", "默认 {default}"),
        None => message!("Must be set", "必须设置"),
    };
    match setting.bounds {
        Some((min, max)) => {
            let min = thousands(u64::from(min));
            let max = thousands(u64::from(max));
            message!(
                "{} {}, {min} to {max}. {default}.",
                "{}{}，{min} 到 {max}。{default}。",
                meaning(setting.key),
                unit(setting.key.setting().unit)
            )
        }
        None => message!(
            "{} {}. {default}.",
            "{}{}。{default}。",
            meaning(setting.key),
            unit(setting.key.setting().unit)
        ),
    }
}

const fn meaning(key: SettingKey) -> &'static str {
    match key {
        SettingKey::TickTime => {
            text!(
                "Base time unit; by default, sessions last 2 to 20 ticks.",
                "所有时间的单位；会话时长默认为它的 2 到 20 倍。"
            )
        }
        SettingKey::InitLimit => {
            text!("Time for a follower to connect and sync.", "Follower 连接并完成同步可用的时间。")
        }
        SettingKey::SyncLimit => text!(
            "How far a follower may fall behind before it is dropped.",
            "Follower 可落后多久，超过则被断开。"
        ),
        SettingKey::MaxClientCnxns => {
            text!("Per client address; 0 means no limit.", "来自同一地址的连接；0 表示不限。")
        }
        SettingKey::SnapCount => text!("Between two snapshots.", "两次快照之间的事务数。"),
        SettingKey::SnapRetainCount => {
            text!("Kept when old ones are purged.", "清理旧快照时保留的数量。")
        }
        SettingKey::PurgeInterval => {
            text!("Between two purges; 0 for never.", "两次清理之间的间隔；0 表示从不。")
        }
        SettingKey::GlobalOutstandingLimit => {
            text!("Queued before clients are throttled.", "同时等待的请求数，超过则减慢客户端。")
        }
        SettingKey::PreAllocSize => {
            text!("Growth step of the log file.", "日志文件每次增长的大小。")
        }
        SettingKey::CommitLogCount => {
            text!(
                "Kept in memory so that followers catch up quickly.",
                "保留在内存中的事务数，使 Follower 快速追上。"
            )
        }
        SettingKey::Whitelist => {
            text!("Allowed on the client port.", "允许在客户端端口上询问的命令。")
        }
        SettingKey::SkipAcl => text!(
            "yes disables ACL checks: every client can read and change everything.",
            "设为 yes 时不检查 ACL：任何客户端都可以读取和修改全部数据。"
        ),
        SettingKey::ListenOnAllIps => text!(
            "Members accept each other's connections on all addresses, not only the one in the \
             server list.",
            "成员之间的端口是否监听所有地址，而不只是服务器列表中的地址。"
        ),
        SettingKey::MinSessionTimeout => {
            text!(
                "Shortest session timeout that a client gets; -1 means 2 ticks.",
                "客户端可获得的最短会话超时；-1 表示 2 个 tick。"
            )
        }
        SettingKey::MaxSessionTimeout => {
            text!(
                "Longest session timeout that a client gets; -1 means 20 ticks.",
                "客户端可获得的最长会话超时；-1 表示 20 个 tick。"
            )
        }
        SettingKey::EnforceQuota => text!(
            "true rejects writes above a hard quota, from ZooKeeper 3.7 on.",
            "设为 true 时拒绝超过硬配额的写入，需要 ZooKeeper 3.7 或更高版本。"
        ),
        SettingKey::ExtendedTypes => text!(
            "true allows znodes with a time to live. It can't be turned off again.",
            "设为 true 时允许带存活时间的 znode。开启后不能再关闭。"
        ),
        SettingKey::MaxBuffer => text!(
            "Largest request or znode. Java clients need the same value. It can't be lowered \
             again.",
            "单个请求或 znode 的上限。Java 客户端需要设置相同的值。调高后不能再调低。"
        ),
        SettingKey::AuthProvider => text!(
            "An authentication provider from the image. For SASL users, choose Security under \
             More.",
            "镜像中的认证提供者。如需 SASL 用户，请在“更多”中选择“安全”。"
        ),
        SettingKey::MetricsProvider => {
            text!(
                "prometheus serves metrics on port 7000, with a Service and, where that kind \
                 exists, a ServiceMonitor.",
                "设为 prometheus 时在 7000 端口提供指标，并创建 Service；若集群支持，还会创建 \
                 ServiceMonitor。"
            )
        }
    }
}

const fn unit(unit: SettingUnit) -> &'static str {
    match unit {
        SettingUnit::Milliseconds => text!("Milliseconds", "毫秒"),
        SettingUnit::Ticks => text!("Ticks", "tick"),
        SettingUnit::Connections => text!("Connections", "连接"),
        SettingUnit::Transactions => text!("Transactions", "事务"),
        SettingUnit::Snapshots => text!("Snapshots", "快照"),
        SettingUnit::Hours => text!("Hours", "小时"),
        SettingUnit::Requests => text!("Requests", "请求"),
        SettingUnit::Bytes => text!("Bytes", "字节"),
        SettingUnit::Kibibytes => text!("KiB", "千字节（KiB）"),
        SettingUnit::Commands => {
            text!("Four-letter commands, comma-separated", "四字命令，以逗号分隔")
        }
        SettingUnit::YesOrNo => text!("yes or no", "yes 或 no"),
        SettingUnit::TrueOrFalse => text!("true or false", "true 或 false"),
        SettingUnit::Class => text!("A Java class", "Java 类名"),
        SettingUnit::MetricsProvider => text!("prometheus or default", "prometheus 或 default"),
    }
}

fn error(key: SettingKey, error: &SettingError) -> String {
    match error {
        SettingError::Required => {
            message!("Members can't start without {}.", "没有 {} 成员无法启动。", key.key())
        }
        SettingError::NotANumber { value } => {
            message!("“{value}” is not a whole number.", "“{value}”不是整数。")
        }
        SettingError::OutOfBounds { min, max } => {
            message!(
                "Between {} and {}.",
                "应在 {} 与 {} 之间。",
                thousands(u64::from(*min)),
                thousands(u64::from(*max))
            )
        }
        SettingError::NotACommand { value } => {
            message!("“{value}” is not a four-letter command.", "“{value}”不是四字命令。")
        }
        SettingError::NotAClass { value } => message!(
            "“{value}” is not the full name of a Java class.",
            "“{value}”不是完整的 Java 类名。"
        ),
        SettingError::NotOneOf { choices } => {
            message!("Use {}.", "请使用 {}。", choices.join(text!(" or ", " 或 ")))
        }
        SettingError::MustKeep { commands } => {
            message!(
                "Keep {}: Menagerie and the probes need them.",
                "请保留 {}：Menagerie 和探针要用。",
                commands.join(COMMA)
            )
        }
        SettingError::Ignored => {
            message!("This ensemble's operator ignores it.", "此集群的管理者不会传递它。")
        }
        SettingError::Unsupported => {
            message!(
                "Menagerie can't change it for this kind of ensemble.",
                "Menagerie 无法为这类集群修改它。"
            )
        }
    }
}

pub fn risk(risk: &SettingRisk) -> String {
    match risk {
        SettingRisk::SessionTimeoutsCross { min_ms, max_ms } => {
            message!(
                "The shortest session timeout, {} ms, would exceed the longest, {} ms.",
                "最短会话超时（{} 毫秒）将超过最长会话超时（{} 毫秒）。",
                thousands((*min_ms).into()),
                thousands((*max_ms).into())
            )
        }
        SettingRisk::SessionsShortened { max_ms } => {
            message!(
                "Session timeouts are cut to {} ms.",
                "会话超时最长将缩短为 {} 毫秒。",
                thousands((*max_ms).into())
            )
        }
        SettingRisk::TtlZnodesDeleted => message!(
            "Turning off extendedTypesEnabled deletes every znode with a time to live, and its \
             children.",
            "关闭 extendedTypesEnabled 会删除所有带存活时间的 znode 及其子节点。"
        ),
        SettingRisk::MaxBufferLowered => {
            message!(
                "Lowering jute.maxbuffer can keep members from starting.",
                "调低 jute.maxbuffer 可能使成员无法启动。"
            )
        }
        SettingRisk::StartScriptUnknown => {
            message!(
                "The start script sets jute.maxbuffer itself, or was rewritten.",
                "启动脚本自行设置了 jute.maxbuffer，或已被改写。"
            )
        }
        SettingRisk::NeedsAllMembers { key } => message!(
            "The new {} is safe to use only once every member has restarted.",
            "所有成员都重启后，才能安全地使用新的 {}。",
            key.key()
        ),
    }
}

pub const fn risk_note(risk: &SettingRisk) -> &'static str {
    match risk {
        SettingRisk::SessionTimeoutsCross { .. } => {
            text!(
                "No member would start. Set both minSessionTimeout and maxSessionTimeout; unset, \
                 they are 2 and 20 ticks.",
                "任何成员都将无法启动。请同时设置 minSessionTimeout 和 maxSessionTimeout；\
                 未设置时分别为 2 和 20 个 tick。"
            )
        }
        SettingRisk::SessionsShortened { .. } => text!(
            "A client that is silent for longer loses its session and its ephemeral znodes.",
            "静默时间更长的客户端会失去会话及其临时 znode。"
        ),
        SettingRisk::TtlZnodesDeleted => {
            text!(
                "Leave it on. If you are sure that there are none, change it in the ConfigMap or \
                 the chart, and delete the pods yourself, one at a time.",
                "请保持开启。如果确定没有这类 znode，可在 ConfigMap 或 chart 中修改后，\
                 自行逐个删除 Pod。"
            )
        }
        SettingRisk::MaxBufferLowered => {
            text!(
                "Their files can hold a larger znode, even a deleted one. If you are sure that \
                 none does, change it in the ConfigMap or the chart, and restart.",
                "其数据文件中可能有更大的 znode，包括已删除的。如果确定没有，可在 ConfigMap 或 \
                 chart 中修改后重启。"
            )
        }
        SettingRisk::StartScriptUnknown => {
            text!(
                "Set -Djute.maxbuffer in start.sh of the ConfigMap.",
                "请在 ConfigMap 的 start.sh 中设置 -Djute.maxbuffer。"
            )
        }
        SettingRisk::NeedsAllMembers { key: SettingKey::MaxBuffer } => {
            text!(
                "Until then, write nothing larger than before: members with the old value drop out \
                 over it, which can cost the quorum.",
                "在此之前请勿写入超过原上限的数据：仍使用旧值的成员会因此掉线，可能失去法定人数。"
            )
        }
        SettingRisk::NeedsAllMembers { .. } => text!(
            "Until then, create no znode with a time to live: a member with the old value can drop \
             it.",
            "在此之前请勿创建带存活时间的 znode：仍使用旧值的成员可能丢弃它。"
        ),
    }
}

pub fn guard(fact: &SettingsFact) -> String {
    match fact {
        SettingsFact::SettingsSource { object: Some(object), .. } => {
            message!("Settings are stored in {object}.", "其配置保存在 {object} 中。")
        }
        SettingsFact::SettingsSource { object: None, .. } => {
            message!("Menagerie can't change its settings.", "Menagerie 不修改它的配置。")
        }
        SettingsFact::SettingsChanged { count: 0 } => {
            message!("No changes.", "没有任何配置项会改变。")
        }
        SettingsFact::SettingsChanged { count: n } => {
            message!(
                "{} will change.",
                "{}将有新值。",
                count!(*n, ["setting", "settings"], ["个配置项"])
            )
        }
        SettingsFact::SettingOverridden { object, key } => {
            message!(
                "The operator of {object} always writes its own {}.",
                "{object} 的 Operator 总是写入它自己的 {}。",
                key.key()
            )
        }
        SettingsFact::TickTimeChanges => message!(
            "Default session timeouts change with tickTime.",
            "默认的会话超时随 tickTime 改变。"
        ),
        SettingsFact::SessionLimitsStay => message!(
            "Session timeouts do not change with tickTime.",
            "会话超时不随 tickTime 改变。"
        ),
        SettingsFact::OldUntilRestart => message!(
            "Members keep the old values until they restart.",
            "成员在重启之前继续使用旧值。"
        ),
        SettingsFact::TickTooShort { from, to, .. } => {
            message!(
                "tickTime cannot go from {from} to {to} in one step.",
                "tickTime 不能一步从 {from} 改到 {to}。"
            )
        }
        SettingsFact::InitLimitShort { given_s, needed_s } => {
            message!(
                "A restarted member gets {given_s} s to load its data, which can take {needed_s} \
                 s.",
                "成员重启后只有 {given_s} 秒加载数据，而这可能需要 {needed_s} 秒。"
            )
        }
    }
}

pub fn guard_note(fact: &SettingsFact) -> Option<String> {
    Some(match fact {
        SettingsFact::SettingsSource { driver: DriverKind::Stackable, object: None } => {
            message!(
                "The Stackable operator restarts all members when settings change. Edit \
                 configOverrides in its ZookeeperCluster.",
                "配置改变时其 Operator 会自行重启所有成员。请在它自己的对象中修改 configOverrides。"
            )
        }
        SettingsFact::SettingsSource { driver: DriverKind::StatefulSet, object: None } => {
            message!(
                "Menagerie didn't create this StatefulSet and doesn't know where its zoo.cfg comes \
                 from.",
                "此 StatefulSet 不是由 Menagerie 创建的，无法得知 zoo.cfg 来自哪里。"
            )
        }
        SettingsFact::SettingsSource { object: None, .. } => {
            message!("Its operator would overwrite the changes.", "其管理者会把自己的值写回去。")
        }
        SettingsFact::SettingOverridden { .. } => message!(
            "Only the operator that comes with OpenSaola's package can change it.",
            "只有 OpenSaola 软件包自带的 Operator 才能更改它。"
        ),
        SettingsFact::SessionLimitsStay => {
            message!(
                "The operator set minSessionTimeout and maxSessionTimeout when the ensemble was \
                 created. initLimit and syncLimit count ticks.",
                "创建集群时 Operator 已写定 minSessionTimeout 和 maxSessionTimeout。initLimit 和 \
                 syncLimit 以 tick 计。"
            )
        }
        SettingsFact::TickTimeChanges => {
            message!(
                "initLimit and syncLimit count ticks, and sessions last 2 to 20 ticks where \
                 nothing else is set.",
                "initLimit 和 syncLimit 以 tick 计；未另行设置时，会话时长为 2 到 20 个 tick。"
            )
        }
        SettingsFact::OldUntilRestart => return None,
        SettingsFact::TickTooShort { min, .. } => {
            message!(
                "Restarted members would drop out of the quorum between two pings of the leader. \
                 Go to {min} or more first.",
                "重启后的成员会在 Leader 的两次心跳之间掉出法定人数。请先改到 {min} 或更大。"
            )
        }
        SettingsFact::InitLimitShort { .. } => message!(
            "If it takes longer, the member stays out of the quorum. Raise initLimit.",
            "如果超时，该成员将无法加入法定人数。请调大 initLimit。"
        ),
        SettingsFact::SettingsSource { .. } | SettingsFact::SettingsChanged { .. } => return None,
    })
}
