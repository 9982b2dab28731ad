use menagerie_model::{
    Timestamp, VoterState,
    timeline::Marker,
    timeline::series::Metric,
    timeline::{Event, MemberEvent},
    timestamp::{DAY, HOUR, MINUTE},
};
use menagerie_view::timeline::range::MAX_SPAN_MS;

use crate::{
    Explained, Messages,
    timeline::PathChartTitles,
    timeline::{TimelineMessages, quantity},
};

pub const TIMELINE: TimelineMessages = TimelineMessages {
    title: text!("Timeline", "时间线"),
    range: text!("Range", "时间范围"),
    preset: |span_ms| match span_ms {
        ..HOUR => message!("{} min", "{} 分钟", span_ms / MINUTE),
        HOUR..=DAY => message!("{} h", "{} 小时", span_ms / HOUR),
        MAX_SPAN_MS => message!("1 y", "1 年"),
        _ => message!("{} d", "{} 天", span_ms / DAY),
    },
    move_back: text!("Move back", "更早时段"),
    move_forward: text!("Move forward", "更晚时段"),
    zoom_in: text!("Zoom in", "放大"),
    zoom_out: text!("Zoom out", "缩小"),
    drag_hint: text!("Drag to zoom.", "拖动可放大。"),
    custom_range: text!("Custom range", "自定义范围"),
    from: text!("From", "开始"),
    to: text!("To", "结束"),
    set_range: text!("Set range", "设置范围"),
    zone: text!("Time zone", "时区"),
    set_zone: text!("Set time zone", "设置时区"),
    browser_zone: |zone| message!("{zone} (this browser)", "{zone}（本浏览器）"),
    invalid_range: Explained {
        title: text!("The time range is invalid.", "时间范围无效。"),
        detail: text!("The last hour is shown instead.", "已改为显示最近一小时。"),
    },
    invalid_zone: Explained {
        title: text!("The time zone is unknown.", "时区未知。"),
        detail: text!(
            "Times are in UTC. Use a name such as Europe/Berlin.",
            "时间以 UTC 显示，请使用 Asia/Shanghai 这样的名称。"
        ),
    },
    time: |zone| message!("Time ({zone})", "时间（{zone}）"),
    submit: text!("Show", "查看"),
    now: text!("Back to now", "回到现在"),
    earlier: text!("1 min earlier", "前 1 分钟"),
    later: text!("1 min later", "后 1 分钟"),
    logs: text!("Logs up to then", "截至当时的日志"),
    metric: |metric| match metric {
        Metric::Role => text!("Roles", "角色"),
        Metric::Latency => text!("Latency", "延迟"),
        Metric::Outstanding => text!("Outstanding requests", "排队请求"),
        Metric::Lag => text!("Lag", "落后事务数"),
        Metric::Connections => text!("Connections", "连接数"),
        Metric::Znodes => text!("Znodes", "Znode 数"),
        Metric::Bytes => text!("Data size", "数据量"),
        Metric::Fsync => text!("Fsync time", "落盘耗时"),
        Metric::Heap => text!("Heap", "堆内存"),
        Metric::Reads => text!("Reads", "读取"),
        Metric::Writes => text!("Writes", "写入"),
        Metric::WrittenBytes => text!("Written bytes", "写入字节"),
        Metric::Watches => text!("Watches", "监听数"),
        Metric::Ephemerals => text!("Ephemeral znodes", "临时 znode"),
        Metric::NewSessions => text!("New sessions", "新会话"),
        Metric::ExpiredSessions => text!("Expired sessions", "过期会话"),
        Metric::Canary => text!("Canary session", "探测会话耗时"),
    },
    role: |role| match role {
        VoterState::Stopped => text!("stopped", "已停止"),
        VoterState::Follower => text!("follows", "Follower"),
        VoterState::Leader => text!("leads", "Leader"),
        VoterState::Unknown | VoterState::Planned => text!("unknown", "未知"),
        VoterState::Lagging => text!("lags", "落后"),
        VoterState::Syncing => text!("syncs", "同步中"),
        VoterState::Electing => text!("no leader", "选举中"),
        VoterState::Down => text!("down", "宕机"),
    },
    member: |myid| message!("Member {myid}", "成员 {myid}"),
    about_member: |myid, text| message!("Member {myid}: {text}", "成员 {myid}：{text}"),
    peak: text!("peak", "峰值"),
    yesterday: text!("a day earlier", "前一天"),
    operation: text!("operation", "操作"),
    enlarge: text!("Enlarge", "放大图表"),
    marker: |marker| match marker {
        Marker::Change => text!("other change", "其他变更"),
        Marker::Fault => text!("fault or alert", "故障或告警"),
    },
    marked_since: |time| {
        message!(
            "Only events since {time} are marked. Zoom in for earlier ones.",
            "仅标出 {time} 之后的事件，放大可查看更早的事件。"
        )
    },
    last_hour: text!("Last hour", "最近一小时"),
    all_charts: text!("All charts", "全部图表"),
    charts_unavailable: text!("Charts can't be loaded. Retrying.", "无法加载图表，正在重试。"),
    peaks: |step| message!("Each point is the peak of {step}.", "每个点为 {step}内的峰值。"),
    path_charts: PathChartTitles {
        reads: text!("Reads by path", "各路径的读取"),
        writes: text!("Writes by path", "各路径的写入"),
    },
    needs_mntr: text!(
        "Latency needs mntr or the AdminServer, and ZooKeeper 3.6 or newer.",
        "延迟数据需要 mntr 或 AdminServer，且 ZooKeeper 版本不低于 3.6。"
    ),
    prometheus_unreachable: text!(
        "Prometheus did not respond, so its older data is missing.",
        "Prometheus 没有响应，因此缺少其中更早的数据。"
    ),
    no_samples: text!("No measurements in this range", "此时间范围内没有数据"),
    no_samples_detail: text!(
        "Menagerie records while it runs. New measurements appear within two minutes.",
        "Menagerie 仅在运行期间记录，新数据会在两分钟内出现。"
    ),
    disabled: text!("Recording is turned off.", "记录已关闭。"),
    disabled_advice: text!(
        "An administrator can set history.enabled.",
        "管理员可通过 history.enabled 开启。"
    ),
    unrecorded: text!("Nothing was recorded at this time.", "此时刻没有记录。"),
    likely_causes: text!("What changed?", "有什么变化？"),
    likely_causes_note: text!("the hour before, likely causes first", "此前一小时，可能的原因在前"),
    entries: text!("What happened", "发生的事件"),
    entry_count: |n| plural!(n, ["{n} event", "{n} events"], ["{n} 个事件"]),
    ongoing: text!("ongoing", "仍在持续"),
    worst_for: |health, took| message!("{health} for {took}", "{health}持续 {took}"),
    began_earlier: text!("began earlier", "此前已开始"),
    zoom_to_incident: text!("Zoom to this period", "放大到此时段"),
    incident_logs: text!("Logs of this period", "此时段的日志"),
    no_entries: text!("No changes were recorded.", "没有记录到变化。"),
    newest: text!("Newest entries", "最新事件"),
    older: text!("Older entries", "更早的事件"),
    event,
};

fn event(text: &Messages, event: &Event, at: Timestamp) -> String {
    match event {
        Event::Recording { resumed: false } => message!("Recording began", "开始记录"),
        Event::Recording { resumed: true } => {
            message!(
                "Recording resumed; changes listed at this time may have happened earlier",
                "恢复记录；此时刻列出的变化可能发生得更早"
            )
        }
        Event::Health { health, maintenance } => {
            message!("Health: {}", "健康状态：{}", text.health.status_label(*health, *maintenance))
        }
        Event::Member { pod, event: change } => member_event(text, pod, change),
        Event::Size { from, to } => {
            message!("Size changed from {from} to {to}", "成员数从 {from} 改为 {to}")
        }
        Event::Template { image: Some(image) } => {
            message!("Image changed to {image}", "镜像改为 {image}")
        }
        Event::Template { image: None } => message!("Pod template changed", "Pod 模板已变更"),
        Event::Unreadable => {
            message!("Unreadable record: it is damaged", "无法读取的记录：已损坏")
        }
        Event::Settings => message!("Settings changed", "配置已变更"),
        Event::Found(finding) => (text.finding.fact)(finding, at),
        Event::Resolved(kind) => {
            message!("Resolved: {}", "已解决：{}", (text.finding.fleet.kind)(kind))
        }
        Event::Kubernetes(event) => {
            message!("{}, {}: {}", "{}，{}：{}", event.object, event.reason, event.message)
        }
        Event::Operation(row) => message!(
            "{}, requested by {}",
            "{}，由 {} 发起",
            (text.operation.action)(row),
            row.requested_by
        ),
        Event::Alert { rule, event: change } => (text.alerts.event)(*rule, change),
        Event::Spike { myid, metric, from, to } => {
            let name = (text.timeline.metric)(*metric);
            let from = quantity(*metric, *from);
            let to = quantity(*metric, *to);
            message!(
                "{name} of member {myid} rose from {from} to {to}",
                "成员 {myid} 的{name}从 {from} 升至 {to}"
            )
        }
    }
}

fn member_event(text: &Messages, pod: &str, change: &MemberEvent) -> String {
    match change {
        MemberEvent::Added => message!("{pod} was added", "{pod} 已加入"),
        MemberEvent::Removed => message!("{pod} was removed", "{pod} 已移除"),
        MemberEvent::Votes(true) => message!("{pod} became a voter", "{pod} 成为投票成员"),
        MemberEvent::Votes(false) => message!("{pod} is no longer a voter", "{pod} 不再是投票成员"),
        MemberEvent::PodDeleted => message!("Pod {pod} was deleted", "Pod {pod} 已删除"),
        MemberEvent::PodCreated(Some(node)) => {
            message!("Pod {pod} was created on {node}", "Pod {pod} 已在 {node} 上创建")
        }
        MemberEvent::PodCreated(None) => message!("Pod {pod} was created", "Pod {pod} 已创建"),
        MemberEvent::Restarted(Some(code)) => {
            message!("{pod} restarted after exit code {code}", "{pod} 已重启，退出码 {code}")
        }
        MemberEvent::Restarted(None) => message!("{pod} restarted", "{pod} 已重启"),
        MemberEvent::Role(from, to) => message!(
            "{pod}: {} → {}",
            "{pod}：{} → {}",
            (text.health.member)(*from),
            (text.health.member)(*to)
        ),
        MemberEvent::Version(from, to) => {
            message!("{pod}: version {from} → {to}", "{pod}：版本 {from} → {to}")
        }
        MemberEvent::Setting { key, from, to } => {
            message!("{pod}: {key} {from} → {to}", "{pod}：配置 {key} {from} → {to}")
        }
    }
}
