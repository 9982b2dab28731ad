use menagerie_model::{ensemble::client::KnownClient, znodes::escape_invisible};

use super::super::{count, list};
use crate::{
    ensemble::clients::ClientColumns, ensemble::clients::ClientMessages,
    ensemble::clients::PathColumns, number::thousands,
};

pub const CLIENTS: ClientMessages = ClientMessages {
    title: text!("Clients", "客户端"),
    caption: text!(
        "Clients by workload, the busiest first",
        "按工作负载分组的客户端，最繁忙的在前"
    ),
    unasked: |members| {
        if members.is_empty() {
            return message!(
                "Not all members are known, so there may be more clients.",
                "并非所有成员都已知，因此可能还有更多客户端。"
            );
        }
        message!(
            "The clients of {} are unknown, because the polls don't show who serves there.",
            "无法获知 {} 上的客户端，因为轮询未能确认其是否在提供服务。",
            list(members)
        )
    },
    unlisted: |members| {
        message!(
            "{} didn't list its clients. Allow the AdminServer or the commands cons and dump \
             (4lw.commands.whitelist).",
            "{} 未列出其客户端。请启用 AdminServer，或允许命令 cons 和 \
             dump（4lw.commands.whitelist）。",
            list(members)
        )
    },
    filter: text!("Pod, address, session or znode", "Pod、地址、会话或 znode"),
    how_to_connect: text!("How to connect", "如何连接"),
    no_pod: text!("No pod is known for this address", "未找到此地址对应的 Pod"),
    figures_note: text!(
        "Requests include pings. Writes are from the last minute, and known only if the backups \
         ship logs. Reconnects count from when this list was opened.",
        "请求数包含心跳。写入速率为最近一分钟的数据，仅在备份开启日志归档时可知。\
         重连次数从打开此列表时开始统计。"
    ),
    more_znodes: text!("Filter by path to find the others.", "按路径筛选可找到其余 znode。"),
    none: text!("No clients", "没有客户端"),
    none_detail: text!("Nothing is connected to this ensemble right now.", "目前没有任何连接。"),
    columns: ClientColumns {
        client: text!("Client", "客户端"),
        sessions: text!("Sessions", "会话数"),
        requests: text!("Requests", "请求速率"),
        writes: text!("Writes", "写入速率"),
        waiting: text!("Waiting", "等待"),
        latency: text!("Latency", "延迟"),
        data_watches: text!("Data watches", "数据监听"),
        ephemerals: text!("Ephemeral znodes", "临时 znode"),
        reconnects: text!("Reconnects", "重连"),
    },
    watches: text!("Watches", "监听数"),
    own: text!("Its own sessions, which aren't in the totals", "它自己的会话，不计入合计"),
    pods: |n| count!(n, ["pod", "pods"], ["个 Pod"]),
    more: |n| {
        message!(
            "{} more. Use the filter to find them.",
            "还有 {} 个。可通过筛选查找。",
            thousands(n)
        )
    },
    pause: text!("Pause", "暂停"),
    stale: text!("These figures couldn't be refreshed.", "无法刷新这些数据。"),
    crowded: |members, watches| {
        message!(
            "There are {} watches on {}, too many to name their holders unasked.",
            "{1} 上有 {0} 个监听，数量过多，不会自动列出持有者。",
            thousands(watches),
            list(members)
        )
    },
    crowded_advice: text!(
        "A member fires no watch while it copies its list, and the copy takes heap. Members are \
         asked one by one.",
        "成员在复制监听列表期间不会触发任何监听，副本还会占用堆内存。各成员将被逐个查询。"
    ),
    crowded_forbidden: text!(
        "A user who may restart members and read all znodes can have them counted.",
        "有权重启成员并读取全部 znode 的用户可以发起统计。"
    ),
    count_watches: text!("Count them by session", "按会话统计"),
    counted: |at, ms| {
        message!(
            "The sessions' watches were counted at {}, which took {} ms.",
            "各会话的监听数统计于 {}，耗时 {} 毫秒。",
            at.format_utc(),
            thousands(ms)
        )
    },
    watches_unlisted: |members| {
        message!(
            "{} didn't list its watches. Allow the AdminServer or the commands mntr and wchc \
             (4lw.commands.whitelist).",
            "{} 未列出其监听。请启用 AdminServer，或允许命令 mntr 和 \
             wchc（4lw.commands.whitelist）。",
            list(members)
        )
    },
    paths: text!("Busiest paths", "最繁忙的路径"),
    path_columns: PathColumns {
        path: text!("Path", "路径"),
        reads: text!("Reads", "读取"),
        writes: text!("Writes", "写入"),
        written_bytes: text!("Written", "写入字节"),
    },
    paths_idle: text!(
        "No top-level znode that you may read is in use right now.",
        "你有权读取的顶层 znode 目前都没有被访问。"
    ),
    paths_unknown: text!(
        "This needs ZooKeeper 3.6 or later, and the AdminServer or the command mntr.",
        "需要 ZooKeeper 3.6 或更高版本，并启用 AdminServer 或命令 mntr。"
    ),
    connections: |connections, max| {
        message!(
            "{} of {} connections to one member",
            "到单个成员的连接数 {} / {}",
            thousands(connections),
            thousands(max.into())
        )
    },
    latency: |ms| {
        if ms < 1.0 {
            message!("under 1 ms", "不足 1 毫秒")
        } else {
            message!("{ms:.0} ms", "{ms:.0} 毫秒")
        }
    },
    znodes: |n| count::znodes(n),
    client: text!("Client", "客户端"),
    pod: text!("Pod", "Pod"),
    workload: text!("Workload", "工作负载"),
    user: text!("User", "用户"),
    last_seen: text!("as last seen", "最后一次见到时"),
    known_client,
    unknown_client: |session| {
        message!("session {session} (its client is unknown)", "会话 {session}（客户端未知）")
    },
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

pub fn known_client(session: &str, client: Option<&KnownClient>) -> String {
    let Some(client) = client else {
        return message!(
            "session {session} (Menagerie never saw its client)",
            "会话 {session}（Menagerie 未见过其客户端）"
        );
    };
    let name = escape_invisible(&client.name());
    match client.user.as_deref().map(escape_invisible).filter(|user| *user != name) {
        Some(user) => message!("{name} (user {user})", "{name}（用户 {user}）"),
        None => name,
    }
}
