pub(super) mod blocker;
pub(super) mod change;
pub(super) mod clear;
pub(super) mod compare;
pub(super) mod import;
pub(super) mod input_error;
pub(super) mod search;
pub(super) mod usage;
use menagerie_model::znodes::DataFormat;
use menagerie_view::znodes::{DisplayMode, explorer::ChildColumn, page::QueueKind};

use super::{count, list};
use crate::{
    Explained,
    number::{self, thousands},
    znodes::QueueLabels,
    znodes::{ZnodeMessages, was_changed},
};

pub const ZNODES: ZnodeMessages = ZnodeMessages {
    title: text!("Znodes", "Znode 浏览"),
    path: text!("Znode path", "Znode 路径"),
    open_path: text!("Open a path, or search", "打开路径或搜索"),
    submit: text!("Open", "打开"),
    tree: text!("Tree", "目录树"),
    range: |from, to, total| {
        message!("{}–{} of {}", "{}–{}，共 {}", thousands(from), thousands(to), thousands(total))
    },
    next: |n| message!("Next {}", "后 {} 个", thousands(n)),
    previous: |n| message!("Previous {}", "前 {} 个", thousands(n)),
    prefix: text!("Names that start with", "名称前缀"),
    read_via: |member, names| match names {
        [] => message!("via {member}", "经 {member} 读取"),
        names => message!("via {member}, as {}", "以 {} 的身份经 {member} 读取", list(names)),
    },
    read_at: text!("Read", "读取于"),
    persistent: text!("persistent", "持久节点"),
    ephemeral: text!("ephemeral", "临时节点"),
    version: |n| message!("version {n}", "版本 {n}"),
    data: text!("Data", "数据"),
    show_as: text!("Show data as", "数据显示方式"),
    form: |form| match form {
        DisplayMode::Decoded => text!("Decoded", "解码"),
        DisplayMode::Json => text!("JSON", "JSON"),
        DisplayMode::Text => text!("Text", "文本"),
        DisplayMode::Hex => text!("Hex", "十六进制"),
        DisplayMode::Raw => text!("Stored bytes", "原始字节"),
    },
    format: |format| match format {
        DataFormat::Hbase => text!("HBase", "HBase"),
        DataFormat::Hadoop => text!("Hadoop", "Hadoop"),
        DataFormat::Bookkeeper => text!("BookKeeper", "BookKeeper"),
        DataFormat::Pulsar => text!("Pulsar", "Pulsar"),
        DataFormat::Kafka => text!("Kafka", "Kafka"),
        DataFormat::Solr => text!("Solr", "Solr"),
        DataFormat::Clickhouse => text!("ClickHouse", "ClickHouse"),
        DataFormat::Nifi => text!("NiFi", "NiFi"),
        DataFormat::Curator => text!("Curator", "Curator"),
        DataFormat::Flink => text!("Flink", "Flink"),
        DataFormat::Druid => text!("Druid", "Druid"),
        DataFormat::Helix => text!("Helix", "Helix"),
        DataFormat::Xml => text!("XML", "XML"),
        DataFormat::Properties => text!("Java properties", "Java 属性"),
        DataFormat::Java => text!("Java object", "Java 对象"),
        DataFormat::Protobuf => text!("Protocol Buffers", "Protocol Buffers"),
        DataFormat::Url => text!("URL", "URL"),
        DataFormat::UrlName => text!("URL in name", "名称中的 URL"),
        DataFormat::Time => text!("Time", "时间"),
        DataFormat::Number => text!("Number", "数字"),
    },
    bytes,
    truncated: |visible, total| {
        message!("The first {} of {}", "{1} 中的前 {0}", bytes(visible), bytes(total))
    },
    download: text!("Download", "下载"),
    no_data: text!("No data: 0 bytes.", "没有数据：0 字节。"),
    null_data: text!("No data: null.", "没有数据：null。"),
    denied: text!(
        "The ACL doesn't allow Menagerie to read the data.",
        "ACL 不允许 Menagerie 读取数据。"
    ),
    holder: text!("Who holds it", "持有者"),
    holder_note: text!("deleted when the session ends", "会话结束时消失"),
    session: text!("Session", "会话"),
    queue: |kind| match kind {
        QueueKind::Lock => {
            QueueLabels { title: text!("Lock", "锁"), first: text!("Holder", "持有者") }
        }
        QueueKind::Election => QueueLabels {
            title: text!("Leader election", "Leader 选举"),
            first: text!("Leader", "Leader"),
        },
    },
    waiting: text!("Waiting", "等待中"),
    joined: text!("joined", "加入于"),
    more_waiting: |n| message!("{} more waiting", "另有 {} 个在等待", thousands(n)),
    quota: text!("Quota", "配额"),
    quota_path: |path| message!("of {path}", "属于 {path}"),
    quota_znodes: text!("znodes", "znode 数"),
    quota_bytes: text!("bytes", "字节数"),
    quota_used: |used, soft_limit, hard_limit| {
        let limit = |limit: Option<String>, effect: &str| {
            limit.map(|limit| message!("{effect} above {limit}", "超过 {limit} 时{effect}"))
        };
        let limits: Vec<String> = [
            limit(soft_limit, text!("warns", "告警")),
            limit(hard_limit, text!("rejects writes", "拒绝写入")),
        ]
        .into_iter()
        .flatten()
        .collect();
        if limits.is_empty() {
            used
        } else {
            message!("{used}, {}", "{used}，{}", limits.join(text!(", ", "，")))
        }
    },
    deleted: text!("This znode was deleted.", "此 znode 已被删除。"),
    history: text!("History", "历史"),
    show_history: text!("Show its history", "查看其历史"),
    changed_mark: text!("changed", "已变化"),
    bookmarks: text!("Bookmarks", "书签"),
    bookmark: text!("Bookmark this znode", "为此 znode 添加书签"),
    unbookmark: |path| message!("Remove bookmark {path}", "移除书签 {path}"),
    stat: text!("Stat", "状态 Stat"),
    created: text!("created", "创建"),
    changed: text!("changed", "修改"),
    never: text!("never", "从未"),
    size: text!("size", "大小"),
    child_count: text!("children", "子节点"),
    next_sequence: text!("next sequence", "下一个序号"),
    was_changed,
    acl: text!("ACL", "权限 ACL"),
    acl_caption: |version| {
        message!("Access control list, version {version}", "访问控制列表，版本 {version}")
    },
    acl_denied: text!(
        "Can't be read without READ or ADMIN permission.",
        "无法读取：没有 READ 或 ADMIN 权限。"
    ),
    acl_skipped: Explained {
        title: text!("Not enforced.", "未生效。"),
        detail: text!(
            "This ensemble skips ACL checks (skipACL=yes): every client can read, change and \
             delete this znode.",
            "此集群不检查 ACL（skipACL=yes）：任何客户端都可以读取、修改和删除此 znode。"
        ),
    },
    identity: text!("Who", "谁"),
    permissions: [
        ("R", text!("read", "读")),
        ("W", text!("write", "写")),
        ("C", text!("create", "创建")),
        ("D", text!("delete", "删除")),
        ("A", text!("admin", "管理")),
    ],
    yes: text!("yes", "有"),
    no: text!("no", "无"),
    no_children: text!("No children.", "没有子节点。"),
    no_match: |prefix| {
        message!("No child starts with “{prefix}”.", "没有以“{prefix}”开头的子节点。")
    },
    children: text!("Children", "子节点"),
    column: |column| match column {
        ChildColumn::Name => text!("Name", "名称"),
        ChildColumn::Size => text!("Size", "大小"),
        ChildColumn::Version => text!("Version", "版本"),
        ChildColumn::Modified => text!("Modified", "修改时间"),
        ChildColumn::Owner => text!("Owner", "所属会话"),
    },
    filter: text!("Filter by prefix", "按前缀筛选"),
    sorted: text!("Sorted", "排序于"),
    sort_again: text!("Sort again", "重新排序"),
    unsorted: Explained {
        title: text!("Sorted by name instead.", "已改为按名称排序。"),
        detail: text!(
            "Reading all children took too long. Filter by a prefix to sort fewer.",
            "读取全部子节点耗时过长。请先按前缀筛选，再排序。"
        ),
    },
    unlisted: text!(
        "Too many to list, or hidden by the ACL.",
        "子节点过多或被 ACL 隐藏，无法列出。"
    ),
    unreadable: text!("Deleted, or hidden by its ACL", "已删除，或被 ACL 隐藏"),
    loading: text!("Loading…", "正在加载…"),
    row_gone: text!("That row is gone. Choose another.", "该行已不存在，请重新选择。"),
    stalled: text!("Updates have stopped. Retrying…", "更新已中断，正在重试…"),
    open_ancestor: |path| message!("Open {path}", "打开 {path}"),
    selected: |n| message!("{} selected", "已选择 {}", count::znodes(n)),
    selection_limit: |n| {
        message!(
            "Select at most {n} nearby rows, or use Delete children.",
            "最多可选择邻近的 {n} 行；如需更多，请删除全部子节点。"
        )
    },
    menu: text!("Znode menu", "Znode 菜单"),
    copy_path: text!("Copy path", "复制路径"),
    collapse_all: text!("Collapse all", "全部折叠"),
};

/// Formats a size: `214 bytes`, `9.1 MB`.
pub fn bytes(value: u64) -> String {
    if value < 1_000 { count!(value, ["byte", "bytes"], ["字节"]) } else { number::bytes(value) }
}
