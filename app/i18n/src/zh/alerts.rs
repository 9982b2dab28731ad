use menagerie_model::{
    alerts::{AlertEvent, DeliveryError, Rule, Severity},
    ensemble::gauge::Unit,
};

use super::{count, list};
use crate::{alerts::AlertMessages, number::thousands};

pub const ALERTS: AlertMessages = AlertMessages {
    title: "告警",
    sections: "告警页面",
    firing: "正在告警",
    rules: "规则",
    receivers: "接收方",
    show_all: "显示全部",
    disabled: ["告警已关闭。", "管理员可以设置 alerts.enabled。"],
    no_receivers: ["告警不会发送给任何人。", "运维人员或管理员可以添加接收方。"],
    none: ["当前没有告警", "按计划进行的操作不会触发告警。"],
    no_match: ["没有符合条件的告警", "筛选条件可能隐藏了部分告警。"],
    search: "按名称筛选",
    clear_filters: "清除筛选",
    facets: ["级别", "状态", "规则"],
    states: ["未确认", "已确认", "已静默"],
    by_rule: "按规则",
    by_ensemble: "按集群",
    alert_count: |n| format!("{} 条告警", thousands(n)),
    listed: "所列告警的持续时段",
    truncated: "列表可能不完整，请缩短时间范围或选择一个集群。",
    rule,
    advice,
    amount,
    severity: |severity| if severity == Severity::Critical { "严重" } else { "警告" },
    limit_reached: |pod, value, limit| format!("{pod} 曾达到 {value}，阈值为 {limit}。"),
    resolved_label: "已恢复",
    since: "开始于",
    lasted: |span| format!("持续 {span}"),
    sent_to: |names| format!("已发送给 {}", list(names)),
    sending_to: |names| format!("尚未送达 {}", list(names)),
    acknowledged: |by| format!("{by} 已认领"),
    muted_until: |until| format!("静默至 {until}"),
    acknowledge: "认领",
    mute: "静默",
    unmute: "取消静默",
    mutes: "静默列表",
    new_mute: "静默告警",
    mute_note: "静默的告警仍会列出，但不会发送",
    all_rules: "所有规则",
    scope_hint: "Kubernetes 集群、命名空间或集群；* 表示全部。",
    hours_hint: "最多 2,160（90 天）。",
    resolved: "已恢复",
    none_resolved: "此时间范围内没有。已恢复的告警保留 90 天。",
    resolved_unknown: "无法连接 Postgres，暂时读不到。",
    columns: ["规则", "级别", "触发条件", "当前"],
    condition: |limit, span| {
        limit.map_or_else(
            || format!("持续 {span}"),
            |(is_below, limit)| format!("{} {limit}，持续 {span}", if is_below { "低于" } else { "高于" }),
        )
    },
    turned_off: "已关闭",
    needs_prometheus: "需要 Prometheus",
    change: "修改",
    thresholds: "自定义阈值",
    thresholds_note: "范围最小的生效",
    set: "设置阈值",
    remove: "移除",
    turn_off: "在此范围关闭该规则",
    labels_hint: "可选，例如 tier=test。",
    limit_hint: "单位同上表；留空则使用默认值。",
    seconds_hint: "需要持续多久；留空则使用默认值。",
    min_severity: |severity| if severity == Severity::Critical { "仅严重告警" } else { "所有告警" },
    quiet_hours: |hours| format!("警告在 {hours} 期间暂缓"),
    test: "发送测试",
    test_message: "来自 Menagerie 的测试消息",
    deliveries: "发送记录",
    no_deliveries: "还没有发送过消息。",
    delivered: "已送达",
    failed: "失败",
    attempts: |n| format!("尝试 {n} 次"),
    and_more: |n| format!("及另外 {} 条", thousands(n)),
    delivery_error,
    event,
};

const fn rule(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum => "没有法定人数",
        Rule::AtRisk => "有风险",
        Rule::MemberDown => "成员宕机",
        Rule::Degraded => "降级",
        Rule::Unreachable => "无法连接成员",
        Rule::Latency => "延迟过高",
        Rule::Outstanding => "请求积压",
        Rule::PendingSyncs => "sync 请求积压",
        Rule::FileDescriptors => "文件描述符",
        Rule::Volume => "存储卷用量",
        Rule::Cpu => "CPU 占申请量比例",
        Rule::Memory => "内存占申请量比例",
        Rule::Connections => "单个地址的连接数",
        Rule::Heap => "数据占堆内存比例",
        Rule::Epoch => "事务 ID 用量",
        Rule::VolumeFills => "存储卷即将写满",
        Rule::Certificate => "证书即将过期",
        Rule::Clock => "时钟不一致",
        Rule::ClusterSilent => "无法连接 Kubernetes API",
        Rule::Network => "无法连接 Pod",
        Rule::Database => "无法连接 Postgres",
    }
}

const fn advice(rule: Rule) -> &'static str {
    match rule {
        Rule::NoQuorum | Rule::AtRisk | Rule::MemberDown | Rule::Degraded => "打开集群页面查看原因和下一步。",
        Rule::Unreachable | Rule::Network => "检查 Menagerie 与 Pod 之间的网络及网络策略。",
        Rule::Latency | Rule::Outstanding | Rule::PendingSyncs => {
            "在时间线上对比 fsync 耗时和连接数：常见原因是磁盘慢或某个客户端过于繁忙。"
        }
        Rule::FileDescriptors => "排查泄漏连接的客户端，或调大容器的打开文件数上限。",
        Rule::Volume | Rule::VolumeFills => "扩容存储卷，或开启 autopurge 清理旧的快照和日志。",
        Rule::Cpu | Rule::Memory => "在 Pod 模板中调大申请量。",
        Rule::Connections => "在“客户端”页找到该地址；修复泄漏连接的客户端，或调大 maxClientCnxns。",
        Rule::Heap => "把堆内存调到数据量的三倍以上。",
        Rule::Epoch => "在业务低峰期重启 Leader；选举后会进入新的 epoch。",
        Rule::Certificate => "续签证书；若成员不会自动重新加载，请随后重启。",
        Rule::Clock => "检查成员所在节点和 Menagerie 所在节点的时间同步。",
        Rule::ClusterSilent => "检查 API server 和 Menagerie 的凭据。只要到 Pod 的路由可用，已知成员仍会被轮询。",
        Rule::Database => "恢复 Postgres。在此之前页面只读，操作会等待。",
    }
}

fn amount(unit: Unit, value: u32) -> String {
    match unit {
        Unit::Count => thousands(value.into()),
        Unit::Percent => format!("{value}%"),
        Unit::Milliseconds => count(value, "毫秒"),
        Unit::Seconds => count(value, "秒"),
        Unit::Days => count(value, "天"),
    }
}

fn delivery_error(error: DeliveryError) -> String {
    match error {
        DeliveryError::Unreachable => "连接失败".into(),
        DeliveryError::Timeout => "响应超时".into(),
        DeliveryError::Refused(status) => format!("被拒绝，状态码 {status}"),
        DeliveryError::Rejected(code) => format!("被拒绝，错误码 {code}"),
        DeliveryError::Certificate => "其 TLS 证书已过期、不受信任或属于其他主机".into(),
        DeliveryError::InvalidResponse => "响应无法解析".into(),
        DeliveryError::HostNotAllowed => "其主机已不再被允许".into(),
        DeliveryError::AddressNotAllowed => "其主机解析到了不允许的地址".into(),
        DeliveryError::Misconfigured => "无法读取其地址或密钥".into(),
    }
}

fn event(alert_rule: Option<Rule>, event: &AlertEvent) -> String {
    let alert = alert_rule.map_or_else(|| "所有告警".into(), |alert_rule| format!("告警“{}”", rule(alert_rule)));
    match event {
        AlertEvent::Fired => format!("{alert}触发"),
        AlertEvent::Resolved => format!("{alert}已恢复"),
        AlertEvent::Sent { receiver, is_resolved: false } => format!("{alert}已发送给 {receiver}"),
        AlertEvent::Sent { receiver, is_resolved: true } => format!("{alert}的恢复通知已发送给 {receiver}"),
        AlertEvent::NotSent { receiver, error } => format!("{alert}未能发送给 {receiver}：{}；正在重试", delivery_error(*error)),
        AlertEvent::Acknowledged { by } => format!("{by} 认领了{alert}"),
        AlertEvent::Muted { by, until, reason } => format!("{by} 将{alert}静默至 {}：{reason}", until.format_utc()),
        AlertEvent::Unmuted { by } => format!("{by} 取消了{alert}的静默"),
    }
}
