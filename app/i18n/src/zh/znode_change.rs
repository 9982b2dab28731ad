use menagerie_model::{
    audit::{AuditAction, AuditResult},
    znode::{
        ZnodePath,
        change::{Keeper, MAX_ZNODES, NoUndo, QuotaLimit, Written, ZnodeDeed, ZnodeFault, ZnodeMode, ZnodeObstacle},
    },
};

use super::{
    super::{number::thousands, znode_change::ZnodeChangeWords},
    problem::path_fault,
    znodes::bytes,
};

pub const ZNODE_CHANGE: ZnodeChangeWords = ZnodeChangeWords {
    open: |deed| match deed {
        ZnodeDeed::Create => "新建子节点",
        ZnodeDeed::Write => "编辑",
        ZnodeDeed::Acl => "编辑 ACL",
        ZnodeDeed::Quota => "编辑配额",
        ZnodeDeed::Copy => "复制",
        ZnodeDeed::Move => "移动或重命名",
        ZnodeDeed::Clear => "删除子节点",
        ZnodeDeed::Delete => "删除",
    },
    export: "连同其下内容导出",
    more: "更多操作",
    title: |deed, path| match deed {
        ZnodeDeed::Create => format!("在 {path} 下新建子节点"),
        ZnodeDeed::Write => format!("编辑 {path}"),
        ZnodeDeed::Acl => format!("编辑 {path} 的 ACL"),
        ZnodeDeed::Quota => format!("编辑 {path} 的配额"),
        ZnodeDeed::Copy => format!("复制 {path}"),
        ZnodeDeed::Move => format!("移动 {path}"),
        ZnodeDeed::Clear => format!("删除 {path} 的子节点"),
        ZnodeDeed::Delete => format!("删除 {path}"),
    },
    submit: |deed| match deed {
        ZnodeDeed::Create => "新建",
        ZnodeDeed::Write => "保存",
        ZnodeDeed::Acl => "保存 ACL",
        ZnodeDeed::Quota => "保存配额",
        ZnodeDeed::Copy => "复制",
        ZnodeDeed::Move => "移动",
        ZnodeDeed::Clear => "删除这一批",
        ZnodeDeed::Delete => "删除",
    },
    cancel: "取消",
    name: "名称",
    name_hint: |parent| format!("位于 {parent} 之下。"),
    options: "类型、存活时间、ACL",
    mode: "类型",
    mode_of: |mode| match mode {
        ZnodeMode::Persistent => "持久：一直保留到被删除",
        ZnodeMode::Sequential => "顺序：ZooKeeper 在名称后追加递增编号",
        ZnodeMode::Container => "容器：最后一个子节点删除后由 ZooKeeper 清理",
    },
    ttl: "存活时间（秒）",
    ttl_hint: "留空表示不限。否则在此时间内没有修改且没有子节点时，ZooKeeper 会将其删除。",
    data: "数据",
    written: "格式",
    written_as: |written| match written {
        Written::Text => "文本",
        Written::Json => "JSON，保存前校验",
        Written::Null => "文本，留空则为 null",
        Written::Hex => "十六进制",
    },
    most: |most| format!("受集群的 jute.maxbuffer 限制，默认 1 MB。最多 {}。", bytes(most)),
    file: "或上传文件",
    file_hint: "将取代上面的文本。",
    file_only: |all| format!("数据为 {}，无法在此编辑。请上传文件替换。", bytes(all)),
    acl: "ACL",
    acl_hint: "每行一条：scheme:id:权限，例如 sasl:kafka:cdrwa 或 world:anyone:r。",
    acl_of_parent: "留空则与父节点相同。",
    accept_lockout: "即使 Menagerie 因此无法访问，也保存此 ACL",
    to: "新路径",
    to_hint: "其父节点必须存在。",
    limit: |limit| match limit {
        QuotaLimit::Znodes => "znode 数超过此值时告警",
        QuotaLimit::Bytes => "字节数超过此值时告警",
        QuotaLimit::HardBytes => "字节数超过此值时拒绝写入",
        QuotaLimit::HardZnodes => "znode 数超过此值时拒绝写入",
    },
    limit_hint: |limit| match limit {
        QuotaLimit::Znodes => "包括该 znode 自身。告警写入服务器日志。",
        QuotaLimit::Bytes => "例如 10M。只计数据。",
        QuotaLimit::HardBytes | QuotaLimit::HardZnodes => "需要 ZooKeeper 3.7 或更高版本，并设置 enforceQuota=true。",
    },
    no_limits: "全部留空即可移除配额。",
    to_clear: |n| format!("还剩 {} 个子节点。", thousands(n)),
    batch: "每批数量",
    batch_hint: "子节点按名称顺序连同其下内容一起删除。临时节点和此后新建的子节点会保留。",
    below: "Znode",
    below_is: |below| {
        let ephemeral = if below.ephemeral == 0 { String::new() } else { format!("，其中 {} 个为临时节点", below.ephemeral) };
        format!("{} 个 znode，共 {}{ephemeral}", thousands(below.count), bytes(below.bytes))
    },
    below_more: |more| format!("另有 {} 个", thousands(more)),
    with_below: |deed, all| match deed {
        ZnodeDeed::Acl => format!("同时应用到其下全部 {} 个 znode", thousands(all)),
        _ => format!("删除全部 {} 个 znode", thousands(all)),
    },
    skips_ephemeral: |n| format!("将跳过 {} 个临时节点：副本没有对应的会话。", thousands(n)),
    kept: |keeper| match keeper {
        Keeper::Session => ["有客户端持有此 znode。", "它是临时节点，客户端在会话结束前一直依赖它。"],
        Keeper::Operator => ["此 znode 由 operator 维护。", "operator 依靠它管理集群。"],
    },
    kept_below: |n| [format!("其中 {n} 个 znode 由客户端持有。"), "它们是临时节点，客户端依赖它们，撤销也无法恢复。".into()],
    typed: |name| format!("输入“{name}”以确认"),
    undoable: "只要之后没有其他写入，即可撤销。",
    no_undo: |reason| ["此修改将无法撤销。", no_undo(reason)],
    counters_behind: |parents, more| {
        let more = if more == 0 { String::new() } else { format!("（另有 {more} 个）") };
        [
            format!("以下节点的顺序计数器将重新开始：{parents}{more}。"),
            "顺序节点的编号会被重复使用，这会破坏 ClickHouse、Kafka、BookKeeper 等程序。".into(),
        ]
    },
    conflict: |version| [format!("未保存：编辑期间已写入版本 {version}。"), "你的文本保留在下方。请对比后选择要保存的内容。".into()],
    theirs: "期间的修改",
    own: "你的修改与当前版本的差异",
    unknown_before: "开始编辑时的版本已不可知。",
    merge: "保存双方修改",
    discard: "放弃我的修改",
    changes: "修改记录",
    changes_note: "通过 Menagerie 对此处及其下所做的修改",
    changed: |action, result| {
        let done = match action {
            AuditAction::CreateZnode => "新建",
            AuditAction::WriteZnode => "编辑",
            AuditAction::SetZnodeAcl => "修改 ACL",
            AuditAction::SetZnodeQuota => "修改配额",
            AuditAction::CopyZnode => "复制",
            AuditAction::MoveZnode => "移动",
            AuditAction::DeleteZnode => "删除",
            AuditAction::ImportZnodes => "导入",
            _ => "撤销",
        };
        match result {
            AuditResult::Done => done.into(),
            AuditResult::Started => format!("{done}：进行中，或结果未知"),
            AuditResult::Refused | AuditResult::Failed => format!("{done}：失败"),
        }
    },
    undo: "撤销",
    undone: "已撤销",
    by: |name| format!("操作人 {name}"),
};

const fn no_undo(reason: NoUndo) -> &'static str {
    match reason {
        NoUndo::TooLarge => "撤销最多保存 5,000 个 znode、4 MB 数据。如可能还需要，请先导出。",
        NoUndo::Secret => "该路径被配置为机密，其数据不会被保存。",
        NoUndo::Unreadable => "ACL 使 Menagerie 无法读取数据或摘要。",
        NoUndo::NothingDeleted => "这些节点已先被客户端删除或修改，没有需要恢复的内容。",
        NoUndo::Ephemeral => "临时节点无法恢复。",
    }
}

pub fn obstacle(path: &ZnodePath, obstacle: ZnodeObstacle) -> (String, String) {
    let so = |what: String, so: &str| (what, so.to_owned());
    match obstacle {
        ZnodeObstacle::Changed { version } => so(format!("{path} 现在的版本为 {version}。"), "请重新加载后再次修改。"),
        ZnodeObstacle::Recreated => so(format!("{path} 在读取之后已被删除并重新创建。"), "请重新打开并查看。"),
        ZnodeObstacle::Exists => so(format!("{path} 已存在。"), "请换一个名称。"),
        ZnodeObstacle::NoParent => so(format!("{path} 没有父节点。"), "请先创建父节点。"),
        ZnodeObstacle::EphemeralParent => so(format!("无法创建 {path}。"), "其父节点是临时节点，不能有子节点。"),
        ZnodeObstacle::NotEmpty { children } => {
            so(format!("{path} 有 {} 个子节点。", thousands(children)), "请连同其下内容一起删除，或不删除。")
        }
        ZnodeObstacle::Others { count } => so(format!("未做任何修改：{path} 现有 {} 个 znode。", thousands(count)), "请查看后再次确认。"),
        ZnodeObstacle::TooMany { most } => so(
            format!("{path} 超过 {} 个 znode。", thousands(most)),
            "请分批修改。如要删除，请先使用“删除子节点”或 menagerie znodes clear。",
        ),
        ZnodeObstacle::TooManyBytes { most } => so(format!("{path} 的内容超过 {}。", bytes(most)), "请分批修改，或先导出再导入。"),
        ZnodeObstacle::Reserved => so(format!("{path} 为保留路径。"), "/zookeeper 之下是 ZooKeeper 自己的记录。"),
        ZnodeObstacle::Within => so(format!("{path} 位于该 znode 之内。"), "请选择其外部的路径。"),
        ZnodeObstacle::Kept { by: Keeper::Session } => so(format!("有客户端持有 {path}。"), "请输入其名称以确认。"),
        ZnodeObstacle::Kept { by: Keeper::Operator } => so(format!("{path} 由 operator 维护。"), "请输入其名称以确认。"),
        ZnodeObstacle::Unconfirmed => so(format!("这将删除 {path} 的子节点。"), "请输入其名称以确认。"),
        ZnodeObstacle::NothingToClear { skipped: 0 } => so(format!("{path} 没有子节点。"), "未删除任何内容。"),
        ZnodeObstacle::NothingToClear { skipped } => so(
            format!("{path} 的 {} 个子节点无法这样删除。", thousands(skipped)),
            "它们是新建的，或包含临时、不可读或过多的 znode。请逐个处理。",
        ),
        ZnodeObstacle::BadAcl => so(format!("ZooKeeper 拒绝了 {path} 的 ACL。"), "请检查服务器是否支持其中的 scheme。"),
        ZnodeObstacle::HiddenAcl => so(
            format!("无法完整读取 {path} 的 ACL。"),
            "Menagerie 在该处没有 ADMIN 权限，摘要被隐藏。如要导入，请提供替代 ACL（--substitute-acl）。",
        ),
        ZnodeObstacle::LocksOut => so(
            format!("此 ACL 可能使 Menagerie 无法再访问 {path}。"),
            "没有 READ 和 ADMIN 权限就无法撤销。请为其凭据添加条目，或在下方确认。",
        ),
        ZnodeObstacle::Quota => so(format!("配额不允许修改 {path}。"), "请提高配额，或先删除部分内容。"),
        ZnodeObstacle::HasQuota => so(format!("{path} 已有配额。"), "ZooKeeper 在同一分支上只允许一个配额。请修改或移除它。"),
        ZnodeObstacle::NoQuota => so(format!("{path} 没有配额。"), "请填写限额以设置配额。"),
        ZnodeObstacle::ReadOnly => so("集群没有法定人数。".into(), "恢复之前无法写入。"),
        ZnodeObstacle::NotOffered => {
            so(format!("集群无法以这种方式创建 {path}。"), "容器节点需要 ZooKeeper 3.5，存活时间需要 extendedTypesEnabled=true。")
        }
        ZnodeObstacle::NotKept => so("此修改无法撤销。".into(), "之前的数据过大、被配置为机密、已超过 30 天，或无法读取。"),
        ZnodeObstacle::NoUndo(reason) => so(format!("未做任何修改：无法保存撤销所需的数据。{}", no_undo(reason)), "如要继续，请再次确认。"),
        ZnodeObstacle::NotCompleted => so("此修改无法撤销。".into(), "它已失败，或结果未知。"),
        ZnodeObstacle::Superseded => so(format!("{path} 之后又被修改过。"), "请直接编辑。"),
        ZnodeObstacle::Partly { done, all } => so(
            format!("已停止：{} 个 znode 中已修改 {} 个。", thousands(all), thousands(done)),
            "下一个已被他人修改，或被其 ACL 拒绝。可以撤销已完成的部分。",
        ),
        ZnodeObstacle::CountersBehind { more } => {
            let [what, so] = (ZNODE_CHANGE.counters_behind)(path.as_str(), more);
            (format!("修改已完成。{what}"), so)
        }
        ZnodeObstacle::Unknown => so(format!("修改 {path} 时连接中断。"), "请在半分钟后重新加载以确认修改是否生效。"),
    }
}

pub fn fault(wrong: &ZnodeFault) -> String {
    match wrong {
        ZnodeFault::Path(fault) => path_fault(*fault),
        ZnodeFault::Json { line, column } => format!("第 {line} 行第 {column} 列不是有效的 JSON。"),
        ZnodeFault::Hex => "请输入成对的十六进制数字。".into(),
        ZnodeFault::BatchSize => format!("请输入 1 到 {MAX_ZNODES} 之间的数字。"),
        ZnodeFault::Base64 => "不是有效的 base64。".into(),
        ZnodeFault::Acl { entry } => format!("“{entry}”不是 ACL 条目。请写 scheme:id:权限，例如 world:anyone:cdrwa。"),
        ZnodeFault::NotADigest => {
            "digest 条目需要哈希值而不是密码：digest:USER:HASH:cdrwa。计算方法：printf %s USER:PASSWORD | openssl sha1 -binary | base64"
                .into()
        }
        ZnodeFault::Line { line, fault: None } => format!("第 {line} 行不是导出的 znode。"),
        ZnodeFault::Line { line, fault: Some(why) } => format!("第 {line} 行：{}", fault(why)),
        ZnodeFault::Entry { number, fault: why } => format!("第 {number} 项：{}", fault(why)),
        ZnodeFault::File(why) => super::znode_import::file_fault(why),
        ZnodeFault::AboveMaxBuffer { path, bytes: all } => {
            format!("{path} 有 {}，超过了集群的 jute.maxbuffer。请在所有成员和客户端上调高该值。", bytes(*all))
        }
        ZnodeFault::TooLong { bytes: all, most } => format!("{} 过大。上限为 {}。", bytes(*all), bytes(*most)),
    }
}
