use menagerie_model::{
    IntoEnumIterator,
    access::Scope,
    actions::create::Preset,
    kubernetes::pod::PodKey,
    self_service::{
        capacity::{CeilingCheck, CeilingResult, Resource},
        policy::{
            CheckResult, MAX_ENTRIES, PolicyAction, PolicyCheck, PolicyError, PolicyFact,
            PolicyField, ReasonRule, Rule, Timing,
        },
    },
};
use menagerie_view::self_service::policy_preview::{OverCeiling, PolicyPreview};

use super::super::{
    COMMA, SPACE, actions::create::CREATE, backups::protection::PROTECTION, count, list, time::TIME,
};
use crate::{self_service::policy::PolicyMessages, to_strings};

pub const POLICY: PolicyMessages = PolicyMessages {
    action: |action| action_names(action).label,
    rule: |rule| match rule {
        Rule::Free => text!("Free", "无需审批"),
        Rule::NeedsApproval => text!("Needs approval", "需要审批"),
        Rule::Forbidden => text!("Forbidden", "禁止"),
    },
    field: |field| match field {
        PolicyField::Team => text!("Team", "团队"),
        PolicyField::Contact => text!("Whom to ask", "联系人"),
        PolicyField::Presets => text!("Presets", "预设"),
        PolicyField::Versions => text!("Versions", "版本"),
        PolicyField::MaxEnsembles => text!("Ensemble ceiling", "集群数上限"),
        PolicyField::MaxMembers => text!("Member ceiling", "成员数上限"),
        PolicyField::MaxCpu => text!("CPU ceiling", "CPU 上限"),
        PolicyField::MaxMemory => text!("Memory ceiling", "内存上限"),
        PolicyField::MaxStorage => text!("Storage ceiling", "存储上限"),
        PolicyField::Tolerations => text!("Tolerations", "容忍度"),
        PolicyField::NodeSelectors => text!("Node selectors", "节点选择器"),
        PolicyField::Labels => text!("Labels", "标签"),
        PolicyField::Annotations => text!("Annotations", "注解"),
        PolicyField::ServiceAccounts => text!("Service accounts", "服务账号"),
        PolicyField::PriorityClasses => text!("Priority classes", "优先级类"),
        PolicyField::PodDefaults => text!("Pod defaults", "Pod 默认值"),
        PolicyField::Rules => text!("Rules", "规则"),
        PolicyField::TimeZone => text!("Time zone", "时区"),
        PolicyField::Windows => text!("Maintenance windows", "维护窗口"),
        PolicyField::Freezes => text!("Freezes", "冻结期"),
        PolicyField::Backups => text!("Backups", "备份"),
        PolicyField::ZnodeReasons => text!("Reason for znode changes", "修改 znode 的原因"),
    },
    result: |result| match result {
        CheckResult::Refuses => text!("Refused", "拒绝"),
        CheckResult::NeedsApproval => text!("Needs approval", "需要审批"),
        CheckResult::Waits => text!("Waits", "需等待"),
        CheckResult::Passes => text!("Passed", "通过"),
    },
    check,
    check_note,
    timing: |timing| match timing {
        Timing::Open => {
            message!("Windows and freezes allow a start now.", "按维护窗口和冻结期，现在即可开始。")
        }
        Timing::WaitsUntil(at) => {
            message!("The earliest start is {}.", "最早可于 {} 开始。", at.format_utc())
        }
        Timing::NoOpening => {
            message!(
                "Windows and freezes leave no time for this change within a year.",
                "按维护窗口和冻结期，一年内没有可执行此变更的时间。"
            )
        }
    },
    error,
    entries,
    effects,
};

struct ActionNames {
    label: &'static str,
    in_sentence: &'static str,
}

const fn action_names(action: PolicyAction) -> ActionNames {
    match action {
        PolicyAction::Create => ActionNames {
            label: text!("Create", "创建集群"),
            in_sentence: text!("new ensembles", "创建集群"),
        },
        PolicyAction::CustomSize => ActionNames {
            label: text!("Custom size", "自定义规格"),
            in_sentence: text!("custom sizes", "自定义规格"),
        },
        PolicyAction::Scale => ActionNames {
            label: text!("Scale", "扩缩容"),
            in_sentence: text!("scaling", "扩缩容"),
        },
        PolicyAction::Restart => ActionNames {
            label: text!("Restart", "重启"),
            in_sentence: text!("restarts", "重启"),
        },
        PolicyAction::Configure => ActionNames {
            label: text!("Configure", "修改配置"),
            in_sentence: text!("configuration changes", "修改配置"),
        },
        PolicyAction::PodTemplate => ActionNames {
            label: text!("Pod template", "修改 Pod 模板"),
            in_sentence: text!("pod template changes", "修改 Pod 模板"),
        },
        PolicyAction::Upgrade => ActionNames {
            label: text!("Upgrade", "升级"),
            in_sentence: text!("upgrades", "升级"),
        },
        PolicyAction::Stop => ActionNames {
            label: text!("Stop", "停止集群"),
            in_sentence: text!("stopping ensembles", "停止集群"),
        },
        PolicyAction::Start => ActionNames {
            label: text!("Start", "启动集群"),
            in_sentence: text!("starting ensembles", "启动集群"),
        },
        PolicyAction::Repair => ActionNames {
            label: text!("Repair", "修复"),
            in_sentence: text!("repairs", "修复"),
        },
        PolicyAction::Replace => ActionNames {
            label: text!("Replace member", "替换成员"),
            in_sentence: text!("replacing members", "替换成员"),
        },
        PolicyAction::Delete => ActionNames {
            label: text!("Delete", "删除集群和卷"),
            in_sentence: text!("deleting ensembles and volumes", "删除集群和卷"),
        },
        PolicyAction::ZnodeWrite => ActionNames {
            label: text!("Write znodes", "写入 znode"),
            in_sentence: text!("writing znodes", "写入 znode"),
        },
        PolicyAction::ZnodeDelete => ActionNames {
            label: text!("Delete znodes", "删除 znode"),
            in_sentence: text!("deleting znodes", "删除 znode"),
        },
        PolicyAction::Restore => ActionNames {
            label: text!("Restore backup", "恢复备份"),
            in_sentence: text!("restoring backups", "恢复备份"),
        },
    }
}

fn policy_name(scope: &Scope) -> String {
    if *scope == Scope::Everything {
        message!("global policy", "全局策略")
    } else {
        message!("policy of {scope}", "{scope} 的策略")
    }
}

fn check(check: &PolicyCheck) -> String {
    let policy = policy_name(&check.scope);
    let ruling = |subject: &str| match check.result {
        CheckResult::Refuses => {
            message!("The {policy} forbids {subject}.", "{policy}禁止{subject}。")
        }
        CheckResult::NeedsApproval => message!(
            "The {policy} requires approval for {subject}.",
            "{policy}要求先经审批才能{subject}。"
        ),
        CheckResult::Waits | CheckResult::Passes => {
            message!("The {policy} allows {subject}.", "{policy}允许{subject}。")
        }
    };
    match &check.fact {
        PolicyFact::Action { action } => ruling(action_names(*action).in_sentence),
        PolicyFact::RestartsMembers => {
            ruling(text!("changes that restart or stop members", "执行会重启或停止成员的变更"))
        }
        PolicyFact::Preset { preset, .. } => {
            ruling(&message!("the {} preset", "使用“{}”预设", (CREATE.preset)(*preset)))
        }
        PolicyFact::CustomSize { .. } => {
            ruling(text!("sizes outside its presets", "使用预设之外的规格"))
        }
        PolicyFact::Version { version, .. } => {
            ruling(&message!("ZooKeeper {version}", "使用 ZooKeeper {version}"))
        }
        PolicyFact::PodEntries { key, refused, .. } if refused.is_empty() => {
            ruling(&message!("the new {}", "设置这些{}", pod_field(*key)))
        }
        PolicyFact::PodEntries { key, refused, .. } => ruling(&message!(
            "these {}: {}",
            "设置以下{}：{}",
            pod_field(*key),
            refused.join(COMMA)
        )),
        PolicyFact::NotGranted { key, name } => {
            message!(
                "No policy lists {name} among its {}.",
                "没有任何策略列出{} {name}。",
                pod_field(*key)
            )
        }
        PolicyFact::HidesUsage => message!(
            "The {policy} has ceilings, and a hidden ensemble wouldn't count against them.",
            "{policy}设有上限，而隐藏的集群不会计入上限。"
        ),
        PolicyFact::Ceiling(check) => ceiling(check, &policy),
        PolicyFact::Window { .. } if check.result == CheckResult::Passes => {
            message!(
                "The change fits into the current maintenance window of the {policy}.",
                "{policy}的当前维护窗口足以完成此变更。"
            )
        }
        PolicyFact::Window { windows, time_zone, .. } => {
            message!(
                "The {policy} limits this change to its maintenance windows: {} ({time_zone}).",
                "{policy}只允许在维护窗口内执行此变更：{}（{time_zone}）。",
                to_strings(windows).join(text!("; ", "；"))
            )
        }
        PolicyFact::Freeze { until, reason } if reason.is_empty() => {
            message!(
                "The {policy} freezes changes until {}.",
                "{policy}冻结变更至 {}。",
                until.format_utc()
            )
        }
        PolicyFact::Freeze { until, reason } => {
            message!(
                "The {policy} freezes changes until {} ({reason}).",
                "{policy}冻结变更至 {}（{reason}）。",
                until.format_utc()
            )
        }
        PolicyFact::Unreadable => message!(
            "This release of Menagerie can't read the {policy}.",
            "{policy}无法被此版本的 Menagerie 读取。"
        ),
        PolicyFact::Unavailable => {
            message!(
                "Policies can't be checked, because Postgres is unreachable.",
                "无法连接 Postgres，因此无法检查策略。"
            )
        }
    }
}

fn ceiling(check: &CeilingCheck, policy: &str) -> String {
    let resource = check.resource;
    let limit = amount(resource, check.limit);
    match check.result {
        CeilingResult::Fits => {
            message!(
                "The change fits the ceiling of {limit} in the {policy}.",
                "{policy}规定上限为 {limit}，此变更未超出。"
            )
        }
        CeilingResult::Exceeded { needed, available } => message!(
            "The {policy} has a ceiling of {limit}. This change needs {} more, with {} left.",
            "{policy}规定上限为 {limit}。此变更还需要 {}，剩余 {}。",
            resource.format(needed),
            resource.format(available)
        ),
        CeilingResult::Unknown => message!(
            "The ceiling of {limit} in the {policy} can't be checked until all its clusters \
             respond.",
            "{policy}规定上限为 {limit}，须等范围内所有 Kubernetes 集群都响应后才能检查。"
        ),
    }
}

fn check_note(check: &PolicyCheck) -> Option<String> {
    if check.result == CheckResult::Passes {
        return None;
    }
    let contact = if check.contact.is_empty() {
        text!("an administrator", "管理员")
    } else {
        &check.contact
    };
    let ask = message!("Ask {contact} about this rule.", "此规则的联系人：{contact}。");
    let hint = match &check.fact {
        PolicyFact::Unavailable => {
            return Some(message!(
                "The change can start once Postgres is back.",
                "Postgres 恢复后即可开始变更。"
            ));
        }
        PolicyFact::Unreadable => {
            return Some(message!(
                "An administrator can replace or delete the policy.",
                "管理员可以替换或删除该策略。"
            ));
        }
        PolicyFact::Preset { allowed, .. } | PolicyFact::CustomSize { allowed } => {
            message!(
                "Allowed: {}.",
                "允许：{}。",
                allowed.iter().copied().map(CREATE.preset).collect::<Vec<_>>().join(COMMA)
            )
        }
        PolicyFact::PodEntries { key, allowed, .. } if allowed.is_empty() => {
            message!("It allows no {}.", "该策略不允许设置任何{}。", pod_field(*key))
        }
        PolicyFact::Version { allowed, .. } | PolicyFact::PodEntries { allowed, .. } => {
            message!("Allowed: {}.", "允许：{}。", allowed.join(COMMA))
        }
        PolicyFact::NotGranted { .. } => message!(
            "It grants rights, so the policy of the namespace or a wider one must list it.",
            "它会授予权限，因此必须列在命名空间或更大范围的策略中。"
        ),
        PolicyFact::HidesUsage => {
            message!(
                "Only an administrator who can change that policy can hide the ensemble.",
                "只有能修改该策略的管理员才能隐藏此集群。"
            )
        }
        PolicyFact::Ceiling(_) => {
            message!(
                "Stopped ensembles, kept volumes and approved requests count too.",
                "已停止的集群、保留的卷和已批准的申请也计算在内。"
            )
        }
        PolicyFact::Window { estimate_s: seconds @ 1.., .. } => {
            message!(
                "It takes {}, which must fit before the window closes.",
                "变更耗时{}，须能在窗口关闭前完成。",
                (TIME.about)(u64::from(*seconds) * 1000)
            )
        }
        PolicyFact::Action { .. }
        | PolicyFact::RestartsMembers
        | PolicyFact::Window { .. }
        | PolicyFact::Freeze { .. } => {
            return Some(ask);
        }
    };
    Some(format!("{hint}{SPACE}{ask}"))
}

const fn pod_field(key: PodKey) -> &'static str {
    match key {
        PodKey::NodeSelector => text!("node selectors", "节点选择器"),
        PodKey::ServiceAccount => text!("service accounts", "服务账号"),
        PodKey::PriorityClass => text!("priority classes", "优先级类"),
        PodKey::Tolerations => text!("tolerations", "容忍度"),
        PodKey::Labels => text!("labels", "标签"),
        PodKey::Annotations => text!("annotations", "注解"),
        other => other.into_str(),
    }
}

fn amount(resource: Resource, amount: u64) -> String {
    match resource {
        Resource::Ensembles => count::ensembles(amount),
        Resource::Members => count::members(amount),
        Resource::Cpu => message!("{} CPU", "{} 核 CPU", resource.format(amount)),
        Resource::Memory => message!("{} memory", "{} 内存", resource.format(amount)),
        Resource::Storage => message!("{} storage", "{} 存储", resource.format(amount)),
    }
}

fn error(error: &PolicyError) -> String {
    match error {
        PolicyError::NotAVersion { value } => message!(
            "“{value}” isn't a version. Enter one such as 3.9.4, or a series such as 3.9.",
            "“{value}”不是版本号。请输入版本（如 3.9.4）或系列（如 3.9）。"
        ),
        PolicyError::NotAPattern { value } => message!(
            "“{value}” isn't a pattern. Enter key, key=value or prefix*.",
            "“{value}”不是有效的模式。请输入 key、key=value 或 prefix*。"
        ),
        PolicyError::NotADefault { value } => {
            let fields = PodKey::WITH_DEFAULTS.map(<&str>::from).join(COMMA);
            message!(
                "“{value}” isn't a default. Enter field=value, once for each of {fields}.",
                "“{value}”不是有效的默认值。请输入 field=value，以下字段各至多一次：{fields}。"
            )
        }
        PolicyError::NotAWindow { value } => message!(
            "“{value}” isn't a window. Enter days and times, such as Mon-Fri 22:00-02:00.",
            "“{value}”不是有效的窗口。请输入星期和时间，如 Mon-Fri 22:00-02:00。"
        ),
        PolicyError::NotAFreeze { value } => {
            message!(
                "“{value}” isn't a freeze. Enter 2027-12-20..2028-01-03 or \
                 2027-11-26T18:00..2027-11-29T06:00, then an optional reason.",
                "“{value}”不是有效的冻结期。格式如 2027-12-20..2028-01-03 或 \
                 2027-11-26T18:00..2027-11-29T06:00，其后可加原因。"
            )
        }
        PolicyError::EmptyPeriod { value } => message!(
            "“{value}” must end after it starts. A whole day runs from 00:00 to 24:00.",
            "“{value}”的结束时间须晚于开始时间。全天为 00:00 至 24:00。"
        ),
        PolicyError::UnknownTimeZone { value } => message!(
            "“{value}” isn't a time zone. Enter an IANA name, such as Europe/Berlin or UTC.",
            "“{value}”不是时区。请输入 IANA 名称，如 Asia/Shanghai 或 UTC。"
        ),
        PolicyError::ControlCharacter => message!(
            "Remove line breaks and other control characters.",
            "请删除换行符和其他控制字符。"
        ),
        PolicyError::TooManyEntries => {
            message!("Enter at most {MAX_ENTRIES} entries.", "最多输入 {MAX_ENTRIES} 项。")
        }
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
        ) => message!("None", "无"),
        (PolicyField::Backups, None) => message!("Left to each ensemble", "由各集群自行决定"),
        (PolicyField::Backups, Some([key])) => {
            key.parse().map_or(key.as_str(), |mode| (PROTECTION.mode)(mode)).to_owned()
        }
        (PolicyField::ZnodeReasons, None) => message!("Left to other policies", "由其他策略决定"),
        (PolicyField::ZnodeReasons, Some([key])) if key == ReasonRule::Optional.into_str() => {
            message!("Optional", "可选")
        }
        (PolicyField::ZnodeReasons, Some(_)) => message!("Required", "必填"),
        (PolicyField::Windows, None) => message!("Any time", "任何时间"),
        (_, None) => message!("No limit", "不限"),
        (_, Some([])) => message!("None allowed", "全部禁止"),
        (PolicyField::Presets, Some(keys)) => {
            let presets =
                Preset::iter().filter(|preset| keys.iter().any(|key| key == preset.into_str()));
            presets.map(CREATE.preset).collect::<Vec<_>>().join(COMMA)
        }
        (PolicyField::Windows | PolicyField::Freezes, Some(entries)) => {
            entries.join(text!("; ", "；"))
        }
        (_, Some(entries)) => entries.join(COMMA),
    }
}

fn effects(preview: &PolicyPreview) -> Vec<String> {
    let mut effects = vec![match preview.ensembles.total {
        0 => message!("The scope has no ensembles yet.", "此范围内还没有集群。"),
        total => message!(
            "The policy applies to {}. Running operations continue.",
            "此策略适用于 {}。进行中的操作不受影响。",
            count::ensembles(total as u64)
        ),
    }];
    if !preview.is_current {
        effects.push(message!(
            "A cluster of the scope isn't responding, so these figures may be incomplete.",
            "范围内有 Kubernetes 集群未响应，这些数字可能不完整。"
        ));
    }
    if !preview.wider_scopes.is_empty() {
        let policies: Vec<String> = preview
            .wider_scopes
            .iter()
            .map(|scope| message!("the {}", "{}", policy_name(scope)))
            .collect();
        effects.push(message!(
            "The scope is also covered by {}; the strictest rule wins.",
            "{}同样适用于此范围，以最严格的规则为准。",
            list(&policies)
        ));
    }
    for &OverCeiling { resource, used, limit } in &preview.over_ceiling {
        let used = amount(resource, used);
        effects.push(message!(
            "The scope uses {used}, above the ceiling of {}. Further growth is refused.",
            "此范围已使用 {used}，超过上限 {}，将无法继续增加。",
            resource.format(limit)
        ));
    }
    if preview.unlisted_versions.total > 0 {
        let ensembles = count!(
            preview.unlisted_versions.total as u64,
            ["ensemble keeps", "ensembles keep"],
            ["个集群"]
        );
        effects.push(message!(
            "{ensembles} running a version that the policy doesn't list.",
            "{ensembles}将继续运行策略未列出的版本。"
        ));
    }
    if preview.requests.total > 0 {
        effects.push(message!(
            "{} would meet a stricter rule.",
            "{}将受到更严格的规则限制。",
            count!(
                preview.requests.total as u64,
                ["open request", "open requests"],
                ["个未结束的申请"]
            )
        ));
    }
    match preview.timing {
        Timing::Open => {}
        Timing::WaitsUntil(at) => effects.push(message!(
            "Changes to running ensembles would wait until {}.",
            "对运行中集群的变更须等到 {}。",
            at.format_utc()
        )),
        Timing::NoOpening => effects.push(message!(
            "Windows and freezes would leave no time for changes within a year.",
            "按维护窗口和冻结期，一年内将没有可执行变更的时间。"
        )),
    }
    effects
}
