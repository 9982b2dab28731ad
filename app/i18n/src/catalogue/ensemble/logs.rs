use menagerie_model::{MyId, ensemble::log::KnownLine, ensemble::log::LogLevel};

use super::server_fault;
use crate::ensemble::logs::LogMessages;

pub const LOGS: LogMessages = LogMessages {
    title: text!("Logs", "日志"),
    member: text!("Member", "成员"),
    all_members: text!("All members", "全部成员"),
    level: text!("Level", "级别"),
    level_option: |level| match level {
        LogLevel::Debug => text!("All levels", "全部级别"),
        LogLevel::Info => text!("Info and above", "信息及以上"),
        LogLevel::Warn => text!("Warnings and errors", "警告和错误"),
        LogLevel::Error => text!("Errors", "仅错误"),
    },
    search: text!("Search the logs", "搜索日志"),
    probes: text!("Include health checks", "包含健康检查"),
    submit: text!("Filter", "筛选"),
    follow: text!("Follow", "实时跟踪"),
    download: text!("Download", "下载"),
    order: text!("Newest first", "最新的在前"),
    listed: text!("Times of the listed entries", "所列日志的时间分布"),
    widen: text!("Search the whole log", "搜索全部日志"),
    older: text!("Older entries", "更早的日志"),
    newest: text!("Newest entries", "最新日志"),
    previous: text!("before restart", "重启前"),
    stalled: text!("New entries can't be loaded. Retrying.", "无法加载新日志，正在重试。"),
    none: text!("No matching entries in this range", "此时间范围内没有匹配的日志"),
    none_detail: text!(
        "Kubernetes keeps only the recent logs of pods that still exist.",
        "Kubernetes 只保留现存 Pod 的近期日志。"
    ),
    unreadable: |pod| message!("The log of {pod} can't be read.", "无法读取 {pod} 的日志。"),
    last_lines: |pod| message!("Last lines of {pod}", "{pod} 的最后几行日志"),
    show: text!("Show log", "查看日志"),
    explain,
};

fn explain(myid: MyId, line: &KnownLine) -> String {
    let explanation = match line {
        KnownLine::Fault(fault) => {
            return message!(
                "{} Do: {}",
                "{}处理：{}",
                server_fault::fact(&[myid], fault),
                server_fault::advice(fault)
            );
        }
        KnownLine::TooManyConnections => {
            text!(
                "One address has reached maxClientCnxns. Look for a connection leak under Clients, \
                 or raise the limit.",
                "某个地址的连接数已达 maxClientCnxns。请在“客户端”页排查连接泄漏，或调高上限。"
            )
        }
        KnownLine::SlowFsync => text!(
            "The disk is slow, and writes wait for it. Give the transaction log a faster volume of \
             its own.",
            "磁盘过慢，写入在等待落盘。请为事务日志单独配置更快的存储卷。"
        ),
        KnownLine::PacketTooLarge => {
            text!(
                "A packet exceeds jute.maxbuffer, or isn't in ZooKeeper's protocol. Check what the \
                 client sends, and its TLS setting.",
                "数据包超过 jute.maxbuffer，或不符合 ZooKeeper 协议。请检查客户端发送的内容及其 \
                 TLS 设置。"
            )
        }
        KnownLine::SessionExpired => {
            text!(
                "A client was silent beyond its timeout and lost its ephemeral znodes. Check it \
                 for crashes and long pauses.",
                "客户端超时无响应，其临时 znode 已被删除。请检查它是否崩溃或长时间停顿。"
            )
        }
        KnownLine::PeerUnreachable => {
            text!(
                "Another member can't be reached, which is normal while it starts. If this lasts, \
                 check its pod, DNS and network policies.",
                "无法连接另一个成员，对方启动期间属正常现象。若持续出现，请检查其 Pod、DNS \
                 和网络策略。"
            )
        }
        KnownLine::ClientAhead => {
            text!(
                "A client has seen newer data than this member holds. If the ensemble was restored \
                 or recreated, restart the client.",
                "客户端见过的数据比此成员的更新。若刚做过恢复或重建，请重启该客户端。"
            )
        }
        KnownLine::MajorityLost => text!(
            "The leader stepped down because too few followers answered. Read their logs at this \
             time.",
            "响应的 Follower 不足，Leader 已退位。请查看它们同一时间的日志。"
        ),
    };
    explanation.into()
}
