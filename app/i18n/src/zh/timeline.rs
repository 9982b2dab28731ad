use menagerie_model::{
    Timestamp,
    timeline::{Event, MemberEvent},
};

use crate::{
    Messages,
    timeline::{TimelineMessages, quantity},
};

pub const TIMELINE: TimelineMessages = TimelineMessages {
    title: "时间线",
    range: "时间范围",
    ranges: ["5 分钟", "15 分钟", "1 小时", "6 小时", "24 小时", "7 天", "30 天", "1 年"],
    move_back: "更早时段",
    move_forward: "更晚时段",
    zoom_in: "放大",
    zoom_out: "缩小",
    drag_hint: "拖动可放大。",
    custom_range: "自定义范围",
    from: "开始",
    to: "结束",
    set_range: "设置范围",
    zone: "时区",
    set_zone: "设置时区",
    browser_zone: |zone| format!("{zone}（本浏览器）"),
    invalid_range: ["时间范围无效。", "已改为显示最近一小时。"],
    invalid_zone: ["时区未知。", "时间以 UTC 显示，请使用 Asia/Shanghai 这样的名称。"],
    time: |zone| format!("时间（{zone}）"),
    submit: "查看",
    now: "回到现在",
    earlier: "前 1 分钟",
    later: "后 1 分钟",
    logs: "截至当时的日志",
    metrics: ["角色", "延迟", "排队请求", "落后事务数", "连接数", "Znode 数", "数据量", "落盘耗时", "堆内存"],
    roles: ["已停止", "Follower", "Leader", "未知", "落后", "同步中", "选举中", "宕机"],
    member: |myid| format!("成员 {myid}"),
    about_member: |myid, text| format!("成员 {myid}：{text}"),
    peak: "峰值",
    yesterday: "前一天",
    markers: ["变更", "故障或告警"],
    marked_since: |time| format!("仅标出 {time} 之后的事件，放大可查看更早的事件。"),
    last_hour: "最近一小时",
    all_charts: "全部图表",
    charts_unavailable: "无法加载图表，正在重试。",
    peaks: |step| format!("每个点为 {step}内的峰值。"),
    needs_mntr: "延迟数据需要 mntr 或 AdminServer，且 ZooKeeper 版本不低于 3.6。",
    prometheus_unreachable: "Prometheus 没有响应，因此缺少其中更早的数据。",
    no_samples: "此时间范围内没有数据",
    no_samples_detail: "Menagerie 仅在运行期间记录，新数据会在两分钟内出现。",
    disabled: "记录已关闭。",
    disabled_advice: "管理员可通过 history.enabled 开启。",
    unrecorded: "此时刻没有记录。",
    likely_causes: "有什么变化？",
    likely_causes_note: "此前一小时，可能的原因在前",
    entries: "发生的事件",
    entry_count: |n| format!("{n} 个事件"),
    ongoing: "仍在持续",
    worst_for: |health, took| format!("{health}持续 {took}"),
    began_earlier: "此前已开始",
    zoom_to_incident: "放大到此时段",
    incident_logs: "此时段的日志",
    no_entries: "没有记录到变化。",
    newest: "最新事件",
    older: "更早的事件",
    event,
};

fn event(text: &Messages, event: &Event, at: Timestamp) -> String {
    match event {
        Event::Recording { resumed: false } => "开始记录".into(),
        Event::Recording { resumed: true } => "恢复记录；此时刻列出的变化可能发生得更早".into(),
        Event::Health { health, maintenance } => format!("健康状态：{}", text.health.status_label(*health, *maintenance)),
        Event::Member { pod, event: change } => member_event(text, pod, change),
        Event::Size { from, to } => format!("成员数从 {from} 改为 {to}"),
        Event::Template { image: Some(image) } => format!("镜像改为 {image}"),
        Event::Template { image: None } => "Pod 模板已变更".into(),
        Event::Unreadable => "无法读取的记录：由更新的版本写入，或已损坏".into(),
        Event::Settings => "配置已变更".into(),
        Event::Found(finding) => (text.finding.fact)(finding, at),
        Event::Resolved(kind) => format!("已解决：{}", (text.finding.fleet.kind)(kind)),
        Event::Kubernetes(event) => format!("{}，{}：{}", event.object, event.reason, event.message),
        Event::Operation(row) => format!("{}，由 {} 发起", (text.operation.action)(row), row.requested_by),
        Event::Alert { rule, event: change } => (text.alerts.event)(*rule, change),
        Event::Spike { myid, metric, from, to } => {
            let name = text.timeline.metric(*metric);
            let from = quantity(*metric, *from);
            let to = quantity(*metric, *to);
            format!("成员 {myid} 的{name}从 {from} 升至 {to}")
        }
    }
}

fn member_event(text: &Messages, pod: &str, change: &MemberEvent) -> String {
    match change {
        MemberEvent::Added => format!("{pod} 已加入"),
        MemberEvent::Removed => format!("{pod} 已移除"),
        MemberEvent::Votes(true) => format!("{pod} 成为投票成员"),
        MemberEvent::Votes(false) => format!("{pod} 不再是投票成员"),
        MemberEvent::PodDeleted => format!("Pod {pod} 已删除"),
        MemberEvent::PodCreated(Some(node)) => format!("Pod {pod} 已在 {node} 上创建"),
        MemberEvent::PodCreated(None) => format!("Pod {pod} 已创建"),
        MemberEvent::Restarted(Some(code)) => format!("{pod} 已重启，退出码 {code}"),
        MemberEvent::Restarted(None) => format!("{pod} 已重启"),
        MemberEvent::Role(from, to) => format!("{pod}：{} → {}", (text.health.member)(*from), (text.health.member)(*to)),
        MemberEvent::Version(from, to) => format!("{pod}：版本 {from} → {to}"),
        MemberEvent::Setting { key, from, to } => format!("{pod}：配置 {key} {from} → {to}"),
    }
}
