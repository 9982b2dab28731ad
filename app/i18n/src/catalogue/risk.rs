//! Warnings for healthy ensembles, such as heap pressure, zxid rollover and open admin endpoints.

use menagerie_model::ensemble::finding::{Finding, SkippedBy};

use crate::number::bytes;

/// Describes a risk in a full sentence. Returns an empty string for other findings.
pub fn fact(finding: &Finding) -> String {
    match finding {
        Finding::HeapPressure { data_mb, heap_mb } => {
            message!(
                "Data uses about {data_mb} MiB of each member's {heap_mb} MiB heap, with the overhead per znode.",
                "每个成员的堆内存为 {heap_mb} MiB，数据连同每个 znode 的开销约占 {data_mb} MiB。"
            )
        }
        Finding::HeapAboveLimit { heap_mb, limit_mb } => message!(
            "The heap may grow to {heap_mb} MiB in a container limited to {limit_mb} MiB, so the kernel will kill members as they fill it.",
            "堆内存可增长到 {heap_mb} MiB，而容器的限制为 {limit_mb} MiB，成员用满后会被内核终止。"
        ),
        Finding::OomKilled { pod, at } => message!(
            "{pod} was OOMKilled at {}: it exceeded its memory limit.",
            "{pod} 于 {} 因超过内存限制而被终止（OOMKilled）。",
            at.format_utc()
        ),
        Finding::ZxidRollover { percent } => message!(
            "{percent}% of this epoch's transaction IDs are used. At 100% the leader steps down, and clients are disconnected during the election.",
            "当前 epoch 的事务 ID 已用 {percent}%。用尽时 Leader 会主动退出并触发重新选举，期间客户端会断开。"
        ),
        Finding::VolumeFills { pod, free_mb, per_day_mb, days } => {
            let time_left = count!(*days, ["day", "days"], ["天"]);
            let growth = bytes(per_day_mb * 1_000_000);
            let free = bytes(free_mb * 1_000_000);
            message!(
                "The volume of {pod} will be full within {time_left}: it grew by {growth} in the last day, and {free} are free.",
                "{pod} 的存储卷将在 {time_left}内写满：最近一天增长 {growth}，剩余 {free}。"
            )
        }
        Finding::ConnectionsNearLimit { pod, connections, limit } => {
            message!(
                "One address holds {connections} connections to {pod}, which refuses more than {limit} (maxClientCnxns).",
                "同一地址到 {pod} 的连接已有 {connections} 个，超过 {limit} 个（maxClientCnxns）会被拒绝。"
            )
        }
        Finding::CertificateExpiry { pod, at } => {
            message!("The TLS certificate of {pod} is valid only until {}.", "{pod} 的 TLS 证书有效期仅到 {}。", at.format_utc())
        }
        Finding::ClockDiffers { pod, seconds } => {
            message!(
                "The clock of {pod} is {} s {} Menagerie's.",
                "{pod} 的时钟比 Menagerie {1} {0} 秒。",
                seconds.abs(),
                if *seconds > 0 { text!("ahead of", "快") } else { text!("behind", "慢") }
            )
        }
        Finding::AclsSkipped { .. } => message!(
            "ACLs are not enforced (skipACL=yes): every client that reaches a member can read, change and delete all znodes.",
            "ACL 未生效（skipACL=yes）：能连上成员的客户端都可以读取、修改和删除所有 znode。"
        ),
        Finding::SnapshotsOpen { port } => message!(
            "The AdminServer (port {port}) accepts snapshot and restore: unless the ACL of / is closed, every client that reaches it can copy or replace all data.",
            "AdminServer（端口 {port}）开放了 snapshot 和 restore 命令：除非收紧 / 的 ACL，能访问该端口的客户端都可以复制或替换全部数据。"
        ),
        _ => String::new(),
    }
}

pub const fn advice(finding: &Finding) -> &'static str {
    match finding {
        Finding::HeapPressure { .. } => {
            text!(
                "raise the heap to more than three times the data. All members hold the same data, so they run out of memory together.",
                "把堆内存调到数据量的三倍以上。所有成员的数据相同，内存会同时耗尽。"
            )
        }
        Finding::HeapAboveLimit { .. } | Finding::OomKilled { .. } => {
            text!("raise the memory limit, or lower the heap to three quarters of it.", "调高内存限制，或把堆内存降到限制的四分之三。")
        }
        Finding::ZxidRollover { .. } => {
            text!("restart the leader off-peak; the election starts a new epoch.", "在业务低峰期重启 Leader；选举后会进入新的 epoch。")
        }
        Finding::VolumeFills { .. } => text!(
            "expand the volume, or turn on autopurge to remove old snapshots and logs.",
            "扩容存储卷，或开启 autopurge 清理旧的快照和日志。"
        ),
        Finding::ConnectionsNearLimit { .. } => {
            text!(
                "find the address under Clients; fix a client that leaks connections, or raise maxClientCnxns.",
                "在“客户端”页找到该地址；修复泄漏连接的客户端，或调大 maxClientCnxns。"
            )
        }
        Finding::CertificateExpiry { .. } => text!(
            "renew the certificate, then restart the members unless they reload it.",
            "续签证书；若成员不会自动重新加载，请随后重启。"
        ),
        Finding::ClockDiffers { .. } => {
            text!(
                "check time synchronization on both nodes; TTL znodes, certificates and the order of logs depend on it.",
                "检查两边节点的时间同步；TTL znode、证书和日志顺序都依赖时钟。"
            )
        }
        Finding::AclsSkipped { by: SkippedBy::Operator } => {
            text!(
                "restrict access to the client port, for example with a NetworkPolicy; the operator always sets skipACL.",
                "限制对客户端端口的访问，例如使用 NetworkPolicy；该 Operator 总是设置 skipACL。"
            )
        }
        Finding::AclsSkipped { by: SkippedBy::Settings } => {
            text!(
                "remove skipACL and restart the members, or restrict access to the client port.",
                "去掉 skipACL 并重启成员，或限制对客户端端口的访问。"
            )
        }
        Finding::SnapshotsOpen { .. } => {
            text!(
                "set admin.snapshot.enabled=false and admin.restore.enabled=false and restart the members, or restrict access to the port.",
                "设置 admin.snapshot.enabled=false 和 admin.restore.enabled=false 并重启成员，或限制对该端口的访问。"
            )
        }
        _ => "",
    }
}
