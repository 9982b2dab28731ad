pub(super) mod receivers;
pub(super) mod rules;
use menagerie_model::{
    alerts::{AlertEvent, DeliveryError, Rule, Severity},
    ensemble::gauge::Unit,
};

use super::ensemble::client_problem;
use super::list;
use crate::{
    Explained, alerts::AlertMessages, alerts::FacetNames, alerts::RuleColumns, alerts::StateLabels,
    number::thousands,
};

pub const ALERTS: AlertMessages = AlertMessages {
    title: text!("Alerts", "告警"),
    sections: text!("Alert pages", "告警页面"),
    firing: text!("Firing", "正在告警"),
    open_problems: text!("Open problems", "未解决的问题"),
    rules: text!("Rules", "规则"),
    receivers: text!("Receivers", "接收方"),
    show_all: text!("Show all", "显示全部"),
    disabled: Explained {
        title: text!("Alerts are turned off.", "告警已关闭。"),
        detail: text!(
            "An administrator can set alerts.enabled.",
            "管理员可以设置 alerts.enabled。"
        ),
    },
    no_receivers: Explained {
        title: text!("Alerts are not sent anywhere.", "告警不会发送给任何人。"),
        detail: text!(
            "An operator or administrator can add a receiver.",
            "运维人员或管理员可以添加接收方。"
        ),
    },
    none: Explained {
        title: text!("No alerts are firing", "当前没有告警"),
        detail: text!("Planned operations raise none.", "按计划进行的操作不会触发告警。"),
    },
    no_match: Explained {
        title: text!("Nothing matches", "没有符合条件的内容"),
        detail: text!("Clear the filters to see the rest.", "清除筛选即可查看其余内容。"),
    },
    search: text!("Filter by name", "按名称筛选"),
    clear_filters: text!("Clear filters", "清除筛选"),
    facets: FacetNames {
        severity: text!("Severity", "级别"),
        state: text!("State", "状态"),
        rule: text!("Rule", "规则"),
    },
    states: StateLabels {
        open: text!("Unacknowledged", "未确认"),
        acknowledged: text!("Acknowledged", "已确认"),
        muted: text!("Muted", "已静默"),
    },
    by_rule: text!("By rule", "按规则"),
    by_ensemble: text!("By ensemble", "按集群"),
    alert_count: |n| count!(n, ["alert", "alerts"], ["条告警"]),
    listed: text!("Periods of the listed alerts", "所列告警的持续时段"),
    truncated: text!(
        "Some may be missing. Choose a shorter range or one ensemble.",
        "列表可能不完整，请缩短时间范围或选择一个集群。"
    ),
    rule,
    advice,
    amount,
    severity: |severity| {
        if severity == Severity::Critical {
            text!("Critical", "严重")
        } else {
            text!("Warning", "警告")
        }
    },
    limit_reached: |pod, value, limit| {
        message!(
            "{pod} reached {value}; the limit is {limit}.",
            "{pod} 曾达到 {value}，阈值为 {limit}。"
        )
    },
    resolved_label: text!("Resolved", "已恢复"),
    since: text!("Since", "开始于"),
    lasted: |span| message!("lasted {span}", "持续 {span}"),
    sent_to: |names| message!("sent to {}", "已发送给 {}", list(names)),
    sending_to: |names| message!("not yet delivered to {}", "尚未送达 {}", list(names)),
    acknowledged: |by| message!("acknowledged by {by}", "{by} 已认领"),
    muted_until: |until| message!("muted until {until}", "静默至 {until}"),
    acknowledge: text!("Acknowledge", "认领"),
    mute: text!("Mute", "静默"),
    unmute: text!("Unmute", "取消静默"),
    mutes: text!("Mutes", "静默列表"),
    new_mute: text!("Mute alerts", "静默告警"),
    mute_note: text!(
        "muted alerts stay listed, and are not sent",
        "静默的告警仍会列出，但不会发送"
    ),
    all_rules: text!("All rules", "所有规则"),
    scope_hint: text!(
        "A cluster, namespace or ensemble; * for everything.",
        "Kubernetes 集群、命名空间或集群；* 表示全部。"
    ),
    hours_hint: text!("Up to 2,160 (90 days).", "最多 2,160（90 天）。"),
    resolved: text!("Resolved alerts", "已恢复的告警"),
    none_resolved: text!(
        "None in this range. Resolved alerts are kept for 90 days.",
        "此时间范围内没有。已恢复的告警保留 90 天。"
    ),
    resolved_unknown: text!("Can't be read without Postgres.", "无法连接 Postgres，暂时读不到。"),
    columns: RuleColumns {
        rule: text!("Rule", "规则"),
        severity: text!("Severity", "级别"),
        fires: text!("Fires", "触发条件"),
        now: text!("Now", "当前"),
    },
    condition: |limit, span| match limit {
        Some((is_below, limit)) => {
            message!(
                "{} {limit} for {span}",
                "{} {limit}，持续 {span}",
                if is_below { text!("below", "低于") } else { text!("above", "高于") }
            )
        }
        None => message!("after {span}", "持续 {span}"),
    },
    turned_off: text!("turned off", "已关闭"),
    needs_prometheus: text!("needs Prometheus", "需要 Prometheus"),
    change: text!("Change", "修改"),
    thresholds: text!("Thresholds", "自定义阈值"),
    thresholds_note: text!("the narrowest scope decides", "范围最小的生效"),
    set: text!("Set threshold", "设置阈值"),
    remove: text!("Remove", "移除"),
    turn_off: text!("Turn the rule off here", "在此范围关闭该规则"),
    labels_hint: text!("Optional, such as tier=test.", "可选，例如 tier=test。"),
    limit_hint: text!(
        "In the unit shown above; empty for the default.",
        "单位同上表；留空则使用默认值。"
    ),
    seconds_hint: text!(
        "How long it must hold; empty for the default.",
        "需要持续多久；留空则使用默认值。"
    ),
    min_severity: |severity| {
        if severity == Severity::Critical {
            text!("critical alerts", "仅严重告警")
        } else {
            text!("all alerts", "所有告警")
        }
    },
    quiet_hours: |hours| message!("warnings wait {hours}", "警告在 {hours} 期间暂缓"),
    test: text!("Send a test", "发送测试"),
    test_message: text!("Test message from Menagerie", "来自 Menagerie 的测试消息"),
    deliveries: text!("Deliveries", "发送记录"),
    no_deliveries: text!("Nothing has been sent yet.", "还没有发送过消息。"),
    delivered: text!("Delivered", "已送达"),
    failed: text!("Failed", "失败"),
    attempts: |n| plural!(n, ["{n} attempt", "{n} attempts"], ["尝试 {n} 次"]),
    and_more: |n| message!("and {} more", "及另外 {} 条", thousands(n)),
    delivery_error,
    event,
};

const fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum => text!("No quorum", "没有法定人数"),
        Rule::AtRisk => text!("At risk", "有风险"),
        Rule::MemberDown => text!("Member down", "成员宕机"),
        Rule::Degraded => text!("Degraded", "降级"),
        Rule::Unreachable => text!("Members unreachable", "无法连接成员"),
        Rule::DataVanished => text!("Data has vanished", "数据消失"),
        Rule::Latency => text!("High latency", "延迟过高"),
        Rule::Outstanding => text!("Outstanding requests", "请求积压"),
        Rule::PendingSyncs => text!("Pending syncs", "sync 请求积压"),
        Rule::FileDescriptors => text!("File descriptors", "文件描述符"),
        Rule::Volume => text!("Volume usage", "存储卷用量"),
        Rule::Cpu => text!("CPU as % of request", "CPU 占申请量比例"),
        Rule::Memory => text!("Memory as % of request", "内存占申请量比例"),
        Rule::Connections => text!("Connections from one address", "单个地址的连接数"),
        Rule::Heap => text!("Data size as % of heap", "数据占堆内存比例"),
        Rule::Epoch => text!("Transaction IDs used", "事务 ID 用量"),
        Rule::VolumeFills => text!("Volume full soon", "存储卷即将写满"),
        Rule::Certificate => text!("Certificate expires", "证书即将过期"),
        Rule::Clock => text!("Clock differs", "时钟不一致"),
        Rule::EphemeralPaths => text!("Ephemeral paths of a session", "单个会话的临时路径"),
        Rule::ChildList => text!("Length of a list of children", "子节点列表长度"),
        Rule::Counter => text!("Sequence or version counter used", "顺序或版本计数器用量"),
        Rule::Quota => text!("Quota used", "配额用量"),
        Rule::ClientsRefused => text!("Clients refused", "客户端被拒绝"),
        Rule::Growth => text!("Heap full soon", "堆内存即将占满"),
        Rule::BackupOverdue => text!("Backup overdue", "备份逾期"),
        Rule::ClusterSilent => text!("Kubernetes API unreachable", "无法连接 Kubernetes API"),
        Rule::Network => text!("No connection to the pods", "无法连接 Pod"),
        Rule::Database => text!("No connection to Postgres", "无法连接 Postgres"),
    }
}

const fn advice(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum | Rule::AtRisk | Rule::MemberDown | Rule::Degraded => {
            text!(
                "open the ensemble for the cause and the next step.",
                "打开集群页面查看原因和下一步。"
            )
        }
        Rule::DataVanished => text!(
            "stop the clients and keep every volume. Then open the ensemble, which names the last \
             backup.",
            "停止客户端并保留所有卷，然后打开集群页面查看最近的备份。"
        ),
        Rule::Unreachable | Rule::Network => {
            text!(
                "check the network and its policies between Menagerie and the pods.",
                "检查 Menagerie 与 Pod 之间的网络及网络策略。"
            )
        }
        Rule::Latency | Rule::Outstanding | Rule::PendingSyncs => {
            text!(
                "compare fsync time and connections on the timeline: a slow disk or a busy client \
                 is the usual cause.",
                "在时间线上对比 fsync 耗时和连接数：常见原因是磁盘慢或某个客户端过于繁忙。"
            )
        }
        Rule::FileDescriptors => text!(
            "look for a client that leaks connections, or raise the container's limit of open \
             files.",
            "排查泄漏连接的客户端，或调大容器的打开文件数上限。"
        ),
        Rule::Volume | Rule::VolumeFills => text!(
            "free space, or expand the volume if its StorageClass allows that. Autopurge removes \
             old snapshots and logs.",
            "释放空间，或在 StorageClass 允许时扩容存储卷。autopurge 会清理旧的快照和日志。"
        ),
        Rule::Cpu | Rule::Memory => {
            text!("raise the request in the pod template.", "在 Pod 模板中调大申请量。")
        }
        Rule::Connections => text!(
            "find the address under Clients; fix a client that leaks connections, or raise \
             maxClientCnxns.",
            "在“客户端”页找到该地址；修复泄漏连接的客户端，或调大 maxClientCnxns。"
        ),
        Rule::Heap => text!(
            "raise the heap to more than three times the data.",
            "把堆内存调到数据量的三倍以上。"
        ),
        Rule::Epoch => {
            text!(
                "restart the leader off-peak; the election starts a new epoch.",
                "在业务低峰期重启 Leader；选举后会进入新的 epoch。"
            )
        }
        Rule::Certificate => text!(
            "renew the certificate, then restart the members unless they reload it.",
            "续签证书；若成员不会自动重新加载，请随后重启。"
        ),
        Rule::Clock => text!(
            "check time synchronization on the member's node and on Menagerie's.",
            "检查成员所在节点和 Menagerie 所在节点的时间同步。"
        ),
        Rule::EphemeralPaths => client_problem::EPHEMERAL_PATHS_ADVICE,
        Rule::ChildList => client_problem::CHILD_LIST_ADVICE,
        Rule::Counter => client_problem::COUNTER_ADVICE,
        Rule::Quota => client_problem::QUOTA_ADVICE,
        Rule::ClientsRefused | Rule::Growth => {
            text!(
                "open the ensemble, whose finding has the evidence and the next step.",
                "打开集群页面，其中的问题列出了证据和下一步。"
            )
        }
        Rule::BackupOverdue => text!(
            "open the Backups tab, which says why the last backup failed. If none was tried, check \
             that Menagerie can connect.",
            "打开“备份”页查看上次备份失败的原因。若从未尝试备份，请检查 Menagerie 能否连接。"
        ),
        Rule::ClusterSilent => {
            text!(
                "check the API server and Menagerie's credentials. Known members are still polled \
                 where their pods have a route.",
                "检查 API server 和 Menagerie 的凭据。只要到 Pod 的路由可用，已知成员仍会被轮询。"
            )
        }
        Rule::Database => {
            text!(
                "restore Postgres. Until then pages are read-only, and operations wait.",
                "恢复 Postgres。在此之前页面只读，操作会等待。"
            )
        }
    }
}

fn amount(unit: Unit, value: u32) -> String {
    match unit {
        Unit::Count => thousands(value.into()),
        Unit::Percent => format!("{value}%"),
        Unit::Milliseconds => count!(value, ["ms"], ["毫秒"]),
        Unit::Seconds => count!(value, ["s"], ["秒"]),
        Unit::Days => count!(value, ["day", "days"], ["天"]),
    }
}

fn delivery_error(error: DeliveryError) -> String {
    match error {
        DeliveryError::Unreachable => message!("connection failed", "连接失败"),
        DeliveryError::Timeout => message!("no response in time", "响应超时"),
        DeliveryError::Refused(status) => {
            message!("refused with status {status}", "被拒绝，状态码 {status}")
        }
        DeliveryError::Rejected(code) => {
            message!("rejected with error code {code}", "被拒绝，错误码 {code}")
        }
        DeliveryError::Certificate => {
            message!(
                "its TLS certificate is expired, untrusted or for another host",
                "其 TLS 证书已过期、不受信任或属于其他主机"
            )
        }
        DeliveryError::InvalidResponse => message!("unreadable response", "响应无法解析"),
        DeliveryError::HostNotAllowed => {
            message!("its host is no longer allowed", "其主机已不再被允许")
        }
        DeliveryError::AddressNotAllowed => {
            message!(
                "its host resolves to an address that isn't allowed",
                "其主机解析到了不允许的地址"
            )
        }
        DeliveryError::Misconfigured => {
            message!("its address or secret can't be read", "无法读取其地址或密钥")
        }
    }
}

fn event(alert_rule: Option<Rule>, event: &AlertEvent) -> String {
    let alert = match alert_rule {
        Some(alert_rule) => message!("Alert “{}”", "告警“{}”", rule(alert_rule)),
        None => message!("All alerts", "所有告警"),
    };
    match event {
        AlertEvent::Fired => message!("{alert} fired", "{alert}触发"),
        AlertEvent::Resolved => message!("{alert} resolved", "{alert}已恢复"),
        AlertEvent::Sent { receiver, is_resolved: false } => {
            message!("{alert} sent to {receiver}", "{alert}已发送给 {receiver}")
        }
        AlertEvent::Sent { receiver, is_resolved: true } => {
            message!(
                "{alert} reported as resolved to {receiver}",
                "{alert}的恢复通知已发送给 {receiver}"
            )
        }
        AlertEvent::NotSent { receiver, error } => {
            message!(
                "{alert} not sent to {receiver}: {}; retrying",
                "{alert}未能发送给 {receiver}：{}；正在重试",
                delivery_error(*error)
            )
        }
        AlertEvent::Acknowledged { by } => {
            message!("{alert} acknowledged by {by}", "{by} 认领了{alert}")
        }
        AlertEvent::Muted { by, until, reason } => {
            message!(
                "{alert} muted by {by} until {}: {reason}",
                "{by} 将{alert}静默至 {}：{reason}",
                until.format_utc()
            )
        }
        AlertEvent::Unmuted { by } => {
            message!("{alert} unmuted by {by}", "{by} 取消了{alert}的静默")
        }
    }
}
