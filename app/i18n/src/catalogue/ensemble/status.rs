use menagerie_view::ensemble::status_link::Availability;

use crate::{Explained, ensemble::status::StatusMessages};

pub const STATUS: StatusMessages = StatusMessages {
    title: text!("Status page", "状态页"),
    links: text!("Links", "链接"),
    links_note: text!(
        "anyone with a link sees whether this ensemble is available, without signing in",
        "持有链接的人无需登录即可查看该集群是否可用"
    ),
    none: text!("No links yet.", "还没有链接。"),
    create: text!("Create link", "创建链接"),
    name_hint: text!("The team that gets it.", "链接交给哪个团队。"),
    days_hint: text!("It expires after 1 to 365 days.", "1 到 365 天后过期。"),
    revoke: text!("Revoke", "吊销"),
    link_summary: |by, until| {
        message!("created by {by}, expires {until}", "{by} 创建，{until} 过期")
    },
    link_created: |name| message!("The link for {name} is ready.", "给 {name} 的链接已生成。"),
    link_created_hint: text!("Copy it now; it won't be shown again.", "请立即复制，之后不再显示。"),
    state: |state| match state {
        Availability::Available => text!("Available", "可用"),
        Availability::Unavailable => text!("Unavailable", "不可用"),
        Availability::InMaintenance => text!("Stopped on purpose", "计划内停止"),
        Availability::Unknown => text!("Unknown", "未知"),
    },
    days: text!("Last 30 days", "最近 30 天"),
    today: text!("Today", "今天"),
    no_outage: text!("No outage was recorded.", "没有记录到中断。"),
    down_for: |span| message!("unavailable for {span}", "不可用 {span}"),
    as_of: |at| {
        message!("As of {at}. Reload for the current state.", "截至 {at}。刷新页面可查看最新状态。")
    },
    link_expired: Explained {
        title: text!("This link has expired or was revoked", "链接已过期或已被吊销"),
        detail: text!(
            "Ask the team that runs the ensemble for a new one.",
            "请向负责该集群的团队索取新链接。"
        ),
    },
    unavailable: Explained {
        title: text!("The status is not available right now", "暂时无法获取状态"),
        detail: text!(
            "This says nothing about the ensemble. Try again in a minute.",
            "这不代表集群有问题。请一分钟后再试。"
        ),
    },
};
