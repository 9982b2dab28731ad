use menagerie_model::{MyId, ensemble::log::KnownLine};

use super::{super::logs::LogMessages, server_fault};

pub const LOGS: LogMessages = LogMessages {
    title: "日志",
    member: "成员",
    all_members: "全部成员",
    level: "级别",
    levels: ["全部级别", "信息及以上", "警告和错误", "仅错误"],
    search: "搜索日志",
    probes: "包含健康检查",
    submit: "筛选",
    follow: "实时跟踪",
    download: "下载",
    order: "最新的在前",
    listed: "所列日志的时间分布",
    widen: "搜索全部日志",
    older: "更早的日志",
    newest: "最新日志",
    previous: "重启前",
    stalled: "无法加载新日志，正在重试。",
    none: "此时间范围内没有匹配的日志",
    none_detail: "Kubernetes 只保留现存 Pod 的近期日志。",
    unreadable: |pod| format!("无法读取 {pod} 的日志。"),
    last_lines: |pod| format!("{pod} 的最后几行日志"),
    show: "查看日志",
    explain,
};

fn explain(myid: MyId, line: &KnownLine) -> String {
    let explanation = match line {
        KnownLine::Fault(fault) => return format!("{}处理：{}", server_fault::fact(&[myid], fault), server_fault::advice(fault)),
        KnownLine::TooManyConnections => "某个地址的连接数已达 maxClientCnxns。请在“客户端”页排查连接泄漏，或调高上限。",
        KnownLine::SlowFsync => "磁盘过慢，写入在等待落盘。请为事务日志单独配置更快的存储卷。",
        KnownLine::PacketTooLarge => "数据包超过 jute.maxbuffer，或不符合 ZooKeeper 协议。请检查客户端发送的内容及其 TLS 设置。",
        KnownLine::SessionExpired => "客户端超时无响应，其临时 znode 已被删除。请检查它是否崩溃或长时间停顿。",
        KnownLine::PeerUnreachable => "无法连接另一个成员，对方启动期间属正常现象。若持续出现，请检查其 Pod、DNS 和网络策略。",
        KnownLine::ClientAhead => "客户端见过的数据比此成员的更新。若刚做过恢复或重建，请重启该客户端。",
        KnownLine::MajorityLost => "响应的 Follower 不足，Leader 已退位。请查看它们同一时间的日志。",
    };
    explanation.into()
}
