//! Messages about why a change of znodes was refused or stayed incomplete.

use menagerie_model::{
    requests::direct_change,
    znodes::{
        AclPermission, ZnodePath,
        change::{ZnodeBlocker, ZnodeOwner},
    },
};

use super::{
    super::count,
    change::{ZNODE_CHANGE, no_undo},
};
use crate::{
    Explained,
    number::{bytes, thousands},
};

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
        ZnodeBlocker::ParentAfterChild => advice(
            message!(
                "The file has {path} after a znode below it.",
                "文件中 {path} 出现在其子孙节点之后。"
            ),
            text!("Put parents before their children.", "请把父节点放在子节点之前。"),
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
                "They could not be counted in time. Change smaller parts of it. To delete it, \
                 first use Delete children, or menagerie znodes clear.",
                "未能及时统计其数量。请分批修改。\
                 如要删除，请先使用“删除子节点”或 menagerie znodes clear。"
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
                "{path} is secret, so its data can't be stored until it is written.",
                "{path} 被配置为机密，其数据无法在写入之前暂存。"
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
                "To go on without one, confirm that in the form, or use --without-undo \
                 (REST: withoutUndo).",
                "如要继续，请在表单中确认，或加上 --without-undo（REST：withoutUndo）。"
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
