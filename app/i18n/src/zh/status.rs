use menagerie_view::ensemble::status_link::Availability;

use crate::status::StatusMessages;

pub const STATUS: StatusMessages = StatusMessages {
    title: "状态页",
    links: "链接",
    links_note: "持有链接的人无需登录即可查看该集群是否可用",
    none: "还没有链接。",
    create: "创建链接",
    name_hint: "链接交给哪个团队。",
    days_hint: "1 到 365 天后过期。",
    revoke: "吊销",
    link_summary: |by, until| format!("{by} 创建，{until} 过期"),
    link_created: |name| format!("给 {name} 的链接已生成。"),
    link_created_hint: "请立即复制，之后不再显示。",
    state: |state| match state {
        Availability::Available => "可用",
        Availability::Unavailable => "不可用",
        Availability::InMaintenance => "计划内停止",
        Availability::Unknown => "未知",
    },
    days: "最近 30 天",
    today: "今天",
    no_outage: "没有记录到中断。",
    down_for: |span| format!("不可用 {span}"),
    as_of: |at| format!("截至 {at}。刷新页面可查看最新状态。"),
    link_expired: ["链接已过期或已被吊销", "请向负责该集群的团队索取新链接。"],
    unavailable: ["暂时无法获取状态", "这不代表集群有问题。请一分钟后再试。"],
};
