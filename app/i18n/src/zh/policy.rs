use menagerie_model::{
    access::Scope,
    actions::create::Preset,
    self_service::{
        capacity::{CeilingCheck, CeilingResult, Resource},
        policy::{CheckResult, MAX_ENTRIES, PolicyAction, PolicyCheck, PolicyError, PolicyFact, PolicyField, Rule, Timing},
    },
};
use menagerie_view::self_service::policy_preview::{OverCeiling, PolicyPreview};

use super::{count, create::CREATE, list, pod_template::POD_TEMPLATE, time::TIME};
use crate::{policy::PolicyMessages, to_strings};

pub const POLICY: PolicyMessages = PolicyMessages {
    action: action_name,
    rule: |rule| match rule {
        Rule::Free => "无需审批",
        Rule::NeedsApproval => "需要审批",
        Rule::Forbidden => "禁止",
    },
    field: |field| match field {
        PolicyField::Team => "团队",
        PolicyField::Contact => "联系人",
        PolicyField::Presets => "预设",
        PolicyField::Versions => "版本",
        PolicyField::MaxEnsembles => "集群数上限",
        PolicyField::MaxMembers => "成员数上限",
        PolicyField::MaxCpu => "CPU 上限",
        PolicyField::MaxMemory => "内存上限",
        PolicyField::MaxStorage => "存储上限",
        PolicyField::Tolerations => "容忍度",
        PolicyField::NodeSelectors => "节点选择器",
        PolicyField::Labels => "标签",
        PolicyField::Annotations => "注解",
        PolicyField::ServiceAccounts => "服务账号",
        PolicyField::PriorityClasses => "优先级类",
        PolicyField::PodDefaults => "Pod 默认值",
        PolicyField::Rules => "规则",
        PolicyField::TimeZone => "时区",
        PolicyField::Windows => "维护窗口",
        PolicyField::Freezes => "冻结期",
    },
    result: |result| match result {
        CheckResult::Refuses => "拒绝",
        CheckResult::NeedsApproval => "需要审批",
        CheckResult::Waits => "需等待",
        CheckResult::Passes => "通过",
    },
    check,
    check_note,
    timing: |timing| match timing {
        Timing::Open => "按维护窗口和冻结期，现在即可开始。".into(),
        Timing::WaitsUntil(at) => format!("最早可于 {} 开始。", at.format_utc()),
        Timing::NoOpening => "按维护窗口和冻结期，一年内没有可执行此变更的时间。".into(),
    },
    error,
    entries,
    effects,
};

const fn action_name(action: PolicyAction) -> &'static str {
    match action {
        PolicyAction::Create => "创建集群",
        PolicyAction::CustomSize => "自定义规格",
        PolicyAction::Scale => "扩缩容",
        PolicyAction::Restart => "重启",
        PolicyAction::Configure => "修改配置",
        PolicyAction::PodTemplate => "修改 Pod 模板",
        PolicyAction::Upgrade => "升级",
        PolicyAction::Stop => "停止集群",
        PolicyAction::Start => "启动集群",
        PolicyAction::Repair => "修复",
        PolicyAction::Replace => "替换成员",
        PolicyAction::Delete => "删除集群和卷",
        PolicyAction::ZnodeWrite => "写入 znode",
        PolicyAction::ZnodeDelete => "删除 znode",
        PolicyAction::Restore => "恢复备份",
    }
}

fn policy_name(scope: &Scope) -> String {
    if *scope == Scope::Everything { "全局策略".into() } else { format!("{scope} 的策略") }
}

fn check(check: &PolicyCheck) -> String {
    let policy = policy_name(&check.scope);
    let ruling = |subject: &str| match check.result {
        CheckResult::Refuses => format!("{policy}禁止{subject}。"),
        CheckResult::NeedsApproval => format!("{policy}要求先经审批才能{subject}。"),
        CheckResult::Waits | CheckResult::Passes => format!("{policy}允许{subject}。"),
    };
    match &check.fact {
        PolicyFact::Action { action } => ruling(action_name(*action)),
        PolicyFact::RestartsMembers => ruling("执行会重启或停止成员的变更"),
        PolicyFact::Preset { preset, .. } => ruling(&format!("使用“{}”预设", (CREATE.preset)(*preset))),
        PolicyFact::CustomSize { .. } => ruling("使用预设之外的规格"),
        PolicyFact::Version { version, .. } => ruling(&format!("使用 ZooKeeper {version}")),
        PolicyFact::PodEntries { key, refused, .. } if refused.is_empty() => ruling(&format!("设置这些{}", (POD_TEMPLATE.label)(*key))),
        PolicyFact::PodEntries { key, refused, .. } => ruling(&format!("设置以下{}：{}", (POD_TEMPLATE.label)(*key), refused.join("、"))),
        PolicyFact::NotGranted { key, name } => format!("没有任何策略列出{} {name}。", (POD_TEMPLATE.label)(*key)),
        PolicyFact::HidesUsage => format!("{policy}设有上限，而隐藏的集群不会计入上限。"),
        PolicyFact::Ceiling(check) => ceiling(check, &policy),
        PolicyFact::Window { .. } if check.result == CheckResult::Passes => {
            format!("{policy}的当前维护窗口足以完成此变更。")
        }
        PolicyFact::Window { windows, time_zone, .. } => {
            format!("{policy}只允许在维护窗口内执行此变更：{}（{time_zone}）。", to_strings(windows).join("；"))
        }
        PolicyFact::Freeze { until, reason } if reason.is_empty() => format!("{policy}冻结变更至 {}。", until.format_utc()),
        PolicyFact::Freeze { until, reason } => format!("{policy}冻结变更至 {}（{reason}）。", until.format_utc()),
        PolicyFact::Unreadable => format!("{policy}无法被此版本的 Menagerie 读取。"),
        PolicyFact::Unavailable => "无法连接 Postgres，因此无法检查策略。".into(),
    }
}

fn ceiling(check: &CeilingCheck, policy: &str) -> String {
    let resource = check.resource;
    let limit = amount(resource, check.limit);
    match check.result {
        CeilingResult::Fits => format!("{policy}规定上限为 {limit}，此变更未超出。"),
        CeilingResult::Exceeded { needed, available } => {
            format!("{policy}规定上限为 {limit}。此变更还需要 {}，剩余 {}。", resource.format(needed), resource.format(available))
        }
        CeilingResult::Unknown => format!("{policy}规定上限为 {limit}，须等范围内所有 Kubernetes 集群都响应后才能检查。"),
    }
}

fn check_note(check: &PolicyCheck) -> String {
    if check.result == CheckResult::Passes {
        return String::new();
    }
    let hint = match &check.fact {
        PolicyFact::Unavailable => return "Postgres 恢复后即可开始变更。".into(),
        PolicyFact::Unreadable => return "管理员可以升级 Menagerie，或替换该策略。".into(),
        PolicyFact::Preset { allowed, .. } | PolicyFact::CustomSize { allowed } => {
            format!("允许：{}。", allowed.iter().copied().map(CREATE.preset).collect::<Vec<_>>().join("、"))
        }
        PolicyFact::PodEntries { key, allowed, .. } if allowed.is_empty() => {
            format!("该策略不允许设置任何{}。", (POD_TEMPLATE.label)(*key))
        }
        PolicyFact::Version { allowed, .. } | PolicyFact::PodEntries { allowed, .. } => format!("允许：{}。", allowed.join("、")),
        PolicyFact::NotGranted { .. } => "它会授予权限，因此必须列在命名空间或更大范围的策略中。".into(),
        PolicyFact::HidesUsage => "只有能修改该策略的管理员才能隐藏此集群。".into(),
        PolicyFact::Ceiling(_) => "已停止的集群、保留的卷和已批准的申请也计算在内。".into(),
        PolicyFact::Window { estimate_s: seconds @ 1.., .. } => {
            format!("变更耗时{}，须能在窗口关闭前完成。", (TIME.about)(u64::from(*seconds) * 1000))
        }
        PolicyFact::Action { .. } | PolicyFact::RestartsMembers | PolicyFact::Window { .. } | PolicyFact::Freeze { .. } => String::new(),
    };
    let contact = if check.contact.is_empty() { "管理员" } else { &check.contact };
    format!("{hint}此规则的联系人：{contact}。")
}

fn amount(resource: Resource, amount: u64) -> String {
    match resource {
        Resource::Ensembles => count(amount, "个集群"),
        Resource::Members => count(amount, "个成员"),
        Resource::Cpu => format!("{} 核 CPU", resource.format(amount)),
        Resource::Memory => format!("{} 内存", resource.format(amount)),
        Resource::Storage => format!("{} 存储", resource.format(amount)),
    }
}

fn error(error: &PolicyError) -> String {
    match error {
        PolicyError::NotAVersion { value } => format!("“{value}”不是版本号。请输入版本（如 3.9.4）或系列（如 3.9）。"),
        PolicyError::NotAPattern { value } => format!("“{value}”不是有效的模式。请输入 key、key=value 或 prefix*。"),
        PolicyError::NotADefault { value } => {
            let fields = menagerie_model::kubernetes::pod::PodKey::WITH_DEFAULTS.map(|key| key.key());
            format!("“{value}”不是有效的默认值。请输入 field=value，以下字段各至多一次：{}。", fields.join("、"))
        }
        PolicyError::NotAWindow { value } => format!("“{value}”不是有效的窗口。请输入星期和时间，如 Mon-Fri 22:00-02:00。"),
        PolicyError::NotAFreeze { value } => {
            format!("“{value}”不是有效的冻结期。格式如 2027-12-20..2028-01-03 或 2027-11-26T18:00..2027-11-29T06:00，其后可加原因。")
        }
        PolicyError::EmptyPeriod { value } => format!("“{value}”的结束时间须晚于开始时间。全天为 00:00 至 24:00。"),
        PolicyError::UnknownTimeZone { value } => format!("“{value}”不是时区。请输入 IANA 名称，如 Asia/Shanghai 或 UTC。"),
        PolicyError::ControlCharacter => "请删除换行符和其他控制字符。".into(),
        PolicyError::TooManyEntries => format!("最多输入 {MAX_ENTRIES} 项。"),
    }
}

fn entries(field: PolicyField, entries: Option<&[String]>) -> String {
    match (field, entries) {
        (
            PolicyField::Team
            | PolicyField::Contact
            | PolicyField::Freezes
            | PolicyField::Rules
            | PolicyField::ServiceAccounts
            | PolicyField::PriorityClasses
            | PolicyField::PodDefaults,
            None,
        ) => "无".into(),
        (PolicyField::Windows, None) => "任何时间".into(),
        (_, None) => "不限".into(),
        (_, Some([])) => "全部禁止".into(),
        (PolicyField::Presets, Some(keys)) => {
            let presets = Preset::ALL.into_iter().filter(|preset| keys.iter().any(|key| key == preset.key()));
            presets.map(CREATE.preset).collect::<Vec<_>>().join("、")
        }
        (PolicyField::Windows | PolicyField::Freezes, Some(entries)) => entries.join("；"),
        (_, Some(entries)) => entries.join("、"),
    }
}

fn effects(preview: &PolicyPreview) -> Vec<String> {
    let mut effects = vec![match preview.ensembles.total {
        0 => "此范围内还没有集群。".into(),
        total => format!("此策略适用于 {}。进行中的操作不受影响。", count(total as u64, "个集群")),
    }];
    if !preview.is_current {
        effects.push("范围内有 Kubernetes 集群未响应，这些数字可能不完整。".into());
    }
    if !preview.wider_scopes.is_empty() {
        let policies: Vec<String> = preview.wider_scopes.iter().map(policy_name).collect();
        effects.push(format!("{}同样适用于此范围，以最严格的规则为准。", list(&policies)));
    }
    for &OverCeiling { resource, used, limit } in &preview.over_ceiling {
        let used = amount(resource, used);
        effects.push(format!("此范围已使用 {used}，超过上限 {}，将无法继续增加。", resource.format(limit)));
    }
    if preview.unlisted_versions.total > 0 {
        let ensembles = count(preview.unlisted_versions.total as u64, "个集群");
        effects.push(format!("{ensembles}将继续运行策略未列出的版本。"));
    }
    if preview.requests.total > 0 {
        effects.push(format!("{}将受到更严格的规则限制。", count(preview.requests.total as u64, "个未结束的申请")));
    }
    match preview.timing {
        Timing::Open => {}
        Timing::WaitsUntil(at) => effects.push(format!("对运行中集群的变更须等到 {}。", at.format_utc())),
        Timing::NoOpening => effects.push("按维护窗口和冻结期，一年内将没有可执行变更的时间。".into()),
    }
    effects
}
