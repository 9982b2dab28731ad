use super::super::{
    clients::{ClientMessages, connection_limit},
    number::thousands,
};

pub const CLIENTS: ClientMessages = ClientMessages {
    title: "客户端",
    caption: "已连接的客户端，请求最多的在前",
    unlisted: |members| {
        format!("{} 未列出其客户端。请启用 AdminServer，或允许命令 cons 和 dump（4lw.commands.whitelist）。", members.join("、"))
    },
    filter: "Pod、地址、会话或 znode",
    how_to_connect: "如何连接",
    no_pod: "未找到此地址对应的 Pod",
    limit_note: "每个成员都会限制来自同一地址的连接数（maxClientCnxns）。",
    more_znodes: "按路径筛选可找到其余 znode。",
    none: "没有客户端",
    none_detail: "目前没有任何连接。",
    columns: ["客户端", "会话数", "单个成员上最多", "数据监听", "请求数", "等待", "延迟", "临时 znode"],
    connections: |connections, max| match connection_limit(max) {
        Some(max) => format!("{} / {}", thousands(connections), thousands(max.into())),
        None => thousands(connections),
    },
    latency: |ms| if ms < 1.0 { "不足 1 毫秒".into() } else { format!("{ms:.0} 毫秒") },
    znodes: |n| format!("{} 个 znode", thousands(n)),
    client: "客户端",
    pod: "Pod",
    workload: "工作负载",
    connected_to: |member| format!("连接到 {member}"),
    on_node: |node| format!("位于 {node}"),
    session_timeout: |ms| format!("超时 {} 秒", ms / 1000),
    disconnected: "没有客户端使用此会话。会话过期后该 znode 将被删除。",
    expiry_note: |znodes, ms| format!("此客户端停止后，{} 个 znode 将在 {} 秒后被删除。", thousands(znodes), ms / 1000),
};
