use menagerie_model::{
    ensemble::writes::{GapCause, WriteKind},
    znodes::escape_invisible,
};
use menagerie_view::ensemble::writes::{WriteSource, Writer};

use super::clients::known_client;
use crate::{
    ensemble::writes::CountColumns, ensemble::writes::TableLabels, ensemble::writes::WriteMessages,
    number::thousands,
};

pub const WRITES: WriteMessages = WriteMessages {
    title: text!("Writes", "写入"),
    open: text!("Who wrote what", "谁写了什么"),
    from: text!("From", "开始"),
    to: text!("To", "结束"),
    from_hint: text!(
        "A time in UTC, or an age such as 12h. By default, one hour is shown.",
        "UTC 时间，或距今时长（如 12h）。默认显示一小时。"
    ),
    to_hint: text!("If it is empty, the period ends now.", "留空表示现在。"),
    period: |from, to| message!("{} to {}", "{} 至 {}", from.format_utc(), to.format_utc()),
    reading: |at| {
        message!(
            "The logs are being read. These figures reach {}.",
            "正在读取日志，当前数据截至 {}。",
            at.format_utc()
        )
    },
    gap: |gap| {
        message!(
            "Writes from {} to {} aren't counted.",
            "{} 至 {} 的写入未计入。",
            gap.from.format_utc(),
            gap.to.format_utc()
        )
    },
    gap_advice: |gap| match gap.cause {
        GapCause::NoLog => text!(
            "The member's logs don't cover that time. Ship the logs to keep them longer.",
            "成员的日志未覆盖这段时间。归档日志可以保留更久。"
        ),
        GapCause::NoPermission => text!(
            "They aren't shipped. To read the members' logs, bind the role menagerie-files.",
            "这些日志尚未归档。要读取成员的日志，请绑定角色 menagerie-files。"
        ),
        GapCause::NoMember => text!(
            "They aren't shipped, and no member serves and reports its dataDir (the AdminServer or \
             the command conf).",
            "这些日志尚未归档，且没有正在服务并报告 dataDir 的成员（需要 AdminServer 或命令 \
             conf）。"
        ),
        GapCause::Unreadable => {
            text!(
                "The members' logs couldn't be read. Menagerie's log says why.",
                "无法读取成员的日志，原因见 Menagerie 的日志。"
            )
        }
    },
    cut: text!(
        "There were too many paths and sessions to keep them all.",
        "路径和会话过多，无法全部保留。"
    ),
    cut_advice: text!(
        "Figures below the root may be too low. A shorter period has fewer.",
        "根节点以下的数字可能偏低。缩短时间段可减少其数量。"
    ),
    none: text!("No writes", "没有写入"),
    none_detail: text!(
        "The logs that were read have none here that you may see.",
        "已读取的日志中，此处没有你有权查看的写入。"
    ),
    by_path: TableLabels {
        title: text!("By path", "按路径"), first_column: text!("Path", "路径")
    },
    by_client: TableLabels {
        title: text!("By client", "按客户端"),
        first_column: text!("Client", "客户端"),
    },
    by_kind: TableLabels {
        title: text!("By kind", "按类型"), first_column: text!("Kind", "类型")
    },
    columns: CountColumns {
        writes: text!("Writes", "写入次数"),
        bytes: text!("Written", "写入字节"),
    },
    example: |name| message!("many names, such as {name}", "多个名称，例如 {name}"),
    other_paths: text!("This znode, and children that aren't listed", "此 znode 及未列出的子节点"),
    failed: text!(
        "Failed requests, which are logged without a path",
        "失败的请求（日志中不含路径）"
    ),
    hidden: text!(
        "Only an administrator sees the names below a pattern, or below a znode that you can't \
         list now.",
        "只有管理员能查看名称模式之下、或你目前无法列出的 znode 之下的名称。"
    ),
    other_writers: text!("Clients that aren't listed", "未列出的客户端"),
    source: |source| match source {
        WriteSource::Client(name) => escape_invisible(name),
        WriteSource::ZooKeeper => message!("ZooKeeper itself", "ZooKeeper 自身"),
        WriteSource::Unseen => {
            message!(
                "Sessions whose client Menagerie never saw, as with very short ones",
                "Menagerie 未见过其客户端的会话（如极短的会话）"
            )
        }
    },
    sessions,
    kind: |kind| match kind {
        WriteKind::Create => text!("Created", "创建"),
        WriteKind::SetData => text!("Data set", "修改数据"),
        WriteKind::Delete => text!("Deleted", "删除"),
        WriteKind::SetAcl => text!("ACL changed", "修改 ACL"),
        WriteKind::Failed => text!("Failed", "失败"),
    },
};

fn sessions(writer: &Writer) -> String {
    let session = &writer.main_session;
    let main = match &writer.main_client {
        _ if writer.source == WriteSource::ZooKeeper => {
            return message!("empty containers and expired znodes", "空容器节点和过期的 znode");
        }
        Some(client) => format!("{} · {session}", known_client(session, Some(client))),
        None => session.clone(),
    };
    if writer.sessions == 1 {
        return main;
    }
    message!(
        "{} sessions; most by {main}",
        "{} 个会话；写入最多的是 {main}",
        thousands(writer.sessions)
    )
}
