use menagerie_model::{
    audit::{AuditAction, AuditResult},
    requests::direct_change,
    znodes::{
        AclPermission, ZnodePath,
        change::{
            MAX_KEPT_CHILDREN, MAX_ZNODES, NoUndo, QuotaLimit, ZnodeBlocker, ZnodeInputError,
            ZnodeMode, ZnodeOwner,
        },
    },
};
use menagerie_view::znodes::change::{action::ZnodeAction, form::InputFormat};

use super::super::{count, problem::field::path_error};
use crate::{
    Explained,
    number::{bytes, thousands},
    znodes::change::LoginLabels,
    znodes::change::LoginRights,
    znodes::change::ZnodeChangeMessages,
};

pub const ZNODE_CHANGE: ZnodeChangeMessages = ZnodeChangeMessages {
    open: |action| match action {
        ZnodeAction::Create => text!("Create child", "新建子节点"),
        ZnodeAction::Write => text!("Edit", "编辑"),
        ZnodeAction::Acl => text!("Edit ACL", "编辑 ACL"),
        ZnodeAction::Quota => text!("Edit quota", "编辑配额"),
        ZnodeAction::Copy => text!("Copy", "复制"),
        ZnodeAction::Move => text!("Move or rename", "移动或重命名"),
        ZnodeAction::Clear => text!("Delete children", "删除子节点"),
        ZnodeAction::Delete => text!("Delete", "删除"),
    },
    export: text!("Export with everything below", "连同其下内容导出"),
    more: text!("Znode tools", "znode 工具"),
    title: |action, path| match action {
        ZnodeAction::Create => message!("Create a child of {path}", "在 {path} 下新建子节点"),
        ZnodeAction::Write => message!("Edit {path}", "编辑 {path}"),
        ZnodeAction::Acl => message!("Edit the ACL of {path}", "编辑 {path} 的 ACL"),
        ZnodeAction::Quota => message!("Edit the quota of {path}", "编辑 {path} 的配额"),
        ZnodeAction::Copy => message!("Copy {path}", "复制 {path}"),
        ZnodeAction::Move => message!("Move {path}", "移动 {path}"),
        ZnodeAction::Clear => message!("Delete children of {path}", "删除 {path} 的子节点"),
        ZnodeAction::Delete => message!("Delete {path}", "删除 {path}"),
    },
    submit: |action| match action {
        ZnodeAction::Create => text!("Create", "新建"),
        ZnodeAction::Write => text!("Save", "保存"),
        ZnodeAction::Acl => text!("Save ACL", "保存 ACL"),
        ZnodeAction::Quota => text!("Save quota", "保存配额"),
        ZnodeAction::Copy => text!("Copy", "复制"),
        ZnodeAction::Move => text!("Move", "移动"),
        ZnodeAction::Clear => text!("Delete this batch", "删除这一批"),
        ZnodeAction::Delete => text!("Delete", "删除"),
    },
    cancel: text!("Cancel", "取消"),
    name: text!("Name", "名称"),
    name_hint: |parent| message!("Below {parent}.", "位于 {parent} 之下。"),
    options: text!("Mode, time to live, ACL", "类型、存活时间、ACL"),
    mode: text!("Mode", "类型"),
    mode_label: |mode| match mode {
        ZnodeMode::Persistent => {
            text!("Persistent: stays until it is deleted", "持久：一直保留到被删除")
        }
        ZnodeMode::Sequential => {
            text!(
                "Sequential: ZooKeeper appends a growing number to the name",
                "顺序：ZooKeeper 在名称后追加递增编号"
            )
        }
        ZnodeMode::Container => {
            text!(
                "Container: deleted by ZooKeeper after its last child",
                "容器：最后一个子节点删除后由 ZooKeeper 清理"
            )
        }
    },
    ttl: text!("Time to live, in seconds", "存活时间（秒）"),
    ttl_hint: text!(
        "Empty: none. Otherwise ZooKeeper deletes it after this time without changes or children.",
        "留空表示不限。否则在此时间内没有修改且没有子节点时，ZooKeeper 会将其删除。"
    ),
    data: text!("Data", "数据"),
    format: text!("Format", "格式"),
    format_label: |format| match format {
        InputFormat::Text => text!("Text", "文本"),
        InputFormat::Json => text!("JSON, checked before saving", "JSON，保存前校验"),
        InputFormat::Null => text!("Text, or null if empty", "文本，留空则为 null"),
        InputFormat::Hex => text!("Hex", "十六进制"),
    },
    size_limit: |max| {
        message!(
            "As much as the ensemble's jute.maxbuffer allows, by default 1 MB. At most {}.",
            "受集群的 jute.maxbuffer 限制，默认 1 MB。最多 {}。",
            bytes(max)
        )
    },
    file: text!("Or upload a file", "或上传文件"),
    file_hint: text!("Replaces the text above.", "将取代上面的文本。"),
    file_only: |total| {
        message!(
            "{} is too much to edit here. Upload a file to replace it.",
            "数据为 {}，无法在此编辑。请上传文件替换。",
            bytes(total)
        )
    },
    acl: text!("ACL", "ACL"),
    acl_hint: text!(
        "One entry per line: scheme:id:permissions, e.g. sasl:kafka:cdrwa or world:anyone:r.",
        "每行一条：scheme:id:权限，例如 sasl:kafka:cdrwa 或 world:anyone:r。"
    ),
    inherit_acl_hint: text!("Empty: same as the parent.", "留空则与父节点相同。"),
    accept_lockout: text!(
        "Save this ACL even if it locks Menagerie out",
        "即使 Menagerie 因此无法访问，也保存此 ACL"
    ),
    destination: text!("New path", "新路径"),
    destination_hint: text!("Its parent must exist.", "其父节点必须存在。"),
    limit: |limit| match limit {
        QuotaLimit::Znodes => text!("Warn above this many znodes", "znode 数超过此值时告警"),
        QuotaLimit::Bytes => text!("Warn above this many bytes", "字节数超过此值时告警"),
        QuotaLimit::HardBytes => {
            text!("Reject writes above this many bytes", "字节数超过此值时拒绝写入")
        }
        QuotaLimit::HardZnodes => {
            text!("Reject writes above this many znodes", "znode 数超过此值时拒绝写入")
        }
    },
    limit_hint: |limit| match limit {
        QuotaLimit::Znodes => {
            text!(
                "The znode itself counts. Warnings are written to the servers' log.",
                "包括该 znode 自身。告警写入服务器日志。"
            )
        }
        QuotaLimit::Bytes => text!("E.g. 10M. Only data counts.", "例如 10M。只计数据。"),
        QuotaLimit::HardBytes | QuotaLimit::HardZnodes => {
            text!(
                "Needs ZooKeeper 3.7 or later with enforceQuota=true.",
                "需要 ZooKeeper 3.7 或更高版本，并设置 enforceQuota=true。"
            )
        }
    },
    no_limits: text!("Leave all fields empty to remove the quota.", "全部留空即可移除配额。"),
    subtree: text!("Znodes", "Znode"),
    subtree_summary: |subtree| {
        let ephemeral = if subtree.ephemeral == 0 {
            String::new()
        } else {
            message!(", {} of them ephemeral", "，其中 {} 个为临时节点", subtree.ephemeral)
        };
        message!(
            "{} with {}{ephemeral}",
            "{}，共 {}{ephemeral}",
            count::znodes(subtree.count),
            bytes(subtree.bytes)
        )
    },
    subtree_more: |more| message!("and {} more", "另有 {} 个", thousands(more)),
    subtree_refused: text!(
        "The ACL can be set for this znode only, not for its subtree.",
        "只能设置此 znode 的 ACL，无法应用到其子树。"
    ),
    recursive: |action, total| match action {
        ZnodeAction::Acl => message!(
            "Also apply it to everything below: {}",
            "同时应用到其下全部 {}",
            count::znodes(total)
        ),
        _ => message!("Delete all {}", "删除全部 {}", count::znodes(total)),
    },
    skips_ephemeral: |n| {
        message!(
            "{} will be left out: a copy would have no session.",
            "将跳过 {}：副本没有对应的会话。",
            count!(n, ["ephemeral znode", "ephemeral znodes"], ["个临时节点"])
        )
    },
    owner_warning: |owner| match owner {
        ZnodeOwner::Session => Explained {
            title: text!("A client holds this znode.", "有客户端持有此 znode。"),
            detail: text!(
                "It is ephemeral: the client relies on it until its session ends.",
                "它是临时节点，客户端在会话结束前一直依赖它。"
            ),
        },
        ZnodeOwner::Operator => Explained {
            title: text!("An operator keeps this znode.", "此 znode 由 operator 维护。"),
            detail: text!("It relies on it to manage the ensemble.", "operator 依靠它管理集群。"),
        },
    },
    ephemeral_warning: |n| {
        let warning = plural!(
            n,
            ["A client holds one of these znodes.", "Clients hold {n} of these znodes."],
            ["其中 {n} 个 znode 由客户端持有。"]
        );
        Explained {
            title: warning,
            detail: message!(
                "They are ephemeral: clients rely on them, and once deleted they can't be \
                 restored.",
                "它们是临时节点，客户端依赖它们，一旦删除便无法恢复。"
            ),
        }
    },
    confirm_name: |name| message!("Type “{name}” to confirm", "输入“{name}”以确认"),
    undoable: text!(
        "You can undo this until someone else changes it.",
        "只要之后没有其他写入，即可撤销。"
    ),
    no_undo: |reason| Explained {
        title: text!("This can't be undone.", "此修改将无法撤销。"),
        detail: no_undo(reason),
    },
    counters_reset: |parents, more| {
        let more = if more == 0 {
            String::new()
        } else {
            message!(" and {more} more", "（另有 {more} 个）")
        };
        Explained {
            title: message!(
                "Sequence counters start again at {parents}{more}.",
                "以下节点的顺序计数器将重新开始：{parents}{more}。"
            ),
            detail: message!(
                "Numbers of sequential znodes would be used twice, which breaks programs such as \
                 ClickHouse, Kafka and BookKeeper.",
                "顺序节点的编号会被重复使用，这会破坏 ClickHouse、Kafka、BookKeeper 等程序。"
            ),
        }
    },
    conflict: |version| Explained {
        title: message!(
            "Not saved: version {version} was written while you were editing.",
            "未保存：编辑期间已写入版本 {version}。"
        ),
        detail: message!(
            "Your text is kept below. Compare, then choose what to save.",
            "你的文本保留在下方。请对比后选择要保存的内容。"
        ),
    },
    their_change: text!("Changed in the meantime", "期间的修改"),
    your_change: text!("Your change to the current version", "你的修改与当前版本的差异"),
    base_unknown: text!(
        "The version you started from is no longer known.",
        "开始编辑时的版本已不可知。"
    ),
    merge: text!("Save both changes", "保存双方修改"),
    discard: text!("Discard mine", "放弃我的修改"),
    changes: text!("Changes", "修改记录"),
    changes_note: text!(
        "made with Menagerie, here and below",
        "通过 Menagerie 对此处及其下所做的修改"
    ),
    change_label: |action, result| {
        let label = match action {
            AuditAction::CreateZnode => text!("Created", "新建"),
            AuditAction::WriteZnode => text!("Edited", "编辑"),
            AuditAction::SetZnodeAcl => text!("ACL changed", "修改 ACL"),
            AuditAction::SetZnodeQuota => text!("Quota changed", "修改配额"),
            AuditAction::CopyZnode => text!("Copied", "复制"),
            AuditAction::MoveZnode => text!("Moved", "移动"),
            AuditAction::DeleteZnode => text!("Deleted", "删除"),
            AuditAction::ImportZnodes => text!("Imported", "导入"),
            _ => text!("Undone", "撤销"),
        };
        match result {
            AuditResult::Done => label.into(),
            AuditResult::Started => {
                message!("{label}: running, or outcome unknown", "{label}：进行中，或结果未知")
            }
            AuditResult::Refused | AuditResult::Failed => {
                message!("{label}: failed", "{label}：失败")
            }
        }
    },
    undo: text!("Undo", "撤销"),
    undone: text!("undone", "已撤销"),
    by: |name| message!("by {name}", "操作人 {name}"),
    add_login: text!("Add a user with a password", "添加带密码的用户"),
    login: LoginLabels {
        user: text!("User", "用户名"),
        password: text!("Password", "密码"),
        permissions: text!("Permissions", "权限"),
    },
    login_rights: LoginRights {
        all: text!("All", "全部"),
        change: text!("Read and change", "读取和修改"),
        read: text!("Read", "只读"),
    },
    login_hint: text!(
        "Only its SHA-1 hash is stored, in the ACL. Other entries stay, so remove world:anyone to \
         keep others out.",
        "只会在 ACL 中保存其 SHA-1 哈希值，其他条目会保留；如需禁止他人访问，请删除 world:anyone。"
    ),
    masked_digest_hint: text!(
        "A digest shown as user:x keeps its password.",
        "显示为 user:x 的 digest 会保留原密码。"
    ),
    entry: |number| message!("Entry {number}", "第 {number} 条"),
    scheme: text!("Scheme", "认证方式"),
    add_entry: text!("Add entry", "添加条目"),
    remove_entry: text!("Remove entry", "移除条目"),
    delete_selection: text!("Delete the selected znodes", "删除所选节点"),
    progress: text!("Progress", "进度"),
    edit_in_form: text!("Replace data or upload a file", "替换数据或上传文件"),
    editor_not_loaded: text!("The editor could not be loaded.", "无法加载编辑器。"),
    editing_version: |version| message!("Editing version {version}", "正在编辑版本 {version}"),
    review: text!("Review changes", "查看修改"),
    confirm_discard: text!("Discard your unsaved changes?", "放弃未保存的修改吗？"),
    unsaved: text!("Unsaved changes:", "未保存的修改："),
    your_edit: text!("Your change", "你的修改"),
    unchanged: text!(
        "The data is unchanged. Saving writes the same bytes as a new version.",
        "数据没有变化。保存会将相同的字节写为新版本。"
    ),
    overwrite: text!("Overwrite the other change", "覆盖对方的修改"),
    deleted_meanwhile: Explained {
        title: text!(
            "This znode was deleted while you were editing.",
            "此节点在编辑期间已被删除。"
        ),
        detail: text!(
            "You can create it again with your text, as a persistent znode with its parent's ACL.",
            "可以用你的文本将其重新创建为持久节点，ACL 与父节点相同。"
        ),
    },
    stale_advice: text!(
        "It changed while this dialog was open. Your input is kept.",
        "此节点在对话框打开期间发生了变化。你的输入已保留。"
    ),
    current_values: text!("Current values", "当前值"),
    accept_stale: text!("Continue despite the other change", "已知晓对方的修改，仍然继续"),
    sign_in_advice: text!(
        "Your input is kept. Sign in in a new tab, then try again.",
        "你的输入已保留。请在新标签页中登录后重试。"
    ),
    no_reply: Explained {
        title: text!("Menagerie did not respond.", "Menagerie 没有响应。"),
        detail: text!(
            "The change may have been made. Check the znode before you try again.",
            "修改可能已生效。重试前请先检查节点。"
        ),
    },
    requested: |n| {
        message!(
            "{} filed. Nothing has changed yet.",
            "已提交 {}，尚未做任何修改。",
            count!(n, ["request", "requests"], ["个申请"])
        )
    },
    dismiss: text!("Dismiss", "关闭提示"),
    done: |action, path| match action {
        Some(ZnodeAction::Create) => message!("Created {path}", "已创建 {path}"),
        Some(ZnodeAction::Write) => message!("Saved {path}", "已保存 {path}"),
        Some(ZnodeAction::Acl) => message!("Saved the ACL of {path}", "已保存 {path} 的 ACL"),
        Some(ZnodeAction::Quota) => message!("Saved the quota of {path}", "已保存 {path} 的配额"),
        Some(ZnodeAction::Copy) => message!("Copied to {path}", "已复制到 {path}"),
        Some(ZnodeAction::Move) => message!("Moved to {path}", "已移动到 {path}"),
        Some(ZnodeAction::Clear) => {
            message!("Deleted a batch of children of {path}", "已删除 {path} 的一批子节点")
        }
        Some(ZnodeAction::Delete) => message!("Deleted {path}", "已删除 {path}"),
        None => message!("Undid the change of {path}", "已撤销对 {path} 的修改"),
    },
    editor_phrases: &[
        phrase!("Syntax", "语法"),
        phrase!("Text", "文本"),
        phrase!("Hex", "十六进制"),
        phrase!("Format", "格式化"),
        phrase!("Line $1, column $2: $3", "第 $1 行第 $2 列：$3"),
        phrase!("Syntax error", "语法错误"),
        phrase!("Missing or wrong closing tag", "结束标签缺失或不匹配"),
        phrase!("Duplicate key", "键重复"),
        phrase!("Invalid Unicode escape", "Unicode 转义无效"),
        phrase!("Enter pairs of hexadecimal digits", "请输入成对的十六进制数字"),
        phrase!("Nested too deeply to check", "嵌套过深，无法检查"),
        phrase!("$ more lines", "另有 $ 行"),
        phrase!("$ unchanged lines", "$ 行未修改"),
        phrase!("Control character", "控制字符"),
        phrase!("Selection deleted", "已删除所选内容"),
        phrase!("Find", "查找"),
        phrase!("Replace", "替换为"),
        phrase!("next", "下一个"),
        phrase!("previous", "上一个"),
        phrase!("match case", "区分大小写"),
        phrase!("regexp", "正则表达式"),
        phrase!("by word", "全词匹配"),
        phrase!("replace", "替换"),
        phrase!("replace all", "全部替换"),
        phrase!("close", "关闭"),
        phrase!("current match", "当前匹配"),
        phrase!("on line", "所在行"),
        phrase!("replaced $ matches", "已替换 $ 处"),
        phrase!("replaced match on line $", "已替换第 $ 行的匹配"),
        phrase!("Go to line", "跳转到行"),
        phrase!("go", "跳转"),
    ],
};

const fn no_undo(reason: NoUndo) -> &'static str {
    match reason {
        NoUndo::TooLarge => text!(
            "An undo holds at most 5,000 znodes and 4 MB. Export them first if you may need them.",
            "撤销最多保存 5,000 个 znode、4 MB 数据。如可能还需要，请先导出。"
        ),
        NoUndo::Secret => text!(
            "The path is configured as secret, so its data is never stored.",
            "该路径被配置为机密，其数据不会被保存。"
        ),
        NoUndo::Unreadable => text!(
            "An ACL hides data or digests from Menagerie.",
            "ACL 使 Menagerie 无法读取数据或摘要。"
        ),
        NoUndo::NothingDeleted => text!(
            "Clients deleted or changed these znodes first, so there is nothing to bring back.",
            "这些节点已先被客户端删除或修改，没有需要恢复的内容。"
        ),
        NoUndo::Ephemeral => text!("Ephemeral znodes don't come back.", "临时节点无法恢复。"),
    }
}

pub fn blocker(path: &ZnodePath, blocker: ZnodeBlocker) -> (String, String) {
    let advice = |message: String, advice: &str| (message, advice.to_owned());
    match blocker {
        ZnodeBlocker::Changed { version } => advice(
            message!("{path} has version {version} now.", "{path} 现在的版本为 {version}。"),
            text!("Reload it and apply your change again.", "请重新加载后再次修改。"),
        ),
        ZnodeBlocker::Recreated => advice(
            message!(
                "{path} was deleted and created again since it was read.",
                "{path} 在读取之后已被删除并重新创建。"
            ),
            text!("Open it again and review it.", "请重新打开并查看。"),
        ),
        ZnodeBlocker::Deleted => advice(
            message!("{path} has been deleted since the request.", "{path} 在申请之后已被删除。"),
            text!("Review the znodes and request the change again.", "请查看后重新申请。"),
        ),
        ZnodeBlocker::Exists => advice(
            message!("{path} already exists.", "{path} 已存在。"),
            text!("Choose another name.", "请换一个名称。"),
        ),
        ZnodeBlocker::NoParent => advice(
            message!("{path} has no parent.", "{path} 没有父节点。"),
            text!("Create the parent first.", "请先创建父节点。"),
        ),
        ZnodeBlocker::EphemeralParent => advice(
            message!("{path} can't be created.", "无法创建 {path}。"),
            text!(
                "Its parent is ephemeral and can't have children.",
                "其父节点是临时节点，不能有子节点。"
            ),
        ),
        ZnodeBlocker::NotEmpty { children } => advice(
            message!("{path} has {}.", "{path} 有 {}。", count::children(children)),
            text!(
                "Delete everything below it, too, or nothing.",
                "请连同其下内容一起删除，或不删除。"
            ),
        ),
        ZnodeBlocker::CountChanged { count: total } => advice(
            message!(
                "Nothing was changed: {path} has {} now.",
                "未做任何修改：{path} 现有 {}。",
                count::znodes(total)
            ),
            text!("Review them and confirm again.", "请查看后再次确认。"),
        ),
        ZnodeBlocker::TooMany { max } => advice(
            message!("{path} has more than {}.", "{path} 超过 {}。", count::znodes(max)),
            text!(
                "Change smaller parts of it. To delete it, first use Delete children, or menagerie \
                 znodes clear.",
                "请分批修改。如要删除，请先使用“删除子节点”或 menagerie znodes clear。"
            ),
        ),
        ZnodeBlocker::TooManyBytes { max } => advice(
            message!("{path} holds more than {}.", "{path} 的内容超过 {}。", bytes(max)),
            text!(
                "Change smaller parts of it, or export and import it.",
                "请分批修改，或先导出再导入。"
            ),
        ),
        ZnodeBlocker::Reserved => advice(
            message!("{path} is reserved.", "{path} 为保留路径。"),
            text!(
                "ZooKeeper keeps its own records below /zookeeper.",
                "/zookeeper 之下是 ZooKeeper 自己的记录。"
            ),
        ),
        ZnodeBlocker::IntoOwnSubtree => advice(
            message!("{path} is inside the znode itself.", "{path} 位于该 znode 之内。"),
            text!("Choose a path outside it.", "请选择其外部的路径。"),
        ),
        ZnodeBlocker::Owned { by: ZnodeOwner::Session } => advice(
            message!("A client holds {path}.", "有客户端持有 {path}。"),
            text!("Type its name to confirm.", "请输入其名称以确认。"),
        ),
        ZnodeBlocker::Owned { by: ZnodeOwner::Operator } => advice(
            message!("An operator keeps {path}.", "{path} 由 operator 维护。"),
            text!("Type its name to confirm.", "请输入其名称以确认。"),
        ),
        ZnodeBlocker::Unconfirmed => advice(
            message!("This deletes children of {path}.", "这将删除 {path} 的子节点。"),
            text!("Type its name to confirm.", "请输入其名称以确认。"),
        ),
        ZnodeBlocker::NothingToClear { skipped: 0 } => advice(
            message!("{path} has no children.", "{path} 没有子节点。"),
            text!("Nothing was deleted.", "未删除任何内容。"),
        ),
        ZnodeBlocker::NothingToClear { skipped } => advice(
            message!(
                "{} of {path} can't be deleted this way.",
                "{path} 的 {}无法这样删除。",
                count::children(skipped)
            ),
            text!(
                "They are new, don't match the filter, or hold ephemeral, unreadable or too many \
                 znodes. Nothing was deleted.",
                "它们是新建的、不符合筛选条件，或包含临时、不可读或过多的 znode。未删除任何内容。"
            ),
        ),
        ZnodeBlocker::BadAcl => advice(
            message!("ZooKeeper rejected the ACL of {path}.", "ZooKeeper 拒绝了 {path} 的 ACL。"),
            text!(
                "Check that the servers support its schemes.",
                "请检查服务器是否支持其中的 scheme。"
            ),
        ),
        ZnodeBlocker::HiddenAcl => advice(
            message!("The ACL of {path} can't be read completely.", "无法完整读取 {path} 的 ACL。"),
            text!(
                "Menagerie lacks ADMIN permission there, so digests are hidden. To import it, give \
                 a substitute ACL (--substitute-acl).",
                "Menagerie 在该处没有 ADMIN 权限，摘要被隐藏。如要导入，请提供替代 \
                 ACL（--substitute-acl）。"
            ),
        ),
        ZnodeBlocker::LocksOut => advice(
            message!(
                "This ACL may lock Menagerie out of {path}.",
                "此 ACL 可能使 Menagerie 无法再访问 {path}。"
            ),
            text!(
                "Without READ and ADMIN it can't undo this. Add an entry for one of its \
                 credentials, or confirm it in the form or with --allow-lockout (REST: \
                 allowLockout).",
                "没有 READ 和 ADMIN 权限就无法撤销。请为其凭据添加条目，或在表单中、用 \
                 --allow-lockout（REST：allowLockout）确认。"
            ),
        ),
        ZnodeBlocker::TooLargeToRequest => (
            message!(
                "The change of {path} is too large for a request.",
                "对 {path} 的修改过大，无法提交申请。"
            ),
            message!(
                "Split it into parts of at most {} znodes, {} of them with data, and {}. Or ask an \
                 administrator to relax the policy meanwhile.",
                "请拆分，每份最多 {} 个 znode（其中 {} 个含数据）、{}。也可请管理员暂时放宽策略。",
                thousands(direct_change::MAX_WRITES as u64),
                thousands(direct_change::MAX_DATA_WRITES as u64),
                bytes(direct_change::MAX_BYTES as u64)
            ),
        ),
        ZnodeBlocker::SecretNeedsKey => advice(
            message!(
                "{path} is secret, so its data can't be stored with a request.",
                "{path} 被配置为机密，其数据无法随申请保存。"
            ),
            text!(
                "Ask an administrator to configure an encryption key.",
                "请联系管理员配置加密密钥。"
            ),
        ),
        ZnodeBlocker::Quota => advice(
            message!("A quota blocks {path}.", "配额不允许修改 {path}。"),
            text!("Raise the quota, or delete something first.", "请提高配额，或先删除部分内容。"),
        ),
        ZnodeBlocker::HasQuota => advice(
            message!("{path} already has a quota.", "{path} 已有配额。"),
            text!(
                "ZooKeeper allows one per branch. Change or remove that one.",
                "ZooKeeper 在同一分支上只允许一个配额。请修改或移除它。"
            ),
        ),
        ZnodeBlocker::NoQuota => advice(
            message!("{path} has no quota.", "{path} 没有配额。"),
            text!("Enter a limit to set one.", "请填写限额以设置配额。"),
        ),
        ZnodeBlocker::ReadOnly => advice(
            message!("The ensemble has no quorum.", "集群没有法定人数。"),
            text!("Nothing can be written until it does.", "恢复之前无法写入。"),
        ),
        ZnodeBlocker::NotOffered => advice(
            message!(
                "The ensemble can't create {path} this way.",
                "集群无法以这种方式创建 {path}。"
            ),
            text!(
                "Containers need ZooKeeper 3.5, a time to live extendedTypesEnabled=true.",
                "容器节点需要 ZooKeeper 3.5，存活时间需要 extendedTypesEnabled=true。"
            ),
        ),
        ZnodeBlocker::NoUndoData => advice(
            message!("This change can't be undone.", "此修改无法撤销。"),
            text!(
                "The earlier data was too large to store, is configured as secret, is older than \
                 30 days, or is unreadable.",
                "之前的数据过大、被配置为机密、已超过 30 天，或无法读取。"
            ),
        ),
        ZnodeBlocker::NoUndo(reason) => advice(
            message!(
                "Nothing was changed. What this deletes or replaces at {path} would be lost: no \
                 undo can be stored. {}",
                "未做任何修改。此操作在 {path} 删除或替换的内容将会丢失：无法保存撤销所需的数据。\
                 {}",
                no_undo(reason)
            ),
            text!(
                "To go on without one, confirm the form again, or delete with --without-undo \
                 (REST: withoutUndo).",
                "如要继续，请再次确认表单，或在删除时加上 --without-undo（REST：withoutUndo）。"
            ),
        ),
        ZnodeBlocker::NotCompleted => advice(
            message!("This change can't be undone.", "此修改无法撤销。"),
            text!("It failed, or its outcome is unknown.", "它已失败，或结果未知。"),
        ),
        ZnodeBlocker::Superseded => advice(
            message!("{path} was changed again since.", "{path} 之后又被修改过。"),
            text!("Edit it instead.", "请直接编辑。"),
        ),
        ZnodeBlocker::Partial { done, all: total, denied } => (
            message!(
                "Stopped: {done} of {} changed.",
                "已停止：{} 中已修改 {done} 个。",
                count::znodes(total)
            ),
            match denied {
                Some(permission) => {
                    message!(
                        "{} You can undo this part.",
                        "{}可以撤销已完成的部分。",
                        denial(&permission.checked_at(path), permission)
                    )
                }
                None => message!(
                    "The next one was changed by someone else, or ZooKeeper refused it. You can \
                     undo this part.",
                    "下一个已被他人修改，或被 ZooKeeper 拒绝。可以撤销已完成的部分。"
                ),
            },
        ),
        ZnodeBlocker::LosesCounters { more } => {
            let Explained { title: message, detail: advice } =
                (ZNODE_CHANGE.counters_reset)(path.as_str(), more);
            (
                message,
                message!(
                    "{advice} To lose these sequence counters, type the source's name.",
                    "{advice}如确要放弃这些顺序计数器，请输入源节点的名称。"
                ),
            )
        }
        ZnodeBlocker::CountersBehind { more } => {
            let Explained { title: message, detail: advice } =
                (ZNODE_CHANGE.counters_reset)(path.as_str(), more);
            (message!("The change was made. {message}", "修改已完成。{message}"), advice)
        }
        ZnodeBlocker::LosesVersion { version } => advice(
            message!(
                "Nothing was changed: {path} can't get the version {version}, on which ClickHouse \
                 or Kafka depends.",
                "未做任何修改：{path} 无法获得 ClickHouse 或 Kafka 所依赖的版本 {version}。"
            ),
            text!(
                "A version only grows, so delete that znode first if it exists. One above 20,000 \
                 takes an exact backup.",
                "版本只能增长，因此如果该 znode 已存在，请先删除它。超过 20,000 \
                 的版本需要使用精确备份。"
            ),
        ),
        ZnodeBlocker::VersionBehind { version } => advice(
            message!(
                "Znodes were written, but {path} didn't get the version {version}, on which \
                 ClickHouse or Kafka depends.",
                "znode 已写入，但 {path} 未能获得 ClickHouse 或 Kafka 所依赖的版本 {version}。"
            ),
            text!(
                "Each write adds one, if its ACL allows that. For a lower version, delete the \
                 znode and import it. One above 20,000 takes an exact backup.",
                "只要其 ACL 允许 Menagerie 写入，每写一次版本就加一。如需更低的版本，请删除该 \
                 znode 后重新导入。超过 20,000 的版本需要使用精确备份。"
            ),
        ),
        ZnodeBlocker::Unknown => advice(
            message!("The connection broke while {path} was changed.", "修改 {path} 时连接中断。"),
            text!(
                "Reload it after half a minute to see whether the change was made.",
                "请在半分钟后重新加载以确认修改是否生效。"
            ),
        ),
    }
}

pub fn denial(path: &ZnodePath, permission: AclPermission) -> String {
    let action = match permission {
        AclPermission::Read => text!("read it", "读取"),
        AclPermission::Write => text!("write its data", "写入数据"),
        AclPermission::Create => text!("create children", "创建子节点"),
        AclPermission::Delete => text!("delete children", "删除子节点"),
        AclPermission::Admin => text!("change that ACL", "修改该 ACL"),
    };
    message!(
        "The ACL of {path} doesn't allow Menagerie to {action}.",
        "{path} 的 ACL 不允许 Menagerie {action}。"
    )
}

pub fn describe_error(error: &ZnodeInputError) -> String {
    match error {
        ZnodeInputError::Path(path) => path_error(*path),
        ZnodeInputError::Json { line, column } => {
            message!(
                "Invalid JSON at line {line}, column {column}.",
                "第 {line} 行第 {column} 列不是有效的 JSON。"
            )
        }
        ZnodeInputError::Hex => {
            message!("Enter pairs of hexadecimal digits.", "请输入成对的十六进制数字。")
        }
        ZnodeInputError::Age => {
            message!(
                "Enter a whole number with a unit, such as 90m, 12h or 7d.",
                "请输入整数和单位，例如 90m、12h 或 7d。"
            )
        }
        ZnodeInputError::PathInPattern => message!(
            "The pattern applies to the children's names, so it can't contain a slash.",
            "该模式只匹配子节点的名称，因此不能包含斜杠。"
        ),
        ZnodeInputError::TooManyKept => message!(
            "Enter a number up to {MAX_KEPT_CHILDREN}.",
            "请输入不超过 {MAX_KEPT_CHILDREN} 的数字。"
        ),
        ZnodeInputError::BatchSize => message!(
            "Enter a number from 1 to {MAX_ZNODES}.",
            "请输入 1 到 {MAX_ZNODES} 之间的数字。"
        ),
        ZnodeInputError::Base64 => message!("Invalid base64.", "不是有效的 base64。"),
        ZnodeInputError::Acl { entry } => message!(
            "“{entry}” is not an ACL entry. Use scheme:id:permissions, e.g. world:anyone:cdrwa.",
            "“{entry}”不是 ACL 条目。请写 scheme:id:权限，例如 world:anyone:cdrwa。"
        ),
        ZnodeInputError::BadLogin => {
            message!(
                "A new digest entry needs a user without a colon, and a password.",
                "新的 digest 条目需要不含冒号的用户名和密码。"
            )
        }
        ZnodeInputError::NotADigest => message!(
            "A digest entry takes a hash, not a password: digest:USER:HASH:cdrwa. The console has \
             fields for a user and a password. To compute it yourself: printf %s USER:PASSWORD | \
             openssl sha1 -binary | base64",
            "digest 条目需要哈希值而不是密码：digest:USER:HASH:cdrwa。\
             控制台提供了用户名和密码字段。自行计算的方法：printf %s USER:PASSWORD | openssl sha1 \
             -binary | base64"
        ),
        ZnodeInputError::Line { line, error: None } => {
            message!("Line {line} is not an exported znode.", "第 {line} 行不是导出的 znode。")
        }
        ZnodeInputError::Line { line, error: Some(cause) } => {
            message!("Line {line}: {}", "第 {line} 行：{}", describe_error(cause))
        }
        ZnodeInputError::Entry { number, error: cause } => {
            message!("Entry {number}: {}", "第 {number} 项：{}", describe_error(cause))
        }
        ZnodeInputError::File(cause) => super::import::file_error(cause),
        ZnodeInputError::AboveMaxBuffer { path, bytes: total } => message!(
            "{path} has {}, more than the ensemble's jute.maxbuffer allows. Raise that on all \
             members and clients.",
            "{path} 有 {}，超过了集群的 jute.maxbuffer。请在所有成员和客户端上调高该值。",
            bytes(*total)
        ),
        ZnodeInputError::TooLong { bytes: total, max } => {
            message!(
                "{} is too large. The limit is {}.",
                "{} 过大。上限为 {}。",
                bytes(*total),
                bytes(*max)
            )
        }
    }
}
