use menagerie_model::{
    audit::{AuditAction, AuditResult},
    requests::direct_change,
    znodes::{
        AclPermission, ZnodePath,
        change::{MAX_ZNODES, NoUndo, QuotaLimit, ZnodeBlocker, ZnodeInputError, ZnodeMode, ZnodeOwner},
    },
};
use menagerie_view::znodes::change::{action::ZnodeAction, form::InputFormat};

use super::{
    super::{number::thousands, znode_change::ZnodeChangeMessages},
    problem::path_error,
    znodes::bytes,
};

pub const ZNODE_CHANGE: ZnodeChangeMessages = ZnodeChangeMessages {
    open: |action| match action {
        ZnodeAction::Create => "新建子节点",
        ZnodeAction::Write => "编辑",
        ZnodeAction::Acl => "编辑 ACL",
        ZnodeAction::Quota => "编辑配额",
        ZnodeAction::Copy => "复制",
        ZnodeAction::Move => "移动或重命名",
        ZnodeAction::Clear => "删除子节点",
        ZnodeAction::Delete => "删除",
    },
    export: "连同其下内容导出",
    more: "更多操作",
    title: |action, path| match action {
        ZnodeAction::Create => format!("在 {path} 下新建子节点"),
        ZnodeAction::Write => format!("编辑 {path}"),
        ZnodeAction::Acl => format!("编辑 {path} 的 ACL"),
        ZnodeAction::Quota => format!("编辑 {path} 的配额"),
        ZnodeAction::Copy => format!("复制 {path}"),
        ZnodeAction::Move => format!("移动 {path}"),
        ZnodeAction::Clear => format!("删除 {path} 的子节点"),
        ZnodeAction::Delete => format!("删除 {path}"),
    },
    submit: |action| match action {
        ZnodeAction::Create => "新建",
        ZnodeAction::Write => "保存",
        ZnodeAction::Acl => "保存 ACL",
        ZnodeAction::Quota => "保存配额",
        ZnodeAction::Copy => "复制",
        ZnodeAction::Move => "移动",
        ZnodeAction::Clear => "删除这一批",
        ZnodeAction::Delete => "删除",
    },
    cancel: "取消",
    name: "名称",
    name_hint: |parent| format!("位于 {parent} 之下。"),
    options: "类型、存活时间、ACL",
    mode: "类型",
    mode_label: |mode| match mode {
        ZnodeMode::Persistent => "持久：一直保留到被删除",
        ZnodeMode::Sequential => "顺序：ZooKeeper 在名称后追加递增编号",
        ZnodeMode::Container => "容器：最后一个子节点删除后由 ZooKeeper 清理",
    },
    ttl: "存活时间（秒）",
    ttl_hint: "留空表示不限。否则在此时间内没有修改且没有子节点时，ZooKeeper 会将其删除。",
    data: "数据",
    format: "格式",
    format_label: |format| match format {
        InputFormat::Text => "文本",
        InputFormat::Json => "JSON，保存前校验",
        InputFormat::Null => "文本，留空则为 null",
        InputFormat::Hex => "十六进制",
    },
    size_limit: |max| format!("受集群的 jute.maxbuffer 限制，默认 1 MB。最多 {}。", bytes(max)),
    file: "或上传文件",
    file_hint: "将取代上面的文本。",
    file_only: |total| format!("数据为 {}，无法在此编辑。请上传文件替换。", bytes(total)),
    acl: "ACL",
    acl_hint: "每行一条：scheme:id:权限，例如 sasl:kafka:cdrwa 或 world:anyone:r。",
    inherit_acl_hint: "留空则与父节点相同。",
    accept_lockout: "即使 Menagerie 因此无法访问，也保存此 ACL",
    destination: "新路径",
    destination_hint: "其父节点必须存在。",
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
    children_left: |n| format!("还剩 {} 个子节点。", thousands(n)),
    batch: "每批数量",
    batch_hint: "子节点按名称顺序连同其下内容一起删除。临时节点和此后新建的子节点会保留。",
    subtree: "Znode",
    subtree_summary: |subtree| {
        let ephemeral = if subtree.ephemeral == 0 { String::new() } else { format!("，其中 {} 个为临时节点", subtree.ephemeral) };
        format!("{} 个 znode，共 {}{ephemeral}", thousands(subtree.count), bytes(subtree.bytes))
    },
    subtree_more: |more| format!("另有 {} 个", thousands(more)),
    subtree_refused: "只能设置此 znode 的 ACL，无法应用到其子树。",
    recursive: |action, total| match action {
        ZnodeAction::Acl => format!("同时应用到其下全部 {} 个 znode", thousands(total)),
        _ => format!("删除全部 {} 个 znode", thousands(total)),
    },
    skips_ephemeral: |n| format!("将跳过 {} 个临时节点：副本没有对应的会话。", thousands(n)),
    owner_warning: |owner| match owner {
        ZnodeOwner::Session => ["有客户端持有此 znode。", "它是临时节点，客户端在会话结束前一直依赖它。"],
        ZnodeOwner::Operator => ["此 znode 由 operator 维护。", "operator 依靠它管理集群。"],
    },
    ephemeral_warning: |n| [format!("其中 {n} 个 znode 由客户端持有。"), "它们是临时节点，客户端依赖它们，一旦删除便无法恢复。".into()],
    confirm_name: |name| format!("输入“{name}”以确认"),
    undoable: "只要之后没有其他写入，即可撤销。",
    no_undo: |reason| ["此修改将无法撤销。", no_undo(reason)],
    counters_reset: |parents, more| {
        let more = if more == 0 { String::new() } else { format!("（另有 {more} 个）") };
        [
            format!("以下节点的顺序计数器将重新开始：{parents}{more}。"),
            "顺序节点的编号会被重复使用，这会破坏 ClickHouse、Kafka、BookKeeper 等程序。".into(),
        ]
    },
    conflict: |version| [format!("未保存：编辑期间已写入版本 {version}。"), "你的文本保留在下方。请对比后选择要保存的内容。".into()],
    their_change: "期间的修改",
    your_change: "你的修改与当前版本的差异",
    base_unknown: "开始编辑时的版本已不可知。",
    merge: "保存双方修改",
    discard: "放弃我的修改",
    changes: "修改记录",
    changes_note: "通过 Menagerie 对此处及其下所做的修改",
    change_label: |action, result| {
        let label = match action {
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
            AuditResult::Done => label.into(),
            AuditResult::Started => format!("{label}：进行中，或结果未知"),
            AuditResult::Refused | AuditResult::Failed => format!("{label}：失败"),
        }
    },
    undo: "撤销",
    undone: "已撤销",
    by: |name| format!("操作人 {name}"),
    masked_digest_hint: "显示为 user:x 的 digest 会保留原密码。",
    entry: |number| format!("第 {number} 条"),
    scheme: "认证方式",
    add_entry: "添加条目",
    remove_entry: "移除条目",
    delete_selection: "删除所选节点",
    progress: "进度",
    edit_in_form: "替换数据或上传文件",
    editor_not_loaded: "无法加载编辑器。",
    editing_version: |version| format!("正在编辑版本 {version}"),
    review: "查看修改",
    confirm_discard: "放弃未保存的修改吗？",
    unsaved: "未保存的修改：",
    your_edit: "你的修改",
    unchanged: "数据没有变化。保存会将相同的字节写为新版本。",
    overwrite: "覆盖对方的修改",
    deleted_meanwhile: ["此节点在编辑期间已被删除。", "可以用你的文本将其重新创建为持久节点，ACL 与父节点相同。"],
    stale_advice: "此节点在对话框打开期间发生了变化。你的输入已保留。",
    current_values: "当前值",
    accept_stale: "已知晓对方的修改，仍然继续",
    sign_in_advice: "你的输入已保留。请在新标签页中登录后重试。",
    no_reply: ["Menagerie 没有响应。", "修改可能已生效。重试前请先检查节点。"],
    requested: |n| format!("已提交 {n} 个申请，尚未做任何修改。"),
    dismiss: "关闭提示",
    done: |action, path| match action {
        Some(ZnodeAction::Create) => format!("已创建 {path}"),
        Some(ZnodeAction::Write) => format!("已保存 {path}"),
        Some(ZnodeAction::Acl) => format!("已保存 {path} 的 ACL"),
        Some(ZnodeAction::Quota) => format!("已保存 {path} 的配额"),
        Some(ZnodeAction::Copy) => format!("已复制到 {path}"),
        Some(ZnodeAction::Move) => format!("已移动到 {path}"),
        Some(ZnodeAction::Clear) => format!("已删除 {path} 的一批子节点"),
        Some(ZnodeAction::Delete) => format!("已删除 {path}"),
        None => format!("已撤销对 {path} 的修改"),
    },
    editor_phrases: [
        "语法",
        "文本",
        "十六进制",
        "格式化",
        "第 $1 行第 $2 列：$3",
        "语法错误",
        "结束标签缺失或不匹配",
        "键重复",
        "Unicode 转义无效",
        "请输入成对的十六进制数字",
        "嵌套过深，无法检查",
        "另有 $ 行",
        "$ 行未修改",
        "控制字符",
        "已删除所选内容",
        "查找",
        "替换为",
        "下一个",
        "上一个",
        "区分大小写",
        "正则表达式",
        "全词匹配",
        "替换",
        "全部替换",
        "关闭",
        "当前匹配",
        "所在行",
        "已替换 $ 处",
        "已替换第 $ 行的匹配",
        "跳转到行",
        "跳转",
    ],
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

pub fn blocker(path: &ZnodePath, blocker: ZnodeBlocker) -> (String, String) {
    let advice = |message: String, advice: &str| (message, advice.to_owned());
    match blocker {
        ZnodeBlocker::Changed { version } => advice(format!("{path} 现在的版本为 {version}。"), "请重新加载后再次修改。"),
        ZnodeBlocker::Recreated => advice(format!("{path} 在读取之后已被删除并重新创建。"), "请重新打开并查看。"),
        ZnodeBlocker::Deleted => advice(format!("{path} 在申请之后已被删除。"), "请查看后重新申请。"),
        ZnodeBlocker::Exists => advice(format!("{path} 已存在。"), "请换一个名称。"),
        ZnodeBlocker::NoParent => advice(format!("{path} 没有父节点。"), "请先创建父节点。"),
        ZnodeBlocker::EphemeralParent => advice(format!("无法创建 {path}。"), "其父节点是临时节点，不能有子节点。"),
        ZnodeBlocker::NotEmpty { children } => {
            advice(format!("{path} 有 {} 个子节点。", thousands(children)), "请连同其下内容一起删除，或不删除。")
        }
        ZnodeBlocker::CountChanged { count } => {
            advice(format!("未做任何修改：{path} 现有 {} 个 znode。", thousands(count)), "请查看后再次确认。")
        }
        ZnodeBlocker::TooMany { max } => advice(
            format!("{path} 超过 {} 个 znode。", thousands(max)),
            "请分批修改。如要删除，请先使用“删除子节点”或 menagerie znodes clear。",
        ),
        ZnodeBlocker::TooManyBytes { max } => advice(format!("{path} 的内容超过 {}。", bytes(max)), "请分批修改，或先导出再导入。"),
        ZnodeBlocker::Reserved => advice(format!("{path} 为保留路径。"), "/zookeeper 之下是 ZooKeeper 自己的记录。"),
        ZnodeBlocker::IntoOwnSubtree => advice(format!("{path} 位于该 znode 之内。"), "请选择其外部的路径。"),
        ZnodeBlocker::Owned { by: ZnodeOwner::Session } => advice(format!("有客户端持有 {path}。"), "请输入其名称以确认。"),
        ZnodeBlocker::Owned { by: ZnodeOwner::Operator } => advice(format!("{path} 由 operator 维护。"), "请输入其名称以确认。"),
        ZnodeBlocker::Unconfirmed => advice(format!("这将删除 {path} 的子节点。"), "请输入其名称以确认。"),
        ZnodeBlocker::NothingToClear { skipped: 0 } => advice(format!("{path} 没有子节点。"), "未删除任何内容。"),
        ZnodeBlocker::NothingToClear { skipped } => advice(
            format!("{path} 的 {} 个子节点无法这样删除。", thousands(skipped)),
            "它们是新建的，或包含临时、不可读或过多的 znode。请逐个处理。",
        ),
        ZnodeBlocker::BadAcl => advice(format!("ZooKeeper 拒绝了 {path} 的 ACL。"), "请检查服务器是否支持其中的 scheme。"),
        ZnodeBlocker::HiddenAcl => advice(
            format!("无法完整读取 {path} 的 ACL。"),
            "Menagerie 在该处没有 ADMIN 权限，摘要被隐藏。如要导入，请提供替代 ACL（--substitute-acl）。",
        ),
        ZnodeBlocker::LocksOut => advice(
            format!("此 ACL 可能使 Menagerie 无法再访问 {path}。"),
            "没有 READ 和 ADMIN 权限就无法撤销。请为其凭据添加条目，或在下方确认。",
        ),
        ZnodeBlocker::TooLargeToRequest => (
            format!("对 {path} 的修改过大，无法提交申请。"),
            format!(
                "请拆分，每份最多 {} 个 znode（其中 {} 个含数据）、{}。也可请管理员暂时放宽策略。",
                thousands(direct_change::MAX_WRITES as u64),
                thousands(direct_change::MAX_DATA_WRITES as u64),
                bytes(direct_change::MAX_BYTES as u64)
            ),
        ),
        ZnodeBlocker::SecretNeedsKey => advice(format!("{path} 被配置为机密，其数据无法随申请保存。"), "请联系管理员配置加密密钥。"),
        ZnodeBlocker::Quota => advice(format!("配额不允许修改 {path}。"), "请提高配额，或先删除部分内容。"),
        ZnodeBlocker::HasQuota => advice(format!("{path} 已有配额。"), "ZooKeeper 在同一分支上只允许一个配额。请修改或移除它。"),
        ZnodeBlocker::NoQuota => advice(format!("{path} 没有配额。"), "请填写限额以设置配额。"),
        ZnodeBlocker::ReadOnly => advice("集群没有法定人数。".into(), "恢复之前无法写入。"),
        ZnodeBlocker::NotOffered => {
            advice(format!("集群无法以这种方式创建 {path}。"), "容器节点需要 ZooKeeper 3.5，存活时间需要 extendedTypesEnabled=true。")
        }
        ZnodeBlocker::NoUndoData => advice("此修改无法撤销。".into(), "之前的数据过大、被配置为机密、已超过 30 天，或无法读取。"),
        ZnodeBlocker::NoUndo(reason) => {
            advice(format!("未做任何修改：无法保存撤销所需的数据。{}", no_undo(reason)), "如要继续，请再次确认。")
        }
        ZnodeBlocker::NotCompleted => advice("此修改无法撤销。".into(), "它已失败，或结果未知。"),
        ZnodeBlocker::Superseded => advice(format!("{path} 之后又被修改过。"), "请直接编辑。"),
        ZnodeBlocker::Partial { done, all: total, denied } => (
            format!("已停止：{} 个 znode 中已修改 {} 个。", thousands(total), thousands(done)),
            match denied {
                Some(permission) => format!("{}可以撤销已完成的部分。", denial(&permission.checked_at(path), permission)),
                None => "下一个已被他人修改，或被 ZooKeeper 拒绝。可以撤销已完成的部分。".into(),
            },
        ),
        ZnodeBlocker::CountersBehind { more } => {
            let [message, advice] = (ZNODE_CHANGE.counters_reset)(path.as_str(), more);
            (format!("修改已完成。{message}"), advice)
        }
        ZnodeBlocker::Unknown => advice(format!("修改 {path} 时连接中断。"), "请在半分钟后重新加载以确认修改是否生效。"),
    }
}

pub fn denial(path: &ZnodePath, permission: AclPermission) -> String {
    let action = match permission {
        AclPermission::Read => "读取",
        AclPermission::Write => "写入数据",
        AclPermission::Create => "创建子节点",
        AclPermission::Delete => "删除子节点",
        AclPermission::Admin => "修改该 ACL",
    };
    format!("{path} 的 ACL 不允许 Menagerie {action}。")
}

pub fn describe_error(error: &ZnodeInputError) -> String {
    match error {
        ZnodeInputError::Path(path) => path_error(*path),
        ZnodeInputError::Json { line, column } => format!("第 {line} 行第 {column} 列不是有效的 JSON。"),
        ZnodeInputError::Hex => "请输入成对的十六进制数字。".into(),
        ZnodeInputError::BatchSize => format!("请输入 1 到 {MAX_ZNODES} 之间的数字。"),
        ZnodeInputError::Base64 => "不是有效的 base64。".into(),
        ZnodeInputError::Acl { entry } => format!("“{entry}”不是 ACL 条目。请写 scheme:id:权限，例如 world:anyone:cdrwa。"),
        ZnodeInputError::NotADigest => {
            "digest 条目需要哈希值而不是密码：digest:USER:HASH:cdrwa。计算方法：printf %s USER:PASSWORD | openssl sha1 -binary | base64"
                .into()
        }
        ZnodeInputError::Line { line, error: None } => format!("第 {line} 行不是导出的 znode。"),
        ZnodeInputError::Line { line, error: Some(cause) } => format!("第 {line} 行：{}", describe_error(cause)),
        ZnodeInputError::Entry { number, error: cause } => format!("第 {number} 项：{}", describe_error(cause)),
        ZnodeInputError::File(cause) => super::znode_import::file_error(cause),
        ZnodeInputError::AboveMaxBuffer { path, bytes: total } => {
            format!("{path} 有 {}，超过了集群的 jute.maxbuffer。请在所有成员和客户端上调高该值。", bytes(*total))
        }
        ZnodeInputError::TooLong { bytes: total, max } => format!("{} 过大。上限为 {}。", bytes(*total), bytes(*max)),
    }
}
