use menagerie_model::{
    alerts::{
        notice::NoticeKind,
        receiver::{ReceiverError, ReceiverKind, Topic},
    },
    audit::AuditResult,
};

use crate::receivers::ReceiverMessages;

pub const RECEIVERS: ReceiverMessages = ReceiverMessages {
    none: "还没有接收方。接收方可将某个范围内的告警和申请发送到聊天工具或程序。",
    read_only: "来自配置文件，只读",
    add: "添加接收方",
    edit: |name| format!("修改 {name}"),
    save: "保存接收方",
    cancel: "取消",
    remove: |name| format!("移除 {name}"),
    remove_note: "移除后，其 URL 和密钥将被清除，尚未送达的消息将被丢弃。",
    more: |count| format!("另有 {count} 个。缩小范围即可查看。"),
    filter: "筛选",
    kind: |kind| match kind {
        ReceiverKind::Webhook => "带签名的 Webhook",
        ReceiverKind::Slack => "Slack",
        ReceiverKind::Alertmanager => "Alertmanager",
        ReceiverKind::Email => "电子邮件",
        ReceiverKind::Dingtalk => "钉钉",
        ReceiverKind::Feishu => "飞书",
        ReceiverKind::Wecom => "企业微信",
        ReceiverKind::Teams => "Teams",
    },
    topic: |topic| match topic {
        Topic::Alerts => "告警",
        Topic::Requests => "申请和紧急放行",
        Topic::Operations => "操作",
        Topic::Audit => "审计记录",
    },
    name_hint: "小写字母、数字和连字符。",
    url_hint: "须使用已允许的主机。加密存储，不会再次显示，出错后也需重新输入。",
    keep_url_hint: "留空则保留 URL 和密钥。更换 URL 或类型时，两者都需重新输入。",
    secret_hint: "Webhook 需要至少 16 个字符的签名密钥。钉钉、飞书和 Alertmanager 可不填。",
    topics_hint: "严重程度和标签只筛选告警。审计记录只能发往 Webhook，且需要查看审计的权限。有策略时，只有管理员才能移除紧急放行的接收方或更改其地址，因此请先测试再勾选该项。",
    no_key: "添加接收方需要加密密钥。管理员可以在配置中设置 encryption_key_file。",
    hosts: "允许的主机",
    hosts_note: "在控制台中添加的接收方只能访问这些主机。",
    no_hosts: "添加接收方之前，须由全局管理员允许其主机。",
    host_hint: "例如 hooks.slack.com、*.example.com 或 chat.example.com:8443。",
    allow_host: "允许主机",
    internal: "内部主机：允许私有地址和明文 HTTP",
    error: |error| match error {
        ReceiverError::NameTaken => "已有接收方使用该名称。请另选一个。".into(),
        ReceiverError::ReadOnly => "该接收方来自配置文件。请在配置文件中修改。".into(),
        ReceiverError::ScopeChanged => "接收方的范围不能更改。请为新范围另外添加一个接收方。".into(),
        ReceiverError::ReportsOverrides => {
            "该接收方用于通报紧急放行。如需停止或改发，请联系其范围的永久管理员。告警仍可修改，或改由其他接收方接收。".into()
        }
        ReceiverError::NoTopic => "请至少选择一项。".into(),
        ReceiverError::UnsupportedTopic { kind, topic } => {
            format!("{} 类型的接收方不支持 {}。请使用 Webhook。", kind.as_str(), topic.key())
        }
        ReceiverError::NotAUrl => "请输入 URL，例如 https://hooks.example.com/path。".into(),
        ReceiverError::NotAHost => "请输入主机名、*.域名或 IP 地址，可带端口，不含协议和路径。".into(),
        ReceiverError::HostNotAllowed { host } => format!("{host} 不是允许的主机。请联系全局管理员添加。"),
        ReceiverError::AddressNotAllowed => "私有地址和回环地址须标记为内部主机。链路本地地址、元数据地址和保留地址一律不允许。".into(),
        ReceiverError::HttpsRequired => "请使用 https。只有内部主机才能使用明文 HTTP。".into(),
        ReceiverError::UnusedSecret => "该类型除 URL 外不需要密钥。请留空。".into(),
        ReceiverError::NotBase64 => "whsec_ 之后的部分必须是 Base64。".into(),
    },
    notice: |kind| match kind {
        NoticeKind::Requested => "待审批",
        NoticeKind::Scheduled => "已排期",
        NoticeKind::Approved => "已批准",
        NoticeKind::Declined => "已拒绝",
        NoticeKind::Withdrawn => "已撤回",
        NoticeKind::Expired => "已过期",
        NoticeKind::Outdated => "已失效",
        NoticeKind::Started => "已开始",
        NoticeKind::Done => "已完成",
        NoticeKind::Failed => "失败",
        NoticeKind::Overridden => "紧急放行",
    },
    notice_text: |kind, actor| match kind {
        NoticeKind::Requested => format!("{actor} 请求审批。"),
        NoticeKind::Scheduled => format!("{actor} 已为该变更排期。"),
        NoticeKind::Approved => format!("{actor} 批准了该申请。"),
        NoticeKind::Declined => format!("{actor} 拒绝了该申请。"),
        NoticeKind::Withdrawn => format!("{actor} 撤回了该申请。"),
        NoticeKind::Expired => "该申请在开始前已过期。".into(),
        NoticeKind::Outdated => "该申请已不再适用，原因见其页面。".into(),
        NoticeKind::Started => "申请的变更已开始。".into(),
        NoticeKind::Done => "申请的变更已完成。".into(),
        NoticeKind::Failed => "申请的变更失败，原因见其页面。".into(),
        NoticeKind::Overridden => format!("{actor} 跳过了维护窗口和冻结期。"),
    },
    operation: |result| match result {
        AuditResult::Started => "操作已开始",
        AuditResult::Done => "操作已完成",
        AuditResult::Refused | AuditResult::Failed => "操作未完成",
    },
    started_by: |actor| format!("由 {actor} 发起。"),
    reason: |reason| format!("理由：{reason}"),
};
