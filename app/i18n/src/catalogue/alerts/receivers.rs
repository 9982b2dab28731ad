use menagerie_model::{
    alerts::{
        notice::NoticeKind,
        receiver::{ReceiverError, ReceiverKind, Topic},
    },
    audit::AuditResult,
};

use super::super::COMMA;
use crate::alerts::receivers::ReceiverMessages;

pub const RECEIVERS: ReceiverMessages = ReceiverMessages {
    none: text!(
        "No receivers yet. A receiver sends the alerts and requests of a scope to a chat, a \
         mailbox or a program.",
        "还没有接收方。接收方可将某个范围内的告警和申请发送到聊天工具、邮箱或程序。"
    ),
    read_only: text!("Configuration file, read-only", "来自配置文件，只读"),
    add: text!("Add a receiver", "添加接收方"),
    edit: |name| message!("Change {name}", "修改 {name}"),
    save: text!("Save receiver", "保存接收方"),
    cancel: text!("Cancel", "取消"),
    remove: |name| message!("Remove {name}", "移除 {name}"),
    remove_note: text!(
        "Removing it erases its URL and secret, and drops its undelivered messages.",
        "移除后，其 URL 和密钥将被清除，尚未送达的消息将被丢弃。"
    ),
    more: |count| {
        message!(
            "{count} more. Narrow the scope to see them.",
            "另有 {count} 个。缩小范围即可查看。"
        )
    },
    filter: text!("Filter", "筛选"),
    kind: |kind| match kind {
        ReceiverKind::Webhook => text!("Signed webhook", "带签名的 Webhook"),
        ReceiverKind::Slack => text!("Slack", "Slack"),
        ReceiverKind::Alertmanager => text!("Alertmanager", "Alertmanager"),
        ReceiverKind::Email => text!("E-mail", "电子邮件"),
        ReceiverKind::Dingtalk => text!("DingTalk", "钉钉"),
        ReceiverKind::Feishu => text!("Feishu", "飞书"),
        ReceiverKind::Wecom => text!("WeCom", "企业微信"),
        ReceiverKind::Teams => text!("Teams", "Teams"),
    },
    topic: |topic| match topic {
        Topic::Alerts => text!("Alerts", "告警"),
        Topic::Requests => text!("Requests and overrides", "申请和紧急放行"),
        Topic::Operations => text!("Operations", "操作"),
        Topic::Audit => text!("Audit rows", "审计记录"),
    },
    name_hint: text!("Lowercase letters, digits and hyphens.", "小写字母、数字和连字符。"),
    url_hint: text!(
        "On an allowed host. Stored encrypted and never shown again, even after an error.",
        "须使用已允许的主机。加密存储，不会再次显示，出错后也需重新输入。"
    ),
    keep_url_hint: text!(
        "Leave empty to keep the URL and the secret. A new URL or kind needs both again.",
        "留空则保留 URL 和密钥。更换 URL 或类型时，两者都需重新输入。"
    ),
    secret_hint: text!(
        "A webhook needs a signing key of at least 16 characters. Optional for DingTalk, Feishu \
         and Alertmanager.",
        "Webhook 需要至少 16 个字符的签名密钥。钉钉、飞书和 Alertmanager 可不填。"
    ),
    recipients_hint: |domains| {
        message!(
            "Up to 20 addresses, separated by commas, in these domains: {}",
            "最多 20 个地址，以逗号分隔，限于以下域名：{}",
            domains.join(COMMA)
        )
    },
    topics_hint: text!(
        "Severity and labels filter only alerts. Audit rows need a webhook and permission to read \
         the audit. Under a policy, only an administrator can remove or redirect a receiver of \
         overrides, so test it before you add that topic.",
        "严重程度和标签只筛选告警。审计记录只能发往 Webhook，且需要查看审计的权限。有策略时，\
         只有管理员才能移除紧急放行的接收方或更改其地址，因此请先测试再勾选该项。"
    ),
    no_key: text!(
        "Adding a receiver needs an encryption key. An administrator can set encryption_key_file \
         in the configuration.",
        "添加接收方需要加密密钥。管理员可以在配置中设置 encryption_key_file。"
    ),
    hosts: text!("Allowed hosts", "允许的主机"),
    hosts_note: text!(
        "Receivers added in the console can reach only these.",
        "在控制台中添加的接收方只能访问这些主机。"
    ),
    no_hosts: text!(
        "Before a receiver can be added, a fleet administrator must add its host under Allowed \
         hosts.",
        "添加接收方之前，须由全局管理员允许其主机。"
    ),
    host_hint: text!(
        "Such as hooks.slack.com, *.example.com or chat.example.com:8443.",
        "例如 hooks.slack.com、*.example.com 或 chat.example.com:8443。"
    ),
    allow_host: text!("Allow host", "允许主机"),
    internal: text!(
        "Internal: private addresses and plain HTTP are allowed",
        "内部主机：允许私有地址和明文 HTTP"
    ),
    error: |error| match error {
        ReceiverError::NameTaken => message!(
            "Another receiver has this name. Choose another.",
            "已有接收方使用该名称。请另选一个。"
        ),
        ReceiverError::ReadOnly => {
            message!(
                "This receiver comes from the configuration file. Change it there.",
                "该接收方来自配置文件。请在配置文件中修改。"
            )
        }
        ReceiverError::ScopeChanged => message!(
            "A receiver keeps its scope. Add another receiver for the new scope.",
            "接收方的范围不能更改。请为新范围另外添加一个接收方。"
        ),
        ReceiverError::ReportsOverrides => message!(
            "This receiver reports emergency overrides. Ask a permanent administrator of its scope \
             to stop or redirect those. You can still change its alerts, or move them to another \
             receiver.",
            "该接收方用于通报紧急放行。如需停止或改发，请联系其范围的永久管理员。告警仍可修改，\
             或改由其他接收方接收。"
        ),
        ReceiverError::NoTopic => message!("Choose at least one.", "请至少选择一项。"),
        ReceiverError::UnsupportedTopic { kind, topic } => {
            message!(
                "A receiver of kind {} can't take {}. Use a webhook.",
                "{} 类型的接收方不支持 {}。请使用 Webhook。",
                kind.as_str(),
                topic.into_str()
            )
        }
        ReceiverError::NotAUrl => {
            message!(
                "Enter a URL such as https://hooks.example.com/path.",
                "请输入 URL，例如 https://hooks.example.com/path。"
            )
        }
        ReceiverError::NotAHost => message!(
            "Enter a name, *.domain or IP address, with an optional port and without a scheme or \
             path.",
            "请输入主机名、*.域名或 IP 地址，可带端口，不含协议和路径。"
        ),
        ReceiverError::HostNotAllowed { host } => {
            message!(
                "{host} is not an allowed host. Ask an administrator of the whole fleet to allow \
                 it.",
                "{host} 不是允许的主机。请联系全局管理员添加。"
            )
        }
        ReceiverError::AddressNotAllowed => message!(
            "Private and loopback addresses must be marked as internal. Link-local, metadata and \
             reserved ones are never allowed.",
            "私有地址和回环地址须标记为内部主机。链路本地地址、元数据地址和保留地址一律不允许。"
        ),
        ReceiverError::HttpsRequired => {
            message!(
                "Use https. Plain HTTP is only for hosts that are marked as internal.",
                "请使用 https。只有内部主机才能使用明文 HTTP。"
            )
        }
        ReceiverError::UnusedSecret => {
            message!(
                "This kind has no secret apart from its URL. Leave it empty.",
                "该类型除 URL 外不需要密钥。请留空。"
            )
        }
        ReceiverError::NoMailServer => message!(
            "Menagerie has no mail server. An administrator can set the section mail in the \
             configuration.",
            "Menagerie 没有邮件服务器。管理员可以在配置中设置 mail 下的各项。"
        ),
        ReceiverError::NotAnAddress => message!(
            "Enter an address such as mei@example.com.",
            "请输入邮件地址，例如 mei@example.com。"
        ),
        ReceiverError::DomainNotAllowed { domain } => message!(
            "Mail to {domain} isn't allowed. An administrator can add it to mail.allowed_domains.",
            "不允许向 {domain} 发送邮件。管理员可以将其加入 mail.allowed_domains。"
        ),
        ReceiverError::UnusedByKind => {
            message!("This kind doesn't use it. Leave it empty.", "该类型不使用此项。请留空。")
        }
        ReceiverError::NotBase64 => {
            message!("The part after whsec_ must be Base64.", "whsec_ 之后的部分必须是 Base64。")
        }
    },
    notice: |kind| match kind {
        NoticeKind::Requested => text!("Approval needed", "待审批"),
        NoticeKind::Scheduled => text!("Scheduled", "已排期"),
        NoticeKind::Approved => text!("Approved", "已批准"),
        NoticeKind::Declined => text!("Declined", "已拒绝"),
        NoticeKind::Withdrawn => text!("Withdrawn", "已撤回"),
        NoticeKind::Expired => text!("Expired", "已过期"),
        NoticeKind::Outdated => text!("Outdated", "已失效"),
        NoticeKind::Started => text!("Started", "已开始"),
        NoticeKind::Done => text!("Done", "已完成"),
        NoticeKind::Failed => text!("Failed", "失败"),
        NoticeKind::Overridden => text!("Emergency override", "紧急放行"),
        NoticeKind::SharedEnsembleChanges => text!("Shared ensemble changes", "共享集群变更"),
    },
    notice_text: |kind, actor| match kind {
        NoticeKind::Requested => message!("{actor} asks for approval.", "{actor} 请求审批。"),
        NoticeKind::Scheduled => {
            message!("{actor} scheduled the change.", "{actor} 已为该变更排期。")
        }
        NoticeKind::Approved => message!("{actor} approved the request.", "{actor} 批准了该申请。"),
        NoticeKind::Declined => message!("{actor} declined the request.", "{actor} 拒绝了该申请。"),
        NoticeKind::Withdrawn => {
            message!("{actor} withdrew the request.", "{actor} 撤回了该申请。")
        }
        NoticeKind::Expired => {
            message!("The request expired before it started.", "该申请在开始前已过期。")
        }
        NoticeKind::Outdated => {
            message!(
                "The request no longer applies. Its page gives the cause.",
                "该申请已不再适用，原因见其页面。"
            )
        }
        NoticeKind::Started => message!("The requested change has started.", "申请的变更已开始。"),
        NoticeKind::Done => message!("The requested change is complete.", "申请的变更已完成。"),
        NoticeKind::Failed => message!(
            "The requested change failed. Its page gives the cause.",
            "申请的变更失败，原因见其页面。"
        ),
        NoticeKind::Overridden => message!(
            "{actor} skipped the maintenance windows and freezes.",
            "{actor} 跳过了维护窗口和冻结期。"
        ),
        NoticeKind::SharedEnsembleChanges => message!(
            "{actor} started this change of the shared ensemble, which deletes or replaces the \
             tenant's znodes.",
            "{actor} 对共享集群发起了此变更，该租户的 znode 将被删除或替换。"
        ),
    },
    operation: |result| match result {
        AuditResult::Started => text!("Operation started", "操作已开始"),
        AuditResult::Done => text!("Operation done", "操作已完成"),
        AuditResult::Refused | AuditResult::Failed => {
            text!("Operation not completed", "操作未完成")
        }
    },
    several_ensembles: text!("several ensembles", "多个集群"),
    aborted_by: |actor| message!("{actor} aborted the bulk change.", "{actor} 中止了该批量变更。"),
    started_by: |actor| message!("Started by {actor}.", "由 {actor} 发起。"),
    reason: |reason| message!("Reason: {reason}", "理由：{reason}"),
};
