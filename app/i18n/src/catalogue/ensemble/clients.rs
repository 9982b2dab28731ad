use super::super::{count, list};
use crate::{
    ensemble::clients::{ClientMessages, connection_limit},
    number::thousands,
};

pub const CLIENTS: ClientMessages = ClientMessages {
    title: text!("Clients", "客户端"),
    caption: text!("Connected clients, most requests first", "已连接的客户端，请求最多的在前"),
    unlisted: |members| {
        message!(
            "{} didn't list its clients. Allow the AdminServer or the commands cons and dump (4lw.commands.whitelist).",
            "{} 未列出其客户端。请启用 AdminServer，或允许命令 cons 和 dump（4lw.commands.whitelist）。",
            list(members)
        )
    },
    filter: text!("Pod, address, session or znode", "Pod、地址、会话或 znode"),
    how_to_connect: text!("How to connect", "如何连接"),
    no_pod: text!("No pod is known for this address", "未找到此地址对应的 Pod"),
    limit_note: text!(
        "Each member limits the connections from one address (maxClientCnxns).",
        "每个成员都会限制来自同一地址的连接数（maxClientCnxns）。"
    ),
    more_znodes: text!("Filter by path to find the others.", "按路径筛选可找到其余 znode。"),
    none: text!("No clients", "没有客户端"),
    none_detail: text!("Nothing is connected to this ensemble right now.", "目前没有任何连接。"),
    columns: [
        text!("Client", "客户端"),
        text!("Sessions", "会话数"),
        text!("Most on one member", "单个成员上最多"),
        text!("Data watches", "数据监听"),
        text!("Requests", "请求数"),
        text!("Waiting", "等待"),
        text!("Latency", "延迟"),
        text!("Ephemeral znodes", "临时 znode"),
    ],
    connections: |connections, max| match connection_limit(max) {
        Some(max) => message!("{} of {}", "{} / {}", thousands(connections), thousands(max.into())),
        None => thousands(connections),
    },
    latency: |ms| if ms < 1.0 { message!("under 1 ms", "不足 1 毫秒") } else { message!("{ms:.0} ms", "{ms:.0} 毫秒") },
    znodes: |n| count::znodes(n),
    client: text!("Client", "客户端"),
    pod: text!("Pod", "Pod"),
    workload: text!("Workload", "工作负载"),
    connected_to: |member| message!("connected to {member}", "连接到 {member}"),
    on_node: |node| message!("on {node}", "位于 {node}"),
    session_timeout: |ms| message!("{} s timeout", "超时 {} 秒", ms / 1000),
    disconnected: text!(
        "No client is connected with this session. The znode will be deleted when it expires.",
        "没有客户端使用此会话。会话过期后该 znode 将被删除。"
    ),
    expiry_note: |znodes, ms| {
        message!(
            "If this client stops, {} will be deleted after {} s.",
            "此客户端停止后，{} 将在 {} 秒后被删除。",
            count::znodes(znodes),
            ms / 1000
        )
    },
};
